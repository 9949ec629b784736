//! Checks etcd's guarantees under random faults, and that the same checks catch its planted bugs.

use netsplit_parts::host::Hosted;
use netsplit_sim::declare::Value;
use netsplit_sim::history::{Observation, ObservationKind};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_sim::{NodeId, Simulation};
use netsplit_system_etcd::{self as etcd, Member, is_lock_key};
use netsplit_testkit::{engine, requested_seed, seeds, soak_seeds};

use crate::etcd::harness::{Etcd, Stats, baseline, run_and_check_schedule, watched_violations};

const PLANTED_BUGS: [&str; 5] =
    ["no_read_index", "watch_forgets", "local_expiry", "cas_unchecked", "revokes_forwarded"];

fn reproduce(seed: u64, error: &str) -> String {
    format!(
        "{error}\n  reproduce: NETSPLIT_SEED={seed} cargo test -p netsplit-protocols etcd::random_schedules::one_schedule"
    )
}

#[test]
fn revisions_watches_and_leases_under_random_schedules() {
    let seeds = seeds(250, 1000);
    let mut total = Stats::default();
    let requested = std::env::var("NETSPLIT_SCHEDULES").ok().and_then(|count| count.parse().ok());
    for seed in 0..requested.unwrap_or(seeds.count) {
        total.add(
            &run_and_check_schedule(seed, "none")
                .unwrap_or_else(|error| panic!("{}", reproduce(seed, &error))),
        );
    }
    // A protocol that does nothing is trivially safe, so check that it also made progress.
    println!("{total:?}");
    assert!(
        total.writes > seeds.scale(50_000)
            && total.reads > seeds.scale(50_000)
            && total.unknown_outcomes > seeds.scale(10_000)
    );
    assert!(total.completed_cas > seeds.scale(20_000) && total.successful_cas > seeds.scale(5_000));
    assert!(
        total.terms > seeds.scale(8_000)
            && total.truncated > seeds.scale(1_500)
            && total.snapshots > seeds.scale(500)
    );
    assert!(
        total.events > seeds.scale(100_000)
            && total.compacted_watches > seeds.scale(150)
            && total.compactions > seeds.scale(500)
    );
    assert!(total.held > seeds.scale(2_500) && total.lost > seeds.scale(700));
}

#[test]
fn one_schedule() {
    if let Some(seed) = requested_seed() {
        let bug = std::env::var("NETSPLIT_BROKEN").unwrap_or_default();
        let bug = PLANTED_BUGS.into_iter().find(|other| *other == bug).unwrap_or("none");
        println!("{:?}", run_and_check_schedule(seed, bug).unwrap_or_else(|error| panic!("{error}")));
    }
}

/// n2 leads, crashes and is reelected. A message from before its crash is then rejected in the new term. The
/// round number in that rejection must not confirm a round of the new incarnation.
#[test]
fn a_restarted_leader_ignores_replies_to_its_previous_incarnation() {
    run_and_check_schedule(1_023_666, "none").unwrap_or_else(|error| panic!("{error}"));
}

/// The checker reports a key that outlives its lease. No planted bug does this, so the test edits the store
/// directly.
#[test]
fn a_key_that_outlives_its_lease_is_reported() {
    let mut setup = baseline().nodes(3).build();
    setup.settings.set("contenders", Value::Int(2)).expect("declared");
    let mut sim = etcd::cluster(&setup);
    sim.watch_invariants(true);
    let lease_of_lock = |sim: &Etcd| {
        let server = sim.nodes()[1].server().and_then(Member::server).expect("a member");
        server.store.keys.iter().find(|(key, _)| is_lock_key(**key)).map(|(_, entry)| entry.lease)
    };
    while lease_of_lock(&sim).is_none() {
        sim.run(5 * SECOND, 1);
    }
    let new_violations = |sim: &mut Etcd| -> Vec<&'static str> {
        let observations = engine::observations(sim);
        let violated_invariant = |observation: Observation| {
            if let ObservationKind::Violation(violation) = observation.kind {
                Some(violation.invariant)
            } else {
                None
            }
        };
        observations.into_iter().filter_map(violated_invariant).collect()
    };
    assert!(new_violations(&mut sim).is_empty());
    let lease = lease_of_lock(&sim).expect("it is held");
    let Hosted::Server(Member::Server(server)) = sim.node_mut(NodeId(1)) else { panic!("a member") };
    server.store.leases.remove(&lease);
    sim.run(sim.now() + 100 * MILLISECOND, u64::MAX);
    assert_eq!(new_violations(&mut sim), ["lease_keys"]);
}

/// Tries the invariant checker alone, and then all checks. The correct variant passes a thousand of the same
/// schedules above.
#[test]
fn each_planted_bug_is_caught_within_two_hundred_schedules() {
    for bug in PLANTED_BUGS {
        let watch: Vec<&str> =
            (0..200).filter_map(|seed| watched_violations(seed, bug).first().copied()).take(10).collect();
        let all = (0..200).find_map(|seed| Some((seed, run_and_check_schedule(seed, bug).err()?)));
        println!("{bug}: stopped after {} watched ({:?}), found {all:?}", watch.len(), watch.first());
        assert!(watch.len() >= 10 && all.is_some(), "{bug}");
    }
}

/// Tries seeds that the other tests do not use, for as long as `NETSPLIT_SOAK_SECONDS` says.
#[test]
fn etcd_stays_safe_in_a_soak() {
    let mut schedules = 0;
    for seed in soak_seeds(1_000_000, 4) {
        if let Err(error) = run_and_check_schedule(seed, "none") {
            panic!("{}", reproduce(seed, &error));
        }
        schedules += 1;
    }
    println!("etcd: {schedules} schedules");
}
