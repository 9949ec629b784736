//! Tests of landmarks, automatic pauses and operator actions, run without a browser.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::run::marks::EventMark;
use netsplit_lab::scenario::{Action, Decoded, Duration, Scenario, decode, read};
use netsplit_lab::{Experiment, Grade, default_scenario, gallery};

use super::Session;
use super::document::LinkTarget;
use super::playback::Direction;

const SECOND: u64 = 1_000_000_000;
/// A time budget that no tick exhausts.
const AMPLE_BUDGET_MS: f64 = 1e9;

fn open_from_gallery(id: &str) -> Session {
    let entry = gallery().iter().find(|entry| entry.id == id).expect("in the gallery");
    Session::open(read(entry.json, catalog()).expect("valid")).expect("it opens")
}

/// Ticks until any seek has finished and playback has paused.
fn tick_until_idle(session: &mut Session, playing: bool) {
    let mut wall_ms = 0.0;
    session.playback.speed = 50.0;
    session.playback.set_playing(playing);
    while session.seek_target.is_some() || session.playback.playing {
        wall_ms += 16.0;
        session.tick(wall_ms, AMPLE_BUDGET_MS, || 0.0);
    }
}

fn seek_to_end(session: &mut Session) {
    session.seek(session.duration());
    tick_until_idle(session, false);
}

/// Returns the times that the "next landmark" key visits, starting from time zero.
fn visit_landmarks(session: &mut Session) -> Vec<u64> {
    seek_to_end(session);
    session.seek(0);
    let mut times = Vec::new();
    loop {
        let before = session.now();
        session.jump_to_landmark(Direction::Forward);
        if session.now() == before || session.finished() {
            return times;
        }
        times.push(session.now());
    }
}

fn time_of_log_entry(experiment: &Experiment, text: &str) -> u64 {
    let lines = experiment.event_log().entries(0, 100_000);
    lines
        .iter()
        .find(|line| line.sentence.contains(text))
        .unwrap_or_else(|| panic!("no log entry contains {text:?}"))
        .time
}

#[test]
fn landmarks_include_story_moments_faults_and_violations() {
    let mut lost = open_from_gallery("acknowledged-then-gone");
    let landmarks = visit_landmarks(&mut lost);
    let experiment = lost.experiment();
    let violations = experiment.checks().violations();
    assert!(
        !violations.is_empty() && violations.iter().all(|EventMark { time, .. }| landmarks.contains(time))
    );
    for text in [
        "discards an acknowledged write",
        "acknowledged writes were lost",
        "takes over as the leader of epoch 2",
    ] {
        assert!(landmarks.contains(&time_of_log_entry(experiment, text)), "{text}");
    }
    assert!(
        landmarks.contains(&(5 * SECOND)) && landmarks.contains(&(15 * SECOND)),
        "the fault begins and ends"
    );

    let mut fenced = open_from_gallery("late-client-fencing");
    let landmarks = visit_landmarks(&mut fenced);
    assert!(
        landmarks.contains(&time_of_log_entry(fenced.experiment(), "token 33 is older than token 34")),
        "{landmarks:?}"
    );
}

#[test]
fn only_violated_guarantees_pause_playback() {
    // Neither system guarantees what it violates: one lets replicas diverge, and the other may lose
    // acknowledged writes in a failover.
    for id in ["drift-apart", "acknowledged-then-gone"] {
        let mut session = open_from_gallery(id);
        tick_until_idle(&mut session, true);
        let grades = session.experiment().checks().violation_grades();
        assert!(session.finished() && session.take_stop_message().is_none(), "stopped at {}", session.now());
        assert!(!grades.is_empty() && grades.iter().all(|grade| *grade == Grade::NeverPromised));
    }
    let mut buggy = open_from_gallery("broken-log-not-persisted");
    tick_until_idle(&mut buggy, true);
    assert!(!buggy.finished() && buggy.take_stop_message().is_some());
    assert!(buggy.experiment().checks().invariant_violation_grades().contains(&Grade::Broken));
}

#[test]
fn membership_changes_survive_a_link_round_trip() {
    let action = |kind: &str, node: Option<&str>| Action {
        kind: kind.to_owned(),
        node: node.map(str::to_owned),
        ..Action::default()
    };
    for (pattern, algorithm, new_node, leave_action) in [
        ("leader_election", "raft", "n6", "remove_node"),
        ("load_balancing", "round_robin", "b5", "decommission"),
        ("sharding", "consistent_hashing", "n6", "decommission"),
    ] {
        let mut scenario: Scenario = default_scenario(pattern, algorithm);
        scenario.duration = Duration::from_secs(12);
        let mut session = Session::open(scenario).expect("it opens");
        let status = |session: &Session| {
            let frame = session.frame();
            frame.nodes.iter().find(|node| node.name == new_node).map(|node| node.status.clone())
        };
        assert_eq!(status(&session).as_deref(), Some("absent"), "{algorithm}");
        session.perform_action(action("add_node", None)).expect("a node can join");
        let leaving_node = if pattern == "load_balancing" { "b1" } else { "n2" };
        session.perform_action(action(leave_action, Some(leaving_node))).expect("a node can leave");
        seek_to_end(&mut session);
        assert_eq!(status(&session).as_deref(), Some("up"), "{algorithm}");
        let link = netsplit_lab::link(session.link_document(LinkTarget::Cursor, None, 10));
        let Decoded::Scenario(decoded) = decode(&link, catalog()) else { panic!("cannot decode {link}") };
        assert_eq!(decoded.actions.len(), 2, "{algorithm}");
        let mut reopened = Session::open(*decoded).expect("it opens");
        seek_to_end(&mut reopened);
        assert_eq!(reopened.trace_hash(), session.trace_hash(), "{algorithm}");
    }
}
