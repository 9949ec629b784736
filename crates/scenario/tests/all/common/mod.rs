//! A small catalog for the tests and the fuzz targets. It must not change, because the link corpus depends on
//! it.

use netsplit_scenario::catalogue::*;
use netsplit_scenario::{Duration, Transport, declarations};
use serde_json::{Value, json};

pub fn param(id: &str, kind: ParamKind, default: Value) -> ParamDecl {
    ParamDecl {
        id: id.to_owned(),
        label: id.to_owned(),
        help: format!("The {id}."),
        unit: String::new(),
        group: String::new(),
        kind,
        default,
        control: Control::Number,
    }
}

/// Declares a fault kind that lasts for a period.
fn fault(kind: &str, target: TargetKind, params: Vec<ParamDecl>) -> FaultDecl {
    FaultDecl {
        kind: kind.to_owned(),
        label: kind.to_owned(),
        help: format!("A {kind}."),
        target,
        has_duration: true,
        params,
    }
}

/// Declares a fault kind that has no duration.
fn one_shot_fault(kind: &str, target: TargetKind) -> FaultDecl {
    FaultDecl { has_duration: false, ..fault(kind, target, vec![]) }
}

pub fn action(kind: &str, node: NodeUse, params: Vec<ParamDecl>) -> ActionDecl {
    ActionDecl { kind: kind.to_owned(), label: kind.to_owned(), help: format!("To {kind}."), node, params }
}

pub fn role(id: &str, prefix: &str, count: RoleCount) -> RoleDecl {
    RoleDecl { id: id.to_owned(), label: id.to_owned(), prefix: prefix.to_owned(), count }
}

pub fn duration(min_ms: u64, max_ms: u64) -> ParamKind {
    ParamKind::Duration { min: Duration::from_millis(min_ms), max: Duration::from_millis(max_ms) }
}

pub fn choice(ids: &[&str]) -> ParamKind {
    ParamKind::Choice { options: ids.iter().map(|id| ((*id).to_owned(), (*id).to_owned())).collect() }
}

/// Returns a catalog with two patterns, three algorithms, a fault for every target kind, and a parameter of
/// every type.
pub fn catalogue() -> Catalogue {
    let raft = AlgorithmDecl {
        limits: Default::default(),
        id: "raft".to_owned(),
        label: "Raft".to_owned(),
        summary: "A leader and a log.".to_owned(),
        superseded_by: None,
        semantics: 2,
        nodes: NodeCount { min: 1, max: 9, default: 5 },
        transport: Transport::Datagram,
        params: vec![
            param("heartbeat", duration(1, 10_000), json!("50ms")),
            param("prevote", ParamKind::Bool, json!(false)),
            param("batch", ParamKind::Int { min: 1, max: 1000 }, json!(64)),
            param("jitter", ParamKind::Real { min: 0.0, max: 1.0 }, json!(0.5)),
            param("reads", choice(&["log", "lease", "stale"]), json!("log")),
            param("fsync", ParamKind::Distribution { max: Duration::from_secs(10) }, json!("2ms")),
        ],
        presets: vec![],
        messages: vec!["RequestVote".to_owned(), "AppendEntries".to_owned()],
        former: vec!["Append".to_owned()],
        actions: vec![
            action("add_node", NodeUse::New, vec![]),
            action("transfer_leadership", NodeUse::Required, vec![]),
            action(
                "snapshot",
                NodeUse::Optional,
                vec![param("keep", ParamKind::Int { min: 0, max: 9 }, json!(0))],
            ),
            action("compact", NodeUse::No, vec![param("to", ParamKind::Node, Value::Null)]),
        ],
        operations: vec![],
        promises: vec!["linearizable".to_owned(), "durable".to_owned()],
        roles: vec![role("server", "n", RoleCount::Nodes)],
    };
    let mut bully = raft.clone();
    bully.id = "bully".to_owned();
    bully.params.truncate(1);
    bully.actions.clear();
    bully.operations = ["transfer", "balances", "txn"].map(str::to_owned).to_vec();
    let balancer = AlgorithmDecl {
        limits: Default::default(),
        id: "round_robin".to_owned(),
        label: "Round robin".to_owned(),
        summary: "One after the other.".to_owned(),
        superseded_by: None,
        semantics: 1,
        nodes: NodeCount { min: 1, max: 1000, default: 4 },
        transport: Transport::Stream,
        params: vec![param("balancers", ParamKind::Int { min: 1, max: 4 }, json!(1))],
        presets: vec![],
        messages: vec![],
        former: vec![],
        actions: vec![],
        operations: vec!["get".to_owned()],
        promises: vec![],
        roles: vec![
            role("balancer", "lb", RoleCount::Param("balancers".to_owned())),
            role("backend", "b", RoleCount::Nodes),
        ],
    };
    let pattern = |id: &str, algorithms| PatternDecl { id: id.to_owned(), label: id.to_owned(), algorithms };
    let share = || ParamKind::Real { min: 0.0, max: 1.0 };
    Catalogue {
        engine: 1,
        load_designs: None,
        load_code: None,
        patterns: vec![
            pattern("leader_election", vec![raft.into(), bully.into()]),
            pattern("load_balancing", vec![balancer.into()]),
        ],
        network: declarations::network(),
        workload: declarations::workload(),
        faults: vec![
            fault("crash", TargetKind::Node, vec![]),
            one_shot_fault("restart", TargetKind::Node),
            fault(
                "slow",
                TargetKind::Node,
                vec![param("factor", ParamKind::Real { min: 1.0, max: 1e3 }, json!(10))],
            ),
            fault("loss", TargetKind::Link, vec![param("share", share(), json!(0.1))]),
            one_shot_fault("drop", TargetKind::Message),
            fault("partition", TargetKind::Groups, vec![]),
            fault("spike", TargetKind::Any, vec![param("by", duration(0, 60_000), json!("100ms"))]),
            fault("hot_key", TargetKind::None, vec![param("key", ParamKind::Text { max: 20 }, json!("k1"))]),
        ],
    }
}

/// The number of cases of a property test. The default check runs a quarter of them.
pub fn case_count(all: u32) -> u32 {
    let runs_all = ["NETSPLIT_ALL", "NETSPLIT_SOAK"]
        .into_iter()
        .any(|name| std::env::var(name).is_ok_and(|value| value == "1"));
    if runs_all { all } else { all / 4 }
}
