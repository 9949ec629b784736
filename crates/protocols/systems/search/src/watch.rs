//! Invariants that compare each result with a search of the whole index.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::index::Hit;
use super::root::{Root, SearchResult};
use super::{Member, view};
use netsplit_parts::host::AsServer;
use netsplit_parts::names;

/// Checks results against the expected hits.
#[derive(Clone, Debug, Default)]
pub(crate) struct Watch {
    /// The cached top hits across all shards, by query.
    best: Map<u64, Vec<Hit>>,
    /// The violations of the latest event, last one first.
    unreported: Vec<Violation>,
}

impl Watch {
    fn check(&mut self, root: &Root, result: &SearchResult) {
        let expected = self.best.get_or_insert_with(result.query, || root.plan.best(result.query, |_| true));
        let text = |id| Text::new(id).with("query", names::format_key(result.query));
        let is_correct = if result.missing.is_empty() {
            result.hits == *expected
        } else {
            result.hits == root.plan.best(result.query, |shard| !result.missing.contains(&shard))
        };
        if !is_correct {
            self.unreported.insert(0, Violation::new("best_hits", &[0], text("search-breach-odd")));
        }
        let missing_hits = expected.iter().filter(|hit| !result.hits.contains(hit)).count() as u64;
        if missing_hits > 0 {
            let text = text(if is_correct { "search-breach-lacks" } else { "search-breach-omits" })
                .with("count", missing_hits)
                .with("shards", view::names(&result.missing));
            self.unreported.insert(0, Violation::new("all_hits", &[0], text));
        }
    }
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    fn heap_bytes(&self) -> usize {
        self.best.values().map(|hits| size_of::<(u64, Vec<Hit>)>() + hits.len() * size_of::<Hit>()).sum()
    }

    /// - `best_hits`: a result has the top hits of the shards that it reports as successful.
    /// - `all_hits`: a result has all the top hits of the whole index.
    fn after(&mut self, nodes: &[N], node_id: NodeId, _: &[bool]) -> Option<Violation> {
        let root = nodes.get(node_id.index())?.server()?.root()?;
        root.results.iter().for_each(|result| self.check(root, result));
        self.unreported.pop()
    }

    fn next_violation(&mut self) -> Option<Violation> {
        self.unreported.pop()
    }
}
