//! Whether a coordinator finds its quorums, and what each kind of fault does to a node.

use netsplit_parts::narration::{NarrationContext, Reason};

use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::{Arg, Text};

use super::{keep_siblings, with_quorums};
use crate::params::{Config, Coordination, Storage, Versioning};
use crate::server::Server;

struct Cluster<'a> {
    context: &'a NarrationContext<'a>,
    config: &'a Config,
    /// The running storage nodes.
    nodes: Vec<&'a Server>,
    /// The running clients.
    libraries: Vec<&'a Server>,
}

/// Returns the current waits. A healthy cluster has none.
pub(super) fn all<'a>(context: &'a NarrationContext<'a>, config: &'a Config) -> Vec<Reason> {
    let running = context.servers::<Server>().into_iter().filter(|(node, _)| context.is_running(*node));
    let (libraries, nodes) = running.map(|(_, server)| server).partition(|server| server.is_client());
    let cluster = Cluster { context, config, nodes, libraries };
    if cluster.nodes.is_empty() {
        return vec![Reason::blocking(Text::new("why-dynamo-no-nodes"))];
    }
    let mut waits = Vec::from_iter(cluster.worst_coordinator().and_then(|it| cluster.quorum(it)));
    waits.extend(cluster.libraries.iter().find_map(|library| cluster.unnoticed(library)));
    waits.extend(cluster.nodes.iter().filter_map(|node| cluster.own_wait(node)));
    waits.extend(cluster.wrong_clock());
    waits
}

impl<'a> Cluster<'a> {
    fn coordinators(&self) -> &[&'a Server] {
        if self.config.coordination == Coordination::Client { &self.libraries } else { &self.nodes }
    }

    /// Returns the coordinator that the fewest nodes answer, among those that clients can use.
    fn worst_coordinator(&self) -> Option<&'a Server> {
        self.coordinators().iter().copied().min_by_key(|it| {
            let answering = it.ring.members.iter().filter(|node| self.answers(it, **node)).count();
            (!self.has_client(it.me.0), answering, self.waits_for_disk(it.me.0))
        })
    }

    fn has_client(&self, node: u32) -> bool {
        self.libraries.iter().any(|library| self.context.are_connected(library.me.0, node))
    }

    /// Returns whether a node's responses wait for a disk that is stalled or full.
    fn waits_for_disk(&self, node: u32) -> bool {
        let state = &self.context.core.nodes[node as usize];
        state.is_disk_full || state.is_disk_stalled && self.config.storage == Storage::Durable
    }

    fn answers(&self, coordinator: &Server, node: u32) -> bool {
        self.context.are_connected(coordinator.me.0, node) && !self.waits_for_disk(node)
    }

    /// Explains whether a coordinator can do without the nodes that do not answer it.
    fn quorum(&self, coordinator: &Server) -> Option<Reason> {
        let (config, ring) = (self.config, &coordinator.ring);
        let silent =
            Vec::from_iter(ring.members.iter().copied().filter(|node| !self.answers(coordinator, *node)));
        if silent.is_empty() {
            return None;
        }
        let answering = ring.members.len() - silent.len();
        let usable = (0..ring.owners.len() as u32).map(|partition| match ring.homes(partition) {
            homes if config.hinted_handoff => homes.len().min(answering),
            homes => homes.iter().filter(|node| !silent.contains(node)).count(),
        });
        let (have, most) = (usable.clone().min()?, usable.max()?);
        let (setting, size) =
            if config.read > config.write { ("read", config.read) } else { ("write", config.write) };
        let need = config.quorum(size, ring.members.len());
        let is_other_side = |node: &u32| self.has_client(*node) && !self.waits_for_disk(*node);
        let wait = if have < need {
            let wait = self.shortfall().adjustable(setting).vary_together(["read", "write"]);
            if most < need { wait } else { wait.at_most_degrading() }
        } else if !coordinator.is_client() && silent.iter().any(is_other_side) {
            Reason::degrading(Text::new("why-dynamo-split")).setting("versioning")
        } else if config.hinted_handoff && answering >= config.copies as usize {
            Reason::tolerated(Text::new("why-dynamo-stand-ins")).setting("hinted_handoff")
        } else {
            Reason::tolerated(Text::new("why-dynamo-enough")).setting(setting)
        };
        Some(wait.by([coordinator.me.0]).awaiting(silent).tally(have as u64, need as u64))
    }

    /// Reports that too few nodes can count toward a quorum.
    fn shortfall(&self) -> Reason {
        let quorum = if self.config.hinted_handoff { "sloppy" } else { "strict" };
        Reason::blocking(Text::new("why-dynamo-too-few")).with("quorum", quorum).vary("hinted_handoff")
    }

    /// Reports the silent nodes that a client still sends requests to.
    fn unnoticed(&self, library: &Server) -> Option<Reason> {
        let is_unnoticed = |node: &u32| {
            library.is_healthy(*node)
                && !self.context.are_connected(library.me.0, *node)
                && !self.context.refuses_connections(*node)
        };
        let (members, client) = (&library.ring.members, library.me.0);
        let silent = Vec::from_iter(members.iter().copied().filter(is_unnoticed));
        let uses_any_node = self.config.coordination == Coordination::Server && !self.config.affinity;
        let has_alternative = members.iter().any(|node| self.context.are_connected(client, *node));
        (uses_any_node && has_alternative && !silent.is_empty()).then(|| {
            let wait = Reason::degrading(Text::new("why-dynamo-unnoticed")).by([client]).awaiting(silent);
            wait.with("timeout", Arg::Time(library.request_timeout())).adjustable("patience")
        })
    }

    fn own_wait(&self, server: &Server) -> Option<Reason> {
        let (context, config, node) = (self.context, self.config, server.me.0);
        let state = &context.core.nodes[node as usize];
        let started_empty = state.incarnation > 0 && server.store.born == Some(state.incarnation);
        let wait = if self.waits_for_disk(node) {
            Reason::degrading(Text::new("why-dynamo-no-disk")).adjustable("patience")
        } else if state.is_disk_stalled {
            Reason::tolerated(Text::new("why-dynamo-stalled-buffer")).setting("storage")
        } else if started_empty && context.status(node).elapsed < config.interval {
            Reason::tolerated(Text::new("why-dynamo-empty-disk")).setting("copies")
        } else if context.is_slow(node) {
            self.slowness()
        } else {
            return None;
        };
        Some(wait.by([node]))
    }

    /// Explains which requests a slow node delays.
    fn slowness(&self) -> Reason {
        let config = self.config;
        let slow = self.nodes.iter().filter(|it| self.context.is_slow(it.me.0)).count() as u32;
        let wait = if config.read.max(config.write) + slow > config.copies {
            let wait = Reason::degrading(Text::new("why-dynamo-slow-needed")).vary("patience");
            with_quorums(wait, config).vary_together(["read", "write"])
        } else if config.coordination == Coordination::Server {
            Reason::degrading(Text::new("why-dynamo-slow-coordinator")).adjustable("coordination")
        } else {
            Reason::tolerated(Text::new("why-dynamo-slow-replica")).setting("patience")
        };
        wait.with("timeout", Arg::Time(config.patience))
    }

    fn wrong_clock(&self) -> Option<Reason> {
        let error = |node: u32| self.context.status(node).clock.abs_diff(self.context.now());
        let all = self.coordinators().iter().chain(&self.nodes).chain(&self.libraries);
        let node = all.map(|it| it.me.0).find(|node| error(*node) >= MILLISECOND)?;
        let wait = if self.config.versioning != Versioning::Timestamps {
            Reason::tolerated(Text::new("why-dynamo-clock-unused")).setting("versioning")
        } else if self.coordinators().iter().any(|it| it.me.0 == node) {
            keep_siblings(Reason::degrading(Text::new("why-dynamo-clock")))
        } else {
            Reason::tolerated(Text::new("why-dynamo-clock-elsewhere")).setting("coordination")
        };
        Some(wait.by([node]).with("error", Arg::Time(error(node))))
    }
}
