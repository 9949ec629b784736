//! Invariant violations are stored with their event, appear in the log and the report, and disappear on a
//! rewind.

use netsplit_lab::run::monitors::ACKED_WRITES_SURVIVE;
use netsplit_lab::scenario::{self, Duration, Fault, Scenario, Target};
use netsplit_lab::{Experiment, Grade};
use netsplit_testkit::stories::story;

const SECOND: u64 = 1_000_000_000;

/// Three Raft servers forget everything: what was committed is overwritten.
fn amnesia() -> Scenario {
    let json = r#"{
        "version": 1, "seed": 5, "duration": "12s",
        "system": {"pattern": "leader_election", "algorithm": "raft", "nodes": 3},
        "faults": [{"at": "6s", "kind": "disk_lost", "nodes": ["n1", "n2", "n3"]}]
    }"#;
    scenario::read(json, netsplit_lab::catalog::declarations::catalog()).expect("valid")
}

#[test]
fn breaches_are_kept_told_and_rewound() {
    let mut x = Experiment::open(&amnesia()).expect("valid");
    x.advance(x.duration(), u64::MAX);
    let found = x.checks().invariant_violations();
    assert!(!found.is_empty(), "all that was committed is gone");
    let first = &found[0];
    assert!(first.time >= 6_000_000_000 && !first.nodes.is_empty() && !first.sentence.is_empty());
    let line =
        x.event_log().entries(first.event, 100).into_iter().find(|line| line.sentence == first.sentence);
    assert_eq!(line.map(|line| (line.kind, line.time)), Some(("notable".to_owned(), first.time)));
    let report = x.report();
    let row = report.verdicts.iter().find(|row| row.promise == first.invariant).expect("a row");
    assert_eq!((row.aspect.as_str(), row.verdict.as_str()), ("invariant", "assumption_broken"));
    assert!(row.found.as_ref().is_some_and(|found| found.contains(&first.sentence)));
    // Looking back changes nothing.
    x.seek(2_000_000_000);
    x.seek(x.duration());
    assert_eq!(x.checks().invariant_violations(), found);
    // A fault by hand long before makes another run of it, from a copy of the world.
    x.seek(5_000_000_000);
    let crash = Fault { target: Target::Node("n1".to_owned()), ..Fault::new(Duration(0), "crash") };
    x.inject(crash).expect("valid");
    assert!(x.checks().invariant_violations().is_empty(), "what came after the cursor is not known any more");
    x.advance(x.duration(), u64::MAX);
    let mut anew = Experiment::open(&x.scenario()).expect("valid");
    anew.advance(anew.duration(), u64::MAX);
    assert_eq!(x.checks().invariant_violations(), anew.checks().invariant_violations());
    assert!(!anew.checks().invariant_violations().is_empty());
}

fn lost(x: &Experiment) -> Vec<netsplit_lab::check::invariants::InvariantViolation> {
    x.checks()
        .invariant_violations()
        .into_iter()
        .filter(|breach| breach.invariant == ACKED_WRITES_SURVIVE)
        .collect()
}

#[test]
fn acknowledged_writes_that_vanish_are_told_when_they_do() {
    let mut x = Experiment::open(&story("acknowledged-then-gone")).expect("valid");
    x.seek(14 * SECOND);
    assert!(lost(&x).is_empty(), "n1 still has them");
    x.seek(x.duration());
    let found = lost(&x);
    let [gone] = &found[..] else { panic!("{found:?}") };
    assert_eq!(gone.grade, Grade::NeverPromised);
    assert!((15 * SECOND..17 * SECOND).contains(&gone.time), "{gone:?}");
    let number = x.report().metrics.own["lost_writes"];
    assert!(
        gone.sentence.starts_with(&format!("{number} acknowledged writes are gone: k")),
        "{}",
        gone.sentence
    );
    assert!(gone.sentence.contains(" = c1:"), "{}", gone.sentence);
    // The log has it, and it is worth going to, as is the moment at which n1 gives them up.
    assert!(x.event_log().entries(gone.event, 100).iter().any(|line| line.sentence == gone.sentence));
    let marks = x.event_log().landmarks();
    let discarded =
        x.event_log().entries(0, 100_000).into_iter().find(|line| line.sentence.starts_with("discards"));
    assert!(marks.contains(&gone.time) && marks.contains(&discarded.expect("n1 says so").time));

    // Disks that are lost take acknowledged writes along as well; that is excused.
    let mut scenario = amnesia();
    scenario.faults[0].target = Target::All;
    let mut x = Experiment::open(&scenario).expect("valid");
    x.seek(x.duration());
    let found = lost(&x);
    assert!(!found.is_empty() && found.iter().all(|gone| gone.grade == Grade::AssumptionBroken), "{found:?}");
}

/// Spare servers that never joined are no part of the majority that would know better.
#[test]
fn three_servers_that_lose_acknowledged_writes_are_told() {
    let mut scenario = story("broken-log-not-persisted");
    scenario.system.nodes = Some(3);
    let told = |scenario: &Scenario| {
        let mut x = Experiment::open(scenario).expect("valid");
        x.seek(x.duration());
        let row = x
            .checks()
            .results(netsplit_lab::check::promises::DEFAULT_STEP_BUDGET)
            .into_iter()
            .find(|row| row.id == "durable");
        (row.map(|row| row.grade), lost(&x))
    };
    let seeds = (1..=60).filter(|seed| {
        let (_, found) = told(&netsplit_lab::batch::sweep::with_seed(&scenario, *seed));
        assert!(found.iter().all(|gone| gone.grade == Grade::Broken), "{found:?}");
        !found.is_empty()
    });
    let seeds: Vec<u64> = seeds.take(1).collect();
    println!("told with seed {seeds:?}");
    assert!(!seeds.is_empty());
    // Short enough for a log without snapshots, which has the order of all writes.
    scenario.system.params.clear();
    scenario.duration = Duration(8 * SECOND);
    let (grade, found) = told(&scenario);
    assert!(grade == Some(Grade::Kept) && found.is_empty(), "{grade:?} {found:?}");
}

#[test]
fn no_write_is_said_to_be_gone_that_is_there_in_the_end() {
    for entry in netsplit_lab::gallery() {
        let scenario = story(entry.id);
        if !matches!(scenario.system.pattern.as_str(), "leader_election" | "replication") {
            continue;
        }
        let mut x = Experiment::open(&scenario).expect("valid");
        x.disable_snapshots();
        x.seek(x.duration());
        let row = netsplit_lab::check::promises::check_one(
            &x,
            "durable",
            netsplit_lab::check::promises::DEFAULT_STEP_BUDGET,
        );
        let Some(row) = row.filter(|row| row.grade != Grade::Undecided) else { continue };
        let told: usize = lost(&x).iter().map(|gone| count(&gone.sentence)).sum();
        // With a mistake on purpose, what was lost may come back for a while.
        let mistake = entry.id.starts_with("broken-") && row.number > 0;
        assert!(mistake || told as u64 == row.number, "{}: {} gone, {:?}", entry.id, row.number, lost(&x));
    }
}

/// "12 acknowledged writes …", or "An acknowledged write …".
fn count(sentence: &str) -> usize {
    sentence.split(' ').next().map_or(0, |first| first.replace(',', "").parse().unwrap_or(1))
}
