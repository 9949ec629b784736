//! Tests of the diagram's window and selection.

use netsplit_lab::present::causality::CausalStep;
use netsplit_lab::{Experiment, NO_EVENT, default_scenario};

use super::model::{Diagram, DiagramMsg, TimeWindow, ZOOM_STEP_FACTOR};
use super::selection::{CauseGroup, group_repeated_causes};

fn raft() -> (Experiment, Diagram) {
    let mut experiment = Experiment::open(&default_scenario("leader_election", "raft")).expect("valid");
    experiment.seek(3_000_000_000);
    let mut diagram = Diagram::default();
    diagram.build_now(&experiment);
    (experiment, diagram)
}

#[test]
fn initial_window_shows_the_cursor_and_a_readable_number_of_events() {
    let (mut experiment, mut diagram) = raft();
    let shows_cursor =
        |diagram: &Diagram| (diagram.window_start..=diagram.window_end()).contains(&diagram.cursor);
    assert!(shows_cursor(&diagram) && (40..400).contains(&diagram.data.events.len()));
    experiment.seek(1_000_000_000);
    diagram.build_now(&experiment);
    assert!(shows_cursor(&diagram) && diagram.cursor == 1_000_000_000);
    // Zooming keeps the time under the pointer fixed.
    let before = diagram.projection((800.0, 400.0)).x(1_000_000_000);
    diagram.zoom(ZOOM_STEP_FACTOR, Diagram::fraction_at(before, 800.0, diagram.margin_left()));
    let after = diagram.projection((800.0, 400.0)).x(1_000_000_000);
    assert!((before - after).abs() < 1.0, "{before} {after}");
}

#[test]
fn a_run_with_few_events_fills_the_initial_window() {
    let mut scenario = default_scenario("transactions", "isolation");
    scenario.duration.0 = 10_000_000_000;
    let mut experiment = Experiment::open(&scenario).expect("valid");
    experiment.seek(scenario.duration.0);
    let mut diagram = Diagram::default();
    diagram.build_now(&experiment);
    assert_eq!(diagram.window(), TimeWindow { start: 0, length: 10_500_000_000 });
}

#[test]
fn keys_walk_along_lanes_and_messages() {
    let (experiment, mut diagram) = raft();
    let first = diagram.next_on_lane(true).expect("an event precedes the cursor");
    diagram.select_event(&experiment, first);
    let node = diagram.selected_step().expect("selected").node;
    for _ in 0..4 {
        let previous = diagram.next_on_lane(false).expect("the lane has earlier events");
        assert!(previous < diagram.selected_event().expect("selected"));
        diagram.select_event(&experiment, previous);
        assert_eq!(diagram.selected_step().expect("selected").node, node);
    }
    // Follow a message to its arrival and back.
    let arrow = diagram
        .data
        .arrows
        .iter()
        .find(|arrow| arrow.event != NO_EVENT && diagram.find_dot(arrow.cause).is_some());
    let (sender, arrived) = arrow
        .map(|arrow| (arrow.cause, arrow.event))
        .expect("a message was sent and delivered in the window");
    diagram.select_event(&experiment, arrived);
    assert_eq!(diagram.other_end_of_message(false), Some(sender));
    diagram.select_event(&experiment, sender);
    let arrival = diagram.other_end_of_message(true).expect("the event sent a message");
    diagram.select_event(&experiment, arrival);
    assert_eq!(diagram.other_end_of_message(false), Some(sender));
    // A click on an event finds it, and a click between lanes does not.
    let projection = diagram.projection((900.0, 500.0));
    let dot = diagram.find_dot(arrival).expect("in the window").clone();
    assert_eq!(
        diagram.event_at(projection.x(dot.time), projection.y(dot.node), (900.0, 500.0)),
        Some(arrival)
    );
    assert_eq!(
        diagram.event_at(
            projection.x(dot.time),
            projection.y(dot.node) + 0.5 * projection.lane_height(),
            (900.0, 500.0)
        ),
        None
    );
}

#[test]
fn messages_select_zoom_and_pan() {
    let (experiment, mut diagram) = raft();
    let size = (900.0, 500.0);
    let first = diagram
        .update(&DiagramMsg::StepAlongLane { forward: true }, &experiment, size)
        .expect("an event precedes the cursor");
    diagram.select_event(&experiment, first);
    let initial = diagram.window();
    assert_eq!(diagram.update(&DiagramMsg::Zoom { zoom_in: true, anchor: 0.5 }, &experiment, size), None);
    assert!(
        diagram.window_length < initial.length && diagram.selected_event() == Some(first) && !diagram.panning
    );
    diagram.update(&DiagramMsg::Pan(0.5), &experiment, size);
    assert!(diagram.window_start > initial.start && diagram.panning);
    assert_eq!(diagram.update(&DiagramMsg::Click { x: -99.0, y: -99.0 }, &experiment, size), None);
    assert!(diagram.causal_past.is_none() && diagram.needs_redraw);
}

#[test]
fn repeated_causes_are_grouped() {
    let step = |event: u64, node: u32, sentence: &str| CausalStep {
        event,
        time: event,
        node,
        name: format!("n{node}"),
        kind: "arrive",
        message: None,
        sentence: sentence.to_owned(),
        cause: event - 1,
    };
    let mut chain = vec![step(1, 0, "starts")];
    for round in 0..4 {
        chain.push(step(2 + round * 2, 1, &format!("heard heartbeat {round}")));
        chain.push(step(3 + round * 2, 0, "heard ack"));
    }
    chain.push(step(10, 2, "crashed"));
    let group = |(start, len, repeats)| CauseGroup { start, len, repeats };
    assert_eq!(group_repeated_causes(&chain), [(0, 1, 0), (1, 2, 3), (9, 1, 0)].map(group));
    assert_eq!(group_repeated_causes(&chain[..3]), [(0, 1, 0), (1, 1, 0), (2, 1, 0)].map(group));
}

#[test]
fn older_causes_are_loaded_on_request() {
    let (experiment, mut diagram) = raft();
    let last = diagram.next_on_lane(true).expect("an event precedes the cursor");
    diagram.select_event(&experiment, last);
    let (before, older) =
        diagram.causal_past.as_ref().map(|past| (past.chain.len(), past.older)).expect("selected");
    diagram.load_older_causes(&experiment);
    let past = diagram.causal_past.as_ref().expect("selected");
    assert_eq!(past.chain.len() > before, older > 0);
    assert!(past.chain.windows(2).all(|pair| pair[0].event < pair[1].event));
    diagram.invalidate();
    assert!(diagram.causal_past.is_none() && diagram.needs_redraw);
}
