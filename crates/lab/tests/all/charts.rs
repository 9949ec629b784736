//! The lines and lanes that a run offers.

use netsplit_lab::run::experiment::Experiment;
use netsplit_protocols::registry;
use netsplit_protocols::registry::PATTERNS;
use netsplit_scenario::{Duration, Fault, Mode, Scenario, Target};

#[test]
fn latency_from_the_intended_start_gets_a_line_only_if_it_differs() {
    let mut scenario = Scenario::new("load_balancing", "round_robin");
    scenario.duration = Duration::from_secs(10);
    scenario.workload.mode = Mode::Open;
    scenario.workload.rate = 20.0;
    let lines = |scenario: &Scenario| {
        let mut experiment = Experiment::open(scenario).expect("valid");
        experiment.seek(scenario.duration.0);
        let latency = experiment.time_series().charts().into_iter().find(|chart| chart.id == "latency");
        latency.map(|chart| chart.lines).unwrap_or_default()
    };
    assert_eq!(lines(&scenario).len(), 2);
    // A paused client sends its overdue requests when it resumes.
    let mut pause = Fault::new(Duration::from_secs(2), "pause");
    (pause.lasts, pause.target) = (Some(Duration::from_secs(2)), Target::Node("c1".to_owned()));
    scenario.faults.push(pause);
    let lines = lines(&scenario);
    assert_eq!(lines.len(), 3);
    let max = |index: usize| lines[index].values.iter().flatten().copied().fold(0.0, f64::max);
    assert!(max(2) > 1500.0 && max(1) < max(2), "{} and {}", max(1), max(2));
    assert!(lines[1].values.iter().zip(&lines[2].values).all(|(p99, intended)| intended >= p99), "{lines:?}");
}

#[test]
fn the_timeline_has_at_most_four_lanes() {
    for pattern in PATTERNS {
        for algorithm in registry::algorithms_of(pattern) {
            let experiment = Experiment::open(&Scenario::new(pattern.id, algorithm.id)).expect("valid");
            let lanes = 1 + experiment.instance().lanes().len() + experiment.time_series().amounts().len();
            assert!(lanes <= 4, "{}: {lanes}", algorithm.id);
        }
    }
}
