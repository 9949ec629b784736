//! The configuration that all clients of a run share: workload, routing and driver behavior.

use netsplit_sim::NodeId;
use netsplit_sim::draw;
use netsplit_sim::history::Function;
use netsplit_sim::math;
use netsplit_sim::network::{Network, Transport};
use netsplit_sim::time::Nanos;

use super::readers::Readers;
use crate::operations::Object;
use crate::workload::{Arrivals, Workload};

const NANOS_PER_SECOND: f64 = 1e9;

/// How a client chooses a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Route {
    /// Always use the same server.
    Sticky,
    /// Draw a server for each attempt. A retry avoids the server that just failed.
    Any,
    /// Use `Sticky` or `Any`, depending on [`Workload::sticky`].
    Session,
    /// Use the library in the client's own process ([`crate::host::Hosted::Library`]).
    Library,
    /// Stay with one server until it redirects, resets the connection or times out. Then switch to the server
    /// that it named, or to the next one.
    Leader,
    /// Like `Leader`, but separately for each [slot](ClientConfig::slot) of keys. The client learns the
    /// owners of slots from redirects, or [asks for the whole map](crate::host::Overview::slot_map_request).
    /// Either way, its map can be stale.
    SlotMap,
}

/// The settings that all clients of a run share.
///
/// Create it with [`Self::new`], then set the fields that describe the product's driver.
#[derive(Clone, Debug)]
pub struct ClientConfig {
    /// The load to generate.
    pub workload: Workload,
    /// The servers that clients may contact.
    pub targets: Vec<NodeId>,
    /// How a client chooses among the targets.
    pub route: Route,
    /// The objects that clients operate on. Set it with [`Self::with_objects`].
    pub(crate) objects: &'static [Object],
    /// Whether every operation is a [`Function::Call`], as in load balancing.
    pub(super) calls_only: bool,
    /// Maps a key to its slot, for [`Route::SlotMap`]. By default, each key is its own slot.
    pub slot: fn(u64) -> u64,
    /// Whether the servers hand out the whole slot map.
    pub(crate) fetches_slot_map: bool,
    /// Whether messages arrive at most once, so that a refused write definitely had no effect. With
    /// datagrams, a duplicate of the refused request may still arrive and be accepted.
    pub(crate) is_at_most_once: bool,
    /// Whether a client sends [`super::ClientMessage::Cancel`] when an attempt times out.
    pub sends_cancel: bool,
    /// Whether requests carry the client's timeout, in [`super::Request::timeout`].
    pub sends_timeout: bool,
    /// Whether the reply may come from a different node than the one that received the request.
    pub accepts_relayed_reply: bool,
    /// Whether to give up on a write whose outcome is unknown, instead of retrying it. Set this if servers do
    /// not deduplicate requests.
    pub gives_up_on_unknown_write: bool,
    /// Whether to skip servers that refuse connections, and to keep trying until the timeout if all of them
    /// do (gRPC's wait-for-ready).
    pub waits_for_ready: bool,
    /// Whether a client stays with its server after a failed attempt, if that server has completed another request in the
    /// meantime. Set this if servers forward requests, so that the failure may lie with another server.
    pub keeps_working_server: bool,
    /// Whether a request that follows [`super::Answer::RedirectOnce`] is marked with [`super::ASKING`].
    pub marks_asking: bool,
    /// Whether the client gives each operation a timestamp from its own clock, and sends it as
    /// [`super::Request::session`].
    pub sends_timestamps: bool,
    /// Whether keys increase with time, like timestamps. Writes move to a new key every 100 ms, and reads go
    /// to recent keys.
    pub has_rising_keys: bool,
    /// Whether the session token is meaningless to people, so that the client's view hides it.
    pub has_opaque_session: bool,
    /// The servers that serve reads, or `None` to route reads like writes.
    pub readers: Option<Readers>,
    /// How long an attempt keeps looking for a server that can serve it, within the workload's timeout. With
    /// 0, it fails as soon as a connection is reset or a server is unavailable.
    pub selection_timeout: Nanos,
    /// The server that every client contacts first. By default clients are spread over the targets.
    pub first_target: Option<NodeId>,
    /// The cumulative Zipf distribution of keys. Empty if keys are uniform.
    key_cdf: Vec<f64>,
    /// The mean time between arrivals for a client of average weight (ns). Infinite if the rate is 0.
    mean_gap: f64,
    /// The mean of [`client_weight`] over all clients.
    mean_weight: f64,
}

impl ClientConfig {
    /// Creates a configuration for reading and writing registers over streams.
    pub fn new(workload: Workload, targets: Vec<NodeId>, route: Route) -> Self {
        let key_cdf = if workload.skew > 0.0 { zipf_cdf(workload.keys, workload.skew) } else { Vec::new() };
        let route = match route {
            Route::Session if workload.sticky => Route::Sticky,
            Route::Session => Route::Any,
            other => other,
        };
        let clients = workload.clients.max(1);
        let mean_gap = f64::from(clients) / workload.rate * NANOS_PER_SECOND;
        let total_weight: f64 = (0..clients).map(|index| client_weight(index, workload.client_skew)).sum();
        let mean_weight = total_weight / f64::from(clients);
        Self {
            workload,
            targets,
            route,
            objects: &[Object::REGISTERS],
            calls_only: false,
            slot: |key| key,
            fetches_slot_map: false,
            is_at_most_once: true,
            sends_cancel: false,
            sends_timeout: false,
            accepts_relayed_reply: false,
            gives_up_on_unknown_write: false,
            waits_for_ready: false,
            keeps_working_server: false,
            marks_asking: false,
            sends_timestamps: false,
            has_rising_keys: false,
            has_opaque_session: false,
            readers: None,
            selection_timeout: 0,
            first_target: None,
            key_cdf,
            mean_gap,
            mean_weight,
        }
    }

    /// Sets the objects to operate on, which should be `Algorithm::operations`. If they include locks, an
    /// open loop becomes [`Arrivals::Paced`], so that each client has one operation in flight.
    #[must_use]
    pub fn with_objects(mut self, objects: &'static [Object]) -> Self {
        let offers = |function| objects.iter().any(|object| object.offers(function));
        self.calls_only = offers(Function::Call);
        if offers(Function::Acquire) && self.workload.arrivals == Arrivals::Open {
            self.workload.arrivals = Arrivals::Paced;
        }
        self.objects = objects;
        self
    }

    /// Sets [`Self::is_at_most_once`] according to whether all of the network's links are streams.
    #[must_use]
    pub fn with_network(mut self, network: &Network) -> Self {
        self.is_at_most_once = network.profiles.iter().all(|profile| profile.transport == Transport::Stream);
        self
    }

    /// Maps a random `u64` to a key, following the workload's key distribution. Key 0 is the most popular.
    pub fn sample_key(&self, random: u64) -> u64 {
        if self.key_cdf.is_empty() {
            return u64::from(draw::below(random, u32::try_from(self.workload.keys).unwrap_or(u32::MAX)));
        }
        let quantile = draw::unit(random);
        (self.key_cdf.partition_point(|probability| *probability < quantile) as u64)
            .min(self.workload.keys - 1)
    }

    /// Returns the mean time between the arrivals of the client with this index.
    pub(super) fn mean_gap_of(&self, index: u32) -> f64 {
        self.mean_gap * (self.mean_weight / client_weight(index, self.workload.client_skew))
    }

    /// Returns the target after `target`, wrapping around. Returns the first target if `target` is not in the
    /// list.
    pub(super) fn next_target(&self, target: NodeId) -> NodeId {
        let next = self.targets.iter().position(|node| *node == target).map_or(0, |index| index + 1);
        self.targets.get(next).or(self.targets.first()).copied().unwrap_or(target)
    }
}

/// Returns the Zipf weight of the client with this zero-based index. Without a skew it is exactly 1, so that
/// rounding cannot change the arrival times.
fn client_weight(index: u32, skew: f64) -> f64 {
    if skew > 0.0 { math::pow(f64::from(index) + 1.0, -skew) } else { 1.0 }
}

fn zipf_cdf(keys: u64, skew: f64) -> Vec<f64> {
    let mut sum = 0.0;
    let mut key_cdf: Vec<f64> = (1..=keys)
        .map(|rank| {
            sum += math::pow(rank as f64, -skew);
            sum
        })
        .collect();
    for probability in &mut key_cdf {
        *probability /= sum;
    }
    key_cdf
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_share_the_rate_by_their_weights() {
        let shares = |clients, skew| -> Vec<f64> {
            let workload = Workload { clients, client_skew: skew, rate: 110.0, ..Workload::default() };
            let config = ClientConfig::new(workload, Vec::new(), Route::Sticky);
            (0..clients).map(|index| 1e9 / config.mean_gap_of(index)).collect()
        };
        for (share, expected) in shares(3, 1.0).iter().zip([60.0, 30.0, 20.0]) {
            assert!((share - expected).abs() < 1e-9, "{share} is not {expected}");
        }
        for skew in [0.0, 0.5, 3.0] {
            for clients in [1, 7, 1000] {
                let total: f64 = shares(clients, skew).iter().sum();
                assert!((total - 110.0).abs() < 1e-6, "{clients} clients, skew {skew}: {total}");
            }
        }
    }

    #[test]
    fn no_skew_introduces_no_rounding_error() {
        for clients in [1, 3, 999] {
            let config =
                ClientConfig::new(Workload { clients, ..Workload::default() }, Vec::new(), Route::Any);
            let mean_gap = f64::from(clients) / config.workload.rate * 1e9;
            assert_eq!(config.mean_gap_of(clients - 1).to_bits(), mean_gap.to_bits());
        }
    }

    #[test]
    fn keys_follow_zipf() {
        let workload = Workload { keys: 3, skew: 1.0, ..Workload::default() };
        let config = ClientConfig::new(workload, Vec::new(), Route::Sticky);
        let mut counts = [0u32; 3];
        for sample in 0..110_000 {
            counts[config.sample_key(draw::keyed(7, sample)) as usize] += 1;
        }
        // The weights 1, 1/2 and 1/3 give shares of 6/11, 3/11 and 2/11.
        for (count, expected) in counts.iter().zip([60_000u32, 30_000, 20_000]) {
            assert!(count.abs_diff(expected) < 600, "{counts:?}");
        }
    }
}
