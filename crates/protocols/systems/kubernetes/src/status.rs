//! The API server's objects as `kubectl get` lists them. This can differ from what really runs on the workers.

use netsplit_parts::host::{AsServer, Hosted};
use netsplit_sim::small;
use netsplit_sim::{Cluster, Simulation};

use crate::admin::Outcome;
use crate::member::{Components, Member};
use crate::objects::{Key, Kind, Meta, Objects, Phase, Pod, Revision, Rollout, Workload};
use crate::spec::{Container, CpuBasis, Labels};

/// A type of object that can be listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the variants are Kubernetes' own names")]
pub enum Resource {
    Pods,
    Nodes,
    Services,
    Endpoints,
    Deployments,
    ReplicaSets,
    StatefulSets,
    Autoscalers,
    DisruptionBudgets,
}

impl Resource {
    /// Every type, in the order of `kubectl get all`.
    pub const ALL: [Self; 9] = [
        Self::Pods,
        Self::Nodes,
        Self::Services,
        Self::Endpoints,
        Self::Deployments,
        Self::ReplicaSets,
        Self::StatefulSets,
        Self::Autoscalers,
        Self::DisruptionBudgets,
    ];

    /// Returns the singular name and the short name.
    pub fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::Pods => ("pod", "po"),
            Self::Nodes => ("node", "no"),
            Self::Services => ("service", "svc"),
            Self::Endpoints => ("endpoint", "ep"),
            Self::Deployments => ("deployment", "deploy"),
            Self::ReplicaSets => ("replicaset", "rs"),
            Self::StatefulSets => ("statefulset", "sts"),
            Self::Autoscalers => ("horizontalpodautoscaler", "hpa"),
            Self::DisruptionBudgets => ("poddisruptionbudget", "pdb"),
        }
    }

    /// Returns the headings of [`Row::cells`].
    pub fn columns(self) -> &'static [&'static str] {
        match self {
            Self::Pods => &["READY", "STATUS", "RESTARTS", "NODE", "IMAGE"],
            Self::Nodes => &["STATUS", "PODS"],
            Self::Services | Self::Endpoints => &["SELECTOR", "ENDPOINTS"],
            Self::Deployments | Self::StatefulSets => &["READY", "UP-TO-DATE", "AVAILABLE", "IMAGE"],
            Self::ReplicaSets => &["DESIRED", "CURRENT", "READY", "IMAGE"],
            Self::Autoscalers => &["REFERENCE", "TARGETS", "MINPODS", "MAXPODS", "REPLICAS"],
            Self::DisruptionBudgets => &["HEALTHY", "REQUIRED", "ALLOWED DISRUPTIONS"],
        }
    }
}

/// One object in a listing.
#[derive(Clone, Debug)]
pub struct Row {
    pub name: String,
    /// The labels of the pod, or of the pods that the object stands for.
    pub labels: Labels,
    /// One value for each of [`Resource::columns`].
    pub cells: Vec<String>,
    /// The position in the listing.
    order: u64,
}

impl Row {
    fn new(meta: &Meta, labels: &[(String, String)], cells: &[&dyn ToString]) -> Self {
        let cells = cells.iter().map(|cell| cell.to_string()).collect();
        Self { name: meta.name.to_string(), labels: labels.to_vec(), cells, order: meta.uid }
    }
}

/// The progress of a Deployment or a StatefulSet.
#[derive(Clone, Debug)]
pub struct WorkloadStatus {
    pub name: String,
    /// Whether it is a Deployment or a StatefulSet.
    pub resource: Resource,
    /// The image of its current template.
    pub image: String,
    /// The desired number of pods.
    pub replicas: u32,
    /// The number of pods that are not terminating.
    pub current: u32,
    /// The number of those that have the current template.
    pub updated: u32,
    pub available: u32,
    /// Whether the rollout has exceeded its progress deadline.
    pub is_stalled: bool,
    /// The revisions that it can be rolled back to, followed by the current one.
    pub history: Vec<RevisionStatus>,
    /// Whether the rollout is complete. A StatefulSet's update strategy can leave old pods even then.
    pub is_complete: bool,
}

/// One revision of a workload's template.
#[derive(Clone, Debug)]
pub struct RevisionStatus {
    /// The revision's number. A rollback gives an old template a new number.
    pub number: u32,
    /// The `kubernetes.io/change-cause` annotation, or empty.
    pub change_cause: String,
    pub containers: Vec<Container>,
}

impl WorkloadStatus {
    /// Returns the containers of the current template.
    pub fn containers(&self) -> &[Container] {
        self.history.last().map_or(&[], |revision| &revision.containers)
    }
}

/// A read-only view of a cluster.
pub struct Status<'a> {
    objects: &'a Objects,
    initial: &'a Objects,
    /// Whether the operator can reach a working API server.
    pub is_reachable: bool,
    /// Whether the last command is a drain that a disruption budget is holding up.
    pub is_drain_blocked: bool,
}

impl<'a> Status<'a> {
    /// Returns `None` if the simulation is not a Kubernetes cluster.
    pub fn of(simulation: &'a dyn Simulation) -> Option<Self> {
        let nodes = simulation.as_cluster()?.downcast_ref::<Cluster<Hosted<Member>>>()?.nodes();
        let members: Vec<(usize, &Member)> = nodes.iter().filter_map(AsServer::server).enumerate().collect();
        let cluster = Components::of(&members);
        let (core, api, admin) = (simulation.core(), cluster.topology.api, cluster.topology.admin);
        let is_connected = [(admin, api), (api, admin)]
            .iter()
            .all(|(from, to)| core.nodes[from.index()].up && !core.is_cut(*from, *to));
        // The nodes of a new run have not started yet, but the cluster is meant to be running already.
        let is_new = simulation.now() == 0;
        Some(Self {
            objects: &cluster.api.cache,
            initial: &cluster.topology.initial,
            is_reachable: is_new || is_connected && cluster.api.is_ready,
            is_drain_blocked: matches!(cluster.admin.last, Some((_, Outcome::Blocked))),
        })
    }

    /// Returns the names of the Services that the run began with, and the one that users call.
    pub fn entry_choices(&self) -> (Vec<&'a str>, &'a str) {
        let mut services: Vec<_> = self.initial.services.values().collect();
        small::sort_by_key(&mut services, |service| service.meta.uid);
        let entry = self.initial.entry_service().map_or("", |service| &service.meta.name);
        (services.into_iter().map(|service| &*service.meta.name).collect(), entry)
    }

    /// Returns the Deployments and StatefulSets, oldest first.
    pub fn workloads(&self) -> Vec<WorkloadStatus> {
        let mut workloads: Vec<_> = self.objects.workloads.values().collect();
        small::sort_by_key(&mut workloads, |workload| workload.meta.uid);
        workloads.into_iter().map(|workload| workload_status(workload, self.objects)).collect()
    }

    /// Lists the objects of one type, oldest first. Pods are grouped by owner, in the order of their numbers.
    pub fn rows(&self, resource: Resource) -> Vec<Row> {
        let objects = self.objects;
        let mut rows = Vec::new();
        match resource {
            Resource::Pods => rows.extend(objects.pods.values().map(|pod| self.pod_row(pod))),
            Resource::Nodes => rows.extend(objects.nodes.values().map(|node| {
                let condition = if node.is_ready { "Ready" } else { "NotReady" };
                let cordon = if node.is_cordoned { ",SchedulingDisabled" } else { "" };
                let pods = objects.pods.values().filter(|pod| pod.node == Some(node.id)).count();
                Row::new(&node.meta, &[], &[&format!("{condition}{cordon}"), &pods])
            })),
            Resource::Services | Resource::Endpoints => {
                rows.extend(objects.services.values().map(|service| {
                    let selector = list(service.selector.iter().map(|(key, value)| format!("{key}={value}")));
                    let endpoints = list(service.endpoints.iter().map(|endpoint| endpoint.name.to_string()));
                    Row::new(&service.meta, &service.selector, &[&selector, &endpoints])
                }))
            }
            Resource::Deployments | Resource::StatefulSets => {
                for workload in
                    objects.workloads.values().filter(|workload| resource_of(workload) == resource)
                {
                    let Workload { meta, template, status, replicas, .. } = &**workload;
                    let ready = format!("{}/{replicas}", status.ready);
                    rows.push(Row::new(
                        meta,
                        &template.labels,
                        &[&ready, &status.updated, &status.available, &template.images()],
                    ));
                }
            }
            Resource::ReplicaSets => rows.extend(objects.replica_sets.values().map(|set| {
                Row::new(
                    &set.meta,
                    &set.template.labels,
                    &[&set.replicas, &set.status.pods, &set.status.ready, &set.template.images()],
                )
            })),
            Resource::Autoscalers => rows.extend(objects.autoscalers.values().map(|autoscaler| {
                let spec = &autoscaler.spec;
                let current =
                    autoscaler.utilization.map_or("<unknown>".to_owned(), |percent| format!("{percent}%"));
                let targets = match (&spec.cpu_basis, autoscaler.utilization) {
                    _ if spec.target_utilization == 0 => "<unknown>".to_owned(),
                    (CpuBasis::Millicores(target), Some(percent)) => {
                        format!("cpu: {}m/{target}m", u64::from(*target) * u64::from(percent) / 100)
                    }
                    (CpuBasis::Millicores(target), None) => format!("cpu: {current}/{target}m"),
                    _ => format!("cpu: {current}/{}%", spec.target_utilization),
                };
                let replicas = objects.target_of(autoscaler).map_or(0, |workload| workload.status.pods);
                Row::new(
                    &autoscaler.meta,
                    &[],
                    &[&spec.workload, &targets, &spec.min_replicas, &spec.max_replicas, &replicas],
                )
            })),
            Resource::DisruptionBudgets => rows.extend(objects.budgets.values().map(|budget| {
                let status = &budget.status;
                Row::new(
                    &budget.meta,
                    &budget.spec.labels,
                    &[&status.healthy, &status.desired_healthy, &status.disruptions_allowed],
                )
            })),
        }
        small::sort_by_key(&mut rows, |row| row.order);
        rows
    }

    fn pod_row(&self, pod: &Pod) -> Row {
        let status = match pod.status.phase {
            _ if !pod.is_active() => "Terminating",
            Phase::Pending if pod.node.is_some() => "ContainerCreating",
            phase => phase.name(),
        };
        let node = pod.node.and_then(|node| self.objects.nodes.get(&Key::of_node(Kind::Node, node)));
        let node = list(node.map(|node| node.meta.name.to_string()));
        let containers = pod.template.running_containers().count();
        let ready = match pod.status.phase {
            _ if pod.status.is_ready => containers,
            Phase::Pending | Phase::Completed => 0,
            _ => containers.saturating_sub(1),
        };
        let ready = format!("{ready}/{containers}");
        let cells: [&dyn ToString; 5] =
            [&ready, &status, &pod.status.restarts, &node, &pod.template.images()];
        let owner = self.objects.get(pod.owner).map_or(0, |owner| owner.meta().uid);
        Row {
            order: small::sort_key([owner as u32, pod.number]),
            ..Row::new(&pod.meta, &pod.template.labels, &cells)
        }
    }
}

fn list(items: impl IntoIterator<Item = String>) -> String {
    items.into_iter().reduce(|list, item| list + "," + &item).unwrap_or_else(|| "<none>".to_owned())
}

fn resource_of(workload: &Workload) -> Resource {
    if workload.is_stateful() { Resource::StatefulSets } else { Resource::Deployments }
}

fn workload_status(workload: &Workload, objects: &Objects) -> WorkloadStatus {
    let Workload { status, revision, template, .. } = workload;
    // Until the controller has seen a new revision, the status still describes the old one.
    let is_observed = status.observed_revision == *revision;
    let latest = workload.latest_revision();
    let mut history = objects.history_of(workload);
    history.push(&latest);
    let revision_status = |revision: &Revision| RevisionStatus {
        number: revision.number,
        change_cause: revision.change_cause.to_string(),
        containers: revision.template.containers.clone(),
    };
    WorkloadStatus {
        name: workload.meta.name.to_string(),
        resource: resource_of(workload),
        image: template.image.clone(),
        replicas: workload.replicas,
        current: status.pods,
        updated: if is_observed { status.updated } else { 0 },
        available: status.available,
        is_stalled: is_observed && status.rollout == Rollout::DeadlineExceeded,
        is_complete: status.is_settled && status.observed_generation == workload.meta.generation,
        history: history.into_iter().map(revision_status).collect(),
    }
}
