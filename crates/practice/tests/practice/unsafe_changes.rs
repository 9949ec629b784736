//! Replays the counterexamples, because no solver can decide whether a change is safe.

use std::collections::BTreeSet;

use netsplit_lab::Experiment;
use netsplit_lab::scenario::Scenario;
use netsplit_practice::{Answer, Problem};

use crate::suite::{ALL, SAMPLE, check_links, check_presentation, kind};

const LETTERS: [&str; 6] = ["A", "B", "C", "D", "E", "F"];

fn problem(seed: u64) -> Problem {
    Problem::new(kind("unsafe-changes"), seed).unwrap()
}

fn attack<T: ToString>(faults: impl IntoIterator<Item = T>) -> Answer {
    Answer::default().with("safe", ["no"]).with("faults", faults)
}

/// Runs a scenario to its end, and returns the ids of the invariants that it violates.
fn violations(scenario: &Scenario) -> Vec<&'static str> {
    let mut run = Experiment::open(scenario).unwrap();
    run.seek(run.duration());
    run.checks().invariant_violations().iter().map(|violation| violation.invariant).collect()
}

/// An entry that is on too few disks is only at risk.
fn is_unsafe(scenario: &Scenario) -> bool {
    violations(scenario).iter().any(|invariant| *invariant != "durability")
}

fn check(seeds: u64) {
    let (mut safe_count, mut fingerprints) = (0, BTreeSet::new());
    for seed in 1..=seeds {
        let problem = problem(seed);
        let (solution, mut run) = (problem.solution(), problem.run());
        let is_safe = solution.has("safe", "yes");
        assert!(problem.is_solved_by(&solution), "seed {seed}");
        assert_eq!(problem.explain(&solution, 0).mistake, None, "seed {seed}");
        assert_eq!(problem.is_solved_by(&Answer::default().with("safe", ["yes"])), is_safe, "seed {seed}");
        assert_eq!(is_unsafe(&run), !is_safe, "seed {seed}");
        run.system.params.clear();
        assert_eq!(violations(&run), [""; 0], "seed {seed}: the faults break standard Raft");

        let needed = solution.get("faults");
        let smaller = needed.iter().map(|omitted| attack(needed.iter().filter(|it| *it != omitted)));
        for wrong in smaller.chain([attack(LETTERS), attack([""; 0]), Answer::default()]) {
            assert!(!problem.is_solved_by(&wrong), "seed {seed}: {wrong:?}");
        }
        check_presentation(&problem, &attack(LETTERS));
        safe_count += u64::from(is_safe);
        fingerprints.insert(problem.fingerprint());
    }
    println!("unsafe-changes: {safe_count} of {seeds} are safe, {} differ", fingerprints.len());
    assert!((safe_count as f64 / seeds as f64 - 1.0 / 3.0).abs() <= 1.75 / (seeds as f64).sqrt());
    assert!(fingerprints.len() as u64 * 2 > seeds);
}

/// Grades all 63 choices of faults, and replays the rejected ones to the end.
fn check_every_subset(problem: &Problem) {
    for bits in 1..1 << LETTERS.len() {
        let answer = attack((0..LETTERS.len()).filter(|index| bits >> index & 1 == 1).map(|it| LETTERS[it]));
        let context = format!("seed {}: {answer:?}", problem.seed());
        let harmless_run = problem.mistaken_run(&answer);
        // Only a run that violates safety is not offered, so this also fails if faults break a safe change.
        assert_eq!(problem.is_solved_by(&answer), harmless_run.is_none(), "{context}");
        assert!(harmless_run.is_none_or(|(_, run)| !is_unsafe(&run)), "{context}");
        let explanation = problem.explain(&answer, 0);
        assert!(
            !format!("{:?}", (&explanation.reason, &explanation.checks)).contains("practice-"),
            "{context}"
        );
        if problem.is_solved_by(&answer) {
            let shrunk = Vec::from_iter(explanation.checks.iter().filter_map(|check| check.letter));
            assert!(shrunk.iter().all(|letter| answer.has("faults", &letter.to_string())), "{context}");
            assert!(problem.is_solved_by(&attack(shrunk)) && explanation.mistake.is_none(), "{context}");
        }
    }
}

#[test]
fn a_sample_is_replayed() {
    check(SAMPLE);
    check_every_subset(&problem(1));
    check_links(kind("unsafe-changes"), 0x39a2_cd06);
}

#[test]
fn a_thousand_seeds_are_replayed() {
    check(ALL);
    let mut changes = BTreeSet::new();
    for problem in (1..=200).map(problem) {
        if changes.insert(problem.to_json()["problem"]["givens"]["change"].to_string()) {
            check_every_subset(&problem);
        }
    }
    assert_eq!(changes.len(), 12);
}
