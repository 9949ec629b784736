//! Finds *outages*: long periods in which no request succeeds, or no write, no read, or no request of some clients.
//!
//! A *gap* is the time from one success to the next, or to an end of the period. It is an outage if it is unusually long,
//! and if a good part of the run's trouble falls into it. So chance gaps between scattered failures are none.

use netsplit_sim::small::Map;
use netsplit_sim::time::SECOND;

use super::{Experience, Harm, HarmKind, Operations, Request};
use crate::run::marks::Period;

/// An outage is this many times as long as any gap in the run without the faults.
const USUAL_GAP_FACTOR: u64 = 2;
/// Without such a run, it lasts at least this long.
const MIN_LENGTH: u64 = SECOND;
/// It has at least one in this many of the troubled requests, or of the time that they took.
const TROUBLE_SHARE: u64 = 2;
/// A gap of this length that affects every client needs no such share.
const LONG: u64 = 3 * SECOND;
/// A gap with fewer troubled requests is mostly idle time, unless they took half as long as it did.
const MIN_TROUBLED: u64 = 3;

/// The operations that can have an outage, from the broadest to the narrowest.
const OPERATIONS: [Operations; 3] = [Operations::All, Operations::Writes, Operations::Reads];

/// The length of the longest gap for each of [`OPERATIONS`], and then for any single client.
#[derive(Clone, Copy, Default)]
pub(crate) struct Gaps([u64; 4]);

impl Gaps {
    /// The longest gap among the requests that a harm affects.
    pub(crate) fn of(&self, harm: &Harm) -> u64 {
        let index =
            OPERATIONS.iter().position(|it| *it == harm.operations).filter(|_| harm.clients.is_empty());
        self.0[index.unwrap_or(OPERATIONS.len())]
    }
}

/// Some of the requests.
#[derive(Clone, Default)]
pub(crate) struct Scope {
    pub operations: Operations,
    /// Empty for all clients.
    pub clients: Vec<u32>,
}

impl Scope {
    pub(crate) fn includes(&self, request: &Request) -> bool {
        self.operations.include(request)
            && (self.clients.is_empty() || self.clients.contains(&request.client))
    }
}

/// Follows the gaps between the successes of some requests.
#[derive(Clone, Copy)]
struct GapTracker {
    longest: Period,
    /// The gap that has not ended yet.
    last: Period,
}

impl GapTracker {
    fn new(period: Period) -> Self {
        Self { longest: Period { from: period.from, to: period.from }, last: period }
    }

    fn add(&mut self, request: &Request) {
        if request.has_succeeded() {
            let gap = Period { from: self.last.from, to: request.ended.max(self.last.from) };
            self.longest = if gap.length() > self.longest.length() { gap } else { self.longest };
            self.last.from = gap.to;
        }
    }

    fn worst(&self) -> Period {
        if self.last.length() >= self.longest.length() { self.last } else { self.longest }
    }
}

/// Returns the trackers of [`OPERATIONS`] and of each client.
fn track(requests: &[Request], period: Period) -> ([GapTracker; 3], Map<u32, GapTracker>) {
    let (mut by_operation, mut by_client) = ([GapTracker::new(period); 3], Map::new());
    for request in requests {
        for (tracker, operations) in by_operation.iter_mut().zip(OPERATIONS) {
            if operations.include(request) {
                tracker.add(request);
            }
        }
        by_client.get_or_insert_with(request.client, || GapTracker::new(period)).add(request);
    }
    (by_operation, by_client)
}

pub(super) fn longest_gaps(requests: &[Request], period: Period) -> Gaps {
    let (by_operation, by_client) = track(requests, period);
    let [all, writes, reads] = by_operation.map(|tracker| tracker.worst().length());
    Gaps([all, writes, reads, by_client.values().map(|it| it.worst().length()).max().unwrap_or(0)])
}

/// The length of the longest gap between the successes of these requests, or of the writes among them.
pub(crate) fn longest_gap(requests: &[Request], period: Period) -> u64 {
    let Gaps([all, writes, ..]) = longest_gaps(requests, period);
    if requests.iter().any(|request| request.is_write) { all.max(writes) } else { all }
}

pub(crate) struct Outage {
    pub scope: Scope,
    pub period: Period,
    is_ongoing: bool,
    /// The troubled requests of its scope that overlap it, and the sum of their latencies.
    troubled: u64,
    waited: u64,
}

impl Outage {
    /// The outage that accounts for most of the trouble in a period. `usual` has the gaps of the run without the faults.
    pub(super) fn worst(
        requests: &[Request],
        period: Period,
        slow_after: u64,
        usual: Option<Gaps>,
    ) -> Option<Self> {
        let min_lengths = usual.map_or([MIN_LENGTH; 4], |usual| usual.0.map(|it| it * USUAL_GAP_FACTOR));
        let mut outages = Self::find(requests, period, slow_after, min_lengths, GapTracker::worst);
        let all = Self::new(Scope::default(), period, requests, period, slow_after);
        outages.retain(|it| {
            let is_long = it.scope.clients.is_empty() && it.period.length() >= LONG;
            is_long || it.troubled * TROUBLE_SHARE >= all.troubled || it.waited * TROUBLE_SHARE >= all.waited
        });
        Self::most_telling(outages)
    }

    /// The outage that lasts to the end of a period, if it spares some requests. One of some clients counts only if no others
    /// have failed lately.
    pub(crate) fn ongoing(requests: &[Request], period: Period) -> Option<Self> {
        let outage =
            Self::most_telling(Self::find(requests, period, MIN_LENGTH, [MIN_LENGTH; 4], |it| it.last))?;
        let late = &requests[requests.partition_point(|request| request.ended + LONG <= period.to)..];
        (late.iter().any(Request::has_succeeded) && outage.sums_up(late.iter().filter(|it| it.has_failed)))
            .then_some(outage)
    }

    /// Whether it is of one kind of operation, or of some clients that have all of these troubled requests.
    pub(super) fn sums_up<'a>(&self, mut troubled: impl Iterator<Item = &'a Request>) -> bool {
        self.scope.operations != Operations::All
            || (!self.scope.clients.is_empty() && troubled.all(|request| self.scope.includes(request)))
    }

    /// The gaps that are long and busy enough, from the broadest scope to the narrowest.
    fn find(
        requests: &[Request],
        period: Period,
        slow_after: u64,
        min_lengths: [u64; 4],
        gap_of: fn(&GapTracker) -> Period,
    ) -> Vec<Self> {
        let (by_operation, by_client) = track(requests, period);
        let of_operations = OPERATIONS.into_iter().zip(by_operation);
        let mut gaps: Vec<(Scope, Period)> = of_operations
            .map(|(operations, it)| (Scope { operations, clients: Vec::new() }, gap_of(&it)))
            .collect();
        // A client that has crashed or finished has a gap too, but no trouble in it.
        let mut stranded = Map::new();
        for request in requests.iter().filter(|it| it.is_troubled(slow_after)) {
            let gap = by_client.get(&request.client).map(gap_of);
            if let Some(gap) = gap.filter(|gap| overlaps(request, *gap)) {
                stranded.insert(request.client, gap);
            }
        }
        gaps.extend(shared_gap(&stranded));
        let mut outages: Vec<Self> = Vec::new();
        for ((scope, gap), min_length) in gaps.into_iter().zip(min_lengths) {
            let outage = Self::new(scope, gap, requests, period, slow_after);
            let is_busy = outage.troubled >= MIN_TROUBLED || 2 * outage.waited >= gap.length();
            if is_busy && gap.length() > min_length.max(slow_after) {
                outages.push(outage);
            }
        }
        outages
    }

    /// The first outage, unless a narrower one explains a third more of the trouble.
    fn most_telling(outages: Vec<Self>) -> Option<Self> {
        let most = outages.iter().map(|outage| outage.troubled).max()?;
        outages.into_iter().find(|outage| 4 * outage.troubled >= 3 * most)
    }

    fn new(scope: Scope, gap: Period, requests: &[Request], period: Period, slow_after: u64) -> Self {
        let inside = requests
            .iter()
            .filter(|it| it.is_troubled(slow_after) && overlaps(it, gap) && scope.includes(it));
        let (troubled, waited) = inside.fold((0, 0), |(count, time), it| (count + 1, time + it.latency()));
        Self { scope, period: gap, is_ongoing: gap.to == period.to, troubled, waited }
    }

    pub(super) fn harm(&self, experience: &Experience) -> Harm {
        Harm::new(HarmKind::Outage, self.period.length(), self.period, self.is_ongoing)
            .within(&self.scope, experience)
    }
}

fn overlaps(request: &Request, gap: Period) -> bool {
    request.sent < gap.to && request.ended > gap.from
}

/// The longest gap of a client, narrowed to what it shares with those of the clients that have most of it too.
fn shared_gap(gaps: &Map<u32, Period>) -> Option<(Scope, Period)> {
    let longest = *gaps.values().max_by_key(|gap| gap.length())?;
    let (mut clients, mut shared) = (Vec::new(), longest);
    for (client, gap) in gaps.iter() {
        let (from, to) = (shared.from.max(gap.from), shared.to.min(gap.to));
        if 4 * to.saturating_sub(from) >= 3 * longest.length() {
            clients.push(*client);
            shared = Period { from, to };
        }
    }
    Some((Scope { operations: Operations::All, clients }, shared))
}
