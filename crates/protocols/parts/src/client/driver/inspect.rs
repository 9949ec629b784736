//! What others see of a client.

use netsplit_sim::NodeId;
use netsplit_sim::digest::Digest;
use netsplit_sim::view::{Body, Detail, Item, NodeView};

use super::super::function_word;
use super::whom::Memory;
use super::{Client, Open};

impl Client {
    /// About how many bytes a copy takes beyond its own size.
    #[must_use]
    pub fn heap(&self) -> usize {
        let own = |own: &Memory| size_of::<Memory>() + own.map.len() * size_of::<(u64, NodeId)>();
        let memory = self.memory.as_deref().map_or(0, own);
        self.open.len() * size_of::<(u64, Open)>() + memory + self.deadlines.heap()
    }

    /// Digest of the state.
    #[must_use]
    pub fn digest(&self) -> u64 {
        let digest = Digest::new()
            .all(self.next)
            .add(self.arrival)
            .add(self.spike)
            .add(u64::from(self.current.0))
            .add(self.session)
            .add(self.budget)
            .add(self.answered)
            .add(self.failed)
            .add(self.unknown);
        let digest = self.open.iter().fold(digest, |digest, (_, open)| {
            digest
                .add(open.operation.number)
                .add(function_word(open.operation.function))
                .add(open.operation.key)
                .add(open.operation.value)
                .add(u64::from(open.attempt) << 32 | u64::from(open.redirects))
                .add(u64::from(open.target.0) << 8 | (open.phase as u64) << 1 | u64::from(open.doubtful))
        });
        let Some(own) = &self.memory else { return digest.end() };
        let map = own.map.iter().flat_map(|(slot, node)| [*slot, u64::from(node.0)]);
        digest.add(own.lock.map_or(0, |lock| lock + 1)).all(map).end()
    }

    /// How it wants to be seen.
    #[must_use]
    pub fn observe(&self, detail: Detail) -> NodeView {
        let mut view = NodeView::new(Body::Client, "role-client");
        if detail >= Detail::Card {
            view.items.push(Item::Fact("client-in-flight", self.open.len().to_string()));
            view.items.push(Item::Fact("client-answered", self.answered.to_string()));
            view.items.push(Item::Fact("client-failed", self.failed.to_string()));
        }
        if detail == Detail::Full {
            view.items.push(Item::Fact("client-unknown", self.unknown.to_string()));
            if self.session > 0 && !self.config.opaque {
                view.items.push(Item::Fact("client-session", self.session.to_string()));
            }
        }
        view
    }
}
