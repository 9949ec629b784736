//! The amount of traffic from users.

use super::PartModel;
use super::samples::median;
use crate::join::graph::{Graph, NodeId};
use crate::span::{Micros, Names};

const MIN_TRACES: usize = 10;
const MIN_PAUSE: Micros = 60_000_000;

/// Returns the seconds that sorted arrivals cover, without pauses such as those between two recordings.
pub(super) fn period(arrivals: &[Micros]) -> Option<f64> {
    let mut gaps: Vec<Micros> = arrivals.windows(2).map(|pair| pair[1] - pair[0]).collect();
    let pause = (100 * median(gaps.clone())?).max(MIN_PAUSE);
    gaps.retain(|gap| *gap < pause);
    let mean_gap = gaps.iter().sum::<Micros>() as f64 / gaps.len() as f64 / 1e6;
    (arrivals.len() >= MIN_TRACES && mean_gap > 0.0).then_some(mean_gap * arrivals.len() as f64)
}

/// Counts the requests in broken traces. Long traces break more often, so omitting them would distort the mix.
pub(super) fn add_skipped_requests(graph: &Graph, node: NodeId, model: &mut PartModel, names: &Names) {
    let period = graph.arrivals.first()..=graph.arrivals.last();
    for (service, operation, start) in &graph.skipped_entries {
        if *service == graph.nodes[node].identity.service()
            && period.contains(&Some(start))
            && let Some(endpoint) = model
                .endpoints
                .iter_mut()
                .find(|endpoint| endpoint.name.as_deref() == Some(names.text(*operation)))
            && endpoint.user_requests > 0
        {
            endpoint.user_requests += 1;
        }
    }
}
