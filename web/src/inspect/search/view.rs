//! Lays out the search sheet: the form, the controls that start and stop a search, and the result.

use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use yew::prelude::*;

use super::form::RUN_LIMITS;
use super::form_view::{assumptions_note, form_fields};
use super::model::{SearchMsg, SearchSheet, Stage};
use super::result_view::result_pane;
use crate::session::intent::Intent;
use crate::session::workers::job::Job;
use crate::ui::util::format;
use crate::ui::widgets::controls::{dropdown, option};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// Renders everything below the dialog's header.
pub fn sheet_body(sheet: &SearchSheet, dispatch: &Callback<Intent>) -> El {
    let job = sheet.job.as_ref().map(|job| job.borrow());
    let is_running = job.as_ref().is_some_and(|job| job.is_running());
    let has_form = !sheet.is_simplifying;
    let (class, msg, icon_id, label_id) = match job.as_deref().filter(|job| !sheet.is_previous(job)) {
        _ if is_running => ("btn line find-go", SearchMsg::Stop, "i-stop", "find-stop"),
        Some(job) if matches!(job.stage, Stage::Found(_)) && job.can_continue() => {
            let msg = SearchMsg::Continue(job.limit_to_continue(sheet.form.run_limit));
            ("btn line find-go", msg, "i-search", "find-another")
        }
        Some(_) => ("btn line find-go", SearchMsg::Start, "i-search", "find-again"),
        None => ("btn solid find-go", SearchMsg::Start, "i-search", "find-start"),
    };
    // Only a narrow screen shows this button, because there the result takes the place of the form.
    let edit_button = (job.is_some() && !is_running)
        .then(|| button("btn line find-edit", "i-sliders", "find-edit", SearchMsg::Clear, dispatch));
    let controls = el("div")
        .class("find-controls")
        .child(has_form.then(|| assumptions_note(&sheet.form)))
        .child(has_form.then(|| range_pickers(sheet, is_running, dispatch)))
        .child(edit_button)
        .child(button(class, icon_id, label_id, msg, dispatch));
    el("div")
        .class(match (has_form, &job) {
            (false, _) => "find-body no-form",
            (true, Some(_)) => "find-body started",
            (true, None) => "find-body",
        })
        .child(has_form.then(|| form_fields(&sheet.form, is_running, dispatch)))
        .child((has_form || is_running).then_some(controls))
        .child(result_pane(sheet, job.as_deref(), dispatch))
}

/// Renders a button with an icon.
pub(super) fn button(
    class: &'static str,
    icon_id: &str,
    label_id: &'static str,
    msg: SearchMsg,
    dispatch: &Callback<Intent>,
) -> El {
    el("button")
        .class(class)
        .emit_on_click(dispatch, msg)
        .child(icon(icon_id, "i16"))
        .child(raw_message(label_id))
}

/// Renders the choices of where the search starts and when it gives up.
fn range_pickers(sheet: &SearchSheet, is_running: bool, dispatch: &Callback<Intent>) -> El {
    let form = &sheet.form;
    let picker = |label_id: &'static str, to_msg: fn(String) -> SearchMsg, options: Vec<El>| {
        let select = el("select")
            .class("select sm")
            .attr("id", label_id)
            .bool_attr("disabled", is_running)
            .emit_on_change(dispatch, to_msg)
            .children(options);
        el("div")
            .class("find-picker")
            .child(el("label").attr("for", label_id).child(raw_message(label_id)))
            .child(dropdown("pick", select))
    };
    let starts_now = form.starts_now && form.now.is_some();
    let time = form.now.map(|now| format!(" ({})", format::time(now))).unwrap_or_default();
    let start_options = vec![
        option(String::new(), translate("find-from-start", &[]), !starts_now),
        option("now".to_owned(), translate("find-from-now", &[]) + &time, starts_now)
            .bool_attr("disabled", form.now.is_none()),
    ];
    let limit_options = RUN_LIMITS
        .map(|limit| option(limit.to_string(), translate_count("find-runs", limit), limit == form.run_limit));
    let hint = (starts_now || !sheet.scenario.faults.is_empty()).then(|| {
        let text = raw_message(if starts_now {
            "find-from-now-hint"
        } else if sheet.scenario.has_twins() {
            "twins-search-hint"
        } else {
            "find-from-start-hint"
        });
        el("p").class("hint").child(text)
    });
    let set_limit = |text: String| SearchMsg::SetRunLimit(text.parse().unwrap_or(RUN_LIMITS[0]));
    let start = picker("find-from", |text| SearchMsg::SetStartsNow(!text.is_empty()), start_options);
    let limit = picker("find-limit", set_limit, limit_options.into());
    fragment()
        .child(form.interleavings.is_none().then_some(start))
        .child(hint)
        .child((form.seed_limit() > RUN_LIMITS[0]).then_some(limit))
}
