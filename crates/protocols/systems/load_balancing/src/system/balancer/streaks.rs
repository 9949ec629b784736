//! Finds a backend that stays in rotation although it keeps failing. Only the watch reads the result.
//!
//! A backend's *streak* is the attempts that it has received since it last succeeded or was out of rotation. Attempts
//! count from their start, because a balancer may never learn the outcome of one that its client has abandoned.

use netsplit_sim::NodeId;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;
use netsplit_sim::watch::Violation;

use super::super::declare::{SURVIVES_BACKEND_FAILURE, promises_ejection};
use super::{Balancer, BalancerConfig, ServerOptions};

/// The shortest streak that is more than "a few failures".
const MIN_LENGTH: u32 = 10;
/// A busy backend can reject many requests in a row, so a long streak must also go on for this time.
const MIN_DURATION: Nanos = 3 * SECOND;

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Streak {
    length: u32,
    /// The time at which it became long.
    long_since: Nanos,
    /// Whether it has gone on for long enough to show that the backend is failing.
    pub(super) is_failing: bool,
}

impl Streak {
    /// Adds an attempt, and returns whether the health checks should have removed the backend by now. `open` is the number of
    /// attempts in flight.
    pub(super) fn extend(
        &mut self,
        open: u32,
        now: Nanos,
        server: &ServerOptions,
        config: &BalancerConfig,
    ) -> bool {
        let settings = &config.settings;
        let long = MIN_LENGTH.max(2 * server.max_fails.max(settings.outlier_errors));
        self.length = self.length.saturating_add(1);
        if self.length <= long {
            self.long_since = now;
            return false;
        }
        let duration = now - self.long_since;
        // The attempts count as failed once enough of them have ended, or their clients have timed out.
        let clients_timed_out = config.client_timeout > 0 && config.client_timeout < duration;
        let have_failed = self.length.saturating_sub(open) >= long || clients_timed_out;
        // A check that began before the failure may still pass.
        let checks = if server.check_interval > 0 { server.check_fall + 1 } else { 0 };
        let detection_time = u64::from(checks) * (server.check_interval + settings.check_timeout);
        self.is_failing = have_failed && duration > MIN_DURATION && promises_ejection(settings);
        self.is_failing && duration > detection_time
    }

    /// Takes back an attempt that lost to another copy of its request, which is not a failure.
    pub(super) fn withdraw(&mut self) {
        self.length = self.length.saturating_sub(1);
    }
}

impl Balancer {
    /// Returns a backend that keeps failing, and is still in rotation.
    pub(in crate::system) fn awaited_ejection(&self) -> Option<NodeId> {
        let is_failing = |backend: &u32| self.peers.streaks[*backend as usize].is_failing;
        self.peers.last_failing.filter(is_failing).map(|backend| self.node(backend))
    }

    /// Describes the failing backend that this balancer has kept in rotation, if there is one. That is excused unless the
    /// balancer has ignored its own health checks.
    pub(in crate::system) fn missed_ejection(&self, me: NodeId) -> Option<Violation> {
        let backend = self.peers.failing_in_rotation?;
        let settings = &self.config.settings;
        let node = self.node(backend);
        let text = if self.peers.panic {
            Text::new("breach-lb-failing-panic").with("percent", settings.panic_threshold)
        } else if settings.outlier_errors > 0 && !self.may_eject() {
            let total = self.peers.members().count() as u64;
            Text::new("breach-lb-failing-limit")
                .with("percent", settings.outlier_max_percent)
                .with("total", total)
        } else if self.excluded_in_rotation().is_none() {
            Text::new("breach-lb-failing-undetected")
        } else {
            Text::new("breach-lb-failing")
        };
        let count = self.peers.streaks[backend as usize].length;
        let text = text.with("node", me).with("backend", node).with("count", count);
        let violation = Violation::new(SURVIVES_BACKEND_FAILURE, &[me.index(), node.index()], text);
        Some(if self.excluded_in_rotation() == Some(backend) && self.rotation_version().is_some() {
            violation
        } else {
            violation.excused()
        })
    }
}
