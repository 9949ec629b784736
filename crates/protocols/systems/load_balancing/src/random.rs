//! Random picks a backend uniformly at random and keeps no state. It is the baseline in queueing theory: with
//! exponential service times, each backend is an independent M/M/1 queue.

use netsplit_sim::declare::Settings;
use netsplit_sim::view::Text;

use super::rule::{RequestInfo, Rule, View};
use super::system::declare;
use netsplit_parts::build_on_demand;
use netsplit_parts::record::Algorithm;

pub(crate) static ALGORITHM: Algorithm = Algorithm {
    id: "random",
    build: build_on_demand!(|setup| declare::build(setup, make)),
    ..declare::UNWEIGHTED
};

pub fn make(_settings: &Settings, _backends: u32) -> Box<dyn Rule> {
    Box::new(Random { last_pick: None })
}

#[derive(Clone, Debug)]
struct Random {
    /// The last backend picked, and the number of candidates.
    last_pick: Option<(u32, u32)>,
}

impl Rule for Random {
    fn algorithm(&self) -> &'static str {
        "random"
    }

    fn pick(&mut self, request: &RequestInfo, view: &View<'_>) -> Option<u32> {
        let pick = view.any(request.word)?;
        self.last_pick = Some((pick, view.ready.len() as u32));
        Some(pick)
    }
    fn why(&self, view: &View<'_>) -> Option<Text> {
        let (pick, candidates) = self.last_pick?;
        Some(Text::new("lb-choice-random").with("n", candidates).with("c", view.node(pick)))
    }
    fn digest(&self) -> u64 {
        0
    }
    fn boxed(&self) -> Box<dyn Rule> {
        Box::new(self.clone())
    }
}
