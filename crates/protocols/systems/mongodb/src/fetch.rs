//! Sync source selection and oplog fetching (`BackgroundSync`, `SyncSourceResolver`, `OplogFetcher`).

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
/// The delay before a member without a sync source looks for one again.
const PAUSE: Nanos = SECOND;

/// The state of the oplog fetcher.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Step {
    /// There is no sync source.
    #[default]
    Idle,
    /// Asking how far back the source's oplog goes.
    Probing,
    /// Looking for this member's last entry in the source's oplog.
    Finding,
    /// Receiving entries.
    Tailing,
    /// Searching for the common point of the two oplogs.
    RollingBack,
    /// Running an initial sync.
    Copying,
}

/// A member's oplog fetcher.
#[derive(Clone, Debug, Default)]
pub struct Fetcher {
    /// The sync source.
    pub source: Option<NodeId>,
    /// The fetcher's state.
    pub step: Step,
    pub(super) number: u32,
    patience: Later,
    choose: Later,
    restarted: bool,
    rollbacks: u64,
    /// The sync source denylist, with each entry's expiry time.
    pub(super) denied: Map<u32, Nanos>,
    /// Whether a source's oplog starts after this member's last entry.
    pub(super) too_stale: bool,
    /// Whether a rollback failed, so that only a resync can recover this member.
    pub(super) stuck: bool,
    changes: Vec<Nanos>,
}

impl Server {
    /// The longest interval between batches, even empty ones. The fetcher times out after twice this time.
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

    /// Clears the sync source.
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

    /// Whether this member should fetch the oplog. A primary does so only during catch-up.
    fn fetches(&self) -> bool {
        match self.state {
            State::Primary => self.catches,
            State::Secondary | State::Recovering | State::Startup2 => !self.fetcher.stuck,
            State::Unknown | State::Rollback | State::Arbiter => false,
        }
    }

    /// Whether a member can be the sync source. In the `strict` first pass, a voting member accepts only
    /// voting sources.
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

    /// The number of heartbeat responses since this process started.
    fn pings(&self) -> usize {
        self.peers.iter().map(|peer| peer.pings as usize).sum()
    }

    /// The nearest member that is ahead of this one. Without chaining, only the primary qualifies.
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
            // An initial sync prefers the primary.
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

    /// Opens a cursor on the source's oplog at this member's last entry.
    pub(super) fn fetch_from(&mut self, source: NodeId, ctx: &mut ServerCtx<'_>) {
        self.begin_with(source, Step::Finding, ctx);
        Self::say(source, Mongo::Find(self.fetcher.number, self.oplog.last()), ctx);
    }

    /// Denylists the source for `times` election timeouts, and chooses another.
    fn deny(&mut self, source: NodeId, times: u64, ctx: &mut ServerCtx<'_>) {
        self.fetcher.denied.insert(source.0, ctx.elapsed() + times * self.config.election);
        self.drop_source();
        self.choose(ctx);
    }

    /// Whether a message belongs to the current fetcher and its current step.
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

    /// Handles a source whose oplog no longer has the entries that this member needs.
    fn stale(&mut self, from: NodeId, oldest: OpTime, ctx: &mut ServerCtx<'_>) {
        let mine = self.oplog.last().at;
        ctx.note(|| {
            let text = Text::new("mongodb-stale-source").with("source", from).with("oldest", oldest.at);
            text.with("mine", mine)
        });
        self.fetcher.too_stale = true;
        self.deny(from, 6, ctx);
    }

    /// Handles a batch of oplog entries.
    pub(super) fn fetched(&mut self, from: NodeId, batch: &Batch, ctx: &mut ServerCtx<'_>) {
        if self.awaits(from, batch.number, Step::Finding) {
            let mine = self.oplog.last();
            match batch.after {
                _ if batch.source.rollbacks != self.fetcher.rollbacks || batch.source.applied < mine => {
                    return self.deny(from, 1, ctx);
                }
                Some(found) if found == mine => {}
                Some(found) if found.at > mine.at => return self.stale(from, found, ctx),
                // The source does not have this member's last entry, so the oplogs have diverged.
                _ => return self.roll_back(from, ctx),
            }
            self.fetcher.step = Step::Tailing;
            Self::say(from, Mongo::GetMore(batch.number), ctx);
        } else if !self.awaits(from, batch.number, Step::Tailing) {
            return;
        }
        if batch.after != Some(self.oplog.last()) {
            // A batch was lost or reordered.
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

    /// Processes a batch's metadata: the term, the primary and the commit point.
    fn learn(&mut self, source: &Source, ctx: &mut ServerCtx<'_>) {
        self.commit(source.committed, true);
        self.hear_term(source.term, ctx);
        if source.primary.is_some() && source.term == self.term {
            self.postpone_election(ctx);
        }
    }

    /// Whether another member would be a better sync source (`shouldChangeSyncSource`).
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

    /// Handles a cursor that the source has closed.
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

    /// Handles a lost connection.
    pub(super) fn source_lost(&mut self, peer: NodeId, ctx: &mut ServerCtx<'_>) {
        if self.fetcher.source == Some(peer) {
            self.source_failed(ctx);
        }
    }

    /// Retries once with the same source (`oplogFetcherSteadyStateMaxFetcherRestarts`), and then chooses
    /// another.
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
