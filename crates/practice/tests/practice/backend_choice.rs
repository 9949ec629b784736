//! Routes requests by least connections, and replays the run behind each problem.

use netsplit_lab::Experiment;
use netsplit_lab::run::experiment::statistics::OperationCounts;
use netsplit_practice::{Answer, Problem};

use crate::suite::{Shown, Solved, kind, list, suite};

/// A balancer's idea of the backends.
#[derive(Clone, Copy, PartialEq)]
enum Policy {
    LeastConnections,
    AvoidsErrors,
    CountsErrors,
    RoundRobin,
}

fn route(shown: &Shown, policy: Policy) -> Answer {
    let backends = &shown.tables[0].rows;
    let is_broken = |backend: usize| backends[backend][2] == "Error";
    let parse_ends = |row: &Vec<String>| list(&row[3]).iter().filter_map(|it| it.parse().ok()).collect();
    let mut ends: Vec<Vec<u32>> = backends.iter().map(parse_ends).collect();
    let mut answer = Answer::default();
    for (turn, request) in shown.tables[1].rows.iter().enumerate() {
        let now: u32 = request[1].parse().unwrap();
        assert!(!ends.concat().contains(&now), "a request ends just as another one arrives");
        let count = |backend: &usize| ends[*backend].iter().filter(|end| **end > now).count();
        let candidates = (0..3).filter(|backend| policy != Policy::AvoidsErrors || !is_broken(*backend));
        let backend =
            if policy == Policy::RoundRobin { turn % 3 } else { candidates.min_by_key(count).unwrap() };
        let tied = (0..3).filter(|other| count(other) == count(&backend)).count();
        assert!(policy != Policy::LeastConnections || tied == 1, "backends tie");
        let stays = policy == Policy::CountsErrors && is_broken(backend);
        ends[backend].push(if stays { u32::MAX } else { now + backends[backend][1].parse::<u32>().unwrap() });
        answer = answer.with(&request[0], [&backends[backend][0]]);
    }
    answer
}

fn solve(shown: &Shown) -> Solved {
    let is_broken = shown.tables[0].rows.iter().any(|row| row[2] == "Error");
    let valid = route(shown, Policy::LeastConnections);
    assert_ne!(valid, route(shown, Policy::RoundRobin));
    let class = if is_broken { "broken" } else { "healthy" };
    Solved { valid: vec![valid], class, mistaken: route(shown, Policy::AvoidsErrors) }
}

suite!(routes, "backend-choice", solve, &[("broken", 0.75), ("healthy", 0.25)], 0xcbc0_11fd);

fn problems() -> impl Iterator<Item = (Problem, Shown)> {
    (1..=12).map(|seed| {
        let problem = Problem::new(kind("backend-choice"), seed).unwrap();
        let shown = Shown { question: problem.question(), tables: problem.tables() };
        (problem, shown)
    })
}

#[test]
fn each_misconception_is_named() {
    let mistakes = [
        (Policy::AvoidsErrors, "avoided"),
        (Policy::CountsErrors, "errors"),
        (Policy::RoundRobin, "round-robin"),
    ];
    for (policy, name) in mistakes {
        let mut wrong = 0;
        for (problem, shown) in problems() {
            let answer = route(&shown, policy);
            let expected =
                (!problem.is_solved_by(&answer)).then(|| format!("practice-backend-choice-mistake-{name}"));
            assert_eq!(problem.explain(&answer, 0).mistake, expected.as_deref(), "seed {}", problem.seed());
            wrong += usize::from(expected.is_some());
        }
        assert!(wrong > 0, "{name}");
    }
}

#[test]
fn the_run_fails_the_requests_that_go_to_the_broken_backend() {
    for (problem, shown) in problems() {
        let mut run = Experiment::open(&problem.run()).unwrap();
        run.seek(run.duration());
        let OperationCounts { ok: succeeded, failed, overdue: unknown } = run.operation_counts();
        assert_eq!(succeeded + failed + unknown, run.document().operations.len() as u64);
        let broken = shown.tables[0].rows.iter().find(|row| row[2] == "Error");
        let is_error = |id: &&str| broken.is_some_and(|row| problem.solution().has(id, &row[0]));
        let errors = ["A", "B", "C", "D", "E"].into_iter().filter(is_error).count() as u64;
        // The broken backend's earlier requests end with an error too.
        assert!(
            failed + unknown >= errors && (errors > 0) == (failed + unknown > 0),
            "seed {}",
            problem.seed()
        );
    }
}
