//! How Kafka's nodes are displayed, and the cluster-wide metrics.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small;
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, HashStep, IntervalStyle, Item, KeyLocation, KeyRange, LaneBand, Mark,
    NodeView, PeerState, ServerShare, StoredData, TableRow, Text, TimelineInterval, localized,
};

use super::connector::Connector;
use super::group::Stage;
use super::group_ids::{GroupId, Subscriber};
use super::group_member::MembershipState;
use super::offsets::replay_offsets;
use super::watch::newest_image;
use super::{
    Broker, Consumer, Controller, Image, Isolation, Log, Member, Phase, Plan, Reader, State, format_brokers,
    scene, strip,
};
use netsplit_parts::client::Client;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::keyhash::kafka_murmur2;
use netsplit_parts::measures;
use netsplit_parts::names::{parse_key, raw_key};

/// The number of most recent batches drawn for a log.
const MAX_CELLS: usize = 10;
/// The labels of the partitions that brokers and consumers show as strips.
const LOG_LABELS: [&str; 6] = ["kafka-p0", "kafka-p1", "kafka-p2", "kafka-p3", "kafka-p4", "kafka-p5"];
/// The number of partitions that get a band on the timeline.
const MAX_BANDS: usize = 4;

measures! {
    pub(crate) struct Measured {
        /// Consumer lag: records after the committed offsets of the group that is furthest behind.
        lag: gauge(),
        /// Records above the high watermarks.
        uncommitted: gauge(),
        smallest_isr: gauge(),
        /// Partitions without a leader.
        offline: gauge(),
        /// Records acknowledged to the producers, including those whose clients had already timed out.
        acknowledged: total().in_chart("records"),
        /// Records processed, summed over the groups.
        processed: total().in_chart("records"),
        /// Records that a group processed more than once.
        again: total(),
        /// Records below a group's committed offset that none of its consumers processed.
        skipped: total(),
        /// Results that readers have received.
        results: total(),
        /// Duplicate results that readers have received.
        results_again: total(),
        /// Results between the last stable offset and the high watermark.
        undecided: gauge(),
    }
}

/// The last batches of a log.
fn cells(log: &Log) -> Vec<Cell> {
    let mut last: Vec<Cell> = log
        .iter()
        .rev()
        .take(MAX_CELLS)
        .map(|batch| Cell {
            label: batch.epoch.to_string(),
            hue: batch.epoch,
            solid: batch.end() <= log.high,
        })
        .collect();
    last.reverse();
    last
}

pub(super) fn broker(broker: &Broker, status: &NodeStatus, detail: Detail) -> NodeView {
    let led_count = broker.replicas.values().filter(|replica| replica.lead.is_some()).count();
    let role = if broker.fenced && status.up { "role-kafka-fenced" } else { "role-kafka-broker" };
    let mut view = NodeView::new(Body::Ring, role);
    view.mark = if led_count > 0 { Mark::Leader } else { Mark::None };
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-leads", &[("partitions", &led_count)]);
    // The stage has room for only one log, so show the first.
    if let Some((_, replica)) =
        broker.replicas.iter().next().filter(|(first, _)| **first < broker.plan.config.partitions)
    {
        view.items.push(Item::Cells { label: "kafka-log", cells: cells(&replica.log) });
    }
    if detail == Detail::Full {
        for (partition, replica) in broker.replicas.iter() {
            if let Some(label) =
                LOG_LABELS.get(*partition as usize).filter(|_| *partition < broker.plan.config.partitions)
            {
                let keys = broker.plan.group_ids().map(|id| broker.plan.offset_key(id, *partition));
                let committed = keys.filter_map(|key| broker.offsets.get(&key).copied()).min();
                view.items.push(Item::Strip { label, ranges: strip::replica(&replica.log, committed) });
            }
        }
        let rows = broker.replicas.iter().map(|(partition, replica)| {
            let (log, name) = (&replica.log, broker.plan.name(*partition));
            let state = match (&replica.lead, replica.leader) {
                (Some(leader_state), _) => localized(
                    "phrase-leader-log",
                    &[
                        ("isr", &format_brokers(&leader_state.isr)),
                        ("committed", &log.high),
                        ("end", &log.end()),
                    ],
                ),
                (None, Some(leader)) => localized(
                    "phrase-follower-log",
                    &[
                        ("leader", &format_args!("b{}", leader + 1)),
                        ("committed", &log.high),
                        ("end", &log.end()),
                    ],
                ),
                (None, None) => {
                    localized("phrase-leaderless-log", &[("committed", &log.high), ("end", &log.end())])
                }
            };
            TableRow { name, value: state, hue: replica.epoch }
        });
        view.items.push(Item::Table { label: "kafka-replicas", rows: rows.collect() });
        let committed_offsets = broker.offsets.iter().map(|(key, offset)| TableRow {
            name: broker.plan.offset_key_name("p", *key),
            value: offset.to_string(),
            hue: 0,
        });
        if broker.leads(broker.plan.offsets_partition()) && status.up {
            view.items.push(Item::Table { label: "kafka-offsets", rows: committed_offsets.collect() });
        }
        view.items.push(Item::fact("kafka-truncated", broker.truncated.to_string()));
    }
    view
}

pub(super) fn controller(controller: &Controller, status: &NodeStatus, detail: Detail) -> NodeView {
    let role = match controller.state {
        State::Active => "role-kafka-active",
        State::Prospective | State::Candidate => "role-kafka-candidate",
        State::Follower => "role-kafka-controller",
    };
    let mut view = NodeView::new(Body::Balancer, role);
    view.hue = controller.epoch;
    view.mark = match controller.state {
        State::Active => Mark::Leader,
        State::Prospective | State::Candidate => Mark::Candidate,
        State::Follower => Mark::None,
    };
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-epoch", &[("epoch", &controller.epoch)]);
    view.items.push(Item::fact(
        "kafka-metadata",
        localized("phrase-part-of-total", &[("part", &controller.high), ("total", &controller.log.len())]),
    ));
    if detail == Detail::Full && status.up {
        let rows = (0..).zip(&controller.image.partitions).map(|(number, partition)| {
            let isr = format_brokers(&partition.isr);
            let state = match partition.leader {
                Some(leader) => localized(
                    "phrase-leader-and-isr",
                    &[("leader", &format_args!("b{}", leader + 1)), ("isr", &isr)],
                ),
                None => localized("phrase-leaderless-isr", &[("isr", &isr)]),
            };
            TableRow { name: controller.plan.name(number), value: state, hue: partition.leader_epoch }
        });
        view.items.push(Item::Table { label: "kafka-partitions", rows: rows.collect() });
        let brokers = (0..).zip(&controller.image.brokers).map(|(node, registration)| {
            let state = if registration.fenced { "phrase-fenced" } else { "phrase-works" };
            PeerState { node, state: localized(state, &[]), hue: u32::from(registration.fenced) }
        });
        view.items.push(Item::Matrix { label: "kafka-brokers", peers: brokers.collect() });
    }
    view
}

pub(super) fn consumer(consumer: &Consumer, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Client, "role-kafka-consumer");
    if detail == Detail::Dot {
        return view;
    }
    if !status.up {
        let spans = consumer.processed.iter().flat_map(|(_, spans)| spans);
        let processed: u64 = spans.map(|(from, to)| to - from).sum();
        view.caption = localized("phrase-processed", &[("number", &processed)]);
        view.items.push(Item::fact("kafka-processed", processed.to_string()));
        return view;
    }
    let count: u64 = consumer.batch.iter().map(|(_, from, to)| to - from).sum();
    view.caption = match consumer.phase {
        Phase::Processing => localized("phrase-works-on", &[("work", &count)]),
        Phase::Committing => localized("phrase-commits", &[]),
        Phase::Idle
            if consumer
                .membership
                .as_ref()
                .is_some_and(|membership| membership.state == MembershipState::Joining) =>
        {
            localized("phrase-joins", &[])
        }
        Phase::Idle => localized("phrase-waits", &[]),
    };
    if let Some(writer) =
        consumer.writer.as_ref().filter(|writer| writer.open && consumer.plan.config.transactional())
    {
        let (text, hue) = (Text::new("kafka-open"), writer.epoch);
        view.items.push(Item::TimelineInterval(TimelineInterval {
            style: IntervalStyle::Lock,
            text,
            hue,
            until: None,
        }));
    }
    if let Some(membership) = &consumer.membership {
        view.hue = membership.generation;
        view.items.push(Item::fact("kafka-generation", membership.generation.to_string()));
    }
    let rows = consumer.positions.iter().map(|(partition, position)| {
        let label = position.next.map_or_else(
            || localized("phrase-not-known-yet", &[]),
            |next| localized("phrase-consumer-position", &[("next", &next), ("fetched", &position.until)]),
        );
        TableRow { name: format!("p{partition}"), value: label, hue: partition + 1 }
    });
    if detail == Detail::Full {
        view.items.push(Item::Table { label: "kafka-reads", rows: rows.collect() });
        for (partition, position) in consumer.positions.iter() {
            if let Some((label, next)) = LOG_LABELS.get(*partition as usize).zip(position.next) {
                view.items.push(Item::Strip {
                    label,
                    ranges: strip::consumer(next, position.until, partition + 1),
                });
            }
        }
    }
    view
}

pub(super) fn reader(reader: &Reader, status: &NodeStatus, detail: Detail) -> NodeView {
    let role = match reader.isolation {
        Isolation::ReadCommitted => "role-kafka-reader-committed",
        Isolation::ReadUncommitted => "role-kafka-reader",
    };
    let mut view = NodeView::new(Body::Client, role);
    if detail == Detail::Dot || !status.up {
        return view;
    }
    view.caption = localized("phrase-kafka-results", &[("number", &reader.results_read)]);
    view.items.push(Item::fact("kafka-results", reader.results_read.to_string()));
    view.items.push(Item::fact("kafka-results-again", reader.duplicates_read.to_string()));
    view
}

/// How many of a partition's records were processed in total, more than once, and never.
struct ProcessingCounts {
    total: u64,
    duplicates: u64,
    skipped: u64,
}

/// All nodes, with the newest metadata that any of them has.
pub(super) struct ClusterState<'a> {
    pub nodes: &'a [(usize, &'a Member)],
    up: &'a [bool],
    pub image: &'a Image,
    pub plan: &'a Plan,
}

impl<'a> ClusterState<'a> {
    pub(crate) fn new(nodes: &'a [(usize, &'a Member)], up: &'a [bool]) -> Option<Self> {
        let image = newest_image(nodes.iter().map(|(_, member)| *member))?;
        let plan = &nodes.iter().find_map(|(_, member)| member.broker())?.plan;
        Some(Self { nodes, up, image, plan })
    }

    pub(crate) fn brokers(&self) -> impl Iterator<Item = &'a Broker> {
        self.nodes.iter().filter_map(|(_, member)| member.broker())
    }

    /// A group's consumers, with their node numbers.
    pub(crate) fn consumers_of(&self, id: GroupId) -> impl Iterator<Item = (u32, &'a Consumer)> + Clone {
        let consumers =
            self.nodes.iter().filter_map(|(node, member)| Some((*node as u32, member.consumer()?)));
        consumers.filter(move |(_, consumer)| consumer.group_id == id)
    }

    /// The lag of the subscriber that is furthest behind, given each one's position in a partition.
    pub(crate) fn largest_lag(&self, position: &dyn Fn(Subscriber, u32) -> u64) -> u64 {
        let lag = |subscriber| {
            let behind = |partition| {
                self.log(partition).map_or(0, Log::end).saturating_sub(position(subscriber, partition))
            };
            (0..self.plan.config.partitions).map(behind).sum()
        };
        self.plan.subscribers().map(lag).max().unwrap_or(0)
    }

    /// The stream processors' connectors, with their node numbers.
    pub(crate) fn connectors(&self) -> impl Iterator<Item = (u32, &'a Connector)> {
        self.nodes
            .iter()
            .filter_map(|(node, member)| Some((*node as u32, member.reader()?.connector.as_deref()?)))
    }

    /// The offset up to which a stream processor has fetched a partition. It commits no offsets to Kafka.
    pub(crate) fn source_position(&self, partition: u32) -> Option<u64> {
        self.connectors().filter_map(|(_, connector)| connector.position(partition)).max()
    }

    /// Whether a partition has a running leader.
    pub(crate) fn has_leader(&self, partition: u32) -> bool {
        self.brokers().any(|broker| self.is_live_leader(broker, partition))
    }

    fn is_live_leader(&self, broker: &Broker, partition: u32) -> bool {
        let leader = self.image.partitions[partition as usize].leader;
        leader == Some(broker.id) && self.up[broker.id as usize] && broker.is_registered_in(self.image)
    }

    /// A partition's authoritative log: the leader's, or else the most up-to-date replica's.
    pub(crate) fn log(&self, partition: u32) -> Option<&'a Log> {
        let is_leader = |broker: &&Broker| self.is_live_leader(broker, partition);
        let log_of = |broker: &'a Broker| broker.replicas.get(&partition).map(|replica| &replica.log);
        let most_recent_log =
            || self.brokers().filter_map(log_of).max_by_key(|log| (log.last_epoch(), log.end()));
        self.brokers().find(is_leader).and_then(log_of).or_else(most_recent_log)
    }

    /// The running group coordinator with the highest leader epoch.
    pub(crate) fn coordinator(&self) -> Option<&'a Broker> {
        let offsets = self.plan.offsets_partition();
        let is_live_leader = |broker: &&Broker| self.up[broker.id as usize] && broker.leads(offsets);
        let epoch = |broker: &&Broker| broker.replicas.get(&offsets).map(|replica| replica.epoch);
        self.brokers().filter(is_live_leader).max_by_key(epoch)
    }

    /// The committed offsets by offset key. Without a coordinator, they are read from the offsets partition's log.
    pub(crate) fn committed_offsets(&self) -> small::Map<u32, u64> {
        let from_log = || replay_offsets(self.log(self.plan.offsets_partition())).0;
        self.coordinator().map_or_else(from_log, |broker| broker.offsets.clone())
    }

    /// Adds the group's assignment to the view, and the members that a rebalance is waiting for.
    fn add_group(&self, id: GroupId, view: &mut ClusterView) {
        let Some(group) =
            self.coordinator().map(|broker| broker.group(id)).filter(|group| group.generation > 0)
        else {
            return;
        };
        let first_consumer = self
            .nodes
            .iter()
            .find(|(_, member)| member.consumer().is_some())
            .map_or(0, |(index, _)| *index as u32);
        let name = |node: u32| format!("k{}", node + 1 - first_consumer);
        let assignment_of = |(index, member): &(usize, &Member)| {
            let consumer = member.consumer().filter(|consumer| {
                consumer.group_id == id && self.up[*index] && !consumer.positions.is_empty()
            })?;
            let partitions: Vec<String> =
                consumer.positions.keys().map(|partition| format!("p{partition}")).collect();
            Some((name(*index as u32), partitions.join(" ")))
        };
        let readers: Vec<(String, String)> = self.nodes.iter().filter_map(assignment_of).collect();
        let label = match &readers[..] {
            [] => localized("phrase-nobody-reads", &[]),
            [(consumer, partitions)] => {
                localized("phrase-consumer-reads", &[("consumer", &consumer), ("partitions", &partitions)])
            }
            // Messages cannot be nested, so a list uses no words.
            _ => readers
                .iter()
                .map(|(consumer, partitions)| format!("{consumer}: {partitions}"))
                .collect::<Vec<_>>()
                .join("; "),
        };
        view.bands.push(LaneBand { lane: "group", label, hue: group.generation });
        if group.stage == Stage::PreparingRebalance {
            let names = |has_joined: bool| {
                let members = group.members.iter().filter(|(_, member)| member.is_waiting == has_joined);
                let dead = group.dead_members.iter().map(|(node, _)| node).filter(|_| !has_joined);
                members
                    .map(|(node, _)| node)
                    .chain(dead)
                    .map(|node| name(node.0))
                    .collect::<Vec<_>>()
                    .join(" ")
            };
            view.latest_decision =
                Some(Text::new("kafka-waits").with("ready", names(true)).with("others", names(false)));
        }
    }

    /// Fills in the metrics about results, if consumers write any.
    fn measure_results(&self, measured: &mut Measured) {
        if !self.plan.config.results() {
            return;
        }
        for reader in self.nodes.iter().filter_map(|(_, member)| member.reader()) {
            measured.results += reader.total_results() as f64;
            measured.results_again += reader.total_duplicates() as f64;
        }
        let logs = self.plan.offset_keys().filter_map(|source| self.log(self.plan.result_partition(source)));
        measured.undecided = logs.map(|log| (log.high - log.last_stable_offset()) as f64).sum();
    }

    /// Counts how often a group processed a partition's records. Only gaps below the offset `before` count as
    /// skipped.
    fn processing_counts(&self, id: GroupId, partition: u32, before: u64) -> ProcessingCounts {
        let spans = self.consumers_of(id).filter_map(|(_, consumer)| consumer.processed.get(&partition));
        let mut spans: Vec<(u64, u64)> = spans.flatten().copied().collect();
        small::sort_by_key(&mut spans, |span| span.0);
        let (mut total, mut duplicates, mut skipped, mut end) =
            (0, 0, 0, spans.first().map_or(before, |span| span.0));
        for (from, to) in spans {
            total += to - from;
            duplicates += to.min(end).saturating_sub(from);
            skipped += from.min(before).saturating_sub(end);
            end = end.max(to);
        }
        ProcessingCounts { total, duplicates, skipped }
    }
}

impl Overview for Member {
    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let mut view = ClusterView::default();
        let Some(cluster) = ClusterState::new(nodes, up) else { return view };
        cluster.plan.group_ids().for_each(|id| cluster.add_group(id, &mut view));
        let committed = cluster.committed_offsets();
        let mut measured = Measured { smallest_isr: f64::MAX, ..Measured::default() };
        let offset =
            |id, partition| committed.get(&cluster.plan.offset_key(id, partition)).copied().unwrap_or(0);
        measured.lag = cluster.largest_lag(&|subscriber, partition| match subscriber {
            Subscriber::Group(id) => offset(id, partition),
            Subscriber::Job => cluster.source_position(partition).unwrap_or(0),
        }) as f64;
        let count = cluster.plan.config.partitions as usize;
        for (number, metadata) in (0..).zip(&cluster.image.partitions[..count]) {
            let log = cluster.log(number);
            let (end, high) = log.map_or((0, 0), |log| (log.end(), log.high));
            measured.uncommitted += (end - high) as f64;
            measured.smallest_isr = measured.smallest_isr.min(metadata.isr.len() as f64);
            measured.offline += f64::from(metadata.leader.is_none());
            for id in cluster.plan.group_ids() {
                let counts = cluster.processing_counts(id, number, offset(id, number));
                measured.processed += counts.total as f64;
                measured.again += counts.duplicates as f64;
                measured.skipped += counts.skipped as f64;
            }
            if (number as usize) < MAX_BANDS {
                let label = match metadata.leader {
                    Some(leader) => localized(
                        "phrase-partition-epoch",
                        &[
                            ("partition", &format_args!("p{}", number)),
                            ("leader", &format_args!("b{}", leader + 1)),
                            ("epoch", &metadata.leader_epoch),
                        ],
                    ),
                    None => localized(
                        "phrase-leaderless-partition-epoch",
                        &[("partition", &format_args!("p{}", number)), ("epoch", &metadata.leader_epoch)],
                    ),
                };
                view.bands.push(LaneBand { lane: "partitions", label, hue: metadata.leader_epoch });
            }
            view.partitioning.ranges.push(KeyRange {
                label: format!("p{number}"),
                width: 1,
                hue: metadata.leader.map_or(0, |leader| leader + 1),
                solid: metadata.leader.is_some(),
            });
        }
        cluster.measure_results(&mut measured);
        let producers = nodes.iter().filter_map(|(_, member)| member.producer());
        measured.acknowledged = producers.map(|producer| producer.acknowledged as f64).sum();
        view.values = measured.values();
        view.partitioning.shares = cluster
            .brokers()
            .map(|broker| {
                let partitions = cluster.image.partitions.iter().zip(&cluster.plan.keys_per_partition);
                let keys = partitions
                    .filter(|(metadata, _)| metadata.leader == Some(broker.id))
                    .map(|(_, keys)| keys)
                    .sum();
                ServerShare { node: broker.id, keys, requests: broker.served }
            })
            .collect();
        view
    }

    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        scene::build(nodes, clients, context)
    }

    fn locate_key(nodes: &[(usize, &Self)], up: &[bool], key: &str) -> Option<KeyLocation> {
        let cluster = ClusterState::new(nodes, up)?;
        let plan = cluster.plan;
        let key = parse_key(key);
        let partition = plan.partition(key);
        let metadata = &cluster.image.partitions[partition as usize];
        let hash = kafka_murmur2(raw_key(key).as_bytes());
        let route = match metadata.leader {
            Some(leader) => Text::new("kafka-way").with("owner", NodeId(leader)),
            None => Text::new("kafka-way-nobody"),
        };
        Some(KeyLocation {
            hash: vec![
                HashStep { label: "kafka-murmur2", value: hash.to_string() },
                HashStep { label: "kafka-partition", value: plan.name(partition) },
            ],
            owner: metadata.leader,
            replicas: metadata
                .replicas
                .iter()
                .copied()
                .filter(|node| Some(*node) != metadata.leader)
                .collect(),
            route: vec![route.with("partition", plan.name(partition))],
            ..KeyLocation::default()
        })
    }

    /// The records of each key, in partition order. If a running follower diverges from its leader, its last
    /// record is reported as a separate replica, because it may still be truncated. Reports nothing while a
    /// partition has no leader and a broker is down, because that broker's disk may hold more records.
    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let Some(cluster) = ClusterState::new(nodes, up) else { return StoredData::default() };
        let is_any_broker_down = cluster.brokers().any(|broker| !up[broker.id as usize]);
        let (mut writes, mut diverged_records) = (Vec::new(), Vec::new());
        for partition in 0..cluster.plan.config.partitions {
            if is_any_broker_down && !cluster.has_leader(partition) {
                return StoredData::default();
            }
            let Some(log) = cluster.log(partition) else { continue };
            writes.extend(
                log.iter().filter(|batch| batch.marker().is_none()).map(|batch| (batch.key, batch.value)),
            );
            for broker in cluster.brokers().filter(|broker| up[broker.id as usize]) {
                let Some(other) = broker.replicas.get(&partition).map(|replica| &replica.log) else {
                    continue;
                };
                let Some(last_epoch) = other.last_epoch() else { continue };
                let (leader_epoch, end) = log.end_of_epoch(last_epoch);
                if leader_epoch != Some(last_epoch) || other.end() > end {
                    diverged_records.extend(other.iter().next_back().map(|batch| (batch.key, batch.value)));
                }
            }
        }
        let mut data = StoredData::from_writes(writes);
        if !diverged_records.is_empty() {
            data.replicas.push(diverged_records);
        }
        data
    }
}
