//! The numbers and claims in the lessons' prose match their runs.

use netsplit_lab::gallery;
use netsplit_lab::scenario::from_value;
use netsplit_lab::teach::lesson::{Solution, SolvedRun, solve};
use serde_json::{Value, json};

use super::proof_of_work::double_spend_chance;
use super::searching::STALE_READ_BEFORE_MS;
use super::{fault, load, open_step};

/// The share of the keys that move when a fifth server joins the ring in the lesson on sharding.
const RING_MOVED_SHARE: f64 = 0.22;

/// The frame shows an acknowledged write first as unreplicated, then as lost.
#[test]
fn a_lost_write_is_visible() {
    let (document, lesson) = &load("lesson-write-vanishes");
    let unsafe_writes = |step: usize| {
        let node = open_step(document, lesson, step).frame().nodes[0].clone();
        (node.name_in_words, node.unsafe_writes.map(|writes| *writes))
    };
    assert_eq!(unsafe_writes(1).1, None, "every write is replicated");
    let (description, unreplicated) = unsafe_writes(3);
    let unreplicated = unreplicated.expect("n1 has unreplicated writes");
    assert!(
        unreplicated.unreplicated > 10 && unreplicated.lost == 0 && description.contains("only on this node"),
        "{description}: {unreplicated:?}"
    );
    let goal = lesson.steps[3].goal.as_ref().expect("a goal");
    let experiment = open_step(document, lesson, 3);
    let SolvedRun { experiment, .. } = solve(experiment, goal, &goal.solution).expect("the edits are valid");
    let after = experiment.frame().nodes[0].clone();
    let lost = after.unsafe_writes.expect("the writes are lost");
    assert!(
        lost.unreplicated == 0 && lost.lost >= unreplicated.unreplicated && lost.recently_lost.len() == 4,
        "{lost:?}"
    );
    assert!(after.name_in_words.contains("acknowledged writes lost"), "{}", after.name_in_words);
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
        // The round trip, the tripled request rate during a spike, and the utilization in percent at 45
        // requests per second of 20 ms each.
        ("lesson-latency", 250.0_f64, 2.0 * 125.0),
        ("lesson-latency", 75.0, 3.0 * 25.0),
        ("lesson-latency", 90.0, 100.0 * 45.0 / (1000.0 / 20.0)),
        // 13 mod 4 and 13 mod 5.
        ("lesson-sharding", 13.0, 3.0 * 4.0 + 1.0),
        ("lesson-sharding", 3.0, 13.0 % 5.0),
        // The share of the keys that stay and that move when a fifth server joins, in percent.
        ("lesson-sharding", 20.0, 100.0 / 5.0),
        ("lesson-sharding", 80.0, 100.0 - 100.0 / 5.0),
        // The hot key's 60% plus a quarter of the other requests, and half of that.
        ("lesson-sharding", 70.0, 60.0 + 40.0 / 4.0),
        ("lesson-sharding", 35.0, 70.0 / 2.0),
        // The share that moves on the ring is measured, and `claims_in_the_lessons_hold` checks it.
        ("lesson-sharding", 22.0, 100.0 * RING_MOVED_SHARE),
        // The round trip of 5 ms and 45 ms, half of it, and the resulting error.
        ("lesson-clocks", 50.0, 5.0 + 45.0),
        ("lesson-clocks", 25.0, (5.0 + 45.0) / 2.0),
        ("lesson-clocks", 20.0, (5.0 + 45.0) / 2.0 - 5.0),
        // A ping of 10 ms and work of 200 ms, each measured with a clock error of one second.
        ("lesson-clocks", 990.0, 1000.0 - 10.0),
        ("lesson-clocks", 1010.0, 1000.0 + 10.0),
        ("lesson-clocks", 1200.0, 1000.0 + 200.0),
        // The mean service time, and the utilization in percent of four and of three backends.
        ("lesson-on-call", 50.0, (40.0 + 60.0) / 2.0),
        ("lesson-on-call", 56.0, f64::round(100.0 * 45.0 / 4.0 * 0.05)),
        ("lesson-on-call", 75.0, 100.0 * 45.0 / 3.0 * 0.05),
        // The clock offset minus the latency of a ping.
        ("lesson-on-call", 70.0, 80.0 - 10.0),
        // The end of the partition.
        ("lesson-what-happened", 9.0, 3.0 + 6.0),
        // The time of the stale read is measured, and a test in `searching` checks it.
        ("lesson-testing", 5.4, f64::from(STALE_READ_BEFORE_MS) / 1000.0),
        // Orders per second, the mean time of a payment, and the workers that slow payments need.
        ("lesson-cascading-failures", 10.0, 40.0 * 0.25),
        ("lesson-cascading-failures", 250.0, (200.0 + 300.0) / 2.0),
        ("lesson-cascading-failures", 20.0, 10.0 * 0.25 * 8.0),
        // The attempts at one layer, the time that they take, and the provider's capacity per second.
        ("lesson-cascading-failures", 3.0, 1.0 + 2.0),
        ("lesson-cascading-failures", 1.5, 3.0 * 0.5),
        ("lesson-cascading-failures", 24.0, 6.0 / 0.25),
        // The request rate, the last scrape before the restart, and the rounded counts at that time and at 140 s.
        ("lesson-monitoring", 12.0, 3.0 / (0.23 + 0.02)),
        ("lesson-monitoring", 90.0, 6.0 * 15.0),
        ("lesson-monitoring", 1100.0, 100.0 * f64::round(12.0 * 90.0 / 100.0)),
        ("lesson-monitoring", 1700.0, 100.0 * f64::round(12.0 * 140.0 / 100.0)),
        // The arrival of the late click, and the clicks between the checkpoint and the crash.
        ("lesson-batch-and-stream", 17.0, 9.0 + 8.0),
        ("lesson-batch-and-stream", 1000.0, 100.0 * (30.0 - 20.0)),
        // The three largest miners' share, the minutes per block without them, and Alice's chance in percent.
        ("lesson-proof-of-work", 70.0, 30.0 + 25.0 + 15.0),
        ("lesson-proof-of-work", 33.0, f64::round(10.0 / 0.3)),
        ("lesson-proof-of-work", 15.6, f64::round(1000.0 * double_spend_chance(0.3, 6)) / 10.0),
        // The balance after both deposits.
        ("lesson-transactions", 130.0, 100.0 + 10.0 + 20.0),
        // Two seconds after c2's write at 11 s.
        ("challenge-lost-lock", 13.0, 11.0 + 2.0),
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
        ("lesson-sharding", 3, between("moved_share", RING_MOVED_SHARE - 0.005, RING_MOVED_SHARE + 0.005)),
        ("lesson-clocks", 4, between("apart", 19.9, 20.1)),
        ("lesson-latency", 1, json!([{"metric": "ok", "above": 3}, {"answered": 1, "within": "252ms"}])),
    ];
    for (id, step, when) in claims {
        let (document, lesson) = &load(id);
        let mut goal = lesson.steps[step - 1].goal.clone().expect("a goal");
        goal.when = from_value(&when).expect("conditions");
        let experiment = open_step(document, lesson, step - 1);
        let SolvedRun { goal_met_at: reached, .. } =
            solve(experiment, &goal, &goal.solution).expect("the edits are valid");
        assert!(reached.is_some(), "{id} {step}");
    }
}

/// With both `check_quorum` and `pre_vote`, restarting one server is enough to heal the challenge's cluster.
#[test]
fn check_quorum_and_pre_vote_let_the_cluster_recover() {
    let (document, lesson) = load("challenge-heal-this-cluster");
    let goal = lesson.steps[0].goal.as_ref().expect("a goal");
    let restart: Solution =
        from_value(&json!({"faults": [fault("0s", "restart", "n4")]})).expect("a solution");
    for pre_vote in [true, false] {
        let mut document = document.clone();
        document.system.params.insert("check_quorum".to_owned(), json!(true));
        document.system.params.insert("pre_vote".to_owned(), json!(pre_vote));
        let SolvedRun { goal_met_at: reached, .. } =
            solve(open_step(&document, &lesson, 0), goal, &restart).expect("the edits are valid");
        assert_eq!(reached.is_some(), pre_vote);
    }
}
