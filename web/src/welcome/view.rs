//! The overlays of the welcome screen: its title, metric, common questions and legend.
//!
//! `lab` calls this screen the [`FirstScreen`], and its message ids start with `first-`.

use netsplit_lab::LegendEntry;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::teach::first_screen::FirstScreen;
use yew::prelude::*;

use super::action::{first_edit_time, suggested_action};
use crate::code::entry::CODE_FRAGMENT;
use crate::msg::Msg;
use crate::run::model::Run;
use crate::run::session::Session;
use crate::shell::model::ShellMsg;
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::{icon, message_glyph};
use crate::widgets::svg::{path, px};

/// Questions that visitors often have, each as a message id and the URL that answers it.
const COMMON_QUESTIONS: [(&str, &str); 4] = [
    ("first-ask-crash", "?scenario=leader-crash"),
    ("first-ask-write", "?scenario=acknowledged-then-gone"),
    ("first-ask-cap", "#glossary/cap"),
    ("first-ask-join", "?scenario=one-more-shard"),
];
/// The number of values in the sparkline.
const SPARKLINE_POINTS: usize = 60;
/// The size of the sparkline's plot area (px).
const SPARKLINE_WIDTH: f64 = 300.0;
const SPARKLINE_HEIGHT: f64 = 36.0;
/// The minimum value at the top of the sparkline, so that a single key or write does not look like a spike.
const SPARKLINE_MIN_RANGE: f64 = 8.0;

/// Renders everything that surrounds the stage on the welcome screen.
pub fn welcome_view(run: &Run, dispatch: &Callback<Msg>) -> El {
    let Some(screen) = FirstScreen::from_scenario(&run.scenario) else { return fragment() };
    let about = el("div")
        .class("tagline")
        .child(translate("first-about", &[]))
        .child(" ")
        .child(el("span").child(translate("first-about-more", &[])).child(" "))
        .child(el("a").attr("href", "#course").child(translate("first-course", &[])))
        .child(" ")
        .child(el("a").attr("href", CODE_FRAGMENT).child(translate("editor-name", &[])));
    let intro = el("div")
        .class("hello")
        .child(about)
        .child(el("h1").child(&run.scenario.title))
        .child(el("p").child(&run.scenario.notes));
    let questions = first_edit_time(run).is_none().then(common_questions);
    fragment()
        .child(intro)
        .child(metric_card(run, &screen))
        .child(suggested_action(run, &screen, dispatch))
        .child(questions)
        .child(legend(run, &screen))
}

/// Renders links that answer the [`COMMON_QUESTIONS`].
fn common_questions() -> El {
    let link = |(text_id, href): &(&str, &'static str)| {
        el("li").child(el("a").attr("href", *href).child(translate(text_id, &[])))
    };
    el("nav")
        .class("asks")
        .attr("aria-label", translate("first-asks", &[]))
        .child(el("h2").child(translate("first-asks", &[])))
        .child(el("ul").children(COMMON_QUESTIONS.iter().map(link)))
}

/// Renders the legend of message types, with the scenario's beginner-friendly descriptions.
fn legend(run: &Run, screen: &FirstScreen) -> El {
    let kinds = run.session.as_ref().map_or(&[][..], |session| &session.legend);
    let entry = |(index, kind): (usize, &LegendEntry)| {
        // Two kinds can have the same label in a translation.
        if kinds[..index].iter().any(|other| other.label == kind.label) {
            return None;
        }
        let (_, description) = screen.legend.iter().find(|(label, _)| *label == kind.label)?;
        Some(el("li").child(message_glyph(kind)).child(description))
    };
    el("ul")
        .class("legend plain")
        .attr("aria-label", raw_message("label-legend"))
        .children(kinds.iter().enumerate().filter_map(entry))
}

/// Renders the featured metric: its current value, its trend and a sparkline.
fn metric_card(run: &Run, screen: &FirstScreen) -> El {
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
    let dot = el("circle").attr("cx", px(x)).attr("cy", px(y(latest))).attr("r", "4");
    let sparkline = el("svg")
        .attr("viewBox", "0 0 310 40")
        .attr("aria-hidden", true)
        .child(path("gridl", format!("M0 39.500H{SPARKLINE_WIDTH}")))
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
        .class("watch")
        .child(el("h2").child(&screen.label))
        .child(el("b").child(value_text).child(el("small").child(translate(trend_id, &[]))))
        .child(sparkline)
}

/// Renders the button next to the playback controls that opens the workbench.
pub fn workbench_button(dispatch: &Callback<Msg>) -> El {
    let label = el("span").class("word").child(translate("first-workbench", &[]));
    el("button")
        .class("btn line bench")
        .emit_on_click(dispatch, ShellMsg::OpenWorkbench)
        .child(icon("i-sliders", ""))
        .child(label)
}
