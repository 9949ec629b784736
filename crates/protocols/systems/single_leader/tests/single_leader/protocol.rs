//! The cost of a write, durability under random crashes, and the writes that weaker settings lose.

use std::slice::from_ref;

use netsplit_parts::host::Hosted;
use netsplit_parts::record::Setup;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::Simulation;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::history::{Function, Observation, ObservationKind, Outcome};
use netsplit_sim::network::{DirectedLink, Network, Profile, Transport};
use netsplit_sim::node::{Action, NodeId};
use netsplit_sim::small::Set;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::trace::Kind;
use netsplit_system_single_leader::*;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, seeds};

const HOP: Nanos = 7 * MILLISECOND;
const SYNC: Nanos = 2 * MILLISECOND;
const APPLY: Nanos = 3 * MILLISECOND;

type Params<'a> = &'a [(&'static str, Value)];

fn choice(option: &'static str) -> Value {
    Value::Choice(option)
}

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&SINGLE_LEADER).no_service_time().sync_time(SYNC).constant_latency(HOP)
}

/// Returns each write's latency and message count.
fn costs(mut setup: Setup) -> Vec<(Nanos, usize)> {
    setup.settings.set("heartbeat", Value::Duration(60 * SECOND)).expect("declared");
    setup.settings.set("patience", Value::Duration(3600 * SECOND)).expect("declared");
    let think = Distribution::Constant(SECOND);
    setup.workload =
        Workload { clients: 1, arrivals: Arrivals::Closed, think, read_share: 0.0, ..Workload::default() };
    let mut sim = cluster(&setup);
    sim.record_details(true);
    sim.run(10 * SECOND + SECOND / 2, u64::MAX);
    let (mut observations, mut began, mut all) = (Vec::new(), 0, Vec::new());
    sim.drain(&mut observations);
    for Observation { time, kind, .. } in observations {
        match kind {
            ObservationKind::Invoke { .. } => began = time,
            ObservationKind::Complete { outcome, .. } => {
                assert!(matches!(outcome, Outcome::Ok(_)), "{outcome:?}");
                let sent = |sent: Nanos| (began..began + SECOND).contains(&sent);
                let records = sim.core().trace.iter();
                all.push((time - began, records.filter(|r| r.kind == Kind::Arrive && sent(r.sent)).count()));
            }
            _ => {}
        }
    }
    assert!(all.len() >= 9, "{all:?}");
    all
}

#[test]
fn write_latency_follows_the_durability_settings() {
    let synchronous = ("replication", choice("synchronous"));
    let confirm = |level| ("confirm", choice(level));
    // A round trip to the leader plus its sync. Waiting for a follower adds a round trip and the follower's
    // work.
    let alone = 2 * HOP + SYNC;
    let copied = alone + 2 * HOP;
    for nodes in 2..=6 {
        let messages = 2 + 2 * (nodes as usize - 1);
        let assert_cost = |params: Params<'_>, takes: Nanos| {
            for cost in costs(baseline().nodes(nodes).params(params).build()) {
                assert_eq!(cost, (takes, messages), "{nodes} servers, {params:?}");
            }
        };
        assert_cost(&[], alone);
        assert_cost(&[("own_disk", Value::Bool(false))], 2 * HOP);
        assert_cost(&[synchronous.clone(), confirm("received")], copied);
        assert_cost(&[synchronous.clone(), confirm("durable")], copied + SYNC);
        assert_cost(&[synchronous.clone(), confirm("durable"), ("standbys", choice("first"))], copied + SYNC);
        assert_cost(
            &[synchronous.clone(), confirm("applied"), ("apply", Value::Duration(APPLY))],
            copied + SYNC + APPLY,
        );
    }
}

#[test]
fn followers_acknowledge_as_often_as_in_postgres_and_mysql() {
    let synchronous = ("replication", choice("synchronous"));
    let (steps, asked) = (("tells", choice("each_step")), ("tells", choice("asked")));
    let acks_per_write = |params: Params<'_>| {
        let all = costs(baseline().nodes(3).params(params).build());
        assert!(all.iter().all(|cost| cost == &all[0]), "{params:?}: {all:?}");
        // Subtract the request, the reply, and the entry sent to each of the two followers.
        (all[0].1 - 4) / 2
    };
    assert_eq!(
        [acks_per_write(&[]), acks_per_write(from_ref(&asked)), acks_per_write(from_ref(&steps))],
        [1, 0, 2]
    );
    assert_eq!(
        [
            acks_per_write(&[synchronous.clone(), asked]),
            acks_per_write(&[synchronous.clone(), steps.clone()])
        ],
        [1, 2]
    );
    assert_eq!(acks_per_write(&[synchronous, steps, ("confirm", choice("applied"))]), 3);
}

#[test]
fn a_write_waits_for_the_fastest_followers_or_for_the_first() {
    // n2 is far away.
    let write_latency = |count: i64, standbys: &'static str| {
        let params = [
            ("replication", choice("synchronous")),
            ("confirmations", Value::Int(count)),
            ("standbys", choice(standbys)),
        ];
        let mut setup = baseline().nodes(4).params(&params).build();
        let far = Profile::new(Distribution::Constant(5 * HOP), Transport::Stream);
        setup.network.profiles.push(far);
        for link in [DirectedLink::new(0, 1), DirectedLink::new(1, 0)] {
            setup.network.by_link.insert(link, 1);
        }
        let all = costs(setup);
        assert!(all.iter().all(|cost| cost.0 == all[0].0), "{all:?}");
        all[0].0
    };
    let (near, far) = (4 * HOP + 2 * SYNC, 12 * HOP + 2 * SYNC);
    assert_eq!(
        [write_latency(1, "any"), write_latency(2, "any"), write_latency(3, "any")],
        [near, near, far]
    );
    assert_eq!(write_latency(1, "first"), far);
}

/// The outcome of a run under random faults: lost acknowledged writes, lost writes that had been read,
/// failovers, successful operations after the last fault, and violated invariants.
#[derive(Default, Debug)]
struct RunSummary {
    lost: usize,
    discarded_after_read: u64,
    failovers: usize,
    answered: usize,
    breaches: Vec<&'static str>,
}

fn run_with_random_faults(seed: u64, kinds: &[&str], params: Params<'_>) -> RunSummary {
    let workload = Workload { rate: 40.0, keys: 3, read_share: 0.4, ..Workload::default() };
    // Short timeouts cause many failovers.
    let quick =
        [("patience", Value::Duration(600 * MILLISECOND)), ("heartbeat", Value::Duration(100 * MILLISECOND))];
    let mut setup =
        baseline().nodes(2 + (seed % 4) as u32).params(&[&quick, params].concat()).workload(workload).build();
    setup.seed = seed;
    let latency = Distribution::Uniform { min: MILLISECOND, max: 20 * MILLISECOND };
    setup.network = Network::uniform(Profile::new(latency, Transport::Stream));
    let mut sim = engine::monitored(cluster(&setup));
    let storm = RandomFaults { kinds, rate: 0.8, max_at_once: 2, period: SECOND..20 * SECOND };
    for fault in storm.generate(seed, 0..setup.nodes) {
        sim.schedule_fault(fault);
    }
    sim.run(40 * SECOND, u64::MAX);
    let observations = engine::observations(&mut sim);
    let (mut summary, mut open, mut done) = (RunSummary::default(), Set::new(), Vec::new());
    let mut writes: Vec<((u32, u64), u64)> = Vec::new();
    let mut last = None;
    for Observation { time, node, kind, .. } in observations {
        match kind {
            ObservationKind::Invoke { operation, .. } if operation.function == Function::Write => {
                writes.push(((node.0, operation.number), operation.value));
                open.add((node.0, operation.number));
            }
            ObservationKind::Complete { number, outcome: Outcome::Ok(_), .. } => {
                summary.answered += usize::from(time > 32 * SECOND);
                if open.contains(&(node.0, number)) {
                    done.push((node.0, number));
                }
            }
            ObservationKind::Note { text, is_notable: true } if text.id == "sl-takes-over" => {
                summary.failovers += usize::from(last != Some(node));
                last = Some(node);
            }
            ObservationKind::Violation(violation) => summary.breaches.push(violation.invariant),
            _ => {}
        }
    }
    let servers = || sim.nodes().iter().filter_map(Hosted::server);
    summary.discarded_after_read = servers().map(|server| server.discarded_after_read).sum();
    let leader =
        servers().filter(|server| server.leads()).max_by_key(|server| server.epoch).expect("one leads");
    let logged_values: Set<u64> = leader.log.iter().map(|entry| (entry.operation.value, ())).collect();
    let is_lost = |write: &&((u32, u64), u64)| done.contains(&write.0) && !logged_values.contains(&write.1);
    summary.lost = writes.iter().filter(is_lost).count();
    summary
}

const SAFE: [(&str, Value); 1] = [("replication", Value::Choice("synchronous"))];

#[test]
fn crashes_lose_no_confirmed_write_but_each_weaker_setting_loses_some() {
    let seeds = seeds(40, 120);
    let runs = seeds.count;
    let mut sum = RunSummary::default();
    // Every second seed uses slow disks.
    let slow = ("sync", Value::Distribution(Distribution::Constant(200 * MILLISECOND)));
    let slow_disks = [SAFE[0].clone(), slow.clone()];
    for seed in seeds {
        let summary =
            run_with_random_faults(seed, &["crash"], if seed & 1 == 0 { &SAFE } else { &slow_disks });
        assert_eq!((summary.lost, summary.discarded_after_read), (0, 0), "seed {seed}: {summary:?}");
        assert!(summary.answered > 50 && summary.breaches.is_empty(), "seed {seed}: {summary:?}");
        sum.failovers += summary.failovers - 1;
        sum.answered += summary.answered;
    }
    println!("{runs} schedules of crashes: {} failovers, {} answers afterwards", sum.failovers, sum.answered);
    assert!(sum.failovers > seeds.scale(100));
    let weaker: [(&str, Vec<(&'static str, Value)>); 5] = [
        ("asynchronous", vec![]),
        (
            "falls back",
            vec![("replication", choice("semi_synchronous")), ("fallback", Value::Duration(SECOND / 2))],
        ),
        ("first in line", vec![SAFE[0].clone(), ("successor", choice("any"))]),
        ("received", vec![SAFE[0].clone(), ("confirm", choice("received")), slow]),
        ("own disk", vec![("own_disk", Value::Bool(false))]),
    ];
    for (name, params) in weaker {
        let first = (0..200)
            .find(|seed| run_with_random_faults(*seed, &["crash", "unsynced_lost"], &params).lost > 0);
        println!("{name}: seed {first:?} loses acknowledged writes");
        assert!(first.is_some(), "{name}");
    }
}

#[test]
fn a_write_that_is_read_before_it_is_replicated_may_be_lost() {
    let early = [SAFE[0].clone(), ("commit", choice("before_copies"))];
    let vanishes = |params: Params<'_>, seeds| {
        (0..seeds).find(|seed| run_with_random_faults(*seed, &["partition"], params).discarded_after_read > 0)
    };
    let first = vanishes(&early, 200);
    println!("seed {first:?} takes back what was read");
    assert!(first.is_some() && vanishes(&SAFE, seeds(20, 60).count).is_none());
}

/// A client reads right after its own write, from a follower that needs 50 ms to apply a write.
#[test]
fn a_client_reads_its_own_write_at_a_follower_if_that_waits_for_it() {
    for (reads, expected) in [("leader", Some(5)), ("followers", None), ("position", Some(5))] {
        let params = [("reads", choice(reads)), ("apply", Value::Duration(50 * MILLISECOND))];
        let workload = Workload { clients: 1, start: 60 * SECOND, ..Workload::default() };
        let mut sim = cluster(&baseline().nodes(3).params(&params).workload(workload).build());
        let ask = |function: Function, value| {
            let place = Function::ALL.iter().position(|other| *other == function).expect("known");
            Action { id: "operation".to_owned(), node: Some(NodeId(3)), args: vec![place as u64, 1, value] }
        };
        sim.schedule_action(SECOND, ask(Function::Write, 5));
        sim.schedule_action(SECOND + 2 * HOP + SYNC + 1, ask(Function::Read, 0));
        sim.run(2 * SECOND, u64::MAX);
        let observations = engine::observations(&mut sim);
        let answers = observations.iter().filter_map(|o| match &o.kind {
            ObservationKind::Complete { outcome: Outcome::Ok(value), .. } => Some(*value),
            _ => None,
        });
        assert_eq!(answers.collect::<Vec<_>>(), [None, expected], "{reads}");
    }
}

#[test]
fn an_operator_promotes_a_follower_and_nothing_is_lost() {
    for seed in 0..30 {
        let workload = Workload { rate: 200.0, read_share: 0.0, ..Workload::default() };
        let mut setup =
            baseline().nodes(3).params(&[("failover", choice("by_hand"))]).workload(workload).build();
        setup.seed = seed;
        let mut sim = cluster(&setup);
        sim.schedule_action(
            2 * SECOND,
            Action { id: "promote".to_owned(), node: Some(NodeId(2)), args: vec![] },
        );
        sim.run(5 * SECOND, u64::MAX);
        let servers: Vec<&Server> = sim.nodes().iter().filter_map(Hosted::server).collect();
        assert!(servers[2].leads() && !servers[0].leads(), "seed {seed}");
        assert_eq!((servers[0].lost, servers[0].epoch), (0, 3));
        assert!(servers[2].log.len() > 400, "{}", servers[2].log.len());
    }
}
