//! Whether a coordinator finds as many replicas as the consistency levels need.

use netsplit_parts::narration::{NarrationContext, Reason, ReasonKind};
use netsplit_sim::NodeId;
use netsplit_sim::view::Text;

use super::{Servers, nodes};
use crate::params::{Level, Zones};
use crate::server::Server;
use crate::view::share_of;

/// The cluster as one coordinator finds it.
struct Coordinator<'a> {
    context: &'a NarrationContext<'a>,
    servers: &'a Servers<'a>,
    server: &'a Server,
}

/// Explains the situation of the coordinator that reaches the fewest nodes, among those that clients can use.
pub(super) fn waits<'a>(context: &'a NarrationContext<'a>, servers: &'a Servers<'a>) -> Vec<Reason> {
    let clients = context.clients::<Server>();
    let accepting = servers.iter().filter(|(_, server)| nodes::accepts_clients(context, server));
    let coordinators = accepting.map(|(_, server)| Coordinator { context, servers, server });
    let worst = coordinators.min_by_key(|it| {
        let has_client = clients.iter().any(|(client, _)| context.are_connected(*client, it.server.me.0));
        let recent = &*it.server.recent;
        let is_affected = recent.held_up.is_some() || recent.refused.is_some();
        (!has_client, it.nodes_where(|other| it.reaches(other)).len(), !is_affected)
    });
    match worst {
        Some(coordinator) => coordinator.waits(),
        None => vec![Reason::blocking(Text::new("why-cassandra-no-coordinator"))],
    }
}

impl Coordinator<'_> {
    fn waits(&self) -> Vec<Reason> {
        let config = &self.server.plan.config;
        let read = if config.lwt { Level::Quorum } else { config.read };
        let mut waits = self.shortfalls(read);
        let silent = self.owners_except(&self.nodes_where(|other| self.reaches(other)));
        let level = [read, config.write].into_iter().max_by_key(|level| self.server.plan.block_for(*level));
        let level = level.unwrap_or(read);
        let has_enough = waits.is_empty();
        waits.extend(silent.iter().find_map(|node| self.detection(*node, has_enough)));
        if has_enough && !silent.is_empty() {
            waits.push(
                self.counted(Reason::tolerated(Text::new("why-cassandra-enough")), level).awaiting(silent),
            );
        }
        let is_slow = |other: &Server| self.context.is_slow(other.me.0);
        let slow = self.nodes_where(|other| self.reaches(other) && is_slow(other));
        if !slow.is_empty() {
            let fast = self.nodes_where(|other| self.reaches(other) && !is_slow(other));
            let (fewest, _) = self.availability(level, &fast);
            let wait = if fewest >= self.required(level) {
                Reason::tolerated(Text::new("why-cassandra-slow-replica"))
            } else {
                self.vary_levels(Reason::degrading(Text::new("why-cassandra-slow-needed")))
            };
            waits.push(self.counted(wait, level).by(slow));
        }
        waits
    }

    /// Reports the operations for which some rows have too few replicas. `read` is the level of the reads.
    fn shortfalls(&self, read: Level) -> Vec<Reason> {
        let config = &self.server.plan.config;
        let setting = if config.lwt { "lwt" } else { "read" };
        // At ANY, a hint stands in for all replicas.
        let needs_replicas = config.write != Level::Any || !config.hinted_handoff;
        match (
            self.shortfall(setting, read),
            self.shortfall("write", config.write).filter(|_| needs_replicas),
        ) {
            (Some((wait, percent)), Some((_, other))) if percent == other => {
                vec![wait.with("operation", if config.lwt { "lwt" } else { "both" })]
            }
            (reads, writes) => [(reads, setting), (writes, "write")]
                .into_iter()
                .filter_map(|(shortfall, operation)| Some(shortfall?.0.with("operation", operation)))
                .collect(),
        }
    }

    /// Names the levels of reads and writes, alone and together, the strongest first. Local levels differ only with several datacenters.
    fn vary_levels(&self, reason: Reason) -> Reason {
        let levels: &[_] = match self.server.plan.config.zones {
            Zones::Racks => &["quorum", "one"],
            Zones::Datacenters => &["quorum", "local_quorum", "local_one"],
        };
        let groups: [&[_]; 3] = [&["write"], &["read"], &["write", "read"]];
        groups.into_iter().fold(reason, |reason, ids| {
            reason.vary_together(ids.iter().copied()).among(levels.iter().copied())
        })
    }

    /// Reports that some rows have too few replicas for the level that `setting` chooses, with their share of the ring (%).
    fn shortfall(&self, setting: &'static str, level: Level) -> Option<(Reason, u64)> {
        let is_ready = |other: &Server| {
            let has_data = setting == "write" || self.server.serves_reads(other.me);
            let acknowledges = setting == "read" || !nodes::waits_for_disk(self.context, other);
            self.reaches(other) && self.server.is_up(other.me) && has_data && acknowledges
        };
        let ready = self.nodes_where(is_ready);
        let ((have, share), need) = (self.availability(level, &ready), self.required(level));
        if have >= need {
            return None;
        }
        let missing = self.owners_except(&ready);
        let id = if missing.is_empty() {
            "why-cassandra-too-few-nodes"
        } else if self.server.plan.is_per_datacenter(level) {
            "why-cassandra-too-few-in-datacenter"
        } else if ready == self.nodes_where(|other| self.reaches(other)) {
            "why-cassandra-too-few-up"
        } else {
            "why-cassandra-too-few-ready"
        };
        let percent = ((share * 100.0).round() as u64).max(1);
        let wait = self.counted(Reason::blocking(Text::new(id)), level).tally(have as u64, need as u64);
        let wait = wait.by([self.server.me.0]).awaiting(missing).with("percent", percent);
        let wait = self.vary_levels(wait.setting(setting)).vary("replication");
        Some((if percent < 100 { wait.at_most_degrading() } else { wait }, percent))
    }

    /// Explains why a node that does not answer is still marked as up.
    fn detection(&self, node: u32, has_enough: bool) -> Option<Reason> {
        let (me, config) = (self.server.me.0, &self.server.config);
        let peer = self.server.peers.get(&node).filter(|peer| peer.alive)?;
        let (_, silent) = self.servers.iter().find(|(other, _)| *other == node)?;
        let relays = |other: &Server| self.reaches(other) && self.context.are_connected(other.me.0, node);
        let wait = if silent.halted.is_some() {
            return None;
        } else if !self.nodes_where(relays).is_empty() {
            Reason::tolerated(Text::new("why-cassandra-indirect-gossip")).by([me])
        } else {
            let silence = self.context.since(me, peer.last_heartbeat);
            let wait = Reason::tolerated(Text::new("why-cassandra-silent"));
            wait.timer(me, silence, peer.tolerated_silence(config)).setting("phi_convict_threshold")
        };
        let mut wait = wait.awaiting([node]);
        if has_enough && !config.speculates() {
            wait.kind = ReasonKind::Degrading;
            return Some(wait.with("reads", "wait").vary("speculative_retry").vary("phi_convict_threshold"));
        }
        Some(wait.with("reads", if has_enough { "retry" } else { "short" }))
    }

    /// The replicas that a level needs. For EACH_QUORUM, that is the number in each datacenter.
    fn required(&self, level: Level) -> usize {
        let plan = &self.server.plan;
        plan.block_for(if plan.is_per_datacenter(level) { Level::LocalQuorum } else { level })
    }

    /// Returns the fewest replicas that any range has among `nodes` for one quota, and the share of the ring that has
    /// too few.
    fn availability(&self, level: Level, nodes: &[u32]) -> (usize, f64) {
        let (plan, ring) = (&self.server.plan, &self.server.ring.current);
        let quotas = plan.quotas(level, self.server.me, &[]);
        let (need, mut fewest, mut share) = (self.required(level), usize::MAX, 0.0);
        for (index, (range, _)) in ring.spans().enumerate() {
            let replicas = ring.replicas_at(index).filter(|node| nodes.binary_search(&node.0).is_ok());
            let count = quotas.iter().map(|quota| quota.count(replicas.clone(), plan)).min().unwrap_or(0);
            fewest = fewest.min(count);
            if count < need {
                share += share_of(&range);
            }
        }
        (fewest, share)
    }

    /// Adds a level's name, the replicas that count toward it, and how many of them it needs.
    fn counted(&self, reason: Reason, level: Level) -> Reason {
        let plan = &self.server.plan;
        let is_each = plan.is_per_datacenter(level);
        let copies = if level.is_local() || is_each { plan.config.replication } else { plan.copies() };
        let setting = match level {
            _ if level == plan.config.write => "write",
            _ if plan.config.lwt => "lwt",
            _ => "read",
        };
        let reason = reason.with("level", level.name()).with("copies", copies);
        reason
            .with("required", self.required(level) as u64)
            .with("scope", if is_each { "each" } else { "all" })
            .setting(setting)
    }

    fn reaches(&self, other: &Server) -> bool {
        other.halted.is_none() && self.context.are_connected(self.server.me.0, other.me.0)
    }

    fn nodes_where(&self, is_included: impl Fn(&Server) -> bool) -> Vec<u32> {
        self.servers.iter().filter(|(_, server)| is_included(server)).map(|(node, _)| *node).collect()
    }

    /// Returns the nodes that own tokens, apart from `excluded`.
    fn owners_except(&self, excluded: &[u32]) -> Vec<u32> {
        let ring = &self.server.ring.current;
        let is_owner =
            |node: u32| (0..ring.len()).any(|at| ring.replicas_at(at).next() == Some(NodeId(node)));
        self.nodes_where(|other| !excluded.contains(&other.me.0) && is_owner(other.me.0))
    }
}
