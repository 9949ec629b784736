//! The names of these settings in manifests and in the controller manager's flags.

use netsplit_parts::aliases::{Alias, alias};
use netsplit_sim::declare::Value;

/// In a manifest, a bare number is a count of pods, which only equals a percentage if it is 0.
const PERCENTAGES: &[(&str, Value)] = &[("N%", Value::Int(0)), ("0", Value::Int(0))];

pub(crate) const ALIASES: &[Alias] = &[
    alias("progressDeadlineSeconds", "progress_deadline").unit("s"),
    alias("minAvailable", "min_available"),
    alias("terminationGracePeriodSeconds", "termination_grace_period").unit("s"),
    alias("periodSeconds", "probe_period").unit("s"),
    alias("timeoutSeconds", "probe_timeout").unit("s"),
    alias("failureThreshold", "failure_threshold"),
    alias("minReplicas", "min_replicas"),
    alias("maxReplicas", "max_replicas"),
    alias("averageUtilization", "target_utilization"),
    alias("node-monitor-grace-period", "node_monitor_grace_period"),
    alias("tolerationSeconds", "toleration").unit("s"),
    alias("maxSurge", "max_surge").values(PERCENTAGES),
    alias("maxUnavailable", "max_unavailable").values(PERCENTAGES),
    alias("preStop", "pre_stop").unit("s"),
];
