//! Tests of the rule on small scenes.

use netsplit_sim::scene::{Fill, Group, Header, Phase, Queue, Span, Track, Tracks, Tray};

use super::*;
use crate::shape::Figure;
use crate::snapshot::{Partition, Status};

/// Returns servers n1, n2 and so on, each with a log of 100 entries whose id is `log-1`, `log-2` and so on.
fn cluster(count: u32) -> Snapshot {
    let mut snapshot = Snapshot::default();
    let mut logs = Tracks::new(String::new(), 0, 100);
    for id in 0..count {
        snapshot.actors.push(Actor { hue: 2, ..Actor::new(id, format!("n{}", id + 1)) });
        let entries = Span::cells(0, 100).hue(2).fill(Fill::Tinted).id(format!("log-{}", id + 1));
        logs.rows.push(Track::new(Header::node(id)).with(entries));
    }
    snapshot.scene.columns.push(Group::default().nodes(0..count).circle());
    snapshot.scene.board = Some(Board::Logs(logs));
    snapshot
}

fn draw(snapshot: &Snapshot, subjects: &[&str]) -> Vec<Shape> {
    let subjects = subjects.iter().map(|subject| (*subject).to_owned()).collect();
    thumbnail(snapshot, &Spotlight { subjects, callout: "Look here".to_owned() }, &[])
}

fn texts(shapes: &[Shape]) -> Vec<&str> {
    let texts = shapes.iter().filter_map(|shape| match &shape.figure {
        Figure::Text(.., text) => Some(text.as_str()),
        _ => None,
    });
    texts.collect()
}

/// Returns the rectangles and circles that are solid in the color of the nodes and their entries.
fn solid_areas(shapes: &[Shape]) -> Vec<Rect> {
    let solid = shapes.iter().filter(|shape| shape.fill == Some(Color::of_hue(2, false).into()));
    let areas = solid.flat_map(|shape| match &shape.figure {
        Figure::Rects { rects: areas, .. } => areas.clone(),
        _ => Vec::new(),
    });
    areas.collect()
}

#[test]
fn a_log_keeps_the_rows_of_its_subjects_as_a_few_large_solid_cells() {
    let shapes = draw(&cluster(5), &["log-1", "log-4"]);
    assert_eq!(texts(&shapes), ["n1", "n4"]);
    let cells = solid_areas(&shapes);
    let mut rows: Vec<f64> = cells.iter().map(|cell| cell.y).collect();
    rows.dedup();
    assert_eq!(rows.len(), 2);
    assert!(
        cells.len() <= 28 && cells.iter().all(|cell| cell.width >= 24.0 && BOUNDS.encloses(*cell)),
        "{cells:?}"
    );
}

#[test]
fn a_map_keeps_its_subject_and_every_fault() {
    let mut snapshot = cluster(20);
    snapshot.actors[10].status = Status::Crashed;
    snapshot.partitions.push(Partition { fault: 0, sides: vec![(0..19).collect(), vec![19]] });
    let shapes = draw(&snapshot, &["n1"]);
    let names = texts(&shapes);
    assert!(names.len() < 10 && ["n1", "n11", "n20"].iter().all(|name| names.contains(name)), "{names:?}");
    let faults = || shapes.iter().filter(|shape| shape.stroke.is_some_and(|it| it.paint.color == Color::BAD));
    assert!(faults().any(|shape| shape.stroke.is_some_and(|it| it.dash.is_some())), "the crashed node");
    assert!(
        faults().any(|shape| matches!(&shape.figure, Figure::Paths(paths) if paths[0].len() > 8)),
        "the partition"
    );
}

#[test]
fn a_long_queue_wraps_into_large_squares() {
    let mut snapshot = cluster(2);
    let trays = (0..2)
        .map(|node| Tray::new(Header::node(node).id(format!("queue-{node}"))).with(5000, 2, Fill::Solid));
    let phase = Phase::new(Header::new(""), trays.collect());
    snapshot.scene.board = Some(Board::Queue(Queue::new(String::new(), "", vec![phase])));
    let squares = solid_areas(&draw(&snapshot, &["queue-1"]));
    assert!((20..=60).contains(&squares.len()) && squares.iter().all(|it| it.height >= 24.0), "{squares:?}");
}

#[test]
fn an_empty_scene_has_no_shapes() {
    assert_eq!(draw(&Snapshot::default(), &["n1"]), []);
}
