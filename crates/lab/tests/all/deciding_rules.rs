//! For runs that are easy to misread, `explain` names the rule that decided them. The runs are in `tests/explain`.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::{Scenario, read};
use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_sim::time::Nanos;
use netsplit_testkit::documents::{advance, open_scenario};
use netsplit_testkit::{for_each_in_parallel, sample};
use serde_json::json;

const SECOND: u64 = 1_000_000_000;

/// A run, what its explanation has to say, and what it must not say.
struct Case {
    name: &'static str,
    question: Question,
    says: &'static [&'static str],
    omits: &'static [&'static str],
}

fn case(name: &'static str, says: &'static [&'static str], omits: &'static [&'static str]) -> Case {
    Case { name, question: Question::Worst, says, omits }
}

fn scenario(name: &str) -> Scenario {
    let path = format!("{}/tests/explain/{name}.json", env!("CARGO_MANIFEST_DIR"));
    read(&std::fs::read_to_string(path).expect("a file"), catalog()).expect("valid")
}

#[test]
fn an_explanation_names_the_deciding_rule() {
    let in_sync = &["only one replica is in sync and the minimum is 2", "min.insync.replicas 2 → 1"];
    let cases = [
        case("kafka-min-isr", in_sync, &["c1 cannot reach b1"]),
        case("kafka-min-insync", in_sync, &["c1 cannot reach b1"]),
        case("kafka-controllers", &["the controllers have no majority: 1 of 3"], &[]),
        case(
            "mongodb-arbiter",
            &["needs both members that hold data", "Write concern Majority → 1"],
            &["on the conditions"],
        ),
        case("zookeeper-partition", &["syncLimit × tickTime = 5 × 2 s", "syncLimit 5 → 1"], &[]),
        case("redis-two-masters", &["No majority of masters is left"], &["CLUSTER NODES"]),
        case("least-connections-crash", &["always looks least loaded", "inter off → 1 s"], &[]),
        case("hashing-crash", &["because they enter the cluster through n1"], &[]),
        case("multi-leader-jump", &["4.000 s", "6.000 s"], &["0.288 s"]),
        case("hashing-disk-lost", &["held the only copy of its shard"], &[]),
        case("spark-aborted", &["failed 4 times", "whose disk was full"], &[]),
        case("k8s-etcd-worker", &["stay in the Service because etcd cannot commit"], &["not needed"]),
        case("raft-disk-stall", &["n1 is still the leader, but only 2 of the 5 voters"], &["no leader"]),
        case("search-pause", &["the root waits until the client gives up"], &["Cancel"]),
        case("dynamo-disks", &["Replicas (N) 3 → 4"], &["Buffer in memory"]),
        case("rabbit-disk-full", &["This gives up durability"], &[]),
        case("cassandra-restart", &["write ONE → QUORUM, read ONE → QUORUM"], &[]),
        Case {
            question: Question::Request(9),
            ..case("maglev-refused", &["b2 refuses connections"], &["lb1 refused"])
        },
        Case {
            question: Question::Request(7),
            ..case("mongodb-elections", &["electionTimeoutMillis"], &["6 have been"])
        },
    ];
    for_each_in_parallel(sample(cases), |Case { name, question, says, omits }| {
        let text = explain(&scenario(name), &question).expect("an explanation").to_string();
        says.iter().for_each(|words| assert!(text.contains(words), "{name} lacks “{words}”:\n{text}"));
        omits.iter().for_each(|words| assert!(!text.contains(words), "{name} says “{words}”:\n{text}"));
    });
}

/// The sentences of a run's event log about refused votes, up to `until`.
fn refusals(scenario: &Scenario, until: Nanos) -> Vec<String> {
    let mut run = open_scenario(scenario);
    advance(&mut run, until);
    let sentences = run.event_log().entries(0, usize::MAX).into_iter().map(|entry| entry.sentence);
    sentences.filter(|sentence| sentence.contains(" vote ") && sentence.contains("because")).collect()
}

#[test]
fn a_longer_log_loses_a_vote_by_its_last_term() {
    let refusals = refusals(&scenario("raft-vote"), 4 * SECOND);
    assert!(
        refusals.iter().any(|it| it.contains("log ends in term 2, and its own in term 3")),
        "{refusals:?}"
    );
}

#[test]
fn a_leader_does_not_say_that_it_hears_from_itself() {
    let system = json!({"algorithm": "raft", "nodes": 3, "params": {"pre_vote": true}});
    let faults = ["n1", "n2", "n3"].into_iter().zip([3, 6, 9]).map(|(node, at)| {
        json!({"at": format!("{at}s"), "for": "2s", "kind": "cut", "link": format!("leader>{node}")})
    });
    let document = json!({"duration": "12s", "system": system, "faults": Vec::from_iter(faults)});
    let refusals = refusals(&read(&document.to_string(), catalog()).expect("valid"), 12 * SECOND);
    assert!(refusals.iter().any(|it| it.contains("because it is the leader")), "{refusals:?}");
}

fn leader_outage(algorithm: &str, length: &str) -> String {
    let faults = json!([{"at": "3s", "for": length, "kind": "crash", "node": "leader"}]);
    let document = json!({"duration": "18s", "system": {"algorithm": algorithm}, "faults": faults});
    let scenario = read(&document.to_string(), catalog()).expect("valid");
    explain(&scenario, &Question::Worst).expect("an explanation").to_string()
}

#[test]
fn lost_writes_come_first_although_they_were_written_before_the_fault() {
    let text = leader_outage("redis_cluster", "4s");
    assert!(text.lines().next().is_some_and(|headline| headline.contains("lost")), "{text}");
}

#[test]
fn an_outage_is_not_cut_short_by_the_last_replies_before_it() {
    let text = leader_outage("spanner", "12s");
    assert!(text.contains("No request succeeded for 8."), "{text}");
}
