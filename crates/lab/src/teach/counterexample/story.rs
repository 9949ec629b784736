//! Turns the steps into a story.

use netsplit_scenario::limits::{CALLOUT_CHARS, LABEL_CHARS, LINE_CHARS, TEXT_CHARS};
use netsplit_scenario::{Duration, Params, Scenario, from_value, to_value};
use serde_json::{Value, json};

use crate::run::experiment::Experiment;
use crate::teach::counterexample::STORY_TOPIC;
use crate::teach::counterexample::draft::{Draft, Topic, join_sentences, phrase};
use crate::teach::counterexample::violation::Violation;
use crate::teach::story::typical_message_delay;

/// A spotlight on more nodes than this would not single out anything.
const MAX_SUBJECTS: usize = 6;
/// The ending repeats the faults if they have at most this many steps.
const MAX_FAULTS_IN_ENDING: usize = 2;

/// The same run with settings that prevent the violation.
pub(super) struct FixedRun {
    pub params: Params,
    /// The sentence with which the story's ending offers it.
    pub advice: String,
    pub headline: String,
    pub cause: String,
    pub steps: Vec<Draft>,
}

/// Returns the experiment's scenario with a new narration. `drafts` are the steps, in chronological order.
pub(super) fn build(
    experiment: &Experiment,
    headline: &str,
    drafts: &[Draft],
    violation: &Violation,
    fixed_run: Option<FixedRun>,
) -> Scenario {
    let notes =
        phrase("notes", &[("outcome", violation.outcome.clone()), ("excuse", violation.why_allowed.clone())]);
    let run = Scenario {
        title: shorten(headline, LINE_CHARS),
        notes,
        branches: Vec::new(),
        compare: None,
        topics: vec![STORY_TOPIC.to_owned()],
        view: experiment.document().view.cleared(),
        ..experiment.document().clone().without_story()
    };
    let mut document = to_value(&run);
    // Playback cannot slow down enough to show two captions within half a message delay.
    let min_gap = typical_message_delay(experiment) / 2;
    let moments = |drafts: &[Draft]| -> Value {
        drafts.chunk_by(|one, next| next.at < one.at + min_gap).filter_map(moment).collect()
    };
    document["moments"] = moments(drafts);
    document["ending"] = ending(drafts, violation);
    if let Some(FixedRun { params, advice, headline, cause, steps }) = fixed_run {
        document["ending"]["fix"] = advice.into();
        document["ending"]["replay"] =
            json!({ "params": params, "headline": headline, "cause": cause, "moments": moments(&steps) });
    }
    from_value(&document).unwrap_or(run)
}

/// Builds the moment for steps that happen at almost the same time. The last one provides the label.
fn moment(drafts: &[Draft]) -> Option<Value> {
    let last = drafts.last()?;
    let mut moment = json!({
        "at": Duration(last.at).to_string(),
        "label": shorten(&last.label, LABEL_CHARS),
        "text": shorten(&captions(drafts.iter()), TEXT_CHARS),
        "decisive": last.topic == Topic::Violation,
    });
    let mut subjects: Vec<&str> = Vec::new();
    for name in drafts.iter().rev().flat_map(|draft| &draft.subjects) {
        if !subjects.contains(&name.as_str()) {
            subjects.push(name);
        }
    }
    if (1..=MAX_SUBJECTS).contains(&subjects.len()) {
        moment["subjects"] = subjects.into();
        // A note's label is only the beginning of its caption.
        if !matches!(last.topic, Topic::Reason(_) | Topic::Evidence) && !last.subjects.is_empty() {
            moment["callout"] = shorten(&last.label, CALLOUT_CHARS).into();
        }
    }
    Some(moment)
}

fn ending(drafts: &[Draft], violation: &Violation) -> Value {
    let faults = drafts.iter().filter(|draft| draft.topic == Topic::Disturbance);
    let repeated =
        if faults.clone().count() <= MAX_FAULTS_IN_ENDING { captions(faults) } else { String::new() };
    let cause = join_sentences(&[&repeated, &violation.step.caption(), &violation.step.detail]);
    json!({ "headline": format!("{}.", violation.outcome), "cause": shorten(&cause, TEXT_CHARS) })
}

fn captions<'a>(drafts: impl Iterator<Item = &'a Draft>) -> String {
    // Only a fault's caption includes its detail. The violation's detail is long, so the ending shows it instead.
    let caption = |draft: &Draft| match draft.topic {
        Topic::Disturbance => join_sentences(&[&draft.caption(), &draft.detail]),
        _ => draft.caption(),
    };
    drafts.map(caption).collect::<Vec<_>>().join(" ")
}

/// Cuts a text that has more than `max_chars` characters at the end of a word.
fn shorten(text: &str, max_chars: usize) -> String {
    if text.chars().count() <= max_chars {
        return text.to_owned();
    }
    let start: String = text.chars().take(max_chars - 1).collect();
    format!("{}…", start.rsplit_once(' ').map_or(start.as_str(), |(words, _)| words).trim_end_matches(','))
}
