//! A client's size estimate, digest and view.

use netsplit_sim::NodeId;
use netsplit_sim::digest::Digest;
use netsplit_sim::view::{Body, Detail, Item, NodeView};

use super::{Client, OptionalState, Pending};
use crate::client::function_code;

impl Client {
    /// Estimates the heap bytes that a clone allocates.
    pub fn heap_bytes(&self) -> usize {
        let state_size = |state: &OptionalState| {
            size_of::<OptionalState>()
                + state.slot_owners.len() * size_of::<(u64, NodeId)>()
                + size_of_val(&state.slot_map.ranges[..])
        };
        let optional_bytes = self.optional_state.as_deref().map_or(0, state_size);
        self.pending.len() * size_of::<(u64, Pending)>() + optional_bytes + self.deadlines.heap_bytes()
    }

    pub fn digest(&self) -> u64 {
        let digest = Digest::new()
            .all(self.issued)
            .add(self.next_arrival)
            .add(self.next_spike_arrival)
            .add(u64::from(self.server.0))
            .add(self.session)
            .add(self.retry_budget)
            .add(self.ok_count)
            .add(self.failed_count)
            .add(self.unknown_count);
        // Small fields are packed into two `u64` values. Golden hashes depend on this layout:
        //
        //     | attempt: 32 bits | redirects: 32 bits |
        //     | target: 56 bits | phase: 7 bits | maybe_executed: 1 bit |
        let digest = self.pending.iter().fold(digest, |digest, (_, pending)| {
            digest
                .add(pending.operation.number)
                .add(function_code(pending.operation.function))
                .add(pending.operation.key)
                .add(pending.operation.value)
                .add(u64::from(pending.attempt) << 32 | u64::from(pending.redirects))
                .add(
                    u64::from(pending.target.0) << 8
                        | (pending.phase as u64) << 1
                        | u64::from(pending.maybe_executed),
                )
        });
        let Some(state) = &self.optional_state else { return digest.end() };
        let digest = if self.config.fetches_slot_map { state.slot_map.add_to(digest) } else { digest };
        let slot_owners = state.slot_owners.iter().flat_map(|(slot, node)| [*slot, u64::from(node.0)]);
        digest.add(state.lock.map_or(0, |lock| lock + 1)).all(slot_owners).end()
    }

    /// Describes the client for display.
    pub fn observe(&self, detail: Detail) -> NodeView {
        let mut view = NodeView::new(Body::Client, "role-client");
        if detail >= Detail::Card {
            // A fact is a Fluent id for its label, and a value.
            view.items.push(Item::fact("client-in-flight", self.pending.len().to_string()));
            view.items.push(Item::fact("client-answered", self.ok_count.to_string()));
            view.items.push(Item::fact("client-failed", self.failed_count.to_string()));
        }
        if detail == Detail::Full {
            view.items.push(Item::fact("client-unknown", self.unknown_count.to_string()));
            if self.session > 0 && !self.config.has_opaque_session {
                view.items.push(Item::fact("client-session", self.session.to_string()));
            }
        }
        view
    }
}
