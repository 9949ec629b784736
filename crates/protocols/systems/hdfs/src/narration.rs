//! Says what the cluster is waiting for and what it decides.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, QuorumTally, Reason};
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::client::NAMENODE_TIMEOUT;
use crate::takeover::QUORUM_TIMEOUT;
use crate::{Config, Member, NameNode, Plan, State};

/// Only this many files are searched for a block without a reachable replica.
const MAX_FILES: usize = 1_000;

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Peak("lacking"), Cost::Peak("missing")]);

fn decide(note: &Text, settings: &Settings) -> Option<Reason> {
    let decision = Reason::decision;
    Some(match note.id {
        "hdfs-dead" | "hdfs-silent" => {
            with_intervals(decision(Decision::Detect), &Config::of(settings)).vary("scale")
        }
        "hdfs-fenced" | "hdfs-no-quorum" | "hdfs-journal-failed" | "hdfs-steps-down" => {
            decision(Decision::Detect)
        }
        // The first takeover is part of the start-up.
        "hdfs-active" if note.args.contains(&("epoch", Arg::Number(1))) => return None,
        "hdfs-active" => decision(Decision::Elect),
        "hdfs-new-report" => decision(Decision::Detect),
        "hdfs-abandons" | "hdfs-recovers" => decision(Decision::Reroute),
        "hdfs-out-of-space" | "hdfs-no-datanode" | "hdfs-gives-up" => decision(Decision::Refuse),
        "hdfs-missing" => decision(Decision::Refuse).adjustable("replication"),
        "hdfs-copies" => decision(Decision::Repair).setting("replication"),
        "hdfs-replaces" | "hdfs-resends-log" => decision(Decision::Repair),
        "hdfs-leaves-safe-mode" | "hdfs-has-space" | "hdfs-forced-out-of-safe-mode" => {
            decision(Decision::Recover)
        }
        _ => return None,
    })
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let members = context.servers::<Member>();
    let namenodes: Vec<(u32, &NameNode)> =
        members.iter().filter_map(|(node, it)| Some((*node, it.namenode()?))).collect();
    let running = || namenodes.iter().copied().filter(|(node, _)| context.is_running(*node));
    if let Some((node, active)) = running().filter(|(_, it)| it.is_active()).max_by_key(|(_, it)| it.epoch) {
        let cluster = Cluster { context, plan: &active.plan, node, active };
        reasons.extend(cluster.namenode_wait());
        reasons.extend(cluster.client_wait(&members));
        if let Some((old, _)) = running().find(|(other, it)| *other != node && it.is_active()) {
            let wait = Reason::degrading(Text::new("why-hdfs-two-active")).explains(&["linearizable"]);
            reasons.push(wait.by([old]).awaiting([node]));
        }
        // A NameNode that is cut off misses every heartbeat, which says nothing about the DataNodes.
        if active.plan.journals.iter().any(|journal| context.are_connected(node, journal.0)) {
            reasons.extend(cluster.datanode_waits());
            reasons.extend(cluster.spare_waits());
        }
    } else if !namenodes.is_empty() {
        reasons.push(without_active(context, &running().collect::<Vec<_>>()));
    }
    let config = Config::of(context.settings());
    reasons.push(
        with_intervals(Reason::standing_rule(Text::new("why-hdfs-rule")), &config).setting("replication"),
    );
    if !config.hsync {
        reasons.push(
            Reason::risk(Aspect::Durability, Text::new("why-hdfs-risk-page-cache")).adjustable("hsync"),
        );
    }
    reasons
        .push(Reason::risk(Aspect::Durability, Text::new("why-hdfs-risk-disks")).adjustable("replication"));
    reasons.push(Reason::risk(Aspect::Consistency, Text::new("why-hdfs-risk-stale")));
}

/// Explains why none of the running NameNodes serves clients.
fn without_active(context: &NarrationContext<'_>, running: &[(u32, &NameNode)]) -> Reason {
    let blocking = |id| Reason::blocking(Text::new(id));
    let taking_over =
        running.iter().find(|(_, it)| matches!(it.state, State::Fencing(_) | State::Claiming(_)));
    // A standby that was not restarted is the better choice, because it is not in safe mode.
    let standby =
        running.iter().filter(|(_, it)| it.state == State::Standby).min_by_key(|(_, it)| it.in_safe_mode);
    if let Some((node, namenode)) = taking_over {
        count_journals(blocking("why-hdfs-takeover").by([*node]), context, *node, namenode)
    } else if let Some((node, _)) = standby {
        let has_restarted =
            running.iter().any(|(node, _)| context.core.nodes[*node as usize].incarnation > 0);
        blocking("why-hdfs-standby")
            .by([*node])
            .with("case", if has_restarted { "restarted" } else { "other" })
    } else {
        blocking("why-hdfs-no-namenode")
    }
}

/// Adds the number of JournalNodes that can store a NameNode's edits, and names the others.
fn count_journals(reason: Reason, context: &NarrationContext<'_>, node: u32, namenode: &NameNode) -> Reason {
    let journals = &namenode.plan.journals;
    let is_missing = |journal: &u32| !context.are_connected(node, *journal) || !context.can_sync(*journal);
    let reason = reason.awaiting(journals.iter().map(|journal| journal.0).filter(is_missing));
    let working = journals.len() - reason.awaited.len();
    reason.tally(working as u64, namenode.majority() as u64).with("total", journals.len() as u64)
}

fn with_intervals(reason: Reason, config: &Config) -> Reason {
    reason
        .with("dead", Arg::Time(config.dead_interval()))
        .with("recheck", Arg::Time(config.recheck_interval()))
        .with("socket", Arg::Time(config.socket_timeout(0)))
}

/// A cluster with an active NameNode that is running.
struct Cluster<'a> {
    context: &'a NarrationContext<'a>,
    plan: &'a Plan,
    node: u32,
    active: &'a NameNode,
}

impl Cluster<'_> {
    fn namenode_wait(&self) -> Option<Reason> {
        let (context, node, active) = (self.context, self.node, self.active);
        let blocking = |id| Reason::blocking(Text::new(id));
        let journals = count_journals(blocking("why-hdfs-no-journal-quorum"), context, node, active);
        let disk = &context.core.nodes[node as usize];
        let interval = Arg::Time(self.plan.config.resource_check_interval());
        let wait = if journals.tally.is_some_and(|QuorumTally { received: have, needed: need }| have < need) {
            let wait = journals.with("timeout", Arg::Time(QUORUM_TIMEOUT)).vary("journalnodes");
            let Some(oldest) = active.pending_calls.front() else { return Some(wait.by([node])) };
            return Some(wait.timer(node, context.since(node, oldest.arrived_at), QUORUM_TIMEOUT));
        } else if active.ran_out_of_space {
            blocking("why-hdfs-safe-mode-disk").with("interval", interval)
        } else if active.in_safe_mode {
            blocking("why-hdfs-safe-mode")
                .with("extension", Arg::Time(self.plan.config.safe_mode_extension()))
                .vary("scale")
        } else if disk.is_disk_stalled {
            blocking("why-hdfs-namenode-stalled")
        } else if disk.is_disk_full {
            Reason::tolerated(Text::new("why-hdfs-namenode-full")).with("interval", interval)
        } else if context.is_slow(node) {
            Reason::degrading(Text::new("why-hdfs-namenode-slow"))
        } else {
            return None;
        };
        Some(wait.by([node]))
    }

    /// Finds a client that is connected to DataNodes, but calls a NameNode that does not answer.
    fn client_wait(&self, members: &[(u32, &Member)]) -> Option<Reason> {
        let context = self.context;
        members.iter().find_map(|(node, member)| {
            let writer = member.writer().filter(|writer| !writer.pending.is_empty())?;
            let target = self.plan.namenodes.get(writer.active)?.0;
            let is_silent = !context.are_connected(*node, target) && !context.refuses_connections(target);
            (is_silent && self.datanodes().any(|it| context.are_connected(*node, it))).then(|| {
                let wait =
                    Reason::blocking(Text::new("why-hdfs-silent-namenode")).by([*node]).awaiting([target]);
                wait.with("timeout", Arg::Time(NAMENODE_TIMEOUT))
            })
        })
    }

    fn datanodes(&self) -> impl Iterator<Item = u32> {
        self.plan.datanodes.iter().map(|node| node.0)
    }

    fn datanode_waits(&self) -> Vec<Reason> {
        let (context, config) = (self.context, &self.plan.config);
        let disk = |node: u32| &context.core.nodes[node as usize];
        let (heard, unheard): (Vec<u32>, Vec<u32>) =
            self.datanodes().partition(|it| context.can_reach(*it, self.node));
        let mut waits = Vec::new();
        if !unheard.is_empty() {
            waits.extend(self.unreachable_block(&unheard));
            waits.extend(unheard.iter().map(|node| self.unheard_datanode(*node)));
        }
        let mut add = |wait: Reason, applies: &dyn Fn(u32) -> bool| {
            let wait = wait.by(heard.iter().copied().filter(|node| applies(*node)));
            if !wait.nodes.is_empty() {
                waits.push(wait);
            }
        };
        if heard.iter().all(|node| disk(*node).is_disk_full) {
            add(Reason::blocking(Text::new("why-hdfs-all-full")), &|_| true);
        } else {
            add(Reason::tolerated(Text::new("why-hdfs-datanode-full")), &|node| disk(node).is_disk_full);
        }
        let stalled = if config.hsync {
            Reason::blocking(Text::new("why-hdfs-hsync-stalled")).vary("hsync")
        } else {
            Reason::tolerated(Text::new("why-hdfs-datanode-stalled"))
        };
        add(stalled.setting("hsync"), &|node| disk(node).is_disk_stalled);
        let cut = with_intervals(Reason::degrading(Text::new("why-hdfs-datanode-link")), config);
        add(cut.vary("scale"), &|node| heard.iter().any(|other| !context.are_connected(node, *other)));
        add(Reason::degrading(Text::new("why-hdfs-datanode-slow")), &|node| context.is_slow(node));
        waits
    }

    /// Explains what the NameNode and the clients do about a DataNode whose heartbeats have stopped.
    fn unheard_datanode(&self, datanode: u32) -> Reason {
        let config = &self.plan.config;
        let Some(descriptor) = self.active.nodes.get(&NodeId(datanode)).filter(|it| it.is_live) else {
            return Reason::tolerated(Text::new("why-hdfs-datanode-dead"))
                .by([self.node])
                .awaiting([datanode]);
        };
        let wait = if self.context.refuses_connections(datanode) {
            Reason::tolerated(Text::new("why-hdfs-datanode-refuses"))
        } else {
            Reason::blocking(Text::new("why-hdfs-datanode-silent"))
        };
        let wait = wait.timer(
            self.node,
            self.context.since(self.node, descriptor.last_heartbeat),
            config.dead_interval(),
        );
        with_intervals(wait, config).awaiting([datanode]).vary("scale")
    }

    /// Finds a file whose replicas are all on DataNodes that have stopped.
    fn unreachable_block(&self, unheard: &[u32]) -> Option<Reason> {
        let space = &self.active.namespace;
        let is_stopped = |node: NodeId| unheard.contains(&node.0) && !self.context.is_running(node.0);
        let mut blocks = space.files.values().take(MAX_FILES).filter_map(|id| space.block(*id));
        let block = blocks.find(|block| self.active.replicas(*block).all(is_stopped))?;
        Some(
            Reason::degrading(Text::new("why-hdfs-unreachable-block"))
                .with("block", block.id)
                .adjustable("replication"),
        )
    }

    /// Explains why the cluster can do without a JournalNode or the standby.
    fn spare_waits(&self) -> Vec<Reason> {
        let context = self.context;
        let tolerated = |id| Reason::tolerated(Text::new(id)).by([self.node]);
        let mut waits = Vec::new();
        let missing = count_journals(tolerated("why-hdfs-journal-missing"), context, self.node, self.active);
        let slow = self.plan.journals.iter().map(|node| node.0).filter(|node| context.is_slow(*node));
        let slow = tolerated("why-hdfs-journal-slow").awaiting(slow);
        let spare = self.plan.journals.len() - self.active.majority();
        if (1..=spare).contains(&missing.awaited.len()) {
            waits.push(missing);
        } else if missing.awaited.is_empty() && (1..=spare).contains(&slow.awaited.len()) {
            waits.push(slow);
        }
        let is_impaired = |node: &u32| {
            !context.are_connected(self.node, *node) || !context.can_sync(*node) || context.is_slow(*node)
        };
        let other =
            self.plan.namenodes.iter().map(|node| node.0).filter(|node| *node != self.node).find(is_impaired);
        waits.extend(other.map(|node| tolerated("why-hdfs-other-namenode").awaiting([node])));
        waits
    }
}
