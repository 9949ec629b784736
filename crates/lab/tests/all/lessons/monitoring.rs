//! The dashboards in the lesson on monitoring show what its answers say.

use netsplit_lab::present::monitoring;
use netsplit_lab::teach::lesson::{SolvedRun, solve};

use super::{load, open_step};

#[test]
fn each_dashboard_differs_from_the_truth_as_the_lesson_claims() {
    let (document, lesson) = &load("lesson-monitoring");
    // The step, and the ranges of the dashboard's value and of the true value when its goal is reached.
    let claims = [
        (1, 2.0..=2.0, 2.0..=2.0),
        (3, 7.5..=9.0, 11.5..=12.5),
        (5, 0.248..=0.249, 0.110..=0.111),
        (6, 0.0..=0.05, 0.2..=0.5),
        (8, 2.0..=2.0, 3.0..=3.0),
    ];
    for (step, expected_value, expected_truth) in claims {
        let goal = lesson.steps[step - 1].goal.as_ref().expect("a goal");
        let SolvedRun { experiment: run, .. } =
            solve(open_step(document, lesson, step - 1), goal, &goal.solution).expect("a solution");
        let dashboard = monitoring::dashboard(&run).expect("a monitored run");
        let panel = dashboard.config().panel;
        let interval = panel.step.expect("a step").nanos();
        let time = run.now() - run.now() % interval;
        let lines = dashboard.query_range(&panel.query, time, time, interval).expect("a valid query");
        let value = lines.first().map_or(0.0, |line| line.points[0].1);
        let (_, truth) = dashboard.truth(&panel.truth, 0).pop().expect("a true value");
        assert!(
            expected_value.contains(&value) && expected_truth.contains(&truth),
            "{step}: {value}, {truth}"
        );
    }
}

#[test]
fn the_query_that_the_student_types_peaks_at_the_right_answer() {
    let (document, lesson) = &load("lesson-monitoring");
    let run = open_step(document, lesson, 3);
    let dashboard = monitoring::dashboard(&run).expect("a monitored run");
    let lines = dashboard.query_range("sum(http_requests_total)", 0, run.now(), 5_000_000_000);
    let peak = lines.expect("a valid query")[0].points.iter().fold(0.0, |peak, point| point.1.max(peak));
    assert!((1050.0..1150.0).contains(&peak), "{peak}");
}
