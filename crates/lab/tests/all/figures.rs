//! Every figure equals what the client history gives, wherever it is shown. The expected values are computed here, from
//! the history alone.

use netsplit_checker::{Call, Cause, Event, Outcome};
use netsplit_lab::batch::compare::Pair;
use netsplit_lab::present::design::{design_report, part_stats};
use netsplit_lab::present::export::history::history_line;
use netsplit_lab::present::export::metrics::prometheus;
use netsplit_lab::present::monitoring;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::run::experiment::statistics::{OperationCounts, latency_by_outcome};
use netsplit_lab::run::recording::{Latency, WriteOutage};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::{Experiment, Options, gallery, workbench_scenario};
use netsplit_protocols::registry;
use netsplit_sim::scene::{Board, Chip, Scene, count, duration};
use netsplit_sim::text;
use netsplit_testkit::stories::{open, seek_to, seek_to_end, story};
use netsplit_testkit::{documents, for_each_in_parallel, quick_or_soak, sample};
use serde_json::{Value, json};

const SECOND: u64 = 1_000_000_000;

/// A request of the workload, as of the cursor.
struct Request {
    call: Call,
    client: String,
    start: u64,
    end: Option<(u64, Outcome)>,
}

impl Request {
    fn succeeded(&self) -> Option<bool> {
        self.end.map(|(_, outcome)| matches!(outcome, Outcome::Ok(_)))
    }

    /// Its duration or its age (ms).
    fn millis(&self, now: u64) -> f64 {
        (self.end.map_or(now, |(end, _)| end) - self.start) as f64 / 1e6
    }
}

fn requests(experiment: &Experiment) -> Vec<Request> {
    let history = experiment.instance().history();
    let mut requests: Vec<Option<Request>> = Vec::new();
    for record in history.prefix(experiment.events()) {
        let mut request = None;
        match &record.entry {
            Event::Invoke(call) if history.is_workload(record) => {
                let client = experiment.process_name(record.process);
                request = Some(Request { call: call.clone(), client, start: record.time, end: None });
            }
            Event::Invoke(_) => {}
            Event::Complete { invoke, outcome } => {
                requests[*invoke].iter_mut().for_each(|request| request.end = Some((record.time, *outcome)));
            }
        }
        requests.push(request);
    }
    requests.into_iter().flatten().collect()
}

fn scene(experiment: &Experiment) -> Scene {
    stage_snapshot(experiment, &experiment.frame(), None, &[]).scene
}

/// The value at a quantile, by nearest rank.
fn quantile(mut values: Vec<f64>, quantile: f64) -> Option<f64> {
    values.sort_by(f64::total_cmp);
    values.get(((values.len() as f64 * quantile).ceil() as usize).max(1) - 1).copied()
}

/// Whether two latencies (ms) are equal within a histogram's precision.
fn is_close(shown: f64, expected: f64) -> bool {
    (shown - expected).abs() <= 0.01 * expected + 0.002
}

fn agrees(shown: Option<f64>, expected: Option<f64>) -> bool {
    shown.zip(expected).map_or(shown.is_some() == expected.is_some(), |(a, b)| is_close(a, b))
}

fn assert_latency(shown: Option<Latency>, durations: &[f64], at: &str) {
    assert_eq!(shown.map_or(0, |shown| shown.count), durations.len() as u64, "{at}");
    let Some(shown) = shown else { return };
    assert!(is_close(shown.mean, durations.iter().sum::<f64>() / durations.len() as f64), "{at}: {shown:?}");
    for (value, rank) in [(shown.p50, 0.5), (shown.p99, 0.99), (shown.max, 1.0)] {
        let expected = quantile(durations.to_vec(), rank).expect("not empty");
        assert!(is_close(value, expected), "{at}: {value} instead of {expected} at {rank}");
    }
}

/// Compares the report, the status line's counts and the stage's counters with the history.
fn check_moment(experiment: &Experiment, at: &str) {
    let (now, warm_up) = (experiment.now(), experiment.document().workload.warm_up.0);
    let all = requests(experiment);
    let durations = |succeeded: Option<bool>| -> Vec<f64> {
        let matching =
            all.iter().filter(|request| request.start >= warm_up && request.succeeded() == succeeded);
        matching.map(|request| request.millis(now)).collect()
    };
    let [ok, failed, mut ages] = [Some(true), Some(false), None].map(durations);
    let (ok_count, failed_count) = (ok.len() as u64, failed.len() as u64);

    let report = experiment.report();
    let (metrics, counts) = (&report.metrics, &report.metrics.operations);
    let OperationCounts { ok: shown_ok, failed: shown_failed, overdue } = experiment.operation_counts();
    assert_eq!((shown_ok, shown_failed), (ok_count, failed_count), "{at}");
    assert_eq!((counts.ok, counts.failed + counts.timed_out), (ok_count, failed_count), "{at}");
    assert_eq!(counts.open, ages.len() as u64, "{at}");
    assert_eq!(metrics.latency_ms.map_or(0, |latency| latency.unanswered), failed_count + overdue, "{at}");

    check_status_line(experiment, &all, at);

    assert_latency(latency_by_outcome(experiment).ok, &ok, at);
    assert_latency(latency_by_outcome(experiment).failed, &failed, at);
    // The oldest waiting requests count, and none is left out that has outlasted all finished ones.
    let mut counted = [ok, failed].concat();
    let longest_finished = quantile(counted.clone(), 1.0).unwrap_or(1000.0);
    ages.sort_by(|a, b| b.total_cmp(a));
    let (waiting, young) =
        ages.split_at(metrics.latency_ms.map_or(0, |latency| latency.count as usize) - counted.len());
    assert!(waiting.len() as u64 >= overdue && young.iter().all(|age| *age <= longest_finished), "{at}");
    counted.extend(waiting);
    assert_latency(metrics.latency_ms, &counted, at);

    if let Some(outage) = metrics.longest_write_outage.filter(|outage| outage.ms > 0.0) {
        check_outage(&all, outage, now, at);
    }
    let durable =
        report.verdicts.iter().find(|verdict| verdict.promise == "durable").map(|verdict| verdict.number);
    let charted = metrics.system_series.get("lost_writes").map(|lost| *lost as u64);
    if let Some((charted, durable)) = charted.zip(durable) {
        assert_eq!(charted, durable, "{at}");
    }
    // If writes can conflict, the counter shows those that the conflicts have overwritten.
    let has_conflicts = report.verdicts.iter().any(|verdict| verdict.promise == "no_write_dropped");
    let lost = if has_conflicts {
        metrics.system_series.get("dropped").map(|dropped| *dropped as u64)
    } else {
        charted.or(durable)
    };
    let second = experiment.last_second();
    let expected = [
        (text!("scene-requests-answered"), Some(ok_count)),
        (text!("scene-answered-per-second"), Some(second.rate(second.ok).round() as u64)),
        (text!("scene-requests-failed"), Some(failed_count)),
        (text!("scene-writes-lost"), lost),
        (text!("scene-writes-being-lost"), lost),
        (text!("scene-rabbitmq-lost-total"), durable),
    ];
    for counter in scene(experiment).counters {
        if let Some((_, Some(value))) = expected.iter().find(|(label, _)| *label == counter.label) {
            assert_eq!(counter.value, count(*value), "{at}: {}", counter.label);
        }
    }
}

/// Compares the status line's waiting and overdue requests, and its last second, with the history.
fn check_status_line(experiment: &Experiment, requests: &[Request], at: &str) {
    let (now, tally) = (experiment.now(), experiment.tally());
    let with =
        |succeeded: Option<bool>| requests.iter().filter(move |request| request.succeeded() == succeeded);
    assert_eq!(tally.open_count(), with(None).count() as u64, "{at}");
    let is_recent = |request: &&Request| request.end.is_some_and(|(end, _)| end + SECOND > now);
    let [ok, failed]: [Vec<f64>; 2] = [true, false].map(|succeeded| {
        with(Some(succeeded)).filter(is_recent).map(|request| request.millis(now)).collect()
    });
    let second = experiment.last_second();
    assert_eq!((second.ok, second.unsuccessful()), (ok.len() as u64, failed.len() as u64), "{at}");
    assert!(agrees(second.p50, quantile([&ok[..], &failed].concat(), 0.5)), "{at}");
    assert!(
        agrees(second.p99_ok, quantile(ok, 0.99)) && agrees(second.p99_failed, quantile(failed, 0.99)),
        "{at}"
    );
    let total: u64 = with(Some(true)).filter_map(|request| Some(request.end?.0 - request.start)).sum();
    let limit =
        total.checked_div(with(Some(true)).count() as u64).map_or(SECOND, |mean| SECOND.min(8 * mean));
    let overdue_with_warm_up = with(None).filter(|request| now - request.start > limit).count();
    assert_eq!(tally.overdue_count(now), overdue_with_warm_up as u64, "{at}");
    let warm_up = experiment.document().workload.warm_up.0;
    let overdue =
        with(None).filter(|request| request.start >= warm_up && now - request.start > limit).count();
    assert_eq!(experiment.operation_counts().overdue, overdue as u64, "{at}");
}

/// The durations (ms) of the requests that ended in `from < end <= to`, as `[successes, failures]`.
fn ended_between(requests: &[Request], from: u64, to: u64) -> [Vec<f64>; 2] {
    let is_inside =
        |request: &&Request| request.end.is_some_and(|(end, _)| (from + 1..=to).contains(&end.max(1)));
    [true, false].map(|succeeded| {
        let matching =
            requests.iter().filter(is_inside).filter(|request| request.succeeded() == Some(succeeded));
        matching.map(|request| request.millis(to)).collect()
    })
}

/// Compares the dashboard's true series with the history.
fn check_dashboard(experiment: &Experiment, id: &str) {
    let Some(dashboard) = monitoring::dashboard(experiment) else { return };
    let (all, step) = (requests(experiment), dashboard.truth_step());
    let ids = ["request_rate", "error_rate", "error_ratio", "latency_p50", "latency_mean", "latency_p99"];
    let series = ids.map(|id| dashboard.truth(id, 0));
    // A board ends a step only at the first event after it, and never combines steps.
    let is_from_board = dashboard.board_truth_step().is_some();
    assert!(experiment.now() / step - series[0].len() as u64 <= u64::from(is_from_board), "{id}");
    for (time, _) in series[0].clone() {
        // A point covers the fewest steps that have enough requests, within 5 steps and 6 seconds.
        let window = |needed: usize| {
            let max_steps = if is_from_board { 1 } else { (6 * SECOND / step).clamp(1, 5).min(time / step) };
            let ended = |steps: u64| ended_between(&all, time - steps * step, time);
            let steps =
                (1..max_steps).find(|steps| ended(*steps).concat().len() >= needed).unwrap_or(max_steps);
            (ended(steps), (steps * step) as f64 / 1e9)
        };
        let shown = |index: usize| series[index].iter().find(|(at, _)| *at == time).map(|(_, value)| *value);
        let (ended, seconds) = window(150);
        let (durations, failed) = (ended.concat(), ended[1].len() as f64);
        let total = durations.len() as f64;
        let ratio = |part: f64| (total > 0.0).then(|| part / total);
        assert_eq!(
            [0, 1, 2].map(shown),
            [Some(total / seconds), Some(failed / seconds), ratio(failed)],
            "{id} at {time}"
        );
        let millis = |index| shown(index).map(|seconds| seconds * 1e3);
        assert!(agrees(millis(4), ratio(durations.iter().sum())), "{id} at {time}");
        assert!(agrees(millis(3), quantile(durations, 0.5)), "{id} at {time}");
        // The p99 also includes the oldest of the requests that are waiting at that time.
        let mut counted = window(500).0.concat();
        let mut waiting = all
            .iter()
            .filter(|request| request.start <= time && request.end.is_none_or(|(end, _)| end > time));
        while !agrees(millis(5), quantile(counted.clone(), 0.99)) {
            let oldest = waiting.next().unwrap_or_else(|| panic!("{id} at {time}: p99 is {:?}", millis(5)));
            counted.push((time - oldest.start) as f64 / 1e6);
        }
    }
}

/// No write succeeds during an outage, and a request is in progress at both of its ends.
fn check_outage(requests: &[Request], outage: WriteOutage, now: u64, at: &str) {
    let (from, to) = (outage.from_ns, outage.from_ns + (outage.ms * 1e6).round() as u64);
    let end = |request: &Request| request.end.map_or(now, |(end, _)| end);
    let mut writes = requests.iter().filter(|request| matches!(request.call, Call::Write { .. }));
    assert!(
        !writes.any(|write| write.succeeded() == Some(true) && (from + 1..to).contains(&end(write))),
        "{at}"
    );
    for time in [from, to] {
        let mut changes = requests.iter().filter(|request| !matches!(request.call, Call::Read { .. }));
        assert!(changes.any(|request| (request.start..=end(request)).contains(&time)), "{at}: {outage:?}");
    }
}

/// Compares each complete bucket of the charts and of the timeline's lane of failures with the history.
fn check_charts(experiment: &Experiment, id: &str) {
    let charts = experiment.time_series().charts();
    let line = |chart: &str, line: usize| {
        Some(&charts.iter().find(|candidate| candidate.id == chart)?.lines[line].values)
    };
    let lane = experiment.time_series().amounts().pop().expect("the lane of failures");
    let width = lane.bucket;
    let mut buckets = vec![[Vec::new(), Vec::new()]; (experiment.now() / width) as usize];
    for request in requests(experiment) {
        let Some((end, _)) = request.end else { continue };
        if let Some(bucket) = buckets.get_mut((end.saturating_sub(1) / width) as usize) {
            bucket[usize::from(request.succeeded() == Some(false))].push(request.millis(end));
        }
    }
    for (index, [ok, failed]) in buckets.into_iter().enumerate() {
        let point = |chart, number| line(chart, number).and_then(|line| line[index]);
        let counted =
            |number| (point("throughput", number).expect("a rate") * width as f64 / 1e9).round() as usize;
        assert_eq!((counted(0), counted(1) + counted(2)), (ok.len(), failed.len()), "{id}, bucket {index}");
        assert_eq!(lane.values.get(index).map_or(0, |value| *value as usize), failed.len(), "{id}");
        let median = quantile([&ok[..], &failed].concat(), 0.5);
        for (shown, expected) in
            [(point("latency", 0), median), (point("latency_by_outcome", 1), quantile(failed, 0.99))]
        {
            assert!(agrees(shown, expected), "{id}, bucket {index}: {shown:?} instead of {expected:?}");
        }
    }
}

fn check_run(id: &str, scenario: &Scenario, max_events: u64) {
    let mut experiment = open(scenario);
    if !experiment.instance().has_clients() {
        return;
    }
    experiment.record_calls();
    experiment.advance(scenario.duration.0, max_events);
    check_charts(&experiment, id);
    check_dashboard(&experiment, id);
    // The earlier moments lie behind the frontier, where the figures are counted again.
    let end = experiment.now();
    for time in [end, end / 3 * 2, end / 3] {
        experiment.seek(time);
        check_moment(&experiment, &format!("{id} at {time} ns"));
    }
}

#[test]
fn the_figures_of_every_story_equal_its_history() {
    // The default check covers the first events of every sixteenth story.
    let ids: Vec<&str> = sample(sample(gallery().iter().map(|entry| entry.id))).collect();
    let max_events = if ids.len() == gallery().len() { quick_or_soak(200_000, u64::MAX) } else { 12_000 };
    for_each_in_parallel(ids, |id| check_run(id, &story(id), max_events));
}

/// The old leader acknowledges writes of c1 and c2 during the partition, and discards them afterward.
fn partitioned_leader() -> Scenario {
    documents::validate(&json!({
        "duration": "9s",
        "system": {"algorithm": "single_leader", "nodes": 3},
        "workload": {"clients": 3, "think": "60ms", "read_share": 0},
        "faults": [{"at": "1s", "for": "5s", "kind": "partition", "groups": [["n1", "c1", "c2"], ["n2", "n3", "c3"]]}],
    }))
}

#[test]
fn lost_writes_are_one_number_and_mark_their_clients() {
    let scenario = partitioned_leader();
    check_run("a partitioned leader", &scenario, u64::MAX);
    let experiment = seek_to_end(&scenario);
    let lost = experiment.report().metrics.system_series["lost_writes"] as u64;
    let violations = experiment.checks().invariant_violations();
    let latest = violations.iter().rfind(|violation| violation.is_lost_write()).expect("a violation");
    // The old leader acknowledges these writes until it hears of the new one. A few requests straddle either end.
    let is_doomed = |request: &&Request| {
        request.client != "c3"
            && (SECOND..latest.time).contains(&request.start)
            && request.succeeded() == Some(true)
    };
    let doomed = requests(&experiment).iter().filter(is_doomed).count() as u64;
    assert!(lost > 50 && lost.abs_diff(doomed) <= 4, "{lost} and {doomed}");
    assert!(latest.sentence.starts_with(&format!("{lost} acknowledged writes")), "{}", latest.sentence);
    let charts = experiment.time_series().charts();
    let chart = charts.iter().find(|chart| chart.id == "lost_writes").expect("a chart");
    assert_eq!(chart.lines[0].values.last(), Some(&Some(lost as f64)));
    assert!(prometheus(&experiment).contains(&format!("netsplit_lost_writes {lost}\n")));
    let labels = scene(&experiment).labels;
    let marked = labels.iter().filter(|label| label.state.text == text!("scene-client-lost-writes"));
    let mut marked: Vec<String> = marked.map(|label| experiment.node_name(label.node)).collect();
    marked.sort();
    assert_eq!(marked, ["c1", "c2"]);

    let pair = Pair::new(experiment, seek_to(&scenario, 0));
    let rows = pair.comparison().rows();
    assert_eq!(rows.iter().find(|row| row.id == "lost_writes").and_then(|row| row.a), Some(lost as f64));
}

#[test]
fn the_counters_of_queues_and_shards_count_the_lost_writes_in_the_history() {
    // A shard's primary acknowledges writes on its own, while it is cut off from its secondaries.
    let cut = |link: &str| json!({"at": "3s", "for": "3s", "kind": "cut", "link": link});
    let sharded = documents::validate(&json!({
        "duration": "9s",
        "system": {"algorithm": "mongodb_sharded", "nodes": 3, "params": {
            "configs": 1, "routers": 1, "write_concern": "1", "election": "1s", "heartbeat": "200ms", "silence": "1s",
        }},
        "workload": {"clients": 2, "keys": 40, "think": "50ms", "read_share": 0},
        "faults": [cut("n1<>n2"), cut("n1<>n3")],
    }));
    let deposed = seek_to(&sharded, 5_900_000_000);
    check_moment(&deposed, "before the rollback");
    assert_eq!(scene(&deposed).counters[2].label, text!("scene-writes-being-lost"));
    for (scenario, label) in [
        (story("rabbitmq-transient"), text!("scene-rabbitmq-lost-total")),
        (story("broken-rabbitmq-early-confirm"), text!("scene-rabbitmq-lost-total")),
        (story("redis-isolated-master"), text!("scene-writes-lost")),
        (sharded, text!("scene-writes-lost")),
    ] {
        let experiment = seek_to_end(&scenario);
        check_moment(&experiment, &scenario.title);
        let counters = scene(&experiment).counters;
        assert!(
            counters.iter().any(|counter| counter.label == label && counter.value != count(0)),
            "{}: {counters:?}",
            scenario.title
        );
    }
}

#[test]
fn a_write_is_not_at_risk_once_a_follower_has_it() {
    let at_risk = |link: &str| {
        let experiment = documents::run(&json!({
            "duration": "2s", "system": {"algorithm": "single_leader", "nodes": 2}, "workload": {"start": "2s"},
            "operations": [{"at": "1100ms", "client": "c1", "f": "write", "key": "x", "value": 1}],
            "faults": [{"at": "1s", "kind": "latency", "link": link, "add": "2s"}],
        }));
        scene(&experiment).counters.swap_remove(1).value
    };
    assert_eq!([at_risk("n1>n2"), at_risk("n2>n1")], [count(1), count(0)]);
}

/// A service that crashes during the warm-up, pauses, and crashes again. The charts' buckets are one second wide.
fn stalling_design(pause: &str, seconds: u64) -> Experiment {
    let mut experiment = open(&documents::validate(&json!({
        "duration": "200s",
        "workload": {"warm_up": "1s"},
        "systems": [
            {"name": "users", "system": "users", "params": {"rate": 120, "timeout": "2s"}, "calls": "app"},
            {"name": "app", "system": "service", "nodes": 1, "params": {"work": "20ms"}},
        ],
        "monitoring": {"scrape_interval": "1s"},
        "faults": [
            {"at": "300ms", "for": "100ms", "kind": "crash", "node": "app.n1"},
            {"at": "2700ms", "for": pause, "kind": "pause", "node": "app.n1"},
            {"at": "8s", "for": "1s", "kind": "crash", "node": "app.n1"},
        ],
    })));
    experiment.record_calls();
    experiment.seek(seconds * SECOND);
    experiment
}

#[test]
fn the_last_second_is_counted_again_far_behind_the_frontier() {
    let mut experiment = open(&documents::validate(&json!({
        "duration": "8s",
        "system": {"algorithm": "round_robin", "params": {"service": "10us"}},
        "workload": {"mode": "open", "rate": 9000},
    })));
    experiment.seek(SECOND + SECOND / 3);
    let at_frontier = experiment.last_second();
    experiment.seek(8 * SECOND);
    experiment.seek(SECOND + SECOND / 3);
    assert!(at_frontier.ok > 8000);
    assert_eq!(experiment.last_second(), at_frontier);
}

#[test]
fn the_users_card_and_the_current_truth_cover_the_last_second() {
    let mut experiment = open(&documents::validate(&json!({
        "duration": "10m", "system": {"algorithm": "kubernetes", "params": {"etcd_members": 1, "request_time": "300ms"}},
        "workload": {"clients": 1, "mode": "open", "rate": 30, "timeout": "1s", "retries": 0},
        "monitoring": {"scrape_interval": "15s"},
    })));
    experiment.record_calls();
    experiment.seek(4 * SECOND);
    let [ok, failed] = ended_between(&requests(&experiment), 3 * SECOND, 4 * SECOND);
    let (total, ratio) = (ok.len() + failed.len(), failed.len() as f64 / (ok.len() + failed.len()) as f64);
    assert!(ratio > 0.0, "the pods are overloaded, although none is dead");
    let card = text!("scene-client-errors", percent = (100.0 * ratio).round() as u64);
    assert!(scene(&experiment).labels.iter().any(|label| label.state.text == card));
    let dashboard = monitoring::dashboard(&experiment).expect("monitored");
    assert_eq!(dashboard.current_truth("error_ratio"), Some(ratio));
    assert_eq!(dashboard.current_truth("request_rate"), Some(total as f64));
    let mean = ok.iter().chain(&failed).sum::<f64>() / total as f64;
    assert!(agrees(dashboard.current_truth("latency_mean").map(|seconds| seconds * 1e3), Some(mean)));
}

#[test]
fn the_board_of_prometheus_and_the_dashboard_show_one_true_p99() {
    let mut experiment = open(&documents::validate(&json!({
        "duration": "9s", "system": "prometheus", "workload": {"timeout": "5s"},
        "monitoring": {"scrape_interval": "15s", "panel": {"query": "up", "truth": "latency_p99"}},
        "faults": [{"at": "3500ms", "for": "3s", "kind": "pause", "node": "app1"}],
    })));
    experiment.record_calls();
    for (time, is_slow) in [(3 * SECOND + SECOND / 4, false), (6 * SECOND + SECOND / 4, true)] {
        experiment.seek(time);
        let (_, truth) = monitoring::dashboard(&experiment)
            .expect("monitored")
            .truth("latency_p99", 0)
            .pop()
            .expect("a point");
        let counter = &scene(&experiment).counters[1];
        // A scene has a placeholder for the decimal separator.
        let value = counter.value.replace('\u{fdd2}', ".");
        let millis: f64 =
            value.replace(|c: char| !c.is_ascii_digit() && c != '.', "").parse().expect("a number");
        assert!((millis - truth * 1e3).abs() < 0.1 && (truth > 2.0) == is_slow, "{counter:?} and {truth}");
    }
    check_dashboard(&experiment, "a paused instance");
}

#[test]
fn a_design_has_one_p99_on_its_card_report_picture_and_chart() {
    let mut experiment = stalling_design("3s", 11);
    assert!(monitoring::dashboard(&experiment).is_some());
    check_dashboard(&experiment, "a stalling design");
    let chart =
        experiment.time_series().charts().into_iter().find(|chart| chart.id == "latency").expect("a chart");
    assert_eq!(chart.bucket, SECOND);
    // At 3 s, the only slow requests are those that are still waiting.
    assert!(chart.lines[1].values[2] > Some(250.0), "{chart:?}");
    for (second, charted) in (1..).zip(&chart.lines[1].values) {
        experiment.seek(second * SECOND);
        check_moment(&experiment, &format!("a stalling design at {second} s"));
        let card = part_stats(&experiment)[0].p99.expect("requests");
        assert_eq!(Some(card), charted.map(|millis| (millis * 1e6).round() as u64), "at {second} s");
        assert_eq!(design_report(&experiment).expect("a design").parts[0].p99_ms, Some(card as f64 / 1e6));
        let picture = scene(&experiment);
        assert_eq!(picture.counters[1].label, text!("scene-requests-failed"));
        let Some(Board::Views(table)) = picture.board else { panic!("no table") };
        let chip = &table.rows[0].cells[2][0];
        assert_eq!(*chip, Chip::new(duration(card)).fill(chip.fill));
    }
}

#[test]
fn the_rows_of_a_comparison_equal_each_history() {
    let [a, b] = ["3s", "500ms"].map(|pause| stalling_design(pause, 10));
    let pair = Pair::new(a, b);
    let rows = pair.comparison().rows();
    for (side, experiment) in [&pair.a, &pair.b].into_iter().enumerate() {
        let shown = |id: &str| rows.iter().find(|row| row.id == id).and_then(|row| [row.a, row.b][side]);
        let mut all = requests(experiment);
        all.retain(|request| request.start >= SECOND);
        let [ok, failed] = ended_between(&all, 0, 10 * SECOND);
        let is_timeout = |request: &&Request| {
            matches!(request.end, Some((_, Outcome::Fail(Cause::Timeout) | Outcome::Unknown(Cause::Timeout))))
        };
        let timed_out = all.iter().filter(is_timeout).count();
        assert_eq!((timed_out > 0, failed.len() > timed_out), (side == 0, true));
        for (id, expected) in [
            ("operations.ok", ok.len() as f64),
            ("operations.failed", (failed.len() - timed_out) as f64),
            ("operations.timed_out", timed_out as f64),
            ("operations.unanswered", failed.len() as f64),
            ("goodput_per_s", ok.len() as f64 / 9.0),
        ] {
            assert_eq!(shown(id), Some(expected), "{id}");
        }
        let finished = [&ok[..], &failed].concat();
        assert!(agrees(shown("latency_ms.mean"), Some(finished.iter().sum::<f64>() / finished.len() as f64)));
        assert!(agrees(shown("latency_ms.max"), quantile(finished.clone(), 1.0)));
        for (name, durations) in [
            ("latency_ms", finished),
            ("latency_by_outcome_ms.ok", ok),
            ("latency_by_outcome_ms.failed", failed),
        ] {
            for (percentile, rank) in [("p50", 0.5), ("p99", 0.99)] {
                let id = format!("{name}.{percentile}");
                assert!(agrees(shown(&id), quantile(durations.clone(), rank)), "{id}: {:?}", shown(&id));
            }
        }
    }
}

#[test]
fn running_to_an_event_stops_there_after_a_fault_on_many_nodes() {
    let scenario = |crash_at: &str| {
        documents::validate(&json!({
            "duration": "2s", "system": {"algorithm": "raft", "nodes": 5},
            "faults": [
                {"at": "1s", "for": "1ms", "kind": "pause", "nodes": ["n1", "n2", "n3", "n4", "n5"]},
                {"at": crash_at, "kind": "crash", "node": "n1"},
            ],
        }))
    };
    let (early, late) = (scenario("1100ms"), scenario("1900ms"));
    let crash_event = seek_to(&early, 1_100_000_000 - 1).events() + 1;
    let mut experiment = open(&early);
    experiment.run_to_event(crash_event - 1);
    assert_eq!(experiment.events(), crash_event - 1);
    // The search for the first difference replays both runs to many events.
    let pair = Pair::new(seek_to_end(&early), seek_to_end(&late));
    assert_eq!(pair.comparison().divergence().map(|divergence| divergence.event), Some(crash_event));
}

#[test]
fn a_crash_does_not_reset_the_count_of_writes_lost_to_conflicts() {
    let experiment = seek_to_end(&story("ring-of-sites"));
    let report = experiment.report();
    let dropped =
        report.verdicts.iter().find(|verdict| verdict.promise == "no_write_dropped").expect("conflicts");
    let counter = scene(&experiment).counters.pop().expect("a counter");
    assert_eq!(
        (counter.value, report.metrics.system_series["dropped"] as u64),
        (count(dropped.number), dropped.number)
    );
}

#[test]
fn a_run_in_the_workbench_starts_healthy() {
    let algorithms = registry::PATTERNS.iter().flat_map(registry::algorithms_of);
    let mut scenarios: Vec<Scenario> =
        algorithms.map(|algorithm| workbench_scenario(algorithm.pattern.id, algorithm.id)).collect();
    let home_stories =
        include_str!("../../../../web/starts.txt").lines().filter_map(|line| line.split(' ').nth(1));
    scenarios.extend(home_stories.map(story));
    for_each_in_parallel(scenarios, |scenario| {
        let mut experiment = Experiment::open_with(&scenario, Options::LIGHTWEIGHT).expect("valid");
        experiment.seek(quick_or_soak(6 * SECOND, scenario.duration.0));
        let OperationCounts { ok, failed, .. } = experiment.operation_counts();
        let has_answers = ok > 0 || !experiment.instance().has_clients();
        assert!(has_answers && failed == 0, "{}: {ok} answered, {failed} failed", scenario.system.algorithm);
    });
}

/// A Raft cluster whose only requests are `operations`.
fn scripted(operations: &[Value], faults: &Value) -> Experiment {
    seek_to_end(&documents::validate(&json!({
        "duration": "30s", "system": {"algorithm": "raft", "nodes": 1}, "operations": operations, "faults": faults,
        "workload": {"clients": 1, "start": "30s", "think": "1h"},
    })))
}

#[test]
fn a_write_outage_needs_a_failed_or_waiting_write() {
    let outage = |seconds: &[u64], faults: Value| {
        let write =
            |at: &u64| json!({"at": format!("{at}s"), "client": "c1", "f": "write", "key": "x", "value": at});
        let writes: Vec<Value> = seconds.iter().map(write).collect();
        let outage = scripted(&writes, &faults).report().metrics.longest_write_outage.expect("writes");
        (outage.ms.round() as u64 / 100, outage.from_ns / SECOND, outage.ongoing)
    };
    let fault = |kind: &str, lasts: &str| json!([{"at": "3s", "for": lasts, "kind": kind, "node": "n1"}]);
    // Idle time is no outage, even while the server is down.
    assert_eq!(outage(&[1, 2], json!([])), (0, 0, false));
    assert_eq!(outage(&[1, 20], fault("crash", "10s")), (0, 0, false));
    // A write that times out is an outage of one second, however late the next write is.
    assert_eq!(outage(&[1, 4, 20], fault("pause", "5s")), (10, 4, false));
    assert_eq!(outage(&[1, 4], fault("pause", "5s")), (10, 4, true));
    // Occasional writes that all fail are one outage.
    assert_eq!(outage(&[1, 4, 8, 12, 25], fault("pause", "15s")), (90, 4, false));
}

#[test]
fn an_exported_history_keeps_the_names_of_keys_and_values() {
    let operations = [
        json!({"at": "1s", "client": "c1", "f": "write", "key": "x", "value": "A"}),
        json!({"at": "2s", "client": "c1", "f": "write", "key": "shopping-cart", "value": "two apples"}),
        json!({"at": "3s", "client": "c1", "f": "read", "key": "shopping-cart"}),
        json!({"at": "4s", "client": "c1", "f": "write", "key": "k5", "value": 7}),
    ];
    let experiment = scripted(&operations, &json!([]));
    let lines =
        experiment.instance().history().records().iter().map(|record| history_line(&experiment, record));
    let lines = lines.map(|line| serde_json::from_str::<Value>(&line).expect("JSON"));
    let results: Value =
        lines.filter(|line| line["type"] == "ok").map(|line| json!([line["key"], line["value"]])).collect();
    let cart = json!(["shopping-cart", "two apples"]);
    assert_eq!(results, json!([["x", "A"], cart, cart, [5, 7]]));
}
