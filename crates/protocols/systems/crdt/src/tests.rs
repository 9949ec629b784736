//! Unit tests: a single replica.

use netsplit_parts::client::{ClientMessage, Request};
use netsplit_parts::host::Envelope;
use netsplit_sim::Bench;
use netsplit_sim::history::Operation;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_testkit::SetupBuilder;

use super::replica::Tick;
use super::*;

const GOSSIP_INTERVAL: Nanos = 500 * MILLISECOND;

type Choice = (&'static str, &'static str);

fn replica(algorithm: &Algorithm, me: u32, choices: &[Choice]) -> Replica {
    let settings = SetupBuilder::new(algorithm).no_service_time().nodes(3).choices(choices).build().settings;
    Replica::new(Config::of(&settings), Rules::of(&settings), settings.bool("check"), NodeId(me), 3)
}

fn request(function: Function, value: u64) -> Envelope<Gossip> {
    let operation = Operation { number: 0, function, key: 0, value, expected: 0 };
    let (client, attempt, work_draw, session, timeout) = (NodeId(2), 0, 0, 0, 0);
    Envelope::Client(ClientMessage::Request(Request {
        client,
        operation,
        attempt,
        work_draw,
        session,
        timeout,
    }))
}

#[test]
fn after_a_crash_a_peer_gets_the_full_state() {
    let (mut bench, _) = Bench::new(&replica(&SET, 0, &[("by", "delta")]), NodeId(0), 3);
    for element in [5, 6] {
        bench.receive(NodeId(2), request(Function::Add, element));
        bench.sync();
    }
    let sent = |bench: &mut Bench<Replica>| {
        let output = bench.fire(GOSSIP_INTERVAL, Tick);
        match &output.sent[..] {
            [(to, Envelope::Server(Gossip::Delta(delta, number)))] => (*to, delta.clone(), *number),
            other => panic!("{other:?}"),
        }
    };
    let (to, both, number) = sent(&mut bench);
    assert_eq!((number, both.value(0, Kind::AddWinsSet)), (2, Value::Elements(vec![5, 6])));
    bench.receive(to, Envelope::Server(Gossip::DeltaAck(1)));
    let (_, rest, _) = (0..20).map(|_| sent(&mut bench)).find(|sent| sent.0 == to).expect("drawn");
    assert_eq!(rest.value(0, Kind::AddWinsSet), Value::Elements(vec![6]));
    bench.restart();
    let (_, all, number) = sent(&mut bench);
    assert_eq!((number, &*all), (2, &*bench.node().durable.state));
}

#[test]
fn operations_are_applied_once_and_in_causal_order() {
    let other = |me: u32| replica(&COUNTER, me, &[("by", "operations")]);
    let (mut source, _) = Bench::new(&other(1), NodeId(1), 3);
    let mut updates = Vec::new();
    for _ in 0..2 {
        source.receive(NodeId(2), request(Function::Add, 1));
        let sent = source.sync().expect("it writes").sent;
        let to_first = sent
            .into_iter()
            .find(|sent| matches!(sent, (NodeId(0), Envelope::Server(Gossip::Operations(_)))));
        updates.push(to_first.expect("sent").1);
    }
    let (mut bench, _) = Bench::new(&other(0), NodeId(0), 3);
    bench.receive(NodeId(1), updates[1].clone());
    assert_eq!(bench.node().value(0), Value::Number(0));
    bench.receive(NodeId(1), updates[0].clone());
    assert_eq!(bench.node().value(0), Value::Number(2));
    // Deliver a duplicate.
    bench.receive(NodeId(1), updates[0].clone());
    assert_eq!(bench.node().value(0), Value::Number(2));
}
