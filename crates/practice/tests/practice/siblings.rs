//! Finds the surviving versions by comparing every pair of clocks.

use netsplit_practice::{Answer, Problem};

use crate::suite::{SAMPLE, Shown, Solved, kind, suite};

fn clocks(rows: &[Vec<String>]) -> Vec<Vec<u32>> {
    rows.iter().map(|row| row[1..].iter().map(|cell| cell.parse().unwrap()).collect()).collect()
}

fn solve(shown: &Shown) -> Solved {
    let rows = &shown.tables[0].rows;
    let clocks = clocks(rows);
    let unbeaten = |beats: fn(&[u32], &[u32]) -> bool| {
        let survivors =
            rows.iter().zip(&clocks).filter(|(_, it)| !clocks.iter().any(|other| beats(other, it)));
        Answer::default().with("survivors", survivors.map(|(row, _)| &row[0]))
    };
    let valid = unbeaten(|new, old| new != old && new.iter().zip(old).all(|(new, old)| new >= old));
    let mistaken = unbeaten(|new, old| new.iter().sum::<u32>() > old.iter().sum());
    // The explanation says that each survivor is alone in having the highest counter for some node.
    for (row, clock) in rows.iter().zip(&clocks) {
        let leads = |node: usize| clocks.iter().filter(|other| other[node] >= clock[node]).count() == 1;
        assert_eq!((0..clock.len()).any(leads), valid.has("survivors", &row[0]), "{clocks:?}");
    }
    Solved { class: ["one", "two", "three"][valid.get("survivors").len() - 1], valid: vec![valid], mistaken }
}

const SHARES: &[(&str, f64)] = &[("one", 1.0 / 3.0), ("two", 1.0 / 3.0), ("three", 1.0 / 3.0)];

suite!(survivors, "siblings", solve, SHARES, 0xa401_c639);

#[test]
fn comparing_sums_is_named_whenever_it_gives_a_wrong_answer() {
    for seed in 1..=SAMPLE {
        let problem = Problem::new(kind("siblings"), seed).unwrap();
        let Solved { class, mistaken, .. } =
            solve(&Shown { question: problem.question(), tables: problem.tables() });
        let expected = (class != "one").then_some("practice-siblings-mistake-sums");
        assert_eq!(problem.explain(&mistaken, 0).mistake, expected, "seed {seed}");
    }
}
