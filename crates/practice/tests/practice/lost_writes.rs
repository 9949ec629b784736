//! Finds the lost writes by comparing the acknowledgments with the promoted follower's log.

use netsplit_lab::Experiment;
use netsplit_practice::{Answer, Problem};

use crate::suite::{SAMPLE, Shown, Solved, kind, list, suite};

fn solve(shown: &Shown) -> Solved {
    let promoted = shown.tables[0].rows.iter().find(|row| row[1] == "promoted").unwrap();
    assert!(shown.question.text.contains(&format!("promotes {}", promoted[0])));
    let missing = || shown.tables[1].rows.iter().filter(|row| !list(&promoted[2]).contains(&row[0].as_str()));
    let lost = Vec::from_iter(missing().filter(|row| row[1] == "Yes").map(|row| &row[0]));
    Solved {
        class: if lost.is_empty() { "none" } else { "some" },
        valid: vec![Answer::default().with("lost", lost)],
        mistaken: Answer::default().with("lost", missing().map(|row| &row[0])),
    }
}

suite!(failovers, "lost-writes", solve, &[("none", 0.25), ("some", 0.75)], 0xd973_48c4);

#[test]
fn the_run_reports_a_loss_only_if_the_answer_has_one() {
    for seed in 1..=SAMPLE {
        let problem = Problem::new(kind("lost-writes"), seed).unwrap();
        let mut run = Experiment::open(&problem.run()).unwrap();
        run.seek(run.duration());
        let has_violation = !run.checks().invariant_violations().is_empty();
        assert_eq!(has_violation, !problem.solution().get("lost").is_empty(), "seed {seed}");
    }
}

#[test]
fn choosing_every_discarded_write_is_named_as_a_mistake() {
    for seed in 1..=SAMPLE {
        let problem = Problem::new(kind("lost-writes"), seed).unwrap();
        let wrong = solve(&Shown { question: problem.question(), tables: problem.tables() }).mistaken;
        let expected = (!problem.is_solved_by(&wrong)).then_some("practice-lost-writes-mistake-unacked");
        assert_eq!(problem.explain(&wrong, 0).mistake, expected, "seed {seed}");
    }
}
