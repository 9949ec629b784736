//! The caption above the stage, and the note that explains why a story has paused.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::stage::Snapshot;
use yew::prelude::*;

use super::model::StoryMsg;
use crate::session::intent::Intent;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::run::model::Run;
use crate::session::simulation::Session;
use crate::session::simulation::lookahead::MomentCue;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::workbench::stage::counters::counters;

/// Returns the words above the caption. A caption stays until the next moment, so they say when it was true.
pub fn caption_heading(session: &Session) -> String {
    let past_time = session.past_moment_time();
    let id = match (session.original_story.is_some(), past_time) {
        _ if session.differs_from_story() => "story-changed",
        (true, Some(_)) => "story-with-fix-at",
        (true, None) => "story-with-fix",
        (false, Some(_)) => "story-past-at",
        (false, None) if session.moment_at_cursor().is_some() => "story-past",
        (false, None) => "story-ahead",
    };
    translate(id, &[("time", format::time(past_time.unwrap_or(0)))])
}

/// Renders the current moment's caption, with the counters beside it. The block has a fixed height, so that
/// the stage never moves.
pub fn narration(run: &Run, snapshot: &Snapshot, dispatch: &Callback<Intent>) -> El {
    let session = run.session.as_ref();
    let cue = session.and_then(|session| session.current_moment());
    let moment = cue.and_then(|MomentCue { index, .. }| run.scenario.moments.get(index));
    let text = moment.map_or("", |moment| moment.text.as_str());
    let upcoming = cue.is_none_or(|cue| cue.upcoming);
    let is_replay = session.is_some_and(|session| session.original_story.is_some());
    let is_changed = session.is_some_and(Session::differs_from_story);

    let back_button = is_replay.then(|| {
        let label = translate("story-original", &[]);
        el("button").class("link").emit_on_click(dispatch, StoryMsg::BackToOriginal).child(label)
    });
    let heading = el("div")
        .class(if is_changed { "caption-head changed" } else { "caption-head" })
        .child(el("h2").child(session.map_or_else(|| translate("story-ahead", &[]), caption_heading)));
    // The style sheet chooses the font size from the caption's length.
    let length = format!("--chars:{}", text.chars().count().max(1));
    let caption = el("div")
        .class(if upcoming { "caption ahead" } else { "caption" })
        .child(heading.child(back_button))
        .child(el("p").attr("role", "status").attr("data-css", length).child(text.to_owned()));
    el("section")
        .class("narration")
        .attr("aria-label", translate("story-name", &[]))
        .child(caption)
        .child(counters(snapshot))
}

/// Renders the violation at which playback has paused, with a button to continue.
pub fn pause_note(run: &Run, dispatch: &Callback<Intent>) -> Option<El> {
    let reason = run.session.as_ref()?.pause_reason()?;
    let resume = el("button")
        .class("btn solid")
        .emit_on_click(dispatch, PlaybackMsg::TogglePlay)
        .child(translate("story-continue", &[]));
    Some(el("div").class("pause-note").child(el("p").announced().child(reason.to_owned())).child(resume))
}
