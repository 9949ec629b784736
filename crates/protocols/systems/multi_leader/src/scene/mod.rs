//! The scene: one box per site, and a board with the versions that each leader stores. The `logs` board shows
//! how many of each site's writes have reached the others.
//!
//! Ids for spotlights: `site-n1` (a box), `held-n1` (the versions at a leader), `dropped` (a write that lost a
//! conflict), `behind-n1` (the writes that a leader lacks) and a key's name (its column).

mod progress;
mod versions;

use netsplit_parts::client::Client;
use netsplit_parts::names::{format_key, format_value};
use netsplit_sim::history::Outcome;
use netsplit_sim::scene::{
    BoardKind, Counter, Flow, FlowKind, Group, NodeLabel, Note, Scene, SceneContext, Tone,
};
use netsplit_sim::text;

use crate::Topology;
use crate::site::Site;

/// The name of the total of writes that lost a conflict.
pub(crate) const DROPPED_WRITES: &str = "dropped";

pub(crate) fn scene(
    servers: &[(usize, &Site)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let sites: Vec<&Site> = servers.iter().map(|(_, site)| *site).collect();
    let mut scene = Scene::default();
    scene.columns.extend(boxes(&sites, clients, context));
    scene
        .labels
        .extend(clients.iter().filter_map(|(node, client)| lost_write_label(*node as u32, client, &sites)));
    for (node, site) in (0..).zip(&sites) {
        let label = NodeLabel::new(node, text!("scene-multi-leader-leader"));
        scene.labels.push(label.hue(node + 1).state(state(site, &sites)));
        if site.config.topology != Topology::AllToAll {
            scene.flows.extend(site.channels.sources().map(|source| Flow::new(source, node)));
        }
    }
    if sites.len() == 2 && scene.flows.is_empty() {
        // Writes travel both ways, so the line has no arrowhead.
        scene
            .flows
            .push(Flow::new(0, 1).kind(FlowKind::Heartbeat).label(text!("scene-multi-leader-replication")));
    }
    if context.wants(BoardKind::Logs) {
        progress::add(&mut scene, &sites, context);
    } else {
        versions::add(&mut scene, &sites, context);
    }
    scene.counters = counters(&sites, context);
    scene
}

/// Stacks a few sites. Arranges more sites, or a ring, clockwise in two columns with the leaders on the inside.
fn boxes(sites: &[&Site], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Vec<Group> {
    let count = sites.len() as u32;
    let is_stacked = count <= 3 && sites.iter().all(|site| site.config.topology == Topology::AllToAll);
    // A large number of clients gets a column of its own.
    let clients = if clients.len() <= 2 * count as usize { clients } else { &[] };
    let on_right = 1..=count / 2;
    let site = |node: u32| {
        let local = clients.iter().skip(node as usize).step_by(count as usize);
        let mut nodes: Vec<u32> = local.map(|(client, _)| *client as u32).collect();
        nodes.insert(if on_right.contains(&node) && !is_stacked { 0 } else { nodes.len() }, node);
        let label = text!("scene-multi-leader-site", number = node + 1);
        Group::boxed(format!("site-{}", context.name(node)), label).nodes(nodes).row()
    };
    if is_stacked {
        return vec![Group::default().groups((0..count).map(site)).column()];
    }
    let on_left = std::iter::once(0).chain((count / 2 + 1..count).rev());
    vec![
        Group::default().groups(on_left.map(site)).column(),
        Group::default().groups(on_right.clone().map(site)).column(),
    ]
}

/// Labels a client whose latest operation is a write that its own site has dropped.
fn lost_write_label(node: u32, client: &Client, sites: &[&Site]) -> Option<NodeLabel> {
    let (operation, Outcome::Ok(_)) = client.latest_result()? else { return None };
    let is_lost = |(index, site): (u32, &&Site)| {
        versions::dropped(site).is_some_and(|lost| {
            (lost.site, lost.client.0, lost.key, lost.value) == (index, node, operation.key, operation.value)
        })
    };
    let key = format_key(operation.key);
    let value = format_value(operation.value);
    let state = || Note::new(text!("scene-multi-leader-client-lost", key = key, value = value), Tone::Bad);
    (0..).zip(sites).any(is_lost).then(|| NodeLabel::new(node, text!("scene-kind-client")).state(state()))
}

/// Returns the number of writes that the site with this index has accepted.
fn accepted(origin: usize, sites: &[&Site]) -> u64 {
    sites.iter().map(|site| u64::from(site.state.applied_up_to[origin])).max().unwrap_or(0)
}

/// Returns the number of writes that have not reached a site.
pub(crate) fn lag(site: &Site, sites: &[&Site]) -> u64 {
    (0..sites.len()).map(|origin| accepted(origin, sites) - u64::from(site.state.applied_up_to[origin])).sum()
}

/// Returns whether two sites would answer all reads alike.
fn agree(a: &Site, b: &Site) -> bool {
    let value = |site: &Site, key: u64| site.state.visible_version(key).map(|change| change.value);
    a.state.items.len() == b.state.items.len()
        && a.state.items.keys().all(|key| value(a, *key) == value(b, *key))
}

fn state(site: &Site, sites: &[&Site]) -> Note {
    let contradicts =
        |other: &&Site| other.state.applied_up_to == site.state.applied_up_to && !agree(site, other);
    match lag(site, sites) {
        _ if sites.iter().any(contradicts) => Note::new(text!("scene-multi-leader-diverged"), Tone::Bad),
        0 => text!("scene-multi-leader-up-to-date").into(),
        count => Note::new(text!("scene-multi-leader-behind", count = count), Tone::Warning),
    }
}

fn counters(sites: &[&Site], context: &SceneContext<'_>) -> Vec<Counter> {
    let agreeing_with = |site: &&Site| sites.iter().filter(|other| agree(site, other)).count() as u64;
    let agreeing = sites.iter().map(agreeing_with).max().unwrap_or(0);
    let writes = (0..sites.len()).map(|origin| accepted(origin, sites)).sum();
    vec![
        Counter::count(text!("scene-multi-leader-accepted"), writes),
        Counter::part(text!("scene-multi-leader-agreeing"), agreeing, sites.len() as u64),
        Counter::lost_writes(context.total(DROPPED_WRITES)),
    ]
}
