//! Tests of [`Search`].

use std::collections::BTreeSet;

use netsplit_lab::batch::search::{Query, Search, fault_kinds, goals};
use netsplit_lab::scenario::{Duration, Fault, Scenario, Target};
use netsplit_lab::{Grade, default_scenario};
use netsplit_sim::fault::FaultType;
use netsplit_sim::time::SECOND;
use netsplit_testkit::stories::{run_to_end, run_until};

use crate::search::{first_violation, grade, query, raft_with_local_reads, read};

fn with_faults(mut query: Query, kinds: &[&str]) -> Query {
    query.faults = Some(kinds.iter().map(ToString::to_string).collect());
    query
}

#[test]
fn finds_a_stale_read_that_was_never_ruled_out_only_when_asked() {
    let scenario = raft_with_local_reads();
    let (seed, violation) = first_violation(&scenario, &query("linearizable"), 200).expect("a stale read");
    assert!(seed > 0, "the run without faults is linearizable");
    assert_eq!(violation.grade, Grade::NeverPromised);
    assert_eq!(grade(&violation.scenario, "linearizable"), Some(Grade::NeverPromised));
    assert_eq!(first_violation(&scenario, &Query::default(), 100), None);
}

#[test]
fn a_run_depends_only_on_its_seed() {
    let new_search = || Search::new(&raft_with_local_reads(), &query("linearizable")).expect("valid");
    let (search, other) = (new_search(), new_search());
    let forward: Vec<Scenario> = (0..12).map(|seed| search.scenario(seed)).collect();
    for seed in (0..12).rev() {
        assert_eq!(other.scenario(seed), forward[seed as usize]);
    }
    assert_eq!(forward.iter().map(Scenario::to_json).collect::<BTreeSet<_>>().len(), 12);
}

#[test]
fn every_kind_of_fault_is_generated_as_a_valid_fault_that_has_an_effect() {
    let datagrams = r#"{"duration": "4s", "system": "raft", "network": {"transport": "datagram"}}"#;
    let documents = [datagrams, r#"{"duration": "4s", "system": "cassandra", "workload": {"mode": "open"}}"#];
    let mut untested: BTreeSet<&str> = FaultType::universal().map(FaultType::id).collect();
    for scenario in documents.map(read) {
        for kind in fault_kinds(&scenario).into_iter().filter(|kind| untested.remove(kind)) {
            let search = Search::new(&scenario, &with_faults(Query::default(), &[kind])).expect("valid");
            let runs = (1..6).map(|seed| run_to_end(&read(&search.scenario(seed).to_json())));
            let faults: Vec<_> = runs.flat_map(|experiment| experiment.faults()).collect();
            assert!(faults.iter().all(|fault| fault.kind == kind), "{kind}: {faults:?}");
            assert!(faults.iter().any(|fault| !fault.no_effect), "{kind}: {faults:?}");
        }
    }
    assert_eq!(Vec::from_iter(untested), ["restart"]);
}

#[test]
fn stays_within_the_assumptions_unless_asked_to_leave_them() {
    let scenario =
        Scenario { duration: Duration::from_secs(12), ..default_scenario("leader_election", "bully") };
    let within = query("one_coordinator");
    let coverage = Search::new(&scenario, &within).expect("valid").coverage();
    assert!(coverage.untried_faults.contains(&"partition".to_owned()), "{coverage:?}");
    assert!(coverage.faults.contains(&"crash".to_owned()) && coverage.outside_faults.is_empty());

    let mut outside = with_faults(within, &["partition"]);
    assert_eq!(first_violation(&scenario, &outside, 40), None);
    outside.outside_assumptions = true;
    let coverage = Search::new(&scenario, &outside).expect("valid").coverage();
    assert_eq!(coverage.outside_faults, ["partition"]);
    assert!(!coverage.outside_assumptions.is_empty());
    let (_, violation) = first_violation(&scenario, &outside, 40).expect("two coordinators");
    assert_eq!(violation.grade, Grade::AssumptionBroken);
}

#[test]
fn an_outage_during_a_fault_is_no_violation_when_attacking_all_promises() {
    let mut query = with_faults(Query::default(), &["crash", "partition"]);
    query.outside_assumptions = true;
    let mut scenario = read(r#"{"duration": "16s", "system": "raft"}"#);
    scenario
        .faults
        .push(Fault { target: Target::Role("server".to_owned()), ..Fault::new(Duration(SECOND), "pause") });
    assert_eq!(grade(&scenario, "live"), Some(Grade::AssumptionBroken));
    assert_eq!(first_violation(&scenario, &query, 3), None);
}

/// With this planted bug, each timeout uses up one of a backend's connections for good.
#[test]
fn finds_a_failure_to_recover_that_shows_only_after_the_end_of_the_scenario() {
    let balancer = |bug: &str| {
        let params = format!(r#"{{"maxconn": 1, "response_timeout": "200ms"{bug}}}"#);
        read(&format!(
            r#"{{"duration": "4s", "system": {{"algorithm": "round_robin", "nodes": 1, "params": {params}}}}}"#
        ))
    };
    let query = with_faults(query("answers"), &["pause"]);
    let (seed, violation) = first_violation(&balancer(r#", "broken": "leak""#), &query, 20).expect("a stall");
    assert!(seed > 0 && violation.grade == Grade::Broken);
    assert!(violation.scenario.faults.iter().all(|fault| fault.lasts.is_some()), "every fault has healed");
    assert_eq!(first_violation(&balancer(""), &query, 20), None);
}

#[test]
fn a_search_from_a_moment_keeps_the_past_and_replaces_the_future() {
    let mut scenario = raft_with_local_reads();
    for at in [1, 5] {
        let fault = Fault::new(Duration::from_secs(at), "disk_stalled");
        scenario.faults.push(Fault { target: Target::Node("n2".to_owned()), ..fault });
    }
    let mut query = with_faults(query("linearizable"), &["partition", "drop_message"]);
    query.from = Some(3 * SECOND);
    let search = Search::new(&scenario, &query).expect("valid");
    for seed in 1..10 {
        let tried = search.scenario(seed);
        assert_eq!(run_until(&tried, 3).trace_hash(), run_until(&scenario, 3).trace_hash());
        assert_eq!(tried.faults.iter().filter(|fault| fault.kind == "disk_stalled").count(), 1);
    }
}

#[test]
fn says_when_the_scenario_itself_breaks_an_assumption() {
    let scenario = read(
        r#"{"duration": "2s", "system": "raft", "faults": [{"at": "1s", "kind": "disk_lost", "node": "n1"}]}"#,
    );
    let notes = Search::new(&scenario, &query("linearizable")).expect("valid").coverage().notes;
    assert!(
        notes[0].starts_with("Linearizability: the scenario itself breaks an assumption at 1"),
        "{notes:?}"
    );
}

#[test]
fn bad_queries_name_their_cause() {
    let error =
        |query: Query| Search::new(&raft_with_local_reads(), &query).err().expect("an error").to_string();
    for id in ["linearisable", "exactly_once", ""] {
        assert!(error(query(id)).contains("Choose one of: linearizable"), "{id}");
    }
    assert!(error(with_faults(Query::default(), &["crash", "meteor"])).contains("\"meteor\" is not a kind"));
    assert!(error(with_faults(Query::default(), &["traffic_spike"])).contains("None of the chosen faults"));
    assert!(Search::new(&raft_with_local_reads(), &query("election_safety")).is_ok());
}

#[test]
fn goals_say_what_is_promised() {
    let goals = goals(&raft_with_local_reads()).expect("valid");
    let goal = |id: &str| goals.iter().find(|goal| goal.id == id).expect("listed");
    assert!(goal("linearizable").declared && !goal("linearizable").promised);
    assert!(goal("durable").promised && !goal("durable").faults.contains(&"disk_lost".to_owned()));
    assert!(!goal("monotonic_reads").declared);
}
