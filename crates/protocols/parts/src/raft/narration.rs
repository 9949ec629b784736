//! The [waits and decisions](crate::narration) of one Raft group, for every system that hosts one.

use netsplit_sim::view::{Arg, Text};

use super::members::majority;
use super::{Replica, Role};
use crate::narration::{Decision, NarrationContext, Reason};

/// The ids of the host's parameters that configure its group.
#[derive(Clone, Copy, Debug, Default)]
pub struct RaftSettings {
    election_timeout: &'static [&'static str],
    check_quorum: Option<&'static str>,
    pre_vote: Option<&'static str>,
}

impl RaftSettings {
    /// Names the parameters that make up the election timeout, the main one first. There may be none.
    pub const fn new(election_timeout: &'static [&'static str]) -> Self {
        Self { election_timeout, check_quorum: None, pre_vote: None }
    }

    /// Names the switch for CheckQuorum.
    #[must_use]
    pub const fn with_check_quorum(self, id: &'static str) -> Self {
        Self { check_quorum: Some(id), ..self }
    }

    /// Names the switch for the pre-vote.
    #[must_use]
    pub const fn with_pre_vote(self, id: &'static str) -> Self {
        Self { pre_vote: Some(id), ..self }
    }

    fn about_timeout(&self, reason: Reason) -> Reason {
        let Some(main) = self.election_timeout.first() else { return reason };
        reason.setting(*main).vary_together(self.election_timeout.iter().copied())
    }
}

fn about_switch(reason: Reason, id: Option<&'static str>) -> Reason {
    let Some(id) = id else { return reason };
    reason.adjustable(id)
}

/// Returns the decision that one of a replica's notes reports.
pub fn decide(note: &Text, settings: &RaftSettings) -> Option<Reason> {
    Some(match note.id {
        "raft-stands" | "raft-asks" => settings.about_timeout(Reason::decision(Decision::Detect)),
        "raft-quorum-lost" => about_switch(Reason::decision(Decision::Detect), settings.check_quorum),
        "raft-leads" => Reason::decision(Decision::Elect),
        "raft-stepped-down" => about_switch(Reason::decision(Decision::Detect), settings.pre_vote),
        "raft-refuses-log" | "raft-refuses-log-term" | "raft-refuses-hears" => {
            Reason::decision(Decision::Refuse)
        }
        "raft-truncates" => Reason::decision(Decision::Discard),
        "raft-installs" | "raft-lost" => Reason::decision(Decision::Repair),
        _ => return None,
    })
}

/// Returns the group's current waits. A healthy group has none.
pub fn waits<'a>(
    replicas: impl IntoIterator<Item = &'a Replica>,
    context: &'a NarrationContext<'a>,
    settings: &RaftSettings,
) -> Vec<Reason> {
    let replicas: Vec<&Replica> = replicas.into_iter().filter(|it| context.is_present(it.me.0)).collect();
    let newest = replicas.iter().copied().max_by_key(|it| (it.log.last_term(), it.log.last_index()));
    let Some(authority) = newest else { return Vec::new() };
    let group = Group { context, settings, replicas, authority };
    let byzantine = group.replicas.iter().filter(|it| context.core.is_byzantine(it.me));
    match Vec::from_iter(byzantine.map(|it| it.me.0)) {
        // Two copies of one voter make every count ambiguous.
        nodes if !nodes.is_empty() => vec![Reason::degrading(Text::new("why-raft-byzantine")).by(nodes)],
        _ => group.waits(),
    }
}

struct Group<'a, 'b> {
    context: &'a NarrationContext<'a>,
    settings: &'b RaftSettings,
    replicas: Vec<&'a Replica>,
    /// The replica whose configuration counts.
    authority: &'a Replica,
}

impl<'a> Group<'a, '_> {
    fn waits(&self) -> Vec<Reason> {
        let leaders = || self.running().filter(|it| it.role == Role::Leader);
        let leader = leaders().filter(|it| self.is_quorum(self.connected_to(it))).max_by_key(|it| it.term);
        let best_connected =
            || self.running().max_by_key(|it| (self.connected_to(it).count_ones(), it.role == Role::Leader));
        let center = leader.or_else(best_connected);
        let connected = center.map_or(0, |it| self.connected_to(it));
        let syncing = connected & self.set_of(|it| self.context.can_sync(it.me.0));
        if !self.is_quorum(connected) {
            return vec![self.shortfall("why-raft-no-majority", connected)];
        }
        if !self.is_quorum(syncing) {
            let id = if leader.is_some() { "why-raft-no-disks" } else { "why-raft-no-disks-to-vote" };
            return vec![self.shortfall(id, syncing).with_nodes("leader", leader.map(|it| it.me.0))];
        }
        let mut waits = match leader {
            Some(leader) => self.tolerated_faults(leader, syncing),
            None => self.short_timeout(connected).into_iter().chain([self.election(connected)]).collect(),
        };
        let deposed = leaders().filter(|it| !self.is_quorum(self.connected_to(it)));
        waits.extend(
            deposed.map(|it| {
                self.about_check_quorum(Reason::degrading(Text::new("why-raft-cut-off-leader")), it)
            }),
        );
        waits
    }

    /// Says that the voters in `set` are too few.
    fn shortfall(&self, id: &'static str, set: u128) -> Reason {
        self.counted(Reason::blocking(Text::new(id)), set).by(self.nodes(set))
    }

    /// Describes an election timeout that is too short for the votes or the heartbeats to arrive.
    fn short_timeout(&self, connected: u128) -> Option<Reason> {
        let config = self.running().map(|it| &it.config).max_by_key(|it| it.election_min)?;
        let all = self.authority.members.voters();
        let timeout = config.election_min;
        let voters = Vec::from_iter(self.nodes(connected & all));
        let late_votes =
            self.context.late_quorum("why-raft-late-votes", &voters, self.majority() as usize, timeout);
        let rare_heartbeats = || {
            let is_needless =
                connected & all == all && self.authority.term > 1 && !self.authority.uses_detector;
            let wait =
                Reason::blocking(Text::new("why-raft-rare-heartbeats")).with("timeout", Arg::Time(timeout));
            (is_needless && config.heartbeat >= timeout)
                .then(|| wait.with("interval", Arg::Time(config.heartbeat)))
        };
        late_votes.or_else(rare_heartbeats).map(|wait| self.settings.about_timeout(wait))
    }

    /// Explains why a majority that could elect a leader has none.
    fn election(&self, connected: u128) -> Reason {
        let voters = || self.running().filter(|it| connected & self.bit(it) != 0);
        let hears_leader = |it: &&Replica| {
            let leader =
                self.running().find(|other| Some(other.me) == it.leader && other.role == Role::Leader);
            leader.is_some_and(|leader| self.context.can_reach(leader.me.0, it.me.0))
        };
        if let Some(candidate) = voters().filter(|it| it.role == Role::Candidate).max_by_key(|it| it.term) {
            let wait = Reason::blocking(Text::new("why-raft-votes"))
                .by([candidate.me.0])
                .with("term", candidate.term);
            return wait.tally(candidate.votes.count_ones().into(), self.majority());
        }
        let old_leader = voters().find_map(|it| it.leader);
        if voters().all(|it| hears_leader(&it))
            && let Some(leader) = self.running().find(|it| Some(it.me) == old_leader)
        {
            return self.about_check_quorum(Reason::blocking(Text::new("why-raft-deaf-leader")), leader);
        }
        let timed: Vec<&Replica> =
            voters().filter(|it| it.election_timer.is_some() && !hears_leader(it)).collect();
        let id = match old_leader {
            _ if timed.is_empty() => "why-raft-unnoticed",
            Some(_) => "why-raft-silent-leader",
            None => "why-raft-no-leader",
        };
        let add_timer = |wait: Reason, it: &&Replica| {
            wait.timer(it.me.0, self.context.since(it.me.0, it.election_started), it.election_timeout)
        };
        let wait = Reason::blocking(Text::new(id)).awaiting(old_leader.map(|leader| leader.0));
        self.settings.about_timeout(timed.iter().fold(wait, add_timer))
    }

    /// Explains why a leader can do without the voters outside `working`, or without the slow ones.
    fn tolerated_faults(&self, leader: &Replica, working: u128) -> Vec<Reason> {
        let mut waits = Vec::new();
        let missing = self.authority.members.voters() & !working;
        let tolerated =
            |id, set| self.counted(Reason::tolerated(Text::new(id)), set).with("leader", leader.me);
        let is_cut_off =
            |it: &&Replica| it.role != Role::Leader && !self.context.can_reach(leader.me.0, it.me.0);
        if let Some(loner) = self.running().filter(is_cut_off).find(|it| it.term > leader.term) {
            let wait = tolerated("why-raft-lone-candidate", working).with("candidate", loner.me);
            waits.push(about_switch(wait.with("term", loner.term), self.settings.pre_vote));
        }
        if missing == self.bit(leader) {
            waits.push(tolerated("why-raft-leader-without-disk", working));
        } else if missing != 0 {
            waits.push(tolerated("why-raft-minority-missing", working));
        }
        let fast = working & !self.set_of(|it| self.context.is_slow(it.me.0));
        if fast != working && fast & self.bit(leader) != 0 && self.is_quorum(fast) {
            waits.push(tolerated("why-raft-slow-follower", fast));
        } else if self.context.is_slow(leader.me.0) {
            waits.push(Reason::degrading(Text::new("why-raft-slow-leader")).by([leader.me.0]));
        }
        waits
    }

    /// Describes a leader that lacks a majority, and the setting that makes it step down.
    fn about_check_quorum(&self, wait: Reason, leader: &Replica) -> Reason {
        let mode = if leader.config.check_quorum && !leader.uses_detector { "on" } else { "off" };
        let wait = self.counted(wait, self.connected_to(leader)).by([leader.me.0]);
        let wait = wait.with("term", leader.term).with("check", mode);
        about_switch(wait, self.settings.check_quorum)
    }

    /// Adds the number of voters in `set`, and names the others.
    fn counted(&self, reason: Reason, set: u128) -> Reason {
        let voters = self.authority.members.voters();
        let reason = reason.tally((set & voters).count_ones().into(), self.majority());
        reason.with("voters", voters.count_ones()).awaiting(self.nodes(voters & !set))
    }

    fn running(&self) -> impl Iterator<Item = &'a Replica> {
        self.replicas.iter().copied().filter(|it| self.context.is_running(it.me.0))
    }

    fn connected_to(&self, replica: &Replica) -> u128 {
        self.set_of(|other| other.me == replica.me || self.context.are_connected(replica.me.0, other.me.0))
    }

    /// Returns the running replicas that `is_included` accepts.
    fn set_of(&self, is_included: impl Fn(&Replica) -> bool) -> u128 {
        self.running().filter(|it| is_included(it)).fold(0, |set, it| set | self.bit(it))
    }

    fn bit(&self, replica: &Replica) -> u128 {
        self.authority.roster.bit(replica.me)
    }

    fn nodes(&self, set: u128) -> impl Iterator<Item = u32> {
        self.authority.roster.nodes(set).map(|node| node.0)
    }

    fn is_quorum(&self, set: u128) -> bool {
        self.authority.members.is_quorum(set)
    }

    fn majority(&self) -> u64 {
        majority(self.authority.members.new).into()
    }
}
