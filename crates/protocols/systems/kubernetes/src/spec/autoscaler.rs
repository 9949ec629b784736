//! HorizontalPodAutoscalers.

use std::hash::{Hash, Hasher};

use netsplit_sim::time::{Nanos, SECOND};

use super::Amount;

/// A HorizontalPodAutoscaler that scales on CPU utilization.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Autoscaler {
    /// The name, which is unique among autoscalers.
    pub name: String,
    /// The namespace, or empty if the manifest names none.
    pub namespace: String,
    /// The name of the Deployment or StatefulSet to scale.
    pub workload: String,
    pub min_replicas: u32,
    pub max_replicas: u32,
    /// The target CPU use, as a percentage of the pods' requests. With 0, only the limits apply.
    pub target_utilization: u32,
    /// How long a higher recommendation prevents scaling down.
    pub scale_down_window: Nanos,
    /// The kind of the workload, or empty for either kind.
    pub target_kind: String,
    /// The amount of CPU that the target is a percentage of.
    pub cpu_basis: CpuBasis,
    /// The `behavior`, if it has one.
    pub behavior: Option<ScalingBehavior>,
}

impl Hash for Autoscaler {
    /// The metadata of the stored object already covers the namespace.
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.name, &self.workload, self.min_replicas, self.max_replicas, self.target_utilization)
            .hash(state);
        (self.scale_down_window, &self.target_kind, &self.cpu_basis, &self.behavior).hash(state);
    }
}

impl Autoscaler {
    /// Creates an autoscaler that is named after its workload and has the API's defaults.
    pub fn new(workload: &str, max_replicas: u32) -> Self {
        Self {
            name: workload.to_owned(),
            namespace: String::new(),
            workload: workload.to_owned(),
            min_replicas: 1,
            max_replicas,
            target_utilization: 80,
            scale_down_window: 300 * SECOND,
            target_kind: String::new(),
            cpu_basis: CpuBasis::Pod,
            behavior: None,
        }
    }
}

/// The amount of CPU that counts as 100% for an autoscaler.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum CpuBasis {
    /// The requests of all containers. The utilization is unknown if one of them has no request.
    Pod,
    /// The request of the container with this name (`ContainerResource`).
    Container(String),
    /// A fixed number of millicores (`AverageValue`).
    Millicores(u32),
}

/// The limits on how fast an autoscaler changes the replicas.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ScalingBehavior {
    /// How long a lower recommendation prevents scaling up.
    pub scale_up_window: Nanos,
    pub up: ScalingPolicies,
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
pub struct ScalingPolicies {
    /// The change that each policy allows, and the period that it allows it in. Without any, scaling is disabled.
    pub limits: Vec<(Amount, Nanos)>,
    /// Whether the policy that allows the smallest change applies, instead of the largest.
    pub selects_smallest: bool,
}
