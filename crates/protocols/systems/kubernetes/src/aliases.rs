//! The names of these settings in manifests and in the controller manager's flags.

use netsplit_parts::aliases::{Alias, alias};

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
];
