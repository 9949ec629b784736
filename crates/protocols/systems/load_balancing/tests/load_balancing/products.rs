//! Compares the NGINX, HAProxy and Envoy presets with those products' source code: retries, failure counting,
//! and the ranking of weighted backends.

use netsplit_parts::host::Hosted;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::{Cluster, Simulation};
use netsplit_system_load_balancing::rule::Make;
use netsplit_system_load_balancing::{Tier, cluster, least_connections, round_robin, two_choices};
use netsplit_testkit::{SetupBuilder, faults, with_node_param};

use crate::load_balancing::{algorithm, balancer};

type Sim = Cluster<Hosted<Tier>>;

/// One balancer with a product's preset. Messages take 1 ms and backends 10 ms. The only client sends at most one
/// request per second, one at a time, and practically never times out.
fn preset(product: &str) -> SetupBuilder {
    let algorithm = algorithm("least_connections");
    let preset = algorithm.presets.iter().find(|preset| preset.id == product).expect("a declared preset");
    let workload = Workload {
        clients: 1,
        arrivals: Arrivals::Paced,
        rate: 1.0,
        timeout: 3600 * SECOND,
        ..Workload::default()
    };
    let builder = SetupBuilder::new(algorithm)
        .seed(3)
        .param("service", Value::Distribution(Distribution::Constant(10 * MILLISECOND)))
        .workload(workload);
    preset.values.iter().fold(builder, |builder, entry| builder.param(entry.param, entry.value.clone()))
}

const DEAD: FaultKind = FaultKind::Crash { host: false };
const SILENT: FaultKind = FaultKind::Crash { host: true };

/// The time and zero-based backend index of each attempt before `until`.
fn tries(sim: &mut Sim, until: Nanos) -> Vec<(Nanos, usize)> {
    let counts = |sim: &Sim| balancer(sim).peers().iter().map(|peer| peer.tries).collect::<Vec<_>>();
    let mut all = Vec::new();
    while sim.now() < until {
        let before = counts(sim);
        sim.run(until, 1);
        for (at, (old, new)) in before.iter().zip(counts(sim)).enumerate() {
            all.extend((*old..new).map(|_| (sim.now(), at)));
        }
    }
    all
}

/// The intervals between the attempts of a single request.
fn gaps(tries: &[(Nanos, usize)]) -> Vec<Nanos> {
    tries.windows(2).map(|pair| pair[1].0 - pair[0].0).collect()
}

fn seconds(span: u64) -> Value {
    Value::Duration(span * SECOND)
}

#[test]
fn a_silent_backend_costs_the_products_own_timeouts() {
    // NGINX waits 60 s to connect and HAProxy waits 50 s for a response. No stream may be reset earlier.
    let mut sim = cluster(&preset("nginx").nodes(2).build(), round_robin::make);
    sim.schedule_fault(faults::on_nodes(0, None, SILENT, &[1]));
    sim.run(60 * SECOND, u64::MAX);
    assert_eq!(balancer(&sim).ledger().retries, 0);
    sim.run(64 * SECOND, u64::MAX);
    assert!(balancer(&sim).ledger().retries > 0);

    let slow = [
        ("service", Value::Distribution(Distribution::Constant(SECOND / 2))),
        ("check_interval", seconds(0)),
    ];
    let mut sim = cluster(&preset("haproxy").nodes(1).params(&slow).build(), round_robin::make);
    sim.run(SECOND / 2, u64::MAX);
    while balancer(&sim).tries().count() == 0 {
        sim.run(Nanos::MAX, 1);
    }
    let began = sim.now();
    // By now the connection is established and the request has arrived.
    sim.schedule_fault(faults::on_nodes(began + 100 * MILLISECOND, None, SILENT, &[1]));
    sim.run(began + 50 * SECOND, u64::MAX);
    assert_eq!(balancer(&sim).ledger().failed[..], [0; 6]);
    sim.run(began + 51 * SECOND, u64::MAX);
    assert_eq!(balancer(&sim).ledger().all_failed(), 1);
}

#[test]
fn requests_abandoned_during_a_cut_are_not_delivered() {
    // The client sends 50 requests per second with a 1 s timeout, and is partitioned for a minute.
    let mut setup = preset("nginx").nodes(2).build();
    setup.workload =
        Workload { rate: 50.0, arrivals: Arrivals::Open, timeout: SECOND, ..setup.workload.clone() };
    let mut sim = cluster(&setup, round_robin::make);
    sim.schedule_fault(faults::on_nodes(5 * SECOND, 60 * SECOND, FaultKind::Cut, &[0]));
    sim.run(65 * SECOND, u64::MAX);
    let before = balancer(&sim).ledger().requests;
    sim.run(67 * SECOND, u64::MAX);
    let after = balancer(&sim).ledger().requests - before;
    assert!((70..200).contains(&after), "two seconds' requests, and one second's that still wait: {after}");
}

#[test]
fn haproxy_stays_with_its_server_up_or_down_unless_it_redispatches() {
    // b1 is dead from the start, and its first probe says so.
    for (redispatch, maxconn) in [(false, 0), (false, 1), (true, 0)] {
        let values = [("retry_elsewhere", Value::Bool(redispatch)), ("maxconn", Value::Int(maxconn))];
        let mut setup = preset("haproxy").nodes(3).params(&values).build();
        setup.workload.rate = 20.0;
        let mut sim = cluster(&setup, round_robin::make);
        sim.schedule_fault(faults::on_nodes(0, None, DEAD, &[1]));
        let all = tries(&mut sim, 30 * SECOND);
        let down = |at: Nanos| at > 2 * SECOND + 10 * MILLISECOND;
        let late = all.iter().filter(|(at, backend)| down(*at) && *backend == 0).count();
        assert_eq!(late > 0, !redispatch, "{late}");
        let ledger = balancer(&sim).ledger();
        assert_eq!(ledger.all_failed() > 0, !redispatch, "{ledger:?}");
        assert!(ledger.answered > 500, "the others go on: {ledger:?}");
    }
}

#[test]
fn haproxy_pauses_for_a_second_after_a_refusal_only() {
    let gaps = |kind: FaultKind, connect: Nanos| {
        let values = [("check_interval", seconds(0)), ("connect_timeout", Value::Duration(connect))];
        let mut setup = preset("haproxy").nodes(1).params(&values).build();
        setup.workload.rate = 0.01;
        let mut sim = cluster(&setup, round_robin::make);
        sim.schedule_fault(faults::on_nodes(0, None, kind, &[1]));
        let all = tries(&mut sim, 400 * SECOND);
        gaps(&all[..4])
    };
    // The round trip adds 2 ms, and the pause never exceeds `timeout connect`.
    assert_eq!(gaps(DEAD, 5 * SECOND), [SECOND + 2 * MILLISECOND; 3]);
    assert_eq!(gaps(DEAD, 300 * MILLISECOND), [302 * MILLISECOND; 3]);
    // There is no extra pause after a connect timeout.
    assert_eq!(gaps(SILENT, 5 * SECOND), [5 * SECOND; 3]);
}

#[test]
fn one_probe_takes_out_a_server_that_was_dead_from_the_start() {
    let left_out = |sim: &Sim, at: Nanos| balancer(sim).leaves_out(0, at);
    let mut sim = cluster(&preset("haproxy").nodes(2).build(), round_robin::make);
    sim.schedule_fault(faults::on_nodes(0, None, DEAD, &[1]));
    sim.run(2 * SECOND + 10 * MILLISECOND, u64::MAX);
    assert!(left_out(&sim, sim.now()));
    // A backend that has passed a check takes three failures to go down.
    let mut sim = cluster(&preset("haproxy").nodes(2).build(), round_robin::make);
    sim.schedule_fault(faults::on_nodes(3 * SECOND, None, DEAD, &[1]));
    sim.run(7 * SECOND, u64::MAX);
    assert!(!left_out(&sim, sim.now()));
    sim.run(8 * SECOND + 10 * MILLISECOND, u64::MAX);
    assert!(left_out(&sim, sim.now()));
    // A restarted balancer has no check history.
    sim.schedule_fault(faults::on_nodes(9 * SECOND, SECOND, DEAD, &[0]));
    sim.run(12 * SECOND + 10 * MILLISECOND, u64::MAX);
    assert!(left_out(&sim, 2 * SECOND + 10 * MILLISECOND));
}

#[test]
fn nginx_counts_error_responses_only_if_it_retries_them() {
    let ejections = |nodes, values: &[(&str, Value)]| {
        let setup = with_node_param(
            preset("nginx").nodes(nodes).params(values).build(),
            "b1",
            "error_from",
            Value::Duration(1),
        );
        let mut sim = cluster(&setup, round_robin::make);
        sim.run(9 * SECOND, u64::MAX);
        let ledger = balancer(&sim).ledger();
        (ledger.ejections, ledger.all_failed())
    };
    // `error timeout`: an HTTP 500 is an answer like any other.
    let (left_out, failed) = ejections(2, &[]);
    assert!(left_out == 0 && failed >= 4, "{left_out} {failed}");
    // With `http_500`, the error is retried and counts as a failure, unless retries are disabled.
    assert_eq!(ejections(2, &[("retry_on", Value::Choice("error"))]), (1, 0));
    let (left_out, failed) =
        ejections(2, &[("retry_on", Value::Choice("error")), ("retries", Value::Int(0))]);
    assert!(left_out == 0 && failed >= 4, "{left_out} {failed}");
    // A refused connection counts even without a retry.
    let off = [("retries", Value::Int(0))];
    let mut sim = cluster(&preset("nginx").nodes(2).params(&off).build(), round_robin::make);
    sim.schedule_fault(faults::on_nodes(0, None, DEAD, &[1]));
    sim.run(9 * SECOND, u64::MAX);
    assert_eq!(balancer(&sim).ledger().ejections, 1);
}

#[test]
fn nginx_tries_each_server_once_and_a_lone_one_never_again() {
    for (nodes, kind) in [(1, DEAD), (3, DEAD), (6, DEAD), (2, SILENT)] {
        let values = [("connect_timeout", seconds(1)), ("max_fails", Value::Int(0))];
        let mut setup = preset("nginx").nodes(nodes).params(&values).build();
        setup.workload.rate = 0.01;
        let mut sim = cluster(&setup, round_robin::make);
        for backend in 1..=nodes {
            sim.schedule_fault(faults::on_nodes(0, None, kind.clone(), &[backend]));
        }
        sim.run(950 * SECOND, u64::MAX);
        let (ledger, tries) = (balancer(&sim).ledger(), balancer(&sim).peers().iter().map(|peer| peer.tries));
        assert!(ledger.requests > 0 && ledger.open == 0);
        assert!(
            tries.clone().all(|tries| tries == ledger.requests),
            "{nodes}: {:?}",
            tries.collect::<Vec<_>>()
        );
    }
}

#[test]
fn nginx_forgets_a_failure_after_the_fail_timeout() {
    // b1 gets a request every 2 s, and refuses one during each of two crashes.
    let ejections = |second: u64| {
        let mut sim = cluster(
            &preset("nginx").nodes(2).params(&[("max_fails", Value::Int(2))]).build(),
            round_robin::make,
        );
        for at in [4, second] {
            sim.schedule_fault(faults::on_nodes(at * SECOND + 1, 2 * SECOND, DEAD, &[1]));
        }
        sim.run(60 * SECOND, u64::MAX);
        assert_eq!(balancer(&sim).ledger().retries, 2);
        balancer(&sim).ledger().ejections
    };
    assert_eq!(ejections(8), 1);
    assert_eq!(ejections(30), 0);
}

/// The backends of the first requests, under a load so light that all backends are idle.
fn idle(product: &str, make: Make, weights: &[i64], count: usize) -> String {
    let mut all = preset(product).nodes(weights.len() as u32).build();
    for (at, weight) in weights.iter().enumerate() {
        all = with_node_param(all, &format!("b{}", at + 1), "weight", Value::Int(*weight));
    }
    let tries = tries(&mut cluster(&all, make), (count as u64 + 2) * SECOND);
    tries[..count].iter().map(|(_, at)| char::from(b'a' + *at as u8)).collect()
}

#[test]
fn products_rank_idle_backends_each_in_its_own_way() {
    let least = least_connections::make;
    // HAProxy ignores the weights of idle backends. NGINX sees a tie and uses weighted round robin. Envoy
    // schedules by weight.
    assert_eq!(idle("haproxy", least, &[5, 1, 1], 9), "abcabcabc");
    assert_eq!(idle("nginx", least, &[5, 1, 1], 14), "aabacaaaabacaa");
    let envoy = idle("envoy", least, &[5, 1, 1], 140);
    assert!(envoy.matches('a').count().abs_diff(100) <= 2, "{envoy}");
    // Two choices also respects the weights, because it samples by weight.
    let two = idle("nginx", two_choices::make, &[9, 1], 200);
    assert!(two.matches('a').count().abs_diff(180) <= 15, "{two}");
}

#[test]
fn products_weigh_busy_backends_differently() {
    // b1 never finishes a request, while b2 finishes immediately.
    let share = |product: &str, weight: i64| {
        let mut all = preset(product)
            .nodes(2)
            .params(&[("workers", Value::Int(100)), ("request_timeout", seconds(0))])
            .build();
        all = with_node_param(all, "b1", "weight", Value::Int(weight));
        all.overrides[0]
            .1
            .set("service", Value::Distribution(Distribution::Constant(3000 * SECOND)))
            .unwrap();
        all.settings.set("response_timeout", seconds(3600)).unwrap();
        all.workload.arrivals = Arrivals::Open;
        let all = tries(&mut cluster(&all, least_connections::make), 400 * SECOND);
        all.iter().filter(|(_, at)| *at == 0).count()
    };
    // Occasionally b2 is busy when a request arrives, and then the weights matter.
    assert!((1..12).contains(&share("haproxy", 4)) && (1..12).contains(&share("nginx", 4)));
    // Envoy with equal weights draws b1 twice in a quarter of all cases.
    assert!(share("envoy", 1).abs_diff(100) < 30, "{}", share("envoy", 1));
}

#[test]
fn envoy_waits_up_to_25_ms_before_the_first_retry() {
    let values = [
        ("retries", Value::Int(2)),
        ("retry_on", Value::Choice("error")),
        ("error_from", Value::Duration(1)),
        ("error_latency", Value::Duration(0)),
        ("outlier_errors", Value::Int(0)),
    ];
    let mut sim = cluster(&preset("envoy").nodes(1).params(&values).build(), round_robin::make);
    let all = tries(&mut sim, 400 * SECOND);
    // Connecting and receiving the error take 4 ms.
    let pauses = |nth: usize| {
        let pauses = all
            .as_chunks::<3>()
            .0
            .iter()
            .map(|tries| gaps(tries)[nth] as f64 / 1e6 - 4.0)
            .collect::<Vec<_>>();
        (pauses.iter().sum::<f64>() / pauses.len() as f64, pauses.into_iter().fold(0.0, f64::max))
    };
    let ((first, longest), (second, longer)) = (pauses(0), pauses(1));
    assert!((first - 12.5).abs() < 1.5 && longest <= 25.0, "{first} {longest}");
    assert!((second - 25.0).abs() < 3.0 && longer <= 50.0 && longer > 40.0, "{second} {longer}");
}

#[test]
fn a_passed_check_ends_an_ejection() {
    // b1 returns errors but passes its shallow health checks.
    let ejections = |check: u64| {
        let values = [
            ("outlier_max_percent", Value::Int(50)),
            ("check_interval", seconds(check)),
            ("panic_threshold", Value::Int(0)),
        ];
        let mut setup = with_node_param(
            preset("envoy").nodes(2).params(&values).build(),
            "b1",
            "error_from",
            Value::Duration(1),
        );
        setup.workload.rate = 50.0;
        let mut sim = cluster(&setup, round_robin::make);
        sim.run(25 * SECOND, u64::MAX);
        balancer(&sim).ledger().ejections
    };
    assert_eq!(ejections(0), 1);
    assert!((10..=13).contains(&ejections(2)), "{}", ejections(2));
}
