//! The picture on the stage: zones crossed by Paxos groups, and one of three clock boards.
//!
//! A story selects a board by spotlighting one of its ids:
//!
//! - One commit ([`commit`]): `timestamp`, `replication`, `commit-wait`, `first-reading`, `second-reading` and
//!   `last-reading`.
//! - The clients' last transactions ([`order`]): `transactions`, `read-timestamp`, and `txn-c1` for the timestamp
//!   of c1's transaction.
//! - Leases ([`leases`]): `lease`, `lease-wait`, `lock`, `answered`, `timeouts` and `waiting`.
//!
//! The map has the ids `zone-1` and `group-A`, and so on.

mod commit;
mod leases;
mod map;
mod order;

use netsplit_parts::client::Client;
use netsplit_parts::truetime::Interval;
use netsplit_sim::scene::{Counter, Scene, SceneContext, decimal};
use netsplit_sim::text;
use netsplit_sim::time::{MILLISECOND, Nanos};

use crate::Config;
use crate::library::Library;
use crate::server::{Member, Server};

/// The nodes and the engine's state.
struct Cluster<'a> {
    /// The servers, by node number.
    servers: Vec<&'a Server>,
    /// Each client's node number and library.
    libraries: Vec<(u32, &'a Library)>,
    config: &'a Config,
    context: &'a SceneContext<'a>,
}

pub(crate) fn scene(
    members: &[(usize, &Member)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let servers: Vec<&Server> = members.iter().filter_map(|(_, member)| member.spanserver()).collect();
    let libraries =
        members.iter().filter_map(|(node, member)| Some((*node as u32, member.library()?))).collect();
    let mut scene = Scene::default();
    let Some(&first) = servers.first() else { return scene };
    let cluster = Cluster { servers, libraries, config: &first.config, context };

    let spotlights = |ids: &[&str]| ids.iter().any(|id| context.is_subject(id));
    let is_healthy = cluster.available_groups() == cluster.config.groups;
    let shows_order = spotlights(order::IDS);
    let shows_commit = spotlights(commit::IDS) || is_healthy && !shows_order && !spotlights(leases::IDS);
    let commit = commit::latest(&cluster).filter(|_| shows_commit);
    match &commit {
        Some(commit) => commit.add_to(&mut scene),
        None if shows_order => order::add_to(&mut scene, &cluster),
        None => leases::add_to(&mut scene, &cluster),
    }
    map::add_to(&mut scene, &cluster, clients, commit.as_ref());
    scene
}

impl Cluster<'_> {
    fn nodes(&self) -> impl Iterator<Item = (u32, &Server)> {
        (0..).zip(self.servers.iter().copied())
    }

    /// A server's TrueTime interval, advanced from its last event to now.
    fn interval(&self, node: u32) -> Interval {
        self.servers[node as usize].interval_at(self.context.status(node).clock)
    }

    fn reaches_majority(&self, node: u32) -> bool {
        let reaches = |peer: u32| self.context.can_reach(node, peer) && self.context.can_reach(peer, node);
        self.nodes().filter(|(peer, _)| reaches(*peer)).count() * 2 > self.servers.len()
    }

    /// Whether a group has a leader that can commit.
    fn is_available(&self, group: u32) -> bool {
        let leads =
            |server: &Server| server.replicas.get(group as usize).is_some_and(|it| it.leader_state.is_some());
        self.nodes().any(|(node, server)| leads(server) && self.reaches_majority(node))
    }

    fn available_groups(&self) -> u32 {
        (0..self.config.groups).filter(|group| self.is_available(*group)).count() as u32
    }
}

/// Formats a duration as a number of milliseconds, without the unit.
fn milliseconds(duration: Nanos) -> String {
    let has_decimal = duration < 10 * MILLISECOND && !duration.is_multiple_of(MILLISECOND);
    decimal(duration as f64 / MILLISECOND as f64, u32::from(has_decimal))
}

/// The paper's ε, which is half of an interval's width.
pub(crate) fn uncertainty(interval: Interval) -> Nanos {
    interval.latest.saturating_sub(interval.earliest) / 2
}

fn uncertainty_counter(uncertainty: Nanos) -> Counter {
    Counter::new(text!("scene-spanner-uncertainty"), format!("±{}", milliseconds(uncertainty))).unit("ms")
}
