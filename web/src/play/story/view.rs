//! The story's playback controls.
//!
//! A *moment* is a narrated point in the story. The *lookahead* is a hidden copy of the run that finds the
//! time of each moment and plans the playback speed.

use netsplit_lab::i18n::text::{translate, translate_count};
use yew::prelude::*;

use crate::session::intent::Intent;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::run::model::Run;
use crate::session::simulation::Session;
use crate::session::simulation::lookahead::Lookahead;
use crate::session::simulation::playback::Direction;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// Returns the open session and its lookahead, if both exist.
pub(super) fn session_and_lookahead(run: &Run) -> Option<(&Session, &Lookahead)> {
    let session = run.session.as_ref()?;
    Some((session, session.lookahead.as_ref()?))
}

/// Renders the playback speed and the reason for it. After the run, it shows the total viewing time.
pub fn pace_label(run: &Run) -> El {
    let Some((session, lookahead)) = session_and_lookahead(run) else { return fragment() };
    let speed = if session.finished() {
        let end_of_plan = u64::MAX;
        let seconds =
            lookahead.plan.viewing_seconds(lookahead.start_time(), end_of_plan) + session.reading_seconds();
        translate("pace-watched", &[("count", format!("{seconds:.0}"))])
    } else if session.is_resting() {
        String::new()
    } else {
        format::speed(session.playback.speed)
    };
    let reason = match lookahead.plan.segment_at(session.now()) {
        _ if session.finished() => translate("pace-end", &[]),
        _ if session.is_resting() => translate("pace-reading", &[]),
        _ if !session.playback.auto_speed => translate("pace-by-hand", &[]),
        Some(segment) if segment.reason.is_empty() => String::new(),
        Some(segment) if segment.slow => translate("pace-slow", &[("why", segment.reason.clone())]),
        Some(segment) => format::sentence_case(&segment.reason),
        None => String::new(),
    };
    el("span").class("pacing").child(el("b").child(reason)).child(" ").child(el("span").child(speed))
}

/// Renders "moment N of M" between buttons that jump to the previous and next moments.
pub fn moment_stepper(run: &Run, dispatch: &Callback<Intent>) -> Option<El> {
    let (session, lookahead) = session_and_lookahead(run)?;
    let total = run.scenario.moments.len();
    let cue = lookahead.current_moment(session.now())?;
    let button = |msg: PlaybackMsg, icon_id: &str, label_id: &str| {
        let label = translate(label_id, &[]);
        el("button")
            .class("btn sq")
            .attr("aria-label", &label)
            .attr("title", label)
            .emit_on_click(dispatch, msg)
            .child(icon(icon_id, "i16"))
    };
    let position = if cue.upcoming {
        translate_count("story-moments", total as u64)
    } else {
        translate("story-moment", &[("number", (cue.index + 1).to_string()), ("of", total.to_string())])
    };
    let row = el("span")
        .class("jump moments")
        .child(button(PlaybackMsg::JumpToMoment(Direction::Backward), "i-left", "story-previous"))
        .child(el("span").child(position))
        .child(button(PlaybackMsg::JumpToMoment(Direction::Forward), "i-right", "story-next"));
    Some(row)
}
