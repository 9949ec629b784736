use netsplit_lab::present::design::part_stats;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::design::{Category, Part, StepKind, StepPath};

use super::ServiceEdit;
use crate::build::design::edit::Edit;
use crate::build::design::inspector::timing::Waterfall;
use crate::build::design::kinds::offers;
use crate::build::design::mixes::SavedMixes;
use crate::build::design::tests::{open, run_for};

const SHOP: &str = r#"{"network": {"latency": "500us"}, "systems": [
    {"name": "users", "system": "users", "calls": "global", "mix": {"GET /a": 3, "POST /b": 1}},
    {"name": "global", "system": "global_balancer", "regions": ["lb", "west"]},
    {"name": "lb", "system": "haproxy", "calls": "shop"},
    {"name": "shop", "system": "service", "endpoints": [
        {"name": "GET /a", "work": "2ms", "steps": [
            {"do": "call", "to": "ads", "endpoint": "top", "repeat": 2},
            {"do": "parallel", "steps": [{"do": "call", "to": "ads", "repeat": 3}, {"do": "look_aside", "to": "cache"}]},
            {"do": "call", "to": "ads", "probability": 0.5}]},
        {"name": "POST /b"}]},
    {"name": "west", "system": "service", "endpoints": [{"name": "GET /a"}]},
    {"name": "ads", "system": "service", "endpoints": [{"name": "top", "work": "9ms"}]},
    {"name": "cache", "system": "cache"}, {"name": "db", "system": "postgresql"}]}"#;

fn part(scenario: &Scenario, name: &str) -> Part {
    scenario.design().expect("a design").part(name).expect("a part").clone()
}

/// Edits the first endpoint of a service, and checks that the design is still valid.
fn edit(scenario: &mut Scenario, service: &str, indices: &[usize], edit: ServiceEdit) {
    let path = indices.iter().fold(StepPath::root(Some(0)), |path, index| path.child(*index));
    Edit::Service { part: service.to_owned(), path: Box::new(path), edit }.apply(scenario).expect("possible");
    run_for(scenario, 0);
}

fn outline(scenario: &Scenario) -> String {
    let shop = part(scenario, "shop");
    shop.step_tree()
        .iter()
        .map(|(path, step)| format!("{} {}", path.number(), step.kind.id()))
        .collect::<Vec<_>>()
        .join(", ")
}

#[test]
fn mixes_and_calls_follow_their_endpoints() {
    let scenario = &mut open(SHOP);
    let rename = || ServiceEdit::RenameEndpoint("GET /c".to_owned());
    let weights = |scenario: &Scenario| {
        ["GET /a", "GET /c", "GET /path3"].map(|name| part(scenario, "users").weight_of(name))
    };
    edit(scenario, "shop", &[], rename());
    assert_eq!(weights(scenario).to_vec(), [3.0, 3.0, 0.0], "the other region still has the old name");
    edit(scenario, "west", &[], rename());
    edit(scenario, "shop", &[], ServiceEdit::AddEndpoint);
    assert_eq!(weights(scenario).to_vec(), [0.0, 3.0, 1.0]);
    edit(scenario, "ads", &[], rename());
    assert_eq!(part(scenario, "shop").leaf_steps()[0].endpoint.as_deref(), Some("GET /c"));
    edit(scenario, "ads", &[], ServiceEdit::RemoveEndpoint);
    assert_eq!(part(scenario, "shop").leaf_steps()[0].endpoint, None);
}

#[test]
fn steps_move_into_and_out_of_groups() {
    let scenario = &mut open(SHOP);
    edit(scenario, "shop", &[0], ServiceEdit::MoveStep(vec![1, 0]));
    edit(scenario, "shop", &[0, 2], ServiceEdit::MoveStep(vec![1]));
    edit(scenario, "shop", &[0], ServiceEdit::MoveStep(vec![2]));
    edit(scenario, "shop", &[], ServiceEdit::AddStep(StepKind::Read, "db".to_owned()));
    assert_eq!(outline(scenario), "1 look_aside, 2 parallel, 2.1 call, 2.2 call, 3 call, 4 read");
    assert_eq!(part(scenario, "shop").leaf_steps()[4].params["when"], "miss");
    edit(scenario, "shop", &[0], ServiceEdit::RemoveStep);
    assert_eq!(part(scenario, "shop").leaf_steps()[3].params.get("when"), None);
    edit(scenario, "shop", &[0], ServiceEdit::MoveToEndpoint(1));
    assert_eq!(outline(scenario), "1 call, 2 read, 1 parallel, 1.1 call, 1.2 call");
}

#[test]
fn a_connection_fits_the_method_of_the_selected_endpoint() {
    let scenario = &mut open(SHOP);
    for (endpoint, to) in [(1, "db"), (1, "cache"), (0, "db")] {
        let connect = Edit::Connect { from: "shop".to_owned(), to: to.to_owned() };
        connect.apply_at(scenario, Some(&("shop".to_owned(), endpoint))).expect("possible");
    }
    assert!(outline(scenario).ends_with("3 call, 4 read, 1 write, 2 invalidate"));
}

#[test]
fn deploying_or_removing_any_part_keeps_the_design_valid() {
    let mut deployed = open(SHOP);
    let offer = offers(Category::Cluster).next().expect("an offer");
    for service in ["shop", "ads"] {
        Edit::Add { offer, caller: Some(service.to_owned()) }.apply(&mut deployed).expect("a service");
    }
    assert_eq!(part(&deployed, "global").regions, ["k8s", "west"]);
    assert_eq!(part(&deployed, "users").mix.len(), 2);
    assert_eq!(part(&deployed, "shop").leaf_steps()[1].to, "k8s2");
    for part in deployed.design().expect("a design").parts {
        let mut scenario = deployed.clone();
        Edit::Remove(part.name).apply(&mut scenario).expect("it exists");
        run_for(&scenario, 0);
    }
}

#[test]
fn the_bars_add_up_repetitions_unless_they_overlap() {
    let scenario = open(SHOP);
    let experiment = run_for(&scenario, 1);
    let run = experiment.design().expect("a design");
    let bars = Waterfall::measure(&run, 3, &part(&scenario, "shop"), &StepPath::root(Some(0))).bars;
    let millis: Vec<_> = bars.iter().map(|bar| (bar.start / 1_000_000, bar.duration / 1_000_000)).collect();
    assert_eq!(millis, [(0, 2), (2, 20), (22, 10), (22, 1), (32, 10)]);
}

#[test]
fn a_method_separates_the_reads_from_the_writes() {
    let scenario = &mut open(
        r#"{"systems": [{"name": "users", "system": "users", "calls": "shop"}, {"name": "shop", "system": "service"},
            {"name": "cache", "system": "cache"}, {"name": "db", "system": "postgresql"}]}"#,
    );
    for to in ["cache", "db"] {
        Edit::Connect { from: "shop".to_owned(), to: to.to_owned() }.apply(scenario).expect("possible");
    }
    for (index, name) in [(0, "GET /a"), (2, "PUT /b")] {
        edit(scenario, "shop", &[], ServiceEdit::AddEndpoint);
        let (path, edit) =
            (Box::new(StepPath::root(Some(index))), ServiceEdit::RenameEndpoint(name.to_owned()));
        Edit::Service { part: "shop".to_owned(), path, edit }.apply(scenario).expect("possible");
    }
    assert_eq!(part(scenario, "shop").endpoints[1].name, "POST /a");
    let [reads, writes] = ["GET /a", "POST /a"].map(|name| part(scenario, "users").weight_of(name));
    assert!((reads / writes - 9.0).abs() < 0.01, "{reads} and {writes}");
    assert_eq!(outline(scenario), "1 look_aside, 2 read, 1 write, 2 invalidate, 1 write, 2 invalidate");
}

const TWO_TIERS: &str = r#"{"systems": [
    {"name": "users", "system": "users", "calls": "web"},
    {"name": "web", "system": "service", "steps": [{"do": "call", "to": "shop"}]},
    {"name": "shop", "system": "service", "endpoints": [{"name": "/", "work": "9ms", "rate_limit": 500, "steps": [
        {"do": "call", "to": "reader", "when": "read"}, {"do": "call", "to": "writer", "when": "write"}]}]},
    {"name": "reader", "system": "service"}, {"name": "writer", "system": "service"}]}"#;

#[test]
fn every_step_keeps_running_when_methods_change() {
    let scenario = &mut open(TWO_TIERS);
    let rename = |name: &str| ServiceEdit::RenameEndpoint(name.to_owned());
    edit(scenario, "shop", &[], rename("GET /a"));
    let (mut moved, mut flipped) = (scenario.clone(), scenario.clone());
    edit(&mut moved, "shop", &[0], ServiceEdit::MoveToEndpoint(1));
    edit(&mut flipped, "shop", &[], rename("PUT /a"));
    for (name, scenario) in [("split", &*scenario), ("moved", &moved), ("flipped", &flipped)] {
        assert!(part_stats(&run_for(scenario, 1)).iter().all(|part| part.totals.calls > 0), "{name}");
    }
}

#[test]
fn the_last_endpoint_hands_its_settings_back() {
    let scenario = &mut open(TWO_TIERS);
    let settings = part(scenario, "shop").endpoints[0].params.clone();
    edit(scenario, "shop", &[], ServiceEdit::RemoveEndpoint);
    assert_eq!((settings.len(), part(scenario, "shop").params), (2, settings));
}

#[test]
fn the_mix_survives_the_replacement_of_a_balancer() {
    let (scenario, mut saved) = (&mut open(SHOP), SavedMixes::default());
    let mix = part(scenario, "users").mix;
    for edit in
        [Edit::Remove("global".to_owned()), Edit::Connect { from: "users".to_owned(), to: "lb".to_owned() }]
    {
        let before = scenario.design().expect("a design");
        edit.apply(scenario).expect("possible");
        saved.carry_over(&before, scenario);
    }
    assert_eq!(part(scenario, "users").mix, mix);
}
