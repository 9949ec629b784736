//! The limits on how far behind a follower may be and still take over on its own.
//!
//! - `max_lag` is Patroni's `maximum_lag_on_failover` (`Ha.is_lagging` in `ha.py`): the bytes between the leader's last known
//!   position and the follower's must not exceed it. Patroni reads that position from its configuration store. There is none here,
//!   so a follower takes the highest position that the leader, another follower or a client's session token has shown it.
//! - `max_lag_time` is orchestrator's `FailMasterPromotionOnLagMinutes` (`checkAndRecoverDeadMaster` in `topology_recovery.go`),
//!   measured as with a heartbeat table: the age of the last message that left the follower with the leader's whole log must be
//!   less than it. That age includes the failover timeout.
//!
//! As in Patroni, an operator's promotion ignores the limits.

use netsplit_sim::node::Ctx;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::message::{LeaderPosition, Write};
use super::server::Server;
use super::wal::COMMIT_BYTES;

/// A lag that is over its limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ExcessLag {
    Bytes { lag: u64, limit: u64 },
    Time { lag: Nanos, limit: Nanos },
}

impl ExcessLag {
    /// The parameter that sets the limit.
    pub(crate) fn setting(self) -> &'static str {
        match self {
            Self::Bytes { .. } => "max_lag",
            Self::Time { .. } => "max_lag_time",
        }
    }

    /// Picks the message for the lag's unit, and gives it `$lag` and `$max`.
    pub(crate) fn text(self, in_bytes: &'static str, in_time: &'static str) -> Text {
        match self {
            Self::Bytes { lag, limit } => Text::new(in_bytes).with("lag", lag).with("max", limit),
            Self::Time { lag, limit } => {
                Text::new(in_time).with("lag", Arg::Time(lag)).with("max", Arg::Time(limit))
            }
        }
    }
}

impl Server {
    /// Records how long a leader's log has been.
    pub(super) fn learn_leader_position(&mut self, position: LeaderPosition) {
        self.leader_position = self.leader_position.max(position);
    }

    /// Records that this server has every entry that the leader had at `time` on its clock.
    pub(super) fn record_caught_up(&mut self, time: Nanos, ctx: &mut Ctx<'_, Self>) {
        // A heartbeat table survives a restart, and does not advance while the disk is full.
        if self.rules.max_lag_time.is_some()
            && time > self.caught_up_at
            && ctx.write(Write::CaughtUp(time)).is_ok()
        {
            self.caught_up_at = time;
        }
    }

    /// Returns whether this server's lag allows an automatic promotion, and reports it if not.
    pub(super) fn passes_lag_check(&mut self, ctx: &mut Ctx<'_, Self>) -> bool {
        self.excess_lag = self.lag_over_limit(ctx.clock());
        if let Some(lag) = self.excess_lag {
            ctx.note(|| lag.text("sl-lags-bytes", "sl-lags-time"));
        }
        self.excess_lag.is_none()
    }

    pub(super) fn lag_over_limit(&self, clock: Nanos) -> Option<ExcessLag> {
        // A restarted leader only resumes.
        self.excess_bytes().or(self.excess_time(clock)).filter(|_| !self.was_leader)
    }

    fn excess_bytes(&self) -> Option<ExcessLag> {
        let limit = self.rules.max_lag_bytes?;
        // A later leader has replaced the log of an earlier epoch.
        let leader = Some(self.leader_position).filter(|position| position.epoch >= self.epoch)?;
        let lag = leader.length.saturating_sub(self.log.len() as u64) * COMMIT_BYTES;
        (lag > limit).then_some(ExcessLag::Bytes { lag, limit })
    }

    fn excess_time(&self, clock: Nanos) -> Option<ExcessLag> {
        let limit = self.rules.max_lag_time?;
        let lag = clock.saturating_sub(self.caught_up_at);
        (lag >= limit).then_some(ExcessLag::Time { lag, limit })
    }
}

/// Returns the best of these leaderless servers with its lag, if that lag keeps all of them from taking over.
pub(crate) fn blocked_successor<'a>(
    mut servers: impl Iterator<Item = &'a Server> + Clone,
) -> Option<(&'a Server, ExcessLag)> {
    let best = servers.clone().max_by_key(|server| server.log_status().rank(server.me))?;
    let can_skip_best = servers.any(|server| server.skips_poll() && server.excess_lag.is_none());
    Some((best, best.excess_lag.filter(|_| !can_skip_best)?))
}
