//! Every lesson and challenge can be completed with its solutions, and wrong attempts do not count.

use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::scenario::document::View;
use netsplit_lab::scenario::{Scenario, from_value, read};
use netsplit_lab::teach::lesson;
use netsplit_lab::teach::lesson::{Goal, Lesson, Solution, scenario_at_step, solve, tools, validate_lesson};
use netsplit_lab::teach::story::Lookahead;
use netsplit_lab::{Experiment, gallery};
use serde_json::{Value, json};

fn lessons() -> Vec<(&'static str, Scenario, Lesson)> {
    let catalog = owned_catalog();
    let load = |entry: &netsplit_lab::GalleryEntry| {
        let scenario = read(entry.json, &catalog).unwrap_or_else(|reason| panic!("{}: {reason}", entry.id));
        let lesson = lesson::from_scenario(&scenario).unwrap_or_else(|| panic!("{}: no lesson", entry.id));
        (entry.id, scenario, lesson)
    };
    gallery::lessons().iter().map(load).collect()
}

#[test]
fn every_step_is_completed_by_its_solution() {
    let mut problems = Vec::new();
    for (id, document, lesson) in lessons() {
        assert_eq!(id.starts_with("challenge-"), lesson.after.is_some(), "{id}");
        assert_eq!(id.starts_with("lesson-"), lesson.number.is_some(), "{id}");
        for (index, step) in validate_lesson(&document, &lesson).into_iter().enumerate() {
            println!("{id} {}: {step:?}", index + 1);
            problems
                .extend(step.troubles.into_iter().map(|problem| format!("{id} {}: {problem}", index + 1)));
            let declared = &lesson.steps[index];
            let is_passive = declared.goal.is_none() && declared.question.is_none();
            problems.extend(is_passive.then(|| format!("{id} {}: there is nothing to do", index + 1)));
            problems.extend(declared.takeaway.is_empty().then(|| format!("{id} {}: no takeaway", index + 1)));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn lesson_numbers_are_unique() {
    let mut numbers: Vec<u32> = lessons().iter().filter_map(|(.., lesson)| lesson.number).collect();
    numbers.sort_unstable();
    let count = numbers.len();
    numbers.dedup();
    assert_eq!(numbers.len(), count);
}

/// Applies `attempt` in a step. Returns whether it reaches the goal, and the rule that it violates, if any.
fn try_step(document: &Scenario, lesson: &Lesson, step: usize, attempt: &Value) -> (bool, Option<String>) {
    let goal: &Goal = lesson.steps[step].goal.as_ref().expect("there is something to do");
    let mut experiment =
        Experiment::open(&scenario_at_step(document, lesson, step).expect("the step is reachable"))
            .expect("it runs");
    experiment.seek_to_opening();
    let initial = experiment.document().clone();
    let attempt: Solution = from_value(attempt).expect("a valid attempt");
    let (experiment, reached) = solve(experiment, goal, &attempt).expect("the edits are valid");
    let edits = lesson::learner_edits(&initial, experiment.document());
    assert!(edits != lesson::LearnerEdits::default(), "nothing was done");
    (reached.is_some(), edits.rule_violation(&tools(lesson, step).0, goal))
}

/// Asserts that no attempt completes its step.
///
/// An attempt is `(lesson id, step number, edits, reason)`. If the reason is empty, the attempt must be
/// allowed but miss the goal. Otherwise it must violate a rule, with a message that contains the reason.
fn assert_steps_unsolved(
    all_lessons: &[(&'static str, Scenario, Lesson)],
    attempts: &[(&str, usize, Value, &str)],
) {
    let mut problems = Vec::new();
    for (id, step, attempt, reason) in attempts {
        let Some((_, document, lesson)) = all_lessons.iter().find(|(other, ..)| other == id) else {
            continue;
        };
        let (reached, violation) = try_step(document, lesson, step - 1, attempt);
        let unsolved = match *reason {
            "" => !reached && violation.is_none(),
            reason => violation.as_ref().is_some_and(|message| message.contains(reason)),
        };
        problems.extend((!unsolved).then(|| format!("{id} {step}: reached: {reached}, {violation:?}")));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

fn fault(at: &str, kind: &str, node: &str) -> Value {
    json!({"at": at, "kind": kind, "node": node})
}

fn cut(at: &str, link: &str) -> Value {
    json!({"at": at, "kind": "cut", "link": link})
}

fn partition(at: &str, nodes: &[&str]) -> Value {
    json!({"at": at, "kind": "partition", "groups": [nodes]})
}

/// Every challenge has a plausible attempt that does not solve it.
#[test]
fn a_near_miss_does_not_count() {
    let balancer = |algorithm: &str| {
        let params = json!({"service": {"kind": "uniform", "min": "12ms", "max": "18ms"}});
        json!({"system": {"pattern": "load_balancing", "algorithm": algorithm, "nodes": 6, "params": params}})
    };
    let misses = [
        // The leader is on the larger side.
        ("challenge-two-leaders", json!({"faults": [partition("0s", &["n4", "n5"])]}), ""),
        (
            "challenge-two-leaders",
            json!({"faults": [fault("0s", "crash", "n5"), partition("0s", &["n1", "n2"])]}),
            "2 faults",
        ),
        ("challenge-one-slow-server", balancer("least_connections"), ""),
        (
            "challenge-one-slow-server",
            json!({"actions": [{"at": "0s", "kind": "decommission", "node": "b4"}]}),
            "decommission",
        ),
        // Restarting one of four backends is not enough, because the other three stay overloaded.
        ("challenge-off-and-on-again", json!({"faults": [fault("0s", "restart", "b1")]}), ""),
        // The acknowledged writes are already on their way to the followers.
        ("challenge-lose-a-write", json!({"faults": [fault("0s", "crash", "n1")]}), ""),
        (
            "challenge-lose-a-write",
            json!({"faults": [cut("0s", "n1<>n2"), cut("0s", "n1<>n3"), fault("1s", "crash", "n1")]}),
            "3 faults",
        ),
        // A crash does not move any keys.
        ("challenge-nobody-notices", json!({"faults": [fault("0s", "crash", "n2")]}), ""),
        // Both followers can still reach the leader.
        ("challenge-one-wire", json!({"faults": [cut("0s", "n2<>n3")]}), ""),
        // n2 still has a copy.
        (
            "challenge-three-copies",
            json!({"faults": [fault("0s", "crash", "n3"), fault("4s", "crash", "n1"), fault("6s", "restart", "n3")]}),
            "",
        ),
        // In the first attempt, the two remaining nodes are not a majority. In the second, they can still
        // reach the leader.
        ("challenge-heal-this-cluster", json!({"faults": [fault("0s", "crash", "n1")]}), ""),
        (
            "challenge-heal-this-cluster",
            json!({"faults": [fault("0s", "restart", "n4"), fault("0s", "restart", "n5")]}),
            "",
        ),
        // The first sale replicates before the cut.
        ("challenge-last-ticket", json!({"faults": [cut("1500ms", "n1<>n2")], "heal": "5s"}), ""),
        // n5 has already received the deletion.
        ("challenge-deleted-returns", json!({"faults": [partition("5s", &["n5"])], "heal": "8s"}), ""),
        // n1 pauses before checking its lease, so it notices the expiry when it resumes.
        ("challenge-lost-lock", json!({"faults": [fault("0s", "pause", "n1")], "heal": "15s"}), ""),
        // The added latency is symmetric.
        (
            "challenge-fool-a-clock",
            json!({"faults": [{"at": "0s", "kind": "latency", "link": "n1<>n2"}]}),
            "",
        ),
    ];
    let misses: Vec<_> = misses.into_iter().map(|(id, attempt, reason)| (id, 1, attempt, reason)).collect();
    let all_lessons = lessons();
    for (id, ..) in all_lessons.iter().filter(|(id, ..)| id.starts_with("challenge-")) {
        assert!(misses.iter().any(|(other, ..)| other == id), "{id} has no near miss");
    }
    assert_steps_unsolved(&all_lessons, &misses);
}

/// Every interactive step of a lesson has a plausible first attempt that does not complete it.
#[test]
fn a_wrong_attempt_does_not_complete_a_step() {
    let faults = |list: &[Value]| json!({ "faults": list });
    let one_fault = |fault: Value| json!({"faults": [fault]});
    let action = |kind: &str, node: &str| json!({"actions": [{"at": "0s", "kind": kind, "node": node}]});
    let system = |pattern: &str, algorithm: &str, nodes: u32, params: Value| json!({"system": {"pattern": pattern, "algorithm": algorithm, "nodes": nodes, "params": params}});
    let service = json!({"service": {"kind": "uniform", "min": "40ms", "max": "60ms"}});
    let attempts = [
        // c1 sends its requests to n1.
        ("lesson-three-words", 2, one_fault(fault("0s", "crash", "n2")), ""),
        ("lesson-three-words", 3, one_fault(fault("0s", "crash", "n1")), ""),
        ("lesson-three-words", 4, one_fault(cut("0s", "n1<>c1")), ""),
        ("lesson-three-words", 5, one_fault(fault("0s", "crash", "n2")), ""),
        ("lesson-latency", 4, one_fault(json!({"at": "0s", "kind": "traffic_spike", "factor": 1.5})), ""),
        ("lesson-latency", 5, one_fault(json!({"at": "0s", "kind": "traffic_spike"})), ""),
        ("lesson-latency", 6, one_fault(json!({"at": "0s", "kind": "traffic_spike"})), ""),
        (
            "lesson-load-balancing",
            1,
            one_fault(json!({"at": "0s", "kind": "slow", "node": "b2", "factor": 1.2})),
            "",
        ),
        ("lesson-load-balancing", 3, system("load_balancing", "random", 4, service), ""),
        ("lesson-load-balancing", 5, action("decommission", "b1"), ""),
        ("lesson-sharding", 2, one_fault(fault("0s", "crash", "n1")), "Crash"),
        ("lesson-sharding", 3, action("decommission", "n1"), "decommission"),
        ("lesson-sharding", 4, one_fault(fault("0s", "crash", "n3")), ""),
        ("lesson-sharding", 5, action("add_node", "n5"), ""),
        ("lesson-write-vanishes", 2, one_fault(cut("0s", "n2<>n3")), ""),
        ("lesson-write-vanishes", 4, one_fault(cut("0s", "n2<>n3")), ""),
        (
            "lesson-write-vanishes",
            5,
            system("replication", "single_leader", 3, json!({"heartbeat": "100ms"})),
            "",
        ),
        ("lesson-leader-crashes", 1, one_fault(fault("0s", "crash", "n2")), ""),
        ("lesson-leader-crashes", 3, one_fault(fault("0s", "crash", "n5")), ""),
        ("lesson-leader-crashes", 4, faults(&[fault("0s", "crash", "n1"), fault("0s", "crash", "n2")]), ""),
        ("lesson-leader-crashes", 5, one_fault(fault("0s", "crash", "n2")), ""),
        ("lesson-two-leaders", 1, faults(&[fault("0s", "crash", "n3"), fault("0s", "crash", "n4")]), ""),
        ("lesson-two-leaders", 2, one_fault(partition("0s", &["n4", "n5"])), ""),
        ("lesson-two-leaders", 4, one_fault(fault("0s", "crash", "n1")), ""),
        ("lesson-two-leaders", 5, one_fault(partition("0s", &["n1", "n2"])), ""),
        // The clients wait, but only because they are the ones cut off.
        ("lesson-two-leaders", 5, one_fault(partition("0s", &["c1", "c2", "c3", "c4"])), ""),
        ("lesson-cap", 2, one_fault(partition("0s", &["n4", "n5"])), ""),
        // By then, the write has reached every replica.
        ("lesson-cap", 3, one_fault(partition("6s", &["n1", "n2", "c1"])), ""),
        ("lesson-cap", 4, one_fault(partition("0s", &["n4"])), ""),
        ("lesson-last-writer", 2, one_fault(partition("4500ms", &["n1", "c1"])), ""),
        ("lesson-last-writer", 3, one_fault(partition("0s", &["n2"])), ""),
        ("lesson-last-writer", 4, one_fault(fault("0s", "clock_offset", "n2")), ""),
        (
            "lesson-last-writer",
            5,
            system("replication", "multi_leader", 2, json!({"conflicts": "precedence"})),
            "",
        ),
        (
            "lesson-clocks",
            2,
            one_fault(json!({"at": "0s", "kind": "clock_offset", "node": "n2", "offset": "1ms"})),
            "",
        ),
        ("lesson-clocks", 5, one_fault(fault("0s", "pause", "n1")), "Pause"),
        // By then n2 has taken over.
        ("lesson-what-happened", 5, json!({"heal": "5s"}), ""),
        ("lesson-on-call", 1, one_fault(fault("0s", "restart", "n4")), ""),
        ("lesson-on-call", 2, one_fault(fault("0s", "crash", "n2")), ""),
        ("lesson-on-call", 3, action("decommission", "b1"), ""),
        ("lesson-on-call", 4, one_fault(fault("0s", "clock_offset", "n1")), "Clock offset"),
        ("lesson-on-call", 5, one_fault(fault("0s", "restart", "n1")), ""),
    ];
    let all_lessons = lessons();
    for (id, _, lesson) in all_lessons.iter().filter(|(id, ..)| id.starts_with("lesson-")) {
        for (index, step) in lesson.steps.iter().enumerate() {
            let is_interactive = step.goal.as_ref().is_some_and(|goal| goal.solution != Solution::default());
            let has_attempt = attempts.iter().any(|(other, step, ..)| other == id && *step == index + 1);
            assert!(
                has_attempt == is_interactive,
                "{id} {}: interactive steps, and only those, need a wrong attempt",
                index + 1
            );
        }
    }
    assert_steps_unsolved(&all_lessons, &attempts);
}

/// Any partition of the five nodes that leaves no group of three completes the step.
#[test]
fn every_cut_without_a_majority_counts() {
    let all_lessons = lessons();
    let (_, document, lesson) =
        all_lessons.iter().find(|(id, ..)| *id == "lesson-two-leaders").expect("a lesson");
    for (first, second) in [(["n1", "n5"], "n4"), (["n2", "n3"], "n1"), (["n3", "n5"], "n2")] {
        let cuts = json!({"faults": [partition("0s", &first), partition("1s", &[second])]});
        assert_eq!(try_step(document, lesson, 4, &cuts), (true, None), "{first:?} | {second}");
    }
}

/// Limits how long a learner has to watch a step, both after solving it and after doing nothing.
#[test]
fn no_step_takes_long_to_watch() {
    let mut problems = Vec::new();
    for (id, document, lesson) in lessons() {
        for (index, goal) in
            lesson.steps.iter().enumerate().filter_map(|(index, step)| Some((index, step.goal.as_ref()?)))
        {
            let mut experiment = Experiment::open(
                &scenario_at_step(&document, &lesson, index).expect("the step is reachable"),
            )
            .expect("it runs");
            experiment.seek_to_opening();
            let from = experiment.now();
            let viewing_seconds = |experiment: &Experiment, to: u64| {
                let run = Scenario { view: View::default(), ..experiment.document().clone() };
                let mut lookahead = Lookahead::new(&run).expect("valid").with_goal(from, &goal.when);
                while !lookahead.advance(20_000) {}
                lookahead.plan().viewing_seconds(from, to)
            };
            let idle_seconds = viewing_seconds(&experiment, u64::MAX);
            let (experiment, reached_at) =
                solve(experiment, goal, &goal.solution).expect("the edits are valid");
            let solved_seconds = viewing_seconds(&experiment, reached_at.expect("reached"));
            println!("{id} {}: {solved_seconds:.1} s, and {idle_seconds:.1} s when idle", index + 1);
            if solved_seconds > 11.0 || idle_seconds > 26.0 {
                problems.push(format!("{id} {}: {solved_seconds:.1} s, {idle_seconds:.1} s", index + 1));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// The frame shows an acknowledged write first as unreplicated, then as lost.
#[test]
fn a_lost_write_is_visible() {
    let all_lessons = lessons();
    let (_, document, lesson) =
        all_lessons.iter().find(|(id, ..)| *id == "lesson-write-vanishes").expect("a lesson");
    let unsafe_writes = |step: usize| {
        let run = scenario_at_step(document, lesson, step).expect("the step is reachable");
        let mut experiment = Experiment::open(&run).expect("it runs");
        experiment.seek_to_opening();
        let node = experiment.frame().nodes[0].clone();
        (node.name_in_words, node.told.map(|writes| *writes))
    };
    assert_eq!(unsafe_writes(1).1, None, "every write is replicated");
    let (description, unreplicated) = unsafe_writes(3);
    let unreplicated = unreplicated.expect("n1 has unreplicated writes");
    assert!(
        unreplicated.alone > 10 && unreplicated.lost == 0 && description.contains("only here"),
        "{description}: {unreplicated:?}"
    );
    let goal = lesson.steps[3].goal.as_ref().expect("a goal");
    let mut experiment =
        Experiment::open(&scenario_at_step(document, lesson, 3).expect("the step is reachable"))
            .expect("it runs");
    experiment.seek_to_opening();
    let (experiment, _) = solve(experiment, goal, &goal.solution).expect("the edits are valid");
    let after = experiment.frame().nodes[0].clone();
    let lost = after.told.expect("the writes are lost");
    assert!(lost.alone == 0 && lost.lost >= unreplicated.alone && lost.gone.len() == 4, "{lost:?}");
    assert!(after.name_in_words.contains("saved writes lost"), "{}", after.name_in_words);
}

/// Extracts the numbers from a text, ignoring node names (n1) and times of day (02:40).
fn numbers(text: &str) -> Vec<f64> {
    let words =
        text.split(|c: char| c.is_whitespace() || "\"()".contains(c)).filter(|word| !word.contains(':'));
    let digits = words.filter(|word| word.starts_with(|c: char| c.is_ascii_digit()));
    let trimmed = digits.map(|word| word.trim_end_matches(|c: char| !c.is_ascii_digit()).replace(',', ""));
    trimmed.filter_map(|word| word.parse().ok()).collect()
}

/// Collects a lesson's prose into `texts`, and the numbers in all its other fields into `known_numbers`.
fn collect(value: &Value, is_text: bool, texts: &mut Vec<String>, known_numbers: &mut Vec<f64>) {
    const TEXTS: [&str; 7] = ["title", "notes", "text", "why", "hints", "takeaway", "topics"];
    match value {
        Value::Object(fields) => {
            fields.iter().for_each(|(name, value)| {
                collect(value, TEXTS.contains(&name.as_str()), texts, known_numbers)
            });
        }
        Value::Array(items) => items.iter().for_each(|value| collect(value, is_text, texts, known_numbers)),
        Value::String(text) if is_text => texts.push(text.clone()),
        // Settings and conditions contain numbers too, as in "125ms" or "term 8".
        Value::String(text) => {
            let trimmed = text.split(' ').map(|word| word.trim_end_matches(char::is_alphabetic));
            known_numbers.extend(trimmed.filter_map(|word| word.parse::<f64>().ok()));
        }
        value => known_numbers.extend(value.as_f64()),
    }
}

/// Every number in a lesson's prose appears in its scenario or is derived from numbers that do.
#[test]
fn every_number_comes_from_the_run() {
    let derived = [
        ("lesson-three-words", 64.0_f64, 64.0),
        // The round trip, the tripled request rate during a spike, and twice the capacity at 20 ms per
        // request.
        ("lesson-latency", 250.0, 2.0 * 125.0),
        ("lesson-latency", 75.0, 3.0 * 25.0),
        ("lesson-latency", 100.0, 2.0 * 1000.0 / 20.0),
        // 13 mod 4 and 13 mod 5.
        ("lesson-sharding", 13.0, 3.0 * 4.0 + 1.0),
        ("lesson-sharding", 3.0, 13.0 % 5.0),
        // The round trip of 5 ms and 45 ms, half of it, and the resulting error.
        ("lesson-clocks", 50.0, 5.0 + 45.0),
        ("lesson-clocks", 25.0, (5.0 + 45.0) / 2.0),
        ("lesson-clocks", 20.0, (5.0 + 45.0) / 2.0 - 5.0),
        // Work that takes 200 ms, measured across a clock jump of one second.
        ("lesson-clocks", 800.0, 1000.0 - 200.0),
        ("lesson-clocks", 1200.0, 1000.0 + 200.0),
    ];
    let mut problems = Vec::new();
    for entry in gallery::lessons() {
        let document: Value = serde_json::from_str(entry.json).expect("it is JSON");
        let (mut texts, mut known_numbers) = (Vec::new(), vec![0.0, 100.0, 200.0]);
        collect(&document, false, &mut texts, &mut known_numbers);
        let percentages: Vec<f64> = known_numbers.iter().map(|number| number * 100.0).collect();
        let for_lesson = derived.iter().filter(|(id, ..)| *id == entry.id);
        let verified = for_lesson.filter(|(_, number, computed)| (number - computed).abs() < 1e-9);
        known_numbers.extend(verified.map(|(_, number, _)| *number));
        for text in &texts {
            let unexplained = numbers(text)
                .into_iter()
                .filter(|number| !known_numbers.contains(number) && !percentages.contains(number));
            problems.extend(unexplained.map(|number| format!("{}: {number} in \"{text}\"", entry.id)));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Checks claims that lessons make in prose: a fifth server moves four fifths or one fifth of the keys, an
/// asymmetric delay looks like a clock offset, and a distant request takes a round trip.
#[test]
fn claims_in_the_lessons_hold() {
    let between = |metric: &str, min: f64, max: f64| json!([{"metric": metric, "above": min}, {"metric": metric, "below": max}]);
    let claims = [
        ("lesson-sharding", 2, between("moved_share", 0.75, 0.85)),
        ("lesson-sharding", 3, between("moved_share", 0.17, 0.25)),
        ("lesson-clocks", 4, between("apart", 19.9, 20.1)),
        ("lesson-latency", 1, json!([{"metric": "ok", "above": 2}, {"answered": 1, "within": "252ms"}])),
    ];
    let all_lessons = lessons();
    for (id, step, when) in claims {
        let Some((_, document, lesson)) = all_lessons.iter().find(|(other, ..)| *other == id) else {
            continue;
        };
        let mut goal = lesson.steps[step - 1].goal.clone().expect("a goal");
        goal.when = from_value(&when).expect("conditions");
        let mut experiment =
            Experiment::open(&scenario_at_step(document, lesson, step - 1).expect("the step is reachable"))
                .expect("it runs");
        experiment.seek_to_opening();
        let (_, reached) = solve(experiment, &goal, &goal.solution).expect("the edits are valid");
        assert!(reached.is_some(), "{id} {step}");
    }
}
