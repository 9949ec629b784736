//! Checks the layout of diagrams that use every kind of element.

use netsplit_sim::scene::space_time::{
    Arrow, Button, Delivery, Event, Lane, LanePoint, LaneSpan, Outline, Phase, Region, Sample, SideTable,
    Symbol, Wait,
};
use netsplit_sim::scene::{Board, Chip, Header, Layout, Note, SpaceTime, Tone};

use crate::describe::Words;
use crate::{Actor, Options, Picture, Snapshot};

fn lane(node: u32) -> Lane {
    Lane::new(Header::node(node).note("backup".to_owned()))
        .note(Note::new("cannot prepare y: 1 of 2 prepares".to_owned(), Tone::Warning))
        .chips(vec![Chip::new("m1").detail("Delivered"); node as usize])
        .buttons(vec![Button::new("Send".to_owned(), "Send a message".to_owned(), "send")])
}

/// The last node has no lane.
fn snapshot(lanes: usize, events: u64) -> Snapshot {
    let mut diagram =
        SpaceTime::new("Title".to_owned(), 0, events + 1).explanation("Read from left to right.");
    diagram.lanes = (0..lanes as u32).map(lane).collect();
    for at in 1..=events {
        let lane = at as usize % lanes;
        let event = Event::new(lane, at).id(format!("e{at}")).label("[1, 2, 3]").detail("Lamport 4");
        diagram.events.push(event.is_selectable(true).is_selected(at == 2));
        let delivery = [Delivery::Arrived, Delivery::Lost, Delivery::InFlight(0)][at as usize % 3];
        diagram.arrows.push(
            Arrow::new(
                LanePoint { lane, position: at },
                LanePoint { lane: lane * 2 % lanes, position: at + 1 },
            )
            .label("$25")
            .delivery(delivery),
        );
    }
    diagram.phases =
        (0..events / 5).map(|index| Phase::new("pre-prepare", index * 5, index * 5 + 5)).collect();
    diagram.waits.push(Wait::new(0, 1, 2).label("held"));
    diagram
        .regions
        .push(Region::new("Past".to_owned(), vec![LaneSpan { first: 0, last: 1 }; lanes]).is_cut(true));
    diagram.outlines.push(Outline::new(0, 0, Tone::Bad));
    let row = Chip::new("Channel B to A").detail("$25");
    diagram.table = Some(SideTable::new("State".to_owned(), vec![row.clone(); lanes]).total(row));
    let actors = (0..=lanes as u32).map(|id| Actor::new(id, format!("n{id}"))).collect();
    let mut snapshot = Snapshot { actors, ..Snapshot::default() };
    (snapshot.scene.board, snapshot.scene.layout) =
        (Some(Board::SpaceTime(diagram.into())), Layout::BoardOnly);
    snapshot
}

fn editable(width: f64, height: f64) -> Options {
    Options { is_editable: true, ..Options::new(width, height) }
}

#[test]
fn nothing_collides_and_every_node_is_reachable_at_any_size() {
    for (lanes, events) in [(1, 0), (3, 8), (6, 40), (14, 40)] {
        let snapshot = snapshot(lanes, events);
        for width in [300.0, 390.0, 600.0, 720.0, 1366.0] {
            for height in [180.0, 260.0, 396.0, 700.0] {
                let picture = Picture::new(&snapshot, &editable(width, height));
                assert_eq!(picture.problems(), [""; 0], "{lanes} lanes in {width} by {height}");
                assert_eq!(picture.nodes.len(), lanes + 1);
            }
        }
    }
}

#[test]
fn a_roomy_board_has_every_label_and_only_an_editable_one_has_buttons() {
    let snapshot = snapshot(3, 8);
    let picture = Picture::new(&snapshot, &editable(1366.0, 479.0));
    assert_eq!(picture.omitted, [""; 0]);
    let buttons = picture.targets.iter().filter_map(|target| target.button(&snapshot));
    assert_eq!(buttons.map(|(_, actor)| actor.id).collect::<Vec<_>>(), [0, 1, 2]);
    assert_eq!(Picture::new(&snapshot, &Options::new(1366.0, 479.0)).targets.len(), 8);
}

#[test]
fn an_arrow_from_long_before_an_ordinal_axis_stays_off_its_receivers_lane() {
    let mut diagram = SpaceTime::new("Title".to_owned(), 9_999, 20_000).is_ordinal(true);
    diagram.lanes = (0..2).map(lane).collect();
    diagram.events.push(Event::new(1, 10_000).id("event"));
    diagram.arrows.push(
        Arrow::new(LanePoint { lane: 0, position: 0 }, LanePoint { lane: 1, position: 20_000 })
            .delivery(Delivery::InFlight(0))
            .id("arrow"),
    );
    let mut snapshot = snapshot(2, 0);
    snapshot.scene.board = Some(Board::SpaceTime(diagram.into()));
    let picture = Picture::new(&snapshot, &Options::new(1366.0, 479.0));
    let y = |id: &str| picture.anchors.iter().find(|anchor| anchor.0 == id).expect("an anchor").1.y;
    assert!(y("event") - y("arrow") > 30.0);
}

#[test]
fn the_description_explains_colored_symbols_and_keeps_different_messages_apart() {
    let mut diagram = SpaceTime::new("Title".to_owned(), 0, 3);
    diagram.lanes = (0..3).map(lane).collect();
    diagram.events.push(Event::new(0, 1).hue(2).label("a1"));
    diagram.legend.push((Sample::Event(Symbol::Dot, 0, Tone::Normal), "Delivery".to_owned()));
    diagram.arrows = vec![
        Arrow::new(LanePoint { lane: 0, position: 1 }, LanePoint { lane: 1, position: 2 }).label("$10"),
        Arrow::new(LanePoint { lane: 0, position: 1 }, LanePoint { lane: 2, position: 2 }).label("$25"),
    ];
    let mut lines = Vec::new();
    super::describe(&Words::new(&snapshot(3, 0)), &diagram, &mut lines);
    for part in ["a1 (Delivery)", "$10", "$25"] {
        assert!(lines.concat().contains(part), "{lines:?}");
    }
}
