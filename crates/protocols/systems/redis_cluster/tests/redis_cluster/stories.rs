//! Checks that the stories about Redis Cluster turn out as their notes say.

use netsplit_lab::Experiment;
use netsplit_testkit::results;
use netsplit_testkit::stories::{
    alternative, assert_story_mentions, run_to_end, run_until, story, successes_during,
};

/// A server's share of the ring, scaled to a total of `total` slots.
fn slots(experiment: &Experiment, node: &str, total: f64) -> f64 {
    let frame = experiment.frame();
    let id = frame.nodes.iter().find(|other| other.name == node).map(|other| other.id);
    let arcs = frame.ring.iter().filter(|arc| Some(arc.owner) == id);
    (arcs.map(|arc| (arc.to - arc.from).rem_euclid(1.0)).sum::<f64>() * total).round()
}

#[test]
fn redis_discards_as_many_writes_as_its_story_says() {
    let id = "redis-isolated-master";
    let experiment = run_to_end(&story(id));
    let (at, sentence) = results::first_logged(&experiment, "n1", "discards").expect("it is logged");
    println!("{at:.1} s: {sentence}");
    let count: u64 =
        sentence.split(' ').find_map(|word| word.parse().ok()).expect("it says how many it discards");
    assert_story_mentions(id, &format!("has discarded {count} writes"));
    assert!(at < 42.0 && at > 40.0, "a moment at 42 s speaks of it: {at}");
    // With WAIT, the client gets no acknowledgment for those writes.
    let waited = run_to_end(&alternative(id));
    assert!(
        waited.checks().invariant_violations().is_empty()
            && !experiment.checks().invariant_violations().is_empty(),
        "{:?}",
        waited.checks().invariant_violations()
    );
}

#[test]
fn redis_refuses_all_commands_while_a_third_of_its_slots_is_unserved() {
    let id = "redis-slot-without-owner";
    let (full_coverage, partial_coverage) = (story(id), alternative(id));
    let before = run_until(&full_coverage, 7);
    let left = slots(&before, "n2", 3.0 * 16_384.0) + slots(&before, "n3", 3.0 * 16_384.0);
    assert!((left / 16_384.0 - 2.0).abs() < 0.001, "two thirds are left: {left}");
    assert_story_mentions(id, "two thirds");
    let (none, some) =
        (successes_during(&full_coverage, 35..45), successes_during(&partial_coverage, 35..45));
    println!("{none} answers in the last 10 s, and {some} without full coverage");
    assert!(none == 0 && some > 50);
}

#[test]
fn a_new_redis_master_gets_the_slots_that_its_story_says() {
    let id = "redis-slots-move";
    let experiment = run_until(&story(id), 18);
    let count = slots(&experiment, "n7", 16_384.0) as u64;
    assert_story_mentions(id, &format!("n7 has {},{:03} of the 16,384 slots", count / 1000, count % 1000));
    assert_eq!(results::errors(&run_to_end(&story(id))), 0, "no client had to wait for it");
}
