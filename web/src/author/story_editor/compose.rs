//! Combines a run with the usable parts of a draft into a valid story.

use netsplit_lab::Nanos;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::text::{problem_sentence, translate};
use netsplit_lab::scenario::lesson::Question;
use netsplit_lab::scenario::{Duration, Scenario, View, json, limits, to_value, validate};
use serde_json::Value;

use super::draft::{Draft, DraftEnding, DraftMoment, Replay};
use super::edits::MIN_ANSWERS;
use super::entry::Page;
use crate::session::settings::key::{product_names, real_name};
use crate::session::settings::params;

#[derive(Default)]
pub struct Composed {
    pub story: Scenario,
    /// For each of the story's moments, its index in the draft.
    pub sources: Vec<usize>,
    /// The pages that failed validation, with the reasons.
    pub rejected: Vec<(Page, String)>,
}

/// Returns the scenario without its story and its view.
pub fn without_story(scenario: Scenario) -> Scenario {
    let view = View {
        compare: scenario.view.compare,
        branch: scenario.view.branch.clone(),
        ..scenario.view.cleared()
    };
    Scenario { view, ..scenario.without_story() }
}

/// Returns the part of the run that the story covers, or the reason why the run cannot end there.
pub fn shortened(run: &Scenario, draft: &Draft) -> Result<Scenario, String> {
    let Some(duration) = draft.end_at.filter(|end| *end < run.duration) else { return Ok(run.clone()) };
    validate(to_value(&Scenario { duration, ..run.clone() }), catalog())
        .map_err(|problems| problem_sentence(&problems.list[0].message))
}

/// Builds the story, leaving out whatever is invalid. `outcomes` are the suggested headlines of the story and its replay.
pub fn compose(run: &Scenario, draft: &Draft, outcomes: [&str; 2]) -> Composed {
    let mut rejected = Vec::new();
    let run = &shortened(run, draft).unwrap_or_else(|reason| {
        rejected.push((Page::Ending, reason));
        run.clone()
    });
    let mut sources: Vec<usize> =
        (0..draft.moments.len()).filter(|index| !is_too_late(&draft.moments[*index], run)).collect();
    let start = draft.moments.iter().find_map(DraftMoment::time).unwrap_or(0);
    let mut usable = Draft {
        title: draft.title.clone(),
        board: draft.board.clone(),
        moments: sources.iter().map(|index| usable_moment(&draft.moments[*index])).collect(),
        ending: draft.ending.as_ref().map(|ending| usable_ending(ending, run, start, outcomes)),
        end_at: None,
    };
    // Each round leaves out one part that is invalid in this run.
    loop {
        let mut document = to_value(run);
        if let (Value::Object(fields), Value::Object(story)) = (&mut document, to_value(&usable)) {
            fields.extend(story);
        }
        let problem = match validate(document, catalog()) {
            Ok(story) => return Composed { story, sources, rejected },
            Err(mut problems) => problems.list.swap_remove(0),
        };
        let reason = problem_sentence(&problem.message);
        let moment =
            problem.path.strip_prefix("moments[").and_then(|rest| rest.split(']').next()?.parse().ok());
        if let Some(index) = moment {
            usable.moments.remove(index);
            rejected.push((Page::Moment(sources.remove(index)), reason));
        } else if let Some(ending) = &mut usable.ending
            && problem.path.starts_with("ending")
        {
            // The ending may be valid without its replay, so that goes first.
            if ending.replay.is_some() {
                ending.replay = None;
            } else {
                usable.ending = None;
            }
            rejected.push((Page::Ending, reason));
        } else {
            return Composed {
                story: run.clone(),
                sources: Vec::new(),
                rejected: vec![(Page::Start, reason)],
            };
        }
    }
}

/// Returns whether a moment is at or after the end of the run, where the end card would hide it.
pub fn is_too_late(moment: &DraftMoment, run: &Scenario) -> bool {
    moment.moment.at.is_some_and(|time| time >= run.duration)
}

/// Returns whether one of the replay's moments becomes part of the story.
pub fn is_in_replay(moment: &DraftMoment, run: &Scenario) -> bool {
    !is_blank(&moment.moment.text) && !is_too_late(moment, run)
}

pub fn is_blank(text: &str) -> bool {
    text.trim().is_empty()
}

/// Returns the question without its blank answers, or the id of the message that says what it lacks.
pub fn complete_question(question: &Question) -> Result<Question, &'static str> {
    let mut question = question.clone();
    question.answers.retain(|answer| !is_blank(&answer.text));
    if is_blank(&question.text) {
        Err("author-issue-question")
    } else if question.answers.len() < MIN_ANSWERS {
        Err("author-issue-answers")
    } else if !question.answers.iter().any(|answer| answer.right) {
        Err("author-issue-correct")
    } else {
        Ok(question)
    }
}

fn usable_moment(draft: &DraftMoment) -> DraftMoment {
    let mut moment = draft.moment.clone();
    if moment.spotlight.subjects.is_empty() {
        moment.spotlight.callout.clear();
    }
    moment.question = draft.active_question().and_then(|question| complete_question(question).ok());
    DraftMoment { moment, ..DraftMoment::default() }
}

fn or_default(text: &str, default: &str, max_chars: usize) -> String {
    if !is_blank(text) {
        text.to_owned()
    } else if default.chars().count() <= max_chars {
        default.to_owned()
    } else {
        default.chars().take(max_chars - 1).chain(['…']).collect()
    }
}

/// Fills in the defaults. The replay's caption appears at `start`, unless it has a time of its own.
fn usable_ending(draft: &DraftEnding, run: &Scenario, start: Nanos, outcomes: [&str; 2]) -> DraftEnding {
    let replay = draft.active_replay().filter(|replay| replay.has_changes());
    let changes = replay.map(|replay| describe_changes(replay, run)).unwrap_or_default();
    let usable_replay = |replay: &Replay| {
        let caption = default_caption(&changes);
        let mut moments: Vec<_> =
            replay.moments.iter().filter(|it| is_in_replay(it, run)).map(usable_moment).collect();
        if moments.is_empty() {
            moments.push(DraftMoment::default());
            moments[0].moment.text.clone_from(&caption);
        }
        if moments[0].moment.when.is_none() {
            moments[0].moment.at.get_or_insert(Duration(start));
        }
        Replay {
            headline: or_default(&replay.headline, outcomes[1], limits::LINE_CHARS),
            cause: or_default(&replay.cause, &caption, limits::TEXT_CHARS),
            moments,
            ..replay.clone()
        }
    };
    DraftEnding {
        headline: or_default(&draft.headline, outcomes[0], limits::LINE_CHARS),
        setting: or_default(&draft.setting, suggested_setting(&changes), limits::NAME_CHARS),
        replay: replay.map(usable_replay),
        is_replay_off: false,
        is_unchecked: false,
        ..draft.clone()
    }
}

/// Returns the changes as the end card's setting, unless they would be cut off there.
pub fn suggested_setting(changes: &str) -> &str {
    if changes.chars().count() <= limits::NAME_CHARS { changes } else { "" }
}

pub fn default_caption(changes: &str) -> String {
    translate("author-replay-default", &[("settings", changes.to_owned())])
}

/// Lists the replay's settings under the product's names, as in `min.insync.replicas=2`, or else under their labels.
pub fn describe_changes(replay: &Replay, run: &Scenario) -> String {
    let names = product_names(catalog(), run);
    let describe = |(id, value): (&String, &Value)| match (
        real_name(&names, id),
        params::system_param(catalog(), run, id),
    ) {
        (None, Some(decl)) if !value.is_null() => {
            format!("{} = {}", decl.label, params::describe_value(&decl, value))
        }
        (name, _) => assignment(name.unwrap_or(id), value),
    };
    replay.fields.iter().chain(&replay.params).map(describe).collect::<Vec<_>>().join(", ")
}

pub fn assignment(name: &str, value: &Value) -> String {
    format!("{name}={}", value.as_str().map_or_else(|| json::compact(value), str::to_owned))
}
