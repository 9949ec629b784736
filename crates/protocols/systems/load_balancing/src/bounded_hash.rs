//! Consistent hashing with bounded loads (Mirrokni, Thorup and Zadimoghaddam, SODA 2018; HAProxy's
//! `hash-balance-factor`, Envoy's `hash_balance_factor`).
//!
//! Backends are placed on a ring as virtual nodes. A request goes to the first backend clockwise from its
//! hash that is below its load bound. With n backends and m active requests, including this one, the bound is
//! ceil(c * m / n), scaled by weight. Without a bound, this is plain consistent hashing (Karger et al. 1997).
//!
//! Active requests never move, so a backend can be above the bound for a while when requests finish elsewhere
//! and the bound drops. A new request exceeds the bound only if every eligible backend is at its bound, as on
//! a retry.

use netsplit_sim::declare::Settings;
use netsplit_sim::small;
use netsplit_sim::view::Text;

use super::rule::{HashOn, RequestInfo, Rule, View};
use super::system::declare;
use netsplit_parts::build_on_demand;
use netsplit_parts::declare::count;
use netsplit_parts::hashing::ring_position;
use netsplit_parts::parameters;
use netsplit_parts::record::Algorithm;

/// Consistent hashing with bounded loads.
pub(crate) static ALGORITHM: Algorithm = Algorithm {
    id: "bounded_hash",
    params: &declare::with::<{ Config::TABLE.len() + declare::SHARED }>(Config::TABLE),
    uses: |settings| Config::of(settings).hash_on.uses(),
    start: declare::HASHED_START,
    build: build_on_demand!(|setup| declare::build(setup, make)),
    ..declare::HASHED
};

parameters! {
    /// Settings of consistent hashing.
    pub(crate) struct Config {
        hash_on: HashOn = HashOn::OPTION,
        points: u64 = count(160, 1, 4096),
        /// The load bound as a percentage of the mean load, or 0 for no bound.
        load_bound: u64 = count(125, 0, 1000),
    }
}

/// Creates the consistent hashing rule.
pub fn make(settings: &Settings, _backends: u32) -> Box<dyn Rule> {
    let config = Config::of(settings);
    Box::new(BoundedHash { config, ring: Vec::new(), generation: u64::MAX, last_pick: None })
}

/// The load bound of a backend with this `weight`, given `open` active requests overall. `total` is the sum
/// of all weights.
fn bound(percent: u64, open: u64, weight: u64, total: u64) -> u64 {
    (percent * open * weight).div_ceil(100 * total.max(1))
}

#[derive(Clone, Copy, Debug)]
struct LastPick {
    pick: u32,
    /// The number of backends skipped because they were at their bound or not eligible.
    skipped: u32,
    bound: u64,
}

#[derive(Clone, Debug)]
struct BoundedHash {
    config: Config,
    /// The virtual nodes as (position, backend), sorted by position.
    ring: Vec<(u64, u32)>,
    /// The [`View::generation`] that the ring was built for. It starts at a value that no view has.
    generation: u64,
    last_pick: Option<LastPick>,
}

impl BoundedHash {
    fn build(&mut self, view: &View<'_>) {
        self.generation = view.generation;
        self.ring.clear();
        for backend in view.usable {
            let points = self.config.points * u64::from(view.peers[*backend as usize].weight);
            let points = (0..points).map(|n| (ring_position(&format!("b{}#{n}", backend + 1)), *backend));
            self.ring.extend(points);
        }
        small::sort_by_key(&mut self.ring, |point| point.0);
    }
}

impl Rule for BoundedHash {
    fn algorithm(&self) -> &'static str {
        "bounded_hash"
    }

    fn pick(&mut self, request: &RequestInfo, view: &View<'_>) -> Option<u32> {
        if self.generation != view.generation {
            self.build(view);
        }
        let hash = self.config.hash_on.of(request);
        let weight = |backend: u32| u64::from(view.peers[backend as usize].weight);
        let bound = |backend| {
            bound(self.config.load_bound, view.open_in_rotation + 1, weight(backend), view.weight_in_rotation)
        };
        let start = self.ring.partition_point(|(position, _)| *position < hash);
        let (before, after) = self.ring.split_at(start);
        let clockwise = after.iter().chain(before).map(|(_, backend)| *backend);
        let mut skipped = 0;
        let mut previous = None;
        for backend in clockwise {
            // Adjacent virtual nodes of one backend count as one.
            if previous == Some(backend) {
                continue;
            }
            previous = Some(backend);
            let is_within_bound =
                self.config.load_bound == 0 || u64::from(view.open(backend)) < bound(backend);
            if is_within_bound && view.is_ready(backend) {
                let bound = if self.config.load_bound == 0 { 0 } else { bound(backend) };
                self.last_pick = Some(LastPick { pick: backend, skipped, bound });
                return Some(backend);
            }
            skipped += 1;
        }
        // Every eligible backend is at its bound, so fall back to the least loaded one.
        let pick = view.best(0, |a, b| view.is_less_loaded(a, b))?;
        self.last_pick = Some(LastPick { pick, skipped, bound: bound(pick) });
        Some(pick)
    }
    fn hash_on(&self) -> Option<HashOn> {
        Some(self.config.hash_on)
    }
    fn backend_of(&self, hash: u64, _: &View<'_>) -> Option<u32> {
        let next = self.ring.partition_point(|(position, _)| *position < hash);
        self.ring.get(next).or(self.ring.first()).map(|(_, backend)| *backend)
    }
    fn why(&self, view: &View<'_>) -> Option<Text> {
        let last = self.last_pick?;
        let pick = view.node(last.pick);
        Some(if last.skipped == 0 {
            Text::new("lb-choice-ring").with("c", pick)
        } else {
            let text = Text::new("lb-choice-ring-full").with("n", last.skipped).with("bound", last.bound);
            text.with("c", pick)
        })
    }
    fn digest(&self) -> u64 {
        self.ring.len() as u64
    }
    fn boxed(&self) -> Box<dyn Rule> {
        Box::new(self.clone())
    }
}
