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
fn it_asks_the_higher_ones_and_coordinates_if_nobody_answers() {
    let (mut bench, began) = Bench::new(&third_of_five(), NodeId(2), 5);
    let election = Envelope::Server(Bully::Election);
    assert_eq!(began.sent, [(NodeId(3), election.clone()), (NodeId(4), election)]);
    assert_eq!(began.set, [(200 * MILLISECOND, ())]);

    let told = bench.fire(200 * MILLISECOND, ());
    let coordinator = Envelope::Server(Bully::Coordinator);
    assert_eq!(told.sent, [(NodeId(0), coordinator.clone()), (NodeId(1), coordinator)]);
    assert!(bench.node().coordinates());
}

#[test]
fn whom_a_higher_one_answers_waits_for_its_word_and_follows() {
    let (mut bench, _) = Bench::new(&third_of_five(), NodeId(2), 5);
    let waits = bench.receive(NodeId(4), Envelope::Server(Bully::Answer));
    assert!(waits.sent.is_empty());
    assert_eq!(waits.set, [(400 * MILLISECOND, ())]);
    bench.receive(NodeId(4), Envelope::Server(Bully::Coordinator));
    assert_eq!(bench.node().coordinator, Some(NodeId(4)));
    // The coordinator goes silent, so a new election starts.
    let misses = bench.fire(SECOND, ());
    assert_eq!(misses.sent.len(), 2);
}
