//! Least connections: the backend with the fewest open requests for its weight. With one balancer that sees all
//! requests, and equal weights, it is join-the-shortest-queue.
//!
//! Products rank alike where weights are equal, and each in its own way where they are not:
//!
//! - HAProxy `leastconn` (src/lb_fwlc.c): (open + 1) / weight, but an idle backend comes first whatever its weight; in
//!   turn where several are equal.
//! - NGINX `least_conn` (src/http/modules/ngx_http_upstream_least_conn_module.c): open / weight; where several are equal,
//!   smooth weighted round robin among them.
//! - Envoy `LEAST_REQUEST` (source/extensions/load_balancing_policies/least_request/least_request_lb.cc): with equal
//!   weights it asks two only, drawn with replacement; otherwise a scheduler gives out shares of weight / (open + 1).

use netsplit_sim::declare::Settings;
use netsplit_sim::digest::Digest;
use netsplit_sim::draw;
use netsplit_sim::view::Text;

use super::rule::{Ask, Rule, View};
use super::smooth_weighted;
use super::system::declare;
use netsplit_parts::record::Algorithm;
use netsplit_parts::{choices, parameters};

/// See the module.
pub static ALGORITHM: Algorithm = Algorithm {
    id: "least_connections",
    params: &declare::with::<{ Config::TABLE.len() + declare::SHARED }>(Config::TABLE),
    build: |setup| declare::build(setup, make),
    ..declare::BASE
};

parameters! {
    /// Settings of the rule.
    pub struct Config {
        ranking: Product = Product::OPTION,
    }
}

choices! {
    /// Whose ranking it is.
    pub enum Product {
        /// That of HAProxy.
        Haproxy = "haproxy",
        /// That of NGINX.
        Nginx = "nginx",
        /// That of Envoy.
        Envoy = "envoy",
    }
}

/// Makes the rule.
#[must_use]
pub fn make(settings: &Settings, backends: u32) -> Box<dyn Rule> {
    let ranking = match Config::of(settings).ranking {
        Product::Nginx => {
            Ranking::Nginx { turns: smooth_weighted::make(settings, backends), tied: Vec::new() }
        }
        Product::Envoy => Ranking::Envoy(Schedule::new(backends)),
        Product::Haproxy => Ranking::Haproxy { turn: 0 },
    };
    Box::new(LeastConnections { ranking, last: None })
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
    /// The pick, how many requests it had, among how many.
    last: Option<(u32, u32, u32)>,
}

/// HAProxy's order.
fn sooner(view: &View<'_>, a: u32, b: u32) -> bool {
    let (load_a, load_b) = (u64::from(view.open(a)), u64::from(view.open(b)));
    if view.even || load_a == 0 || load_b == 0 {
        return load_a < load_b;
    }
    (load_a + 1) * view.weight(b) < (load_b + 1) * view.weight(a)
}

impl Rule for LeastConnections {
    fn pick(&mut self, ask: &Ask, view: &View<'_>) -> Option<u32> {
        let pick = match &mut self.ranking {
            Ranking::Haproxy { turn } => {
                let pick = view.best(*turn, |a, b| sooner(view, a, b))?;
                *turn = pick + 1;
                pick
            }
            Ranking::Nginx { turns, tied } => {
                let least = view.best(0, |a, b| view.lighter(a, b))?;
                tied.clear();
                tied.extend(view.ready.iter().copied().filter(|at| !view.lighter(least, *at)));
                if tied.len() == 1 { least } else { turns.pick(ask, &View { ready: tied, ..*view })? }
            }
            Ranking::Envoy(schedule) => schedule.pick(ask, view)?,
        };
        self.last = Some((pick, view.open(pick), view.ready.len() as u32));
        Some(pick)
    }
    fn failed(&mut self, backend: u32) {
        if let Ranking::Nginx { turns, .. } = &mut self.ranking {
            turns.failed(backend);
        }
    }
    fn why(&self, view: &View<'_>) -> Option<Text> {
        let (pick, open, among) = self.last?;
        let id =
            if matches!(self.ranking, Ranking::Envoy(_)) { "lb-choice-share" } else { "lb-choice-least" };
        Some(Text::new(id).with("c", view.node(pick)).with("q", open).with("n", among))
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

/// What a request at a backend of weight 1 moves its turn on by.
const STEP: u64 = 1 << 40;

/// Earliest deadline first (source/common/upstream/edf_scheduler.h): who is picked is due again after (open + 1) / weight.
#[derive(Clone, Debug)]
struct Schedule {
    /// Of the backends in use that it was made for.
    generation: u64,
    now: u64,
    /// When each backend is due, and its place among those due at once.
    due: Vec<(u64, u64)>,
    picks: u64,
}

impl Schedule {
    fn new(backends: u32) -> Self {
        Self { generation: u64::MAX, now: 0, due: vec![(0, 0); backends as usize], picks: 0 }
    }

    fn pick(&mut self, ask: &Ask, view: &View<'_>) -> Option<u32> {
        if view.even {
            let drawn = |number| view.any(draw::keyed(ask.word, number));
            let (first, second) = (drawn(0)?, drawn(1)?);
            return Some(if view.open(second) < view.open(first) { second } else { first });
        }
        // Weights are thousandths.
        let after = |backend| STEP / view.weight(backend) * 1000 * (u64::from(view.open(backend)) + 1);
        if self.generation != view.generation {
            self.generation = view.generation;
            self.now = 0;
            for backend in view.usable {
                self.due[*backend as usize] = (after(*backend), 0);
            }
        }
        let pick = view.best(0, |a, b| self.due[a as usize] < self.due[b as usize])?;
        let due = &mut self.due[pick as usize];
        self.now = self.now.max(due.0);
        self.picks += 1;
        *due = (self.now.saturating_add(after(pick)), self.picks);
        Some(pick)
    }

    fn digest(&self) -> u64 {
        Digest::new().add(self.now).all(self.due.iter().map(|(at, place)| at ^ place.rotate_left(32))).end()
    }
}
