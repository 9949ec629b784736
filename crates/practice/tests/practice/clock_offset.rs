//! Estimates offsets by intersecting the two constraints that a request and its reply put on them.

use netsplit_lab::Experiment;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_practice::{Answer, Problem, parse_whole_number};

use crate::suite::{Shown, Solved, kind, suite};

fn answer(offset: i64, bound: i64) -> Answer {
    Answer::default().with("offset", [offset]).with("bound", [bound])
}

fn timestamps(shown: &Shown) -> [i64; 4] {
    [0, 1, 2, 3].map(|row| shown.tables[0].rows[row][3].parse().unwrap())
}

fn solve(shown: &Shown) -> Solved {
    let [t1, t2, t3, t4] = timestamps(shown);
    // Neither message can arrive before it is sent.
    let (lowest, highest) = (t3 - t4, t2 - t1);
    assert_eq!((lowest + highest) % 2, 0, "the answers are integers");
    let (offset, bound) = ((lowest + highest) / 2, (highest - lowest) / 2);
    let valid = [0, -1, 1].iter().flat_map(|a| [0, -1, 1].map(|b| answer(offset + a, bound + b)));
    let class = if offset < 0 { "negative" } else { "positive" };
    Solved { valid: valid.collect(), class, mistaken: answer(offset, (t4 - t1) / 2) }
}

suite!(offsets, "clock-offset", solve, &[("negative", 0.5), ("positive", 0.5)], 0xf82d_ea62);

#[test]
fn a_mistake_is_named_only_if_it_gives_the_answer() {
    for seed in 1..=20 {
        let problem = Problem::new(kind("clock-offset"), seed).unwrap();
        let [t1, t2, t3, t4] = timestamps(&Shown { question: problem.question(), tables: problem.tables() });
        let [offset, bound] = ["offset", "bound"].map(|id| problem.solution().numbers(id).unwrap()[0]);
        let mistake = |offset, bound| {
            problem.explain(&answer(offset, bound), 0).mistake?.strip_prefix("practice-clock-offset-mistake-")
        };
        assert_eq!(mistake(offset, (t4 - t1) / 2), Some("processing"));
        assert_eq!(mistake(t3 - (t1 + t4) / 2, (t4 - t1) / 2), Some("processing"));
        assert_eq!(mistake(-offset, bound), Some("sign"));
        assert_eq!(mistake(t2 - t1, bound), Some("one-way"));
        assert_eq!(mistake(i64::MIN, 99), None);
    }
}

#[test]
fn a_close_answer_is_right_and_is_shown_the_exact_one() {
    let marks = Problem::new(kind("clock-offset"), 1).unwrap().grade(&answer(85, 13));
    let marks = Vec::from_iter(marks.iter().map(|mark| (mark.is_right, &*mark.given, &*mark.correct)));
    assert_eq!(marks, [(true, "85 ms (close enough)", "84 ms"), (true, "13 ms", "13 ms")]);
}

#[test]
fn a_whole_number_can_be_typed_in_many_ways() {
    for text in ["-42", "-42.0", "-42,00", "-42.", "−42", "– 42", " -042 ms", "-42.0ms", "－４２"] {
        assert_eq!(parse_whole_number(text), Some(-42), "{text}");
    }
    for text in ["+42", "± 42", "+/-42", "+-42 ms"] {
        assert_eq!(parse_whole_number(text), Some(42), "{text}");
    }
    for text in ["", "-", ".0", "4.2", "4,2", "4 2", "42,000", "84/2", "4e1", "42 s", "40-2"] {
        assert_eq!(parse_whole_number(text), None, "{text}");
    }
}

#[test]
fn the_stage_shows_the_same_estimate() {
    for seed in 1..=10 {
        let problem = Problem::new(kind("clock-offset"), seed).unwrap();
        let [offset, bound] = ["offset", "bound"].map(|id| problem.solution().numbers(id).unwrap()[0]);
        let scenario = problem.run();
        let mut run = Experiment::open(&scenario).unwrap();
        run.seek(run.duration());
        let scene = stage_snapshot(&run, &run.frame(), None, &scenario.moments[0].spotlight.subjects).scene;
        let counter = format!("{:?}", scene.counters[1]).replace('−', "-");
        assert!(
            counter.contains(&format!("\"{offset:+}\"")) && counter.contains(&format!("± {bound}")),
            "{counter}"
        );
        assert!(run.checks().invariant_violation_marks().is_empty());
    }
}
