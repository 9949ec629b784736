//! Least connections picks the backend with the fewest active requests relative to its weight. With equal
//! weights and a single balancer, this is join-the-shortest-queue.
//!
//! The products differ mainly in how they handle weights:
//!
//! - HAProxy's `leastconn` (src/lb_fwlc.c) ranks by (active + 1) / weight, but an idle backend always comes
//!   first. Ties are broken by round robin.
//! - NGINX's `least_conn` (src/http/modules/ngx_http_upstream_least_conn_module.c) ranks by active / weight.
//!   Ties are broken by smooth weighted round robin.
//! - Envoy's `LEAST_REQUEST` (source/extensions/load_balancing_policies/least_request/least_request_lb.cc)
//!   compares two backends, sampled with replacement, if the weights are equal. Otherwise a scheduler gives
//!   each backend a share proportional to weight / (active + 1).

use netsplit_sim::declare::Settings;
use netsplit_sim::digest::Digest;
use netsplit_sim::draw;
use netsplit_sim::view::Text;

use super::rule::{RequestInfo, Rule, View};
use super::smooth_weighted;
use super::system::declare;
use netsplit_parts::record::Algorithm;
use netsplit_parts::{build_on_demand, choices, parameters};

pub(crate) static ALGORITHM: Algorithm = Algorithm {
    id: "least_connections",
    params: &declare::with::<{ Config::TABLE.len() + declare::SHARED }>(Config::TABLE),
    build: build_on_demand!(|setup| declare::build(setup, make)),
    ..declare::BASE
};

parameters! {
    pub(crate) struct Config {
        ranking: Product = Product::OPTION,
    }
}

choices! {
    /// The product whose ranking of backends is used.
    pub(crate) enum Product {
        /// HAProxy's `leastconn`.
        Haproxy = "haproxy",
        /// NGINX's `least_conn`.
        Nginx = "nginx",
        /// Envoy's `LEAST_REQUEST`.
        Envoy = "envoy",
    }
}

pub fn make(settings: &Settings, backends: u32) -> Box<dyn Rule> {
    let ranking = match Config::of(settings).ranking {
        Product::Nginx => {
            Ranking::Nginx { turns: smooth_weighted::make(settings, backends), tied: Vec::new() }
        }
        Product::Envoy => Ranking::Envoy(Schedule::new(backends)),
        Product::Haproxy => Ranking::Haproxy { turn: 0 },
    };
    Box::new(LeastConnections { ranking, last_pick: None })
}

#[derive(Clone, Debug)]
enum Ranking {
    Haproxy { turn: u32 },
    Nginx { turns: Box<dyn Rule>, tied: Vec<u32> },
    Envoy(Schedule),
}

#[derive(Clone, Debug)]
struct LeastConnections {
    ranking: Ranking,
    last_pick: Option<LastPick>,
}

#[derive(Clone, Copy, Debug)]
struct LastPick {
    pick: u32,
    /// The active requests at that backend.
    open: u32,
    /// The number of eligible backends.
    candidates: u32,
}

/// Whether HAProxy ranks `a` ahead of `b`.
fn ranks_ahead(view: &View<'_>, a: u32, b: u32) -> bool {
    let load_a = u64::from(view.open(a));
    let load_b = u64::from(view.open(b));
    if view.has_equal_weights || load_a == 0 || load_b == 0 {
        return load_a < load_b;
    }
    (load_a + 1) * view.weight(b) < (load_b + 1) * view.weight(a)
}

impl Rule for LeastConnections {
    fn algorithm(&self) -> &'static str {
        "least_connections"
    }

    fn pick(&mut self, request: &RequestInfo, view: &View<'_>) -> Option<u32> {
        let pick = match &mut self.ranking {
            Ranking::Haproxy { turn } => {
                let pick = view.best(*turn, |a, b| ranks_ahead(view, a, b))?;
                *turn = pick + 1;
                pick
            }
            Ranking::Nginx { turns, tied } => {
                let least = view.best(0, |a, b| view.is_less_loaded(a, b))?;
                tied.clear();
                tied.extend(view.ready.iter().copied().filter(|index| !view.is_less_loaded(least, *index)));
                if tied.len() == 1 { least } else { turns.pick(request, &View { ready: tied, ..*view })? }
            }
            Ranking::Envoy(schedule) => schedule.pick(request, view)?,
        };
        self.last_pick = Some(LastPick { pick, open: view.open(pick), candidates: view.ready.len() as u32 });
        Some(pick)
    }
    fn failed(&mut self, backend: u32, max_fails: u32) {
        if let Ranking::Nginx { turns, .. } = &mut self.ranking {
            turns.failed(backend, max_fails);
        }
    }
    fn why(&self, view: &View<'_>) -> Option<Text> {
        let LastPick { pick, open, candidates } = self.last_pick?;
        let id =
            if matches!(self.ranking, Ranking::Envoy(_)) { "lb-choice-share" } else { "lb-choice-least" };
        Some(Text::new(id).with("c", view.node(pick)).with("q", open).with("n", candidates))
    }
    fn digest(&self) -> u64 {
        match &self.ranking {
            Ranking::Haproxy { turn } => u64::from(*turn),
            Ranking::Nginx { turns, .. } => turns.digest(),
            Ranking::Envoy(schedule) => schedule.digest(),
        }
    }
    fn boxed(&self) -> Box<dyn Rule> {
        Box::new(self.clone())
    }
}

/// The virtual time by which one request advances the deadline of a backend with weight 1.
const VIRTUAL_TIME_STEP: u64 = 1 << 40;

/// Envoy's earliest-deadline-first scheduler (source/common/upstream/edf_scheduler.h). A backend that is
/// picked is due again after (active + 1) / weight.
#[derive(Clone, Debug)]
struct Schedule {
    /// The generation of the backend set that this schedule was built for.
    generation: u64,
    now: u64,
    /// Each backend's deadline, and a sequence number that breaks ties.
    deadlines: Vec<(u64, u64)>,
    picks: u64,
}

impl Schedule {
    fn new(backends: u32) -> Self {
        Self { generation: u64::MAX, now: 0, deadlines: vec![(0, 0); backends as usize], picks: 0 }
    }

    fn pick(&mut self, request: &RequestInfo, view: &View<'_>) -> Option<u32> {
        if view.has_equal_weights {
            let drawn = |number| view.any(draw::keyed(request.word, number));
            let first = drawn(0)?;
            let second = drawn(1)?;
            return Some(if view.open(second) < view.open(first) { second } else { first });
        }
        // Weights are in thousandths.
        let interval =
            |backend| VIRTUAL_TIME_STEP / view.weight(backend) * 1000 * (u64::from(view.open(backend)) + 1);
        if self.generation != view.generation {
            self.generation = view.generation;
            self.now = 0;
            for backend in view.usable {
                self.deadlines[*backend as usize] = (interval(*backend), 0);
            }
        }
        let pick = view.best(0, |a, b| self.deadlines[a as usize] < self.deadlines[b as usize])?;
        let deadline = &mut self.deadlines[pick as usize];
        self.now = self.now.max(deadline.0);
        self.picks += 1;
        *deadline = (self.now.saturating_add(interval(pick)), self.picks);
        Some(pick)
    }

    fn digest(&self) -> u64 {
        Digest::new()
            .add(self.now)
            .all(self.deadlines.iter().map(|(deadline, sequence)| deadline ^ sequence.rotate_left(32)))
            .end()
    }
}
