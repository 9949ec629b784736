//! The page after the last problem of a review or a set.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_practice::{Attempt, Problem};
use yew::prelude::*;

use super::feedback::outcome_icon;
use super::model::{Action, Origin, Series};
use super::open::hosted_state;
use super::screen::{Msg, Ui};
use super::view::{copy_field, set_start_over_button};
use crate::ui::browser;
use crate::ui::widgets::controls::input_value;
use crate::ui::widgets::dom::{El, el, fragment};

pub(super) fn summary(series: &Series, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let outcomes = series.outcomes();
    let right = outcomes.iter().filter(|outcome| **outcome == Some(true)).count();
    let score =
        translate("practice-summary", &[("right", right.to_string()), ("total", outcomes.len().to_string())]);
    let row = |(index, (problem, attempt)): (usize, (&Problem, &Attempt))| {
        let outcome = match attempt.outcome(problem) {
            Some(is_right) => outcome_icon(is_right),
            None => el("span").child(raw_message("practice-summary-skipped")),
        };
        let name = el("b").child(format!("{}. {}", index + 1, problem.kind().name()));
        el("li").child(el("button").emit_on_click(dispatch, Action::GoTo(index)).child(name).child(outcome))
    };
    let rest = match &series.origin {
        Origin::Result { name, code } => {
            let student =
                (!name.is_empty()).then(|| translate("practice-result-of", &[("name", name.clone())]));
            let set = translate("practice-set-title", &[("code", code.clone())]);
            fragment().children(student.into_iter().chain([set]).map(|text| el("p").child(text)))
        }
        Origin::Review => el("button")
            .class("btn solid")
            .emit_on_click(dispatch, Msg::Open)
            .child(raw_message("practice-review-again")),
        _ => hand_in(series, ui, dispatch),
    };
    let back = el("a").class("link").attr("href", "#course").child(raw_message("practice-back"));
    el("div")
        .class("practice-page")
        .child(el("h2").attr("tabindex", "-1").child(score))
        .child(
            el("ol")
                .class("practice-list")
                .children(series.problems.iter().zip(&series.attempts).enumerate().map(row)),
        )
        .child(rest)
        .child(set_start_over_button(series, dispatch))
        .child((!ui.is_embedded).then_some(back))
}

/// Renders the link to the student's answers, unless a learning platform has them already.
fn hand_in(series: &Series, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let Some(submission) = series.submission(ui.name.trim()).filter(|_| hosted_state().is_none()) else {
        return fragment();
    };
    let name = el("input")
        .class("field")
        .attr("autocomplete", "name")
        .attr("maxlength", "100")
        .value(&ui.name)
        .on_input(dispatch.reform(|event: InputEvent| Msg::SetName(input_value(&event))));
    fragment()
        .child(el("label").child(raw_message("practice-name")).child(name))
        .child(copy_field(raw_message("practice-hand-in"), browser::base_url() + &submission.link()))
        .child(el("p").child(raw_message("practice-hand-in-about")))
}
