//! Tests of playback and fault editing through the run's messages.

use netsplit_lab::default_scenario;
use netsplit_lab::scenario::{Duration, Fault, Target};

use super::actions::Effects;
use super::model::Run;
use super::undo::HistoryStep;
use crate::session::intent::edit::{DragHandle, RunMsg};
use crate::session::intent::playback::PlaybackMsg;
use crate::session::intent::selection::Selection;
use crate::session::simulation::Session;
use crate::session::simulation::panels::PanelOptions;
use crate::session::simulation::playback::Direction;

/// Returns a Raft run that is paused at 2 s.
fn raft() -> Run {
    let mut session = Session::open(default_scenario("leader_election", "raft")).expect("valid");
    let (unlimited_budget_ms, stopped_clock) = (f64::MAX, || 0.0);
    session.seek_eagerly(2_000_000_000, unlimited_budget_ms, stopped_clock);
    let mut run = Run::with_session(session);
    refresh(&mut run);
    run
}

fn refresh(run: &mut Run) {
    let session = run.session.as_mut().expect("open");
    run.panels = session.panels(PanelOptions { log_entries: 1, charts: true }).into();
    run.frame = session.frame();
}

fn session(run: &Run) -> &Session {
    run.session.as_ref().expect("open")
}

fn crash(node: &str) -> RunMsg {
    let mut fault = Fault::new(Duration::ZERO, "crash");
    fault.target = Target::Node(node.to_owned());
    RunMsg::InjectFault(fault)
}

#[test]
fn playback_messages_move_the_cursor_and_set_the_speed() {
    let mut run = raft();
    run.update_playback(PlaybackMsg::TogglePlay);
    assert!(session(&run).playback.playing);
    run.update_playback(PlaybackMsg::Seek(1_000_000_000));
    assert!(session(&run).playback.playing && session(&run).now() == 1_000_000_000);
    run.update_playback(PlaybackMsg::SeekBy(100_000_000));
    assert!(session(&run).playback.playing && session(&run).now() == 1_100_000_000);
    run.update_playback(PlaybackMsg::PauseAndSeekBy(-500_000_000));
    assert!(!session(&run).playback.playing && session(&run).now() == 600_000_000);
    let events = session(&run).event_count();
    run.update_playback(PlaybackMsg::StepEvent(Direction::Forward));
    assert_eq!(session(&run).event_count(), events + 1);
    run.update_playback(PlaybackMsg::SetSpeed(0.5));
    run.update_playback(PlaybackMsg::StepSpeed { faster: true });
    assert!((session(&run).playback.speed - 1.0).abs() < 1e-9);
    run.update_playback(PlaybackMsg::SetScrubbing(true));
    assert!(run.timeline_frozen);
    assert_eq!(Run::default().update_playback(PlaybackMsg::TogglePlay), None, "nothing is open");
}

#[test]
fn faults_can_be_injected_moved_and_removed() {
    let mut run = raft();
    assert_eq!(run.update(RunMsg::HealAll).toast.expect("a toast").text, "There are no faults to heal.");
    let effects = run.update(crash("n3"));
    assert_eq!((effects.new_fault, effects.run_changed), (Some(0), true));
    let refused = run.update(crash("n99"));
    assert!(refused.new_fault.is_none() && refused.toast.is_some_and(|toast| toast.text.contains("n99")));
    refresh(&mut run);
    // Nudge the fault 200 ms earlier, and then drag it 100 ms later.
    let fault_start = |run: &Run| session(run).fault(0).expect("the fault exists").at.nanos();
    let before = fault_start(&run);
    assert!(
        run.update(RunMsg::NudgeFault { index: 0, handle: DragHandle::Whole, delta_ns: -200_000_000 })
            .run_changed
    );
    assert!(fault_start(&run).abs_diff(before - 200_000_000) <= 1_000_000);
    refresh(&mut run);
    let before = fault_start(&run);
    run.update(RunMsg::StartFaultDrag {
        index: 0,
        handle: DragHandle::Whole,
        x: 10.0,
        ns_per_px: 1_000_000.0,
    });
    assert!(run.timeline_frozen && run.update(RunMsg::DragFaultTo(110.0)) == Effects::default());
    assert!(run.update(RunMsg::EndFaultDrag).run_changed && run.take_drag_click() && !run.take_drag_click());
    assert!(fault_start(&run).abs_diff(before + 100_000_000) <= 1_000_000 && !run.timeline_frozen);
    let effects = run.update(RunMsg::RemoveFault(0));
    assert_eq!(effects.select, Some(Selection::None));
    assert!(session(&run).fault(0).is_none());
}

#[test]
fn healing_several_faults_makes_no_branch() {
    let mut run = raft();
    for (node, until_secs) in [("n1", 3), ("n2", 4)] {
        run.update(crash(node));
        run.session.as_mut().expect("open").seek_eagerly(until_secs * 1_000_000_000, f64::MAX, || 0.0);
    }
    refresh(&mut run);
    let before = session(&run).document();
    assert_eq!(run.update(RunMsg::HealAll).toast.expect("a toast").text, "All faults healed.");
    let after = session(&run).document();
    assert!(after.branches.is_empty());
    assert_eq!(netsplit_lab::run::branches::diff::earliest_difference(&before, &after), Some(4_000_000_001));
}

#[test]
fn an_unopened_run_knows_the_faults_and_has_nothing_to_undo() {
    let mut run = Run::default();
    assert_eq!(run.find_fault("crash").map(|tool| tool.kind), Some("crash".to_owned()));
    assert!(run.find_fault("nonsense").is_none());
    run.refresh_undo_labels();
    assert_eq!([HistoryStep::Undo, HistoryStep::Redo].map(|step| run.step_label(step)), [None, None]);
}
