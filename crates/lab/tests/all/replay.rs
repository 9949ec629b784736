//! A run with interactively injected faults equals the replay from its link, and rewinding does not change
//! it.

use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::run::experiment::bookmark::matches_saved_hash;
use netsplit_lab::scenario::{Action, Duration, Fault, LinkName, Scenario, Target, catalogue::TargetKind};
use netsplit_lab::{Experiment, Options, SeekTarget};
use netsplit_testkit::{quick_or_soak, sample, sample_size, systems};
use proptest::prelude::*;

const END: u64 = 3_000_000_000;

/// An interaction with a running experiment. Indexes of kinds, nodes and actions wrap around.
#[derive(Clone, Debug)]
enum UserAction {
    /// Advances by this many nanoseconds.
    Advance(u64),
    /// Steps forward by this many events.
    Steps(u32),
    Back,
    /// Seeks to this position, in thousandths of the run.
    Seek(u64),
    /// Injects a fault: `(kind, node, other node, duration in ms)`. A duration of 0 is permanent.
    Inject(usize, usize, usize, u64),
    End(usize),
    Remove(usize),
    /// Moves a fault: `(fault, start in thousandths of the run, duration in ms)`. A permanent fault stays
    /// permanent.
    Edit(usize, u64, u64),
    /// Injects an operator's action: `(action, node)`.
    Act(usize, usize),
}

fn user_action() -> impl Strategy<Value = UserAction> {
    prop_oneof![
        4 => (1u64..400_000_000).prop_map(UserAction::Advance),
        3 => (1u32..20).prop_map(UserAction::Steps),
        1 => Just(UserAction::Back),
        1 => (0u64..1000).prop_map(UserAction::Seek),
        4 => (0usize..100, 0usize..20, 0usize..20, 0u64..800)
            .prop_map(|(kind, node, other, millis)| UserAction::Inject(kind, node, other, millis)),
        1 => (0usize..8).prop_map(UserAction::End),
        1 => (0usize..8).prop_map(UserAction::Remove),
        2 => (0usize..8, 0u64..1000, 0u64..800)
            .prop_map(|(fault, start, millis)| UserAction::Edit(fault, start, millis)),
        1 => (0usize..8, 0usize..20).prop_map(|(action, node)| UserAction::Act(action, node)),
    ]
}

/// Uses a constant latency, so that many events have the same time and their order is tested.
fn scenario(algorithm_index: usize, seed: u64) -> Option<Scenario> {
    let mut scenarios = systems::busy();
    let mut scenario = scenarios.swap_remove(algorithm_index % scenarios.len());
    scenario.seed = netsplit_lab::scenario::Seed::Number(seed);
    scenario.duration = Duration(END);
    scenario.network.latency = netsplit_lab::scenario::Distribution::Constant(Duration::from_millis(2));
    let mut chaos = Fault::new(Duration::from_millis(100), "chaos");
    chaos.lasts = Some(Duration::from_millis(2000));
    chaos.params = serde_json::from_value(
        serde_json::json!({"kinds": ["pause", "latency"], "rate": 1.0, "each": "200ms"}),
    )
    .ok()?;
    scenario.faults.push(chaos);
    Some(scenario)
}

fn servers(experiment: &Experiment) -> Vec<String> {
    experiment
        .frame()
        .nodes
        .into_iter()
        .filter(|node| !node.client && node.status != "absent")
        .map(|node| node.name)
        .collect()
}

fn perform(experiment: &mut Experiment, user_action: &UserAction, names: &[String]) {
    let name = |index: usize| names[index % names.len()].clone();
    match *user_action {
        UserAction::Advance(nanos) => {
            experiment.advance(experiment.now() + nanos, 50_000);
        }
        UserAction::Steps(count) => (0..count).for_each(|_| {
            experiment.step();
        }),
        UserAction::Back => {
            experiment.step_back();
        }
        UserAction::Seek(permille) => experiment.seek(END / 1000 * permille),
        UserAction::Inject(kind, a, b, lasts) => {
            let faults = owned_catalog().faults;
            let kind = &faults[kind % faults.len()];
            let mut fault = Fault::new(Duration(0), &kind.kind);
            fault.lasts = (kind.has_duration && lasts > 0).then(|| Duration::from_millis(lasts));
            fault.target = match kind.target {
                TargetKind::Node => Target::Node(name(a)),
                TargetKind::Link if name(a) != name(b) => {
                    Target::Link(LinkName { from: name(a), to: name(b), both: lasts % 2 == 0 })
                }
                TargetKind::Link => Target::Node(name(a)),
                TargetKind::Groups => Target::Groups(vec![vec![name(a)]]),
                TargetKind::Message => match experiment.frame().messages.iter().find(|message| !message.lost)
                {
                    Some(message) => Target::Message(message.id.parse().expect("a valid message id")),
                    None => return,
                },
                TargetKind::Any | TargetKind::None => Target::None,
            };
            let before = experiment.events();
            if experiment.now() < END {
                experiment.inject(fault).expect("valid");
            }
            assert_eq!(experiment.events(), before);
        }
        UserAction::End(index) => experiment.edit().end_fault(index),
        UserAction::Remove(index) => experiment.edit().remove_fault(index),
        UserAction::Edit(index, permille, lasts) => {
            let faults = experiment.scenario().faults;
            let Some(mut fault) = faults.get(index).cloned() else {
                assert!(experiment.edit().edit_fault(index, Fault::new(Duration(0), "crash")).is_err());
                return;
            };
            fault.at = Duration(END / 1000 * permille);
            fault.lasts = fault.lasts.map(|_| Duration::from_millis(lasts + 1));
            let before = (experiment.now(), experiment.trace_hash());
            // An invalid edit is rejected and changes nothing.
            let mut invalid = fault.clone();
            invalid.kind = "no_such_fault".to_owned();
            assert!(experiment.edit().edit_fault(index, invalid).is_err());
            assert_eq!((experiment.now(), experiment.trace_hash()), before);
            experiment.edit().edit_fault(index, fault).expect("valid");
        }
        UserAction::Act(index, node) => {
            let scenario = experiment.scenario();
            let catalog = owned_catalog();
            let system = &scenario.system;
            let Some(decl) = catalog.algorithm(&system.pattern, &system.algorithm) else { return };
            if decl.actions.is_empty() || experiment.now() >= END {
                return;
            }
            let action = &decl.actions[index % decl.actions.len()];
            let node = match action.node {
                netsplit_lab::scenario::catalogue::NodeUse::Required => Some(name(node)),
                _ => None,
            };
            // The action may be rejected, for example if no spare server is left.
            let _ = experiment.edit().inject_action(Action {
                at: Duration(0),
                kind: action.kind.clone(),
                node,
                params: Default::default(),
            });
        }
    }
}

/// Opens a link to the experiment's current state.
fn reopen(experiment: &Experiment) -> Experiment {
    let link = netsplit_lab::scenario::encode(&experiment.scenario());
    let scenario = match netsplit_lab::scenario::decode(&link, &owned_catalog()) {
        netsplit_lab::scenario::Decoded::Scenario(scenario) => scenario,
        other => panic!("{other:?}"),
    };
    Experiment::open(&scenario).expect("valid")
}

fn finish(experiment: &mut Experiment) {
    while !experiment.advance(END, u64::MAX).done {}
}

fn check(algorithm_index: usize, seed: u64, user_actions: &[UserAction]) {
    let Some(scenario) = scenario(algorithm_index, seed) else { return };
    let mut experiment = Experiment::open(&scenario).expect("valid");
    let names = servers(&experiment);
    for user_action in user_actions {
        perform(&mut experiment, user_action, &names);
    }
    // The link restores the cursor.
    let mut reopened = reopen(&experiment);
    reopened.seek_toward(SeekTarget::SavedCursor, u64::MAX);
    assert_eq!((reopened.now(), reopened.events()), (experiment.now(), experiment.events()));
    assert_eq!(reopened.trace_hash(), experiment.trace_hash());
    if experiment.events() > 0 {
        assert_eq!(matches_saved_hash(&reopened), Some(true));
    }
    // Continuing from the cursor matches a run from the start.
    finish(&mut experiment);
    finish(&mut reopened);
    let mut reference = reopen(&experiment);
    finish(&mut reference);
    assert_eq!(experiment.trace_hash(), reopened.trace_hash());
    assert_eq!(experiment.trace_hash(), reference.trace_hash());
    assert_eq!(experiment.events(), reference.events());
    let (a, b) = (experiment.report(), reference.report());
    assert_eq!(a.metrics.operations, b.metrics.operations);
    assert_eq!(experiment.instance().history().records(), reference.instance().history().records());
    assert_eq!(experiment.time_series().charts(), reference.time_series().charts());
    assert_eq!(experiment.faults(), reference.faults());
    assert_eq!(experiment.event_log().entries(0, usize::MAX), reference.event_log().entries(0, usize::MAX));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: quick_or_soak(sample_size(64) as u32, 200), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn live_injection_equals_replay(
        algorithm_index in 0usize..1000,
        seed in 0u64..1000,
        user_actions in prop::collection::vec(user_action(), 1..25),
    ) {
        check(algorithm_index, seed, &user_actions);
    }
}

#[test]
fn live_injection_equals_replay_in_designs_monitored_runs_and_user_code() {
    use UserAction::{Advance, Back, Edit, Inject, Seek, Steps};
    let (count, faults) = (systems::busy().len(), owned_catalog().faults);
    for index in count - 3..count {
        // Each kind of fault once, with edits of the past in between.
        let mut user_actions = vec![Advance(500_000_000)];
        user_actions.extend(
            (0..faults.len()).flat_map(|kind| [Advance(61_000_000), Inject(kind, kind, kind + 1, 40)]),
        );
        user_actions.extend([
            Seek(400),
            Steps(7),
            Back,
            Inject(0, 3, 0, 100),
            Edit(2, 300, 50),
            Advance(300_000_000),
        ]);
        check(index, 1, &user_actions);
    }
}

#[test]
fn duplicating_a_message_queued_at_a_paused_node_does_not_schedule_it_in_the_past() {
    // Paxos with a pause, a duplicated message, and a link that flaps after the message has arrived.
    use UserAction::{Advance, Inject, Seek};
    check(
        34,
        499,
        &[
            Seek(605),
            Inject(77, 0, 0, 222),
            Advance(219_063_321),
            Inject(24, 0, 0, 0),
            Seek(408),
            Advance(338_347_651),
            Advance(354_875_582),
            Inject(89, 0, 0, 117),
        ],
    );
}

#[test]
fn seeking_back_restores_the_same_state_in_every_algorithm() {
    for algorithm_index in sample(0..systems::busy().len()) {
        let scenario = scenario(algorithm_index, 7).expect("it exists");
        let mut experiment = Experiment::open(&scenario).expect("valid");
        let mut checkpoints = Vec::new();
        for tenth in 1..=10 {
            experiment.seek(END / 10 * tenth);
            checkpoints.push((experiment.events(), experiment.trace_hash(), experiment.frame().nodes));
        }
        for tenth in [3, 9, 1, 10, 5, 4, 2, 8, 7, 6] {
            experiment.seek(END / 10 * tenth);
            let (events, hash, nodes) = &checkpoints[tenth as usize - 1];
            assert_eq!(
                (experiment.events(), &experiment.trace_hash()),
                (*events, hash),
                "{}",
                scenario.system.algorithm
            );
            assert_eq!(&experiment.frame().nodes, nodes);
        }
        // Stepping back and forward by single events also restores it.
        let (events, time, hash) = (experiment.events(), experiment.now(), experiment.trace_hash());
        for _ in 0..50 {
            assert!(experiment.step_back());
        }
        assert_eq!(experiment.events(), events - 50);
        for _ in 0..50 {
            assert!(experiment.step());
        }
        // A nested instance may have had events since the main one's last.
        experiment.advance(time, u64::MAX);
        assert_eq!((experiment.events(), experiment.trace_hash()), (events, hash));
    }
}

#[test]
fn the_event_budget_does_not_affect_the_run() {
    for algorithm_index in sample(0..systems::busy().len()) {
        let scenario = scenario(algorithm_index, 3).expect("it exists");
        let mut reference = Experiment::open(&scenario).expect("valid");
        finish(&mut reference);
        let mut lightweight = Experiment::open_with(&scenario, Options::LIGHTWEIGHT).expect("valid");
        while !lightweight.advance(END, 77).done {}
        let mut framewise = Experiment::open(&scenario).expect("valid");
        let mut time = 0;
        while !framewise.finished() {
            time += 16_666_667;
            while !framewise.advance(time, 1000).done {}
            assert_eq!(framewise.frame().time, framewise.now());
        }
        assert_eq!(reference.trace_hash(), lightweight.trace_hash());
        assert_eq!(reference.trace_hash(), framewise.trace_hash());
        assert_eq!(reference.report().metrics, framewise.report().metrics);
        assert_eq!(reference.time_series().bands(), framewise.time_series().bands());
    }
}
