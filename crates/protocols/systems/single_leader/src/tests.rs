//! Unit tests: a single leader.

use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::host::Envelope;
use netsplit_sim::Bench;
use netsplit_sim::declare::Value;
use netsplit_sim::history::{Function, Operation};
use netsplit_testkit::SetupBuilder;

use super::message::AppendPosition;
use super::*;

const HOP: Nanos = 7 * MILLISECOND;
const SYNC: Nanos = 2 * MILLISECOND;

type Params<'a> = &'a [(&'static str, Value)];

fn choice(option: &'static str) -> Value {
    Value::Choice(option)
}

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&SINGLE_LEADER).no_service_time().sync_time(SYNC).constant_latency(HOP)
}

const CLIENT: NodeId = NodeId(3);

fn write(number: u64) -> Envelope<ReplicationMessage> {
    let operation = Operation { number, function: Function::Write, key: 1, value: 100 + number, expected: 0 };
    let request = Request { client: CLIENT, operation, attempt: 0, work_draw: 0, session: 0, timeout: 0 };
    Envelope::Client(ClientMessage::Request(request))
}

fn answers(sent: &[(NodeId, Envelope<ReplicationMessage>)]) -> Vec<u64> {
    let answered = |(_, message): &(NodeId, Envelope<ReplicationMessage>)| match message {
        Envelope::Client(ClientMessage::Reply(reply)) if matches!(reply.answer, Answer::Ok(_)) => {
            Some(reply.number)
        }
        _ => None,
    };
    sent.iter().filter_map(answered).collect()
}

/// Server n1 of three, n4 is the only client.
fn leader(params: Params<'_>) -> Bench<Server> {
    let setup = baseline().nodes(3).params(params).build();
    let server = Server::new(Rules::new(&Config::of(&setup.settings)), NodeId(0), 3);
    Bench::new(&server, NodeId(0), 4).0
}

fn ack(epoch: u64, stored: u64) -> Envelope<ReplicationMessage> {
    Envelope::Server(ReplicationMessage::Ack { epoch, stored, gap: false, has: stored })
}

#[test]
fn a_leader_falls_back_and_waits_again_once_a_follower_has_the_last_write() {
    let mut bench = leader(&[("replication", choice("semi_synchronous"))]);
    bench.sync();
    assert!(bench.receive(CLIENT, write(1)).sent.is_empty(), "nobody gets what is not on disk");
    let after_sync = bench.sync().expect("a sync is under way");
    assert_eq!((after_sync.sent.len(), answers(&after_sync.sent)), (2, vec![]));
    assert_eq!(after_sync.timers_set, [(10 * SECOND, Timer::SemiSyncTimeout)]);
    let after_timeout = bench.fire(10 * SECOND, Timer::SemiSyncTimeout);
    assert_eq!((answers(&after_timeout.sent), after_timeout.notes[0].id), (vec![1], "sl-falls-back"));
    bench.receive(CLIENT, write(2));
    assert_eq!(answers(&bench.sync().expect("one").sent), [2]);
    assert!(bench.receive(NodeId(1), ack(1, 1)).notes.is_empty(), "it lacks the last one");
    assert_eq!(bench.receive(NodeId(1), ack(1, 2)).notes[0].id, "sl-waits-again");
    bench.receive(CLIENT, write(3));
    assert!(answers(&bench.sync().expect("one").sent).is_empty());
    assert_eq!(answers(&bench.receive(NodeId(2), ack(1, 3)).sent), [3]);
}

#[test]
fn an_old_leader_steps_down_only_with_fencing() {
    let newer = AppendPosition { epoch: 2, after: 0, after_epoch: 0, total: 0, sent_at: 0 };
    for (fencing, stops) in [("followers", true), ("none", false)] {
        let mut bench = leader(&[("fencing", choice(fencing))]);
        bench.sync();
        bench.receive(CLIENT, write(1));
        assert_eq!(answers(&bench.sync().expect("one").sent), [1]);
        let refusal = ReplicationMessage::Ack { epoch: 2, stored: 0, gap: true, has: 0 };
        let after_refusal = bench.receive(NodeId(2), Envelope::Server(refusal));
        assert_eq!(
            (after_refusal.notes.len(), bench.node().leads()),
            (usize::from(stops), !stops),
            "{fencing}"
        );
        // Then a heartbeat arrives from the new leader, which lacks the write.
        bench.receive(NodeId(1), Envelope::Server(ReplicationMessage::Heartbeat(newer)));
        assert_eq!((bench.node().lost, bench.node().epoch), (u64::from(stops), 1 + u64::from(stops)));
    }
}
