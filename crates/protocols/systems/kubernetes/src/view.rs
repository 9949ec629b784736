//! The inspector's view of each node, and the cluster's charts and timeline lanes.

use netsplit_parts::client::Client;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{
    Body, ClusterView, Detail, Item, LaneBand, NodeView, PeerState, TableRow, localized,
};

use crate::admin::Admin;
use crate::api::ApiServer;
use crate::controllers::ControllerManager;
use crate::database::Database;
use crate::member::{Components, Member};
use crate::objects::{Objects, Pod, PodStatus, Rollout};
use crate::proxy::Proxy;
use crate::scheduler::Scheduler;
use crate::service::ServiceEntry;
use crate::worker::Worker;

measures! {
    /// Totals over all workloads. Pod counts exclude terminating pods.
    pub(crate) struct Metrics {
        desired_pods: gauge().in_chart("pods"),
        active_pods: gauge().in_chart("pods"),
        ready_pods: gauge().in_chart("pods"),
        updated_pods: gauge().in_chart("pods"),
        /// The containers that really run, whatever the API server believes.
        running_containers: gauge().in_chart("pods"),
        endpoints: gauge(),
        /// The percentage of the Service's endpoints whose container is not running.
        dead_endpoints: gauge(),
        ready_nodes: gauge(),
        container_restarts: gauge(),
        cpu_utilization: gauge(),
        update_conflicts: total(),
    }
}

impl Overview for Member {
    fn scene(members: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        let clients: Vec<u32> = clients.iter().map(|(node, _)| *node as u32).collect();
        crate::scene::scene(&Components::of(members), &clients, context)
    }

    fn overview(members: &[(usize, &Self)], _: &[bool], _: ClientTotals) -> ClusterView {
        let cluster = Components::of(members);
        let objects = cluster.objects();
        let pods = objects.pods.values().filter(|pod| pod.is_active());
        let containers = cluster.workers.iter().flat_map(|worker| worker.containers.values());
        let workloads = objects.workloads.values();
        let endpoints = &cluster.service.proxy.endpoints;
        let dead_endpoints = endpoints.iter().filter(|endpoint| {
            !cluster.container(endpoint.node, endpoint.uid).is_some_and(|container| container.is_running())
        });
        let metrics = Metrics {
            desired_pods: workloads.clone().map(|workload| workload.replicas).sum::<u32>().into(),
            active_pods: pods.clone().count() as f64,
            ready_pods: pods.filter(|pod| pod.status.is_ready).count() as f64,
            updated_pods: workloads.map(|workload| workload.status.updated).sum::<u32>().into(),
            running_containers: containers.clone().filter(|container| container.is_running()).count() as f64,
            endpoints: endpoints.len() as f64,
            dead_endpoints: (100 * dead_endpoints.count() / endpoints.len().max(1)) as f64,
            ready_nodes: objects.nodes.values().filter(|node| node.is_ready).count() as f64,
            container_restarts: containers.map(|container| container.status.restarts).sum::<u32>().into(),
            cpu_utilization: objects
                .featured_autoscaler()
                .and_then(|autoscaler| autoscaler.utilization)
                .map_or(f64::NAN, f64::from),
            update_conflicts: cluster.api.conflicts as f64,
        };
        let bands = objects.featured_workloads().into_iter().map(|workload| {
            let previous = workload.history.last().map(|revision| &*revision.template);
            let image = &workload.template.image_label(previous);
            let status = &workload.status;
            let label = match (status.observed_revision == workload.revision, status.rollout) {
                (true, Rollout::Complete) => workload.template.image_label(None),
                (true, Rollout::DeadlineExceeded) => {
                    localized("phrase-kubernetes-stalled", &[("image", image)])
                }
                _ => localized("phrase-kubernetes-rolling-out", &[("image", image)]),
            };
            let sets = objects.replica_sets_of(workload.meta.key);
            let set = sets.iter().find(|set| set.template == workload.template);
            LaneBand {
                lane: "rollouts",
                label,
                hue: crate::scene::hue_of(set.map_or(workload.revision, |set| set.number)),
            }
        });
        ClusterView { values: metrics.values(), bands: bands.collect(), ..ClusterView::default() }
    }
}

fn fact(label: &'static str, value: impl ToString) -> Item {
    Item::fact(label, value.to_string())
}

fn seconds_ago(status: &NodeStatus, then: Nanos) -> String {
    localized("phrase-kubernetes-ago", &[("seconds", &(status.elapsed.saturating_sub(then) / SECOND))])
}

/// Builds a view whose facts also appear on the node's card, and whose tables appear only in the inspector.
fn node_view(
    body: Body,
    role: &'static str,
    detail: Detail,
    facts: &dyn Fn() -> Vec<Item>,
    tables: &dyn Fn() -> Vec<Item>,
) -> NodeView {
    let mut view = NodeView::new(body, role);
    if detail >= Detail::Card {
        view.items = facts();
    }
    if detail == Detail::Full {
        view.items.extend(tables());
    }
    view
}

fn pod_row(pod: &Pod, status: PodStatus, is_terminating: bool) -> TableRow {
    let phase = if is_terminating { "Terminating" } else { status.phase.name() };
    let args: [(&str, &dyn std::fmt::Display); 3] =
        [("phase", &phase), ("ready", &u8::from(status.is_ready)), ("restarts", &status.restarts)];
    TableRow {
        name: pod.meta.name.to_string(),
        value: localized("phrase-kubernetes-pod", &args),
        hue: pod.revision,
    }
}

fn pod_table(objects: &Objects) -> Item {
    let mut pods: Vec<_> = objects.pods.values().collect();
    small::sort_by_key(&mut pods, |pod| pod.meta.uid);
    Item::Table {
        label: "kubernetes-cached-pods",
        rows: pods.iter().map(|pod| pod_row(pod, pod.status, !pod.is_active())).collect(),
    }
}

fn endpoint_table(proxy: &Proxy) -> Item {
    let rows = proxy.endpoints.iter().map(|endpoint| PeerState {
        node: endpoint.node.0,
        state: endpoint.name.to_string(),
        hue: endpoint.revision,
    });
    Item::Matrix { label: "kubernetes-endpoints", peers: rows.collect() }
}

fn cache_revision(cache: &Objects) -> Item {
    fact("kubernetes-cache-revision", cache.revision)
}

pub(crate) fn worker(worker: &Worker, status: &NodeStatus, detail: Detail) -> NodeView {
    let facts = || {
        vec![
            fact("kubernetes-pods", worker.containers.len()),
            fact("kubernetes-last-heartbeat", seconds_ago(status, worker.lease_renewed_at)),
            cache_revision(&worker.client.cache),
        ]
    };
    node_view(Body::Backend, "role-kubernetes-worker", detail, &facts, &|| {
        let rows = worker
            .containers
            .values()
            .map(|container| pod_row(&container.pod, container.status, container.is_deleted));
        vec![
            Item::Table { label: "kubernetes-containers", rows: rows.collect() },
            endpoint_table(&worker.proxy),
        ]
    })
}

pub(crate) fn api_server(api: &ApiServer, _: &NodeStatus, detail: Detail) -> NodeView {
    let facts = || {
        vec![
            cache_revision(&api.cache),
            fact("kubernetes-pending-writes", api.pending_writes().len()),
            fact("kubernetes-conflicts", api.conflicts),
        ]
    };
    node_view(Body::Ring, "role-kubernetes-api-server", detail, &facts, &|| vec![pod_table(&api.cache)])
}

pub(crate) fn controller_manager(
    manager: &ControllerManager,
    status: &NodeStatus,
    detail: Detail,
) -> NodeView {
    let cache = &manager.client.cache;
    let facts =
        || vec![cache_revision(cache), fact("kubernetes-pending-writes", manager.client.awaited_writes())];
    node_view(Body::Ring, "role-kubernetes-controller", detail, &facts, &|| {
        let heartbeats = manager.monitor.health.iter().map(|(node, health)| PeerState {
            node: node.0,
            state: seconds_ago(status, health.heartbeat_at),
            hue: 0,
        });
        let sets = cache.workloads.keys().flat_map(|key| cache.replica_sets_of(*key));
        let sets = sets.map(|set| TableRow {
            name: set.meta.name.to_string(),
            value: format!("{}/{}", set.status.ready, set.replicas),
            hue: set.number,
        });
        vec![
            Item::Matrix { label: "kubernetes-last-heartbeat", peers: heartbeats.collect() },
            Item::Table { label: "kubernetes-replica-sets", rows: sets.collect() },
            pod_table(cache),
        ]
    })
}

pub(crate) fn scheduler(scheduler: &Scheduler, _: &NodeStatus, detail: Detail) -> NodeView {
    let cache = &scheduler.client.cache;
    let facts =
        || vec![fact("kubernetes-unschedulable-pods", scheduler.unschedulable.len()), cache_revision(cache)];
    node_view(Body::Ring, "role-kubernetes-scheduler", detail, &facts, &|| {
        let rows = cache.nodes.values().map(|node| {
            let pods = cache.pods.values().filter(|pod| pod.node == Some(node.id));
            let requested: u32 = pods.map(|pod| pod.template.cpu_request).sum();
            PeerState { node: node.id.0, state: format!("{requested}/{}", node.cpu), hue: 0 }
        });
        vec![Item::Matrix { label: "kubernetes-requested-cpu", peers: rows.collect() }]
    })
}

pub(crate) fn service(service: &ServiceEntry, _: &NodeStatus, detail: Detail) -> NodeView {
    let facts = || {
        vec![
            fact("kubernetes-endpoints", service.proxy.endpoints.len()),
            fact("kubernetes-failed-requests", service.failed),
        ]
    };
    node_view(Body::Balancer, "role-kubernetes-service", detail, &facts, &|| {
        vec![endpoint_table(&service.proxy)]
    })
}

pub(crate) fn database(database: &Database, _: &NodeStatus, detail: Detail) -> NodeView {
    let facts = || {
        vec![
            fact("kubernetes-stale-writes", database.stale_writes),
            fact("kubernetes-rejected-writes", database.rejected_writes),
        ]
    };
    node_view(Body::Ring, "role-kubernetes-database", detail, &facts, &|| {
        let rows = database.recent.iter().rev().map(|write| TableRow {
            name: write.pod.to_string(),
            value: write.token.to_string(),
            hue: 0,
        });
        vec![Item::Table { label: "kubernetes-recent-writes", rows: rows.collect() }]
    })
}

pub(crate) fn admin(admin: &Admin, _: &NodeStatus, detail: Detail) -> NodeView {
    let facts = || vec![fact("kubernetes-pending-writes", admin.client.awaited_writes())];
    node_view(Body::Client, "role-kubernetes-admin", detail, &facts, &Vec::new)
}
