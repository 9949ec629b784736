//! Tests for stale reads, lost updates and convergence.

use super::*;
use crate::history::{Call, Cause, History, Outcome};
use crate::testing::{
    Rng, TestOp, attributions, cas, delete, read, sequential_history, stale_ops_with_deletes, write,
};

fn order(values: &[u64]) -> Order {
    Order::new([(0, values.to_vec())]).expect("all different")
}

fn replica(value: Option<u64>) -> Replica {
    value.into_iter().map(|value| (0, value)).collect()
}

/// Returns the index of each lost operation, which is half that of its invocation record, and its loss.
fn lost(ops: &[TestOp], order: &Order, scope: UpdateScope, replicas: &[Replica]) -> Vec<(usize, Loss)> {
    let result =
        lost_updates(&Operations::from_records(sequential_history(ops).records()), order, scope, replicas)
            .expect("values are different");
    result.iter().map(|lost| (lost.write / 2, lost.loss)).collect()
}

#[test]
fn a_read_is_stale_if_it_is_whichever_delete_it_saw() {
    let mut rng = Rng(19);
    let mut stale_count = 0;
    for _ in 0..3_000 {
        let ops = stale_ops_with_deletes(&mut rng);
        let operations = Operations::from_records(sequential_history(&ops).records());
        let attributions = attributions(&operations.list);
        let is_stale = |list: &Vec<Operation>, index: usize| {
            let mut earlier = list[..index].iter().rev().filter(|op| op.key == list[index].key);
            let latest = earlier.find_map(|op| op.effect.value_written());
            list[index].effect.value_read().is_some_and(|version| version != latest)
        };
        let mut expected: Vec<usize> =
            (0..ops.len()).filter(|index| attributions.iter().all(|list| is_stale(list, *index))).collect();
        let indexes = |report: Option<Staleness>| -> Vec<usize> {
            report.expect("all different").stale.iter().map(|stale| stale.read / 2).collect()
        };
        assert_eq!(indexes(lower_bound(&operations)), expected, "{ops:?}");
        stale_count += expected.len();

        let values = |key| {
            let results =
                operations.list.iter().filter(|op| op.key == key).filter_map(|op| op.effect.result());
            (key, results.map(|value| value.unwrap_or(Call::DELETED)).collect())
        };
        let order = operations.version_order(&[values(0), values(1)]).expect("all different");
        assert!(operations.has_all_deletes(&order));
        assert!(expected.is_empty() || !operations.took_effect_in(&order), "{ops:?}");
        expected.retain(|index| !matches!(operations.list[*index].effect, Effect::Differs(_)));
        assert_eq!(indexes(staleness(&operations, &order)), expected, "{ops:?}");
        // An update is lost exactly if a CAS was based on an outdated version.
        let has_stale_cas =
            expected.iter().any(|index| operations.list[*index].effect.value_written().is_some());
        let lost = lost_updates(&operations, &order, UpdateScope::Comparisons, &[]).expect("all different");
        assert_eq!(!lost.is_empty(), has_stale_cas, "{ops:?}");
    }
    assert!(stale_count > 1_000, "{stale_count}");
}

#[test]
fn deletes_have_no_place_if_the_tombstones_do_not_match_them() {
    const GONE: u64 = Call::DELETED;
    let ops = [delete(1, 0), write(1, 0, 1), delete(2, 0)];
    let operations = Operations::from_records(sequential_history(&ops).records());
    let is_placed = |values: &[u64]| {
        operations.has_all_deletes(&operations.version_order(&[(0, values.to_vec())]).expect("all different"))
    };
    assert!(is_placed(&[GONE, 1, GONE]));
    assert!(!is_placed(&[1, GONE]) && !is_placed(&[GONE, GONE, 1]) && !is_placed(&[GONE, 1, GONE, GONE]));
}

#[test]
fn staleness_is_counted_in_versions_and_time() {
    // Operation `i` is invoked at time `2 * i` and completes at `2 * i + 1`.
    let ops = [
        write(1, 0, 1),
        write(1, 0, 2),
        write(1, 0, 3),
        read(2, 0, 3),
        read(2, 0, 1),
        read(2, 0, None),
        read(2, 0, 77),
        cas(3, 0, 3, 4),
        read(2, 1, None),
    ];
    let result =
        staleness(&Operations::from_records(sequential_history(&ops).records()), &order(&[1, 2, 3, 4]))
            .expect("values are different");
    assert_eq!((result.reads, result.unknown), (5, 1));
    let stale = |index: usize, versions, time| StaleRead { read: index * 2, key: 0, versions, time };
    assert_eq!(result.stale, [stale(4, 2, 8 - 3), stale(5, 3, 10 - 1)]);
    assert_eq!((result.max_versions(), result.stale.iter().map(|read| read.time).max().unwrap()), (3, 9));
    // The version order decides which value is newer, not real time.
    let result =
        staleness(&Operations::from_records(sequential_history(&ops).records()), &order(&[3, 2, 1, 4]))
            .expect("values are different");
    assert_eq!(result.stale.iter().map(|read| read.versions).collect::<Vec<_>>(), [2, 3, 2]);
    assert_eq!(
        staleness(
            &Operations::from_records(sequential_history(&[write(1, 0, 1), write(2, 0, 1)]).records()),
            &order(&[1])
        ),
        None
    );
}

#[test]
fn concurrent_writes_do_not_make_a_read_stale() {
    let mut history = History::new();
    let read = history.invoke(1, Call::Read { key: 0 }, 10, 0);
    let write = history.invoke(2, Call::Write { key: 0, value: 1 }, 11, 1);
    history.complete(write, Outcome::Ok(None), 12, 2);
    let open = history.invoke(3, Call::Write { key: 0, value: 2 }, 13, 3);
    history.complete(read, Outcome::Ok(None), 14, 4);
    // An unacknowledged write does not make later reads stale either.
    history.complete(open, Outcome::Unknown(Cause::Timeout), 15, 5);
    let late = history.invoke(4, Call::Read { key: 0 }, 16, 6);
    history.complete(late, Outcome::Ok(Some(1)), 17, 7);
    let result = staleness(&Operations::from_records(history.records()), &order(&[1, 2]))
        .expect("values are different");
    assert_eq!((result.reads, result.stale), (2, Vec::new()));
}

#[test]
fn an_update_is_lost_if_it_is_overwritten_unseen() {
    let ops = [read(1, 0, None), read(2, 0, None), write(1, 0, 1), write(2, 0, 2)];
    let order = order(&[1, 2]);
    let replicas = [replica(Some(2))];
    assert_eq!(lost(&ops, &order, UpdateScope::AllWrites, &replicas), [(2, Loss::Overwritten { by: 6 })]);
    // Blind writes overwrite on purpose.
    assert_eq!(lost(&ops, &order, UpdateScope::Comparisons, &replicas), []);
    // A CAS succeeded although its expected value had been replaced.
    let ops = [cas(1, 0, None, 1), cas(2, 0, None, 2)];
    assert_eq!(lost(&ops, &order, UpdateScope::Comparisons, &replicas), [(0, Loss::Overwritten { by: 2 })]);
    // An update that saw the previous version loses nothing.
    let ops = [read(2, 0, None), write(1, 0, 1), read(2, 0, 1), write(2, 0, 2)];
    assert_eq!(lost(&ops, &order, UpdateScope::AllWrites, &replicas), []);
    let ops = [cas(1, 0, None, 1), cas(2, 0, 1, 2)];
    assert_eq!(lost(&ops, &order, UpdateScope::AllWrites, &replicas), []);
}

#[test]
fn an_update_is_lost_if_clocks_put_it_below_an_earlier_one() {
    let ops = [write(1, 0, 1), write(2, 0, 2)];
    let buried = lost(&ops, &order(&[2, 1]), UpdateScope::AllWrites, &[replica(Some(1))]);
    assert_eq!(buried, [(1, Loss::NeverVisible { under: 0 })]);
    // Concurrent writes may be ordered either way.
    let mut history = History::new();
    let both = [1, 2].map(|value| history.invoke(value, Call::Write { key: 0, value }, 0, 0));
    for invoke in both {
        history.complete(invoke, Outcome::Ok(None), 1, 1);
    }
    let order = order(&[2, 1]);
    let result =
        lost_updates(&Operations::from_records(history.records()), &order, UpdateScope::AllWrites, &[])
            .expect("different");
    assert_eq!(result, []);
}

#[test]
fn an_update_is_lost_if_no_replica_holds_it() {
    let ops = [write(1, 0, 1), write(1, 0, 2)];
    let all = order(&[1, 2]);
    for (replicas, gone) in [
        (vec![replica(Some(1)), replica(Some(2))], vec![]),
        (vec![replica(Some(1)), replica(None)], vec![(1, Loss::Missing)]),
        (vec![replica(None), replica(None)], vec![(0, Loss::Missing), (1, Loss::Missing)]),
        (vec![], vec![]),
    ] {
        assert_eq!(lost(&ops, &all, UpdateScope::Comparisons, &replicas), gone);
    }
    // The second write was rolled back, so the version order lacks it.
    let result = lost(&ops, &order(&[1]), UpdateScope::Comparisons, &[replica(Some(1))]);
    assert_eq!(result, [(1, Loss::Missing)]);
    // An unacknowledged write cannot be lost.
    let open = [(1, Call::Write { key: 0, value: 1 }, Outcome::Unknown(Cause::Timeout))];
    assert_eq!(lost(&open, &order(&[]), UpdateScope::AllWrites, &[replica(None)]), []);
}

#[test]
fn replicas_converge_or_differ() {
    assert_eq!(divergences(&[]), []);
    assert_eq!(divergences(&[replica(Some(1)), replica(Some(1))]), []);
    let mut other = replica(Some(2));
    other.insert(9, 5);
    let result = divergences(&[replica(Some(1)), other, replica(Some(2))]);
    assert_eq!(
        result,
        [
            Divergence { key: 0, values: vec![(Some(1), 1), (Some(2), 2)] },
            Divergence { key: 9, values: vec![(None, 2), (Some(5), 1)] },
        ]
    );
}

/// Operations overlap and complete in random order, and the version order is random too.
#[test]
fn staleness_matches_its_definition() {
    let (mut rng, mut stale) = (Rng(5), 0);
    for _ in 0..300 {
        let (mut history, mut open, mut values) = (History::new(), Vec::new(), Vec::new());
        // Writes are `(value, completion time)`, and reads are `(invocation index, invocation time, value)`.
        let (mut writes, mut reads) = (Vec::new(), Vec::new());
        for now in 1..80 {
            if open.is_empty() || rng.below(2) == 0 {
                let written = (rng.below(2) == 0).then_some(now);
                let call = written.map_or(Call::Read { key: 0 }, |value| Call::Write { key: 0, value });
                open.push((history.invoke(now, call, now, now), now, written));
                if let Some(value) = written {
                    values.insert(rng.below(values.len() as u64 + 1) as usize, value);
                }
                continue;
            }
            let (invoke, invoke_time, written) = open.remove(rng.below(open.len() as u64) as usize);
            let returned = values.get(rng.below(values.len() as u64 + 1) as usize).copied();
            history.complete(invoke, Outcome::Ok(returned.filter(|_| written.is_none())), now, now);
            match written {
                Some(value) => writes.push((value, now)),
                None => reads.push((invoke, invoke_time, returned)),
            }
        }
        reads.sort_unstable();
        let rank = |value: Option<u64>| values.iter().position(|known| Some(*known) == value);
        let expected = reads.iter().filter_map(|(read, invoke_time, returned)| {
            let newer = writes
                .iter()
                .filter(|(value, end)| end < invoke_time && rank(Some(*value)) > rank(*returned));
            let time = invoke_time - newer.clone().map(|(_, end)| *end).min()?;
            Some(StaleRead { read: *read, key: 0, versions: newer.count() as u32, time })
        });
        let result = staleness(&Operations::from_records(history.records()), &order(&values))
            .expect("values are different")
            .stale;
        assert_eq!(result, expected.collect::<Vec<_>>());
        stale += result.len();
    }
    assert!(stale > 1_000, "{stale}");
}

/// Reads lag behind a single log by a known number of versions. Then one lost update is planted.
#[test]
fn lag_is_measured_exactly_and_correct_histories_pass() {
    let mut rng = Rng(11);
    for _ in 0..300 {
        let (mut ops, mut log, mut lags) = (Vec::new(), Vec::new(), Vec::new());
        for index in 1..=60 {
            match rng.below(3) {
                0 => {
                    let last = log.last().copied();
                    ops.push(cas(rng.below(3), 0, last, index));
                    log.push(index);
                }
                _ => {
                    let lag = (rng.below(4) as usize).min(log.len());
                    let value = log.len().checked_sub(lag + 1).map(|index| log[index]);
                    ops.push(read(5 + rng.below(3), 0, value));
                    lags.extend((lag > 0).then_some(lag as u32));
                }
            }
        }
        let versions = order(&log);
        let result = staleness(&Operations::from_records(sequential_history(&ops).records()), &versions)
            .expect("values are different");
        assert_eq!(result.stale.iter().map(|read| read.versions).collect::<Vec<_>>(), lags);
        let end = [replica(log.last().copied())];
        assert_eq!(lost(&ops, &versions, UpdateScope::AllWrites, &end), []);
        // Add a CAS that is based on the second-to-last version.
        if let [.., old, last] = log[..] {
            ops.push(cas(9, 0, old, 1_000));
            log.push(1_000);
            let result = lost(&ops, &order(&log), UpdateScope::Comparisons, &[replica(Some(1_000))]);
            let position =
                ops.iter().position(|(_, call, _)| matches!(call, Call::Cas { new, .. } if *new == last));
            assert_eq!(result, [(position.expect("written"), Loss::Overwritten { by: 120 })]);
        }
    }
}

#[test]
fn real_time_gives_a_lower_bound_without_a_version_order() {
    let history = sequential_history(&[
        read(1, 1, None),
        write(0, 1, 7),
        write(0, 1, 8),
        write(0, 1, 9),
        read(1, 1, 7),
        read(1, 1, 9),
        read(1, 1, None),
        read(1, 2, None),
        read(1, 1, 55),
    ]);
    let result = lower_bound(&Operations::from_records(history.records())).expect("all values differ");
    assert_eq!((result.reads, result.unknown), (5, 1));
    let stale: Vec<(usize, u32, u64)> =
        result.stale.iter().map(|read| (read.read, read.versions, read.time)).collect();
    // The write of 7 completed at time 3, and the write of 8 at time 5. The stale reads began at 8 and 12.
    assert_eq!(stale, [(8, 2, 3), (12, 3, 9)]);
    // The true version order gives the same result here.
    let order = Order::new([(1, vec![7, 8, 9])]).expect("all different");
    assert_eq!(
        staleness(&Operations::from_records(history.records()), &order).map(|known| known.stale),
        Some(result.stale)
    );
}
