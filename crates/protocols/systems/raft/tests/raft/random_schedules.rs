//! Checks Raft's safety under random faults, its recovery after them, and that the same checks catch its
//! planted bugs.

use netsplit_parts::host::Hosted;
use netsplit_parts::raft::{Payload, Replica, Role};
use netsplit_sim::declare::Kind;
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_sim::{NodeId, Simulation};
use netsplit_system_raft::RAFT;
use netsplit_testkit::{seeds, soak_seeds};

use crate::raft::harness::{
    Observer, Raft, Rng, Stats, VARIANTS, Variant, build_cluster, inject, inject_random_fault, replicas,
    run_random_schedule, run_targeted_schedule, variant,
};

fn reproduce(variant: &Variant, bug: &str, seed: u64, error: &str) -> String {
    format!(
        "{}: {error}\n  reproduce: NETSPLIT_SEED={seed} NETSPLIT_VARIANT='{}' NETSPLIT_BROKEN={bug} \
         cargo test -p netsplit-protocols raft::random_schedules::one_schedule",
        variant.name, variant.name
    )
}

/// Runs one schedule per seed, cycling through the variants.
fn run_seeds(seeds: std::ops::Range<u64>) -> Stats {
    let mut total = Stats::default();
    for seed in seeds {
        let variant = &VARIANTS[(seed % VARIANTS.len() as u64) as usize];
        match run_random_schedule(seed, variant, "none") {
            Ok(stats) => total.add(&stats),
            Err(error) => panic!("{}", reproduce(variant, "none", seed, &error)),
        }
    }
    total
}

#[test]
fn safety_under_random_schedules() {
    let seeds = seeds(270, 1000);
    // With 9000, each variant gets a thousand.
    let requested = std::env::var("NETSPLIT_SCHEDULES").ok().and_then(|count| count.parse().ok());
    let total = run_seeds(0..requested.unwrap_or(seeds.count));
    println!("{total:?}");
    // A protocol that does nothing is trivially safe, so check that it also made progress.
    assert!(total.writes > seeds.scale(50_000) && total.reads > seeds.scale(50_000), "{total:?}");
    assert!(total.leaders > seeds.scale(5_000) && total.truncated > seeds.scale(10_000), "{total:?}");
    assert!(
        total.installed > seeds.scale(300)
            && total.changes > seeds.scale(900)
            && total.unknown_outcomes > seeds.scale(10_000),
        "{total:?}"
    );
}

#[test]
fn one_schedule() {
    let env_var = |name: &str| std::env::var(format!("NETSPLIT_{name}")).ok();
    if let Some(seed) = env_var("SEED").and_then(|seed| seed.parse::<u64>().ok()) {
        let variant = env_var("VARIANT").map_or(&VARIANTS[0], |name| variant(&name));
        let wanted = env_var("BROKEN").unwrap_or_default();
        let bug = planted_bugs().iter().find(|id| **id == wanted).map_or("none", |id| id);
        if let Err(error) = run_random_schedule(seed, variant, bug) {
            panic!("{error}");
        }
    }
}

/// Raft's planted bugs. The first entry is `none`.
fn planted_bugs() -> &'static [&'static str] {
    let param = RAFT.params.iter().find(|param| param.id == "broken").expect("declared");
    let Kind::Choice(options) = param.kind else { panic!("a choice") };
    options
}

/// Each planted bug, with the variant or targeted schedule that exposes it.
const EXPOSED_BY: [(&str, &str); 16] = [
    ("vote_not_persisted", "short timeouts"),
    ("log_not_persisted", "paper"),
    ("ack_before_sync", "paper"),
    ("commit_by_counting", "small messages"),
    ("no_log_check", "paper"),
    ("truncate_always", "paper"),
    ("leader_commit", "paper"),
    ("stale_replies", "short timeouts"),
    ("early_read_index", "ReadIndex"),
    ("lease_from_ack", "lease_from_ack"),
    ("lease_kept", "lease_kept"),
    ("lease_too_long", "leases"),
    ("snapshot_without_sessions", "snapshots"),
    ("no_sessions", "paper"),
    ("early_change", "early_change"),
    ("two_at_once", "one at a time"),
];

/// Runs a random schedule for the variant `name`, or the targeted schedule of that name.
fn run(seed: u64, name: &str, bug: &'static str) -> Result<Stats, String> {
    match VARIANTS.iter().find(|variant| variant.name == name) {
        Some(variant) => run_random_schedule(seed, variant, bug),
        None => run_targeted_schedule(seed, name, bug),
    }
}

#[test]
fn targeted_schedules_pass_without_their_bug() {
    let seeds = seeds(150, 1000);
    for name in
        EXPOSED_BY.iter().map(|(_, name)| *name).filter(|name| VARIANTS.iter().all(|v| v.name != *name))
    {
        let mut total = Stats::default();
        for seed in seeds {
            total
                .add(&run(seed, name, "none").unwrap_or_else(|error| panic!("{name}, seed {seed}: {error}")));
        }
        println!("{name}: {total:?}");
        assert!(
            total.writes > seeds.scale(20_000) && total.leaders > seeds.scale(1_500),
            "{name}: {total:?}"
        );
    }
}

#[test]
fn each_planted_bug_is_caught_within_200_schedules() {
    assert_eq!(EXPOSED_BY.len() + 1, planted_bugs().len());
    let mut missed = Vec::new();
    for (bug, name) in EXPOSED_BY {
        let found = (0..200).find_map(|seed| Some((seed, run(seed, name, bug).err()?)));
        match found {
            Some((seed, error)) => println!("{bug} ({name}): schedule {seed}, {error}"),
            None => missed.push(bug),
        }
    }
    assert!(missed.is_empty(), "not caught: {missed:?}");
}

/// The checker reports a leader that truncates its log, replaces its last entry, or truncates and refills it.
/// No planted bug does this, so the test edits the log directly.
#[test]
fn a_leader_that_rewrites_its_log_is_reported() {
    for tampering in 0..3 {
        let mut sim = build_cluster(1, &VARIANTS[0], "none");
        let mut observer = Observer::default();
        let busy = |sim: &Raft| {
            replicas(sim)
                .find(|r| r.role == Role::Leader && r.has_committed_in_term() && r.log.last_index() > 20)
                .map(|r| r.me())
        };
        observer.run(&mut sim, 5 * SECOND, |sim| busy(sim).is_some());
        assert_eq!(observer.violation, None);
        let leader = busy(&sim).expect("a leader with entries");
        let Hosted::Server(server) = sim.node_mut(leader) else { panic!("a server") };
        let replica = &mut server.replica;
        let last = replica.log.last_index();
        let mut other = *replica.log.get(last).expect("it is there");
        let Payload::Command(command) = &mut other.payload else { panic!("a command") };
        command.operation.value += 1;
        match tampering {
            0 => replica.log.replace(last - 1, &[]),
            1 => replica.log.replace(last - 1, &[other]),
            _ => {
                replica.truncated += 1;
                replica.lowest_changed_index = Some(last);
            }
        }
        observer.run(&mut sim, 6 * SECOND, |_| false);
        let violation = observer.violation.expect("it is told");
        assert!(violation.starts_with("leader_append_only"), "{tampering}: {violation}");
    }
}

/// Combines full disks, including the leader's, with crashes that lose unsynced writes. Nothing that depends
/// on a refused write may happen until the disk has space again, and then all of it must.
#[test]
fn full_disks_are_safe_and_refused_writes_are_retried() {
    let seeds = seeds(90, 300);
    let mut total = Stats::default();
    let mut full = 0;
    for seed in seeds {
        let variant = &VARIANTS[(seed % VARIANTS.len() as u64) as usize];
        let mut sim = build_cluster(seed, variant, "none");
        let mut observer = Observer::default();
        let mut rng = Rng { key: netsplit_sim::draw::mix(seed ^ 0xf0d1), count: 0 };
        while sim.now() < 5 * SECOND && observer.violation.is_none() {
            let servers = replicas(&sim).filter(|replica| !sim.core().nodes[replica.me().index()].absent);
            let servers: Vec<NodeId> = servers.map(Replica::me).collect();
            let leader = replicas(&sim).find(|replica| replica.role == Role::Leader).map(|r| r.me());
            let any = servers[rng.below(servers.len() as u32) as usize];
            let node_id = leader.filter(|_| rng.below(2) == 0).unwrap_or(any);
            let kind = match rng.below(5) {
                0..=2 => FaultKind::FillDisk,
                3 => FaultKind::LoseUnsynced,
                _ => FaultKind::Crash { host: true },
            };
            full += u64::from(kind == FaultKind::FillDisk);
            let duration = Some(MILLISECOND + rng.duration_below_ms(400));
            inject(&mut sim, duration, kind, vec![Selector::Node(node_id)], Vec::new());
            let until = sim.now() + rng.duration_below_ms(150);
            observer.run(&mut sim, until, |_| false);
        }
        observer.check().unwrap_or_else(|error| panic!("{}, seed {seed}: {error}", variant.name));
        total.add(&observer.stats(&sim));
    }
    println!("{full} full disks: {total:?}");
    assert!(
        full > seeds.scale(8_000)
            && total.writes > seeds.scale(10_000)
            && total.reads > seeds.scale(10_000)
            && total.leaders > seeds.scale(1_000),
        "{total:?}"
    );
    // In a single-server cluster, no message prompts the leader to retry its write.
    let mut sim = build_cluster(1, &Variant { nodes: [1, 1], ..VARIANTS[0] }, "none");
    sim.run(SECOND, u64::MAX);
    let duration = Some(50 * MILLISECOND);
    inject(&mut sim, duration, FaultKind::FillDisk, vec![Selector::Node(NodeId(0))], Vec::new());
    sim.run(SECOND + 49 * MILLISECOND, u64::MAX);
    let refused =
        replicas(&sim).next().map(|replica| (replica.commit, replica.log.last_index())).expect("it is there");
    assert!(refused.0 < refused.1, "something was asked meanwhile");
    let quiet = FaultKind::Pause;
    let clients = (1..sim.nodes().len() as u32).map(|node| Selector::Node(NodeId(node))).collect();
    inject(&mut sim, Some(SECOND), quiet, clients, Vec::new());
    sim.run(SECOND + 300 * MILLISECOND, u64::MAX);
    assert!(replicas(&sim).next().is_some_and(|replica| replica.commit >= refused.1));
}

/// Measures how long a leader takes to commit an entry of its own term after all faults have ended, in
/// maximum election timeouts. All servers are up, and delays are below a tenth of the election timeout.
fn recovery(seed: u64) -> u64 {
    let variant = &VARIANTS[(seed % VARIANTS.len() as u64) as usize];
    let mut sim = build_cluster(seed, variant, "none");
    let mut rng = Rng { key: netsplit_sim::draw::mix(seed ^ 0x11fe), count: 0 };
    while sim.now() < SECOND {
        let next = sim.now() + rng.next_u64() % (200 * MILLISECOND);
        sim.run(next, u64::MAX);
        inject_random_fault(&mut sim, &mut rng, None, variant.operator_percent, 4_500.0);
    }
    let stop = sim.now() + 1;
    for index in 0..sim.core().entries.len() {
        sim.end_fault(index, stop);
    }
    sim.run(stop, u64::MAX);
    let timeout = 300 * MILLISECOND;
    (1..=200)
        .find(|round| {
            sim.run(stop + round * timeout, u64::MAX);
            // A removed server may have a higher term, but it has no vote.
            let leads = |leader: &Replica| {
                let voters = replicas(&sim).filter(|r| leader.members.contains(r.me()));
                leader.has_committed_in_term() && voters.map(|r| r.term).max() == Some(leader.term)
            };
            replicas(&sim).any(leads)
        })
        .unwrap_or(u64::MAX)
}

#[test]
fn a_leader_is_elected_soon_after_the_faults() {
    let mut rounds: Vec<u64> = seeds(250, 1000).range().map(recovery).collect();
    rounds.sort_unstable();
    let last = rounds.len() - 1;
    println!(
        "election timeouts until a leader stands: median {}, second most {}, most {}",
        rounds[last / 2],
        rounds[last - 1],
        rounds[last]
    );
    assert!(rounds[last - 1] <= 20 && rounds[last] <= 200, "{:?}", &rounds[last - 9..]);
}

#[test]
fn a_follower_that_lost_its_disk_is_sent_everything_again() {
    for variant in &VARIANTS[..4] {
        let mut sim = build_cluster(3, variant, "none");
        sim.run(SECOND, u64::MAX);
        let leader = replicas(&sim).find(|replica| replica.role == Role::Leader).expect("it is quiet");
        let (me, members) = (leader.me(), leader.members);
        let follower = replicas(&sim).map(Replica::me).find(|node| *node != me && members.contains(*node));
        let Some(follower) = follower else { continue };
        let log = |sim: &_| {
            let find = |node| move |replica: &&Replica| replica.me() == node;
            let last = |node| replicas(sim).find(find(node)).expect("it is there").log.last_index();
            (last(follower), last(me))
        };
        inject(&mut sim, None, FaultKind::LoseDisk, vec![Selector::Node(follower)], Vec::new());
        sim.run(SECOND + 2 * MILLISECOND, u64::MAX);
        let (lost, whole) = log(&sim);
        assert!(lost < whole / 2, "{}: {lost} of {whole}", variant.name);
        sim.run(4 * SECOND, u64::MAX);
        let (found, _) = log(&sim);
        assert!(found >= whole, "{}: {found} of {whole}", variant.name);
    }
}

/// Tries seeds that the other tests do not use, for as long as `NETSPLIT_SOAK_SECONDS` says.
#[test]
fn raft_stays_safe_in_a_soak() {
    let mut schedules = 0;
    for seed in soak_seeds(1_000_000, 4) {
        let variant = &VARIANTS[(seed % VARIANTS.len() as u64) as usize];
        if let Err(error) = run_random_schedule(seed, variant, "none") {
            panic!("{}", reproduce(variant, "none", seed, &error));
        }
        schedules += 1;
    }
    println!("raft: {schedules} schedules");
}
