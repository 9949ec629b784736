//! Checks that the stories about Spanner turn out as their notes say.

use netsplit_lab::scenario::{Distribution, Duration, Fault, Mode, Scenario, Seed};
use netsplit_lab::{Experiment, Grade};
use netsplit_testkit::stories::{run_until, story};

/// Random crashes, partitions and delays, with transactions on a few keys.
fn storm(seed: u64) -> Scenario {
    let mut scenario = Scenario::new("replication", "spanner");
    scenario.seed = Seed::Number(seed);
    scenario.duration = Duration::from_secs(20);
    scenario.system.params.insert("lease".to_owned(), "2s".into());
    (scenario.workload.clients, scenario.workload.keys) = (6, 6);
    let mut chaos = Fault::new(Duration::from_secs(1), "chaos");
    chaos.lasts = Some(Duration::from_secs(15));
    let kinds = ["crash", "pause", "slow", "unsynced_lost", "partition", "one_way", "cut", "loss", "latency"];
    let params = serde_json::json!({"kinds": kinds, "rate": 1.0, "max_at_once": 2, "each": "1s"});
    chaos.params = serde_json::from_value(params).expect("an object");
    scenario.faults.push(chaos);
    scenario
}

fn judged(scenario: &Scenario) -> Experiment {
    let mut x = run_until(scenario, u64::MAX);
    while !x.run_checker(u64::MAX) {}
    x
}

#[test]
fn transactions_are_strictly_serializable_in_storms() {
    let (mut operations, mut unknown) = (0, 0);
    for seed in 1..=30 {
        let x = judged(&storm(seed));
        let found = x.checks().consistency().expect("transactions are judged");
        assert_eq!(found.grade, Grade::Kept, "seed {seed}: {found:?}");
        assert!(
            x.checks().invariant_violations().is_empty(),
            "seed {seed}: {:?}",
            x.checks().invariant_violations()
        );
        (operations, unknown) = (operations + found.operations, unknown + found.unknown);
    }
    println!("{operations} transactions in 30 storms, {unknown} of unknown outcome");
    assert!(operations > 30 * 150);
}

#[test]
fn old_reads_break_the_next_stronger_promise() {
    let broken = (1..=200).find(|seed| {
        let mut scenario = storm(*seed);
        scenario.duration = Duration::from_secs(5);
        scenario.system.params.insert("staleness".to_owned(), "100ms".into());
        let found = judged(&scenario).checks().consistency().expect("judged");
        assert!(!found.promised);
        found.grade == Grade::NeverPromised
    });
    println!("first seed: {broken:?}");
    assert!(broken.is_some());
}

#[test]
fn a_lying_clock_is_told_as_a_cycle() {
    let x = judged(&story("spanner-lying-clock"));
    let found = x.checks().consistency().expect("judged");
    println!("{} {}", found.title, found.sentence);
    assert_eq!((found.grade, found.violations), (Grade::AssumptionBroken, 1));
    let why = x.checks().finding(0).expect("it is explained");
    println!("{}. {} {}", why.title, why.sentence, why.because);
    // c1's write, c2's later write, and the reader that saw only the later one.
    let clients: Vec<&str> = why.shown.iter().map(|op| op.client.as_str()).collect();
    let reasons: Vec<&str> = why.links.iter().map(|link| link.kind).collect();
    assert_eq!((clients, reasons), (vec!["c1", "c2", "c3"], vec!["realtime", "wr", "rw"]), "{why:?}");
    let rows = x.checks().results(u64::MAX);
    let kept = |id: &str| rows.iter().find(|row| row.id == id).map(|row| row.grade == Grade::Kept);
    let models = ["strict_serializable", "strong_snapshot_isolation", "serializable", "read_uncommitted"];
    assert_eq!(models.map(kept), [Some(false), Some(false), Some(true), Some(true)]);
}

/// Heavy contention on six keys over a slow network, so transactions lose their locks and request them again.
#[test]
fn transactions_that_fight_for_locks_are_strictly_serializable() {
    let mut answered = 0;
    for seed in 1..=6 {
        let mut scenario = Scenario::new("replication", "spanner");
        (scenario.seed, scenario.duration) = (Seed::Number(seed), Duration::from_secs(40));
        scenario.network.latency = Distribution::Constant(Duration::from_millis(20));
        (scenario.workload.mode, scenario.workload.timeout) = (Mode::Open, Duration::from_secs(5));
        (scenario.workload.clients, scenario.workload.keys, scenario.workload.rate) = (8, 6, 20.0);
        let found = judged(&scenario).checks().consistency().expect("judged");
        assert_eq!(found.grade, Grade::Kept, "seed {seed}: {found:?}");
        answered += found.operations;
    }
    println!("{answered} transactions in 240 s");
    assert!(answered > 240 * 8);
}
