//! Merges a stored text with another version, which comes from an import or from another tab. `None` keeps the stored one.

use netsplit_lab::scenario::json;
use netsplit_lab::teach::lesson::{Attempt, StepRecord};
use serde_json::{Value, json};

use super::lessons;

pub(super) fn keep_stored(_stored: &str, _other: &str) -> Option<String> {
    None
}

pub(super) fn lessons(stored: &str, other: &str) -> Option<String> {
    let mut progress = lessons::Progress::parse(stored);
    progress.merge(&lessons::Progress::parse(other));
    Some(progress.serialize())
}

pub(super) fn attempts(stored: &str, other: &str) -> Option<String> {
    let mut attempt = Attempt::decode(other)?;
    if let Some(stored) = Attempt::decode(stored) {
        merge_attempts(&mut attempt, stored)?;
    }
    Some(attempt.encode())
}

/// Adds the work in `saved`, whose answers were given first, and keeps the better solution of each step. Returns `None`
/// if `saved` belongs to a lesson with other rules.
pub(crate) fn merge_attempts(attempt: &mut Attempt, saved: Attempt) -> Option<()> {
    let cost = |it: &StepRecord| (!it.done, it.end.is_none(), it.solution_shown, it.faults, it.time);
    let saved_steps = saved.has_same_rules(attempt).then_some(saved.steps)?;
    for (record, saved) in attempt.steps.iter_mut().zip(saved_steps) {
        let first_answer = saved.first_answer.or(record.first_answer);
        if !saved.done {
            record.solution_shown |= saved.solution_shown;
        } else if cost(&saved) <= cost(record) {
            *record = saved;
        }
        record.first_answer = first_answer;
    }
    Some(())
}

pub(super) fn exercise_files(stored: &str, other: &str) -> Option<String> {
    let (mut files, other) = (json::parse(stored).ok()?, json::parse(other).ok()?);
    for (id, text) in other.as_object()? {
        files.as_object_mut()?.entry(id).or_insert_with(|| text.clone());
    }
    Some(json::compact(&files))
}

pub(super) fn practice(stored: &str, other: &str) -> Option<String> {
    let parse = |text| netsplit_practice::Progress::from_json(&json::parse(text).unwrap_or_default());
    let mut progress = parse(stored);
    progress.merge(parse(other));
    Some(json::compact(&progress.to_json()))
}

/// Keeps the attempt at each problem that takes precedence. `Series::to_json` in `learn::practice` writes the format.
pub(super) fn sets(stored: &str, other: &str) -> Option<String> {
    let (stored, other) = (json::parse(stored).unwrap_or_default(), json::parse(other).ok()?);
    let mut problems = stored["problems"].as_array().cloned().unwrap_or_default();
    for (index, entry) in other["problems"].as_array()?.iter().enumerate() {
        match problems.get_mut(index) {
            Some(kept) if precedence(kept) >= precedence(entry) => {}
            Some(kept) => kept.clone_from(entry),
            None => problems.push(entry.clone()),
        }
    }
    let index = stored["index"].as_u64().max(other["index"].as_u64());
    Some(json::compact(&json!({ "index": index, "problems": problems })))
}

/// Ranks the attempts at one problem: first the one that was checked earliest, then the one that has come furthest, and
/// then the one that was edited last. The text breaks a tie, so that the order of a merge does not matter.
fn precedence(entry: &Value) -> (Vec<u64>, usize, u64, String) {
    let attempt = &entry["attempt"];
    let step = usize::from(attempt["step"].as_u64().unwrap_or(0) as u8);
    let time = |step: usize| entry["times"][step].as_u64().unwrap_or(0);
    let checked_steps = 0..step + usize::from(attempt["checked"] == true);
    (checked_steps.map(|step| u64::MAX - time(step)).collect(), step, time(step), json::compact(attempt))
}
