//! Queued statements, timeouts, verdicts and faults.

use netsplit_lab::Grade;
use netsplit_lab::teach::story::Still;
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents::{advance, open, run, run_until};
use netsplit_testkit::quick_or_soak;
use netsplit_testkit::results::{assert_no_broken_promise, verdict};
use serde_json::json;

use super::support::{assert_shows, board, script, violated};

const BLOCKED: &str =
    "A BEGIN; A UPDATE t SET value = 1; B UPDATE t SET value = value + 1; B SELECT sum(value) FROM t";

#[test]
fn a_statement_waits_behind_a_blocked_one() {
    let document = script(&json!({}), &format!("{BLOCKED}; A COMMIT"), &json!([]));
    assert_shows(&run_until(&document, 9 * SECOND / 2), &[("3.", "waits for A"), ("4.", "queued")]);
    assert_shows(&run(&document), &[("4.", "returns 4,")]);
}

#[test]
fn only_mysql_gives_up_waiting() {
    let document = |product| script(&json!({"product": product}), BLOCKED, &json!([]));
    assert_shows(&run(&document("postgresql")), &[("3.", "waits for A")]);
    assert_shows(&run_until(&document("mysql"), 52 * SECOND), &[("3.", "waits for A")]);
    assert_shows(&run_until(&document("mysql"), 54 * SECOND), &[("3.", "1205"), ("4.", "returns 200")]);
}

#[test]
fn the_deadlock_timeout_decides_the_victim() {
    let statements = "A BEGIN; B BEGIN; A DELETE FROM t WHERE id = 1; B DELETE FROM t WHERE id = 2; A DELETE FROM t; B DELETE FROM t";
    for (timeout, victim) in [("500ms", "6."), ("3s", "5.")] {
        assert_shows(
            &run(&script(&json!({"deadlock_timeout": timeout}), statements, &json!([]))),
            &[(victim, "40P01")],
        );
    }
}

#[test]
fn a_weaker_transaction_does_not_break_the_guarantees() {
    let statements = "A BEGIN ISOLATION LEVEL READ COMMITTED; A SELECT * FROM t; B UPDATE t SET value = 1;
        B INSERT INTO t VALUES (3, 3); A SELECT * FROM t; A COMMIT";
    let run = run(&script(&json!({"level": "serializable"}), statements, &json!([])));
    assert_eq!(violated(&run), ["no_non_repeatable_read", "no_phantom"]);
    assert_eq!(verdict(&run, "no_phantom").verdict, Grade::AssumptionBroken);
}

#[test]
fn a_database_crash_keeps_commits_and_ends_open_transactions() {
    let statements = "B UPDATE t SET value = 7; A BEGIN; A DELETE FROM t WHERE id = 1; A DELETE FROM t; A COMMIT; B SELECT * FROM t";
    for host in [false, true] {
        let faults = json!([{"at": "3.2s", "for": "500ms", "kind": "crash", "node": "db1", "host": host}]);
        assert_shows(
            &run(&script(&json!({}), statements, &faults)),
            &[("4.", "not run"), ("5.", "not run"), ("6.", "(1, 7), (2, 7)")],
        );
    }
}

#[test]
fn a_silent_session_holds_its_locks_until_the_timeout() {
    let document =
        script(&json!({}), BLOCKED, &json!([{"at": "5s", "kind": "crash", "node": "s1", "host": true}]));
    assert_shows(&run_until(&document, 14 * SECOND), &[("3.", "waits for A")]);
    assert_shows(&run_until(&document, 16 * SECOND), &[("4.", "returns 202")]);
}

#[test]
fn a_commit_is_acknowledged_only_once_it_is_on_disk() {
    for kind in ["disk_full", "disk_stalled"] {
        let document = script(
            &json!({}),
            "A DELETE FROM t",
            &json!([{"at": "500ms", "for": "5s", "kind": kind, "node": "db1"}]),
        );
        assert_shows(&run_until(&document, 5 * SECOND), &[("1.", "sent")]);
        assert_shows(&run_until(&document, 7 * SECOND), &[("1.", "2 rows deleted")]);
    }
}

#[test]
fn random_faults_leave_no_session_stuck_and_every_picture_readable() {
    let round = "A BEGIN; B BEGIN; A SELECT * FROM t; C UPDATE t SET value = value + 1; B SELECT * FROM t WHERE id > 1 FOR UPDATE;
        A INSERT INTO t VALUES (5, 2000000000); B UPDATE t SET value = 3; C DELETE FROM t WHERE id = 5; A COMMIT; B COMMIT";
    let kinds = ["crash", "partition", "pause", "disk_full", "unsynced_lost", "loss"];
    let chaos = json!([{"at": "1s", "for": "20s", "kind": "chaos", "kinds": kinds, "rate": 0.3}]);
    for seed in 0..quick_or_soak(16, 2000) {
        let product = ["postgresql", "mysql"][seed as usize % 2];
        let level =
            ["read_uncommitted", "read_committed", "repeatable_read", "serializable"][seed as usize / 2 % 4];
        let params = json!({"product": product, "level": level, "sessions": 3, "keepalive": "2s"});
        let mut document = script(&params, &[round; 4].join(";"), &chaos);
        document["seed"] = json!(seed);
        let mut run = open(&document);
        for second in [8, 19, 30, 60] {
            advance(&mut run, second * SECOND);
            assert_eq!(Still::new(&run, None).problems(), [""; 0], "seed {seed} at {second} s");
        }
        assert_no_broken_promise(&run);
        let lines = board(&run);
        assert_eq!(
            lines.iter().filter(|line| line.ends_with("“no transaction”.")).count(),
            3,
            "seed {seed}: {lines:#?}"
        );
        assert!(!lines.iter().any(|line| line.ends_with("(sent).")), "seed {seed}: {lines:#?}");
    }
}
