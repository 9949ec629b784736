//! Unit tests: a single site.

use netsplit_parts::host::Envelope;
use netsplit_sim::Bench;
use netsplit_sim::declare::{Settings, Value};

use super::message::{Novelty, Rumor};
use super::near::PeerSelector;
use super::site::Timer;
use super::*;

fn settings(params: &[(&str, Value)]) -> Settings {
    let mut settings = Settings::defaults(Config::TABLE);
    let fixed = [("together", Value::Bool(true)), ("service", Value::Duration(0))];
    for (id, value) in fixed.iter().chain(params) {
        settings.set(id, value.clone()).expect("declared");
    }
    settings
}

fn bench(params: &[(&str, Value)]) -> Bench<Site> {
    let config = Arc::new(Config::of(&settings(params)));
    Bench::new(&Site::new(config, PeerSelector::of(0.0, 5), 5, false), NodeId(1), 5).0
}

fn versioned(time: Nanos, value: Option<u64>) -> VersionedValue {
    VersionedValue {
        version: Version { time, node: 4 },
        value,
        activated_at: time,
        ..VersionedValue::default()
    }
}

fn push(count: u32, versioned: VersionedValue) -> Envelope<Epidemic> {
    Envelope::Server(Epidemic::Push(Arc::new([Rumor { key: 0, versioned, count }])))
}

#[test]
fn a_site_sends_feedback_and_spreads_a_rumor_from_the_next_cycle() {
    let mut bench = bench(&[]);
    let update = versioned(5, Some(7));
    let feedback = |feedback| Envelope::Server(Epidemic::Feedback(Arc::new([(0, update.version, feedback)])));
    // Two contacts in the same cycle both count as necessary.
    for _ in 0..2 {
        let output = bench.receive(NodeId(4), push(0, update));
        assert_eq!(output.sent, [(NodeId(4), feedback(Novelty::New))]);
    }
    let next = bench.fire(500 * MILLISECOND, Timer::Cycle);
    assert!(
        matches!(&next.sent[..], [(_, Envelope::Server(Epidemic::Push(rumors)))] if rumors[0].versioned == update)
    );
    let output = bench.receive(NodeId(4), push(0, update));
    assert_eq!(output.sent, [(NodeId(4), feedback(Novelty::Known))]);
}

#[test]
fn a_dormant_certificate_is_reactivated_by_an_older_version() {
    let all_retain = [("keepers", Value::Int(1000)), ("certificate_for", Value::Duration(SECOND))];
    for (bug, value) in [("none", None), ("sleeps_on", None)] {
        let mut bench = bench(&[&all_retain[..], &[("broken", Value::Choice(bug))]].concat());
        bench.receive(NodeId(4), push(0, versioned(9, None)));
        bench.fire(2 * SECOND, Timer::Expire(0));
        assert!(bench.node().items().get(&0).is_some_and(|item| item.dormant));
        bench.receive(NodeId(3), push(0, versioned(5, Some(7))));
        let item = bench.node().items().get(&0).expect("it is kept");
        assert_eq!((item.versioned.value, item.dormant), (value, bug != "none"));
    }
}
