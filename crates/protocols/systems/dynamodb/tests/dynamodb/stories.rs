//! Checks that the stories about DynamoDB turn out as their notes say.

use netsplit_lab::check::promises;
use netsplit_lab::check::promises::DEFAULT_STEP_BUDGET;
use netsplit_lab::{Experiment, Grade};
use netsplit_testkit::results;
use netsplit_testkit::stories::{alternative, run_until, story};

#[test]
fn a_read_fails_or_is_old_by_how_it_was_asked() {
    for (id, expected) in [
        (
            "dynamodb-leader-cut-off",
            "c2 read x = A; c1 could not read x: the request timed out; c1 read x = A",
        ),
        ("dynamodb-index-late", "c1 read x = new; c2 read x = old; c2 read x = new"),
        ("dynamodb-two-regions", "c1 read x = A; c1 read x = B; c2 read x = B"),
    ] {
        let said = results::scripted_answers(&run_until(&story(id), 60));
        println!("{id}: {said}");
        assert!(said.ends_with(expected), "{id}: {said}");
    }
}

#[test]
fn what_the_last_writer_wins_is_counted_and_no_breach() {
    let x = run_until(&story("dynamodb-two-regions"), 60);
    let rows = promises::check_all(&x, DEFAULT_STEP_BUDGET);
    let row = |id: &str| rows.iter().find(|row| row.id == id).map(|row| (row.number, row.grade));
    assert_eq!(row("concurrent_kept"), Some((1, Grade::NeverPromised)));
    assert_eq!((row("durable"), row("eventual")), (Some((0, Grade::Kept)), Some((0, Grade::Kept))));
}

#[test]
fn a_log_replica_makes_the_difference() {
    let lost = |x: Experiment| {
        let operations = x.report().metrics.operations;
        operations.failed + operations.timed_out
    };
    let (with, without) = (story("dynamodb-log-replica"), alternative("dynamodb-log-replica"));
    let (with, without) = (lost(run_until(&with, 60)), lost(run_until(&without, 60)));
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
