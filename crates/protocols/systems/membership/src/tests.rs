//! Unit tests: SWIM's published detection times, and a single member.

use netsplit_sim::Bench;
use netsplit_sim::Simulation;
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
fn detection_time_matches_the_paper() {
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
        let has_detected = |member: &Member| member.opinions()[7].state != State::Alive;
        while !sim.nodes().iter().enumerate().any(|(index, member)| index != 7 && has_detected(member)) {
            periods += 1;
            sim.run((3 + periods_of(&sim)) * SECOND + 1, u64::MAX);
        }
    }
    let others = f64::from(MEMBERS - 1);
    let published = 1.0 / (1.0 - math::pow(1.0 - 1.0 / others, others));
    let measured = periods as f64 / RUNS as f64;
    let per_member = messages as f64 / (RUNS * 2 * u64::from(MEMBERS)) as f64;
    println!(
        "detected after {measured:.3} periods (published {published:.3}), {per_member:.3} messages a member and period"
    );
    assert!((measured / published - 1.0).abs() < 0.03, "{measured} {published}");
    assert!((per_member / 2.0 - 1.0).abs() < 0.02, "{per_member}");
}

/// Returns the number of whole seconds since the crash, plus one.
fn periods_of(sim: &Cluster<Member>) -> u64 {
    (sim.now() + 1) / SECOND + 1 - 3
}

fn bench(params: &[(&str, Value)]) -> Bench<Member> {
    let config = Arc::new(Config::of(&baseline().nodes(4).params(params).build().settings));
    Bench::new(&Member::new(config, 0, 4), NodeId(0), 4).0
}

fn ping_with_update(member: u32, state: State, incarnation: u32) -> Gossip {
    Gossip::Ping(9, Arc::new([Update { member, state, incarnation, from: 2 }]))
}

#[test]
fn a_suspected_member_refutes_the_suspicion() {
    let mut bench = bench(&[]);
    let output = bench.receive(NodeId(2), ping_with_update(0, State::Suspect, 0));
    let refutation = Update { member: 0, state: State::Alive, incarnation: 1, from: 0 };
    assert_eq!(output.sent, [(NodeId(2), Gossip::Ack(9, Arc::new([refutation])))]);
}

#[test]
fn a_higher_incarnation_wins_and_death_is_final_within_an_incarnation() {
    let mut bench = bench(&[]);
    let mut after = |state, incarnation| {
        bench.receive(NodeId(2), ping_with_update(1, state, incarnation));
        let opinion = &bench.node().opinions()[1];
        (opinion.state, opinion.incarnation)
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
fn a_missed_ack_leads_to_indirect_probes_and_then_suspicion() {
    let mut bench = bench(&[]);
    let pings = bench.fire(SECOND, Timer::Period);
    let [(target, Gossip::Ping(number, _))] = pings.sent[..] else { panic!("{pings:?}") };
    let requests = bench.fire(500 * MILLISECOND, Timer::Late(number));
    let is_ping_request = |(to, message): &(NodeId, Gossip)| {
        *to != target
            && matches!(message, Gossip::PingReq(sequence, member, _) if (*sequence, *member) == (number, target.0))
    };
    assert!(requests.sent.len() == 2 && requests.sent.iter().all(is_ping_request), "{requests:?}");
    bench.fire(500 * MILLISECOND, Timer::Period);
    assert_eq!(bench.node().opinions()[target.index()].state, State::Suspect);
    // The suspicion times out without a refutation.
    bench.fire(5 * SECOND, Timer::Judge(target.0, 0));
    assert_eq!(bench.node().opinions()[target.index()].state, State::Dead);
}
