//! How a design and its parts are graded, and which designs are refused or warned about.

use netsplit_lab::Grade;
use netsplit_lab::batch::search;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::report::full_report;
use netsplit_lab::scenario::{self, limits};
use netsplit_protocols::registry;
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents::{open, run, run_until, validate};
use netsplit_testkit::results::{counter, verdict};
use serde_json::{Value, json};

/// Users whose every request is a write to a PostgreSQL cluster with these parameters.
fn writes_to_postgresql(params: Value, faults: Value) -> Value {
    json!({"duration": "30s", "faults": faults, "systems": [
        {"name": "users", "system": "users", "params": {"rate": 20, "write_share": 1}, "calls": "app"},
        {"name": "app", "system": "service", "steps": [{"do": "write", "to": "db"}]},
        {"name": "db", "system": "postgresql", "params": params}]})
}

#[test]
fn writes_to_the_losing_side_of_a_split_brain_are_reported_lost() {
    // A standby takes over, but the service can still reach the old leader, which nothing fences.
    let faults = json!([
        {"at": "3s", "for": "5s", "kind": "cut", "link": "db.n1<>db.n2"},
        {"at": "3s", "for": "5s", "kind": "cut", "link": "db.n1<>db.n3"}]);
    let document = writes_to_postgresql(json!({"failover": "timeout"}), faults);
    for seconds in [15, 30] {
        let experiment = run_until(&document, seconds * SECOND);
        let lost_count = verdict(&experiment, "db.durable").number;
        assert!(lost_count > 100, "{lost_count}");
        assert_eq!(verdict(&experiment, "acknowledged_kept").number, lost_count);
        assert_eq!(counter(&experiment.part("db").expect("a part"), "primaries"), 2);
        let lost = experiment.checks().lost_requests();
        assert_eq!(lost.len() as u64, lost_count);
        assert!((6 * SECOND..8 * SECOND).contains(&lost[0].time), "{:?}", lost[0]);
    }
}

#[test]
fn a_fault_in_a_service_does_not_excuse_its_database() {
    // With this planted bug, the leader acknowledges a write before a standby has it.
    let params = json!({"replication": "synchronous", "broken": "early"});
    let grade = |kind: &str, node: &str| {
        let mut fault = json!({"at": "1ms", "kind": kind, "node": node});
        if kind == "pause" {
            fault["for"] = "100ms".into();
        }
        let experiment = run_until(&writes_to_postgresql(params.clone(), json!([fault])), 3 * SECOND);
        verdict(&experiment, "db.acknowledged_is_copied").verdict
    };
    for (kind, on_database) in [("disk_lost", Grade::AssumptionBroken), ("pause", Grade::Broken)] {
        assert_eq!(grade(kind, "app.n1"), Grade::Broken, "{kind}");
        assert_eq!(grade(kind, "db.n3"), on_database, "{kind}");
    }
}

#[test]
fn only_a_service_that_stops_reading_its_answers_excuses_a_stall_of_its_database() {
    let grade_if_stalled = |kind: &str, node: &str| {
        let faults = json!([{"at": "1s", "kind": kind, "node": node}]);
        let experiment = run_until(&writes_to_postgresql(json!({}), faults), 12 * SECOND);
        while !experiment.advance_part("db", u64::MAX) {}
        experiment.part("db").expect("a part").checks().unanswered_grade()
    };
    assert_eq!(grade_if_stalled("crash", "app.n1"), Some(Grade::Broken));
    assert_eq!(grade_if_stalled("pause", "app"), Some(Grade::AssumptionBroken));
    assert_eq!(grade_if_stalled("crash", "db.n1"), Some(Grade::AssumptionBroken));
}

#[test]
fn an_open_circuit_breaker_does_not_make_liveness_hold() {
    for (outage, pause, grade) in
        [("2s", "5s", Grade::Kept), ("20s", "5s", Grade::AssumptionBroken), ("2s", "1h", Grade::Undecided)]
    {
        let faults = json!([{"at": "1s", "for": outage, "kind": "crash", "node": "db"}]);
        let mut document = writes_to_postgresql(json!({}), faults);
        document["duration"] = json!("60s");
        document["systems"][1]["steps"] =
            json!([{"do": "write", "to": "db", "breaker": 3, "breaker_pause": pause}]);
        assert_eq!(verdict(&run(&document), "db.live").verdict, grade, "{outage}, {pause}");
    }
}

#[test]
fn a_load_balancer_has_no_verdicts_of_its_own() {
    let mut document = json!({"duration": "2s", "systems": [
        {"name": "users", "system": "users", "calls": "lb"},
        {"name": "lb", "system": "haproxy", "calls": "app"},
        {"name": "app", "system": "service", "steps": [{"do": "write", "to": "db"}]},
        {"name": "db", "system": "postgresql"}]});
    let verdicts = full_report(&run(&document)).verdicts;
    let has_verdicts = |prefix: &str| verdicts.iter().any(|verdict| verdict.promise.starts_with(prefix));
    assert_eq!((has_verdicts("lb."), has_verdicts("db.")), (false, true));
    document["expect"] = json!(["lb.answers"]);
    assert!(scenario::validate(document, catalog()).is_err());
}

#[test]
fn a_search_offers_only_what_the_design_can_violate_and_names_each_part() {
    let goals_with = |ttl: &str| {
        let steps = json!([
            {"do": "look_aside", "to": "cache"},
            {"do": "read", "to": "db", "when": "miss"},
            {"do": "write", "to": "db", "when": "write"},
            {"do": "publish", "to": "queue", "when": "write"}]);
        let document = json!({"systems": [
            {"name": "lb", "system": "haproxy", "calls": "app"},
            {"name": "app", "system": "service", "steps": steps},
            {"name": "cache", "system": "cache", "params": {"ttl": ttl}},
            {"name": "db", "title": "Orders", "system": "postgresql"},
            {"name": "queue", "title": "Events", "system": "kafka"}]});
        search::goals(&validate(&document)).expect("valid")
    };
    assert_eq!(goals_with("0s")[0].id, "fresh_cache");
    let goals = goals_with("1m");
    assert_eq!(goals[0].id, "acknowledged_kept");
    assert!(goals.iter().any(|goal| goal.title == "Orders: Durability"));
    for goal in &goals {
        let raw_name = goal.id.rsplit('.').next().unwrap_or_default().replace('_', " ");
        assert!(!goal.id.starts_with("lb.") && !goal.title.ends_with(&format!(": {raw_name}")), "{goal:?}");
    }
}

#[test]
fn a_shard_without_a_step_gets_a_warning() {
    let warnings = |shards: &[u32]| {
        let step = |shard: &u32| json!({"do": "read", "to": "db", "shard": shard, "shards": 3});
        let steps: Vec<Value> = shards.iter().map(step).collect();
        let experiment = open(&json!({"systems": [
            {"name": "app", "system": "service", "steps": steps},
            {"name": "db", "system": "mysql"}]}));
        experiment.diagnostics().setting_warnings()
    };
    assert!(warnings(&[1, 2, 3]).is_empty());
    assert!(matches!(&warnings(&[1, 3])[..], [warning] if warning.contains("shard 2 of 3")));
}

#[test]
fn the_request_limit_counts_peaks_and_traffic_spikes() {
    // At the base rate, the run is exactly at the limit.
    let rate = limits::DESIGN_REQUESTS / 100;
    let refusal = |mut params: Value, faults: Value| {
        params["rate"] = rate.into();
        let document = json!({"duration": "100s", "faults": faults, "systems": [
            {"name": "users", "system": "users", "params": params, "calls": "app"},
            {"name": "app", "system": "service"}]});
        scenario::validate(document, catalog()).err().map(|problems| problems.to_string())
    };
    assert_eq!(refusal(json!({}), json!([])), None);
    assert_eq!(refusal(json!({"traffic": "flash_sale", "peak_at": "100s"}), json!([])), None);
    let spike = json!([{"at": "12s", "for": "8s", "kind": "traffic_spike", "factor": 2}]);
    // By default, peaks last 5 s at five times the rate, and start at 10 s, 30 s and so on.
    for (params, faults, seconds_at_base_rate) in [
        (json!({"traffic": "flash_sale"}), json!([]), 120),
        (json!({"traffic": "bursty"}), json!([]), 200),
        (json!({}), spike.clone(), 108),
        (json!({"traffic": "flash_sale"}), spike, 120 + 3 * 5 + 5),
    ] {
        let message = refusal(params, faults).expect("too many requests");
        assert!(message.contains(&format!("about {} requests", rate * seconds_at_base_rate)), "{message}");
    }
}

#[test]
fn the_registry_finds_the_record_of_designs_but_does_not_list_it() {
    let has_pattern = |id: &str| registry::PATTERNS.iter().any(|pattern| pattern.id == id);
    assert!(registry::algorithms().all(|algorithm| has_pattern(algorithm.pattern.id)));
    assert!(registry::find("architecture", "design").is_some());
    assert_eq!(registry::folder("architecture", "design"), Some("design"));
}
