//! The settings that each guarantee depends on.

use netsplit_lab::catalog::guarantees::SettingCondition;
use netsplit_lab::catalog::guarantees::*;

fn settings(pattern: &str, algorithm: &str, id: &str) -> Vec<String> {
    let join = |guarantee: &Guarantee| {
        let settings = guarantee
            .settings
            .iter()
            .map(|SettingCondition { param, condition }| format!("{param}{condition}"));
        settings.collect::<Vec<_>>().join(", ")
    };
    guarantees(pattern, algorithm).iter().filter(|guarantee| guarantee.id == id).map(join).collect()
}

#[test]
fn a_guarantee_names_the_settings_that_it_depends_on() {
    assert_eq!(settings("replication", "kafka", "durable"), ["unclean=false, acks=all"]);
    assert_eq!(settings("replication", "kafka", "in_sync"), [""]);
    assert_eq!(settings("leader_election", "raft", "live"), ["election_min < 300ms, election_max ≥ 300ms"]);
    assert!(
        settings("sharding", "cassandra", "overlap")[0]
            .starts_with("write=quorum or local_quorum or all or each_quorum, read=quorum")
    );
    // Lease reads also assume that clock drift is bounded.
    assert_eq!(settings("leader_election", "raft", "linearizable")[1], "reads=lease");
}

#[test]
fn limits_that_come_from_a_rule_are_only_an_example() {
    let has_alternatives = |pattern, algorithm, id| {
        guarantees(pattern, algorithm)
            .iter()
            .any(|guarantee| guarantee.id == id && guarantee.has_alternatives)
    };
    assert!(
        has_alternatives("leader_election", "raft", "live")
            && has_alternatives("sharding", "cassandra", "overlap")
    );
    assert!(has_alternatives("replication", "quorum_registers", "linearizable"));
    assert!(!has_alternatives("replication", "kafka", "durable"));
}
