//! Records the learner's work on the current step in the lesson's attempt.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::lesson::{self, Attempt, SavedRun, StepRecord, Submission};

use super::model::ActiveLesson;

impl ActiveLesson {
    /// Returns whether the learner has answered a question, completed a step or looked at a solution.
    pub(crate) fn has_progress(&self) -> bool {
        self.attempt.steps.iter().any(|record| *record != StepRecord::default())
    }

    pub(super) fn clear_attempt(&mut self) {
        self.attempt.steps.fill(StepRecord::default());
    }

    /// Records an answer, unless the question has been answered before.
    pub fn record_answer(&mut self, answer: usize) {
        self.attempt.steps[self.step_index].first_answer.get_or_insert(answer as u32);
    }

    /// Records that the solution is being shown. That does not count against a step that is already done.
    pub fn record_solution_shown(&mut self) {
        self.solution_shown = true;
        let record = &mut self.attempt.steps[self.step_index];
        record.solution_shown |= !record.done;
    }

    /// Records the current step as done. Repeating a step replaces its run only if the learner has improved
    /// on it without help.
    pub fn record_completed_step(&mut self) {
        let opening = self.base_scenario();
        let continues_run = lesson::opening_step(&self.lesson, self.step_index) != self.step_index;
        let record = &mut self.attempt.steps[self.step_index];
        record.done = true;
        let (Some(start), Some(end), Some(reached_at)) =
            (&self.step_start, &self.goal_run, self.goal_reached_at)
        else {
            return;
        };
        let start_time = start.view.cursor.map_or(0, |cursor| cursor.time.0);
        let score = (self.fault_count as u32, reached_at.saturating_sub(start_time));
        if record.end.is_none() || (!self.solution_shown && score < (record.faults, record.time)) {
            (record.faults, record.time) = score;
            record.start = continues_run.then(|| SavedRun::new(&opening, start));
            record.end = Some(SavedRun::new(&opening, end));
        }
    }

    pub fn set_result_name(&mut self, name: &str) {
        if let Some(card) = self.result.as_mut() {
            (card.name, card.copied_link) = (name.to_owned(), None);
        }
    }

    /// Returns the link that hands in the attempt, and shows it on the result card.
    pub fn create_result_link(&mut self, base_url: &str) -> Option<String> {
        let card = self.result.as_mut()?;
        let submission = Submission::new(&card.name, &self.document, &self.lesson, self.attempt.clone());
        card.copied_link = Some(base_url.to_owned() + &submission.link(&self.document));
        card.copied_link.clone()
    }

    /// Returns the attempt that the result card shows: the one from a link, or else the learner's own.
    pub fn displayed_attempt(&self) -> &Attempt {
        let shared = self.result.as_ref().and_then(|card| card.shared.as_ref());
        shared.map_or(&self.attempt, |submission| &submission.attempt)
    }

    /// Returns the run to show beside the result card, which is the one that reached the last goal.
    pub fn result_scenario(&self, opening: &Scenario) -> Option<Scenario> {
        self.result.as_ref()?;
        self.displayed_attempt().steps.last()?.end.as_ref()?.restore(opening)
    }
}
