//! The scene: producers, the brokers with their partitions, and consumers.
//!
//! The board depends on the settings. It shows the results topic if consumers use transactions, the group's
//! progress if they form a group, and otherwise the replicas of one partition. A topic that a stream processor
//! uses has a board of its own. With several groups, each has its own rows.
//!
//! Stories can spotlight nodes and these ids:
//! - map: `brokers`, `group`, `isr` (with one partition), and `p0`, `p1` and so on (with several);
//! - replicas: `high-watermark`, `single-copy`, `page-cache`, `diverged`, `lost`;
//! - progress: `committed-offset`, `uncommitted`, `in-progress`, `twice`, `skipped`, `lag`, `unread`;
//! - results: `results`, `last-stable-offset`, `held-back`, `aborted`.

mod clients;
mod copies;
mod map;
mod progress;
mod replicas;
mod results;
mod topic;

use netsplit_parts::client::Client;
use netsplit_parts::connector::Connectors;
use netsplit_sim::scene::{Header, Scene, SceneContext};
use netsplit_sim::text;

use super::connector::Direction;
use super::group_ids::Subscriber;
use super::view::ClusterState;
use super::{Broker, Consumer, Member, Partition, Sharing};

/// The name of the total of records that were acknowledged to producers.
pub(crate) const ACKNOWLEDGED_RECORDS: &str = "acknowledged";

/// The color of records from the first leader epoch, and of the first consumer.
const FIRST_HUE: u32 = 2;
/// The number of partitions that a board lists.
const MAX_ROWS: u32 = 12;

/// A replica's recent history, kept only for the board.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ReplicaHistory {
    /// The log end offset at the last write-back. Later records are only in the page cache.
    pub flushed: u64,
    /// The number of records that the last truncation removed.
    pub truncated: u64,
}

/// The state from which the scene is drawn.
struct Snapshot<'a> {
    cluster: ClusterState<'a>,
    context: &'a SceneContext<'a>,
}

pub(super) fn build(
    nodes: &[(usize, &Member)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    let up: Vec<bool> = (0..nodes.len() as u32).map(|node| context.is_up(node)).collect();
    let Some(cluster) = ClusterState::new(nodes, &up) else { return scene };
    let config = &cluster.plan.config;
    let snapshot = Snapshot { cluster, context };
    clients::draw_producers(&snapshot, clients, &mut scene);
    topic::draw_connectors(&snapshot, Direction::Sink, &mut scene);
    map::draw(&snapshot, &mut scene);
    clients::draw_consumers(&snapshot, &mut scene);
    topic::draw_connectors(&snapshot, Direction::Source, &mut scene);
    if snapshot.cluster.plan.connectors != Connectors::default() {
        topic::draw(&snapshot, &mut scene);
    } else if config.transactional() {
        results::draw(&snapshot, &mut scene);
    } else if (config.sharing != Sharing::ManualAssignment && config.consumers > 0)
        || snapshot.cluster.plan.groups.len() > 1
    {
        progress::draw(&snapshot, &mut scene);
    } else {
        replicas::draw(&snapshot, &mut scene);
    }
    scene
}

impl<'a> Snapshot<'a> {
    /// Returns a partition's entry in the newest metadata.
    fn partition(&self, partition: u32) -> &'a Partition {
        &self.cluster.image.partitions[partition as usize]
    }

    fn broker(&self, node: u32) -> Option<&'a Broker> {
        self.cluster.nodes.get(node as usize)?.1.broker()
    }

    /// Returns the consumers with their node numbers.
    fn consumers(&self) -> impl Iterator<Item = (u32, &'a Consumer)> + Clone {
        self.cluster.nodes.iter().filter_map(|(node, member)| Some((*node as u32, member.consumer()?)))
    }

    /// Whether a board has room for a partition. The subscribers share the rows, but each gets at least one.
    fn is_listed(&self, partition: u32) -> bool {
        partition < (MAX_ROWS / self.cluster.plan.subscribers().count() as u32).max(1)
    }

    /// Returns the header of a partition's row, which names the subscriber if there are several.
    fn header(&self, subscriber: Subscriber, partition: u32) -> Header {
        let plan = self.cluster.plan;
        let title = match subscriber {
            _ if plan.subscribers().count() == 1 => text!("scene-kafka-partition", number = partition),
            Subscriber::Group(id) => plan.offset_key_name("p", plan.offset_key(id, partition)),
            Subscriber::Job => format!("Flink/p{partition}"),
        };
        Header::new(title).id(plan.name(partition))
    }

    /// Returns the label of the counter for the consumer lag.
    fn lag_label(&self) -> String {
        if self.cluster.plan.subscribers().count() == 1 {
            text!("scene-kafka-lag")
        } else {
            text!("scene-kafka-largest-lag")
        }
    }

    fn consumer_hue(&self, node: u32) -> u32 {
        FIRST_HUE + node - self.cluster.plan.brokers - self.cluster.plan.config.controllers
    }

    /// Returns the partition in the spotlight, or else the first one.
    fn featured_partition(&self) -> u32 {
        let parse_partition = |subject: &String| subject.strip_prefix('p')?.parse::<u32>().ok();
        let mut partitions = self.context.subjects.iter().filter_map(parse_partition);
        partitions.find(|partition| *partition < self.cluster.plan.config.partitions).unwrap_or(0)
    }
}

/// Returns an axis that covers the offsets from `first` to `last`, and that moves in round steps.
fn axis(first: u64, last: u64) -> (u64, u64) {
    /// A longer axis would hide what happens at the end of the log.
    const MAX_LENGTH: u64 = 20_000;
    let length = last.saturating_sub(first).clamp(40, MAX_LENGTH);
    let step = 10u64.pow(length.ilog10()) / 2;
    let to = (last + 1).max(first + length).next_multiple_of(step);
    (first.max(to.saturating_sub(MAX_LENGTH)) / step * step, to)
}
