//! A group's members as records of the offsets partition. A new coordinator loads them and carries on without a rebalance
//! (`GroupCoordinator.onGroupLoaded`).

use netsplit_sim::node::{Ctx, NodeId};

use super::broker::Broker;
use super::group::{Group, GroupMember, Stage};
use super::group_ids::GroupId;
use super::leader::OnCommit;
use super::log::Batch;
use super::message::{Kafka, MemberPartitions, PartitionRecords};
use super::{Member, Sharing};

// These keys take the place of a partition number. A snapshot is its generation, each member followed by its partitions, and an
// end record with the group's id. A follower may have fetched only a part of it.
const GENERATION: u64 = u64::MAX;
const MEMBER: u64 = u64::MAX - 1;
const PARTITION: u64 = u64::MAX - 2;
const END: u64 = u64::MAX - 3;

/// Whether a record of the offsets partition describes the group and not an offset.
pub(super) fn describes_group(batch: &Batch) -> bool {
    batch.key >= END
}

/// The generation and the members of a group's last complete snapshot among these records.
fn last_snapshot<'a>(id: GroupId, records: impl Iterator<Item = &'a Batch>) -> (u32, Vec<MemberPartitions>) {
    let (mut complete, mut generation) = ((0, Vec::new()), 0);
    let mut members: Vec<(NodeId, Vec<u32>)> = Vec::new();
    for record in records {
        let value = record.value as u32;
        match (record.key, members.last_mut()) {
            (GENERATION, _) => (generation, members) = (value, Vec::new()),
            (MEMBER, _) => members.push((NodeId(value), Vec::new())),
            (PARTITION, Some((_, partitions))) => partitions.push(value),
            (END, _) if value as GroupId == id => {
                let owned = members.drain(..).map(|(node, partitions)| (node, partitions.into()));
                complete = (generation, owned.collect());
            }
            _ => {}
        }
    }
    complete
}

impl Broker {
    /// Appends a snapshot of the group to the offsets partition.
    pub(super) fn store_group(&mut self, id: GroupId, ctx: &mut Ctx<'_, Member>) {
        let record = |key, value: u32| Batch::internal(key, value.into());
        let mut records = vec![record(GENERATION, self.group(id).generation)];
        for (node, member) in self.group(id).members.iter() {
            records.push(record(MEMBER, node.0));
            records.extend(member.assigned_partitions.iter().map(|partition| record(PARTITION, *partition)));
        }
        records.push(record(END, id as u32));
        let records = PartitionRecords { partition: self.plan.offsets_partition(), batches: records.into() };
        // If the append fails, the process is about to exit, and no assignment may leave it before that.
        self.group_mut(id).stored_until = self.append(&records, false, ctx).unwrap_or(u64::MAX);
    }

    /// Sends a member its partitions once the latest snapshot is committed, so that the next coordinator knows of them.
    pub(super) fn send_assignment(&mut self, (to, assignment): MemberPartitions, ctx: &mut Ctx<'_, Member>) {
        let id = self.plan.group_of(to);
        let (partition, end) = (self.plan.offsets_partition(), self.group(id).stored_until);
        let assignment = Kafka::SyncGroupResponse(self.group(id).generation, assignment);
        self.respond_at((to, 0), partition, end, OnCommit::SendAssignment(assignment), ctx);
    }

    /// Takes over the group from the previous coordinator. Every member's session starts again.
    pub(super) fn load_group(&mut self, id: GroupId, ctx: &mut Ctx<'_, Member>) {
        let Some(replica) = self.replicas.get(&self.plan.offsets_partition()) else { return };
        let (generation, members) = last_snapshot(id, replica.log.iter());
        let mut group = Group::default();
        (group.generation, group.stored_until) = (generation, replica.log.end());
        for (node, assignment) in members {
            group.members.insert(node, GroupMember::assigned(assignment, ctx.elapsed()));
        }
        if !group.members.is_empty() {
            self.watch_sessions(ctx);
            if self.plan.config.sharing != Sharing::ConsumerProtocol {
                group.stage = Stage::Stable;
            }
        }
        *self.group_mut(id) = group;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn incomplete_snapshots_and_those_of_other_groups_are_ignored() {
        let cut_off = [(GENERATION, 4), (MEMBER, 9), (PARTITION, 0)];
        let whole = [(GENERATION, 5), (MEMBER, 6), (PARTITION, 0), (PARTITION, 2), (MEMBER, 7), (END, 0)];
        let other = [(GENERATION, 8), (MEMBER, 10), (END, 1)];
        let entries = cut_off.iter().chain(&whole).chain(&other).chain(&cut_off);
        let records: Vec<Batch> =
            entries.map(|&(key, value)| Batch { key, value, ..Batch::default() }).collect();
        let members = vec![(NodeId(6), [0, 2].into()), (NodeId(7), [].into())];
        assert_eq!(last_snapshot(0, records.iter()), (5, members));
        assert_eq!(last_snapshot(1, records.iter()), (8, vec![(NodeId(10), [].into())]));
    }
}
