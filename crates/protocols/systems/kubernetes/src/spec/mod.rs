//! The objects that an operator writes: workloads, Services, autoscalers and disruption budgets.
//!
//! These types hold only the fields that are simulated. Their defaults are those of the Kubernetes API.
//!
//! See Kubernetes' `pkg/apis/apps/v1/defaults.go`, `pkg/apis/core/v1/defaults.go` and
//! `pkg/apis/autoscaling/v2/defaults.go` for API defaults.

mod autoscaler;
mod image;
mod pod;
mod selector;
mod workload;

use std::hash::{Hash, Hasher};

pub(crate) use autoscaler::ScalingPolicies;
pub use autoscaler::{Autoscaler, CpuBasis, ScalingBehavior};
pub(crate) use image::ImageBehavior;
pub use image::next_image;
use image::split_image;
pub use pod::{Container, ContainerRole, NamedPort, PlacementKind, PlacementRule, PodTemplate, Probe};
pub(crate) use selector::app_label;
pub use selector::{Labels, Selector, selects, selects_pod, shares_namespace};
pub use workload::{Policy, StatefulUpdate, Strategy, Workload};

/// The most replicas that a workload or an autoscaler may ask for.
pub const MAX_REPLICAS: u32 = 1_000;

/// An object that can be applied to the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Object {
    /// A Deployment or a StatefulSet.
    Workload(Box<Workload>),
    Service(Service),
    /// A HorizontalPodAutoscaler.
    Autoscaler(Autoscaler),
    /// A PodDisruptionBudget.
    DisruptionBudget(DisruptionBudget),
}

impl From<Workload> for Object {
    fn from(workload: Workload) -> Self {
        Self::Workload(Box::new(workload))
    }
}

impl Object {
    /// Returns the manifest's `kind`.
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Workload(workload) => workload.policy.kind(),
            Self::Service(_) => "Service",
            Self::Autoscaler(_) => "HorizontalPodAutoscaler",
            Self::DisruptionBudget(_) => "PodDisruptionBudget",
        }
    }

    /// Returns the pod template of a workload.
    pub fn template(&self) -> Option<&PodTemplate> {
        if let Self::Workload(workload) = self { Some(&workload.template) } else { None }
    }

    /// Returns the manifest's `metadata.name`.
    pub fn name(&self) -> &str {
        match self {
            Self::Workload(workload) => &workload.name,
            Self::Service(Service { name, .. })
            | Self::Autoscaler(Autoscaler { name, .. })
            | Self::DisruptionBudget(DisruptionBudget { name, .. }) => name,
        }
    }

    /// Returns the manifest's `metadata.namespace`, which may be empty.
    pub fn namespace(&self) -> &str {
        match self {
            Self::Workload(workload) => &workload.namespace,
            Self::Service(Service { namespace, .. })
            | Self::Autoscaler(Autoscaler { namespace, .. })
            | Self::DisruptionBudget(DisruptionBudget { namespace, .. }) => namespace,
        }
    }
}

/// A number of pods, either absolute or relative to the desired replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Amount {
    /// An absolute number.
    Pods(u32),
    /// A percentage of the replicas.
    Percent(u32),
}

impl Amount {
    /// Returns the number of pods, rounding a percentage up.
    pub fn round_up(self, replicas: u32) -> u32 {
        match self {
            Self::Pods(pods) => pods,
            Self::Percent(percent) => percent.saturating_mul(replicas).div_ceil(100),
        }
    }

    /// Returns the number of pods, rounding a percentage down.
    pub(crate) fn round_down(self, replicas: u32) -> u32 {
        match self {
            Self::Pods(pods) => pods,
            Self::Percent(percent) => percent.saturating_mul(replicas) / 100,
        }
    }
}

/// A stable address for the ready pods that match a selector.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Service {
    /// The name, which is unique among Services.
    pub name: String,
    /// The namespace, or empty if the manifest names none.
    pub namespace: String,
    /// The labels of its pods. It is never empty.
    pub selector: Labels,
    /// The `targetPort` that it sends users' requests to, if that is a name.
    pub target_port: Option<NamedPort>,
    /// Whether users call it. This matters only for the objects that a cluster starts with.
    pub is_entry: bool,
}

/// A PodDisruptionBudget, which limits evictions but not crashes, rollouts or deletions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DisruptionBudget {
    /// The name, which is unique among budgets.
    pub name: String,
    /// The namespace, or empty if the manifest names none.
    pub namespace: String,
    /// The labels that a pod must have to be protected. `kubectl get -l` finds the budget by them.
    pub labels: Labels,
    /// How many pods must stay healthy.
    pub limit: BudgetLimit,
    /// The selector that such a pod must also match, including its `matchExpressions`.
    pub selector: Selector,
    /// Whether it has `unhealthyPodEvictionPolicy: AlwaysAllow`.
    pub always_evicts_unhealthy: bool,
}

impl Hash for DisruptionBudget {
    /// The metadata of the stored object already covers the namespace.
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.name, &self.labels, self.limit, &self.selector, self.always_evicts_unhealthy).hash(state);
    }
}

/// The limit of a [`DisruptionBudget`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum BudgetLimit {
    /// At least this many pods must stay healthy.
    MinAvailable(Amount),
    /// At most this many pods may be unhealthy.
    MaxUnavailable(Amount),
}

impl BudgetLimit {
    /// Returns how many of the desired replicas must stay healthy. Both kinds of percentage round up.
    pub(crate) fn desired_healthy(self, replicas: u32) -> u32 {
        match self {
            Self::MinAvailable(amount) => amount.round_up(replicas),
            Self::MaxUnavailable(amount) => replicas.saturating_sub(amount.round_up(replicas)),
        }
    }
}
