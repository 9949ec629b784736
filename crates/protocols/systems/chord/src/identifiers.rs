//! The circular identifier space, and the identifiers of a run's nodes.

use netsplit_sim::small::{self, Map};
use netsplit_sim::{NodeId, draw};

use crate::{Config, Example};

/// The identifier of a node or a key.
pub(crate) type Id = u32;

/// The length of the identifiers in the papers' figures.
pub(crate) const MIN_BITS: u32 = 6;
/// A node's name contains its identifier, and the number in a name is at most 10,000.
pub(crate) const MAX_BITS: u32 = 13;
/// This many spares let a node join anywhere on the smallest ring.
pub(crate) const SPARES: u32 = 1 << MIN_BITS;

/// Figure 4's ten nodes, in an order that spreads a smaller ring evenly, and then a node to join them.
const STOICA: &[Id] = &[8, 42, 21, 56, 32, 51, 14, 1, 38, 48, FIRST_SPARE];
/// This identifier is free in a ring of any size, so a ring that it joins can still be resized.
const FIRST_SPARE: Id = 26;
/// The nodes of Zave's counterexamples, with 44 to make a ring of three.
const ZAVE: &[Id] = &[25, 60, 44, 12, 6, 9];

/// Returns whether `id` lies strictly between `from` and `to`, clockwise. Equal ends span the whole ring.
pub(crate) fn is_between(from: Id, id: Id, to: Id) -> bool {
    if from < to { from < id && id < to } else { from < id || id < to }
}

/// Returns the first identifier that a node's finger covers. Fingers count from 0 here, and from 1 in the paper.
pub(crate) fn finger_start(id: Id, finger: usize, bits: u32) -> Id {
    (id + (1 << finger)) % (1 << bits)
}

/// Goes around a sorted ring forever, starting with the owner of `key`.
pub(crate) fn clockwise(ring: &[Id], key: Id) -> impl Iterator<Item = Id> {
    ring[ring.partition_point(|id| *id < key)..].iter().chain(ring.iter().cycle()).copied()
}

pub(crate) fn name(id: Id) -> String {
    format!("n{id}")
}

/// The configured number of bits, or as many as leave half of the identifiers unused.
fn bits(config: &Config, nodes: u32) -> u32 {
    config.bits.max((2 * nodes).next_power_of_two().ilog2())
}

/// Returns the identifiers of the initial nodes in ascending order, followed by those of the spares. No node has the
/// identifier 0, because `n0` is not a valid name.
pub(crate) fn assign(config: &Config, nodes: u32) -> Vec<Id> {
    let bits = bits(config, nodes);
    let highest = (1 << bits) - 1;
    let example = if config.identifiers == Example::Zave { ZAVE } else { STOICA };
    let hashed = (0..).map(|address| 1 + draw::below(draw::mix(address), highest));
    let mut is_taken = vec![false; 1 << bits];
    is_taken[FIRST_SPARE as usize] = true;
    let candidates = example.iter().map(|id| id << (bits - MIN_BITS)).chain(hashed);
    let mut ids: Vec<Id> = Vec::new();
    for id in candidates {
        if ids.len() + 1 == highest.min(nodes + SPARES) as usize {
            break;
        }
        if !is_taken[id as usize] {
            is_taken[id as usize] = true;
            ids.push(id);
        }
    }
    ids.push(FIRST_SPARE);
    // New nodes get the identifiers that a larger ring would need last.
    ids[nodes as usize..].reverse();
    small::sort(&mut ids[..nodes as usize]);
    ids
}

/// Translates between identifiers and addresses. A real node stores both in every pointer.
pub(crate) struct Directory {
    pub bits: u32,
    /// The identifier of each node.
    pub ids: Vec<Id>,
    /// The initial ring. A joining node contacts one of these nodes.
    pub founders: Vec<Id>,
    addresses: Map<Id, u32>,
}

impl Directory {
    pub(crate) fn new(config: &Config, nodes: u32) -> Self {
        let ids = assign(config, nodes);
        let mut addresses = Map::new();
        for (address, id) in (0..).zip(&ids) {
            addresses.insert(*id, address);
        }
        Self { bits: bits(config, nodes), founders: ids[..nodes as usize].to_vec(), ids, addresses }
    }

    /// The number of identifiers.
    pub(crate) fn size(&self) -> u32 {
        1 << self.bits
    }

    pub(crate) fn address(&self, id: Id) -> NodeId {
        NodeId(*self.addresses.get(&id).expect("pointers hold only the identifiers of nodes"))
    }

    /// Iterates over all nodes in the order of their identifiers.
    pub(crate) fn in_order(&self) -> impl Iterator<Item = (Id, u32)> {
        self.addresses.iter().map(|(id, address)| (*id, *address))
    }
}
