//! Unit tests: SWIM's published detection times, and a single member.

use netsplit_sim::Bench;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::math;
use netsplit_sim::node::NodeId;
use netsplit_testkit::{SetupBuilder, faults};

use super::member::Timer;
use super::*;

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&MEMBERSHIP).no_service_time().constant_latency(10 * MILLISECOND).datagrams()
}

/// The first detection takes 1 / (1 - (1 - 1/(n-1))^(n-1)) periods on average. Before the crash, each member
/// sends two messages per period.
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
        let mut sim = cluster(&baseline().seed(seed).nodes(MEMBERS).params(&random).build());
        // Crash just before a period boundary.
        sim.run(3 * SECOND - 1, u64::MAX);
        messages += sim.nodes().iter().map(Member::sent).sum::<u64>();
        sim.schedule_fault(faults::on_nodes(3 * SECOND - 1, None, FaultKind::Crash { host: true }, &[7]));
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

/// Returns the number of whole seconds since the crash, plus one.
fn periods_of(sim: &Cluster<Member>) -> u64 {
    (sim.now() + 1) / SECOND + 1 - 3
}

fn bench(chosen: &[(&str, Value)]) -> Bench<Member> {
    let config = Arc::new(Config::of(&baseline().nodes(4).params(chosen).build().settings));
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
    // The suspicion times out without a refutation.
    bench.fire(5 * SECOND, Timer::Judge(target.0, 0));
    assert_eq!(bench.node().opinions()[target.index()].state, State::Dead);
}
