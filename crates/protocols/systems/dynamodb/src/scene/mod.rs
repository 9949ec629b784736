//! The picture on the stage: routers in front of three zones, with a stripe across the zones for each partition.
//!
//! The ids that a story can spotlight are:
//!
//! - On the map: `routers`, `zone-1`, `region-1`, `log-nodes`, `partition-A`, `partition-index` and `stream`.
//! - On the key space ([`load`]): `load`, `throttled`, `hot-key`, `key` and `table-capacity`.
//! - On the logs ([`logs`]): `log-replica` and `commit-index`.
//! - On the clocks ([`leases`]): `lease`, `old-lease` and `lease-wait`.
//! - On the versions ([`versions`]): `current`, `stale` and `overwritten`.

mod leases;
mod load;
mod logs;
mod map;
mod versions;

use netsplit_parts::client::Client;
use netsplit_parts::followed_key::FollowedKey;
use netsplit_parts::paxos::nodes_in;
use netsplit_sim::node::NodeId;
use netsplit_sim::scene::{BoardKind, Counter, Scene, SceneContext, Tone};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use crate::params::Layout;
use crate::replica::Replica;
use crate::server::Member;

/// The name of the total of requests that a router or a partition has throttled.
pub(crate) const THROTTLED_REQUESTS: &str = "throttled";

pub(crate) struct Cluster<'a> {
    /// All nodes except the clients, by node number.
    pub(crate) members: &'a [(usize, &'a Member)],
    pub(crate) layout: &'a Layout,
    pub(crate) context: &'a SceneContext<'a>,
    /// The key that the scene follows, if it singles one out.
    pub(crate) key: Option<u64>,
}

pub(crate) fn scene(
    members: &[(usize, &Member)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    let Some(server) = members.iter().find_map(|(_, member)| member.storage()) else { return scene };
    let mut cluster = Cluster { members, layout: &server.layout, context, key: None };
    let followed = FollowedKey::choose(context, clients, &|key| cluster.holders(key));
    cluster.key = followed.is_featured.then_some(followed.key);
    map::add_to(&mut scene, &cluster, clients);
    let storage_nodes =
        members.iter().filter(|(_, member)| member.storage().is_some_and(|server| !server.log_only));
    followed.mute_others(&mut scene, &mut storage_nodes.map(|(node, _)| *node as u32));
    if !context.is_story {
        scene.flows.extend(map::write_path(&cluster, followed.key));
        scene
            .quiet_nodes
            .extend(members.iter().filter(|(_, it)| it.storage().is_some()).map(|(node, _)| *node as u32));
    }
    followed.offer_choices(&mut scene);
    match context.board {
        Some(BoardKind::Logs) => logs::add_to(&mut scene, &cluster),
        Some(BoardKind::Clocks) => leases::add_to(&mut scene, &cluster),
        Some(BoardKind::KeySpace) => load::add_to(&mut scene, &cluster),
        Some(BoardKind::Versions) => versions::add_to(&mut scene, &cluster),
        _ if cluster.has_asynchronous_copies() => versions::add_to(&mut scene, &cluster),
        _ => load::add_to(&mut scene, &cluster),
    }
    scene
}

impl<'a> Cluster<'a> {
    fn has_asynchronous_copies(&self) -> bool {
        self.layout.regions.len() > 1 || self.layout.index().is_some()
    }

    pub(crate) fn replica(&self, node: NodeId, partition: u32) -> Option<&'a Replica> {
        self.members.get(node.index())?.1.storage()?.replica(partition)
    }

    /// A partition's replicas on all storage nodes and log nodes of a region, including those without a copy.
    pub(crate) fn replicas(&self, region: u32, partition: u32) -> impl Iterator<Item = &'a Replica> {
        let nodes = self
            .layout
            .regions
            .get(region as usize)
            .into_iter()
            .flat_map(|it| it.storage.iter().chain(&it.logs));
        nodes.filter_map(move |node| self.replica(*node, partition))
    }

    /// The running leader with the highest ballot, even if it may not serve.
    pub(crate) fn leader(&self, region: u32, partition: u32) -> Option<&'a Replica> {
        self.replicas(region, partition)
            .filter(|it| it.leader_state.is_some())
            .max_by_key(|it| it.core.ballot)
    }

    /// The replica that knows most about a partition: its leader, or else the one with the longest log.
    fn newest(&self, region: u32, partition: u32) -> Option<&'a Replica> {
        self.leader(region, partition).or_else(|| self.replicas(region, partition).max_by_key(|it| it.slot))
    }

    pub(crate) fn voters(&self, region: u32, partition: u32) -> Vec<NodeId> {
        match self.newest(region, partition).filter(|newest| newest.core.is_member()) {
            Some(newest) => nodes_in(newest.core.members()).collect(),
            None => self.layout.home(region, partition),
        }
    }

    /// The home nodes of a key's partition and of the index, in all regions.
    fn holders(&self, key: u64) -> Vec<u32> {
        let mut holders = Vec::new();
        for partition in [self.layout.partition(key)].into_iter().chain(self.layout.index()) {
            let homes =
                (0..self.layout.regions.len() as u32).flat_map(|region| self.layout.home(region, partition));
            holders.extend(homes.map(|node| node.0));
        }
        holders
    }

    /// The partition for the boards that show only one: the one in the spotlight, or else that of the followed key.
    fn focused_partition(&self) -> u32 {
        (0..self.layout.groups())
            .find(|partition| self.context.is_subject(&self.partition_id(*partition)))
            .or(self.key.map(|key| self.layout.partition(key)))
            .unwrap_or(0)
    }

    fn partition_id(&self, partition: u32) -> String {
        format!("partition-{}", self.layout.name(partition))
    }

    /// The current reading of a replica's monotonic clock.
    pub(crate) fn elapsed(&self, replica: &Replica) -> Nanos {
        self.context.status(replica.me.0).elapsed
    }

    /// The number of a partition's voters that a replica can reach, including itself, and the number of voters.
    fn reachable_voters(&self, replica: &Replica) -> (usize, usize) {
        let voters = self.voters(replica.region, replica.partition);
        (voters.iter().filter(|voter| self.context.can_reach(replica.me.0, voter.0)).count(), voters.len())
    }

    /// The color of a version: that of its region if there are several, or else that of its partition.
    fn version_hue(&self, partition: u32, region: u32) -> u32 {
        if self.layout.regions.len() > 1 { 2 * region + 1 } else { partition + 1 }
    }

    fn availability_counters(&self, partition: u32) -> Vec<Counter> {
        let leader = self.leader(0, partition).map(|leader| self.reachable_voters(leader));
        let best = || self.replicas(0, partition).map(|replica| self.reachable_voters(replica)).max();
        let (reachable, voters) = leader.or_else(best).unwrap_or_default();
        let tally = &self.context.core.tally;
        vec![
            Counter::part(text!("scene-dynamodb-voters-reachable"), reachable as u64, voters as u64),
            Counter::answered(tally.ok),
            Counter::failed(tally.failed, Tone::Bad),
        ]
    }
}
