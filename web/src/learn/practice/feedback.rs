//! Marks the fields that have been checked, and explains the current step.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_practice::{Attempt, Check, Explanation, Mark, Problem};

use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

pub(super) fn feedback(problem: &Problem, attempt: &Attempt) -> El {
    let question = problem.question();
    let is_in =
        |mark: &Mark, step: usize| question.fields_of_step(step).iter().any(|field| field.id == mark.field);
    let checked_steps = attempt.step() + usize::from(attempt.is_checked());
    if checked_steps == 0 {
        return fragment();
    }
    let mut marks = problem.grade(attempt.answer());
    marks.retain(|mark| (0..checked_steps).any(|step| is_in(mark, step)));
    let current = || marks.iter().filter(|mark| is_in(mark, attempt.step()));
    let is_right = current().all(|mark| mark.is_right);
    // A student who has asked for the solution has no answer to judge.
    let has_answered =
        question.fields_of_step(attempt.step()).iter().any(|field| field.is_filled_in(attempt.answer()));
    // The headline that follows the verdict can be the very part that the student got right.
    let verdict = has_answered.then(|| match current().any(|mark| mark.is_right) {
        _ if is_right => raw_message("practice-right"),
        true => raw_message("practice-partly-right"),
        false => raw_message("practice-wrong"),
    });
    let explanation = attempt
        .is_checked()
        .then(|| explanation(&problem.explain(attempt.answer(), attempt.step()), verdict, is_right));
    fragment().child(marks_table(&marks)).child(explanation)
}

/// Renders a check mark or a cross, with its meaning for screen readers.
pub(super) fn outcome_icon(is_right: bool) -> El {
    let (icon_id, class, label_id) = if is_right {
        ("i-check", "c-ok", "practice-mark-right")
    } else {
        ("i-x", "c-bad", "practice-mark-wrong")
    };
    el("span")
        .class(class)
        .attr("role", "img")
        .attr("aria-label", raw_message(label_id))
        .child(icon(icon_id, "i16"))
}

fn marks_table(marks: &[Mark]) -> El {
    let row = |mark: &Mark| {
        el("tr")
            .child(el("th").attr("scope", "row").child(&mark.label))
            .child(el("td").child(outcome_icon(mark.is_right)).child(&mark.given))
            .child(el("td").child(el("b").child(&mark.correct)))
    };
    let headings = ["practice-your-answer", "practice-correct-answer"]
        .map(|id| el("th").attr("scope", "col").child(raw_message(id)));
    el("table")
        .class("practice-marks")
        .child(el("thead").child(el("tr").child(el("td")).children(headings)))
        .child(el("tbody").children(marks.iter().map(row)))
}

fn explanation(explanation: &Explanation, verdict: Option<&str>, is_right: bool) -> El {
    let mistake = explanation.mistake.filter(|_| !is_right).map(|id| el("p").child(translate(id, &[])));
    let check = |check: &Check| {
        el("li")
            .class(if check.is_decisive { "decisive" } else { "" })
            .child(check.letter.map(|letter| el("i").child(letter.to_string())))
            .child(el("p").child(el("b").child(&check.title)).child(&check.text))
            .child((!check.outcome.is_empty()).then(|| el("span").child(&check.outcome)))
    };
    let summary = el("div")
        .class("practice-verdict")
        .attr("tabindex", "-1")
        .attr("data-right", is_right)
        .child(
            el("h3")
                .child(verdict.map(|verdict| format!("{verdict} ")).unwrap_or_default())
                .child(&explanation.headline),
        )
        .child(mistake)
        .child(explanation.flaw.as_ref().map(|flaw| el("p").child(flaw)))
        .child(el("p").child(&explanation.reason));
    fragment()
        .child(summary)
        .child(
            (!explanation.rule.is_empty()).then(|| el("h3").class("practice-rule").child(&explanation.rule)),
        )
        .child(el("ul").class("practice-checks").children(explanation.checks.iter().map(check)))
}
