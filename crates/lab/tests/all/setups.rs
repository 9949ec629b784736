//! The workbench opens every system calm, and its first fault teaches the usual lesson.

use netsplit_lab::catalog::declarations::algorithm_index;
use netsplit_lab::check::promises::check_declared;
use netsplit_lab::present::narration::{self, ServiceState};
use netsplit_lab::present::stage::{clients_pinned_to, stage_snapshot};
use netsplit_lab::run::experiment::statistics::OperationCounts;
use netsplit_lab::scenario::{Scenario, to_value};
use netsplit_lab::{Experiment, Grade, default_scenario, workbench_scenario};
use netsplit_protocols::registry;
use netsplit_sim::scene::{Board, Chip, Fill, Scene, Table, Tone, TrendFault};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_testkit::documents::{self, advance, open_scenario};
use netsplit_testkit::stories::story;
use netsplit_testkit::{for_each_in_parallel, sample};
use serde_json::{Value, json};

/// The number of times at which a test looks at a healthy run.
const LOOKS: u64 = 20;
const MAX_NODES: usize = 30;
/// The checker's step budget for each consistency model.
const STEP_BUDGET: u64 = 100_000;
/// The properties that a setup is there to violate: causal broadcast differs from total order broadcast in just this way.
const EXPECTED_VIOLATIONS: &[(&str, &str)] = &[("broadcast", "total_order_delivery")];

fn workbench(algorithm: &str) -> Scenario {
    let entry = algorithm_index().find(|entry| entry.id == algorithm).expect("an algorithm");
    workbench_scenario(entry.pattern, entry.id)
}

fn with_fault(scenario: &Scenario, fault: Value) -> Experiment {
    let mut document = to_value(scenario);
    document["faults"] = json!([fault]);
    documents::open(&document)
}

fn scene_at(run: &mut Experiment, time: Nanos) -> Scene {
    advance(run, time);
    stage_snapshot(run, &run.frame(), None, &[]).scene
}

fn table(scene: &Scene) -> &Table {
    let Some(Board::Versions(table)) = &scene.board else { panic!("not a table: {:?}", scene.board) };
    table
}

fn chips(scene: &Scene) -> impl Iterator<Item = &Chip> {
    table(scene).rows.iter().flat_map(|row| row.cells.iter().flatten())
}

fn all_algorithms() -> impl Iterator<Item = &'static registry::Algorithm> {
    registry::PATTERNS.iter().flat_map(registry::algorithms_of)
}

#[test]
fn every_setup_is_small_and_shows_no_problem_until_a_fault() {
    let scenarios: Vec<Scenario> =
        all_algorithms().map(|it| workbench_scenario(it.pattern.id, it.id)).collect();
    for_each_in_parallel(sample(scenarios), |scenario| {
        let (id, mut run) = (scenario.system.algorithm.as_str(), open_scenario(&scenario));
        let mut warnings = 0;
        for look in 1..=LOOKS {
            advance(&mut run, scenario.duration.0 / LOOKS * look);
            let snapshot = stage_snapshot(&run, &run.frame(), None, &[]);
            assert!(snapshot.actors.len() <= MAX_NODES, "{id}");
            let counters = snapshot.scene.counters.iter().map(|counter| counter.tone);
            let tones: Vec<Tone> =
                counters.chain(snapshot.actors.iter().map(|actor| actor.state.tone)).collect();
            assert!(!tones.contains(&Tone::Bad), "{id} at {} ns", run.now());
            warnings += u64::from(tones.contains(&Tone::Warning));
            // A script may block one of its own statements.
            let is_serving =
                matches!(narration::service(&run).state, ServiceState::Serving | ServiceState::Idle);
            assert!(is_serving || !scenario.actions.is_empty(), "{id}: {:?}", narration::service(&run));
        }
        // A copy is marked as stale while a write is on its way to it.
        assert!(warnings < LOOKS / 2, "{id} shows a warning {warnings} of {LOOKS} times");
        for result in check_declared(&run, STEP_BUDGET) {
            let is_expected = EXPECTED_VIOLATIONS.contains(&(id, result.id.as_str()));
            let is_kept = matches!(result.grade, Grade::Kept | Grade::Undecided);
            assert!(is_kept || is_expected, "{id}: {}", result.sentence);
        }
    });
}

#[test]
fn a_path_sets_its_field_only_in_the_workbench() {
    for algorithm in all_algorithms() {
        let (pattern, id) = (algorithm.pattern.id, algorithm.id);
        let [default, setup] =
            [default_scenario(pattern, id), workbench_scenario(pattern, id)].map(|it| to_value(&it));
        documents::validate(&setup);
        for (path, _) in algorithm.start.params.iter().filter(|(path, _)| path.starts_with('/')) {
            assert_ne!(default.pointer(path), setup.pointer(path), "{id}: {path}");
        }
    }
}

#[test]
fn anti_entropy_agrees_diverges_and_converges() {
    let partition =
        json!({"at": "10s", "for": "10s", "kind": "partition", "groups": [["n1", "n2", "c1", "c2"]]});
    let mut run = with_fault(&workbench("anti_entropy_lww"), partition);
    // The numbers of stale and of just repaired copies, ten times a second.
    let mut counts = |from: u64, to: u64| -> Vec<(usize, usize)> {
        let count = |tenth: u64| {
            let scene = scene_at(&mut run, tenth * 100 * MILLISECOND);
            assert_eq!(table(&scene).columns.len(), 4);
            let stale = chips(&scene).filter(|chip| chip.tone == Tone::Warning).count();
            (stale, chips(&scene).filter(|chip| chip.fill == Fill::Solid).count())
        };
        (from * 10..to * 10).map(count).collect()
    };
    let (before, during, after) = (counts(0, 10), counts(16, 20), counts(20, 24));
    assert!(before.iter().filter(|(stale, _)| *stale == 0).count() > before.len() / 2, "{before:?}");
    assert!(during.iter().all(|(stale, _)| *stale >= 4), "{during:?}");
    assert!(after.iter().any(|(stale, repaired)| *stale == 0 && *repaired > 0), "{after:?}");
}

#[test]
fn one_failing_client_among_slow_ones_is_no_outage() {
    let mut run =
        with_fault(&workbench("anti_entropy_lww"), json!({"at": "5s", "kind": "crash", "node": "n2"}));
    for half_seconds in 24..60 {
        advance(&mut run, half_seconds * SECOND / 2);
        assert_eq!(narration::service(&run).state, ServiceState::Degraded, "{:?}", narration::service(&run));
    }
}

#[test]
fn with_client_failover_only_the_keys_of_a_failed_node_are_unavailable() {
    let failed_percent = |fault: &Value, has_failover: bool| {
        let mut scenario = workbench("consistent_hashing");
        scenario.system.params.insert("client_failover".to_owned(), has_failover.into());
        let mut run = with_fault(&scenario, fault.clone());
        advance(&mut run, 20 * SECOND);
        let OperationCounts { ok, failed, .. } = run.operation_counts();
        failed * 100 / (ok + failed)
    };
    // n2 owns 15% of the keys in use, and one of the three clients enters through it.
    let crash = json!({"at": "1s", "kind": "crash", "node": "n2"});
    for fault in [crash, json!({"at": "1s", "kind": "partition", "groups": [["n2"]]})] {
        let [with, without] = [true, false].map(|has_failover| failed_percent(&fault, has_failover));
        assert!((10..=20).contains(&with) && without > 35, "{fault}: {with}% and {without}%");
    }
}

#[test]
fn the_other_shards_keep_serving_after_one_has_crashed() {
    for (scenario, node) in [(story("four-shards"), "n2"), (workbench("mongodb_sharded"), "n4")] {
        let mut run = with_fault(&scenario, json!({"at": "2s", "kind": "crash", "node": node}));
        for quarter_seconds in 13..28 {
            advance(&mut run, quarter_seconds * SECOND / 4);
            let service = narration::service(&run);
            assert_eq!(service.state, ServiceState::Degraded, "{}: {service:?}", scenario.system.algorithm);
        }
    }
}

#[test]
fn a_hashing_balancer_shows_which_clients_moved() {
    for (algorithm, moves_others) in [("maglev", false), ("bounded_hash", false), ("source_hash", true)] {
        let crash = json!({"at": "2s", "for": "4s", "kind": "crash", "node": "b2"});
        let mut run = with_fault(&workbench(algorithm), crash);
        let healthy = scene_at(&mut run, SECOND);
        assert_eq!(chips(&healthy).filter(|chip| chip.fill == Fill::Faded).count(), 24, "{algorithm}");
        let stranded = table(&healthy).rows[1].cells[0].len();
        let undetected = scene_at(&mut run, 2_100 * MILLISECOND);
        assert_eq!(
            chips(&undetected).filter(|chip| chip.fill == Fill::Lost).count(),
            stranded,
            "{algorithm}"
        );

        let ejected = scene_at(&mut run, 5 * SECOND);
        let moves = &table(&ejected).arrows;
        assert_eq!(moves.iter().filter(|arrow| arrow.from.row == 1).count(), stranded, "{algorithm}");
        assert_eq!(moves.len() > stranded, moves_others, "{algorithm}");
        assert_eq!(
            ejected
                .labels
                .iter()
                .filter(|label| label.kind.is_empty() && label.state.tone == Tone::Warning)
                .count(),
            moves.len()
        );
        assert_eq!(
            table(&scene_at(&mut run, 20 * SECOND)).rows[1].cells,
            table(&healthy).rows[1].cells,
            "{algorithm}"
        );
    }
}

#[test]
fn anti_entropy_charts_its_stale_copies_and_knows_each_replicas_clients() {
    let partition = json!({"at": "6s", "for": "8s", "kind": "partition", "groups": [["n1", "c1"]]});
    let mut run = with_fault(&workbench("anti_entropy_lww"), partition);
    let scene = scene_at(&mut run, 19 * SECOND);
    let trend = table(&scene).trend.as_ref().expect("a chart");
    let stale_at =
        |time: Nanos| trend.samples.iter().find(|sample| sample.time >= time).expect("a sample").value;
    assert!(stale_at(13 * SECOND) > stale_at(18 * SECOND), "{:?}", trend.samples);
    assert_eq!(
        trend.faults,
        [TrendFault { start: 6 * SECOND, end: 14 * SECOND, name: "Partition".to_owned() }]
    );
    assert_eq!(clients_pinned_to(&run, "n1"), ["c1"]);
    assert!(clients_pinned_to(&open_scenario(&workbench("raft")), "n1").is_empty());
}
