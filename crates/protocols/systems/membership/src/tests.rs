//! Unit tests: a single member.

use netsplit_sim::Bench;
use netsplit_sim::node::NodeId;
use netsplit_testkit::SetupBuilder;

use super::member::Timer;
use super::*;

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&MEMBERSHIP).no_service_time().constant_latency(10 * MILLISECOND).datagrams()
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
    let requests = bench.fire(500 * MILLISECOND, Timer::PingTimeout(number));
    let is_ping_request = |(to, message): &(NodeId, Gossip)| {
        *to != target
            && matches!(message, Gossip::PingReq(sequence, member, _) if (*sequence, *member) == (number, target.0))
    };
    assert!(requests.sent.len() == 2 && requests.sent.iter().all(is_ping_request), "{requests:?}");
    bench.fire(500 * MILLISECOND, Timer::Period);
    assert_eq!(bench.node().opinions()[target.index()].state, State::Suspect);
    // The suspicion times out without a refutation.
    bench.fire(5 * SECOND, Timer::SuspicionTimeout(target.0, 0));
    assert_eq!(bench.node().opinions()[target.index()].state, State::Dead);
}
