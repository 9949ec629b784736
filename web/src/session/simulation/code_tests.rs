//! Tests that edits and steps through slow user-written code finish over several frames.

use netsplit_lab::catalog::declarations::catalog;

use super::Session;
use super::playback::Direction;

const CURSOR: u64 = 50_000_000;

/// Opens a run with an active fault, and rewinds it. One event exceeds the budget of an edit.
fn slow_session() -> Session {
    let json = r#"{
        "version": 1, "seed": 1, "duration": "2s",
        "faults": [{ "at": "1ms", "kind": "pause", "node": "n1" }],
        "system": { "pattern": "code", "algorithm": "code_echo", "nodes": 2, "code":
            "node.on('echo', () => {}); setInterval(() => {}, 10); if (node.id === 'n0') setTimeout(() => { for (let i = 0; i < 1e6; i++); }, 5);" }
    }"#;
    let scenario = netsplit_lab::scenario::read(json, catalog()).expect("a valid scenario");
    let mut session = Session::open(scenario).expect("a valid scenario");
    session.playback.set_playing(false);
    for time in [2 * CURSOR, CURSOR] {
        session.seek(time);
        finish_seek(&mut session);
    }
    session
}

fn finish_seek(session: &mut Session) {
    while session.seek_target.is_some() {
        session.tick(16.0, 0.0, || 0.0);
    }
}

#[test]
fn an_edit_during_the_replay_of_another_applies_at_the_same_cursor() {
    let mut session = slow_session();
    let fault = session.fault(0).expect("a fault");
    session.heal(0).expect("room for a branch");
    assert!(session.now() < CURSOR);
    session.fork().expect("room for a branch");
    session.inject(fault).expect("a valid fault");
    finish_seek(&mut session);
    // Showing the effect of an edit takes 2 ns.
    assert_eq!((session.now(), session.active_faults()), (CURSOR + 4, vec![1]));
    assert_eq!(session.branches.list().len(), 3);
}

#[test]
fn steps_count_from_the_target_of_a_pending_step() {
    let mut session = slow_session();
    let event = session.event_count();
    session.seek(0);
    session.interrupted_seek = Some(netsplit_lab::SeekTarget::Event(event));
    session.seek_target = Some(CURSOR);
    for direction in [Direction::Backward, Direction::Backward, Direction::Forward] {
        session.step(direction);
    }
    finish_seek(&mut session);
    assert_eq!(session.event_count(), event - 1);
}
