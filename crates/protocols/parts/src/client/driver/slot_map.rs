//! Keeps a client's copy of the whole slot map up to date, if the system's servers hand one out.
//!
//! The client asks for the map when it starts, after a permanent redirect, and after a server has failed a request.
//! This follows Jedis's `ClusterCommandExecutor`, which renews its slot cache after MOVED and after connection
//! failures, and redis-py, which also does so after CLUSTERDOWN. Operations do not wait for the answer.

use netsplit_sim::NodeId;
use netsplit_sim::digest::Digest;
use netsplit_sim::time::{Nanos, SECOND};

use super::{Client, ClientCtx};
use crate::client::SlotRange;

/// How long an unanswered request for the map holds back the next one.
const REFRESH_TIMEOUT: Nanos = 2 * SECOND;

/// The slot map that a server last sent, and the progress of the next request for it.
#[derive(Clone, Debug, Default)]
pub(super) struct SlotMap {
    pub ranges: Vec<SlotRange>,
    /// The server that was asked last.
    source: NodeId,
    /// Whether the host has yet to send the request to `source`.
    is_unsent: bool,
    /// The elapsed time until which the client waits for `source` to answer, or 0.
    deadline: Nanos,
}

impl SlotMap {
    pub(crate) fn owner(&self, slot: u64) -> Option<NodeId> {
        self.ranges.iter().find(|range| (range.first..=range.last).contains(&slot)).map(|range| range.owner)
    }

    /// Stops waiting for an answer from a server whose connection was reset.
    pub(crate) fn connection_lost(&mut self, peer: NodeId) {
        if peer == self.source {
            self.deadline = 0;
        }
    }

    pub(crate) fn add_to(&self, digest: Digest) -> Digest {
        let ranges = self.ranges.iter().flat_map(|range| [range.first, range.last, range.owner.0.into()]);
        digest.add(self.source.0.into()).add(self.deadline).all(ranges)
    }
}

impl Client {
    /// Asks `source` for the slot map, unless the system has none or an answer is still expected.
    pub(super) fn refresh_slot_map(&mut self, source: NodeId, ctx: &ClientCtx<'_>) {
        if !self.config.fetches_slot_map {
            return;
        }
        let map = &mut self.optional_state.get_or_insert_default().slot_map;
        if ctx.elapsed() >= map.deadline {
            (map.source, map.is_unsent, map.deadline) = (source, true, ctx.elapsed() + REFRESH_TIMEOUT);
        }
    }

    /// Asks a server other than `failed` for the slot map. The servers take turns, because any of them may be
    /// unreachable or out of date.
    pub(super) fn refresh_slot_map_avoiding(&mut self, failed: NodeId, ctx: &ClientCtx<'_>) {
        let previous = self.optional_state.as_ref().map_or(failed, |state| state.slot_map.source);
        let next = self.config.next_target(previous);
        self.refresh_slot_map(if next == failed { self.config.next_target(next) } else { next }, ctx);
    }

    /// Returns the server that the host must ask for the slot map, once for each request.
    pub(crate) fn take_slot_map_request(&mut self) -> Option<NodeId> {
        let map = &mut self.optional_state.as_mut()?.slot_map;
        if !map.is_unsent {
            return None;
        }
        map.is_unsent = false;
        Some(map.source)
    }

    /// Replaces all that the client knows about the owners of slots.
    pub(crate) fn set_slot_map(&mut self, ranges: Vec<SlotRange>) {
        let state = self.optional_state.get_or_insert_default();
        state.slot_owners.clear();
        (state.slot_map.ranges, state.slot_map.deadline) = (ranges, 0);
    }
}
