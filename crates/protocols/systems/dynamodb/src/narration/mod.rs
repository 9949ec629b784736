//! Says what the partitions and the routers are waiting for, and what the replicas decide.

mod partition;
mod routers;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_parts::paxos::narration::{lost_disk_risks, without_repeats};
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::Text;

use crate::scene::Cluster;
use crate::{Config, Member, PlantedBug, Reads};
use partition::Partition;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Lowest("leaders"),
    Cost::Divergence("index_behind"),
    Cost::Divergence("regions_behind"),
]);

fn decide(note: &Text, settings: &Settings) -> Option<Reason> {
    let decision = Reason::decision;
    Some(match note.id {
        "dynamodb-doubts" | "dynamodb-doubts-all" => decision(Decision::Detect).setting("silence"),
        "dynamodb-lease-over" => decision(Decision::Detect).setting("lease"),
        "dynamodb-falls" if Config::of(settings).asks_first => decision(Decision::Detect),
        "dynamodb-falls" => decision(Decision::Detect).adjustable("asks_first"),
        "dynamodb-drops" => decision(Decision::Refuse).setting("asks_first"),
        "dynamodb-waits" => decision(Decision::Elect).setting("lease"),
        "dynamodb-serves" => decision(Decision::Elect),
        "dynamodb-log-replica" | "dynamodb-new-copy" => decision(Decision::Repair),
        "dynamodb-returns" | "dynamodb-votes-again" => decision(Decision::Recover),
        "dynamodb-router-restarts" | "dynamodb-directory-restarts" => decision(Decision::Recover),
        "dynamodb-loses" => decision(Decision::Discard)
            .adjustable("regions")
            .explains(&["concurrent_kept", "no_write_dropped"]),
        _ => return None,
    })
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let members: Vec<_> =
        context.servers::<Member>().into_iter().map(|(node, it)| (node as usize, it)).collect();
    let Some(server) = members.iter().find_map(|(_, member)| member.storage()) else { return };
    let cluster = Cluster { members: &members, layout: &server.layout, context, key: None };
    let layout = cluster.layout;
    // The index into this list is a partition's global number.
    let partitions: Vec<Partition<'_>> = (0..layout.regions.len() as u32 * layout.groups())
        .map(|global| Partition::new(context, &cluster, layout.local(global)))
        .collect();
    let mut waits: Vec<Reason> = partitions.iter().filter_map(Partition::outage).collect();
    waits.extend(routers::waits(context, &cluster, &partitions));
    waits.extend(partitions.iter().flat_map(|partition| partition.impairments(&partitions)));
    waits.extend(partitions.iter().flat_map(Partition::tolerated_faults));
    waits.extend(unneeded_nodes(context, &cluster, &partitions));
    reasons.extend(without_repeats(waits));
    reasons.push(standing_rule(&layout.config));
    reasons.extend(risks(context, &layout.config));
}

/// Explains the faults of storage nodes and log nodes that have no vote, or whose clocks nothing reads.
fn unneeded_nodes(
    context: &NarrationContext<'_>,
    cluster: &Cluster<'_>,
    partitions: &[Partition<'_>],
) -> Vec<Reason> {
    let regions = &cluster.layout.regions;
    let nodes = || regions.iter().flat_map(|it| it.storage.iter().chain(&it.logs)).map(|node| node.0);
    let is_impaired = |node: u32| {
        let peers = &regions[cluster.layout.region_of(NodeId(node)) as usize].storage;
        let is_isolated = !peers.iter().any(|peer| peer.0 != node && context.are_connected(node, peer.0));
        is_isolated || !context.can_sync(node) || context.is_slow(node)
    };
    let is_idle = |node: &u32| !partitions.iter().any(|it| it.has_voter(*node)) && is_impaired(*node);
    let has_unused_clock = |node: &u32| {
        has_wrong_clock(context, cluster, *node)
            && !partitions.iter().any(|it| it.serving_leader() == Some(*node))
    };
    let mut waits = vec![
        Reason::tolerated(Text::new("why-dynamodb-no-vote")).by(nodes().filter(is_idle)),
        Reason::tolerated(Text::new("why-dynamodb-follower-clock")).by(nodes().filter(has_unused_clock)),
    ];
    waits.retain(|wait| !wait.nodes.is_empty());
    waits
}

/// Returns whether a node's wall clock is wrong, in a table whose regions compare timestamps.
fn has_wrong_clock(context: &NarrationContext<'_>, cluster: &Cluster<'_>, node: u32) -> bool {
    cluster.layout.regions.len() > 1 && context.status(node).clock != context.now()
}

fn standing_rule(config: &Config) -> Reason {
    let reads = match config.reads {
        Reads::Eventual => "eventual",
        Reads::Strong => "strong",
        Reads::Index => "index",
    };
    let id = if config.regions > 1 { "why-dynamodb-global-rule" } else { "why-dynamodb-rule" };
    Reason::standing_rule(Text::new(id).with("reads", reads))
}

fn risks(context: &NarrationContext<'_>, config: &Config) -> Vec<Reason> {
    let risk = |id| Reason::risk(Aspect::Consistency, Text::new(id));
    let read_strongly = |id| risk(id).adjustable("reads").among(["strong"]);
    let mut risks = Vec::new();
    // A replica without its data does not vote, so a lost disk explains only lost writes.
    if !lost_disk_risks(context).is_empty() {
        risks.push(Reason::risk(Aspect::Durability, Text::new("why-dynamodb-lost-disks")));
    }
    if config.regions > 1 {
        let regional = risk("why-dynamodb-regional-reads").adjustable("regions");
        risks.push(regional.vary_together(["regions", "reads"]).among(["strong"]));
        let last_writer =
            |aspect| Reason::risk(aspect, Text::new("why-dynamodb-last-writer")).adjustable("regions");
        risks.push(last_writer(Aspect::Durability).explains(&["concurrent_kept"]));
        risks.push(last_writer(Aspect::Consistency).explains(&["no_write_dropped"]));
        risks.push(last_writer(Aspect::Durability));
    }
    match config.reads {
        Reads::Eventual => risks.push(read_strongly("why-dynamodb-eventual-reads")),
        Reads::Index => risks.push(read_strongly("why-dynamodb-index-reads")),
        Reads::Strong => {}
    }
    if config.broken == PlantedBug::Nothing {
        let lease = risk("why-dynamodb-lease-reads").adjustable("drift");
        risks.extend([
            lease.clone().explains(&["strong_reads", "strong_reads_fresh", "one_leader_serves"]),
            lease,
        ]);
    }
    risks
}
