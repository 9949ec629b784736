//! How brokers and consumers are displayed, and the cluster-wide metrics.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, Item, LaneBand, Mark, NodeView, PeerState, StoredData, TableRow,
    WorkQueue, localized,
};

use super::alarm::Alarms;
use super::broker::node_of;
use super::command::CommandKind;
use super::fifo::{Counts, Fifo, Message};
use super::{Broker, Consumer, DEAD, MAIN, Member, Queue, remedy, scene};
use netsplit_parts::client::Client;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::raft::{Payload, Role, views};

/// The number of messages drawn for a queue.
const MAX_CELLS: usize = 8;

measures! {
    /// The cluster-wide metrics.
    pub(crate) struct Measured {
        /// Messages that are ready for delivery.
        ready: gauge().in_chart("queue"),
        /// Messages that are delivered but not yet acknowledged.
        unacknowledged: gauge().in_chart("queue"),
        /// Messages in the dead-letter queue.
        dead: gauge(),
        /// Messages published.
        entered: total().in_chart("messages"),
        /// Messages that consumers have acknowledged.
        done: total().in_chart("messages"),
        /// Deliveries of messages that had been delivered before.
        redelivered: total(),
        /// Duplicates that were enqueued because a publisher retried.
        repeated: total(),
        /// Deliveries that came after a later message with the same key.
        disordered: total(),
        /// Messages dropped without being processed.
        dropped: total(),
        /// Transient messages that a broker discarded when it restarted, whether or not they had been confirmed.
        lost: total(),
        /// Blocked connections.
        shut: gauge(),
    }
}

/// Adds a numeric fact to a view. Not inlined, to keep the code small.
#[inline(never)]
fn add_fact(view: &mut NodeView, label: &'static str, number: usize) {
    view.items.push(Item::fact(label, number.to_string()));
}

/// A node's display name.
fn node_name(broker: &Broker, node: u32) -> String {
    let (brokers, consumers) = (broker.plan.brokers, broker.plan.config.consumers);
    match node.checked_sub(brokers) {
        None => format!("n{}", node + 1),
        Some(index) if index < consumers => format!("k{}", index + 1),
        Some(index) => format!("c{}", index - consumers + 1),
    }
}

/// Adds a fact that lists nodes, unless there are none.
fn add_node_list(
    view: &mut NodeView,
    broker: &Broker,
    label: &'static str,
    nodes: impl Iterator<Item = u32>,
) {
    let names: Vec<String> = nodes.map(|node| node_name(broker, node)).collect();
    if !names.is_empty() {
        view.items.push(Item::fact(label, names.join(" ")));
    }
}

/// The messages that are delivered next.
fn cells(fifo: &Fifo) -> Vec<Cell> {
    let cell = |message: &Message| Cell {
        label: message.place.to_string(),
        hue: message.key as u32 + 1,
        solid: !message.again,
    };
    fifo.returned.iter().chain(&fifo.ready).take(MAX_CELLS).map(cell).collect()
}

/// The key and value of every message in a queue's log.
fn stored_messages(queue: &Queue) -> impl Iterator<Item = (u64, u64)> {
    queue.replica.log.iter().filter_map(|(_, entry)| match &entry.payload {
        Payload::Command(command) => match CommandKind::decode(command).0 {
            CommandKind::Enqueue { key, value } => Some((key, value)),
            _ => None,
        },
        _ => None,
    })
}

pub(super) fn broker(broker: &Broker, status: &NodeStatus, detail: Detail) -> NodeView {
    let main_queue = &broker.queues[MAIN as usize];
    let (replica, fifo) = (&main_queue.replica, &main_queue.fifo);
    let mut view = views::node_view(replica, status, Detail::Dot);
    let live_peers =
        (0..broker.plan.brokers).filter(|peer| *peer != broker.me && broker.peers.alive(*peer)).count();
    if broker.is_classic() {
        let is_home = broker.plan.has_replica(broker.me, MAIN);
        view.mark = if is_home && status.up { Mark::Leader } else { Mark::None };
        view.role = if broker.partition_state.paused {
            "role-rabbitmq-paused"
        } else if is_home {
            "role-rabbitmq-home"
        } else {
            "role-rabbitmq-broker"
        };
    } else if replica.role == Role::Leader && (live_peers + 1) * 2 <= broker.plan.brokers as usize {
        view.mark = Mark::LeaderInDoubt;
    }
    if detail == Detail::Dot {
        return view;
    }
    if !status.up {
        view.caption = if broker.is_classic() {
            localized("phrase-stored", &[("number", &stored_messages(main_queue).count())])
        } else {
            localized("phrase-term", &[("term", &replica.term)])
        };
        add_fact(&mut view, "entries", replica.log.last_index() as usize);
        return view;
    }
    if broker.plan.has_replica(broker.me, MAIN) {
        view.caption = localized("phrase-ready", &[("number", &fifo.waiting())]);
    }
    let brokers_with_alarm = |has_alarm: fn(&Alarms) -> bool| {
        broker.gate.alarms.iter().filter(move |(_, alarms)| has_alarm(alarms)).map(|(broker, _)| *broker)
    };
    add_node_list(&mut view, broker, "rabbitmq-memory", brokers_with_alarm(|alarms| alarms.memory));
    add_node_list(&mut view, broker, "rabbitmq-disk", brokers_with_alarm(|alarms| alarms.disk));
    if let Some(free) = broker.free_disk_mb() {
        view.items.push(Item::fact("rabbitmq-free", format!("{free} MB")));
    }
    let blocked = broker.gate.blocked_nodes();
    if !blocked.is_empty() {
        add_node_list(&mut view, broker, "rabbitmq-shut", blocked.keys().copied());
        add_fact(&mut view, "rabbitmq-unread", broker.gate.unread());
    }
    if replica.election_timeout > 0 {
        let waited = status.elapsed.saturating_sub(replica.election_started);
        let remaining = replica.election_timeout.saturating_sub(waited);
        view.items.push(Item::Timer { label: "election", remaining, total: replica.election_timeout });
    }
    view.items.push(Item::Cells { label: "rabbitmq-next", cells: cells(fifo) });
    add_fact(&mut view, "rabbitmq-unacknowledged", fifo.unacknowledged());
    add_fact(&mut view, "rabbitmq-dead", broker.queues[DEAD as usize].fifo.waiting());
    if detail < Detail::Full {
        return view;
    }
    add_fact(&mut view, "rabbitmq-pending", broker.fifo_clients.iter().map(super::FifoClient::waiting).sum());
    let rows = fifo.consumers.iter().map(|(session, consumer)| {
        let id =
            if consumer.away.is_some() { "phrase-unreachable-consumer" } else { "phrase-consumer-prefetch" };
        let limit =
            if consumer.prefetch == u32::MAX { "∞".to_owned() } else { consumer.prefetch.to_string() };
        let description = localized(
            id,
            &[
                ("unacked", &consumer.held.len()),
                ("limit", &limit),
                ("broker", &format_args!("n{}", consumer.broker + 1)),
            ],
        );
        TableRow { name: node_name(broker, node_of(*session).0), value: description, hue: 0 }
    });
    view.items.push(Item::Table { label: "rabbitmq-consumers", rows: rows.collect() });
    let peers = (0..broker.plan.brokers).filter(|peer| *peer != broker.me).map(|peer| {
        let state = match (broker.peers.connected(peer), broker.peers.alive(peer)) {
            (false, _) => "phrase-not-connected",
            (true, false) => "phrase-silent",
            (true, true) => "phrase-alive",
        };
        PeerState { node: peer, state: localized(state, &[]), hue: u32::from(!broker.peers.alive(peer)) }
    });
    view.items.push(Item::Matrix { label: "rabbitmq-peers", peers: peers.collect() });
    views::add_follower_table(replica, &mut view);
    view
}

pub(super) fn consumer(consumer: &Consumer, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Client, "role-rabbitmq-consumer");
    if detail == Detail::Dot {
        return view;
    }
    view.caption = match (&consumer.work, consumer.session) {
        (Some((_, message)), _) => localized("phrase-works-on", &[("work", &message.place)]),
        (None, Some(_)) => localized("phrase-waits", &[]),
        (None, None) => localized("phrase-not-connected", &[]),
    };
    view.items.push(Item::Queue(WorkQueue {
        in_service: u32::from(consumer.work.is_some()),
        waiting: (consumer.canceled_prefetch.len() + consumer.held.len()) as u32,
        limit: None,
    }));
    add_fact(&mut view, "rabbitmq-processed", consumer.processed as usize);
    if consumer.session.is_some() {
        view.items.push(Item::fact("rabbitmq-broker", views::node_name(NodeId(consumer.broker))));
    }
    view
}

impl Overview for Member {
    fn overview(members: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let brokers = || members.iter().filter_map(|(index, member)| Some((*index, member.broker()?)));
        let mut view = ClusterView::default();
        for (index, broker) in brokers().filter(|(index, broker)| up[*index] && broker.leads(MAIN)) {
            let term = broker.queues[MAIN as usize].replica.term;
            let name = views::node_name(NodeId(index as u32));
            let label = if broker.is_classic() {
                name
            } else {
                localized("phrase-node-term", &[("node", &name), ("term", &term)])
            };
            view.bands.push(LaneBand { lane: "leaders", label, hue: term.max(1) as u32 });
        }
        let running: Vec<&Broker> =
            brokers().filter(|(index, _)| up[*index]).map(|(_, broker)| broker).collect();
        view.remedy = remedy::find(&running);
        let newest = |queue: u32| {
            let live =
                brokers().filter(|(index, _)| up[*index]).map(|(_, broker)| &broker.queues[queue as usize]);
            live.max_by_key(|queue| queue.applied).map(|queue| &queue.fifo)
        };
        let (main, dead) = (newest(MAIN), newest(DEAD));
        let counts = main.map_or_else(Counts::default, |fifo| fifo.counts);
        let measured = Measured {
            ready: main.map_or(0, Fifo::waiting) as f64,
            unacknowledged: main.map_or(0, Fifo::unacknowledged) as f64,
            dead: dead.map_or(0, Fifo::waiting) as f64,
            entered: counts.entered as f64,
            done: counts.done as f64,
            redelivered: counts.redelivered as f64,
            repeated: counts.repeated as f64,
            disordered: counts.disordered as f64,
            dropped: counts.dropped as f64,
            lost: counts.lost as f64,
            shut: brokers()
                .filter(|(index, _)| up[*index])
                .map(|(_, broker)| broker.gate.blocked_nodes().len())
                .sum::<usize>() as f64,
        };
        view.values = measured.values();
        view
    }

    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        scene::build(nodes, clients, context)
    }

    /// Every message in the most up-to-date log among the running brokers, plus those that consumers
    /// processed from a classic queue, minus lost transient messages. Whether they are eventually processed
    /// is checked by a separate promise.
    fn data(members: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let brokers = || members.iter().filter_map(|(index, member)| Some((*index, member.broker()?)));
        let live: Vec<_> = brokers()
            .filter(|(index, _)| up[*index])
            .map(|(_, broker)| &broker.queues[MAIN as usize])
            .collect();
        let newest_queue =
            live.iter().max_by_key(|queue| (queue.replica.log.last_term(), queue.replica.log.last_index()));
        // A classic queue is on one broker.
        let is_home_down = brokers().any(|(index, broker)| {
            !up[index] && broker.is_classic() && broker.plan.has_replica(broker.me, MAIN)
        });
        let is_classic = brokers().any(|(_, broker)| broker.is_classic());
        let is_available = if is_classic { !is_home_down } else { live.len() * 2 > brokers().count() };
        if !is_available {
            return StoredData::default();
        }
        let Some(queue) = newest_queue else { return StoredData::default() };
        let consumers = members.iter().filter_map(|(_, member)| member.consumer());
        let finished = consumers.flat_map(|consumer| consumer.processed_messages.iter().copied());
        let writes =
            finished.chain(stored_messages(queue)).filter(|message| !queue.fifo.lost.contains(message));
        StoredData::from_writes(writes.collect())
    }
}
