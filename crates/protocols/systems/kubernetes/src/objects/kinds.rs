//! The spec and status of each kind of object.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use netsplit_sim::NodeId;

use super::{Key, Kind, Meta};
use crate::rules::Bounds;
use crate::spec::{
    self, Labels, NamedPort, PodTemplate, Policy, Selector, StatefulUpdate, Strategy, selects_pod,
    shares_namespace,
};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Node {
    pub meta: Meta,
    pub id: NodeId,
    pub zone: u16,
    /// The allocatable CPU in millicores.
    pub cpu: u32,
    /// The allocatable memory in MiB.
    pub memory: u32,
    /// False if the `Ready` condition is `Unknown`.
    pub is_ready: bool,
    pub is_cordoned: bool,
    /// Whether it has the `node.kubernetes.io/unreachable:NoExecute` taint.
    pub is_tainted: bool,
    pub is_out_of_service: bool,
}

impl Node {
    pub(crate) fn is_schedulable(&self) -> bool {
        self.is_ready && !self.is_cordoned && !self.is_tainted && !self.is_out_of_service
    }
}

/// The heartbeat of a kubelet or of the API server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Lease {
    pub meta: Meta,
    /// The number of the request that last renewed it.
    pub renewal: u64,
}

/// A Deployment or a StatefulSet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Workload {
    pub meta: Meta,
    pub replicas: u32,
    /// Whether the manifest that was applied last has `replicas`.
    pub declares_replicas: bool,
    /// It is kept only to refuse a change, and is empty if no manifest created the workload.
    pub selector: Arc<Selector>,
    pub template: Arc<PodTemplate>,
    /// The number of rollouts, counting the initial one.
    pub revision: u32,
    pub change_cause: Arc<str>,
    /// The other templates that it has had, oldest first. Each appears once, under its latest number.
    pub history: Vec<Revision>,
    pub history_limit: u32,
    /// The last revision that all pods were ready with, which is a StatefulSet's `currentRevision`.
    pub settled: Revision,
    pub policy: Policy,
    pub status: WorkloadStatus,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Revision {
    pub number: u32,
    pub template: Arc<PodTemplate>,
    pub change_cause: Arc<str>,
}

/// A controller's report on a workload. No count includes terminating pods.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct WorkloadStatus {
    pub observed_generation: u64,
    pub observed_revision: u32,
    pub pods: u32,
    pub updated: u32,
    pub ready: u32,
    pub available: u32,
    /// Whether exactly the desired pods exist, and all are available and none is due for replacement.
    pub is_settled: bool,
    pub rollout: Rollout,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum Rollout {
    #[default]
    Progressing,
    Complete,
    DeadlineExceeded,
}

impl Workload {
    pub(crate) fn is_stateful(&self) -> bool {
        matches!(self.policy, Policy::StatefulSet { .. })
    }

    /// Returns the limits of a rolling update, or `None` for any other kind of rollout.
    pub(crate) fn bounds(&self) -> Option<Bounds> {
        match self.policy {
            Policy::Deployment {
                strategy: Strategy::RollingUpdate { max_surge, max_unavailable }, ..
            } => Some(Bounds::new(max_surge, max_unavailable, self.replicas)),
            _ => None,
        }
    }

    /// Returns the template of each revision.
    pub(crate) fn templates(&self) -> Vec<&PodTemplate> {
        self.history.iter().map(|revision| &*revision.template).chain([&*self.template]).collect()
    }

    pub(crate) fn latest_revision(&self) -> Revision {
        Revision {
            number: self.revision,
            template: Arc::clone(&self.template),
            change_cause: Arc::clone(&self.change_cause),
        }
    }

    /// Returns whether the controller has to replace one of this workload's pods because of its template.
    pub(crate) fn is_outdated(&self, pod: &Pod) -> bool {
        let is_exempt = match self.policy {
            Policy::StatefulSet { update: StatefulUpdate::Partition(ordinal), .. } => pod.number < ordinal,
            Policy::StatefulSet { update, .. } => update == StatefulUpdate::OnDelete,
            Policy::Deployment { .. } => false,
        };
        !is_exempt && pod.template != self.template
    }

    pub(crate) fn scaled(&self, replicas: u32) -> Self {
        self.with_spec(replicas, &self.template, self.policy)
    }

    /// Returns a copy with this spec. A different template starts a rollout.
    pub(crate) fn with_spec(&self, replicas: u32, template: &PodTemplate, policy: Policy) -> Self {
        let mut next = Self { replicas, policy, ..self.clone() };
        if *template != *self.template {
            next.history.retain(|revision| *revision.template != *template);
            next.history.push(self.latest_revision());
            next.template = Arc::new(template.clone());
            next.revision += 1;
        }
        if next != *self {
            next.meta.generation += 1;
        }
        next
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ReplicaSet {
    pub meta: Meta,
    pub workload: Key,
    /// Its position among the Deployment's ReplicaSets, from 1.
    pub number: u32,
    pub replicas: u32,
    /// The Deployment's size when it last scaled this ReplicaSet.
    pub sized_for: DeploymentSize,
    pub template: Arc<PodTemplate>,
    pub status: ReplicaSetStatus,
}

/// A ReplicaSet's `desired-replicas` and `max-replicas` annotations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct DeploymentSize {
    pub replicas: u32,
    pub max_pods: u32,
}

impl DeploymentSize {
    pub(crate) fn of(deployment: &Workload) -> Self {
        let replicas = deployment.replicas;
        Self { replicas, max_pods: deployment.bounds().map_or(replicas, Bounds::max_pods) }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct ReplicaSetStatus {
    pub pods: u32,
    pub ready: u32,
    /// The highest number in a pod's name so far. Real pods have a random suffix instead.
    pub last_pod_number: u32,
}

impl ReplicaSet {
    /// Creates a ReplicaSet for a Deployment's current template. They are named `web-a`, `web-b` and so on.
    pub(crate) fn new(deployment: &Workload, number: u32, replicas: u32) -> Self {
        let letter = char::from(b'a' + ((number - 1) % 26) as u8);
        let suffix = letter.to_string().repeat(number.div_ceil(26) as usize);
        Self {
            meta: deployment.meta.child(Kind::ReplicaSet, &format!("{}-{suffix}", deployment.meta.name)),
            workload: deployment.meta.key,
            number,
            replicas,
            sized_for: DeploymentSize::of(deployment),
            template: Arc::clone(&deployment.template),
            status: ReplicaSetStatus::default(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Pod {
    pub meta: Meta,
    /// Its ReplicaSet or StatefulSet.
    pub owner: Key,
    /// Its Deployment or StatefulSet.
    pub workload: Key,
    /// The number at the end of its name. In a StatefulSet, this is the ordinal.
    pub number: u32,
    /// The number of its ReplicaSet, or the revision of its StatefulSet.
    pub revision: u32,
    pub template: Arc<PodTemplate>,
    pub node: Option<NodeId>,
    /// Why the pod is terminating, if it is.
    pub deletion: Option<DeletionCause>,
    pub status: PodStatus,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum DeletionCause {
    /// Its owner is scaling down or rolling out.
    Controller,
    NodeLost,
    Drain,
    Operator,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct PodStatus {
    pub phase: Phase,
    pub is_ready: bool,
    pub restarts: u32,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    #[default]
    Pending,
    ImagePullBackOff,
    Running,
    CrashLoopBackOff,
    /// The container has exited and will not be restarted.
    Completed,
}

impl Phase {
    /// Returns the status that `kubectl get pods` prints.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Pending => "Pending",
            Self::ImagePullBackOff => "ImagePullBackOff",
            Self::Running => "Running",
            Self::CrashLoopBackOff => "CrashLoopBackOff",
            Self::Completed => "Completed",
        }
    }
}

impl Pod {
    pub(crate) fn of_replica_set(set: &ReplicaSet, number: u32) -> Self {
        let name = format!("{}{number}", set.meta.name);
        Self { workload: set.workload, ..Self::new(&name, &set.meta, number, set.number, &set.template) }
    }

    pub(crate) fn of_stateful_set(set: &Workload, ordinal: u32, revision: &Revision) -> Self {
        Self::new(
            &format!("{}-{ordinal}", set.meta.name),
            &set.meta,
            ordinal,
            revision.number,
            &revision.template,
        )
    }

    fn new(name: &str, owner: &Meta, number: u32, revision: u32, template: &Arc<PodTemplate>) -> Self {
        Self {
            meta: owner.child(Kind::Pod, name),
            owner: owner.key,
            workload: owner.key,
            number,
            revision,
            template: Arc::clone(template),
            node: None,
            deletion: None,
            status: PodStatus::default(),
        }
    }

    pub(crate) fn is_stateful(&self) -> bool {
        self.owner == self.workload
    }

    pub(crate) fn workload_name(&self) -> &str {
        self.meta.name.rsplit_once('-').map_or(&self.meta.name, |(workload, _)| workload)
    }

    /// Whether the pod counts toward its owner's replicas.
    pub(crate) fn is_active(&self) -> bool {
        self.deletion.is_none()
    }

    /// Whether the pod is ready and not terminating.
    pub(crate) fn is_healthy(&self) -> bool {
        self.is_active() && self.status.is_ready
    }
}

/// A Service together with its EndpointSlices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Service {
    pub meta: Meta,
    pub selector: Labels,
    /// The port that a pod must have to be an endpoint.
    pub target_port: Option<NamedPort>,
    /// Whether users call it.
    pub is_entry: bool,
    /// The ready pods, oldest first.
    pub endpoints: Arc<[Endpoint]>,
}

impl Hash for Service {
    /// The target port matters only through the endpoints.
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.meta, &self.selector, self.is_entry, &self.endpoints).hash(state);
    }
}

impl Service {
    /// Returns whether it routes to a pod, or to the pods of a workload, once they are ready.
    pub(crate) fn selects(&self, meta: &Meta, template: &PodTemplate) -> bool {
        shares_namespace(&self.meta.namespace, &meta.namespace)
            && selects_pod(&self.selector, &meta.name, &template.labels)
            && self.target_port.as_ref().is_none_or(|port| template.named_ports.contains(port))
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Endpoint {
    /// The pod's UID, which stands in for its IP address.
    pub uid: u64,
    pub name: Arc<str>,
    pub node: NodeId,
    /// See [`Pod::revision`].
    pub revision: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Autoscaler {
    pub meta: Meta,
    pub spec: spec::Autoscaler,
    /// The latest CPU usage as a percentage of the requests, if it is known.
    pub utilization: Option<u32>,
}

/// A PodDisruptionBudget.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Budget {
    pub meta: Meta,
    pub spec: spec::DisruptionBudget,
    pub status: BudgetStatus,
}

impl Budget {
    pub(crate) fn protects(&self, pod: &Pod) -> bool {
        shares_namespace(&self.meta.namespace, &pod.meta.namespace)
            && spec::selects(&self.spec.labels, &pod.template.labels)
            && self.spec.selector.matches(&pod.template.labels)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct BudgetStatus {
    pub healthy: u32,
    pub desired_healthy: u32,
    pub disruptions_allowed: u32,
    /// The UIDs of pods whose eviction has been granted, but that are not terminating yet.
    pub disrupted: Vec<u64>,
}
