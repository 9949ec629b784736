//! The metrics endpoints of a node of another system. They crash, pause and restart with that node.

use std::collections::BTreeMap;

use netsplit_sim::NodeId;
use netsplit_sim::telemetry::Exchange;
use netsplit_sim::time::Nanos;

use super::metrics::Metrics;

/// Some requests are never answered, so beyond this many, the older ones are forgotten.
const MAX_OPEN_REQUESTS: usize = 20_000;

#[derive(Clone)]
pub(crate) struct Exporter {
    blank: Metrics,
    /// The running endpoints. `None` is the node's own.
    pub endpoints: BTreeMap<Option<u64>, Metrics>,
    /// Whether the node counts responses itself, so that its messages must not be counted too.
    has_containers: bool,
    arrival_times: BTreeMap<(NodeId, u64), Nanos>,
}

impl Exporter {
    pub(super) fn new(blank: Metrics) -> Self {
        Self { blank, endpoints: BTreeMap::new(), has_containers: false, arrival_times: BTreeMap::new() }
    }

    pub(super) fn start_endpoint(&mut self, endpoint: Option<u64>, clock: Nanos) {
        self.has_containers |= endpoint.is_some();
        self.blank.started_at = clock;
        self.endpoints.insert(endpoint, self.blank.clone());
    }

    pub(super) fn count(&mut self, endpoint: Option<u64>, status: u16, latency: Option<Nanos>) {
        if let Some(metrics) = self.endpoints.get_mut(&endpoint) {
            metrics.count(status, latency);
        }
    }

    /// A node that answers a request that another node received cannot know its latency.
    pub(super) fn count_exchange(&mut self, caller: NodeId, exchange: Exchange, now: Nanos) {
        match exchange {
            _ if self.has_containers => {}
            Exchange::Request { request: id } => {
                if self.arrival_times.len() >= MAX_OPEN_REQUESTS {
                    let cutoff = self.arrival_times.values().min().map_or(now, |oldest| oldest.midpoint(now));
                    self.arrival_times.retain(|_, arrived| *arrived > cutoff);
                }
                self.arrival_times.insert((caller, id), now);
            }
            Exchange::Response { request: id, status } => {
                let arrived = self.arrival_times.remove(&(caller, id));
                self.count(None, status, arrived.map(|arrived| now.saturating_sub(arrived)));
            }
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        1_024 + 256 * self.endpoints.len() + 40 * self.arrival_times.len()
    }
}
