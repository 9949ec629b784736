//! A sharded cluster's safety invariants, checked by an observer that sees every node.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::chart::{Chart, OWN, Place};
use super::{Member, Shard, view};
use netsplit_parts::host::AsServer;
use netsplit_parts::names;

/// Checks the invariants after every event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The newest majority-committed routing table.
    chart: Chart,
    /// Each shard member's `turns` counter at the last check.
    turns: Vec<u64>,
    told: [bool; 3],
}

/// Each shard's writable primary with the highest term.
fn primaries<'a, N: AsServer<Member>>(nodes: &'a [N], up: &[bool]) -> Vec<(NodeId, &'a Shard)> {
    let mut found: Vec<(NodeId, &Shard)> = Vec::new();
    let shards =
        nodes.iter().enumerate().filter_map(|(at, node)| Some((NodeId(at as u32), node.server()?.shard()?)));
    for (node, shard) in shards.filter(|(node, _)| up[node.index()]) {
        match found.iter_mut().find(|(_, other)| other.set == shard.set) {
            Some(known) if known.1.server.term < shard.server.term || !known.1.server.writable => {
                *known = (node, shard)
            }
            Some(_) => {}
            None => found.push((node, shard)),
        }
    }
    found.retain(|(_, shard)| shard.server.writable);
    found
}

impl Watch {
    /// `one_owner`: two shards never serve the same key, so a query of all shards sees each document once.
    fn one_owner(&self, primaries: &[(NodeId, &Shard)]) -> Option<(NodeId, NodeId, Place)> {
        self.chart.0.iter().find_map(|chunk| {
            let mut answer = primaries.iter().filter(|(_, shard)| shard.answers(chunk.from));
            Some((answer.next()?.0, answer.next()?.0, chunk.from))
        })
    }

    /// `moved_whole`: when a range moves, the recipient has all of the donor's documents. Returns the
    /// recipient and a key that is missing or differs.
    fn moved_whole(&self, now: &Chart, primaries: &[(NodeId, &Shard)]) -> Option<(NodeId, u64)> {
        let of = |set: u8| primaries.iter().find(|(_, shard)| shard.set == set);
        for chunk in &now.0 {
            let (Some(before), Some((_, end))) = (self.chart.owner(chunk.from), now.at(chunk.from)) else {
                continue;
            };
            let (Some((_, old)), Some((node, new))) = (of(before), of(chunk.shard)) else { continue };
            if before == chunk.shard {
                continue;
            }
            let all = old.server.newest.iter().take_while(|(key, _)| *key < OWN);
            let mut all = all.filter(|(key, _)| (chunk.from..end).contains(&old.plan.place(*key)));
            if let Some((key, _)) = all.find(|(key, value)| new.server.newest.get(*key) != Some(*value)) {
                return Some((*node, key));
            }
        }
        None
    }
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], who: NodeId, up: &[bool]) -> Option<Violation> {
        match nodes.get(who.index())?.server()? {
            Member::Catalogue(catalogue) => {
                if !catalogue.server.writable {
                    return None;
                }
                let chart = view::truth([&**catalogue].into_iter())?;
                if chart.version() <= self.chart.version() {
                    return None;
                }
                let lacks = self.moved_whole(&chart, &primaries(nodes, up));
                self.chart = chart;
                let (node, key) = lacks.filter(|_| !std::mem::replace(&mut self.told[0], true))?;
                let text =
                    Text::new("sharded-breach-moved").with("node", node).with("key", names::format_key(key));
                Some(Violation::new("moved_whole", &[node.index()], text))
            }
            Member::Shard(shard) => {
                self.turns.resize(nodes.len(), 0);
                if let Some((from, _)) =
                    shard.deleted.filter(|(from, _)| self.chart.owner(*from) == Some(shard.set))
                    && !std::mem::replace(&mut self.told[1], true)
                {
                    let text =
                        Text::new("sharded-breach-swept").with("node", who).with("from", u64::from(from));
                    return Some(Violation::new("own_stays", &[who.index()], text));
                }
                if std::mem::replace(&mut self.turns[who.index()], shard.turns) == shard.turns {
                    return None;
                }
                let (one, other, place) = self.one_owner(&primaries(nodes, up))?;
                if std::mem::replace(&mut self.told[2], true) {
                    return None;
                }
                let text = Text::new("sharded-breach-owners").with("node", one).with("other", other);
                let text = text.with("from", u64::from(place));
                Some(Violation::new("one_owner", &[one.index(), other.index()], text))
            }
            Member::Router(_) => None,
        }
    }

    fn heap(&self) -> usize {
        16 * self.chart.0.len() + 8 * self.turns.len()
    }
}
