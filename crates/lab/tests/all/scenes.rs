//! Every algorithm's map and board can be drawn from a live run, with any size of cluster and any fault.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scene::BoardKind;
use netsplit_lab::stage::{Options, Picture, describe_board};
use netsplit_lab::teach::story::{STAGE_SIZES, StageSize};
use netsplit_lab::{Experiment, default_scenario, scenario};
use netsplit_parts::record::ServerCount;
use netsplit_testkit::sample;
use serde_json::json;

const SECOND: u64 = 1_000_000_000;
/// The largest cluster that is tried, which keeps the test quick.
const MAX_NODES: u32 = 12;

/// Returns the problems in the pictures of a run, at its start and at several times during its faults.
fn picture_problems(mut experiment: Experiment) -> Vec<String> {
    let mut problems = Vec::new();
    for time in [0, SECOND / 2, 3 * SECOND / 2, 5 * SECOND / 2, 4 * SECOND] {
        while !experiment.advance(time, u64::MAX).done {}
        let (frame, hash) = (experiment.frame(), experiment.report().trace_hash);
        let mut kinds = Vec::new();
        for (_, board) in BoardKind::ALL {
            let snapshot = stage_snapshot(&experiment, &frame, Some(board), &[]);
            let kind = snapshot.scene.board.as_ref().map(|board| board.kind());
            if kinds.contains(&kind) {
                continue;
            }
            kinds.push(kind);
            if describe_board(&snapshot).is_empty() || snapshot.scene.counters.len() < 2 {
                problems.push(format!("at {time} ns: no board or too few counters"));
            }
            for StageSize { name: size, width, height } in STAGE_SIZES {
                let mut options = Options::new(width, height);
                options.is_editable = true;
                let picture = Picture::new(&snapshot, &options);
                let missing =
                    (picture.nodes.len() != snapshot.actors.len()).then(|| "nodes are missing".to_owned());
                let found = picture.problems().into_iter().chain(missing);
                problems.extend(found.map(|problem| format!("at {time} ns, {size}: {problem}")));
            }
        }
        assert_eq!(experiment.report().trace_hash, hash, "drawing changed the run");
    }
    problems
}

#[test]
fn every_algorithm_is_drawn_under_faults() {
    let mut problems = Vec::new();
    for pattern in &catalog().patterns {
        for algorithm in &pattern.algorithms {
            let default = default_scenario(&pattern.id, &algorithm.id);
            let ServerCount { min, max, default: usual } =
                netsplit_protocols::registry::find(&pattern.id, &algorithm.id)
                    .expect("it is registered")
                    .nodes;
            // The default check draws only the usual size.
            for nodes in sample([usual, min, max.min(MAX_NODES)]) {
                let mut document = scenario::record::to_value(&default);
                document["system"]["nodes"] = json!(nodes);
                // Some sizes contradict the other default settings.
                let Ok(healthy) = scenario::validate(document.clone(), catalog()) else { continue };
                let frame = Experiment::open(&healthy).expect("it is valid").frame();
                let servers: Vec<_> = frame
                    .nodes
                    .iter()
                    .filter(|node| !node.client && node.is_present())
                    .map(|node| &node.name)
                    .collect();
                document["faults"] = json!([
                    {"at": "1s", "for": "1s", "kind": "partition", "groups": [[servers[0]]]},
                    {"at": "1.2s", "for": "1s", "kind": "crash", "node": servers[servers.len() - 1]},
                    {"at": "2.4s", "for": "1s", "kind": "crash", "nodes": servers},
                ]);
                let faulty = scenario::validate(document, catalog()).unwrap_or(healthy);
                assert!(nodes != usual || faulty.faults.len() == 3, "{}", algorithm.id);
                let found = picture_problems(Experiment::open(&faulty).expect("it is valid"));
                problems.extend(
                    found
                        .iter()
                        .take(3)
                        .map(|problem| format!("{} with {nodes} nodes, {problem}", algorithm.id)),
                );
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn stories_and_systems_agree_on_the_names_of_boards() {
    let names: Vec<&str> = BoardKind::ALL.iter().map(|(_, name)| *name).collect();
    assert_eq!(names, scenario::story::BOARD_IDS);
}
