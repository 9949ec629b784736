//! The boxes, the outline around a row's replicas, and the replays of hints.

use netsplit_sim::scene::{BoardKind, Flow, FlowKind, Group, Outline};
use netsplit_sim::small::sort;
use netsplit_sim::text;

use super::cluster::{Cluster, FocusRow};
use crate::params::Zones;
use netsplit_parts::names::format_key;

/// With more nodes than this, a circle leaves no room for their labels.
const MAX_CIRCLE: usize = 8;

/// Returns one box per rack or datacenter, or a single box if there are no zones.
pub(super) fn boxes(cluster: &Cluster<'_>) -> Group {
    let plan = cluster.plan;
    let nodes = || (0..plan.zones.len() as u32).filter(|node| cluster.context.is_present(*node));
    let mut zones: Vec<u16> = nodes().map(|node| plan.zones[node as usize]).collect();
    sort(&mut zones);
    zones.dedup();
    if zones.len() <= 1 {
        let title = text!("scene-cassandra-cluster", factor = plan.config.replication);
        let group = Group::boxed("cluster", title).nodes(nodes());
        return if plan.members as usize <= MAX_CIRCLE { group.circle() } else { group };
    }
    let kind = if plan.config.zones == Zones::Racks { "rack" } else { "datacenter" };
    Group::default().groups(zones.into_iter().map(|zone| {
        let members = nodes().filter(|node| plan.zones[*node as usize] == zone);
        Group::boxed(format!("{kind}-{zone}"), zone_title(cluster, zone)).nodes(members)
    }))
}

/// Names a rack or datacenter. The scenario's zones are numbered from 1, and get the letters from A.
pub(super) fn zone_title(cluster: &Cluster<'_>, zone: u16) -> String {
    let name = match zone {
        0 => return text!("scene-cluster"),
        1..=26 => char::from(b'A' + zone as u8 - 1).to_string(),
        _ => zone.to_string(),
    };
    match cluster.plan.config.zones {
        Zones::Racks => text!("scene-cassandra-rack", name = name),
        Zones::Datacenters => text!("scene-cassandra-datacenter", name = name),
    }
}

/// Outlines the row's replicas in a story, if it points at them or if their color does not tell them apart.
pub(super) fn replica_outline(cluster: &Cluster<'_>, row: &FocusRow<'_>) -> Option<Outline> {
    let is_subset = row.followed.holders.len() < cluster.members().count();
    let context = cluster.context;
    let is_needed = context.is_subject("replicas") || !context.wants(BoardKind::Versions);
    (context.is_story && is_needed && row.followed.is_featured && is_subset).then(|| {
        let label = text!("scene-cassandra-replicas-of", key = format_key(row.followed.key));
        Outline::new("replicas", label, row.followed.holders.clone())
    })
}

pub(super) fn hint_replays(cluster: &Cluster<'_>) -> Vec<Flow> {
    let mut flows = Vec::new();
    for (node, server) in cluster.members().filter(|(node, _)| cluster.is_live(*node)) {
        flows.extend(server.hint_pages.keys().filter(|target| cluster.is_live(**target)).map(|target| {
            let replay = Flow::new(node, *target).id("hint-replay").kind(FlowKind::Pipe);
            replay.label(text!("scene-cassandra-hint-replay")).hue(node + 1)
        }));
    }
    flows
}
