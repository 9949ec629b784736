//! Takes the first R responses, and the highest version among them.

use netsplit_lab::Experiment;
use netsplit_lab::run::experiment::bookmark::saved_cursor;
use netsplit_practice::{Answer, Problem};

use crate::suite::{Shown, Solved, kind, suite};

fn solve(shown: &Shown) -> Solved {
    let size = |name: &str| {
        let text = shown.question.text.split_once(&format!("{name} = ")).unwrap().1;
        text[..1].parse::<usize>().unwrap()
    };
    let number = |cell: &str| cell.trim_end_matches(" ms").parse::<u64>().unwrap();
    let mut rows = Vec::from_iter(&shown.tables[0].rows);
    netsplit_lab::small::sort_by_key(&mut rows, |row| number(&row[3]));
    assert_eq!(rows.len(), size("N"));
    assert!(rows.windows(2).all(|pair| pair[0][3] != pair[1][3]), "two responses arrive together");
    assert!(rows.iter().all(|one| rows.iter().all(|other| (one[1] == other[1]) == (one[2] == other[2]))));
    let quorum = &rows[..size("R")];
    let newest = quorum.iter().max_by_key(|row| number(&row[2])).unwrap();
    let count = |value: &str| quorum.iter().filter(|row| row[1] == value).count();
    let commonest = quorum.iter().max_by_key(|row| (count(&row[1]), number(&row[2]))).unwrap();
    let is_stale = rows.iter().filter(|row| number(&row[2]) > number(&newest[2])).count() >= size("W");
    let answer = |value: &str| {
        Answer::default().with("responders", quorum.iter().map(|row| &row[0])).with("value", [value])
    };
    let class = if is_stale { "stale" } else { "fresh" };
    Solved { valid: vec![answer(&newest[1])], class, mistaken: answer(&commonest[1]) }
}

suite!(reads, "quorum-reads", solve, &[("stale", 1.0 / 3.0), ("fresh", 2.0 / 3.0)], 0xdabe_bf09);

#[test]
fn the_feedback_names_a_stale_read_and_the_majority_mistake() {
    for seed in 1..=40 {
        let problem = Problem::new(kind("quorum-reads"), seed).unwrap();
        let solved = solve(&Shown { question: problem.question(), tables: problem.tables() });
        let explanation = problem.explain(&solved.mistaken, 0);
        assert_eq!(explanation.checks[2].outcome == "Yes", solved.class == "stale", "seed {seed}");
        let expected =
            (solved.mistaken != solved.valid[0]).then_some("practice-quorum-reads-mistake-majority");
        assert_eq!(explanation.mistake, expected, "seed {seed}");
    }
}

#[test]
fn the_run_opens_with_the_responses_on_their_way() {
    let problem = Problem::new(kind("quorum-reads"), 1).unwrap();
    let mut run = Experiment::open(&problem.run()).unwrap();
    let cursor = saved_cursor(&run).unwrap();
    run.seek(cursor);
    let responses = run.simulation().core().in_flight().filter(|it| cursor - it.sent <= 1_000_000);
    assert_eq!(responses.count(), problem.tables()[0].rows.len());
}
