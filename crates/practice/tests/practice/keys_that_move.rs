//! Walks around the ring from each key, with and without the node that joins or leaves.

use netsplit_lab::Experiment;
use netsplit_lab::run::experiment::bookmark::saved_cursor;
use netsplit_practice::{Answer, Problem};

use crate::suite::{Shown, Solved, kind, suite};

/// The directions in which a key can look for its owner, as steps modulo 100.
const CLOCKWISE: u32 = 1;
const COUNTERCLOCKWISE: u32 = 99;

fn solve(shown: &Shown) -> Solved {
    let nodes = &shown.tables[0].rows;
    let subject = nodes.iter().find(|row| row[2] != "stays").unwrap();
    let keys = Vec::from_iter(shown.tables[1].rows.iter().map(|row| row[0].parse::<u32>().unwrap()));
    let owner = |key: u32, step: u32, has_subject: bool| {
        let mut walk = (0..100).map(|count| ((key + count * step) % 100).to_string());
        let node_at =
            |position| nodes.iter().find(|row| row[1] == position && (has_subject || *row != subject));
        &walk.find_map(node_at).unwrap()[0]
    };
    let moved = |step| {
        Vec::from_iter(keys.iter().filter(|key| owner(**key, step, true) != owner(**key, step, false)))
    };
    let answer = |step| {
        Answer::default().with("keys", moved(step)).with("node", [owner(*moved(step)[0], step, false)])
    };
    let wraps = moved(CLOCKWISE).iter().any(|key| **key > subject[1].parse().unwrap());
    let class = match (subject[2] == "joins", wraps) {
        (true, true) => "join past zero",
        (true, false) => "join",
        (false, true) => "leave past zero",
        (false, false) => "leave",
    };
    Solved { valid: vec![answer(CLOCKWISE)], class, mistaken: answer(COUNTERCLOCKWISE) }
}

const SHARES: &[(&str, f64)] = &[
    ("join", 1.0 / 3.0),
    ("join past zero", 1.0 / 6.0),
    ("leave", 1.0 / 3.0),
    ("leave past zero", 1.0 / 6.0),
];

suite!(rings, "keys-that-move", solve, SHARES, 0x5e6a_66ba);

#[test]
fn the_wrong_arc_is_named_and_the_run_copies_the_keys_in_the_answer() {
    for seed in 1..=20 {
        let problem = Problem::new(kind("keys-that-move"), seed).unwrap();
        let mistaken = solve(&Shown { question: problem.question(), tables: problem.tables() }).mistaken;
        assert_eq!(problem.explain(&mistaken, 0).mistake, Some("practice-keys-that-move-mistake-arc"));
        let mut run = Experiment::open(&problem.run()).unwrap();
        let [before, after] =
            [saved_cursor(&run).unwrap(), run.duration()].map(|time| key_counts(&mut run, time));
        let gained: u64 = after.iter().zip(&before).map(|(new, old)| new.saturating_sub(*old)).sum();
        assert_eq!((before.iter().sum::<u64>(), after.iter().sum::<u64>()), (8, 8), "seed {seed}");
        assert_eq!(gained as usize, problem.solution().get("keys").len(), "seed {seed}");
    }
}

/// Returns the number of keys that each node stores at a time.
fn key_counts(run: &mut Experiment, time: u64) -> [u64; 10] {
    run.seek(time);
    let mut counts = [0; 10];
    for share in run.simulation().overview().partitioning.shares {
        counts[share.node as usize] = share.keys;
    }
    counts
}
