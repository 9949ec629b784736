//! The paper's tables. The figures of tables 2 and 3 are quoted from memory, so check them against the paper
//! before you rely on them.

use netsplit_parts::host::Hosted;
use netsplit_parts::workload::Workload;
use netsplit_sim::declare::{Settings, Value};
use netsplit_sim::history::Function;
use netsplit_sim::node::{Action, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::{Simulation, math};
use netsplit_system_epidemics::*;
use netsplit_testkit::{SetupBuilder, sample};

const SITES: u32 = 1000;
const CLIENT: NodeId = NodeId(SITES);

fn settings(params: &[(&str, Value)]) -> Settings {
    let mut settings = Settings::defaults(Config::TABLE);
    let fixed = [("together", Value::Bool(true)), ("service", Value::Duration(0))];
    for (id, value) in fixed.iter().chain(params) {
        settings.set(id, value.clone()).expect("declared");
    }
    settings
}

/// The spread of one update among 1,000 sites, averaged over several runs.
#[derive(Debug, Default)]
struct Spread {
    /// The residue: the sites that never received the update.
    residue: f64,
    /// Copies sent per site.
    traffic: f64,
    /// The cycle in which the last site received it.
    last: f64,
}

fn epidemic(params: &[(&str, Value)], runs: u64, cycles: u64) -> Spread {
    let mut sum = Spread::default();
    for seed in 0..runs {
        let setup = SetupBuilder::new(&EPIDEMICS)
            .seed(seed)
            .nodes(SITES)
            .settings(settings(params))
            .constant_latency(10 * MILLISECOND)
            .datagrams()
            .workload(Workload { clients: 1, start: Nanos::MAX, ..Workload::default() })
            .build();
        let mut sim = cluster(&setup);
        // Write in the middle of the first cycle, so that spreading starts in the second.
        let write = Action {
            id: "operation".to_owned(),
            node: Some(CLIENT),
            args: vec![Function::Write as u64, 0, 7, 0, 1 + seed % u64::from(SITES)],
        };
        sim.schedule_action(100 * MILLISECOND, write);
        sim.run(cycles * 500 * MILLISECOND, u64::MAX);
        let sites: Vec<&Site> = sim.nodes().iter().filter_map(Hosted::server).collect();
        let copies = sites.iter().filter_map(|site| site.items().get(&0));
        assert!(copies.clone().all(|item| item.hot.is_none()), "cycles enough for every rumor to die");
        sum.residue += 1.0 - copies.clone().count() as f64 / f64::from(SITES);
        sum.last += copies.map(|item| item.arrival_cycle).max().unwrap_or(0) as f64;
        sum.traffic += sites.iter().map(|site| site.sent()).sum::<u64>() as f64 / f64::from(SITES);
    }
    let runs = runs as f64;
    Spread { residue: sum.residue / runs, traffic: sum.traffic / runs, last: sum.last / runs }
}

fn is_close(measured: f64, published: f64, rounding: f64, tolerance: f64) -> bool {
    (measured - published).abs() <= published * tolerance + rounding
}

/// Compares a simulation with a row of the paper's tables: residue, traffic and last cycle.
fn assert_matches_paper(
    params: &[(&str, Value)],
    runs: u64,
    cycles: u64,
    (residue, traffic, last): (f64, f64, f64),
    residue_tolerance: f64,
) {
    let measured = epidemic(params, runs, cycles);
    println!("{params:?}: {measured:?}");
    // The paper gives two significant digits.
    assert!(
        is_close(measured.residue, residue, residue * 0.03, residue_tolerance),
        "{params:?}: {measured:?}"
    );
    assert!(is_close(measured.traffic, traffic, 0.05, 0.03), "{params:?}: {measured:?}");
    assert!(is_close(measured.last, last, 0.5, 0.04), "{params:?}: {measured:?}");
}

#[test]
fn rumors_with_feedback_and_a_counter_are_as_in_table_1() {
    let rows =
        [(0.18, 1.7, 16.8), (0.037, 3.3, 16.9), (0.011, 4.5, 17.4), (0.0036, 5.6, 17.5), (0.0012, 6.7, 17.7)];
    for (k, row) in sample((1..).zip(rows)) {
        assert_matches_paper(&[("k", Value::Int(k))], 300, 80, row, if k <= 3 { 0.08 } else { 0.25 });
    }
}

#[test]
fn blind_rumors_with_a_coin_are_as_in_table_2() {
    let blind = [("feedback", Value::Bool(false)), ("interest", Value::Choice("coin"))];
    let rows =
        [(0.96, 0.04, 38.0), (0.20, 1.6, 33.0), (0.060, 2.8, 32.0), (0.021, 3.9, 32.0), (0.008, 4.9, 32.0)];
    for (k, row) in sample((1..).zip(rows)) {
        assert_matches_paper(&[&blind[..], &[("k", Value::Int(k))]].concat(), 300, 200, row, 0.25);
    }
}

#[test]
fn pulled_rumors_are_as_in_table_3() {
    for (k, row) in (1..).zip([(0.031, 2.7, 17.6), (0.00058, 4.5, 15.4)]) {
        let pull = [("rumors", Value::Choice("pull")), ("k", Value::Int(k))];
        assert_matches_paper(&pull, 40, 40, row, if k == 1 { 0.08 } else { 0.6 });
    }
}

/// With a connection limit of 1, push misses fewer sites for the same traffic. Without a limit, s = e^-m.
#[test]
fn a_connection_limit_makes_push_better() {
    let exponent = |limit: i64| {
        let measured = epidemic(&[("connections", Value::Int(limit)), ("k", Value::Int(2))], 100, 100);
        println!("limit {limit}: {measured:?}");
        -math::ln(measured.residue) / measured.traffic
    };
    let (any, one) = (exponent(0), exponent(1));
    assert!((any - 1.0).abs() < 0.05 && one > 1.15, "{any} {one}");
}
