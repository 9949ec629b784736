//! Tests of the expansion of `chaos` entries into concrete faults.

use netsplit_scenario::*;
use serde_json::json;

use crate::common;

/// A stand-in for the engine's random stream, based on SplitMix64's output function.
fn draw(entry: u64, draw_index: u64) -> u64 {
    let mut z = (entry << 40 | draw_index).wrapping_add(1).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

fn chaos(start_secs: u64, rate: f64, kinds: &[&str]) -> Fault {
    let mut fault = Fault::new(Duration::from_secs(start_secs), "chaos");
    fault.params.insert("kinds".into(), json!(kinds));
    fault.params.insert("rate".into(), json!(rate));
    fault.params.insert("max_at_once".into(), json!(3));
    fault.params.insert("each".into(), json!("10ms"));
    fault
}

fn expand_faults(faults: &[Fault]) -> Vec<Fault> {
    let names = |_: &Target| (1..=5).map(|i| format!("n{i}")).collect();
    expand::expand(faults, &common::catalogue(), Duration::from_secs(100), &names, &draw)
}

#[test]
fn chaos_expands_into_valid_faults() {
    let kinds = ["crash", "restart", "loss", "partition", "spike", "hot_key"];
    let faults = expand_faults(&[chaos(10, 10.0, &kinds)]);
    // The expected count is 900. Allow four standard deviations of a Poisson count; at 10 ms each, few
    // incidents overlap enough to be skipped.
    assert!((780..=1020).contains(&faults.len()), "{}", faults.len());
    for kind in kinds {
        assert!(faults.iter().filter(|fault| fault.kind == kind).count() > 50, "{kind}");
    }
    assert!(faults.windows(2).all(|pair| pair[0].at < pair[1].at));
    assert!(faults[0].at > Duration::from_secs(10) && faults[faults.len() - 1].at < Duration::from_secs(100));
    for fault in &faults {
        let active = faults.iter().filter(|other| {
            other.at <= fault.at && other.lasts.is_some_and(|lasts| other.at.0 + lasts.0 > fault.at.0)
        });
        assert!(active.count() <= 3);
    }
    // The generated faults pass validation like hand-written ones.
    let mut scenario = Scenario::new("leader_election", "raft");
    scenario.faults = faults;
    assert_eq!(read(&scenario.to_json(), &common::catalogue()).unwrap(), scenario);
}

#[test]
fn other_faults_do_not_affect_a_chaos_entry() {
    let entry = chaos(10, 2.0, &["crash"]);
    let alone = expand_faults(std::slice::from_ref(&entry));
    let crash = Fault { target: Target::All, ..Fault::new(Duration::ZERO, "crash") };
    let with_crash = expand_faults(&[crash.clone(), entry.clone()]);
    assert_eq!((&with_crash[0], &with_crash[1..]), (&crash, &alone[..]));
    let with_second_entry = expand_faults(&[entry, chaos(0, 5.0, &["slow"])]);
    assert_eq!(with_second_entry[..alone.len()], alone[..]);
}

#[test]
fn gaps_between_incidents_are_exponential() {
    let faults = expand_faults(&[chaos(0, 100.0, &["restart"])]);
    // Gaps are measured in units of the expected mean, 10 ms.
    let gaps: Vec<f64> = faults.windows(2).map(|pair| (pair[1].at.0 - pair[0].at.0) as f64 / 1e7).collect();
    let count = gaps.len() as f64;
    let mean = gaps.iter().sum::<f64>() / count;
    let fraction_above = |threshold: f64| gaps.iter().filter(|gap| **gap > threshold).count() as f64 / count;
    assert!((mean - 1.0).abs() < 0.05, "{mean}");
    // The exponential distribution exceeds its mean with probability e^-1, and three means with e^-3.
    assert!((fraction_above(1.0) - 0.3679).abs() < 0.03 && (fraction_above(3.0) - 0.0498).abs() < 0.01);
}
