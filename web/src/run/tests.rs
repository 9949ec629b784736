use netsplit_lab::default_scenario;
use netsplit_lab::scenario::{Duration, Fault, Target};

use super::*;
use crate::model::block::Grip;
use crate::model::ui::Selection;

/// Raft after two seconds, standing still.
fn raft() -> Run {
    let mut session = Session::open(default_scenario("leader_election", "raft")).expect("valid");
    session.return_to(2_000_000_000, f64::MAX, || 0.0);
    let mut run = Run::of(session);
    look(&mut run);
    run
}

fn look(run: &mut Run) {
    let session = run.session.as_mut().expect("open");
    run.panels = session.panels(None, (1, 0), true).into();
    run.frame = session.frame();
}

fn session(run: &Run) -> &Session {
    run.session.as_ref().expect("open")
}

fn crash(node: &str) -> RunDeed {
    let mut fault = Fault::new(Duration::ZERO, "crash");
    fault.target = Target::Node(node.to_owned());
    RunDeed::Inject(fault)
}

#[test]
fn time_moves_and_stops_where_it_is_told_to() {
    let mut run = raft();
    run.time(TimeDeed::Toggle);
    assert!(session(&run).playback.playing);
    run.time(TimeDeed::Seek(1_000_000_000));
    assert!(session(&run).playback.playing && session(&run).now() == 1_000_000_000);
    run.time(TimeDeed::Slide(100_000_000));
    assert!(session(&run).playback.playing && session(&run).now() == 1_100_000_000);
    run.time(TimeDeed::SeekBy(-500_000_000));
    assert!(!session(&run).playback.playing && session(&run).now() == 600_000_000);
    let events = session(&run).events();
    run.time(TimeDeed::Step(true));
    assert_eq!(session(&run).events(), events + 1);
    run.time(TimeDeed::Speed(0.5));
    run.time(TimeDeed::Nudge(true));
    assert!((session(&run).playback.speed - 1.0).abs() < 1e-9);
    run.time(TimeDeed::Hold(true));
    assert!(run.held);
    assert_eq!(Run::default().time(TimeDeed::Toggle), None, "nothing is open");
}

#[test]
fn what_is_broken_can_be_healed_moved_and_taken_out() {
    let mut run = raft();
    assert_eq!(run.does(RunDeed::HealAll).said.expect("said").text, "Nothing to heal.");
    let done = run.does(crash("n3"));
    assert_eq!((done.made, done.changed), (Some(0), true));
    let refused = run.does(crash("n99"));
    assert!(refused.made.is_none() && refused.said.is_some_and(|said| said.text.contains("n99")));
    look(&mut run);
    // By keys a fifth of a second earlier; by a hand a tenth of a second later.
    let at = |run: &Run| session(run).fault(0).expect("there").at.0;
    let was = at(&run);
    assert!(run.does(RunDeed::Block(0, Grip::Whole, -200_000_000)).changed);
    assert!(at(&run).abs_diff(was - 200_000_000) <= 1_000_000);
    look(&mut run);
    let was = at(&run);
    run.does(RunDeed::Grab(0, Grip::Whole, 10.0, 1_000_000.0));
    assert!(run.held && run.does(RunDeed::GrabTo(Some(110.0))) == Done::default());
    assert!(run.does(RunDeed::GrabTo(None)).changed && run.take_drag() && !run.take_drag());
    assert!(at(&run).abs_diff(was + 100_000_000) <= 1_000_000 && !run.held);
    let done = run.does(RunDeed::Remove(0));
    assert_eq!(done.selects, Some(Selection::None));
    assert!(session(&run).fault(0).is_none());
}

#[test]
fn a_tool_is_a_fault_or_an_action_of_the_algorithm() {
    let mut run = Run::default();
    assert_eq!(run.tool("crash").map(|tool| tool.kind), Some("crash".to_owned()));
    assert_eq!(run.tool("remove_node").map(|tool| tool.kind), Some("remove_node".to_owned()));
    assert!(run.tool("nonsense").is_none());
    run.tell_steps();
    assert_eq!(run.steps, [None, None]);
}
