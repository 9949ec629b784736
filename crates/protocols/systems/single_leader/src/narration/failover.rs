//! The waits of servers that hear no leader, and of a leader that has been replaced.

use netsplit_parts::narration::Reason;
use netsplit_sim::view::{Arg, Text};

use super::{Snapshot, adjustable};
use crate::lag::blocked_successor;
use crate::{Fencing, Server};

impl Snapshot<'_, '_> {
    /// Describes the failover that is under way, or says why there is none. `leader` is the newest running one.
    pub(super) fn failover(&self, leader: Option<&Server>) -> Option<Reason> {
        let hears_leader = |server: &Server| leader.is_some_and(|leader| self.hears(server, leader));
        let orphans = self.running().filter(|server| !server.leads() && !hears_leader(server));
        let candidates: Vec<&Server> = orphans.clone().filter(|server| self.can_take_over(server)).collect();
        let is_serving = leader.is_some_and(|leader| self.has_clients(leader));
        let wait = excess_lag(orphans).or_else(|| self.poll(&candidates));
        if let Some(wait) = wait.or_else(|| self.silence(&candidates)) {
            return Some(if is_serving { wait.at_most_degrading() } else { wait });
        }
        let mut followers = self.running().filter(|server| !server.leads() && self.has_clients(server));
        match leader {
            Some(_) if is_serving => None,
            Some(leader) if followers.clone().any(hears_leader) => {
                Some(Reason::blocking(Text::new("why-single-leader-no-clients")).by([leader.me.0]))
            }
            Some(_) => followers.next().map(|follower| self.no_failover(follower)),
            None => Some(match self.running().max_by_key(|server| self.reachable(server)) {
                Some(server) => self.no_failover(server),
                None => Reason::blocking(Text::new("why-single-leader-all-down")),
            }),
        }
    }

    /// Describes a leader that has not learned of its successor.
    pub(super) fn split_brain(&self, leader: &Server) -> Option<Reason> {
        let old = self.running().find(|server| server.leads() && server.me != leader.me)?;
        let wait = Reason::degrading(Text::new("why-single-leader-two-leaders"))
            .by([old.me.0])
            .with("leader", leader.me)
            .with("epoch", leader.epoch)
            .with("fencing", if old.rules.fencing == Fencing::Nothing { "off" } else { "on" });
        Some(adjustable(wait, &old.rules, "fencing"))
    }

    /// Returns the number of running servers that a server is connected to, including itself.
    fn reachable(&self, server: &Server) -> usize {
        self.running().filter(|other| self.are_connected(server, other)).count()
    }

    fn can_take_over(&self, server: &Server) -> bool {
        let is_automatic = server.rules.auto_failover || server.was_leader;
        server.poll.as_ref().is_some_and(|poll| poll.is_manual)
            || is_automatic && (server.skips_poll() || server.is_quorum(self.reachable(server)))
    }

    fn poll(&self, candidates: &[&Server]) -> Option<Reason> {
        let polls = candidates.iter().filter_map(|server| Some((*server, server.poll.as_ref()?)));
        let wait =
            polls.fold(Reason::blocking(Text::new("why-single-leader-poll")), |wait, (server, poll)| {
                wait.timer(
                    server.me.0,
                    self.context.since(server.me.0, poll.started_at),
                    server.poll_timeout(poll),
                )
            });
        (!wait.nodes.is_empty()).then_some(wait)
    }

    fn silence(&self, candidates: &[&Server]) -> Option<Reason> {
        let rules = &candidates.first()?.rules;
        let old_leader = candidates.iter().find_map(|server| server.leader);
        // After a restart, the old leader is waiting too.
        let old_leader = old_leader.filter(|leader| candidates.iter().all(|server| server.me != *leader));
        let id =
            if old_leader.is_some() { "why-single-leader-silent" } else { "why-single-leader-no-leader" };
        let setting = if rules.is_classic { "failover" } else { "patience" };
        let wait = Reason::blocking(Text::new(id))
            .awaiting(old_leader.map(|leader| leader.0))
            .with("interval", Arg::Time(rules.heartbeat.min(rules.failover_timeout)))
            .adjustable(setting);
        Some(candidates.iter().fold(wait, |wait, server| {
            let limit =
                if server.skips_poll() { server.takeover_delay() } else { server.rules.failover_timeout };
            wait.timer(server.me.0, self.context.since(server.me.0, server.last_leader_contact), limit)
        }))
    }

    /// Says why a server that has no leader does not take over.
    fn no_failover(&self, server: &Server) -> Reason {
        if !server.rules.auto_failover && !server.was_leader {
            return Reason::blocking(Text::new("why-single-leader-manual")).adjustable("failover");
        }
        let total = self.servers.len();
        let quorum = (1..total).find(|count| server.is_quorum(*count)).unwrap_or(total);
        Reason::blocking(Text::new("why-single-leader-no-quorum"))
            .by([server.me.0])
            .tally(self.reachable(server) as u64, quorum as u64)
            .with("total", total as u64)
    }
}

/// Says that these leaderless servers lag too far to take over, unless an operator is promoting one.
fn excess_lag<'a>(servers: impl Iterator<Item = &'a Server> + Clone) -> Option<Reason> {
    let is_promoted = |server: &Server| server.poll.as_ref().is_some_and(|poll| poll.is_manual);
    if servers.clone().any(is_promoted) {
        return None;
    }
    let (best, lag) = blocked_successor(servers)?;
    let text = lag.text("why-single-leader-lags-bytes", "why-single-leader-lags-time");
    Some(Reason::blocking(text).by([best.me.0]).adjustable(lag.setting()))
}
