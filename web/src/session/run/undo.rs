//! The undo history, which stores a snapshot of the scenario for each edit.
//!
//! A scenario's `view` holds display state, such as the playback speed. Changing it is not an edit.

use std::cell::OnceCell;
use std::rc::Rc;

use netsplit_lab::i18n::text::language;
use netsplit_lab::scenario::document::View;
use netsplit_lab::scenario::{Scenario, from_value, json, to_value};
use netsplit_lab::{Nanos, gallery};
use serde_json::{Value, json};

use super::rename::Rename;
use super::trial::{Trial, only_tests};

/// The maximum number of undo steps.
const MAX_STEPS: usize = 64;
/// The most text (bytes) that is saved of the undo steps, and again of the redo steps.
const MAX_SAVED_BYTES: usize = 450_000;

/// A direction in the undo history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistoryStep {
    Undo,
    Redo,
}

/// The item of saved work that a step belongs to, which need not exist yet. A paste or a change of system goes on
/// with another item, and undo returns to this one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Owner {
    pub item_id: String,
    /// The time of the item's last edit, when it held this step.
    pub changed: Option<u64>,
}

/// A scenario, and the cursor's time when it stopped being the current one.
#[derive(Clone, Debug)]
struct Entry {
    document: Rc<Scenario>,
    cursor: Nanos,
    owner: Option<Owner>,
    trial: Option<Rc<Trial>>,
    /// The scenario as it is saved. Writing a design again would take a part that may not have loaded.
    saved_document: OnceCell<Value>,
}

impl Entry {
    fn new(document: Scenario) -> Self {
        Self {
            document: Rc::new(document),
            cursor: 0,
            owner: None,
            trial: None,
            saved_document: OnceCell::new(),
        }
    }

    /// Returns whether this entry equals `document`, whose view must already be cleared.
    fn matches(&self, document: &Scenario) -> bool {
        let mut stored = Scenario::clone(&self.document);
        stored.view = stored.view.cleared();
        stored == *document
    }

    /// Writes the entry as one line of JSON.
    fn to_line(&self, step: HistoryStep) -> String {
        json::compact(&json!({
            "is_undo": step == HistoryStep::Undo,
            "document": self.saved_document.get_or_init(|| to_value(&*self.document)),
            "language": language(),
            "cursor": self.cursor,
            "item": self.owner.as_ref().map(|owner| &owner.item_id),
            "changed": self.owner.as_ref().and_then(|owner| owner.changed),
            "trial": self.trial.as_deref().map(Trial::to_json),
        })) + "\n"
    }

    /// Reads such a line. If the step is of the gallery's `story`, it gets the texts of the page's language.
    fn from_line(line: &str, story: Option<&str>) -> Option<(HistoryStep, Self)> {
        let fields = json::parse(line).ok()?;
        let mut document: Scenario = from_value(&fields["document"]).ok()?;
        let mut saved_document = OnceCell::from(fields["document"].clone());
        if fields["language"] != language() && story.is_some() && document.view.story.as_deref() == story {
            gallery::localize(&mut document);
            saved_document.take();
        }
        let changed = fields["changed"].as_u64();
        let owner = fields["item"].as_str().map(|id| Owner { item_id: id.to_owned(), changed });
        let step = if fields["is_undo"] == true { HistoryStep::Undo } else { HistoryStep::Redo };
        let (cursor, trial) = (fields["cursor"].as_u64()?, Trial::from_json(&fields["trial"]).map(Rc::new));
        Some((step, Self { cursor, owner, trial, saved_document, ..Self::new(document) }))
    }
}

/// The current scenario, with the undo and redo stacks around it.
#[derive(Clone, Debug, Default)]
pub struct UndoHistory {
    past: Vec<Entry>,
    current: Option<Entry>,
    future: Vec<Entry>,
    /// The trial of a reopened run, until its scenario is recorded.
    restored_trial: Option<Rc<Trial>>,
}

impl UndoHistory {
    /// Writes the steps that are nearest to the current scenario, as far as they fit. The text is empty without steps.
    pub(crate) fn to_text(&self) -> String {
        let mut text = self.trial().map(|trial| json::compact(&trial.to_json()) + "\n").unwrap_or_default();
        for (step, entries) in [(HistoryStep::Undo, &self.past), (HistoryStep::Redo, &self.future)] {
            let limit = text.len() + MAX_SAVED_BYTES;
            for line in entries.iter().rev().map(|entry| entry.to_line(step)) {
                if text.len() + line.len() > limit {
                    break;
                }
                text.push_str(&line);
            }
        }
        text
    }

    /// Reads the steps around `opened`, which the next call of [`Self::record`] makes the current scenario.
    pub(crate) fn from_text(text: &str, opened: &Scenario) -> Self {
        let mut history = Self { restored_trial: Trial::open_in(text).map(Rc::new), ..Self::default() };
        let lines = text.lines().skip(history.restored_trial.iter().len());
        for (step, entry) in lines.map_while(|line| Entry::from_line(line, opened.view.story.as_deref())) {
            if step == HistoryStep::Undo { &mut history.past } else { &mut history.future }.insert(0, entry);
        }
        history
    }

    /// Renames an item in the steps that [`Self::to_text`] has written, so that undoing an edit keeps the new title.
    pub(crate) fn rename_in_text(text: &str, item_id: &str, rename: &Rename<'_>) -> String {
        let rename_line = |mut fields: Value| {
            // The first line may be the open trial.
            Trial::rename_in_json(&mut fields, rename);
            if fields["item"] == item_id {
                rename.apply_to_document(&mut fields["document"]);
                Trial::rename_in_json(&mut fields["trial"], rename);
            }
            json::compact(&fields) + "\n"
        };
        text.lines().map_while(|line| json::parse(line).ok()).map(rename_line).collect()
    }

    /// Records `document` as the current scenario, and saves `cursor` with the previous one. Returns whether
    /// this added an undo step, which a change to the view alone does not.
    pub fn record(&mut self, mut document: Scenario, cursor: u64) -> bool {
        // Compare without the view. Keep only the parts of it that undo restores.
        let cleared = document.view.cleared();
        let View { branch, compare, story, .. } = std::mem::replace(&mut document.view, cleared);
        let restored_view = View { branch, compare, story, ..document.view.clone() };
        // These version numbers are added when a run is saved, so they must not count as an edit either.
        document.semantics = None;
        if let Some(current) = self.current.as_mut().filter(|current| current.matches(&document)) {
            if current.document.view != restored_view {
                document.view = restored_view;
                *current = Entry {
                    owner: current.owner.take(),
                    trial: current.trial.take(),
                    ..Entry::new(document)
                };
            }
            return false;
        }
        document.view = restored_view;
        let mut trial = self.restored_trial.take();
        if let Some(mut current) = self.current.take() {
            trial = current.trial.clone().filter(|_| only_tests(&current.document, &document));
            current.cursor = cursor;
            self.past.push(current);
            if self.past.len() > MAX_STEPS {
                self.past.remove(0);
            }
            self.future.clear();
        }
        self.current = Some(Entry { trial, ..Entry::new(document) });
        true
    }

    /// Undoes or redoes one step, saving `cursor` with the current scenario. Returns the scenario to open and
    /// its saved cursor.
    pub fn step(&mut self, step: HistoryStep, cursor: u64) -> Option<(Rc<Scenario>, u64)> {
        let (from, to) = if step == HistoryStep::Undo {
            (&mut self.past, &mut self.future)
        } else {
            (&mut self.future, &mut self.past)
        };
        let next = from.pop()?;
        if let Some(mut current) = self.current.take() {
            current.cursor = cursor;
            to.push(current);
        }
        self.current = Some(next.clone());
        Some((next.document, next.cursor))
    }

    /// Returns the current scenario. It is the same allocation until the next edit or step.
    pub(crate) fn current(&self) -> Option<&Rc<Scenario>> {
        Some(&self.current.as_ref()?.document)
    }

    /// Returns the owner of the current scenario.
    pub(crate) fn owner(&self) -> Option<&Owner> {
        self.current.as_ref()?.owner.as_ref()
    }

    pub(crate) fn set_owner(&mut self, owner: Owner) {
        if let Some(current) = &mut self.current {
            current.owner = Some(owner);
        }
    }

    /// Returns the trial that the current scenario belongs to.
    pub(crate) fn trial(&self) -> Option<&Rc<Trial>> {
        self.current.as_ref()?.trial.as_ref()
    }

    pub(crate) fn set_trial(&mut self, trial: Trial) {
        if let Some(current) = &mut self.current {
            current.trial = Some(Rc::new(trial));
        }
    }

    /// Turns the steps of every trial into ordinary edits.
    pub(crate) fn end_trials(&mut self) {
        self.past.iter_mut().chain(&mut self.current).chain(&mut self.future).for_each(|it| it.trial = None);
    }

    /// Hands the steps of an item over to the copy that continues it.
    pub(crate) fn replace_owner(&mut self, item_id: &str, copy_id: &str) {
        let entries = self.past.iter_mut().chain(&mut self.current).chain(&mut self.future);
        for owner in entries.filter_map(|entry| entry.owner.as_mut()).filter(|it| it.item_id == item_id) {
            copy_id.clone_into(&mut owner.item_id);
        }
    }

    /// Returns whether there is no step in either direction.
    pub(crate) fn is_empty(&self) -> bool {
        self.past.is_empty() && self.future.is_empty()
    }

    /// Returns whether there is a step to undo or redo.
    pub fn can_step(&self, step: HistoryStep) -> bool {
        self.next(step).is_some()
    }

    /// Returns the current scenario and the one that `step` would restore.
    pub fn peek(&self, step: HistoryStep) -> Option<(&Scenario, &Scenario)> {
        Some((&self.current.as_ref()?.document, &self.next(step)?.document))
    }

    fn next(&self, step: HistoryStep) -> Option<&Entry> {
        if step == HistoryStep::Undo { &self.past } else { &self.future }.last()
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::scenario::Seed;

    use super::*;

    fn run(seed: u64) -> Scenario {
        let mut scenario = Scenario::new("leader_election", "raft");
        scenario.seed = Seed::Number(seed);
        scenario
    }

    fn seed(step: Option<(Rc<Scenario>, u64)>) -> Option<(String, u64)> {
        step.map(|(document, cursor)| (document.seed.to_string(), cursor))
    }

    #[test]
    fn a_new_edit_clears_the_redo_stack() {
        let mut history = UndoHistory::default();
        assert!(history.step(HistoryStep::Undo, 0).is_none());
        (1..=3).for_each(|index| assert!(history.record(run(index), index * 10)));
        let mut same_run = run(3);
        same_run.view.speed = Some(2.0);
        assert!(!history.record(same_run, 99));
        assert_eq!(seed(history.step(HistoryStep::Undo, 35)), Some(("2".to_owned(), 30)));
        assert_eq!(seed(history.step(HistoryStep::Undo, 30)), Some(("1".to_owned(), 20)));
        assert!(!history.can_step(HistoryStep::Undo) && history.can_step(HistoryStep::Redo));
        assert_eq!(seed(history.step(HistoryStep::Redo, 5)), Some(("2".to_owned(), 30)));
        history.record(run(4), 31);
        assert!(history.can_step(HistoryStep::Undo) && !history.can_step(HistoryStep::Redo));
        assert_eq!(seed(history.step(HistoryStep::Undo, 0)), Some(("2".to_owned(), 31)));
    }

    #[test]
    fn saved_steps_come_back_around_the_reopened_scenario() {
        let owner = Owner { item_id: "7".to_owned(), changed: Some(1_800_000_000_000) };
        let mut history = UndoHistory::default();
        history.record(run(1), 0);
        assert_eq!(history.to_text(), "");
        history.set_owner(owner.clone());
        (2..=5).for_each(|index| assert!(history.record(run(index), index * 10)));
        history.step(HistoryStep::Undo, 55);
        history.step(HistoryStep::Undo, 45);

        let mut restored = UndoHistory::from_text(&history.to_text(), &run(3));
        restored.record(run(3), 0);
        let steps = |step| {
            let mut history = restored.clone();
            let steps: Vec<_> = std::iter::from_fn(|| seed(history.step(step, 0))).collect();
            (steps, history.owner().cloned())
        };
        assert_eq!(steps(HistoryStep::Undo), (vec![("2".to_owned(), 30), ("1".to_owned(), 20)], Some(owner)));
        assert_eq!(steps(HistoryStep::Redo), (vec![("4".to_owned(), 45), ("5".to_owned(), 55)], None));
        assert!(UndoHistory::from_text("{damaged", &run(3)).is_empty());
    }

    #[test]
    fn a_rename_reaches_the_steps_of_its_item_and_their_trial() {
        let titled = |title: &str, seed| Scenario { title: title.to_owned(), ..run(seed) };
        let mut history = UndoHistory::default();
        for (seed, (item_id, title)) in (1..).zip([("6", "Old"), ("7", "Older"), ("7", "Old"), ("7", "Old")])
        {
            history.record(titled(title, seed), 0);
            history.set_owner(Owner { item_id: item_id.to_owned(), changed: None });
        }
        let original = netsplit_lab::private_link(titled("Old", 3));
        history.set_trial(Trial { original, label: String::new(), changes: json!([]) });

        let text = UndoHistory::rename_in_text(&history.to_text(), "7", &Rename { from: "Old", to: "New" });
        let original = netsplit_lab::scenario::link::extract_json(&Trial::open_in(&text).unwrap().original);
        assert_eq!(json::parse(&original.unwrap().unwrap()).unwrap()["title"], "New");
        let mut restored = UndoHistory::from_text(&text, &titled("New", 4));
        let titles = std::iter::from_fn(|| Some(restored.step(HistoryStep::Undo, 0)?.0.title.clone()));
        assert_eq!(Vec::from_iter(titles), ["New", "Older", "Old"]);
    }

    #[test]
    fn every_gallery_scenario_is_saved_unchanged() {
        for entry in gallery() {
            let text = gallery::document(entry.id).expect("the gallery has its documents");
            let scenario = netsplit_lab::scenario::read(text, netsplit_lab::catalog()).expect("it is valid");
            let saved = Entry::new(scenario);
            let (_, read) = Entry::from_line(&saved.to_line(HistoryStep::Undo), None).expect("it is read");
            assert_eq!(read.document, saved.document, "{}", entry.id);
        }
    }

    #[test]
    fn only_the_nearest_steps_of_a_large_scenario_are_saved() {
        let mut history = UndoHistory::default();
        for index in 1..=5 {
            history.record(Scenario { notes: "x".repeat(MAX_SAVED_BYTES * 2 / 5), ..run(index) }, 0);
        }
        let mut restored = UndoHistory::from_text(&history.to_text(), &run(5));
        let seeds: Vec<_> =
            std::iter::from_fn(|| Some(seed(restored.step(HistoryStep::Undo, 0))?.0)).collect();
        assert_eq!(seeds, ["4", "3"]);
    }

    #[test]
    fn history_is_limited_to_max_steps() {
        let mut history = UndoHistory::default();
        (0..200).for_each(|index| assert!(history.record(run(index), 0)));
        let undo_count = std::iter::from_fn(|| history.step(HistoryStep::Undo, 0)).count();
        assert_eq!(undo_count, MAX_STEPS);
    }
}
