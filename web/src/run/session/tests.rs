//! What the page's keys and buttons do to a run, without a page.

use netsplit_lab::declared::shared;
use netsplit_lab::scenario::{Action, Decoded, Duration, Scenario, decode, read};
use netsplit_lab::{Experiment, Grade, default_scenario, gallery};

use super::Session;
use super::document::LinkTarget;

const SECOND: u64 = 1_000_000_000;

fn session(id: &str) -> Session {
    let entry = gallery().iter().find(|entry| entry.id == id).expect("in the gallery");
    Session::open(read(entry.json, shared()).expect("valid")).expect("it opens")
}

/// Pictures go by until nothing moves any more, or it stops.
fn watch(session: &mut Session, playing: bool) {
    let mut wall = 0.0;
    session.playback.speed = 50.0;
    session.playback.set_playing(playing);
    while session.seek_target.is_some() || session.playback.playing {
        wall += 16.0;
        session.tick(wall, 1e9, || 0.0);
    }
}

fn to_end(session: &mut Session) {
    session.seek(session.duration());
    watch(session, false);
}

/// Where the keys lead from the start on.
fn visited(session: &mut Session) -> Vec<u64> {
    to_end(session);
    session.seek(0);
    let mut all = Vec::new();
    loop {
        let before = session.now();
        session.jump_to_landmark(true);
        if session.now() == before || session.finished() {
            return all;
        }
        all.push(session.now());
    }
}

fn said(x: &Experiment, what: &str) -> u64 {
    let lines = x.log(0, 100_000);
    lines
        .iter()
        .find(|line| line.sentence.contains(what))
        .unwrap_or_else(|| panic!("nobody says {what}"))
        .time
}

#[test]
fn the_keys_visit_the_points_of_a_story_among_its_violations() {
    let mut lost = session("acknowledged-then-gone");
    let marks = visited(&mut lost);
    let x = lost.experiment();
    let violations = x.violations();
    assert!(!violations.is_empty() && violations.iter().all(|(_, time)| marks.contains(time)));
    for what in ["discards an acknowledged write", "acknowledged writes are gone", "it leads epoch 2"] {
        assert!(marks.contains(&said(x, what)), "{what}");
    }
    assert!(marks.contains(&(5 * SECOND)) && marks.contains(&(15 * SECOND)), "the fault begins and ends");

    let mut fenced = session("late-client-fencing");
    let marks = visited(&mut fenced);
    assert!(marks.contains(&said(fenced.experiment(), "refused n1: 33 < 34")), "{marks:?}");
}

#[test]
fn only_what_was_promised_stops_the_playback() {
    // Replicas that drift apart promise nothing else; acknowledged writes that go with a failover were never safe.
    for id in ["drift-apart", "acknowledged-then-gone"] {
        let mut session = session(id);
        watch(&mut session, true);
        let grades = session.experiment().violation_grades();
        assert!(session.finished() && session.take_stop_message().is_none(), "stopped at {}", session.now());
        assert!(!grades.is_empty() && grades.iter().all(|grade| *grade == Grade::NeverPromised));
    }
    let mut broken = session("broken-log-not-persisted");
    watch(&mut broken, true);
    assert!(!broken.finished() && broken.take_stop_message().is_some());
    assert!(broken.experiment().breach_grades().contains(&Grade::Broken));
}

#[test]
fn servers_join_and_leave_by_hand_and_travel_in_the_link() {
    let act = |kind: &str, node: Option<&str>| Action {
        kind: kind.to_owned(),
        node: node.map(str::to_owned),
        ..Action::default()
    };
    for (pattern, algorithm, joins, leaves) in [
        ("leader_election", "raft", "n6", "remove_node"),
        ("load_balancing", "round_robin", "b5", "decommission"),
        ("sharding", "consistent_hashing", "n6", "decommission"),
    ] {
        let mut scenario: Scenario = default_scenario(pattern, algorithm);
        scenario.duration = Duration::from_secs(12);
        let mut session = Session::open(scenario).expect("it opens");
        let status = |session: &Session| {
            let frame = session.frame();
            frame.nodes.iter().find(|node| node.name == joins).map(|node| node.status.clone())
        };
        assert_eq!(status(&session).as_deref(), Some("absent"), "{algorithm}");
        session.perform_action(act("add_node", None)).expect("one joins");
        let who = if pattern == "load_balancing" { "b1" } else { "n2" };
        session.perform_action(act(leaves, Some(who))).expect("one leaves");
        to_end(&mut session);
        assert_eq!(status(&session).as_deref(), Some("up"), "{algorithm}");
        let link = session.link(LinkTarget::Cursor, None, 10);
        let Decoded::Scenario(read) = decode(&link, shared()) else { panic!("a scenario: {link}") };
        assert_eq!(read.actions.len(), 2, "{algorithm}");
        let mut again = Session::open(*read).expect("it opens");
        to_end(&mut again);
        assert_eq!(again.trace_hash(), session.trace_hash(), "{algorithm}");
    }
}
