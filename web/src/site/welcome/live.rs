//! The card with the home page's live cluster.

use netsplit_lab::LegendEntry;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::teach::first_screen::FirstScreen;
use yew::prelude::*;

use super::action::suggested_action;
use super::metric::metric_card;
use super::tabs::pattern_bar;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::intent::ui::UiMsg;
use crate::session::run::model::Run;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::{icon, message_glyph};

/// Renders the card: the pattern tabs, `stage`, and the words and buttons around it.
pub fn live_cluster(run: &Run, ui: &Ui, stage: El, caption: El, dispatch: &Callback<Intent>) -> El {
    let screen = FirstScreen::from_scenario(&run.scenario);
    let screen = screen.as_ref();
    let intro = el("div")
        .class("live-intro")
        .child(el("h2").child(&run.scenario.title))
        .child(el("p").child(&run.scenario.notes));
    let is_playing = run.session.as_ref().is_some_and(|session| session.playback.playing);
    let play = el("button")
        .class("play")
        .attr("aria-label", raw_message(if is_playing { "transport-pause" } else { "transport-play" }))
        .emit_on_click(dispatch, PlaybackMsg::TogglePlay)
        .child(icon(if is_playing { "i-pause" } else { "i-play" }, "i16"));
    let workbench = el("button")
        .class("btn line live-workbench")
        .attr("aria-label", raw_message("first-workbench"))
        .emit_on_click(dispatch, UiMsg::OpenWorkbench)
        .child(icon("i-sliders", ""))
        .child(el("span").class("full").child(raw_message("first-workbench")))
        .child(el("span").class("short").child(raw_message("home-workbench")));
    let controls = el("div")
        .class("live-controls")
        .child(play)
        .child(screen.map(|screen| legend(run, screen)))
        .child(workbench);
    el("section")
        .class("live")
        .child(pattern_bar(run, ui, dispatch))
        .child(intro)
        .child(caption)
        .child(screen.map(|screen| metric_card(run, screen)))
        // `stage::controls` finds the main run's nodes in the first `.half`.
        .child(el("div").class("live-stage").child(el("div").class("half").child(stage)))
        .child(screen.map(|screen| suggested_action(run, screen, dispatch)))
        .child(controls)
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
        .class("live-legend")
        .attr("aria-label", raw_message("label-legend"))
        .children(kinds.iter().enumerate().filter_map(entry))
}
