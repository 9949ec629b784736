//! The Kubernetes events that the components' notes stand for.
//!
//! The reasons are those of `pkg/kubelet/events/event.go` and of each controller.

use netsplit_sim::view::{Arg, Text};

use crate::status::Resource::{self, Autoscalers, Deployments, Nodes, Pods, ReplicaSets, StatefulSets};

/// An event about one object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// Whether its type is `Warning` instead of `Normal`.
    pub is_warning: bool,
    /// A short name for what happened, such as `BackOff`.
    pub reason: &'static str,
    pub resource: Resource,
    pub name: String,
}

/// Each note's id without its prefix, whether it is a warning, its reason, its type of object, and the argument
/// that names the object.
const EVENTS: [(&str, bool, &str, Resource, &str); 28] = [
    ("creates-replica-set", false, "ScalingReplicaSet", Deployments, "owner"),
    ("scales-replica-set", false, "ScalingReplicaSet", Deployments, "owner"),
    ("rollout-stalled", true, "ProgressDeadlineExceeded", Deployments, "name"),
    ("creates-pod", false, "SuccessfulCreate", ReplicaSets, "owner"),
    ("deletes-pod", false, "SuccessfulDelete", ReplicaSets, "owner"),
    ("creates-stateful-pod", false, "SuccessfulCreate", StatefulSets, "owner"),
    ("deletes-surplus-pod", false, "SuccessfulDelete", StatefulSets, "owner"),
    ("deletes-outdated-pod", false, "SuccessfulDelete", StatefulSets, "owner"),
    ("autoscales", false, "SuccessfulRescale", Autoscalers, "owner"),
    ("autoscales-to-limit", false, "SuccessfulRescale", Autoscalers, "owner"),
    ("autoscaler-no-request", true, "FailedGetResourceMetric", Autoscalers, "owner"),
    ("node-unknown", false, "NodeNotReady", Nodes, "node"),
    ("node-ready", false, "NodeReady", Nodes, "node"),
    ("evicts", false, "TaintManagerEviction", Pods, "name"),
    ("binds", false, "Scheduled", Pods, "name"),
    ("unschedulable", true, "FailedScheduling", Pods, "name"),
    ("unschedulable-rules", true, "FailedScheduling", Pods, "name"),
    ("starts-container", false, "Started", Pods, "name"),
    ("starts-containers", false, "Started", Pods, "name"),
    ("pull-failed", true, "Failed", Pods, "name"),
    ("backs-off", true, "BackOff", Pods, "name"),
    ("probe-timed-out", true, "Unhealthy", Pods, "name"),
    ("probe-refused", true, "Unhealthy", Pods, "name"),
    ("probe-errored", true, "Unhealthy", Pods, "name"),
    ("readiness-failed", true, "Unhealthy", Pods, "name"),
    ("liveness-failed", false, "Killing", Pods, "name"),
    ("startup-failed", false, "Killing", Pods, "name"),
    ("sigterm", false, "Killing", Pods, "name"),
];

impl Event {
    /// Returns the event that a note stands for, if there is one.
    pub fn of(note: &Text, node_name: &dyn Fn(u32) -> String) -> Option<Self> {
        let id = note.id.strip_prefix("kubernetes-")?;
        let &(_, is_warning, reason, resource, argument) = EVENTS.iter().find(|event| event.0 == id)?;
        let name = match &note.args.iter().find(|(name, _)| *name == argument)?.1 {
            Arg::Word(name) => name.clone(),
            Arg::Node(node) => node_name(*node),
            _ => return None,
        };
        Some(Self { is_warning, reason, resource, name })
    }
}
