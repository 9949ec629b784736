//! Checks that the incremental checker gives the right verdict for every prefix, however its work is sliced.

use crate::common::Rng;
use crate::common::multi_key::{Params, history};
use netsplit_checker::brute;
use netsplit_checker::linear::{End, Op, Ops, registers};
use netsplit_checker::live::LiveChecker;
use netsplit_checker::model::Model;
use netsplit_checker::{Event, History, Outcome, Record};

/// Finds all violations by brute force, ignoring the completion of each before looking for the next.
fn brute_force_violations(records: &[Record]) -> Vec<usize> {
    let mut found = Vec::new();
    for (_, mut ops) in registers(records) {
        while let Some(op) = brute::first_violation(&ops, Model::Register) {
            let position = ops.list()[op].end.position().expect("a violating operation has completed");
            found.push(position as usize);
            ops = ignore_completion(&ops, position);
        }
    }
    found.sort_unstable();
    found
}

fn ignore_completion(ops: &Ops, position: u32) -> Ops {
    ops.filter_map(|_, op| {
        Some(if op.end.position() == Some(position) { Op { end: End::Unknown, ..*op } } else { *op })
    })
}

fn random_params(rng: &mut Rng) -> Params {
    Params {
        ops: 4 + rng.below(8),
        clients: 2 + rng.below(3),
        keys: 1 + rng.below(2),
        values: [0, 0, 2, 3][rng.below(4) as usize],
        cas: rng.one_in(3),
        unknown_one_in: [0, 4, 8][rng.below(3) as usize],
        corrupt_one_in: [0, 3, 6][rng.below(3) as usize],
    }
}

fn records_of(live: &LiveChecker) -> Vec<usize> {
    live.violations().iter().map(|violation| violation.record).collect()
}

#[test]
fn every_prefix_gets_its_own_verdict() {
    let mut rng = Rng(11);
    let (mut violated, mut violated_repeatedly) = (0, 0);
    for round in 0..6_000 {
        let params = random_params(&mut rng);
        let history = history(&mut rng, params);
        let mut live = LiveChecker::new();
        // Feed the checker in slices of random size while the history grows.
        let mut partial = History::new();
        for record in history.records() {
            match &record.entry {
                Event::Invoke(call) => {
                    partial.invoke(record.process, call.clone(), record.time, record.event);
                }
                Event::Complete { invoke, outcome } => {
                    partial.complete(*invoke, *outcome, record.time, record.event);
                }
            }
            live.feed(&partial, u64::from(rng.below(6)));
        }
        while !live.feed(&history, 1 + u64::from(rng.below(9))) {}
        let mut unsliced = LiveChecker::new();
        assert!(unsliced.feed(&history, u64::MAX));
        assert_eq!(records_of(&live), records_of(&unsliced), "{round} {params:?} {:#?}", history.records());
        assert_eq!(live.records_fed(), history.records().len());
        let all = brute_force_violations(history.records());
        assert_eq!(records_of(&live), all, "{round} {params:?} {:#?}", history.records());
        violated += usize::from(!all.is_empty());
        violated_repeatedly += usize::from(all.len() > 1);
        if round % 4 == 0 {
            let last = history.records().last().map_or(0, |record| record.event);
            for event in 0..=last {
                let prefix = history.prefix(event);
                let summary = live.as_of(event);
                let expected = brute_force_violations(prefix);
                assert_eq!(
                    summary.first.map(|first| first.record),
                    expected.first().copied(),
                    "{round} {event}"
                );
                assert_eq!(summary.violations, expected.len());
                let ended = |wanted: fn(&Outcome) -> bool| {
                    let has_outcome = |record: &&Record| match &record.entry {
                        Event::Complete { outcome, .. } => wanted(outcome),
                        Event::Invoke(_) => false,
                    };
                    prefix.iter().filter(has_outcome).count()
                };
                assert_eq!(summary.operations, ended(|outcome| matches!(outcome, Outcome::Ok(_))));
                assert_eq!(summary.unknown, ended(|outcome| matches!(outcome, Outcome::Unknown(_))));
                assert_eq!(summary.undecided, 0);
            }
        }
    }
    println!("{violated} of 6000 violated, {violated_repeatedly} more than once");
    assert!(
        violated > 1_200 && violated < 4_800 && violated_repeatedly > 300,
        "{violated} violated, {violated_repeatedly} more than once"
    );
}

#[test]
fn truncation_discards_later_results() {
    let mut rng = Rng(12);
    for _ in 0..300 {
        let params = Params { ops: 30, corrupt_one_in: 5, ..random_params(&mut rng) };
        let mut history = history(&mut rng, params);
        let mut live = LiveChecker::new();
        assert!(live.feed(&history, u64::MAX));
        let keep = rng.below(history.records().len() as u32) as usize;
        history.truncate(keep);
        live.truncate(keep);
        assert!(live.feed(&history, u64::MAX));
        let mut unique_value = LiveChecker::new();
        assert!(unique_value.feed(&history, u64::MAX));
        assert_eq!(live.violations(), unique_value.violations());
        assert_eq!(live.as_of(u64::MAX), unique_value.as_of(u64::MAX));
    }
}

#[test]
fn long_correct_histories_have_no_violations() {
    let mut rng = Rng(13);
    for round in 0..60 {
        let values = [0, 4][round % 2];
        let params = Params {
            ops: 3_000,
            clients: 6,
            keys: 5,
            values,
            cas: round % 3 == 0,
            unknown_one_in: 0,
            corrupt_one_in: 0,
        };
        let history = history(&mut rng, params);
        let mut live = LiveChecker::new();
        while !live.feed(&history, 10_000) {}
        assert_eq!(live.as_of(u64::MAX).violations, 0, "{params:?}");
        assert_eq!(live.as_of(u64::MAX).undecided, 0, "{params:?}");
    }
}
