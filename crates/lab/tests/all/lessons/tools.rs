//! Steps unlock and lock tools, and an author can list the moves that the unlocked tools allow.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::read;
use netsplit_lab::teach::lesson::{self, Tools, alternative_solutions, tools};
use serde_json::{Value, json};

use super::load;

/// A lesson document with one step for each list of tools.
fn document_with_tools(tools_by_step: &[&[&str]]) -> String {
    let steps: Vec<Value> =
        tools_by_step.iter().map(|tools| json!({"text": "Try it.", "tools": tools})).collect();
    json!({"system": "raft", "lesson": {"steps": steps}}).to_string()
}

#[test]
fn a_step_can_lock_a_tool_and_a_later_step_can_unlock_it() {
    let text = document_with_tools(&[&["crash", "heal"], &["-heal", "restart"], &[], &["heal"]]);
    let document = read(&text, catalog()).expect("a valid lesson");
    let lesson = lesson::from_scenario(&document).expect("a lesson");
    assert_eq!(tools(&lesson, 0), Tools { unlocked: vec!["crash", "heal"], new: vec!["crash", "heal"] });
    assert_eq!(tools(&lesson, 1), Tools { unlocked: vec!["crash", "restart"], new: vec!["restart"] });
    assert_eq!(tools(&lesson, 2), Tools { unlocked: vec!["crash", "restart"], new: vec![] });
    assert_eq!(tools(&lesson, 3), Tools { unlocked: vec!["crash", "restart", "heal"], new: vec!["heal"] });
}

#[test]
fn locking_an_unknown_tool_is_an_error() {
    let text = document_with_tools(&[&["crash"], &["-crash", "-nonsense"]]);
    let problems = read(&text, catalog()).expect_err("the tool does not exist");
    let paths: Vec<&str> = problems.list.iter().map(|problem| problem.path.as_str()).collect();
    assert_eq!(paths, ["lesson.steps[1].tools[1]"]);
}

#[test]
fn alternative_solutions_use_only_unlocked_tools() {
    let (document, mut lesson) = load("lesson-on-call");
    let restarts = ["restart n5", "restart n1+n2+n3+n4+n5"];
    assert_eq!(alternative_solutions(&document, &lesson, 4), restarts);

    // Without the lock, Heal stays available from the previous step.
    lesson.steps[4].tools.retain(|tool| tool != "-heal");
    assert_eq!(alternative_solutions(&document, &lesson, 4), ["heal", restarts[0], restarts[1]]);
}
