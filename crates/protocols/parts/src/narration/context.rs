//! The inputs from which a system derives its waits.

use std::ops::Deref;

use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::fault::{Entry, FaultKind, Selector};
use netsplit_sim::scene::SceneContext;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};
use netsplit_sim::{Cluster, Node, NodeId, Simulation};

use super::Reason;
use crate::client::Client;
use crate::host::Hosted;

/// The mean delay per job from which a slowdown is noticeable, as a fraction of the fastest link's latency.
const MIN_NOTICEABLE_DELAY: f64 = 0.25;

/// A simulation at one instant. It has all the methods of a [`SceneContext`].
///
/// A narrator may use what no node knows, such as whether a silent peer has really crashed. That lets it report only the
/// waits that matter: every follower always waits for a heartbeat, but only a late one is news.
pub struct NarrationContext<'a> {
    simulation: &'a dyn Simulation,
    settings: &'a Settings,
    scene: SceneContext<'a>,
    slow: Vec<NodeId>,
}

impl<'a> Deref for NarrationContext<'a> {
    type Target = SceneContext<'a>;

    fn deref(&self) -> &SceneContext<'a> {
        &self.scene
    }
}

impl<'a> NarrationContext<'a> {
    /// Observes a simulation that was built with these settings.
    pub fn new(simulation: &'a dyn Simulation, settings: &'a Settings) -> Self {
        let core = simulation.core();
        let slowed_by = |index: &_| match &core.entries[*index as usize] {
            Entry::Fault(fault) if matches!(fault.kind, FaultKind::Slow(_)) => core.selected(&fault.from),
            _ => Vec::new(),
        };
        let slow = core.active.iter().flat_map(slowed_by).collect();
        Self { simulation, settings, scene: SceneContext::new(core), slow }
    }

    pub fn simulation(&self) -> &'a dyn Simulation {
        self.simulation
    }

    /// Returns the system's settings, without the overrides for single nodes.
    pub fn settings(&self) -> &'a Settings {
        self.settings
    }

    /// Returns the states of all nodes, or none if they have another type. A crashed node has its initial state.
    pub fn nodes<N: Node>(&self) -> &'a [N] {
        let cluster = self.simulation.as_cluster().and_then(|any| any.downcast_ref::<Cluster<N>>());
        cluster.map_or(&[], Cluster::nodes)
    }

    /// Returns the servers of a system [with clients](crate::host), except for spares that have not joined.
    pub fn servers<S>(&self) -> Vec<(u32, &'a S)>
    where
        Hosted<S>: Node,
    {
        let nodes = (0..).zip(self.nodes::<Hosted<S>>()).filter(|(node, _)| self.is_present(*node));
        nodes.filter_map(|(node, hosted)| Some((node, hosted.server()?))).collect()
    }

    /// Returns the clients of a system whose servers have the type `S`.
    pub fn clients<S>(&self) -> Vec<(u32, &'a Client)>
    where
        Hosted<S>: Node,
    {
        let nodes = (0..).zip(self.nodes::<Hosted<S>>());
        nodes.filter_map(|(node, hosted)| Some((node, hosted.client()?))).collect()
    }

    /// Returns whether both nodes are running, and messages pass in both directions.
    pub fn are_connected(&self, one: u32, other: u32) -> bool {
        self.can_reach(one, other) && self.can_reach(other, one)
    }

    /// Returns whether a node's machine refuses connections at once, because only its process is down.
    pub fn refuses_connections(&self, node: u32) -> bool {
        let state = &self.core.nodes[node as usize];
        !state.up && !state.is_powered_off
    }

    /// Returns whether a node's disk is neither stalled nor full.
    pub fn can_sync(&self, node: u32) -> bool {
        let state = &self.core.nodes[node as usize];
        !state.is_disk_stalled && !state.is_disk_full
    }

    /// Returns whether a fault slows down a node's work enough to notice beside the network's latency.
    pub fn is_slow(&self, node: u32) -> bool {
        let work = self.core.slowed_work(NodeId(node));
        let latencies = self.core.network.profiles.iter().map(|link| link.latency.mean());
        self.has_slow_fault(node)
            && work.delay > work.jobs as f64 * latencies.fold(f64::MAX, f64::min) * MIN_NOTICEABLE_DELAY
    }

    /// Returns whether a `slow` fault is active on a node, even if the node has too little work to be [slow](Self::is_slow).
    pub fn has_slow_fault(&self, node: u32) -> bool {
        self.slow.contains(&NodeId(node))
    }

    /// Returns how long ago a node's [monotonic clock](netsplit_sim::Context::elapsed) showed this time.
    pub fn since(&self, node: u32, elapsed: Nanos) -> Nanos {
        self.status(node).elapsed.saturating_sub(elapsed)
    }

    /// Returns the median time for a message and its reply, including the delays that faults add.
    pub fn round_trip(&self, one: u32, other: u32) -> Nanos {
        let one = NodeId(one);
        let other = NodeId(other);
        self.latency(one, other).saturating_add(self.latency(other, one))
    }

    fn latency(&self, from: NodeId, to: NodeId) -> Nanos {
        let has = |side: &[Selector], node| side.is_empty() || self.core.selected(side).contains(&node);
        let delay = |index: &u32| {
            let Entry::Fault(fault) = &self.core.entries[*index as usize] else { return None };
            let FaultKind::Latency(delay) = fault.kind else { return None };
            let affects = |from, to| has(&fault.from, from) && has(&fault.to, to);
            (affects(from, to) || !fault.directed && affects(to, from)).then_some(delay)
        };
        let delays = self.core.active.iter().filter_map(delay);
        delays.fold(self.core.median_latency(from, to), Nanos::saturating_add)
    }

    /// Returns the time in which the best-placed of `voters` gets `quorum` votes, each of which is synced to disk first.
    pub fn quorum_round_trip(&self, voters: &[u32], quorum: usize) -> Option<Nanos> {
        let from = |&center: &u32| {
            let vote = |&voter: &u32| {
                let trip = if voter == center { 0 } else { self.round_trip(center, voter) };
                trip.saturating_add(self.core.meta[voter as usize].sync_time.mean() as Nanos)
            };
            let mut times = Vec::from_iter(voters.iter().map(vote));
            netsplit_sim::small::sort_by_key(&mut times, |time| *time);
            times.get(quorum.saturating_sub(1)).copied()
        };
        voters.iter().filter_map(from).min()
    }

    /// Returns a blocking wait with `$trip` and `$timeout`, if the round trip between two nodes exceeds a timeout.
    pub fn late_reply(&self, id: &'static str, node: u32, peer: u32, timeout: Nanos) -> Option<Reason> {
        let trip = (node != peer && self.are_connected(node, peer)).then(|| self.round_trip(node, peer))?;
        Some(too_late(id, trip, timeout)?.by([node]).awaiting([peer]))
    }

    /// Like [`Self::late_reply`], for the [round trip to a quorum](Self::quorum_round_trip).
    pub fn late_quorum(
        &self,
        id: &'static str,
        voters: &[u32],
        quorum: usize,
        timeout: Nanos,
    ) -> Option<Reason> {
        too_late(id, self.quorum_round_trip(voters, quorum)?, timeout)
    }

    /// Returns this message as a risk to consistency and to durability, once any node has lost its disk.
    pub fn lost_disk_risks(&self, id: &'static str) -> Vec<Reason> {
        let is_lost_disk = |entry: &Entry| matches!(entry, Entry::Fault(fault) if fault.kind == FaultKind::LoseDisk && fault.at <= self.now());
        if !self.core.entries.iter().any(is_lost_disk) {
            return Vec::new();
        }
        [Aspect::Consistency, Aspect::Durability].map(|aspect| Reason::risk(aspect, Text::new(id))).into()
    }
}

fn too_late(id: &'static str, trip: Nanos, timeout: Nanos) -> Option<Reason> {
    let text = || Text::new(id).with("trip", Arg::Time(trip)).with("timeout", Arg::Time(timeout));
    (trip >= timeout).then(|| Reason::blocking(text()))
}
