//! Deployments and StatefulSets.

use netsplit_sim::time::{Nanos, SECOND};

use super::{Amount, PodTemplate, Selector};

/// A Deployment or a StatefulSet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Workload {
    pub name: String,
    /// The namespace, or empty if the manifest names none.
    pub namespace: String,
    /// The desired number of pods. `None` means 1, but keeps the current number if the previous manifest had none either.
    pub replicas: Option<u32>,
    /// The selector of its pods. It is empty if no manifest gives one.
    pub selector: Selector,
    /// The template for new pods. Any change to it starts a rollout.
    pub template: PodTemplate,
    /// The `kubernetes.io/change-cause` annotation.
    pub change_cause: String,
    /// The number of earlier revisions to keep (`revisionHistoryLimit`).
    pub history_limit: u32,
    /// Which of the two kinds it is, and how it replaces its pods.
    pub policy: Policy,
}

impl Workload {
    /// Creates a Deployment with the API's defaults.
    pub fn deployment(name: &str, template: PodTemplate) -> Self {
        Self {
            name: name.to_owned(),
            namespace: String::new(),
            replicas: None,
            selector: Selector::default(),
            template,
            change_cause: String::new(),
            history_limit: 10,
            policy: Policy::Deployment {
                strategy: Strategy::default(),
                min_ready: 0,
                progress_deadline: Policy::DEFAULT_PROGRESS_DEADLINE,
            },
        }
    }
}

/// How a workload manages its pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Policy {
    /// The pods are interchangeable.
    Deployment {
        /// How a rollout replaces pods.
        strategy: Strategy,
        /// How long a pod must be ready before it counts as available (`minReadySeconds`).
        min_ready: Nanos,
        /// How long a rollout may stall before that is reported (`progressDeadlineSeconds`).
        progress_deadline: Nanos,
    },
    /// The pods have stable identities. A rollout replaces one at a time, from the highest ordinal down.
    StatefulSet {
        /// Whether scaling proceeds without waiting for each pod (`podManagementPolicy: Parallel`).
        is_parallel: bool,
        /// The `updateStrategy`.
        update: StatefulUpdate,
        /// How long a pod must be ready before it counts as available (`minReadySeconds`).
        min_ready: Nanos,
    },
}

impl Policy {
    /// The default of `progressDeadlineSeconds`.
    pub const DEFAULT_PROGRESS_DEADLINE: Nanos = 600 * SECOND;

    /// Returns the `kind` of a workload with this policy.
    pub(crate) fn kind(self) -> &'static str {
        match self {
            Self::Deployment { .. } => "Deployment",
            Self::StatefulSet { .. } => "StatefulSet",
        }
    }
}

/// How a Deployment replaces its pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Strategy {
    /// Replaces a few pods at a time.
    RollingUpdate {
        /// How many pods may exist beyond the desired replicas.
        max_surge: Amount,
        /// How many of the desired replicas may be unavailable.
        max_unavailable: Amount,
    },
    /// Waits until all old pods are gone before it creates new ones.
    Recreate,
}

impl Strategy {
    /// The default of both `maxSurge` and `maxUnavailable`.
    pub const DEFAULT_BOUND: Amount = Amount::Percent(25);
}

impl Default for Strategy {
    fn default() -> Self {
        Self::RollingUpdate { max_surge: Self::DEFAULT_BOUND, max_unavailable: Self::DEFAULT_BOUND }
    }
}

/// How a StatefulSet replaces its pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum StatefulUpdate {
    /// The pods from this ordinal up get the new template, and the others keep the old one.
    Partition(u32),
    /// `type: RollingUpdate` without a `rollingUpdate` field. A pod is recreated from the old template if its
    /// ordinal is below the number of pods that still have that template.
    Unpartitioned,
    /// A pod gets the new template only when it is deleted.
    OnDelete,
}
