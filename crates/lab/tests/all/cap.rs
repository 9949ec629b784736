//! Measures the consistency and availability that a partition costs, in systems where the answer is known.

use netsplit_lab::batch::cap::{CapAnalysis, Measurement, RequestTotals};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::{Experiment, GivenUp};
use netsplit_testkit::stories::story;

fn measure(scenario: &Scenario) -> Vec<Measurement> {
    let mut experiment = Experiment::open(scenario).expect("valid");
    experiment.seek(experiment.duration());
    let mut cap = CapAnalysis::new(&experiment).expect("the system stores data");
    let mut slices = 0;
    while !cap.advance(2_000) {
        slices += 1;
        assert!(slices < 100_000 && cap.progress() < 1000);
    }
    assert_eq!(cap.progress(), 1000);
    cap.measurements()
}

#[test]
fn raft_gives_up_availability_and_anti_entropy_gives_up_consistency() {
    let runs = measure(&story("minority-leader"));
    let cut = &runs[0].partitions[0];
    assert_eq!(cut.given_up, GivenUp::Availability, "{cut:?}");
    // No server on the minority side responds, and every server on the majority side does.
    assert_eq!(cut.unavailable_servers, cut.sides[1].servers);
    assert_eq!(cut.violations, 0);
    assert!(cut.sides[0].servers.len() > cut.sides[1].servers.len() && cut.live == 5, "{cut:?}");
    let RequestTotals { sent: requested, succeeded: answered } = cut.request_counts();
    assert!(answered > 0 && answered < requested, "{cut:?}");
    // The analysis also runs the same seed, clients and faults with a setting that stays available.
    let available =
        runs.iter().skip(1).find(|run| run.partitions[0].unavailable_servers.is_empty()).expect("compared");
    assert_eq!((available.partitions[0].from, available.partitions[0].to), (cut.from, cut.to));
    assert!(runs.len() > 1 && runs.len() <= 3);

    let runs = measure(&story("drift-apart"));
    let cut = &runs[0].partitions[0];
    assert_eq!(cut.given_up, GivenUp::Consistency, "{cut:?}");
    assert!(cut.unavailable_servers.is_empty() && cut.live == 5, "{cut:?}");
    let RequestTotals { sent: requested, succeeded: answered } = cut.request_counts();
    assert!(requested > 50 && requested == answered, "{cut:?}");
    assert!(
        cut.differing.is_some_and(|keys| keys > 0) && cut.converged.is_some_and(|time| time > 0),
        "{cut:?}"
    );
    let stronger = &runs[1];
    assert_eq!(stronger.partitions[0].given_up, GivenUp::Availability, "{stronger:?}");
    // Without faults, the stronger setting costs latency (the "else" case of PACELC).
    assert!(stronger.without_faults.write > runs[0].without_faults.write, "{runs:?}");
    assert_eq!(stronger.without_faults.violations.violations, 0);
}

#[test]
fn async_primary_backup_loses_both_but_an_isolated_backup_costs_nothing() {
    let mut scenario = story("acknowledged-then-gone");
    let runs = measure(&scenario);
    assert_eq!(runs[0].partitions[0].given_up, GivenUp::Both, "{:?}", runs[0].partitions);
    assert_eq!(runs[1].title, "Synchronous");
    // Isolate one backup for less than its failover timeout. No client can reach it.
    scenario.faults[0].target = netsplit_lab::scenario::Target::Groups(vec![vec!["n3".into()]]);
    scenario.faults[0].at = netsplit_lab::scenario::Duration::from_secs(5);
    scenario.faults[0].lasts = Some(netsplit_lab::scenario::Duration::from_millis(500));
    let runs = measure(&scenario);
    let cut = &runs[0].partitions[0];
    assert_eq!((cut.live, cut.given_up), (2, GivenUp::Neither), "{cut:?}");
}

#[test]
fn without_a_partition_only_latency_is_measured() {
    let mut scenario = Scenario::new("leader_election", "raft");
    scenario.duration = netsplit_lab::scenario::Duration::from_secs(20);
    let runs = measure(&scenario);
    assert!(runs.iter().all(|run| run.partitions.is_empty() && run.without_faults.write.is_some()));
    assert!(runs.len() > 1 && !runs[0].promise.is_empty());
    assert!(
        CapAnalysis::new(&Experiment::open(&Scenario::new("load_balancing", "round_robin")).expect("valid"))
            .is_none()
    );
}
