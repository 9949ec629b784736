//! Sync source selection and oplog fetching (`BackgroundSync`, `SyncSourceResolver`, `OplogFetcher`).
//!
//! A member's "sync source" is the member whose oplog it copies. With "chaining", that may be another secondary.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::deadline::Deadline;
use super::heartbeat::Peer;
use super::message::{Batch, Mongo, SourceMetadata, State};
use super::oplog::OpTime;
use super::server::{Server, ServerCtx, Timer};

/// `changeSyncSourceThresholdMillis`.
const PING_THRESHOLD: Nanos = 5 * MILLISECOND;
/// `maxNumSyncSourceChangesPerHour`.
const MAX_CHANGES_PER_HOUR: usize = 3;
/// The delay before a member without a sync source looks for one again.
const RETRY_DELAY: Nanos = SECOND;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Step {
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
    InitialSync,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Fetcher {
    pub source: Option<NodeId>,
    pub step: Step,
    /// Identifies the current cursor or request, so that replies to earlier ones are ignored.
    pub(super) number: u32,
    pub(crate) timeout: Deadline,
    choose_deadline: Deadline,
    has_restarted: bool,
    source_rollback_id: u64,
    /// The sync source denylist, with each entry's expiry time.
    pub(super) denylist: Map<u32, Nanos>,
    /// Whether a source's oplog starts after this member's last entry.
    pub(super) too_stale: bool,
    /// Whether a rollback failed, so that only a resync can recover this member.
    pub(super) is_unrecoverable: bool,
    source_change_times: Vec<Nanos>,
}

impl Server {
    /// The longest interval between batches, even empty ones. The fetcher times out after twice this time.
    pub(super) fn await_data_timeout(&self) -> Nanos {
        self.config.election / 2
    }

    pub(super) fn schedule_source_choice(&mut self, ctx: &mut ServerCtx<'_>) {
        let pause = RETRY_DELAY.min(self.config.election / 10).max(1);
        self.fetcher.choose_deadline.set(ctx.elapsed() + pause, Timer::ChooseSource, ctx);
    }

    pub(super) fn choose_source_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.fetcher.choose_deadline.fired(Timer::ChooseSource, ctx) && self.fetcher.step == Step::Idle {
            self.choose_source(ctx);
        }
    }

    pub(super) fn drop_source(&mut self) {
        self.fetcher.number += 1;
        (self.fetcher.source, self.fetcher.step) = (None, Step::Idle);
        self.fetcher.timeout.clear();
        self.reporter.stop();
    }

    fn reset_fetch_timeout(&mut self, ctx: &mut ServerCtx<'_>) {
        let due = ctx.elapsed() + 2 * self.await_data_timeout();
        self.fetcher.timeout.set(due, Timer::FetchTimeout, ctx);
    }

    /// Whether this member should fetch the oplog. A primary does so only during catch-up.
    fn should_fetch(&self) -> bool {
        match self.state {
            State::Primary => self.is_catching_up,
            State::Secondary | State::Recovering | State::Startup2 => !self.fetcher.is_unrecoverable,
            State::Unknown | State::Rollback | State::Arbiter => false,
        }
    }

    /// Whether a member can be the sync source. In the `strict` first pass, a voting member accepts only
    /// voting sources.
    fn is_eligible_source(&self, peer: &Peer, strict: bool, now: Nanos) -> bool {
        let is_voter = |node| self.set.member(node).is_some_and(|member| member.votes);
        let is_denied = self.fetcher.denylist.get(&peer.node.0).is_some_and(|until| *until > now);
        let is_ahead = self.state == State::Startup2 || peer.heartbeat_optime > self.oplog.last();
        peer.up
            && peer.state.readable()
            && is_ahead
            && !is_denied
            && (!strict || is_voter(peer.node) || !is_voter(self.id))
    }

    /// The number of heartbeat responses since this process started.
    fn total_pings(&self) -> usize {
        self.peers.iter().map(|peer| peer.pings as usize).sum()
    }

    /// The nearest member that is ahead of this one. Without chaining, only the primary qualifies.
    fn best_source(&self, now: Nanos) -> Option<NodeId> {
        if self.total_pings() < 2 * self.peers.len() {
            return None;
        }
        let allows_any_member = self.config.chaining || self.state == State::Primary;
        let is_initial_sync = self.state == State::Startup2;
        for strict in [true, false] {
            let is_allowed = |peer: &&Peer| {
                self.is_eligible_source(peer, strict, now)
                    && (allows_any_member || self.primary == Some(peer.node))
            };
            // An initial sync prefers the primary.
            let primary_source = self
                .peers
                .iter()
                .filter(is_allowed)
                .find(|peer| is_initial_sync && peer.state == State::Primary);
            let nearest = self.peers.iter().filter(is_allowed).min_by_key(|peer| peer.ping);
            if let Some(found) = primary_source.or(nearest) {
                return Some(found.node);
            }
        }
        None
    }

    pub(super) fn choose_source(&mut self, ctx: &mut ServerCtx<'_>) {
        if !self.should_fetch() {
            return;
        }
        let now = ctx.elapsed();
        let Some(source) = self.best_source(now) else {
            if self.fetcher.too_stale && self.state == State::Secondary {
                self.state = State::Recovering;
                self.election_timeout.clear();
                ctx.notable(|| Text::new("mongodb-too-stale"));
            }
            return self.schedule_source_choice(ctx);
        };
        self.fetcher.source_change_times.retain(|at| at + 3600 * SECOND > now);
        self.fetcher.source_change_times.push(now);
        self.fetcher.has_restarted = false;
        self.start_fetcher_step(source, Step::Probing, ctx);
        Self::send(source, Mongo::SyncSourceProbe(self.fetcher.number), ctx);
    }

    fn start_fetcher_step(&mut self, source: NodeId, step: Step, ctx: &mut ServerCtx<'_>) {
        self.fetcher.number += 1;
        (self.fetcher.source, self.fetcher.step) = (Some(source), step);
        self.reset_fetch_timeout(ctx);
    }

    /// Opens a cursor on the source's oplog at this member's last entry.
    pub(super) fn fetch_from(&mut self, source: NodeId, ctx: &mut ServerCtx<'_>) {
        self.start_fetcher_step(source, Step::Finding, ctx);
        Self::send(source, Mongo::Find(self.fetcher.number, self.oplog.last()), ctx);
    }

    /// Denylists the source for `times` election timeouts, and chooses another.
    fn denylist_source(&mut self, source: NodeId, times: u64, ctx: &mut ServerCtx<'_>) {
        self.fetcher.denylist.insert(source.0, ctx.elapsed() + times * self.config.election);
        self.drop_source();
        self.choose_source(ctx);
    }

    /// Whether a message belongs to the current fetcher and its current step.
    pub(super) fn is_current_fetch(&self, from: NodeId, number: u32, step: Step) -> bool {
        let fetcher = &self.fetcher;
        fetcher.source == Some(from) && fetcher.number == number && fetcher.step == step
    }

    pub(super) fn handle_probe_response(
        &mut self,
        from: NodeId,
        number: u32,
        oldest: OpTime,
        rollbacks: u64,
        ctx: &mut ServerCtx<'_>,
    ) {
        if !self.is_current_fetch(from, number, Step::Probing) {
            return;
        }
        self.fetcher.source_rollback_id = rollbacks;
        if self.state == State::Startup2 {
            self.start_fetcher_step(from, Step::InitialSync, ctx);
            Self::send(from, Mongo::InitialSyncFind(self.fetcher.number), ctx);
        } else if oldest.at > self.oplog.last().at {
            self.handle_too_stale(from, oldest, ctx);
        } else {
            if self.state == State::Recovering {
                self.state = State::Secondary;
                self.reset_election_timeout(ctx);
            }
            self.fetcher.too_stale = false;
            self.fetch_from(from, ctx);
        }
    }

    /// Handles a source whose oplog no longer has the entries that this member needs.
    fn handle_too_stale(&mut self, from: NodeId, oldest: OpTime, ctx: &mut ServerCtx<'_>) {
        let local_last = self.oplog.last().at;
        ctx.note(|| {
            let text = Text::new("mongodb-stale-source").with("source", from).with("oldest", oldest.at);
            text.with("mine", local_last)
        });
        self.fetcher.too_stale = true;
        self.denylist_source(from, 6, ctx);
    }

    pub(super) fn handle_batch(&mut self, from: NodeId, batch: &Batch, ctx: &mut ServerCtx<'_>) {
        if self.is_current_fetch(from, batch.number, Step::Finding) {
            let local_last = self.oplog.last();
            match batch.after {
                _ if batch.source.rollback_id != self.fetcher.source_rollback_id
                    || batch.source.applied < local_last =>
                {
                    return self.denylist_source(from, 1, ctx);
                }
                Some(found) if found == local_last => {}
                Some(found) if found.at > local_last.at => return self.handle_too_stale(from, found, ctx),
                // The source does not have this member's last entry, so the oplogs have diverged.
                _ => return self.roll_back(from, ctx),
            }
            self.fetcher.step = Step::Tailing;
            Self::send(from, Mongo::GetMore(batch.number), ctx);
        } else if !self.is_current_fetch(from, batch.number, Step::Tailing) {
            return;
        }
        if batch.after != Some(self.oplog.last()) {
            // A batch was lost or reordered.
            return self.fetch_from(from, ctx);
        }
        self.fetcher.has_restarted = false;
        self.reset_fetch_timeout(ctx);
        self.process_metadata(&batch.source, ctx);
        if !batch.entries.is_empty() {
            self.append(&batch.entries);
            self.report_position(ctx);
            self.flush(ctx);
        }
        if self.state == State::Primary {
            if self.is_catching_up
                && self.catch_up_target != OpTime::default()
                && self.catch_up_target <= self.oplog.last()
            {
                self.become_writable(ctx);
            }
        } else if self.fetcher.source == Some(from)
            && self.should_change_source(from, &batch.source, ctx.elapsed())
        {
            self.drop_source();
            self.choose_source(ctx);
        }
    }

    /// Processes a batch's metadata: the term, the primary and the commit point.
    fn process_metadata(&mut self, source: &SourceMetadata, ctx: &mut ServerCtx<'_>) {
        self.advance_commit_point(source.committed, true);
        self.update_term(source.term, ctx);
        if source.primary.is_some() && source.term == self.term {
            self.reset_election_timeout(ctx);
        }
    }

    /// Whether another member would be a better sync source (`shouldChangeSyncSource`).
    fn should_change_source(&self, from: NodeId, source: &SourceMetadata, now: Nanos) -> bool {
        let is_primary = source.primary == Some(from);
        let has_other_primary = self.primary.is_some_and(|primary| primary != from);
        let is_source_behind = source.from.is_none() && !is_primary && source.applied <= self.oplog.last();
        let is_cycle = source.from == Some(self.id) && source.applied <= self.oplog.last();
        if is_source_behind || is_cycle || (!self.config.chaining && has_other_primary) {
            return true;
        }
        let has_enough_pings = self.total_pings() >= 5 * self.peers.len();
        let changes_too_often = self.fetcher.source_change_times.len() >= MAX_CHANGES_PER_HOUR;
        if !has_enough_pings || changes_too_often || !self.config.chaining {
            return false;
        }
        let Some(current_source) = self.peer(from) else { return false };
        self.peers.iter().any(|peer| {
            current_source.ping > peer.ping + PING_THRESHOLD && self.is_eligible_source(peer, true, now)
        })
    }

    /// Handles a cursor that the source has closed.
    pub(super) fn handle_cursor_closed(&mut self, from: NodeId, number: u32, ctx: &mut ServerCtx<'_>) {
        if self.fetcher.source == Some(from) && self.fetcher.number == number {
            self.source_failed(ctx);
        }
    }

    pub(super) fn fetch_timer(&mut self, ctx: &mut ServerCtx<'_>) {
        if self.fetcher.timeout.fired(Timer::FetchTimeout, ctx) && self.fetcher.step != Step::Idle {
            self.source_failed(ctx);
        }
    }

    pub(super) fn source_lost(&mut self, peer: NodeId, ctx: &mut ServerCtx<'_>) {
        if self.fetcher.source == Some(peer) {
            self.source_failed(ctx);
        }
    }

    /// Retries once with the same source (`oplogFetcherSteadyStateMaxFetcherRestarts`), and then chooses
    /// another.
    fn source_failed(&mut self, ctx: &mut ServerCtx<'_>) {
        let Some(source) = self.fetcher.source else { return };
        let has_cursor = matches!(self.fetcher.step, Step::Tailing | Step::Finding);
        if self.state == State::Rollback {
            self.state = State::Secondary;
        }
        if has_cursor && !self.fetcher.has_restarted {
            self.fetcher.has_restarted = true;
            self.reporter.stop();
            self.fetch_from(source, ctx);
        } else {
            self.denylist_source(source, 1, ctx);
        }
    }
}
