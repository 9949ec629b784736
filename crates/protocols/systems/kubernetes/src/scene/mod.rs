//! The picture of a cluster.
//!
//! The map shows what is really running on each worker. The board shows what the API server and the proxies
//! believe, and rings the pods that they are wrong about.

mod board;
mod counters;
mod flows;
mod labels;
mod pods;

use netsplit_sim::NodeId;
use netsplit_sim::scene::{Board, Chip, Fill, Group, Scene, SceneContext, Tone};
use netsplit_sim::small::Map;
use netsplit_sim::text;

use crate::member::Components;
use crate::objects::{Endpoint, Meta, Objects, Service};
use crate::params::{Config, DatabaseWrites, Entry};
use crate::spec::PodTemplate;
use crate::worker::{Container, Worker};

/// The name of the total of container restarts, including those of pods that are gone.
pub(crate) const CONTAINER_RESTARTS: &str = "container_restarts";
/// The name of the total of writes that were rejected for an old token.
pub(crate) const REJECTED_WRITES: &str = "rejected_writes";
/// The name of the total of writes that were accepted with an old token.
pub(crate) const STALE_WRITES: &str = "stale_writes";

/// The hues of consecutive revisions. Those that resemble a warning come last.
const REVISION_HUES: [u32; 5] = [5, 4, 2, 3, 1];
/// A longer pod name keeps only its suffix, and [`ABBREVIATED_NAME`] characters of its workload's name.
const MAX_POD_LABEL: usize = 10;
const ABBREVIATED_NAME: usize = 5;

/// The state that the scene is built from.
struct Cluster<'a> {
    components: &'a Components<'a>,
    objects: &'a Objects,
    /// The Service that users call.
    entry: Option<&'a Service>,
    /// The UIDs of the workloads, in ascending order.
    workload_uids: Vec<u64>,
    /// See [`short_names`].
    short_names: Map<&'a str, &'a str>,
    config: &'a Config,
    context: &'a SceneContext<'a>,
}

pub(crate) fn scene(components: &Components<'_>, clients: &[u32], context: &SceneContext<'_>) -> Scene {
    let (topology, objects) = (components.topology, components.objects());
    let mut workload_uids: Vec<u64> = objects.workloads.values().map(|workload| workload.meta.uid).collect();
    netsplit_sim::small::sort_by_key(&mut workload_uids, |uid| *uid);
    let entry = objects.entry_service().map(|service| &**service);
    let short_names = short_names(&objects);
    let cluster = Cluster {
        components,
        objects: &objects,
        entry,
        workload_uids,
        short_names,
        config: &topology.config,
        context,
    };
    let routes = cluster.routes();
    let mut scene = Scene::default();
    scene.control.extend(topology.etcd.iter().map(|node| node.0));
    scene.control.extend([topology.api.0, topology.scheduler.0, topology.controller.0]);
    scene.columns = vec![
        Group::default().nodes([topology.service.0]),
        Group::default().nodes(topology.workers().map(|node| node.0)),
        Group::default().nodes([topology.admin.0]),
        Group::default().nodes([topology.database.0]).column(),
    ];
    scene.machines = cluster.machines();
    scene.labels = cluster.labels(clients);
    scene.flows = cluster.flows(clients, &routes);
    scene.board = Some(Board::Inventory(cluster.lists()));
    scene.counters = cluster.counters(&routes);
    scene.legend = cluster.legend();
    scene
}

/// Maps each workload's name to what remains without the first words that it shares with another, such as the name of a
/// Helm release.
fn short_names(objects: &Objects) -> Map<&str, &str> {
    let names = || objects.workloads.values().map(|workload| &*workload.meta.name);
    let prefixes = |name| str::match_indices(name, '-').map(move |(index, _)| name.split_at(index));
    let mut counts: Map<&str, u32> = Map::new();
    for prefix in names().flat_map(prefixes).map(|(prefix, _)| prefix).chain(names()) {
        *counts.get_or_insert_with(prefix, || 0) += 1;
    }
    let mut short_names = Map::new();
    for name in names() {
        let shared = prefixes(name).rfind(|(prefix, _)| counts.get(prefix) > Some(&1));
        short_names.insert(name, shared.map_or(name, |(_, rest)| &rest[1..]));
    }
    short_names
}

/// Joins the tags of a pod's images. A tag such as `16` becomes `v16`, so that it does not read as a count.
fn version<'a>(tags: impl IntoIterator<Item = &'a str>) -> String {
    let label = |tag: &str| {
        let is_number = tag.chars().all(|character| character.is_ascii_digit() || character == '.');
        format!("{}{tag}", if is_number { "v" } else { "" })
    };
    tags.into_iter().map(label).collect::<Vec<_>>().join("/")
}

pub(crate) fn hue_of(revision: u32) -> u32 {
    REVISION_HUES[revision.saturating_sub(1) as usize % REVISION_HUES.len()]
}

/// The endpoints that users' requests are spread over, counted by worker.
struct Routes {
    all: Vec<u64>,
    /// Those that cannot answer.
    dead: Vec<u64>,
}

impl Routes {
    /// Returns the percentage of requests that go to `count` of the endpoints, or 100 if there are none.
    fn percent(&self, count: u64) -> u64 {
        let total: u64 = self.all.iter().sum();
        (count * 100 + total / 2).checked_div(total).unwrap_or(100)
    }
}

impl Cluster<'_> {
    fn workers(&self) -> impl Iterator<Item = (NodeId, &Worker)> {
        self.components.topology.workers().zip(self.components.workers.iter().copied())
    }

    fn containers(&self) -> impl Iterator<Item = (NodeId, &Container)> {
        self.workers()
            .flat_map(|(node, worker)| worker.containers.values().map(move |container| (node, container)))
    }

    fn are_connected(&self, a: NodeId, b: NodeId) -> bool {
        self.context.can_reach(a.0, b.0) && self.context.can_reach(b.0, a.0)
    }

    /// Returns whether a pod would answer a user's request.
    fn can_serve(&self, node: NodeId, uid: u64) -> bool {
        self.components.can_serve(self.context, node, uid)
    }

    fn routes(&self) -> Routes {
        let zeros = vec![0; self.components.workers.len()];
        let mut routes = Routes { all: zeros.clone(), dead: zeros };
        let mut add = |endpoints: &[Endpoint]| {
            for Endpoint { node, uid, .. } in endpoints {
                routes.all[node.0 as usize] += 1;
                if !self.can_serve(*node, *uid) {
                    routes.dead[node.0 as usize] += 1;
                }
            }
        };
        match self.config.entry {
            Entry::Ingress => add(&self.components.service.proxy.endpoints),
            Entry::NodePort => self
                .workers()
                .filter(|(node, _)| self.are_connected(self.components.topology.service, *node))
                .for_each(|(_, worker)| add(&worker.proxy.endpoints)),
        }
        routes
    }

    /// Returns the label of the entry point, which names the Service that users call if there are several.
    fn service_label(&self) -> String {
        match self.entry {
            Some(service) if self.objects.services.len() > 1 => format!("Service ({})", service.meta.name),
            _ => "Service".to_owned(),
        }
    }

    fn has_writers(&self) -> bool {
        self.config.database_writes != DatabaseWrites::Off
    }

    /// Returns a pod's chip. If there is only one Deployment, `web-a1` is shortened to `a1`.
    fn pod_chip(&self, name: &str, revision: u32) -> Chip {
        let (workload, suffix) = name.rsplit_once('-').unwrap_or_default();
        let label = if self.objects.workloads.len() == 1 && suffix.starts_with(char::is_alphabetic) {
            suffix.to_owned()
        } else if name.len() > MAX_POD_LABEL {
            let short_names = self.short_names.get(&workload).copied().unwrap_or(workload);
            let start: String = short_names.chars().take(ABBREVIATED_NAME).collect();
            format!("{}…{suffix}", start.trim_end_matches('-'))
        } else {
            name.to_owned()
        };
        // Each workload starts two hues after the previous one, so that its first rollout has its own hue too.
        let uid = self.objects.workload(workload).map_or(0, |workload| workload.meta.uid);
        let older = self.workload_uids.partition_point(|other| *other < uid) as u32;
        Chip::new(label).hue(hue_of(revision + 2 * older)).fill(Fill::Tinted)
    }

    /// Returns whether a pod, or the pods of a workload, are behind the Service that users call.
    fn gets_requests(&self, meta: &Meta, template: &PodTemplate) -> bool {
        self.entry.is_some_and(|service| service.selects(meta, template))
    }

    fn legend(&self) -> Vec<Chip> {
        let sample = |label: String, fill| Chip::new(label).hue(hue_of(1)).fill(fill);
        let mut legend = vec![
            sample(text!("scene-kubernetes-ready"), Fill::Tinted),
            sample(text!("scene-kubernetes-not-ready"), Fill::Pending),
            sample(text!("scene-kubernetes-terminating"), Fill::Hatched),
            sample(text!("scene-kubernetes-cannot-answer"), Fill::Tinted).tone(Tone::Bad),
        ];
        if self.has_writers() {
            legend.push(sample(text!("scene-kubernetes-write"), Fill::Solid));
            legend.push(sample(text!("scene-kubernetes-stale-writes"), Fill::Solid).tone(Tone::Bad));
            legend.push(sample(text!("scene-kubernetes-rejected-writes"), Fill::Lost));
        }
        legend
    }
}
