//! The stories produce the numbers that their captions state.

use netsplit_lab::Experiment;
use netsplit_lab::present::frame::inspect_node;
use netsplit_lab::present::monitoring;
use netsplit_sim::time::SECOND;
use netsplit_testkit::stories::{run_to_end, story};

use crate::prometheus::{notifications, value};

/// Runs a story, and its replay with the fix.
fn runs(name: &str) -> (Experiment, Experiment) {
    let story = story(&format!("prometheus-{name}"));
    (run_to_end(&story), run_to_end(&story.with_fix().unwrap()))
}

fn panel(run: &Experiment, second: u64) -> Option<f64> {
    value(run, &monitoring::dashboard(run).unwrap().config().panel.query, second)
}

#[test]
fn a_crash_is_paged_and_resolved() {
    assert_eq!(notifications(&run_to_end(&story("prometheus-introduction"))), [(112_501, 1), (172_501, 0)]);
}

#[test]
fn a_restart_lowers_the_rate() {
    let (run, fixed) = runs("restart");
    let samples = [15, 30, 45, 60].map(|second| value(&run, "sum(http_requests_total)", second));
    assert_eq!(samples, [150.0, 300.0, 10.0, 160.0].map(Some));
    assert_eq!((panel(&run, 60), panel(&fixed, 60)), (Some(6.8889), Some(9.2727)));
    assert_eq!(run.report().metrics.operations.failed, 0);
}

#[test]
fn the_rate_of_a_sum_invents_requests() {
    let (run, fixed) = runs("sum-before-rate");
    assert_eq!([195, 210].map(|second| value(&run, "requests:sum", second)), [10_000.0, 9_000.0].map(Some));
    assert_eq!((panel(&run, 210), panel(&fixed, 210)), (Some(200.0), Some(0.0)));
}

#[test]
fn percentiles_cannot_be_averaged() {
    let (run, fixed) = runs("average-percentiles");
    assert_eq!([0, 1].map(|app| inspect_node(&run, app).facts[0].value.clone()), ["9900", "100"]);
    assert_eq!((panel(&run, 90), panel(&fixed, 90)), (Some(0.505), Some(0.01)));
}

#[test]
fn a_quantile_is_interpolated_within_its_bucket() {
    let (run, fixed) = runs("wide-buckets");
    assert_eq!((panel(&run, 60), panel(&fixed, 60)), (Some(0.2485), Some(0.1198)));
}

#[test]
fn an_alert_resolves_when_its_data_vanishes() {
    let (run, fixed) = runs("no-data");
    assert_eq!((panel(&run, 180), value(&run, "absent(http_requests_total)", 105)), (None, Some(1.0)));
    assert_eq!(notifications(&run), [(52_501, 1), (172_501, 0)]);
    assert_eq!(value(&fixed, r#"ALERTS{alertname="TargetDown",alertstate="firing"}"#, 200), Some(1.0));
}

#[test]
fn the_default_delays_add_up_to_seven_minutes() {
    let (run, fixed) = runs("late-page");
    assert_eq!((notifications(&run), notifications(&fixed)), (vec![(480_001, 1)], vec![(172_501, 1)]));
}

#[test]
fn one_good_evaluation_restarts_the_pending_period() {
    let (run, fixed) = runs("for-restarts");
    let alerts = monitoring::dashboard(&run).unwrap().alerts();
    let periods: Vec<_> = alerts.iter().map(|alert| (alert.pending_at / SECOND, alert.firing_at)).collect();
    assert_eq!(periods, [(90, None), (390, None), (690, None)]);
    assert_eq!(notifications(&fixed), [(480_001, 1)]);
}

#[test]
fn an_outage_between_scrapes_is_invisible() {
    let (run, fixed) = runs("between-scrapes");
    assert_eq!([&run, &fixed].map(|run| value(run, "min_over_time(up[5m])", 200)), [Some(1.0), Some(0.0)]);
    assert_eq!((run.report().metrics.operations.failed, notifications(&fixed)), (20, Vec::new()));
}
