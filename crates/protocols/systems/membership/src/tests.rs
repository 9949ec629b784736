//! SWIM's published figures, and one member on the bench.

use netsplit_sim::Bench;
use netsplit_sim::declare::Settings;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::{Fault, FaultKind, Selector};
use netsplit_sim::math;
use netsplit_sim::network::{Network, Profile};
use netsplit_sim::node::NodeId;

use super::member::Timer;
use super::*;
use netsplit_parts::workload::Workload;

fn setup(seed: u64, nodes: u32, chosen: &[(&str, Value)]) -> Setup {
    let mut settings = Settings::defaults(Config::TABLE);
    for (id, value) in [("service", Value::Duration(0))].iter().chain(chosen) {
        settings.set(id, value.clone()).expect("declared");
    }
    let latency = Distribution::Constant(10 * MILLISECOND);
    Setup {
        seed,
        nodes,
        spares: 0,
        settings,
        overrides: Vec::new(),
        network: Network::uniform(Profile::new(latency, Transport::Datagram)),
        zones: Vec::new(),
        workload: Workload::default(),
    }
}

fn crash(node: u32, at: Nanos) -> Fault {
    let kind = FaultKind::Crash { host: true };
    Fault {
        at,
        duration: None,
        kind,
        from: vec![Selector::Node(NodeId(node))],
        to: Vec::new(),
        message: None,
        directed: false,
    }
}

/// 1 / (1 - (1 - 1/(n-1))^(n-1)) periods from a crash until somebody knows, and two messages a member and period before.
#[test]
fn failures_are_detected_as_soon_as_published() {
    const MEMBERS: u32 = 50;
    const RUNS: u64 = 4000;
    let random = [
        ("order", Value::Choice("random")),
        ("together", Value::Bool(true)),
        ("compare_every", Value::Duration(0)),
    ];
    let (mut periods, mut messages) = (0, 0);
    for seed in 0..RUNS {
        let mut sim = cluster(&setup(seed, MEMBERS, &random));
        // A period is over when the next one begins; the crash falls between two.
        sim.run(3 * SECOND - 1, u64::MAX);
        messages += sim.nodes().iter().map(Member::sent).sum::<u64>();
        sim.schedule_fault(crash(7, 3 * SECOND - 1));
        let knows = |member: &Member| member.opinions()[7].state != State::Alive;
        while !sim.nodes().iter().enumerate().any(|(at, member)| at != 7 && knows(member)) {
            periods += 1;
            sim.run((3 + periods_of(&sim)) * SECOND + 1, u64::MAX);
        }
    }
    let others = f64::from(MEMBERS - 1);
    let published = 1.0 / (1.0 - math::pow(1.0 - 1.0 / others, others));
    let found = periods as f64 / RUNS as f64;
    let each = messages as f64 / (RUNS * 2 * u64::from(MEMBERS)) as f64;
    println!(
        "detected after {found:.3} periods (published {published:.3}), {each:.3} messages a member and period"
    );
    assert!((found / published - 1.0).abs() < 0.03, "{found} {published}");
    assert!((each / 2.0 - 1.0).abs() < 0.02, "{each}");
}

/// Whole seconds since the crash, and one more.
fn periods_of(sim: &Cluster<Member>) -> u64 {
    (sim.now() + 1) / SECOND + 1 - 3
}

fn bench(chosen: &[(&str, Value)]) -> Bench<Member> {
    let config = Arc::new(Config::of(&setup(1, 4, chosen).settings));
    Bench::new(&Member::new(config, 0, 4), NodeId(0), 4).0
}

fn said(member: u32, state: State, incarnation: u32) -> Gossip {
    Gossip::Ping(9, Arc::new([Update { member, state, incarnation, from: 2 }]))
}

#[test]
fn who_hears_that_it_is_suspected_objects() {
    let mut bench = bench(&[]);
    let done = bench.receive(NodeId(2), said(0, State::Suspect, 0));
    let objection = Update { member: 0, state: State::Alive, incarnation: 1, from: 0 };
    assert_eq!(done.sent, [(NodeId(2), Gossip::Ack(9, Arc::new([objection])))]);
}

#[test]
fn a_higher_incarnation_wins_and_death_is_final_for_one() {
    let mut bench = bench(&[]);
    let mut after = |state, incarnation| {
        bench.receive(NodeId(2), said(1, state, incarnation));
        let known = &bench.node().opinions()[1];
        (known.state, known.incarnation)
    };
    assert_eq!(after(State::Suspect, 0), (State::Suspect, 0));
    assert_eq!(after(State::Alive, 0), (State::Suspect, 0));
    assert_eq!(after(State::Alive, 1), (State::Alive, 1));
    assert_eq!(after(State::Dead, 0), (State::Alive, 1));
    assert_eq!(after(State::Dead, 1), (State::Dead, 1));
    assert_eq!(after(State::Alive, 1), (State::Dead, 1));
    assert_eq!(after(State::Alive, 2), (State::Alive, 2));
}

#[test]
fn without_an_answer_others_are_asked_and_then_it_is_suspected() {
    let mut bench = bench(&[]);
    let pings = bench.fire(SECOND, Timer::Period);
    let [(target, Gossip::Ping(number, _))] = pings.sent[..] else { panic!("{pings:?}") };
    let asks = bench.fire(500 * MILLISECOND, Timer::Late(number));
    let helped = |(to, message): &(NodeId, Gossip)| {
        *to != target
            && matches!(message, Gossip::PingReq(of, member, _) if (*of, *member) == (number, target.0))
    };
    assert!(asks.sent.len() == 2 && asks.sent.iter().all(helped), "{asks:?}");
    bench.fire(500 * MILLISECOND, Timer::Period);
    assert_eq!(bench.node().opinions()[target.index()].state, State::Suspect);
    // Nobody objects.
    bench.fire(5 * SECOND, Timer::Judge(target.0, 0));
    assert_eq!(bench.node().opinions()[target.index()].state, State::Dead);
}
