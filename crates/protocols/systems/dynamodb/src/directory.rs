//! The services that a region's routers share: the partition map (MemDS, 6.6) and global admission control
//! (4.2).
//!
//! All state is in memory. After a crash, leaders report their partitions again, and in the meantime routers
//! reuse their last token grant.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Detail, NodeView, Text};

use super::message::{Dynamo, Entry, Rpc};
use super::params::Layout;
use super::router::GRANT_PERIOD;
use super::server::{Disk, Member, Timer, redirect};
use super::view;
use netsplit_parts::client::ClientMessage;
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// How long unused capacity is kept, in seconds (Developer Guide, "Burst capacity").
const BURST_SECONDS: u64 = 300;

/// MemDS and the global admission control of a region.
#[derive(Clone, Debug)]
pub struct Directory {
    pub(super) layout: Arc<Layout>,
    /// The leader and replicas of each partition.
    pub(crate) map: Map<u32, Entry>,
    /// The table's available capacity as [read, write], in half units.
    pub(crate) level: [u64; 2],
    /// When `level` was last refilled (ns of elapsed time).
    refilled_at: Nanos,
    router_demand: Map<NodeId, [u64; 2]>,
}

impl Directory {
    pub(super) fn new(layout: Arc<Layout>) -> Self {
        let level = Self::rates(&layout).map(|rate| rate * (GRANT_PERIOD / SECOND));
        Self { layout, map: Map::new(), level, refilled_at: 0, router_demand: Map::new() }
    }

    fn rates(layout: &Layout) -> [u64; 2] {
        [2 * layout.config.read_units, 2 * layout.config.write_units]
    }

    /// Deducts a router's usage, and returns its share of the remaining capacity.
    fn grant_tokens(&mut self, router: NodeId, used: [u64; 2], demand: [u64; 2], now: Nanos) -> [u64; 2] {
        let elapsed_ms = (now - self.refilled_at) / (SECOND / 1000);
        self.refilled_at += elapsed_ms * (SECOND / 1000);
        self.router_demand.insert(router, demand);
        let mut tokens = [0; 2];
        for (kind, rate) in Self::rates(&self.layout).into_iter().enumerate() {
            let level = (self.level[kind] + rate * elapsed_ms / 1000).min(rate * BURST_SECONDS);
            self.level[kind] = level.saturating_sub(used[kind]);
            // An idle router still gets a small share, because it may receive requests soon.
            let min_demand = rate / 100 + 1;
            let total_demand: u64 = self.router_demand.values().map(|demand| demand[kind] + min_demand).sum();
            let share = u128::from(self.level[kind]) * u128::from(demand[kind] + min_demand)
                / u128::from(total_demand);
            tokens[kind] = share as u64;
        }
        tokens
    }
}

impl Role<Member> for Directory {
    fn receive(&mut self, from: NodeId, message: Envelope<Dynamo>, ctx: &mut Ctx<'_, Member>) {
        let rpc = match message {
            Envelope::Server(Dynamo::Rpc(rpc)) => rpc,
            Envelope::Client(ClientMessage::Request(request)) => {
                return redirect(&request, &self.layout, ctx);
            }
            _ => return,
        };
        let reply = match rpc {
            Rpc::Lookup(partition) => Rpc::LookupResponse(partition, self.map.get(&partition).copied()),
            Rpc::ConsumedCapacity(used, demand) => {
                Rpc::Tokens(self.grant_tokens(from, used, demand, ctx.elapsed()))
            }
            Rpc::Membership(partition, entry) => {
                if self.map.get(&partition).is_none_or(|current| current.version < entry.version) {
                    self.map.insert(partition, entry);
                }
                return;
            }
            _ => return,
        };
        ctx.send(from, Envelope::Server(Dynamo::Rpc(reply)));
    }

    fn timer(&mut self, _: Timer, _: &mut Ctx<'_, Member>) {}

    fn start(&mut self, _: &Disk, ctx: &mut Ctx<'_, Member>) {
        if ctx.incarnation() > 0 {
            ctx.note(|| Text::new("dynamodb-directory-restarts"));
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Dynamo>) -> Nanos {
        self.layout.config.service
    }

    fn digest(&self) -> u64 {
        let map = self.map.iter().flat_map(|(partition, entry)| [u64::from(*partition), entry.version.0]);
        Digest::new().all(map).all(self.level).end()
    }

    fn heap_bytes(&self) -> usize {
        64 * self.map.len() + 32 * self.router_demand.len() + 256
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        view::directory(self, detail)
    }
}
