//! Invariant violations are stored with their event, appear in the log and the report, and disappear on a
//! rewind.

use netsplit_lab::check::promises::PropertyKind;
use netsplit_lab::run::monitors::ACKED_WRITES_SURVIVE;
use netsplit_lab::scenario::{self, Duration, Fault, Scenario, Target};
use netsplit_lab::{Experiment, Grade};
use netsplit_testkit::sample;
use netsplit_testkit::stories::story;

const SECOND: u64 = 1_000_000_000;

/// Returns a scenario in which all three Raft servers lose their disks, so committed entries get overwritten.
fn amnesia() -> Scenario {
    let json = r#"{
        "version": 1, "seed": 5, "duration": "12s",
        "system": {"pattern": "leader_election", "algorithm": "raft", "nodes": 3},
        "faults": [{"at": "6s", "kind": "disk_lost", "nodes": ["n1", "n2", "n3"]}]
    }"#;
    scenario::read(json, netsplit_lab::catalog::declarations::catalog()).expect("valid")
}

#[test]
fn violations_are_recorded_reported_and_rewound() {
    let mut experiment = Experiment::open(&amnesia()).expect("valid");
    experiment.advance(experiment.duration(), u64::MAX);
    let violations = experiment.checks().invariant_violations();
    assert!(!violations.is_empty(), "the committed entries were lost");
    let first = &violations[0];
    assert!(first.time >= 6_000_000_000 && !first.nodes.is_empty() && !first.sentence.is_empty());
    let entry = experiment
        .event_log()
        .entries(first.event, 100)
        .into_iter()
        .find(|entry| entry.sentence == first.sentence);
    assert_eq!(entry.map(|entry| (entry.kind, entry.time)), Some(("notable".to_owned(), first.time)));
    let report = experiment.report();
    let result = report.verdicts.iter().find(|result| result.promise == first.invariant).expect("a row");
    assert_eq!((result.aspect, result.verdict), (PropertyKind::Invariant, Grade::AssumptionBroken));
    assert!(result.found.as_ref().is_some_and(|text| text.contains(&first.sentence)));
    // Seeking back and forth changes nothing.
    experiment.seek(2_000_000_000);
    experiment.seek(experiment.duration());
    assert_eq!(experiment.checks().invariant_violations(), violations);
    // Injecting an earlier fault restarts the run from a snapshot.
    experiment.seek(5_000_000_000);
    let crash = Fault { target: Target::Node("n1".to_owned()), ..Fault::new(Duration(0), "crash") };
    experiment.inject(crash).expect("valid");
    assert!(
        experiment.checks().invariant_violations().is_empty(),
        "violations after the cursor are discarded"
    );
    experiment.advance(experiment.duration(), u64::MAX);
    let mut fresh = Experiment::open(&experiment.scenario()).expect("valid");
    fresh.advance(fresh.duration(), u64::MAX);
    assert_eq!(experiment.checks().invariant_violations(), fresh.checks().invariant_violations());
    assert!(!fresh.checks().invariant_violations().is_empty());
}

fn lost_write_violations(
    experiment: &Experiment,
) -> Vec<netsplit_lab::check::invariants::InvariantViolation> {
    experiment
        .checks()
        .invariant_violations()
        .into_iter()
        .filter(|violation| violation.invariant == ACKED_WRITES_SURVIVE)
        .collect()
}

#[test]
fn lost_acknowledged_writes_are_reported_when_they_are_lost() {
    let mut experiment = Experiment::open(&story("acknowledged-then-gone")).expect("valid");
    experiment.seek(14 * SECOND);
    assert!(lost_write_violations(&experiment).is_empty(), "n1 still has them");
    experiment.seek(experiment.duration());
    let violations = lost_write_violations(&experiment);
    let [loss] = &violations[..] else { panic!("{violations:?}") };
    assert_eq!(loss.grade, Grade::NeverPromised);
    assert!((15 * SECOND..17 * SECOND).contains(&loss.time), "{loss:?}");
    let lost_count = experiment.report().metrics.system_series["lost_writes"];
    assert!(
        loss.sentence.starts_with(&format!("{lost_count} acknowledged writes were lost: erin")),
        "{}",
        loss.sentence
    );
    assert!(loss.sentence.contains("erin = #37"), "{}", loss.sentence);
    // The loss is in the log. It is a landmark, as is the moment when n1 discards the writes.
    assert!(
        experiment.event_log().entries(loss.event, 100).iter().any(|entry| entry.sentence == loss.sentence)
    );
    let landmarks = experiment.event_log().landmarks();
    let discarded = experiment
        .event_log()
        .entries(0, 100_000)
        .into_iter()
        .find(|entry| entry.sentence.starts_with("discards"));
    assert!(
        landmarks.contains(&loss.time) && landmarks.contains(&discarded.expect("n1 logs the discard").time)
    );

    // Lost disks also lose acknowledged writes, but that breaks an assumption of the promise.
    let mut scenario = amnesia();
    scenario.faults[0].target = Target::All;
    let mut experiment = Experiment::open(&scenario).expect("valid");
    experiment.seek(experiment.duration());
    let violations = lost_write_violations(&experiment);
    assert!(
        !violations.is_empty() && violations.iter().all(|loss| loss.grade == Grade::AssumptionBroken),
        "{violations:?}"
    );
}

/// Spare servers that never joined must not count toward the majority.
#[test]
fn lost_writes_are_reported_in_a_cluster_of_three() {
    let mut scenario = story("broken-log-not-persisted");
    scenario.system.nodes = Some(3);
    let check_durability = |scenario: &Scenario| {
        let mut experiment = Experiment::open(scenario).expect("valid");
        experiment.seek(experiment.duration());
        let result = experiment
            .checks()
            .results(netsplit_lab::check::promises::DEFAULT_STEP_BUDGET)
            .into_iter()
            .find(|result| result.id == "durable");
        (result.map(|result| result.grade), lost_write_violations(&experiment))
    };
    let seeds = (1..=60).filter(|seed| {
        let (_, violations) = check_durability(&netsplit_lab::batch::sweep::with_seed(&scenario, *seed));
        assert!(violations.iter().all(|loss| loss.grade == Grade::Broken), "{violations:?}");
        !violations.is_empty()
    });
    let seeds: Vec<u64> = seeds.take(1).collect();
    println!("reported with seed {seeds:?}");
    assert!(!seeds.is_empty());
    // Keep the run short enough that the log is not compacted and still orders all writes.
    scenario.system.params.clear();
    scenario.duration = Duration(8 * SECOND);
    let (grade, violations) = check_durability(&scenario);
    assert!(grade == Some(Grade::Kept) && violations.is_empty(), "{grade:?} {violations:?}");
}

#[test]
fn only_writes_that_stay_lost_are_reported() {
    for entry in sample(netsplit_lab::gallery()) {
        let scenario = story(entry.id);
        if !matches!(scenario.system.pattern.as_str(), "leader_election" | "replication") {
            continue;
        }
        let mut experiment = Experiment::open(&scenario).expect("valid");
        experiment.disable_snapshots();
        experiment.seek(experiment.duration());
        let result = netsplit_lab::check::promises::check_one(
            &experiment,
            "durable",
            netsplit_lab::check::promises::DEFAULT_STEP_BUDGET,
        );
        let Some(result) = result.filter(|result| result.grade != Grade::Undecided) else { continue };
        // Each report states the total so far.
        let reported =
            lost_write_violations(&experiment).last().map_or(0, |loss| write_count(&loss.sentence));
        // With a planted bug, lost writes may reappear temporarily.
        let has_planted_bug = entry.id.starts_with("broken-") && result.number > 0;
        assert!(
            has_planted_bug || reported as u64 == result.number,
            "{}: {} gone, {:?}",
            entry.id,
            result.number,
            lost_write_violations(&experiment)
        );
    }
}

/// Parses the count in "12 acknowledged writes …" or "An acknowledged write …".
fn write_count(sentence: &str) -> usize {
    sentence.split(' ').next().map_or(0, |first| first.replace(',', "").parse().unwrap_or(1))
}

#[test]
fn a_violation_is_listed_once() {
    for (id, promise) in
        [("rabbitmq-redelivery", "delivered_once"), ("flink-late-event", "counts_late_records")]
    {
        let verdicts = netsplit_testkit::stories::run_to_end(&story(id)).report().verdicts;
        let counts =
            verdicts.iter().filter(|verdict| verdict.promise == promise).map(|verdict| verdict.number);
        assert_eq!(Vec::from_iter(counts), [1], "{id}");
    }
}
