//! Checks that the stories about DynamoDB turn out as their notes say.

use netsplit_lab::check::promises;
use netsplit_lab::check::promises::DEFAULT_STEP_BUDGET;
use netsplit_lab::{Experiment, Grade};
use netsplit_testkit::results;
use netsplit_testkit::stories::{alternative, run_until, story};

#[test]
fn a_read_fails_or_is_stale_depending_on_its_mode() {
    for (id, expected) in [
        (
            "dynamodb-leader-cut-off",
            "c2 read x = A; c1 could not read x: the request timed out; c1 read x = A",
        ),
        ("dynamodb-index-late", "c1 read x = new; c2 read x = old; c2 read x = new"),
        ("dynamodb-two-regions", "c1 read x = A; c1 read x = B; c2 read x = B"),
    ] {
        let answers = results::scripted_answers(&run_until(&story(id), 60));
        println!("{id}: {answers}");
        assert!(answers.ends_with(expected), "{id}: {answers}");
    }
}

#[test]
fn writes_lost_to_last_write_wins_are_counted_but_violate_nothing() {
    let x = run_until(&story("dynamodb-two-regions"), 60);
    let rows = promises::check_all(&x, DEFAULT_STEP_BUDGET);
    let row = |id: &str| rows.iter().find(|row| row.id == id).map(|row| (row.number, row.grade));
    assert_eq!(row("concurrent_kept"), Some((1, Grade::NeverPromised)));
    assert_eq!((row("durable"), row("eventual")), (Some((0, Grade::Kept)), Some((0, Grade::Kept))));
}

#[test]
fn a_log_replica_keeps_requests_from_failing() {
    let unanswered = |x: Experiment| {
        let operations = x.report().metrics.operations;
        operations.failed + operations.timed_out
    };
    let (with, without) = (story("dynamodb-log-replica"), alternative("dynamodb-log-replica"));
    let (with, without) = (unanswered(run_until(&with, 60)), unanswered(run_until(&without, 60)));
    println!("{with} requests without an answer, and {without} without log nodes");
    assert!(with == 0 && without > 10);
}

#[test]
fn a_hot_partition_refuses_while_the_table_has_capacity() {
    let x = run_until(&story("dynamodb-hot-partition"), 60);
    let operations = x.report().metrics.operations;
    println!("{operations:?}");
    assert!((40..60).contains(&operations.failed) && operations.timed_out == 0);
}
