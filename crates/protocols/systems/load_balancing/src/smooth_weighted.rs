//! Smooth weighted round robin, as in NGINX since 1.3.1 (src/http/ngx_http_upstream_round_robin.c).
//!
//! For each request, every backend's current weight grows by its effective weight. The backend with the
//! highest current weight is picked, and the sum of the effective weights is subtracted from it. Weights 5,
//! 1, 1 therefore give a a b a c a a instead of a a a a a b c. A failure lowers the effective weight by
//! weight / `max_fails`, and it recovers by 1 per request.

use netsplit_sim::declare::Settings;
use netsplit_sim::digest::Digest;
use netsplit_sim::view::Text;

use super::rule::{RequestInfo, Rule, View};
use super::system::declare;
use netsplit_parts::build_on_demand;
use netsplit_parts::record::{Algorithm, ProductName};

/// The smooth weighted round robin algorithm.
pub(crate) static ALGORITHM: Algorithm = Algorithm {
    id: "smooth_weighted",
    // All three products use a weighted round robin by default.
    products: &[
        ProductName { name: "nginx", preset: Some("nginx") },
        ProductName { name: "haproxy", preset: Some("haproxy") },
        ProductName { name: "envoy", preset: Some("envoy") },
    ],
    build: build_on_demand!(|setup| declare::build(setup, make)),
    ..declare::BASE
};

/// Creates the smooth weighted round robin rule.
pub fn make(_: &Settings, backends: u32) -> Box<dyn Rule> {
    let weights = vec![Weight::default(); backends as usize];
    Box::new(SmoothWeighted { weights, last_pick: None })
}

/// A backend's weights, in thousandths.
#[derive(Clone, Copy, Debug, Default)]
struct Weight {
    current: i64,
    /// The amount by which failures have lowered the effective weight.
    lowered: i64,
    full: i64,
}

#[derive(Clone, Debug)]
struct SmoothWeighted {
    weights: Vec<Weight>,
    /// The last backend picked, and its weight.
    last_pick: Option<(u32, u64)>,
}

impl Rule for SmoothWeighted {
    fn algorithm(&self) -> &'static str {
        "smooth_weighted"
    }

    fn pick(&mut self, _request: &RequestInfo, view: &View<'_>) -> Option<u32> {
        let mut total = 0;
        let mut best: Option<u32> = None;
        for index in view.ready {
            let weight = &mut self.weights[*index as usize];
            weight.full = view.weight(*index) as i64;
            let effective = (weight.full - weight.lowered).max(0);
            weight.current += effective;
            total += effective;
            weight.lowered = (weight.lowered - 1000).max(0);
            let current = weight.current;
            if best.is_none_or(|best| current > self.weights[best as usize].current) {
                best = Some(*index);
            }
        }
        let pick = best?;
        self.weights[pick as usize].current -= total;
        self.last_pick = Some((pick, view.weight(pick)));
        Some(pick)
    }
    fn failed(&mut self, backend: u32, max_fails: u32) {
        let weight = &mut self.weights[backend as usize];
        if max_fails > 0 {
            weight.lowered = (weight.lowered + weight.full / i64::from(max_fails)).min(weight.full);
        }
    }
    fn why(&self, view: &View<'_>) -> Option<Text> {
        let (pick, weight) = self.last_pick?;
        let weight = if weight.is_multiple_of(1000) {
            (weight / 1000).to_string()
        } else {
            format!("{}.{:03}", weight / 1000, weight % 1000)
        };
        Some(Text::new("lb-choice-weight").with("c", view.node(pick)).with("w", weight))
    }
    fn digest(&self) -> u64 {
        let words = self.weights.iter().flat_map(|weight| [weight.current as u64, weight.lowered as u64]);
        Digest::new().all(words).end()
    }
    fn boxed(&self) -> Box<dyn Rule> {
        Box::new(self.clone())
    }
}
