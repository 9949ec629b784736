//! Reviews of designs whose capacity and failures are known.

mod dead_letters;
mod document;
mod guarantees;
mod lost_work;
mod objectives;
mod reasons;
mod shortcuts;

use netsplit_lab::batch::review::{
    Format, Job, Options, Outcome, Report, Review, RunId, Sizing, Tone, WarmUps,
};
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::check::objectives::measure_all;
use netsplit_lab::{Grade, scenario};
use netsplit_testkit::documents;
use serde_json::{Value, json};

use crate::design::design;

/// Users who call one instance of a service.
fn single(users: Value, service: Value, objectives: Value) -> Value {
    let systems = json!([
        {"name": "users", "system": "users", "params": users, "calls": "shop"},
        {"name": "shop", "system": "service", "nodes": 1, "params": service},
    ]);
    let mut document = design("5s", systems, json!([]));
    document["objectives"] = objectives;
    document
}

/// A service that handles 20 requests a second, and gets half of that.
fn half_loaded() -> Value {
    single(
        json!({"rate": 10}),
        json!({"workers": 2, "work": "100ms"}),
        json!(["p90 < 500ms", "errors < 10%"]),
    )
}

fn add_parts<const N: usize>(document: &mut Value, parts: [Value; N]) {
    document["systems"].as_array_mut().unwrap().extend(parts);
}

/// Like [`half_loaded`], with a standby region whose three instances each have half the workers.
fn two_regions() -> Value {
    let mut document = half_loaded();
    document["systems"][0]["calls"] = json!("global");
    add_parts(
        &mut document,
        [
            json!({"name": "global", "system": "global_balancer", "regions": ["shop", "standby"]}),
            json!({"name": "standby", "system": "service", "nodes": 3, "params": {"workers": 1, "work": "100ms"}}),
        ],
    );
    document
}

fn plan(document: &Value, seeds: u64) -> Review {
    let options = Options { seeds: 0..seeds, ..Options::default() };
    Review::new(&scenario::validate(document.clone(), catalog()).unwrap(), &options).unwrap()
}

fn complete(document: &Value, seeds: u64) -> (Review, Report) {
    let (mut review, mut warm_ups) = (plan(document, seeds), WarmUps::default());
    while let Some(job) = review.next_job() {
        review.accept(job.run(&mut warm_ups).unwrap());
    }
    let report = review.report();
    assert!(report.is_complete);
    (review, report)
}

fn holds_when_replayed(review: &Review, run: &RunId) -> bool {
    let replay = documents::run(&scenario::to_value(&review.scenario(run)));
    measure_all(&replay).iter().all(|it| it.grade == Grade::Kept)
}

#[test]
fn the_capacity_of_an_mm1_queue_follows_from_its_response_time() {
    // The response time is exponential with the rate μ − λ, so p90 = ln 10 / (1000 − λ), which is 4.6 ms at λ = 500.
    // The network adds 2 ms.
    let service = json!({"workers": 1, "work": {"kind": "exponential", "mean": "1ms"}});
    let (_, report) = complete(&single(json!({"rate": 150}), service, json!(["p90 < 6.6ms"])), 1);
    assert!((450.0..=550.0).contains(&report.capacity.highest_load.unwrap()), "{:?}", report.capacity);
    assert!(
        (900.0..=1100.0).contains(&report.saturation[0].saturates_at.unwrap()),
        "{:?}",
        report.saturation
    );
}

#[test]
fn replays_agree_with_the_report_and_sizing_follows_the_utilization_law() {
    let (mut review, report) = complete(&half_loaded(), 2);
    for point in &report.capacity.points {
        assert_eq!(
            holds_when_replayed(&review, &point.run),
            Some(point.load) <= report.capacity.highest_load
        );
    }
    // 70 requests a second keep 3.5 instances busy, which is 88% of four and 70% of five.
    let mut options = Options::default();
    (options.seeds, options.target_load) = (0..2, Some(70.0));
    review.set_options(&options).unwrap();
    while let Some(job) = review.next_job() {
        review.accept(job.run(&mut WarmUps::default()).unwrap());
    }
    let sizing = review.report().sizing;
    assert_eq!(json!(sizing.overrides), json!({"shop.nodes": 5}));
    assert_eq!(json!(sizing.overrides_with_spare), json!({"shop.nodes": 6}));
    assert_eq!(sizing.services[0].change_with_spare.to_string(), "6 instances, 5 more than now");
    assert!(holds_when_replayed(&review, &sizing.run.unwrap()));
}

#[test]
fn the_report_does_not_depend_on_the_order_of_results() {
    let mut review = plan(&half_loaded(), 2);
    review.next_job().unwrap();
    review.release_jobs();
    let mut running = Vec::new();
    loop {
        running.extend(std::iter::from_fn(|| review.next_job()));
        let Some(job) = running.pop() else { break };
        assert!(!review.report().is_complete);
        let job: Job = serde_json::from_str(&json!(job).to_string()).unwrap();
        let mut runner = job.start(WarmUps::default()).unwrap();
        let result = std::iter::repeat_with(|| runner.advance(20)).flatten().next();
        review.accept(serde_json::from_str(&json!(result).to_string()).unwrap());
    }
    assert_eq!(review.report(), complete(&half_loaded(), 2).1);
}

#[test]
fn retries_make_an_overload_permanent() {
    // The service handles 40 calls a second. Users send 20, or 80 once every attempt times out.
    let with_retries = |retries: u32| {
        let users = json!({"rate": 20, "timeout": "500ms", "retries": retries});
        complete(
            &single(users, json!({"workers": 2, "work": "50ms", "queue_limit": 0}), json!(["errors < 10%"])),
            1,
        )
        .1
    };
    // Without retries, the slowdown leaves 20 × (20 − 8) = 240 calls, which take 12 s to work off.
    let slow = &with_retries(0).failures.parts[0].cells[2];
    assert!(slow.outcome == Outcome::Recovered && (27..=37).contains(&slow.violated_seconds), "{slow:?}");
    let report = with_retries(3);
    let row = &report.failures.parts[0];
    assert_eq!((row.cells[2].outcome, row.recovery.as_str()), (Outcome::NotRecovered, "No"));
    assert!(
        report.headlines[1].text.to_string().ends_with("because retries keep shop overloaded."),
        "{row:?}"
    );
}

#[test]
fn occasional_errors_are_no_violation_but_hung_requests_are() {
    // Every seventh second has a declined request, and with it more than 3% errors.
    let mut document = single(
        json!({"rate": 15, "timeout": "1h"}),
        json!({"workers": 8}),
        json!(["errors < 3%", "p90 < 1s"]),
    );
    document["systems"][1]["steps"] = json!([{"do": "call", "to": "pay"}]);
    let pay = json!({"name": "pay", "system": "api", "params": {"decline_share": 0.01}});
    document["systems"].as_array_mut().unwrap().push(pay);
    let cells = &complete(&document, 1).1.failures.parts[0].cells;
    assert_eq!(cells[2].outcome, Outcome::Held);
    // During a power cut, requests neither succeed nor time out.
    for cell in &cells[..2] {
        assert!(cell.outcome == Outcome::Recovered && (20..=23).contains(&cell.violated_seconds), "{cell:?}");
    }
}

#[test]
fn a_rate_limit_below_todays_load_is_not_called_saturation() {
    // 50 of 55.6 requests are 90%.
    let (_, report) =
        complete(&single(json!({"rate": 80}), json!({"rate_limit": 50}), json!(["errors < 10%"])), 1);
    assert!((48.0..=60.0).contains(&report.capacity.highest_load.unwrap()), "{:?}", report.capacity);
    let headline = &report.headlines[0];
    assert!(
        headline.tone == Tone::Bad
            && headline.text.to_string().ends_with("a rate limit of shop is reached first."),
        "{headline:?}"
    );
    assert!(report.failures.parts.is_empty());
    assert!((3..=4).contains(&report.sizing.services[0].instances), "{:?}", report.sizing);
}

#[test]
fn users_add_up_and_peaks_zones_and_autoscalers_are_covered() {
    let mut document = half_loaded();
    document["systems"][1]["params"]["max_instances"] = json!(3);
    let params = json!({"rate": 2, "traffic": "bursty", "peak_factor": 20});
    let crawlers = json!({"name": "crawlers", "system": "users", "params": params, "calls": "shop"});
    document["systems"].as_array_mut().unwrap().push(crawlers);
    document["topology"] =
        json!({"zones": [{"name": "a", "nodes": ["users", "shop"]}, {"name": "b", "nodes": ["crawlers"]}]});
    document["faults"] = json!([{"at": "1s", "kind": "crash", "node": "shop"}]);
    let (_, report) = complete(&document, 1);
    assert_eq!(json!(report.load), 12.0);
    assert!((45.0..=66.0).contains(&report.capacity.highest_load.unwrap()), "{:?}", report.capacity);
    let [zone, _, peak] = &report.failures.system[..] else { panic!("{:?}", report.failures) };
    assert!(zone.cells[0].violated_seconds >= 20, "{zone:?}");
    assert!(peak.description.contains("50 requests") && peak.cells[0].violated_seconds >= 5, "{peak:?}");
}

#[test]
fn a_consumer_that_falls_behind_is_reported_although_users_do_not_notice() {
    let mut document = half_loaded();
    document["systems"][1]["steps"] = json!([{"do": "publish", "to": "jobs"}]);
    add_parts(
        &mut document,
        [
            json!({"name": "jobs", "system": "rabbitmq"}),
            json!({"name": "mailer", "system": "service", "nodes": 1, "params": {"workers": 1, "work": "140ms"},
            "steps": [{"do": "consume", "to": "jobs"}]}),
        ],
    );
    let (_, report) = complete(&document, 1);
    let headline = report.headlines[0].text.to_string();
    assert!(headline.ends_with("the consumers of jobs already fall behind at today’s load."), "{headline}");
    // Twice the load keeps 2.8 instances busy.
    assert_eq!(report.sizing.overrides.get("mailer.nodes"), Some(&json!(4)), "{:?}", report.sizing);
}

#[test]
fn the_load_at_which_a_part_falls_behind_is_searched_for() {
    // The mailer handles 25 requests a second, which lies between the doubled loads of 20 and 40.
    let mut document = half_loaded();
    document["systems"][1]["params"]["workers"] = json!(5);
    document["systems"][1]["steps"] = json!([{"do": "publish", "to": "jobs"}]);
    add_parts(
        &mut document,
        [
            json!({"name": "jobs", "system": "rabbitmq"}),
            json!({"name": "mailer", "system": "service", "nodes": 1, "params": {"workers": 1, "work": "40ms"},
            "steps": [{"do": "consume", "to": "jobs"}]}),
        ],
    );
    let headline = complete(&document, 1).1.headlines[0].text.to_string();
    assert!(
        (22..=27)
            .any(|load| headline.contains(&format!("fall behind above about {load} requests a second."))),
        "{headline}"
    );
}

#[test]
fn caches_start_in_their_steady_state() {
    // Each key has λT = 10 / 900 × 600 = 6.67, so 13% of the lookups miss. If half of the requests invalidate their
    // key instead, λL = 1 − exp(−3.33), so 51% of the other half miss. The origin could just serve every request.
    for (write_share, misses) in [(0.0, 0.13), (0.5, 0.255)] {
        let users = json!({"rate": 10, "keys": 900, "skew": 0, "write_share": write_share});
        let mut document = single(users, json!({}), json!(["errors < 3%"]));
        document["systems"][1]["steps"] = json!([
            {"do": "look_aside", "to": "cache", "when": "read"},
            {"do": "call", "to": "origin", "when": "miss"},
            {"do": "invalidate", "to": "cache", "when": "write"},
        ]);
        add_parts(
            &mut document,
            [
                json!({"name": "cache", "system": "cache", "params": {"ttl": "10m"}}),
                json!({"name": "origin", "system": "service", "nodes": 1, "params": {"workers": 1, "work": "100ms"}}),
            ],
        );
        let mut review = plan(&document, 1);
        let today = review.next_job().unwrap();
        review.accept(today.run(&mut WarmUps::default()).unwrap());
        let origin = review.report().saturation.into_iter().find(|row| row.part == "origin").unwrap();
        assert!((origin.utilization - misses).abs() < 0.035, "{origin:?}");
    }
}

#[test]
fn errors_count_even_without_an_objective_for_them() {
    let mut document = half_loaded();
    document["objectives"] = json!(["p90 < 500ms"]);
    document["systems"][1]["nodes"] = json!(2);
    let (_, report) = complete(&document, 1);
    let killed = &report.failures.parts[0].cells[0];
    assert!(killed.outcome == Outcome::Recovered && killed.explanation.contains("in turn"), "{killed:?}");
    let headline = report.headlines[1].text.to_string();
    assert!(headline.contains("default") && headline.contains(&report.objectives[1]), "{headline}");
}

#[test]
fn a_busy_disk_with_group_commit_does_not_saturate_first() {
    let service = json!({"workers": 20, "work": "20ms"});
    let mut document = single(json!({"rate": 100, "write_share": 1}), service, json!(["errors < 10%"]));
    document["systems"][1]["steps"] = json!([{"do": "write", "to": "db"}]);
    add_parts(
        &mut document,
        [json!({"name": "db", "system": "postgresql", "nodes": 1, "params": {"sync": "8ms"}})],
    );
    let mut review = plan(&document, 1);
    let today = review.next_job().unwrap();
    review.accept(today.run(&mut WarmUps::default()).unwrap());
    let rows = review.report().saturation;
    assert_eq!(rows.iter().map(|row| row.resource.as_str()).collect::<Vec<_>>(), ["workers", "cpu"]);
}

#[test]
fn rate_limits_are_ranked_by_their_busiest_bucket() {
    // Each of 2 instances gets 100 requests a second, a quarter of them for `b`, and half of them from each client.
    for (scope, expected) in [("instance", [400.0, 800.0]), ("client", [800.0, 1600.0])] {
        let service = json!({"rate_limit": 400, "rate_limit_by": scope});
        let mut document = single(json!({"rate": 200}), service, json!([]));
        document["systems"][0]["mix"] = json!({"a": 3, "b": 1});
        document["systems"][0]["nodes"] = json!(2);
        document["systems"][1]["nodes"] = json!(2);
        document["systems"][1]["endpoints"] = json!([{"name": "a"}, {"name": "b", "rate_limit": 50}]);
        let mut review = plan(&document, 1);
        let today = review.next_job().unwrap();
        review.accept(today.run(&mut WarmUps::default()).unwrap());
        let rows = review.report().saturation;
        assert_eq!([&rows[0].label, &rows[1].label], ["Rate limit: shop b", "Rate limit: shop"]);
        for (row, load) in rows.iter().zip(expected) {
            assert!((0.85..1.1).contains(&(row.saturates_at.unwrap() / load)), "{row:?}");
        }
    }
}

#[test]
fn each_requested_endpoint_has_results_at_todays_load_and_the_highest() {
    let mut document = half_loaded();
    document["systems"][0]["mix"] = json!({"slow": 3, "fast": 1});
    document["systems"][1]["endpoints"] =
        json!([{"name": "slow"}, {"name": "unused"}, {"name": "fast", "work": "10ms"}]);
    let (review, Report { capacity, .. }) = complete(&document, 1);
    let [slow, fast, highest, _] = &capacity.endpoints[..] else { panic!("{capacity:?}") };
    assert_eq!(Some(highest.load), capacity.highest_load);
    for (point, goodput, p50) in [(slow, 6.0..9.0, 100.0..110.0), (fast, 1.5..3.5, 10.0..15.0)] {
        assert!(goodput.contains(&point.goodput) && p50.contains(&point.p50_ms.unwrap()), "{point:?}");
    }
    assert!(highest.p99_ms > slow.p99_ms);
    assert!(review.export(Format::Markdown, "").contains("| fast | 10/s |"));

    document["systems"][0]["mix"] = json!({"slow": 1});
    assert!(complete(&document, 1).1.capacity.endpoints.is_empty());
}

fn size_for(document: &Value, load: f64) -> Sizing {
    let (mut review, mut options) = (plan(document, 1), Options::default());
    (options.seeds, options.target_load) = (0..1, Some(load));
    review.set_options(&options).unwrap();
    while review.report().sizing.run.is_none() {
        let job = review.next_job().unwrap();
        review.accept(job.run(&mut WarmUps::default()).unwrap());
    }
    review.report().sizing
}

#[test]
fn a_standby_region_is_sized_to_take_over_the_target_load() {
    // 44 requests a second keep 4.4 workers busy, which is 73% of six. Without zones, the first region is nearest.
    for routing in ["failover", "nearest"] {
        let mut document = two_regions();
        document["systems"][2]["params"] = json!({"routing": routing});
        let sizing = size_for(&document, 44.0);
        assert_eq!(json!(sizing.overrides), json!({"shop.nodes": 3, "standby.nodes": 6}));
        assert!(sizing.services[1].utilization > 0.65, "{sizing:?}");
    }
}

#[test]
fn sizing_says_so_if_a_standby_region_cannot_take_over() {
    let mut document = two_regions();
    document["systems"][3]["params"] = json!({"workers": 500, "work": "600ms"});
    let sizing = size_for(&document, 44.0);
    assert_eq!(json!(sizing.overrides), json!({"shop.nodes": 3}));
    assert!(sizing.summary.to_string().contains("no sizes with which the region of standby"), "{sizing:?}");
}

#[test]
fn sizing_keeps_a_fallback_and_the_headline_names_a_saturated_background_service() {
    let mut document = half_loaded();
    document["systems"][1]["steps"] = json!([
        {"do": "call", "to": "mail", "background": true},
        {"do": "call", "to": "fallback", "when": "error"},
    ]);
    add_parts(
        &mut document,
        [
            json!({"name": "fallback", "system": "service", "nodes": 3}),
            json!({"name": "mail", "system": "service", "nodes": 1, "params": {"workers": 1, "work": "150ms"}}),
        ],
    );
    let (_, report) = complete(&document, 1);
    let fallback = &report.sizing.services[1];
    assert_eq!((fallback.instances, fallback.instances_with_spare), (3, 3), "{fallback:?}");
    let headline = &report.headlines[0];
    assert!(
        headline.tone == Tone::Bad && headline.text.to_string().contains("mail is already saturated"),
        "{headline:?}"
    );
}

#[test]
fn names_stay_text_in_exports() {
    let mut document = half_loaded();
    let name = "<i>a</i> | **b** [c](d)";
    document["title"] = json!(name);
    document["systems"][1]["title"] = json!(name);
    let (review, _) = complete(&document, 1);
    let html = review.export(Format::Html, "");
    assert!(html.contains("<b>&lt;i&gt;a&lt;/i&gt; | **b** [c](d)</b>") && !html.contains("<i>"));
    let markdown = review.export(Format::Markdown, "");
    assert!(markdown.contains(r"| &lt;i\>a&lt;/i\> \| \*\*b\*\* \[c\](d) |") && !markdown.contains("[c]"));
    assert!(markdown.contains("p1[\"#60;i#62;a#60;#47;i#62; #124; #42;#42;b"), "{markdown}");
    assert!(!html.contains("review-") && !html.contains('$'), "a message or an argument is missing");
}

#[test]
fn assumptions_are_sorted_by_their_origin() {
    let mut document = half_loaded();
    document["systems"][1]["measured"] = json!(["work"]);
    document["systems"][1]["guessed"] = json!(["workers"]);
    let assumptions = plan(&document, 1).report().assumptions;
    assert_eq!(assumptions.measured[0].values, ["shop: 100 ms"]);
    assert!(assumptions.defaults[0].is_guessed && assumptions.defaults[0].values == ["shop: 2"]);
    assert!(assumptions.typed.iter().any(|row| row.label == "Instances" && row.values == ["shop: 1"]));
}
