//! Helpers for displaying how a sharded system distributes its keys.
//!
//! A sharded system reports these things in [`Overview::overview`](crate::host::Overview::overview):
//!
//! - **The global shard map.** Use [`ClusterView::ring`] for a hash ring, which `Layout::Ring` draws around
//!   the nodes, or [`Partitioning::ranges`] for ranges or slots in a row. A migrating shard has `moving_from` set on a
//!   ring, and is not `solid` in a row. A server's own, possibly stale, copy of the map belongs in its node
//!   view, as an `Item::Ring` or `Item::Strip`.
//! - **The load.** Add a [`ServerShare`] for each server that owns keys. Count requests from the server's last
//!   start. Frontends derive the recent load from that count and compare it with an even distribution.
//! - **The cost of rebalancing,** in [`KeyMovement`] and [`Partitioning::misrouted`].
//!
//! It also implements [`Overview::locate_key`](crate::host::Overview::locate_key), or `Node::locate_key` if it has no clients.
//! Given the text that the user typed, it explains how the key is hashed, which server owns it and how a
//! request gets there. [`parse_key`] turns that text into the number that servers use. A system that hashes
//! key names hashes the result of [`raw_key`].
//!
//! ```
//! use netsplit_parts::shard_map;
//! use netsplit_sim::view::{ClusterView, ServerShare};
//!
//! // Of eight slots, n1 (node 0) owns five, one of which is still migrating from n2. The last slot is unassigned.
//! let n1 = Some((0, None));
//! let n2 = Some((1, None));
//! let migrating = Some((0, Some(1)));
//! let mut view = ClusterView::default();
//! view.ring = shard_map::arcs(&[n1, n1, n1, n1, migrating, n2, n2, None]);
//! view.partitioning.shares = vec![ServerShare { node: 0, keys: 50, requests: 7 }, ServerShare { node: 1, keys: 20, requests: 9 }];
//!
//! let owners: Vec<(u32, Option<u32>)> = view.ring.iter().map(|arc| (arc.owner, arc.moving_from)).collect();
//! assert_eq!(owners, [(0, None), (0, Some(1)), (1, None)]);
//! assert_eq!((view.ring[1].from, view.ring[1].to), (1 << 31, 5 << 29));
//! ```
//!
//! [`ClusterView::ring`]: netsplit_sim::view::ClusterView::ring
//! [`Partitioning::ranges`]: netsplit_sim::view::Partitioning::ranges
//! [`Partitioning::misrouted`]: netsplit_sim::view::Partitioning::misrouted
//! [`ServerShare`]: netsplit_sim::view::ServerShare
//! [`KeyMovement`]: netsplit_sim::view::KeyMovement
//! [`parse_key`]: crate::names::parse_key
//! [`raw_key`]: crate::names::raw_key

use netsplit_sim::view::RingArc;

/// Returns where `slot` starts on a ring of `slot_count` equal slots, in units of 2^-32 of a full turn.
pub fn slot_start(slot: usize, slot_count: usize) -> u32 {
    (((slot as u64) << 32) / slot_count.max(1) as u64) as u32
}

/// The node that owns a slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SlotOwner {
    pub owner: u32,
    /// The previous owner, while the slot is migrating.
    pub moving_from: Option<u32>,
}

/// Converts a ring of equal slots to arcs, merging identical neighbors. An unassigned slot is `None`.
pub fn arcs(slots: &[Option<SlotOwner>]) -> Vec<RingArc> {
    let mut arcs: Vec<RingArc> = Vec::new();
    let mut previous_slot = None;
    for (index, slot) in slots.iter().copied().enumerate() {
        let end = slot_start(index + 1, slots.len());
        match (slot, arcs.last_mut()) {
            (Some(_), Some(last_arc)) if slot == previous_slot => last_arc.to = end,
            (Some(SlotOwner { owner, moving_from }), _) => {
                arcs.push(RingArc { from: slot_start(index, slots.len()), to: end, owner, moving_from });
            }
            (None, _) => {}
        }
        previous_slot = slot;
    }
    arcs
}
