//! A replica of a partition: its log, its items, and how it finds a leader (3, 6.2). A log replica has the log alone.
//!
//! What only a leader does is in [`super::reign`], [`super::repair`] and [`super::copy`].

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::NodeId;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::message::{Dynamo, Held, Talk};
use super::params::Plan;
use super::reign::Reign;
use super::server::{Disk, Timer, Turn, Write};
use super::table::{self, Record, Table};
use super::tokens::{Bucket, Meter};
use netsplit_parts::host::Envelope;
use netsplit_parts::names;
use netsplit_parts::paxos;
use netsplit_parts::paxos::{Command, Paxos, PaxosCtx, Replica as Core, Role, Value, set_of};

/// What a replica is good for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Standing {
    /// It copies what it lacks.
    #[default]
    Copies,
    /// It has all, and no vote.
    Ready,
    /// Its votes count.
    Votes,
}

/// A replica.
#[derive(Clone, Debug)]
pub struct Replica {
    /// Which partition of its region.
    pub group: u32,
    pub(super) me: NodeId,
    pub(super) region: u32,
    /// It keeps no items.
    pub log_only: bool,
    /// Its log.
    pub core: Core,
    /// Its items.
    pub table: Table,
    /// Slots of the log up to this one are in the table.
    pub slot: u64,
    /// What it is good for.
    pub standing: Standing,
    /// Whether the standing has yet to be written to disk.
    standing_unsaved: bool,
    /// Since when it copies (ns of elapsed time).
    copying: Option<Nanos>,
    /// This leader may count on it until then (ns of elapsed time): nobody else is to serve.
    pub owed: (NodeId, Nanos),
    /// Until then an earlier leader may serve: it does not serve before that itself (ns of elapsed time).
    pub(super) wait: Nanos,
    /// When it last heard a leader (ns of elapsed time).
    heard: Nanos,
    /// Until then it gives others time to lead (ns of elapsed time).
    rests: Nanos,
    /// Since when it has asked the others whether they hear the leader, and who does not.
    doubts: Option<(Nanos, u32)>,
    /// What it knows as a leader.
    pub reign: Option<Reign>,
    /// Read units for strong reads, write units, and its part of those for eventual reads.
    pub(super) buckets: [Bucket; 3],
    /// Write units, in halves.
    pub meter: Meter,
}

impl Replica {
    pub(super) fn new(plan: &Plan, group: u32, me: NodeId) -> Self {
        let region = plan.region_of(me);
        let home = plan.home(region, group);
        let log = paxos::Config {
            election: (0, 0),
            heartbeat: plan.config.heartbeat,
            window: u64::MAX >> 1,
            broken: paxos::PlantedBug::Nothing,
        };
        let peers = home.iter().copied().filter(|peer| *peer != me).collect();
        let core = Core::new(Arc::new(log), me, peers).in_group(group);
        let has = home.contains(&me);
        Self {
            group,
            me,
            region,
            log_only: plan.zone(me).is_none(),
            core: if has { core } else { core.non_voting() },
            table: Table::new(region),
            slot: 0,
            standing: Standing::Copies,
            standing_unsaved: false,
            copying: None,
            owed: (me, 0),
            wait: 0,
            heard: 0,
            rests: 0,
            doubts: None,
            reign: None,
            buckets: [Bucket::default(); 3],
            meter: Meter::default(),
        }
    }

    /// Lets the log act.
    pub(super) fn log<R>(
        &mut self,
        turn: &mut Turn<'_, '_>,
        act: impl FnOnce(&mut Core, &mut PaxosCtx<'_>) -> R,
    ) -> R {
        let (group, now, owed, core) = (self.group, turn.now, self.owed, &mut self.core);
        let time = |message: &Paxos| match message {
            Paxos::Heartbeat { .. } => now,
            // Whoever is elected has to know how long somebody else may serve.
            Paxos::Promise { ballot, .. } if u64::from(owed.0.0) != ballot & 0xff => {
                owed.1.saturating_sub(now)
            }
            _ => 0,
        };
        turn.ctx.scoped(
            u64::from(group),
            &|message| Envelope::Server(Dynamo::Paxos(group, time(&message), message)),
            &|timer| Timer::Paxos(group, timer),
            &|write| Write::Log(group, write),
            |ctx| act(core, ctx),
        )
    }

    /// From now on it is good for this, also after a crash.
    pub(super) fn stands(&mut self, standing: Standing, turn: &mut Turn<'_, '_>) {
        self.standing = standing;
        self.standing_unsaved = true;
        self.save_standing(turn);
    }

    /// Retries the writes that a full disk refused. The log does that only on its own events, and has none without a leader.
    pub(super) fn retry_writes(&mut self, turn: &mut Turn<'_, '_>) {
        self.save_standing(turn);
        if self.core.refused_writes() > 0 {
            // No leader has ballot 0, so this timer does nothing else.
            self.log(turn, |core, ctx| core.timer(paxos::Timer::Heartbeat(0), ctx));
        }
    }

    fn save_standing(&mut self, turn: &mut Turn<'_, '_>) {
        if self.standing_unsaved {
            self.standing_unsaved = turn.ctx.write(Write::Standing(self.group, self.standing)).is_err();
        }
    }

    /// A life begins.
    pub(super) fn start(&mut self, disk: &Disk, turn: &mut Turn<'_, '_>) {
        let empty = paxos::Disk::default();
        let log = disk.logs.get(&self.group).unwrap_or(&empty);
        if turn.ctx.incarnation() == 0 {
            if self.core.is_member() {
                self.stands(Standing::Votes, turn);
            }
        } else {
            self.standing = disk.standing.get(&self.group).copied().unwrap_or_default();
            // It may have promised a lease just before it crashed, and does not know to whom.
            self.owed = (NodeId(u32::MAX), turn.plan.config.lease);
        }
        self.log(turn, |core, ctx| core.start(log, ctx));
        self.core.recall_members();
        let first = turn.plan.home(self.region, self.group).first() == Some(&self.me);
        if turn.ctx.incarnation() == 0 && first {
            self.stand(turn);
        }
    }

    pub(super) fn recall(&mut self, disk: &Disk) {
        if let Some(log) = disk.logs.get(&self.group) {
            self.core.recall(log);
            self.core.recall_members();
        }
        self.standing = disk.standing.get(&self.group).copied().unwrap_or_default();
    }

    // ---- finding a leader (6.2) ----

    /// It stands for election.
    fn stand(&mut self, turn: &mut Turn<'_, '_>) {
        (self.doubts, self.rests) = (None, turn.now + turn.plan.config.silence);
        if self.owed.0 != self.me {
            self.wait = self.wait.max(self.owed.1);
        }
        self.log(turn, Core::prepare);
    }

    /// How many of the partition's storage nodes come before it, after the last leader.
    fn place(&self, plan: &Plan) -> u64 {
        let home = plan.home(self.region, self.group);
        let seat = |node: NodeId| home.iter().position(|known| *known == node);
        let after = self.core.leader.and_then(seat).map_or(0, |seat| seat + 1);
        seat(self.me).map_or(home.len(), |seat| (seat + home.len() - after % home.len()) % home.len()) as u64
    }

    /// Whoever hears no leader asks the others whether they do.
    pub(super) fn doubt(&mut self, turn: &mut Turn<'_, '_>) {
        let (now, config) = (turn.now, &turn.plan.config);
        let may = !self.log_only && self.standing == Standing::Votes && self.core.is_member();
        let patience = config.silence + self.place(turn.plan) * config.heartbeat;
        let asked = self.doubts.is_some_and(|(since, _)| now < since + config.silence);
        if !may || self.core.role == Role::Leading || now < self.rests.max(self.heard + patience) || asked {
            return;
        }
        if !config.asks_first {
            return self.stand(turn);
        }
        self.doubts = Some((now, 0));
        let silent = self.core.leader.filter(|leader| *leader != self.me);
        let others: Vec<NodeId> =
            self.core.peers().iter().copied().filter(|peer| Some(*peer) != silent).collect();
        let (plan, group) = (turn.plan, self.group);
        turn.ctx.note(|| match silent {
            Some(leader) => {
                Text::new("dynamodb-doubts").with("partition", plan.name(group)).with("leader", leader)
            }
            None => Text::new("dynamodb-doubts-all").with("partition", plan.name(group)),
        });
        for peer in others {
            turn.say(peer, Talk::Doubt(self.group));
        }
        self.hears(None, turn);
    }

    /// Somebody asks whether it hears the leader.
    pub(super) fn doubted(&self, from: NodeId, turn: &mut Turn<'_, '_>) {
        let leads = self.reign.is_some() && turn.now < self.lease_end(turn.plan);
        let other = self.core.leader.is_some_and(|leader| leader != self.me && leader != from);
        let config = &turn.plan.config;
        let hears = leads || other && turn.now < self.heard + (config.silence / 2).max(2 * config.heartbeat);
        turn.say(from, Talk::Hears(self.group, hears));
    }

    /// One of the others hears the leader, or none so far (`None`: nobody has answered yet).
    pub(super) fn hears(&mut self, answer: Option<(NodeId, bool)>, turn: &mut Turn<'_, '_>) {
        let Some((_, denied)) = &mut self.doubts else { return };
        if let Some((from, hears)) = answer {
            if hears {
                (self.doubts, self.rests) = (None, turn.now + turn.plan.config.silence);
                let (plan, group) = (turn.plan, self.group);
                turn.ctx.note(|| {
                    Text::new("dynamodb-drops").with("partition", plan.name(group)).with("node", from)
                });
                return;
            }
            *denied |= set_of([from]);
        }
        if (denied.count_ones() as usize + 1) * 2 > self.core.member_count() {
            self.stand(turn);
        }
    }

    // ---- the log ----

    pub(super) fn paxos(&mut self, from: NodeId, time: Nanos, message: Paxos, turn: &mut Turn<'_, '_>) {
        let (now, promised) = (turn.now, self.core.promised);
        let mut extends = None;
        match &message {
            // Without a vote it only learns.
            Paxos::Prepare { .. } | Paxos::Accept { .. } if self.standing != Standing::Votes => return,
            Paxos::Heartbeat { ballot, .. } if *ballot >= promised => {
                // Who was not told anything for long begins anew.
                let again = now > self.heard + 2 * turn.plan.config.lease + turn.plan.config.silence;
                if again || self.copying.is_none() {
                    self.copying = Some(now);
                }
                (self.heard, self.doubts, self.owed) = (now, None, (from, now + turn.plan.config.lease));
                extends = Some(*ballot);
            }
            Paxos::Accept { ballot, .. } if *ballot >= promised => (self.heard, self.doubts) = (now, None),
            Paxos::Prepare { ballot, .. } if *ballot > promised => {
                self.rests = now + turn.plan.config.silence;
            }
            Paxos::Promise { ballot, .. } if *ballot == self.core.ballot => {
                self.wait = self.wait.max(now + time)
            }
            _ => {}
        }
        self.log(turn, |core, ctx| core.receive(from, message, ctx));
        if let Some(ballot) = extends {
            self.settle(turn);
            let (decided, life) = (self.core.decided(), turn.ctx.incarnation());
            let held = Held { ballot, asked: time, decided, life, standing: self.standing };
            turn.say(from, Talk::Held(self.group, held));
        }
    }

    /// It may have copied for long enough.
    pub(super) fn settle(&mut self, turn: &mut Turn<'_, '_>) {
        let config = &turn.plan.config;
        let takes = if self.log_only { config.log_copy } else { config.full_copy };
        let done = self.copying.is_some_and(|since| turn.now >= since + takes);
        if self.standing == Standing::Copies && done {
            self.stands(Standing::Ready, turn);
        }
    }

    /// For how long it still copies (ns), and how long that takes.
    #[must_use]
    pub fn copies(&self, plan: &Plan, now: Nanos) -> Option<(Nanos, Nanos)> {
        let takes = if self.log_only { plan.config.log_copy } else { plan.config.full_copy };
        let since = self.copying.filter(|_| self.standing == Standing::Copies)?;
        Some(((since + takes).saturating_sub(now), takes))
    }

    /// Its leader counts its votes since a slot.
    pub(super) fn welcomed(&mut self, slot: u64, turn: &mut Turn<'_, '_>) {
        if self.standing == Standing::Ready && self.core.decided() >= slot && self.core.is_member() {
            self.stands(Standing::Votes, turn);
        }
    }

    /// After each event: what is decided goes into the table, and a leader does what follows.
    pub(super) fn go_on(&mut self, turn: &mut Turn<'_, '_>) {
        self.rise_or_fall(turn);
        while let Some(value) = self.core.next_decided() {
            self.slot += 1;
            self.apply(&value, turn);
        }
        self.serve(turn);
        self.copy(turn);
    }

    fn apply(&mut self, value: &Value, turn: &mut Turn<'_, '_>) {
        if let Command::Members(members) = value.command {
            if members & set_of([self.me]) == 0 && self.standing == Standing::Votes {
                // What a log replica has is of no more use; a full copy goes on learning.
                let standing = if self.log_only { Standing::Copies } else { Standing::Ready };
                self.copying = None;
                self.stands(standing, turn);
            }
            return self.joined(members, turn);
        }
        let Some(record) = Record::of(value).filter(|_| !self.log_only) else { return };
        let applied = self.table.apply(record);
        self.answer(record, applied, turn);
        if let (Some(lost), Some(made), true) = (applied.dropped, applied.made, self.reign.is_some()) {
            turn.ctx.notable(|| {
                let value =
                    |value: Option<u64>| value.map_or_else(|| "nothing".to_owned(), names::format_value);
                let later = table::time(made.stamp) - table::time(lost.stamp);
                let text = Text::new("dynamodb-loses").with("key", names::format_key(made.key));
                text.with("lost", value(lost.value))
                    .with("kept", value(made.value))
                    .with("later", Arg::Time(later))
            });
        }
    }

    pub(super) fn digest(&self) -> u64 {
        Digest::new()
            .add(self.core.digest())
            .add(self.table.digest())
            .add(digest::hashed(&(self.standing, self.owed.0, self.doubts)))
            .add(self.reign.as_ref().map_or(0, Reign::digest))
            .end()
    }

    pub(super) fn heap(&self) -> usize {
        2 * self.core.chosen.heap() + self.table.heap() + self.reign.as_ref().map_or(0, Reign::heap) + 1_200
    }
}
