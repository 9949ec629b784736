//! The stories about data that is split over servers say numbers: those of their runs.

use netsplit_lab::Experiment;
use netsplit_lab::scenario::Scenario;

use crate::common::{other, run_until, story};

const SECOND: u64 = 1_000_000_000;

/// Fails unless a story says this.
fn says(id: &str, what: &str) {
    let Scenario { title, notes, moments, .. } = story(id);
    let mut all = vec![title, notes];
    all.extend(moments.into_iter().map(|moment| moment.text));
    assert!(all.iter().any(|text| text.contains(what)), "{id} does not say \"{what}\": {all:#?}");
}

fn run(scenario: &Scenario) -> Experiment {
    run_until(scenario, u64::MAX)
}

fn own(x: &Experiment, series: &str) -> f64 {
    x.report().metrics.own[series]
}

/// How much a series grows between two seconds of a run.
fn growth(scenario: &Scenario, series: &str, from: u64, to: u64) -> f64 {
    own(&run_until(scenario, to), series) - own(&run_until(scenario, from), series)
}

/// Answers between two seconds of a run.
fn answers(scenario: &Scenario, from: u64, to: u64) -> u64 {
    let ok = |until| run_until(scenario, until).report().metrics.operations.ok;
    ok(to) - ok(from)
}

fn not_ok(x: &Experiment) -> u64 {
    let operations = x.report().metrics.operations;
    operations.failed + operations.timed_out
}

/// The sentence with these words that a node said first, and when (s).
fn said(x: &Experiment, node: &str, words: &str) -> (f64, String) {
    let line =
        x.log(0, usize::MAX).into_iter().find(|line| line.node == node && line.sentence.contains(words));
    let line = line.unwrap_or_else(|| panic!("{node} never said \"{words}\""));
    (line.time as f64 / 1e9, line.sentence)
}

/// The share of the ring that a server has, in slots of so many.
fn slots(x: &Experiment, node: &str, all: f64) -> f64 {
    let frame = x.frame();
    let id = frame.nodes.iter().find(|known| known.name == node).map(|known| known.id);
    let of = frame.ring.iter().filter(|arc| Some(arc.owner) == id);
    (of.map(|arc| (arc.to - arc.from).rem_euclid(1.0)).sum::<f64>() * all).round()
}

#[test]
fn redis_discards_as_many_writes_as_its_story_says() {
    let id = "redis-isolated-master";
    let x = run(&story(id));
    let (at, sentence) = said(&x, "n1", "discards");
    println!("{at:.1} s: {sentence}");
    let count: u64 =
        sentence.split(' ').find_map(|word| word.parse().ok()).expect("it says how many it discards");
    says(id, &format!("has given up {count} writes"));
    assert!(at < 44.0 && at > 40.0, "a moment at 44 s speaks of it: {at}");
    // Whoever waits for a replica is not told that they are done.
    let waited = run(&other(id));
    assert!(waited.breaches().is_empty() && !x.breaches().is_empty(), "{:?}", waited.breaches());
}

#[test]
fn redis_serves_nobody_without_a_third_of_its_slots() {
    let id = "redis-slot-without-owner";
    let (whole, rest) = (story(id), other(id));
    let before = run_until(&whole, 7);
    let left = slots(&before, "n2", 3.0 * 16_384.0) + slots(&before, "n3", 3.0 * 16_384.0);
    assert!((left / 16_384.0 - 2.0).abs() < 0.001, "two thirds are left: {left}");
    says(id, "two thirds");
    let (none, some) = (answers(&whole, 35, 45), answers(&rest, 35, 45));
    println!("{none} answers in the last 10 s, and {some} without full coverage");
    assert!(none == 0 && some > 50);
}

#[test]
fn a_new_redis_master_gets_the_slots_that_its_story_says() {
    let id = "redis-slots-move";
    let x = run_until(&story(id), 18);
    let count = slots(&x, "n7", 16_384.0) as u64;
    says(id, &format!("n7 has {},{:03} of the 16,384 slots", count / 1000, count % 1000));
    assert_eq!(not_ok(&run(&story(id))), 0, "no client had to wait for it");
}

#[test]
fn one_more_cache_server_moves_as_many_keys_as_its_story_says() {
    let id = "fifth-cache-server";
    let (modulo, ring) = (story(id), other(id));
    let share = |scenario: &Scenario| (own(&run_until(scenario, 11), "moved_share") * 100.0).round();
    let (moved, less) = (share(&modulo), share(&ring));
    println!("moved: {moved} %, on a ring {less} %");
    says(id, &format!("Clients look for {moved} of 100 keys on another server"));
    says(id, "On a ring one key in five would move");
    assert!((15.0..25.0).contains(&less));
    // Before that, and what the database can do.
    let (hits, misses) = (growth(&modulo, "hits", 5, 10), growth(&modulo, "misses", 5, 10));
    let (answered, most) = (100.0 * hits / (hits + misses), growth(&modulo, "queries", 30, 40) / 10.0);
    println!("{answered:.1} % hits, and {most:.1} queries a second at most, of 400 requests");
    says(id, &format!("answer {answered:.0} of 100 reads"));
    says(id, &format!("sized for {:.0}", (100.0 * most / modulo.workload.rate).floor()));
    assert!(not_ok(&run(&modulo)) > 1000 && answers(&ring, 30, 40) > 3900);
}

#[test]
fn a_hot_key_stays_on_one_server_of_sixteen() {
    let id = "twice-the-shards";
    let scenario = story(id);
    let busiest = |x: &Experiment| {
        let shares = x.frame().split.expect("keys are split").shares;
        let most = shares.iter().max_by(|a, b| a.load.total_cmp(&b.load)).expect("there are servers");
        (most.name.clone(), most.load, shares.len())
    };
    let (before, after) = (busiest(&run_until(&scenario, 19)), busiest(&run_until(&scenario, 34)));
    println!("{before:?}, then {after:?}");
    says(id, &format!("The hot key is on {} now", after.0));
    assert_eq!((before.2, after.2), (8, 16));
    assert!(before.1 > 0.4 && after.1 > 0.4 && (before.1 / after.1 - 1.0).abs() < 0.2);
    let spread = busiest(&run_until(&other(id), 34));
    assert!(spread.1 < 0.2, "with four copies: {spread:?}");
}

/// The share of searches that took longer than so much (ms), in per cent.
fn late(x: &Experiment, ms: u64) -> f64 {
    100.0 * (1.0 - x.answered_within(ms * SECOND / 1000).expect("somebody searches"))
}

/// How many of the answers lacked one of the best documents, in per cent.
fn lacking(x: &Experiment) -> f64 {
    let lacks = x.breaches().iter().filter(|breach| breach.invariant == "all_hits").count() as f64;
    100.0 * lacks / x.report().metrics.operations.ok as f64
}

#[test]
fn a_search_of_a_hundred_shards_is_as_slow_as_its_story_says() {
    let id = "search-slowest-shard";
    let (all, some) = (run(&story(id)), run(&other(id)));
    let (slow, lacks) = (late(&all, 1000), lacking(&some));
    println!("{slow:.1} % take a second; after 60 ms {lacks:.1} % lack a hit");
    // 600 searches are within 4 points of what is to be expected.
    says(id, "63 % of the searches take a second");
    assert!((slow - 63.4).abs() < 4.0);
    says(id, "only one in ten lacks a hit");
    assert!((lacks - 10.0).abs() < 1.0);
    assert!(late(&some, 70) < 0.1 && lacking(&all) == 0.0);
}

#[test]
fn second_copies_cut_the_tail_as_much_as_the_story_says() {
    let id = "search-second-copy";
    let (hedged, plain) = (run(&story(id)), run(&other(id)));
    let p99 = |x: &Experiment| x.report().metrics.latency_ms.expect("somebody searches").p99;
    let more = 100.0 * own(&hedged, "copies") / (own(&hedged, "questions") - own(&hedged, "copies"));
    println!(
        "p99 {:.1} ms, with second copies {:.1} ms, for {more:.1} % more questions",
        p99(&plain),
        p99(&hedged)
    );
    says(id, &format!("falls from {:.0} ms to less than 50 ms", p99(&plain)));
    says(id, "5 % more work");
    assert!(p99(&hedged) < 50.0 && (more - 5.0).abs() < 0.5);
}

#[test]
fn a_dead_shard_makes_searches_late_partial_or_an_error() {
    let id = "search-dead-shard";
    let (late, partial) = (story(id), other(id));
    let mut error = partial.clone();
    error.system.params.insert("enough".into(), 100.into());
    let ok = [&late, &partial, &error].map(|scenario| answers(scenario, 7, 19));
    let x = run(&partial);
    println!("answers while a shard is dead: {ok:?}; {:.0} % lack a hit", lacking(&x));
    assert!(ok[0] == 0 && ok[1] > 200 && ok[2] == 0);
    assert_eq!(not_ok(&x), 0);
    let causes = run(&error).report().metrics.operations.by_cause;
    assert!(causes.keys().eq(["unavailable"]), "{causes:?}");
}

#[test]
fn a_slow_leaf_slows_every_second_search() {
    let id = "search-slow-leaf";
    let slow = |scenario: &Scenario| {
        let mut scenario = scenario.clone();
        (scenario.duration, scenario.workload.warm_up) = (scenario.faults[0].at, scenario.faults[0].at);
        scenario.duration.0 += 25 * SECOND;
        late(&run(&scenario), 100)
    };
    let (turn, probation) = (slow(&story(id)), slow(&other(id)));
    println!("{turn:.0} % of the searches are slow, on probation {probation:.1} %");
    assert!((40.0..55.0).contains(&turn) && probation < 5.0);
}
