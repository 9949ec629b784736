//! Kafka's invariants, checked by an observer that sees every node.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::group_member::MembershipState;
use super::{Batch, Broker, Image, Log, Member, Partition, Plan, Reader, Replica, coordinator};
use netsplit_parts::host::AsServer;

/// Checks the invariants after every event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The leader of each partition and leader epoch.
    leaders: Map<(u32, u32), u32>,
    /// By partition: the furthest offset that consumers have fetched, and the leader epoch of the last
    /// record.
    furthest_reads: Map<u32, (u64, u32)>,
    /// By partition: the offset up to which `once` has checked, and the last record's leader epoch.
    checked_until: Map<u32, (u64, u32)>,
    /// By partition and producer id: the expected producer epoch and sequence number.
    expected_sequences: Map<(u32, u64), (u32, u32)>,
    /// By result partition: how far `exactly_once` has checked.
    checked_results: Map<u32, CheckedResults>,
    /// Whether each [`Check`] has reported a violation.
    reported: [bool; 9],
    /// The violations of the latest event that have not been returned yet.
    pending: VecDeque<Violation>,
}

/// The part of a result partition that `exactly_once` has checked.
#[derive(Clone, Copy, Debug, Default)]
struct CheckedResults {
    end: u64,
    /// The leader epoch of the last checked record.
    last_epoch: u32,
    /// The input offset whose result is expected next.
    next_input: Option<u64>,
}

/// The invariants, as indexes into `Watch::reported`.
#[derive(Clone, Copy)]
enum Check {
    OneLeader,
    InSync,
    ReadsStay,
    Once,
    OffsetsRise,
    OneReader,
    ExactlyOnce,
    ReadCommitted,
    AllAtOnce,
}

/// The newest metadata that any node has.
pub(super) fn newest_image<'a>(members: impl Iterator<Item = &'a Member>) -> Option<&'a Image> {
    let image = |member: &'a Member| match member {
        Member::Broker(broker) => Some(&broker.image),
        Member::Controller(controller) => Some(&controller.image),
        Member::Consumer(_) | Member::Producer(_) | Member::Reader(_) => None,
    };
    members.filter_map(image).max_by_key(|image| image.next)
}

impl Broker {
    /// Whether this process has caught up and is the one registered in `image`.
    pub(super) fn is_registered_in(&self, image: &Image) -> bool {
        self.has_caught_up && self.registration == Some(image.brokers[self.id as usize].epoch)
    }
}

fn logs_match(log: &Log, other: &Log, until: u64) -> bool {
    let last = until.checked_sub(1);
    log.end() >= until && last.is_none_or(|last| log.epoch_at(last) == other.epoch_at(last))
}

/// A partition's leader according to the newest metadata, with its replica.
struct PartitionLeader<'a> {
    partition: u32,
    metadata: &'a Arc<Partition>,
    node: u32,
    replica: &'a Replica,
}

impl Watch {
    /// `in_sync`: every member of the recorded ISR has all records below the leader's high watermark.
    fn in_sync<'a>(
        leader: &PartitionLeader<'_>,
        image: &Image,
        up: &[bool],
        broker: impl Fn(u32) -> Option<&'a Broker>,
    ) -> Option<Violation> {
        let high = leader.replica.log.high;
        let lacks_records = |node: &&u32| {
            let member =
                broker(**node).filter(|member| up[**node as usize] && member.is_registered_in(image));
            member.is_some_and(|member| {
                member
                    .replicas
                    .get(&leader.partition)
                    .is_none_or(|replica| !logs_match(&replica.log, &leader.replica.log, high))
            })
        };
        let lagging_node = *leader.metadata.isr.iter().find(lacks_records)?;
        let text = Text::new("breach-kafka-in-sync").with("node", NodeId(lagging_node)).with("high", high);
        let text = text.with("partition", format!("p{}", leader.partition));
        Some(Violation::new("in_sync", &[leader.node as usize, lagging_node as usize], text))
    }

    /// `reads_stay`: a new leader has every record that consumers have read.
    fn reads_stay(&mut self, leader: &PartitionLeader<'_>) -> Option<Violation> {
        let (until, epoch) = *self.furthest_reads.get(&leader.partition)?;
        let log = &leader.replica.log;
        if until == 0 || log.epoch_at(until - 1) == Some(epoch) {
            return None;
        }
        self.furthest_reads.remove(&leader.partition);
        let text = Text::new("breach-kafka-read").with("node", NodeId(leader.node)).with("until", until);
        let text = text.with("partition", format!("p{}", leader.partition)).with("end", log.end());
        Some(Violation::new("reads_stay", &[leader.node as usize], text))
    }

    /// `once`: a producer's committed records appear once each, in sequence order.
    fn once(&mut self, leader: &PartitionLeader<'_>) -> Option<Violation> {
        let log = &leader.replica.log;
        let (mut from, epoch) = self.checked_until.get(&leader.partition).copied().unwrap_or_default();
        if from > 0 && log.epoch_at(from - 1) != Some(epoch) {
            // The log has lost records that were already checked, so start over.
            self.expected_sequences.retain(|(partition, _), _| *partition != leader.partition);
            from = 0;
        }
        if log.high <= from {
            return None;
        }
        let mut first_mismatch = None;
        let is_producer_data = |batch: &&Batch| batch.producer > 0 && batch.marker().is_none();
        for batch in log.read(from, log.high, usize::MAX).filter(is_producer_data) {
            let expected =
                self.expected_sequences.get_or_insert_with((leader.partition, batch.producer), || (0, 0));
            if (batch.producer_epoch, batch.sequence) < *expected {
                first_mismatch.get_or_insert(batch.base);
            }
            *expected = (*expected).max((batch.producer_epoch, batch.sequence + batch.count));
        }
        self.checked_until.insert(leader.partition, (log.high, log.epoch_at(log.high - 1).unwrap_or(0)));
        let text = Text::new("breach-kafka-once").with("offset", first_mismatch?);
        let text = text.with("partition", format!("p{}", leader.partition));
        Some(Violation::new("once", &[leader.node as usize], text))
    }

    /// `exactly_once`: each input record has exactly one committed result per group, in input order.
    fn exactly_once(&mut self, leader: &PartitionLeader<'_>, plan: &Plan, source: u32) -> Option<Violation> {
        let log = &leader.replica.log;
        let stable = leader.replica.log.last_stable_offset();
        let CheckedResults { end: mut from, last_epoch: epoch, mut next_input } =
            self.checked_results.get(&leader.partition).copied().unwrap_or_default();
        if from > 0 && log.epoch_at(from - 1) != Some(epoch) {
            // The log has lost results that were already checked, so start over.
            from = 0;
            next_input = None;
        }
        if stable <= from {
            return None;
        }
        let mut first_mismatch = None;
        let is_committed_result =
            |batch: &&Batch| batch.marker().is_none() && log.transactions.is_committed(batch) == Some(true);
        for batch in log.read(from, stable, usize::MAX).filter(is_committed_result) {
            let next_input = next_input.get_or_insert(batch.value);
            if batch.value != *next_input {
                first_mismatch.get_or_insert((batch.value < *next_input, batch.value.min(*next_input)));
            }
            *next_input = (*next_input).max(batch.value + u64::from(batch.count));
        }
        let last_epoch = log.epoch_at(stable - 1).unwrap_or(0);
        self.checked_results.insert(leader.partition, CheckedResults { end: stable, last_epoch, next_input });
        let (is_duplicate, offset) = first_mismatch?;
        let text =
            Text::new(if is_duplicate { "breach-kafka-two-results" } else { "breach-kafka-no-result" });
        let text = text.with("offset", offset).with("partition", plan.offset_key_name("p", source));
        Some(Violation::new("exactly_once", &[leader.node as usize], text))
    }

    /// `read_committed`: no reader gets a result before its transaction commits. `all_at_once`: once a reader
    /// gets one result, all other results of that transaction are readable too.
    fn check_reader<'a>(
        node_id: NodeId,
        reader: &Reader,
        log: impl Fn(u32) -> Option<&'a Log>,
    ) -> [Option<Violation>; 2] {
        let mut uncommitted_read = None;
        let mut partial_read = None;
        for (partition, batch) in reader.latest.iter().filter(|(_, batch)| batch.transactional()) {
            let Some(partition_log) = log(*partition) else { continue };
            let text = |id| {
                let writer = coordinator::node_of(batch.producer);
                Text::new(id).with("node", node_id).with("offset", batch.base).with("writer", writer)
            };
            if partition_log.transactions.is_committed(batch) != Some(true) {
                uncommitted_read.get_or_insert_with(|| text("breach-kafka-uncommitted"));
                continue;
            }
            let withheld =
                |log: &Log| log.transactions.withholds(batch.producer, batch.producer_epoch, log.high);
            if reader.partitions().filter_map(&log).any(withheld) {
                partial_read.get_or_insert_with(|| text("breach-kafka-part"));
            }
        }
        let to_violation =
            |id, text: Option<Text>| text.map(|text| Violation::new(id, &[node_id.index()], text));
        [to_violation("read_committed", uncommitted_read), to_violation("all_at_once", partial_read)]
    }

    /// `one_leader`: an epoch has one leader.
    fn one_leader(&mut self, node: u32, partition: u32, epoch: u32) -> Option<Violation> {
        let first = *self.leaders.get_or_insert_with((partition, epoch), || node);
        (first != node).then(|| {
            let text =
                Text::new("breach-kafka-leaders").with("node", NodeId(node)).with("other", NodeId(first));
            let text = text.with("partition", format!("p{partition}")).with("epoch", epoch);
            Violation::new("one_leader", &[node as usize, first as usize], text)
        })
    }

    /// `offsets_rise`: a group's committed offsets never move backward.
    fn offsets_rise(broker: &Broker) -> Option<Violation> {
        let (key, from, to) = broker.rewound_offset?;
        let text = Text::new("breach-kafka-back").with("partition", broker.plan.offset_key_name("p", key));
        Some(Violation::new("offsets_rise", &[broker.id as usize], text.with("from", from).with("to", to)))
    }

    /// `one_reader`: in a group's generation, each partition is read by one member.
    fn one_reader<N: AsServer<Member>>(nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let consumer = nodes[node_id.index()].server()?.consumer()?;
        let membership =
            consumer.membership.as_ref().filter(|membership| membership.state == MembershipState::Stable)?;
        let other = nodes.iter().enumerate().position(|(index, node)| {
            let other =
                node.server().and_then(Member::consumer).filter(|_| index != node_id.index() && up[index]);
            other.is_some_and(|other| {
                let has_same_generation = other.membership.as_ref().is_some_and(|other_membership| {
                    other_membership.state == MembershipState::Stable
                        && other_membership.assignment_generation == membership.assignment_generation
                });
                other.group_id == consumer.group_id
                    && has_same_generation
                    && other.positions.keys().any(|partition| consumer.positions.contains_key(partition))
            })
        })?;
        let text = Text::new("breach-kafka-owners").with("node", node_id).with("other", NodeId(other as u32));
        Some(Violation::new(
            "one_reader",
            &[node_id.index(), other],
            text.with("generation", membership.assignment_generation),
        ))
    }

    /// Queues a violation if it is the first of its invariant.
    fn report_once(&mut self, check: Check, violation: Option<Violation>) {
        if let Some(violation) = violation
            && !self.reported[check as usize]
        {
            self.reported[check as usize] = true;
            self.pending.push_back(violation);
        }
    }
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let member = nodes[node_id.index()].server()?;
        for (partition, until, epoch) in member.consumer().into_iter().flat_map(|consumer| &consumer.read) {
            let read = self.furthest_reads.get_or_insert_with(*partition, || (0, 0));
            *read = (*read).max((*until, *epoch));
        }
        if member.consumer().is_some() {
            self.report_once(Check::OneReader, Self::one_reader(nodes, node_id, up));
            return self.pending.pop_front();
        }
        let broker = |node: u32| nodes[node as usize].server().and_then(Member::broker);
        if let Some(reader) = member.reader() {
            if reader.latest.is_empty() {
                return None;
            }
            let image = newest_image(nodes.iter().filter_map(AsServer::server))?;
            let log = |partition: u32| {
                let leader = image.partitions[partition as usize].leader.and_then(broker)?;
                leader.replicas.get(&partition).map(|replica| &replica.log)
            };
            let [read_committed, all_at_once] = Self::check_reader(node_id, reader, log);
            self.report_once(Check::ReadCommitted, read_committed);
            self.report_once(Check::AllAtOnce, all_at_once);
            return self.pending.pop_front();
        }
        let updated_broker = member.broker()?;
        self.report_once(Check::OffsetsRise, Self::offsets_rise(updated_broker));
        if updated_broker.touched.is_empty() {
            return self.pending.pop_front();
        }
        let image = newest_image(nodes.iter().filter_map(AsServer::server))?;
        for partition in &updated_broker.touched {
            let local_replica =
                updated_broker.replicas.get(partition).filter(|local_replica| local_replica.lead.is_some());
            let one_leader = local_replica
                .and_then(|local_replica| self.one_leader(node_id.0, *partition, local_replica.epoch));
            let metadata = &image.partitions[*partition as usize];
            let leader = metadata.leader.filter(|leader| up[*leader as usize]).and_then(broker);
            let replica = leader.and_then(|leader| leader.replicas.get(partition));
            let replica =
                replica.filter(|replica| replica.lead.is_some() && replica.epoch == metadata.leader_epoch);
            let Some((node, replica)) = metadata.leader.zip(replica) else { continue };
            let leader = PartitionLeader { partition: *partition, metadata, node, replica };
            let in_sync = Self::in_sync(&leader, image, up, broker);
            let mut reads_stay = None;
            let mut once = None;
            let mut exactly_once = None;
            if node == node_id.0 && *partition < updated_broker.plan.config.partitions {
                reads_stay = self.reads_stay(&leader);
                once = self.once(&leader);
            } else if let Some(source) =
                updated_broker.plan.input_partition(*partition).filter(|_| node == node_id.0)
            {
                (once, exactly_once) =
                    (self.once(&leader), self.exactly_once(&leader, &updated_broker.plan, source));
            }
            self.report_once(Check::OneLeader, one_leader);
            self.report_once(Check::InSync, in_sync);
            self.report_once(Check::ReadsStay, reads_stay);
            self.report_once(Check::Once, once);
            self.report_once(Check::ExactlyOnce, exactly_once);
        }
        self.pending.pop_front()
    }

    /// The logs say whether there are records, because the clients' history lacks those of a stream processor.
    fn skipped_check(&self, invariant: &str) -> Option<Text> {
        let is_about_records = matches!(invariant, "in_sync" | "once");
        (is_about_records && self.checked_until.is_empty()).then(|| Text::new("kafka-no-records"))
    }

    fn next_violation(&mut self) -> Option<Violation> {
        self.pending.pop_front()
    }

    fn heap_bytes(&self) -> usize {
        32 * (self.expected_sequences.len() + self.leaders.len())
    }
}
