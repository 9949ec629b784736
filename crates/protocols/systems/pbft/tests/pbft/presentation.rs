//! Pictures, explanations and warnings.

use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scene::Board;
use netsplit_lab::stage::{Link, Options, Picture, legend};
use netsplit_lab::teach::counterexample;
use netsplit_lab::teach::explanation::{self, Question};
use netsplit_lab::teach::lesson::{self, SavedRun};
use netsplit_sim::time::MILLISECOND;
use netsplit_testkit::documents;
use netsplit_testkit::stories::{run_to_end, story};
use serde_json::json;

#[test]
fn the_replicas_that_voted_twice_are_between_the_two_quorums() {
    let run = run_to_end(&story("pbft-two-liars"));
    let snapshot = stage_snapshot(&run, &run.frame(), Some("views"), &[]);
    let Some(Board::Views(table)) = &snapshot.scene.board else { panic!("no votes") };
    let columns: Vec<_> =
        table.columns.iter().map(|it| (it.header.node.unwrap() + 1, it.header.id.as_str())).collect();
    assert_eq!(columns, [(3, ""), (1, "overlap"), (2, "overlap"), (4, "")]);
    let rows = table.rows.iter().map(|row| {
        let cells: String =
            row.cells.iter().map(|cell| cell.first().map_or(".", |chip| &chip.label)).collect();
        format!("{cells} {}", snapshot.text(&row.note.text))
    });
    assert_eq!(Vec::from_iter(rows), ["xxx. Quorum, 3 of 4", ".yyy Quorum, 3 of 4", "x..y Conflict"]);
}

#[test]
fn a_lesson_keeps_its_board_in_a_saved_run() {
    let (document, lesson) = lesson::built_in("lesson-byzantine").unwrap();
    let opening = lesson::opening_scenario(&document, &lesson, 5).unwrap();
    let restored = SavedRun::new(&opening, &opening).restore(&opening).unwrap();
    assert_eq!(restored.board.as_deref(), Some("views"));
}

#[test]
fn a_majority_of_seven_replicas_is_not_a_quorum() {
    let run = documents::run(&json!({
        "duration": "3s",
        "system": {"algorithm": "pbft", "nodes": 7},
        "workload": {"clients": 1, "think": "200ms"},
        "faults": [{"at": "100ms", "kind": "partition", "groups": [["n1", "n2", "n3"]]}],
    }));
    let snapshot = stage_snapshot(&run, &run.frame(), Some("logs"), &[]);
    let map = format!("{:?}", Picture::new(&snapshot, &Options::new(1200.0, 800.0)).map);
    assert!(map.contains("No quorum, 4 of 7"));
    assert!(legend(&snapshot).iter().any(|item| item.label == "Primary"));
    let steps = format!("{:?}", explanation::explain(run.document(), &Question::Worst).unwrap().steps);
    assert!(steps.contains("n1 (the primary)") && steps.contains("a quorum is 5"), "{steps}");
}

#[test]
fn an_explanation_names_every_reply_that_the_client_accepted() {
    let mut scenario = story("pbft-two-liars");
    scenario.operations = story("pbft-three-replicas").operations;
    let steps = counterexample::explain(&scenario, "linearizable").unwrap().steps;
    let steps = format!("{steps:?}");
    assert!(
        steps.contains("n1 and n2 acknowledge the write") && steps.contains("n1' and n2' return y"),
        "{steps}"
    );
}

#[test]
fn a_stale_read_is_not_blamed_on_a_concurrent_write_alone() {
    let steps = explanation::explain(&story("pbft-three-replicas"), &Question::Worst).unwrap().steps;
    assert!(steps.last().unwrap().text.contains("No order of the operations fits"), "{steps:?}");
}

#[test]
fn a_fault_that_misses_a_later_twin_gets_a_warning() {
    let run = documents::open(&json!({"system": "pbft", "faults": [
        {"at": "1s", "kind": "crash", "node": "n1'"},
        {"at": "1s", "for": "1s", "kind": "cut", "link": "n1'<>n2"},
        {"at": "1s", "kind": "cut", "link": "n1'<>n3"},
        {"at": "2s", "kind": "crash", "node": "n1'"},
        {"at": "2s", "kind": "byzantine", "node": "n1"},
        {"at": "2s", "kind": "crash", "node": "n1'"},
    ]}));
    let warnings = run.diagnostics().document_warnings();
    let paths: Vec<_> = warnings.iter().filter_map(|warning| warning.split(' ').next()).collect();
    assert_eq!(paths, ["faults[0]", "faults[1]", "faults[3]"]);
}

#[test]
fn no_lines_cross_the_partition_between_twins() {
    let mut run = documents::open_scenario(&story("pbft-two-liars"));
    run.seek(160 * MILLISECOND);
    let snapshot = stage_snapshot(&run, &run.frame(), Some("views"), &[]);
    let crosses = |link: &Link| snapshot.partitions[0].separates(link.ends.from, link.ends.to);
    assert!(!snapshot.links.is_empty() && !snapshot.links.iter().any(crosses));
}
