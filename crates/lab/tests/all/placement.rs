//! The stage's layout: circles beside their boards, tiles for many clients, and places that do not change.

use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::stage::{Figure, Options, Picture, Point, Snapshot};
use netsplit_lab::teach::story::{STAGE_SIZES, StageSize};
use netsplit_sim::time::MILLISECOND;
use netsplit_testkit::documents;
use serde_json::{Value, json};

const WORKBENCH: (f64, f64) = (1366.0, 430.0);
const PHONE: (f64, f64) = (390.0, 472.0);

fn snapshots<const N: usize>(document: &Value, millis: [u64; N]) -> [Snapshot; N] {
    let mut experiment = documents::open(document);
    millis.map(|millis| {
        documents::advance(&mut experiment, millis * MILLISECOND);
        stage_snapshot(&experiment, &experiment.frame(), None, &[])
    })
}

fn raft(nodes: u32) -> Snapshot {
    let [snapshot] = snapshots(&json!({"system": {"algorithm": "raft", "nodes": nodes}}), [600]);
    snapshot
}

fn draw(snapshot: &Snapshot, (width, height): (f64, f64)) -> Picture {
    Picture::new(snapshot, &Options::new(width, height))
}

fn server_centers(picture: &Picture) -> Vec<Point> {
    picture.nodes.iter().filter(|node| node.is_round).map(|node| node.body.center()).collect()
}

#[test]
fn a_round_map_stands_beside_its_board_with_its_states_outside() {
    for nodes in [3, 5, 6, 9] {
        let picture = draw(&raft(nodes), WORKBENCH);
        let board = picture.board_area.expect("a board");
        assert!(
            board.x > picture.map_area.right() && (board.height - picture.map_area.height).abs() < 0.5,
            "{nodes}"
        );

        let centers = server_centers(&picture);
        let mean = |axis: fn(&Point) -> f64| centers.iter().map(axis).sum::<f64>() / f64::from(nodes);
        let middle = Point { x: mean(|at| at.x), y: mean(|at| at.y) };
        let radii = || centers.iter().map(|center| center.distance(middle));
        assert!(radii().fold(0.0, f64::max) < radii().fold(f64::MAX, f64::min) * 1.5, "{nodes}: {centers:?}");
        // The gap between the first and the last node faces the clients.
        assert!(
            centers[0].y < middle.y && centers[centers.len() - 1].y > middle.y && centers[0].x < middle.x
        );

        let mut states = 0;
        for shape in &picture.map {
            if let Figure::Text(bounds, .., text) = &shape.figure
                && text.starts_with("follower")
            {
                let node = picture.nodes.iter().find(|node| node.cell.contains(bounds.center())).expect(text);
                assert!(bounds.center().distance(middle) > node.body.center().distance(middle), "{nodes}");
                states += 1;
            }
        }
        assert_eq!(states, nodes - 1);
    }
}

#[test]
fn nothing_overlaps_in_a_circle_of_any_size() {
    for nodes in 2..=12 {
        let document = json!({"system": {"algorithm": "anti_entropy_lww", "nodes": nodes}});
        let [mut snapshot] = snapshots(&document, [1]);
        snapshot
            .actors
            .iter_mut()
            .for_each(|actor| actor.state.text = "candidate, term 12, no quorum".to_owned());
        for StageSize { name: size, width, height } in STAGE_SIZES {
            assert_eq!(draw(&snapshot, (width, height)).problems(), [""; 0], "{nodes} nodes, {size}");
        }
    }
}

#[test]
fn more_than_eight_clients_are_tiles_in_a_box() {
    for (clients, are_tiles) in [(8, false), (9, true), (24, true)] {
        let [snapshot] =
            snapshots(&json!({"system": {"algorithm": "raft"}, "workload": {"clients": clients}}), [10]);
        for size in [WORKBENCH, PHONE] {
            let picture = draw(&snapshot, size);
            assert_eq!(picture.boxes.iter().any(|it| it.nodes.len() == clients), are_tiles);
            assert_eq!(picture.nodes.len(), snapshot.actors.len());
            assert_eq!(picture.problems(), [""; 0]);
        }
    }
}

#[test]
fn nodes_keep_their_places_when_another_joins() {
    for algorithm in ["raft", "cache_servers", "consistent_hashing", "cassandra", "dynamo"] {
        let document = json!({
            "system": {"algorithm": algorithm, "nodes": 4}, "workload": {"clients": 2},
            "actions": [{"at": "20ms", "kind": "add_node", "node": "n5"}],
        });
        let [before, after] = snapshots(&document, [10, 30]).map(|snapshot| {
            let mut options = Options::new(WORKBENCH.0, WORKBENCH.1);
            options.hides_board = true;
            Picture::new(&snapshot, &options)
        });
        assert_eq!(before.nodes.len() + 1, after.nodes.len(), "{algorithm}");
        for node in &before.nodes {
            assert_eq!(after.node(node.id).map(|it| it.body), Some(node.body), "{algorithm}");
        }
    }
}

#[test]
fn a_small_stage_shows_the_part_that_holds_the_subject() {
    let snapshot = raft(5);
    let parts = |height: f64, subjects: &[&str]| {
        let mut options = Options::new(PHONE.0, height);
        options.follows_subjects = true;
        options.spotlight.subjects = subjects.iter().map(|it| (*it).to_owned()).collect();
        let picture = Picture::new(&snapshot, &options);
        (!picture.map.is_empty(), !picture.board.is_empty())
    };
    assert_eq!(parts(PHONE.1, &["n1"]), (true, true));
    assert_eq!(parts(200.0, &[]), (true, false));
    assert_eq!(parts(200.0, &["n1"]), (true, false));
    assert_eq!(parts(200.0, &["board"]), (false, true));
}
