//! The names of these settings in memberlist and Akka Cluster.

use netsplit_parts::aliases::{Alias, alias};

pub(super) const ALIASES: &[Alias] = &[
    alias("ProbeInterval", "period"),
    alias("ProbeTimeout", "timeout"),
    alias("IndirectChecks", "helpers"),
    alias("SuspicionMult", "suspicion_mult"),
    alias("SuspicionMaxTimeoutMult", "suspicion_max"),
    alias("RetransmitMult", "retransmit_mult"),
    alias("PushPullInterval", "compare_every"),
    alias("failure-detector.threshold", "threshold"),
    alias("failure-detector.heartbeat-interval", "period").unit("ms"),
    alias("failure-detector.min-std-deviation", "deviation").unit("ms"),
    alias("failure-detector.acceptable-heartbeat-pause", "pause").unit("ms"),
    alias("heartbeat-interval", "period").unit("ms"),
    alias("min-std-deviation", "deviation").unit("ms"),
    alias("acceptable-heartbeat-pause", "pause").unit("ms"),
];
