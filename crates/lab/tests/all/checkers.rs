//! Runs the checkers on scenarios that are known to keep or to violate their guarantees.

use netsplit_lab::check::promises;
use netsplit_lab::check::promises::{CheckResult, DEFAULT_STEP_BUDGET};
use netsplit_lab::i18n::text;
use netsplit_lab::run::checker::needs_object_checkers;
use netsplit_lab::run::marks::EventMark;
use netsplit_lab::scenario::{self, Duration, Fault, LinkName, Operation, Scenario, Target};
use netsplit_lab::{Experiment, Grade, gallery};
use netsplit_sim::declare::Aspect;
use netsplit_testkit::sample;
use netsplit_testkit::stories::{seek_to, seek_to_end, story};

fn seconds(seconds: f64) -> Duration {
    Duration((seconds * 1e9) as u64)
}

fn result(results: &[CheckResult], id: &str) -> CheckResult {
    results.iter().find(|result| result.id == id).unwrap_or_else(|| panic!("no row {id}")).clone()
}

fn partition(from: f64, lasts: f64, one: &[&str], other: &[&str]) -> Fault {
    let mut fault = Fault::new(seconds(from), "partition");
    fault.lasts = Some(seconds(lasts));
    let group = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
    fault.target = Target::Groups(vec![group(one), group(other)]);
    fault
}

#[test]
fn raft_keeps_every_promise_during_a_partition() {
    let mut scenario = Scenario::new("leader_election", "raft");
    scenario.duration = Duration::from_secs(10);
    scenario.faults.push(partition(3.0, 3.0, &["n1", "n2"], &["n3", "n4", "n5"]));
    let experiment = seek_to_end(&scenario);
    let results = promises::check_all(&experiment, DEFAULT_STEP_BUDGET);
    for result in results.iter().filter(|result| result.aspect() != Some(Aspect::Liveness)) {
        assert_eq!((result.grade, result.number), (Grade::Kept, 0), "{result:?}");
        assert!(result.promised, "linearizable reads imply it: {result:?}");
    }
    assert_eq!(results.iter().filter(|result| result.aspect() == Some(Aspect::Consistency)).count(), 8);
    let live = result(&results, "live");
    assert_eq!((live.grade, live.number), (Grade::Kept, 0), "{live:?}");
    assert_eq!(result(&results, "linearizable").assuming, ["no disk is lost"]);
    // Checking is deterministic, even with a tiny budget. A linearizable history is sequential without a
    // search.
    assert_eq!(promises::check_all(&experiment, DEFAULT_STEP_BUDGET), results);
    let tiny_budget = promises::check_all(&experiment, 1);
    assert_eq!(result(&tiny_budget, "sequential").grade, Grade::Kept);
    assert_eq!(tiny_budget, promises::check_all(&experiment, 1));
}

#[test]
fn partitioned_replicas_serve_stale_reads_and_converge() {
    let mut scenario = Scenario::new("eventual_consistency", "anti_entropy_lww");
    scenario.duration = Duration::from_secs(12);
    scenario.system.nodes = Some(3);
    (scenario.workload.clients, scenario.workload.read_share) = (2, 1.0);
    scenario.workload.keys = 4;
    scenario.faults.push(partition(5.0, 4.0, &["n1", "n2", "c1"], &["n3", "c2"]));
    let operation = |at: f64, client: &str, f: &str, value: Option<u64>, node: &str| Operation {
        at: seconds(at),
        client: client.to_owned(),
        f: f.to_owned(),
        key: Some("x".to_owned()),
        value: value.map(Into::into),
        node: Some(node.to_owned()),
    };
    scenario.operations = vec![
        operation(1.0, "c1", "write", Some(7), "n1"),
        operation(6.0, "c1", "write", Some(9), "n1"),
        operation(7.0, "c2", "read", None, "n3"),
        operation(8.0, "c2", "read", None, "n3"),
    ];
    let mut experiment = seek_to_end(&scenario);
    let results = promises::check_all(&experiment, DEFAULT_STEP_BUDGET);
    let linearizable = result(&results, "linearizable");
    assert_eq!((linearizable.grade, linearizable.number), (Grade::NeverPromised, 2));
    assert_eq!(linearizable.operations.len(), 3, "two writes and the read");
    assert!((6.9e9..7.1e9).contains(&(linearizable.first.expect("a first violation").time as f64)));
    // No session saw an older value after a newer one, and a valid order exists if real time is ignored.
    for id in ["sequential", "monotonic_reads", "read_your_writes"] {
        assert_eq!(result(&results, id).grade, Grade::Kept, "{id}");
    }
    assert_eq!(
        result(&promises::check_all(&experiment, 1), "sequential").grade,
        Grade::Undecided,
        "the search needs a larger budget"
    );
    let fresh = result(&results, "fresh_reads");
    assert_eq!((fresh.grade, fresh.number), (Grade::NeverPromised, 2));
    // The write is acknowledged just after 6 s and is still invisible at 8 s.
    assert!(fresh.sentence.contains("1.9") && fresh.sentence.contains("1 version"), "{}", fresh.sentence);
    assert_eq!((result(&results, "eventual").grade, result(&results, "eventual").number), (Grade::Kept, 0));
    assert_eq!(result(&results, "lost_updates").grade, Grade::Undecided, "the version order is unknown");
    // During the partition, convergence is undecided and the stale reads have not happened yet.
    experiment.seek(6_500_000_000);
    let during_partition = promises::check_all(&experiment, DEFAULT_STEP_BUDGET);
    assert_eq!(
        (result(&during_partition, "eventual").grade, result(&during_partition, "eventual").number),
        (Grade::Undecided, 1)
    );
    assert_eq!(result(&during_partition, "linearizable").grade, Grade::Kept);
}

#[test]
fn writes_lost_in_an_asynchronous_failover_are_counted() {
    let mut scenario = Scenario::new("replication", "async_primary_backup");
    scenario.duration = Duration::from_secs(24);
    scenario.workload.clients = 2;
    scenario.faults.push(partition(5.0, 10.0, &["n1", "c1"], &["n2", "n3", "c2"]));
    let experiment = seek_to_end(&scenario);
    let lost = experiment.report().metrics.system_series["lost_writes"];
    assert!(lost > 5.0, "{lost}");
    let results = promises::check_all(&experiment, DEFAULT_STEP_BUDGET);
    let durable = result(&results, "durable");
    assert_eq!((durable.grade, durable.number as f64), (Grade::NeverPromised, lost), "{durable:?}");
    assert_eq!(result(&results, "linearizable").grade, Grade::NeverPromised);
    // The report agrees, because the algorithm declares this promise.
    let report = experiment.report();
    let verdict = report.verdicts.iter().find(|verdict| verdict.promise == "durable").expect("declared");
    assert!(verdict.number == durable.number && verdict.is_violated() && !verdict.witness.is_empty());
}

/// A lock holder pauses beyond its lease. With fencing tokens, the store must stay safe regardless. Without a
/// guard, nothing is promised. With a lease check, the pause breaks the promise's assumption.
#[test]
fn a_pause_does_not_excuse_a_fencing_violation() {
    let grades = |guard: &str, bug: &str, pauses: bool| {
        let shared = netsplit_lab::catalog::declarations::catalog();
        let entry = gallery().iter().find(|entry| entry.id == "late-client-none").expect("in the gallery");
        let mut scenario = scenario::read(entry.json, shared).expect("valid");
        scenario.system.params.insert("guard".to_owned(), guard.into());
        scenario.system.params.insert("broken".to_owned(), bug.into());
        if !pauses {
            // Instead of pausing n1, delay its message to the store and crash it before it sends anything
            // else.
            let mut late = Fault::new(Duration::from_secs(2), "latency");
            late.params.insert("add".to_owned(), "15s".into());
            (late.target, late.lasts) = (
                Target::Link(LinkName { from: "n1".to_owned(), to: "s1".to_owned(), both: false }),
                Some(seconds(0.1)),
            );
            let mut crash = Fault::new(seconds(2.1), "crash");
            crash.params.insert("host".to_owned(), true.into());
            (crash.target, crash.lasts) = (Target::Node("n1".to_owned()), Some(Duration::from_secs(20)));
            scenario.faults = vec![late, crash];
        } else if bug == "store_forgets" {
            // The store restarts before n1 resumes.
            let mut restart = Fault::new(seconds(16.0), "crash");
            (restart.target, restart.lasts) = (Target::Node("s1".to_owned()), Some(seconds(0.1)));
            scenario.faults.push(restart);
        }
        let experiment = seek_to_end(&scenario);
        let results = promises::check_all(&experiment, DEFAULT_STEP_BUDGET);
        let lease_result = results
            .iter()
            .find(|result| result.id == "lease_fenced")
            .map(|result| (result.grade, result.promised));
        (result(&results, "fenced").grade, result(&results, "linearizable").grade, lease_result)
    };
    let (kept, never) = (Grade::Kept, Grade::NeverPromised);
    assert_eq!(grades("fencing", "none", true), (kept, kept, None));
    assert_eq!(grades("fencing", "none", false), (kept, kept, None));
    // A store that forgets its highest token breaks its promise despite the pause.
    assert_eq!(
        grades("fencing", "store_forgets", true),
        (Grade::Broken, Grade::Broken, Some((Grade::Broken, true)))
    );
    assert_eq!(grades("check", "none", true), (never, never, Some((never, false))));
    assert_eq!(grades("check", "none", false), (never, never, Some((never, false))));
    assert_eq!(grades("none", "none", true), (never, never, Some((never, false))));
}

#[test]
fn liveness_violations_are_counted_and_excused_only_by_broken_assumptions() {
    let raft = |seconds: u64, faults: Vec<Fault>| {
        let mut scenario = Scenario::new("leader_election", "raft");
        (scenario.duration, scenario.faults) = (Duration::from_secs(seconds), faults);
        let results = promises::check_all(&seek_to_end(&scenario), DEFAULT_STEP_BUDGET);
        result(&results, "live").clone()
    };
    // A minority is cut off for a long time, then the majority for a short time.
    let long = partition(3.0, 25.0, &["n1", "n2"], &["n3", "n4", "n5", "c1", "c2", "c3"]);
    let short = partition(35.0, 6.0, &["n1", "n2", "c1", "c2", "c3"], &["n3", "n4", "n5"]);
    assert_eq!(raft(60, vec![long, short]).grade, Grade::Kept);
    // Without a majority, the outage is excused. It counts once, however many requests time out.
    let apart = partition(5.0, 30.0, &["n1", "n2"], &["n3", "n4"]);
    let cut = partition(5.0, 30.0, &["n1", "n2", "n3", "n4"], &["n5"]);
    let no_majority = raft(60, vec![apart, cut]);
    assert_eq!((no_majority.grade, no_majority.number), (Grade::AssumptionBroken, 1), "{no_majority:?}");
    assert!(
        no_majority
            .first
            .is_some_and(|EventMark { time, .. }| (4_500_000_000..7_000_000_000).contains(&time)),
        "{no_majority:?}"
    );
    let timers = |min: &str, max: &str, heartbeat: &str| {
        let mut scenario = Scenario::new("leader_election", "raft");
        scenario.duration = Duration::from_secs(40);
        for (id, value) in [("election_min", min), ("election_max", max), ("heartbeat", heartbeat)] {
            scenario.system.params.insert(id.to_owned(), value.into());
        }
        result(&promises::check_all(&seek_to_end(&scenario), DEFAULT_STEP_BUDGET), "live")
    };
    // With these timeouts no node starts an election in time, and no fault excuses that.
    let never = timers("30s", "35s", "50ms");
    assert_eq!((never.grade, never.number), (Grade::Broken, 1), "{never:?}");
    assert_eq!(never.operations.len(), 1);
    // With these timeouts no candidate can win, because the network is slower than the promise assumes.
    let slow = timers("10ms", "11ms", "5ms");
    assert_eq!((slow.grade, slow.number), (Grade::AssumptionBroken, 1), "{slow:?}");
}

#[test]
fn checking_one_promise_agrees_with_checking_all() {
    let mut violated = 0;
    for id in ["acknowledged-then-gone", "broken-acceptor-forgets", "broken-two-phase-early", "fast-clock"] {
        let entry = gallery().iter().find(|entry| entry.id == id).expect("it is in the gallery");
        let experiment = seek_to_end(
            &scenario::read(entry.json, &netsplit_lab::catalog::declarations::owned_catalog())
                .expect("valid"),
        );
        let results = promises::check_all(&experiment, DEFAULT_STEP_BUDGET);
        for expected in &results {
            assert_eq!(
                promises::check_one(&experiment, &expected.id, DEFAULT_STEP_BUDGET),
                Some(result(&results, &expected.id)),
                "{id}"
            );
        }
        assert_eq!(promises::check_one(&experiment, "no_such_promise", DEFAULT_STEP_BUDGET), None);
        violated += results.iter().filter(|result| result.number > 0).count();
    }
    assert!(violated >= 4, "too few results with violations: {violated}");
}

#[test]
fn every_checker_has_its_messages() {
    let models = ["linearizable", "sequential", "fresh-reads", "lost-updates", "durable", "eventual"];
    let guarantees = ["read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads"];
    let reasons =
        ["budget", "values", "nowhere", "session", "order", "which", "empty", "waiting", "unchecked"];
    let findings = models.iter().map(|id| format!("judged-{id}"));
    let session_findings = guarantees.iter().map(|id| format!("judged-session-{id}"));
    let names = models.iter().chain(&guarantees).map(|id| format!("judge-{id}"));
    let undecided = reasons.iter().map(|id| format!("judged-undecided-{id}"));
    for id in findings.chain(session_findings).chain(names).chain(undecided) {
        assert!(text::has_message(&id), "{id}");
    }
    for id in
        ["judged-kept", "judged-eventual-none", "judged-live", "judged-live-kept", "judged-live-excused"]
    {
        assert!(text::has_message(id), "{id}");
    }
}

#[test]
fn no_write_is_lost_if_a_majority_has_synced_it() {
    let servers: Vec<String> = (1..=5).map(|n| format!("n{n}")).collect();
    let crash = |at: u64, nodes: &[String]| {
        let mut fault = Fault::new(Duration::from_secs(at), "crash");
        (fault.target, fault.lasts) = (Target::Nodes(nodes.to_vec()), Some(Duration::from_secs(3)));
        fault
    };
    let check_durability = |algorithm: &str, bug: &str| {
        let mut scenario = Scenario::new("leader_election", algorithm);
        (scenario.system.nodes, scenario.duration) = (Some(5), Duration::from_secs(30));
        scenario.system.params.insert("broken".to_owned(), bug.into());
        scenario.system.params.insert("sync".to_owned(), "50ms".into());
        // Crash all servers at once, repeatedly drop their unsynced writes, and crash three of them one at a
        // time.
        scenario.faults.push(crash(6, &servers));
        scenario.faults.extend((0..6).map(|n| {
            let mut data_loss = Fault::new(Duration(11_500_000_000 + n * 2_700_000_000), "unsynced_lost");
            data_loss.target = Target::Nodes(servers.clone());
            data_loss
        }));
        scenario.faults.extend((0..3).map(|n| crash(14 + 4 * n, &servers[n as usize..=n as usize])));
        let experiment = seek_to_end(&scenario);
        assert!(experiment.report().metrics.operations.ok > 100, "{algorithm}");
        let results = promises::check_all(&experiment, DEFAULT_STEP_BUDGET);
        (result(&results, "durable").clone(), result(&results, "lost_updates").clone())
    };
    for algorithm in ["raft", "etcd", "zookeeper", "multi_paxos"] {
        let (durable, updates) = check_durability(algorithm, "none");
        assert_eq!(
            (durable.grade, updates.grade),
            (Grade::Kept, Grade::Kept),
            "{algorithm} {durable:?} {updates:?}"
        );
    }
    for (algorithm, bug) in [("raft", "ack_before_sync"), ("zookeeper", "ack_before_sync")] {
        let (durable, _) = check_durability(algorithm, bug);
        assert!(durable.number > 0 && durable.grade != Grade::Kept, "{algorithm}: {durable:?}");
    }
}

#[test]
fn transactions_without_anomalies_need_no_search_budget() {
    let mut scenario = Scenario::new("replication", "spanner");
    scenario.duration = Duration::from_secs(3);
    let mut experiment = netsplit_testkit::documents::open_scenario(&scenario);
    experiment.seek(u64::MAX);
    let results = promises::check_all(&experiment, 0);
    assert!(experiment.tally().ok > 0);
    for level in ["strict_serializable", "snapshot_isolation"] {
        assert_eq!(result(&results, level).grade, Grade::Kept, "{level}");
    }
}

fn stories_with_objects() -> impl Iterator<Item = Scenario> {
    let has_objects = |it: &Scenario| needs_object_checkers(&it.system.pattern, &it.system.algorithm);
    gallery().iter().map(|entry| story(entry.id)).filter(has_objects)
}

#[test]
fn what_the_online_check_of_objects_has_decided_needs_no_more_steps() {
    let is_decided = |experiment: &Experiment| {
        promises::check_declared(experiment, 0).iter().all(|result| result.grade != Grade::Undecided)
    };
    let mut runs = stories_with_objects().map(|scenario| seek_to_end(&scenario));
    let mut run = runs.find(|run| !is_decided(run)).expect("a story whose check takes steps");
    while !run.run_checker(100_000) {}
    assert!(is_decided(&run));
}

#[test]
fn the_online_check_of_objects_gives_the_grades_of_a_new_check_even_after_a_rewind() {
    let grades = |experiment: &Experiment| {
        let results = promises::check_declared(experiment, DEFAULT_STEP_BUDGET).into_iter();
        Vec::from_iter(results.map(|result| (result.id, result.grade, result.first)))
    };
    for scenario in sample(stories_with_objects()) {
        let mut online = seek_to_end(&scenario);
        while !online.run_checker(100_000) {}
        for time in [scenario.duration.0, scenario.duration.0 / 2] {
            let unchecked = seek_to(&scenario, time);
            online.seek(time);
            assert_eq!(grades(&online), grades(&unchecked), "{} at {time}", scenario.title);
        }
    }
}
