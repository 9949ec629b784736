//! Runs many Raft groups in one cluster, several on each node, to check that the shared Raft code keeps their
//! leaders, timers and disks apart.

use std::sync::Arc;

use netsplit_protocols::parts::raft::{
    Disk, Payload, PlantedBug, Raft, RaftConfig, RaftCtx, Replica, Role, Roster, Timer, Write,
};
use netsplit_sim::core::NodeMeta;
use netsplit_sim::digest::{self, Digest};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::node::{Ctx, Message, Node, NodeId, NodeStatus, Storage};
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_sim::view::{Body, Detail, NodeView};
use netsplit_sim::{Cluster, Simulation};
use netsplit_testkit::faults;

/// The number of nodes, and of groups. It exceeds 128, so node ids do not fit in a 128-bit set.
const NODES: u32 = 150;

/// A Raft message and the number of its group.
#[derive(Clone, Debug)]
struct GroupMessage(u32, Raft);

impl Message for GroupMessage {
    fn kind(&self) -> u8 {
        self.1.kind()
    }
    fn digest(&self) -> u64 {
        digest::of(&[u64::from(self.0), self.1.digest()])
    }
}

/// A node's disk contents, by group.
#[derive(Clone, Debug, Default)]
struct Disks(Map<u32, Disk>);

impl Storage for Disks {
    type Write = (u32, Write);
    fn apply(&mut self, (group, write): (u32, Write)) {
        self.0.get_or_insert_with(group, Disk::default).apply(write);
    }
}

/// A node with one replica for each group that it belongs to, as `(group, replica)`.
#[derive(Clone, Debug)]
struct Host(Vec<(u32, Replica)>);

impl Host {
    /// Calls `run` for each replica, with a context that tags its messages, timers and writes with its group.
    fn for_each_replica(
        &mut self,
        ctx: &mut Ctx<'_, Self>,
        run: impl Fn(u32, &mut Replica, &mut RaftCtx<'_>),
    ) {
        for (group, replica) in &mut self.0 {
            let number = *group;
            ctx.scoped(
                u64::from(number),
                &|message| GroupMessage(number, message),
                &|timer| (number, timer),
                &|write| (number, write),
                |ctx| run(number, replica, ctx),
            );
        }
    }
}

impl Node for Host {
    type Message = GroupMessage;
    type Timer = (u32, Timer);
    type Disk = Disks;
    type Watch = ();

    fn start(&mut self, disk: &Disks, ctx: &mut Ctx<'_, Self>) {
        let empty = Disk::default();
        self.for_each_replica(ctx, |group, replica, ctx| {
            replica.start(disk.0.get(&group).unwrap_or(&empty), ctx)
        });
    }
    fn receive(
        &mut self,
        from: NodeId,
        GroupMessage(target_group, message): GroupMessage,
        ctx: &mut Ctx<'_, Self>,
    ) {
        self.for_each_replica(ctx, |group, replica, ctx| {
            if group == target_group {
                replica.receive(from, message.clone(), ctx);
            }
        });
    }
    fn timer(&mut self, (timer_group, timer): (u32, Timer), ctx: &mut Ctx<'_, Self>) {
        self.for_each_replica(ctx, |group, replica, ctx| {
            if group == timer_group {
                replica.timer(timer, ctx);
                if replica.role == Role::Leader {
                    replica.propose(Payload::Noop, ctx);
                }
            }
        });
    }
    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        self.for_each_replica(ctx, |_, replica, ctx| replica.synced(ticket, ctx));
    }
    fn digest(&self) -> u64 {
        self.0.iter().fold(Digest::new(), |digest, (_, replica)| digest.add(replica.digest())).end()
    }
    fn observe(&self, _: &NodeStatus, _: Detail) -> NodeView {
        NodeView::new(Body::Ring, "role-server")
    }
}

fn raft_config() -> RaftConfig {
    RaftConfig {
        election_min: 150 * MILLISECOND,
        election_max: 300 * MILLISECOND,
        heartbeat: 50 * MILLISECOND,
        pre_vote: false,
        check_quorum: false,
        has_sticky_leader: false,
        starts_term_with_no_op: true,
        lease: 0,
        joint_consensus: false,
        max_entries: 64,
        max_inflight: 64,
        batch_delay: 0,
        announces_commit: false,
        persists_before_sending: false,
        snapshot_interval: 0,
        catch_up_entries: 0,
        chunk_bytes: 1024,
        measure_from: 0,
        planted_bug: PlantedBug::Nothing,
    }
}

/// Returns the members of a group: the node with the same number, and two distant ones. Each node is
/// therefore in three groups.
fn group_nodes(group: u32) -> [NodeId; 3] {
    [0, 53, 107].map(|offset| NodeId((group + offset) % NODES))
}

fn cluster(seed: u64) -> Cluster<Host> {
    let config = Arc::new(raft_config());
    let node = |me: NodeId| {
        let groups = (0..NODES).filter(|group| group_nodes(*group).contains(&me));
        let replicas = groups.map(|group| {
            let roster = Roster::of(&group_nodes(group));
            let members = roster.members(group_nodes(group));
            (group, Replica::new(me, Arc::clone(&config), members).in_group(group, roster))
        });
        // Syncs are slow, so that those of a node's different groups overlap.
        let sync_time = Distribution::Uniform { min: MILLISECOND, max: 30 * MILLISECOND };
        (NodeMeta { sync_time, ..NodeMeta::new(format!("n{}", me.0 + 1), 0) }, Host(replicas.collect()))
    };
    let network = Network::uniform(Profile::new(Distribution::Constant(MILLISECOND), Transport::Datagram));
    Cluster::new(seed, network, (0..NODES).map(|index| node(NodeId(index))).collect())
}

/// Checks that every entry that a replica considers durable is on its group's disk. A sync by another group
/// on the same node must not count.
fn assert_stable_entries_are_on_disk(sim: &Cluster<Host>) {
    for (index, host) in sim.nodes().iter().enumerate() {
        assert_eq!(host.0.len(), 3);
        for (group, replica) in &host.0 {
            let disk = sim.disk(NodeId(index as u32)).0.get(group);
            let on_disk = disk.map_or(0, |disk| disk.log.last_index());
            assert!(
                replica.durable_index <= on_disk,
                "n{} group {group}: {} {on_disk}",
                index + 1,
                replica.durable_index
            );
        }
    }
}

#[test]
fn each_group_elects_one_leader_and_commits() {
    let mut sim = cluster(7);
    sim.schedule_fault(faults::on_nodes(SECOND, 300 * MILLISECOND, FaultKind::Crash { host: false }, &[149]));
    for step in 1..=300 {
        sim.run(step * 10 * MILLISECOND, u64::MAX);
        assert_stable_entries_are_on_disk(&sim);
    }
    for group in 0..NODES {
        let replicas: Vec<&Replica> = group_nodes(group)
            .iter()
            .filter_map(|node| {
                sim.nodes()[node.index()].0.iter().find(|(replica_group, _)| *replica_group == group)
            })
            .map(|(_, replica)| replica)
            .collect();
        let leaders = replicas.iter().filter(|replica| replica.role == Role::Leader).count();
        let committed = replicas.iter().map(|replica| replica.commit).max().unwrap_or(0);
        assert_eq!((replicas.len(), leaders), (3, 1), "group {group}");
        assert!(committed > 10, "group {group}: {committed}");
    }
}
