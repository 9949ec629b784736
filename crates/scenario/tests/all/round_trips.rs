//! Serializing a value and parsing it again gives the same value.

use netsplit_scenario::*;
use proptest::collection::{btree_map, vec};
use proptest::option::of;
use proptest::prelude::*;
use serde_json::{Value, json};

use crate::common;

fn duration() -> impl Strategy<Value = Duration> {
    let max_nanos = limits::DURATION.0;
    prop_oneof![0..=max_nanos, (0..=max_nanos / 1_000_000).prop_map(|ms| ms * 1_000_000)].prop_map(Duration)
}

/// Generates durations of up to ten minutes, the limit for latencies.
fn short_duration() -> impl Strategy<Value = Duration> {
    (0..=600_000_000_000u64).prop_map(Duration)
}

fn distribution() -> BoxedStrategy<Distribution> {
    let leaf = prop_oneof![
        short_duration().prop_map(Distribution::Constant),
        (short_duration(), short_duration())
            .prop_map(|(a, b)| Distribution::Uniform { min: a.min(b), max: a.max(b) }),
        (short_duration(), short_duration()).prop_map(|(mean, sd)| Distribution::Normal { mean, sd }),
        (short_duration(), 0.0..=5.0f64)
            .prop_map(|(median, sigma)| Distribution::LogNormal { median, sigma }),
        short_duration().prop_map(|mean| Distribution::Exponential { mean }),
        (short_duration(), 0.1..=100.0f64).prop_map(|(scale, shape)| Distribution::Pareto { scale, shape }),
        vec(short_duration(), 2..6).prop_map(|mut quantiles| {
            quantiles.sort();
            Distribution::Empirical { quantiles }
        }),
    ];
    let part = |of: BoxedStrategy<Distribution>| {
        (1e-9..=1e9f64, of).prop_map(|(weight, of)| MixturePart { weight, of })
    };
    leaf.prop_recursive(2, 6, 3, move |inner| {
        vec(part(inner), 1..4).prop_map(|parts| Distribution::Mixture { parts })
    })
    .boxed()
}

fn node() -> impl Strategy<Value = String> {
    (1..=5u32).prop_map(|index| format!("n{index}"))
}

/// Generates two different node names.
fn node_pair() -> impl Strategy<Value = (String, String)> {
    (1..=5u32, 1..=4u32).prop_map(|(a, step)| (format!("n{a}"), format!("n{}", (a + step - 1) % 5 + 1)))
}

fn fault() -> impl Strategy<Value = Fault> {
    let target = prop_oneof![
        node().prop_map(|node| ("crash", Target::Node(node))),
        Just(("crash", Target::Nodes(vec!["n1".into(), "n2".into()]))),
        Just(("crash", Target::Role("server".into()))),
        Just(("crash", Target::All)),
        (node_pair(), any::<bool>())
            .prop_map(|((from, to), both)| { ("loss", Target::Link(LinkName { from, to, both })) }),
        (node_pair(), 0..1u64 << 50, 0..3u32, 0..3u32).prop_map(|((from, to), at, nth, copy)| {
            ("drop", Target::Message(MessageName { from, to, at, nth, copy }))
        }),
        Just(("partition", Target::Groups(vec![vec!["n1".into()], vec!["n2".into(), "n3".into()]]))),
        Just(("spike", Target::None)),
        Just(("spike", Target::Zone("east".into()))),
    ];
    (duration(), of(duration()), target, 0.0..=1.0f64).prop_map(|(at, lasts, (kind, target), share)| {
        let mut fault = Fault { at, lasts, target, ..Fault::new(at, kind) };
        if kind == "drop" {
            fault.lasts = None;
        }
        if kind == "loss" {
            fault.params.insert("share".into(), json!(share));
        }
        fault
    })
}

fn breakpoint() -> impl Strategy<Value = BreakpointSpec> {
    let limit = -1e15..1e15f64;
    (0..6u8, duration(), "\\PC{1,20}", "\\PC{0,20}", limit, any::<bool>(), any::<bool>()).prop_map(
        |(variant, at, name, text, limit, has_node, off)| {
            let node = has_node.then(|| "n2".to_owned());
            let spec = BreakpointSpec { off, ..BreakpointSpec::default() };
            match variant {
                0 => BreakpointSpec { at: Some(at.max(Duration(1))), ..spec },
                1 => BreakpointSpec { event: Some("lost".to_owned()), node, ..spec },
                2 => BreakpointSpec { message: Some(name), ..spec },
                3 => BreakpointSpec { metric: Some(name), above: Some(limit), ..spec },
                4 => BreakpointSpec { metric: Some(name), below: Some(limit), ..spec },
                _ => BreakpointSpec {
                    fact: Some(name),
                    becomes: Some(text),
                    node: Some("n1".to_owned()),
                    ..spec
                },
            }
        },
    )
}

prop_compose! {
    fn system()(nodes in of(5..=9u32), heartbeat in of(short_duration()), jitter in of(0.0..=1.0f64)) -> System {
        let mut system = Scenario::new("leader_election", "raft").system;
        system.nodes = nodes;
        let valid_heartbeats = Duration::from_millis(1)..=Duration::from_secs(10);
        if let Some(heartbeat) = heartbeat.filter(|heartbeat| valid_heartbeats.contains(heartbeat)) {
            system.params.insert("heartbeat".into(), json!(heartbeat));
        }
        if let Some(jitter) = jitter {
            system.overrides.insert("n2".into(), Params::from([("jitter".into(), json!(jitter))]));
        }
        system
    }
}

fn topology() -> impl Strategy<Value = Topology> {
    of(distribution()).prop_map(|latency| {
        let within_east =
            |latency| ZoneLatency { from: "east".into(), to: "east".into(), latency, one_way: true };
        Topology {
            zones: vec![Zone { name: "east".into(), nodes: vec!["n1".into()] }],
            zone_latency: latency.map(within_east).into_iter().collect(),
            links: Vec::new(),
        }
    })
}

prop_compose! {
    fn network()(
        latency in distribution(),
        loss in 0.0..=1.0f64,
        bandwidth in 0..1u64 << 39,
        has_overrides in any::<bool>(),
    ) -> Network {
        let mut network = Network { latency, loss, bandwidth, ..Network::default() };
        if has_overrides {
            network.messages.insert("AppendEntries".to_owned(), network.latency.clone());
            network.transport = Transport::Stream;
        }
        network
    }
}

prop_compose! {
    fn workload()(
        clients in 0..=1000u32,
        mode in prop_oneof![Just(Mode::Open), Just(Mode::Closed)],
        rate in 0.001..1e6f64,
        think in distribution(),
        read_share in 0.0..=1.0f64,
        skew in 0.0..=5.0f64,
        client_skew in 0.0..=3.0f64,
        retry_budget in 0.0..=1.0f64,
        sessions in any::<bool>(),
    ) -> Workload {
        Workload {
            clients, mode, rate, think, read_share, skew, client_skew, retry_budget, sessions,
            ..Workload::default()
        }
    }
}

/// Generates no branch, or one with its own faults.
fn branches() -> impl Strategy<Value = Vec<Branch>> {
    vec(fault(), 0..3).prop_map(|faults| {
        if faults.is_empty() {
            return Vec::new();
        }
        vec![Branch { name: "what if".to_owned(), keep: false, faults, ..Branch::default() }]
    })
}

prop_compose! {
    fn view()(
        cursor in of((duration(), 0..1u64 << 53).prop_map(|(time, events)| Cursor { time, events })),
        trace_hash in of(any::<u32>().prop_map(TraceHash)),
        speed in of(1e-6..1e6f64),
        selection in of(".{0,20}"),
        breakpoints in vec(breakpoint(), 0..5),
    ) -> View {
        View { cursor, trace_hash, speed, selection, breakpoints, ..View::default() }
    }
}

prop_compose! {
    fn scenario()(
        (title, notes) in (".{0,40}", "\\PC{0,80}"),
        seed in prop_oneof![any::<String>().prop_map(Seed::Text), (0..1u64 << 53).prop_map(Seed::Number)],
        duration in duration(),
        system in system(),
        (topology, network) in (topology().boxed(), network().boxed()),
        workload in workload().boxed(),
        (faults, branches) in (vec(fault(), 0..6).boxed(), branches().boxed()),
        lesson in btree_map("[a-z]{1,4}", any::<i64>(), 0..3),
        view in view().boxed(),
    ) -> Scenario {
        Scenario {
            title, notes, seed, system, topology, network, workload, faults, branches, view,
            duration: duration.max(Duration(1)),
            lesson: (!lesson.is_empty()).then(|| json!(lesson)),
            ..Scenario::default()
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(common::case_count(400)))]

    #[test]
fn documents_round_trip(scenario in scenario()) {
        let catalogue = common::catalogue();
        prop_assert_eq!(&read(&scenario.to_json(), &catalogue).map_err(|problems| problems.to_string()).unwrap(), &scenario);
        prop_assert_eq!(&read(&scenario.to_json_pretty(), &catalogue).unwrap(), &scenario);
    }

    #[test]
fn links_round_trip(scenario in scenario()) {
        let catalogue = common::catalogue();
        let link = encode(&scenario);
        prop_assert!(link.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c)));
        let spellings = [
            link.clone(),
            format!("s={link}"),
            format!("#s={link}"),
            format!("https://example.org/a/?embed=1&theme=dark#s={link}"),
            format!("#x=1&s={link}&y=2"),
            format!("  {}\n{}\n", &link[..5], &link[5..]),
        ];
        for link in spellings {
            let Decoded::Scenario(decoded) = decode(&link, &catalogue) else { panic!("{link}") };
            prop_assert_eq!(&*decoded, &scenario);
        }
    }

    #[test]
fn durations_round_trip(nanos in any::<u64>()) {
        let text = Duration(nanos).to_string();
        prop_assert_eq!(text.parse::<Duration>().unwrap(), Duration(nanos));
        let seconds = format!("{}.{:09}s", nanos / 1_000_000_000, nanos % 1_000_000_000);
        prop_assert_eq!(seconds.parse::<Duration>().unwrap(), Duration(nanos));
    }

    #[test]
fn message_names_round_trip((from, to) in node_pair(), at in any::<u64>(), nth in any::<u32>(), copy in any::<u32>()) {
        let name = MessageName { from, to, at, nth, copy };
        prop_assert_eq!(name.to_string().parse::<MessageName>().unwrap(), name);
    }

    #[test]
fn omitting_defaults_preserves_effective_values(scenario in scenario()) {
        let catalogue = common::catalogue();
        let mut shortened = scenario.clone();
        catalogue.leave_out_defaults(&mut shortened);
        let decl = catalogue.algorithm("leader_election", "raft").unwrap();
        prop_assert_eq!(
            catalogue::resolve(&decl.params, &shortened.system.params),
            catalogue::resolve(&decl.params, &scenario.system.params)
        );
        prop_assert_eq!(decl.node_names(&shortened), decl.node_names(&scenario));
    }
}

#[test]
fn durations_print_with_the_largest_exact_unit() {
    for (text, printed) in [
        ("150ms", "150ms"),
        ("1500ms", "1500ms"),
        ("1.5s", "1500ms"),
        (".5s", "500ms"),
        ("60s", "1m"),
        ("90s", "90s"),
        ("24h", "24h"),
        ("0", "0s"),
        ("0ns", "0s"),
        ("250us", "250us"),
        ("250µs", "250us"),
        ("1000 us", "1ms"),
        ("0.001us", "1ns"),
    ] {
        assert_eq!(text.parse::<Duration>().unwrap().to_string(), printed, "{text}");
    }
    for text in
        ["", "1", "s", "1.s", ".s", "1.5ns", "-1s", "1e3s", "1 day", "99999999999h", "1.2.3s", "0.0001us"]
    {
        assert!(text.parse::<Duration>().is_err(), "{text}");
    }
}

#[test]
fn message_names_follow_their_syntax() {
    for text in ["n1>n2@12.480123456", "n1>n2@0", "c12>lb1@3.5/1", "n1>n2@3.5/1+2", "n1>n2@3+1"] {
        assert_eq!(text.parse::<MessageName>().unwrap().to_string(), text);
    }
    for text in [
        "n1>n2",
        "n1>@1",
        "1>n2@1",
        "n01>n2@1",
        "n1>n2@",
        "n1>n2@1.",
        "n1>n2@1.0000000001",
        "n1>n2@1/x",
        "n1>n2@+1",
    ] {
        assert!(text.parse::<MessageName>().is_err(), "{text}");
    }
}

#[test]
fn seeds_map_to_fixed_values() {
    assert_eq!(Seed::Number(7).value(), 7);
    assert_eq!(Seed::Text("7".into()).value(), 7);
    assert_eq!(Seed::Text("18446744073709551615".into()).value(), u64::MAX);
    // The published FNV-1a test vectors.
    assert_eq!(Seed::Text(String::new()).value(), 0xcbf2_9ce4_8422_2325);
    assert_eq!(Seed::Text("a".into()).value(), 0xaf63_dc4c_8601_ec8c);
    assert_eq!(Seed::Text("foobar".into()).value(), 0x8594_4171_f739_67e8);
    assert_eq!(Seed::from_value(u64::MAX).value(), u64::MAX);
    assert_eq!(Seed::from_text("42"), Seed::Number(42));
}

/// Defaults are frozen. This list may only gain fields whose default leaves existing documents unaffected. A
/// new document version needs its own list.
#[test]
fn version_1_defaults_are_unchanged() {
    let scenario = Scenario::new("p", "a");
    assert_eq!(scenario.to_json(), r#"{"version":1,"system":{"pattern":"p","algorithm":"a"}}"#);
    let network: Vec<(String, Value)> =
        declarations::network().into_iter().map(|decl| (decl.id, decl.default)).collect();
    let workload: Vec<(String, Value)> =
        declarations::workload().into_iter().map(|decl| (decl.id, decl.default)).collect();
    let frozen = [
        ("latency", json!({"kind": "uniform", "min": "5ms", "max": "15ms"})),
        ("loss", json!(0.0)),
        ("duplicate", json!(0.0)),
        ("reorder", json!(0.0)),
        ("bandwidth", json!(0)),
        ("transport", json!("auto")),
        ("clients", json!(3)),
        ("mode", json!("closed")),
        ("rate", json!(100.0)),
        ("think", json!({"kind": "exponential", "mean": "100ms"})),
        ("read_share", json!(0.5)),
        ("keys", json!(10)),
        ("skew", json!(0.0)),
        ("value_bytes", json!(64)),
        ("timeout", json!("1s")),
        ("retries", json!(0)),
        ("backoff", json!("50ms")),
        ("retry_budget", json!(0.0)),
        ("client_skew", json!(0.0)),
        ("sessions", json!(true)),
        ("start", json!("0s")),
        ("stop", Value::Null),
        ("warm_up", json!("0s")),
    ];
    let declared: Vec<(String, Value)> = network.into_iter().chain(workload).collect();
    let frozen: Vec<(String, Value)> = frozen.into_iter().map(|(id, value)| (id.to_owned(), value)).collect();
    assert_eq!(declared, frozen);
    assert_eq!((scenario.seed, scenario.duration), (Seed::Number(1), Duration::from_secs(60)));
    // Deserializing with serde fills in the same defaults.
    let deserialized: Scenario =
        serde_json::from_str(r#"{"version":1,"system":{"pattern":"p","algorithm":"a"}}"#).unwrap();
    assert_eq!(deserialized, Scenario::new("p", "a"));
}
