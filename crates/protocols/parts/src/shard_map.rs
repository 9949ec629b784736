//! How a system shows that its keys are split over servers: what its part of the view has to say, and what helps to say it.
//!
//! - **The map**, as nobody alone knows it: [`ClusterView::ring`] for a circle of hashes (with `Layout::Ring` it lies around the
//!   nodes on the stage), or [`Split::map`] for ranges and slots in a row. What is on its way to somebody else has `moving_from`, or
//!   is not `solid`. Where a server has a map of its own, which may be old, that is an `Item::Ring` or `Item::Strip` of its view.
//! - **Who has how much**: a [`Share`] for each server with keys of its own. Requests are counted from the start of its life; faces
//!   make the load of the last seconds of them, and put the ideal beside it.
//! - **What a change costs**: [`Moved`] and [`Split::misrouted`].
//! - **Where a key is**: `Overview::find` (or `Node::find`, without clients) gets what somebody typed and answers what is computed
//!   of it, who has it, and how a request gets there. [`words::keyed`] is the number by which the servers know that key, and
//!   [`words::key`] its name, which is what a system hashes that hashes names.
//!
//! All of it goes into `Overview::overview`:
//!
//! ```
//! use netsplit_parts::split;
//! use netsplit_sim::view::{ClusterView, Share};
//!
//! // Of eight slots n1 (node 0) has five, one of them on its way from n2, n2 has two, and nobody has the last.
//! let (own, taken, other) = (Some((0, None)), Some((0, Some(1))), Some((1, None)));
//! let mut view = ClusterView::default();
//! view.ring = split::arcs(&[own, own, own, own, taken, other, other, None]);
//! view.split.shares = vec![Share { node: 0, keys: 50, requests: 7 }, Share { node: 1, keys: 20, requests: 9 }];
//! let owners: Vec<(u32, Option<u32>)> = view.ring.iter().map(|arc| (arc.owner, arc.moving_from)).collect();
//! assert_eq!(owners, [(0, None), (0, Some(1)), (1, None)]);
//! assert_eq!((view.ring[1].from, view.ring[1].to), (1 << 31, 5 << 29));
//! ```
//!
//! [`ClusterView::ring`]: netsplit_sim::view::ClusterView::ring
//! [`Split::map`]: netsplit_sim::view::Split::map
//! [`Split::misrouted`]: netsplit_sim::view::Split::misrouted
//! [`Share`]: netsplit_sim::view::Share
//! [`Moved`]: netsplit_sim::view::Moved
//! [`words::keyed`]: crate::words::keyed
//! [`words::key`]: crate::words::key

use netsplit_sim::view::Arc;

/// Where the slot of this number begins on a circle of so many, as a fraction of it times 2^32.
#[must_use]
pub fn place(slot: usize, slots: usize) -> u32 {
    (((slot as u64) << 32) / slots.max(1) as u64) as u32
}

/// Arcs of a circle that is cut into equal slots. Of each slot it takes the owner and, while it moves, who had it before;
/// nothing where it has no owner. Neighbours with the same owner are one arc.
#[must_use]
pub fn arcs(slots: &[Option<(u32, Option<u32>)>]) -> Vec<Arc> {
    let count = slots.len();
    let mut arcs: Vec<Arc> = Vec::new();
    let mut before = None;
    for (at, slot) in slots.iter().copied().enumerate() {
        let end = place(at + 1, count);
        match (slot, arcs.last_mut()) {
            (Some(_), Some(last)) if slot == before => last.to = end,
            (Some((owner, moving_from)), _) => {
                arcs.push(Arc { from: place(at, count), to: end, owner, moving_from });
            }
            (None, _) => {}
        }
        before = slot;
    }
    arcs
}
