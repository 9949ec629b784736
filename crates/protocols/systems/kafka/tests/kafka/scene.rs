//! Tests of what the map and the counters say.

use netsplit_lab::Experiment;
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::documents;

fn open_story() -> Experiment {
    documents::open(&documents::load("kafka", "kafka-three-copies"))
}

#[test]
fn a_consumer_says_what_it_is_waiting_for() {
    let mut run = open_story();
    for (seconds, state) in [(4, "keeping up"), (32, "waiting for a leader"), (47, "keeping up")] {
        run.seek(seconds * SECOND);
        let snapshot = run.stage_snapshot(&run.frame(), None, &[]);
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
        let snapshot = run.stage_snapshot(&run.frame(), None, &[]);
        counts.push(snapshot.text(&snapshot.scene.counters[2].value));
    }
    counts.dedup();
    assert_eq!(counts, ["2,554", "3,058"]);
}
