//! A link shows its reader what its maker saw.

use netsplit_lab::scenario::{Compare, Decoded, Duration, Fault, Mode, Scenario, Target, decode};
use netsplit_lab::{Frame, declared, default_scenario};

use super::Session;
use super::document::LinkTarget;
use super::panels::PanelOptions;
use crate::shell::model::Selection;
use crate::verdict::model::{Tone, verdict_cells};

const SECOND: u64 = 1_000_000_000;

/// Lets it work until it stands still.
fn settle(session: &mut Session) {
    while session.seek_target.is_some() || session.is_catching_up() {
        session.tick(16.0, f64::INFINITY, || 0.0);
    }
    session.tick(16.0, f64::INFINITY, || 0.0);
}

fn open(scenario: Scenario) -> Session {
    let mut session = Session::open(scenario).expect("valid");
    settle(&mut session);
    session
}

fn follow(link: &str) -> Session {
    let Decoded::Scenario(scenario) = decode(link, declared::shared()) else { panic!("a link") };
    open(*scenario)
}

/// Balancers, one of whose backends falls silent; the other run is better at first only.
fn scenario() -> Scenario {
    let mut scenario = default_scenario("load_balancing", "round_robin");
    (scenario.workload.mode, scenario.workload.rate) = (Mode::Open, 60.0);
    let mut pause = Fault::new(Duration::from_secs(6), "pause");
    pause.target = Target::Node("b1".to_owned());
    scenario.faults.push(pause);
    scenario
}

/// Everything that the page makes sentences and numbers of.
fn seen(session: &mut Session) -> Vec<String> {
    let panels = session.panels(PanelOptions { log_entries: 24, charts: true });
    let frame = session.frame();
    let cells = verdict_cells(
        panels.consistency.as_ref(),
        &panels.operations,
        panels.availability_grade,
        &frame,
        &panels.faults,
    );
    let mut seen = vec![format!("{panels:?}"), format!("{cells:?}"), format!("{frame:?}")];
    if let Some(results) = session.comparison_results() {
        seen.push(format!("{:?} {:?}", results.titles, results.compared_until));
        seen.push(format!("{:?} {:?} {:?}", results.charts, results.bands, results.amounts));
        seen.push(format!("{:?} {:?} {:?}", results.latency_curves, results.rows, results.verdicts));
        seen.push(format!("{:?} {:?}", results.consistency, results.breaches));
    }
    seen
}

#[test]
fn a_shared_comparison_says_the_same() {
    let mut maker = open(scenario());
    maker
        .start_comparison(Compare { algorithm: Some("two_choices".to_owned()), ..Compare::default() })
        .expect("valid");
    for (seen_up_to, moment) in [(20, 5), (20, 12), (9, 9)] {
        maker.seek(seen_up_to * SECOND);
        settle(&mut maker);
        maker.seek(moment * SECOND);
        settle(&mut maker);
        let mut reader = follow(&maker.link(LinkTarget::Cursor, None, 10));
        assert_eq!(reader.now(), moment * SECOND);
        for (mine, theirs) in seen(&mut maker).iter().zip(seen(&mut reader)) {
            assert_eq!(*mine, theirs, "at {moment} s of {seen_up_to} s");
        }
    }
}

#[test]
fn a_link_of_one_run_says_the_same() {
    let mut scenario = default_scenario("leader_election", "raft");
    let mut crash = Fault::new(Duration::from_secs(8), "crash");
    crash.target = Target::Node("n1".to_owned());
    scenario.faults.push(crash);
    let mut maker = open(scenario);
    maker.seek(15 * SECOND);
    settle(&mut maker);
    maker.seek(7 * SECOND);
    let frame = maker.frame();
    let node = Selection::Node(frame.nodes[2].id);
    let mut reader = follow(&maker.link(LinkTarget::Cursor, node.to_link_name(&frame), 30));
    assert_eq!(seen(&mut maker), seen(&mut reader));
    let selected = reader.linked_selection.take().expect("it travels");
    assert_eq!(
        (Selection::from_link_name(&selected, &reader.frame()), reader.linked_chart_window),
        (node, Some(30))
    );
    let message = Selection::Message(Box::new(frame.messages[0].clone()));
    let link = Selection::Link(frame.nodes[0].id, frame.nodes[1].id);
    for selection in [message, link, Selection::None] {
        let name = selection.to_link_name(&frame).unwrap_or_default();
        assert_eq!(Selection::from_link_name(&name, &frame), selection);
    }
}

/// Nobody is answered, and nothing has failed yet.
#[test]
fn clients_that_hang_are_not_answered() {
    for (pattern, algorithm) in [("leader_election", "raft"), ("load_balancing", "round_robin")] {
        let mut scenario = default_scenario(pattern, algorithm);
        scenario.workload.timeout = Duration::from_secs(30);
        let mut all = Fault::new(Duration::from_secs(8), "pause");
        all.target = Target::Role(if pattern == "leader_election" { "server" } else { "backend" }.to_owned());
        scenario.faults.push(all);
        let mut session = open(scenario);
        let mut cell = |at: u64| {
            session.seek(at * SECOND / 10);
            settle(&mut session);
            let panels = session.panels(PanelOptions::default());
            let cells =
                verdict_cells(None, &panels.operations, panels.availability_grade, &Frame::default(), &[]);
            (cells[1].tone, cells[1].title.clone())
        };
        assert_eq!(cell(79), (Tone::Ok, "100% answered in the last second".to_owned()), "{algorithm}");
        // Less than a second later most of the last second is from before.
        let (tone, title) = cell(89);
        assert!(tone == Tone::Warn && !title.starts_with("100%"), "{algorithm}: {title}");
        assert_eq!(cell(95), (Tone::Warn, "No answer in the last second".to_owned()));
        let (tone, title) = cell(600);
        assert!(tone != Tone::Ok && title.ends_with("in the whole run"), "{algorithm}: {title}");
    }
}
