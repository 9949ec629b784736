//! Extracts the stored data for the durability and convergence checks.

use netsplit_sim::small;
use netsplit_sim::view::StoredData;

use super::replica::{Replica, Standing};
use super::server::{Member, Server};
use super::table::{Record, Stamp, Table};
use netsplit_parts::paxos::set_of;
use netsplit_parts::paxos::views::slot_value;

/// The client writes in the logs of a partition's majority, as (stamp, key, value). `None` if no majority is
/// up.
fn written(region: u32, group: u32, live: &[(usize, &Server)]) -> Option<Vec<(Stamp, u64, u64)>> {
    let of = |(at, server): &(usize, &'_ Server)| (server.region == region).then_some(*at);
    let replicas: Vec<(usize, &Replica)> = live
        .iter()
        .filter_map(|known| Some((of(known)?, known.1.replica(group)?)))
        .filter(|(_, replica)| replica.standing == Standing::Votes)
        .collect();
    let (_, newest) = replicas.iter().max_by_key(|(_, replica)| replica.core.decided())?;
    let members = newest.core.members();
    let up = set_of(replicas.iter().map(|(at, _)| netsplit_sim::NodeId(*at as u32)));
    if (members & up).count_ones() * 2 <= members.count_ones() {
        return None;
    }
    let last = |replica: &Replica| {
        let accepted = replica.core.accepted.keys().next_back().copied().unwrap_or(0);
        accepted.max(replica.core.decided())
    };
    let slots = 1..=replicas.iter().map(|(_, replica)| last(replica)).max().unwrap_or(0);
    let (mut table, mut all) = (Table::new(region), Vec::new());
    for slot in slots {
        // In any majority, the value with the highest ballot is the chosen one, if one was chosen.
        let known = replicas.iter().filter_map(|(_, replica)| slot_value(&replica.core, slot));
        let Some((_, value)) = known.max_by_key(|(ballot, _)| *ballot) else { continue };
        let Some(record) = Record::of(&value) else { continue };
        let made = table.apply(record).made.filter(|_| matches!(record, Record::Own(_)));
        all.extend(made.and_then(|made| Some((made.stamp, made.key, made.value?))));
    }
    Some(all)
}

/// All versions in timestamp order, and the contents of each replica of the table and the index.
pub(super) fn data(nodes: &[(usize, &Member)], up: &[bool]) -> StoredData {
    let live = nodes.iter().filter(|(at, _)| up[*at]).filter_map(|(at, node)| Some((*at, node.storage()?)));
    let live: Vec<(usize, &Server)> = live.collect();
    let Some(plan) = live.first().map(|(_, server)| &server.plan) else { return StoredData::default() };
    let (mut writes, mut replicas) = (Vec::new(), Vec::new());
    for region in 0..plan.regions.len() as u32 {
        for group in 0..plan.config.partitions {
            let Some(own) = written(region, group, &live) else { return StoredData::default() };
            writes.extend(own);
        }
        let storage = &plan.regions[region as usize].storage;
        for zone in 0..storage.len().min(3) {
            let in_zone = |at: usize| storage.iter().skip(zone).step_by(3).any(|node| node.index() == at);
            let here = live.iter().filter(|(at, _)| in_zone(*at)).flat_map(|(_, server)| &server.replicas);
            let here: Vec<&Replica> = here.filter(|it| it.standing == Standing::Votes).collect();
            let holds = |of: &dyn Fn(&Replica) -> bool| -> Vec<(u64, u64)> {
                let items = here.iter().filter(|it| of(it)).flat_map(|replica| replica.table.items.iter());
                let mut items: Vec<(u64, u64)> =
                    items.filter_map(|(key, item)| Some((*key, item.value?))).collect();
                small::sort_by_key(&mut items, |(key, _)| *key);
                items
            };
            let is_index = |replica: &Replica| Some(replica.group) == plan.index();
            if here.iter().filter(|it| !is_index(it)).count() == plan.config.partitions as usize {
                replicas.push(holds(&|replica| !is_index(replica)));
            }
            if here.iter().any(|replica| is_index(replica)) {
                replicas.push(holds(&is_index));
            }
        }
    }
    small::sort_by_key(&mut writes, |(stamp, ..)| *stamp);
    let writes = writes.into_iter().map(|(_, key, value)| (key, value)).collect();
    StoredData { replicas, ..StoredData::from_writes(writes) }
}
