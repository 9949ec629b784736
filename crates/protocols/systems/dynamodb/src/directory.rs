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
use netsplit_sim::view::{Detail, NodeView};

use super::message::{Dynamo, Entry, Talk};
use super::params::Plan;
use super::router::PERIOD;
use super::server::{Disk, Member, Timer, redirect};
use super::view;
use netsplit_parts::client::ClientMessage;
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// How long unused capacity is kept, in seconds (Developer Guide, "Burst capacity").
const BURST: u64 = 300;

/// MemDS and the global admission control of a region.
#[derive(Clone, Debug)]
pub struct Directory {
    pub(super) plan: Arc<Plan>,
    /// The leader and replicas of each partition.
    pub map: Map<u32, Entry>,
    /// The table's available capacity as [read, write], in half units.
    pub level: [u64; 2],
    /// When `level` was last refilled (ns of elapsed time).
    at: Nanos,
    /// Each router's most recent demand.
    wanted: Map<NodeId, [u64; 2]>,
}

impl Directory {
    pub(super) fn new(plan: Arc<Plan>) -> Self {
        let level = Self::rates(&plan).map(|rate| rate * (PERIOD / SECOND));
        Self { plan, map: Map::new(), level, at: 0, wanted: Map::new() }
    }

    fn rates(plan: &Plan) -> [u64; 2] {
        [2 * plan.config.read_units, 2 * plan.config.write_units]
    }

    /// Deducts a router's usage, and returns its share of the remaining capacity.
    fn consumed(&mut self, router: NodeId, used: [u64; 2], wanted: [u64; 2], now: Nanos) -> [u64; 2] {
        let passed = (now - self.at) / (SECOND / 1000);
        self.at += passed * (SECOND / 1000);
        self.wanted.insert(router, wanted);
        let mut tokens = [0; 2];
        for (kind, rate) in Self::rates(&self.plan).into_iter().enumerate() {
            let level = (self.level[kind] + rate * passed / 1000).min(rate * BURST);
            self.level[kind] = level.saturating_sub(used[kind]);
            // An idle router still gets a small share, because it may receive requests soon.
            let least = rate / 100 + 1;
            let all: u64 = self.wanted.values().map(|wanted| wanted[kind] + least).sum();
            let share = u128::from(self.level[kind]) * u128::from(wanted[kind] + least) / u128::from(all);
            tokens[kind] = share as u64;
        }
        tokens
    }
}

impl Role<Member> for Directory {
    fn receive(&mut self, from: NodeId, message: Envelope<Dynamo>, ctx: &mut Ctx<'_, Member>) {
        let talk = match message {
            Envelope::Server(Dynamo::Talk(talk)) => talk,
            Envelope::Client(ClientMessage::Request(request)) => return redirect(&request, &self.plan, ctx),
            _ => return,
        };
        let answer = match talk {
            Talk::Lookup(group) => Talk::Found(group, self.map.get(&group).copied()),
            Talk::Consumed(used, wanted) => Talk::Tokens(self.consumed(from, used, wanted, ctx.elapsed())),
            Talk::Membership(group, entry) => {
                if self.map.get(&group).is_none_or(|known| known.version < entry.version) {
                    self.map.insert(group, entry);
                }
                return;
            }
            _ => return,
        };
        ctx.send(from, Envelope::Server(Dynamo::Talk(answer)));
    }

    fn timer(&mut self, _: Timer, _: &mut Ctx<'_, Member>) {}

    fn start(&mut self, _: &Disk, _: &mut Ctx<'_, Member>) {}

    fn demand(&self, _: NodeId, _: &Envelope<Dynamo>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        let map = self.map.iter().flat_map(|(group, entry)| [u64::from(*group), entry.version.0]);
        Digest::new().all(map).all(self.level).end()
    }

    fn heap(&self) -> usize {
        64 * self.map.len() + 32 * self.wanted.len() + 256
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        view::directory(self, detail)
    }
}
