//! Unit tests: a single server.

use netsplit_parts::client::Request;
use netsplit_sim::Bench;
use netsplit_sim::declare::Value;
use netsplit_sim::history::{Function, Operation};

use super::message::Resume;
use super::state::Update;
use super::*;

const CLIENT: NodeId = NodeId(5);
const MASTER_NODE: NodeId = NodeId(4);

fn request(number: u64, function: Function) -> Request {
    let operation = Operation { number, function, key: 1, value: 100 + number, expected: 0 };
    Request { client: CLIENT, operation, attempt: 0, work_draw: 0, session: 0, timeout: 0 }
}

fn update(number: u64) -> Update {
    Update { number, request: request(number, Function::Write) }
}

/// Server n2 of four, n5 is the master, and c1 the only client.
fn second_of_four(settings: &Settings) -> Bench<Member> {
    let servers: Vec<NodeId> = (0..4).map(NodeId).collect();
    let plan = Arc::new(Plan::first(&servers));
    let server = Server::new(Arc::new(Config::of(settings)), NodeId(1), MASTER_NODE, plan);
    Bench::new(&Member::Replica(Box::new(server)), NodeId(1), 6).0
}

fn from_server(message: Chain) -> Envelope<Chain> {
    Envelope::Server(message)
}

#[test]
fn writes_that_a_removed_server_had_not_forwarded_are_resent() {
    let mut bench = second_of_four(&Settings::default());
    for number in 1..=3 {
        assert!(
            bench.receive(NodeId(0), from_server(Chain::Update(1, update(number)))).sent.is_empty(),
            "not on disk yet"
        );
        let forwarded = bench.sync().expect("a sync is under way");
        assert_eq!(forwarded.sent, [(NodeId(2), from_server(Chain::Update(1, update(number))))]);
    }
    // The tail has the first write, so n2 drops it from `sent` and acknowledges it to the head.
    let acked = bench.receive(NodeId(2), from_server(Chain::Ack(1, 1)));
    assert_eq!(acked.sent, [(NodeId(0), from_server(Chain::Ack(1, 1)))]);
    // n3 is removed, and n4 has only the first write.
    let mut plan = Plan::first(&[NodeId(0), NodeId(1), NodeId(3)]);
    plan.epoch = 2;
    let reconfigured = bench.receive(MASTER_NODE, from_server(Chain::Configuration(Arc::new(plan), None)));
    let own_position = Resume { epoch: 2, last: Some(3), clean: 1 };
    assert_eq!(reconfigured.sent, [(NodeId(0), from_server(Chain::Resume(own_position)))]);
    let successor_position = Resume { epoch: 2, last: Some(1), clean: 1 };
    let resent = bench.receive(NodeId(3), from_server(Chain::Resume(successor_position)));
    assert_eq!(resent.sent, [2, 3].map(|number| (NodeId(3), from_server(Chain::Update(2, update(number))))));
    // Messages from n3 are now ignored.
    assert!(bench.receive(NodeId(2), from_server(Chain::Ack(1, 3))).sent.is_empty());
}

#[test]
fn a_read_of_a_dirty_key_queries_the_tail() {
    let mut settings = Settings::defaults(Config::TABLE);
    settings.set("reads", Value::Choice("any")).expect("declared");
    let mut bench = second_of_four(&settings);
    let read =
        || Envelope::Client(netsplit_parts::client::ClientMessage::Request(request(9, Function::Read)));
    let answers = |output: netsplit_sim::cluster::StepOutput<Envelope<Chain>, ()>| -> Vec<Option<u64>> {
        let answer = |(to, message): &(NodeId, Envelope<Chain>)| match message {
            Envelope::Client(netsplit_parts::client::ClientMessage::Reply(reply)) if *to == CLIENT => {
                match reply.answer {
                    netsplit_parts::client::Answer::Ok(value) => Some(value),
                    _ => None,
                }
            }
            _ => None,
        };
        output.sent.iter().filter_map(answer).collect()
    };
    assert_eq!(answers(bench.receive(CLIENT, read())), [None], "nothing was written");
    bench.receive(NodeId(0), from_server(Chain::Update(1, update(1))));
    bench.receive(NodeId(0), from_server(Chain::Update(1, update(2))));
    let query = bench.receive(CLIENT, read());
    assert_eq!(query.sent, [(NodeId(3), from_server(Chain::VersionQuery(1, CLIENT, 9)))]);
    // The tail has only the first write, so the read returns that value although n2 has a newer one.
    assert_eq!(answers(bench.receive(NodeId(3), from_server(Chain::Version(1, CLIENT, 9, 1)))), [Some(101)]);
}
