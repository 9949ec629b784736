//! One replica of a partition: its log, its items and leader election (3, 6.2). A log replica stores only the
//! log.
//!
//! The leader's duties are in [`super::reign`], [`super::repair`] and [`super::copy`].

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::NodeId;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::message::{Dynamo, Held, Talk};
use super::params::Plan;
use super::recent::ReplicaEvents;
use super::reign::Reign;
use super::server::{Disk, Timer, Turn, Write};
use super::table::{self, Record, Table};
use super::tokens::{Bucket, Meter};
use netsplit_parts::host::Envelope;
use netsplit_parts::names;
use netsplit_parts::paxos;
use netsplit_parts::paxos::{Command, Paxos, PaxosCtx, Replica as Core, Role, Value, set_of};

/// A replica's membership status.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Standing {
    /// It has no complete copy yet.
    #[default]
    Copies,
    /// It has a complete copy, but no vote.
    Ready,
    /// It is a voting member.
    Votes,
}

/// A replica.
#[derive(Clone, Debug)]
pub struct Replica {
    /// The partition's number within its region.
    pub group: u32,
    pub(super) me: NodeId,
    pub(super) region: u32,
    /// Whether it is a log replica, which stores no items.
    pub log_only: bool,
    /// Its log.
    pub core: Core,
    /// Its items.
    pub table: Table,
    /// The last slot applied to the table.
    pub slot: u64,
    /// Its membership status.
    pub standing: Standing,
    /// Whether the standing has yet to be written to disk.
    standing_unsaved: bool,
    /// When it started copying (ns of elapsed time).
    copying: Option<Nanos>,
    /// The leader to which it has granted a lease, and when that lease expires (ns of elapsed time).
    pub owed: (NodeId, Nanos),
    /// When the previous leader's lease expires. This replica does not serve before then (ns of elapsed
    /// time).
    pub(super) wait: Nanos,
    /// When it last heard from a leader (ns of elapsed time).
    pub(super) heard: Nanos,
    /// It starts no election before this time, to give other candidates a chance (ns of elapsed time).
    rests: Nanos,
    /// When it asked the others whether they hear the leader, and the bit set of those that do not.
    doubts: Option<(Nanos, u32)>,
    /// The leader state, while this replica leads.
    pub reign: Option<Reign>,
    /// The token buckets for strong reads, writes, and this replica's share of eventual reads.
    pub(super) buckets: [Bucket; 3],
    /// The write capacity used, in half units.
    pub meter: Meter,
    pub(super) recent: DisplayOnly<ReplicaEvents>,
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
            recent: DisplayOnly::default(),
        }
    }

    /// Runs `act` on the Paxos log, tagging its messages, timers and writes with this partition.
    pub(super) fn log<R>(
        &mut self,
        turn: &mut Turn<'_, '_>,
        act: impl FnOnce(&mut Core, &mut PaxosCtx<'_>) -> R,
    ) -> R {
        let (group, now, owed, core) = (self.group, turn.now, self.owed, &mut self.core);
        let time = |message: &Paxos| match message {
            Paxos::Heartbeat { .. } => now,
            // The new leader must know how long the old lease may still last.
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

    /// Sets the membership status and persists it.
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

    /// Starts or restarts from the state on disk.
    pub(super) fn start(&mut self, disk: &Disk, turn: &mut Turn<'_, '_>) {
        let empty = paxos::Disk::default();
        let log = disk.logs.get(&self.group).unwrap_or(&empty);
        if turn.ctx.incarnation() == 0 {
            if self.core.is_member() {
                self.stands(Standing::Votes, turn);
            }
        } else {
            self.standing = disk.standing.get(&self.group).copied().unwrap_or_default();
            // It may have granted a lease just before the crash, and does not know to which leader.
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

    /// Starts an election.
    fn stand(&mut self, turn: &mut Turn<'_, '_>) {
        (self.doubts, self.rests) = (None, turn.now + turn.plan.config.silence);
        if self.owed.0 != self.me {
            self.wait = self.wait.max(self.owed.1);
        }
        self.log(turn, Core::prepare);
    }

    /// Its rank among the partition's storage nodes, counting from the one after the last leader.
    fn place(&self, plan: &Plan) -> u64 {
        let home = plan.home(self.region, self.group);
        let seat = |node: NodeId| home.iter().position(|known| *known == node);
        let after = self.core.leader.and_then(seat).map_or(0, |seat| seat + 1);
        seat(self.me).map_or(home.len(), |seat| (seat + home.len() - after % home.len()) % home.len()) as u64
    }

    /// If the leader has timed out, asks the other replicas whether they still hear it.
    pub(super) fn doubt(&mut self, turn: &mut Turn<'_, '_>) {
        let (now, config) = (turn.now, &turn.plan.config);
        let may = !self.log_only && self.standing == Standing::Votes && self.core.is_member();
        let patience = || config.silence + self.place(turn.plan) * config.heartbeat;
        let asked = self.doubts.is_some_and(|(since, _)| now < since + config.silence);
        if !may || self.core.role == Role::Leading || asked || now < self.rests.max(self.heard + patience()) {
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

    /// Tells another replica whether this one hears the leader.
    pub(super) fn doubted(&self, from: NodeId, turn: &mut Turn<'_, '_>) {
        let leads = self.reign.is_some() && turn.now < self.lease_end(turn.plan);
        let other = self.core.leader.is_some_and(|leader| leader != self.me && leader != from);
        let config = &turn.plan.config;
        let hears = leads || other && turn.now < self.heard + (config.silence / 2).max(2 * config.heartbeat);
        turn.say(from, Talk::Hears(self.group, hears));
    }

    /// Counts a reply to its question, and starts an election once a majority cannot hear the leader. `None`
    /// checks for a majority before any reply.
    pub(super) fn hears(&mut self, answer: Option<(NodeId, bool)>, turn: &mut Turn<'_, '_>) {
        let Some((_, denied)) = &mut self.doubts else { return };
        if let Some((from, hears)) = answer {
            if hears {
                self.recent.0.reassured = Some((from, turn.now));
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
            // A replica without a vote only learns.
            Paxos::Prepare { .. } | Paxos::Accept { .. } if self.standing != Standing::Votes => return,
            Paxos::Heartbeat { ballot, .. } if *ballot >= promised => {
                // After a long gap between heartbeats, the copy starts over.
                let again = now > self.heard + 2 * turn.plan.config.lease + turn.plan.config.silence;
                if again || self.copying.is_none() {
                    self.copying = Some(now);
                }
                (self.heard, self.doubts, self.owed) = (now, None, (from, now + turn.plan.config.lease));
                self.recent.0.grants(from, now, self.owed.1);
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

    /// Marks the copy as complete once the copy time has passed.
    pub(super) fn settle(&mut self, turn: &mut Turn<'_, '_>) {
        let config = &turn.plan.config;
        let takes = if self.log_only { config.log_copy } else { config.full_copy };
        let done = self.copying.is_some_and(|since| turn.now >= since + takes);
        if self.standing == Standing::Copies && done {
            self.stands(Standing::Ready, turn);
        }
    }

    /// The remaining and the total time of a copy in progress (ns).
    #[must_use]
    pub fn copies(&self, plan: &Plan, now: Nanos) -> Option<(Nanos, Nanos)> {
        let takes = if self.log_only { plan.config.log_copy } else { plan.config.full_copy };
        let since = self.copying.filter(|_| self.standing == Standing::Copies)?;
        Some(((since + takes).saturating_sub(now), takes))
    }

    /// Becomes a voting member once it has learned the slot that added it.
    pub(super) fn welcomed(&mut self, slot: u64, turn: &mut Turn<'_, '_>) {
        if self.standing == Standing::Ready && self.core.decided() >= slot && self.core.is_member() {
            self.stands(Standing::Votes, turn);
        }
    }

    /// Runs after each event: applies decided records, then does the leader's work.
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
            // After a restart, the log is applied again, including removals that have since been undone.
            let is_removed = members & set_of([self.me]) == 0 && !self.core.is_member();
            if is_removed && self.standing == Standing::Votes {
                // A removed log replica's data is useless, but a full copy keeps learning.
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
