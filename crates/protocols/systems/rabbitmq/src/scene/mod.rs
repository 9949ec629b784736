//! The scene: publishers, the brokers that hold the queue, and consumers.
//!
//! Stories can spotlight nodes and these ids:
//! - map: the boxes `queue` and `consumers`, and `blocked` for blocked connections;
//! - queue board: `unconfirmed`, `ready`, `delivered`, `held-by-k1` and so on, `acknowledged`, `discarded`;
//! - logs board: `commit-index`, `uncommitted`, `duplicates`.

mod logs;
mod map;
mod queue;

use netsplit_parts::client::Client;
use netsplit_sim::scene::{BoardKind, Counter, Scene, SceneContext, Tone};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::{NodeId, text};

use super::broker::node_of;
use super::fifo::Message;
use super::{Broker, Consumer, Fifo, MAIN, Member, Plan};

/// The color of messages.
const HUE: u32 = 2;
/// A consumer that holds this much work, in more than one message, is hoarding.
const HOARDING_THRESHOLD: Nanos = 5 * SECOND;

/// The state from which the scene is drawn.
struct Snapshot<'a> {
    plan: &'a Plan,
    brokers: Vec<&'a Broker>,
    /// The consumers and the publishers, with their node numbers.
    consumers: Vec<(u32, &'a Consumer)>,
    publishers: &'a [(usize, &'a Client)],
    /// The most advanced copy of the main queue, unless all its brokers are down.
    fifo: Option<&'a Fifo>,
    context: &'a SceneContext<'a>,
}

pub(super) fn build(
    nodes: &[(usize, &Member)],
    publishers: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    let brokers: Vec<&Broker> = nodes.iter().filter_map(|(_, member)| member.broker()).collect();
    let Some(plan) = brokers.first().map(|broker| &*broker.plan) else { return scene };
    let consumers =
        nodes.iter().filter_map(|(node, member)| Some((*node as u32, member.consumer()?))).collect();
    let mut snapshot = Snapshot { plan, brokers, consumers, publishers, fifo: None, context };
    snapshot.fifo = snapshot.newest_fifo(MAIN);
    map::draw(&snapshot, &mut scene);
    if context.wants(BoardKind::Logs) {
        logs::draw(&snapshot, &mut scene);
    } else {
        queue::draw(&snapshot, &mut scene);
    }
    scene.counters = snapshot.fifo.map_or_else(|| unavailable(&snapshot), |fifo| counters(&snapshot, fifo));
    scene
}

impl<'a> Snapshot<'a> {
    fn newest_fifo(&self, queue: u32) -> Option<&'a Fifo> {
        let hosts = self
            .brokers
            .iter()
            .filter(|broker| self.context.is_up(broker.me) && self.plan.has_replica(broker.me, queue));
        hosts
            .map(|broker| &broker.queues[queue as usize])
            .max_by_key(|replica| replica.applied)
            .map(|replica| &replica.fifo)
    }

    /// Returns the messages that the queue has delivered to a consumer and that are not acknowledged yet.
    fn held_by(&self, node: u32) -> impl Iterator<Item = &'a Message> {
        let sessions = self.fifo.into_iter().flat_map(|fifo| fifo.consumers.iter());
        let node_sessions = sessions.filter(move |(session, _)| node_of(**session).0 == node);
        node_sessions.flat_map(|(_, consumer)| consumer.held.values().map(|(message, _)| message))
    }

    /// Returns how long a consumer needs for its messages, if it is hoarding.
    fn hoarded_work(&self, node: u32, consumer: &Consumer) -> Option<Nanos> {
        let held = self.held_by(node).count() as u64;
        Some(held.saturating_mul(consumer.processing_time()))
            .filter(|work| held > 1 && *work >= HOARDING_THRESHOLD)
    }

    /// Returns the prefetch limit, if all consumers have the same. 0 stands for none.
    fn common_prefetch(&self) -> Option<u32> {
        let prefetch = self.consumers.first()?.1.prefetch();
        self.consumers.iter().all(|(_, consumer)| consumer.prefetch() == prefetch).then_some(prefetch)
    }

    /// Returns the broker that has stopped reading from a node's connection.
    fn blocked_at(&self, node: u32) -> Option<u32> {
        let blocks = |broker: &&&Broker| broker.gate.blocks(NodeId(node));
        self.brokers.iter().find(blocks).map(|broker| broker.me)
    }
}

fn unavailable(snapshot: &Snapshot<'_>) -> Vec<Counter> {
    let up = snapshot.brokers.iter().filter(|broker| snapshot.context.is_running(broker.me)).count();
    vec![
        Counter::new(text!("scene-rabbitmq-ready-total"), "?".to_owned()).tone(Tone::Warning),
        Counter::part(text!("scene-servers-up"), up as u64, snapshot.brokers.len() as u64),
    ]
}

/// Shows the worst problem that the queue has had, or else how the work is shared.
fn counters(snapshot: &Snapshot<'_>, fifo: &Fifo) -> Vec<Counter> {
    let blocked = snapshot.brokers.iter().map(|broker| broker.gate.blocked_nodes().len() as u64).sum();
    let problems = [
        Counter::problem(text!("scene-rabbitmq-lost-total"), snapshot.context.lost_writes, Tone::Bad),
        Counter::problem(text!("scene-rabbitmq-dropped-total"), fifo.counts.dropped, Tone::Bad),
        Counter::problem(text!("scene-rabbitmq-blocked-total"), blocked, Tone::Warning),
        Counter::failed(snapshot.context.core.tally.failed, Tone::Bad),
        Counter::problem(text!("scene-rabbitmq-duplicates"), fifo.counts.repeated, Tone::Warning),
        Counter::problem(text!("scene-rabbitmq-redelivered"), fifo.counts.redelivered, Tone::Warning),
    ];
    let problem = problems.into_iter().find(|counter| counter.tone != Tone::Good);
    let ready = Counter::count(text!("scene-rabbitmq-ready-total"), fifo.waiting() as u64);
    let acknowledged = Counter::count(text!("scene-rabbitmq-acknowledged"), fifo.counts.done);
    let held = |(node, consumer): &(u32, &Consumer)| {
        let label = text!("scene-rabbitmq-held-by", consumer = snapshot.context.name(*node));
        let tone =
            if snapshot.hoarded_work(*node, consumer).is_some() { Tone::Warning } else { Tone::Normal };
        Counter::count(label, snapshot.held_by(*node).count() as u64).tone(tone)
    };
    match (problem, &snapshot.consumers[..]) {
        (Some(problem), _) => vec![ready, acknowledged, problem],
        (None, [first, second]) if snapshot.plan.config.waiting > 0 => vec![ready, held(first), held(second)],
        (None, _) => {
            vec![ready, acknowledged, Counter::problem(text!("scene-rabbitmq-lost-total"), 0, Tone::Bad)]
        }
    }
}
