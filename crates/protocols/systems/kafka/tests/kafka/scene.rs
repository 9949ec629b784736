//! Tests of what the map and the counters say.

use netsplit_lab::Experiment;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_sim::scene::{Board, Fill, Track};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::documents;
use serde_json::json;

use super::fault_cases::story_document;

fn open_story() -> Experiment {
    documents::open(&story_document("kafka-three-copies"))
}

#[test]
fn a_consumer_says_what_it_is_waiting_for() {
    let mut run = open_story();
    for (seconds, state) in [(4, "caught up"), (32, "waiting for a leader"), (47, "caught up")] {
        run.seek(seconds * SECOND);
        let snapshot = stage_snapshot(&run, &run.frame(), None, &[]);
        let consumer = snapshot.actors.iter().find(|actor| actor.name == "k1").expect("a consumer");
        assert_eq!(snapshot.text(&consumer.state.text), state, "{seconds} s");
    }
}

#[test]
fn the_count_of_lost_records_never_falls() {
    let mut run = open_story();
    let mut counts = Vec::new();
    for millis in (30_100..42_000).step_by(100) {
        run.seek(millis * MILLISECOND);
        let snapshot = stage_snapshot(&run, &run.frame(), None, &[]);
        counts.push(snapshot.text(&snapshot.scene.counters[2].value));
    }
    counts.dedup();
    assert_eq!(counts, ["2,554", "3,058"]);
}

#[test]
fn a_later_crash_neither_moves_the_lost_records_nor_flushes_the_page_cache() {
    let mut document = story_document("kafka-nobody-follows");
    document["duration"] = json!("50s");
    document["faults"]
        .as_array_mut()
        .expect("a list")
        .push(json!({"at": "29.1s", "kind": "crash", "node": "b2"}));
    let mut run = documents::open(&document);
    let rows = [29_000, 29_200, 49_000].map(|millis| {
        run.seek(millis * MILLISECOND);
        let Some(Board::Logs(board)) = stage_snapshot(&run, &run.frame(), None, &[]).scene.board else {
            panic!("no logs")
        };
        board.rows
    });
    let first_lost = |rows: &Vec<Track>| rows[3].spans[0].from;
    assert!((400..600).contains(&first_lost(&rows[0])));
    assert_eq!(rows.each_ref().map(first_lost), [first_lost(&rows[0]); 3]);
    assert!(rows[1][1].spans.iter().all(|span| span.fill != Fill::Solid));
}
