//! The inspector page for an invariant violation: what happened, and the states of the nodes involved.
//!
//! Message ids call an invariant violation a "breach".

use netsplit_lab::Grade;
use netsplit_lab::i18n::text::{condition_name, invariant_name, raw_message, translate};
use netsplit_lab::present::frame::FactFrame;
use yew::prelude::*;

use super::view::{property_row, section_title};
use crate::inspect::search::entry::simplify_button;
use crate::inspect::sheets::model::SheetMsg;
use crate::session::intent::Intent;
use crate::session::intent::selection::Selection;
use crate::session::intent::ui::UiMsg;
use crate::session::run::guarantees::{grade_label_id, grade_style};
use crate::session::run::model::Run;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

const MAX_FACTS_PER_NODE: usize = 3;

/// Renders the page for the invariant violation with this index.
pub fn view(run: &Run, dispatch: &Callback<Intent>, index: usize) -> El {
    let Some(session) = run.session.as_ref() else { return el("p") };
    let Some(violation) = session.experiment().checks().invariant_violation(index) else {
        return el("p").class("empty").child(raw_message("breach-none"));
    };
    let node_row = |name: &String| {
        let node = run.frame.nodes.iter().find(|node| node.name == *name)?;
        let link =
            el("button").class("link").emit_on_click(dispatch, UiMsg::Select(Selection::Node(node.id)));
        let facts = session.inspect_node(node.id).facts;
        let first_facts = facts.into_iter().take(MAX_FACTS_PER_NODE);
        let facts: Vec<String> =
            first_facts.map(|FactFrame { label, value }| format!("{label} {value}")).collect();
        let details = if facts.is_empty() { node.name_in_words.clone() } else { facts.join(", ") };
        let description = if node.state.is_empty() { details } else { format!("{}. {details}", node.state) };
        Some(property_row(link.child(name), description))
    };
    let is_at_violation = run.panels.now == violation.time;
    let (tone, icon_id) = grade_style(violation.grade);
    let grade_note = match violation.grade {
        Grade::AssumptionBroken => {
            let assumptions: Vec<String> = violation.assuming.iter().copied().map(condition_name).collect();
            let (checks, time) = (session.experiment().checks(), violation.time);
            let unmet = checks.unmet_byzantine_assumption(time).or(checks.unmet_watched_assumption(time));
            Some(translate("breach-excused", &[("what", unmet.unwrap_or_else(|| assumptions.join(", ")))]))
        }
        Grade::NeverPromised => Some(translate(grade_label_id(Grade::NeverPromised), &[])),
        _ => None,
    };
    let jump_button = el("button")
        .class("btn line sm")
        .emit_on_click(dispatch, SheetMsg::GoToInvariantViolation { index, time: violation.time });
    let args =
        [("number", (index + 1).to_string()), ("all", run.panels.invariant_violations.len().to_string())];
    let position = translate("label-of", &args);
    let summary = el("section")
        .class("why")
        .child(section_title(raw_message("breach-title"), position))
        .child(
            el("p")
                .class("strong")
                .child(icon(icon_id, &format!("i16 {}", tone.css_class())))
                .child(&violation.sentence),
        )
        .child(property_row(
            raw_message("breach-invariant"),
            format::sentence_case(&invariant_name(violation.invariant)),
        ))
        .child(grade_note.map(|text| property_row(raw_message("label-verdict"), text)))
        .child(property_row(raw_message("label-at"), format::precise_time(violation.time)))
        .child(property_row(raw_message("label-event"), format::count(violation.event)))
        .child(
            el("div")
                .class("acts")
                .child(
                    jump_button
                        .child(translate("button-jump", &[("time", format::precise_time(violation.time))])),
                )
                .child(simplify_button(dispatch)),
        );
    // The states are those at the playhead, which may have moved away from the violation.
    let state_time_label =
        if is_at_violation { raw_message("breach-then") } else { raw_message("breach-now") };
    let states = el("section")
        .class("states")
        .child(section_title(raw_message("breach-states"), state_time_label.to_owned()));
    el("div").class("ins").child(summary).child(states.children(violation.nodes.iter().filter_map(node_row)))
}
