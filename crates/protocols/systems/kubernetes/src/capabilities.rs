//! Declares this system's capabilities for shared code.

use netsplit_parts::capabilities::ignored::Condition::{Because, Both, Is, Off};
use netsplit_parts::capabilities::ignored::{Fact, Rule};
use netsplit_parts::capabilities::{Capabilities, PartRules, Vocabulary};
use netsplit_parts::narrator_on_demand;
use netsplit_sim::declare::ActionParamKind::{Count, File, Flag, Name, Text};
use netsplit_sim::declare::{ActionKind, ActionParam};

use crate::narration::NARRATOR;
use crate::spec::MAX_REPLICAS;

pub(crate) static CAPABILITIES: Capabilities = Capabilities {
    is_product: true,
    narrator: Some(narrator_on_demand!(NARRATOR)),
    key_settings: "replicas readiness_probe pre_stop autoscaler",
    has_containers: true,
    as_part: &PartRules {
        replaced_params: APPLICATION_PARAMS,
        ignored: IGNORED_PARAMS,
        ..PartRules::DEFAULT
    },
    ..Capabilities::DEFAULT
};

/// The message ids of its nodes' states, facts and values.
pub(crate) static VOCABULARY: Vocabulary = Vocabulary::EMPTY
    .including(&[&Vocabulary::CLIENT, &Vocabulary::RAFT])
    .with_states(
        "role-kubernetes-admin role-kubernetes-api-server role-kubernetes-controller \
         role-kubernetes-database role-kubernetes-scheduler role-kubernetes-service \
         role-kubernetes-worker",
    )
    .with_facts(
        "kubernetes-cache-revision kubernetes-conflicts kubernetes-endpoints \
         kubernetes-failed-requests kubernetes-last-heartbeat kubernetes-pending-writes \
         kubernetes-pods kubernetes-rejected-writes kubernetes-stale-writes \
         kubernetes-unschedulable-pods",
    )
    .with_values(
        "phrase-kubernetes-ago phrase-kubernetes-pod phrase-kubernetes-rolling-out \
         phrase-kubernetes-stalled",
    );

/// The length of the longest name of a container image, in characters.
pub const MAX_IMAGE_CHARS: u32 = 400;

const WORKLOAD: ActionParam = ActionParam::new("workload", "kubectl-param-workload", Name);
const CONTAINER: ActionParam = ActionParam::new("container", "kubectl-param-container", Name);
const IMAGE: ActionParam = ActionParam::new("image", "kubectl-param-image", Text(MAX_IMAGE_CHARS));
const REPLICAS: ActionParam = ActionParam::new("replicas", "kubectl-param-replicas", Count(MAX_REPLICAS));
const REVISION: ActionParam = ActionParam::new("revision", "kubectl-param-revision", Count(i32::MAX as u32));
const POD: ActionParam = ActionParam::new("pod", "kubectl-param-pod", Name);
const FORCE: ActionParam = ActionParam::new("force", "kubectl-param-force", Flag);
const REMOVE: ActionParam = ActionParam::new("remove", "kubectl-param-remove", Flag);
const MANIFEST: ActionParam = ActionParam::new("manifest", "kubectl-param-manifest", File);

/// The kind of action for each [`Command`](crate::command::Command), indexed by the tag of its encoding.
pub(crate) const ACTIONS: &[ActionKind] = &[
    ActionKind::on_system("scale").with_params(&[WORKLOAD, REPLICAS]),
    ActionKind::on_system("set_image").with_params(&[WORKLOAD, CONTAINER, IMAGE]),
    ActionKind::on_system("rollout_restart").with_params(&[WORKLOAD]),
    ActionKind::on_system("rollout_undo").with_params(&[WORKLOAD, REVISION]),
    ActionKind::on_system("delete_pod").with_params(&[POD, FORCE]),
    ActionKind::on_system("apply").with_params(&[MANIFEST]),
    ActionKind::on_roles("drain_node", &["worker"]),
    ActionKind::on_roles("cordon", &["worker"]),
    ActionKind::on_roles("uncordon", &["worker"]),
    ActionKind::on_roles("delete_node", &["worker"]),
    ActionKind::on_roles("out_of_service", &["worker"]).with_params(&[REMOVE]),
];

/// The parameters that describe the demo application. In a design, the deployed service takes its place.
const APPLICATION_PARAMS: &[&str] = &["request_time", "database_writes"];

/// Each rule lists parameters and the condition under which they have no effect. One string can hold
/// several parameter ids, or several values, separated by spaces.
const IGNORED_PARAMS: &[Rule] = &[
    ("min_replicas max_replicas target_utilization", Off("autoscaler")),
    ("max_surge max_unavailable progress_deadline", Is { setting: "kind", values: "stateful_set" }),
    (
        "query_time",
        Because(
            "design-ignored-no-database-probe",
            Fact::NoneIs { settings: "readiness_probe liveness_probe", value: "database" },
        ),
    ),
    (
        "probe_period probe_timeout failure_threshold",
        Both(
            &Is { setting: "readiness_probe", values: "none" },
            &Both(&Is { setting: "liveness_probe", values: "none" }, &Off("startup_probe")),
        ),
    ),
];
