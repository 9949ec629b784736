//! Checks that the stories about Cassandra turn out as their notes say.

use netsplit_lab::Grade;
use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::check::promises;
use netsplit_lab::check::promises::DEFAULT_STEP_BUDGET;
use netsplit_lab::scenario::{self};
use netsplit_testkit::results;
use netsplit_testkit::stories::{alternative, run_until, story};

#[test]
fn a_row_is_lost_or_resurrected_unless_the_alternative_is_used() {
    for (id, anomalous, fixed) in [
        ("cassandra-fast-clock", "c2 read x = A; c3 read x = A", "c2 read x = B; c3 read x = B"),
        ("cassandra-dead-rise", "c2 read x = 1", "c2 read x = nothing"),
        ("cassandra-lock-stays", "c3 read lock = c1", "c3 read lock = c2"),
    ] {
        let (bad, good) = (
            results::scripted_answers(&run_until(&story(id), 60)),
            results::scripted_answers(&run_until(&alternative(id), 60)),
        );
        println!("{id}: {bad}\n  cured: {good}");
        assert!(bad.ends_with(anomalous), "{id}: {bad}");
        assert!(good.ends_with(fixed), "{id}: {good}");
    }
}

/// The commit log is synced every 10 s, so a power failure before that loses an acknowledged write.
#[test]
fn a_power_failure_after_the_write_excuses_its_loss() {
    let text = r#"{"version": 1, "seed": 1, "duration": "12s",
        "system": {"pattern": "sharding", "algorithm": "cassandra", "nodes": 3,
            "params": {"lwt": true, "write": "quorum", "read": "quorum"}},
        "workload": {"clients": 1, "start": "12s"},
        "operations": [{"at": "1s", "client": "c1", "f": "write", "key": "x", "value": 1}],
        "faults": [{"at": "1.5s", "for": "1s", "kind": "crash", "host": true, "nodes": ["n1", "n2", "n3"]}]}"#;
    let scenario = scenario::read(text, &owned_catalog()).expect("valid");
    let rows = promises::check_all(&run_until(&scenario, 12), DEFAULT_STEP_BUDGET);
    let durable = rows.iter().find(|row| row.id == "durable").expect("judged");
    assert_eq!((durable.number, durable.grade), (1, Grade::AssumptionBroken), "{durable:?}");
}
