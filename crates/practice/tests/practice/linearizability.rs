//! Lists the valid orders and the minimal conflicts of a history by brute force.

use netsplit_practice::{Answer, Problem};

use crate::suite::{Shown, Solved, kind, suite};

#[derive(Clone, Copy, PartialEq)]
struct Operation<'a> {
    name: &'a str,
    is_write: bool,
    value: &'a str,
    start: u32,
    end: u32,
}

/// Returns every valid order of the operations on a register that holds `value`.
fn orders<'a>(operations: &[Operation<'a>], value: &str) -> Vec<Vec<&'a str>> {
    let mut found = if operations.is_empty() { vec![Vec::new()] } else { Vec::new() };
    for first in operations {
        if (first.is_write || first.value == value) && operations.iter().all(|it| it.end > first.start) {
            let rest = Vec::from_iter(operations.iter().copied().filter(|it| it != first));
            found.extend(
                orders(&rest, first.value).into_iter().map(|order| [vec![first.name], order].concat()),
            );
        }
    }
    found
}

fn subsets<T: Copy>(items: &[T]) -> impl Iterator<Item = Vec<T>> {
    (0..1 << items.len())
        .map(|bits| (0..items.len()).filter(|it| bits >> it & 1 == 1).map(|it| items[it]).collect())
}

fn yes(order: Vec<&str>) -> Answer {
    Answer::default().with("linearizable", ["yes"]).with("order", order)
}

fn no(set: Vec<&str>) -> Answer {
    Answer::default().with("linearizable", ["no"]).with("conflict", set)
}

fn solve(shown: &Shown) -> Solved {
    let initial = &shown.question.text.split_once("starts at ").unwrap().1[..1];
    let all = Vec::from_iter(shown.tables[0].rows.iter().map(|row| Operation {
        name: &row[0],
        is_write: row[2].starts_with("write"),
        value: row[2].rsplit(' ').next().unwrap(),
        start: row[3].parse().unwrap(),
        end: row[4].parse().unwrap(),
    }));
    assert!((5..=7).contains(&all.len()) && all.is_sorted_by_key(|it| it.start));
    assert!(all.iter().all(|one| all.iter().all(|other| one.end != other.start)));
    let conflicts = |set: &[Operation<'_>]| {
        let has_write = |value| value == initial || set.iter().any(|it| it.is_write && it.value == value);
        set.iter().all(|it| has_write(it.value)) && orders(set, initial).is_empty()
    };
    let minimal =
        subsets(&all).filter(|set| conflicts(set) && subsets(set).filter(|it| conflicts(it)).count() == 1);
    let mut valid = Vec::from_iter(orders(&all, initial).into_iter().map(yes));
    let class = if valid.is_empty() { "no" } else { "yes" };
    valid.extend(minimal.map(|set| no(set.iter().map(|it| it.name).collect())));

    // A student who goes by start time blames the first read that does not return the write that started last.
    let last_write = |read: &Operation<'_>| all.iter().rfind(|it| it.is_write && it.start < read.start);
    let read = all
        .iter()
        .find(|it| !it.is_write && it.value != last_write(it).map_or(initial, |it| it.value))
        .unwrap();
    let blamed = all
        .iter()
        .filter(|it| *it == read || Some(*it) == last_write(read) || it.is_write && it.value == read.value);
    Solved { valid, class, mistaken: no(blamed.map(|it| it.name).collect()) }
}

suite!(histories, "linearizability", solve, &[("yes", 0.5), ("no", 0.5)], 0xcb2a_4350);

#[test]
fn every_set_is_graded_and_each_wrong_answer_gets_its_own_feedback() {
    for seed in 1..=12 {
        let problem = Problem::new(kind("linearizability"), seed).unwrap();
        let shown = Shown { question: problem.question(), tables: problem.tables() };
        let valid = solve(&shown).valid;
        let names = Vec::from_iter(shown.tables[0].rows.iter().map(|row| row[0].as_str()));
        let orders = [yes(names.clone()), yes(names.iter().rev().copied().collect())];
        for answer in subsets(&names).skip(1).map(no).chain(orders.clone()).chain(valid.clone()) {
            let is_valid = valid.contains(&answer);
            assert_eq!(problem.is_solved_by(&answer), is_valid, "seed {seed}: {answer:?}");
            let has_flaw = problem.explain(&answer, 0).flaw.is_some();
            assert_eq!(has_flaw, !is_valid, "seed {seed}: {answer:?}");
        }
        assert_eq!(problem.explain(&orders[0], 0).mistake, Some("practice-linearizability-mistake-start"));
    }
}

#[test]
fn the_run_has_the_problems_clients_and_calls() {
    for seed in 1..=8 {
        let problem = Problem::new(kind("linearizability"), seed).unwrap();
        let (run, rows) = (problem.run(), &problem.tables()[0].rows);
        // The first request writes the initial value.
        let requests = Vec::from_iter(run.operations[1..].iter().map(|it| (&*it.client, &*it.f)));
        let shown = Vec::from_iter(rows.iter().map(|row| (&*row[1], row[2].split(' ').next().unwrap())));
        assert_eq!(requests, shown, "seed {seed}");
    }
}
