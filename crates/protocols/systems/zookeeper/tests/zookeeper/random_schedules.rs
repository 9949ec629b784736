//! Checks the guarantees of Zab and of sessions under random faults, and that the same checks catch the
//! planted bugs.

use std::collections::BTreeMap;

use netsplit_testkit::{requested_seed, seeds, soak_seeds};

use crate::zookeeper::harness::{Stats, run_and_check_schedule, watched_violations};

/// The invariants that planted bugs violate often enough to test here. `src/watch/tests.rs` covers the
/// others.
const INVARIANTS: [&str; 8] = [
    "total_order",
    "agreement",
    "local_primary_order",
    "global_primary_order",
    "primary_integrity",
    "ephemeral",
    "session_order",
    "watch_order",
];

const PLANTED_BUGS: [&str; 6] = [
    "no_synchronisation",
    "no_epoch_check",
    "ack_before_sync",
    "no_zxid_check",
    "no_version",
    "late_watches",
];

fn reproduce(seed: u64, error: &str) -> String {
    format!(
        "{error}\n  reproduce: NETSPLIT_SEED={seed} cargo test -p netsplit-protocols zookeeper::random_schedules::one_schedule"
    )
}

#[test]
fn zab_and_sessions_under_random_schedules() {
    let seeds = seeds(250, 1000);
    let mut total = Stats::default();
    for seed in seeds {
        total.add(
            &run_and_check_schedule(seed, "none")
                .unwrap_or_else(|error| panic!("{}", reproduce(seed, &error))),
        );
    }
    // A protocol that does nothing is trivially safe, so check that it also made progress.
    println!("{total:?}");
    assert!(
        total.writes > seeds.scale(100_000)
            && total.reads > seeds.scale(100_000)
            && total.unknown_outcomes > seeds.scale(8_000)
    );
    assert!(total.completed_cas > seeds.scale(5_000) && total.successful_cas > seeds.scale(1_000));
    assert!(
        total.epochs > seeds.scale(3_500)
            && total.truncated > seeds.scale(250)
            && total.snapshots > seeds.scale(300)
    );
    assert!(total.expired > seeds.scale(1_000) && total.acquisitions > seeds.scale(10_000));
    // The checkers reached a verdict on almost every history.
    assert!(total.undecided * 50 < seeds.count);
}

#[test]
fn one_schedule() {
    if let Some(seed) = requested_seed() {
        let bug = std::env::var("NETSPLIT_BROKEN").unwrap_or_default();
        let bug = PLANTED_BUGS.into_iter().find(|other| *other == bug).unwrap_or("none");
        println!("{:?}", run_and_check_schedule(seed, bug).unwrap_or_else(|error| panic!("{error}")));
    }
}

/// Tries the invariant checker alone, and then all checks. The correct variant passes a thousand of the same
/// schedules above. Most invariants are violated by at least one bug.
#[test]
fn each_planted_bug_is_caught_within_two_hundred_schedules() {
    let mut reported: BTreeMap<&str, u32> = BTreeMap::new();
    for bug in PLANTED_BUGS {
        let mut first = None;
        for seed in 0..200 {
            for violation in watched_violations(seed, bug) {
                first.get_or_insert((seed, violation));
                *reported.entry(violation).or_default() += 1;
            }
        }
        let all = (0..200).find_map(|seed| Some((seed, run_and_check_schedule(seed, bug).err()?)));
        println!("{bug}: watched {first:?}, found {all:?}");
        // A wrong compare-and-set result shows only in the history, not in any server's state.
        assert!((first.is_some() || bug == "no_version") && all.is_some(), "{bug}");
    }
    println!("{reported:?}");
    for invariant in INVARIANTS {
        assert!(reported.contains_key(invariant), "{invariant} is never broken: {reported:?}");
    }
}

/// Tries seeds that the other tests do not use, for as long as `NETSPLIT_SOAK_SECONDS` says.
#[test]
fn zookeeper_stays_safe_in_a_soak() {
    let mut schedules = 0;
    for seed in soak_seeds(1_000_000, 4) {
        if let Err(error) = run_and_check_schedule(seed, "none") {
            panic!("{}", reproduce(seed, &error));
        }
        schedules += 1;
    }
    println!("zookeeper: {schedules} schedules");
}
