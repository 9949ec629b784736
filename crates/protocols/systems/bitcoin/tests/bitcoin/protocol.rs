//! The order of messages, as in Bitcoin Core's `net_processing.cpp`, and the consensus rules.

use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::export::trace::json_lines;
use netsplit_lab::scenario::validate;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_testkit::documents;
use netsplit_testkit::results::{counter, metric, verdict};
use serde_json::{Value, json};

use crate::bitcoin::{HOUR, MINUTE, document, logged, run};

/// Returns the messages that arrived between m1 and the shop from a time on, as "receiver MESSAGE".
fn exchange(experiment: &Experiment, from: Nanos) -> Vec<String> {
    let mut text = String::new();
    json_lines(experiment, 1, u64::MAX, &mut |line| text.push_str(line));
    let events = text.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
    let arrivals = events.filter(|event| event["kind"] == "arrive" && event["time"].as_u64() >= Some(from));
    let with_shop = arrivals.filter(|event| event["node"] == "s1" || event["peer"] == "s1");
    with_shop.map(|event| format!("{} {}", event["node"], event["message"]).replace('"', "")).collect()
}

#[test]
fn a_payment_and_its_block_are_relayed_in_bitcoin_cores_order() {
    let payment = ["m1 INV", "s1 GETDATA", "m1 TX"];
    let blocks: [(&str, &[&str]); 2] =
        [("compact", &["s1 CMPCTBLOCK"]), ("headers", &["s1 HEADERS", "m1 GETDATA", "s1 BLOCK"])];
    for (relay, block) in blocks {
        let mut document = document(1, "1h", json!({"relay": relay}));
        document["actions"] = json!([{"at": "1s", "kind": "pay"}]);
        let expected = [&payment[..], block].concat();
        assert_eq!(exchange(&run(&document), 0)[..expected.len()], expected);
    }
}

#[test]
fn a_restarted_node_shakes_hands_and_then_downloads_headers_and_16_blocks_at_a_time() {
    let mut document = document(1, "5h", json!({}));
    document["faults"] = json!([{"at": "1s", "for": "4h", "kind": "crash", "node": "s1"}]);
    document["network"] = json!({"latency": "10ms"});
    let missed = counter(&documents::run_until(&document, 4 * HOUR), "blocks") as usize;
    assert!((17..=32).contains(&missed), "{missed}");
    let mut expected = vec!["m1 VERSION", "s1 VERSION", "s1 VERACK", "m1 VERACK", "m1 GETHEADERS"];
    expected.extend(["s1 GETHEADERS", "s1 HEADERS", "m1 HEADERS"]);
    for batch in [16, missed - 16] {
        expected.push("m1 GETDATA");
        expected.extend(vec!["s1 BLOCK"; batch]);
    }
    let experiment = run(&document);
    assert_eq!(exchange(&experiment, 4 * HOUR)[..expected.len()], expected);
    assert_eq!(counter(&experiment, "chain_tips"), 1);
}

#[test]
fn a_node_that_is_more_than_2000_blocks_behind_catches_up() {
    let mut document = document(1, "21d", json!({}));
    document["faults"] = json!([{"at": "1s", "for": "20d", "kind": "pause", "node": "a1"}, {"at": "1s", "for": "20d", "kind": "crash", "node": "s1"}]);
    let experiment = documents::run_until(&document, 20 * 24 * HOUR + MINUTE);
    assert!(counter(&experiment, "blocks") > 2000);
    assert_eq!(counter(&experiment, "chain_tips"), 1);
}

#[test]
fn the_delay_passes_once_with_compact_blocks_and_on_every_hop_with_headers() {
    // With the ring cut open, the shop is eight hops from m1, the only node that mines.
    for (relay, hops, messages) in [("compact", 1, 8), ("headers", 8, 24)] {
        let params = json!({"hash_rate": [1, 0, 0, 0, 0, 0, 0, 0], "peers": 1, "relay": relay, "propagation_delay": "10s"});
        let mut document = document(8, "2h", params);
        document["network"] = json!({"latency": "1ms"});
        document["faults"] = json!([{"at": "0s", "kind": "cut", "link": "m1<>m8"}]);
        let found = logged(&run(&document), "finds block 101")[0].0;
        let arrival = found + hops * 10 * SECOND + messages * MILLISECOND;
        let tips =
            [arrival - 1, arrival].map(|time| counter(&documents::run_until(&document, time), "chain_tips"));
        assert_eq!(tips, [2, 1], "{relay}");
    }
}

#[test]
fn a_reorganization_returns_a_payment_to_the_mempool_unless_it_conflicts() {
    let mut document = document(2, "16h", json!({"hash_rate": [70, 30]}));
    document["faults"] = json!([{"at": "1s", "for": "10h", "kind": "partition", "groups": [["m2", "s1"]]}]);
    document["actions"] = json!([{"at": "1m", "kind": "pay"}]);
    let returned = run(&document);
    assert_eq!(logged(&returned, "back in the mempool: 1").len(), 2);
    assert!(counter(&returned, "confirmations") > 6);
    assert_eq!((verdict(&returned, "payment_final").number, counter(&returned, "success_rate")), (1, 0));

    document["actions"] = json!([{"at": "1m", "kind": "pay"}, {"at": "1m", "kind": "spend_again"}]);
    let conflicted = run(&document);
    assert_eq!(["confirmations", "mempool", "success_rate"].map(|id| counter(&conflicted, id)), [0, 0, 1]);
}

#[test]
fn a_reward_is_spent_only_after_100_blocks() {
    let experiment = run(&document(1, "24h", json!({"transactions": 5})));
    let (spent, sentence) = logged(&experiment, "spends its reward").remove(0);
    let height =
        (101..110).find(|height| sentence.contains(&format!("block {height},"))).expect("an early block");
    let found = |height: u64| logged(&experiment, &format!("finds block {height},"))[0].0;
    assert!((found(height + 100)..found(height + 101)).contains(&spent));
}

#[test]
fn the_difficulty_follows_the_hash_rate_by_at_most_a_factor_of_four() {
    for (remaining, days, expected) in [(0.5, "30d", 0.48..0.56), (0.2, "70d", 0.25..0.250_001)] {
        let mut document = document(2, days, json!({"hash_rate": [remaining, 1.0 - remaining]}));
        document["actions"] = json!([{"at": "1s", "kind": "stop_mining", "node": "m2"}]);
        let experiment = run(&document);
        assert!(logged(&experiment, "new difficulty period").len() == 1);
        assert!(expected.contains(&metric(&experiment, "difficulty")), "{remaining}");
    }
}

#[test]
fn only_bitcoin_may_run_for_more_than_a_day() {
    let is_valid =
        |system, duration| validate(json!({"system": system, "duration": duration}), catalog()).is_ok();
    assert!(is_valid("bitcoin", "100d") && !is_valid("bitcoin", "101d") && !is_valid("raft", "25h"));
}

#[test]
fn settings_without_effect_get_a_warning() {
    let warnings =
        |duration, params| documents::open(&document(2, duration, params)).diagnostics().document_warnings();
    assert_eq!(
        warnings("1h", json!({"attack": "selfish_mining", "gamma": 0.5, "hash_rate": [1, 2]})),
        [""; 0]
    );
    for params in [
        json!({"gamma": 0.5}),
        json!({"q": 0.4}),
        json!({"hash_rate": 0}),
        json!({"propagation_delay": "1h"}),
    ] {
        assert_eq!(warnings("1h", params.clone()).len(), 1, "{params}");
    }
    assert_eq!(warnings("1m", json!({})).len(), 1);
}
