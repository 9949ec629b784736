//! A run stops at its breakpoints and nowhere else, and an event's changes are shown with their old values.

use netsplit_lab::present::frame::inspect_node;
use netsplit_lab::present::node_diff;
use netsplit_lab::run::breakpoints;
use netsplit_lab::run::breakpoints::{Breakpoint, StopCondition};
use netsplit_lab::scenario::{BreakpointSpec, Duration, Fault, Target};
use netsplit_lab::{Experiment, default_scenario};

const END: u64 = 6_000_000_000;

fn raft() -> Experiment {
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.duration = Duration(END);
    let mut crash = Fault::new(Duration::from_secs(3), "crash");
    (crash.target, crash.lasts) = (Target::Node("n1".to_owned()), Some(Duration::from_secs(1)));
    scenario.faults.push(crash);
    Experiment::open(&scenario).expect("valid")
}

/// Runs from start to end with one breakpoint, and returns the `(event, time)` of every stop.
fn stops(experiment: &mut Experiment, condition: StopCondition) -> Vec<(u64, u64)> {
    experiment.stop_conditions_mut().set_breakpoints(vec![Breakpoint::new(condition)]);
    experiment.seek(0);
    let mut stops = Vec::new();
    while !experiment.finished() {
        experiment.advance(END, 700);
        if experiment.stop_conditions_mut().take_hit() == Some(0) {
            stops.push((experiment.events(), experiment.now()));
        }
    }
    stops
}

#[test]
fn a_saved_breakpoint_still_matches_a_state_by_its_former_wording() {
    let mut scenario = default_scenario("eventual_consistency", "epidemics");
    scenario.duration = Duration(END);
    let mut experiment = Experiment::open(&scenario).expect("valid");
    let mut stops_at = |state: &str| {
        stops(
            &mut experiment,
            StopCondition::Fact { node: 1, label: "state".to_owned(), value: state.to_owned() },
        )
    };
    let expected = stops_at("Spreading");
    assert!(!expected.is_empty());
    assert_eq!(stops_at("Spreads it"), expected);
    assert_eq!(stops_at("Never a state"), []);
}

#[test]
fn a_run_stops_at_times_events_and_messages() {
    let mut reference = raft();
    reference.seek(END);
    let mut experiment = raft();
    assert_eq!(
        stops(&mut experiment, StopCondition::At(2_000_000_123))
            .iter()
            .map(|stop| stop.1)
            .collect::<Vec<_>>(),
        [2_000_000_123]
    );
    assert_eq!(experiment.trace_hash(), reference.trace_hash(), "breakpoints must not change the run");
    // The crash stops the run at its start and its end, and does so again on a second pass.
    for _ in 0..2 {
        let faults: Vec<u64> =
            stops(&mut experiment, StopCondition::Event { kind: "fault".to_owned(), node: None })
                .iter()
                .map(|stop| stop.1)
                .collect();
        assert_eq!(faults, [3_000_000_000, 4_000_000_000]);
    }
    let notable: Vec<(u64, u64)> = reference
        .event_log()
        .entries(0, usize::MAX)
        .iter()
        .filter(|entry| entry.kind == "notable")
        .map(|entry| (entry.event, entry.time))
        .collect();
    assert!(!notable.is_empty());
    assert_eq!(
        stops(&mut experiment, StopCondition::Event { kind: "notable".to_owned(), node: None }),
        notable
    );
    let starts = stops(&mut experiment, StopCondition::Event { kind: "start".to_owned(), node: Some(0) });
    // Only the restart counts, because the initial start precedes the cursor.
    assert_eq!(starts.iter().map(|stop| stop.1).collect::<Vec<_>>(), [4_000_000_000]);
    // A message breakpoint stops at every arrival.
    let votes =
        experiment.instance().legend().iter().position(|kind| kind.label == "Vote").expect("Raft has votes")
            as u8;
    let diagram = netsplit_lab::present::spacetime::space_time(&reference, 0, END, usize::MAX);
    let arrived = diagram.arrows.iter().filter(|arrow| arrow.kind == votes && arrow.event > 0).count();
    assert_eq!(stops(&mut experiment, StopCondition::Message(votes)).len(), arrived);
    // A disabled breakpoint is ignored.
    let mut disabled = Breakpoint::new(StopCondition::At(1_000_000_000));
    disabled.is_enabled = false;
    experiment.stop_conditions_mut().set_breakpoints(vec![disabled]);
    experiment.seek(0);
    assert!(
        experiment.advance(END, u64::MAX).done
            && experiment.finished()
            && experiment.stop_conditions_mut().take_hit().is_none()
    );
}

#[test]
fn a_condition_stops_the_run_when_it_becomes_true() {
    let mut experiment = raft();
    let leader_times: Vec<u64> = (0..5)
        .flat_map(|node| {
            stops(
                &mut experiment,
                StopCondition::Fact { node, label: "state".to_owned(), value: "Leader".to_owned() },
            )
        })
        .map(|stop| stop.1)
        .collect();
    let log = experiment.event_log().entries(0, usize::MAX);
    let elected: Vec<u64> = log
        .iter()
        .filter(|entry| entry.sentence.contains("becomes the leader of"))
        .map(|entry| entry.time)
        .collect();
    assert_eq!(
        {
            let mut leader_times = leader_times;
            leader_times.sort_unstable();
            leader_times
        },
        elected
    );
    let crashed = stops(
        &mut experiment,
        StopCondition::Fact { node: 0, label: "state".to_owned(), value: "crashed".to_owned() },
    );
    assert_eq!(crashed.iter().map(|stop| stop.1).collect::<Vec<_>>(), [3_000_000_000]);
    // A metric is evaluated at each sample, and stops the run only when it crosses the threshold.
    let crossings =
        stops(&mut experiment, StopCondition::Metric { id: "ok".to_owned(), above: true, threshold: 40.5 });
    assert_eq!(crossings.len(), 1);
    // The event budget of each call does not affect where the run stops.
    experiment.stop_conditions_mut().set_breakpoints(vec![Breakpoint::new(StopCondition::Metric {
        id: "ok".to_owned(),
        above: true,
        threshold: 40.5,
    })]);
    experiment.seek(0);
    let mut stopped = Vec::new();
    while !experiment.finished() {
        experiment.advance(END, 3);
        stopped.extend(
            experiment.stop_conditions_mut().take_hit().map(|_| (experiment.events(), experiment.now())),
        );
    }
    assert_eq!(stopped, crossings);
    experiment.stop_conditions_mut().set_breakpoints(Vec::new());
    experiment.seek(crossings[0].1);
    assert!(experiment.tally().ok > 40);
    experiment.seek(crossings[0].1 - 200_000_000);
    assert!(experiment.tally().ok <= 40);
}

#[test]
fn a_node_diff_shows_the_old_and_new_values() {
    let mut experiment = raft();
    experiment.seek(END);
    let log = experiment.event_log().entries(0, usize::MAX);
    let elected =
        log.iter().find(|entry| entry.sentence.contains("becomes the leader of")).expect("there is a leader");
    experiment.seek(elected.time - 1);
    while experiment.events() < elected.event {
        experiment.step();
    }
    let node =
        experiment.frame().nodes.iter().position(|node| node.name == elected.node).expect("it exists") as u32;
    let hash = experiment.trace_hash();
    let diff = node_diff::last_node_diff(&mut experiment, node).expect("something happened");
    assert_eq!((diff.event, diff.time, experiment.trace_hash()), (elected.event, elected.time, hash));
    assert_eq!(diff.sentence, elected.sentence);
    let state = diff.fields.iter().find(|change| change.label == "State").expect("it became leader");
    assert_eq!((state.before.as_deref(), state.after.as_deref()), (Some("Candidate"), Some("Leader")));
    // A fault that crashes several nodes in one step does not break the diff.
    let mut crash = Fault::new(Duration(0), "crash");
    crash.target = Target::Role("server".to_owned());
    experiment.seek(2_000_000_000);
    experiment.inject(crash).expect("valid");
    experiment.advance(2_000_000_001, 100);
    assert!(inspect_node(&experiment, 3).status == "crashed");
    let earlier = node_diff::last_node_diff(&mut experiment, 3).expect("it did something before");
    assert!(earlier.time <= 2_000_000_000);
    // There is no diff before the first event, or for an unknown node.
    experiment.seek(0);
    let mut fresh = raft();
    assert_eq!(node_diff::last_node_diff(&mut fresh, 0), None);
    assert_eq!(node_diff::last_node_diff(&mut experiment, 99), None);
    // Before its first start, a node has no state rather than being crashed.
    let first_diff = std::iter::from_fn(|| {
        fresh.step();
        Some(node_diff::last_node_diff(&mut fresh, 0))
    });
    let first_diff = first_diff.take(20).flatten().next().expect("it starts");
    let state = first_diff.fields.iter().find(|change| change.label == "State").expect("it has one now");
    assert_eq!((state.before.as_deref(), state.after.as_deref()), (None, Some("Follower")));
}

#[test]
fn valid_breakpoints_round_trip_and_invalid_ones_are_dropped() {
    let experiment = raft();
    let conditions = [
        StopCondition::At(2_000_000_123),
        StopCondition::Event { kind: "failed".to_owned(), node: None },
        StopCondition::Event { kind: "start".to_owned(), node: Some(2) },
        StopCondition::Message(1),
        StopCondition::Metric { id: "failed".to_owned(), above: true, threshold: 12.5 },
        StopCondition::Metric { id: "ok".to_owned(), above: false, threshold: -3.0 },
        StopCondition::Fact { node: 1, label: "term".to_owned(), value: "3".to_owned() },
    ];
    for condition in conditions {
        for on in [true, false] {
            let mut breakpoint = Breakpoint::new(condition.clone());
            breakpoint.is_enabled = on;
            let spec = breakpoints::to_spec(&experiment, &breakpoint).expect("a valid breakpoint");
            assert_eq!(breakpoints::from_specs(&experiment, std::slice::from_ref(&spec)), [breakpoint]);
            // The breakpoint also survives serialization in a document.
            let mut scenario = default_scenario("leader_election", "raft");
            scenario.view.breakpoints = vec![spec];
            let text = serde_json::to_string(&scenario).expect("JSON");
            let read = netsplit_lab::scenario::read(&text, netsplit_lab::catalog::declarations::catalog())
                .expect("valid");
            assert_eq!(read.view.breakpoints, scenario.view.breakpoints);
        }
    }
    // Conditions that do not apply to the run or exceed a document's limits are dropped.
    let long = "x".repeat(5_000);
    for condition in [
        StopCondition::At(0),
        StopCondition::At(u64::MAX),
        StopCondition::Event { kind: "start".to_owned(), node: Some(99) },
        StopCondition::Message(200),
        StopCondition::Metric { id: long.clone(), above: true, threshold: 1.0 },
        StopCondition::Metric { id: "ok".to_owned(), above: true, threshold: f64::INFINITY },
        StopCondition::Metric { id: "ok".to_owned(), above: true, threshold: f64::NAN },
        StopCondition::Fact { node: 99, label: "term".to_owned(), value: "3".to_owned() },
        StopCondition::Fact { node: 1, label: "term".to_owned(), value: long },
    ] {
        assert_eq!(breakpoints::to_spec(&experiment, &Breakpoint::new(condition)), None);
    }
    let spec = BreakpointSpec { message: Some("Bully".to_owned()), ..BreakpointSpec::default() };
    assert_eq!(breakpoints::from_specs(&experiment, &[spec]), []);
}
