//! Renders the YAML editor next to a report of what is simulated and what is not.

use netsplit_lab::catalog::manifest::Note;
use netsplit_lab::i18n::text::{raw_message, translate};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::session::context::Context;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::workbench::kubernetes::model::{ManifestMsg, Report};
use crate::workbench::kubernetes::view::Page;

const EXAMPLE: &str = include_str!("example.yaml");
/// The most items under one heading of the report.
const MAX_ITEMS: usize = 100;

/// Leads back to a saved text that the run has not applied.
pub(crate) fn unapplied_notice(cx: &Context) -> Option<El> {
    if super::unapplied_text(cx).is_none() || cx.ui.dialog.is_some() {
        return None;
    }
    let button = el("button").class("btn line sm").emit_on_click(&cx.dispatch, ManifestMsg::Open);
    let text = el("p").child(raw_message("manifest-unapplied"));
    Some(el("div").class("notice").child(text).child(button.child(raw_message("manifest-continue"))))
}

pub fn sheet(page: &Page<'_>) -> El {
    let (state, dispatch) = (page.state, page.dispatch);
    let on_input = dispatch.reform(|event: InputEvent| {
        ManifestMsg::Edit(event.target_unchecked_into::<HtmlTextAreaElement>().value()).into()
    });
    // The text area is as large as its text, so that it scrolls together with the line numbers.
    let lines = || state.manifest_text.split('\n');
    let numbers: String = (1..=lines().count()).map(|number| format!("{number}\n")).collect();
    let text_area = el("textarea")
        .attr("cols", lines().map(|line| line.len() as u64).max().unwrap_or(0) + 2)
        .attr("aria-label", raw_message("kubectl-param-manifest"))
        .attr("aria-invalid", matches!(state.report, Some(Err(_))))
        .attr("wrap", "off")
        .attr("autocapitalize", "off")
        .attr("autocorrect", "off")
        .attr("spellcheck", "false")
        .value(&state.manifest_text)
        .on_input(on_input);
    let editor = el("div")
        .class("field manifest-editor")
        .child(el("pre").attr("aria-hidden", true).child(numbers))
        .child(text_area);
    let button = |class: &'static str, label_id, msg: ManifestMsg| {
        el("button").class(class).emit_on_click(dispatch, msg).child(raw_message(label_id))
    };
    let report =
        match &state.report {
            None => fragment()
                .child(el("p").class("lead").child(raw_message("manifest-lead")))
                .child(button("btn line", "manifest-example", ManifestMsg::Edit(EXAMPLE.to_owned()))),
            Some(Err(errors)) => notes(page, "manifest-invalid", "c-bad", errors),
            Some(Ok(valid)) => report(page, valid),
        };
    let report = el("div").class("manifest-report").attr("aria-live", "polite").child(report);

    let is_invalid = !matches!(state.report, Some(Ok(_)));
    let can_restart = !page.run.scenario.is_design() && page.ui.lesson.is_none();
    let note = match &state.error {
        Some(error) => el("span").class("grow c-bad").child(error),
        None if super::has_secret(&state.manifest_text) => {
            el("span").class("grow").child(raw_message("manifest-secret"))
        }
        None => el("span").class("grow").child(raw_message("manifest-shared")),
    };
    let footer = el("footer")
        .child(note.attr("role", "status"))
        .child(button("btn line", "manifest-apply", ManifestMsg::Apply).bool_attr("disabled", is_invalid))
        .child(can_restart.then(|| {
            button("btn solid", "manifest-restart", ManifestMsg::Restart).bool_attr("disabled", is_invalid)
        }));
    fragment().child(el("div").class("body").child(editor).child(report)).child(footer)
}

fn report(page: &Page<'_>, report: &Report) -> El {
    let Report { manifest, cluster_warnings, warnings, entry, ignored: [consequential, routine] } = report;
    let objects =
        manifest.objects.iter().map(|object| el("li").child(format!("{} {}", object.kind(), object.name())));
    let has_warnings = !cluster_warnings.is_empty() || !warnings.is_empty();
    let warnings: Vec<El> = (cluster_warnings.iter().map(|text| el("li").child(text)))
        .chain(warnings.iter().map(|warning| note(page, "", warning)))
        .collect();
    fragment()
        .child(entry.as_ref().map(|text| el("p").child(text)))
        .child(has_warnings.then(|| list("manifest-warnings", warnings.into_iter())))
        .child(notes(page, "manifest-consequential", "mono", consequential))
        .child(list("manifest-simulated", objects))
        .child(notes(page, "manifest-ignored", "mono", routine))
}

/// Lists the first items under a heading, and counts the others.
fn list(heading_id: &'static str, items: impl ExactSizeIterator<Item = El>) -> El {
    let more = items.len().saturating_sub(MAX_ITEMS);
    let rest = (more > 0).then(|| el("li").child(translate("manifest-more", &[("count", more.to_string())])));
    fragment()
        .child(el("h3").child(raw_message(heading_id)))
        .child(el("ul").children(items.take(MAX_ITEMS)).child(rest))
}

/// Lists notes under a heading, unless there are none.
fn notes(page: &Page<'_>, heading_id: &'static str, class: &'static str, notes: &[Note]) -> El {
    if notes.is_empty() {
        return fragment();
    }
    list(heading_id, notes.iter().map(|item| note(page, class, item)))
}

/// Renders a note with a button that selects its line.
fn note(page: &Page<'_>, class: &'static str, note: &Note) -> El {
    let line = el("button")
        .class("btn sm")
        .emit_on_click(page.dispatch, ManifestMsg::ShowLine(note.line))
        .child(translate("manifest-line", &[("line", note.line.to_string())]));
    // A long path wraps after one of its dots.
    let segments =
        note.text.split_inclusive('.').map(|text| fragment().child(text.to_owned()).child(el("wbr")));
    el("li").child(line).child(el("span").class(class).children(segments))
}
