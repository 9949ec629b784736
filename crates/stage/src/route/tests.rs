use netsplit_sim::scene::{Arrangement, Flow, Group, Note, Tone};

use crate::geometry::point;
use crate::picture::{Options, Picture, Segment};
use crate::snapshot::{Actor, Snapshot};

/// Three servers in a row, and three clients that talk to the last one.
fn row(state: &str) -> Snapshot {
    let actor = |id: u32| Actor {
        is_client: id > 2,
        is_card: id > 2,
        state: Note::new(state, Tone::Normal),
        ..Actor::new(id, format!("n{id}"))
    };
    let mut snapshot = Snapshot { actors: (0..6).map(actor).collect(), ..Snapshot::default() };
    let mut servers = Group::boxed("servers", "Servers").nodes(vec![0, 1, 2]);
    servers.arrangement = Arrangement::Row;
    let mut clients = Group::default().nodes(vec![3, 4, 5]);
    clients.arrangement = Arrangement::Column;
    snapshot.scene.columns = vec![clients, servers];
    snapshot.scene.flows = (3..6).map(|client| Flow::new(client, 2)).collect();
    snapshot
}

fn picture(snapshot: &Snapshot) -> Picture {
    Picture::new(snapshot, &Options::new(900.0, 300.0))
}

#[test]
fn clients_share_one_line_around_the_servers_in_the_way() {
    let snapshot = row("follower");
    let picture = picture(&snapshot);
    assert_eq!(picture.crossings(&snapshot), [""; 0]);
    let [first, second, third] = [3, 4, 5].map(|client| picture.route(2, client).expect("a route").points());
    assert!(first[..5] == second[..5] && first[..5] == third[..5] && first.last() != third.last());
}

#[test]
fn a_route_is_the_same_in_both_directions_and_for_any_state() {
    let [before, after] = ["", "candidate"].map(|state| picture(&row(state)));
    for (from, to) in [(0, 2), (3, 2), (5, 1)] {
        let mut back = after.route(to, from).expect("a route").points();
        back.reverse();
        assert_eq!(before.route(from, to).expect("a route").points(), back);
    }
}

#[test]
fn a_line_through_a_node_or_a_label_is_a_crossing_but_not_a_problem() {
    let snapshot = row("follower");
    let mut picture = picture(&snapshot);
    let cell = picture.node(1).expect("a place").cell;
    let [from, to] = [cell.y, cell.bottom()].map(|y| point(cell.center().x, y));
    picture.segments.push(Segment { nodes: [0, 2], from, to });
    assert_eq!(
        picture.crossings(&snapshot),
        ["the line between n0 and n2 crosses n1", "the line between n0 and n2 crosses \"follower\""]
    );
    assert!(picture.problems().is_empty());
}
