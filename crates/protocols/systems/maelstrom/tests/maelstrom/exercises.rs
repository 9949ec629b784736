//! The built-in exercises accept correct code, and reject wrong code for the right reason.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_lab::Experiment;
use netsplit_lab::check::code::code_results;
use netsplit_lab::run::code::{TestPlan, Workload};
use netsplit_lab::teach::exercise::{Evaluation, Exercise, Goal, GoalStatus, Library, Run, evaluate};
use netsplit_scenario::{Code, Duration};
use netsplit_system_maelstrom::Service;
use netsplit_testkit::sample;
use serde_json::{Value, from_value};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

fn is_soak() -> bool {
    std::env::var_os("NETSPLIT_SOAK").is_some()
}

fn library() -> Library {
    Library::parse(Library::BUILT_IN).unwrap()
}

fn exercise(id: &str) -> Exercise {
    library().exercise(id).expect("a built-in exercise").clone()
}

fn read(file: &str) -> String {
    std::fs::read_to_string(format!("{ROOT}/crates/lab/tests/exercises/{file}")).expect(file)
}

fn solution(id: &str) -> String {
    read(&format!("solutions/{id}.js"))
}

/// An entry of `variants/ID.json`: a solution with one mistake, or a correct one in another style.
struct Variant {
    name: String,
    /// The entry's `file`, by default the reference solution, with each pair in `replace` applied.
    source: String,
    /// The numbers of the hints that warn about the mistake, counted from 1.
    hints: Vec<usize>,
    /// A failure's id or "passed" for each goal to run. If this is empty, every goal must pass.
    goals: BTreeMap<String, String>,
}

impl Variant {
    fn all_of(id: &str) -> Vec<Self> {
        let entries: Vec<Value> = serde_json::from_str(&read(&format!("variants/{id}.json"))).unwrap();
        entries.iter().map(|entry| Self::new(id, entry)).collect()
    }

    fn new(id: &str, entry: &Value) -> Self {
        let name = format!("{id}, {}", entry["name"]);
        let mut source = entry["file"].as_str().map_or_else(|| solution(id), read);
        let patches: Option<Vec<(String, String)>> = from_value(entry["replace"].clone()).unwrap();
        for (old, new) in patches.unwrap_or_default() {
            assert!(source.contains(&old), "{name}: the code no longer contains {old}");
            source = source.replace(&old, &new);
        }
        let hints: Option<_> = from_value(entry["hints"].clone()).unwrap();
        let goals: Option<_> = from_value(entry["goals"].clone()).unwrap();
        Self { name, source, hints: hints.unwrap_or_default(), goals: goals.unwrap_or_default() }
    }

    fn fails(&self, goal: &Goal) -> bool {
        self.goals.get(&goal.id).is_some_and(|expected| expected != "passed")
    }
}

/// Runs as much as it takes to decide one goal. `expected` is a failure's id, or "passed".
#[track_caller]
fn assert_goal(id: &str, source: &str, goal_id: &str, expected: &str) {
    let exercise = exercise(id);
    let goal = exercise.goals.iter().position(|goal| goal.id == goal_id).expect("a goal");
    let mut results = vec![None; exercise.runs.len()];
    for &run in &exercise.goals[goal].runs {
        if exercise.grade(&results)[goal].status == GoalStatus::Pending {
            results[run] = Some(evaluate(&exercise.runs[run].scenario(&Code::single(source))));
        }
    }
    let result = &exercise.grade(&results)[goal];
    assert_eq!(
        result.failure.as_ref().map_or("passed", |failure| &failure.id),
        expected,
        "{id}, {goal_id}: {result:?}"
    );
}

#[track_caller]
fn assert_every_goal(exercise: &Exercise, source: &str, expected: GoalStatus) {
    let evaluate_run = |run: &Run| Some(evaluate(&run.scenario(&Code::single(source))));
    let results: Vec<_> = exercise.runs.iter().map(evaluate_run).collect();
    for (goal, result) in exercise.goals.iter().zip(exercise.grade(&results)) {
        assert_eq!(result.status, expected, "{}, {}: {result:?}", exercise.id, goal.id);
    }
}

/// Checks that the solution passes, that the starter fails `goal` with `failure`, and that the variants get their results.
#[track_caller]
fn check(id: &str, goal: &str, failure: &str) {
    let exercise = exercise(id);
    assert_every_goal(&exercise, &solution(id), GoalStatus::Passed);
    assert_goal(id, &exercise.starter, goal, failure);
    for variant in sample(Variant::all_of(id)) {
        println!("Checking {}", variant.name);
        if variant.goals.is_empty() {
            assert_every_goal(&exercise, &variant.source, GoalStatus::Passed);
        }
        for (goal, expected) in &variant.goals {
            assert_goal(id, &variant.source, goal, expected);
        }
    }
}

#[test]
fn every_hint_and_goal_has_a_mistake() {
    for Exercise { id, hints, goals, .. } in library().exercises {
        let mut mistakes = Variant::all_of(&id);
        mistakes.retain(|variant| goals.iter().any(|goal| variant.fails(goal)));
        for goal in &goals {
            assert!(mistakes.iter().any(|mistake| mistake.fails(goal)), "{id}: no mistake fails {}", goal.id);
        }
        let covered: BTreeSet<usize> = mistakes.into_iter().flat_map(|mistake| mistake.hints).collect();
        assert_eq!(covered, BTreeSet::from_iter(1..=hints.len()), "{id}: the hints that have a mistake");
    }
}

#[test]
fn echo() {
    check("echo", "echoes", "wrong_echo");
}

#[test]
fn unique_ids() {
    check("unique-ids", "unique", "duplicate_id");
}

#[test]
fn broadcast() {
    check("broadcast", "spreads", "lost_value");
}

#[test]
fn efficient_broadcast() {
    check("efficient-broadcast", "median-latency", "missed_mark");
}

#[test]
fn counter() {
    check("counter", "partition", "wrong_count");
}

#[test]
fn log() {
    check("log", "concurrent", "duplicate_offset");
}

#[test]
fn transactions() {
    check("transactions", "serializable", "anomaly");
}

#[test]
fn raft() {
    check("raft", "failover", "no_success");
}

#[test]
fn raft_cannot_be_delegated_to_a_service() {
    let proxy = r#"for (const type of ["read", "write", "cas"])
        node.on(type, async (message) => node.reply(message, await node.rpc("lin-kv", message.body)));"#;
    for goal in exercise("raft").goals {
        assert_goal("raft", proxy, &goal.id, "forbidden_service");
    }
}

#[test]
fn ignoring_or_refusing_requests_meets_no_goal() {
    for reaction in ["null", r#"node.reply(message, { type: "error", code: 11 })"#] {
        let source = format!(
            r#"node.onMessage((message) => message.body.type === "topology" ? node.reply(message) : {reaction});"#
        );
        for mut exercise in library().exercises {
            if !is_soak() {
                exercise.runs.truncate(1);
                exercise.goals.retain(|goal| goal.runs.contains(&0));
            }
            assert_every_goal(&exercise, &source, GoalStatus::Failed);
        }
    }
}

#[test]
fn a_run_has_a_budget_of_events_and_computation() {
    let echo = exercise("echo");
    for (timer, expected) in [
        ("setInterval(() => {}, 1);", "too_many_events"),
        ("setInterval(() => { for (let i = 0; i < 1e4; i++); }, 5);", "too_slow"),
    ] {
        let mut scenario = echo.runs[0].scenario(&Code::single(&(solution("echo") + timer)));
        scenario.system.nodes = Some(1);
        scenario.duration = Duration::from_millis(500);
        scenario.workload.stop = Some(scenario.duration);
        assert_eq!(echo.grade(&[Some(evaluate(&scenario))])[0].failure.as_ref().unwrap().id, expected);
    }
}

#[test]
fn a_result_does_not_depend_on_slices_and_survives_serialization() {
    for source in [&solution("counter"), "node.on('add', () => missing());"] {
        let scenario = exercise("counter").runs[0].scenario(&Code::single(source));
        let mut evaluation = Evaluation::new(&scenario);
        let sliced = std::iter::repeat_with(|| evaluation.step(7)).flatten().next().unwrap();
        assert_eq!(
            evaluate(&scenario),
            serde_json::from_str(&serde_json::to_string(&sliced).unwrap()).unwrap()
        );
    }
}

#[test]
fn every_workload_has_a_working_starter_and_documents_its_requests() {
    let library = library();
    assert!(library.services.iter().map(|guide| &guide.name).eq(Service::ALL_NAMES));
    for workload in Workload::ALL {
        let guide = library.workload(workload.name()).expect("a guide");
        let mut plan = TestPlan::new(workload);
        (plan.node_count, plan.time_limit, plan.rate) = (2, 5.0, 20.0);
        let results = |source: &str| {
            let mut experiment = Experiment::open(&plan.scenario(&Code::single(source))).unwrap();
            while !experiment.advance(5_000_000_000, u64::MAX).done {}
            code_results(&experiment).unwrap()
        };
        let examples = guide.messages.iter().map(|message| {
            format!("node.on({}.type, (message) => node.reply(message, {}));", message.request, message.reply)
        });
        let mut programs = vec![guide.starter.clone()];
        // A reply to a transaction has to repeat its steps, so a fixed example cannot be valid.
        programs.extend((!guide.name.starts_with("txn")).then(|| examples.collect()));
        for results in programs.iter().map(|source| results(source)) {
            let is_well_formed = results
                .failures
                .iter()
                .all(|failure| !["nodes_run", "valid_replies"].contains(&failure.promise));
            assert!(
                is_well_formed && results.operations_by_type.values().all(|counts| counts.ok > 0),
                "{results:?}"
            );
        }
    }
}

#[test]
fn every_text_is_translated() {
    fn visit(value: &Value, is_text: bool, languages: &[String]) {
        const TEXT_FIELDS: [&str; 5] = ["title", "summary", "instructions", "hints", "description"];
        match value {
            Value::Array(items) => items.iter().for_each(|item| visit(item, is_text, languages)),
            _ if is_text => assert!(languages.iter().all(|code| value[code].is_string()), "{value}"),
            Value::Object(fields) => fields
                .iter()
                .for_each(|(name, field)| visit(field, TEXT_FIELDS.contains(&&**name), languages)),
            _ => {}
        }
    }
    let folders = std::fs::read_dir(format!("{ROOT}/static/locales")).unwrap();
    let languages: Vec<String> =
        folders.map(|folder| folder.unwrap().file_name().into_string().unwrap()).collect();
    visit(&serde_json::from_str(Library::BUILT_IN).unwrap(), false, &languages);
}
