//! The shards' combined data, for the checkers: each key's values in one order across migrations, and the
//! contents of each replica.

use netsplit_sim::history::Function;
use netsplit_sim::small::Map;
use netsplit_sim::view::StoredData;

use super::super::oplog::Op;
use super::super::server::Server;
use super::routing_table::{FIRST_METADATA_KEY, RoutingTable};
use super::{Member, Plan, Shard, view};

/// An oplog entry for one key on one shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Entry {
    Written(u64),
    /// A value that a migration copied from another shard.
    Copied(u64),
}

/// One key's oplog entries on each shard, and how many of them have been ordered.
#[derive(Clone, Debug)]
struct Logs {
    entries: Vec<Vec<Entry>>,
    ordered_counts: Vec<usize>,
}

impl Logs {
    fn new(shards: usize) -> Self {
        Self { entries: vec![Vec::new(); shards], ordered_counts: vec![0; shards] }
    }

    /// Appends a shard's writes up to `until` to the order. A copied value first pulls in the donor's writes
    /// up to that value.
    fn order(&mut self, shard: usize, until: usize, values: &mut Vec<u64>) {
        while self.ordered_counts[shard] < until {
            let entry = self.entries[shard][self.ordered_counts[shard]];
            self.ordered_counts[shard] += 1;
            match entry {
                Entry::Written(value) => values.push(value),
                Entry::Copied(value) => {
                    let mut others = (0..self.entries.len()).filter(|other| *other != shard);
                    let source = others.find_map(|other| {
                        let rest = &self.entries[other][self.ordered_counts[other]..];
                        let at = rest.iter().position(|entry| *entry == Entry::Written(value))?;
                        Some((other, self.ordered_counts[other] + at + 1))
                    });
                    if let Some((other, until)) = source {
                        self.order(other, until, values);
                    }
                }
            }
        }
    }

    /// All values, oldest first. The current owner has the latest ones.
    fn values(mut self, owner: usize) -> Vec<u64> {
        let (mut before, mut latest) = (Vec::new(), Vec::new());
        self.order(owner, self.entries[owner].len(), &mut latest);
        for shard in 0..self.entries.len() {
            self.order(shard, self.entries[shard].len(), &mut before);
        }
        before.extend(latest);
        before
    }
}

/// The shard's most advanced running member, or `None` if no majority is running or that member's oplog has
/// been truncated. It is also `None` while a member that is down could return with newer writes and win the election.
fn authoritative_member<'a>(
    plan: &Plan,
    set: usize,
    nodes: &[(usize, &'a Member)],
    up: &[bool],
) -> Option<&'a Server> {
    let live = || {
        let members = plan.sets[set].iter().filter(|node| up[node.index()]);
        members.filter_map(|node| nodes.get(node.index())?.1.shard()).map(|shard| &shard.server)
    };
    let newest = live().max_by_key(|server| server.oplog.last())?;
    let is_settled = live().any(|server| server.writable) || live().count() == plan.sets[set].len();
    (is_settled && live().count() > plan.sets[set].len() / 2 && newest.oplog.base().at == 0).then_some(newest)
}

/// Each key's values, oldest first. `None` if a shard has no majority, or if a client deleted a key, which a
/// value cannot express.
fn versions(
    plan: &Plan,
    table: &RoutingTable,
    nodes: &[(usize, &Member)],
    up: &[bool],
) -> Option<Vec<(u64, Vec<u64>)>> {
    let shards = plan.shards();
    let members: Option<Vec<&Server>> =
        (0..shards).map(|set| authoritative_member(plan, set, nodes, up)).collect();
    let mut keys: Map<u64, Logs> = Map::new();
    for (set, server) in members.as_ref()?.iter().enumerate() {
        for (_, entry) in server.oplog.iter() {
            let Op::Write(writer, operation) = entry.op else { continue };
            let is_copied = plan.set_of(writer).is_some();
            let entry = match operation.function {
                _ if operation.key >= FIRST_METADATA_KEY => continue,
                // The shard deleted an orphaned document.
                Function::Delete if is_copied => continue,
                Function::Delete => return None,
                _ if is_copied => Entry::Copied(operation.value),
                _ => Entry::Written(operation.value),
            };
            keys.get_or_insert_with(operation.key, || Logs::new(shards)).entries[set].push(entry);
        }
    }
    let mut writes = Vec::new();
    for (key, logs) in keys {
        let owner = usize::from(table.owner(plan.position_of(key))?);
        // Skip keys that the current owner does not have.
        if members.as_ref()?[owner].newest.get(key).is_some() {
            writes.extend(logs.values(owner).into_iter().map(|value| (key, value)));
        }
    }
    StoredData::from_writes(writes).versions
}

/// Full replicas of the collection. Each one combines the owned documents of one member from every shard.
fn replicas(plan: &Plan, table: &RoutingTable, nodes: &[(usize, &Member)]) -> Vec<Vec<(u64, u64)>> {
    let shards = &plan.sets[..plan.shards()];
    let owned_documents = |shard: &Shard| -> Vec<(u64, u64)> {
        let documents = shard.server.newest.iter().take_while(|(key, _)| *key < FIRST_METADATA_KEY);
        documents.filter(|(key, _)| table.owner(plan.position_of(*key)) == Some(shard.set)).collect()
    };
    let replica = |index: usize| {
        let members = shards.iter().filter_map(|set| nodes.get(set[index % set.len()].index())?.1.shard());
        members.flat_map(owned_documents).collect()
    };
    (0..shards.iter().map(Vec::len).max().unwrap_or(0)).map(replica).collect()
}

/// The stored data, according to the config servers' routing table.
pub(super) fn data(nodes: &[(usize, &Member)], up: &[bool]) -> StoredData {
    let config_servers =
        || nodes.iter().filter(|(at, _)| up[*at]).filter_map(|(_, node)| node.config_server());
    let Some(config_server) = config_servers().find(|config_server| config_server.server.writable) else {
        return StoredData::default();
    };
    let Some(table) = view::committed_table(config_servers()) else { return StoredData::default() };
    let plan = &config_server.plan;
    StoredData { versions: versions(plan, &table, nodes, up), replicas: replicas(plan, &table, nodes) }
}

#[cfg(test)]
mod tests {
    use super::Entry::{Copied, Written};
    use super::*;

    #[test]
    fn a_key_that_moves_there_and_back_has_one_order() {
        let first_shard = vec![Written(1), Written(2), Written(3), Copied(5), Written(6)];
        let other = vec![Copied(2), Copied(3), Written(4), Written(5)];
        let logs = Logs { entries: vec![first_shard.clone(), other.clone()], ordered_counts: vec![0; 2] };
        assert_eq!(logs.values(0), [1, 2, 3, 4, 5, 6]);
        // The key is migrating back, so the copy does not count yet.
        let logs = Logs { entries: vec![first_shard[..4].to_vec(), other], ordered_counts: vec![0; 2] };
        assert_eq!(logs.values(1), [1, 2, 3, 4, 5]);
    }
}
