//! The steps of a failover: the node timeout, the failure reports, the replica's delay and the votes.

use netsplit_parts::narration::Reason;

use netsplit_sim::view::Text;

use super::Survey;
use crate::{Server, State};

impl Survey<'_> {
    pub(super) fn failover_waits(&self) -> Vec<Reason> {
        let missing = || self.masters.iter().copied().filter(|master| !self.is_voter(*master));
        if self.voters.len() < self.quorum() {
            let wait = Reason::blocking(Text::new("why-redis-cluster-no-majority")).awaiting(missing());
            let wait = wait.tally(self.voters.len() as u64, self.quorum() as u64);
            return vec![wait.with("masters", self.masters.len() as u64)];
        }
        let wait_for = |master: &u32| {
            let wait = if self.count_voters(*master, |state| state == State::Failed) > 0 {
                self.replacement(*master)
            } else if !self.is_voter(*master) {
                self.detection(*master)
            } else {
                return None;
            };
            let wait = wait.awaiting([*master]);
            Some(if self.center.plan.config.full_coverage { wait } else { wait.at_most_degrading() })
        };
        self.masters.iter().filter_map(wait_for).collect()
    }

    /// Counts the voters that have a master in a state that `is_counted` accepts.
    fn count_voters(&self, master: u32, is_counted: impl Fn(State) -> bool) -> usize {
        self.voters
            .iter()
            .filter_map(|voter| voter.peers.get(&master))
            .filter(|peer| is_counted(peer.state))
            .count()
    }

    /// Explains why a silent master is not marked as FAIL yet.
    fn detection(&self, master: u32) -> Reason {
        if self.count_voters(master, |state| state == State::Suspected) >= self.quorum() {
            let wait = Reason::blocking(Text::new("why-redis-cluster-gossip"));
            return wait.with("need", self.quorum() as u64).vary("timeout");
        }
        let add_timer = |wait: Reason, voter: &&Server| match voter.peers.get(&master) {
            Some(peer) if peer.state == State::Reachable => {
                let start = peer.ping_sent.map(|sent| sent.max(peer.data_received));
                let elapsed = start.map_or(0, |start| self.context.since(voter.id, start));
                wait.timer(voter.id, elapsed, voter.plan.config.timeout)
            }
            _ => wait,
        };
        let wait = Reason::blocking(Text::new("why-redis-cluster-silent-master"));
        self.voters.iter().fold(wait, add_timer).adjustable("timeout")
    }

    /// Explains why no replica has replaced a master that is marked as FAIL.
    fn replacement(&self, master: u32) -> Reason {
        let config = &self.center.plan.config;
        let replicas = || self.replicas(master, self.center.id);
        let request_time =
            |replica: &&Server| replica.candidacy.as_ref().map_or(u64::MAX, |it| it.request_at);
        let wait = match replicas().filter(|replica| !replica.too_stale).min_by_key(request_time) {
            Some(replica) => self.election(replica),
            None if self.is_voter(master) => Reason::blocking(Text::new("why-redis-cluster-still-failed")),
            None if replicas().next().is_some() => {
                let wait = Reason::blocking(Text::new("why-redis-cluster-stale-replica"));
                wait.by(replicas().map(|replica| replica.id)).adjustable("validity")
            }
            None => Reason::blocking(Text::new("why-redis-cluster-no-replica"))
                .with("slots", self.center.slots.count(master))
                .with("coverage", if config.full_coverage { "full" } else { "partial" })
                .setting("full_coverage"),
        };
        if config.full_coverage { wait.vary("full_coverage") } else { wait }
    }

    fn election(&self, replica: &Server) -> Reason {
        let delay = Reason::blocking(Text::new("why-redis-cluster-delay"));
        let Some(candidacy) = &replica.candidacy else { return delay.by([replica.id]) };
        if candidacy.epoch.is_none() {
            let start = *candidacy.scheduled_at;
            let limit = candidacy.request_at.saturating_sub(start);
            return delay.timer(replica.id, self.context.since(replica.id, start), limit);
        }
        let wait = Reason::blocking(Text::new("why-redis-cluster-votes")).by([replica.id]);
        wait.tally(candidacy.votes as u64, self.quorum() as u64)
    }
}
