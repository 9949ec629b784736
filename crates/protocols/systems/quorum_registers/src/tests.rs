//! Unit tests: a single server.

use netsplit_parts::host::Envelope;
use netsplit_sim::Bench;
use netsplit_sim::declare::Value;

use super::*;

fn settings(params: &[(&str, Value)]) -> Settings {
    let mut settings = Settings::defaults(Config::TABLE);
    for (id, value) in params {
        settings.set(id, value.clone()).expect("declared");
    }
    settings
}

#[test]
fn a_server_acknowledges_what_is_on_its_disk_and_keeps_the_newest() {
    let servers: Arc<[NodeId]> = (0..3).map(NodeId).collect();
    let config = Arc::new(Config::of(&settings(&[])));
    let (mut bench, _) = Bench::new(&Server::new(config, servers, true), NodeId(0), 5);
    let client = NodeId(3);
    let held = |time, value| TaggedValue { tag: Tag { time, writer: 3, operation: value }, value };
    let mut write = |step, tagged| {
        let update = Update { key: 1, tagged, home: None };
        let sent = bench.receive(client, Envelope::Server(Quorum::Write(step, update))).sent;
        assert!(sent.is_empty(), "first it is on disk");
        bench.sync().expect("a sync is under way").sent
    };
    let acks = |step| [(client, Envelope::Server(Quorum::Ack(step)))];
    assert_eq!(write(1, held(5, 50)), acks(1));
    assert_eq!(write(2, held(4, 40)), acks(2));
    let read = || Envelope::Server(Quorum::Read(3, 1));
    let expected = [(client, Envelope::Server(Quorum::Response(3, Some(held(5, 50)))))];
    assert_eq!(bench.receive(client, read()).sent, expected);
    bench.restart();
    assert_eq!(bench.receive(client, read()).sent, expected);
}
