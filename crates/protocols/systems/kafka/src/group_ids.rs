//! Maps consumers to their groups. Kafka has one group when it runs alone, and one for each consuming service in a design.
//!
//! A consumer's `group.id` never changes, so a broker looks it up by the sender instead of reading it from each request.

use std::ops::Range;

use netsplit_sim::node::NodeId;

use super::{Broker, Group, Plan};

/// The index of a consumer group.
pub(super) type GroupId = usize;

impl Plan {
    pub(super) fn group_ids(&self) -> Range<GroupId> {
        0..self.groups.len()
    }

    /// The group of the consumer with this index, and its index within that group.
    pub(super) fn locate_consumer(&self, mut index: u32) -> (GroupId, u32) {
        let mut id = 0;
        while id + 1 < self.groups.len() && index >= self.groups[id].consumers {
            index -= self.groups[id].consumers;
            id += 1;
        }
        (id, index)
    }

    pub(super) fn group_of(&self, consumer: NodeId) -> GroupId {
        self.locate_consumer(consumer.0.saturating_sub(self.brokers + self.config.controllers)).0
    }

    /// The key under which a group commits its offset for a partition (`OffsetCommitKey`). The first group's keys
    /// are the partition numbers.
    pub(super) fn offset_key(&self, id: GroupId, partition: u32) -> u32 {
        id as u32 * self.config.partitions + partition
    }

    /// The offset keys of all groups.
    pub(super) fn offset_keys(&self) -> Range<u32> {
        0..self.offset_key(self.groups.len(), 0)
    }

    /// The group and the partition of an offset key.
    pub(super) fn split_offset_key(&self, key: u32) -> (GroupId, u32) {
        ((key / self.config.partitions) as GroupId, key % self.config.partitions)
    }

    /// The display name of an offset key: "p0" for the prefix "p", or "billing/p0" if there are several groups.
    pub(super) fn offset_key_name(&self, prefix: &str, key: u32) -> String {
        let (id, partition) = self.split_offset_key(key);
        match self.group_name(id) {
            Some(group) => format!("{group}/{prefix}{partition}"),
            None => format!("{prefix}{partition}"),
        }
    }

    /// A group's name, unless nothing else reads the topic.
    pub(super) fn group_name(&self, id: GroupId) -> Option<&str> {
        self.groups.get(id).filter(|_| self.subscribers().count() > 1).map(|group| &*group.name)
    }

    /// The groups and the stream processor that read the topic. There is always at least one.
    pub(super) fn subscribers(&self) -> impl Iterator<Item = Subscriber> {
        let has_job = self.connectors.sources > 0;
        let groups = if has_job && self.config.consumers == 0 { 0..0 } else { self.group_ids() };
        groups.map(Subscriber::Group).chain(has_job.then_some(Subscriber::Job))
    }
}

/// An application that reads the whole topic at its own pace.
#[derive(Clone, Copy, Debug)]
pub(super) enum Subscriber {
    Group(GroupId),
    /// A stream processor, which joins no group.
    Job,
}

impl Broker {
    pub(super) fn group(&self, id: GroupId) -> &Group {
        if id == 0 { &self.group } else { &self.other_groups[id - 1] }
    }

    pub(super) fn group_mut(&mut self, id: GroupId) -> &mut Group {
        if id == 0 { &mut self.group } else { &mut self.other_groups[id - 1] }
    }
}
