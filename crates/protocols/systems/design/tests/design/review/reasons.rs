//! The reasons in the table of single failures, checked against the runs.

use netsplit_lab::batch::review::{FailureCell, FailureRow, Outcome, Report, Tone};
use netsplit_lab::scenario;
use netsplit_testkit::documents;
use serde_json::{Value, json};

use super::{add_parts, complete, half_loaded, holds_when_replayed, single, two_regions};
use crate::design::totals;

fn row<'a>(report: &'a Report, subject: &str) -> &'a FailureRow {
    report.failures.parts.iter().chain(&report.failures.system).find(|row| row.subject == subject).unwrap()
}

fn cells(document: &Value, part: &str) -> [FailureCell; 4] {
    row(&complete(document, 1).1, part).cells.clone().try_into().unwrap()
}

#[track_caller]
fn assert_reason(cell: &FailureCell, seconds: std::ops::RangeInclusive<u64>, reason: &str) {
    assert!(seconds.contains(&cell.violated_seconds) && cell.explanation.contains(reason), "{cell:?}");
}

/// Two instances behind HAProxy, which get 30 requests a second.
fn balanced(service: Value) -> Value {
    let mut document = single(json!({"rate": 30}), service, json!(["p90 < 500ms", "errors < 10%"]));
    document["systems"][0]["calls"] = json!("lb");
    document["systems"][1]["nodes"] = json!(2);
    add_parts(&mut document, [json!({"name": "lb", "system": "haproxy", "calls": "shop"})]);
    document
}

#[test]
fn health_checks_take_longer_if_they_time_out() {
    let mut document = balanced(json!({"workers": 50, "rate_limit": 60, "burst": 100}));
    let [killed, power_cut, _, all_down] = cells(&document, "shop");
    assert_reason(&killed, 4..=6, "up to 6 s to remove");
    assert_reason(&power_cut, 10..=12, "up to 12 s to remove");
    assert!(!all_down.explanation.contains("health checks") && !killed.explanation.contains("rate limit"));
    document["systems"][2]["params"] = json!({"check_interval": "0s"});
    assert_reason(&cells(&document, "shop")[1], 20..=22, "no active health checks");
}

#[test]
fn the_limit_of_the_remaining_instance_is_named() {
    for (service, reason) in [
        (json!({"rate_limit": 20}), "reach a rate limit of shop"),
        (json!({"workers": 2, "work": "100ms"}), "saturates what is left of shop"),
    ] {
        for cell in &cells(&balanced(service), "shop")[..2] {
            assert_reason(cell, 15..=45, reason);
        }
    }
}

#[test]
fn an_autoscaled_service_can_have_only_one_instance() {
    let mut document = half_loaded();
    document["systems"][1]["params"]["max_instances"] = json!(2);
    let [killed, power_cut, ..] = cells(&document, "shop");
    assert_reason(&killed, 20..=45, "shop has only one instance.");
    assert_reason(&power_cut, 20..=45, "3 instances of shop; a load balancer");
}

#[test]
fn a_lost_cache_saturates_the_part_behind_it() {
    let mut document = half_loaded();
    document["systems"][0]["params"]["keys"] = json!(10);
    document["systems"][1]["steps"] =
        json!([{"do": "look_aside", "to": "cache"}, {"do": "call", "to": "origin", "when": "miss"}]);
    add_parts(
        &mut document,
        [
            json!({"name": "cache", "system": "cache"}),
            json!({"name": "origin", "system": "service", "nodes": 1, "params": {"workers": 1, "work": "150ms"}}),
        ],
    );
    assert_reason(&cells(&document, "cache")[0], 15..=35, "origin is saturated");
}

#[test]
fn a_database_is_down_until_its_failover_or_its_repair() {
    for (failover, seconds, reason) in
        [("by_hand", 19..=30, "no automatic failover"), ("timeout", 2..=12, "took over before the repair")]
    {
        let mut document = half_loaded();
        document["systems"][0]["mix"] = json!({"save": 9, "ping": 1});
        document["systems"][1]["endpoints"] =
            json!([{"name": "save", "steps": [{"do": "write", "to": "db"}]}, {"name": "ping"}]);
        add_parts(
            &mut document,
            [json!({"name": "db", "system": "postgresql", "nodes": 2, "params": {"failover": failover}})],
        );
        let [killed, ..] = cells(&document, "db");
        assert_reason(&killed, seconds, reason);
        assert!(killed.explanation.contains("Endpoints that need db: save."), "{killed:?}");
    }
}

#[test]
fn a_lost_zone_is_blamed_on_a_part_only_if_no_region_can_replace_it() {
    let mut document = two_regions();
    document["topology"] =
        json!({"zones": [{"name": "east", "nodes": ["shop"]}, {"name": "edge", "nodes": ["global"]}]});
    let (_, report) = complete(&document, 1);
    assert_reason(&row(&report, "shop").cells[0], 5..=10, "up to 10 s to move the traffic");
    assert_reason(&row(&report, "east").cells[0], 10..=15, "up to 15 s to move the traffic");
    assert_reason(&row(&report, "edge").cells[0], 19..=45, "global has no instance outside this zone.");
}

#[test]
fn the_time_between_two_outages_is_not_violated() {
    // Users time out at the dead edge for 2 s, avoid it for 10 s, and then time out for another 2 s.
    let mut document = two_regions();
    document["systems"][0]["params"] = json!({"rate": 30, "timeout": "2s"});
    document["systems"][1]["params"] = json!({"rate_limit": 40, "burst": 200});
    document["objectives"] = json!(["errors < 1%"]);
    assert_reason(&cells(&document, "global")[1], 4..=6, "later try the first one again");
}

#[test]
fn background_calls_that_keep_failing_are_no_recovery() {
    // The mailer handles 20 calls a second. It gets 10, or 40 once every attempt times out.
    let with_retries = |retries: u32| {
        let mut document = half_loaded();
        document["systems"][1]["steps"] =
            json!([{"do": "call", "to": "mail", "background": true, "retries": retries}]);
        let params = json!({"workers": 1, "work": "50ms"});
        add_parts(
            &mut document,
            [json!({"name": "mail", "system": "service", "nodes": 1, "params": params})],
        );
        complete(&document, 1)
    };
    let (_, report) = with_retries(3);
    let mail = row(&report, "mail");
    assert_eq!((mail.recovery.as_str(), mail.cells[2].outcome), ("Calls still fail", Outcome::Held));
    assert_reason(&mail.cells[mail.featured], 0..=0, "100% of the calls to mail were still failing");
    assert!(report.headlines[1].text.to_string().contains("calls keep failing"));

    let (review, report) = with_retries(0);
    let mail = row(&report, "mail");
    assert_eq!((mail.recovery.as_str(), mail.featured), ("Yes", 1));
    let killed = &mail.cells[0];
    let replay = documents::run(&scenario::to_value(&review.scenario(killed.run.as_ref().unwrap())));
    let failed = totals(&replay, "mail").failed;
    // The run's totals leave out a call whose request began during the warm-up.
    let sentence = |count| format!("Requests succeed without mail, but {count} calls to it failed.");
    assert!([failed, failed + 1].map(sentence).contains(&killed.explanation), "{failed}: {killed:?}");
}

#[test]
fn calls_that_fail_anyway_are_not_blamed_on_a_failure() {
    let mut document = half_loaded();
    document["systems"][1]["steps"] = json!([{"do": "call", "to": "pay", "background": true}]);
    add_parts(&mut document, [json!({"name": "pay", "system": "api", "params": {"decline_share": 0.3}})]);
    let (_, report) = complete(&document, 1);
    assert_eq!(row(&report, "pay").recovery, "Yes");
    assert_reason(&row(&report, "pay").cells[2], 0..=0, "Over the whole run");
}

#[test]
fn a_retry_can_reach_the_failed_instance_again() {
    let users = json!({"rate": 30, "timeout": "300ms", "retries": 1});
    let mut document = single(users, json!({"rate_limit": 50}), json!(["errors < 5%"]));
    document["systems"][1]["nodes"] = json!(2);
    assert_reason(&cells(&document, "shop")[1], 15..=22, "even a retry can go to the failed one");
}

#[test]
fn two_primaries_need_an_operator_unless_there_is_fencing() {
    let mut document = half_loaded();
    document["systems"][1]["steps"] = json!([{"do": "write", "to": "db"}]);
    let params = json!({"failover": "timeout"});
    add_parts(&mut document, [json!({"name": "db", "system": "postgresql", "nodes": 3, "params": params})]);
    let (_, report) = complete(&document, 1);
    let (db, headline) = (row(&report, "db"), &report.headlines[1]);
    assert_eq!((db.recovery.as_str(), headline.tone), ("Needs an operator", Tone::Bad));
    assert_reason(&db.cells[db.featured], 2..=12, "both accept writes");
    assert!(headline.text.to_string().contains("has to repair db. With fencing"), "{headline:?}");

    document["systems"][2]["params"]["fencing"] = json!("followers");
    assert_eq!(row(&complete(&document, 1).1, "db").recovery, "Yes");
}

#[test]
fn a_run_waits_for_the_failback() {
    // The database fails over to the west, so the east is too slow once its traffic has returned.
    let mut document = two_regions();
    for service in [1, 3] {
        document["systems"][service]["steps"] = json!([{"do": "write", "to": "db"}]);
        document["systems"][service]["params"] = json!({"rate_limit": 20, "burst": 100});
    }
    let params = json!({"failover": "timeout", "fencing": "followers"});
    add_parts(&mut document, [json!({"name": "db", "system": "postgresql", "nodes": 3, "params": params})]);
    document["systems"][2]["params"] = json!({"healthy_threshold": 3});
    document["objectives"] = json!(["p90 < 60ms", "errors < 10%"]);
    document["topology"] = json!({
        "zones": [
            {"name": "east", "nodes": ["shop", "db.n1"]},
            {"name": "west", "nodes": ["standby", "db.n2", "db.n3"]},
        ],
        "zone_latency": [{"from": "east", "to": "west", "latency": "35ms"}],
    });
    let (_, report) = complete(&document, 1);
    assert_eq!(row(&report, "east").recovery, "No");
    assert!(report.assumptions.typed.iter().any(|row| row.values == ["east ↔ west: 35 ms"]));
}

#[test]
fn a_region_has_not_recovered_while_it_is_marked_unhealthy() {
    let mut document = two_regions();
    document["systems"][1]["nodes"] = json!(2);
    document["systems"][2]["params"] = json!({"healthy_threshold": 10});
    let (_, report) = complete(&document, 1);
    let shop = row(&report, "shop");
    assert_eq!(shop.recovery, "No failback yet");
    assert_reason(&shop.cells[0], 18..=21, "removes only whole regions");
    let cells = report.failures.parts.iter().flat_map(|row| &row.cells);
    let longest = cells.map(|cell| cell.violated_seconds).max().unwrap();
    let headline = report.headlines[1].text.to_string();
    assert!(headline.contains(&format!("up to {longest} s")) && headline.contains("too soon"), "{headline}");
}

#[test]
fn a_reason_is_given_only_if_a_replay_without_it_does_better() {
    let mut document = half_loaded();
    document["systems"][1]["params"] = json!({"rate_limit": 20, "burst": 50});
    document["systems"][1]["steps"] = json!([
        {"do": "look_aside", "to": "cache"}, {"do": "invalidate", "to": "cache"}, {"do": "call", "to": "pay"}]);
    add_parts(
        &mut document,
        [
            json!({"name": "cache", "system": "cache"}),
            json!({"name": "pay", "system": "api", "params": {"work": "5ms"}}),
        ],
    );
    let (review, report) = complete(&document, 1);
    let [killed, power_cut, ..] = &row(&report, "cache").cells[..] else { panic!("{report:?}") };
    assert_reason(power_cut, 19..=25, "their timeout of 1 s");
    for cell in [killed, power_cut] {
        assert_reason(cell, 19..=25, "If an invalidation in cache fails");
        assert!(!cell.explanation.contains("one instance"), "{cell:?}");
        assert!(holds_when_replayed(&review, cell.reason_run.as_ref().unwrap()));
    }
    assert_eq!(
        row(&report, "pay").cells[0].explanation,
        "pay was the root cause: it was down. No request succeeded for 20 s."
    );
}

#[test]
fn health_checks_are_not_blamed_if_the_remaining_instance_is_too_small() {
    let [killed, ..] = cells(&balanced(json!({"rate_limit": 20})), "shop");
    assert!(killed.reason_run.is_none() && !killed.explanation.contains("health checks"), "{killed:?}");
}
