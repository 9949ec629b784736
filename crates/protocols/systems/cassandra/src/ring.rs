//! The token ring: token allocation, replica placement and pending ranges.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::NodeId;
use netsplit_sim::small::{sort, sort_by_key};

use super::gossip::{State, Status};
use super::params::{Config, Level, Strategy, Zones};
use netsplit_parts::hashing;
pub use netsplit_parts::merkle::{RingRange, contains};
use netsplit_parts::names;

const TOKEN: Purpose = Purpose::named("cassandra.token");

/// A row's position on the ring: its key's token, shifted so that the lowest token is 0.
#[must_use]
pub fn place(key: u64) -> u64 {
    hashing::ring_position(&names::format_key(key))
}

/// The static cluster layout, which all nodes share.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The cluster-wide settings.
    pub config: Config,
    /// The number of initial members.
    pub members: u32,
    /// The zone of each node.
    pub zones: Vec<u16>,
    /// Each node's tokens as ring positions, including those of nodes that may join later.
    pub tokens: Vec<Vec<u64>>,
    /// The number of datacenters.
    pub datacenters: u32,
}

impl Plan {
    /// Assigns tokens to nodes in the given zones. The first `members` nodes form the initial ring.
    #[must_use]
    pub fn new(config: Config, members: u32, zones: Vec<u16>, seed: u64) -> Self {
        let count = config.num_tokens as usize;
        let mut points: Vec<(u64, u32)> = Vec::new();
        for node in 0..zones.len() as u32 {
            let random = |at: usize| {
                let key = draw::join(draw::mix(seed), TOKEN.0);
                (draw::keyed(key, u64::from(node) << 16 | at as u64), node)
            };
            if count == 1 && node < members {
                // With one token per node, operators space the tokens evenly by hand.
                points.push(((u128::from(node + 1) << 64).div_ceil(u128::from(members)) as u64, node));
            } else if config.allocate_tokens && points.len() >= count {
                allocate(&mut points, node, count);
            } else {
                points.extend((0..count).map(random));
            }
        }
        let of = |node: u32| points.iter().filter(|(_, owner)| *owner == node).map(|(at, _)| *at).collect();
        let tokens = (0..zones.len() as u32).map(of).collect();
        let mut centers: Vec<u16> = zones[..members as usize].to_vec();
        sort(&mut centers);
        centers.dedup();
        let datacenters = if config.zones == Zones::Racks { 1 } else { centers.len() as u32 };
        Self { config, members, zones, tokens, datacenters }
    }

    /// A node's datacenter and rack.
    #[must_use]
    pub fn location(&self, node: NodeId) -> (u16, u16) {
        let zone = self.zones.get(node.index()).copied().unwrap_or_default();
        if self.config.zones == Zones::Racks { (0, zone) } else { (zone, 0) }
    }

    /// The total number of replicas of a row.
    #[must_use]
    pub fn copies(&self) -> u32 {
        match self.config.strategy {
            Strategy::Network => self.config.replication * self.datacenters,
            Strategy::Simple => self.config.replication,
        }
    }

    /// The number of responses that a consistency level requires.
    #[must_use]
    pub fn needs(&self, level: Level) -> usize {
        let needs = match level {
            Level::Any | Level::One => 1,
            Level::Quorum => self.copies() / 2 + 1,
            Level::LocalQuorum => self.config.replication / 2 + 1,
            Level::All => self.copies(),
        };
        needs as usize
    }
}

/// Allocates a node's tokens by splitting the largest ranges of the nodes that own the most, to even out
/// ownership. This is Cassandra's allocation algorithm, except that it ignores replication.
fn allocate(points: &mut Vec<(u64, u32)>, node: u32, count: usize) {
    let mut owned: Vec<u128> = vec![0; node as usize + 1];
    sort_by_key(points, |(place, _)| *place);
    let size = |points: &[(u64, u32)], at: usize| {
        let before = points[(at + points.len() - 1) % points.len()].0;
        match points[at].0.wrapping_sub(before) {
            0 => 1 << 64,
            size => u128::from(size),
        }
    };
    for at in 0..points.len() {
        owned[points[at].1 as usize] += size(points, at);
    }
    let share = (1u128 << 64) / u128::from(node + 1);
    for left in (1..=count as u128).rev() {
        let others = owned[..node as usize].iter().enumerate().max_by_key(|(_, owned)| **owned);
        let Some((most, _)) = others else { return };
        let largest = (0..points.len()).filter(|at| points[*at].1 as usize == most);
        let Some(at) = largest.max_by_key(|at| size(points, *at)) else { return };
        let whole = size(points, at);
        let wanted = share.saturating_sub(owned[node as usize]) / left;
        let takes = wanted.clamp(whole / 10, whole * 9 / 10).max(1);
        let before = points[(at + points.len() - 1) % points.len()].0;
        owned[most] -= takes;
        owned[node as usize] += takes;
        let token = before.wrapping_add(takes as u64);
        let place = points.partition_point(|(place, _)| *place < token);
        points.insert(place, (token, node));
    }
}

/// A token ring, with the owner and the replicas of each range.
#[derive(Clone, Debug, Default)]
pub struct Tokens {
    points: Vec<(u64, u32)>,
    /// The replicas of the range that ends at each token: `each` entries per range, padded with [`NOBODY`].
    copies: Vec<u32>,
    each: usize,
}

const NOBODY: u32 = u32::MAX;

impl Tokens {
    /// Builds the ring from pairs of a node and the node whose tokens it holds.
    #[must_use]
    pub fn of(plan: &Plan, owners: &[(u32, u32)]) -> Self {
        let points = owners.iter().flat_map(|(node, whose)| {
            plan.tokens.get(*whose as usize).into_iter().flatten().map(|place| (*place, *node))
        });
        let mut points: Vec<(u64, u32)> = points.collect();
        sort_by_key(&mut points, |(place, _)| *place);
        let each = plan.copies() as usize;
        let wanted = Wanted::new(plan, owners);
        let mut copies = Vec::with_capacity(points.len() * each);
        for at in 0..points.len() {
            let walk = points[at..].iter().chain(&points[..at]).map(|(_, node)| NodeId(*node));
            let end = copies.len() + each;
            copies.extend(wanted.clone().choose(plan, walk).iter().take(each).map(|node| node.0));
            copies.resize(end, NOBODY);
        }
        Self { points, copies, each }
    }

    /// The replicas of a ring position, owner first.
    pub fn replicas(&self, place: u64) -> impl Iterator<Item = NodeId> + Clone + '_ {
        let at = self.points.partition_point(|(point, _)| *point < place);
        self.replicas_at(if at < self.points.len() { at } else { 0 })
    }

    /// The replicas of the range that ends at the token with this index.
    pub fn replicas_at(&self, at: usize) -> impl Iterator<Item = NodeId> + Clone + '_ {
        let first = at * self.each;
        let all = self.copies.get(first..first + self.each).unwrap_or_default();
        all.iter().take_while(|node| **node != NOBODY).map(|node| NodeId(*node))
    }

    /// All ranges, each with its owner.
    pub fn spans(&self) -> impl Iterator<Item = (RingRange, u32)> + '_ {
        let count = self.points.len();
        (0..count)
            .map(move |at| ((self.points[(at + count - 1) % count].0, self.points[at].0), self.points[at].1))
    }

    /// The number of tokens.
    #[must_use]
    pub fn len(&self) -> usize {
        self.points.len()
    }

    /// Whether the ring has no tokens.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.points.is_empty()
    }
}

/// The replicas that a range still needs during a clockwise walk of the ring.
#[derive(Clone, Debug)]
struct Wanted {
    /// For each datacenter: its id, the replicas still needed, and how many of them may reuse a rack.
    centers: Vec<(u16, u32, u32)>,
}

impl Wanted {
    fn new(plan: &Plan, owners: &[(u32, u32)]) -> Self {
        let mut places: Vec<(u16, u16)> =
            owners.iter().map(|(node, _)| plan.location(NodeId(*node))).collect();
        if plan.config.strategy == Strategy::Simple {
            let copies = plan.config.replication.min(places.len() as u32);
            return Self { centers: vec![(0, copies, copies)] };
        }
        sort(&mut places);
        let mut centers: Vec<(u16, u32, u32)> = Vec::new();
        for same in places.chunk_by(|a, b| a.0 == b.0) {
            let mut racks: Vec<u16> = same.iter().map(|(_, rack)| *rack).collect();
            racks.dedup();
            let copies = plan.config.replication;
            let repeats = copies.saturating_sub(racks.len() as u32);
            centers.push((same[0].0, copies.min(same.len() as u32), repeats));
        }
        Self { centers }
    }

    /// Picks replicas in ring order. A node in an unused rack always qualifies, and a rack is reused only if
    /// there are too few racks.
    fn choose(mut self, plan: &Plan, walk: impl Iterator<Item = NodeId>) -> Vec<NodeId> {
        let simple = plan.config.strategy == Strategy::Simple;
        let (mut chosen, mut racks): (Vec<NodeId>, Vec<(u16, u16)>) = (Vec::new(), Vec::new());
        for node in walk {
            let (center, rack) = if simple { (0, 0) } else { plan.location(node) };
            let of = self.centers.iter_mut().find(|(known, copies, _)| *known == center && *copies > 0);
            let Some((_, copies, repeats)) = of else { continue };
            if !simple && !racks.contains(&(center, rack)) {
                racks.push((center, rack));
            } else if *repeats > 0 && !chosen.contains(&node) {
                *repeats -= 1;
            } else {
                continue;
            }
            *copies -= 1;
            chosen.push(node);
            if self.centers.iter().all(|(_, copies, _)| *copies == 0) {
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
    pub now: Tokens,
    /// The ring without the leaving nodes, if there are any.
    pub after: Option<Tokens>,
    /// For each joining node, the ring after its join.
    pub joins: Vec<(u32, Tokens)>,
}

impl Ring {
    /// Builds the rings from the gossiped states.
    #[must_use]
    pub fn of(plan: &Plan, states: &[(u32, State)]) -> Self {
        let owners = |leaving: bool| -> Vec<(u32, u32)> {
            let is = |state: &State| match state.status {
                Status::Normal | Status::Rebuilds => true,
                Status::Leaving => leaving,
                Status::New | Status::Joining | Status::Left => false,
            };
            let all = states.iter().filter(|(_, state)| is(state));
            // A replacement takes over the tokens, whatever the replaced node's state says.
            let newest = |(node, state): &&(u32, State)| {
                let same = states.iter().filter(|(_, other)| is(other) && other.tokens == state.tokens);
                same.map(|(other, _)| *other).max() == Some(*node)
            };
            all.filter(newest).map(|(node, state)| (*node, state.tokens)).collect()
        };
        let now = Tokens::of(plan, &owners(true));
        let stay = owners(false);
        let leaves = states.iter().any(|(_, state)| state.status == Status::Leaving);
        let joins = states.iter().filter(|(_, state)| state.status == Status::Joining);
        let with = |(node, state): &(u32, State)| {
            let mut owners: Vec<(u32, u32)> =
                stay.iter().copied().filter(|(_, tokens)| *tokens != state.tokens).collect();
            owners.push((*node, state.tokens));
            (*node, Tokens::of(plan, &owners))
        };
        Self { now, after: leaves.then(|| Tokens::of(plan, &stay)), joins: joins.map(with).collect() }
    }

    /// The pending replicas of a position: nodes that will become replicas, and already receive writes.
    #[must_use]
    pub fn pending(&self, place: u64) -> Vec<NodeId> {
        let mut pending: Vec<NodeId> = Vec::new();
        let has = |node: &NodeId| self.now.replicas(place).any(|other| other == *node);
        if let Some(after) = &self.after {
            pending.extend(after.replicas(place).filter(|node| !has(node)));
        }
        for (node, tokens) in &self.joins {
            let node = NodeId(*node);
            if tokens.replicas(place).any(|other| other == node) && !has(&node) {
                pending.push(node);
            }
        }
        pending
    }
}

/// The ranges whose replicas differ between two rings, with the old and the new replicas.
pub fn changes<'a>(
    before: &'a Tokens,
    after: &'a Tokens,
) -> impl Iterator<Item = (RingRange, Vec<NodeId>, Vec<NodeId>)> + 'a {
    let finer = if before.len() > after.len() { before } else { after };
    finer.spans().filter_map(|(span, _)| {
        let (old, new) = (before.replicas(span.1).collect(), after.replicas(span.1).collect());
        (old != new).then_some((span, old, new))
    })
}
