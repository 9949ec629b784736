//! Compares sweeps with the published formulas. Each result must be within three standard errors.

use netsplit_lab::batch::sweep::{self, SeedResult};
use netsplit_sim::math::{exp, pow};
use netsplit_testkit::{documents, quick_or_soak};
use serde_json::{Value, json};

use crate::bitcoin::document;

fn sweep(document: &Value, seeds: u64) -> Vec<SeedResult> {
    let scenario = documents::validate(document);
    (0..seeds * quick_or_soak(1, 20)).map(|seed| sweep::run_seed(&scenario, seed).expect("valid")).collect()
}

fn assert_rate(document: &Value, seeds: u64, metric: &str, expected: f64) {
    let rate = sweep::rate_of(&sweep(document, seeds), metric).expect("it is a rate");
    let error = rate.standard_error.expect("there are several seeds");
    assert!((rate.mean - expected).abs() <= 3.0 * error, "{rate:?} instead of {expected} in {document}");
}

/// Rosenfeld's probability that an attacker with share `q` and one block of head start beats `z` confirmations.
fn double_spend(q: f64, z: u32) -> f64 {
    let (p, z) = (1.0 - q, f64::from(z));
    let (mut failure, mut binomial, mut m) = (0.0, 1.0, 0.0);
    while m < z {
        failure += binomial * (pow(p, z) * pow(q, m) - pow(p, m) * pow(q, z));
        binomial *= (m + z) / (m + 1.0);
        m += 1.0;
    }
    1.0 - failure
}

/// Eyal and Sirer's relative revenue of a selfish miner with share `a`.
fn selfish_revenue(a: f64, gamma: f64) -> f64 {
    let gain = a * (1.0 - a) * (1.0 - a) * (4.0 * a + gamma * (1.0 - 2.0 * a)) - a * a * a;
    gain / (1.0 - a * (1.0 + (2.0 - a) * a))
}

#[test]
fn the_formulas_give_the_published_figures() {
    let figures =
        [double_spend(0.1, 6), double_spend(0.3, 6), double_spend(0.4, 6), selfish_revenue(0.4, 0.0)];
    assert_eq!(
        figures.map(|figure| format!("{:.3}", figure * 100.0)),
        ["0.059", "15.645", "49.300", "48.372"]
    );
}

#[test]
fn the_fork_rate_follows_the_propagation_delay() {
    // A miner does not fork against itself, so only nine tenths of the hash rate can produce a rival.
    for (delay, seeds) in [(10.0, 20), (60.0, 10)] {
        let document = document(10, "10d", json!({"propagation_delay": format!("{delay}s"), "peers": 2}));
        assert_rate(&document, seeds, "fork_rate", 1.0 - exp(-0.9 * delay / 600.0));
    }
}

#[test]
fn a_double_spend_succeeds_as_often_as_rosenfeld_predicts() {
    for (q, z, duration, seeds) in
        [(0.1, 6, "6h", 8000), (0.3, 6, "18h", 1500), (0.4, 6, "3d", 400), (0.2, 1, "8h", 800)]
    {
        let document = document(1, duration, json!({"attack": "double_spend", "q": q, "z": z}));
        assert_rate(&document, seeds, "success_rate", double_spend(q, z));
    }
}

#[test]
fn a_selfish_miner_earns_what_eyal_and_sirer_predict() {
    for (alpha, gamma, duration, seeds) in
        [(0.4, 0.0, "1d", 1000), (0.25, 0.5, "10d", 30), (0.3, 1.0, "10d", 30)]
    {
        let document =
            document(2, duration, json!({"attack": "selfish_mining", "alpha": alpha, "gamma": gamma}));
        assert_rate(&document, seeds, "revenue_share", selfish_revenue(alpha, gamma));
    }
    assert_rate(&document(2, "10d", json!({"attack": "honest", "alpha": 0.4})), 20, "revenue_share", 0.4);
}

#[test]
fn a_ten_hour_partition_undoes_18_blocks_of_a_30_percent_minority() {
    let mut document = document(2, "602m", json!({"hash_rate": [70, 30]}));
    document["faults"] = json!([{"at": "0s", "for": "10h", "kind": "partition", "groups": [["m2"]]}]);
    let stale = sweep::spread_of(&sweep(&document, 60), "stale_blocks").expect("it is reported");
    // A Poisson count's variance equals its mean.
    assert!((stale.mean - 18.0).abs() <= 3.0 * (18.0 / stale.count as f64).sqrt(), "{stale:?}");
}
