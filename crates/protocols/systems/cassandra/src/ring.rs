//! The token ring: token allocation, replica placement and pending ranges.
//!
//! A token is a position on the ring. Its node owns the range that ends there. A "pending" replica will hold a range
//! once a join or a decommission completes, and already receives its writes.

use std::sync::Arc;

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::NodeId;
use netsplit_sim::small::{sort, sort_by_key};

use super::gossip::{State, Status};
use super::params::{Config, Level, Strategy, Zones};
use netsplit_parts::hashing;
pub(crate) use netsplit_parts::merkle::{RingRange, contains};
use netsplit_parts::names;

const TOKEN: Purpose = Purpose::named("cassandra.token");

/// A row's position on the ring: its key's token, shifted so that the lowest token is 0.
pub fn ring_position(key: u64) -> u64 {
    hashing::ring_position(&names::raw_key(key))
}

/// The static cluster layout, which all nodes share.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    pub config: Config,
    /// The number of initial members.
    pub members: u32,
    pub zones: Vec<u16>,
    /// Each node's tokens as ring positions, including those of nodes that may join later.
    pub tokens: Vec<Vec<u64>>,
    /// The datacenters of the initial members.
    pub datacenters: Vec<u16>,
}

impl Plan {
    /// Assigns tokens to nodes with the given settings and zones. The first `members` nodes form the initial ring.
    pub(crate) fn new(
        config: Config,
        node_configs: &[Arc<Config>],
        members: u32,
        zones: Vec<u16>,
        seed: u64,
    ) -> Self {
        let has_single_tokens = node_configs.iter().take(members as usize).all(|node| node.num_tokens == 1);
        let mut points: Vec<(u64, u32)> = Vec::new();
        for (node, node_config) in (0u32..).zip(node_configs) {
            let count = node_config.num_tokens as usize;
            let random = |index: usize| {
                let key = draw::join(draw::mix(seed), TOKEN.0);
                (draw::keyed(key, u64::from(node) << 16 | index as u64), node)
            };
            if has_single_tokens && node < members {
                // With one token per node, operators space the tokens evenly by hand.
                points.push(((u128::from(node + 1) << 64).div_ceil(u128::from(members)) as u64, node));
            } else if node_config.allocate_tokens && points.len() >= count {
                allocate(&mut points, node, count);
            } else {
                points.extend((0..count).map(random));
            }
        }
        let tokens_of = |node: u32| {
            points.iter().filter(|(_, owner)| *owner == node).map(|(position, _)| *position).collect()
        };
        let tokens = (0..zones.len() as u32).map(tokens_of).collect();
        let mut member_zones: Vec<u16> = zones[..members as usize].to_vec();
        sort(&mut member_zones);
        member_zones.dedup();
        let datacenters = if config.zones == Zones::Racks { vec![0] } else { member_zones };
        Self { config, members, zones, tokens, datacenters }
    }

    /// A node's datacenter and rack.
    pub(crate) fn location(&self, node: NodeId) -> (u16, u16) {
        let zone = self.zones.get(node.index()).copied().unwrap_or_default();
        if self.config.zones == Zones::Racks { (0, zone) } else { (zone, 0) }
    }

    pub(crate) fn datacenter(&self, node: NodeId) -> u16 {
        self.location(node).0
    }

    /// The total number of replicas of a row.
    pub(crate) fn copies(&self) -> u32 {
        match self.config.strategy {
            Strategy::NetworkTopology => self.config.replication * self.datacenters.len() as u32,
            Strategy::Simple => self.config.replication,
        }
    }

    /// The number of responses that a consistency level requires.
    pub(crate) fn block_for(&self, level: Level) -> usize {
        let required = match level {
            Level::Any | Level::One | Level::LocalOne => 1,
            Level::Quorum => self.copies() / 2 + 1,
            Level::LocalQuorum => self.config.replication / 2 + 1,
            Level::EachQuorum => self.copies() / self.config.replication * (self.config.replication / 2 + 1),
            Level::All => self.copies(),
        };
        required as usize
    }
}

/// Allocates a node's tokens by splitting the largest ranges of the nodes that own the most per token, so that each
/// node's share of the ring follows its number of tokens. This is Cassandra's
/// `ReplicationAwareTokenAllocator`, except that it ignores replication.
fn allocate(points: &mut Vec<(u64, u32)>, node: u32, count: usize) {
    let mut owned: Vec<u128> = vec![0; node as usize + 1];
    sort_by_key(points, |(position, _)| *position);
    let size = |points: &[(u64, u32)], index: usize| {
        let before = points[(index + points.len() - 1) % points.len()].0;
        match points[index].0.wrapping_sub(before) {
            0 => 1 << 64,
            size => u128::from(size),
        }
    };
    let mut token_counts: Vec<u128> = vec![0; node as usize];
    for index in 0..points.len() {
        owned[points[index].1 as usize] += size(points, index);
        token_counts[points[index].1 as usize] += 1;
    }
    let share = ((count as u128) << 64) / (points.len() + count) as u128;
    for remaining_tokens in (1..=count as u128).rev() {
        let others = (0..node as usize)
            .max_by(|a, b| (owned[*a] * token_counts[*b]).cmp(&(owned[*b] * token_counts[*a])));
        let Some(largest_owner) = others else { return };
        let largest = (0..points.len()).filter(|index| points[*index].1 as usize == largest_owner);
        let Some(index) = largest.max_by_key(|index| size(points, *index)) else { return };
        let range_size = size(points, index);
        let needed = share.saturating_sub(owned[node as usize]) / remaining_tokens;
        let taken_size = needed.clamp(range_size / 10, range_size * 9 / 10).max(1);
        let before = points[(index + points.len() - 1) % points.len()].0;
        owned[largest_owner] -= taken_size;
        owned[node as usize] += taken_size;
        let token = before.wrapping_add(taken_size as u64);
        let position = points.partition_point(|(position, _)| *position < token);
        points.insert(position, (token, node));
    }
}

/// A token ring, with the owner and the replicas of each range.
#[derive(Clone, Debug, Default)]
pub struct Tokens {
    /// Each `(token, owner)`.
    points: Vec<(u64, u32)>,
    /// The replicas of the range that ends at each token: `replica_count` entries per range, padded with [`NO_NODE`].
    replicas: Vec<u32>,
    replica_count: usize,
}

const NO_NODE: u32 = u32::MAX;

impl Tokens {
    /// Builds the ring from pairs of a node and the node whose tokens it holds.
    fn of(plan: &Plan, owners: &[(u32, u32)]) -> Self {
        let points = owners.iter().flat_map(|(node, token_owner)| {
            plan.tokens.get(*token_owner as usize).into_iter().flatten().map(|position| (*position, *node))
        });
        let mut points: Vec<(u64, u32)> = points.collect();
        sort_by_key(&mut points, |(position, _)| *position);
        let replica_count = plan.copies() as usize;
        let needed = NeededReplicas::new(plan, owners);
        let mut copies = Vec::with_capacity(points.len() * replica_count);
        for index in 0..points.len() {
            let walk = points[index..].iter().chain(&points[..index]).map(|(_, node)| NodeId(*node));
            let end = copies.len() + replica_count;
            copies.extend(needed.clone().choose(plan, walk).iter().take(replica_count).map(|node| node.0));
            copies.resize(end, NO_NODE);
        }
        Self { points, replicas: copies, replica_count }
    }

    /// The replicas of a ring position, owner first.
    pub fn replicas(&self, position: u64) -> impl Iterator<Item = NodeId> + Clone + '_ {
        let index = self.points.partition_point(|(point, _)| *point < position);
        self.replicas_at(if index < self.points.len() { index } else { 0 })
    }

    /// The replicas of the range that ends at the token with this index.
    pub(crate) fn replicas_at(&self, index: usize) -> impl Iterator<Item = NodeId> + Clone + '_ {
        let first = index * self.replica_count;
        let all = self.replicas.get(first..first + self.replica_count).unwrap_or_default();
        all.iter().take_while(|node| **node != NO_NODE).map(|node| NodeId(*node))
    }

    /// All ranges, each with its owner.
    pub fn spans(&self) -> impl Iterator<Item = (RingRange, u32)> + '_ {
        let count = self.points.len();
        (0..count).map(move |index| {
            let (start, _) = self.points[(index + count - 1) % count];
            let (end, owner) = self.points[index];
            (RingRange { start, end }, owner)
        })
    }

    pub fn len(&self) -> usize {
        self.points.len()
    }

    pub fn is_empty(&self) -> bool {
        self.points.is_empty()
    }
}

/// The replicas that a range still needs in one datacenter.
#[derive(Clone, Debug)]
struct DatacenterQuota {
    datacenter: u16,
    replicas: u32,
    /// How many of the replicas may reuse a rack.
    rack_repeats: u32,
}

/// The replicas that a range still needs during a clockwise walk of the ring.
#[derive(Clone, Debug)]
struct NeededReplicas {
    datacenters: Vec<DatacenterQuota>,
}

impl NeededReplicas {
    fn new(plan: &Plan, owners: &[(u32, u32)]) -> Self {
        let mut locations: Vec<(u16, u16)> =
            owners.iter().map(|(node, _)| plan.location(NodeId(*node))).collect();
        if plan.config.strategy == Strategy::Simple {
            let copies = plan.config.replication.min(locations.len() as u32);
            return Self {
                datacenters: vec![DatacenterQuota { datacenter: 0, replicas: copies, rack_repeats: copies }],
            };
        }
        sort(&mut locations);
        let mut quotas: Vec<DatacenterQuota> = Vec::new();
        for in_datacenter in locations.chunk_by(|a, b| a.0 == b.0) {
            let mut racks: Vec<u16> = in_datacenter.iter().map(|(_, rack)| *rack).collect();
            racks.dedup();
            let copies = plan.config.replication;
            let repeats = copies.saturating_sub(racks.len() as u32);
            quotas.push(DatacenterQuota {
                datacenter: in_datacenter[0].0,
                replicas: copies.min(in_datacenter.len() as u32),
                rack_repeats: repeats,
            });
        }
        Self { datacenters: quotas }
    }

    /// Picks replicas in ring order. A node in an unused rack always qualifies, and a rack is reused only if
    /// there are too few racks.
    fn choose(mut self, plan: &Plan, walk: impl Iterator<Item = NodeId>) -> Vec<NodeId> {
        let simple = plan.config.strategy == Strategy::Simple;
        let (mut chosen, mut racks): (Vec<NodeId>, Vec<(u16, u16)>) = (Vec::new(), Vec::new());
        for node in walk {
            let (datacenter, rack) = if simple { (0, 0) } else { plan.location(node) };
            let quota = self
                .datacenters
                .iter_mut()
                .find(|quota| quota.datacenter == datacenter && quota.replicas > 0);
            let Some(quota) = quota else { continue };
            if !simple && !racks.contains(&(datacenter, rack)) {
                racks.push((datacenter, rack));
            } else if quota.rack_repeats > 0 && !chosen.contains(&node) {
                quota.rack_repeats -= 1;
            } else {
                continue;
            }
            quota.replicas -= 1;
            chosen.push(node);
            if self.datacenters.iter().all(|quota| quota.replicas == 0) {
                break;
            }
        }
        chosen
    }
}

/// A node's view of the current ring, and of the rings that pending moves will produce.
#[derive(Clone, Debug, Default)]
pub struct Ring {
    /// The ring of the current members.
    pub current: Tokens,
    /// The ring without the leaving nodes, if there are any.
    pub(crate) after_leaves: Option<Tokens>,
    /// For each joining node, the ring after its join.
    pub(crate) joins: Vec<(u32, Tokens)>,
}

impl Ring {
    /// Builds the rings from the gossiped states.
    pub(crate) fn of(plan: &Plan, states: &[(u32, State)]) -> Self {
        let owners = |includes_leaving: bool| -> Vec<(u32, u32)> {
            let is_owner = |state: &State| match state.status {
                Status::Normal | Status::Rebuilding => true,
                Status::Leaving => includes_leaving,
                Status::New | Status::Joining | Status::Left => false,
            };
            let all = states.iter().filter(|(_, state)| is_owner(state));
            // A replacement takes over the tokens, whatever the replaced node's state says.
            let newest = |(node, state): &&(u32, State)| {
                let claimants =
                    states.iter().filter(|(_, other)| is_owner(other) && other.tokens == state.tokens);
                claimants.map(|(other, _)| *other).max() == Some(*node)
            };
            all.filter(newest).map(|(node, state)| (*node, state.tokens)).collect()
        };
        let now = Tokens::of(plan, &owners(true));
        let staying = owners(false);
        let has_leaving = states.iter().any(|(_, state)| state.status == Status::Leaving);
        let joins = states.iter().filter(|(_, state)| state.status == Status::Joining);
        let ring_with = |(node, state): &(u32, State)| {
            let mut owners: Vec<(u32, u32)> =
                staying.iter().copied().filter(|(_, tokens)| *tokens != state.tokens).collect();
            owners.push((*node, state.tokens));
            (*node, Tokens::of(plan, &owners))
        };
        Self {
            current: now,
            after_leaves: has_leaving.then(|| Tokens::of(plan, &staying)),
            joins: joins.map(ring_with).collect(),
        }
    }

    /// The pending replicas of a position: nodes that will become replicas, and already receive writes.
    pub(crate) fn pending(&self, position: u64) -> Vec<NodeId> {
        let mut pending: Vec<NodeId> = Vec::new();
        let is_replica = |node: &NodeId| self.current.replicas(position).any(|other| other == *node);
        if let Some(after) = &self.after_leaves {
            pending.extend(after.replicas(position).filter(|node| !is_replica(node)));
        }
        for (node, tokens) in &self.joins {
            let node = NodeId(*node);
            if tokens.replicas(position).any(|other| other == node) && !is_replica(&node) {
                pending.push(node);
            }
        }
        pending
    }
}

/// The ranges whose replicas differ between two rings, with the old and the new replicas.
pub(crate) fn changed_ranges<'a>(
    before: &'a Tokens,
    after: &'a Tokens,
) -> impl Iterator<Item = (RingRange, Vec<NodeId>, Vec<NodeId>)> + 'a {
    let finer = if before.len() > after.len() { before } else { after };
    finer.spans().filter_map(|(range, _)| {
        let (old, new) = (before.replicas(range.end).collect(), after.replicas(range.end).collect());
        (old != new).then_some((range, old, new))
    })
}
