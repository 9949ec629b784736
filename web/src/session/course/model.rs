//! The state of the lesson in progress: the current step, the learner's answer and the goal.
//!
//! A step may have a question, a goal, or both, and it is complete once the answer is correct and the goal is
//! reached. If it has both, the question is a prediction: playback is blocked until the learner answers, and
//! the answer is graded only after the goal is reached, so that the learner sees the outcome first.

use std::mem::take;

use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scenario::{BreakpointSpec, Scenario, View, design};
use netsplit_lab::stage::Snapshot;
use netsplit_lab::teach::lesson::{
    self, Answer, Attempt, Goal, Lesson, Solution, SolvedRun, Step, Tools, earliest_goal_time, learner_edits,
};
use netsplit_lab::{Experiment, Frame, Nanos};

use super::result::{ResultCard, take_result};
use crate::session::settings::faults::POWER_CUT;

/// A setting that the learner has to change to reach a goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Setting {
    Algorithm,
    /// The number of nodes.
    Nodes,
    /// The parameter with this id.
    Param(String),
}

/// A lesson in progress. The fields from `step_index` on describe the current step.
#[derive(Clone, Debug, PartialEq)]
pub struct ActiveLesson {
    /// The scenario that contains the lesson.
    pub document: Scenario,
    pub lesson: Lesson,
    /// The learner's work on all steps, including earlier visits.
    pub attempt: Attempt,
    /// The index of the step at which the lesson's link opens for a new learner.
    pub(crate) first_step: usize,
    /// The zero-based index of the current step.
    pub step_index: usize,
    /// The index of the answer whose radio button is checked.
    pub selected_answer: Option<usize>,
    /// Whether the selected answer is locked in. A wrong answer is unlocked again when it is graded.
    pub answer_submitted: bool,
    /// The index of the answer that was graded last, whose explanation is visible.
    pub explained_answer: Option<usize>,
    pub hints_shown: usize,
    /// The simulated time at which the goal was reached.
    pub goal_reached_at: Option<Nanos>,
    /// The stage with the goal reached, while the preview is open.
    pub goal_preview: Option<Box<(Frame, Snapshot)>>,
    /// Why the attempt does not count although it met the goal's conditions, such as too many faults.
    pub rejection_reason: Option<String>,
    /// The conditions that the run is waiting for, with totals in place of increases.
    pub conditions: Vec<BreakpointSpec>,
    /// Whether each of the goal's conditions currently holds.
    pub conditions_met: Vec<bool>,
    /// The number of faults that the learner has injected in this step.
    pub fault_count: usize,
    /// The run at the start of the step, or `None` until a run is open.
    pub step_start: Option<Scenario>,
    /// The run as it was when the goal was reached.
    pub goal_run: Option<Scenario>,
    /// Whether the learner has asked for the solution.
    pub solution_shown: bool,
    /// The storage key of a challenge's changed settings, while there are any.
    pub(crate) saved_settings_key: Option<String>,
    /// The result card, while it is displayed in place of the last step.
    pub result: Option<ResultCard>,
}

impl ActiveLesson {
    /// Starts the lesson in `document`, or returns `None` if it has none. A result link opens its result.
    pub fn new(document: &Scenario) -> Option<Self> {
        let lesson = netsplit_lab::scenario::lesson::from_scenario(document)
            .filter(|lesson| !lesson.steps.is_empty())?;
        Some(Self::with_steps(document, lesson))
    }

    /// Like [`Self::new`], but with the given steps, of which there must be at least one.
    pub fn with_steps(document: &Scenario, lesson: Lesson) -> Self {
        let mut document = document.clone();
        let linked_index = document.view.step.take().map_or(0, |number| (number as usize).saturating_sub(1));
        let first_step = linked_index.min(lesson.steps.len() - 1);
        let shared = take_result(&mut document);
        let attempt = Attempt::new(&document, &lesson);
        let mut active = Self { first_step, ..Self::at_step(document, lesson, attempt, 0) };
        if shared.as_ref().is_some_and(|shared| shared.attempt.has_same_rules(&active.attempt)) {
            active.show_result(ResultCard { shared, ..ResultCard::default() });
        }
        active
    }

    /// Goes to where the learner left off, unless the result from a link is open.
    ///
    /// A step number from a link takes precedence. A finished lesson opens its result if `reopens_result` is
    /// set, and starts over otherwise.
    pub fn resume(&mut self, linked_step: Option<u32>, steps_completed: usize, reopens_result: bool) {
        if self.result.is_some() {
            return;
        }
        let step_count = self.lesson.steps.len();
        let linked_index = linked_step.map(|number| (number as usize).saturating_sub(1));
        let is_finished = self.attempt.next_step() == step_count;
        if reopens_result && is_finished && linked_index.is_none_or(|index| index + 1 >= step_count) {
            self.show_result(ResultCard::default());
        } else {
            let next_index = if steps_completed < step_count { steps_completed } else { 0 };
            self.go_to_step(linked_index.unwrap_or(next_index));
        }
    }

    /// Returns the number of the first step, from the linked one on, that the learner has not completed. If there is
    /// none, it is the last step's.
    pub(crate) fn first_open_step(&self, steps_completed: usize) -> u32 {
        let steps = &self.attempt.steps;
        // The count stands in for an attempt at an earlier version of the lesson.
        let has_only_count = self.attempt.next_step() == 0 && steps_completed < steps.len();
        let start = if has_only_count { self.first_step.max(steps_completed) } else { self.first_step };
        (start..steps.len()).find(|index| !steps[*index].done).map_or(steps.len(), |index| index + 1) as u32
    }

    fn show_result(&mut self, card: ResultCard) {
        self.step_index = self.lesson.steps.len() - 1;
        self.result = Some(card);
    }

    /// Creates the state for a step that has not been attempted yet.
    fn at_step(document: Scenario, lesson: Lesson, attempt: Attempt, step_index: usize) -> Self {
        Self {
            document,
            lesson,
            attempt,
            first_step: 0,
            step_index,
            selected_answer: None,
            answer_submitted: false,
            explained_answer: None,
            hints_shown: 0,
            goal_reached_at: None,
            goal_preview: None,
            rejection_reason: None,
            conditions: Vec::new(),
            conditions_met: Vec::new(),
            fault_count: 0,
            step_start: None,
            goal_run: None,
            solution_shown: false,
            saved_settings_key: None,
            result: None,
        }
    }

    /// Returns whether this is a challenge. Only a challenge names a lesson that it comes `after`.
    pub fn is_challenge(&self) -> bool {
        self.lesson.after.is_some()
    }

    pub fn step(&self) -> &Step {
        &self.lesson.steps[self.step_index]
    }

    pub fn goal(&self) -> Option<&Goal> {
        self.step().goal.as_ref()
    }

    /// Returns whether the current step allows a kind of fault or action, or a built-in tool.
    pub fn has_tool(&self, kind: &str) -> bool {
        if kind == POWER_CUT {
            // Documents treat a power cut as a crash. It is offered separately only if the solution needs it.
            let mut faults = self.goal().into_iter().flat_map(|goal| &goal.solution.faults);
            return self.has_tool("crash") && faults.any(|fault| fault.params.contains_key("host"));
        }
        lesson::tools(&self.lesson, self.step_index).unlocked.contains(&kind)
    }

    /// Returns whether submitting an answer starts playback: the learner has nothing to do but watch, and no
    /// panel to open first.
    pub fn plays_on_submit(&self) -> bool {
        let is_watch_only = self.goal().is_some_and(|goal| goal.solution == Solution::default());
        is_watch_only && !self.goal_satisfied() && !self.has_tool("panels")
    }

    /// Returns whether the goal takes a fault, and the learner is free to inject one but has not done so yet.
    pub fn awaits_fault(&self) -> bool {
        let needs_fault = self.goal().is_some_and(|goal| !goal.solution.faults.is_empty());
        needs_fault && self.fault_count == 0 && !self.awaits_answer() && !self.goal_satisfied()
    }

    /// Returns the settings that the goal's solution changes. The lesson panel offers controls for these.
    pub fn required_settings(&self) -> Vec<Setting> {
        let solved_system = self.goal().and_then(|goal| goal.solution.system.as_ref());
        let Some((initial, solved)) = self.step_start.as_ref().map(|start| &start.system).zip(solved_system)
        else {
            return Vec::new();
        };
        let algorithm = (initial.algorithm != solved.algorithm).then_some(Setting::Algorithm);
        let nodes = (initial.nodes != solved.nodes).then_some(Setting::Nodes);
        // A design's solution names every setting that is up to the student, even one that is already right.
        let is_design = solved.pattern == design::PATTERN;
        let is_required = |(id, value): &(&String, _)| {
            if is_design { *id != design::SYSTEMS } else { initial.params.get(*id) != Some(*value) }
        };
        let changed = solved.params.iter().filter(is_required);
        let params = changed.map(|(id, _)| Setting::Param(id.clone()));
        algorithm.into_iter().chain(nodes).chain(params).collect()
    }

    /// Returns the scenario that the step opens, or `None` if it continues the previous step's run.
    pub fn step_scenario(&self) -> Option<Scenario> {
        lesson::opening_scenario(&self.document, &self.lesson, self.step_index)
    }

    /// Returns the scenario opened by this step or, if it continues a run, by the step that started the run.
    pub fn base_scenario(&self) -> Scenario {
        let opening_step = lesson::opening_step(&self.lesson, self.step_index);
        lesson::opening_scenario(&self.document, &self.lesson, opening_step)
            .unwrap_or_else(|| self.document.clone())
    }

    /// Returns a scenario with the system that opening the lesson runs. This simulates nothing, so it works
    /// before that system has loaded.
    pub fn first_scenario(&self) -> Scenario {
        let base = self.base_scenario();
        self.result_scenario(&base).unwrap_or(base)
    }

    /// Returns the scenario for jumping straight to this step, with the earlier steps' solutions applied.
    pub fn entry_scenario(&self) -> Scenario {
        let base = self.base_scenario();
        self.result_scenario(&base)
            .or_else(|| lesson::scenario_at_step(&self.document, &self.lesson, self.step_index))
            .unwrap_or(base)
    }

    /// Returns the run that the next step continues, or `None` if this step has not produced one.
    ///
    /// That is the run as it was at the goal, because whatever the learner did afterward could make the next
    /// goal unreachable. Without a goal, it is the `current` run, unless that has ended or breaks the rules.
    pub fn run_to_continue(&self, current: &Experiment) -> Option<Scenario> {
        if self.goal().is_some() {
            return self.goal_run.clone();
        }
        let start = self.step_start.as_ref()?;
        let Tools { unlocked: allowed_tools, .. } = lesson::tools(&self.lesson, self.step_index);
        let violation =
            learner_edits(start, current.document()).rule_violation(&allowed_tools, &Goal::default());
        let is_usable = violation.is_none() && current.now() < current.duration();
        Some(if is_usable { current.scenario() } else { start.clone() })
    }

    /// Goes to a step and clears the attempt. Restarting the current step keeps its starting point.
    pub fn go_to_step(&mut self, step_index: usize) {
        let step_index = step_index.min(self.lesson.steps.len() - 1);
        let is_restart = step_index == self.step_index && self.result.is_none();
        let step_start = self.step_start.take().filter(|_| is_restart);
        let solution_shown = self.solution_shown && is_restart;
        // A prediction that has not been graded yet still stands.
        let is_predicted = is_restart && self.answer_submitted && !self.goal_satisfied();
        let prediction = self.selected_answer.filter(|_| is_predicted);
        self.reset_to_step(step_index);
        self.step_start = step_start;
        self.solution_shown = solution_shown;
        self.selected_answer = prediction;
        self.answer_submitted = is_predicted;
    }

    /// Opens a step as if for the first time, and closes the result card.
    pub(crate) fn reset_to_step(&mut self, step_index: usize) {
        let (document, lesson, attempt) =
            (take(&mut self.document), take(&mut self.lesson), take(&mut self.attempt));
        *self = Self { first_step: self.first_step, ..Self::at_step(document, lesson, attempt, step_index) };
    }

    /// Returns the conditions at which the run stops, or nothing once the goal has been reached.
    pub fn pending_conditions(&self, run: &Scenario) -> Vec<BreakpointSpec> {
        let Some(goal) = self.goal().filter(|_| !self.goal_satisfied()) else { return Vec::new() };
        // Undo and rewinding replay the time before the step, when a goal such as "the queue is short" may
        // have held without the learner's help.
        let needs_edit = goal.solution != Solution::default() && goal.solution.system.is_none();
        let start_cursor =
            self.step_start.as_ref().and_then(|start| start.view.cursor).filter(|_| needs_edit);
        let has_begun =
            start_cursor.map(|cursor| BreakpointSpec { at: Some(cursor.time), ..Default::default() });
        lesson::absolute_conditions(goal, self.step_start.as_ref().unwrap_or(run), run)
            .into_iter()
            .chain(has_begun)
            .collect()
    }

    fn submitted_answer(&self) -> Option<&Answer> {
        let answers = &self.step().question.as_ref()?.answers;
        self.selected_answer.filter(|_| self.answer_submitted).and_then(|index| answers.get(index))
    }

    /// Returns whether the goal has been reached, the step has no goal, or the result has replaced the step.
    pub fn goal_satisfied(&self) -> bool {
        self.goal().is_none() || self.goal_reached_at.is_some() || self.result.is_some()
    }

    /// Returns whether the step has a question that still needs an answer.
    pub fn awaits_answer(&self) -> bool {
        self.step().question.is_some() && !self.answer_submitted
    }

    /// Returns whether the learner has to make a prediction before the run may play.
    pub fn blocks_playback(&self) -> bool {
        self.awaits_answer() && !self.goal_satisfied()
    }

    /// Returns whether the goal is satisfied and the question, if any, is answered correctly.
    pub fn is_step_complete(&self) -> bool {
        self.goal_satisfied()
            && (self.step().question.is_none() || self.submitted_answer().is_some_and(|answer| answer.right))
    }

    pub fn is_last_step(&self) -> bool {
        self.step_index + 1 == self.lesson.steps.len()
    }

    /// Selects an answer, unless one is already locked in.
    pub fn select_answer(&mut self, answer: usize) {
        if !self.answer_submitted {
            self.selected_answer = Some(answer);
        }
    }

    /// Locks in the selected answer. Returns its index and whether it is correct.
    pub fn submit_answer(&mut self) -> Option<(usize, bool)> {
        let index = self.selected_answer.filter(|_| self.awaits_answer())?;
        self.answer_submitted = true;
        self.record_answer(index);
        let is_correct = self.submitted_answer().is_some_and(|answer| answer.right);
        self.grade_answer();
        Some((index, is_correct))
    }

    /// Grades the submitted answer once the goal is satisfied. After a wrong answer, the learner may retry.
    fn grade_answer(&mut self) {
        if !self.goal_satisfied() {
            return;
        }
        if let Some(is_correct) = self.submitted_answer().map(|answer| answer.right) {
            self.explained_answer = self.selected_answer;
            // A correct answer stays locked in, and a wrong one is unlocked for another try.
            self.answer_submitted = is_correct;
        }
    }

    /// Updates the progress toward the goal. Returns `true` if the goal has just been reached.
    pub fn check_goal(&mut self, experiment: &Experiment) -> bool {
        let Some(start) = &self.step_start else { return false };
        self.conditions_met = experiment.stop_conditions().goal_progress();
        if self.goal_satisfied() {
            return false;
        }
        let Some(goal) = self.lesson.steps[self.step_index].goal.as_ref() else { return false };
        let edits = learner_edits(start, experiment.document());
        let Tools { unlocked: allowed_tools, .. } = lesson::tools(&self.lesson, self.step_index);
        let rule_violation = edits.rule_violation(&allowed_tools, goal);
        let met_at = experiment.stop_conditions().goal_met_at();
        self.fault_count = edits.fault_count();
        self.rejection_reason = match met_at {
            Some(time) => {
                let is_too_early = time < earliest_goal_time(start, experiment.document(), goal);
                rule_violation.or_else(|| is_too_early.then(|| translate("result-goal-too-early", &[])))
            }
            // With too many faults, there is no point in playing on.
            None => {
                rule_violation.filter(|_| goal.faults.is_some_and(|most| self.fault_count > most as usize))
            }
        };
        if self.rejection_reason.is_none() && met_at.is_some() {
            self.goal_reached_at = met_at;
            self.goal_run = Some(experiment.scenario());
            self.grade_answer();
            return true;
        }
        false
    }

    /// Returns the document for a link that opens this lesson at the current step.
    pub fn link_document(&self) -> Scenario {
        let mut document = self.document.clone();
        document.view.step = Some(self.step_index as u32 + 1);
        document
    }

    /// Returns the number of the step at which the learner goes on after a break, and the link that opens it.
    pub fn resume_point(&self) -> (usize, String) {
        let has_task = self.step().question.is_some() || self.step().goal.is_some();
        let moves_on = has_task && self.is_step_complete() && !self.is_last_step();
        let number = self.step_index + 1 + usize::from(moves_on);
        let mut document = self.document.clone();
        document.view.step = Some(number as u32);
        (number, netsplit_lab::private_link(document))
    }

    /// Returns the URL fragment that opens this lesson at the current step, or at the result from a link.
    pub fn link(&self, encode: fn(Scenario) -> String) -> String {
        let link = encode(self.link_document());
        match self.result.as_ref().and_then(|card| card.shared.as_ref()) {
            Some(shared) => format!("{link}&{}", shared.to_parameter()),
            None => link,
        }
    }

    /// Returns the run with the goal's solution applied, positioned at the start of the step.
    pub fn solution_scenario(&self) -> Option<Scenario> {
        let mut solved = self.solve()?.document().clone();
        let start = self.step_start.as_ref()?;
        solved.view = View { readable_names: solved.view.readable_names, ..start.view.clone() };
        // Other settings also change the run before the step.
        solved.view.trace_hash = None;
        Some(solved)
    }

    /// Applies the solution and simulates until the goal is reached.
    fn solve(&self) -> Option<Experiment> {
        let (start, goal) = (self.step_start.as_ref()?, self.goal()?);
        let mut experiment = Experiment::open(start).ok()?;
        experiment.seek_to_opening();
        lesson::solve(experiment, goal, &goal.solution).ok().map(|SolvedRun { experiment, .. }| experiment)
    }

    /// Opens or closes the goal preview.
    pub fn toggle_preview(&mut self) {
        self.goal_preview = match self.goal_preview {
            Some(_) => None,
            None => self.solve().map(|experiment| {
                let frame = experiment.frame();
                let snapshot = stage_snapshot(&experiment, &frame, None, &[]);
                Box::new((frame, snapshot))
            }),
        };
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::run::breakpoints::set_goal;

    use super::*;
    use crate::session::navigation::request::{OpenRequest, from_gallery};

    fn open_lesson(id: &str) -> ActiveLesson {
        let OpenRequest::Scenario(document) = from_gallery(id) else { panic!("{id} is not in the gallery") };
        ActiveLesson::new(&document).expect("the scenario has a lesson")
    }

    /// Opens the current step's run, as the page does.
    fn start_step(active: &mut ActiveLesson) -> Experiment {
        let mut experiment = Experiment::open(&active.entry_scenario()).expect("valid scenario");
        experiment.seek_to_opening();
        active.step_start = Some(experiment.scenario());
        set_goal(&mut experiment, &active.pending_conditions(&active.base_scenario()));
        experiment
    }

    #[test]
    fn wrong_prediction_is_graded_after_the_goal_and_can_be_retried() {
        let mut active = open_lesson("lesson-leader-crashes");
        let experiment = start_step(&mut active);
        assert!(active.blocks_playback() && active.submit_answer().is_none(), "nothing is chosen yet");
        let answers = &active.step().question.as_ref().expect("a question").answers;
        let wrong = answers.iter().position(|answer| !answer.right).expect("one is wrong");
        active.select_answer(wrong);
        assert_eq!(active.submit_answer(), Some((wrong, false)));
        assert!(
            !active.blocks_playback() && active.explained_answer.is_none(),
            "the answer is not graded before the goal is reached"
        );
        let goal = active.goal().expect("a goal").clone();
        let SolvedRun { experiment, .. } =
            lesson::solve(experiment, &goal, &goal.solution).expect("the solution works");
        assert!(active.check_goal(&experiment) && !active.is_step_complete() && active.awaits_answer());
        assert_eq!(active.explained_answer, Some(wrong));
        let answers = &active.step().question.as_ref().expect("a question").answers;
        let right = answers.iter().position(|answer| answer.right).expect("one is right");
        active.select_answer(right);
        assert_eq!(active.submit_answer(), Some((right, true)));
        assert!(active.is_step_complete() && !active.is_last_step());
        active.go_to_step(1);
        assert!(
            active.goal_reached_at.is_none() && active.explained_answer.is_none() && !active.answer_submitted
        );
    }

    #[test]
    fn preview_shows_the_goal_without_reaching_it() {
        let mut active = open_lesson("challenge-two-leaders");
        start_step(&mut active);
        active.toggle_preview();
        let leader_count = |active: &ActiveLesson| {
            let (frame, _) = active.goal_preview.as_deref().expect("the preview is open");
            frame.nodes.iter().filter(|node| node.state == "Leader").count()
        };
        assert_eq!(leader_count(&active), 2);
        assert!(!active.goal_satisfied());
        active.toggle_preview();
        assert_eq!(active.goal_preview, None);
    }

    #[test]
    fn required_settings_are_those_that_the_solution_changes() {
        let required = |id: &str, step: usize| {
            let mut active = open_lesson(id);
            active.go_to_step(step - 1);
            start_step(&mut active);
            active.required_settings()
        };
        let param = |id: &str| [Setting::Param(id.to_owned())];
        assert_eq!(required("lesson-write-vanishes", 5), param("replication"));
        assert_eq!(required("lesson-last-writer", 5), param("conflicts"));
        assert_eq!(required("lesson-load-balancing", 3), [Setting::Algorithm]);
        assert_eq!(required("challenge-one-slow-server", 1), [Setting::Algorithm]);
        assert_eq!(required("lesson-write-vanishes", 4), []);
    }

    #[test]
    fn first_answer_and_unaided_solution_survive_a_repeat() {
        let mut active = open_lesson("challenge-two-leaders");
        let experiment = start_step(&mut active);
        let goal = active.goal().expect("a goal").clone();
        let SolvedRun { experiment, .. } =
            lesson::solve(experiment, &goal, &goal.solution).expect("the solution works");
        active.record_answer(1);
        assert!(active.check_goal(&experiment) && active.run_to_continue(&experiment).is_some());
        active.record_completed_step();
        let first_attempt = active.attempt.clone();
        active.go_to_step(0);
        active.record_answer(0);
        active.record_solution_shown();
        assert_eq!(active.attempt, first_attempt);

        let mut other_tab = open_lesson("challenge-two-leaders");
        other_tab.record_answer(0);
        crate::session::work::merge::merge_attempts(&mut other_tab.attempt, first_attempt.clone());
        assert_eq!(other_tab.attempt, first_attempt);
    }

    #[test]
    fn replaying_the_time_before_a_step_does_not_reach_its_goal() {
        // The goal is a short queue, which the run also has before its traffic spike.
        let mut active = open_lesson("lesson-latency");
        active.go_to_step(4);
        let mut experiment = start_step(&mut active);
        let start = experiment.now();
        experiment.seek(0);
        while !experiment.advance(start, u64::MAX).done {}
        assert!(!active.check_goal(&experiment));
        assert_eq!((experiment.now(), &active.rejection_reason), (start, &None));
    }

    #[test]
    fn a_power_cut_is_offered_only_if_the_solution_uses_it() {
        let mut active = open_lesson("lesson-three-words");
        active.go_to_step(1);
        assert!(active.has_tool("crash") && active.has_tool(POWER_CUT));
        let active = open_lesson("lesson-leader-crashes");
        assert!(active.has_tool("crash") && !active.has_tool(POWER_CUT));
    }

    #[test]
    fn too_many_faults_do_not_count() {
        let mut active = open_lesson("challenge-two-leaders");
        let experiment = start_step(&mut active);
        let goal = active.goal().expect("a goal").clone();
        let mut solution = goal.solution.clone();
        let mut extra_fault = solution.faults[0].clone();
        extra_fault.kind = "crash".to_owned();
        extra_fault.target = netsplit_lab::scenario::Target::Node("n2".to_owned());
        solution.faults.insert(0, extra_fault);
        let SolvedRun { experiment, .. } =
            lesson::solve(experiment, &goal, &solution).expect("the solution works");
        assert!(!active.check_goal(&experiment) && !active.is_step_complete());
        assert!(
            active.rejection_reason.as_ref().is_some_and(|reason| reason.contains("2 faults")),
            "{:?}",
            active.rejection_reason
        );
        assert!(active.solution_scenario().is_some());
    }
}
