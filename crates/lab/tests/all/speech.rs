//! Boards and partitions as a screen reader gets them.

use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::present::titles::fault_descriptions;
use netsplit_lab::stage::{Snapshot, describe_board};
use netsplit_sim::scene::{Board, Chip, Fill, Header, Span, Track, Tracks};
use netsplit_sim::text;
use netsplit_testkit::{documents, stories};
use serde_json::json;

/// Describes a log with one row, in English.
fn describe_log(mut log: Tracks, spans: Vec<Span>) -> String {
    let run = documents::open(&json!({"duration": "1s", "system": {"algorithm": "single_leader"}}));
    let mut snapshot = Snapshot::default();
    snapshot.translate = stage_snapshot(&run, &run.frame(), None, &[]).translate;
    log.rows.push(spans.into_iter().fold(Track::new(Header::new("n1")), Track::with));
    snapshot.scene.board = Some(Board::Logs(log));
    snapshot.scene.legend.push(Chip::new(text!("scene-sl-legend-write")).hue(1));
    describe_board(&snapshot).remove(1)
}

#[test]
fn a_log_with_no_entry_one_entry_or_many_is_a_sentence() {
    let describe = |spans| describe_log(Tracks::new("Log".to_owned(), 0, 40), spans);
    assert_eq!(describe(vec![]), "There is nothing to report for n1.");
    let behind = vec![Span::cells(0, 1), Span::cells(1, 9).fill(Fill::Missing)];
    assert_eq!(describe(behind), "n1 has entry 1. It lacks entries 2 to 9.");
}

#[test]
fn a_system_words_its_own_units_and_leaves_out_colors() {
    let writes = Tracks::new(text!("scene-sl-logs"), 0, 40);
    let spans = vec![Span::cells(20, 36).label("epoch 1").hue(1)];
    assert_eq!(describe_log(writes, spans), "n1 has writes 21 to 36 (epoch 1).");
    let offsets = Tracks::new("Log".to_owned(), 0, 40).axis(text!("scene-kafka-offset"));
    assert_eq!(describe_log(offsets, vec![Span::cells(0, 24)]), "n1 has offsets 0 to 23.");
}

#[test]
fn boards_use_the_terms_of_their_systems() {
    for (story, seconds, phrase) in [
        ("minority-leader", 9, "Server n4 (term 2) acts as the leader. It has entries"),
        ("slow-backend", 19, "requests (failed or abandoned)"),
        ("rabbitmq-redelivery", 7, "Consumers have acknowledged"),
        ("kubernetes-bad-image", 35, "a7 and a8 (all 8: Ready)"),
        ("flink-backpressure", 5, "Source 1 has read"),
    ] {
        let run = stories::run_until(&stories::story(story), seconds);
        let board = describe_board(&stage_snapshot(&run, &run.frame(), None, &[])).join("\n");
        assert!(board.contains(phrase), "{story}: {board}");
    }
}

#[test]
fn a_partition_is_described_in_words_and_keeps_its_short_label() {
    let faults = [json!([["n1", "n2"], ["n3"]]), json!([["n1", "n2"]]), json!([["n1"], ["n2"], ["n3"]])]
        .map(|groups| json!({"at": "1s", "kind": "partition", "groups": groups}));
    let run = documents::open(&json!({"duration": "2s", "system": {"algorithm": "raft"}, "faults": faults}));
    assert_eq!(
        fault_descriptions(&run),
        [
            "Partition (n3 is cut off from n1 and n2)",
            "Partition (n1 and n2 are cut off from the other nodes)",
            "Partition (These groups are cut off from each other: one with n1, one with n2, one with n3)",
        ]
    );
    assert_eq!(run.faults()[0].label, "Partition n1 n2 | n3");
}
