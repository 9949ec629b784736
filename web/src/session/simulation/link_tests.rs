//! Tests that a shared link shows the recipient exactly what the sender saw.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::default_scenario;
use netsplit_lab::scenario::{Compare, Decoded, Duration, Fault, Mode, Scenario, Target, decode};

use super::Session;
use super::document::LinkTarget;
use super::panels::PanelOptions;
use crate::play::verdict::availability::availability;
use crate::play::verdict::faults::fault_sentences;
use crate::session::intent::selection::Selection;
use crate::session::run::guarantees::Tone;

const SECOND: u64 = 1_000_000_000;
/// The wall-clock time between two ticks.
const FRAME_MS: f64 = 16.0;

/// Ticks until seeking has finished and the second run has caught up.
fn settle(session: &mut Session) {
    while session.seek_target.is_some() || session.is_catching_up() {
        session.tick(FRAME_MS, f64::INFINITY, || 0.0);
    }
    session.tick(FRAME_MS, f64::INFINITY, || 0.0);
}

fn open(scenario: Scenario) -> Session {
    let mut session = Session::open(scenario).expect("valid");
    settle(&mut session);
    session
}

fn open_link(link: &str) -> Session {
    let Decoded::Scenario(scenario) = decode(link, catalog()) else { panic!("the link should decode") };
    open(*scenario)
}

/// Returns a load balancing scenario in which one backend pauses. Two choices beats round robin only at
/// first.
fn paused_backend_scenario() -> Scenario {
    let mut scenario = default_scenario("load_balancing", "round_robin");
    (scenario.workload.mode, scenario.workload.rate) = (Mode::Open, 60.0);
    let mut pause = Fault::new(Duration::from_secs(6), "pause");
    pause.target = Target::Node("b1".to_owned());
    scenario.faults.push(pause);
    scenario
}

/// Returns all the data that the page turns into text and numbers.
fn visible_state(session: &mut Session) -> Vec<String> {
    let panels = session.panels(PanelOptions { log_entries: 24, charts: true });
    let frame = session.frame();
    let cells =
        (availability(&panels.operations), fault_sentences(&frame, &panels.active_faults, &panels.bands));
    let mut state = vec![format!("{panels:?}"), format!("{cells:?}"), format!("{frame:?}")];
    if let Some(results) = session.comparison_results() {
        state.push(format!("{:?} {:?}", results.titles, results.compared_until));
        state.push(format!("{:?} {:?} {:?}", results.charts, results.bands, results.amounts));
        state.push(format!("{:?} {:?} {:?}", results.latency_curves, results.rows, results.verdicts));
        state.push(format!("{:?} {:?}", results.consistency, results.invariant_violations));
    }
    state
}

#[test]
fn link_reproduces_a_comparison() {
    let mut sender = open(paused_backend_scenario());
    sender
        .start_comparison(Compare { algorithm: Some("two_choices".to_owned()), ..Compare::default() })
        .expect("valid");
    for (viewed_until, cursor) in [(20, 5), (20, 12), (9, 9)] {
        sender.seek(viewed_until * SECOND);
        settle(&mut sender);
        sender.seek(cursor * SECOND);
        settle(&mut sender);
        let mut recipient =
            open_link(&netsplit_lab::link(sender.link_document(LinkTarget::Cursor, None, 10)));
        assert_eq!(recipient.now(), cursor * SECOND);
        for (sent, received) in visible_state(&mut sender).iter().zip(visible_state(&mut recipient)) {
            assert_eq!(*sent, received, "at {cursor} s of {viewed_until} s");
        }
    }
}

#[test]
fn link_reproduces_a_run_and_its_selection() {
    let mut scenario = default_scenario("leader_election", "raft");
    let mut crash = Fault::new(Duration::from_secs(8), "crash");
    crash.target = Target::Node("n1".to_owned());
    scenario.faults.push(crash);
    let mut sender = open(scenario);
    sender.seek(15 * SECOND);
    settle(&mut sender);
    sender.seek(7 * SECOND);
    let frame = sender.frame();
    let node = Selection::Node(frame.nodes[2].id);
    let mut recipient = open_link(&netsplit_lab::link(sender.link_document(
        LinkTarget::Cursor,
        node.to_link_name(&frame),
        30,
    )));
    assert_eq!(visible_state(&mut sender), visible_state(&mut recipient));
    let selected = recipient.linked_selection.take().expect("the link includes the selection");
    assert_eq!(
        (Selection::from_link_name(&selected, &recipient.frame()), recipient.linked_chart_window),
        (node, Some(30))
    );
    let message = Selection::Message(Box::new(frame.messages[0].clone()));
    let link = Selection::Link(frame.nodes[0].id, frame.nodes[1].id);
    for selection in [message, link, Selection::None] {
        let name = selection.to_link_name(&frame).unwrap_or_default();
        assert_eq!(Selection::from_link_name(&name, &frame), selection);
    }
}

/// Requests that hang are a warning, even before they time out.
#[test]
fn hanging_requests_lead_the_status_line() {
    for (pattern, algorithm) in [("leader_election", "raft"), ("load_balancing", "round_robin")] {
        let mut scenario = default_scenario(pattern, algorithm);
        scenario.workload.timeout = Duration::from_secs(30);
        let mut pause_all = Fault::new(Duration::from_secs(8), "pause");
        pause_all.target =
            Target::Role(if pattern == "leader_election" { "server" } else { "backend" }.to_owned());
        scenario.faults.push(pause_all);
        let mut session = open(scenario);
        let mut availability_at = |tenths_of_second: u64| {
            session.seek(tenths_of_second * SECOND / 10);
            settle(&mut session);
            let panels = session.panels(PanelOptions::default());
            let status = availability(&panels.operations);
            (status.tone, status.text)
        };
        assert_eq!(
            availability_at(79),
            (Tone::Ok, "All requests succeeded in the last second".to_owned()),
            "{algorithm}"
        );
        // The one-second window still includes answers from before the pause.
        let (tone, title) = availability_at(89);
        assert!(tone == Tone::Warn && title.ends_with(" overdue"), "{algorithm}: {title}");
        assert_eq!(
            availability_at(95),
            (Tone::Warn, "No request was answered in the last second".to_owned())
        );
        let (tone, title) = availability_at(600);
        assert!(tone != Tone::Ok && title.ends_with(" in this run"), "{algorithm}: {title}");
    }
}

#[test]
fn a_link_reaches_a_distant_cursor_over_several_frames() {
    let mut scenario = default_scenario("load_balancing", "round_robin");
    (scenario.workload.mode, scenario.workload.rate) = (Mode::Open, 200.0);
    scenario.duration = Duration::from_secs(400);
    let mut sender = netsplit_lab::Experiment::open(&scenario).expect("valid");
    sender.seek(300 * SECOND);
    sender.step();
    let mut recipient = Session::open(sender.scenario()).expect("valid");
    assert!(recipient.seek_target.is_some() && recipient.now() < sender.now(), "{}", sender.events());
    settle(&mut recipient);
    assert_eq!((recipient.now(), recipient.event_count()), (sender.now(), sender.events()));
    assert!(!recipient.hash_mismatch);
}
