//! DNS automation: a planner creates numbered plans, and redundant enactors point a DNS record at the newest one.
//!
//! An enactor checks once that its plan is newer than the active one, writes the record some time later, and then deletes the
//! plans that are much older than its own. Enactors do not coordinate, so a delayed one can overwrite a newer plan, and
//! another one's cleanup can then delete the active plan. With `conditional`, the DNS service repeats the check with the write.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.

mod capabilities;
mod enactor;
mod narration;
mod node;
mod planner;
mod scene;
mod service;
mod watch;

use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::{concat_kinds, count, duration, switch};
use netsplit_parts::fault_model::{Dependency, FaultModel};
use netsplit_parts::host::hosted_cluster;
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::operations::Object;
use netsplit_parts::record::{Algorithm, Invariant, OPERATIONS, ServerCount, Setup, System, Uses};
use netsplit_parts::{build_on_demand, parameters};
use netsplit_sim::declare::{ActionKind, Aspect, Condition, NodeRole, Promise, Settings};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{NodeId, Simulation};

use capabilities::{CAPABILITIES, VOCABULARY};
use enactor::{Enactor, POLL_INTERVAL};
use node::{Member, Message, Metrics};
use planner::Planner;
use service::Service;

/// The promise that the active plan exists, and the invariant that decides it.
const ACTIVE_PLAN_EXISTS: &str = "active_plan_exists";
/// The operator's action that points the record at the newest plan.
const REPAIR: &str = "repair_record";

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&DNS],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// Only the DNS service stores data and answers clients.
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[Dependency::disks(&["dns"]), Dependency::liveness(&["dns"])],
    ..FaultModel::DEFAULT
};

static DNS: Algorithm = Algorithm {
    id: "dns",
    pattern: OPERATIONS,
    nodes: ServerCount { min: 1, max: 5, default: 3 },
    params: Config::TABLE,
    roles: &[
        NodeRole { id: "enactor", prefix: "e", tier: 2, client: false },
        NodeRole { id: "planner", prefix: "p", tier: 1, client: false },
        NodeRole { id: "dns", prefix: "d", tier: 1, client: false },
        CLIENT,
    ],
    operations: &[Object::WORK],
    messages: &concat_kinds::<{ REQUESTS.len() + Message::KINDS.len() }>(&[REQUESTS, Message::KINDS]),
    series: Metrics::SERIES,
    actions: &[ActionKind::on_system(REPAIR)],
    uses: |_| Uses { keys: false, work: false, ..Uses::DATA },
    promises,
    invariants: &[Invariant::equivalent_to(ACTIVE_PLAN_EXISTS, ACTIVE_PLAN_EXISTS)],
    node_params: &[NodeParams::only("enactor", "apply_time cleanup_delay keep")],
    build: build_on_demand!(build),
    ..Algorithm::DEFAULTS
};

parameters! {
    struct Config {
        conditional: bool = switch(false),
        interval: Nanos = duration(2 * SECOND, 100 * MILLISECOND, 3600 * SECOND),
        apply_time: Nanos = duration(300 * MILLISECOND, 0, 60 * SECOND),
        cleanup_delay: Nanos = duration(500 * MILLISECOND, 0, 60 * SECOND),
        keep: u64 = count(3, 0, 100),
    }
}

fn promises(settings: &Settings) -> Vec<Promise> {
    let assuming = &[Condition::NoDiskLost, Condition::NoPowerLoss];
    let promise = Promise::new(ACTIVE_PLAN_EXISTS, Aspect::Consistency, assuming);
    vec![Promise { promised: Config::of(settings).conditional, ..promise }]
}

fn build(setup: &Setup) -> Box<dyn Simulation> {
    let config = Config::of(&setup.settings);
    let service = NodeId(setup.nodes);
    let mut nodes = Vec::new();
    for index in 0..setup.nodes {
        let name = format!("e{}", index + 1);
        // The enactors poll at different times, so normally only one of them applies a plan.
        let first_poll = POLL_INTERVAL / 10 + POLL_INTERVAL * u64::from(index) / u64::from(setup.nodes);
        let enactor = Enactor::new(Config::of(setup.settings_of(&name)), service, first_poll);
        nodes.push((setup.meta(name, 0), Member::Enactor(enactor)));
    }
    nodes.push((setup.meta("d1".to_owned(), 2), Member::Service(Service::new(config.conditional))));
    nodes.push((setup.meta("p1".to_owned(), 1), Member::Planner(Planner::new(config.interval, service))));
    let clients = ClientConfig::new(setup.workload.clone(), vec![service], Route::Sticky);
    Box::new(hosted_cluster(setup, nodes, clients.with_objects(DNS.operations), 3))
}
