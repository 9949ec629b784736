//! Decides votes by figure 2 of the Raft paper.

use netsplit_lab::Experiment;
use netsplit_practice::{Answer, Problem};

use crate::suite::{Shown, Solved, kind, list, suite};

fn solve(shown: &Shown) -> Solved {
    let cell = |table: usize, row: usize| shown.tables[table].rows[row][1].as_str();
    let number = |text: &str| text.parse::<u64>().unwrap();
    let [term, index, last_term] = [0, 2, 3].map(|row| number(cell(0, row)));
    let (own_term, log) = (number(cell(1, 0)), Vec::from_iter(list(cell(1, 2)).into_iter().map(number)));
    let (own_index, own_last_term) = (log.len() as u64, log[log.len() - 1]);
    let answers = |log_field: &'static str, is_log_current: bool| {
        let mut reasons = Vec::new();
        reasons.extend((term < own_term).then_some("term"));
        reasons.extend(
            (term == own_term && ![cell(0, 1), "none"].contains(&cell(1, 1))).then_some("candidateId"),
        );
        reasons.extend((!is_log_current).then_some(log_field));
        let (vote, class) = reasons.first().map_or(("grant", "grant"), |reason| ("deny", reason));
        reasons.extend(reasons.is_empty().then_some(log_field));
        let answer = |reason| {
            Answer::default().with("vote", [vote]).with("reason", [reason]).with("term", [term.max(own_term)])
        };
        (Vec::from_iter(reasons.into_iter().map(answer)), class)
    };
    let by_length = answers("lastLogIndex", index >= own_index);
    let (valid, class) = if last_term == own_last_term {
        by_length.clone()
    } else {
        answers("lastLogTerm", last_term > own_last_term)
    };
    Solved { valid, class, mistaken: by_length.0[0].clone() }
}

const SHARES: &[(&str, f64)] = &[
    ("grant", 0.5),
    ("term", 0.125),
    ("candidateId", 0.125),
    ("lastLogIndex", 0.125),
    ("lastLogTerm", 0.125),
];

suite!(votes, "raft-votes", solve, SHARES, 0x5726_e3a0);

#[test]
fn a_wrongly_granted_vote_leads_to_a_run_that_violates_safety() {
    let granted = Answer::default().with("vote", ["grant"]).with("reason", ["lastLogIndex"]);
    let problems = (1..=40).map(|seed| Problem::new(kind("raft-votes"), seed).unwrap());
    let (problem, (harm, scenario)) =
        problems.filter_map(|it| Some((it.clone(), it.mistaken_run(&granted)?))).next().unwrap();
    assert!(harm.contains("without committed entry") && problem.mistaken_run(&problem.solution()).is_none());
    let mut run = Experiment::open(&scenario).unwrap();
    run.seek(run.duration());
    assert!(!run.checks().invariant_violation_marks().is_empty());
}
