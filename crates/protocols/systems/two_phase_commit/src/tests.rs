//! Unit tests: single nodes.

use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::host::Envelope;
use netsplit_sim::Bench;
use netsplit_sim::declare::{Settings, Value};
use netsplit_sim::history::{Function, Operation};

use super::message::Refusal;
use super::server::Timer;
use super::*;

const CLIENT: NodeId = NodeId(3);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);

fn txn(number: u32) -> Txn {
    Txn { incarnation: 0, number, attempt: 0 }
}

/// Account 0 is on n2, account 1 on n3.
const TRANSFER: Task = Task::Transfer { from: 0, to: 1, amount: 30 };

fn settings(cooperative: bool) -> Settings {
    let mut settings = Settings::defaults(Config::TABLE);
    settings.set("cooperative", Value::Bool(cooperative)).expect("declared");
    settings.set("service", Value::Duration(0)).expect("declared");
    settings
}

fn n2(cooperative: bool) -> Bench<Server> {
    let config = Arc::new(Config::of(&settings(cooperative)));
    Bench::new(&Server::Participant(Participant::new(config, N2, 2, 4)), N2, 4).0
}

/// The sent messages and their recipients, without envelopes.
fn server_messages(sent: Vec<(NodeId, Envelope<TwoPhase>)>) -> Vec<(NodeId, TwoPhase)> {
    let servers = sent.into_iter().filter_map(|(to, message)| match message {
        Envelope::Server(message) => Some((to, message)),
        Envelope::Client(_) => None,
    });
    servers.collect()
}

#[test]
fn a_vote_waits_for_the_disk_and_a_restarted_participant_asks_for_the_outcome() {
    let mut bench = n2(false);
    let after_prepare = bench.receive(COORDINATOR, Envelope::Server(TwoPhase::Prepare(txn(1), TRANSFER)));
    assert!(after_prepare.sent.is_empty() && after_prepare.syncs == 1);
    let after_sync = bench.sync().expect("a sync is under way");
    assert_eq!(server_messages(after_sync.sent), [(COORDINATOR, TwoPhase::VoteYes(txn(1), Vec::new()))]);

    let output = bench.restart();
    assert_eq!(server_messages(output.sent), [(COORDINATOR, TwoPhase::DecisionRequest(txn(1)))]);
    let after_commit = bench.receive(COORDINATOR, Envelope::Server(TwoPhase::Commit(txn(1))));
    assert!(after_commit.sent.is_empty(), "an acknowledgement waits as well");
    assert_eq!(server_messages(bench.sync().expect("a sync").sent), [(COORDINATOR, TwoPhase::Ack(txn(1)))]);
    assert_eq!((bench.disk().balance(0), bench.disk().balance(1)), (70, 100));
}

#[test]
fn an_older_transaction_waits_and_a_younger_one_aborts() {
    let mut bench = n2(false);
    let mut ask =
        |number: u32| bench.receive(COORDINATOR, Envelope::Server(TwoPhase::Prepare(txn(number), TRANSFER)));
    assert_eq!(ask(5).syncs, 1);
    assert_eq!(
        server_messages(ask(7).sent),
        [(COORDINATOR, TwoPhase::VoteNo(txn(7), Refusal::OlderTransaction(txn(5))))]
    );
    let while_waiting = ask(3);
    assert!(while_waiting.sent.is_empty() && while_waiting.syncs == 0);
    // A waiting transaction also blocks younger ones.
    assert_eq!(
        server_messages(ask(4).sent),
        [(COORDINATOR, TwoPhase::VoteNo(txn(4), Refusal::OlderTransaction(txn(3))))]
    );
    bench.sync();
    let after_abort = bench.receive(COORDINATOR, Envelope::Server(TwoPhase::Abort(txn(5))));
    assert_eq!(after_abort.syncs, 1);
    assert_eq!(
        server_messages(bench.sync().expect("a sync").sent),
        [(COORDINATOR, TwoPhase::VoteYes(txn(3), Vec::new()))]
    );
}

#[test]
fn a_participant_that_is_asked_before_it_votes_aborts_for_good() {
    let mut bench = n2(true);
    let after_query = bench.receive(N3, Envelope::Server(TwoPhase::DecisionRequest(txn(1))));
    assert!(after_query.sent.is_empty(), "first it is on disk");
    assert_eq!(server_messages(bench.sync().expect("a sync").sent), [(N3, TwoPhase::Abort(txn(1)))]);
    bench.restart();
    let late = bench.receive(COORDINATOR, Envelope::Server(TwoPhase::Prepare(txn(1), TRANSFER)));
    assert_eq!(
        server_messages(late.sent),
        [(COORDINATOR, TwoPhase::VoteNo(txn(1), Refusal::AlreadyAborted))]
    );

    // It is in doubt too, so it cannot help. It asks both of the others.
    bench.receive(COORDINATOR, Envelope::Server(TwoPhase::Prepare(txn(2), TRANSFER)));
    bench.sync();
    assert!(bench.receive(N3, Envelope::Server(TwoPhase::DecisionRequest(txn(2)))).sent.is_empty());
    let after_timeout = bench.fire(300 * MILLISECOND, Timer::Retry(txn(2)));
    assert_eq!(
        server_messages(after_timeout.sent),
        [COORDINATOR, N3].map(|node| (node, TwoPhase::DecisionRequest(txn(2))))
    );
}

#[test]
fn the_decision_is_on_disk_before_it_is_sent() {
    let config = Arc::new(Config::of(&settings(false)));
    let (mut bench, _) = Bench::new(&Server::Coordinator(Coordinator::new(config, 2)), COORDINATOR, 4);
    let operation = Operation { number: 0, function: Function::Transfer, key: 0, value: 30, expected: 1 };
    let request = Request { client: CLIENT, operation, attempt: 0, work_draw: 0, session: 0, timeout: 0 };
    let output = bench.receive(CLIENT, Envelope::Client(ClientMessage::Request(request)));
    assert_eq!(
        server_messages(output.sent),
        [N2, N3].map(|node| (node, TwoPhase::Prepare(txn(1), TRANSFER)))
    );
    for node in [N2, N3] {
        assert!(bench.receive(node, Envelope::Server(TwoPhase::VoteYes(txn(1), Vec::new()))).sent.is_empty());
    }
    // It reveals nothing until the decision is durable.
    assert!(bench.receive(N2, Envelope::Server(TwoPhase::DecisionRequest(txn(1)))).sent.is_empty());
    let sent = bench.sync().expect("a sync").sent;
    let reply = |(to, message): &(NodeId, _)| {
        let Envelope::Client(ClientMessage::Reply(reply)) = message else { return false };
        *to == CLIENT && reply.answer == Answer::Ok(Some(1))
    };
    assert!(sent.iter().any(reply));
    assert_eq!(server_messages(sent), [N2, N3].map(|node| (node, TwoPhase::Commit(txn(1)))));

    // After a restart it knows its commits, and presumes that everything else aborted.
    assert_eq!(server_messages(bench.restart().sent), [N2, N3].map(|node| (node, TwoPhase::Commit(txn(1)))));
    let after_query = bench.receive(N2, Envelope::Server(TwoPhase::DecisionRequest(txn(2))));
    assert_eq!(server_messages(after_query.sent), [(N2, TwoPhase::Abort(txn(2)))]);
}
