//! Plays every story at the speed that the page uses, and checks that its key moments come soon enough.

use netsplit_lab::run::marks::Period;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::story::{Lookahead, MomentTime, PlaybackPlan};
use netsplit_lab::{Experiment, gallery};
use netsplit_testkit::sample;
use netsplit_testkit::stories::story;

/// The duration of one animation frame.
const FRAME_SECONDS: f64 = 1.0 / 60.0;
const EVENTS_PER_SLICE: u64 = 20_000;

fn lookahead_to_end(scenario: &Scenario) -> Lookahead {
    let mut lookahead = Lookahead::new(scenario).expect("valid");
    while !lookahead.advance(EVENTS_PER_SLICE) {}
    lookahead
}

/// Plays a run frame by frame from the time `from` to its end. Returns the viewing time (s) at which it
/// reached each of `times`.
fn play(experiment: &mut Experiment, plan: &PlaybackPlan, from: u64, times: &[u64]) -> Vec<f64> {
    while !experiment.advance(from, u64::MAX).done {}
    let (mut frames, mut reached) = (0, Vec::new());
    while !experiment.finished() {
        while reached.len() < times.len() && experiment.now() >= times[reached.len()] {
            reached.push(f64::from(frames) * FRAME_SECONDS);
        }
        while !experiment.advance(plan.time_after(experiment.now(), FRAME_SECONDS), u64::MAX).done {}
        frames += 1;
    }
    reached.resize(times.len(), f64::from(frames) * FRAME_SECONDS);
    reached
}

#[test]
fn every_story_starts_within_five_seconds_and_ends_within_ninety() {
    let stories = gallery().iter().map(|entry| (entry.id, story(entry.id)));
    let mut problems = Vec::new();
    for (id, scenario) in sample(sample(stories.filter(|(_, scenario)| !scenario.moments.is_empty()))) {
        let lookahead = lookahead_to_end(&scenario);
        let moments: Vec<u64> = lookahead.moments().iter().filter_map(|time| time.at()).collect();
        let mut experiment = Experiment::open(&scenario).expect("valid");
        let reached =
            play(&mut experiment, &lookahead.plan(), lookahead.opening_time().unwrap_or(0), &moments);
        let (first, last) = (reached.first().copied().unwrap_or(0.0), reached.last().copied().unwrap_or(0.0));
        println!("{id}: {} moments, the first after {first:.1} s, the last after {last:.1} s", moments.len());
        if moments.len() < scenario.moments.len() || first > 5.0 || last > 90.0 {
            problems.push(format!("{id}: {:?}, {first:.1} s, {last:.1} s", lookahead.moments()));
        }
        // Pacing does not change the run.
        let mut reference = Experiment::open(&scenario).expect("valid");
        while !reference.advance(reference.duration(), u64::MAX).done {}
        assert_eq!(experiment.trace_hash(), reference.trace_hash(), "{id}");
    }
    assert!(problems.is_empty(), "a moment does not come, or comes late:\n{}", problems.join("\n"));
}

#[test]
fn the_plan_is_deterministic_and_slows_down_for_key_events() {
    let scenario = story("leader-crash");
    let lookahead = lookahead_to_end(&scenario);
    let plan = lookahead.plan();
    let mut again = Lookahead::new(&scenario).expect("valid");
    while !again.advance(777) {}
    assert_eq!((plan.clone(), lookahead.client_impact()), (again.plan(), again.client_impact()));
    // Around the crash, a 10 ms message is on screen for about half a second or more. Earlier, playback is
    // much faster.
    let speed = |ms: u64| plan.speed(ms * 1_000_000).expect("planned");
    assert!(
        (0.005..0.021).contains(&speed(4_000)) && speed(2_000) > 0.5,
        "{} {}",
        speed(4_000),
        speed(2_000)
    );
    let reason =
        |ms: u64| plan.segment_at(ms * 1_000_000).map(|segment| (segment.slow, segment.reason.clone()));
    assert_eq!(reason(4_001), Some((true, "Crash n1".to_owned())));
    assert_eq!(reason(4_150), Some((true, "n1 crashes".to_owned())), "a key moment");
    let elected = plan.segments().iter().any(|segment| segment.slow && segment.reason == "an election");
    assert!(elected, "{:?}", plan.segments());
}

#[test]
fn the_client_impact_matches_the_run() {
    let lookahead = lookahead_to_end(&story("leader-crash"));
    let impact = lookahead.client_impact().expect("the lookahead has finished");
    let Period { from, to } = impact.outage.expect("the leader was away");
    assert!(from > 3_900_000_000 && to < 6_000_000_000 && to - from > 100_000_000, "{impact:?}");
    assert!(
        impact.sentence.starts_with("No request succeeded for ") && impact.lost == Some(0),
        "{}",
        impact.sentence
    );
    assert!(
        impact.pending_in_outage > 0 && impact.longest * 2 > to - from && impact.succeeded <= impact.sent
    );
    assert!(impact.waits.is_sorted_by_key(|wait| wait.at) && impact.waits.len() as u64 <= impact.sent);
    let lossy = lookahead_to_end(&story("acknowledged-then-gone"));
    let lossy = lossy.client_impact().expect("the lookahead has finished");
    assert!(lossy.lost.is_some_and(|lost| lost > 0) && lossy.sentence.contains("lost"), "{}", lossy.sentence);
}

#[test]
fn gaps_between_successful_requests_are_not_an_outage() {
    for (id, expected) in [
        ("snapshot", "Apart from 2 requests during startup, every request was answered."),
        ("one-more-shard", "There was no outage, but 2 requests did not succeed."),
        (
            "acknowledged-then-gone",
            "There was no outage, but 6 requests did not succeed. 19 acknowledged writes were lost.",
        ),
        ("drift-apart", "Every request was answered. Clients saw inconsistent results."),
    ] {
        let lookahead = lookahead_to_end(&story(id));
        let impact = lookahead.client_impact().expect("the lookahead has finished");
        assert_eq!((impact.sentence.as_str(), impact.outage), (expected, None), "{id}");
    }
}

#[test]
fn a_story_whose_moments_never_occur_plays_like_an_ordinary_run() {
    let mut scenario = story("leader-crash");
    let never = serde_json::json!([{ "when": { "event": "synced", "node": "c1" }, "text": "A client is about to write." }]);
    let mut document: serde_json::Value = serde_json::from_str(&scenario.to_json()).expect("JSON");
    document["moments"] = never;
    scenario = netsplit_lab::scenario::read(
        &document.to_string(),
        &netsplit_lab::catalog::declarations::owned_catalog(),
    )
    .expect("valid");
    let lookahead = lookahead_to_end(&scenario);
    assert_eq!((lookahead.moments(), lookahead.opening_time()), (&[MomentTime::Never][..], None));
    assert!(lookahead.plan().speed(4_000_000_000).is_some_and(|speed| speed < 0.03));
}
