//! The tiles above the stage: an exercise's goals, or the measurements of a run that has none.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::teach::exercise::{Exercise, Goal, GoalResult, GoalStatus};

use super::check::{CheckState, GoalCheck};
use super::model::CodeMsg;
use super::page::Page;
use crate::session::intent::mode::Mode;
use crate::session::navigation::code::task::Task;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// The position of the pass mark on a tile's meter, in percent of its width.
const MARK_POSITION: f64 = 80.0;
const NO_VALUE: &str = "–";

pub fn goals_view(page: &Page<'_>) -> Option<El> {
    let workspace = page.workspace;
    // An embed has little room, so its goals appear only once the reader runs the code.
    if page.ui.mode == Mode::Embed && workspace.check.is_none() {
        return None;
    }
    let Some(exercise) = &workspace.exercise else { return Some(measurements(page)) };
    let tiles = exercise.goals.iter().enumerate().map(|(index, goal)| goal_tile(page, index, goal));
    let section = el("section").class("code-goals").attr("aria-label", raw_message("editor-goals"));
    Some(section.child(el("ul").children(tiles)).child(status_line(page, exercise)))
}

fn goal_tile(page: &Page<'_>, index: usize, goal: &Goal) -> El {
    let result = page.workspace.check.as_ref().and_then(|check| check.goals.get(index));
    let (class, icon_id, status) = match result.map(|result| result.status) {
        Some(GoalStatus::Passed) => ("passed", "i-ok", raw_message("editor-passed")),
        Some(GoalStatus::Failed) => ("failed", "i-bad", raw_message("editor-failed")),
        _ => ("", "i-unsure", NO_VALUE),
    };
    let measured = goal.mark.as_ref().zip(result.and_then(|result| result.value));
    let value = match measured {
        Some((mark, value)) => el("b")
            .child(mark.measure.format(value))
            .child(el("small").child(mark.measure.unit()))
            .child(el("span").class("sr").child(format!(" {status}"))),
        None => el("b").child(status),
    };
    let meter = goal.mark.as_ref().map(|mark| {
        if measured.is_none() && result.is_some_and(|result| result.status == GoalStatus::Failed) {
            return el("p").child(raw_message("editor-not-measured"));
        }
        let fill = measured.map_or(0.0, |(_, value)| (MARK_POSITION * value / mark.limit).min(100.0));
        el("div")
            .class("code-meter")
            .attr("data-css", format!("--fill:{fill:.0}%;--mark:{MARK_POSITION:.0}%"))
    });
    // The button's hit area is the whole tile.
    let title = match result.and_then(|result| result.run) {
        Some(_) => page.button("", CodeMsg::ShowGoal(index)).attr("title", raw_message("editor-show-run")),
        None => el("span"),
    };
    el("li")
        .class(class)
        .child(el("h2").child(icon(icon_id, "i16")).child(title.child(&goal.title)))
        .child(value)
        .child(meter)
        .child(el("p").child(translate("editor-goal", &[("goal", goal.description.clone())])))
}

/// Renders the progress of the check, or its outcome and the next step.
fn status_line(page: &Page<'_>, exercise: &Exercise) -> El {
    let workspace = page.workspace;
    let text = |id| fragment().child(raw_message(id));
    let is_edited = workspace.draft.as_ref().is_some_and(|draft| draft.code() != draft.running());
    let (message, action) = match workspace.check.as_ref().map(|check| (check, check.state)) {
        None => (text("editor-unchecked"), None),
        Some((check, CheckState::Running)) => {
            let (done, total) = (check.finished_count as u64, exercise.runs.len() as u64);
            let progress = el("progress").attr("max", total).attr("value", done).attr("aria-hidden", true);
            let label =
                translate("editor-checking", &[("done", done.to_string()), ("of", total.to_string())]);
            (fragment().child(progress).child(label), Some((CodeMsg::CancelCheck, "editor-cancel")))
        }
        Some((_, CheckState::Canceled)) => (text("editor-canceled"), None),
        Some((_, CheckState::Aborted)) => (text("editor-aborted"), None),
        Some((check, CheckState::Finished)) => match check.failed_goal(exercise, workspace.open_run) {
            Some(index) => {
                let reason = failure_reason(page, exercise, &check.goals[index]);
                (reason, Some((CodeMsg::ShowGoal(index), "editor-show-failure")))
            }
            None if is_edited => (text("editor-edited"), None),
            None => (text("editor-all-passed"), next_exercise(page).map(|msg| (msg, "editor-next"))),
        },
    };
    let summary = |check: &GoalCheck| {
        let args = [("done", check.passed_count().to_string()), ("of", check.goals.len().to_string())];
        el("span").class("sr").child(translate("editor-goals-met", &args) + " ")
    };
    let summary = workspace.check.as_ref().filter(|check| check.state == CheckState::Finished).map(summary);
    el("div")
        .class("code-status")
        .child(el("p").attr("role", "status").attr("tabindex", "0").child(summary).child(message))
        .child(action.map(|(msg, label_id)| page.button("link", msg).child(raw_message(label_id))))
}

fn failure_reason(page: &Page<'_>, exercise: &Exercise, goal: &GoalResult) -> El {
    let run = goal.run.and_then(|index| exercise.runs.get(index)).map(|run| {
        let text_id =
            if goal.run == page.workspace.open_run { "editor-run-below" } else { "editor-run-name" };
        el("b")
            .child(translate(text_id, &[("title", run.title.clone()), ("seed", run.seed.to_string())]) + " ")
    });
    fragment().child(run).child(goal.failure.as_ref().map(|failure| failure.text.clone()).unwrap_or_default())
}

fn next_exercise(page: &Page<'_>) -> Option<CodeMsg> {
    let workspace = page.workspace;
    let next = workspace.choices.iter().skip_while(|choice| choice.task != workspace.task).nth(1)?;
    (matches!(next.task, Task::Exercise(_)) && page.ui.mode != Mode::Embed)
        .then(|| CodeMsg::OpenTask(next.task.key()))
}

/// Renders the figures that Maelstrom reports, for the run up to the cursor.
fn measurements(page: &Page<'_>) -> El {
    let results = page.workspace.results.as_ref();
    let stable = results.and_then(|results| results.stable_latency.as_ref());
    let latency = stable.or(results.and_then(|results| results.latency.as_ref()));
    let latency_note = if stable.is_some() { "editor-until-visible" } else { "editor-until-reply" };
    let tile = |label_id, value: Option<String>, note_id| {
        el("li")
            .child(el("h2").child(raw_message(label_id)))
            .child(el("b").child(value.unwrap_or_else(|| NO_VALUE.to_owned())))
            .child(el("p").child(raw_message(if results.is_some() {
                note_id
            } else {
                "editor-pause-to-measure"
            })))
    };
    let messages = results.and_then(|results| results.messages_per_operation).map(format::number);
    let availability = results.and_then(|results| results.availability).map(format::percent);
    let tiles = el("ul")
        .child(tile("editor-messages", messages, "editor-messages-note"))
        .child(tile("editor-median", latency.map(|latency| format::duration(latency.median)), latency_note))
        .child(tile("editor-maximum", latency.map(|latency| format::duration(latency.max)), latency_note))
        .child(tile("editor-availability", availability, "editor-availability-note"));
    el("section").class("code-goals").attr("aria-label", raw_message("editor-measurements")).child(tiles)
}
