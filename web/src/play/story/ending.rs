//! The card at the end of a story, which gives the cause and the fix.
//!
//! If the story has no `ending`, or the user has changed what happens, the card shows the `impact` on clients
//! instead.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::{Ending, Scenario};
use netsplit_lab::teach::counterexample::STORY_TOPIC;
use yew::prelude::*;

use super::impact::impact_summary;
use super::model::StoryMsg;
use super::next::next_story_button;
use super::view::session_and_lookahead;
use crate::inspect::monitoring::entry::add_prometheus_button;
use crate::inspect::search::entry::return_button;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::run::model::Run;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// The topic of stories that model a real outage. Their notes name the source, and the inputs that are invented.
pub const INCIDENT_TOPIC: &str = "incident";

/// Renders the card once the run has finished.
pub fn ending_card(run: &Run, ui: &Ui, score: Option<El>, dispatch: &Callback<Intent>) -> Option<El> {
    let (session, lookahead) = session_and_lookahead(run).filter(|(session, _)| session.finished())?;
    let ending = session.ending();
    let (name_id, body) = match ending {
        Some(ending) => ("ending-summary", conclusion(ending, &run.scenario)),
        None if !run.has_clients() && ui.presenting => return None,
        None if !run.has_clients() => ("ending-summary", el("h2").child(translate("pace-end", &[]))),
        None => ("ending-name", impact_summary(run, lookahead, lookahead.ending()?)),
    };
    let has_replay = ending.is_some_and(|ending| ending.replay.is_some());
    // An embed and a presentation stay with their story.
    let can_leave = ui.mode == Mode::Story && !ui.presenting;
    // Without clients, the dashboard shows only which targets are up.
    let has_dashboard = run.has_clients() || !run.scenario.faults.is_empty();

    let button = |class: &'static str, msg: Intent, icon_id: &str, label_id: &str| {
        el("button")
            .class(class)
            .emit_on_click(dispatch, msg)
            .child(icon(icon_id, ""))
            .child(translate(label_id, &[]))
    };
    let replay =
        has_replay.then(|| button("btn solid", StoryMsg::ReplayWithFix.into(), "i-play", "ending-replay"));
    let try_it = can_leave.then(|| {
        let class = if has_replay { "btn line" } else { "btn solid" };
        button(class, StoryMsg::TryIt.into(), "i-sliders", "ending-try")
    });
    let back = session
        .original_story
        .is_some()
        .then(|| button("btn line", StoryMsg::BackToOriginal.into(), "i-left", "story-original"));
    let footer = el("footer")
        .child(replay)
        .child(try_it)
        .child(back)
        .child(return_button(run, "btn line", dispatch))
        .child(button("btn line", PlaybackMsg::TogglePlay.into(), "i-restart", "ending-again"))
        .child(add_prometheus_button(&run.scenario, dispatch).filter(|_| can_leave && has_dashboard))
        .child(can_leave.then(|| next_story_button(run, dispatch)).flatten());
    // The text may scroll, so it must be reachable by keyboard.
    let body = el("div").class("endcard-text").attr("tabindex", "0").announced().child(body);
    Some(
        el("section")
            .class("endcard")
            .attr("aria-label", translate(name_id, &[]))
            .child(body)
            .child(score)
            .child(footer),
    )
}

/// Lists the cause, the fix, the setting and the sources, each after the message id of its heading. The setting has
/// no heading. An ending without a fix is a success, unless the story is the result of a search.
pub fn sections<'a>(ending: &'a Ending, story: &'a Scenario) -> Vec<(Option<&'static str>, &'a String)> {
    let has_topic = |topic: &str| story.topics.iter().any(|other| other == topic);
    let is_failure = !ending.fix.is_empty() || has_topic(STORY_TOPIC);
    let mut sections = vec![
        (Some(if is_failure { "ending-cause" } else { "ending-explanation" }), &ending.cause),
        (Some("ending-fix"), &ending.fix),
        (None, &ending.setting),
    ];
    // An incident's notes name its sources, except in a replay, whose notes only repeat the explanation.
    if has_topic(INCIDENT_TOPIC) && story.notes != ending.cause {
        sections.push((Some("ending-sources"), &story.notes));
    }
    sections.retain(|(_, text)| !text.is_empty());
    sections
}

/// Renders the headline and the [`sections`].
pub fn conclusion(ending: &Ending, story: &Scenario) -> El {
    let entries =
        sections(ending, story).into_iter().fold(el("dl"), |list, (heading_id, text)| match heading_id {
            Some(id) => list.child(el("dt").child(translate(id, &[]))).child(el("dd").child(text)),
            None => list.child(el("dd").child(el("code").child(text))),
        });
    fragment().child(el("h2").child(&ending.headline)).child(entries)
}
