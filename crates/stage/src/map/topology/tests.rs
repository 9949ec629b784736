use netsplit_sim::scene::{
    Annotation, Board, Chip, ClientServer, Header, Row, Table, Tone, Topology, TopologyShape,
};

use crate::{Actor, Figure, Options, Partition, Picture, Snapshot, Status, describe_board};

const SIZES: [(f64, f64); 4] = [(1366.0, 620.0), (850.0, 400.0), (640.0, 270.0), (360.0, 400.0)];

fn shapes(count: u32) -> [TopologyShape; 6] {
    use TopologyShape::{Circle, Grid, Line, Tree};
    [Circle, Grid((count - 1).isqrt() + 1), Line, Tree(2), Tree(3), Tree(4)]
}

/// Returns idle servers, followed by an unused service and two clients per server.
fn quiet(shape: TopologyShape, count: u32) -> Snapshot {
    let mut snapshot = Snapshot::default();
    let names = (0..count).map(|index| format!("n{index}")).chain(["lin-kv".to_owned()]);
    let names = names.chain((0..count * 2).map(|index| format!("c{index}")));
    snapshot.actors.extend((0..).zip(names).map(|(id, name)| Actor::new(id, name)));
    let mut topology = Topology::default();
    (topology.title, topology.subtitle) = ("Your nodes".to_owned(), "100 ms per hop".to_owned());
    topology.shape = shape;
    topology.servers = (0..count).collect();
    topology.clients = (0..count * 2)
        .map(|index| ClientServer { client: count + 1 + index, server: index % count })
        .collect();
    topology.legend = vec![Chip::new("Has value 612").hue(5), Chip::new("Lacks it")];
    snapshot.scene.topology = Some(topology);
    snapshot
}

/// Returns the same cluster with faults, long texts, and the service and the first client in use.
fn busy(shape: TopologyShape, count: u32) -> Snapshot {
    let mut snapshot = quiet(shape, count);
    for actor in &mut snapshot.actors[..count as usize + 2] {
        actor.state = "a long state that the user chose, term 3".to_owned().into();
    }
    snapshot.actors[0].hue = 5;
    snapshot.actors[count as usize / 2].status = Status::Crashed;
    let sides: (Vec<u32>, Vec<u32>) = (0..count).partition(|node| node % 3 == 0);
    snapshot.partitions.push(Partition { fault: 0, sides: vec![sides.0, sides.1] });
    let topology = snapshot.scene.topology.as_mut().unwrap();
    topology.services.push(count);
    let annotation = Annotation::new(vec![count - 1], "A value is lost".to_owned());
    topology.annotation = Some(annotation.detail("W".repeat(150)).tone(Tone::Bad));
    snapshot
}

fn draw(snapshot: &Snapshot, (width, height): (f64, f64)) -> Picture {
    Picture::new(snapshot, &Options::new(width, height))
}

fn has_text(picture: &Picture, wanted: &str) -> bool {
    picture.shapes().any(|shape| matches!(&shape.figure, Figure::Text(.., text) if text == wanted))
}

#[test]
fn servers_keep_their_places_and_nothing_overlaps() {
    for count in [1, 2, 3, 4, 5, 7, 8, 13, 22, 25, 64] {
        for (shape, size) in shapes(count).into_iter().flat_map(|shape| SIZES.map(|size| (shape, size))) {
            let case = format!("{count} servers, {shape:?}, {size:?}");
            let (before, after) = (draw(&quiet(shape, count), size), draw(&busy(shape, count), size));
            assert_eq!(after.problems(), [""; 0], "{case}");
            assert_eq!(before.nodes, after.nodes[..count as usize], "{case}");
            assert!(has_text(&after, "A value is lost") && has_text(&after, "Has value 612"), "{case}");
            assert!(count > 25 || (0..count).all(|index| has_text(&after, &format!("n{index}"))), "{case}");
        }
    }
}

#[test]
fn a_client_appears_while_it_has_a_request_or_is_selected() {
    let snapshot = busy(TopologyShape::Tree(4), 25);
    let mut options = Options::new(850.0, 400.0);
    options.spotlight.subjects.push("c3".to_owned());
    let picture = Picture::new(&snapshot, &options);
    let cards = picture.nodes[25..].iter().map(|node| snapshot.actors[node.id as usize].name.as_str());
    assert_eq!(cards.collect::<Vec<_>>(), ["lin-kv", "c0", "c3"]);
    assert!(picture.has_line(26, 0));
}

#[test]
fn the_board_gives_way_to_the_map_on_a_small_screen() {
    let mut snapshot = quiet(TopologyShape::Circle, 5);
    let mut table = Table::new("Requests".to_owned(), Vec::new());
    table.rows.extend((0..5).map(|node| Row::new(Header::node(node), Vec::new())));
    snapshot.scene.board = Some(Board::Versions(table));
    assert!(draw(&snapshot, (850.0, 400.0)).board_area.is_some());
    assert!(draw(&snapshot, (360.0, 280.0)).board_area.is_none());
}

#[test]
fn a_stage_without_room_still_places_every_server() {
    for shape in shapes(25) {
        for size in [(0.0, 0.0), (30.0, 400.0), (400.0, 30.0)] {
            let picture = draw(&busy(shape, 25), size);
            assert!((0..25).all(|id| picture.node(id).is_some_and(|node| node.body.right().is_finite())));
        }
    }
}

#[test]
fn the_description_names_the_servers_of_each_color() {
    let lines = describe_board(&busy(TopologyShape::Line, 3));
    assert_eq!([&lines[0], &lines[3]], ["Your nodes (100 ms per hop).", "A value is lost (n2)."]);
    for (line, parts) in [(1, ["Has value 612", "n0"]), (2, ["Lacks it", "n1"]), (2, ["Lacks it", "n2"])] {
        assert!(parts.iter().all(|part| lines[line].contains(part)), "{lines:?}");
    }
}
