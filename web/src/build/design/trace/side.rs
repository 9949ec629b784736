//! The panel beside a trace: why it happened, and the way to a fix.

use netsplit_lab::i18n::text::{raw_message, translate};

use super::explain::Reason;
use super::update::TraceMsg;
use super::{Subject, TraceSheet};
use crate::build::design::model::can_edit;
use crate::build::design::page::Page;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// The number of faults that are named. Chaos mode can have many more.
const MAX_FAULTS: usize = 3;

pub fn side_panel(page: &Page<'_>, sheet: &TraceSheet) -> El {
    let reason = |(index, reason): (usize, &Reason)| {
        let text = el("p").child(el("b").child(&reason.title)).child(" ").child(&reason.detail);
        el("li").child(reason_badge(index, reason)).child(text)
    };
    let hint = |text: String| el("p").class("hint").child(text);
    let faults = sheet.faults[sheet.faults.len().saturating_sub(MAX_FAULTS)..].join("; ");
    let why = el("section")
        .child(el("h3").child(raw_message(if sheet.subject == Subject::Slow {
            "build-what"
        } else {
            "build-why"
        })))
        .child(el("ol").class("build-reasons").children(sheet.reasons.iter().enumerate().map(reason)))
        .child(sheet.reasons.is_empty().then(|| hint(translate("build-why-nothing", &[]))))
        .child((!faults.is_empty()).then(|| hint(translate("build-why-faults", &[("faults", faults)]))));
    let panel = el("div").class("panel ins build-why").attr("tabindex", "0");
    panel.child(why).child((can_edit(page.ui) && sheet.has_question).then(|| fix_section(page)))
}

fn fix_section(page: &Page<'_>) -> El {
    let button = page.button("btn solid", TraceMsg::Explain).child(icon("i-search", "i16"));
    el("section")
        .class("build-fixes")
        .child(el("p").class("hint").child(raw_message("build-find-fix-hint")))
        .child(button.child(raw_message("build-find-fix")))
}

/// Renders the number that links a reason to its row.
pub(super) fn reason_badge(index: usize, reason: &Reason) -> El {
    el("span")
        .class(if reason.is_harm { "build-number harm" } else { "build-number on" })
        .attr("title", &reason.title)
        .child((index + 1).to_string())
}
