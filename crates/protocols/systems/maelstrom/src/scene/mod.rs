//! The scene: the servers in their topology, and what the workload's clients have seen of them.
//!
//! It is built from messages, replies and `node.show` alone, so it works for any program and for recordings.
//! Stories can spotlight nodes and the `annotation`.

mod counter;
mod observer;
mod requests;
mod servers;
mod set;
mod spread;
mod unique_ids;

use std::ops::Range;

use netsplit_sim::scene::{
    ClientServer, Counter, Group, NodeLabel, Quorum, Scene, SceneContext, Tone, Topology, TopologyShape,
    decimal, duration,
};
use netsplit_sim::time::Nanos;
use netsplit_sim::{NodeId, text};

use crate::client::Client;
use crate::directory::Directory;
use crate::journal::Journal;
use crate::member::Member;
use crate::testbed::Testbed;
use crate::workload::Workload;
pub(crate) use observer::Observer;

/// The color of the workload's data.
const VALUE_HUE: u32 = 5;
/// The length at which an annotation cuts off a program's text.
const MAX_DETAIL_CHARS: usize = 160;
/// More servers than this leave no room for their states on a circle, so they form a grid if the workload lets them.
const MAX_SERVERS_ON_CIRCLE: u32 = 12;

/// The inputs to a scene.
struct Run<'a> {
    members: &'a [Member],
    directory: &'a Directory,
    journal: &'a Journal,
    observer: &'a Observer,
    context: &'a SceneContext<'a>,
}

impl Run<'_> {
    fn servers(&self) -> Range<u32> {
        0..self.directory.server_count
    }

    /// Iterates over the services that have received requests, as `(node, request count)`.
    fn used_services(&self) -> impl Iterator<Item = (u32, u64)> {
        let counts =
            (0..).zip(self.members).filter_map(|(id, member)| Some((id, member.service()?.request_count())));
        counts.filter(|(_, count)| *count > 0)
    }

    fn is_cut(&self, from: u32, to: u32) -> bool {
        self.context.core.is_cut(NodeId(from), NodeId(to))
    }

    fn final_reads_at(&self) -> Nanos {
        clients(self.members).next().map_or(Nanos::MAX, |(_, client)| client.final_reads_at())
    }
}

fn clients(members: &[Member]) -> impl Iterator<Item = (u32, &Client)> {
    (0..).zip(members).filter_map(|(id, member)| Some((id, member.client()?)))
}

fn has_set(workload: Workload) -> bool {
    matches!(workload, Workload::Broadcast | Workload::GSet)
}

pub(crate) fn build(testbed: &Testbed, observer: &Observer, context: &SceneContext<'_>) -> Scene {
    let run = &Run {
        members: testbed.members(),
        directory: testbed.directory(),
        journal: testbed.journal(),
        observer,
        context,
    };
    let (mut scene, mut topology) = (Scene::default(), topology(run));
    let workload = run.directory.workload;
    // The sides of a circle get the labels "majority" and "minority", which matter only for consensus.
    let group = Group::default().nodes(run.servers());
    scene.columns.push(if workload == Workload::LinKv {
        group.circle().quorum(Quorum::Majority)
    } else {
        group
    });
    let services = run.directory.nodes().filter(|node| run.directory.is_service(*node));
    scene.columns.push(Group::default().nodes(services.map(|node| node.0)));

    // The servers' labels come first, so that a server's number is also the index of its label.
    scene.labels.extend(run.servers().map(|server| servers::label(run, server)));
    servers::mark_stale_leaders(&mut scene.labels);
    for (service, count) in run.used_services() {
        topology.services.push(service);
        scene
            .labels
            .push(NodeLabel::new(service, String::new()).state(text!("scene-code-requests", count = count)));
    }
    if has_set(workload) {
        set::draw(run, &mut scene, &mut topology);
    } else {
        scene.labels.extend(requests::client_labels(run));
        scene.board = Some(requests::board(run));
        match workload {
            Workload::GCounter | Workload::PnCounter => counter::draw(run, &mut scene, &mut topology),
            Workload::UniqueIds => unique_ids::draw(run, &mut scene, &mut topology),
            _ => scene.counters.push(Counter::answered(context.core.tally.ok)),
        }
    }
    if topology.annotation.as_ref().is_none_or(|annotation| annotation.tone == Tone::Normal) {
        topology.annotation = requests::failure(run).or(topology.annotation.take());
    }
    servers::explain_crash(run, &mut scene, &mut topology);

    let tally = &context.core.tally;
    scene.counters.push(Counter::failed(tally.failed, Tone::Warning));
    if workload != Workload::Echo {
        let ratio = run.journal.server_messages() as f64 / tally.invoked.max(1) as f64;
        scene.counters.push(Counter::new(text!("scene-code-messages-per-operation"), decimal(ratio, 1)));
    }
    scene.topology = Some(topology);
    scene
}

fn topology(run: &Run<'_>) -> Topology {
    let (directory, count) = (run.directory, run.directory.server_count);
    let mut topology = Topology {
        title: text!("scene-code-title", count = count),
        servers: run.servers().collect(),
        clients: clients(run.members)
            .map(|(id, client)| ClientServer { client: id, server: client.server().0 })
            .collect(),
        ..Topology::default()
    };
    let mut subtitle = "scene-code-latency";
    if directory.workload == Workload::Broadcast {
        topology.shape = directory.topology.shape(count);
        for server in run.servers() {
            let neighbors = directory.topology.neighbors(server, count).into_iter();
            topology.edges.extend(neighbors.filter(|other| *other > server).map(|other| [server, other]));
        }
        subtitle = match topology.shape {
            TopologyShape::Grid(_) => "scene-code-grid",
            TopologyShape::Line => "scene-code-chain",
            TopologyShape::Tree(_) => "scene-code-tree",
            _ => "scene-code-mesh",
        };
    } else {
        topology.edges.extend(run.observer.used_links.iter().map(|&(a, b)| [a, b]));
        if count > MAX_SERVERS_ON_CIRCLE && directory.workload != Workload::GSet {
            topology.shape = crate::topology::Topology::Grid.shape(count);
        }
    }
    if count > 1
        && let Some(profile) = run.context.core.network.profiles.first()
    {
        topology.subtitle = text!(subtitle, latency = duration(profile.latency.mean() as Nanos));
    }
    topology
}
