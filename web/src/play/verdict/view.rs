//! Renders the status line. In order of priority, it has the service state, the guarantees, Heal all, the counters that are
//! bad news, Show why, the other counters, and the active faults. `status.css` leaves out what does not fit, and the
//! Guarantees menu has all of it.

use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::present::titles::titled_frame;
use netsplit_lab::stage::Snapshot;
use yew::prelude::*;

use super::availability::availability;
use super::faults::fault_sentences;
use crate::inspect::why::model::WhyMsg;
use crate::play::caption::entry::service_state;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::inquiry::explain_failure;
use crate::session::intent::overlay::{Drawer, Menu};
use crate::session::menu::menu_button;
use crate::session::run::guarantees::{Guarantee, Status, Tone};
use crate::session::run::model::Run;
use crate::ui::browser;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::stage::counters::counters;

/// A narrow line has a shorter word for a status with more characters than this.
const MAX_SHORT_STATUS: usize = 40;
/// The active faults are only counted if their sentences have more characters than this.
const MAX_FAULTS_TEXT: usize = 64;

/// Renders the status line of a single run.
pub fn status_line(run: &Run, ui: &Ui, snapshot: &Snapshot, dispatch: &Callback<Intent>) -> El {
    let guarantees = &run.guarantees[0];
    let status = guarantees.status(run.screen_layout.grades_requirements);
    // A caption has the counters beside it.
    let snapshot = (!ui.narrates(run)).then_some(snapshot);
    single_run_line(run, ui, &status, guarantees.main_violation(), dispatch).child(snapshot.map(counters))
}

/// Starts the status line of a single run, up to the faults.
pub fn single_run_line(
    run: &Run,
    ui: &Ui,
    status: &Status,
    violation: Option<&Guarantee>,
    dispatch: &Callback<Intent>,
) -> El {
    let service = service_state(run, ui, dispatch);
    // A story does not download the service state, so it mentions failing requests beside its faults.
    let requests =
        Some(availability(&run.panels.operations)).filter(|it| it.tone == Tone::Warn && service.is_none());
    // A narrow line has no other place for failing requests.
    let brief = (requests.is_some() && violation.is_none()).then(|| {
        let counts = &run.panels.operations;
        let id = if counts.window_failed > 0 { "summary-failed-brief" } else { "summary-overdue-brief" };
        el("small").class("status-brief").child(translate(id, &[]))
    });
    let short = (violation.is_some() && status.text.chars().count() > MAX_SHORT_STATUS)
        .then(|| el("b").class("status-short").child(raw_message("summary-violation-brief")));
    let grade = (!status.detail.is_empty()).then(|| el("small").class("status-grade").child(&status.detail));
    let words = el("span").child(el("b").child(&status.text)).child(short).child(grade).child(brief);
    let summary = summary_button(ui, dispatch, status_icon(status).child(words));
    let why = why_offer(run, ui, violation).map(|(msg, label)| {
        el("button").class("btn sm solid status-why").emit_on_click(dispatch, msg).child(label)
    });
    let result = result_part(status).child(summary).child(why);
    let invites = requests.is_none() && violation.is_none();
    let requests = requests.map(|status| {
        let line = el("p").class("status-requests").child(status_icon(&status));
        if run.panels.operations.window_failed == 0 || !ui.options.editable {
            return line.child(status.text);
        }
        let link = el("button").class("link").attr("title", raw_message("explain-failure"));
        line.child(link.emit_on_click(dispatch, explain_failure(None)).child(status.text))
    });
    line().child(service).child(result).child(faults_part(run, ui, requests, invites, dispatch))
}

/// Returns the message and the label of "Show why". An explanation's steps lead to times before its violation, from
/// where the button leads back to it.
pub fn why_offer(run: &Run, ui: &Ui, violation: Option<&Guarantee>) -> Option<(Intent, &'static str)> {
    let can_return =
        ui.drawer != Drawer::Why && ui.explained_until.is_some_and(|time| run.panels.now <= time);
    let follows_steps = can_return && !ui.explained_nodes.is_empty();
    let why = violation
        .and_then(|violation| violation.why.clone())
        .filter(|_| ui.options.editable && !follows_steps);
    why.map(|msg| (msg, raw_message("verdict-why")))
        .or_else(|| can_return.then(|| (WhyMsg::Reopen.into(), raw_message("explain-reopen"))))
}

/// Starts the root of a status line.
pub fn line() -> El {
    el("section").class("verdict").attr("aria-label", raw_message("label-verdict"))
}

/// Starts the first part of a status line, which is tinted if something went wrong.
pub fn result_part(status: &Status) -> El {
    el("div").class(match status.tone {
        Tone::Bad => "status-result alarm",
        Tone::Warn => "status-result warned",
        Tone::Ok | Tone::Plain => "status-result",
    })
}

/// Renders the button that opens the Guarantees menu.
pub fn summary_button(ui: &Ui, dispatch: &Callback<Intent>, content: El) -> El {
    menu_button(Menu::Guarantees, ui, dispatch)
        .class("status-summary")
        .child(content)
        .child(icon("i-up", "status-more"))
}

pub fn status_icon(status: &Status) -> El {
    fragment().child(icon(status.icon, status.tone.css_class()))
}

/// Renders the active faults and the button that heals them, below the sentence about `requests`. Without faults, it
/// says how to inject one if `invites` is set.
pub fn faults_part(
    run: &Run,
    ui: &Ui,
    requests: Option<El>,
    invites: bool,
    dispatch: &Callback<Intent>,
) -> El {
    let shorten = |text: String| match run.panels.active_faults.len() {
        _ if text.chars().count() <= MAX_FAULTS_TEXT => text,
        count => translate_count("summary-fault-count", count.max(1) as u64),
    };
    let faults = active_faults(run).map(shorten).unwrap_or_else(|| {
        // A screen with its own map also has its own instructions.
        if !invites
            || run.screen_layout.replaces_map
            || !can_edit(run, ui)
            || ui.presenting
            || ui.sheet.is_some()
        {
            return translate("summary-no-faults", &[]);
        }
        let input = if browser::media_matches("(pointer:coarse)") { "touch" } else { "mouse" };
        translate("summary-invite", &[("input", input.to_owned())])
    });
    let heal = can_heal(run, ui).then(|| {
        let button = el("button").class("btn sm line status-heal").emit_on_click(dispatch, RunMsg::HealAll);
        button.child(raw_message("summary-heal"))
    });
    let faults = el("p").class("status-faults").child(faults);
    fragment().child(el("div").class("status-now").child(requests).child(faults)).child(heal)
}

/// Describes the active faults, if there are any.
pub(super) fn active_faults(run: &Run) -> Option<String> {
    let session = run.session.as_ref().filter(|_| !run.panels.faults.is_empty());
    let titled = session.and_then(|session| titled_frame(session.experiment()));
    let sentences =
        fault_sentences(titled.as_ref().unwrap_or(&run.frame), &run.panels.active_faults, &run.panels.bands);
    match sentences.len() {
        0 => None,
        1 => Some(sentences.concat()),
        _ => Some(sentences.join(". ") + "."),
    }
}

pub(super) fn can_edit(run: &Run, ui: &Ui) -> bool {
    ui.options.editable && !run.is_recording()
}

pub(super) fn can_heal(run: &Run, ui: &Ui) -> bool {
    can_edit(run, ui) && run.panels.active_faults.iter().any(netsplit_lab::FaultBlock::can_heal)
}
