//! A sharded cluster's safety invariants, checked by an observer that sees every node.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::routing_table::{FIRST_METADATA_KEY, KeyPosition, RoutingTable};
use super::{Member, Shard, view};
use netsplit_parts::host::AsServer;
use netsplit_parts::names;

/// Checks the invariants after every event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The newest majority-committed routing table.
    table: RoutingTable,
    /// Each shard member's `ownership_changes` counter at the last check.
    ownership_changes: Vec<u64>,
    reported_moved_whole: bool,
    reported_own_stays: bool,
    reported_one_owner: bool,
}

/// Each shard's writable primary with the highest term.
fn primaries<'a, N: AsServer<Member>>(nodes: &'a [N], up: &[bool]) -> Vec<(NodeId, &'a Shard)> {
    let mut found: Vec<(NodeId, &Shard)> = Vec::new();
    let shards = nodes
        .iter()
        .enumerate()
        .filter_map(|(index, node)| Some((NodeId(index as u32), node.server()?.shard()?)));
    for (node, shard) in shards.filter(|(node, _)| up[node.index()]) {
        match found.iter_mut().find(|(_, other)| other.set == shard.set) {
            Some(entry) if entry.1.server.term < shard.server.term || !entry.1.server.writable => {
                *entry = (node, shard)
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
    fn one_owner(&self, primaries: &[(NodeId, &Shard)]) -> Option<(NodeId, NodeId, KeyPosition)> {
        self.table.0.iter().find_map(|chunk| {
            let mut serving = primaries.iter().filter(|(_, shard)| shard.serves(chunk.from));
            Some((serving.next()?.0, serving.next()?.0, chunk.from))
        })
    }

    /// `moved_whole`: when a range moves, the recipient has all of the donor's documents. Returns the
    /// recipient and a key that is missing or differs.
    fn moved_whole(&self, new_table: &RoutingTable, primaries: &[(NodeId, &Shard)]) -> Option<(NodeId, u64)> {
        let primary_of = |set: u8| primaries.iter().find(|(_, shard)| shard.set == set);
        for chunk in &new_table.0 {
            let (Some(previous_owner), Some((_, end))) =
                (self.table.owner(chunk.from), new_table.chunk_at(chunk.from))
            else {
                continue;
            };
            let (Some((_, donor)), Some((node, recipient))) =
                (primary_of(previous_owner), primary_of(chunk.shard))
            else {
                continue;
            };
            if previous_owner == chunk.shard {
                continue;
            }
            let documents = donor.server.newest.iter().take_while(|(key, _)| *key < FIRST_METADATA_KEY);
            let mut documents =
                documents.filter(|(key, _)| (chunk.from..end).contains(&donor.plan.position_of(*key)));
            if let Some((key, _)) =
                documents.find(|(key, value)| recipient.server.newest.get(*key) != Some(*value))
            {
                return Some((*node, key));
            }
        }
        None
    }
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        match nodes.get(node_id.index())?.server()? {
            Member::ConfigServer(config_server) => {
                if !config_server.server.writable {
                    return None;
                }
                let table = view::committed_table([&**config_server].into_iter())?;
                if table.version() <= self.table.version() {
                    return None;
                }
                let missing_document = self.moved_whole(&table, &primaries(nodes, up));
                self.table = table;
                let (node, key) = missing_document?;
                if self.reported_moved_whole {
                    return None;
                }
                self.reported_moved_whole = true;
                let text =
                    Text::new("sharded-breach-moved").with("node", node).with("key", names::format_key(key));
                Some(Violation::new("moved_whole", &[node.index()], text))
            }
            Member::Shard(shard) => {
                self.ownership_changes.resize(nodes.len(), 0);
                // `own_stays`: a shard never deletes a range that it owns.
                if let Some((from, _)) = shard.deleted_range
                    && self.table.owner(from) == Some(shard.set)
                    && !self.reported_own_stays
                {
                    self.reported_own_stays = true;
                    let text =
                        Text::new("sharded-breach-swept").with("node", node_id).with("from", u64::from(from));
                    return Some(Violation::new("own_stays", &[node_id.index()], text));
                }
                if self.ownership_changes[node_id.index()] == shard.ownership_changes {
                    return None;
                }
                self.ownership_changes[node_id.index()] = shard.ownership_changes;
                let (first_owner, second_owner, position) = self.one_owner(&primaries(nodes, up))?;
                if self.reported_one_owner {
                    return None;
                }
                self.reported_one_owner = true;
                let text =
                    Text::new("sharded-breach-owners").with("node", first_owner).with("other", second_owner);
                let text = text.with("from", u64::from(position));
                Some(Violation::new("one_owner", &[first_owner.index(), second_owner.index()], text))
            }
            Member::Router(_) => None,
        }
    }

    fn heap_bytes(&self) -> usize {
        16 * self.table.0.len() + 8 * self.ownership_changes.len()
    }
}
