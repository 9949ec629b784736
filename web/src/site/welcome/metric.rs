//! The live cluster's one metric.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::teach::first_screen::FirstScreen;

use crate::session::run::model::Run;
use crate::session::simulation::Session;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::svg::{path, px};

/// The number of values in the sparkline.
const SPARKLINE_POINTS: usize = 60;
/// The size of the sparkline's plot area (px).
const SPARKLINE_WIDTH: f64 = 96.0;
const SPARKLINE_HEIGHT: f64 = 24.0;
/// The minimum value at the top of the sparkline, so that a single key or write does not look like a spike.
const SPARKLINE_MIN_RANGE: f64 = 8.0;

/// Renders the featured metric: its current value, its trend and a sparkline.
pub fn metric_card(run: &Run, screen: &FirstScreen) -> El {
    // The chart data is only computed once the panels are open, so query the experiment directly.
    let recent = |session: &Session| {
        session.experiment().time_series().recent_values(&screen.number, SPARKLINE_POINTS)
    };
    let values = run.session.as_ref().map_or_else(Vec::new, recent);
    let mean = values.iter().sum::<f64>() / f64::max(values.len() as f64, 1.0);
    // Put the mean at half height, unless that would cut off a peak.
    let y_max = values.iter().copied().fold(f64::max(2.0 * mean, SPARKLINE_MIN_RANGE), f64::max);
    let y = |value: f64| SPARKLINE_HEIGHT * (1.0 - value / y_max);
    let mut path_data = String::new();
    let mut x = 0.0;
    let mut latest = mean;
    for value in &values {
        path_data.push_str(if path_data.is_empty() { "M" } else { "L" });
        path_data.push_str(&px(x));
        path_data.push(' ');
        path_data.push_str(&px(y(*value)));
        x += SPARKLINE_WIDTH / SPARKLINE_POINTS as f64;
        latest = *value;
    }
    // The figures about requests are those of the status line. The trend follows the sparkline, which reacts sooner.
    let second = run.session.as_ref().map(|session| session.experiment().last_second()).unwrap_or_default();
    let current = match screen.number.as_str() {
        "ok" => second.rate(second.ok),
        "p99" => second.p99.unwrap_or(latest),
        _ => latest,
    };
    let dot = el("circle").attr("cx", px(x)).attr("cy", px(y(latest))).attr("r", "3");
    let sparkline = el("svg")
        .attr("viewBox", "0 0 100 26")
        .attr("aria-hidden", true)
        .child(path("ln soft", path_data))
        .child(dot);
    let trend_id = if latest > mean * 1.5 + 1.0 {
        "first-rising"
    } else if latest < mean * 0.5 - 1.0 {
        "first-falling"
    } else {
        "first-steady"
    };
    let value_text = format!("{} {}", format::number(current), screen.unit).trim_end().to_owned();
    el("div")
        .class("live-metric")
        .child(el("p").child(&screen.label))
        .child(el("b").child(value_text))
        .child(el("small").class("sr").child(translate(trend_id, &[])))
        .child(sparkline)
}
