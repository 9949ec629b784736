//! Merges G-counters by their maximums, and OR-sets by the unions of their tags and tombstones.

use netsplit_lab::Experiment;
use netsplit_practice::{Answer, Problem};

use crate::suite::{SAMPLE, Shown, Solved, kind, list, suite};

fn solve(shown: &Shown) -> Solved {
    if shown.question.fields[0].id == "counts" { solve_counter(shown) } else { solve_set(shown) }
}

fn solve_counter(shown: &Shown) -> Solved {
    let count = |replica: usize, node: usize| shown.tables[0].rows[replica][node + 1].parse::<u32>().unwrap();
    let merge = |join: fn(u32, u32) -> u32| {
        let counts = [0, 1, 2].map(|node| join(count(0, node), count(1, node)));
        Answer::default().with("counts", counts).with("value", [counts.iter().sum::<u32>()])
    };
    assert!(count(0, 0) > count(1, 0) && count(1, 1) > count(0, 1), "the updates are not concurrent");
    Solved { valid: vec![merge(u32::max)], class: "counter", mistaken: merge(|one, other| one + other) }
}

/// Merges two sets with a rule that decides, from an item's tombstones, whether one of its tags stays.
fn merge_sets(shown: &Shown, stays: fn(&str, &[&str]) -> bool) -> Answer {
    let (mut tags, mut items) = (Vec::new(), Vec::new());
    for (one, other) in shown.tables[0].rows.iter().zip(&shown.tables[1].rows) {
        let [mut live, removed] = [1, 2].map(|column| [list(&one[column]), list(&other[column])].concat());
        live.retain(|tag| stays(tag, &removed));
        live.dedup();
        items.extend((!live.is_empty()).then_some(&one[0]));
        tags.extend(live);
    }
    Answer::default().with("tags", tags).with("items", items)
}

fn solve_set(shown: &Shown) -> Solved {
    let valid = merge_sets(shown, |tag, removed| !removed.contains(&tag));
    let mistaken = merge_sets(shown, |_, removed| removed.is_empty());
    assert_ne!(valid, mistaken, "no add is concurrent with a remove");
    Solved { valid: vec![valid], class: "set", mistaken }
}

suite!(merges, "crdt-merges", solve, &[("counter", 0.5), ("set", 0.5)], 0x374f_f70f);

#[test]
fn mistakes_are_named_and_their_planted_bugs_break_the_run() {
    for seed in 1..=SAMPLE {
        let problem = Problem::new(kind("crdt-merges"), seed).unwrap();
        let shown = Shown { question: problem.question(), tables: problem.tables() };
        let Solved { class, mistaken, .. } = solve(&shown);
        let mistake = |answer: &Answer| problem.explain(answer, 0).mistake;
        let buggy = if class == "counter" {
            assert_eq!(mistake(&mistaken), Some("practice-crdt-merges-mistake-adding"), "seed {seed}");
            mistaken
        } else {
            assert_eq!(mistake(&mistaken), Some("practice-crdt-merges-mistake-remove-wins"), "seed {seed}");
            let union = merge_sets(&shown, |_, _| true);
            assert_eq!(mistake(&union), Some("practice-crdt-merges-mistake-union"), "seed {seed}");
            union
        };
        assert_eq!(mistake(&Answer::default()), None, "seed {seed}");
        assert!(problem.mistaken_run(&problem.solution()).is_none(), "seed {seed}");
        let mut run = Experiment::open(&problem.mistaken_run(&buggy).unwrap().1).unwrap();
        run.seek(run.duration());
        assert!(!run.checks().invariant_violation_marks().is_empty(), "seed {seed}");
    }
}
