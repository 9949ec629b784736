//! Seeking back and forth does not change a run, and is fast.

use netsplit_lab::catalog::declarations::owned_catalog;
use netsplit_lab::run::experiment::memory::memory_bytes;
use netsplit_lab::scenario::{Duration, Fault, Mode, Scenario, Seed};
use netsplit_lab::{Experiment, default_scenario};
use netsplit_testkit::{quick_or_soak, sample_size, systems};
use proptest::prelude::*;

const END: u64 = 4_000_000_000;

/// Returns a scenario for one algorithm, with chaos that draws from every fault kind that has a duration.
fn scenario(algorithm_index: usize, seed: u64, rate: f64) -> Scenario {
    let mut scenarios = systems::defaults();
    let mut scenario = scenarios.swap_remove(algorithm_index % scenarios.len());
    scenario.seed = Seed::Number(seed);
    scenario.duration = Duration(END);
    let kinds: Vec<String> = owned_catalog()
        .faults
        .iter()
        .filter(|fault| fault.has_duration)
        .map(|fault| fault.kind.clone())
        .collect();
    let mut chaos = Fault::new(Duration::from_millis(50), "chaos");
    chaos.lasts = Some(Duration::from_millis(3500));
    let params = serde_json::json!({"kinds": kinds, "rate": rate, "max_at_once": 3, "each": "300ms"});
    chaos.params = serde_json::from_value(params).expect("an object");
    scenario.faults.push(chaos);
    scenario
}

fn finish(experiment: &mut Experiment) {
    while !experiment.advance(END, u64::MAX).done {}
}

/// Asserts that two finished runs have the same trace, metrics, verdicts, history, charts and log.
fn assert_same_results(a: &Experiment, b: &Experiment) {
    let name = &a.document().system.algorithm;
    assert_eq!(a.trace_hash(), b.trace_hash(), "{name}");
    let (left, right) = (a.report(), b.report());
    assert_eq!(left.metrics, right.metrics, "{name}");
    assert_eq!(left.verdicts, right.verdicts, "{name}");
    assert_eq!(a.instance().history().records(), b.instance().history().records(), "{name}");
    assert_eq!(a.time_series().charts(), b.time_series().charts(), "{name}");
    assert_eq!(a.time_series().bands(), b.time_series().bands(), "{name}");
    assert_eq!(a.event_log().landmarks(), b.event_log().landmarks(), "{name}");
    assert_eq!(a.event_log().entries(0, usize::MAX), b.event_log().entries(0, usize::MAX), "{name}");
}

proptest! {
    #![proptest_config(ProptestConfig { cases: quick_or_soak(sample_size(32) as u32, 96), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn seeking_anywhere_and_playing_on_changes_nothing(
        algorithm_index in 0usize..1000,
        seed in 0u64..1000,
        rate in 0.5f64..4.0,
        moves in prop::collection::vec((0u8..4, 0u64..4000), 1..16),
    ) {
        let scenario = scenario(algorithm_index, seed, rate);
        let mut reference = Experiment::open(&scenario).expect("valid");
        finish(&mut reference);
        let mut experiment = Experiment::open(&scenario).expect("valid");
        let mut fork = None;
        for (action, amount) in moves {
            match action {
                0 => experiment.seek(END / 4000 * amount),
                1 => {
                    experiment.advance(experiment.now() + amount * 100_000, 20_000);
                }
                2 => (0..amount % 40).for_each(|_| {
                    experiment.step_back();
                }),
                _ => fork = Some(experiment.fork()),
            }
        }
        // An unmodified fork is the same run.
        for mut experiment in [Some(experiment), fork].into_iter().flatten() {
            finish(&mut experiment);
            assert_same_results(&reference, &experiment);
        }
    }
}

/// Measures the time to seek to random positions in a run of a million events: `cargo test --release -p
/// netsplit-lab --test all seek:: -- --ignored --nocapture`.
#[test]
#[ignore = "a measurement, for `cargo xtask seek`"]
fn anywhere_in_a_million_events() {
    let load_balancing = |nodes: u32| {
        let mut scenario = default_scenario("load_balancing", "two_choices");
        scenario.duration = Duration::from_secs(3600);
        scenario.system.nodes = Some(nodes);
        (scenario.workload.mode, scenario.workload.clients) = (Mode::Open, 20);
        // At 80% utilization the queues stay short, so the state does not grow.
        scenario.workload.rate = f64::from(nodes) * 40.0;
        scenario
    };
    let raft = || {
        let mut scenario = default_scenario("leader_election", "raft");
        scenario.duration = Duration::from_secs(3 * 3600);
        scenario
    };
    for (name, scenario) in [
        ("raft", raft()),
        ("6 backends", load_balancing(6)),
        ("200 backends", load_balancing(200)),
        ("1,000 backends", load_balancing(1000)),
    ] {
        let mut experiment = Experiment::open(&scenario).expect("valid");
        experiment.run_to_event(1_000_000);
        assert_eq!(experiment.events(), 1_000_000);
        let end = experiment.now();
        let mut random = 1u64;
        let mut times: Vec<f64> = (0..200)
            .map(|_| {
                // A linear congruential generator picks the seek targets.
                random =
                    random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
                #[expect(clippy::disallowed_types, reason = "it measures wall time")]
                let start = std::time::Instant::now();
                experiment.seek(((u128::from(random) * u128::from(end)) >> 64) as u64);
                start.elapsed().as_secs_f64() * 1e3
            })
            .collect();
        times.sort_by(f64::total_cmp);
        println!(
            "{name}: median {:.2} ms, 95 % {:.2} ms, longest {:.2} ms; history {:.1} MiB, a copy {:.2} MiB",
            times[100],
            times[190],
            times[199],
            memory_bytes(&experiment) as f64 / f64::from(1 << 20),
            experiment.simulation().footprint() as f64 / f64::from(1 << 20)
        );
        assert!(times[100] < 50.0 && memory_bytes(&experiment) < 64 << 20);
    }
}
