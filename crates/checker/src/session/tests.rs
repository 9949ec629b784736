//! Tests for the session guarantees, including a comparison with brute force.

use super::*;
use crate::history::{Call, Cause, History, Outcome};
use crate::live::LiveChecker;
use crate::operations::{Effect, Operation};
use crate::staleness::{self, UpdateScope};
use crate::testing::{
    Rng, TestOp, attributions, cas, delete, failed_cas, read, sequential_history, stale_ops_with_deletes,
    write,
};
use Guarantee::{MonotonicReads, MonotonicWrites, ReadYourWrites, WritesFollowReads};

fn check_ops(ops: &[TestOp], versions: Versions) -> Report {
    check(sequential_history(ops).records(), versions, BUDGET)
}

/// Returns the guarantees of each violation, with the indexes of its operations.
fn violations(report: &Report) -> Vec<(Vec<Guarantee>, Vec<usize>)> {
    // Each operation has two records, so its index is half that of its invocation record.
    let op_indexes = |violation: &Violation| violation.operations.iter().map(|op| op / 2).collect();
    report.violations.iter().map(|violation| (violation.guarantees.clone(), op_indexes(violation))).collect()
}

/// The verdicts in the order of `Guarantee::ALL`.
fn verdicts(report: &Report) -> [Verdict; 4] {
    Guarantee::ALL.map(|guarantee| report.verdict(guarantee))
}

const KEPT: [Verdict; 4] = [Verdict::Satisfied; 4];

fn order(values: &[u64]) -> Order {
    Order::new([(0, values.to_vec())]).expect("all different")
}

#[test]
fn each_guarantee_can_be_violated_alone() {
    let known = order(&[1, 2]);
    let known = Versions::Known(&known);
    let planted: [(&[TestOp], Guarantee, &[usize]); 4] = [
        (&[write(1, 0, 1), write(2, 0, 2), read(2, 0, 1)], ReadYourWrites, &[0, 1, 2]),
        (&[write(1, 0, 1), write(3, 0, 2), read(2, 0, 2), read(2, 0, 1)], MonotonicReads, &[0, 1, 2, 3]),
        (&[write(1, 0, 2), write(1, 0, 1)], MonotonicWrites, &[0, 1]),
        (&[write(1, 0, 2), read(2, 0, 2), write(2, 0, 1)], WritesFollowReads, &[0, 1, 2]),
    ];
    for (ops, violated, operations) in planted {
        let report = check_ops(ops, known);
        assert_eq!(violations(&report), [(vec![violated], operations.to_vec())]);
        for guarantee in Guarantee::ALL {
            let expected = if guarantee == violated { Verdict::Violated } else { Verdict::Satisfied };
            assert_eq!(report.verdict(guarantee), expected);
        }
        // If the version order is unknown, some order explains each of these histories.
        assert_eq!(verdicts(&check_ops(ops, Versions::Unknown)), KEPT);
    }
}

#[test]
fn some_violations_need_no_version_order() {
    // The initial value is always the oldest version.
    let report = check_ops(&[write(1, 0, 1), read(1, 0, None)], Versions::Unknown);
    assert_eq!(violations(&report), [(vec![ReadYourWrites], vec![0, 1])]);
    let report = check_ops(&[write(1, 0, 1), read(2, 0, 1), read(2, 0, None)], Versions::Unknown);
    assert_eq!(violations(&report), [(vec![MonotonicReads], vec![0, 1, 2])]);
    // Reading 1, 2 and 1 again is a violation under any order.
    let ops = [write(1, 0, 1), write(2, 0, 2), read(3, 0, 1), read(3, 0, 2), read(3, 0, 1)];
    assert_eq!(
        violations(&check_ops(&ops, Versions::Unknown)),
        [(vec![MonotonicReads], vec![0, 1, 2, 3, 4])]
    );
    assert_eq!(verdicts(&check_ops(&ops[..4], Versions::Unknown)), KEPT);
    // A successful CAS reveals which version is older.
    let ops = [write(1, 0, 1), cas(1, 0, 1, 2), read(3, 0, 2), read(3, 0, 1)];
    assert_eq!(violations(&check_ops(&ops, Versions::Unknown)), [(vec![MonotonicReads], vec![0, 1, 2, 3])]);
    // Either the first read missed the session's own write, or the second read went backward.
    let ops = [write(1, 0, 1), write(2, 0, 2), read(2, 0, 1), read(2, 0, 2)];
    let report = check_ops(&ops, Versions::Unknown);
    assert_eq!(violations(&report), [(vec![ReadYourWrites, MonotonicReads], vec![0, 1, 2, 3])]);
    assert_eq!(report.verdict(MonotonicReads), Verdict::Undecided);
}

#[test]
fn dependencies_extend_across_keys() {
    // A PRAM violation across keys. Clients cannot tell which of the two guarantees is violated.
    let ops =
        [write(1, 0, 1), write(9, 5, 1), write(1, 1, 2), read(2, 1, 2), read(9, 5, 1), read(2, 0, None)];
    let report = check_ops(&ops, Versions::Unknown);
    assert_eq!(violations(&report), [(vec![MonotonicReads, MonotonicWrites], vec![0, 2, 3, 5])]);
    assert_eq!(
        verdicts(&report),
        [Verdict::Satisfied, Verdict::Undecided, Verdict::Undecided, Verdict::Satisfied]
    );
    // A causality violation: a reply is visible, but the message that it answers is not.
    let ops = [write(1, 0, 1), read(2, 0, 1), write(2, 1, 2), read(3, 1, 2), read(3, 0, None)];
    let report = check_ops(&ops, Versions::Unknown);
    assert_eq!(violations(&report), [(vec![MonotonicReads, WritesFollowReads], vec![0, 1, 2, 3, 4])]);
    // Two processes that miss each other's write violate no session guarantee.
    let ops = [write(1, 0, 1), read(1, 1, None), write(2, 1, 1), read(2, 0, None)];
    assert_eq!(verdicts(&check_ops(&ops, Versions::Unknown)), KEPT);
}

#[test]
fn real_time_is_an_assumption() {
    let ops = [write(1, 0, 1), write(2, 0, 2), read(3, 0, 2), read(3, 0, 1)];
    assert_eq!(verdicts(&check_ops(&ops, Versions::Unknown)), KEPT);
    assert_eq!(violations(&check_ops(&ops, Versions::RealTime)), [(vec![MonotonicReads], vec![0, 1, 2, 3])]);
}

#[test]
fn undecidable_histories_report_a_reason() {
    let why = |ops: &[TestOp]| {
        let report = check_ops(ops, Versions::Unknown);
        assert!(report.undecidable.is_none() || verdicts(&report) == [Verdict::Undecided; 4]);
        report.undecidable
    };
    assert_eq!(why(&[write(1, 0, 1), write(2, 0, 1)]), Some(Undecidable::ValueWrittenTwice));
    assert_eq!(why(&[write(1, 0, 1), write(2, 1, 1)]), None);
    assert_eq!(why(&[read(1, 0, 1)]), Some(Undecidable::UnwrittenValue));
    assert_eq!(why(&[read(1, 0, 1), write(1, 0, 1)]), Some(Undecidable::UnwrittenValue));
    let timed_out = (1, Call::Write { key: 0, value: 1 }, Outcome::Unknown(Cause::Timeout));
    assert_eq!(why(&[timed_out.clone(), read(2, 0, 1)]), None);
    assert_eq!(why(&[timed_out, read(1, 0, 1)]), Some(Undecidable::NoSession));
    let failed = (1, Call::Write { key: 0, value: 1 }, Outcome::Fail(Cause::Error));
    assert_eq!(why(&[failed, read(2, 0, 1)]), Some(Undecidable::UnwrittenValue));
    let contrary = check_ops(&[write(1, 0, 1), cas(1, 0, 1, 2)], Versions::Known(&order(&[2, 1])));
    assert_eq!(contrary.undecidable, Some(Undecidable::NoOrder));
    let history = sequential_history(&[write(1, 0, 1), read(2, 0, 1)]);
    assert_eq!(check(history.records(), Versions::Unknown, 1).undecidable, Some(Undecidable::Budget));
}

#[test]
fn a_cas_may_read_a_write_invoked_after_it() {
    let mut history = History::new();
    let late = history.invoke(1, Call::Cas { key: 0, old: Some(1), new: 2 }, 0, 0);
    let first = history.invoke(2, Call::Write { key: 0, value: 1 }, 1, 1);
    history.complete(first, Outcome::Ok(None), 2, 2);
    let seen = history.invoke(3, Call::Read { key: 0 }, 3, 3);
    history.complete(seen, Outcome::Ok(Some(2)), 4, 4);
    history.complete(late, Outcome::Ok(Some(1)), 5, 5);
    assert_eq!(verdicts(&check(history.records(), Versions::Unknown, BUDGET)), KEPT);
    // Two CAS operations that would each have to read the other's write.
    let mut history = History::new();
    let calls = [(1, Some(2), 1), (2, Some(1), 2)];
    let open = calls.map(|(process, old, new)| history.invoke(process, Call::Cas { key: 0, old, new }, 0, 0));
    for invoke in open {
        history.complete(invoke, Outcome::Ok(Some(1)), 1, 1);
    }
    let report = check(history.records(), Versions::Unknown, BUDGET);
    assert_eq!(report.undecidable, Some(Undecidable::UnwrittenValue));
}

/// Tries every version order and returns whether one satisfies the guarantees in `set`.
fn brute_force(list: &[Operation], set: u8) -> bool {
    /// A read or a write. A CAS is one of each.
    #[derive(Clone, Copy)]
    struct Access {
        process: u64,
        key: u64,
        is_write: bool,
        value: Option<u64>,
    }
    let mut accesses = Vec::new();
    for &Operation { process, key, effect, .. } in list {
        accesses.extend(effect.value_read().map(|value| Access { process, key, is_write: false, value }));
        accesses.extend(effect.value_written().map(|value| Access {
            process,
            key,
            is_write: true,
            value: Some(value),
        }));
    }
    let before = |a: usize, b: usize| {
        let (first, second) = (accesses[a], accesses[b]);
        let guarantee = match (first.is_write, second.is_write) {
            (true, false) => ReadYourWrites,
            (false, false) => MonotonicReads,
            (true, true) => MonotonicWrites,
            (false, true) => WritesFollowReads,
        };
        let session = a < b && first.process == second.process && set & guarantee.bit() != 0;
        session
            || (first.is_write && !second.is_write && first.key == second.key && first.value == second.value)
    };
    let row = |a: usize| (0..accesses.len()).map(|b| before(a, b)).collect::<Vec<bool>>();
    let mut precedes: Vec<Vec<bool>> = (0..accesses.len()).map(row).collect();
    // Compute the transitive closure.
    for middle in 0..accesses.len() {
        let onwards = precedes[middle].clone();
        for row in precedes.iter_mut().filter(|row| row[middle]) {
            for (cell, reachable) in row.iter_mut().zip(&onwards) {
                *cell |= reachable;
            }
        }
    }
    (0..2).all(|key| {
        let written = accesses.iter().filter(|access| access.is_write && access.key == key);
        let values: Vec<Option<u64>> = written.map(|access| access.value).collect();
        permutations(&values).iter().any(|order| {
            let rank = |value| order.iter().position(|item| *item == value).map_or(0, |index| index + 1);
            let respects_dependencies = (0..accesses.len()).all(|b| {
                let is_dependency =
                    |a: &usize| precedes[*a][b] && accesses[*a].is_write && accesses[*a].key == key;
                let mut dependencies = (0..accesses.len()).filter(is_dependency);
                accesses[b].key != key
                    || dependencies.all(|a| rank(accesses[a].value) <= rank(accesses[b].value))
            });
            let respects_cas = list.iter().filter(|op| op.key == key).all(|op| match op.effect {
                Effect::Cas { old, new } => rank(old) < rank(Some(new)),
                _ => true,
            });
            respects_dependencies && respects_cas
        })
    })
}

fn permutations(values: &[Option<u64>]) -> Vec<Vec<Option<u64>>> {
    let Some((first, rest)) = values.split_first() else { return vec![Vec::new()] };
    let mut all = Vec::new();
    for order in permutations(rest) {
        for index in 0..=order.len() {
            let mut longer = order.clone();
            longer.insert(index, *first);
            all.push(longer);
        }
    }
    all
}

#[test]
fn agrees_with_brute_force() {
    let mut rng = Rng(3);
    let (mut kept, mut violated, mut joint) = (0, 0, 0);
    for round in 0..20_000 {
        let mut ops: Vec<TestOp> = Vec::new();
        let (sessions, keys, comparisons) = (2 + rng.below(2), 1 + rng.below(2), rng.below(2));
        let mut values: Vec<Vec<Option<u64>>> = vec![vec![None]; keys as usize];
        for index in 0..4 + rng.below(5) {
            let (process, key) = (rng.below(sessions), rng.below(keys));
            let versions = &mut values[key as usize];
            let recent = versions.len() - 1 - rng.below(versions.len().min(3) as u64) as usize;
            let value = versions[recent];
            match rng.below(8) {
                0..4 => ops.push(read(process, key, value)),
                4 if comparisons > 0 => {
                    ops.push(cas(process, key, value, index + 1));
                    versions.push(Some(index + 1));
                }
                _ => {
                    ops.push(write(process, key, index + 1));
                    versions.push(Some(index + 1));
                }
            }
        }
        let history = sequential_history(&ops);
        let list = Operations::from_records(history.records()).list;
        let report = check(history.records(), Versions::Unknown, BUDGET);
        assert_eq!(report.undecidable, None);
        for set in 1..16_u8 {
            let set_of =
                |violation: &Violation| violation.guarantees.iter().fold(0, |set, item| set | item.bit());
            let found =
                report.violations.iter().any(|violation| set_of(violation) & set == set_of(violation));
            assert_eq!(found, !brute_force(&list, set), "{round}, {set:04b}: {ops:#?} {report:#?}");
        }
        match report.violations.iter().map(|violation| violation.guarantees.len()).min() {
            None => kept += 1,
            Some(1) => violated += 1,
            Some(_) => joint += 1,
        }
    }
    println!("{kept} kept, {violated} violated, {joint} violated only in combination");
    assert!(kept > 5_000 && violated > 1_000 && joint > 1_000);
}

#[test]
fn deletes_and_failed_comparisons_are_checked() {
    const GONE: u64 = Call::DELETED;
    let violated = |ops: &[TestOp], values: &[u64]| {
        let operations = Operations::from_records(sequential_history(ops).records());
        let order = operations.version_order(&[(0, values.to_vec())]).expect("all different");
        violations(&check_operations(&operations, Versions::Known(&order), BUDGET))
    };
    let returns = [write(1, 0, 1), delete(1, 0), read(1, 0, 1)];
    assert_eq!(violated(&returns, &[1, GONE]), [(vec![ReadYourWrites], vec![0, 1, 2])]);
    let observed = [write(1, 0, 1), delete(1, 0), read(2, 0, 1), read(2, 0, None), read(2, 0, 1)];
    assert_eq!(violated(&observed, &[1, GONE])[0].0, [MonotonicReads]);
    let between = [delete(1, 0), write(1, 0, 1), read(1, 0, None), delete(1, 0)];
    assert_eq!(violated(&between, &[GONE, 1, GONE]), [(vec![ReadYourWrites], vec![0, 1, 2])]);
    assert_eq!(violated(&[write(1, 0, 1), failed_cas(1, 0, 1)], &[1]), [(vec![ReadYourWrites], vec![0, 1])]);
    // A lagging reader sees the initial absence first, and the delete last.
    let lagging = [write(1, 0, 1), delete(1, 0), read(2, 0, None), read(2, 0, 1), read(2, 0, None)];
    assert_eq!(violated(&lagging, &[1, GONE]), []);
    // The clock of the second delete is behind, so the first tombstone is not that of the first delete.
    assert_eq!(violated(&[write(1, 0, 1), delete(1, 0), delete(2, 0)], &[GONE, 1, GONE]), []);
}

#[test]
fn agrees_with_brute_force_on_deletes() {
    let mut rng = Rng(17);
    let mut violated = 0;
    for _ in 0..3_000 {
        let ops = stale_ops_with_deletes(&mut rng);
        let operations = Operations::from_records(sequential_history(&ops).records());
        let attributions = attributions(&operations.list);
        let report = check_operations(&operations, Versions::Unknown, BUDGET);
        assert_eq!(report.undecidable, None, "{ops:?}");
        for set in 1..16_u8 {
            let is_subset = |violation: &Violation| violation.guarantees.iter().all(|it| set & it.bit() != 0);
            let is_possible = attributions.iter().any(|list| brute_force(list, set));
            assert_eq!(
                report.violations.iter().any(is_subset),
                !is_possible,
                "{set:04b}: {ops:?} {report:?}"
            );
        }
        violated += usize::from(!report.violations.is_empty());
    }
    assert!((300..2_700).contains(&violated), "{violated}");
}

#[test]
fn thousands_of_operations_on_a_hundred_keys() {
    let mut rng = Rng(5);
    let mut ops: Vec<TestOp> = Vec::new();
    let mut store = [None; 100];
    for index in 1..=10_000 {
        let (process, key) = (rng.below(10), rng.below(100));
        if rng.below(2) == 0 {
            ops.push(read(process, key, store[key as usize]));
        } else {
            ops.push(write(process, key, index));
            store[key as usize] = Some(index);
        }
    }
    assert_eq!(verdicts(&check_ops(&ops, Versions::Unknown)), KEPT);
    assert_eq!(verdicts(&check_ops(&ops, Versions::RealTime)), KEPT);
    ops.extend([write(1, 500, 1), read(1, 500, None)]);
    assert_eq!(
        violations(&check_ops(&ops, Versions::Unknown)),
        [(vec![ReadYourWrites], vec![10_000, 10_001])]
    );
    // With many violated keys, the check reports as many as the budget allows.
    for key in 0..20 {
        ops.extend([write(1, 600 + key, 1), read(1, 600 + key, None)]);
    }
    let report = check_ops(&ops, Versions::Unknown);
    assert_eq!(report.verdict(ReadYourWrites), Verdict::Violated);
    println!("{} violations, {:?}", report.violations.len(), report.undecidable);
}

/// A random history of two keys with overlapping and pending operations, and a version order that is mostly
/// right.
fn concurrent_history(rng: &mut Rng) -> (History, Order) {
    let mut history = History::new();
    let mut values: [Vec<u64>; 2] = Default::default();
    // Each client's process, and the invocation and result of its open operation.
    let mut clients: [(u64, Option<(usize, Option<u64>)>); 3] = [(0, None), (1, None), (2, None)];
    for step in 1..8 + rng.below(20) {
        let (process, open) = &mut clients[rng.below(3) as usize];
        if let Some((invoke, result)) = open.take() {
            let is_unknown = rng.below(8) == 0;
            let outcome = if is_unknown { Outcome::Unknown(Cause::Timeout) } else { Outcome::Ok(result) };
            history.complete(invoke, outcome, step, step);
            *process += if is_unknown { 3 } else { 0 };
            continue;
        }
        let key = rng.below(2);
        let written = &mut values[key as usize];
        let recent = written.iter().rev().nth(usize::from(rng.below(4) == 0)).copied();
        // Rarely, a value is written twice.
        let value = if rng.below(40) == 0 { recent.unwrap_or(step) } else { step };
        let (call, result) = match rng.below(5) {
            0 | 1 => (Call::Read { key }, recent),
            2 => (Call::Cas { key, old: recent, new: value }, Some(1)),
            _ => (Call::Write { key, value }, None),
        };
        if !matches!(call, Call::Read { .. }) && value == step {
            written.push(value);
        }
        *open = Some((history.invoke(*process, call, step, step), result));
    }
    for written in values.iter_mut().filter(|written| written.len() > 1) {
        let index = rng.below(written.len() as u64 - 1) as usize;
        match rng.below(6) {
            0 => written.swap(index, index + 1),
            1 => drop(written.remove(index)),
            _ => {}
        }
    }
    (history, Order::new((0..).zip(values)).expect("all different"))
}

#[test]
fn the_shortcuts_agree_with_the_full_checks() {
    let mut rng = Rng(11);
    let (mut implied, mut linearizable_but_violated) = (0, 0);
    for _ in 0..20_000 {
        let (history, order) = concurrent_history(&mut rng);
        let records = history.records();
        let operations = Operations::from_records(records);
        if operations.took_effect_in(&order) {
            for report in [
                staleness::staleness(&Operations::from_records(records), &order),
                staleness::lower_bound(&Operations::from_records(records)),
            ] {
                assert_eq!(report.map(|report| report.stale), Some(Vec::new()), "{records:#?} {order:?}");
            }
            let lost = staleness::lost_updates(
                &Operations::from_records(records),
                &order,
                UpdateScope::Comparisons,
                &[],
            );
            assert_eq!(lost, Some(Vec::new()), "{records:#?} {order:?}");
        }
        let mut checker = LiveChecker::new();
        assert!(checker.feed(&history, u64::from(u32::MAX)));
        if !checker.violations().is_empty() {
            continue;
        }
        for (versions, known) in [(Versions::Unknown, None), (Versions::Known(&order), Some(&order))] {
            let report = check(records, versions, BUDGET);
            if hold_if_linearizable(&operations, known) {
                assert_eq!(verdicts(&report), KEPT, "{records:#?} {known:?}");
                implied += 1;
            }
            linearizable_but_violated += usize::from(!report.violations.is_empty());
        }
    }
    assert!(implied > 10_000 && linearizable_but_violated > 100, "{implied} {linearizable_but_violated}");
}

/// The first pass merges versions by rank. The passes that explain a key do not.
#[test]
fn the_first_pass_finds_exactly_the_keys_with_a_cycle() {
    let mut rng = Rng(13);
    let mut cycles = 0;
    for _ in 0..20_000 {
        let (history, order) = concurrent_history(&mut rng);
        let operations = Operations::from_records(history.records());
        let Ok(propagation) = Propagation::new(&operations, Versions::Known(&order)) else { continue };
        let constraints = |key| propagation.constraints(ALL_GUARANTEES, key, &mut { BUDGET });
        let Ok(first_pass) = constraints(None) else { continue };
        for key in 0..2 {
            let explained = constraints(Some(key)).expect("the first pass finished").for_key(key);
            let has_cycle = cycle::earliest(&explained).is_some();
            assert_eq!(cycle::keys_with_cycles(&first_pass).contains(&key), has_cycle, "{history:#?}");
            cycles += usize::from(has_cycle);
        }
    }
    assert!(cycles > 1_000, "{cycles}");
}
