//! Least response time picks the backend with the lowest score: average response time × (active requests + 1)
//! / weight.
//!
//! NGINX Plus calls this `least_time`, and Citrix ADC calls it `LEASTRESPONSETIME` (active transactions times
//! time to first byte). Neither documents how it averages. This model uses an exponentially weighted moving
//! average, and prefers a backend that has not responded yet.

use netsplit_sim::declare::Settings;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::average::{self, Average, Config};
use super::rule::{RequestInfo, Rule, View};
use super::system::declare;
use netsplit_parts::build_on_demand;
use netsplit_parts::record::Algorithm;

pub(crate) static ALGORITHM: Algorithm = Algorithm {
    id: "least_response_time",
    params: &declare::with::<{ Config::TABLE.len() + declare::SHARED }>(Config::TABLE),
    build: build_on_demand!(|setup| declare::build(setup, make)),
    ..declare::BASE
};

pub fn make(settings: &Settings, backends: u32) -> Box<dyn Rule> {
    let times = vec![Average::default(); backends as usize];
    Box::new(LeastResponseTime { times, decay: Config::of(settings).ewma_decay, turn: 0, last_pick: None })
}

#[derive(Clone, Debug)]
struct LeastResponseTime {
    times: Vec<Average>,
    decay: Nanos,
    turn: u32,
    last_pick: Option<LastPick>,
}

#[derive(Clone, Copy, Debug)]
struct LastPick {
    pick: u32,
    /// That backend's score, in nanoseconds.
    score: f64,
    /// The number of eligible backends.
    candidates: u32,
}

impl LeastResponseTime {
    fn score(&self, backend: u32, view: &View<'_>) -> f64 {
        let weight = view.weight(backend) as f64 / 1000.0;
        self.times[backend as usize].value * (f64::from(view.open(backend)) + 1.0) / weight
    }
}

impl Rule for LeastResponseTime {
    fn algorithm(&self) -> &'static str {
        "least_response_time"
    }

    fn pick(&mut self, _request: &RequestInfo, view: &View<'_>) -> Option<u32> {
        let pick = view.best(self.turn, |a, b| self.score(a, view) < self.score(b, view))?;
        self.turn = pick + 1;
        self.last_pick =
            Some(LastPick { pick, score: self.score(pick, view), candidates: view.ready.len() as u32 });
        Some(pick)
    }
    fn answered(&mut self, backend: u32, latency: Nanos, now: Nanos) {
        self.times[backend as usize].add(latency, now, self.decay);
    }
    fn why(&self, view: &View<'_>) -> Option<Text> {
        let LastPick { pick, score, candidates } = self.last_pick?;
        let text = Text::new("lb-choice-time").with("n", candidates).with("c", view.node(pick));
        Some(text.with("t", average::display_time(score)))
    }
    fn digest(&self) -> u64 {
        average::digest(&self.times).add(u64::from(self.turn)).end()
    }
    fn boxed(&self) -> Box<dyn Rule> {
        Box::new(self.clone())
    }
}
