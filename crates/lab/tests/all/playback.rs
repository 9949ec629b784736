//! Plays every story at the speed that the page uses, and checks that its key moments come soon enough.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::story::{Lookahead, MomentTime, PlaybackPlan};
use netsplit_lab::{Experiment, gallery};
use netsplit_testkit::stories::story;

/// A picture (s).
const PICTURE: f64 = 1.0 / 60.0;
/// Events of a slice.
const SLICE: u64 = 20_000;

fn known(scenario: &Scenario) -> Lookahead {
    let mut ahead = Lookahead::new(scenario).expect("valid");
    while !ahead.advance(SLICE) {}
    ahead
}

/// Plays a run from an instant to its end, picture by picture; when each of these instants was reached (s).
fn play(x: &mut Experiment, plan: &PlaybackPlan, from: u64, marks: &[u64]) -> Vec<f64> {
    while !x.advance(from, u64::MAX).done {}
    let (mut pictures, mut reached) = (0, Vec::new());
    while !x.finished() {
        while reached.len() < marks.len() && x.now() >= marks[reached.len()] {
            reached.push(f64::from(pictures) * PICTURE);
        }
        while !x.advance(plan.time_after(x.now(), PICTURE), u64::MAX).done {}
        pictures += 1;
    }
    reached.resize(marks.len(), f64::from(pictures) * PICTURE);
    reached
}

#[test]
fn every_story_begins_soon_and_is_told_in_a_minute_and_a_half() {
    let stories = gallery().iter().map(|entry| (entry.id, story(entry.id)));
    let mut wrong = Vec::new();
    for (id, scenario) in stories.filter(|(_, scenario)| !scenario.moments.is_empty()) {
        let ahead = known(&scenario);
        let moments: Vec<u64> = ahead.moments().iter().filter_map(|falls| falls.at()).collect();
        let mut x = Experiment::open(&scenario).expect("valid");
        let reached = play(&mut x, &ahead.plan(), ahead.opening_time().unwrap_or(0), &moments);
        let (first, last) = (reached.first().copied().unwrap_or(0.0), reached.last().copied().unwrap_or(0.0));
        println!("{id}: {} moments, the first after {first:.1} s, the last after {last:.1} s", moments.len());
        if moments.len() < scenario.moments.len() || first > 5.0 || last > 90.0 {
            wrong.push(format!("{id}: {:?}, {first:.1} s, {last:.1} s", ahead.moments()));
        }
        // Only the picture is paced.
        let mut straight = Experiment::open(&scenario).expect("valid");
        while !straight.advance(straight.duration(), u64::MAX).done {}
        assert_eq!(x.trace_hash(), straight.trace_hash(), "{id}");
    }
    assert!(wrong.is_empty(), "a moment does not come, or comes late:\n{}", wrong.join("\n"));
}

#[test]
fn the_pace_is_slow_where_something_is_decided_and_the_same_every_time() {
    let scenario = story("leader-crash");
    let ahead = known(&scenario);
    let plan = ahead.plan();
    let mut again = Lookahead::new(&scenario).expect("valid");
    while !again.advance(777) {}
    assert_eq!((plan.clone(), ahead.client_impact()), (again.plan(), again.client_impact()));
    // A message of 10 ms is under way for half a second or more when the leader crashes, and far less before that.
    let speed = |ms: u64| plan.speed(ms * 1_000_000).expect("planned");
    assert!(
        (0.005..0.021).contains(&speed(4_000)) && speed(2_000) > 0.5,
        "{} {}",
        speed(4_000),
        speed(2_000)
    );
    let why = |ms: u64| plan.segment_at(ms * 1_000_000).map(|stretch| (stretch.slow, stretch.why.clone()));
    assert_eq!(why(4_001), Some((true, "Crash n1".to_owned())));
    let elected =
        plan.segments().iter().any(|stretch| stretch.from > 4_000_000_000 && stretch.why == "an election");
    assert!(elected, "{:?}", plan.segments());
}

#[test]
fn clients_lived_through_what_the_run_says() {
    let ahead = known(&story("leader-crash"));
    let end = ahead.client_impact().expect("known");
    let (from, to) = end.outage.expect("the leader was away");
    assert!(from > 3_900_000_000 && to < 6_000_000_000 && to - from > 100_000_000, "{end:?}");
    assert!(end.sentence.starts_with("Nobody was served for ") && end.lost == Some(0), "{}", end.sentence);
    assert!(end.waited > 0 && end.longest * 2 > to - from && end.answered <= end.asked);
    assert!(end.waits.is_sorted_by_key(|wait| wait.at) && end.waits.len() as u64 <= end.asked);
    let gone = known(&story("acknowledged-then-gone"));
    let gone = gone.client_impact().expect("known");
    assert!(gone.lost.is_some_and(|lost| lost > 0) && gone.sentence.contains("lost"), "{}", gone.sentence);
}

#[test]
fn a_pause_of_those_who_are_served_is_no_outage() {
    for (id, said) in [
        ("one-more-shard", "2 requests got no answer."),
        ("acknowledged-then-gone", "6 requests got no answer. 19 acknowledged writes were lost."),
        ("drift-apart", "No request went unanswered. Some answers contradicted others."),
    ] {
        let ahead = known(&story(id));
        let end = ahead.client_impact().expect("known");
        assert_eq!((end.sentence.as_str(), end.outage), (said, None), "{id}");
    }
}

#[test]
fn a_story_of_which_nothing_comes_is_played_as_any_run() {
    let mut scenario = story("leader-crash");
    let never = serde_json::json!([{ "when": { "event": "synced", "node": "c1" }, "text": "A client is about to write." }]);
    let mut document: serde_json::Value = serde_json::from_str(&scenario.to_json()).expect("JSON");
    document["moments"] = never;
    scenario = netsplit_lab::scenario::read(
        &document.to_string(),
        &netsplit_lab::catalog::declarations::owned_catalog(),
    )
    .expect("valid");
    let ahead = known(&scenario);
    assert_eq!((ahead.moments(), ahead.opening_time()), (&[MomentTime::Never][..], None));
    assert!(ahead.plan().speed(4_000_000_000).is_some_and(|speed| speed < 0.03));
}
