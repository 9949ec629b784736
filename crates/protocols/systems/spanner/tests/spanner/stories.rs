//! Checks that the stories about Spanner turn out as their notes say.

use netsplit_lab::scenario::{Distribution, Duration, Fault, Mode, Scenario, Seed};
use netsplit_lab::{Experiment, Grade};
use netsplit_testkit::stories::{run_until, story};

/// Random crashes, partitions and delays, with transactions on a few keys.
fn random_fault_scenario(seed: u64) -> Scenario {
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

fn run_and_check(scenario: &Scenario) -> Experiment {
    let mut experiment = run_until(scenario, u64::MAX);
    while !experiment.run_checker(u64::MAX) {}
    experiment
}

#[test]
fn transactions_are_strictly_serializable_under_random_faults() {
    let (mut operations, mut unknown) = (0, 0);
    for seed in 1..=30 {
        let experiment = run_and_check(&random_fault_scenario(seed));
        let result = experiment.checks().consistency().expect("transactions are judged");
        assert_eq!(result.grade, Grade::Kept, "seed {seed}: {result:?}");
        assert!(
            experiment.checks().invariant_violations().is_empty(),
            "seed {seed}: {:?}",
            experiment.checks().invariant_violations()
        );
        (operations, unknown) = (operations + result.operations, unknown + result.unknown);
    }
    println!("{operations} transactions in 30 storms, {unknown} of unknown outcome");
    assert!(operations > 30 * 150);
}

#[test]
fn stale_reads_violate_strict_serializability() {
    let first_violating_seed = (1..=200).find(|seed| {
        let mut scenario = random_fault_scenario(*seed);
        scenario.duration = Duration::from_secs(5);
        scenario.system.params.insert("staleness".to_owned(), "100ms".into());
        let result = run_and_check(&scenario).checks().consistency().expect("judged");
        assert!(!result.promised);
        result.grade == Grade::NeverPromised
    });
    println!("first seed: {first_violating_seed:?}");
    assert!(first_violating_seed.is_some());
}

#[test]
fn a_clock_outside_its_uncertainty_is_reported_as_a_cycle() {
    let experiment = run_and_check(&story("spanner-lying-clock"));
    let result = experiment.checks().consistency().expect("judged");
    println!("{} {}", result.title, result.sentence);
    assert_eq!((result.grade, result.violations), (Grade::AssumptionBroken, 1));
    let finding = experiment.checks().finding(0).expect("it is explained");
    println!("{}. {} {}", finding.title, finding.sentence, finding.reason);
    // c1's write, c2's later write, and the reader that saw only the later one.
    let clients: Vec<&str> = finding.operations.iter().map(|op| op.client.as_str()).collect();
    let reasons: Vec<&str> = finding.links.iter().map(|link| link.kind).collect();
    assert_eq!((clients, reasons), (vec!["c1", "c2", "c3"], vec!["realtime", "wr", "rw"]), "{finding:?}");
    let rows = experiment.checks().results(u64::MAX);
    let kept = |id: &str| rows.iter().find(|row| row.id == id).map(|row| row.grade == Grade::Kept);
    let models = ["strict_serializable", "strong_snapshot_isolation", "serializable", "read_uncommitted"];
    assert_eq!(models.map(kept), [Some(false), Some(false), Some(true), Some(true)]);
}

/// Heavy contention on six keys over a slow network, so transactions lose their locks and request them again.
#[test]
fn transactions_are_strictly_serializable_under_lock_contention() {
    let mut answered = 0;
    for seed in 1..=6 {
        let mut scenario = Scenario::new("replication", "spanner");
        (scenario.seed, scenario.duration) = (Seed::Number(seed), Duration::from_secs(40));
        scenario.network.latency = Distribution::Constant(Duration::from_millis(20));
        (scenario.workload.mode, scenario.workload.timeout) = (Mode::Open, Duration::from_secs(5));
        (scenario.workload.clients, scenario.workload.keys, scenario.workload.rate) = (8, 6, 20.0);
        let result = run_and_check(&scenario).checks().consistency().expect("judged");
        assert_eq!(result.grade, Grade::Kept, "seed {seed}: {result:?}");
        answered += result.operations;
    }
    println!("{answered} transactions in 240 s");
    assert!(answered > 240 * 8);
}
