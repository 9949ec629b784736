//! Counts the calls in a chain by making them.

use netsplit_lab::Experiment;
use netsplit_lab::present::design::design_report;
use netsplit_practice::{Answer, Problem};

use crate::suite::{Shown, Solved, kind, suite};

/// Handles a call at the first caller in `rows`, counts the calls that it causes, and returns whether it succeeds.
fn handle(rows: &[Vec<String>], counts: &mut [u32]) -> bool {
    let Some(row) = rows.first() else { return false };
    for _ in 0..=row[2].parse::<u32>().unwrap() {
        counts[0] += 1;
        if handle(&rows[1..], &mut counts[1..]) {
            return true;
        }
    }
    row[3] == "Returns a fallback response"
}

fn answer(rows: &[Vec<String>], counts: &[u32]) -> Answer {
    rows.iter().zip(counts).fold(Answer::default(), |answer, (row, count)| answer.with(&row[1], [count]))
}

/// Returns the answer in which each count follows from the one before and the layer's retry limit.
fn by_rule(rows: &[Vec<String>], rule: fn(u32, u32) -> u32) -> Answer {
    let mut count = 1;
    let next = |row: &Vec<String>| {
        count = rule(count, row[2].parse().unwrap());
        count
    };
    answer(rows, &Vec::from_iter(rows.iter().map(next)))
}

fn solve(shown: &Shown) -> Solved {
    let rows = &shown.tables[0].rows;
    assert!(
        shown
            .question
            .text
            .contains(&format!("{} answers every call with an error", rows[rows.len() - 1][1]))
    );
    let mut counts = vec![0; rows.len()];
    let class = match (handle(rows, &mut counts), rows.len()) {
        (true, _) => "fallback",
        (_, 2) => "two layers",
        _ => "three layers",
    };
    Solved {
        valid: vec![answer(rows, &counts)],
        class,
        mistaken: by_rule(rows, |calls, retries| calls + retries),
    }
}

const SHARES: &[(&str, f64)] = &[("two layers", 0.25), ("three layers", 0.5), ("fallback", 0.25)];

suite!(calls, "retry-load", solve, SHARES, 0xe1f4_3089);

fn problems() -> impl Iterator<Item = Problem> {
    (1..=12).map(|seed| Problem::new(kind("retry-load"), seed).unwrap())
}

#[test]
fn each_misconception_is_named() {
    for problem in problems() {
        let rows = &problem.tables()[0].rows;
        let mistake = |rule| problem.explain(&by_rule(rows, rule), 0).mistake.unwrap();
        if problem.question().text.contains("fallback") {
            assert!(mistake(|calls, retries| calls * (retries + 1)).ends_with("fallback"));
        } else {
            assert!(mistake(|calls, retries| calls + retries).ends_with("added"));
            assert!(mistake(|calls, retries| calls * retries).ends_with("first-attempt"));
        }
    }
}

#[test]
fn the_whole_run_has_the_calls_of_the_answer() {
    for problem in problems() {
        let mut run = Experiment::open(&problem.run()).unwrap();
        run.seek(run.duration());
        let report = design_report(&run).unwrap();
        assert_eq!(report.requests, 1);
        for part in &report.parts[1..] {
            assert_eq!(problem.solution().numbers(&part.name), Some(vec![part.calls as i64]));
        }
    }
}
