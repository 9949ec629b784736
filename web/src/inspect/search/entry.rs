//! The buttons that open the search sheet, and the calls into it.
//!
//! The sheet, the search and the shrinker are in the `finder` part.

use netsplit_lab::i18n::text::raw_message;
use netsplit_on_demand::{on_demand, part};
use yew::prelude::*;

use super::model::{SearchMsg, SearchSheet};
use super::{runner, update, view};
use crate::session::context::Context;
use crate::session::intent::Intent;
use crate::session::run::model::Run;
use crate::session::workers::job::RunnerKind;
use crate::session::workers::pool::WorkerPool;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// The search's sheet, which is created when it first opens, and the web workers that search and shrink.
#[derive(Default)]
pub struct Search {
    pub sheet: Option<Box<SearchSheet>>,
    pub(super) workers: WorkerPool,
}

pub fn update_search(search: &mut Search, cx: &mut Context, msg: SearchMsg) {
    on_demand!(part::FINDER, update::update(search, cx, msg));
}

/// Advances the search, or stops it if its sheet has closed. Returns whether the page needs to render.
pub fn poll_search(search: &mut Search, cx: &mut Context, budget_ms: f64) -> bool {
    search.sheet.is_some() && on_demand!(part::FINDER, update::poll(search, cx, budget_ms))
}

/// Renders the body of the sheet.
pub fn search_body(sheet: &SearchSheet, dispatch: &Callback<Intent>) -> El {
    on_demand!(part::FINDER, view::sheet_body(sheet, dispatch))
}

/// Renders the "Try to break it" button of a header.
pub fn search_button(class: &'static str, dispatch: &Callback<Intent>) -> El {
    el("button")
        .class(class)
        .attr("title", raw_message("find-title"))
        .attr("aria-label", raw_message("find-title"))
        .attr("aria-haspopup", "dialog")
        .emit_on_click(dispatch, SearchMsg::Open)
        .child(icon("i-bolt", "i16"))
        .child(el("span").class("word").child(raw_message("find-title")))
}

/// Renders the "Simplify this run" button that accompanies a violation.
pub fn simplify_button(dispatch: &Callback<Intent>) -> El {
    el("button")
        .class("btn line sm simplify")
        .attr("aria-haspopup", "dialog")
        .emit_on_click(dispatch, SearchMsg::Simplify)
        .child(icon("i-shrink", "i16"))
        .child(raw_message("find-simplify"))
}

/// Renders the button that returns to the suspended run, if there is one.
pub fn return_button(run: &Run, class: &'static str, dispatch: &Callback<Intent>) -> Option<El> {
    let is_lesson = run.suspended.last()?.lesson.is_some();
    let to_search = (if is_lesson { "find-back-lesson" } else { "find-back" }, SearchMsg::Return.into());
    let (label_id, msg) = run.screen_layout.way_back.clone().unwrap_or(to_search);
    let label = raw_message(label_id);
    let button = el("button").class(class).attr("aria-label", label).emit_on_click(dispatch, msg);
    Some(button.child(icon("i-left", "i16")).child(el("span").class("word").child(label)))
}

pub(crate) const SEARCH_RUNNER: RunnerKind = RunnerKind {
    name: "search",
    part: part::FINDER,
    create: |data| on_demand!(part::FINDER, runner::new_runner(data)),
};
