//! Invariants that compare each result with a search of the whole index.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::index::Hit;
use super::root::{Ended, Root};
use super::{Member, view};
use netsplit_parts::host::AsServer;
use netsplit_parts::names;

/// Checks results against the expected hits.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The cached top hits across all shards, by query.
    best: Map<u64, Vec<Hit>>,
}

impl Watch {
    fn look(&mut self, root: &Root, ended: &Ended) -> Option<Violation> {
        let all = self.best.get_or_insert_with(ended.query, || root.plan.best(ended.query, |_| true));
        let text = |id| Text::new(id).with("query", names::format_key(ended.query));
        let right = match ended.missing.is_empty() {
            true => ended.hits == *all,
            false => ended.hits == root.plan.best(ended.query, |shard| !ended.missing.contains(&shard)),
        };
        if !right {
            return Some(Violation::new("best_hits", &[0], text("search-breach-odd")));
        }
        let lacks = all.iter().filter(|hit| !ended.hits.contains(hit)).count() as u64;
        let text =
            || text("search-breach-lacks").with("count", lacks).with("shards", view::names(&ended.missing));
        (lacks > 0).then(|| Violation::new("all_hits", &[0], text()))
    }
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    fn heap(&self) -> usize {
        self.best.values().map(|hits| size_of::<(u64, Vec<Hit>)>() + hits.len() * size_of::<Hit>()).sum()
    }

    /// - `best_hits`: a result has the top hits of the shards that it reports as successful.
    /// - `all_hits`: a result has all the top hits of the whole index.
    fn after(&mut self, nodes: &[N], who: NodeId, _: &[bool]) -> Option<Violation> {
        let root = nodes.get(who.index())?.server()?.root()?;
        root.ended.iter().find_map(|ended| self.look(root, ended))
    }
}
