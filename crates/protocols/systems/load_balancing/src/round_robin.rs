//! Round robin picks each backend in turn, ignoring load and weight, as DNS and simple client-side balancers
//! do. The round robin in NGINX and HAProxy is weighted ([`super::smooth_weighted`]).

use netsplit_sim::declare::Settings;
use netsplit_sim::view::Text;

use super::rule::{RequestInfo, Rule, View};
use super::system::declare;
use netsplit_parts::build_on_demand;
use netsplit_parts::record::Algorithm;

pub(crate) static ALGORITHM: Algorithm = Algorithm {
    id: "round_robin",
    build: build_on_demand!(|setup| declare::build(setup, make)),
    ..declare::UNWEIGHTED
};

pub fn make(_settings: &Settings, _backends: u32) -> Box<dyn Rule> {
    Box::new(RoundRobin { turn: 0, last_pick: None })
}

#[derive(Clone, Debug)]
struct RoundRobin {
    turn: u32,
    last_pick: Option<u32>,
}

impl Rule for RoundRobin {
    fn algorithm(&self) -> &'static str {
        "round_robin"
    }

    fn pick(&mut self, _request: &RequestInfo, view: &View<'_>) -> Option<u32> {
        let pick = view.in_turn(self.turn)?;
        self.turn = pick + 1;
        self.last_pick = Some(pick);
        Some(pick)
    }
    fn why(&self, view: &View<'_>) -> Option<Text> {
        Some(Text::new("lb-choice-turn").with("c", view.node(self.last_pick?)))
    }
    fn digest(&self) -> u64 {
        u64::from(self.turn)
    }
    fn boxed(&self) -> Box<dyn Rule> {
        Box::new(self.clone())
    }
}
