//! What the stories of Cassandra come to, and what their cures do.

use netsplit_lab::judges::{self, BUDGET};
use netsplit_lab::scenario::{self, Scenario};
use netsplit_lab::{Grade, catalogue};

use crate::common::{other, run_until, story};

/// What clients asked by hand and were answered, in order.
fn told(scenario: &Scenario) -> String {
    let x = run_until(scenario, 60);
    let rows = x.log_around(Some("answer"), 100, 0).rows;
    let said: Vec<String> = rows.into_iter().map(|row| row.sentence).collect();
    said.join("; ")
}

#[test]
fn a_row_is_lost_or_rises_and_the_cure_prevents_it() {
    for (id, broken, cured) in [
        ("cassandra-fast-clock", "c2 read x = A; c3 read x = A", "c2 read x = B; c3 read x = B"),
        ("cassandra-dead-rise", "c2 read x = 1", "c2 read x = nothing"),
        ("cassandra-lock-stays", "c3 read lock = c1", "c3 read lock = c2"),
    ] {
        let (bad, good) = (told(&story(id)), told(&other(id)));
        println!("{id}: {bad}\n  cured: {good}");
        assert!(bad.ends_with(broken), "{id}: {bad}");
        assert!(good.ends_with(cured), "{id}: {good}");
    }
}

/// The commit log is synced every 10 s, so who crashes before that loses what was acknowledged.
#[test]
fn a_crash_after_the_write_excuses_its_loss() {
    let text = r#"{"version": 1, "seed": 231, "duration": "40s",
        "system": {"pattern": "sharding", "algorithm": "cassandra", "nodes": 5,
            "params": {"lwt": true, "write": "quorum", "read": "quorum"}},
        "workload": {"clients": 4, "keys": 4, "think": "100ms"},
        "faults": [{"at": "3s", "for": "25s", "kind": "chaos", "rate": 0.5, "each": "2s",
            "kinds": ["crash", "cut", "partition", "pause", "loss", "clock_offset"]}]}"#;
    let scenario = scenario::read(text, &catalogue()).expect("valid");
    let rows = judges::rows(&run_until(&scenario, 40), BUDGET);
    let durable = rows.iter().find(|row| row.id == "durable").expect("judged");
    assert_eq!((durable.number, durable.grade), (1, Grade::AssumptionBroken), "{durable:?}");
}
