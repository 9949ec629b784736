//! A plan parses each section once, and follows edits.

use netsplit_scenario::design::{Design, Metric, Objective, Origin, Part};
use netsplit_scenario::monitoring::Monitoring;
use netsplit_scenario::{Code, Duration, Plan, Scenario, from_value, to_value};
use serde_json::json;

#[test]
fn clones_share_a_section_until_one_is_edited() {
    let mut plan = Plan::new(Scenario::default());
    assert!(plan.design().parts.is_empty());
    plan.edit().set_design(&Design::new(vec![Part::new("db", "postgresql")]));
    let clone = plan.clone();
    assert!(std::ptr::eq(plan.design(), clone.design()));

    plan.edit().system.params.insert("db.nodes".to_owned(), 5.into());
    assert_eq!(plan.design().parts[0].nodes, Some(5));
    assert_eq!(clone.design().parts[0].nodes, None);
}

#[test]
fn every_section_agrees_with_the_scenario() {
    let moment = json!({"text": "A", "subjects": ["db"], "question": {"text": "B", "answers": []}});
    let document = json!({"version": 1, "systems": [], "moments": [moment], "ending": {"headline": "C"}});
    let mut scenario: Scenario = from_value(&document).unwrap();
    scenario.set_objectives(&[Objective::new(Metric::Errors, 1.0)]);
    scenario.set_origin(Some(&Origin::default()));
    scenario.set_monitoring(Some(&Monitoring::for_run(Duration::from_secs(10))));
    scenario.system.set_code(Some(&Code::single("1")));

    let plan = Plan::new(scenario.clone());
    assert_eq!(plan.objectives(), scenario.objectives());
    assert_eq!(plan.origin(), Some(&scenario.origin().unwrap()));
    assert_eq!(plan.monitoring(), &scenario.monitoring().unwrap());
    assert_eq!(plan.code(), Some(&scenario.system.code().unwrap()));
    assert_eq!(plan.spotlight(0), Some(&scenario.spotlight(0)));
    assert_eq!(plan.question(0), Some(&scenario.question(0).unwrap()));
    assert_eq!(plan.ending(), Some(&scenario.ending().unwrap()));
    assert_eq!((plan.spotlight(1), plan.question(1)), (None, None));
}

#[test]
fn sections_survive_when_a_system_is_read_with_its_reserved_keys() {
    let mut scenario = Scenario::default();
    scenario.set_monitoring(Some(&Monitoring::for_run(Duration::from_secs(10))));
    scenario.system.set_code(Some(&Code::single("1")));
    let mut system = to_value(&Scenario::default().system);
    system["overrides"] = to_value(&scenario.system.overrides);

    let read: Scenario = from_value(&json!({"version": 1, "system": system})).unwrap();
    assert_eq!(read.monitoring(), scenario.monitoring());
    assert_eq!(read.system.code(), scenario.system.code());
}
