//! The fields of a manifest that a run reads. A shared manifest has no others.
//!
//! A cluster always runs the shared text, so a field that becomes simulated has no effect until it is listed here.

use super::objects::{CHANGE_CAUSE, DISRUPTION_BUDGET};
use super::placement::REQUIRED;
use super::pod::{DEFAULT_CONTAINER, UNREACHABLE_TAINT};
use Rule::{ChangeCause, Fields, Handler, Hidden, Labels, List, Only, Value, Word};

/// The keys that a map keeps, each with the rule for its value.
pub(super) type Entries = &'static [(&'static str, Rule)];

/// The part of a value that stays. A value of another shape than its rule expects counts as [`Rule::Hidden`].
#[derive(Clone, Copy)]
pub(super) enum Rule {
    /// Only the shape stays.
    Hidden,
    /// Any scalar.
    Value,
    /// This one scalar, because the run treats all others alike.
    Word(&'static str),
    /// A map of scalars whose keys the user chooses.
    Labels,
    List(&'static Rule),
    /// A map whose other entries become a placeholder.
    Fields(Entries),
    /// A map whose other entries are removed.
    Only(Entries),
    /// The fields of a probe or a hook, whose command is replaced by one with the same effect.
    Handler(Entries),
    /// The text that `kubectl rollout history` shows.
    ChangeCause,
}

/// Returns the rule for an object of a kind that can be simulated.
pub(super) fn of_simulated(kind: &str) -> Rule {
    match kind {
        "Service" => SERVICE,
        "HorizontalPodAutoscaler" => AUTOSCALER,
        DISRUPTION_BUDGET => BUDGET,
        "Pod" => POD,
        _ => WORKLOAD,
    }
}

/// Any other object keeps its identity, and the labels by which a Service may select its pods.
pub(super) const NOT_SIMULATED: Rule = Only(&[
    ("apiVersion", Value),
    ("kind", Value),
    ("metadata", Only(&[("name", Value), ("namespace", Value)])),
    ("spec", Only(&[POD_LABELS, ("jobTemplate", Only(&[("spec", Only(&[POD_LABELS]))]))])),
]);
const POD_LABELS: (&str, Rule) = ("template", Only(&[("metadata", Only(&[("labels", Labels)]))]));

macro_rules! object {
    ($metadata:expr, $spec:expr) => {
        Only(&[("apiVersion", Value), ("kind", Value), ("metadata", $metadata), ("spec", $spec)])
    };
}

const SERVICE: Rule = object!(METADATA, SERVICE_SPEC);
const AUTOSCALER: Rule = object!(METADATA, AUTOSCALER_SPEC);
const BUDGET: Rule = object!(METADATA, BUDGET_SPEC);
const POD: Rule = object!(POD_METADATA, POD_SPEC);
const WORKLOAD: Rule = object!(METADATA, WORKLOAD_SPEC);

const METADATA: Rule = Only(&[
    ("name", Value),
    ("generateName", Value),
    ("namespace", Value),
    ("ownerReferences", Hidden),
    ("annotations", Only(&[(CHANGE_CAUSE, ChangeCause)])),
]);
const POD_METADATA: Rule = Only(&[
    ("name", Value),
    ("generateName", Value),
    ("namespace", Value),
    ("ownerReferences", Hidden),
    ("labels", Labels),
    ("annotations", Only(&[(CHANGE_CAUSE, ChangeCause), (DEFAULT_CONTAINER, Value)])),
]);

const SERVICE_SPEC: Rule = Fields(&[
    ("type", Value),
    ("clusterIP", Word("None")),
    ("selector", Labels),
    ("ports", List(&Only(&[("name", Value), ("port", Value), ("targetPort", Value), ("protocol", Value)]))),
]);

const BUDGET_SPEC: Rule = Fields(&[
    ("selector", SELECTOR),
    ("minAvailable", Value),
    ("maxUnavailable", Value),
    ("unhealthyPodEvictionPolicy", Value),
]);
const SELECTOR: Rule = Fields(&[
    ("matchLabels", Labels),
    ("matchExpressions", List(&Fields(&[("key", Value), ("operator", Value), ("values", List(&Value))]))),
]);

const AUTOSCALER_SPEC: Rule = Fields(&[
    ("scaleTargetRef", Fields(&[("kind", Value), ("name", Value), ("apiVersion", Value)])),
    ("minReplicas", Value),
    ("maxReplicas", Value),
    ("targetCPUUtilizationPercentage", Value),
    ("metrics", List(&Fields(&[("type", Value), ("resource", METRIC), ("containerResource", METRIC)]))),
    ("behavior", Fields(&[("scaleUp", SCALING), ("scaleDown", SCALING)])),
]);
const METRIC: Rule = Fields(&[
    ("name", Value),
    ("container", Value),
    ("target", Fields(&[("type", Value), ("averageUtilization", Value), ("averageValue", Value)])),
]);
const SCALING: Rule = Fields(&[
    ("stabilizationWindowSeconds", Value),
    ("selectPolicy", Value),
    ("policies", List(&Fields(&[("type", Value), ("value", Value), ("periodSeconds", Value)]))),
]);

const WORKLOAD_SPEC: Rule = Fields(&[
    ("replicas", Value),
    ("selector", SELECTOR),
    ("template", Fields(&[("metadata", TEMPLATE_METADATA), ("spec", POD_SPEC)])),
    ("strategy", STRATEGY),
    ("updateStrategy", STRATEGY),
    ("podManagementPolicy", Value),
    ("minReadySeconds", Value),
    ("progressDeadlineSeconds", Value),
    ("revisionHistoryLimit", Value),
]);
const STRATEGY: Rule = Fields(&[
    ("type", Value),
    ("rollingUpdate", Fields(&[("maxSurge", Value), ("maxUnavailable", Value), ("partition", Value)])),
]);

// A change to any field of a pod template starts a rollout, so no rule below may be `Only`.

const TEMPLATE_METADATA: Rule =
    Fields(&[("labels", Labels), ("annotations", Fields(&[(DEFAULT_CONTAINER, Value)]))]);
const POD_SPEC: Rule = Fields(&[
    ("containers", List(&CONTAINER)),
    ("initContainers", List(&CONTAINER)),
    ("hostNetwork", Value),
    ("terminationGracePeriodSeconds", Value),
    ("tolerations", List(&TOLERATION)),
    ("affinity", Fields(&[("podAffinity", AFFINITY), ("podAntiAffinity", AFFINITY)])),
    ("topologySpreadConstraints", List(&PLACEMENT)),
]);
const TOLERATION: Rule = Fields(&[
    ("key", Word(UNREACHABLE_TAINT)),
    ("operator", Value),
    ("effect", Value),
    ("tolerationSeconds", Value),
]);
const AFFINITY: Rule = Fields(&[(REQUIRED, List(&PLACEMENT))]);
const PLACEMENT: Rule = Fields(&[
    ("topologyKey", Value),
    ("labelSelector", SELECTOR),
    ("matchLabelKeys", List(&Value)),
    ("maxSkew", Value),
    ("whenUnsatisfiable", Value),
]);

const CONTAINER: Rule = Fields(&[
    ("name", Value),
    ("image", Value),
    ("restartPolicy", Value),
    ("ports", List(&CONTAINER_PORT)),
    ("resources", Fields(&[("requests", QUANTITIES), ("limits", QUANTITIES)])),
    ("startupProbe", PROBE),
    ("livenessProbe", PROBE),
    ("readinessProbe", PROBE),
    (
        "lifecycle",
        Fields(&[("preStop", Handler(&[("exec", Hidden), ("sleep", Fields(&[("seconds", Value)]))]))]),
    ),
]);
const CONTAINER_PORT: Rule =
    Fields(&[("name", Value), ("containerPort", Value), ("hostPort", Value), ("protocol", Value)]);
const QUANTITIES: Rule = Fields(&[("cpu", Value), ("memory", Value)]);
const PROBE: Rule = Handler(&[
    ("exec", Hidden),
    ("httpGet", PROBE_PORT),
    ("tcpSocket", PROBE_PORT),
    ("grpc", PROBE_PORT),
    ("initialDelaySeconds", Value),
    ("periodSeconds", Value),
    ("timeoutSeconds", Value),
    ("failureThreshold", Value),
    ("successThreshold", Value),
]);
const PROBE_PORT: Rule = Fields(&[("port", Value)]);
