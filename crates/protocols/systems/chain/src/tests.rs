//! Unit tests: a single server, costs of reads and writes, and random schedules.

use netsplit_parts::client::Request;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::Bench;
use netsplit_sim::Simulation;
use netsplit_sim::declare::Value;
use netsplit_sim::history::{Function, Observation, ObservationKind, Operation, Outcome};
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::trace::Kind;
use netsplit_testkit::faults::RandomFaults;
use netsplit_testkit::{SetupBuilder, engine, seeds};

use super::message::Resume;
use super::state::Update;
use super::*;

/// The one-way network delay.
const LATENCY: Nanos = 7 * MILLISECOND;
/// How long a sync takes.
const SYNC: Nanos = 2 * MILLISECOND;

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&CHAIN).no_service_time().sync_time(SYNC).constant_latency(LATENCY)
}

/// A single client that waits one second between operations.
fn single_client(read_share: f64) -> Workload {
    let think = Distribution::Constant(SECOND);
    Workload { clients: 1, arrivals: Arrivals::Closed, think, read_share, ..Workload::default() }
}

/// Returns each operation's latency and message count, excluding heartbeats and their replies.
fn costs(setup: &Setup) -> Vec<(Nanos, usize)> {
    let mut sim = cluster(setup);
    sim.listen(true);
    sim.run(10 * SECOND + SECOND / 2, u64::MAX);
    let (mut observations, mut began, mut spans) = (Vec::new(), 0, Vec::new());
    sim.drain(&mut observations);
    for Observation { time, what, .. } in observations {
        match what {
            ObservationKind::Invoke(..) => began = time,
            ObservationKind::Complete(_, outcome, _) => {
                assert!(matches!(outcome, Outcome::Ok(_)), "{outcome:?}");
                spans.push((began, time - began));
            }
            _ => {}
        }
    }
    assert!(spans.len() >= 9, "{spans:?}");
    let heartbeat_kinds = [REQUESTS.len() as u8, REQUESTS.len() as u8 + 1];
    let messages = |from: Nanos| {
        let belongs_to_operation = |record: &&netsplit_sim::trace::Record| {
            record.kind == Kind::Arrive
                && !heartbeat_kinds.contains(&record.label)
                && (from..from + SECOND).contains(&record.sent)
        };
        sim.core().trace.iter().filter(belongs_to_operation).count()
    };
    spans.into_iter().map(|(began, latency)| (latency, messages(began))).collect()
}

#[test]
fn write_latency_grows_with_the_chain_length() {
    for nodes in 1..=7 {
        // Client to head, down the chain, and tail to client. Every server syncs before it forwards the
        // write.
        let expected_latency = Nanos::from(nodes + 1) * LATENCY + Nanos::from(nodes) * SYNC;
        // The acknowledgments add one message per link, from the tail back to the head.
        let messages = 2 * nodes as usize;
        for cost in
            costs(&baseline().nodes(nodes).choice("reads", "tail").workload(single_client(0.0)).build())
        {
            assert_eq!(cost, (expected_latency, messages), "{nodes} servers");
        }
    }
}

#[test]
fn a_read_is_forwarded_to_the_tail_or_answered_locally() {
    for cost in costs(&baseline().nodes(4).choice("reads", "tail").workload(single_client(1.0)).build()) {
        assert_eq!(cost, (3 * LATENCY, 3));
    }
    for cost in costs(&baseline().nodes(4).choice("reads", "any").workload(single_client(1.0)).build()) {
        assert_eq!(cost, (2 * LATENCY, 2));
    }
}

const CLIENT: NodeId = NodeId(5);
const MASTER_NODE: NodeId = NodeId(4);

fn request(number: u64, function: Function) -> Request {
    let operation = Operation { number, function, key: 1, value: 100 + number, expected: 0 };
    Request { client: CLIENT, operation, attempt: 0, work: 0, session: 0, patience: 0 }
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
    let reconfigured = bench.receive(MASTER_NODE, from_server(Chain::Plan(Arc::new(plan), None)));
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
    assert_eq!(query.sent, [(NodeId(3), from_server(Chain::Ask(1, CLIENT, 9)))]);
    // The tail has only the first write, so the read returns that value although n2 has a newer one.
    assert_eq!(answers(bench.receive(NodeId(3), from_server(Chain::Version(1, CLIENT, 9, 1)))), [Some(101)]);
}

/// Injects crashes, partitions and pauses for ten seconds, on the master too, and checks the invariants and
/// recovery. Returns the number of removed servers and the number of successful operations afterward.
fn run_with_faults(seed: u64) -> Result<(usize, usize), String> {
    let workload = Workload { rate: 60.0, retries: 2, keys: 3, ..Workload::default() };
    let mut setup = baseline()
        .nodes(2 + (seed % 4) as u32)
        .choice("reads", if seed & 1 == 0 { "tail" } else { "any" })
        .workload(workload)
        .build();
    setup.seed = seed;
    let latency = Distribution::Uniform { min: MILLISECOND, max: 20 * MILLISECOND };
    setup.network = Network::uniform(Profile::new(latency, Transport::Stream));
    let mut sim = engine::monitored(cluster(&setup));
    let kinds = &["crash", "pause", "unsynced_lost", "partition", "one_way", "cut", "latency"];
    let chaos = RandomFaults { kinds, rate: 2.0, max_at_once: 3, period: SECOND..10 * SECOND };
    for fault in chaos.generate(seed, 0..=setup.nodes) {
        sim.schedule_fault(fault);
    }
    sim.run(18 * SECOND, u64::MAX);
    let (mut observations, mut notes, mut answered) = (Vec::new(), Vec::new(), 0);
    sim.drain(&mut observations);
    for Observation { time, node, what, .. } in observations {
        match what {
            ObservationKind::Breach(violation) => {
                return Err(format!("seed {seed}: {notes:#?}, at {time} ns {violation:?}"));
            }
            ObservationKind::Complete(_, Outcome::Ok(_), _) => answered += usize::from(time > 15 * SECOND),
            ObservationKind::Note(text, true) => notes.push((time / MILLISECOND, node.0, text.id)),
            _ => {}
        }
    }
    if answered < 100 {
        return Err(format!("seed {seed}: {answered} answers after {notes:#?}"));
    }
    Ok((notes.iter().filter(|note| ["chain-silent", "chain-restarted"].contains(&note.2)).count(), answered))
}

#[test]
fn the_chain_survives_schedules_of_crashes_and_cuts() {
    let runs: Vec<Result<(usize, usize), String>> = seeds(80, 300).range().map(run_with_faults).collect();
    let failures: Vec<&String> = runs.iter().filter_map(|run| run.as_ref().err()).collect();
    assert!(failures.is_empty(), "{} of {}, first {}", failures.len(), runs.len(), failures[0]);
    let (removed, answered) = runs.iter().flatten().fold((0, 0), |sum, run| (sum.0 + run.0, sum.1 + run.1));
    println!("{} schedules: {removed} servers taken out, {answered} answers afterwards", runs.len());
    assert!(removed > runs.len(), "{removed}");
}
