//! The [waits and decisions](crate::narration) of a replicated Paxos log, for every system that hosts one.
//!
//! [`Log`] explains a log that elects its own leader. A host that chooses the leader by other means, such as a lease,
//! explains that itself, and counts its replicas with a [`Quorum`].

use netsplit_sim::view::{Arg, Text};

use super::message::round_of;
use super::{Replica, Role, ballot_name};
use crate::narration::{Decision, NarrationContext, Reason};

/// The ids of the host's parameters that make up the election timeout, the main one first. There may be none.
pub type TimeoutSettings = &'static [&'static str];

fn about_timeout(reason: Reason, settings: TimeoutSettings) -> Reason {
    let Some(main) = settings.first() else { return reason };
    reason.setting(*main).vary_together(settings.iter().copied())
}

/// Returns the decision that one of a replica's notes reports.
pub fn decide(note: &Text, settings: TimeoutSettings) -> Option<Reason> {
    Some(match note.id {
        "paxos-prepares" => about_timeout(Reason::decision(Decision::Detect), settings),
        "paxos-gives-way" => Reason::decision(Decision::Detect),
        "paxos-leads" => Reason::decision(Decision::Elect),
        "paxos-fills" => Reason::decision(Decision::Repair),
        _ => return None,
    })
}

/// Returns the risks that follow from a lost disk, once any node has lost one.
pub fn lost_disk_risks(context: &NarrationContext<'_>) -> Vec<Reason> {
    context.lost_disk_risks("why-paxos-log-lost-disk")
}

/// Keeps the first reason with each message, for a host whose many logs suffer from the same fault.
pub fn without_repeats(reasons: Vec<Reason>) -> Vec<Reason> {
    let mut distinct: Vec<Reason> = Vec::new();
    for reason in reasons {
        if distinct.iter().all(|other| other.text.id != reason.text.id) {
            distinct.push(reason);
        }
    }
    distinct
}

/// The voters of a log, and those among them that one proposer can count on.
#[derive(Clone, Debug, Default)]
pub struct Quorum {
    /// All voters.
    pub voters: Vec<u32>,
    /// The voters that are running and connected to the proposer, including itself.
    pub connected: Vec<u32>,
    /// The connected voters that can sync to disk.
    pub working: Vec<u32>,
}

impl Quorum {
    /// Counts the voters from the point of view of `proposer`.
    pub fn around(context: &NarrationContext<'_>, voters: &[u32], proposer: u32) -> Self {
        let connected: Vec<u32> =
            voters.iter().copied().filter(|voter| context.are_connected(proposer, *voter)).collect();
        let working = connected.iter().copied().filter(|voter| context.can_sync(*voter)).collect();
        Self { voters: voters.to_vec(), connected, working }
    }

    /// Counts the voters from the point of view of the one that is best placed to lead.
    pub fn best(context: &NarrationContext<'_>, voters: &[u32]) -> Self {
        let quorums = voters.iter().map(|voter| Self::around(context, voters, *voter));
        quorums.max_by_key(|quorum| (quorum.can_commit(), quorum.connected.len())).unwrap_or_default()
    }

    /// Returns the size of a majority.
    pub fn majority(&self) -> usize {
        self.voters.len() / 2 + 1
    }

    /// Returns whether a majority is connected.
    pub fn is_connected(&self) -> bool {
        self.connected.len() >= self.majority()
    }

    /// Returns whether a majority is working.
    pub fn can_commit(&self) -> bool {
        self.working.len() >= self.majority()
    }

    /// Adds the tally of `present` and the number of `$voters`, and names the absent ones as `$awaited`.
    pub fn counted(&self, reason: Reason, present: &[u32]) -> Reason {
        let absent = self.voters.iter().copied().filter(|voter| !present.contains(voter));
        let reason = reason.tally(present.len() as u64, self.majority() as u64);
        reason.with("voters", self.voters.len() as u64).awaiting(absent)
    }

    /// Returns a blocking wait with the first message if too few voters are connected, or with the second if too few work.
    pub fn shortfall(&self, no_majority: &'static str, no_disks: &'static str) -> Option<Reason> {
        let (id, present) =
            if self.is_connected() { (no_disks, &self.working) } else { (no_majority, &self.connected) };
        let wait = || self.counted(Reason::blocking(Text::new(id)), present).by(present.iter().copied());
        (!self.can_commit()).then(wait)
    }

    /// Explains why a leader that can commit does not need the voters that are not working, if there are any.
    pub fn missing_voters(&self, leader: u32) -> Option<Reason> {
        let id = match self.voters.len() - self.working.len() {
            0 => return None,
            1 if !self.working.contains(&leader) => "why-paxos-log-leader-without-disk",
            _ => "why-paxos-log-minority-missing",
        };
        Some(self.counted(Reason::tolerated(Text::new(id)), &self.working).by([leader]))
    }

    /// Explains the effect of slow voters on a leader that can commit, if there are any.
    pub fn slow_voters(&self, context: &NarrationContext<'_>, leader: u32) -> Option<Reason> {
        let (slow, fast): (Vec<u32>, Vec<u32>) = self.working.iter().partition(|it| context.is_slow(**it));
        let wait = if context.is_slow(leader) {
            Reason::degrading(Text::new("why-paxos-log-slow-leader"))
        } else if slow.is_empty() {
            return None;
        } else if fast.len() >= self.majority() {
            self.counted(Reason::tolerated(Text::new("why-paxos-log-slow-minority")), &fast)
        } else {
            self.counted(Reason::degrading(Text::new("why-paxos-log-slow-majority")), &fast)
        };
        Some(wait.by([leader]))
    }
}

/// A log with a fixed set of voters, which elect a leader when their election timeouts expire.
pub struct Log<'a> {
    context: &'a NarrationContext<'a>,
    /// The running replicas, with their node numbers.
    running: Vec<(u32, &'a Replica)>,
    leader: Option<u32>,
    quorum: Quorum,
}

impl<'a> Log<'a> {
    /// Observes all replicas of a log, each with its node number.
    pub fn new(
        context: &'a NarrationContext<'a>,
        replicas: impl IntoIterator<Item = (u32, &'a Replica)>,
    ) -> Self {
        let mut running: Vec<(u32, &Replica)> = replicas.into_iter().collect();
        let voters: Vec<u32> = running.iter().map(|(node, _)| *node).collect();
        running.retain(|(node, _)| context.is_running(*node));
        let around = |node| Quorum::around(context, &voters, node);
        let leaders =
            running.iter().filter(|(node, it)| it.role == Role::Leading && around(*node).is_connected());
        let leader = leaders.max_by_key(|(_, it)| it.ballot).map(|(node, _)| *node);
        let quorum = leader.map_or_else(|| Quorum::best(context, &voters), around);
        Self { context, running, leader, quorum }
    }

    /// Returns the leader, if it is connected to a majority.
    pub fn leader(&self) -> Option<u32> {
        self.leader
    }

    /// Returns the voters as the leader sees them, or else as the best candidate does.
    pub fn quorum(&self) -> &Quorum {
        &self.quorum
    }

    /// Returns the log's current waits, apart from those for [slow voters](Quorum::slow_voters). A healthy log has none.
    pub fn waits(&self, settings: TimeoutSettings) -> Vec<Reason> {
        if let Some(wait) = self.quorum.shortfall("why-paxos-log-no-majority", "why-paxos-log-no-disks") {
            return vec![wait];
        }
        let mut waits = Vec::new();
        match self.leader {
            Some(leader) => {
                waits.extend(self.rival(leader));
                waits.extend(self.quorum.missing_voters(leader));
            }
            None => {
                waits.extend(self.short_timeout().map(|wait| about_timeout(wait, settings)));
                waits.push(self.election(settings));
            }
        }
        let stranded =
            self.running.iter().filter(|(node, it)| it.role == Role::Leading && Some(*node) != self.leader);
        for (node, replica) in stranded {
            let quorum = Quorum::around(self.context, &self.quorum.voters, *node);
            if !quorum.is_connected() {
                let wait = Reason::degrading(Text::new("why-paxos-log-cut-off-leader")).by([*node]);
                waits.push(
                    quorum.counted(wait, &quorum.connected).with("ballot", ballot_name(replica.ballot)),
                );
            }
        }
        waits
    }

    /// Describes an election timeout that is too short for the promises or the heartbeats to arrive.
    fn short_timeout(&self) -> Option<Reason> {
        let shortest_timeout = |replica: &Replica| replica.config.election.map_or(0, |range| range.min);
        let (_, replica) = self.running.iter().max_by_key(|(_, replica)| shortest_timeout(replica))?;
        let (Quorum { voters, working, .. }, config) = (&self.quorum, &replica.config);
        let timeout = shortest_timeout(replica);
        let late =
            self.context.late_quorum("why-paxos-log-late-promises", working, self.quorum.majority(), timeout);
        late.or_else(|| {
            let is_needless = working == voters && round_of(replica.promised) > 1;
            let wait = Reason::blocking(Text::new("why-paxos-log-rare-heartbeats"))
                .with("timeout", Arg::Time(timeout));
            (is_needless && config.heartbeat >= timeout)
                .then(|| wait.with("interval", Arg::Time(config.heartbeat)))
        })
    }

    /// Explains why a majority that could elect a leader has none.
    fn election(&self, settings: TimeoutSettings) -> Reason {
        let voters = || self.running.iter().filter(|(node, _)| self.quorum.working.contains(node));
        let proposers = voters().filter(|(_, it)| it.role == Role::Preparing);
        if let Some((node, proposer)) = proposers.clone().max_by_key(|(_, it)| it.ballot) {
            // Two proposers in one round are normal, and the higher ballot settles that.
            if proposers.clone().any(|(_, it)| round_of(it.ballot) < round_of(proposer.ballot)) {
                let duel = Reason::blocking(Text::new("why-paxos-log-duel"));
                return about_timeout(duel.by(proposers.map(|(node, _)| *node)), settings);
            }
            let wait = Reason::blocking(Text::new("why-paxos-log-promises")).by([*node]);
            return wait
                .with("ballot", ballot_name(proposer.ballot))
                .with("need", self.quorum.majority() as u64);
        }
        let old_leader = voters().find_map(|(_, it)| it.leader).map(|leader| leader.0);
        let is_leading =
            |node| self.running.iter().any(|(other, it)| *other == node && it.role == Role::Leading);
        let hears_leader =
            |node| old_leader.is_some_and(|it| is_leading(it) && self.context.can_reach(it, node));
        let mut timed = voters().filter(|(node, _)| !hears_leader(*node)).peekable();
        if timed.peek().is_none() {
            return Reason::blocking(Text::new("why-paxos-log-deaf-leader")).by(old_leader);
        }
        let id = if old_leader.is_some() { "why-paxos-log-silent-leader" } else { "why-paxos-log-no-leader" };
        let wait = timed.fold(Reason::blocking(Text::new(id)), |wait, (node, replica)| {
            let (started, timeout) = replica.armed_election_timer;
            wait.timer(*node, self.context.since(*node, started), timeout)
        });
        about_timeout(wait.awaiting(old_leader), settings)
    }

    /// Describes a replica that cannot hear the leader, and therefore competes with it.
    fn rival(&self, leader: u32) -> Option<Reason> {
        let (node, replica) = self
            .running
            .iter()
            .find(|(node, it)| it.role != Role::Leading && !self.context.can_reach(leader, *node))?;
        let is_heard = |voter: &u32| self.context.can_reach(*node, *voter);
        let wait = if self.context.can_sync(*node) && self.quorum.connected.iter().any(is_heard) {
            Reason::degrading(Text::new("why-paxos-log-rival"))
        } else if replica.role == Role::Preparing {
            let wait = Reason::tolerated(Text::new("why-paxos-log-lone-proposer"));
            wait.with("ballot", ballot_name(replica.ballot))
        } else {
            return None;
        };
        Some(wait.by([*node]).awaiting([leader]))
    }
}
