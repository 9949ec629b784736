use netsplit_sim::scene::{
    Board, Chip, Fill, Group, Header, Inventory, InventoryRow, Machine, NodeLabel, Process,
};

use crate::{Actor, Figure, Options, Picture, Snapshot, describe_board};

const SIZES: [(f64, f64); 4] = [(1366.0, 479.0), (960.0, 350.0), (720.0, 396.0), (390.0, 472.0)];

/// Returns a cluster with three control nodes, two cards in front of the machines, one behind and one aside.
fn cluster(machines: u32, processes: u32) -> Snapshot {
    let mut snapshot = Snapshot::default();
    let (scene, hosts) = (&mut snapshot.scene, 7..7 + machines);
    snapshot.actors.extend((0..hosts.end).map(|id| Actor::new(id, format!("node{id}"))));
    scene.control = vec![0, 1, 2];
    scene.labels.push(NodeLabel::new(2, String::new()).countdown(60));
    let column = |nodes| Group::default().nodes(nodes);
    scene.columns =
        vec![column(3..4), column(4..5), column(hosts.clone()), column(5..6).column(), column(6..7)];
    let mut rows = Vec::new();
    for node in hosts {
        let chip = |index| Chip::new(format!("p{index}")).id(format!("{node}-{index}")).fill(Fill::Tinted);
        let tiles = (0..processes).map(|index| Process::new(chip(index), "Ready".to_owned()));
        scene.machines.push(Machine::new(node, tiles.collect()));
        let items = (0..machines * processes).map(|index| Some(chip(index).id("")));
        rows.push(InventoryRow::new(Header::node(node), items.collect()).totals([500]));
    }
    let list = Inventory::new("list", "Items".to_owned(), rows).totals(["Total".to_owned()]);
    scene.board = Some(Board::Inventory(vec![list.clone(), list]));
    snapshot
}

#[test]
fn every_process_is_drawn_inside_its_machine_at_every_size() {
    for (machines, processes) in [(1, 0), (1, 4), (3, 3), (3, 40), (12, 2), (50, 10)] {
        let snapshot = cluster(machines, processes);
        for (width, height) in SIZES {
            let picture = Picture::new(&snapshot, &Options::new(width, height));
            assert_eq!(picture.problems(), [""; 0], "{machines} machines at {width}");
            assert_eq!(picture.nodes.len(), snapshot.actors.len());
            for machine in &snapshot.scene.machines {
                let body = picture.node(machine.node).expect("a place").body;
                let is_tile =
                    |id: &str| id.split_once('-').is_some_and(|id| id.0.parse() == Ok(machine.node));
                let tiles = picture.anchors.iter().filter(|(id, _)| is_tile(id));
                let visible =
                    tiles.filter(|(_, tile)| body.encloses(*tile) && tile.width.min(tile.height) >= 2.0);
                assert_eq!(visible.count(), processes as usize, "{machines} machines at {width}");
            }
        }
    }
}

#[test]
fn a_small_cluster_shows_every_state_even_on_a_phone() {
    for (width, height) in SIZES {
        let picture = Picture::new(&cluster(3, 3), &Options::new(width, height));
        let states = picture
            .shapes()
            .filter(|shape| matches!(&shape.figure, Figure::Text(.., text) if text == "Ready"));
        assert_eq!(states.count(), 9, "at {width}");
    }
}

#[test]
fn the_cards_keep_their_titles_in_a_phones_workbench() {
    let picture = Picture::new(&cluster(3, 2), &Options::new(390.0, 240.0));
    for name in ["node3", "node4", "node5", "node6"] {
        assert!(
            picture.shapes().any(|shape| matches!(&shape.figure, Figure::Text(.., text) if text == name)),
            "{name}"
        );
    }
}

#[test]
fn totals_and_processes_are_described() {
    let lines = describe_board(&cluster(1, 2));
    for (line, parts) in
        [(1, ["node7", "Total", "500"]), (lines.len() - 1, ["node7", "p0 (Ready)", "p1 (Ready)"])]
    {
        assert!(parts.iter().all(|part| lines[line].contains(part)), "{lines:?}");
    }
}
