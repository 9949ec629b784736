//! Unit tests: the messages that a single node sends.

use netsplit_parts::host::Envelope;
use netsplit_sim::Bench;
use netsplit_sim::declare::Settings;
use netsplit_sim::time::{MILLISECOND, SECOND};

use super::*;

fn third_of_five() -> Server {
    Server::new(Arc::new(Config::of(&Settings::default())), NodeId(2), 5)
}

#[test]
fn a_node_becomes_coordinator_if_no_higher_node_answers() {
    let (mut bench, started) = Bench::new(&third_of_five(), NodeId(2), 5);
    let election = Envelope::Server(Bully::Election);
    assert_eq!(started.sent, [(NodeId(3), election.clone()), (NodeId(4), election)]);
    assert_eq!(started.timers_set, [(200 * MILLISECOND, ())]);

    let announced = bench.fire(200 * MILLISECOND, ());
    let coordinator = Envelope::Server(Bully::Coordinator);
    assert_eq!(announced.sent, [(NodeId(0), coordinator.clone()), (NodeId(1), coordinator)]);
    assert!(bench.node().is_coordinator());
}

#[test]
fn an_answered_node_waits_for_the_announcement_and_follows() {
    let (mut bench, _) = Bench::new(&third_of_five(), NodeId(2), 5);
    let answered = bench.receive(NodeId(4), Envelope::Server(Bully::Answer));
    assert!(answered.sent.is_empty());
    assert_eq!(answered.timers_set, [(400 * MILLISECOND, ())]);
    bench.receive(NodeId(4), Envelope::Server(Bully::Coordinator));
    assert_eq!(bench.node().coordinator, Some(NodeId(4)));
    // The coordinator goes silent, so a new election starts.
    let timed_out = bench.fire(SECOND, ());
    assert_eq!(timed_out.sent.len(), 2);
}
