//! Tests Spanner under disk and clock faults.

use netsplit_lab::Grade;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_sim::scene::Board;
use netsplit_sim::time::SECOND;
use netsplit_testkit::results::Completed;
use netsplit_testkit::{documents, results};
use serde_json::json;

#[test]
fn commits_stop_while_every_disk_is_full_or_hung_and_then_resume() {
    for (kind, from) in [("disk_full", 0), ("disk_full", 2), ("disk_stalled", 0), ("disk_stalled", 2)] {
        let experiment = documents::run(&json!({
            "version": 1,
            "duration": "30s",
            "system": {"pattern": "replication", "algorithm": "spanner", "params": {"lease": "2s"}},
            "workload": {"read_share": 0, "keys": 100},
            "faults": [{"at": format!("{from}s"), "for": "6s", "kind": kind, "role": "server"}],
        }));
        let commits = |from: u64, to: u64| results::successes(&experiment, from..to);
        assert_eq!(commits(from + 1, from + 6), 0, "{kind} at {from} s");
        assert!(commits(25, 30) > 30, "{kind} at {from} s");
        assert_eq!(results::verdict(&experiment, "strict_serializable").verdict, Grade::Kept);
    }
}

#[test]
fn the_next_poll_corrects_a_clock_that_jumped() {
    for (node, back) in [("n1", false), ("n1", true), ("c1", false)] {
        let experiment = documents::run(&json!({
            "version": 1,
            "duration": "20s",
            "system": {"pattern": "replication", "algorithm": "spanner", "params": {"poll": "5s"}},
            "workload": {"keys": 100},
            "faults": [{"at": "2s", "kind": "clock_jump", "node": node, "by": "2s", "back": back}],
        }));
        let operations = results::completed(&experiment, 12 * SECOND..u64::MAX);
        assert!(operations.len() > 50 && operations.iter().all(Completed::is_ok), "{node}, back {back}");
    }
}

#[test]
fn a_clock_that_is_far_behind_delays_commits_by_its_error() {
    let experiment = documents::run(&json!({
        "duration": "45s",
        "system": "spanner",
        "faults": [{"at": "100ms", "kind": "clock_jump", "node": "n1", "by": "35s", "back": true}],
    }));
    assert_eq!(results::verdict(&experiment, "live").verdict, Grade::AssumptionBroken);
    assert!(results::successes(&experiment, 40..45) > 30);
}

/// n1 accepts a commit alone, n2 takes over and serves a later read, and then n1 leads again and revives the commit.
#[test]
fn a_deposed_leaders_commit_stays_void_after_a_later_leader_has_served_a_read() {
    let experiment = documents::run(&json!({
        "seed": 765,
        "duration": "25s",
        "system": "spanner",
        "workload": {"start": "25s"},
        "operations": [
            {"at": "1110ms", "client": "c2", "f": "txn", "value": [["append", "k0", 1]]},
            {"at": "5490ms", "client": "c3", "f": "txn", "value": [["r", "k6"], ["r", "k8"], ["r", "k5"], ["r", "k9"]]},
        ],
        "faults": [
            {"at": "100ms", "for": "15600ms", "kind": "partition", "groups": [["leader", "c2"]]},
            {"at": "15600ms", "kind": "partition", "groups": [["leader"]]},
        ],
    }));
    assert_eq!(experiment.leader().as_deref(), Some("n1"));
    assert_eq!(experiment.checks().invariant_violations(), []);
}

/// No write follows n1's return, so after a crash it never promises the new leader's ballot.
#[test]
fn safe_time_advances_on_a_replica_that_missed_an_election() {
    for fault in [
        json!({"at": "3s", "for": "15s", "kind": "crash", "node": "n1"}),
        json!({"at": "3s", "for": "15s", "kind": "partition", "groups": [["n1"]]}),
    ] {
        let experiment = documents::run(&json!({
            "duration": "50s",
            "system": "spanner",
            "workload": {"start": "50s"},
            "operations": [
                {"at": "15s", "client": "c1", "f": "txn", "value": [["append", "k0", 1]]},
                {"at": "30s", "client": "c1", "f": "txn", "value": [["r", "k0"], ["r", "k1"]]},
            ],
            "faults": [fault],
        }));
        let lag = results::metric(&experiment, "unsafe_for");
        assert!(lag < 9.0, "{lag} s after {fault}");
        assert_eq!(results::successes(&experiment, 30..31), 1, "{fault}");
        results::assert_no_broken_promise(&experiment);
    }
}

/// Some commit requests wait for locks and for participants before they are replicated.
#[test]
fn the_board_never_shows_a_timestamp_before_the_arrival_of_its_write() {
    let mut experiment = documents::open(&json!({"duration": "20s", "system": "spanner"}));
    let mut delayed = 0;
    for second in 2..20 {
        documents::advance(&mut experiment, second * SECOND);
        let Some(Board::Clocks(board)) =
            stage_snapshot(&experiment, &experiment.frame(), None, &[]).scene.board
        else {
            continue;
        };
        let (replication, arrival) = (&board.rows[0].spans[0], &board.rows[2].spans[0]);
        assert!(arrival.to <= board.markers[0].at, "at {second} s");
        delayed += u32::from(replication.from > arrival.to);
    }
    assert!(delayed > 0);
}
