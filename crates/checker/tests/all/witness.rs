//! Checks that planted violations are found and that their witnesses are minimal.

use crate::common::{Kind, Params, Rng, format_history, history};
use netsplit_checker::brute;
use netsplit_checker::linear::{self, BUDGET, End, Ops, Verdict};
use netsplit_checker::model::{Action, Interner, Model};
use netsplit_checker::witness::{Witness, is_removable, witness};

use Action::{Append, Cas, CasMismatch, Read, Write};

/// Builds operations from `(process, begin, end, action)` in any order. An end of 0 means pending.
fn build_ops(list: &[(u64, u32, u32, Action)]) -> Ops {
    let mut events: Vec<(u32, usize, bool)> = Vec::new();
    for (index, (_, begin, end, _)) in list.iter().enumerate() {
        events.push((*begin, index, false));
        if *end != 0 {
            events.push((*end, index, true));
        }
    }
    events.sort_unstable();
    let mut ops = Ops::new();
    let mut op_ids = vec![0; list.len()];
    for (position, index, end) in events {
        let (process, _, _, action) = list[index];
        if end {
            ops.done(op_ids[index], position, action);
        } else {
            op_ids[index] = ops.begin(process, position, action);
        }
    }
    ops
}

fn witness_for(ops: &Ops, model: Model) -> Witness {
    let Verdict::Violated { op } = linear::check(ops, model, BUDGET) else {
        panic!("not found:{}", format_history(ops))
    };
    assert_eq!(brute::first_violation(ops, model), Some(op));
    let witness = witness(ops, model, op, BUDGET).expect("a violation has a witness");
    assert_valid(&witness, ops, model);
    witness
}

/// Asserts that a witness is non-linearizable and minimal, and that its linearization is legal.
fn assert_valid(witness: &Witness, original: &Ops, model: Model) {
    let kept = &witness.ops;
    assert!(!brute::linearizable(kept, model), "{}", format_history(kept));
    for (op, source) in kept.list().iter().zip(&witness.sources) {
        let original = original.list()[*source];
        assert_eq!((op.process, op.begin, op.action), (original.process, original.begin, original.action));
    }
    for op in 0..kept.list().len() {
        if is_removable(kept.list(), op, model) {
            let fewer = kept.filter_map(|other, operation| (other != op).then_some(*operation));
            assert!(brute::linearizable(&fewer, model), "without {op}:{}", format_history(kept));
        }
    }
    // The linearization respects real time and includes every completed operation except the last.
    let order: Vec<usize> = witness.linearization.iter().map(|step| step.op).collect();
    for (index, op) in order.iter().enumerate() {
        for later in &order[index + 1..] {
            assert_ne!(op, later);
            let end = kept.list()[*later].end.position().unwrap_or(u32::MAX);
            assert!(end > kept.list()[*op].begin, "{later} ended before {op} began:{}", format_history(kept));
        }
    }
    for (op, operation) in kept.list().iter().enumerate() {
        assert!(
            op == witness.last || operation.end == End::Unknown || order.contains(&op),
            "{op} missing:{}",
            format_history(kept)
        );
    }
    if let Model::Register = model {
        let mut value = 0;
        for step in &witness.linearization {
            match kept.list()[step.op].action {
                Read(seen) => assert_eq!(seen, value),
                CasMismatch(other) => assert_ne!(other, value),
                Cas(old, new) => {
                    assert_eq!(old, value);
                    value = new;
                }
                Write(new) => value = new,
                Append(_) => unreachable!("not on registers"),
            }
            assert_eq!(step.state, Some(value));
        }
        if let Read(seen) = kept.list()[witness.last].action {
            assert!(
                !witness.possible_values.contains(&seen) && !witness.possible_values.is_empty(),
                "{witness:?}"
            );
        }
    }
}

#[test]
fn stale_read() {
    let witness = witness_for(
        &build_ops(&[
            (0, 1, 2, Write(1)),
            (1, 3, 4, Read(1)),
            (0, 5, 6, Write(2)),
            (2, 7, 8, Read(2)),
            (1, 9, 10, Read(1)),
        ]),
        Model::Register,
    );
    assert_eq!(witness.sources.last(), Some(&4));
    assert_eq!(
        (witness.last, witness.possible_values.as_slice()),
        (witness.sources.len() - 1, [2].as_slice())
    );
    assert!(witness.is_confirmed);
}

#[test]
fn new_then_old() {
    let witness = witness_for(
        &build_ops(&[
            (0, 1, 2, Write(1)),
            (0, 3, 20, Write(2)),
            (1, 4, 5, Read(2)),
            (2, 6, 7, Read(1)),
            (3, 8, 9, Read(1)),
        ]),
        Model::Register,
    );
    assert_eq!(witness.sources, [0, 1, 2, 3]);
    assert_eq!(witness.possible_values, [2]);
}

#[test]
fn never_written() {
    let witness = witness_for(&build_ops(&[(0, 1, 2, Write(1)), (1, 3, 4, Read(7))]), Model::Register);
    assert_eq!((witness.sources, witness.possible_values), (vec![1], vec![1]));
}

#[test]
fn lost_update() {
    // Both CAS operations claim to have found 1.
    let witness = witness_for(
        &build_ops(&[(0, 1, 2, Write(1)), (0, 3, 6, Cas(1, 2)), (1, 4, 5, Cas(1, 3)), (2, 7, 8, Read(3))]),
        Model::Register,
    );
    assert_eq!(witness.sources, [0, 1, 2]);
    assert_eq!(witness.last, 1);
    assert_eq!(witness.possible_values, [1, 3]);
}

#[test]
fn a_cas_that_should_have_succeeded() {
    let witness = witness_for(&build_ops(&[(0, 1, 2, Write(1)), (1, 3, 4, CasMismatch(1))]), Model::Register);
    assert_eq!((witness.sources.len(), witness.possible_values), (2, vec![1]));
}

/// Without the write of 2, the first comparison could not have failed, and the witness would show a violation
/// that the history does not have.
#[test]
fn writes_that_a_failed_cas_may_have_seen_are_kept() {
    let history = build_ops(&[
        (0, 1, 2, Write(1)),
        (0, 3, 4, Write(2)),
        (1, 5, 6, CasMismatch(1)),
        (2, 7, 8, Write(3)),
        (1, 9, 10, CasMismatch(3)),
    ]);
    // Earlier writes stay, because a failed comparison may have seen any of them.
    let witness = witness_for(&history, Model::Register);
    assert_eq!((witness.sources, witness.last), (vec![0, 1, 3, 4], 3));
}

/// The pending CAS operations are dropped even though they expect each other's values.
#[test]
fn pending_cas_is_dropped_from_a_stale_read() {
    let mut history = Ops::new();
    let mut position = 0;
    let mut done = |history: &mut Ops, action| {
        position += 2;
        let op = history.begin(0, position, action);
        history.done(op, position + 1, action);
    };
    done(&mut history, Write(1));
    for index in 0..49 {
        history.begin(9 + index, 4, Cas(1 + index as u32 / 7, 1 + index as u32 % 7));
    }
    for action in [Read(4), Read(6), Read(5), Write(50), Write(51), Read(50)] {
        done(&mut history, action);
    }
    let verdict = linear::check(&history, Model::Register, BUDGET);
    assert_eq!(verdict, Verdict::Violated { op: 55 });
    let witness = witness(&history, Model::Register, 55, BUDGET).expect("a violation has a witness");
    assert_eq!(witness.sources, [53, 54, 55]);
}

#[test]
fn unobserved_pending_cas_is_dropped() {
    let history =
        build_ops(&[(0, 1, 0, Cas(4, 2)), (1, 2, 0, Write(4)), (2, 3, 0, Cas(0, 3)), (3, 4, 5, Read(7))]);
    assert_eq!(witness_for(&history, Model::Register).sources, [3]);
}

#[test]
fn an_append_is_lost() {
    let mut interner = Interner::new();
    let [a, b] = ["a", "b"].map(|text| interner.string(text));
    let history = build_ops(&[(0, 1, 2, Append(a)), (1, 3, 4, Append(b)), (0, 5, 6, Read(b))]);
    let witness = witness_for(&history, Model::Kv(&interner));
    assert_eq!(witness.sources, [0, 1, 2]);
}

#[test]
fn unknown_writes_take_effect_late_once_or_never() {
    let late = build_ops(&[(0, 1, 0, Write(1)), (1, 2, 3, Write(2)), (1, 4, 5, Read(2)), (1, 6, 7, Read(1))]);
    assert_eq!(linear::check(&late, Model::Register, BUDGET), Verdict::Linearizable);
    let twice = build_ops(&[
        (0, 1, 0, Write(1)),
        (1, 2, 3, Read(1)),
        (1, 4, 5, Write(2)),
        (1, 6, 7, Read(2)),
        (1, 8, 9, Read(1)),
    ]);
    assert_eq!(witness_for(&twice, Model::Register).possible_values, [2]);
}

#[test]
fn many_unknown_writes_cost_little() {
    // Try one repeated value, all distinct values, and a few values that are read.
    for spread in [1, 1_000, 7] {
        let mut history = Ops::new();
        for index in 0..300 {
            history.begin(index, index as u32 * 10, Write(1 + index as u32 % spread));
            let op = history.begin(1_000, index as u32 * 10 + 1, Write(2_000));
            history.done(op, index as u32 * 10 + 2, Write(2_000));
            let seen = if index % 3 == 0 { 2_000 } else { 1 + (index as u32 / 2) % spread };
            let op = history.begin(1_000, index as u32 * 10 + 3, Read(0));
            history.done(op, index as u32 * 10 + 4, Read(seen));
        }
        let verdict = linear::check(&history, Model::Register, 100_000);
        assert_ne!(verdict, Verdict::Undecided, "{spread}");
    }
}

#[test]
fn a_small_budget_is_undecided() {
    let mut history = Ops::new();
    // Thirty concurrent writes, two of each value. The reads need three writes of 1.
    let writes: Vec<usize> =
        (0..30).map(|index| history.begin(index, index as u32, Write(1 + index as u32 % 15))).collect();
    for (position, value) in [1, 2, 1, 2, 1].into_iter().enumerate() {
        let op = history.begin(40, 40 + 2 * position as u32, Read(0));
        history.done(op, 41 + 2 * position as u32, Read(value));
    }
    for (index, op) in writes.iter().enumerate() {
        history.done(*op, 60 + index as u32, Write(1 + index as u32 % 15));
    }
    assert_eq!(linear::check(&history, Model::Register, 1), Verdict::Undecided);
    assert_eq!(linear::check(&history, Model::Register, BUDGET), Verdict::Violated { op: 34 });
    // A read of a value that was never written needs no search.
    let op = history.begin(40, 100, Read(0));
    history.done(op, 101, Read(40));
    assert_eq!(linear::check(&history, Model::Register, 1), Verdict::Violated { op: 35 });
}

#[test]
fn witnesses_of_random_histories_are_valid() {
    let mut rng = Rng(21);
    let (mut validated, mut large) = (0, 0);
    for round in 0..8_000 {
        let kind = [Kind::Register, Kind::Distinct, Kind::Cas, Kind::Kv][round % 4];
        let params = Params {
            kind,
            ops: 6 + rng.below(if round % 10 == 0 { 30 } else { 6 }),
            clients: 2 + rng.below(3),
            values: 2 + rng.below(3),
            unknown_one_in: [0, 8, 16][rng.below(3) as usize],
            corrupt_one_in: 10,
        };
        let mut interner = Interner::new();
        let ops = history(&mut rng, params, &mut interner);
        let model = if kind == Kind::Kv { Model::Kv(&interner) } else { Model::Register };
        if let Verdict::Violated { op } = linear::check(&ops, model, BUDGET) {
            let witness = witness(&ops, model, op, BUDGET)
                .unwrap_or_else(|| panic!("{round} {kind:?} {op}: none for{}", format_history(&ops)));
            if witness.ops.list().len() <= 9 {
                assert_valid(&witness, &ops, model);
                validated += 1;
            } else {
                large += 1;
            }
        }
    }
    println!("{validated} witnesses, {large} more too large to try");
    assert!(validated > 2_000 && large * 20 < validated, "{validated} witnesses, {large} too large");
}

#[test]
fn a_long_history_has_a_witness_only_if_it_is_violated() {
    let mut rng = Rng(22);
    for round in 0..60 {
        let kind = [Kind::Register, Kind::Distinct, Kind::Cas][round % 3];
        let params = Params { kind, ops: 600, clients: 4, values: 5, unknown_one_in: 100, corrupt_one_in: 0 };
        let mut ops = history(&mut rng, params, &mut Interner::new());
        assert_eq!(linear::check(&ops, Model::Register, BUDGET), Verdict::Linearizable, "{round}");
        let last_done = ops.list().iter().rposition(|op| matches!(op.end, End::Done(_))).expect("one");
        assert_eq!(witness(&ops, Model::Register, last_done, BUDGET), None, "{round}");

        let read = ops.begin(99, 1_000_000, Read(0));
        ops.done(read, 1_000_001, Read(77_777));
        // The budget is too small to search the whole history.
        let found = witness(&ops, Model::Register, read, 20).expect("a witness");
        assert_eq!(found.sources, [read], "{round}");
    }
}

/// One client's operations, each of which ends before the next begins.
fn in_sequence(actions: impl IntoIterator<Item = Action>) -> Ops {
    let mut ops = Ops::new();
    for (index, action) in (0..).zip(actions) {
        let op = ops.begin(0, 2 * index, action);
        ops.done(op, 2 * index + 1, action);
    }
    ops
}

#[test]
fn a_stale_read_needs_no_search_through_a_long_chain_of_compare_and_sets() {
    let chain = (0..25_000).map(|value| Cas(value, value + 1));
    let last = [Write(77_777), Write(88_888), Read(77_777)];
    let ops = in_sequence([Write(0)].into_iter().chain(chain).chain(last));
    // Shrinking the whole history would take hours.
    let found = witness(&ops, Model::Register, 25_003, BUDGET);
    assert_eq!(found.map(|it| it.sources), Some(vec![25_001, 25_002, 25_003]));
}

#[test]
fn a_very_long_history_is_not_shrunk_as_a_whole() {
    // The last operations depend on the whole chain, and only its first link makes the read stale.
    let sources = |links: u32| {
        let chain = (0..links).map(|value| Cas(value, value + 1));
        let ops = in_sequence([Write(0)].into_iter().chain(chain).chain([Read(0)]));
        witness(&ops, Model::Register, links as usize + 1, BUDGET).map(|it| it.sources)
    };
    assert_eq!(sources(300), Some(vec![0, 1, 301]));
    assert_eq!(sources(20_000), None);
}
