//! Checks that the blueprints turn out as their stories say, and that each ending's fix removes the problem.

use std::ops::Range;

use netsplit_lab::Experiment;
use netsplit_lab::catalog::gallery;
use netsplit_lab::scenario::{Scenario, to_value};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_system_design::report::PartStats;
use netsplit_system_design::{Ending, Finding, Totals};
use netsplit_testkit::stories::{assert_story_mentions, run_to_end, run_until, story};
use netsplit_testkit::{documents, results};

use crate::design::{index_of, run_of, totals};

/// Returns a story and the replay with its fix.
fn story_and_fix(id: &str) -> [Scenario; 2] {
    let story = story(id);
    let fix = story.with_fix().expect("the ending has a replay");
    [story, fix]
}

/// Runs a story and its replay to their ends, and checks the guarantees of all their parts.
fn run_both(id: &str) -> [Experiment; 2] {
    let runs = story_and_fix(id).map(|scenario| run_to_end(&scenario));
    runs.iter().for_each(results::assert_no_broken_promise);
    runs
}

/// Runs a story and its replay up to this time.
fn run_both_until(id: &str, seconds: u64) -> [Experiment; 2] {
    story_and_fix(id).map(|scenario| run_until(&scenario, seconds))
}

fn stats(experiment: &Experiment, part: &str) -> PartStats {
    run_of(experiment).stats(index_of(experiment, part))
}

fn found(experiment: &Experiment, finding: Finding) -> usize {
    run_of(experiment).findings(finding).count()
}

/// Returns how fast one of a part's totals grows per second during a period, given in seconds.
fn rate_during(scenario: &Scenario, part: &str, seconds: Range<u64>, total: fn(Totals) -> u64) -> f64 {
    let mut experiment = documents::open_scenario(scenario);
    let [before, after] = [seconds.start, seconds.end].map(|second| {
        documents::advance(&mut experiment, second * SECOND);
        total(totals(&experiment, part))
    });
    (after - before) as f64 / (seconds.end - seconds.start) as f64
}

#[track_caller]
fn assert_about(actual: f64, expected: f64) {
    assert!((actual / expected - 1.0).abs() < 0.15, "{actual} is not about {expected}");
}

/// Unlike [`assert_story_mentions`], this also looks at the ending.
#[track_caller]
fn assert_document_says(id: &str, text: &str) {
    assert!(gallery::document(id).is_some_and(|json| json.contains(text)), "{id} does not say \"{text}\"");
}

#[test]
fn an_incident_says_that_it_is_a_model_and_what_is_invented() {
    let outages =
        ["github-2018", "slack-2022", "facebook-2010", "dynamodb-2015", "cloudflare-2020", "aws-2025"];
    for id in outages.into_iter().chain(["metastable-failure"]) {
        let story = story(id);
        assert!(story.topics.iter().any(|topic| topic == "incident"), "{id}");
        assert!(story.moments[0].text.contains("model"), "{id}");
        assert!(story.notes.contains("invented"), "{id}");
    }
}

#[test]
fn a_failover_takes_every_worker_unless_a_circuit_breaker_opens() {
    let [stuck, guarded] = run_both_until("web-shop", 11);
    let waiting = |run: &Experiment| run_of(run).workers(index_of(run, "checkout")).in_step[1];
    assert_eq!((waiting(&stuck), waiting(&guarded)), (96, 0));
    assert_eq!(run_of(&stuck).bottleneck().part, Some(index_of(&stuck, "db")));
    assert_about(stats(&stuck, "users").errors.expect("requests have ended"), 0.7);
    assert_about(stats(&guarded, "users").errors.expect("requests have ended"), 0.1);

    let runs = run_both("web-shop");
    assert_eq!(runs.each_ref().map(|run| stats(run, "users").errors), [Some(0.0); 2]);
    assert_eq!(runs.each_ref().map(|run| totals(run, "users").failed), [1550, 428]);
    assert_document_says("web-shop", "428 requests failed instead of 1,550");
}

#[test]
fn a_retry_charges_twice_unless_it_has_an_idempotency_key() {
    let [unkeyed, keyed] = run_both("orders-double-charge");
    assert_eq!([&unkeyed, &keyed].map(|run| found(run, Finding::ChargedTwice)), [38, 0]);
    assert_eq!(totals(&unkeyed, "users").failed, 0);
    assert_eq!(totals(&keyed, "payments").retries, 38);
    assert_eq!(totals(&keyed, "payments").effects, totals(&keyed, "users").calls);
    assert_story_mentions("orders-double-charge", "38 orders were charged twice");
}

#[test]
fn a_dual_write_loses_orders_that_an_outbox_ships() {
    let [dual, outbox] = run_both("orders-dual-write");
    assert_eq!([&dual, &outbox].map(|run| found(run, Finding::Unshipped)), [18, 0]);
    assert_eq!(totals(&dual, "db").succeeded, totals(&dual, "payments").effects, "every order is committed");
    assert_eq!(totals(&outbox, "carrier").effects, totals(&outbox, "payments").effects);
    assert_story_mentions("orders-dual-write", "18 paid orders");
}

#[test]
fn a_crash_abandons_sagas_and_two_phase_commit_locks_instead() {
    let runs = run_both("orders-saga");
    let locked = |run| run_of(run).ended_spans().filter(|span| span.ending == Ending::Locked).count();
    assert_eq!(runs.each_ref().map(|run| found(run, Finding::Unshipped)), [7, 0]);
    assert_eq!(runs.each_ref().map(locked), [0, 17]);
    assert_eq!(runs.each_ref().map(|run| totals(run, "payments").undone > 0), [true, false]);
    assert_story_mentions("orders-saga", "7 customers");
    assert_document_says("orders-saga", "locks caused 17 rejections");
}

#[test]
fn the_metastable_failure_has_bronsons_numbers_and_a_short_queue_ends_it() {
    let [unlimited, limited] = story_and_fix("metastable-failure");
    let rates = |scenario, seconds: Range<u64>| {
        let calls = rate_during(scenario, "db", seconds.clone(), |totals| totals.calls);
        (calls, rate_during(scenario, "users", seconds, |totals| totals.succeeded))
    };
    let (calls, goodput) = rates(&unlimited, 15..40);
    assert!((calls - 560.0).abs() < 20.0 && goodput < f64::EPSILON, "{calls}, {goodput}");
    let (calls, goodput) = rates(&limited, 20..40);
    assert!((calls - 280.0).abs() < 12.0 && (goodput - 280.0).abs() < 12.0, "{calls}, {goodput}");
    assert_story_mentions("metastable-failure", "about 560 queries a second");
}

#[test]
fn a_slow_reader_sets_a_stale_value_unless_its_lease_is_canceled() {
    let [plain, leased] = run_both("memcache-stale-set");
    assert_eq!(totals(&plain, "writers").succeeded, 2, "the captions tell of two writes");
    assert_eq!(stats(&plain, "cache").hit_rate, Some(1.0));
    assert_eq!([&plain, &leased].map(|run| found(run, Finding::StaleRead) > 0), [true, false]);
}

#[test]
fn a_lease_turns_a_thundering_herd_into_one_query() {
    let runs = run_both("memcache-thundering-herd");
    let outcome = |run| (totals(run, "db1").calls, totals(run, "db2").calls, totals(run, "users").failed);
    assert_eq!(runs.each_ref().map(outcome), [(100, 0, 95), (1, 0, 0)]);
    assert_eq!(runs.each_ref().map(|run| stats(run, "db1").load), [Some(1.0), Some(0.0)]);
    assert_document_says("memcache-thundering-herd", "100 queries and 95 errors");
}

#[test]
fn a_gutter_server_keeps_a_dead_cache_servers_load_off_the_database() {
    let [plain, gutter] = story_and_fix("memcache-gutter");
    assert_about(rate_during(&plain, "users", 9..14, |totals| totals.failed), 400.0 / 4.0);
    let queries = |scenario, seconds: Range<u64>| -> f64 {
        ["db1", "db2"]
            .iter()
            .map(|db| rate_during(scenario, db, seconds.clone(), |totals| totals.calls))
            .sum()
    };
    assert_about(queries(&plain, 4..5), 90.0);
    let overloaded = run_until(&plain, 12);
    assert_eq!(["db1", "db2"].map(|db| stats(&overloaded, db).errors), [Some(1.0), Some(0.0)]);
    assert!(queries(&gutter, 9..14) < 5.0);
    assert_eq!(totals(&run_to_end(&gutter), "users").failed, 0);
}

#[test]
fn remote_markers_keep_a_lagging_replica_out_of_the_cache() {
    let runs = run_both("memcache-remote-markers");
    assert_eq!(runs.each_ref().map(|run| found(run, Finding::StaleRead)), [64, 0]);
    assert_document_says("memcache-remote-markers", "64 reads");
}

#[test]
fn a_player_switches_appliances_without_touching_the_origin() {
    let runs = run_both("cdn-steering");
    assert_eq!(runs.each_ref().map(|run| totals(run, "viewers").failed), [94, 0]);
    for run in &runs {
        assert_eq!((totals(run, "origin").calls, stats(run, "viewers").p99), (0, Some(31 * MILLISECOND)));
    }
    assert_story_mentions("cdn-steering", "94 requests failed");
}

#[test]
fn five_points_of_hit_rate_double_the_origins_load() {
    let [unplanned, planned] = story_and_fix("cdn-origin-load");
    let load = |scenario, seconds| rate_during(scenario, "origin", seconds, |totals| totals.calls);
    assert_about(load(&unplanned, 0..5), 20.0);
    assert_about(load(&unplanned, 5..18), 40.0);
    assert_about(load(&planned, 5..18), 20.0);
    assert_about(rate_during(&unplanned, "viewers", 15..18, |totals| totals.failed), 400.0 / 10.0);
    assert_eq!(totals(&run_to_end(&planned), "viewers").failed, 0);
}

#[test]
fn githubs_failover_across_regions_loses_writes_and_slows_every_query() {
    let runs = run_both("github-2018");
    assert_eq!(runs.each_ref().map(|run| run.checks().lost_requests().len()), [431, 0]);
    assert_eq!(runs.each_ref().map(|run| stats(run, "db").p99 > Some(60 * MILLISECOND)), [true, false]);
    assert_eq!(runs.each_ref().map(|run| totals(run, "users").failed > 0), [true, false]);
    assert_story_mentions("github-2018", "431 writes");
}

#[test]
fn slacks_cache_refills_only_with_the_cheaper_query() {
    let [scatter, single] = story_and_fix("slack-2022");
    let load =
        |scenario, seconds| stats(&run_until(scenario, seconds), "shards").load.expect("it has workers");
    assert_about(load(&scatter, 7), 0.6);
    assert_about(load(&single, 12), 1.0 / 3.0);

    let [scatter, single] = run_both_until("slack-2022", 20);
    assert!(stats(&scatter, "users").errors > Some(0.4) && stats(&scatter, "cache").hit_rate < Some(0.6));
    assert_eq!(stats(&scatter, "vitess").errors, Some(1.0), "no miss is answered in time");
    assert!(stats(&single, "cache").hit_rate > Some(0.75));
    assert_eq!(totals(&single, "users").failed, 0);
}

#[test]
fn facebooks_overload_lasts_only_if_errors_delete_the_key() {
    let [deleting, keeping] = run_both_until("facebook-2010", 14);
    assert!(stats(&deleting, "db").errors > Some(0.9));
    assert_about(stats(&deleting, "users").errors.expect("requests have ended"), 0.4);
    assert!(stats(&keeping, "db").rate < f64::EPSILON);
    assert_eq!(totals(&keeping, "users").failed, 0);
}

/// Returns the share of the requests that failed within a period, given in seconds.
fn failed_share(run: &Experiment, seconds: Range<u64>) -> f64 {
    let (successes, failures) = results::successes_and_failures(run, seconds);
    failures as f64 / (successes + failures) as f64
}

#[test]
fn dynamodbs_errors_spread_after_the_network_recovers_unless_renewals_have_room() {
    let [tight, roomy] = story_and_fix("dynamodb-2015").map(|scenario| to_value(&scenario));
    for seed in 1..=3 {
        let run = documents::run_seed(&tight, seed);
        let shares = [0..5, 6..8, 14..18, 24..30].map(|seconds| failed_share(&run, seconds));
        let [before, during, spread, lasting] = shares;
        assert!(before < 0.01 && during > 0.15, "seed {seed}: {shares:?}");
        assert!(spread > 1.5 * during && lasting > 0.35, "seed {seed}: {shares:?}");
        assert!(failed_share(&documents::run_seed(&roomy, seed), 11..30) < f64::EPSILON, "seed {seed}");
    }
}

#[test]
fn dynamodbs_captions_match_the_run() {
    let [mut tight, _] = story_and_fix("dynamodb-2015");
    let mut run = documents::open_scenario(&tight);
    let mut stats_at = |seconds: u64, part: &str| {
        documents::advance(&mut run, seconds * SECOND);
        stats(&run, part)
    };
    assert!(stats_at(2, "memberships").hit_rate > Some(0.8));
    assert!(stats_at(10, "metadata").errors > Some(0.9));
    assert!(stats_at(16, "memberships").hit_rate < Some(0.5));
    assert_about(stats_at(28, "metadata").load.expect("it has workers"), 1.0);
    assert_about(failed_share(&run, 20..28), 0.55);
    assert_story_mentions("dynamodb-2015", "55% error rate");

    tight.faults.clear();
    assert!(
        failed_share(&documents::run(&to_value(&tight)), 0..30) < 0.01,
        "the same load is harmless without the disruption"
    );
}

#[test]
fn a_rollout_abandons_paid_orders_unless_pods_wait_before_they_exit() {
    let runs = run_both("orders-rollout");
    assert_eq!(runs.each_ref().map(|run| found(run, Finding::Unshipped)), [19, 0]);
    assert_eq!(runs.each_ref().map(|run| totals(run, "users").failed), [79, 0]);
    assert_story_mentions("orders-rollout", "19 customers");
}

#[test]
fn a_flink_crash_bills_clicks_twice_unless_the_results_are_transactional() {
    let [plain, transactional] = run_both("clicks-billed-twice");
    assert_eq!([&plain, &transactional].map(|run| found(run, Finding::CountedTwice)), [79, 0]);
    for experiment in [&plain, &transactional] {
        assert_eq!(run_of(experiment).job_totals(index_of(experiment, "flink")).reread, 86);
        assert_eq!(found(experiment, Finding::Missing), 0);
    }
    assert_story_mentions("clicks-billed-twice", "reads 86 clicks again");
    assert_document_says("clicks-billed-twice", "79 clicks were billed twice");
    let run = run_of(&transactional);
    let written = run.job_totals(index_of(&transactional, "flink")).written;
    assert_eq!(run.pipeline_records(index_of(&transactional, "billing")), Some(written - 79 - 68));
    assert_document_says("clicks-billed-twice", "79 aborted copies, and the last 68 results");
}
