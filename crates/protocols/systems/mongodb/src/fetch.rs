//! From whom a member copies the oplog, and how (`BackgroundSync`, `SyncSourceResolver`, `OplogFetcher`).

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::heartbeat::Peer;
use super::later::Later;
use super::message::{Batch, Mongo, Source, State};
use super::oplog::OpTime;
use super::server::{Server, ServerCtx, Timer};

/// `changeSyncSourceThresholdMillis`.
const CLOSER: Nanos = 5 * MILLISECOND;
/// `maxNumSyncSourceChangesPerHour`.
const CHANGES: usize = 3;
/// Without a sync source it looks again after so long.
const PAUSE: Nanos = SECOND;

/// How far a fetcher is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Step {
    /// There is none.
    #[default]
    Idle,
    /// It asks how far back the source's oplog goes.
    Probing,
    /// It looks for its own last entry in the source's oplog.
    Finding,
    /// Entries come.
    Tailing,
    /// It looks for the last entry that both have.
    RollingBack,
    /// Everything is copied.
    Copying,
}

/// What a member knows of its sync source.
#[derive(Clone, Debug, Default)]
pub struct Fetcher {
    /// From whom it copies.
    pub source: Option<NodeId>,
    /// How far it is.
    pub step: Step,
    pub(super) number: u32,
    patience: Later,
    choose: Later,
    restarted: bool,
    rollbacks: u64,
    /// Whom it does not ask until then.
    pub(super) denied: Map<u32, Nanos>,
    /// Somebody's oplog begins after this member's last entry.
    pub(super) too_stale: bool,
    /// Its oplog went another way than what a majority had: only the operator can help.
    pub(super) stuck: bool,
    changes: Vec<Nanos>,
}

impl Server {
    /// An empty batch comes at least this often; half as long again, and the source is taken for silent.
    pub(super) fn await_data(&self) -> Nanos {
        self.config.election / 2
    }

    pub(super) fn choose_soon(&mut self, ctx: &mut ServerCtx<'_>) {
        let pause = PAUSE.min(self.config.election / 10).max(1);
        self.fetcher.choose.at(ctx.elapsed() + pause, Timer::Choose, ctx);
    }

    pub(super) fn choose_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.fetcher.choose.fired(Timer::Choose, ctx) && self.fetcher.step == Step::Idle {
            self.choose(ctx);
        }
    }

    /// It copies from nobody any more.
    pub(super) fn drop_source(&mut self) {
        self.fetcher.number += 1;
        (self.fetcher.source, self.fetcher.step) = (None, Step::Idle);
        self.fetcher.patience.stop();
        self.reporter.stop();
    }

    fn expect(&mut self, ctx: &mut ServerCtx<'_>) {
        let due = ctx.elapsed() + 2 * self.await_data();
        self.fetcher.patience.at(due, Timer::Fetch, ctx);
    }

    /// Whether it copies from others now: a primary only until it has caught up.
    fn fetches(&self) -> bool {
        match self.state {
            State::Primary => self.catches,
            State::Secondary | State::Recovering | State::Startup2 => !self.fetcher.stuck,
            State::Unknown | State::Rollback | State::Arbiter => false,
        }
    }

    /// Whether somebody can be the sync source; the first time only who has a vote where this one has.
    fn eligible(&self, peer: &Peer, strict: bool, now: Nanos) -> bool {
        let votes = |node| self.set.seat(node).is_some_and(|seat| seat.votes);
        let denied = self.fetcher.denied.get(&peer.node.0).is_some_and(|until| *until > now);
        let ahead = self.state == State::Startup2 || peer.beat > self.oplog.last();
        peer.up
            && peer.state.readable()
            && ahead
            && !denied
            && (!strict || votes(peer.node) || !votes(self.me))
    }

    /// Heartbeats that were answered in this life.
    fn pings(&self) -> usize {
        self.peers.iter().map(|peer| peer.pings as usize).sum()
    }

    /// The nearest of those that are ahead; without chaining only the primary.
    fn candidate(&self, now: Nanos) -> Option<NodeId> {
        if self.pings() < 2 * self.peers.len() {
            return None;
        }
        let only =
            if self.config.chaining || self.state == State::Primary { None } else { Some(self.primary) };
        let copies = self.state == State::Startup2;
        for strict in [true, false] {
            let may = |peer: &&Peer| {
                self.eligible(peer, strict, now) && only.is_none_or(|primary| primary == Some(peer.node))
            };
            // Who copies everything prefers the primary.
            let first = self.peers.iter().filter(may).find(|peer| copies && peer.state == State::Primary);
            let near = self.peers.iter().filter(may).min_by_key(|peer| peer.ping);
            if let Some(found) = first.or(near) {
                return Some(found.node);
            }
        }
        None
    }

    /// Looks for a sync source.
    pub(super) fn choose(&mut self, ctx: &mut ServerCtx<'_>) {
        if !self.fetches() {
            return;
        }
        let now = ctx.elapsed();
        let Some(source) = self.candidate(now) else {
            if self.fetcher.too_stale && self.state == State::Secondary {
                self.state = State::Recovering;
                self.election.stop();
                ctx.notable(|| Text::new("mongodb-too-stale"));
            }
            return self.choose_soon(ctx);
        };
        self.fetcher.changes.retain(|at| at + 3600 * SECOND > now);
        self.fetcher.changes.push(now);
        self.fetcher.restarted = false;
        self.begin_with(source, Step::Probing, ctx);
        Self::say(source, Mongo::Probe(self.fetcher.number), ctx);
    }

    fn begin_with(&mut self, source: NodeId, step: Step, ctx: &mut ServerCtx<'_>) {
        self.fetcher.number += 1;
        (self.fetcher.source, self.fetcher.step) = (Some(source), step);
        self.expect(ctx);
    }

    /// Opens a cursor at its own last entry.
    pub(super) fn fetch_from(&mut self, source: NodeId, ctx: &mut ServerCtx<'_>) {
        self.begin_with(source, Step::Finding, ctx);
        Self::say(source, Mongo::Find(self.fetcher.number, self.oplog.last()), ctx);
    }

    /// Somebody else is to be the source, and this one not for a while.
    fn deny(&mut self, source: NodeId, times: u64, ctx: &mut ServerCtx<'_>) {
        self.fetcher.denied.insert(source.0, ctx.elapsed() + times * self.config.election);
        self.drop_source();
        self.choose(ctx);
    }

    /// Whether a message is for the present fetcher, at this step.
    pub(super) fn awaits(&self, from: NodeId, number: u32, step: Step) -> bool {
        let fetcher = &self.fetcher;
        fetcher.source == Some(from) && fetcher.number == number && fetcher.step == step
    }

    pub(super) fn probed(
        &mut self,
        from: NodeId,
        number: u32,
        oldest: OpTime,
        rollbacks: u64,
        ctx: &mut ServerCtx<'_>,
    ) {
        if !self.awaits(from, number, Step::Probing) {
            return;
        }
        self.fetcher.rollbacks = rollbacks;
        if self.state == State::Startup2 {
            self.begin_with(from, Step::Copying, ctx);
            Self::say(from, Mongo::Clone(self.fetcher.number), ctx);
        } else if oldest.at > self.oplog.last().at {
            self.stale(from, oldest, ctx);
        } else {
            if self.state == State::Recovering {
                self.state = State::Secondary;
                self.postpone_election(ctx);
            }
            self.fetcher.too_stale = false;
            self.fetch_from(from, ctx);
        }
    }

    /// The source has dropped what this member lacks.
    fn stale(&mut self, from: NodeId, oldest: OpTime, ctx: &mut ServerCtx<'_>) {
        let mine = self.oplog.last().at;
        ctx.note(|| {
            let text = Text::new("mongodb-stale-source").with("source", from).with("oldest", oldest.at);
            text.with("mine", mine)
        });
        self.fetcher.too_stale = true;
        self.deny(from, 6, ctx);
    }

    /// A batch has come.
    pub(super) fn fetched(&mut self, from: NodeId, batch: &Batch, ctx: &mut ServerCtx<'_>) {
        if self.awaits(from, batch.number, Step::Finding) {
            let mine = self.oplog.last();
            match batch.after {
                _ if batch.source.rollbacks != self.fetcher.rollbacks || batch.source.applied < mine => {
                    return self.deny(from, 1, ctx);
                }
                Some(found) if found == mine => {}
                Some(found) if found.at > mine.at => return self.stale(from, found, ctx),
                // The first entry from there on is not this member's last one: their oplogs went different ways.
                _ => return self.roll_back(from, ctx),
            }
            self.fetcher.step = Step::Tailing;
            Self::say(from, Mongo::GetMore(batch.number), ctx);
        } else if !self.awaits(from, batch.number, Step::Tailing) {
            return;
        }
        if batch.after != Some(self.oplog.last()) {
            // On links that lose or reorder something is missing.
            return self.fetch_from(from, ctx);
        }
        self.fetcher.restarted = false;
        self.expect(ctx);
        self.learn(&batch.source, ctx);
        if !batch.entries.is_empty() {
            self.append(&batch.entries);
            self.report(ctx);
            self.flush(ctx);
        }
        if self.state == State::Primary {
            if self.catches && self.target != OpTime::default() && self.target <= self.oplog.last() {
                self.lead(ctx);
            }
        } else if self.fetcher.source == Some(from) && self.wants_another(from, &batch.source, ctx.elapsed())
        {
            self.drop_source();
            self.choose(ctx);
        }
    }

    /// What comes with a batch: the term, the primary, and how far a majority is.
    fn learn(&mut self, source: &Source, ctx: &mut ServerCtx<'_>) {
        self.commit(source.committed, true);
        self.hear_term(source.term, ctx);
        if source.primary.is_some() && source.term == self.term {
            self.postpone_election(ctx);
        }
    }

    /// Whether somebody else would be a better source (`shouldChangeSyncSource`).
    fn wants_another(&self, from: NodeId, source: &Source, now: Nanos) -> bool {
        let is_primary = source.primary == Some(from);
        let other = self.primary.is_some_and(|primary| primary != from);
        let behind = source.from.is_none() && !is_primary && source.applied <= self.oplog.last();
        let circle = source.from == Some(self.me) && source.applied <= self.oplog.last();
        if behind || circle || (!self.config.chaining && other) {
            return true;
        }
        let enough = self.pings() >= 5 * self.peers.len();
        let often = self.fetcher.changes.len() >= CHANGES;
        let Some(present) = self.knows(from).filter(|_| enough && !often && self.config.chaining) else {
            return false;
        };
        self.peers.iter().any(|peer| present.ping > peer.ping + CLOSER && self.eligible(peer, true, now))
    }

    /// The source said that the cursor is gone.
    pub(super) fn closed(&mut self, from: NodeId, number: u32, ctx: &mut ServerCtx<'_>) {
        if self.fetcher.source == Some(from) && self.fetcher.number == number {
            self.source_failed(ctx);
        }
    }

    pub(super) fn fetch_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.fetcher.patience.fired(Timer::Fetch, ctx) && self.fetcher.step != Step::Idle {
            self.source_failed(ctx);
        }
    }

    /// A connection broke.
    pub(super) fn source_lost(&mut self, peer: NodeId, ctx: &mut ServerCtx<'_>) {
        if self.fetcher.source == Some(peer) {
            self.source_failed(ctx);
        }
    }

    /// Once it tries again with the same source (`oplogFetcherSteadyStateMaxFetcherRestarts`), then it looks for another.
    fn source_failed(&mut self, ctx: &mut ServerCtx<'_>) {
        let Some(source) = self.fetcher.source else { return };
        let tails = matches!(self.fetcher.step, Step::Tailing | Step::Finding);
        if self.state == State::Rollback {
            self.state = State::Secondary;
        }
        if tails && !std::mem::replace(&mut self.fetcher.restarted, true) {
            self.reporter.stop();
            self.fetch_from(source, ctx);
        } else {
            self.deny(source, 1, ctx);
        }
    }
}
