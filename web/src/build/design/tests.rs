use netsplit_lab::Experiment;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::design::Category;

use super::edit::Edit;
use super::guide::next_step;
use super::kinds::{KINDS, offers};
use super::status::Status;
use crate::session::loading::design::member_systems;
use crate::session::navigation::design::EMPTY_DESIGN;
use crate::session::navigation::request::{OpenRequest, from_json};

const SECOND: u64 = 1_000_000_000;

pub(super) fn open(json: &str) -> Scenario {
    match from_json(json, "") {
        OpenRequest::Scenario(scenario) => *scenario,
        other => panic!("{other:?}"),
    }
}

pub(super) fn run_for(scenario: &Scenario, seconds: u64) -> Experiment {
    let mut experiment = Experiment::open(scenario).expect("the design is valid");
    experiment.advance(seconds * SECOND, u64::MAX);
    experiment
}

fn add(scenario: &mut Scenario, category: Category) {
    let offer = offers(category).next().expect("every category has an offer");
    Edit::Add { offer, caller: None }.apply(scenario).expect("there is room");
}

fn connect(scenario: &mut Scenario, from: &str, to: &str) -> Result<(), String> {
    Edit::Connect { from: from.to_owned(), to: to.to_owned() }.apply(scenario)
}

fn follow_guide(scenario: &mut Scenario) {
    for _ in 0..20 {
        let Some(next) = next_step(&scenario.design().expect("a design")) else { return };
        next.edit.apply(scenario).expect("a suggestion is valid");
    }
    panic!("the guide does not end: {:?}", scenario.design());
}

fn steps(scenario: &Scenario) -> Vec<String> {
    let design = scenario.design().expect("a design");
    let steps = design.part("service").expect("a service").steps.iter();
    steps
        .map(|step| format!("{} {} {}", step.kind.id(), step.to, step.params["when"].as_str().unwrap_or("?")))
        .collect()
}

const CACHED_STORE: [&str; 4] =
    ["look_aside cache read", "read db miss", "write db write", "invalidate cache write"];

#[test]
fn the_guide_leads_from_an_empty_canvas_to_a_healthy_system() {
    let mut scenario = open(EMPTY_DESIGN);
    follow_guide(&mut scenario);
    assert_eq!(steps(&scenario), CACHED_STORE);
    assert_eq!(member_systems(&scenario), ["load_balancing", "single_leader"]);
    let mut status = Status::default();
    status.refresh(&run_for(&scenario, 3), 0.0);
    assert_eq!((status.parts.len(), status.bottleneck), (5, None), "{}", status.headline);
    assert!(status.parts.iter().all(|part| part.goodput > 0.0), "{:?}", status.parts);
    assert_eq!(status.dots.len(), status.edges.len(), "calls cross every wire");
}

#[test]
fn the_order_of_wiring_a_cache_and_a_store_does_not_matter() {
    let mut scenario = open(EMPTY_DESIGN);
    for category in [Category::Service, Category::Store, Category::Cache] {
        add(&mut scenario, category);
    }
    connect(&mut scenario, "service", "db").expect("a store");
    connect(&mut scenario, "service", "cache").expect("a cache");
    assert_eq!(steps(&scenario), CACHED_STORE);
    Edit::Remove("cache".to_owned()).apply(&mut scenario).expect("it exists");
    assert_eq!(steps(&scenario), ["read db read", "write db write"]);
}

#[test]
fn every_offer_can_be_added_wired_and_removed() {
    for offer in KINDS.iter().flat_map(|kind| offers(kind.category)) {
        let mut scenario = open(EMPTY_DESIGN);
        Edit::Add { offer, caller: None }.apply(&mut scenario).expect("there is room");
        let name = scenario.design().expect("a design").parts[0].name.clone();
        follow_guide(&mut scenario);
        let experiment = run_for(&scenario, 4);
        let stats = experiment.design().expect("a design").stats(0);
        assert!(stats.goodput > 0.0, "{offer:?} serves nothing: {stats:?}");
        Edit::Remove(name).apply(&mut scenario).expect("it exists");
        run_for(&scenario, 0);
    }
}

#[test]
fn the_guide_completes_a_pipeline_around_flink() {
    let mut scenario = open(EMPTY_DESIGN);
    add(&mut scenario, Category::Processor);
    follow_guide(&mut scenario);
    let mut status = Status::default();
    status.refresh(&run_for(&scenario, 3), 0.0);
    let wires: Vec<String> = (status.edges.iter())
        .map(|edge| format!("{} {}", status.design.parts[edge.from].name, status.design.parts[edge.to].name))
        .collect();
    for wire in ["service queue", "queue flink", "flink queue2", "queue2 service2"] {
        assert!(wires.iter().any(|other| other == wire), "{wires:?}");
    }
    assert_eq!((status.dots.len(), status.bottleneck), (wires.len(), None), "{}", status.headline);
}

#[test]
fn a_wire_that_makes_no_sense_is_refused_with_both_names() {
    let mut scenario = open(EMPTY_DESIGN);
    add(&mut scenario, Category::Users);
    add(&mut scenario, Category::Store);
    let before = scenario.clone();
    let reason = connect(&mut scenario, "users", "db").expect_err("users cannot query a database");
    assert!(reason.contains("Users") && reason.contains("PostgreSQL"), "{reason}");
    assert_eq!(scenario, before);
}

#[test]
fn removing_a_part_removes_its_faults() {
    let mut scenario = open(
        r#"{"version": 1, "systems": [{"name": "db", "system": "postgresql"}, {"name": "db2", "system": "mysql"}],
            "faults": [{"at": "1s", "kind": "crash", "node": "db.leader"}, {"at": "1s", "kind": "crash", "node": "db2"}]}"#,
    );
    Edit::Remove("db".to_owned()).apply(&mut scenario).expect("it exists");
    assert_eq!(run_for(&scenario, 0).faults().len(), 1);
}

#[test]
fn deploying_a_service_and_removing_its_cluster_keep_its_callers_connected() {
    let mut scenario = open(
        r#"{"version": 1, "systems": [{"name": "users", "system": "users", "calls": "lb"},
            {"name": "lb", "system": "haproxy", "calls": "shop"}, {"name": "shop", "system": "service", "nodes": 4}],
            "faults": [{"at": "5s", "kind": "crash", "node": "shop.n1"}, {"at": "5s", "kind": "crash", "node": "lb"},
                       {"at": "5s", "kind": "crash", "node": "shop"}]}"#,
    );
    let offer = offers(Category::Cluster).next().expect("an offer");
    Edit::Add { offer, caller: Some("shop".to_owned()) }.apply(&mut scenario).expect("a service");
    connect(&mut scenario, "users", "shop").expect("the wire goes to the cluster");
    assert_eq!((member_systems(&scenario), scenario.faults.len()), (vec!["kubernetes"], 1));
    let mut status = Status::default();
    status.refresh(&run_for(&scenario, 2), 0.0);
    assert_eq!(status.running_pods, [None, Some(4), None]);
    assert_eq!(status.nodes[1].iter().flat_map(|node| &node.pods).flatten().count(), 4);
    assert_eq!(status.parts[0].errors, Some(0.0));

    Edit::Remove("k8s".to_owned()).apply(&mut scenario).expect("it exists");
    status.refresh(&run_for(&scenario, 2), 0.0);
    assert_eq!((status.parts[1].nodes, status.parts[1].errors), (4, Some(0.0)));
}

#[test]
fn waiting_workers_are_counted_across_all_steps() {
    let part = serde_json::json!({"name": "shop", "system": "service", "steps": [
        {"do": "parallel", "steps": [{"do": "call", "to": "price"}, {"do": "call", "to": "ads"}]},
        {"do": "call", "to": "bank"}, {"do": "call", "to": "price"}]});
    let part = netsplit_lab::scenario::from_value(&part).expect("a part");
    let workers = netsplit_lab::run::design::Workers {
        in_step: vec![2, 0, 3, 2],
        ..netsplit_lab::run::design::Workers::default()
    };
    assert_eq!(super::inspector::waits(&part, &workers), [("price", 4), ("bank", 3)]);
}

#[test]
fn a_dead_letter_queue_gets_an_arrow_and_a_limit_and_can_be_removed() {
    let mut scenario = open(
        r#"{"systems": [
            {"name": "jobs", "system": "kafka"},
            {"name": "worker", "system": "service", "steps": [{"do": "consume", "to": "jobs"}]},
            {"name": "dead", "system": "kafka"}]}"#,
    );
    let arrows = |scenario: &Scenario| {
        let edges = super::graph::edges(&scenario.design().expect("a design"));
        edges.iter().map(|edge| (edge.from, edge.to)).collect::<Vec<_>>()
    };
    let step = |scenario: &Scenario| scenario.design().expect("a design").parts[1].steps[0].clone();
    let choose = |value: serde_json::Value| Edit::Set { key: "worker.1.queue".to_owned(), value };

    for removal in [choose(serde_json::Value::Null), Edit::Remove("dead".to_owned())] {
        choose("dead".into()).apply(&mut scenario).expect("it is a queue");
        assert_eq!(arrows(&scenario), [(0, 1), (1, 2)]);
        assert_eq!(step(&scenario).params["max_attempts"], 10);
        removal.apply(&mut scenario).expect("it is optional");
        assert_eq!(arrows(&scenario), [(0, 1)]);
    }
}

#[test]
fn a_lag_threshold_puts_the_consumer_in_a_group() {
    let mut scenario = open(
        r#"{"version": 1, "systems": [{"name": "jobs", "system": "kafka"},
            {"name": "worker", "system": "service", "params": {"max_instances": 4}, "steps": [{"do": "consume", "to": "jobs"}]}]}"#,
    );
    Edit::Set { key: "worker.lag_threshold".to_owned(), value: 10.into() }
        .apply(&mut scenario)
        .expect("valid");
    assert_eq!(scenario.design().expect("a design").parts[0].params["sharing"], "eager");
    run_for(&scenario, 1);
}

#[test]
fn an_edit_reports_what_else_it_changes() {
    let before = open(
        r#"{"systems": [{"name": "users", "system": "users", "calls": "lb"},
            {"name": "lb", "title": "HAProxy", "system": "haproxy", "calls": "shop"},
            {"name": "shop", "title": "Shop", "system": "service", "steps": [{"do": "outbox", "to": "db", "queue": "jobs"}]},
            {"name": "db", "system": "postgresql"}, {"name": "jobs", "system": "kafka"}, {"name": "dead", "system": "kafka"},
            {"name": "worker", "title": "Worker", "system": "service",
             "steps": [{"do": "consume", "to": "jobs", "queue": "dead", "max_attempts": 10}]}],
            "objectives": ["lag of jobs < 10"], "faults": [{"at": "1s", "kind": "crash", "node": "jobs"}]}"#,
    );
    let effects = |edit: Edit| {
        let mut after = before.clone();
        edit.apply(&mut after).expect("it is valid");
        super::side_effects::describe(&edit, &before, &after)
    };
    let set = |key: &str, value: serde_json::Value| Edit::Set { key: key.to_owned(), value };
    for edit in [Edit::Remove("dead".to_owned()), set("worker.1.queue", serde_json::Value::Null)] {
        assert!(effects(edit).concat().starts_with("Worker now drops a message after its last attempt."));
    }
    assert_eq!(
        effects(Edit::Remove("jobs".to_owned())),
        [
            "Shop no longer publishes through an outbox.",
            "This also removed 1 objective.",
            "This also removed 1 fault or action."
        ]
    );
    let offer = offers(Category::Cluster).next().expect("an offer");
    let deployed = effects(Edit::Add { offer, caller: Some("shop".to_owned()) });
    assert_eq!(deployed[0], "This also removed HAProxy and its settings.");
    assert!(deployed[1].starts_with("Shop now runs in pods") && deployed[2].contains("CPU"), "{deployed:?}");
    assert_eq!(effects(set("worker.lag_threshold", 10.into())).len(), 1);
    assert_eq!(effects(set("shop.workers", 3.into())), [""; 0]);
}
