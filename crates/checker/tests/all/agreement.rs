//! Compares the linearizability checker with brute force on many small histories. Both the verdict and the
//! shortest violating prefix must match.

use crate::common::{Kind, Params, Rng, format_history, history, history_count};
use netsplit_checker::brute;
use netsplit_checker::linear::{self, Verdict};
use netsplit_checker::model::{Interner, Model};

fn assert_agreement(kind: Kind, seed: u64) {
    let mut rng = Rng(seed);
    let (mut violated, mut found_without_search) = (0, 0);
    for round in 0..history_count() {
        let params = Params {
            kind,
            ops: 2 + rng.below(6),
            clients: 2 + rng.below(3),
            values: 1 + rng.below(3),
            unknown_one_in: [0, 4, 8, 16][rng.below(4) as usize],
            corrupt_one_in: 2 + rng.below(3),
        };
        let mut interner = Interner::new();
        let ops = history(&mut rng, params, &mut interner);
        let model = if kind == Kind::Kv { Model::Kv(&interner) } else { Model::Register };
        let expected = brute::first_violation(&ops, model);
        let verdict = linear::check(&ops, model, linear::BUDGET);
        match (expected, verdict) {
            (None, Verdict::Linearizable) => {}
            (Some(first), Verdict::Violated { op }) => {
                assert_eq!(op, first, "{kind:?} {round}: {}", format_history(&ops));
                violated += 1;
            }
            _ => panic!("{kind:?} {round}: {expected:?}, but {verdict:?}: {}", format_history(&ops)),
        }
        // With almost no budget, the checker may be undecided or report a later operation, but it is never
        // wrong.
        match linear::check(&ops, model, 1) {
            Verdict::Undecided => {}
            Verdict::Linearizable => assert_eq!(expected, None),
            Verdict::Violated { op } => {
                let end = ops.list()[op].end.position().expect("a violating operation has completed");
                assert!(
                    !brute::linearizable(&ops.prefix(end), model),
                    "{round} {op}: {}",
                    format_history(&ops)
                );
                found_without_search += 1;
            }
        }
    }
    assert!(
        kind == Kind::Kv || found_without_search * 2 > violated,
        "{kind:?}: {found_without_search} of {violated}"
    );
    let share = violated * 100 / history_count();
    println!("{kind:?}: {share} % violated");
    assert!((20..=80).contains(&share), "{kind:?}: {share} % of the histories are not linearizable");
}

#[test]
fn registers() {
    assert_agreement(Kind::Register, 1);
}

#[test]
fn registers_with_distinct_values() {
    assert_agreement(Kind::Distinct, 2);
}

#[test]
fn registers_with_cas() {
    assert_agreement(Kind::Cas, 3);
}

#[test]
fn strings() {
    assert_agreement(Kind::Kv, 4);
}

#[test]
fn linearizable_by_construction() {
    let mut rng = Rng(5);
    for round in 0..4_000 {
        let kind = [Kind::Register, Kind::Distinct, Kind::Cas, Kind::Kv][round % 4];
        let params = Params {
            kind,
            ops: 20 + rng.below(100),
            clients: 2 + rng.below(5),
            values: 1 + rng.below(8),
            unknown_one_in: [0, 10, 30][rng.below(3) as usize],
            corrupt_one_in: 0,
        };
        let mut interner = Interner::new();
        let ops = history(&mut rng, params, &mut interner);
        let model = if kind == Kind::Kv { Model::Kv(&interner) } else { Model::Register };
        assert_eq!(linear::check(&ops, model, linear::BUDGET), Verdict::Linearizable, "{round} {params:?}");
    }
}
