//! Solves the problems about events by following lanes and arrows, without any clock.

use netsplit_practice::Answer;

use crate::suite::{Shown, Solved, list, suite};

fn events(shown: &Shown) -> Vec<&str> {
    shown.tables[0].rows.iter().flat_map(|row| list(&row[1])).collect()
}

/// Returns whether a chain of steps and messages leads from one event to another, or they are the same.
fn reaches(shown: &Shown, from: &str, to: &str) -> bool {
    let is_on_lane = |a: &str, b: &str| a[..1] == b[..1] && a <= b;
    is_on_lane(from, to)
        || shown.tables[1].rows.iter().any(|row| is_on_lane(from, &row[1]) && reaches(shown, &row[2], to))
}

fn solve_vectors(shown: &Shown) -> Solved {
    let is_receive = |event: &str| shown.tables[1].rows.iter().any(|row| row[2] == event);
    let answer = |counts: &dyn Fn(&str) -> bool| {
        shown.question.fields.iter().fold(Answer::default(), |answer, field| {
            let past = || {
                events(shown).into_iter().filter(|event| counts(event) && reaches(shown, event, &field.label))
            };
            answer.with(
                &field.id,
                ["A", "B", "C"].map(|lane| past().filter(|event| event.starts_with(lane)).count()),
            )
        })
    };
    let messages = &shown.tables[1].rows;
    let has_two_hops = shown.question.fields.iter().any(|field| {
        let last = messages.iter().find(|row| row[2] == field.label);
        last.is_some_and(|last| {
            messages.iter().any(|first| {
                first[1][..1] != last[2][..1] && first[2][..1] == last[1][..1] && first[2] < last[1]
            })
        })
    });
    let class = if has_two_hops { "two hops" } else { "direct" };
    Solved { valid: vec![answer(&|_| true)], class, mistaken: answer(&|event| !is_receive(event)) }
}

suite!(vector_clocks, "vector-clocks", solve_vectors, &[("two hops", 1.0)], 0xf8d0_b271);

fn solve_concurrent(shown: &Shown) -> Solved {
    let marked = shown.question.title.trim_end_matches('?').rsplit(' ').next().unwrap();
    let concurrent = Vec::from_iter(
        events(shown).into_iter().filter(|it| !reaches(shown, it, marked) && !reaches(shown, marked, it)),
    );
    // The tables have no times, so this student goes by the events' numbers.
    let later = concurrent.iter().filter(|event| event[1..] > marked[1..]);
    let mistaken = Answer::default().with("concurrent", later);
    let class = ["none", "one", "two", "three", "four"][concurrent.len()];
    Solved { valid: vec![Answer::default().with("concurrent", concurrent)], class, mistaken }
}

const COUNTS: &[(&str, f64)] = &[("one", 0.25), ("two", 0.25), ("three", 0.25), ("four", 0.25)];

suite!(concurrent_events, "concurrent-events", solve_concurrent, COUNTS, 0xa314_9c80);

fn solve_cut(shown: &Shown) -> Solved {
    let inside = Vec::from_iter(shown.tables[2].rows.iter().flat_map(|row| list(&row[1])));
    let blame = |from: usize, to: usize| {
        let crossing = shown.tables[1]
            .rows
            .iter()
            .filter(|row| inside.contains(&&*row[from]) && !inside.contains(&&*row[to]));
        Vec::from_iter(
            crossing.map(|row| Answer::default().with("consistent", ["no"]).with("message", [&row[0]])),
        )
    };
    let (orphans, mistaken) = (blame(2, 1), blame(1, 2).remove(0));
    match orphans.is_empty() {
        true => Solved {
            valid: vec![Answer::default().with("consistent", ["yes"])],
            class: "consistent",
            mistaken,
        },
        false => Solved { valid: orphans, class: "inconsistent", mistaken },
    }
}

suite!(
    consistent_cuts,
    "consistent-cuts",
    solve_cut,
    &[("consistent", 0.5), ("inconsistent", 0.5)],
    0x4f9c_7427
);
