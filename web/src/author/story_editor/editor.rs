//! A draft with its run, its selection and its undo history.

use std::collections::BTreeSet;
use std::mem::replace;

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::run::branches::diff::earliest_difference;
use netsplit_lab::scenario::record::{FieldVisitor, Record};
use netsplit_lab::scenario::{Duration, Scenario, from_value, json, to_value};
use netsplit_lab::teach::story::MomentTime;
use netsplit_lab::{Frame, Nanos};
use serde_json::{Value, json};

use super::compose::{Composed, compose, is_too_late, shortened};
use super::draft::{Draft, DraftMoment};
use super::entry::{Edit, Field, Page};
use super::outcome::Outcome;
use crate::session::run::undo::HistoryStep;

const MAX_UNDO_STEPS: usize = 200;
/// The room in the tab's storage for the undo steps, and again for the redo steps.
const MAX_STORED_BYTES: usize = 200_000;
/// A moment stays this far from the end of the run, where the end card takes over.
const END_MARGIN: Nanos = 1_000_000;

/// Consecutive edits of the same gesture are undone together.
#[derive(Clone, Copy, PartialEq)]
enum Gesture {
    Typing(Field),
    Moving,
}

/// The part of an [`Editor`] that survives a reload.
#[derive(Clone, Default)]
pub struct Saved {
    pub run: Scenario,
    pub draft: Draft,
    nodes: Vec<String>,
    removed_nodes: Vec<String>,
    is_open: bool,
}

impl Record for Saved {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.always("version", &mut 1_u32);
        visitor.required("run", &mut self.run);
        visitor.required("draft", &mut self.draft);
        visitor.always("nodes", &mut self.nodes);
        visitor.always("removed_nodes", &mut self.removed_nodes);
        visitor.always("open", &mut self.is_open);
    }
}

#[derive(Default)]
pub struct Editor {
    /// The run that the draft describes, without a story.
    pub run: Scenario,
    pub draft: Draft,
    pub page: Page,
    /// False while the author changes the run in the workbench.
    pub is_open: bool,
    pub composed: Composed,
    /// The outcomes of the run and of its replay.
    pub outcomes: [Outcome; 2],
    /// The names of the run's nodes and parts, and those that only its earlier versions had.
    pub nodes: BTreeSet<String>,
    pub removed_nodes: BTreeSet<String>,
    /// The states that undo and redo lead to, indexed by [`HistoryStep`].
    history: [Vec<(Draft, Page)>; 2],
    gesture: Option<Gesture>,
}

impl Editor {
    pub fn new(run: Scenario, draft: Draft) -> Self {
        Self::restore(Saved { run, draft, is_open: true, ..Saved::default() })
    }

    pub fn restore(Saved { run, draft, nodes, removed_nodes, is_open }: Saved) -> Self {
        let page = if draft.moments.is_empty() { Page::Start } else { Page::Moment(0) };
        let [nodes, removed_nodes] = [nodes, removed_nodes].map(BTreeSet::from_iter);
        Self { run, draft, page, nodes, removed_nodes, is_open, ..Self::default() }
    }

    pub fn to_saved(&self) -> Saved {
        let [nodes, removed_nodes] =
            [&self.nodes, &self.removed_nodes].map(|it| it.iter().cloned().collect());
        Saved {
            run: self.run.clone(),
            draft: self.draft.clone(),
            nodes,
            removed_nodes,
            is_open: self.is_open,
        }
    }

    /// Writes the draft and its nearest undo and redo steps, as one line of JSON each.
    pub fn steps_to_text(&self) -> String {
        let mut text = json::compact(&to_value(&self.draft));
        for (stack, steps) in self.history.iter().enumerate() {
            let limit = text.len() + MAX_STORED_BYTES;
            for (draft, page) in steps.iter().rev() {
                let page = match page {
                    Page::Start => Value::Null,
                    Page::Moment(index) => json!(index),
                    Page::Ending => json!("ending"),
                };
                text.extend(["\n", &json::compact(&json!([stack, page, to_value(draft)]))]);
                if text.len() > limit {
                    break;
                }
            }
        }
        text
    }

    /// Reads [`Self::steps_to_text`], unless the draft has been changed elsewhere since.
    pub fn restore_steps(&mut self, text: &str) -> Option<()> {
        let mut lines = text.lines().filter_map(|line| json::parse(line).ok());
        from_value::<Draft>(&lines.next()?).ok().filter(|draft| *draft == self.draft)?;
        for step in lines.rev() {
            let other_page = if step[1].is_null() { Page::Start } else { Page::Ending };
            let page = step[1].as_u64().map_or(other_page, |index| Page::Moment(index as usize));
            self.history.get_mut(step[0].as_u64()? as usize)?.push((from_value(&step[2]).ok()?, page));
        }
        Some(())
    }

    /// Switches to a run that may have changed, and flags what the change can affect. `frame` is one of its frames.
    pub fn set_run(&mut self, run: Scenario, frame: &Frame) {
        // A link omits defaults, so a reload must not count as a change.
        let mut before = replace(&mut self.run, run.clone());
        let mut after = run;
        catalog().leave_out_defaults(&mut before);
        catalog().leave_out_defaults(&mut after);
        let compared = |run: &Scenario| run.compare.clone().filter(|_| run.view.compare);
        let changed_at = if compared(&before) == compared(&after) {
            earliest_difference(&before, &after)
        } else {
            Some(0)
        };
        if let Some(time) = changed_at {
            let earlier = self.history.iter_mut().flatten().map(|(draft, _)| draft);
            earlier.chain([&mut self.draft]).for_each(|draft| draft.mark_unchecked_from(time));
            self.removed_nodes.append(&mut self.nodes);
        }
        self.record_nodes(frame);
        self.recompose();
    }

    /// Records that the nodes of a frame are in the run. Some of them join it late.
    pub fn record_nodes(&mut self, frame: &Frame) {
        for node in frame.nodes.iter().filter(|node| node.is_present()) {
            self.nodes.extend(node.name.split_once('.').map(|(part, _)| part.to_owned()));
            self.nodes.insert(node.name.clone());
        }
        self.removed_nodes.retain(|name| !self.nodes.contains(name));
    }

    pub fn select(&mut self, page: Page) {
        if !matches!(page, Page::Moment(index) if index >= self.draft.moments.len()) {
            (self.page, self.gesture) = (page, None);
        }
    }

    pub fn moment(&self) -> Option<&DraftMoment> {
        if let Page::Moment(index) = self.page { self.draft.moments.get(index) } else { None }
    }

    /// The time of the selected moment, if the run reaches it.
    pub fn selected_time(&self) -> Option<Nanos> {
        self.moment().filter(|it| !it.is_missed && !is_too_late(it, &self.composed.story))?.time()
    }

    /// The time at which the story ends.
    pub fn end(&self) -> Nanos {
        self.composed.story.duration.0
    }

    /// Returns the nearest time at which a moment can be.
    pub fn clamp(&self, time: Nanos) -> Nanos {
        self.end().saturating_sub(END_MARGIN).min(time)
    }

    pub fn edit(&mut self, mut edit: Edit) {
        if let Edit::AddMoment(time) | Edit::MoveMoment(time) = &mut edit {
            *time = self.clamp(*time);
        }
        if let Edit::EndAt(end) = &mut edit {
            // A story that ends at one of its moments still shows that moment.
            let with_margin = |time: u64| {
                let last =
                    self.draft.moments.iter().filter_map(DraftMoment::time).filter(|at| *at <= time).max();
                time.max(last.unwrap_or(0) + END_MARGIN).next_multiple_of(END_MARGIN)
            };
            *end = end.map(with_margin).filter(|time| *time < self.run.duration.0);
        }
        let gesture = match edit {
            Edit::Type(field, _) => Some(Gesture::Typing(field)),
            Edit::MoveMoment(_) => Some(Gesture::Moving),
            _ => None,
        };
        let before = (self.draft.clone(), self.page);
        self.page = self.draft.apply(self.page, edit);
        if self.draft == before.0 {
            return;
        }
        let [undo, redo] = &mut self.history;
        let continues_gesture = gesture.is_some() && gesture == self.gesture;
        self.gesture = gesture;
        if !continues_gesture {
            undo.push(before);
            undo.drain(..undo.len().saturating_sub(MAX_UNDO_STEPS));
        }
        redo.clear();
        self.recompose();
    }

    pub fn can_step(&self, step: HistoryStep) -> bool {
        !self.history[step as usize].is_empty()
    }

    pub fn step(&mut self, step: HistoryStep) {
        let Some((draft, page)) = self.history[step as usize].pop() else { return };
        self.history[1 - step as usize].push((replace(&mut self.draft, draft), self.page));
        self.select(page);
        self.recompose();
    }

    /// Rebuilds the story, after a change to the draft or to an outcome.
    pub fn recompose(&mut self) {
        let has_ending = self.draft.ending.is_some() || self.page == Page::Ending;
        self.outcomes[0].follow(has_ending.then(|| shortened(&self.run, &self.draft).ok()).flatten());
        self.composed = compose(&self.run, &self.draft, [&self.outcomes[0].text, &self.outcomes[1].text]);
    }

    /// Records when the conditions of the story's moments hold. Returns whether anything has changed.
    pub fn record_times(&mut self, times: &[MomentTime]) -> bool {
        let mut has_changed = false;
        for (index, time) in self.composed.sources.iter().zip(times) {
            let moment = &mut self.draft.moments[*index];
            if moment.moment.when.is_some() && *time != MomentTime::Ahead {
                let found = (time.at().map(Duration).or(moment.found_at), time.at().is_none());
                has_changed |= found != (moment.found_at, moment.is_missed);
                (moment.found_at, moment.is_missed) = found;
            }
        }
        has_changed
    }
}
