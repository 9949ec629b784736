//! The simulated parts of a manifest that the types in [`crate::spec`] have no field for.
//!
//! Those types can be built with struct literals, so they cannot grow. The ones here can.

use std::hash::{Hash, Hasher};

use netsplit_sim::time::{Nanos, SECOND};

use crate::encoding::{encode_enum, encode_struct};
use crate::spec::{Amount, Labels, Object};

/// An object of a manifest, with its details.
pub type Definition = (Object, Details);

/// Returns whether two namespaces can be the same. An empty one is the namespace that `kubectl` is set to, which
/// may be any.
pub fn shares_namespace(first: &str, second: &str) -> bool {
    first.is_empty() || second.is_empty() || first == second
}

/// Returns whether a Service's selector matches the pod called `name`, or a pod of the workload called `name`.
/// Besides `labels`, a StatefulSet's pods have their own name as a label.
pub fn selects_pod(selector: &Labels, name: &str, labels: &Labels) -> bool {
    let is_own_name = |(key, pod): &(String, String)| {
        key == "statefulset.kubernetes.io/pod-name"
            && (pod == name || pod.rsplit_once('-').is_some_and(|(workload, _)| workload == name))
    };
    selector.iter().all(|label| labels.contains(label) || is_own_name(label))
}

/// The details of one [`Object`]. Each kind of object uses only its own fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct Details {
    /// The object's namespace, or empty if the manifest names none.
    pub namespace: String,
    /// The rest of a workload's template.
    pub pod: PodDetails,
    /// A workload's `kubernetes.io/change-cause` annotation.
    pub change_cause: String,
    /// A workload's `revisionHistoryLimit`, if it is not the default.
    pub history_limit: Option<u32>,
    /// A StatefulSet's `updateStrategy`.
    pub update: StatefulUpdate,
    /// A StatefulSet's `minReadySeconds`.
    pub min_ready: Nanos,
    /// Whether users call this Service. It matters only for the objects that a cluster starts with.
    pub is_entry: bool,
    /// The `targetPort` that a Service sends users' requests to, if it is a name.
    pub target_port: Option<NamedPort>,
    /// The kind of an autoscaler's workload, or empty for either kind.
    pub target_kind: String,
    /// The amount of CPU that an autoscaler's target is a percentage of.
    pub cpu_basis: CpuBasis,
    /// An autoscaler's `behavior`, if it has one.
    pub behavior: Option<ScalingBehavior>,
    /// The whole selector of a workload or a disruption budget, including its `matchExpressions`.
    pub selector: Selector,
    /// Whether a disruption budget has `unhealthyPodEvictionPolicy: AlwaysAllow`.
    pub always_evicts_unhealthy: bool,
}

/// How a StatefulSet replaces its pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum StatefulUpdate {
    /// The pods from this ordinal up get the new template, and the others keep the old one.
    Partition(u32),
    /// `type: RollingUpdate` without a `rollingUpdate` field. A pod is recreated from the old template if its
    /// ordinal is below the number of pods that still have that template.
    Unpartitioned,
    /// A pod gets the new template only when it is deleted.
    OnDelete,
}

impl Default for StatefulUpdate {
    fn default() -> Self {
        Self::Partition(0)
    }
}

/// The amount of CPU that counts as 100% for an autoscaler.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum CpuBasis {
    /// The requests of all containers. The utilization is unknown if one of them has no request.
    #[default]
    Pod,
    /// The request of the container with this name (`ContainerResource`).
    Container(String),
    /// A fixed number of millicores (`AverageValue`).
    Millicores(u32),
}

/// The limits on how fast an autoscaler changes the replicas.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct ScalingBehavior {
    /// How long a lower recommendation prevents scaling up.
    pub scale_up_window: Nanos,
    /// The limits on scaling up.
    pub up: ScalingPolicies,
    /// The limits on scaling down.
    pub down: ScalingPolicies,
}

impl Default for ScalingBehavior {
    fn default() -> Self {
        let policies = |amounts: &[Amount]| ScalingPolicies {
            limits: amounts.iter().map(|amount| (*amount, 15 * SECOND)).collect(),
            selects_smallest: false,
        };
        let all = Amount::Percent(100);
        Self { scale_up_window: 0, up: policies(&[Amount::Pods(4), all]), down: policies(&[all]) }
    }
}

/// The limits on scaling in one direction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct ScalingPolicies {
    /// The change that each policy allows, and the period that it allows it in. Without any, scaling is disabled.
    pub limits: Vec<(Amount, Nanos)>,
    /// Whether the policy that allows the smallest change applies, instead of the largest.
    pub selects_smallest: bool,
}

/// The details of a [`PodTemplate`](crate::spec::PodTemplate).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct PodDetails {
    /// A hash of the whole template apart from its images, so that any change to it starts a rollout.
    pub fingerprint: u64,
    /// All containers. If this is empty, the pod has one, which is named after its workload.
    pub containers: Vec<Container>,
    /// The rules that a node must satisfy to get the pod.
    pub placement: Vec<PlacementRule>,
    /// The ports that the pod occupies on its node.
    pub host_ports: Vec<u32>,
    /// Whether the startup, liveness and readiness probes are answered without the application, as `tcpSocket` is.
    pub probes_skip_queue: [bool; 3],
    /// The ports that a Service can refer to by name.
    pub named_ports: Vec<NamedPort>,
    /// The port of a startup or readiness probe, if the probe's container has no port of that name. Such a pod never
    /// becomes ready.
    pub undefined_probe_port: Option<String>,
}

impl Hash for PodDetails {
    /// The fingerprint already covers the names of ports.
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.fingerprint, &self.containers, &self.placement, &self.host_ports, self.probes_skip_queue)
            .hash(state);
    }
}

/// A container's port, or a Service's reference to one. The two match only if their protocols are the same too.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct NamedPort {
    /// The name, such as `http`.
    pub name: String,
    /// `TCP`, `UDP` or `SCTP`.
    pub protocol: String,
}

/// One container of a pod.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct Container {
    /// The name, which is unique in the pod.
    pub name: String,
    /// The image.
    pub image: String,
    /// The requested CPU in millicores, if there is a request.
    pub cpu_request: Option<u32>,
    /// Its purpose in the pod.
    pub role: ContainerRole,
}

/// The purpose of a [`Container`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum ContainerRole {
    /// It serves the requests, and its probes are simulated.
    #[default]
    Application,
    /// It runs beside the application.
    Sidecar,
    /// It exits before the application starts.
    Init,
}

/// A rule that limits a pod's nodes according to where other pods run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct PlacementRule {
    /// The rule's requirement.
    pub kind: PlacementKind,
    /// Whether it compares zones instead of nodes.
    pub is_zonal: bool,
    /// The pods that it counts.
    pub selector: Selector,
    /// Whether it counts only the pods of the same revision.
    pub is_per_revision: bool,
}

/// The demand of a [`PlacementRule`] on a node or zone.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum PlacementKind {
    /// It has none of the selected pods.
    #[default]
    AntiAffinity,
    /// It has one of the selected pods.
    Affinity,
    /// It ends up with at most this many more of the selected pods than the emptiest one (`maxSkew`).
    Spread(u32),
}

/// A label selector. An empty one matches every pod.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Selector {
    requirements: Vec<Requirement>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Requirement {
    key: String,
    values: Vec<String>,
    is_negated: bool,
}

impl Selector {
    /// Requires the label `key` with one of `values`, or with any value if there are none. `is_negated` requires
    /// the opposite.
    pub fn require(&mut self, key: &str, values: Vec<String>, is_negated: bool) {
        self.requirements.push(Requirement { key: key.to_owned(), values, is_negated });
    }

    /// Returns whether the labels meet every requirement.
    pub fn matches(&self, labels: &Labels) -> bool {
        self.requirements.iter().all(|Requirement { key, values, is_negated }| {
            let is_match = |label: &(String, String)| {
                label.0 == *key && (values.is_empty() || values.contains(&label.1))
            };
            labels.iter().any(is_match) != *is_negated
        })
    }
}

encode_struct!(Details {
    namespace,
    pod,
    change_cause,
    history_limit,
    update,
    min_ready,
    is_entry,
    target_port,
    target_kind,
    cpu_basis,
    behavior,
    selector,
    always_evicts_unhealthy
});
encode_enum!(StatefulUpdate { 0 => Partition(ordinal), 1 => Unpartitioned, 2 => OnDelete });
encode_enum!(CpuBasis { 0 => Pod, 1 => Container(name), 2 => Millicores(millicores) });
encode_struct!(ScalingBehavior { scale_up_window, up, down });
encode_struct!(ScalingPolicies { limits, selects_smallest });
encode_struct!(PodDetails {
    fingerprint,
    containers,
    placement,
    host_ports,
    probes_skip_queue,
    named_ports,
    undefined_probe_port
});
encode_struct!(NamedPort { name, protocol });
encode_struct!(Container { name, image, cpu_request, role });
encode_enum!(ContainerRole { 0 => Application, 1 => Sidecar, 2 => Init });
encode_struct!(PlacementRule { kind, is_zonal, selector, is_per_revision });
encode_enum!(PlacementKind { 0 => AntiAffinity, 1 => Affinity, 2 => Spread(max_skew) });
encode_struct!(Selector { requirements });
encode_struct!(Requirement { key, values, is_negated });
