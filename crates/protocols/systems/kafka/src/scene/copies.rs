//! Compares the replicas' logs, to find records that have a single copy or none.

use super::Snapshot;
use crate::{Acks, Log};

/// Returns the offset up to which two logs hold the same records.
pub(super) fn common_prefix(one: &Log, other: &Log) -> u64 {
    let shared_end = |(epoch, _): &(u32, u64)| {
        let (found, end) = other.end_of_epoch(*epoch);
        (found == Some(*epoch)).then(|| end.min(one.end_of_epoch(*epoch).1))
    };
    one.epochs().iter().rev().find_map(shared_end).unwrap_or(0)
}

/// A range of offsets that only one broker has.
#[derive(Clone, Copy)]
pub(super) struct SingleCopy {
    pub broker: u32,
    pub from: u64,
    pub to: u64,
}

impl<'a> Snapshot<'a> {
    /// Returns a partition's logs with their brokers. A broker that has lost its disk may have none.
    pub(super) fn logs(&self, partition: u32) -> impl Iterator<Item = (u32, &'a Log)> {
        let log = move |node: &u32| Some((*node, &self.broker(*node)?.replicas.get(&partition)?.log));
        self.partition(partition).replicas.iter().filter_map(log)
    }

    /// Returns the longest range of offsets that only one broker has.
    pub(super) fn single_copy(&self, partition: u32) -> Option<SingleCopy> {
        let exclusive = |(node, log): (u32, &Log)| {
            let others = self.logs(partition).filter(|(other, _)| *other != node);
            let from = others.map(|(_, other)| common_prefix(log, other)).max().unwrap_or(0);
            SingleCopy { broker: node, from, to: log.end() }
        };
        self.logs(partition).map(exclusive).max_by_key(|range| range.to.saturating_sub(range.from))
    }

    /// Returns the longest range of offsets that a replica has but the authoritative log does not.
    pub(super) fn diverged(&self, partition: u32) -> Option<(u64, u64)> {
        let authority = self.cluster.log(partition)?;
        let ranges = self.logs(partition).map(|(_, log)| (common_prefix(log, authority), log.end()));
        ranges.filter(|(from, to)| from < to).max_by_key(|(from, to)| to - from)
    }

    pub(super) fn acknowledged(&self) -> u64 {
        self.context.total(super::ACKNOWLEDGED_RECORDS)
    }

    /// Returns the number of acknowledged records that no broker has. Until the clients' history confirms a loss, it is
    /// a lower bound.
    pub(super) fn lost(&self) -> u64 {
        let confirmed = self.context.lost_writes;
        let partitions = 0..self.cluster.plan.config.partitions;
        let diverged: u64 = partitions.filter_map(|it| self.diverged(it)).map(|(from, to)| to - from).sum();
        if confirmed == 0 || self.cluster.plan.config.acks == Acks::None {
            self.missing_from_logs().max(confirmed)
        } else if diverged == 0 {
            confirmed
        } else {
            // The history may already count the records that a follower is about to truncate.
            confirmed.saturating_sub(diverged).max(self.missing_from_logs().min(confirmed))
        }
    }

    /// Returns where the lost records of a topic with one partition began: after what survives of the leader epoch that
    /// lacks the most acknowledged records.
    pub(super) fn first_lost_offset(&self) -> Option<u64> {
        let log = self.cluster.log(0)?;
        let missing = |epoch: &u32| {
            let producers = self.cluster.nodes.iter().filter_map(|(_, member)| member.producer());
            let acknowledged: u64 = producers.filter_map(|it| it.acknowledged_by_epoch.get(epoch)).sum();
            let start = epoch.checked_sub(1).map_or(0, |previous| log.end_of_epoch(previous).1);
            acknowledged.saturating_sub(log.end_of_epoch(*epoch).1 - start)
        };
        let epoch = (0..=self.partition(0).leader_epoch).rev().max_by_key(missing)?;
        self.logs(0).map(|(_, log)| log.end_of_epoch(epoch).1).max()
    }

    /// Returns a lower bound on the number of lost records, from the lengths of the logs.
    fn missing_from_logs(&self) -> u64 {
        let partitions = 0..self.cluster.plan.config.partitions;
        let stored = |partition: u32| {
            self.cluster.log(partition).map_or(0, Log::end)
                + self.diverged(partition).map_or(0, |(from, to)| to - from)
        };
        let missing = self.acknowledged().saturating_sub(partitions.clone().map(stored).sum());
        // With acks=0, a record counts as acknowledged while it is still on its way to a leader.
        let has_leader = partitions.clone().any(|partition| self.cluster.has_leader(partition));
        if missing == 0 || (self.cluster.plan.config.acks == Acks::None && has_leader) {
            return 0;
        }
        // Stored records that await their acknowledgment must not hide lost ones.
        let unacknowledged = |(partition, log): (u32, &Log)| -> u64 {
            let producers = self.cluster.nodes.iter().filter_map(|(_, member)| member.producer());
            producers.map(|producer| producer.unacknowledged_in(partition, log)).sum()
        };
        let logs = partitions.filter_map(|partition| Some((partition, self.cluster.log(partition)?)));
        missing + logs.map(unacknowledged).sum::<u64>()
    }
}
