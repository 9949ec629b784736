//! How Kafka's nodes are displayed, and the cluster-wide metrics.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small;
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, IntervalStyle, Item, KeyLocation, KeyRange, Mark, NodeView, ServerShare,
    StoredData, Text, TimelineInterval, localized,
};

use super::connector::Connector;
use super::group::Stage;
use super::offsets::replay_offsets;
use super::seat::Place;
use super::watch::newest;
use super::{
    Broker, Consumer, Controller, Image, Isolation, Log, Member, Phase, Plan, Reader, State, names, scene,
    strip,
};
use netsplit_parts::client::Client;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::keyhash::kafka_murmur2;
use netsplit_parts::measures;
use netsplit_parts::names::{format_key, parse_key};

/// The number of most recent batches drawn for a log.
const CELLS: usize = 10;
/// The labels of the partitions that brokers and consumers show as strips.
const LOGS: [&str; 6] = ["kafka-p0", "kafka-p1", "kafka-p2", "kafka-p3", "kafka-p4", "kafka-p5"];
/// The number of partitions that get a band on the timeline.
const BANDS: usize = 4;

measures! {
    /// The cluster-wide metrics.
    pub struct Measured {
        /// Consumer lag: records after the group's committed offsets.
        lag: gauge(),
        /// Records above the high watermarks.
        uncommitted: gauge(),
        /// The smallest ISR.
        smallest_isr: gauge(),
        /// Partitions without a leader.
        offline: gauge(),
        /// Records acknowledged to the producers, including those whose clients had already timed out.
        acknowledged: total().in_chart("records"),
        /// Records processed.
        processed: total().in_chart("records"),
        /// Records that were processed more than once.
        again: total(),
        /// Records below the committed offset that no consumer processed.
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
        .take(CELLS)
        .map(|batch| Cell {
            label: batch.epoch.to_string(),
            hue: batch.epoch,
            solid: batch.end() <= log.high,
        })
        .collect();
    last.reverse();
    last
}

pub(super) fn broker(me: &Broker, look: &NodeStatus, detail: Detail) -> NodeView {
    let leads = me.replicas.values().filter(|replica| replica.lead.is_some()).count();
    let role = if me.fenced && look.up { "role-kafka-fenced" } else { "role-kafka-broker" };
    let mut view = NodeView::new(Body::Ring, role);
    view.mark = if leads > 0 { Mark::Leader } else { Mark::None };
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-leads", &[("partitions", &leads)]);
    // The stage has room for only one log, so show the first.
    if let Some((_, replica)) = me.replicas.iter().next().filter(|(first, _)| **first < me.plan.offsets()) {
        view.items.push(Item::Cells("kafka-log", cells(&replica.log)));
    }
    if detail == Detail::Full {
        for (partition, replica) in me.replicas.iter() {
            if let Some(label) = LOGS.get(*partition as usize).filter(|_| *partition < me.plan.offsets()) {
                let done = me.offsets.get(partition).copied();
                view.items.push(Item::Strip(label, strip::replica(&replica.log, done)));
            }
        }
        let rows = me.replicas.iter().map(|(partition, replica)| {
            let (log, name) = (&replica.log, me.plan.name(*partition));
            let state = match (&replica.lead, replica.leader) {
                (Some(lead), _) => localized(
                    "phrase-leader-log",
                    &[("isr", &names(&lead.isr)), ("committed", &log.high), ("end", &log.end())],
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
            (name, state, replica.epoch)
        });
        view.items.push(Item::Table("kafka-replicas", rows.collect()));
        let noted =
            me.offsets.iter().map(|(partition, offset)| (me.plan.name(*partition), offset.to_string(), 0));
        if me.leads(me.plan.offsets()) && look.up {
            view.items.push(Item::Table("kafka-offsets", noted.collect()));
        }
        view.items.push(Item::Fact("kafka-truncated", me.truncated.to_string()));
    }
    view
}

pub(super) fn controller(me: &Controller, look: &NodeStatus, detail: Detail) -> NodeView {
    let role = match me.state {
        State::Active => "role-kafka-active",
        State::Prospective | State::Candidate => "role-kafka-candidate",
        State::Follower => "role-kafka-controller",
    };
    let mut view = NodeView::new(Body::Balancer, role);
    view.hue = me.epoch;
    view.mark = match me.state {
        State::Active => Mark::Leader,
        State::Prospective | State::Candidate => Mark::Candidate,
        State::Follower => Mark::None,
    };
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-epoch", &[("epoch", &me.epoch)]);
    view.items.push(Item::Fact(
        "kafka-metadata",
        localized("phrase-part-of-total", &[("part", &me.high), ("total", &me.log.len())]),
    ));
    if detail == Detail::Full && look.up {
        let rows = (0..).zip(&me.image.partitions).map(|(number, partition)| {
            let isr = names(&partition.isr);
            let state = match partition.leader {
                Some(leader) => localized(
                    "phrase-leader-and-isr",
                    &[("leader", &format_args!("b{}", leader + 1)), ("isr", &isr)],
                ),
                None => localized("phrase-leaderless-isr", &[("isr", &isr)]),
            };
            (me.plan.name(number), state, partition.leader_epoch)
        });
        view.items.push(Item::Table("kafka-partitions", rows.collect()));
        let brokers = (0..).zip(&me.image.brokers).map(|(node, broker)| {
            let state = if broker.fenced { "phrase-fenced" } else { "phrase-works" };
            (node, localized(state, &[]), u32::from(broker.fenced))
        });
        view.items.push(Item::Matrix("kafka-brokers", brokers.collect()));
    }
    view
}

pub(super) fn consumer(me: &Consumer, look: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Client, "role-kafka-consumer");
    if detail == Detail::Dot {
        return view;
    }
    if !look.up {
        let spans = me.done.iter().flat_map(|(_, spans)| spans);
        let done: u64 = spans.map(|(from, to)| to - from).sum();
        view.caption = localized("phrase-processed", &[("number", &done)]);
        view.items.push(Item::Fact("kafka-processed", done.to_string()));
        return view;
    }
    let count: u64 = me.batch.iter().map(|(_, from, to)| to - from).sum();
    view.caption = match me.phase {
        Phase::Works => localized("phrase-works-on", &[("work", &count)]),
        Phase::Commits => localized("phrase-commits", &[]),
        Phase::Idle if me.seat.as_ref().is_some_and(|seat| seat.place == Place::Joins) => {
            localized("phrase-joins", &[])
        }
        Phase::Idle => localized("phrase-waits", &[]),
    };
    if let Some(writer) = me.writer.as_ref().filter(|writer| writer.open && me.plan.config.transactional()) {
        let (text, hue) = (Text::new("kafka-open"), writer.epoch);
        view.items.push(Item::Lasting(TimelineInterval {
            form: IntervalStyle::Lock,
            text,
            hue,
            until: None,
        }));
    }
    if let Some(seat) = &me.seat {
        view.hue = seat.generation;
        view.items.push(Item::Fact("kafka-generation", seat.generation.to_string()));
    }
    let rows = me.lines.iter().map(|(partition, line)| {
        let at = line.next.map_or_else(
            || localized("phrase-not-known-yet", &[]),
            |next| localized("phrase-consumer-position", &[("next", &next), ("fetched", &line.until)]),
        );
        (format!("p{partition}"), at, partition + 1)
    });
    if detail == Detail::Full {
        view.items.push(Item::Table("kafka-reads", rows.collect()));
        for (partition, line) in me.lines.iter() {
            if let Some((label, next)) = LOGS.get(*partition as usize).zip(line.next) {
                view.items.push(Item::Strip(label, strip::read(next, line.until, partition + 1)));
            }
        }
    }
    view
}

pub(super) fn reader(me: &Reader, look: &NodeStatus, detail: Detail) -> NodeView {
    let role = match me.isolation {
        Isolation::Committed => "role-kafka-reader-committed",
        Isolation::Uncommitted => "role-kafka-reader",
    };
    let mut view = NodeView::new(Body::Client, role);
    if detail == Detail::Dot || !look.up {
        return view;
    }
    view.caption = localized("phrase-kafka-results", &[("number", &me.got)]);
    view.items.push(Item::Fact("kafka-results", me.got.to_string()));
    view.items.push(Item::Fact("kafka-results-again", me.again.to_string()));
    view
}

/// All nodes, with the newest metadata that any of them has.
pub(super) struct Seen<'a> {
    pub nodes: &'a [(usize, &'a Member)],
    up: &'a [bool],
    pub image: &'a Image,
    pub plan: &'a Plan,
}

impl<'a> Seen<'a> {
    pub fn new(nodes: &'a [(usize, &'a Member)], up: &'a [bool]) -> Option<Self> {
        let image = newest(nodes.iter().map(|(_, member)| *member))?;
        let plan = &nodes.iter().find_map(|(_, member)| member.broker())?.plan;
        Some(Self { nodes, up, image, plan })
    }

    pub fn brokers(&self) -> impl Iterator<Item = &'a Broker> {
        self.nodes.iter().filter_map(|(_, member)| member.broker())
    }

    /// The stream processors' connectors, with their node numbers.
    pub fn connectors(&self) -> impl Iterator<Item = (u32, &'a Connector)> {
        self.nodes
            .iter()
            .filter_map(|(node, member)| Some((*node as u32, member.reader()?.connector.as_deref()?)))
    }

    /// The offset up to which a stream processor has fetched a partition. It commits no offsets to Kafka.
    pub fn source_position(&self, partition: u32) -> Option<u64> {
        self.connectors().filter_map(|(_, connector)| connector.position(partition)).max()
    }

    /// Whether a partition has a running leader.
    pub fn led(&self, partition: u32) -> bool {
        self.brokers().any(|broker| self.stands(broker, partition))
    }

    fn stands(&self, broker: &Broker, partition: u32) -> bool {
        let leader = self.image.partitions[partition as usize].leader;
        leader == Some(broker.me) && self.up[broker.me as usize] && broker.stands(self.image)
    }

    /// A partition's authoritative log: the leader's, or else the most up-to-date replica's.
    pub fn log(&self, partition: u32) -> Option<&'a Log> {
        let stands = |broker: &&Broker| self.stands(broker, partition);
        let of = |broker: &'a Broker| broker.replicas.get(&partition).map(|replica| &replica.log);
        let all = || self.brokers().filter_map(of).max_by_key(|log| (log.last_epoch(), log.end()));
        self.brokers().find(stands).and_then(of).or_else(all)
    }

    /// The running group coordinator with the highest leader epoch.
    pub fn coordinator(&self) -> Option<&'a Broker> {
        let offsets = self.plan.offsets();
        let leads = |broker: &&Broker| self.up[broker.me as usize] && broker.leads(offsets);
        let epoch = |broker: &&Broker| broker.replicas.get(&offsets).map(|replica| replica.epoch);
        self.brokers().filter(leads).max_by_key(epoch)
    }

    /// Each partition's committed offset. Without a coordinator, they are read from the offsets partition's log.
    pub fn committed_offsets(&self) -> small::Map<u32, u64> {
        let from_log = || replay_offsets(self.log(self.plan.offsets())).0;
        self.coordinator().map_or_else(from_log, |broker| broker.offsets.clone())
    }

    /// Adds the group's assignment to the view, and the members that a rebalance is waiting for.
    fn group(&self, view: &mut ClusterView) {
        let Some(group) = self.coordinator().map(|broker| &broker.group).filter(|group| group.generation > 0)
        else {
            return;
        };
        let first =
            self.nodes.iter().find(|(_, member)| member.consumer().is_some()).map_or(0, |(at, _)| *at as u32);
        let name = |node: u32| format!("k{}", node + 1 - first);
        let reads = |(at, member): &(usize, &Member)| {
            let consumer = member.consumer().filter(|it| self.up[*at] && !it.lines.is_empty())?;
            let lines: Vec<String> = consumer.lines.keys().map(|partition| format!("p{partition}")).collect();
            Some((name(*at as u32), lines.join(" ")))
        };
        let readers: Vec<(String, String)> = self.nodes.iter().filter_map(reads).collect();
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
        view.bands.push(("group", label, group.generation));
        if group.stage == Stage::Prepares {
            let names = |waits: bool| {
                let some = group.members.iter().filter(|(_, member)| member.waits == waits);
                let dead = group.dead.iter().map(|(node, _)| node).filter(|_| !waits);
                some.map(|(node, _)| node).chain(dead).map(|node| name(node.0)).collect::<Vec<_>>().join(" ")
            };
            view.line =
                Some(Text::new("kafka-waits").with("ready", names(true)).with("others", names(false)));
        }
    }

    /// Fills in the metrics about results, if consumers write any.
    fn results(&self, measured: &mut Measured) {
        if !self.plan.config.results() {
            return;
        }
        for reader in self.nodes.iter().filter_map(|(_, member)| member.reader()) {
            measured.results += reader.got as f64;
            measured.results_again += reader.again as f64;
        }
        let logs = (0..self.plan.offsets()).filter_map(|source| self.log(self.plan.results(source)));
        measured.undecided = logs.map(|log| (log.high - log.stable()) as f64).sum();
    }

    /// Counts a partition's records that were processed, processed again, and skipped below the offset
    /// `before`.
    fn processed(&self, partition: u32, before: u64) -> (u64, u64, u64) {
        let consumers = self.nodes.iter().filter_map(|(_, member)| member.consumer());
        let spans = consumers.filter_map(|consumer| consumer.done.get(&partition));
        let mut spans: Vec<(u64, u64)> = spans.flatten().copied().collect();
        small::sort_by_key(&mut spans, |span| span.0);
        let (mut all, mut again, mut skipped, mut end) =
            (0, 0, 0, spans.first().map_or(before, |span| span.0));
        for (from, to) in spans {
            all += to - from;
            again += to.min(end).saturating_sub(from);
            skipped += from.min(before).saturating_sub(end);
            end = end.max(to);
        }
        (all, again, skipped)
    }
}

impl Overview for Member {
    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let mut view = ClusterView::default();
        let Some(seen) = Seen::new(nodes, up) else { return view };
        seen.group(&mut view);
        let committed = seen.committed_offsets();
        let mut measured = Measured { smallest_isr: f64::MAX, ..Measured::default() };
        let count = seen.plan.offsets() as usize;
        for (number, said) in (0..).zip(&seen.image.partitions[..count]) {
            let log = seen.log(number);
            let (end, high) = log.map_or((0, 0), |log| (log.end(), log.high));
            let offset = committed.get(&number).copied().unwrap_or(0);
            let (all, again, skipped) = seen.processed(number, offset);
            measured.lag += end.saturating_sub(seen.source_position(number).unwrap_or(offset)) as f64;
            measured.uncommitted += (end - high) as f64;
            measured.smallest_isr = measured.smallest_isr.min(said.isr.len() as f64);
            measured.offline += f64::from(said.leader.is_none());
            measured.processed += all as f64;
            measured.again += again as f64;
            measured.skipped += skipped as f64;
            if (number as usize) < BANDS {
                let label = match said.leader {
                    Some(leader) => localized(
                        "phrase-partition-epoch",
                        &[
                            ("partition", &format_args!("p{}", number)),
                            ("leader", &format_args!("b{}", leader + 1)),
                            ("epoch", &said.leader_epoch),
                        ],
                    ),
                    None => localized(
                        "phrase-leaderless-partition-epoch",
                        &[("partition", &format_args!("p{}", number)), ("epoch", &said.leader_epoch)],
                    ),
                };
                view.bands.push(("partitions", label, said.leader_epoch));
            }
            view.split.map.push(KeyRange {
                label: format!("p{number}"),
                width: 1,
                hue: said.leader.map_or(0, |leader| leader + 1),
                solid: said.leader.is_some(),
            });
        }
        seen.results(&mut measured);
        let producers = nodes.iter().filter_map(|(_, member)| member.producer());
        measured.acknowledged = producers.map(|producer| producer.acknowledged as f64).sum();
        view.values = measured.values();
        view.split.shares = seen
            .brokers()
            .map(|broker| {
                let all = seen.image.partitions.iter().zip(&seen.plan.keys);
                let keys = all.filter(|(said, _)| said.leader == Some(broker.me)).map(|(_, keys)| keys).sum();
                ServerShare { node: broker.me, keys, requests: broker.served }
            })
            .collect();
        view
    }

    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        scene::build(nodes, clients, context)
    }

    fn find(nodes: &[(usize, &Self)], up: &[bool], key: &str) -> Option<KeyLocation> {
        let seen = Seen::new(nodes, up)?;
        let plan = seen.plan;
        let key = parse_key(key);
        let partition = plan.partition(key);
        let said = &seen.image.partitions[partition as usize];
        let hash = kafka_murmur2(format_key(key).as_bytes());
        let way = match said.leader {
            Some(leader) => Text::new("kafka-way").with("owner", NodeId(leader)),
            None => Text::new("kafka-way-nobody"),
        };
        Some(KeyLocation {
            hash: vec![("kafka-murmur2", hash.to_string()), ("kafka-partition", plan.name(partition))],
            owner: said.leader,
            replicas: said.replicas.iter().copied().filter(|node| Some(*node) != said.leader).collect(),
            way: vec![way.with("partition", plan.name(partition))],
            ..KeyLocation::default()
        })
    }

    /// The records of each key, in partition order. If a running follower diverges from its leader, its last
    /// record is reported as a separate replica, because it may still be truncated. Reports nothing while a
    /// partition has no leader and a broker is down, because that broker's disk may hold more records.
    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let Some(seen) = Seen::new(nodes, up) else { return StoredData::default() };
        let down = seen.brokers().any(|broker| !up[broker.me as usize]);
        let (mut writes, mut parted) = (Vec::new(), Vec::new());
        for partition in 0..seen.plan.offsets() {
            if down && !seen.led(partition) {
                return StoredData::default();
            }
            let Some(log) = seen.log(partition) else { continue };
            writes.extend(
                log.iter().filter(|batch| batch.marker().is_none()).map(|batch| (batch.key, batch.value)),
            );
            for broker in seen.brokers().filter(|broker| up[broker.me as usize]) {
                let Some(other) = broker.replicas.get(&partition).map(|replica| &replica.log) else {
                    continue;
                };
                let Some(last) = other.last_epoch() else { continue };
                let (own, end) = log.end_of(last);
                if own != Some(last) || other.end() > end {
                    parted.extend(other.iter().next_back().map(|batch| (batch.key, batch.value)));
                }
            }
        }
        let mut data = StoredData::from_writes(writes);
        data.replicas.extend((!parted.is_empty()).then_some(parted));
        data
    }
}
