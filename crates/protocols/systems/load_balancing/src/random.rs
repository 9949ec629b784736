//! Random picks a backend uniformly at random and keeps no state. It is the baseline in queueing theory: with
//! exponential service times, each backend is an independent M/M/1 queue.

use netsplit_sim::declare::Settings;
use netsplit_sim::view::Text;

use super::rule::{Ask, Rule, View};
use super::system::declare;
use netsplit_parts::record::Algorithm;

/// The uniform random algorithm.
pub static ALGORITHM: Algorithm =
    Algorithm { id: "random", build: |setup| declare::build(setup, make), ..declare::BASE };

/// Creates the random rule.
#[must_use]
pub fn make(_settings: &Settings, _backends: u32) -> Box<dyn Rule> {
    Box::new(Random { last: None })
}

#[derive(Clone, Debug)]
struct Random {
    last: Option<(u32, u32)>,
}

impl Rule for Random {
    fn pick(&mut self, ask: &Ask, view: &View<'_>) -> Option<u32> {
        let pick = view.any(ask.word)?;
        self.last = Some((pick, view.ready.len() as u32));
        Some(pick)
    }
    fn why(&self, view: &View<'_>) -> Option<Text> {
        let (pick, among) = self.last?;
        Some(Text::new("lb-choice-random").with("n", among).with("c", view.node(pick)))
    }
    fn digest(&self) -> u64 {
        0
    }
    fn boxed(&self) -> Box<dyn Rule> {
        Box::new(self.clone())
    }
}
