//! Exact laws of latency, queueing and retries, and the published figures of a metastable failure.

use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_system_design::report::SegmentKind;
use netsplit_system_design::{Ending, SpanKind};
use netsplit_testkit::{documents, results};
use serde_json::{Value, json};

use crate::design::{design, index_of, run_of, totals};

/// A busy shop in which requests queue, time out and are retried.
fn shop() -> Value {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 200, "write_share": 0.3, "retries": 1}, "calls": "lb"},
        {"name": "lb", "system": "haproxy", "calls": "web"},
        {"name": "web", "system": "service", "params": {"workers": 5}, "steps": [
            {"do": "look_aside", "to": "cache", "when": "read"},
            {"do": "read", "to": "db", "when": "miss"},
            {"do": "call", "to": "pay", "when": "write", "timeout": "150ms", "retries": 2, "backoff": "20ms"},
            {"do": "publish", "to": "queue", "when": "write"},
        ]},
        {"name": "cache", "system": "cache", "params": {"capacity": 100}},
        {"name": "db", "system": "postgresql"},
        {"name": "pay", "system": "api", "params": {"workers": 12}},
        {"name": "queue", "system": "kafka"},
        {"name": "worker", "system": "service", "steps": [{"do": "consume", "to": "queue"}]},
    ]);
    design("10s", systems, json!([]))
}

#[test]
fn a_requests_latency_is_the_sum_of_its_trace() {
    let mut experiment = documents::open(&shop());
    experiment.record_calls();
    documents::advance(&mut experiment, 10 * SECOND);
    let run = run_of(&experiment);
    let kinds = [SegmentKind::Queued, SegmentKind::Served, SegmentKind::Waiting, SegmentKind::Backoff];
    let mut time_by_kind = [0; 4];
    let mut traced: Vec<Nanos> = Vec::new();
    for (request, _) in run.ended_requests() {
        let times = kinds.map(|kind| run.trace(request).expect("it has started").time_spent(kind));
        time_by_kind = std::array::from_fn(|kind| time_by_kind[kind] + times[kind]);
        traced.push(times.iter().sum());
    }
    // The client history measures the same requests without the ledger.
    let completed = results::completed(&experiment, 0..Nanos::MAX);
    let mut measured: Vec<Nanos> =
        completed.iter().map(|operation| operation.ended - operation.began).collect();
    traced.sort_unstable();
    measured.sort_unstable();
    assert!(traced.len() > 1500 && time_by_kind.iter().all(|time| *time > 0), "{time_by_kind:?}");
    assert_eq!(traced, measured);
}

#[test]
fn a_trace_attributes_every_nanosecond_to_its_cause() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 0.5}, "calls": "web"},
        {"name": "web", "system": "service", "params": {"work": "7ms"}, "steps": [
            {"do": "call", "to": "slow", "timeout": "30ms", "retries": 1, "backoff": "11ms", "on_failure": "continue"},
            {"do": "call", "to": "fast"},
        ]},
        {"name": "slow", "system": "api", "params": {"work": "50ms", "workers": 1}},
        {"name": "fast", "system": "api", "params": {"work": "3ms"}},
    ]);
    let experiment = documents::run(&design("20s", systems, json!([])));
    let trace = run_of(&experiment).trace(1).expect("there is a request");
    // The retry reaches the API 41 ms after the first attempt, which still has 9 ms to go.
    assert_eq!(trace.time_spent(SegmentKind::Queued), 9 * MILLISECOND);
    assert_eq!(trace.time_spent(SegmentKind::Served), (7 + 29 + 20 + 3) * MILLISECOND);
    assert_eq!(trace.time_spent(SegmentKind::Backoff), 11 * MILLISECOND);
    // Two round trips, and two requests whose answers came too late.
    assert_eq!(trace.time_spent(SegmentKind::Waiting), 6 * MILLISECOND);
}

#[test]
fn the_wait_in_an_overloaded_database_is_queued_time() {
    const QUERY_TIME: Nanos = 20 * MILLISECOND;
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 100}, "calls": "web"},
        {"name": "web", "system": "service", "params": {"workers": 500, "work": "1ms"},
         "steps": [{"do": "read", "to": "db", "timeout": "1s"}]},
        {"name": "db", "system": "mysql", "nodes": 1, "params": {"service": "20ms"}},
    ]);
    let experiment = documents::run(&design("4s", systems, json!([])));
    let (run, db) = (run_of(&experiment), index_of(&experiment, "db"));
    assert_eq!(run.stats(db).load, Some(1.0));
    // The longest wait of a request that succeeded, and of one that timed out.
    let mut longest_waits = [0; 2];
    for (request, span) in run.ended_requests() {
        let trace = run.trace(request).expect("it has started");
        let [queued, served, waiting] = [SegmentKind::Queued, SegmentKind::Served, SegmentKind::Waiting]
            .map(|kind| trace.time_spent(kind));
        assert_eq!(queued + served + waiting, span.end - span.start, "request {request}");
        let mut waits = trace.critical_path.iter().filter(|segment| segment.kind == SegmentKind::Queued);
        assert!(waits.all(|segment| segment.part == db), "request {request}");
        // Apart from the query, a request takes 1 ms of work and two round trips.
        assert!(served + waiting < QUERY_TIME + 6 * MILLISECOND, "request {request}: {served}, {waiting}");
        let longest = &mut longest_waits[usize::from(span.ending.is_failure())];
        *longest = queued.max(*longest);
    }
    assert!(longest_waits.iter().all(|wait| *wait > 900 * MILLISECOND), "{longest_waits:?}");
}

#[test]
fn littles_law_holds_for_each_part() {
    let mut experiment = documents::open(&shop());
    let parts = run_of(&experiment).design().parts.len();
    // The area under each part's number of requests, from its nodes' own counts after every event.
    let mut areas = vec![0; parts];
    let mut counts = vec![0; parts];
    let end = 3 * SECOND;
    while experiment.now() < end {
        let before = experiment.now();
        experiment.advance(end, 1);
        let run = run_of(&experiment);
        for part in 0..parts {
            areas[part] += counts[part] * (experiment.now() - before);
            let workers = run.workers(part);
            counts[part] = u64::from(workers.busy + workers.queued);
        }
    }
    let run = run_of(&experiment);
    for name in ["web", "cache", "pay", "worker"] {
        let part = index_of(&experiment, name);
        let open =
            run.open_spans().filter(|span| span.kind == SpanKind::Serve && usize::from(span.part) == part);
        let total_time =
            totals(&experiment, name).serve_time + open.map(|span| span.end - span.start).sum::<Nanos>();
        // L = λW, with both sides multiplied by the length of the run.
        assert!(total_time > 0, "{name}");
        assert_eq!(areas[part], total_time, "{name}");
    }
}

#[test]
fn littles_law_holds_for_the_calls_to_existing_systems() {
    let mut experiment = documents::open(&shop());
    const STEP: Nanos = 100_000;
    let parts = ["lb", "db", "queue"].map(|name| index_of(&experiment, name));
    let mut areas = [0; 3];
    for time in (1..=5 * SECOND / STEP).map(|step| step * STEP) {
        experiment.advance(time, u64::MAX);
        for (area, part) in areas.iter_mut().zip(parts) {
            let member = run_of(&experiment).member(part).expect("it is an existing system");
            *area += member.simulation().core().tally.open_count() * STEP;
        }
    }
    let run = run_of(&experiment);
    for (area, part) in areas.into_iter().zip(parts) {
        let open = run
            .open_spans()
            .filter(|span| span.kind == SpanKind::Attempt && usize::from(span.target) == part);
        let total_time =
            run.stats(part).totals.call_time + open.map(|span| span.end - span.start).sum::<Nanos>();
        // The system's own count of open operations is sampled, so this side is not exact.
        assert!((area as f64 / total_time as f64 - 1.0).abs() < 0.01, "part {part}: {area} and {total_time}");
    }
}

#[test]
fn three_layers_that_try_three_times_send_27_requests_to_a_dead_database() {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 2, "retries": 2, "timeout": "60s"}, "calls": "web"},
        {"name": "web", "system": "service", "steps": [{"do": "call", "to": "app", "retries": 2, "timeout": "10s"}]},
        {"name": "app", "system": "service", "steps": [{"do": "write", "to": "db", "retries": 2, "timeout": "50ms"}]},
        {"name": "db", "system": "postgresql"},
    ]);
    let experiment =
        documents::run(&design("10s", systems, json!([{"at": "0s", "kind": "crash", "node": "db"}])));
    let (run, db) = (run_of(&experiment), index_of(&experiment, "db"));
    assert!(run.ended_requests().count() > 10);
    for (request, span) in run.ended_requests() {
        let trace = run.trace(request).expect("it has started");
        let calls = trace
            .spans
            .iter()
            .filter(|(_, span)| span.kind == SpanKind::Attempt && usize::from(span.target) == db);
        assert_eq!((calls.count(), span.ending), (27, Ending::Error), "request {request}");
    }
}

/// Bronson et al., "Metastable Failures in Distributed Systems", HotOS 2021, section 2.1. Returns the calls to the
/// database and the successful requests per second, before the outage and long after it.
fn bronson(rate: u32, retries: u32) -> [(f64, f64); 2] {
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": rate}, "calls": "web"},
        {"name": "web", "system": "service", "params": {"workers": 1000, "work": "1ms"},
         "steps": [{"do": "call", "to": "db", "timeout": "1s", "retries": retries}]},
        {"name": "db", "system": "service", "nodes": 1, "params": {"workers": 3, "work": "10ms", "queue_limit": 0}},
    ]);
    let outage = json!([{"at": "40s", "for": "10s", "kind": "partition", "groups": [["db"]]}]);
    let mut experiment = documents::open(&design("240s", systems, outage));
    [(0, 40), (160, 240)].map(|(start, end)| {
        let [before, after] = [start, end].map(|seconds| {
            documents::advance(&mut experiment, seconds * SECOND);
            (totals(&experiment, "db").calls, totals(&experiment, "users").succeeded)
        });
        let per_second = |count: u64| count as f64 / (end - start) as f64;
        (per_second(after.0 - before.0), per_second(after.1 - before.1))
    })
}

#[test]
fn one_retry_turns_a_short_outage_into_a_permanent_one() {
    let [(calls_before, goodput_before), (calls, goodput)] = bronson(280, 1);
    // Three standard deviations of the Poisson arrivals are 8 a second before, and 11 a second after.
    assert!((calls_before - 280.0).abs() < 8.0 && (goodput_before - 280.0).abs() < 8.0, "{goodput_before}");
    assert!((calls - 560.0).abs() < 11.0, "{calls}");
    assert!(goodput < f64::EPSILON, "{goodput}");
}

#[test]
fn below_half_the_capacity_the_same_outage_passes() {
    let [_, (calls, goodput)] = bronson(130, 1);
    assert!((calls - 130.0).abs() < 4.0 && (goodput - 130.0).abs() < 4.0, "{calls}, {goodput}");
}
