//! Checks that the stories about the cache servers turn out as their notes say.

use netsplit_lab::Experiment;
use netsplit_lab::scenario::Scenario;
use netsplit_testkit::results;
use netsplit_testkit::stories::{
    alternative, assert_story_mentions, run_to_end, run_until, story, successes_during,
};

/// How much a series grows between two seconds of a run.
fn growth(scenario: &Scenario, series: &str, from: u64, to: u64) -> f64 {
    results::metric(&run_until(scenario, to), series) - results::metric(&run_until(scenario, from), series)
}

#[test]
fn one_more_cache_server_moves_as_many_keys_as_its_story_says() {
    let id = "fifth-cache-server";
    let (modulo, ring) = (story(id), alternative(id));
    let share =
        |scenario: &Scenario| (results::metric(&run_until(scenario, 11), "moved_share") * 100.0).round();
    let (moved, less) = (share(&modulo), share(&ring));
    println!("moved: {moved} %, on a ring {less} %");
    assert_story_mentions(id, &format!("sends {moved}% of the keys to a different server"));
    assert_story_mentions(id, "On a hash ring, only one key in five would move");
    assert!((15.0..25.0).contains(&less));
    // Measure the hit rate before the change, and the database's capacity.
    let (hits, misses) = (growth(&modulo, "hits", 5, 10), growth(&modulo, "misses", 5, 10));
    let (answered, most) = (100.0 * hits / (hits + misses), growth(&modulo, "queries", 30, 40) / 10.0);
    println!("{answered:.1} % hits, and {most:.1} queries a second at most, of 400 requests");
    assert_story_mentions(id, &format!("answer {answered:.0}% of reads"));
    assert_story_mentions(id, &format!("handle only {:.0}%", (100.0 * most / modulo.workload.rate).floor()));
    assert!(results::errors(&run_to_end(&modulo)) > 1000 && successes_during(&ring, 30..40) > 3900);
}

#[test]
fn a_hot_key_stays_on_one_server_of_sixteen() {
    let id = "twice-the-shards";
    let scenario = story(id);
    let busiest = |x: &Experiment| {
        let shares = x.frame().sharding.expect("keys are split").shares;
        let most = shares.iter().max_by(|a, b| a.load.total_cmp(&b.load)).expect("there are servers");
        (most.name.clone(), most.load, shares.len())
    };
    let (before, after) = (busiest(&run_until(&scenario, 19)), busiest(&run_until(&scenario, 34)));
    println!("{before:?}, then {after:?}");
    assert_story_mentions(id, &format!("The hot key is on {} now", after.0));
    assert_eq!((before.2, after.2), (8, 16));
    assert!(before.1 > 0.4 && after.1 > 0.4 && (before.1 / after.1 - 1.0).abs() < 0.2);
    let spread = busiest(&run_until(&alternative(id), 34));
    assert!(spread.1 < 0.2, "with four copies: {spread:?}");
}
