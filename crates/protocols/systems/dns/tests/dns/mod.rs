//! Integration tests of the DNS automation and its stories.

use netsplit_lab::Experiment;
use netsplit_lab::scenario::to_value;
use netsplit_testkit::stories::{assert_story_mentions, run_until, story};
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

const OUTAGE: &str = "aws-2025";

/// Returns the time in seconds of a node's first log entry that contains `text`.
#[track_caller]
fn time_of(run: &Experiment, node: &str, text: &str) -> f64 {
    results::first_logged(run, node, text).unwrap_or_else(|| panic!("{node} never logs \"{text}\"")).0
}

/// Returns the oldest stored plan, the active plan and the newest plan.
fn plans(run: &Experiment) -> [u64; 3] {
    ["oldest_plan", "active_plan", "newest_plan"].map(|id| results::counter(run, id))
}

/// Returns the story of the outage with random latencies, so that its seed matters.
fn outage(is_conditional: bool) -> Value {
    let mut document = to_value(&story(OUTAGE));
    document["network"] = json!({"latency": {"kind": "uniform", "min": "1ms", "max": "15ms"}});
    documents::with_params(document, &json!({"conditional": is_conditional}))
}

#[test]
fn the_race_follows_the_published_order() {
    for seed in 1..=5 {
        let run = documents::run_seed(&outage(false), seed);
        let times = [
            ("e1", "starts to apply plan 2"),
            ("d1", "points the record at plan 6 for e2"),
            ("d1", "lets e1 replace plan 6 with the older plan 2"),
            ("d1", "deletes the active plan 2 in a cleanup by e2"),
            ("d1", "which it would replace, no longer exists"),
            ("d1", "for an operator"),
        ]
        .map(|(node, text)| time_of(&run, node, text));
        assert!(times.is_sorted(), "seed {seed}: {times:?}");
        assert_eq!((times[2] - times[0]).round() as u64, 9, "the age of e1's check");
        assert_eq!(results::successes_and_failures(&run, 0..11).1, 0);
        assert_eq!(results::successes(&run, 12..18), 0);
        assert_eq!(results::successes_and_failures(&run, 19..20).1, 0);
    }
    assert_story_mentions(OUTAGE, "Its check is 9 seconds old");
}

#[test]
fn only_an_operator_can_replace_a_deleted_plan() {
    let mut document = outage(false);
    (document["actions"], document["duration"]) = (json!([]), json!("61s"));
    let run = documents::run(&document);
    assert_eq!(plans(&run), [3, 2, 31]);
    assert!(run.checks().remedy().is_some());
}

#[test]
fn a_conditional_write_rejects_the_late_plan() {
    let replay = story(OUTAGE).with_fix().expect("the ending has a replay");
    assert_eq!(plans(&run_until(&replay, 12))[..2], [3, 6]);
    for seed in 1..=5 {
        let run = documents::run_seed(&outage(true), seed);
        assert!(time_of(&run, "d1", "rejects plan 2 from e1, because the active plan 6") > 11.0);
        assert_eq!(results::errors(&run), 0, "seed {seed}");
    }
}

#[test]
fn the_length_of_the_delay_decides_whether_the_record_empties() {
    let has_errors = |pause: &str, is_conditional| {
        let mut document = outage(is_conditional);
        document["faults"][0]["for"] = json!(pause);
        results::errors(&documents::run(&document)) > 0
    };
    // After the short pause, plan 2 is still recent. After the long one, it has already been deleted.
    assert_eq!(["5s", "8.8s", "13s"].map(|pause| has_errors(pause, false)), [false, true, true]);
    assert_eq!(["5s", "8.8s", "13s"].map(|pause| has_errors(pause, true)), [false; 3]);
}

#[test]
fn another_enactor_applies_the_plan_of_one_that_crashed() {
    let run = run_until(&story("dns-introduction"), 12);
    assert!(time_of(&run, "e1", "starts to apply plan 4") < time_of(&run, "d1", "plan 4 for e2"));
    assert_eq!((&plans(&run)[..2], results::errors(&run)), (&[3, 6][..], 0));
}
