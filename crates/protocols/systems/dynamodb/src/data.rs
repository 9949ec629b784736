//! Extracts the stored data for the durability and convergence checks.

use netsplit_sim::small;
use netsplit_sim::view::StoredData;

use super::replica::{MemberStatus, Replica};
use super::server::{Member, Server};
use super::table::{Record, Stamp, Table};
use netsplit_parts::paxos::set_of;
use netsplit_parts::paxos::views::slot_value;

struct ClientWrite {
    stamp: Stamp,
    key: u64,
    value: u64,
}

/// The client writes in the logs of a partition's majority. `None` if no majority is up.
fn majority_writes(region: u32, partition: u32, running: &[(usize, &Server)]) -> Option<Vec<ClientWrite>> {
    let replicas: Vec<(usize, &Replica)> = running
        .iter()
        .filter(|(_, server)| server.region == region)
        .filter_map(|(index, server)| Some((*index, server.replica(partition)?)))
        .filter(|(_, replica)| replica.status == MemberStatus::Voting)
        .collect();
    let (_, newest) = replicas.iter().max_by_key(|(_, replica)| replica.core.decided())?;
    let members = newest.core.members();
    let up = set_of(replicas.iter().map(|(index, _)| netsplit_sim::NodeId(*index as u32)));
    if (members & up).count_ones() * 2 <= members.count_ones() {
        return None;
    }
    let slots = 1..=replicas.iter().map(|(_, replica)| replica.last_slot()).max().unwrap_or(0);
    let (mut table, mut writes) = (Table::new(region), Vec::new());
    for slot in slots {
        // In any majority, the value with the highest ballot is the chosen one, if one was chosen.
        let accepted_values = replicas.iter().filter_map(|(_, replica)| slot_value(&replica.core, slot));
        let Some((_, value)) = accepted_values.max_by_key(|(ballot, _)| *ballot) else { continue };
        let Some(record) = Record::decode(&value) else { continue };
        let applied = table.apply(record);
        if let Record::Local(_) = record
            && let Some(change) = applied.change
        {
            let value = change.value.unwrap_or(StoredData::TOMBSTONE);
            writes.push(ClientWrite { stamp: change.stamp, key: change.key, value });
        }
    }
    Some(writes)
}

/// All versions in timestamp order, and the contents of each replica of the table and the index.
pub(super) fn data(nodes: &[(usize, &Member)], up: &[bool]) -> StoredData {
    let running = nodes
        .iter()
        .filter(|(index, _)| up[*index])
        .filter_map(|(index, node)| Some((*index, node.storage()?)));
    let running: Vec<(usize, &Server)> = running.collect();
    let Some(layout) = running.first().map(|(_, server)| &server.layout) else {
        return StoredData::default();
    };
    let (mut writes, mut replicas) = (Vec::new(), Vec::new());
    for region in 0..layout.regions.len() as u32 {
        for partition in 0..layout.config.partitions {
            let Some(partition_writes) = majority_writes(region, partition, &running) else {
                return StoredData::default();
            };
            writes.extend(partition_writes);
        }
        let storage = &layout.regions[region as usize].storage;
        for zone in 0..storage.len().min(3) {
            let in_zone =
                |index: usize| storage.iter().skip(zone).step_by(3).any(|node| node.index() == index);
            let zone_replicas =
                running.iter().filter(|(index, _)| in_zone(*index)).flat_map(|(_, server)| &server.replicas);
            let zone_replicas: Vec<&Replica> =
                zone_replicas.filter(|it| it.status == MemberStatus::Voting).collect();
            let items_where = |is_included: &dyn Fn(&Replica) -> bool| -> Vec<(u64, u64)> {
                let items = zone_replicas
                    .iter()
                    .filter(|it| is_included(it))
                    .flat_map(|replica| replica.table.items.iter());
                let mut items: Vec<(u64, u64)> =
                    items.filter_map(|(key, item)| Some((*key, item.value?))).collect();
                small::sort_by_key(&mut items, |(key, _)| *key);
                items
            };
            let is_index = |replica: &Replica| Some(replica.partition) == layout.index();
            if zone_replicas.iter().filter(|it| !is_index(it)).count() == layout.config.partitions as usize {
                replicas.push(items_where(&|replica| !is_index(replica)));
            }
            if zone_replicas.iter().any(|replica| is_index(replica)) {
                replicas.push(items_where(&is_index));
            }
        }
    }
    small::sort_by_key(&mut writes, |write| write.stamp);
    let writes = writes.into_iter().map(|write| (write.key, write.value)).collect();
    StoredData { replicas, ..StoredData::from_writes(writes) }
}
