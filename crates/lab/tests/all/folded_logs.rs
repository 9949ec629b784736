//! A replicated log folds the entries on which all servers agree, and shows the term of the others.

use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::stage::{Figure, Options, Picture, Snapshot, describe_board};
use netsplit_lab::teach::story::stills;
use netsplit_sim::time::SECOND;
use netsplit_testkit::{documents, stories};
use serde_json::{Value, json};

fn snapshot_after(algorithm: &str, faults: &Value) -> Snapshot {
    let system = json!({"algorithm": algorithm, "nodes": 3});
    let workload = json!({"clients": 2, "think": "50ms", "read_share": 0});
    let mut run =
        documents::open(&json!({"duration": "5s", "system": system, "workload": workload, "faults": faults}));
    documents::advance(&mut run, 4 * SECOND);
    stage_snapshot(&run, &run.frame(), None, &[])
}

/// Returns the texts on a board, separated by spaces.
fn board_text(picture: &Picture) -> String {
    let texts = picture.board.iter().filter_map(|shape| match &shape.figure {
        Figure::Text(.., text) => Some(text.as_str()),
        _ => None,
    });
    Vec::from_iter(texts).join(" ")
}

fn board_of_size(snapshot: &Snapshot, width: f64, height: f64) -> String {
    let mut options = Options::new(width, height);
    options.hides_map = true;
    let picture = Picture::new(snapshot, &options);
    assert_eq!(picture.problems(), [""; 0]);
    board_text(&picture)
}

#[test]
fn a_healthy_log_is_one_block_followed_by_cells_with_their_terms() {
    for (algorithm, term) in
        [("raft", "term"), ("multi_paxos", "ballot"), ("zookeeper", "epoch"), ("mongodb", "term")]
    {
        let snapshot = snapshot_after(algorithm, &json!([]));
        for width in [378.0, 560.0] {
            let text = board_of_size(&snapshot, width, 430.0);
            assert_eq!(text.matches("same on every server").count(), 1, "{algorithm}: {text}");
            assert!(
                text.matches(term).count() > 3 && text.contains(" = ") && text.contains("Copies"),
                "{text}"
            );
        }
    }
    assert!(board_of_size(&snapshot_after("etcd", &json!([])), 560.0, 430.0).contains("revisions the same"));
}

#[test]
fn entries_that_a_crashed_server_lacks_stay_out_of_the_block() {
    let snapshot = snapshot_after("raft", &json!([{"at": "2s", "kind": "crash", "node": "n3"}]));
    let text = board_of_size(&snapshot, 560.0, 430.0);
    assert!(text.contains("same on every server") && text.contains("entries missing"), "{text}");
    let description = describe_board(&snapshot).join(" ");
    assert!(description.contains("(term ") && description.contains("most recently stored"), "{description}");
}

#[test]
fn figure_8_shows_the_term_of_the_entry_on_a_majority() {
    let stills = stills(&stories::story("figure-8")).expect("a valid story");
    for (width, height) in [(1366.0, 479.0), (378.0, 520.0)] {
        let text = board_text(&stills[2].picture(width, height));
        assert_eq!(text.matches("x = 3 term 1").count(), 3, "{text}");
        assert!(text.contains("term 2"), "{text}");
    }
}

#[test]
fn the_block_hides_neither_conflicting_nor_dropped_entries() {
    let stills = stills(&stories::story("acknowledged-then-gone")).expect("a valid story");
    // Two leaders have acknowledged different writes from position 37 on, and the old one later drops its own.
    for still in &stills[2..] {
        let text = board_of_size(&still.snapshot, 560.0, 430.0);
        assert_eq!(text.matches("same on every server").count(), 1, "{text}");
        assert!(text.contains("36 writes all from epoch 1"), "{text}");
    }
}

#[test]
fn an_entry_that_replaces_another_is_shown_and_counted() {
    let document =
        serde_json::from_str(netsplit_lab::gallery::document("figure-8").expect("a story")).expect("JSON");
    let mut run = documents::open(&document);
    run.seek(3355 * SECOND / 1000);
    let text =
        board_of_size(&stage_snapshot(&run, &run.frame(), None, &["write-x".to_owned()]), 560.0, 430.0);
    assert!(text.contains("3 vs. 2") && text.matches("term 2").count() == 3, "{text}");
}
