//! Finagle's Peak EWMA (`com.twitter.finagle.loadbalancer.PeakEwma`) samples two backends and picks the
//! cheaper one. The cost is the average response time × (active requests + 1) / weight.
//!
//! The average jumps straight to any slower response (the "peak") and then decays. A backend that has active
//! requests but has never responded is penalized.

use netsplit_sim::declare::Settings;
use netsplit_sim::digest::Digest;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::average::{self, Average, Config};
use super::rule::{RequestInfo, Rule, View, sign};
use super::system::declare;
use super::two_choices;
use netsplit_parts::build_on_demand;
use netsplit_parts::record::Algorithm;

pub(crate) static ALGORITHM: Algorithm = Algorithm {
    id: "peak_ewma",
    params: &declare::with::<{ Config::TABLE.len() + declare::SHARED }>(Config::TABLE),
    build: build_on_demand!(|setup| declare::build(setup, make)),
    ..declare::BASE
};

/// Finagle's penalty in nanoseconds: the cost of a busy backend that has never responded.
const PENALTY: f64 = (i64::MAX >> 16) as f64;

pub fn make(settings: &Settings, backends: u32) -> Box<dyn Rule> {
    let times = vec![Average::default(); backends as usize];
    Box::new(PeakEwma { times, decay: Config::of(settings).ewma_decay, drawn: Vec::new(), last_pick: None })
}

#[derive(Clone, Debug)]
struct PeakEwma {
    times: Vec<Average>,
    decay: Nanos,
    drawn: Vec<u32>,
    /// The last two backends sampled, with their costs in nanoseconds.
    last_pick: Option<[(u32, f64); 2]>,
}

impl PeakEwma {
    fn cost(&self, backend: u32, view: &View<'_>) -> f64 {
        let time = &self.times[backend as usize];
        let open = f64::from(view.open(backend));
        if time.value <= 0.0 && open > 0.0 {
            return PENALTY + open;
        }
        time.decayed(view.now, self.decay) * (open + 1.0) / (view.weight(backend) as f64 / 1000.0)
    }
}

impl Rule for PeakEwma {
    fn algorithm(&self) -> &'static str {
        "peak_ewma"
    }

    fn pick(&mut self, request: &RequestInfo, view: &View<'_>) -> Option<u32> {
        two_choices::sample_distinct(request.word, view.ready.len() as u32, 2, &mut self.drawn);
        let first = view.ready[*self.drawn.first()? as usize];
        let second = self.drawn.get(1).map_or(first, |place| view.ready[*place as usize]);
        let a = self.cost(first, view);
        let b = self.cost(second, view);
        self.last_pick = Some([(first, a), (second, b)]);
        Some(if b < a { second } else { first })
    }
    fn answered(&mut self, backend: u32, latency: Nanos, now: Nanos) {
        self.times[backend as usize].add_keeping_peak(latency, now, self.decay);
    }
    fn why(&self, view: &View<'_>) -> Option<Text> {
        let [(first, a), (second, b)] = self.last_pick?;
        let display_cost = |cost: f64| -> netsplit_sim::view::Arg {
            if cost >= PENALTY { "?".into() } else { average::display_time(cost) }
        };
        let text = Text::new("lb-choice-ewma").with("a", view.node(first)).with("b", view.node(second));
        let text = text.with("ta", display_cost(a)).with("cmp", sign(a, b)).with("tb", display_cost(b));
        Some(text.with("c", view.node(if b < a { second } else { first })))
    }
    fn digest(&self) -> u64 {
        Digest::new().add(average::digest(&self.times).end()).end()
    }
    fn boxed(&self) -> Box<dyn Rule> {
        Box::new(self.clone())
    }
}
