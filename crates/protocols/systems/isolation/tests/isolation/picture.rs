//! The transcript, the labels of the data, and the space-time diagram.

use std::collections::BTreeSet;

use netsplit_lab::Experiment;
use netsplit_lab::present::spacetime::space_time;
use netsplit_lab::present::stage::stage_snapshot_with_selection;
use netsplit_lab::stage::{Options, Picture, svg};
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents::{run, run_until};
use netsplit_testkit::stories::{seek_to, story};
use serde_json::json;

use super::support::{assert_shows, counter_values, script};

fn picture(run: &Experiment, width: f64, selected: Option<&str>) -> Picture {
    Picture::new(
        &stage_snapshot_with_selection(run, &run.frame(), None, &[], selected),
        &Options::new(width, 420.0),
    )
}

fn step_numbers(picture: &Picture) -> Vec<usize> {
    picture.anchors.iter().filter_map(|(id, _)| id.strip_prefix("step-")?.parse().ok()).collect()
}

#[test]
fn paging_reaches_every_statement_and_ends_when_another_one_runs() {
    let document = script(&json!({}), &["A SELECT * FROM t"; 55].join(";"), &json!([]));
    let earlier_run = run_until(&document, 101 * SECOND / 2);
    for width in [320.0, 1300.0] {
        let mut page = picture(&earlier_run, width, None);
        let first_choice = page.targets[0].id.clone();
        for (direction, last) in [("earlier", 50), ("later", 55)] {
            let mut seen = BTreeSet::from_iter(step_numbers(&page));
            while let Some(button) = page.targets.iter().find(|it| it.id.starts_with(direction)) {
                page = picture(&earlier_run, width, Some(&button.id));
                assert_eq!(page.problems(), [""; 0]);
                assert!(step_numbers(&page).iter().any(|number| !seen.contains(number)));
                seen.extend(step_numbers(&page));
            }
            assert!((1..=last).all(|number| seen.contains(&number)), "{seen:?}");
        }
        assert!(step_numbers(&picture(&run(&document), width, Some(&first_choice))).contains(&55));
    }
}

#[test]
fn a_statement_is_monospaced_and_stays_in_its_column() {
    let run = run(&script(&json!({}), "A UPDATE t SET value = 70", &json!([])));
    for width in [390.0, 700.0, 880.0, 1000.0] {
        let picture = picture(&run, width, None);
        let right = |id| picture.anchors.iter().find(|it| it.0 == id).expect("an anchor").1.right();
        assert!(right("step-1") <= right("s1"), "{width}");
        assert!(svg::group(&picture.board, &|_| String::new()).contains("monospace\">UPDATE"));
    }
}

#[test]
fn a_crash_is_not_mistaken_for_a_statement() {
    let statements =
        "A BEGIN; A DELETE FROM t; B DELETE FROM t; A SELECT * FROM t; A COMMIT; A SELECT * FROM t";
    let crash = json!([{"at": "4.5s", "for": "1s", "kind": "crash", "node": "s1"}]);
    assert_shows(
        &run(&script(&json!({}), statements, &crash)),
        &[
            ("3.", "resumed after A’s rollback"),
            ("4.", "rolled back"),
            ("5.", "“COMMIT” (not run"),
            ("6.", "no rows"),
        ],
    );
}

#[test]
fn a_deadlock_resumes_only_the_survivor() {
    let statements = "A BEGIN; B BEGIN; A DELETE FROM t WHERE id = 1; B DELETE FROM t WHERE id = 2; A DELETE FROM t; B DELETE FROM t";
    assert_shows(
        &run(&script(&json!({"deadlock_timeout": "3s"}), statements, &json!([]))),
        &[("5.", "deadlock, ended after line 6"), ("6.", "resumed after line 5")],
    );
}

#[test]
fn an_uncommitted_version_is_not_private_at_read_uncommitted() {
    for (level, tag) in [("read_uncommitted", ", A sees this"), ("read_committed", ", Only A sees this")] {
        let params = json!({"product": "mysql", "level": level});
        assert_shows(
            &run(&script(&params, "A BEGIN; A UPDATE t SET value = 1", &json!([]))),
            &[("Row 1", tag)],
        );
    }
}

#[test]
fn the_doctors_are_labeled_and_counted() {
    let run = seek_to(&story("isolation-write-skew"), 13 * SECOND / 2);
    assert_shows(
        &run,
        &[("Rule", "on call"), ("name = 'Alice'", "on_call = true"), ("name = 'Alice'", "on_call = false")],
    );
    assert_eq!(counter_values(&run), ["1", "1", "0"]);
}

#[test]
fn a_meaning_labels_the_example_table() {
    let run =
        run(&script(&json!({"meaning": "on_call"}), "A BEGIN; A UPDATE t SET value = id - 1", &json!([])));
    assert_shows(
        &run,
        &[("Doctors in table t", ""), ("Row 1", "value = 0 (off call"), ("Row 2", "value = 1 (on call")],
    );
    assert_eq!(counter_values(&run), ["1", "0", "0"]);
    assert!(picture(&run, 1000.0, None).anchors.iter().any(|(id, _)| id == "row-1"));
}

#[test]
fn simultaneous_statements_keep_their_order_and_their_lanes() {
    let pause = json!([{"at": "500ms", "for": "500ms", "kind": "pause", "node": "db1"}]);
    let mut document = script(&json!({}), "B BEGIN; A BEGIN", &pause);
    document["actions"][1]["at"] = json!("1s");
    let run = run(&document);
    assert_shows(&run, &[("1.", "Session B"), ("2.", "Session A")]);
    let diagram = space_time(&run, 0, 2 * SECOND, 100);
    assert_eq!(diagram.arrows.len(), 4);
    for arrow in &diagram.arrows {
        assert!(
            diagram.events.iter().any(|dot| (dot.event, dot.node) == (arrow.cause, arrow.from)),
            "{arrow:?}"
        );
    }
}
