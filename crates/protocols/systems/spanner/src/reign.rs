//! What the leader of a group does with transactions (4.2.1): it locks, promises to commit or coordinates, and chooses timestamps.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::locks::Locks;
use super::message::{Plan, Talk, Txn, group_name};
use super::replica::Replica;
use super::server::Turn;
use super::store::{Deed, Record};
use netsplit_parts::paxos::Role;

/// How far a transaction is. From `Gathering` on it has all that it wants of the group, and keeps that whatever others want.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stage {
    /// It reads, and its client decides how it goes on.
    Reading,
    /// It waits for its locks to write.
    Locking,
    /// This group coordinates, and waits for the others' promises.
    Gathering,
    /// The promise to commit is on its way through the log.
    Preparing,
    /// The promise is in the log, and the coordinator decides.
    Prepared,
    /// The outcome is on its way through the log.
    Learning,
    /// The coordinator's decision to commit is on its way through the log, or waits until its time has come.
    Committing,
    /// The decision to abort is on its way through the log.
    Aborting,
}

/// A transaction that is under way at this leader.
#[derive(Clone, Debug, Hash)]
pub struct Open {
    /// How far it is.
    pub stage: Stage,
    /// Which locks it has got here for reading: others, if it loses these and asks once more. 0 for none.
    pub(super) ticket: u64,
    /// What its client wants to read, as long as that is not answered.
    pub(super) asks: Option<Arc<[u64]>>,
    /// What is to be done, once the client has said so.
    pub(super) plan: Option<Arc<Plan>>,
    /// No timestamp below this one: it was the latest possible time when the client's word arrived (ns).
    least: Nanos,
    /// The others' promises, each not before an instant.
    pub(super) votes: Vec<(u32, Nanos)>,
    /// When anything was heard of it last (ns of elapsed time).
    heard: Nanos,
    /// Who asked how it ended, and for which group.
    askers: Vec<(NodeId, u32)>,
    /// An older one waits for it, here or in another group: it may end, but wait for nobody.
    pub(super) pressed: bool,
}

impl Open {
    fn new(heard: Nanos) -> Self {
        Self {
            stage: Stage::Reading,
            ticket: 0,
            asks: None,
            plan: None,
            least: 0,
            votes: Vec::new(),
            heard,
            askers: Vec::new(),
            pressed: false,
        }
    }

    /// The group that coordinates it, once that is known.
    pub(super) fn coordinator(&self) -> Option<u32> {
        self.plan.as_ref().map(|plan| plan.coordinator)
    }
}

/// What a leader knows in its time.
#[derive(Clone, Debug, Default)]
pub struct Reign {
    /// The highest timestamp that it has given or promised (ns).
    pub last: Nanos,
    /// Who has which lock.
    pub locks: Locks,
    /// Transactions under way.
    pub open: Map<Txn, Open>,
    /// The timestamps of those that it commits, as long as nobody may see them: only to be shown (ns).
    pub dated: Map<Txn, Nanos>,
    /// How many have got locks for reading.
    tickets: u64,
    /// When it told others last that nothing old comes any more (ns of elapsed time).
    advanced: Nanos,
}

impl Reign {
    pub(super) fn digest(&self) -> u64 {
        Digest::new()
            .add(self.last)
            .all(self.locks.0.iter().map(digest::hashed))
            .all(self.open.iter().map(|pair| digest::hashed(&pair)))
            .end()
    }

    /// The next timestamp from this one on.
    pub(super) fn stamp(&mut self, least: Nanos) -> Nanos {
        self.last = least.max(self.last + 1);
        self.last
    }
}

impl Replica {
    /// It leads for the first time with all of the log in its state: what was promised is locked again before anything else.
    pub(super) fn take_over(&mut self, turn: &mut Turn<'_, '_>) {
        let there = self.decided.is_empty() && self.store.slot == self.core.proposed();
        if self.core.role != Role::Leading || self.reign.is_some() || !there {
            return;
        }
        let Some(start) = self.lease.start.filter(|_| self.lease.holds(turn.now, self.nodes)) else { return };
        let elapsed = turn.ctx.elapsed();
        let mut reign = Reign { last: start.max(self.store.written), advanced: elapsed, ..Reign::default() };
        for (txn, promised) in self.store.prepared.iter() {
            let plan = &promised.plan;
            plan.reads.iter().for_each(|key| reign.locks.want(*txn, *key, false));
            plan.writes.iter().for_each(|(key, _)| reign.locks.want(*txn, *key, true));
            // Nobody has heard of it for long: it is asked about at once.
            let open = Open { stage: Stage::Prepared, plan: Some(Arc::clone(plan)), ..Open::new(0) };
            reign.open.insert(*txn, open);
        }
        self.vain = 0;
        let (group, promised) = (group_name(self.group), reign.open.len() as u64);
        let until = self.lease.end(self.nodes);
        turn.ctx.notable(|| {
            let text = Text::new("spanner-leads").with("group", group);
            text.with("until", Arg::Time(until)).with("promised", promised)
        });
        self.reign = Some(reign);
    }

    pub(super) fn refuse(&self, client: NodeId, txn: Txn, turn: &mut Turn<'_, '_>) {
        let leader = self.core.leader.filter(|leader| *leader != self.me);
        turn.say(client, Talk::NotLeader(txn, self.group, leader));
    }

    /// How a transaction ended, where the group knows.
    fn outcome(&self, txn: Txn) -> Option<Option<Nanos>> {
        self.store.outcome(txn, &self.core.chosen)
    }

    fn tell(&self, to: NodeId, txn: Txn, group: u32, outcome: Option<Nanos>, turn: &mut Turn<'_, '_>) {
        let said = outcome.map_or(Talk::Aborted(txn, group), |at| Talk::Committed(txn, group, at));
        turn.say(to, said);
    }

    /// Something is said about a transaction.
    pub(super) fn transact(&mut self, from: NodeId, talk: Talk, turn: &mut Turn<'_, '_>) {
        let elapsed = turn.ctx.elapsed();
        let client = matches!(talk, Talk::Read(..) | Talk::Commit(..) | Talk::Ask(..) | Talk::KeepAlive(..));
        let leads = self.leads(turn);
        let Some(reign) = &mut self.reign.as_mut().filter(|_| leads) else {
            if let (true, Talk::Read(txn, ..) | Talk::Commit(txn, ..) | Talk::Ask(txn, ..)) = (client, &talk)
            {
                self.refuse(from, *txn, turn);
            }
            return;
        };
        match talk {
            Talk::Read(txn, _, keys) => {
                if self.outcome(txn).is_some() {
                    return;
                }
                let Some(reign) = &mut self.reign else { return };
                let open = reign.open.get_or_insert_with(txn, || Open::new(elapsed));
                open.heard = elapsed;
                if open.ticket == 0 {
                    reign.tickets += 1;
                    open.ticket = digest::of(&[self.core.ballot, reign.tickets]) | 1;
                }
                if open.stage == Stage::Reading {
                    keys.iter().for_each(|key| reign.locks.want(txn, *key, false));
                    open.asks = Some(keys);
                }
            }
            Talk::KeepAlive(txn, _) => {
                if let Some(open) = reign.open.get_mut(&txn) {
                    open.heard = elapsed;
                }
            }
            Talk::Commit(txn, _, plan) => self.asked_to_commit(from, txn, plan, turn),
            Talk::Prepared(txn, _, group, at) => match self.outcome(txn) {
                Some(outcome) => self.tell(from, txn, group, outcome, turn),
                None => {
                    let Some(reign) = &mut self.reign else { return };
                    let open = reign.open.get_or_insert_with(txn, || Open::new(elapsed));
                    if !open.votes.iter().any(|(known, _)| *known == group) {
                        open.votes.push((group, at));
                    }
                    self.gather(txn, turn);
                }
            },
            Talk::Committed(txn, _, at) => self.learn(txn, Some(at), turn),
            Talk::Aborted(txn, _) => self.learn(txn, None, turn),
            Talk::Ask(txn, _, group) => match self.outcome(txn) {
                Some(outcome) => self.tell(from, txn, group, outcome, turn),
                None => {
                    let Some(reign) = &mut self.reign else { return };
                    let open = reign.open.get_or_insert_with(txn, || Open::new(elapsed));
                    if !open.askers.contains(&(from, group)) {
                        open.askers.push((from, group));
                    }
                    if open.plan.is_none() && open.stage == Stage::Reading {
                        // Whoever coordinated it is gone, or its client's word never came: now it is never done.
                        self.abort(txn, "spanner-forgotten", turn);
                    }
                }
            },
            Talk::Wound(txn, _) if self.outcome(txn).is_none() => {
                let Some(reign) = &mut self.reign else { return };
                // Its client's word may still be on the way here.
                let open = reign.open.get_or_insert_with(txn, || Open::new(elapsed));
                if !std::mem::replace(&mut open.pressed, true) {
                    self.press_others(txn, turn);
                }
            }
            Talk::Refused(txn, _) if self.outcome(txn).is_none() => {
                let Some(reign) = &mut self.reign else { return };
                if reign.open.get_or_insert_with(txn, || Open::new(elapsed)).stage < Stage::Preparing {
                    let why =
                        if from == txn.node(self.nodes) { "spanner-client-gone" } else { "spanner-no-vote" };
                    self.abort(txn, why, turn);
                }
            }
            _ => {}
        }
    }

    fn asked_to_commit(&mut self, client: NodeId, txn: Txn, plan: Arc<Plan>, turn: &mut Turn<'_, '_>) {
        if let Some(outcome) = self.outcome(txn) {
            return self.tell(client, txn, self.group, outcome, turn);
        }
        let elapsed = turn.ctx.elapsed();
        let Some(reign) = &mut self.reign else { return };
        let open = reign.open.get_or_insert_with(txn, || Open::new(elapsed));
        if open.stage != Stage::Reading {
            return;
        }
        (open.plan, open.heard, open.least) = (Some(Arc::clone(&plan)), elapsed, turn.now.latest);
        open.stage = Stage::Locking;
        if open.ticket == plan.ticket && plan.reads.iter().all(|key| reign.locks.has(txn, *key)) {
            plan.writes.iter().for_each(|(key, _)| reign.locks.want(txn, *key, true));
        } else {
            // Its locks are gone: a younger one may have changed what it read.
            self.give_up(txn, turn);
        }
    }

    /// A transaction that has promised nothing loses its locks here, so it cannot commit any more.
    pub(super) fn give_up(&mut self, txn: Txn, turn: &mut Turn<'_, '_>) {
        let Some(reign) = &mut self.reign else { return };
        let Some(open) = reign.open.get(&txn) else { return };
        let elsewhere = open.coordinator().filter(|group| *group != self.group);
        let others = open.plan.as_ref().map_or(!open.votes.is_empty(), |plan| plan.parts.len() > 1);
        if others && elsewhere.is_none() {
            return self.abort(txn, "spanner-locks-lost", turn);
        }
        reign.locks.free(txn);
        reign.open.remove(&txn);
        match elsewhere {
            Some(coordinator) => turn.tell_leader(coordinator, Talk::Refused(txn, coordinator)),
            None => turn.say(txn.node(self.nodes), Talk::Aborted(txn, self.group)),
        }
    }

    /// The coordinator decides against it.
    fn abort(&mut self, txn: Txn, why: &'static str, turn: &mut Turn<'_, '_>) {
        let Some(reign) = &mut self.reign else { return };
        let Some(open) = reign.open.get_mut(&txn) else { return };
        open.stage = Stage::Aborting;
        reign.locks.free(txn);
        let nothing = || {
            let (reads, writes) = (Vec::new(), Vec::new());
            Plan { coordinator: self.group, parts: [self.group].into(), ticket: 0, reads, writes }
        };
        let plan = open.plan.clone().unwrap_or_else(|| Arc::new(nothing()));
        turn.ctx.note(|| Text::new(why).with("txn", txn.name()));
        self.propose(&Record { txn, deed: Deed::Abort, at: 0, plan }, turn);
    }

    /// Its coordinator says how it ended, or its client that it does not go on.
    fn learn(&mut self, txn: Txn, outcome: Option<Nanos>, turn: &mut Turn<'_, '_>) {
        let group = self.group;
        let Some(reign) = &mut self.reign else { return };
        let Some(open) = reign.open.get_mut(&txn) else { return };
        match open.stage {
            Stage::Reading | Stage::Locking if open.coordinator() != Some(group) => {
                reign.locks.free(txn);
                reign.open.remove(&txn);
            }
            Stage::Preparing | Stage::Prepared => {
                let Some(plan) = open.plan.clone() else { return };
                open.stage = Stage::Learning;
                let deed = if outcome.is_some() { Deed::Outcome } else { Deed::Abort };
                let at = outcome.unwrap_or(0);
                reign.last = reign.last.max(at);
                self.propose(&Record { txn, deed, at, plan }, turn);
            }
            _ => {}
        }
    }

    /// The coordinator commits once it has its own locks and all others' promises.
    pub(super) fn gather(&mut self, txn: Txn, turn: &mut Turn<'_, '_>) {
        let end = self.lease.end(self.nodes);
        let Some(reign) = &mut self.reign else { return };
        let Some(open) = reign.open.get_mut(&txn).filter(|open| open.stage == Stage::Gathering) else {
            return;
        };
        let Some(plan) = open.plan.clone() else { return };
        let promised =
            |group: &u32| open.votes.iter().any(|(known, _)| known == group) || *group == self.group;
        if !plan.parts.iter().all(promised) {
            return;
        }
        let least = open.votes.iter().fold(open.least, |least, (_, at)| least.max(*at));
        if least.max(reign.last + 1) >= end {
            // Timestamps are given within the lease only: it is tried again once that is extended.
            return;
        }
        open.stage = Stage::Committing;
        let at = reign.stamp(least);
        reign.dated.insert(txn, at);
        self.propose(&Record { txn, deed: Deed::Commit, at, plan }, turn);
    }

    /// A promise to commit is in the log.
    pub(super) fn promised(&mut self, record: &Record, turn: &mut Turn<'_, '_>) {
        let elapsed = turn.ctx.elapsed();
        let open = self.reign.as_mut().and_then(|reign| reign.open.get_mut(&record.txn));
        if let Some(open) = open.filter(|open| open.stage == Stage::Preparing) {
            (open.stage, open.heard) = (Stage::Prepared, elapsed);
            let coordinator = record.plan.coordinator;
            let vote = Talk::Prepared(record.txn, coordinator, self.group, record.at);
            turn.tell_leader(coordinator, vote);
        }
    }

    /// An outcome is in the state: locks go, and who waits for it is told.
    pub(super) fn ended(&mut self, record: &Record, turn: &mut Turn<'_, '_>) {
        let (txn, group) = (record.txn, self.group);
        let Some(reign) = self.reign.as_mut().filter(|_| record.deed != Deed::Prepare) else { return };
        reign.locks.free(txn);
        reign.dated.remove(&txn);
        let Some(open) = reign.open.remove(&txn) else { return };
        let outcome = (record.deed != Deed::Abort).then_some(record.at);
        for (to, asked_for) in &open.askers {
            self.tell(*to, txn, *asked_for, outcome, turn);
        }
        if matches!(open.stage, Stage::Committing | Stage::Aborting) {
            if !open.askers.contains(&(txn.node(self.nodes), group)) {
                self.tell(txn.node(self.nodes), txn, group, outcome, turn);
            }
            for part in record.plan.parts.iter().filter(|part| **part != group) {
                let said = outcome.map_or(Talk::Aborted(txn, *part), |at| Talk::Committed(txn, *part, at));
                turn.tell_leader(*part, said);
            }
        }
    }

    /// Some time has passed: what was silent for long is given up, and who is in doubt asks.
    pub(super) fn look_after(&mut self, turn: &mut Turn<'_, '_>) {
        if !self.leads(turn) {
            return;
        }
        let (elapsed, group) = (turn.ctx.elapsed(), self.group);
        let Some(reign) = &mut self.reign else { return };
        let idle = elapsed - reign.advanced >= turn.config.advance;
        if idle {
            reign.advanced = elapsed;
        }
        let (mut silent, mut gathering) = (Vec::new(), Vec::new());
        for (txn, open) in reign.open.iter_mut() {
            let waited = elapsed - open.heard;
            match open.stage {
                Stage::Gathering if waited < turn.config.timeout => gathering.push(*txn),
                Stage::Reading | Stage::Locking | Stage::Gathering if waited >= turn.config.timeout => {
                    silent.push(*txn);
                }
                Stage::Prepared if waited >= turn.config.patience => {
                    open.heard = elapsed;
                    if let Some(coordinator) = open.coordinator() {
                        turn.ctx.note(|| {
                            let text = Text::new("spanner-asks").with("txn", txn.name());
                            text.with("group", group_name(coordinator))
                        });
                        turn.tell_leader(coordinator, Talk::Ask(*txn, coordinator, group));
                    }
                }
                _ => {}
            }
        }
        silent.into_iter().for_each(|txn| self.give_up(txn, turn));
        gathering.into_iter().for_each(|txn| self.gather(txn, turn));
        if idle {
            self.advance(turn);
        }
    }
}
