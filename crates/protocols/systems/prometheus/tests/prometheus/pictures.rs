//! The stories' pictures show what their captions say.

use netsplit_lab::present::stage::stage_snapshot;
use netsplit_sim::scene::{Board, Scene, Tone, Tracks};
use netsplit_testkit::documents;
use netsplit_testkit::stories::{run_until, story};
use serde_json::json;

use crate::prometheus::rule_files::outage;

fn scene(name: &str, second: u64) -> Scene {
    let run = run_until(&story(&format!("prometheus-{name}")), second);
    stage_snapshot(&run, &run.frame(), None, &[]).scene
}

fn board(name: &str, second: u64) -> Tracks {
    let Some(Board::Clocks(board)) = scene(name, second).board else { panic!("{name} has no board") };
    board
}

#[test]
fn a_counter_that_falls_is_drawn_falling() {
    for (name, second, expected) in [("restart", 61, [30, 45]), ("sum-before-rate", 211, [195, 210])] {
        let graph = &board(name, second).graphs[1];
        let drop = &graph.curves.iter().find(|curve| curve.id == "drop").unwrap().segments[0];
        assert_eq!([drop[0].position, drop[1].position], expected.map(|second| second * 1_000_000_000));
        assert!(drop[1].value < drop[0].value);
    }
}

#[test]
fn each_discarded_alert_is_marked() {
    let rows = board("for-restarts", 861).rows;
    assert_eq!(rows.iter().flat_map(|row| &row.spans).filter(|span| span.id == "timer-reset").count(), 2);
}

#[test]
fn missing_data_warns_only_after_the_line_has_ended() {
    assert_eq!(scene("no-data", 181).counters[0].tone, Tone::Warning);
    assert_eq!(scene("restart", 31).counters[0].tone, Tone::Normal);
}

#[test]
fn a_board_with_many_rules_shows_the_active_alerts_and_the_delay_of_their_page() {
    let mut rules: Vec<_> =
        (0..40).map(|index| json!({"alert": format!("Quiet{index}"), "expr": "up > 1"})).collect();
    rules.extend([
        json!({"alert": "Watchdog", "expr": "vector(1)"}),
        json!({"alert": "Down", "expr": "up == 0"}),
    ]);
    let run = documents::run(&outage(&json!({"rules": rules})));
    let Some(Board::Clocks(board)) = stage_snapshot(&run, &run.frame(), None, &[]).scene.board else {
        panic!("no board")
    };
    let [_, _, _, down, _, _, _, _, _, pager] = &board.rows[..] else { panic!("{} rows", board.rows.len()) };
    assert_eq!((down.spans.last().unwrap().to, pager.spans[0].to), (15_000_000_000, 8_001_000_000));
}
