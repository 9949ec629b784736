//! Checks the space-time diagram, logical clocks and causal pasts against the definition of happens-before.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_lab::Experiment;
use netsplit_lab::present::causality;
use netsplit_lab::present::spacetime::{
    ClockSample, EventDot, LogicalTime, SpaceTime, SpaceTimeBuilder, lane_index, space_time,
};
use netsplit_lab::run::marks::Period;
use netsplit_lab::scenario::{Duration, Fault, Scenario, Target};
use netsplit_testkit::stories::busy_scenario;
use netsplit_testkit::{sample, systems};

const END: u64 = 3_000_000_000;

fn run(mut scenario: Scenario, crash: bool) -> Experiment {
    scenario.duration = Duration(END);
    scenario.network.loss = if scenario.system.algorithm == "raft" { 0.05 } else { 0.0 };
    if crash {
        let mut fault = Fault::new(Duration::from_millis(800), "crash");
        (fault.target, fault.lasts) = (Target::All, Some(Duration::from_millis(300)));
        scenario.faults.push(fault);
        let mut pause = Fault::new(Duration::from_millis(1500), "pause");
        (pause.target, pause.lasts) = (Target::All, Some(Duration::from_millis(200)));
        scenario.faults.push(pause);
    }
    let mut experiment = Experiment::open(&scenario).expect("valid");
    experiment.seek(END);
    experiment
}

fn run_all(crash: bool) -> Vec<Experiment> {
    sample(systems::busy()).map(|scenario| run(scenario, crash)).collect()
}

/// Computes the causal past of `target` directly from the definition, by graph search.
fn reference_past(events: &[EventDot], target: u64) -> BTreeSet<u64> {
    let by_number: BTreeMap<u64, &EventDot> = events.iter().map(|dot| (dot.event, dot)).collect();
    let mut last: BTreeMap<u32, u64> = BTreeMap::new();
    let mut previous: BTreeMap<u64, u64> = BTreeMap::new();
    for dot in events.iter().filter(|dot| dot.node != u32::MAX) {
        if let Some(before) = last.insert(dot.node, dot.event) {
            previous.insert(dot.event, before);
        }
    }
    let (mut found, mut stack) = (BTreeSet::new(), vec![target]);
    while let Some(event) = stack.pop() {
        if by_number.contains_key(&event) && found.insert(event) {
            stack.push(by_number[&event].cause);
            stack.extend(previous.get(&event));
        }
    }
    found
}

#[test]
fn the_causal_past_matches_the_definition_of_happens_before() {
    for experiment in run_all(true) {
        let name = &experiment.document().system.algorithm;
        let diagram = space_time(&experiment, 0, END, usize::MAX);
        let events = &diagram.events;
        for percent in [3, 10, 31, 50, 77, 100] {
            let position = (events.len() - 1) * percent / 100;
            let target = events[position].event;
            let past = causality::causal_past(&experiment, target, events[0].event).expect("it exists");
            let expected = reference_past(events, target);
            assert_eq!(past.events.iter().copied().collect::<BTreeSet<_>>(), expected, "{name}: {target}");
            assert_eq!(past.of, position + 1, "{name}");
            // The chain ends with the event and lies within its causal past.
            assert_eq!(past.chain.last().map(|step| step.event), Some(target), "{name}");
            assert!(past.chain.iter().all(|step| expected.contains(&step.event)), "{name}: {past:?}");
            assert!(past.chain.iter().all(|step| !step.sentence.is_empty()), "{name}: {past:?}");
            // A shorter window yields a subset of the past.
            let window = &events[position.saturating_sub(500)..=position];
            let partial = causality::causal_past(&experiment, target, window[0].event).expect("it exists");
            assert_eq!(BTreeSet::from_iter(partial.events), reference_past(window, target), "{name}");
            // The chain can be continued if it has older causes.
            let older = causality::causal_chain(&experiment, past.older, 5);
            assert_eq!(older.is_empty(), past.older == 0);
        }
        assert!(causality::causal_past(&experiment, experiment.events() + 1, 1).is_none());
    }
}

#[test]
fn logical_clocks_agree_with_happens_before() {
    for experiment in run_all(true).iter().step_by(3) {
        let diagram = space_time(experiment, END / 4, END / 3, 4_000);
        let clock_of = |event: u64| diagram.logical_time(event).expect("the event is in the diagram");
        // A fault belongs to no node, so it has no entry in a vector.
        let on_nodes = diagram.events.iter().filter(|dot| dot.node != u32::MAX);
        let samples: Vec<&EventDot> = on_nodes.step_by(diagram.events.len() / 25 + 1).collect();
        let clocks: Vec<(u64, LogicalTime)> =
            samples.iter().map(|dot| (dot.event, clock_of(dot.event))).collect();
        let count_for = |clock: &LogicalTime, node: u32| {
            clock.vector.iter().find(|entry| entry.node == node).map_or(0, |entry| entry.events)
        };
        for ((a, clock_a), dot) in clocks.iter().zip(&samples) {
            for (b, clock_b) in &clocks {
                let happened = reference_past(&diagram.events, *b).contains(a);
                // Vector clocks: a happens before b if and only if b's entry for a's node is at least a's
                // own.
                let own_count = count_for(clock_a, dot.node);
                assert_eq!(happened, count_for(clock_b, dot.node) >= own_count, "{a} and {b}");
                // Lamport clocks: the implication holds in one direction only.
                assert!(!happened || a == b || clock_a.lamport < clock_b.lamport);
            }
        }
        assert_eq!(diagram.logical_time(0), None);
    }
}

#[test]
fn a_diagram_shows_each_event_and_message_once() {
    for experiment in run_all(false) {
        let name = &experiment.document().system.algorithm;
        let whole = space_time(&experiment, 0, END, usize::MAX);
        assert!(!whole.is_truncated && whole.to == END);
        // Two halves add up to the whole diagram, except for messages in flight at the boundary.
        let (left, right) = (
            space_time(&experiment, 0, END / 2, usize::MAX),
            space_time(&experiment, END / 2 + 1, END, usize::MAX),
        );
        assert_eq!([left.events.clone(), right.events.clone()].concat(), whole.events, "{name}");
        let arrived =
            |diagram: &SpaceTime| diagram.arrows.iter().filter(|arrow| arrow.event > 0 || arrow.lost).count();
        assert_eq!(arrived(&left) + arrived(&right), arrived(&whole), "{name}");
        let in_flight = left.arrows.iter().filter(|arrow| arrow.event == 0 && !arrow.lost);
        assert!(in_flight.clone().all(|arrow| arrow.sent <= END / 2 && arrow.at >= END / 2), "{name}");
        let by_number: BTreeMap<u64, &EventDot> = whole.events.iter().map(|dot| (dot.event, dot)).collect();
        assert_eq!(by_number.len(), whole.events.len(), "{name}");
        assert!(whole.events.is_sorted_by_key(|dot| dot.time), "{name}");
        for arrow in whole.arrows.iter().filter(|arrow| arrow.event > 0 && arrow.cause > 0) {
            let sender = by_number[&arrow.cause];
            assert_eq!((sender.node, sender.time), (arrow.from, arrow.sent), "{name}");
        }
        // The event limit truncates the diagram.
        let cut = space_time(&experiment, 0, END, 100);
        assert!(cut.is_truncated && cut.events.len() <= 101 + 2 * cut.lanes.len() && cut.to < END, "{name}");
        // Building incrementally gives the same diagram.
        for (from, max_events) in [(0, usize::MAX), (END / 3, usize::MAX), (END / 3, 100)] {
            let mut builder = SpaceTimeBuilder::new(&experiment, from, END, max_events);
            let slices = (0..).find(|_| builder.advance(&experiment, 37)).expect("it comes to an end");
            assert!(
                slices > 0 && builder.finish(&experiment) == space_time(&experiment, from, END, max_events),
                "{name}: from {from}"
            );
        }
    }
}

#[test]
fn lanes_show_downtime_pauses_and_clocks() {
    let experiment = run(busy_scenario("leader_election", "raft"), true);
    let diagram = space_time(&experiment, 0, END, usize::MAX);
    // Spare servers have no lane.
    assert_eq!(diagram.lanes.len(), 8);
    for (index, lane) in diagram.lanes.iter().enumerate() {
        assert_eq!((lane.started, lane_index(&diagram.lanes, lane.node)), (Some(0), index), "{}", lane.name);
        assert_eq!(lane.down, [Period { from: 800_000_000, to: 1_100_000_000 }], "{}", lane.name);
        assert_eq!(lane.paused, [Period { from: 1_500_000_000, to: 1_700_000_000 }], "{}", lane.name);
        assert!(
            lane.clock.iter().all(|ClockSample { time, reading }| time == reading) && lane.clock.len() == 9
        );
    }
    let partial = space_time(&experiment, 900_000_000, 1_600_000_000, usize::MAX);
    assert_eq!(partial.lanes[0].down, [Period { from: 900_000_000, to: 1_100_000_000 }]);
    assert_eq!(partial.lanes[0].paused, [Period { from: 1_500_000_000, to: 1_600_000_000 }]);
}
