//! Tests for sequential consistency, including a comparison with brute force.

use std::collections::BTreeMap;

use super::*;
use crate::history::{Call, Cause, History, Outcome};
use crate::operations::Effect;
use crate::testing::{Rng, TestOp, delete, read, sequential_history, write};

/// Tries every interleaving of the processes.
fn brute_force(list: &[Operation]) -> bool {
    fn extend(list: &[Operation], taken: &mut Vec<bool>, store: &mut BTreeMap<u64, Option<u64>>) -> bool {
        if (0..list.len()).all(|index| taken[index] || list[index].completion.is_none()) {
            return true;
        }
        for index in 0..list.len() {
            let op = list[index];
            let earlier = (0..index).any(|other| list[other].process == op.process && !taken[other]);
            let current = store.get(&op.key).copied().flatten();
            let fits = match op.effect {
                Effect::Read(value) | Effect::Cas { old: value, .. } => current == value,
                Effect::Differs(value) => current != value,
                Effect::Write(_) => true,
            };
            if taken[index] || earlier || !fits {
                continue;
            }
            taken[index] = true;
            if let Some(value) = op.effect.result() {
                store.insert(op.key, value);
            }
            let found = extend(list, taken, store);
            store.insert(op.key, current);
            taken[index] = false;
            if found {
                return true;
            }
        }
        false
    }
    extend(list, &mut vec![false; list.len()], &mut BTreeMap::new())
}

/// Generates a small history in which each process has its own, possibly outdated, copy of the registers. In
/// some histories, reads return arbitrary values.
fn random_history(rng: &mut Rng) -> History {
    let (processes, keys) = (2 + rng.below(2), 1 + rng.below(2));
    let (unique, has_deletes) = (rng.below(3) > 0, rng.below(2) == 0);
    let (arbitrary_reads, has_timeouts) = (rng.below(4) == 0, rng.below(3) == 0);
    let mut copies = vec![BTreeMap::<u64, Option<u64>>::new(); processes as usize];
    let mut ops = Vec::new();
    let mut retired = vec![false; processes as usize];
    for index in 0..3 + rng.below(5) {
        let process = rng.below(processes);
        if retired[process as usize] {
            continue;
        }
        let key = rng.below(keys);
        let new_value = if unique { index + 1 } else { 1 + rng.below(2) };
        let current = copies[process as usize].get(&key).copied().flatten();
        let any = rng.below(index + 2).checked_sub(1);
        let current = if arbitrary_reads { any } else { current };
        let times_out = has_timeouts && rng.below(4) == 0;
        let (call, mut outcome) = match rng.below(8) {
            0..4 => (Call::Read { key }, Outcome::Ok(current)),
            4 if has_deletes => (Call::Write { key, value: Call::DELETED }, Outcome::Ok(None)),
            4..7 => (Call::Write { key, value: new_value }, Outcome::Ok(None)),
            _ => {
                let old = if rng.below(2) == 0 { current } else { any };
                (Call::Cas { key, old, new: new_value }, Outcome::Ok(Some(u64::from(old == current))))
            }
        };
        let changes = !matches!((&call, outcome), (Call::Read { .. }, _) | (_, Outcome::Ok(Some(0))));
        if times_out {
            outcome = Outcome::Unknown(Cause::Timeout);
            retired[process as usize] = true;
        }
        if changes {
            let is_delete = matches!(call, Call::Write { value: Call::DELETED, .. });
            for (other, copy) in copies.iter_mut().enumerate() {
                if other as u64 == process || rng.below(3) > 0 {
                    copy.insert(key, (!is_delete).then_some(new_value));
                }
            }
        }
        ops.push((process, call, outcome));
    }
    sequential_history(&ops)
}

#[test]
fn keys_can_be_consistent_alone_but_not_together() {
    let both = [write(1, 0, 1), read(1, 1, None), write(2, 1, 1), read(2, 0, None)];
    assert_eq!(check(sequential_history(&both).records(), BUDGET), Verdict::Violated);
    for key in 0..2 {
        let one: Vec<_> = both.iter().filter(|(_, call, _)| call.key() == Some(key)).cloned().collect();
        assert_eq!(check(sequential_history(&one).records(), BUDGET), Verdict::Consistent);
    }
    // The witness consists of these four operations, whatever else the history contains.
    let mut more = vec![write(3, 7, 5), read(3, 7, Some(5)), read(4, 0, None)];
    more.extend(both);
    assert_eq!(
        witness(&Operations::from_records(sequential_history(&more).records()), BUDGET),
        Some(vec![6, 8, 10, 12])
    );
    assert_eq!(witness(&Operations::from_records(sequential_history(&more[..5]).records()), BUDGET), None);
}

#[test]
fn stale_reads_are_allowed_but_non_monotonic_reads_are_not() {
    let stale = [write(1, 0, 1), write(1, 0, 2), read(2, 0, None), read(2, 0, Some(1)), read(2, 0, Some(2))];
    assert_eq!(check(sequential_history(&stale).records(), BUDGET), Verdict::Consistent);
    let back = [write(1, 0, 1), write(1, 0, 2), read(2, 0, Some(2)), read(2, 0, Some(1))];
    assert_eq!(check(sequential_history(&back).records(), BUDGET), Verdict::Violated);
    assert_eq!(check(sequential_history(&[read(2, 0, Some(1))]).records(), BUDGET), Verdict::Violated);
}

#[test]
fn a_delete_makes_the_key_absent_again() {
    let verdict = |ops: &[TestOp]| check(sequential_history(ops).records(), BUDGET);
    assert_eq!(verdict(&[write(1, 0, 1), delete(1, 0), read(1, 0, None)]), Verdict::Consistent);
    assert_eq!(verdict(&[write(1, 0, 1), delete(1, 0), read(1, 0, 1)]), Verdict::Violated);
    assert_eq!(verdict(&[write(1, 0, 1), read(1, 0, None), delete(1, 0)]), Verdict::Violated);
}

#[test]
fn a_small_budget_or_an_overlapping_process_is_undecided() {
    let both = [write(1, 0, 1), read(1, 1, Some(1)), write(2, 1, 1), read(2, 0, Some(1))];
    assert_eq!(check(sequential_history(&both).records(), 1), Verdict::Undecided);
    let mut history = History::new();
    history.invoke(1, Call::Write { key: 0, value: 1 }, 0, 0);
    history.invoke(1, Call::Write { key: 0, value: 2 }, 1, 1);
    assert_eq!(check(history.records(), BUDGET), Verdict::Undecided);
    assert_eq!(witness(&Operations::from_records(history.records()), BUDGET), None);
}

#[test]
fn agrees_with_brute_force() {
    let mut rng = Rng(1);
    let (mut verdict_counts, mut witnesses) = ([0_u32; 2], 0);
    for round in 0..60_000 {
        let history = random_history(&mut rng);
        let list = Operations::from_records(history.records()).list;
        let consistent = brute_force(&list);
        let expected = if consistent { Verdict::Consistent } else { Verdict::Violated };
        assert_eq!(check(history.records(), BUDGET), expected, "{round}: {list:#?}");
        assert!(!consistent || brute_force(&start_of(&list, list.len() / 2)), "{round}: {list:#?}");
        verdict_counts[usize::from(consistent)] += 1;
        if !consistent && round % 20 == 0 {
            let kept = witness(&Operations::from_records(history.records()), BUDGET).expect("violated");
            let witness_ops: Vec<Operation> =
                list.iter().filter(|op| kept.contains(&op.invoke)).copied().collect();
            assert!(!brute_force(&witness_ops));
            for index in 0..witness_ops.len() {
                let mut fewer = witness_ops.clone();
                let removed = fewer.remove(index);
                let may_have_seen = |op: &Operation| match op.effect {
                    Effect::Differs(_) => true,
                    effect => effect.value_read() == removed.effect.result(),
                };
                let is_read = removed.effect.result().is_some()
                    && witness_ops.iter().any(|op| op.key == removed.key && may_have_seen(op));
                assert!(is_read || brute_force(&fewer), "{removed:?} is not needed in {witness_ops:#?}");
            }
            witnesses += 1;
        }
    }
    println!("{} consistent, {} violated, {witnesses} witnesses", verdict_counts[1], verdict_counts[0]);
    assert!(verdict_counts.iter().all(|count| *count > 10_000), "{verdict_counts:?}");
}

/// Generates a consistent history in which each process reads a replica that follows one log at its own pace.
fn lagging_reads(rng: &mut Rng, processes: usize, keys: u64, operations: u64) -> Vec<TestOp> {
    let mut log: Vec<(u64, u64)> = Vec::new();
    let mut applied = vec![0_usize; processes];
    let mut ops = Vec::new();
    for value in 1..=operations {
        let process = rng.below(processes as u64) as usize;
        let key = rng.below(keys);
        if rng.below(3) == 0 {
            log.push((key, value));
            applied[process] = log.len();
            ops.push(write(process as u64, key, value));
        } else {
            applied[process] = (applied[process] + rng.below(6) as usize).min(log.len());
            let current = log[..applied[process]]
                .iter()
                .rev()
                .find(|(log_key, _)| *log_key == key)
                .map(|(_, value)| *value);
            ops.push(read(process as u64, key, current));
        }
    }
    ops
}

#[test]
fn a_long_history_is_decided_with_a_linear_budget() {
    let pairs = (1..=12_500).map(|value| [write(value % 7, 0, value), read(value % 5, 0, Some(value))]);
    let mut ops: Vec<TestOp> = pairs.flatten().collect();
    let budget = 30 * ops.len() as u64;
    assert_eq!(check(sequential_history(&ops).records(), budget), Verdict::Consistent);
    ops.splice(100..100, [write(9, 1, 1), read(9, 1, None)]);
    assert_eq!(
        witness(&Operations::from_records(sequential_history(&ops).records()), budget).map(|kept| kept.len()),
        Some(2)
    );
}

#[test]
fn thousands_of_operations_are_decided() {
    let mut rng = Rng(7);
    for (processes, keys) in [(5, 1), (8, 10), (40, 5)] {
        let mut ops = lagging_reads(&mut rng, processes, keys, 3_000);
        assert_eq!(check(sequential_history(&ops).records(), BUDGET), Verdict::Consistent, "{processes}");
        // Two processes see two writes in opposite orders.
        ops.extend([write(900, 99, 1), write(901, 99, 2)]);
        ops.extend([read(902, 99, Some(1)), read(902, 99, Some(2))]);
        ops.extend([read(903, 99, Some(2)), read(903, 99, Some(1))]);
        let history = sequential_history(&ops);
        assert_eq!(check(history.records(), BUDGET), Verdict::Violated);
        assert_eq!(
            witness(&Operations::from_records(history.records()), 20 * BUDGET).map(|kept| kept.len()),
            Some(6)
        );
    }
}

#[test]
fn a_witness_keeps_the_write_that_explains_a_failed_compare_and_set() {
    let failed = (1, Call::Cas { key: 0, old: None, new: 7 }, Outcome::Ok(Some(0)));
    let history =
        sequential_history(&[failed, read(3, 2, None), write(2, 1, 1), read(2, 1, None), write(0, 0, 5)]);
    assert_eq!(witness(&Operations::from_records(history.records()), BUDGET), Some(vec![4, 6]));
}

/// The order in which `list` has each key's writes, or the reverse.
fn invocation_order(list: &[Operation], is_reversed: bool) -> Option<Order> {
    let mut keys: BTreeMap<u64, Vec<u64>> = BTreeMap::new();
    for op in list {
        keys.entry(op.key).or_default().extend(op.effect.value_written());
    }
    keys.values_mut().filter(|_| is_reversed).for_each(|values| values.reverse());
    Order::new(keys)
}

#[test]
fn the_version_order_decides_a_crowded_history_without_a_search() {
    let history = sequential_history(&lagging_reads(&mut Rng(8), 200, 10, 3_000));
    let operations = Operations::from_records(history.records());
    let order = invocation_order(&operations.list, false).expect("distinct values");
    assert_eq!(check_operations(&operations, Some(&order), 6_000), Verdict::Consistent);
}

#[test]
fn a_wrong_version_order_changes_no_verdict() {
    let mut rng = Rng(2);
    for round in 0..4_000 {
        let history = random_history(&mut rng);
        let operations = Operations::from_records(history.records());
        let order = invocation_order(&operations.list, round % 2 == 0);
        let verdict = check_operations(&operations, order.as_ref(), BUDGET);
        assert_eq!(verdict == Verdict::Consistent, brute_force(&operations.list), "{round}");
    }
}

#[test]
fn learning_from_deadlocks_agrees_with_the_clocks() {
    let mut rng = Rng(3);
    let mut verdict_counts = [0_u32; 2];
    for round in 0..6_000 {
        let history = if round % 2 == 0 { random_history(&mut rng) } else { stale_history(&mut rng, 6, 40) };
        let problem = Problem::new(&Operations::from_records(history.records()).list);
        let verdict = Search::new(&problem, None).run(&mut { BUDGET });
        assert_eq!(verdict, problem.solve(&mut { BUDGET }), "{round}: {problem:#?}");
        verdict_counts[usize::from(verdict == Verdict::Consistent)] += round % 2;
    }
    assert!(verdict_counts.iter().all(|count| *count > 300), "{verdict_counts:?}");
}

/// Generates a history on three keys in which each read returns one of its key's last two values.
fn stale_history(rng: &mut Rng, processes: u64, operations: u64) -> History {
    let mut values = [[None; 2]; 3];
    let ops = (1..=operations).map(|value| {
        let (process, key) = (rng.below(processes), rng.below(3));
        let latest = &mut values[key as usize];
        if rng.below(2) == 0 {
            *latest = [Some(value), latest[0]];
            return write(process, key, value);
        }
        read(process, key, latest[usize::from(rng.below(3) == 0)])
    });
    sequential_history(&Vec::from_iter(ops))
}

#[test]
fn a_crowded_history_is_decided_although_real_time_misleads() {
    let mut rng = Rng(9);
    let mut ops = lagging_reads(&mut rng, 100, 10, 6_000);
    for index in 1..ops.len() {
        if ops[index - 1].0 != ops[index].0 && rng.below(2) == 0 {
            ops.swap(index - 1, index);
        }
    }
    assert_eq!(check(sequential_history(&ops).records(), 20_000), Verdict::Consistent);
}
