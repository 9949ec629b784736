//! Routes reads to servers other than the one that takes writes.

use netsplit_sim::NodeId;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::time::Nanos;

use super::driver::ClientCtx;
use super::generator::attempt_key;
use crate::record::Setup;

const READER: Purpose = Purpose::named("client.reader");

/// The middle of the range of random draws, at which a distribution yields its median.
const MEDIAN: u64 = 1 << 63;

/// The servers to which a client sends reads.
#[derive(Clone, Debug)]
pub enum Readers {
    /// Any server except the one that takes its writes. A sticky client keeps using the same one, and any
    /// other client draws one for each attempt.
    Others,
    /// A random one of the nearest servers.
    Nearest(NearestServers),
}

/// Chooses servers for reads by their round-trip time from the client.
#[derive(Clone, Debug)]
pub struct NearestServers {
    /// For each client, every server and its round-trip time.
    round_trips: Vec<Vec<(NodeId, Nanos)>>,
    /// Whether the server that takes writes may also serve reads.
    include_writer: bool,
    /// How much longer than the shortest round trip an eligible server's may be.
    latency_window: Nanos,
    /// See [`Self::with_fallback`].
    pub(super) falls_back: bool,
}

impl NearestServers {
    /// Computes median round-trip times on the setup's network, ignoring faults.
    ///
    /// `first_client` is the node number of c1. `include_writer` allows reads from the server that takes
    /// writes. A server is eligible if its round trip is at most `latency_window` longer than the shortest.
    pub fn new(
        setup: &Setup,
        first_client: u32,
        servers: &[NodeId],
        include_writer: bool,
        latency_window: Nanos,
    ) -> Self {
        // The zone depends only on the name, so any role will do.
        let zone_of = |name: String| setup.meta(name, 0).zone;
        let round_trip = |client: u32, server: NodeId| {
            let client_zone = zone_of(format!("c{}", client + 1));
            let server_zone = zone_of(format!("n{}", server.0 + 1));
            let outbound = setup.network.profile(first_client + client, server.0, client_zone, server_zone);
            let inbound = setup.network.profile(server.0, first_client + client, server_zone, client_zone);
            outbound.latency.sample(MEDIAN).saturating_add(inbound.latency.sample(MEDIAN))
        };
        let round_trips_of =
            |client| servers.iter().map(|server| (*server, round_trip(client, *server))).collect();
        Self {
            round_trips: (0..setup.workload.clients).map(round_trips_of).collect(),
            include_writer,
            latency_window,
            falls_back: false,
        }
    }

    /// Turns `include_writer` into a preference for or against the server that takes writes. The client skips the
    /// servers that it cannot reach, and [reports them](super::Request::reports_unreachable) in each read, so that the
    /// receiver can tell whether a preferred server is left.
    #[must_use]
    pub fn with_fallback(self) -> Self {
        Self { falls_back: true, ..self }
    }

    /// Chooses the server for one attempt of a read. Falls back to `writer` if no server is eligible.
    pub(super) fn choose(
        &self,
        client_index: u32,
        writer: NodeId,
        is_skipped: &dyn Fn(NodeId) -> bool,
        number: u64,
        attempt: u32,
        ctx: &ClientCtx<'_>,
    ) -> NodeId {
        if self.falls_back && self.include_writer && !is_skipped(writer) {
            return writer;
        }
        let servers = self.round_trips.get(client_index as usize).map_or(&[][..], Vec::as_slice);
        let allowed =
            servers.iter().filter(|(node, _)| !is_skipped(*node) && (self.include_writer || *node != writer));
        let shortest = allowed.clone().map(|(_, round_trip)| *round_trip).min().unwrap_or(0);
        let mut eligible =
            allowed.filter(|(_, round_trip)| *round_trip <= shortest.saturating_add(self.latency_window));
        let count = eligible.clone().count() as u32;
        let index = draw::below(ctx.draw(READER, attempt_key(number, attempt)), count.max(1));
        eligible.nth(index as usize).map_or(writer, |(node, _)| *node)
    }
}
