//! Keeps the settings that a learner has changed in a challenge, because tuning a design can take a while.
//!
//! The stored JSON object has the system as the step started with it (`start`), and as the learner left it (`changed`).

use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::{Scenario, from_value, json, to_value};
use serde_json::{Value, json};

use super::model::ActiveLesson;
use crate::session::work::kinds::WorkKind;
use crate::session::work::lessons::lesson_key;
use crate::session::work::storage;
use crate::ui::browser::iframe;

/// Returns the id of a challenge's stored settings. An embed has none, because it starts where its host page says.
fn storage_id(active: &ActiveLesson) -> Option<String> {
    (active.is_challenge() && active.result.is_none() && !iframe::is_framed())
        .then(|| lesson_key(&active.document, &active.lesson))
}

/// Saves the settings of `run`, or removes the saved ones if it has those that the step started with.
pub(crate) fn save(active: &mut ActiveLesson, run: &Scenario) {
    let Some((id, start)) = storage_id(active).zip(active.step_start.as_ref()) else { return };
    let was_saved = active.saved_settings_key.take().is_some();
    let (start, run) = (without_defaults(start), without_defaults(run));
    if run.has_same_system(&start) {
        // Settings that this tab has not seen belong to another tab.
        if was_saved {
            storage::set(WorkKind::ChallengeSettings, &id, "");
        }
    } else if !active.solution_shown {
        let systems = json!({ "start": write_system(&start), "changed": write_system(&run) });
        storage::set(WorkKind::ChallengeSettings, &id, &json::compact(&systems));
        active.saved_settings_key = Some(WorkKind::ChallengeSettings.key(&id));
    }
}

/// Applies the saved settings to the step's `entry` scenario, unless they belong to another step or version of it.
pub(crate) fn restore(active: &mut ActiveLesson, entry: &Scenario) -> Option<Scenario> {
    let key = WorkKind::ChallengeSettings.key(&storage_id(active)?);
    let saved = json::parse(&storage::get(&key)?).ok()?;
    let entry = without_defaults(entry);
    let mut start = Experiment::open(&entry).ok()?;
    let unchanged = without_defaults(start.document());
    if !read_system(&saved["start"], &unchanged)?.has_same_system(&unchanged) {
        return None;
    }
    let mut tuned = read_system(&saved["changed"], &entry)?;
    tuned.view.clear_cursor();
    Experiment::open(&tuned).ok()?;
    // The goal's rules compare the learner's run with the unchanged one.
    start.seek_to_opening();
    (active.step_start, active.saved_settings_key) = (Some(start.scenario()), Some(key));
    Some(tuned)
}

/// Returns the fields of the scenario's system, with its objectives and monitoring beside them.
fn write_system(scenario: &Scenario) -> Value {
    let mut saved = to_value(&scenario.system);
    saved["objectives"] = to_value(&scenario.objectives);
    saved["monitoring"] = to_value(&scenario.monitoring);
    saved
}

/// Returns `base` with the settings from [`write_system`]. Older entries have the objectives and monitoring among the
/// overrides, under keys that start with `$`.
fn read_system(saved: &Value, base: &Scenario) -> Option<Scenario> {
    let (mut scenario, older) = (base.clone(), &saved["overrides"]);
    scenario.system = from_value(saved).ok()?;
    scenario.system.overrides.retain(|key, _| !key.starts_with('$'));
    scenario.objectives =
        from_value(saved.get("objectives").unwrap_or(&older["$objectives"]["objectives"])).ok()?;
    scenario.monitoring = from_value(saved.get("monitoring").unwrap_or(&older["$monitoring"])).ok()?;
    Some(scenario)
}

/// A reload opens the challenge from a link, which omits the defaults that its file may spell out.
fn without_defaults(scenario: &Scenario) -> Scenario {
    let mut scenario = scenario.clone();
    catalog().leave_out_defaults(&mut scenario);
    scenario
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_stored_forms_restore_the_objectives_and_the_monitoring() {
        let base = Scenario::new("leader_election", "raft");
        let (objectives, monitoring) = (json!([{"p99": "200ms"}]), json!({"scrape_interval": "5s"}));
        let released = json!({
            "pattern": "leader_election",
            "algorithm": "raft",
            "overrides": {
                "$monitoring": monitoring,
                "$objectives": {"objectives": objectives},
                "$readable_names": {"readable_names": true},
                "n1": {"pre_vote": true},
            },
        });
        let restored = read_system(&released, &base).unwrap();
        assert_eq!(to_value(&restored.objectives), objectives);
        assert_eq!(to_value(&restored.monitoring), monitoring);
        assert_eq!(to_value(&restored.system)["overrides"], json!({"n1": {"pre_vote": true}}));
        assert_eq!(read_system(&write_system(&restored), &base), Some(restored));
        assert_eq!(read_system(&write_system(&base), &base), Some(base));
    }
}
