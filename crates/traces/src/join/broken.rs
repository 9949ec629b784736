//! Counts the requests in broken traces. Long traces break more often, so omitting them would distort the mix.

use super::graph::{Graph, Identity, NodeId};
use super::tree::Tree;
use crate::span::{Kind, Name};
use std::collections::BTreeMap;

/// A service, its operation and, for a consumer, its queue.
type Entry = (Name, Name, Option<Identity>);

/// The node and the index of one request to each entry point of the complete traces.
pub(super) struct KnownEntries(BTreeMap<Entry, (NodeId, usize)>);

impl KnownEntries {
    pub(crate) fn of(graph: &Graph) -> Self {
        let mut entries = BTreeMap::new();
        for (id, node) in graph.nodes.iter().enumerate() {
            let queue = match node.identity {
                Identity::Consumer(_, queue) => Some(graph.nodes[queue].identity),
                _ => None,
            };
            for (index, request) in node.requests.iter().enumerate() {
                if request.is_from_users || queue.is_some() {
                    entries.insert((node.identity.service(), request.endpoint, queue), (id, index));
                }
            }
        }
        Self(entries)
    }

    /// Counts a root span as traffic. Returns false if no complete trace has its endpoint.
    pub(crate) fn count(&self, tree: &Tree<'_>, root: usize, graph: &mut Graph) -> bool {
        let span = &tree.spans[root];
        let queue = (span.kind == Kind::Consumer).then_some(Identity::Peer(span.peer));
        // The root may be the user's side of a request, or the receipt of a batch of messages.
        let children = tree.children[root].iter().map(|child| &tree.spans[*child]);
        let mut handlers: Vec<_> = children
            .filter(|child| {
                matches!(
                    (span.kind, child.kind),
                    (Kind::Client, Kind::Server) | (Kind::Consumer, Kind::Consumer)
                )
            })
            .collect();
        if handlers.is_empty() {
            handlers.push(span);
        }
        let requests: Option<Vec<_>> =
            handlers.iter().map(|it| self.0.get(&(it.service, it.operation, queue)).copied()).collect();
        for &(node, index) in requests.iter().flatten() {
            graph.nodes[node].requests[index].skipped_requests += 1;
        }
        requests.is_some()
    }
}
