//! Checks the starter blueprints: their objectives, their fixes and the numbers in their captions.

use netsplit_lab::catalog::gallery;
use netsplit_lab::check::objectives::measure_all;
use netsplit_lab::present::design::design_report;
use netsplit_lab::{Experiment, Grade};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_system_design::report::PartStats;
use netsplit_system_design::{Action, Ending, Finding, SpanKind};
use netsplit_testkit::{documents, results, stories};

use crate::design::{index_of, run_of, totals};

/// A story or its replay, played from one caption to the next.
struct Playback {
    id: &'static str,
    captions: Vec<(Nanos, String)>,
    run: Experiment,
}

impl Playback {
    fn story_and_fix(id: &'static str) -> [Self; 2] {
        let story = stories::story(id);
        let fix = story.with_fix().expect("the ending has a replay");
        [story, fix].map(|scenario| {
            let run = stories::open(&scenario);
            let captions = scenario.moments.into_iter().map(|it| (it.at.expect("a time").0, it.text));
            Self { id, captions: captions.collect(), run }
        })
    }

    /// Advances to the next moment, whose caption must contain these phrases.
    #[track_caller]
    fn next_caption(&mut self, phrases: &[&str]) {
        let (at, text) = self.captions.remove(0);
        assert!(phrases.iter().all(|phrase| text.contains(phrase)), "{text}");
        documents::advance(&mut self.run, at);
    }

    /// Advances to the end, and checks that the story contains these phrases.
    #[track_caller]
    fn finish(&mut self, phrases: &[&str]) {
        assert!(self.captions.is_empty(), "unchecked: {:?}", self.captions);
        let document = gallery::document(self.id).expect("a story");
        assert!(phrases.iter().all(|phrase| document.contains(phrase)), "{phrases:?}");
        let end = self.run.duration();
        documents::advance(&mut self.run, end);
    }

    fn stats(&self, part: &str) -> PartStats {
        run_of(&self.run).stats(index_of(&self.run, part))
    }

    fn dead_letters(&self, consumer: &str) -> u64 {
        run_of(&self.run).failed_messages(index_of(&self.run, consumer)).dead_lettered
    }

    fn findings(&self, finding: Finding) -> usize {
        run_of(&self.run).findings(finding).count()
    }

    fn objectives_held(&self) -> Vec<bool> {
        measure_all(&self.run).iter().map(|measured| measured.grade == Grade::Kept).collect()
    }

    fn recent_latencies(&self, part: &str) -> Vec<Nanos> {
        run_of(&self.run).recent_latencies(index_of(&self.run, part)).collect()
    }

    /// Returns the fraction of the last second's requests that took this many milliseconds.
    fn share_taking(&self, milliseconds: u64) -> f64 {
        let latencies = self.recent_latencies("users");
        latencies.iter().filter(|it| **it / MILLISECOND == milliseconds).count() as f64
            / latencies.len() as f64
    }
}

fn percentile_ms(mut latencies: Vec<Nanos>, percent: usize) -> u64 {
    latencies.sort_unstable();
    latencies[latencies.len() * percent / 100] / MILLISECOND
}

#[track_caller]
fn assert_about(actual: impl Into<Option<f64>>, expected: f64) {
    let actual = actual.into().expect("a measurement");
    assert!((actual / expected - 1.0).abs() < 0.15, "{actual} is not about {expected}");
}

#[test]
fn the_objectives_hold_in_normal_operation() {
    for id in ["url-shortener", "feed-fan-out", "rate-limited-api", "two-region-failover"] {
        for mut playback in Playback::story_and_fix(id) {
            documents::advance(&mut playback.run, 4 * SECOND);
            assert_eq!(playback.objectives_held(), [true; 2], "{id}");
            results::assert_no_broken_promise(&playback.run);
        }
    }
}

#[test]
fn a_cold_cache_exhausts_a_small_pool_while_the_database_is_half_idle() {
    let [mut story, mut fix] = Playback::story_and_fix("url-shortener");
    let pools =
        |run: &Experiment| run_of(run).connection_pools(index_of(run, "shortener"), index_of(run, "db"));
    let sizes = |run: &Experiment| pools(run).iter().map(|pool| pool.total).collect::<Vec<_>>();

    story.next_caption(&["300 requests", "over 90%", "pool of 2"]);
    assert_about(story.stats("users").rate, 300.0);
    assert!(story.stats("cache").hit_rate > Some(0.9));
    assert_eq!(sizes(&story.run), [2, 2]);

    story.next_caption(&["both get every click"]);
    let redirects = run_of(&story.run).endpoint_stats(index_of(&story.run, "users"), "GET /:code").totals;
    for consumer in ["analytics", "abuse"] {
        assert!(totals(&story.run, consumer).calls.abs_diff(redirects.succeeded) < 10, "{consumer}");
    }

    story.next_caption(&["20 ms query", "4 connections", "about 190"]);
    assert!(story.stats("cache").hit_rate < Some(0.2));
    assert_about(percentile_ms(story.recent_latencies("db"), 50) as f64, 20.0);
    assert_about(story.stats("db").goodput, 190.0);
    assert!(pools(&story.run).iter().all(|pool| pool.busy == 2 && pool.waiting > 0));

    story.next_caption(&["wait 500 ms", "4 of its 8 cores"]);
    assert_about(story.stats("db").load, 0.5);
    let longest_wait = run_of(&story.run)
        .ended_spans()
        .filter(|span| span.kind == SpanKind::PoolWait)
        .map(|span| span.end - span.start)
        .max();
    assert_eq!(longest_wait, Some(500 * MILLISECOND));
    story.finish(&["383 requests failed"]);
    assert_eq!((totals(&story.run, "users").failed, story.objectives_held()), (383, vec![false; 2]));

    fix.next_caption(&["10 connections", "about 70%"]);
    assert_eq!(sizes(&fix.run), [5, 5]);
    assert_about(fix.stats("db").load, 0.7);
    assert_about(fix.recent_latencies("db").iter().sum::<Nanos>() as f64 / SECOND as f64, 6.0);
    fix.finish(&["about 6 connections", "5 connections per instance", "No request failed"]);
    assert_eq!((totals(&fix.run, "users").failed, fix.objectives_held()), (0, vec![true; 2]));
}

#[test]
fn an_optional_call_delays_a_feed_until_its_timeout() {
    let [mut story, mut fix] = Playback::story_and_fix("feed-fan-out");
    let services = ["posts", "profiles", "likes", "trends", "ads"];
    let p99 = |run: &Experiment| {
        percentile_ms(run_of(run).endpoint_latencies(index_of(run, "users"), "GET /feed").collect(), 99)
    };

    story.next_caption(&["about 20 ms", "almost 40 ms"]);
    let median = |part| percentile_ms(story.recent_latencies(part), 50);
    assert!(services.iter().all(|part| (16..=24).contains(&median(part))), "{:?}", services.map(median));
    let feeds = run_of(&story.run).endpoint_latencies(index_of(&story.run, "feed"), "GET /feed").collect();
    assert!((36..40).contains(&percentile_ms(feeds, 50)));

    story.next_caption(&["One of the 3", "no request fails"]);
    assert_eq!((story.stats("ads").nodes_paused, story.stats("ads").nodes), (1, 3));

    story.next_caption(&["500 ms timeout", "1 of the 15", "a third"]);
    assert_eq!(services.map(|part| story.stats(part).nodes_up), [3, 3, 3, 3, 2]);
    assert_about(story.share_taking(505), 1.0 / 3.0);
    story.finish(&["to over 500 ms"]);
    assert_eq!((p99(&story.run), story.objectives_held()), (505, vec![false, true]));
    assert_eq!(totals(&story.run, "users").failed, 0);

    fix.next_caption(&["over 99%", "80 ms timeout"]);
    let ads = totals(&fix.run, "ads");
    assert!(ads.failed * 100 < ads.calls, "{ads:?}");

    fix.next_caption(&["a third", "after 85 ms"]);
    assert_about(fix.stats("ads").errors, 1.0 / 3.0);
    assert_about(fix.share_taking(85), 1.0 / 3.0);
    fix.finish(&["85 ms instead of over 500 ms"]);
    assert_eq!((p99(&fix.run), fix.objectives_held()), (85, vec![true; 2]));
}

#[test]
fn a_noisy_client_takes_the_tokens_of_others_unless_each_has_a_bucket() {
    let [mut story, mut fix] = Playback::story_and_fix("rate-limited-api");

    story.next_caption(&["2 instances", "100 tokens", "6 clients send 20"]);
    assert_eq!(["api", "customers", "script"].map(|part| story.stats(part).nodes), [2, 5, 1]);
    assert_about(totals(&story.run, "api").calls as f64 / 3.0, 6.0 * 20.0);
    assert_eq!(totals(&story.run, "api").failed, 0);

    story.next_caption(&["500 requests", "admits 200", "about 40%"]);
    assert_about(story.stats("script").rate, 500.0);
    assert_about(story.stats("api").goodput, 200.0);
    assert_about(story.stats("db").load, 0.4);

    story.next_caption(&["other 5", "two thirds"]);
    assert_about(story.stats("customers").errors, 2.0 / 3.0);
    story.finish(&["rejected 316 requests"]);
    assert_eq!((totals(&story.run, "customers").failed, story.objectives_held()), (316, vec![true, false]));

    fix.next_caption(&["admits 50", "other 90%"]);
    assert_about(fix.stats("script").goodput, 50.0);
    assert_about(fix.stats("script").errors, 0.9);
    fix.next_caption(&["all of their requests succeed"]);
    fix.finish(&["25 tokens a second"]);
    assert_eq!((totals(&fix.run, "customers").failed, fix.objectives_held()), (0, vec![true; 2]));
}

#[test]
fn the_second_region_serves_requests_only_if_the_database_fails_over_too() {
    let [mut story, mut fix] = Playback::story_and_fix("two-region-failover");
    let has_traffic =
        |playback: &Playback| ["lb-east", "lb-west"].map(|part| playback.stats(part).rate > 0.0);
    let seconds_of = |run: &Experiment, is_counted: fn(Ending) -> bool| {
        let starts: Vec<Nanos> = run_of(run)
            .ended_requests()
            .filter(|(_, span)| is_counted(span.ending))
            .map(|(_, span)| span.start)
            .collect();
        (starts.iter().max().unwrap() - starts.iter().min().unwrap()) as f64 / SECOND as f64
    };

    story.next_caption(&["every request to the East", "30 ms away"]);
    assert_eq!(has_traffic(&story), [true, false]);
    story.next_caption(&["every 5 seconds", "2 failed checks"]);
    assert_eq!((has_traffic(&story), story.stats("users").errors), ([true, false], Some(1.0)));
    story.next_caption(&["About 10 seconds"]);
    assert_eq!(has_traffic(&story), [false, true]);
    story.next_caption(&["Every request still fails"]);
    assert_about(seconds_of(&story.run, |ending| ending == Ending::Timeout), 2.0 * 5.0);
    story.finish(&[r#""latency":"30ms""#]);
    assert_eq!((has_traffic(&story), totals(&story.run, "app-west").succeeded), ([false, true], 0));

    fix.next_caption(&["taken over", "has not switched"]);
    let is_primary = |run: &Experiment| {
        run.frame()
            .nodes
            .iter()
            .any(|node| node.name == "db.n2" && ["Leader", "Primary"].contains(&node.state.as_str()))
    };
    assert!(is_primary(&fix.run) && !is_primary(&story.run));
    assert_eq!(has_traffic(&fix), [true, false]);
    fix.next_caption(&["every request succeeds"]);
    assert_eq!((has_traffic(&fix), fix.stats("users").errors), ([false, true], Some(0.0)));
    fix.finish(&["about 12 seconds", "still violates the objectives"]);
    assert_about(seconds_of(&fix.run, Ending::is_failure), 12.0);
    assert_eq!(fix.objectives_held(), [false; 2]);
}

#[test]
fn retries_without_a_pause_dead_letter_healthy_jobs() {
    let [mut story, mut fix] = Playback::story_and_fix("job-pipeline");
    let mut without_outage = stories::story("job-pipeline");
    without_outage.faults.clear();
    let mut without_outage = stories::open(&without_outage);
    documents::advance(&mut without_outage, story.run.duration());
    assert_eq!(results::metric(&without_outage, "dead_letters") as u64, 3);
    // The time from the first attempt at the latest job that was tried 10 times to the end of the last one.
    let time_of_attempts = |playback: &Playback| {
        let run = run_of(&playback.run);
        let attempts = || run.ended_spans().filter(|span| span.action == Action::Consume);
        let last = attempts().find(|span| span.attempt == 9).expect("a tenth attempt");
        let first = attempts().find(|span| span.parent == last.parent && span.attempt == 0);
        last.end - first.expect("a first attempt").start
    };

    story.next_caption(&["20 files a second"]);
    assert_about(totals(&story.run, "jobs").succeeded as f64 / 3.0, 20.0);
    story.next_caption(&["One file", "10 attempts"]);
    assert_eq!((story.dead_letters("workers"), totals(&story.run, "converter").failed), (1, 10));
    story.next_caption(&["less than 100 ms"]);
    assert!(time_of_attempts(&story) < 100 * MILLISECOND);
    story.next_caption(&["51 jobs", "no error"]);
    assert_eq!((story.dead_letters("workers"), totals(&story.run, "users").failed), (51, 0));
    story.finish(&["52 jobs were dead-lettered, but only 3"]);
    assert_eq!((story.dead_letters("workers"), story.objectives_held()), (52, vec![true; 3]));

    fix.next_caption(&["About 50 jobs", "none has been"]);
    assert_about(f64::from(fix.stats("jobs").queued), 50.0);
    assert_eq!(fix.dead_letters("workers"), 0);
    fix.next_caption(&["about 3 seconds"]);
    assert!(fix.stats("jobs").queued > 20);
    fix.finish(&["Only the 3 corrupt files"]);
    assert_about(time_of_attempts(&fix) as f64, 3e9);
    assert_eq!((fix.dead_letters("workers"), fix.stats("jobs").queued), (3, 0));
}

#[test]
fn a_saga_resumes_once_the_session_of_its_crashed_consumer_has_timed_out() {
    let [mut story, mut fix] = Playback::story_and_fix("payment-saga");
    let problems =
        |playback: &Playback| [Finding::Unshipped, Finding::ChargedTwice].map(|it| playback.findings(it));

    story.next_caption(&["together"]);
    story.next_caption(&["declined 2 orders", "10 attempts"]);
    assert_eq!((story.dead_letters("saga"), totals(&story.run, "payments").undone), (2, 2));
    assert_eq!(totals(&story.run, "warehouse").failed, 20);
    story.next_caption(&["n1 has crashed", "2 customers"]);
    assert_eq!(story.stats("saga").nodes_up, 1);
    story.next_caption(&["2 of the 4 partitions", "The 2 paid orders", "over 30 seconds"]);
    assert_about(f64::from(story.stats("events").queued), 0.5 * 10.0 * 32.0);
    assert_eq!(problems(&story), [2, 0]);
    let overdue: Vec<(u32, Nanos)> = run_of(&story.run).findings(Finding::Unshipped).collect();
    story.next_caption(&["Both paid orders are settled"]);
    assert_eq!((problems(&story), story.stats("events").queued), ([0, 0], 0));
    story.finish(&["waited over 45 seconds"]);
    for (request, due) in overdue {
        let run = run_of(&story.run);
        let settled = run.ended_spans().find(|span| {
            run.request_number(span) == Some(request)
                && matches!(span.ending, Ending::Effect | Ending::Undone)
        });
        let waited = settled.expect("a shipment or a refund").end + 30 * SECOND - due;
        assert!((45 * SECOND..48 * SECOND).contains(&waited), "{waited}");
    }

    fix.next_caption(&["About 10 seconds", "worked off the backlog"]);
    assert_eq!(fix.stats("events").queued, 0);
    fix.finish(&["shipped or refunded in time"]);
    assert_eq!((problems(&fix), fix.objectives_held()), ([0, 0], vec![true; 2]));
    results::assert_no_broken_promise(&fix.run);
    assert!(!design_report(&fix.run).expect("a design").affected_requests.contains_key("paid_shipped"));
}
