//! The built-in exercises accept correct code, and reject wrong code for the right reason.

use netsplit_lab::Experiment;
use netsplit_lab::run::code::{TestPlan, Workload};
use netsplit_lab::teach::exercise::{Evaluation, Exercise, GoalStatus, Library, Run, evaluate};
use netsplit_scenario::{Code, Duration};
use netsplit_system_maelstrom::Service;
use serde_json::Value;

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

fn read(folder: &str, id: &str) -> String {
    std::fs::read_to_string(format!("{ROOT}/crates/lab/tests/exercises/{folder}/{id}.js")).unwrap()
}

fn solution_with(id: &str, old: &str, new: &str) -> String {
    let solution = read("solutions", id);
    assert!(solution.contains(old), "the solution of {id} no longer contains {old}");
    solution.replace(old, new)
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

/// Checks that the solution passes, and that the starter and the mistake fail with the given `(goal, failure)`.
#[track_caller]
fn check(id: &str, starter: (&str, &str), mistake: (&str, &str)) {
    assert_every_goal(&exercise(id), &read("solutions", id), GoalStatus::Passed);
    assert_goal(id, &exercise(id).starter, starter.0, starter.1);
    assert_goal(id, &read("mistakes", id), mistake.0, mistake.1);
}

#[test]
fn echo() {
    check("echo", ("echoes", "wrong_echo"), ("echoes", "wrong_echo"));
}

#[test]
fn unique_ids() {
    check("unique-ids", ("unique", "duplicate_id"), ("power", "duplicate_id"));
    assert_goal("unique-ids", &read("mistakes", "unique-ids"), "restart", "passed");
    assert_goal("unique-ids", &solution_with("unique-ids", "-${incarnation}", ""), "restart", "duplicate_id");
}

#[test]
fn broadcast() {
    check("broadcast", ("spreads", "lost_value"), ("partition", "lost_value"));
    assert_goal("broadcast", &read("mistakes", "broadcast"), "spreads", "passed");
    assert_goal("broadcast", &read("mistakes", "broadcast"), "loss", "lost_value");
}

#[test]
fn efficient_broadcast() {
    let id = "efficient-broadcast";
    check(id, ("median-latency", "missed_mark"), ("messages", "missed_mark"));
    assert_goal(
        id,
        &solution_with(id, "() => deliver(neighbor, value)", "() => {}"),
        "partition",
        "lost_value",
    );
}

#[test]
fn counter() {
    check("counter", ("partition", "wrong_count"), ("loss", "wrong_count"));
    assert_goal("counter", &solution_with("counter", "await node.disk.sync();", ""), "power", "wrong_count");
}

#[test]
fn log() {
    check("log", ("concurrent", "duplicate_offset"), ("concurrent", "duplicate_offset"));
    assert_goal("log", &read("mistakes", "log"), "single", "passed");
    assert_goal("log", &solution_with("log", "[...log.entries()]", "[]"), "single", "lost_record");
}

#[test]
fn transactions() {
    let id = "transactions";
    check(id, ("serializable", "anomaly"), ("serializable", "anomaly"));
    assert_goal(id, &read("mistakes", id), "single", "passed");
    let aborts = solution_with(id, "await node.sleep(Math.random() * 50)", "throw new RpcError(30)");
    assert_goal(id, &aborts, "serializable", "passed");
    assert_goal(id, &aborts, "commits", "missed_mark");
    assert_goal(
        id,
        &solution_with(id, "await readDatabase()", "isReadOnly ? {} : await readDatabase()"),
        "single",
        "anomaly",
    );
}

#[test]
fn raft() {
    check("raft", ("failover", "no_success"), ("partition", "not_linearizable"));
    assert_goal("raft", &read("mistakes", "raft"), "linearizable", "passed");
}

#[test]
fn raft_catches_the_usual_bugs() {
    let local_read =
        r#"return type === "read" ? node.reply(message, apply(message.body)) : propose(message)"#;
    let bugs = [
        ("return propose(message)", local_read, "partition"),
        ("isMajority(copies) && ", "", "partition"),
        ("node.disk.sync()", "Promise.resolve()", "power"),
    ];
    let count = if is_soak() { bugs.len() } else { 1 };
    for (old, new, goal) in &bugs[..count] {
        assert_goal("raft", &solution_with("raft", old, new), goal, "not_linearizable");
    }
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
        let mut scenario = echo.runs[0].scenario(&Code::single(&(read("solutions", "echo") + timer)));
        scenario.system.nodes = Some(1);
        scenario.duration = Duration::from_millis(500);
        scenario.workload.stop = Some(scenario.duration);
        assert_eq!(echo.grade(&[Some(evaluate(&scenario))])[0].failure.as_ref().unwrap().id, expected);
    }
}

#[test]
fn a_result_does_not_depend_on_slices_and_survives_serialization() {
    for source in [&read("solutions", "counter"), "node.on('add', () => missing());"] {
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
            experiment.code_results().unwrap()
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
