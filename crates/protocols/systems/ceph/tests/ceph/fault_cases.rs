//! Scenario documents that test Ceph under specific faults and settings.

use netsplit_lab::{Experiment, Grade};
use netsplit_sim::time::SECOND;
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

/// Counts the event log entries that contain this text.
fn logged(x: &Experiment, text: &str) -> usize {
    x.event_log().entries(0, usize::MAX).iter().filter(|entry| entry.sentence.contains(text)).count()
}

/// Twelve OSDs with a tenth of the usual timeouts.
fn cluster(faults: &Value) -> Value {
    let mut document = documents::load("ceph", "ceph-size-two");
    (document["system"]["params"], document["faults"]) = (json!({"scale": 10}), faults.clone());
    document["duration"] = json!("16s");
    document
}

#[test]
fn min_size_follows_the_size() {
    let mut document = documents::load("ceph", "ceph-size-two");
    let (succeeded, failed) = results::successes_and_failures(&documents::run(&document), 15..30);
    assert!(succeeded > 200 && failed == 0, "{succeeded} {failed}");
    document["system"]["params"]["min_size"] = json!(2);
    assert!(results::successes_and_failures(&documents::run(&document), 15..30).1 > 0);
}

#[test]
fn five_copies_need_three_and_one_copy_needs_one() {
    for (size, crashed, serves) in [(5, 2, true), (5, 3, false), (4, 2, true), (1, 0, true)] {
        let crash = |osd: u32| json!({"at": "3s", "kind": "crash", "node": format!("n{osd}")});
        let mut document = cluster(&(1..=crashed).map(crash).collect());
        document["system"]["nodes"] = json!(size.max(3));
        document["system"]["params"]["size"] = json!(size);
        let (succeeded, failed) = results::successes_and_failures(&documents::run(&document), 10..16);
        assert_eq!((succeeded > 0, failed == 0), (serves, serves), "size {size}, {crashed} crashed");
    }
}

#[test]
fn a_min_size_that_crush_cannot_meet_gets_a_warning_and_serves_nothing() {
    let mut document = cluster(&json!([]));
    document["system"]["params"] = json!({"size": 5, "min_size": 4, "apart": "rack"});
    let x = documents::run(&document);
    assert_eq!(
        (x.diagnostics().setting_warnings().len(), results::successes_and_failures(&x, 0..16).0),
        (1, 0)
    );
}

#[test]
fn osds_without_a_beacon_are_marked_down_after_900_s() {
    // The survivors share a host, so their reports don't count. All timeouts are divided by 20.
    let mut x = documents::open(&documents::load("ceph", "ceph-no-beacon"));
    documents::advance(&mut x, 44 * SECOND);
    assert_eq!((logged(&x, "no beacon"), results::successes_and_failures(&x, 10..44).0), (0, 0));
    documents::advance(&mut x, u64::MAX);
    let (succeeded, failed) = results::successes_and_failures(&x, 60..120);
    assert_eq!((logged(&x, "no beacon"), failed), (4, 0));
    assert!(succeeded > 50, "{succeeded}");
}

#[test]
fn failure_reports_are_repeated_after_the_monitors_restart() {
    let x = documents::run(&cluster(&json!([
        {"at": "1s", "for": "6s", "kind": "crash", "node": "mon1"},
        {"at": "2s", "kind": "crash", "node": "n1", "host": true},
    ])));
    assert_eq!((logged(&x, "marks n1 down"), results::successes_and_failures(&x, 12..16).1), (1, 0));
}

#[test]
fn peering_resumes_as_soon_as_the_monitors_have_restarted() {
    // The monitors crash before they commit the `up_thru` that the new primaries asked for at 2 s.
    for downtime in ["100ms", "3s"] {
        let mut document = cluster(&json!([
            {"at": "600ms", "for": "2ms", "kind": "crash", "nodes": ["n1", "n3", "n9"]},
            {"at": "2100ms", "for": downtime, "kind": "crash", "node": "mon1"},
        ]));
        document["system"]["params"] = json!({});
        let (succeeded, failed) = results::successes_and_failures(&documents::run(&document), 8..16);
        assert!(succeeded > 100 && failed == 0, "down for {downtime}: {succeeded} {failed}");
    }
}

#[test]
fn liveness_allows_10_s_for_osds_to_notice_that_the_monitors_lost_power() {
    // n4 is the primary for the only key. The monitors forget its `up_thru` request, and its connection is
    // not reset until it repeats the request.
    let mut document = cluster(&json!([
        {"at": "600ms", "for": "2ms", "kind": "crash", "node": "n4"},
        {"at": "2100ms", "for": "100ms", "kind": "crash", "node": "mon1", "host": true},
    ]));
    (document["system"]["params"], document["duration"]) = (json!({}), json!("25s"));
    document["workload"]["keys"] = json!(1);
    let x = documents::run(&document);
    assert_eq!(results::successes_and_failures(&x, 3..12).0, 0);
    let (succeeded, failed) = results::successes_and_failures(&x, 18..25);
    assert!(succeeded > 100 && failed == 0, "{succeeded} {failed}");
    let found = results::verdict(&x, "live").found.expect("a long wait");
    assert!(found.contains("during a fault or the recovery from it"), "{found}");
}

#[test]
fn an_osd_with_a_hung_disk_is_marked_down_until_the_disk_recovers() {
    let x =
        documents::run(&cluster(&json!([{"at": "1s", "for": "12s", "kind": "disk_stalled", "node": "n1"}])));
    assert!(results::successes_and_failures(&x, 1..6).1 > 0);
    assert_eq!(results::successes_and_failures(&x, 9..13).1, 0);
    assert_eq!((logged(&x, "marks n1 down"), logged(&x, "marks n1 up")), (1, 1));
}

#[test]
fn osds_that_were_wrongly_marked_down_boot_as_soon_as_their_peers_answer() {
    let mut document = cluster(&json!([{"at": "6s", "for": "25s", "kind": "one_way", "role": "osd"}]));
    (document["system"]["params"], document["duration"]) = (json!({}), json!("41s"));
    let x = documents::run(&document);
    let marked_down = logged(&x, "report no heartbeat from it for 20 s");
    assert!(marked_down > 0);
    assert_eq!(
        x.event_log().entries(0, usize::MAX).iter().filter(|entry| entry.sentence.ends_with(" up")).count(),
        marked_down
    );
}

#[test]
fn a_power_failure_of_all_osds_loses_nothing() {
    let x = documents::run(&cluster(
        &json!([{"at": "3s", "for": "1s", "kind": "crash", "role": "osd", "host": true}]),
    ));
    assert_eq!(
        (results::verdict(&x, "durable").verdict, results::successes_and_failures(&x, 10..16).1),
        (Grade::Kept, 0)
    );
}

#[test]
fn an_operator_rebuilds_a_lost_monitor_store_from_the_osds() {
    let mut x = documents::open(&cluster(&json!([
        {"at": "1s", "for": "1s", "kind": "crash", "node": "n2"},
        {"at": "4s", "kind": "disk_lost", "node": "mon1"},
        {"at": "5s", "kind": "crash", "node": "n1"},
    ])));
    documents::advance(&mut x, 9 * SECOND);
    assert!(results::successes_and_failures(&x, 6..9).1 > 0);
    let remedy = x.checks().remedy().expect("a rebuild");
    x.edit().inject_action(remedy.to_action()).expect("a valid action");
    documents::advance(&mut x, u64::MAX);
    assert_eq!((x.checks().remedy(), results::successes_and_failures(&x, 13..16).1), (None, 0));
    assert_eq!(results::verdict(&x, "linearizable").verdict, Grade::Kept);
}

/// The paused monitor gets the failure reports and the boot message at once.
#[test]
fn an_osd_that_reboots_before_it_is_marked_down_serves_again() {
    let experiment = netsplit_testkit::documents::run(&serde_json::json!({
        "seed": 1379, "duration": "15s", "system": "ceph",
        "workload": {"clients": 1, "keys": 1, "read_share": 0},
        "faults": [
            {"at": "130ms", "for": "1100ms", "kind": "pause", "node": "mon1"},
            {"at": "200ms", "kind": "unsynced_lost", "node": "leader"}]}));
    assert!(netsplit_testkit::results::successes(&experiment, 12..15) > 0);
}

#[test]
fn the_grace_period_and_the_down_out_interval_can_be_set() {
    let mut document = cluster(&json!([{"at": "1s", "kind": "pause", "node": "n3"}]));
    (document["duration"], document["workload"]["warm_up"]) = (json!("6s"), json!("0s"));
    let has_moved =
        |document: &Value| documents::run(document).frame().sharding.expect("shards").moved.is_some();
    document["system"]["params"]["mon_osd_down_out_interval"] = json!(10);
    assert!(has_moved(&document));
    document["system"]["params"]["osd_heartbeat_grace"] = json!(60);
    assert!(!has_moved(&document));
}
