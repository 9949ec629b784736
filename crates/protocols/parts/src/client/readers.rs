//! Reads that need not go where writes go.

use netsplit_sim::NodeId;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::time::Nanos;

use super::driver::ClientCtx;
use crate::record::Setup;

const READER: Purpose = Purpose::named("client.reader");

/// Who answers reads.
#[derive(Clone, Debug)]
pub enum Readers {
    /// Anybody but whom the client writes to: always the same one, or one drawn anew each time where clients keep no session.
    Others,
    /// One of the nearest.
    Near(Near),
}

/// Servers, and how near they are to each client.
#[derive(Clone, Debug)]
pub struct Near {
    /// For each client the servers with their round trips (ns).
    near: Vec<Vec<(NodeId, Nanos)>>,
    /// So does whoever takes the writes.
    writer: bool,
    /// Who is further than the nearest by less is as good (ns).
    window: Nanos,
}

impl Near {
    /// These servers, for clients whose nodes begin at number `first`. Round trips are those of the network as it is set up.
    #[must_use]
    pub fn new(setup: &Setup, first: u32, servers: &[NodeId], writer: bool, window: Nanos) -> Self {
        let zone = |name: String| setup.meta(name, 0).zone;
        let trip = |client: u32, server: NodeId| {
            let (mine, its) = (zone(format!("c{}", client + 1)), zone(format!("n{}", server.0 + 1)));
            let there = setup.network.profile(first + client, server.0, mine, its);
            let back = setup.network.profile(server.0, first + client, its, mine);
            there.latency.sample(1 << 63).saturating_add(back.latency.sample(1 << 63))
        };
        let of = |client| servers.iter().map(|server| (*server, trip(client, *server))).collect();
        Self { near: (0..setup.workload.clients).map(of).collect(), writer, window }
    }

    /// Whom this client asks for a read of this number at this attempt; not `not`, if there is another.
    pub(super) fn pick(
        &self,
        client: u32,
        writes_to: NodeId,
        not: Option<NodeId>,
        (number, attempt): (u64, u32),
        ctx: &ClientCtx<'_>,
    ) -> NodeId {
        let all = self.near.get(client as usize).map_or(&[][..], Vec::as_slice);
        let may = |node: NodeId| Some(node) != not && (self.writer || node != writes_to);
        let least = all.iter().filter(|(node, _)| may(*node)).map(|(_, trip)| *trip).min().unwrap_or(0);
        let near = |(node, trip): &&(NodeId, Nanos)| may(*node) && *trip <= least.saturating_add(self.window);
        let count = all.iter().filter(near).count() as u32;
        let place = draw::below(ctx.draw(READER, number << 8 | u64::from(attempt & 0xff)), count.max(1));
        all.iter().filter(near).nth(place as usize).map_or(writes_to, |(node, _)| *node)
    }
}
