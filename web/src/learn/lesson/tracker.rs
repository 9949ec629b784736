//! The goal tracker, which replaces the status line during a lesson.

use netsplit_lab::Experiment;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::breakpoints::{self, StopCondition};
use netsplit_lab::run::experiment::statistics::share_answered_within;
use netsplit_lab::scenario::BreakpointSpec;
use netsplit_lab::teach::lesson::{Solution, increasing_metric};
use yew::prelude::*;

use super::model::LessonMsg;
use crate::session::context::ui::Ui;
use crate::session::course::model::ActiveLesson;
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;
use crate::session::run::breakpoints::describe_goal_condition;
use crate::session::run::model::Run;
use crate::ui::browser;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// Renders the goal's status, a checklist of its conditions, and a button for the next hint or the solution.
pub fn goal_tracker(run: &Run, ui: &Ui, active: &ActiveLesson, dispatch: &Callback<Intent>) -> El {
    let section = el("section").class("verdict tracker").attr("aria-label", translate("lesson-tracker", &[]));
    // Until the learner has made a prediction, the goal would give the answer away.
    let Some(goal) = active.goal().filter(|_| !active.blocks_playback()) else {
        let (icon_id, icon_class, text_id) = if active.is_step_complete() {
            ("i-ok", "c-ok", "lesson-done")
        } else {
            ("i-flag", "", "lesson-think")
        };
        return section.child(icon(icon_id, icon_class)).child(el("b").child(translate(text_id, &[])));
    };
    let status = match active.goal_reached_at {
        Some(time) => translate("lesson-reached", &[("time", format::time(time))]),
        None => translate("lesson-not-yet", &[]),
    };
    let label = translate("lesson-tracker", &[]);
    let title = el("b").attr("role", "status").child(label).child(": ").child(status);
    let is_reached = active.goal_reached_at.is_some();
    let fault_budget = goal.faults.map(|max_faults| {
        let args = [("count", active.fault_count.to_string()), ("most", max_faults.to_string())];
        el("li")
            .class(if active.fault_count > max_faults as usize { "off" } else { "on" })
            .child(translate("lesson-faults", &args))
    });
    let conditions = if are_conditions_in_panel(ui) { Vec::new() } else { condition_items(run, active) };
    let help = if is_reached { None } else { help_button(active, dispatch) };
    section
        .child(if is_reached { icon("i-ok", "c-ok") } else { icon("i-flag", "") })
        .child(title)
        .child(el("ul").class("slots").children(conditions).child(fault_budget))
        .child(help)
}

/// Renders a list item for each of the goal's conditions, with a check mark if it is met.
pub fn condition_items(run: &Run, active: &ActiveLesson) -> Vec<El> {
    let condition_item = |(index, text): (usize, String)| {
        let is_met = active.goal_reached_at.is_some() || active.conditions_met.get(index) == Some(&true);
        el("li")
            .class(if is_met { "on" } else { "" })
            .child(is_met.then(|| icon("i-check", "i16")))
            .child(text)
    };
    condition_texts(run, active).into_iter().enumerate().map(condition_item).collect()
}

/// Describes the conditions that do not hold.
pub fn unmet_conditions(run: &Run, active: &ActiveLesson) -> Vec<String> {
    let texts = condition_texts(run, active).into_iter().zip(&active.conditions_met);
    texts.filter(|(_, is_met)| !**is_met).map(|(text, _)| text).collect()
}

/// Describes each of the goal's conditions. After a run that has missed the goal, they include what it achieved.
fn condition_texts(run: &Run, active: &ActiveLesson) -> Vec<String> {
    let Some((goal, session)) = active.goal().zip(run.session.as_ref()) else { return Vec::new() };
    let experiment = session.experiment();
    let describe = |(index, written): (usize, &BreakpointSpec)| {
        let increase = increasing_metric(written);
        let spec = BreakpointSpec {
            metric: increase.map(str::to_owned).or(written.metric.clone()),
            ..written.clone()
        };
        let condition = breakpoints::from_specs(experiment, &[spec]).pop()?.at;
        let mut text = describe_goal_condition(&condition, experiment, &session.legend);
        if increase.is_some() {
            text = translate("lesson-in-this-step", &[("condition", text)]);
        }
        let value = match &condition {
            StopCondition::Metric { id, threshold: limit, .. }
                if experiment.finished() && !active.goal_satisfied() =>
            {
                let total_limit = active.conditions.get(index).and_then(|it| it.above.or(it.below));
                breakpoints::metric_value(experiment, id)
                    .zip(total_limit)
                    .map(|(value, total)| value - (total - limit))
            }
            _ => None,
        };
        Some(match value {
            Some(value) => {
                translate("lesson-value-achieved", &[("condition", text), ("value", format::number(value))])
            }
            None => with_result(text, &condition, experiment),
        })
    };
    goal.when.iter().enumerate().filter_map(describe).collect()
}

/// Returns whether the conditions are listed in the lesson's panel, because the tracker has no room for them.
pub fn are_conditions_in_panel(ui: &Ui) -> bool {
    ui.mode == Mode::Embed || browser::media_matches("(max-width:899px)")
}

/// Adds the share that a finished run achieved to a condition on the share of answered requests.
fn with_result(text: String, condition: &StopCondition, experiment: &Experiment) -> String {
    let StopCondition::Answered { latency: deadline, .. } = condition else { return text };
    match experiment.finished().then(|| share_answered_within(experiment, *deadline)).flatten() {
        // Rounding up could make a near miss look like a success.
        Some(share) => {
            let share = format::number((share * 1000.0).floor() / 10.0);
            translate("lesson-share-achieved", &[("condition", text), ("share", share)])
        }
        None => text,
    }
}

/// Renders a button that reveals the next hint or, after the last hint, plays the solution.
fn help_button(active: &ActiveLesson, dispatch: &Callback<Intent>) -> Option<El> {
    let hint_count = active.step().hints.len();
    let (msg, label) = if active.hints_shown < hint_count {
        let args = [("hint", (active.hints_shown + 1).to_string()), ("of", hint_count.to_string())];
        (LessonMsg::ShowHint, translate("lesson-hint", &args))
    } else if active.goal()?.solution != Solution::default() {
        (LessonMsg::ShowSolution, translate("lesson-show", &[]))
    } else {
        return None;
    };
    Some(el("button").class("btn line").emit_on_click(dispatch, msg).child(label))
}
