//! Explains the faults between the clients and the partitions: those of routers and of the metadata service.

use netsplit_parts::narration::{NarrationContext, Reason};
use netsplit_parts::paxos::nodes_in;
use netsplit_sim::NodeId;
use netsplit_sim::view::{Arg, Text};

use super::partition::Partition;
use crate::router::RETRY_DELAY;
use crate::scene::Cluster;
use crate::{Member, Reads, Router};

pub(super) fn waits(
    context: &NarrationContext<'_>,
    cluster: &Cluster<'_>,
    partitions: &[Partition<'_>],
) -> Vec<Reason> {
    let layout = cluster.layout;
    let clients: Vec<u32> = context.clients::<Member>().iter().map(|(client, _)| *client).collect();
    let routers = cluster.members.iter().filter_map(|(node, member)| Some((*node as u32, member.router()?)));
    let has_running_client = clients.iter().any(|client| context.is_running(*client));
    let is_reachable = |node: u32| match has_running_client {
        true => clients.iter().any(|client| context.are_connected(*client, node)),
        false => context.is_running(node),
    };
    let (reachable, silent): (Vec<_>, Vec<_>) = routers.partition(|(node, _)| is_reachable(*node));
    let silent = silent.iter().map(|(node, _)| *node);
    if reachable.is_empty() {
        return vec![Reason::blocking(Text::new("why-dynamodb-no-routers")).awaiting(silent)];
    }
    let mut waits = Vec::new();
    if layout.regions.len() > 1 {
        waits.extend(stranded_clients(context, &clients, &layout.routers()));
    } else if silent.len() > 0 {
        waits.push(Reason::tolerated(Text::new("why-dynamodb-silent-router")).awaiting(silent));
    }
    for (node, router) in reachable {
        let region = layout.region_of(NodeId(node));
        let directory = layout.regions[region as usize].directory.0;
        let own = partitions.iter().filter(|partition| partition.region == region);
        waits.extend(own.filter_map(|partition| route(context, cluster, (node, router), partition)));
        waits.extend(throttling(node, router));
        if context.is_slow(node) {
            waits.push(Reason::degrading(Text::new("why-dynamodb-slow-router")).by([node]));
        }
        if !context.are_connected(node, directory) || context.is_slow(directory) {
            waits.push(
                Reason::tolerated(Text::new("why-dynamodb-cached-map")).by([node]).awaiting([directory]),
            );
        }
    }
    waits
}

/// Names the clients of a global table that have lost the one router that they use.
fn stranded_clients(context: &NarrationContext<'_>, clients: &[u32], routers: &[NodeId]) -> Option<Reason> {
    let reaches_a_router = |client: u32| routers.iter().any(|router| context.are_connected(client, router.0));
    let mut assignments = clients.iter().zip(routers.iter().cycle());
    let (client, router) = assignments
        .find(|(client, router)| !context.are_connected(**client, router.0) && reaches_a_router(**client))?;
    Some(Reason::degrading(Text::new("why-dynamodb-own-router")).by([*client]).awaiting([router.0]))
}

/// Explains why some of a router's requests do not reach a partition that is serving.
fn route(
    context: &NarrationContext<'_>,
    cluster: &Cluster<'_>,
    (node, router): (u32, &Router),
    partition: &Partition<'_>,
) -> Option<Reason> {
    let leader = partition.serving_leader()?;
    let directory = cluster.layout.regions[partition.region as usize].directory.0;
    let reaches = |other: u32| context.are_connected(node, other);
    // A router refreshes an entry whenever it uses it, so its cache matters only while the directory has none to give.
    let reported = cluster.members.get(directory as usize)?.1.directory()?.map.get(&partition.number);
    let entry = reported.filter(|_| reaches(directory)).or_else(|| router.map.get(&partition.number));
    let gets_updates = reaches(directory) && context.can_reach(leader, directory);
    let (id, awaited) =
        if !gets_updates && !entry.is_some_and(|it| it.leader.0 == leader || reaches(it.leader.0)) {
            ("why-dynamodb-stale-map", directory)
        } else if !reaches(leader) {
            ("why-dynamodb-unreachable-leader", leader)
        } else {
            let reads_any_replica = match router.layout.config.reads {
                Reads::Eventual => !partition.is_index(),
                Reads::Index => partition.is_index(),
                Reads::Strong => false,
            };
            let silent = nodes_in(entry?.copies).find(|replica| reads_any_replica && !reaches(replica.0))?;
            ("why-dynamodb-silent-replica", silent.0)
        };
    let text = Text::new(id).with("delay", Arg::Time(RETRY_DELAY));
    Some(partition.named(Reason::degrading(text)).by([node]).awaiting([awaited]))
}

/// Describes a router that has used up its share of the table's capacity.
fn throttling(node: u32, router: &Router) -> Option<Reason> {
    let config = &router.layout.config;
    let [reads, writes] = router.tokens;
    let (id, setting) = if writes < config.cost(true, true) {
        ("why-dynamodb-write-capacity", "write_units")
    } else if reads < config.cost(false, config.reads == Reads::Strong) {
        ("why-dynamodb-read-capacity", "read_units")
    } else {
        return None;
    };
    (router.throttled > 0).then(|| Reason::degrading(Text::new(id)).by([node]).adjustable(setting))
}
