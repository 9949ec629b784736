//! A fault shortly before the end of a run does not erase the violations that came before it.

use netsplit_lab::check::promises::{CheckResult, DEFAULT_STEP_BUDGET, check_one};
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::teach::story::Lookahead;
use netsplit_lab::{Experiment, Grade, Options, gallery};
use netsplit_sim::declare::Aspect;
use netsplit_sim::scene::count;
use netsplit_sim::text;
use netsplit_testkit::stories::{open, seek_to, seek_to_end, story};
use netsplit_testkit::{documents, for_each_in_parallel, quick_or_soak, sample};
use serde_json::{Value, json};

const MILLISECOND: u64 = 1_000_000;
const SECOND: u64 = 1_000_000_000;

fn story_document(id: &str) -> Value {
    let entry = gallery().iter().find(|entry| entry.id == id).expect("a story");
    serde_json::from_str(entry.json).expect("JSON")
}

fn with_fault(document: &Value, time: u64, fault: &Value) -> Value {
    let (mut document, mut fault) = (document.clone(), fault.clone());
    fault["at"] = json!(format!("{}ms", time / MILLISECOND));
    let mut faults = document["faults"].as_array().cloned().unwrap_or_default();
    faults.push(fault);
    document["faults"] = faults.into();
    document
}

/// The results that prove a violation of safety.
fn violations(experiment: &Experiment) -> Vec<CheckResult> {
    let mut results = experiment.checks().results(DEFAULT_STEP_BUDGET);
    results.retain(|result| {
        result.aspect() != Some(Aspect::Liveness) && !matches!(result.grade, Grade::Kept | Grade::Undecided)
    });
    results
}

fn durability(experiment: &Experiment) -> Option<CheckResult> {
    check_one(experiment, "durable", DEFAULT_STEP_BUDGET)
}

/// Asserts that the report, the stage's counter and the latest announcement of a loss agree with the verdict.
fn assert_one_number(experiment: &Experiment, context: &str) {
    let Some(result) = durability(experiment) else { return };
    // A verdict that quotes one of the system's invariants states no number of writes.
    if violations(experiment).iter().any(|other| other.id != result.id && other.sentence == result.sentence) {
        return;
    }
    let lost = result.number;
    let report = experiment.report();
    if let Some(metric) = report.metrics.system_series.get("lost_writes") {
        assert_eq!(*metric as u64, lost, "{context}: the report");
    }
    let labels =
        [text!("scene-writes-lost"), text!("scene-writes-being-lost"), text!("scene-rabbitmq-lost-total")];
    // If writes can conflict, the counter shows those that the conflicts have overwritten.
    if report.verdicts.iter().all(|verdict| verdict.promise != "no_write_dropped") {
        for counter in stage_snapshot(experiment, &experiment.frame(), None, &[]).scene.counters {
            if labels.contains(&counter.label) {
                assert_eq!(counter.value, count(lost), "{context}: the counter");
            }
        }
    }
    let announcements = experiment.checks().invariant_violations();
    let latest = announcements
        .iter()
        .rfind(|announcement| announcement.is_lost_write() && announcement.event <= experiment.events());
    if let Some(latest) = latest.filter(|_| lost > 0) {
        let first_word = latest.sentence.split(' ').next().unwrap_or_default();
        // "An acknowledged write was lost" has no digits.
        assert_eq!(first_word.replace(',', "").parse().unwrap_or(1), lost, "{context}: the status line");
    }
}

/// Adds each fault at `time`, and asserts that the `earlier` violations are still there at the end of the run.
fn assert_violations_survive(
    id: &str,
    document: &Value,
    time: u64,
    earlier: &[CheckResult],
    faults: &[Value],
) {
    for fault in faults {
        let context = format!("{id} with {fault}");
        let experiment = seek_to_end(&documents::validate(&with_fault(document, time, fault)));
        let later = violations(&experiment);
        for before in earlier {
            let survives = |after: &CheckResult| after.id == before.id && after.number >= before.number;
            assert!(later.iter().any(survives), "{context}: {before:?} became {later:#?}");
            // A loss keeps its time, so the later fault does not excuse it.
            if before.id == "durable" {
                assert_eq!(
                    durability(&experiment).map(|result| result.grade),
                    Some(before.grade),
                    "{context}"
                );
            }
        }
        assert_one_number(&experiment, &context);
    }
}

fn late_faults(has_leader: bool) -> Vec<Value> {
    let mut faults = Vec::new();
    for kind in ["crash", "disk_lost"] {
        faults.push(json!({"kind": kind, "all": true}));
        faults.extend(has_leader.then(|| json!({"kind": kind, "node": "leader"})));
    }
    faults
}

#[test]
fn no_story_loses_a_violation_to_a_late_fault() {
    let ids: Vec<&str> = sample(sample(gallery().iter().map(|entry| entry.id))).collect();
    let max_events = if ids.len() == gallery().len() { quick_or_soak(30_000, 1_000_000) } else { 5_000 };
    for_each_in_parallel(ids, |id| {
        let scenario = story(id);
        let mut experiment = open(&scenario);
        let time = scenario.duration.0 - 2 * MILLISECOND;
        let is_plain = experiment.design().is_none() && !scenario.system.runs_code();
        if !is_plain || !experiment.instance().has_clients() || !experiment.advance(time - 1, max_events).done
        {
            return;
        }
        let earlier = violations(&experiment);
        if !earlier.is_empty() {
            let faults = late_faults(experiment.leader().is_some());
            assert_violations_survive(id, &story_document(id), time, &earlier, &faults);
        }
    });
}

#[test]
fn violations_of_the_version_order_outlast_the_log_that_proves_them() {
    let cases = [
        ("broken-no-sessions", "3s", "fresh_reads", json!({"kind": "crash", "all": true})),
        ("broken-mongodb-early-move", "4s", "monotonic_writes", json!({"kind": "crash", "all": true})),
        ("broken-zookeeper-version", "12s", "lost_updates", json!({"kind": "disk_lost", "all": true})),
    ];
    for_each_in_parallel(cases.to_vec(), |(id, duration, model, fault)| {
        let mut document = story_document(id);
        document["duration"] = json!(duration);
        document.as_object_mut().expect("an object").remove("moments");
        let scenario = documents::validate(&document);
        let time = scenario.duration.0 - 2 * MILLISECOND;
        let earlier = violations(&seek_to(&scenario, time - 1));
        assert!(earlier.iter().any(|result| result.id == model), "{id}");
        assert_violations_survive(id, &document, time, &earlier, &[fault]);
    });
}

#[test]
fn writes_lost_in_a_failover_stay_lost_when_the_next_leader_crashes() {
    let systems = [
        json!({"algorithm": "kafka", "params": {"acks": "1"}}),
        json!({"algorithm": "mongodb", "params": {"w": "1"}}),
        json!({"algorithm": "redis_cluster"}),
    ];
    for_each_in_parallel(systems.to_vec(), |system| {
        let document = json!({
            "duration": "40s", "system": system,
            "faults": [{"at": "2s", "for": "25s", "kind": "partition", "groups": [["leader", "c1"]]}],
        });
        let crash = json!({"kind": "crash", "node": "leader"});
        let scenario = documents::validate(&with_fault(&document, 38 * SECOND, &crash));
        let mut experiment = seek_to(&scenario, 37 * SECOND);
        let before = durability(&experiment).expect("a result");
        assert!(before.number > 0, "{system}");
        // The second time lies behind the frontier.
        for time in [40 * SECOND, 39 * SECOND] {
            experiment.seek(time);
            assert_eq!(durability(&experiment).as_ref(), Some(&before), "{system}");
            assert_one_number(&experiment, &system.to_string());
        }
        experiment.seek(SECOND);
        assert_eq!(durability(&experiment).map_or(0, |result| result.number), 0, "{system}");

        // A run without monitors or samples counts the same writes, and so does a story's closing card.
        let mut lightweight = Experiment::open_with(&scenario, Options::LIGHTWEIGHT).expect("valid");
        lightweight.seek(40 * SECOND);
        assert_eq!(durability(&lightweight).as_ref(), Some(&before), "{system}");
        let mut lookahead = Lookahead::new(&scenario).expect("valid");
        while !lookahead.advance(u64::MAX) {}
        assert_eq!(lookahead.client_impact().and_then(|impact| impact.lost), Some(before.number), "{system}");
    });
}

/// The old primary still has the writes that the new one lost, but it serves nobody.
#[test]
fn a_loss_keeps_its_time_when_any_disk_is_lost_later() {
    let id = "broken-mongodb-stale-votes";
    let earlier = violations(&seek_to(&story(id), 11 * SECOND - 1));
    assert!(earlier.iter().any(|result| result.id == "durable" && result.grade == Grade::Broken));
    let faults = [
        json!({"kind": "disk_lost", "node": "n1"}),
        json!({"kind": "disk_lost", "node": "n3"}),
        json!({"kind": "disk_lost", "nodes": ["n1", "n2"]}),
        json!({"kind": "crash", "node": "n3"}),
    ];
    assert_violations_survive(id, &story_document(id), 11 * SECOND, &earlier, &faults);
}

#[test]
fn a_write_is_back_once_a_leader_has_it_again() {
    // The client stays with the old primary, which is the only one left at the end.
    let scenario = documents::validate(&json!({
        "duration": "20s", "system": "single_leader", "workload": {"clients": 1},
        "faults": [
            {"at": "2s", "kind": "partition", "groups": [["n1", "c1"], ["n2", "n3"]]},
            {"at": "18s", "kind": "disk_lost", "nodes": ["n2", "n3"]}],
    }));
    let mut experiment = open(&scenario);
    for (second, has_losses) in [(17, true), (20, false), (17, true)] {
        experiment.seek(second * SECOND);
        assert_eq!(durability(&experiment).map(|result| result.number > 0), Some(has_losses), "{second} s");
        assert_one_number(&experiment, "two primaries");
    }
}

/// This story violates another invariant more often than the run records.
#[test]
fn a_loss_is_announced_after_a_flood_of_other_violations() {
    let wipe = json!({"kind": "disk_lost", "all": true});
    let document = with_fault(&story_document("broken-log-not-persisted"), 17_900 * MILLISECOND, &wipe);
    let experiment = seek_to_end(&documents::validate(&document));
    assert!(experiment.checks().invariant_violation_marks().len() > 1_000);
    assert_one_number(&experiment, "every disk lost");
}
