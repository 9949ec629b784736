//! Compares the transaction checker with brute force on many small histories.

mod brute_force;
mod definitions;
mod generate;

use generate::{Params, Rng, Txn, format_history, random_history, replay};
use netsplit_checker::transactions::{
    KeyAssumption, Kind, Level, LiveChecker, Object, Order, Outcome, Report, Steps, Witness, check,
};

use crate::common::history_count;

const STEPS: u64 = 1_000_000;

/// Checks a history and asserts that every reported cycle is closed.
fn check_and_validate(txns: &[Txn], object: Object, keys: KeyAssumption) -> Report {
    let report = check(replay(txns, object, &mut |_, _| {}).history(), keys, STEPS);
    for witness in report.anomalies.values().flat_map(|cases| &cases.witnesses) {
        if let Witness::Cycle(links) = witness {
            let mut pairs = links.iter().zip(links.iter().cycle().skip(1));
            let is_closed = !links.is_empty() && pairs.all(|(link, next)| link.to == next.from);
            assert!(is_closed, "{}\n{witness:#?}", format_history(txns));
        }
    }
    report
}

/// Decides the three serializability levels by brute force.
fn serial(txns: &[Txn], object: Object) -> [(Level, bool); 3] {
    let session = |a: &Txn, b: &Txn| a.process == b.process && a.precedes(b);
    [
        (Level::Serializable, brute_force::serial(txns, object, &|_, _| false)),
        (Level::StrongSessionSerializable, brute_force::serial(txns, object, &session)),
        (Level::StrictSerializable, brute_force::serial(txns, object, &Txn::precedes)),
    ]
}

#[test]
fn lists_agree_with_brute_force_serializability() {
    let mut rng = Rng(11);
    let mut allowed = [0; 3];
    for round in 0..history_count() {
        let txns = random_history(&mut rng, Params::any(Object::List));
        let report = check_and_validate(&txns, Object::List, KeyAssumption::Unknown);
        for (index, (level, expected)) in serial(&txns, Object::List).into_iter().enumerate() {
            assert_eq!(
                report.ruled_out.allows(level),
                expected,
                "{round} {level:?}: {}\n{report:#?}",
                format_history(&txns)
            );
            allowed[index] += u32::from(expected);
        }
    }
    println!("allowed: {allowed:?}");
    // The histories must be varied enough to tell the levels apart.
    assert!(
        allowed[2] > history_count() / 5 && allowed[0] < history_count() * 4 / 5 && allowed[2] < allowed[1],
        "{allowed:?}"
    );
}

#[test]
fn lists_agree_with_brute_force_snapshot_isolation() {
    let mut rng = Rng(12);
    let mut violated = 0;
    for round in 0..history_count() {
        let txns = random_history(&mut rng, Params { transactions: 4, ..Params::any(Object::List) });
        let report = check_and_validate(&txns, Object::List, KeyAssumption::Unknown);
        let session = |a: &Txn, b: &Txn| a.process == b.process && a.precedes(b);
        for (level, expected) in [
            (Level::SnapshotIsolation, brute_force::snapshot_isolated(&txns, &|_, _| false)),
            (Level::StrongSessionSnapshotIsolation, brute_force::snapshot_isolated(&txns, &session)),
            (Level::StrongSnapshotIsolation, brute_force::snapshot_isolated(&txns, &Txn::precedes)),
        ] {
            let allows = report.ruled_out.allows(level);
            // The checker does not try all orders of unread appends, so it can miss a violation if there are
            // several.
            let agrees = if generate::max_unread_appends(&txns) > 1 {
                allows || !expected
            } else {
                allows == expected
            };
            assert!(agrees, "{round} {level:?}, expected {expected}: {}\n{report:#?}", format_history(&txns));
            violated += u32::from(!expected);
        }
    }
    assert!(violated > history_count() / 10, "{violated}");
}

/// A level is allowed if some version order has none of the cycles that the level forbids.
#[test]
fn each_level_agrees_with_its_definition() {
    let mut rng = Rng(13);
    let (mut compared, mut ruled) = (0, [0_u32; 14]);
    for round in 0..history_count() {
        let txns = random_history(&mut rng, Params::any(Object::List));
        let report = check_and_validate(&txns, Object::List, KeyAssumption::Unknown);
        // The definitions only cover cycles.
        let is_cycle_anomaly = |kind| {
            matches!(
                kind,
                Kind::G0 | Kind::G1c | Kind::GSingle | Kind::GNonadjacent | Kind::G2Item | Kind::LostUpdate
            )
        };
        let only_cycles = report
            .anomalies
            .keys()
            .all(|original| original.order != Order::Data || is_cycle_anomaly(original.kind));
        if !only_cycles || generate::max_unread_appends(&txns) > 2 {
            continue;
        }
        compared += 1;
        let allowed = definitions::allowed(&txns);
        for level in Level::all() {
            let (allows, expected) = (report.ruled_out.allows(level), allowed(level));
            let agrees = if generate::max_unread_appends(&txns) > 1 {
                allows || !expected
            } else {
                allows == expected
            };
            assert!(agrees, "{round} {level:?}, expected {expected}: {}\n{report:#?}", format_history(&txns));
            ruled[level as usize] += u32::from(!expected);
        }
    }
    println!("{compared} compared; ruled out: {ruled:?}");
    assert!(compared > history_count() / 2 && ruled.iter().all(|count| *count > 20), "{ruled:?}");
}

#[test]
fn registers_have_no_false_positives() {
    let mut rng = Rng(14);
    let (mut allowed, mut detected) = (0, 0);
    for round in 0..history_count() {
        let txns = random_history(&mut rng, Params::any(Object::Register));
        let report = check_and_validate(&txns, Object::Register, KeyAssumption::Unknown);
        let expected = serial(&txns, Object::Register);
        for (level, expected) in expected {
            assert!(
                report.ruled_out.allows(level) || !expected,
                "{round} {level:?}: {}\n{report:#?}",
                format_history(&txns)
            );
            allowed += u32::from(expected);
            detected += u32::from(!report.ruled_out.allows(level));
        }
        // A key assumption must not cause false positives for a level that implies it.
        for (level, keys) in [
            (Level::StrongSessionSerializable, KeyAssumption::Sequential),
            (Level::StrictSerializable, KeyAssumption::Linearizable),
        ] {
            let expected = expected.iter().any(|(other, holds)| *other == level && *holds);
            let report = check_and_validate(&txns, Object::Register, keys);
            assert!(
                report.ruled_out.allows(level) || !expected,
                "{round} {keys:?}: {}\n{report:#?}",
                format_history(&txns)
            );
        }
    }
    let violated = history_count() * 3 - allowed;
    println!("detected: {detected} of {violated}");
    assert!(detected > violated / 2, "{detected} of {violated}");
}

/// If every write follows a read of the same key, the version order is fully known.
#[test]
fn registers_without_blind_writes_agree_with_brute_force() {
    let mut rng = Rng(15);
    for round in 0..history_count() {
        let txns = random_history(
            &mut rng,
            Params { reads_first: true, unknown_outcomes: false, ..Params::any(Object::Register) },
        );
        let report = check_and_validate(&txns, Object::Register, KeyAssumption::Unknown);
        for (level, expected) in serial(&txns, Object::Register) {
            assert_eq!(
                report.ruled_out.allows(level),
                expected,
                "{round} {level:?}: {}\n{report:#?}",
                format_history(&txns)
            );
        }
    }
}

/// Also checks that later records never undo a violation.
#[test]
fn the_incremental_checker_agrees_with_the_full_check() {
    let mut rng = Rng(16);
    for round in 0..history_count() / 5 {
        let object = if round % 4 == 0 { Object::Register } else { Object::List };
        let txns = random_history(&mut rng, Params { transactions: 8, ..Params::any(object) });
        let mut was_allowed = true;
        replay(&txns, object, &mut |live, so_far| {
            let report = live.report().clone();
            assert_eq!(
                report,
                check(live.history(), KeyAssumption::Unknown, STEPS),
                "{round}: {}",
                format_history(so_far)
            );
            if round % 10 == 0 {
                assert_eq!(
                    report,
                    check_and_validate(so_far, object, KeyAssumption::Unknown),
                    "{round}: {}",
                    format_history(so_far)
                );
            }
            let is_allowed = report.ruled_out.allows(Level::StrictSerializable);
            assert!(was_allowed || !is_allowed, "{round}: {}", format_history(so_far));
            was_allowed = is_allowed;
        });
    }
}

/// Without anomalies, each record is cheap however long the history is.
#[test]
fn a_long_history_is_checked_incrementally() {
    let mut live = LiveChecker::new(Object::List, KeyAssumption::Unknown, STEPS);
    let mut steps = Steps::default();
    let mut open = std::collections::VecDeque::new();
    for number in 0..200_000_u32 {
        let (key, element) = (number / 64, number % 64);
        steps.clear();
        steps.write(key, element);
        let transaction = live.begin(Some(u64::from(number % 8)), &steps, 1).expect("values are new");
        open.push_back((transaction, key, element));
        // Keep eight transactions in flight.
        if let Some((transaction, key, element)) = (open.len() == 8).then(|| open.pop_front()).flatten() {
            steps.clear();
            steps.write(key, element);
            steps.read(key, 0..=element);
            live.end(transaction, Outcome::Committed, Some(&steps), 1).expect("values are new");
        }
        assert!(live.report().ruled_out.allows(Level::StrictSerializable));
    }
    // Add a stale read.
    steps.clear();
    steps.read(0, 0..9);
    let stale = live.begin(None, &Steps::default(), 1).expect("nothing is written");
    live.end(stale, Outcome::Committed, Some(&steps), 1).expect("nothing is written");
    assert_eq!(live.report().ruled_out.weakest(), [Level::StrongSnapshotIsolation]);
}
