//! Weighted random picks backends in proportion to their weights, so weight 3 is three times as likely as
//! weight 1. Examples are NGINX's `random`, Envoy's `RANDOM` with locality weights, and DNS SRV weights (RFC
//! 2782).

use netsplit_sim::declare::Settings;
use netsplit_sim::view::Text;

use super::rule::{RequestInfo, Rule, View};
use super::system::declare;
use netsplit_parts::build_on_demand;
use netsplit_parts::record::Algorithm;

pub(crate) static ALGORITHM: Algorithm = Algorithm {
    id: "weighted_random",
    build: build_on_demand!(|setup| declare::build(setup, make)),
    ..declare::BASE
};

pub fn make(_settings: &Settings, _backends: u32) -> Box<dyn Rule> {
    Box::new(WeightedRandom { last_pick: None })
}

/// Scales the random draw `random` to `0..total`.
pub(super) fn scale_draw(random: u64, total: u64) -> u64 {
    ((u128::from(random) * u128::from(total)) >> 64) as u64
}

#[derive(Clone, Debug)]
struct WeightedRandom {
    /// The last backend picked, and its share of the total weight in thousandths.
    last_pick: Option<(u32, u32)>,
}

impl Rule for WeightedRandom {
    fn algorithm(&self) -> &'static str {
        "weighted_random"
    }

    fn pick(&mut self, request: &RequestInfo, view: &View<'_>) -> Option<u32> {
        let weights = || view.ready.iter().map(|backend| view.weight(*backend));
        let total: u64 = weights().sum();
        let pick =
            view.ready[crate::rule::weighted_position(&mut weights(), scale_draw(request.word, total))?];
        self.last_pick = Some((pick, (view.weight(pick) * 1000 / total.max(1)) as u32));
        Some(pick)
    }
    fn why(&self, view: &View<'_>) -> Option<Text> {
        let (pick, permille) = self.last_pick?;
        let share = format!("{}.{}", permille / 10, permille % 10);
        Some(Text::new("lb-choice-weighted-random").with("c", view.node(pick)).with("share", share))
    }
    fn digest(&self) -> u64 {
        0
    }
    fn boxed(&self) -> Box<dyn Rule> {
        Box::new(self.clone())
    }
}
