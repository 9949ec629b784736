//! The parameters, and the guarantees that depend on them.

use netsplit_parts::declare::{count, duration, switch};
use netsplit_parts::record::Setup;
use netsplit_parts::{choices, parameters};
use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::time::{MICROSECOND, MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use crate::command::initial_objects;
use crate::spec::{MAX_REPLICAS, Object};

const MAX_PODS: u64 = MAX_REPLICAS as u64;
const HOUR: Nanos = 3600 * SECOND;

parameters! {
    /// The settings of the cluster, and of the workload `web` that it starts with.
    pub(crate) struct Config {
        replicas: u32 = count(6, 0, MAX_PODS),
        kind: InitialKind = InitialKind::OPTION,
        max_surge: u32 = count(25, 0, 100).in_group("rollout"),
        max_unavailable: u32 = count(25, 0, 100).in_group("rollout"),
        progress_deadline: Nanos = duration(600 * SECOND, SECOND, HOUR).in_group("rollout"),
        min_available: u32 = count(0, 0, MAX_PODS).in_group("rollout"),
        pre_stop: Nanos = duration(0, 0, HOUR).in_group("rollout"),
        termination_grace_period: Nanos = duration(30 * SECOND, SECOND, HOUR).in_group("rollout"),
        startup_time: Nanos = duration(3 * SECOND, 0, HOUR).in_group("application"),
        shutdown_time: Nanos = duration(0, 0, HOUR).in_group("application"),
        request_time: Nanos = duration(2 * MILLISECOND, MICROSECOND, 10 * SECOND).in_group("application"),
        cpu_request: u32 = count(100, 1, 64_000).with_unit("mCPU").in_group("application"),
        database_writes: DatabaseWrites = DatabaseWrites::OPTION.in_group("application"),
        query_time: Nanos = duration(10 * MILLISECOND, MICROSECOND, 10 * SECOND).in_group("application"),
        readiness_probe: ProbeTarget = ProbeTarget::OPTION.in_group("probes"),
        liveness_probe: ProbeTarget = ProbeTarget::OPTION.in_group("probes"),
        startup_probe: bool = switch(false).in_group("probes"),
        probe_period: Nanos = duration(10 * SECOND, SECOND, HOUR).in_group("probes"),
        probe_timeout: Nanos = duration(SECOND, SECOND, HOUR).in_group("probes"),
        failure_threshold: u32 = count(3, 1, 1000).in_group("probes"),
        proxy_delay: Nanos = duration(SECOND, 0, 60 * SECOND).in_group("service"),
        entry: Entry = Entry::OPTION.in_group("service"),
        retry_after: Nanos = duration(0, 0, 60 * SECOND).in_group("service"),
        autoscaler: bool = switch(false).in_group("autoscaler"),
        min_replicas: u32 = count(2, 1, MAX_PODS).in_group("autoscaler"),
        max_replicas: u32 = count(10, 1, MAX_PODS).in_group("autoscaler"),
        target_utilization: u32 = count(50, 1, 1000).in_group("autoscaler"),
        node_monitor_grace_period: Nanos = duration(50 * SECOND, 2 * SECOND, HOUR).in_group("cluster"),
        toleration: Nanos = duration(300 * SECOND, 0, HOUR).in_group("cluster"),
        lease_interval: Nanos = duration(10 * SECOND, SECOND, HOUR).in_group("cluster"),
        watch_delay: Nanos = duration(50 * MILLISECOND, 0, 10 * SECOND).in_group("cluster"),
        node_cpu: u32 = count(4000, 100, 256_000).with_unit("mCPU").in_group("cluster"),
        node_memory: u32 = count(16_384, 128, 1_048_576).in_group("cluster"),
        etcd_members: u32 = count(3, 1, 7).in_group("cluster"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

/// The parameters that only describe the initial objects. They have no effect if a manifest supplies those.
pub const REPLACED_BY_MANIFEST: [&str; 20] = [
    "replicas",
    "kind",
    "max_surge",
    "max_unavailable",
    "progress_deadline",
    "min_available",
    "pre_stop",
    "termination_grace_period",
    "cpu_request",
    "readiness_probe",
    "liveness_probe",
    "startup_probe",
    "probe_period",
    "probe_timeout",
    "failure_threshold",
    "autoscaler",
    "min_replicas",
    "max_replicas",
    "target_utilization",
    "toleration",
];

choices! {
    /// The kind of the workload that the cluster starts with.
    pub(crate) enum InitialKind {
        Deployment = "deployment",
        StatefulSet = "stateful_set",
    }
}

choices! {
    /// The condition that a probe checks.
    pub(crate) enum ProbeTarget {
        /// The application answers.
        Process = "process",
        /// The application answers after it has queried the database.
        Database = "database",
        None = "none",
    }
}

choices! {
    /// Whether each pod runs a background job that writes to the database.
    pub(crate) enum DatabaseWrites {
        Off = "off",
        /// The database accepts every write.
        Unfenced = "unfenced",
        /// The database rejects a write once it has seen a higher fencing token.
        Fenced = "fenced",
    }
}

choices! {
    /// How users' requests enter the cluster.
    pub(crate) enum Entry {
        /// The entry point watches the endpoints and picks a pod.
        Ingress = "ingress",
        /// The entry point picks a healthy worker, whose kube-proxy picks a pod.
        NodePort = "node_port",
    }
}

choices! {
    /// A bug for learners to find.
    pub(crate) enum PlantedBug {
        None = "none",
        /// The ReplicaSet controller counts pods before its cache shows the ones that it created.
        NoExpectations = "no_expectations",
        /// Controllers update objects without a `resourceVersion`.
        NoResourceVersion = "no_resource_version",
        /// The kubelet reports a pod as ready as soon as its container starts.
        ReadyBeforeProbe = "ready_before_probe",
        /// Eviction removes a StatefulSet's pod without waiting for its kubelet.
        StatefulPodReplaced = "stateful_pod_replaced",
    }
}

/// Returns the guarantees. A planted bug does not change them.
pub(crate) fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let guaranteed = |id| Promise::new(id, Aspect::Consistency, &[Condition::NoDiskLost]);
    let not_guaranteed = |id| Promise { promised: false, assuming: &[], ..guaranteed(id) };
    let mut promises = vec![
        guaranteed("rollout_bounds"),
        guaranteed("replicas_converge"),
        guaranteed("spec_preserved"),
        Promise { assuming: &[], ..guaranteed("ready_after_probe") },
        guaranteed("pod_identity"),
        not_guaranteed("forced_identity"),
    ];
    promises.extend(match config.database_writes {
        DatabaseWrites::Off => None,
        DatabaseWrites::Unfenced => {
            Some(Promise { sentence: "single-writer-unfenced", ..not_guaranteed("single_writer") })
        }
        DatabaseWrites::Fenced => {
            Some(Promise { assuming: &[Condition::NoRestart], ..guaranteed("single_writer") })
        }
    });
    promises.push(Promise { aspect: Aspect::Liveness, ..not_guaranteed("live") });
    promises
}

pub(crate) fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let mut warnings = Vec::new();
    if config.lease_interval >= config.node_monitor_grace_period {
        warnings.push(Text::new("kubernetes-warning-lease"));
    }
    let manifest = initial_objects(&setup.settings);
    let templates = match &manifest {
        Some(objects) => objects.iter().filter_map(Object::template).cloned().collect(),
        None => vec![crate::bootstrap::template(&config)],
    };
    let probes = templates
        .iter()
        .filter(|template| template.startup_probe.is_none())
        .filter_map(|template| template.liveness_probe);
    // The first check comes after the initial delay, but no sooner than after one period.
    let limits = probes.map(|probe| {
        let later_checks = probe.period.saturating_mul(u64::from(probe.failure_threshold.saturating_sub(1)));
        probe.initial_delay.max(probe.period).saturating_add(later_checks)
    });
    if let Some(limit) = limits.min().filter(|limit| config.startup_time > *limit) {
        warnings.push(Text::new("kubernetes-warning-startup").with("limit", Arg::Time(limit)));
    }
    if manifest.is_none() && config.autoscaler && config.min_replicas > config.max_replicas {
        warnings.push(Text::new("kubernetes-warning-autoscaler"));
    }
    warnings
}
