//! The root queries one replica of every shard, hedges slow queries, and merges the results.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::choice::{Quantile, ReplicaSelector};
use super::index::{Hit, best};
use super::message::{Ask, Found, Scatter};
use super::{Hedge, Member, Plan, PlantedBug, Timer, view};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::names;

/// The maximum relative change of the hedge delay per response.
const HEDGE_DELAY_STEP: f64 = 0.01;
/// The number of recent searches whose latency the scene summarizes.
const RECENT_SEARCHES: usize = 200;

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ShardProgress {
    /// The leaf that was queried first.
    pub(super) first: u32,
    /// The leaf that gets the other copy of a tied request.
    twin: Option<u32>,
    /// A bit mask of the replicas that were queried.
    pub(super) queried: u8,
    /// A bit mask of the replicas whose responses are outstanding.
    pub(super) outstanding: u8,
    pub(super) answered: bool,
    /// Whether every replica has failed.
    lost: bool,
    /// The leaf that responded first, and the time from the start of the search until it did.
    pub(super) response: DisplayOnly<Option<(u32, Nanos)>>,
}

#[derive(Clone, Debug)]
pub(super) struct Search {
    request: Request,
    pub(super) began: Nanos,
    pub(super) shards: Vec<ShardProgress>,
    /// The number of shards that have responded.
    pub(super) answered: u32,
    /// The number of shards whose replicas have all failed.
    lost: u32,
    hits: Vec<Hit>,
}

impl Search {
    /// The search terms, as a packed name.
    pub(super) fn query(&self) -> u64 {
        self.request.operation.key
    }

    /// Shards that have not answered.
    pub(super) fn missing(&self) -> impl Iterator<Item = u32> {
        (0..).zip(&self.shards).filter(|(_, part)| !part.answered).map(|(shard, _)| shard)
    }
}

/// The reason why the root stops waiting for a leaf.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CloseReason {
    /// The leaf responded.
    Answered,
    /// The query was canceled.
    Canceled,
    /// The leaf failed or dropped the query, or it was only a shadow query.
    Lost,
}

/// A result returned to a client.
#[derive(Clone, Debug)]
pub(super) struct SearchResult {
    pub query: u64,
    /// The shards that the result reports as missing.
    pub missing: Vec<u32>,
    pub hits: Vec<Hit>,
}

/// The state of a search when it ended.
#[derive(Clone, Debug)]
pub(super) struct Finished {
    pub query: u64,
    pub shards: Vec<ShardProgress>,
    pub latency: Nanos,
    pub ended_at: Nanos,
    /// Whether the root returned results, or `None` if the client gave up first.
    pub succeeded: Option<bool>,
}

/// The root's counters since its last restart.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Counts {
    /// Queries sent to leaves.
    pub queries: u64,
    /// The hedged and tied ones among them.
    pub copies: u64,
    pub complete: u64,
    pub partial: u64,
    /// Errors.
    pub refused: u64,
}

/// The server that coordinates searches.
#[derive(Clone, Debug)]
pub struct Root {
    pub(super) plan: Arc<Plan>,
    pub(super) searches: Map<u64, Search>,
    next_id: u64,
    pub(super) selector: ReplicaSelector,
    /// The estimated latency quantile, which is the hedge delay.
    pub(super) hedge_delay: Quantile,
    pub(super) counts: Counts,
    /// The results that the latest event returned, for the invariant checks.
    pub(super) results: Vec<SearchResult>,
    /// The search that ended last.
    pub(super) latest: DisplayOnly<Option<Finished>>,
    /// The latencies of recent searches, including those that their clients gave up on.
    pub(super) latencies: DisplayOnly<VecDeque<Nanos>>,
}

impl Root {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        Self {
            searches: Map::new(),
            next_id: 0,
            selector: ReplicaSelector::new(plan.config.choice, plan.leaves, plan.shards.len() as u32),
            hedge_delay: Quantile::new(plan.config.quantile, HEDGE_DELAY_STEP),
            counts: Counts::default(),
            results: Vec::new(),
            latest: DisplayOnly::new(None),
            latencies: DisplayOnly::default(),
            plan,
        }
    }

    fn begin(&mut self, request: Request, ctx: &mut Ctx<'_, Member>) {
        // Responses from before a restart must not match a new search.
        let id = u64::from(ctx.incarnation()) << 32 | self.next_id;
        self.next_id += 1;
        let parts = vec![ShardProgress::default(); self.plan.shards.len()];
        let began = ctx.elapsed();
        self.searches
            .insert(id, Search { request, began, shards: parts, answered: 0, lost: 0, hits: Vec::new() });
        for shard in 0..self.plan.shards.len() as u32 {
            let leaves = self.plan.replicas(shard);
            let pick = self.selector.pick(shard, leaves.clone());
            let is_other = |leaf: u32| leaf != pick.leaf && Some(leaf) != pick.shadow;
            let tied = self.plan.config.hedge == Hedge::Tied;
            let twin = if tied { self.selector.pick_among(shard, leaves, is_other) } else { None };
            if let Some(shadow) = pick.shadow {
                // A shadow query only measures the leaf's latency, so the root does not wait for it.
                self.send(id, shadow, false, ctx);
                self.stop_waiting(id, shadow, CloseReason::Lost, began);
            }
            if let Some(part) = self.shard_progress(id, shard) {
                part.first = pick.leaf;
                part.twin = twin;
            }
            self.send(id, pick.leaf, false, ctx);
        }
        let hedge_delay = match self.plan.config.hedge {
            Hedge::Off => None,
            Hedge::Hedged => self.hedge_delay.get(),
            Hedge::Tied => Some(self.plan.tied),
        };
        if let Some(delay) = hedge_delay {
            ctx.set_timer(delay.max(1), Timer::HedgeDelay(id));
        }
        if self.plan.config.timeout > 0 {
            ctx.set_timer(self.plan.config.timeout, Timer::SearchTimeout(id));
        }
    }

    fn shard_progress(&mut self, id: u64, shard: u32) -> Option<&mut ShardProgress> {
        self.searches.get_mut(&id)?.shards.get_mut(shard as usize)
    }

    /// Sends a query to a leaf. `is_copy` marks a hedged or tied copy.
    fn send(&mut self, id: u64, leaf: u32, is_copy: bool, ctx: &mut Ctx<'_, Member>) {
        let (shard, bit) = self.plan.place(leaf);
        let Some(search) = self.searches.get_mut(&id) else { return };
        let part = &mut search.shards[shard as usize];
        part.queried |= bit;
        part.outstanding |= bit;
        self.selector.stats[leaf as usize].outstanding += 1;
        self.counts.queries += 1;
        if is_copy {
            self.counts.copies += 1;
        }
        let twin = if is_copy { part.twin.map(|_| part.first) } else { part.twin };
        let query = Ask {
            search: id,
            query: search.request.operation.key,
            work: search.request.work_draw,
            sent: ctx.elapsed(),
            twin: twin.filter(|twin| *twin != leaf).map(Plan::node),
        };
        let message = if is_copy { Scatter::HedgedQuery(query) } else { Scatter::Query(query) };
        ctx.send(Plan::node(leaf), Envelope::Server(message));
    }

    fn stop_waiting(&mut self, id: u64, leaf: u32, reason: CloseReason, now: Nanos) {
        let (shard, bit) = self.plan.place(leaf);
        let Some(search) = self.searches.get_mut(&id) else { return };
        let part = &mut search.shards[shard as usize];
        if part.outstanding & bit == 0 {
            return;
        }
        part.outstanding &= !bit;
        self.selector.stats[leaf as usize].outstanding -= 1;
        if part.first == leaf {
            let latency = now.saturating_sub(search.began);
            match reason {
                CloseReason::Answered => self.hedge_delay.record(latency),
                // The true latency is even higher, so the sample still counts as above the estimate.
                CloseReason::Canceled
                    if self.hedge_delay.get().is_some_and(|hedge_delay| latency > hedge_delay) =>
                {
                    self.hedge_delay.record(latency)
                }
                CloseReason::Canceled | CloseReason::Lost => {}
            }
        }
    }

    /// Cancels the outstanding queries for a shard.
    fn cancel_shard(&mut self, id: u64, shard: u32, ctx: &mut Ctx<'_, Member>) {
        let open = self.shard_progress(id, shard).map_or(0, |part| part.outstanding);
        for leaf in self.plan.replicas(shard) {
            if open & self.plan.place(leaf).1 > 0 {
                ctx.send(Plan::node(leaf), Envelope::Server(Scatter::Cancel(id)));
                self.stop_waiting(id, leaf, CloseReason::Canceled, ctx.elapsed());
            }
        }
    }

    /// Sends a second copy for each shard that has not responded.
    fn send_hedged_queries(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(search) = self.searches.get(&id) else { return };
        for shard in search.missing().collect::<Vec<u32>>() {
            let Some(part) = self.shard_progress(id, shard).copied().filter(|part| part.outstanding > 0)
            else {
                continue;
            };
            let plan = &self.plan;
            let leaves = self.plan.replicas(shard);
            let is_untried = |leaf: u32| part.queried & plan.place(leaf).1 == 0;
            let twin = part.twin.filter(|twin| is_untried(*twin));
            if let Some(leaf) = twin.or_else(|| self.selector.pick_among(shard, leaves, is_untried)) {
                self.send(id, leaf, true, ctx);
            }
        }
    }

    fn handle_hits(&mut self, leaf: u32, found: Found, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let id = found.search;
        let (shard, _) = self.plan.place(leaf);
        let latency = now.saturating_sub(found.sent);
        if let Some(on_probation) = self.selector.record(leaf, latency, &found, self.plan.replicas(shard)) {
            let text_id = if on_probation { "search-on-probation" } else { "search-off-probation" };
            ctx.notable(|| Text::new(text_id).with("leaf", Plan::node(leaf)));
        }
        self.stop_waiting(id, leaf, CloseReason::Answered, now);
        let top = self.plan.config.top;
        let counts_answers = self.plan.config.broken == PlantedBug::CountsResponses;
        let Some(search) = self.searches.get_mut(&id) else { return };
        let part = &mut search.shards[shard as usize];
        // A shard counts once, even if several of its replicas respond.
        if part.answered && !counts_answers {
            return;
        }
        if part.lost {
            part.lost = false;
            search.lost -= 1;
        }
        part.answered = true;
        part.response.get_or_insert((leaf, now.saturating_sub(search.began)));
        search.answered += 1;
        search.hits.extend(found.hits);
        search.hits = best(&search.hits, top);
        self.cancel_shard(id, shard, ctx);
        self.respond_if_complete(id, ctx);
    }

    /// Fails over to another replica, if there is one, because this leaf will not respond.
    fn fail_over(&mut self, id: u64, leaf: u32, ctx: &mut Ctx<'_, Member>) {
        self.stop_waiting(id, leaf, CloseReason::Lost, ctx.elapsed());
        let (shard, _) = self.plan.place(leaf);
        let needs_failover = |part: &ShardProgress| !part.answered && !part.lost && part.outstanding == 0;
        let Some(part) = self.shard_progress(id, shard).copied().filter(needs_failover) else { return };
        let plan = &self.plan;
        let is_untried = |leaf: u32| part.queried & plan.place(leaf).1 == 0;
        if let Some(next) = self.selector.pick_among(shard, self.plan.replicas(shard), is_untried) {
            return self.send(id, next, false, ctx);
        }
        let Some(search) = self.searches.get_mut(&id) else { return };
        search.shards[shard as usize].lost = true;
        search.lost += 1;
        self.respond_if_complete(id, ctx);
    }

    /// Responds once every shard has either responded or failed.
    fn respond_if_complete(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        let is_complete = |search: &Search| (search.answered + search.lost) as usize >= search.shards.len();
        if self.searches.get(&id).is_some_and(is_complete) {
            self.answer(id, ctx);
        }
    }

    /// Keeps a search's final state for the scene.
    fn record_end(&mut self, id: u64, now: Nanos) {
        let Some(search) = self.searches.get(&id) else { return };
        let parts = search.shards.clone();
        let latency = now.saturating_sub(search.began);
        *self.latest =
            Some(Finished { query: search.query(), shards: parts, latency, ended_at: now, succeeded: None });
        if self.latencies.len() == RECENT_SEARCHES {
            self.latencies.pop_front();
        }
        self.latencies.push_back(latency);
    }

    /// Removes a search and cancels its outstanding queries.
    fn remove_search(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) -> Option<Search> {
        self.record_end(id, ctx.elapsed());
        for shard in 0..self.plan.shards.len() as u32 {
            self.cancel_shard(id, shard, ctx);
        }
        self.searches.remove(&id)
    }

    /// Returns the hits so far if enough shards have responded, and an error otherwise.
    fn answer(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(search) = self.remove_search(id, ctx) else { return };
        let answered = search.answered;
        let total = search.shards.len() as u32;
        let missing: Vec<u32> = if answered == total { Vec::new() } else { search.missing().collect() };
        let has_enough = answered > 0 && answered * 100 >= self.plan.config.enough * total;
        let query = search.query();
        if let Some(latest) = &mut *self.latest {
            latest.succeeded = Some(has_enough);
        }
        if !missing.is_empty() {
            let text_id = if has_enough { "search-partial" } else { "search-refused" };
            let shards = view::names(&missing);
            ctx.note(|| Text::new(text_id).with("query", names::format_key(query)).with("shards", shards));
        }
        let answer = if has_enough {
            let head = [u64::from(answered), u64::from(total)].into_iter();
            let list: Vec<u64> = head.chain(search.hits.iter().map(|hit| u64::from(hit.document))).collect();
            Answer::Ok(Some(ctx.store_list(&list)))
        } else {
            Answer::Refused(Cause::Unavailable)
        };
        let count = match (has_enough, missing.is_empty()) {
            (false, _) => &mut self.counts.refused,
            (_, false) => &mut self.counts.partial,
            (_, true) => &mut self.counts.complete,
        };
        *count += 1;
        if has_enough {
            self.results.push(SearchResult { query, missing, hits: search.hits });
        }
        search.request.reply(answer, ctx);
    }

    /// The ids of the active searches that match a predicate.
    fn matching_searches(&self, predicate: impl Fn(&Search) -> bool) -> Vec<u64> {
        self.searches.iter().filter(|(_, search)| predicate(search)).map(|(id, _)| *id).collect()
    }
}

impl Role<Member> for Root {
    fn receive(&mut self, from: NodeId, message: Envelope<Scatter>, ctx: &mut Ctx<'_, Member>) {
        self.results.clear();
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.begin(request, ctx),
            Envelope::Client(ClientMessage::Cancel { client, number, attempt }) => {
                let is_canceled = |search: &Search| {
                    let request = &search.request;
                    (request.client, request.operation.number, request.attempt) == (client, number, attempt)
                };
                for id in self.matching_searches(is_canceled) {
                    self.remove_search(id, ctx);
                }
            }
            Envelope::Server(Scatter::Hits(found)) => {
                if let Some(leaf) = self.plan.leaf(from) {
                    self.handle_hits(leaf, found, ctx);
                }
            }
            Envelope::Server(Scatter::QueryDropped(id)) => {
                if let Some(leaf) = self.plan.leaf(from) {
                    self.fail_over(id, leaf, ctx);
                }
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.results.clear();
        match timer {
            Timer::HedgeDelay(id) => self.send_hedged_queries(id, ctx),
            Timer::SearchTimeout(id) => self.answer(id, ctx),
            Timer::LeafFinished(_) => {}
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.results.clear();
        let Some(leaf) = self.plan.leaf(peer) else {
            for id in self.matching_searches(|search| search.request.client == peer) {
                self.remove_search(id, ctx);
            }
            return;
        };
        let (shard, bit) = self.plan.place(leaf);
        for id in self.matching_searches(|search| search.shards[shard as usize].outstanding & bit > 0) {
            self.fail_over(id, leaf, ctx);
        }
    }

    fn digest(&self) -> u64 {
        let open = self.searches.iter().flat_map(|(id, search)| {
            let parts =
                search.shards.iter().map(|part| u64::from(part.queried) << 8 | u64::from(part.outstanding));
            [*id, u64::from(search.answered), Digest::new().all(parts).end()]
        });
        let Counts { queries, copies, complete, partial, refused } = self.counts;
        let hedge_delay = self.hedge_delay.get().unwrap_or(0);
        Digest::new()
            .all(open)
            .all([self.next_id, queries, copies, complete, partial, refused, hedge_delay])
            .end()
    }

    fn heap_bytes(&self) -> usize {
        let search = |search: &Search| {
            size_of::<Search>()
                + search.shards.len() * size_of::<ShardProgress>()
                + search.hits.len() * size_of::<Hit>()
        };
        1_024 + self.selector.heap_bytes() + self.searches.values().map(search).sum::<usize>()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::root(self, status, detail)
    }
}
