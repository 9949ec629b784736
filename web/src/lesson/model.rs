//! The lesson that is played: which step it is at, what was answered, and what of the step is done. Plain Rust.
//!
//! A step is done once its goal is reached and its question answered rightly. The question comes first, and until it is answered
//! time stands still; whether the answer is right is said when there was something to see.

use netsplit_lab::lesson::deeds::deeds;
use netsplit_lab::lesson::{Answer, Goal, Lesson, Step};
use netsplit_lab::scenario::{BreakpointSpec, Scenario};
use netsplit_lab::{Experiment, Frame, lesson};

/// What a hand does in a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonMsg {
    /// Chooses an answer.
    SelectAnswer(usize),
    /// Keeps it, and lets the run go on.
    SubmitAnswer,
    /// Asks for a hint.
    ShowHint,
    /// Has it shown how the goal is reached.
    ShowSolution,
    /// Sees what the run looks like once the goal is reached, or puts that away.
    TogglePreview,
    /// Goes to a step, by its place; to the same one for another try.
    GoToStep(usize),
    /// Copies a link to the run that reached the goal.
    CopyLink,
}

/// What of a system's set-up a goal asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Setting {
    /// Which algorithm it is.
    Algorithm,
    /// How many nodes there are.
    Nodes,
    /// A parameter, by its id.
    Param(String),
}

/// A lesson that is played.
#[derive(Clone, Debug, PartialEq)]
pub struct ActiveLesson {
    /// The document that it came with.
    pub document: Scenario,
    /// What it says.
    pub lesson: Lesson,
    /// The step, by its place.
    pub step_index: usize,
    /// The answer that is chosen.
    pub selected_answer: Option<usize>,
    /// It is kept.
    pub answer_submitted: bool,
    /// The answer of which it is said why it is right or not.
    pub explained_answer: Option<usize>,
    /// How many hints are shown.
    pub hints_shown: usize,
    /// When the goal was reached (ns).
    pub goal_reached_at: Option<u64>,
    /// What the run looks like once the goal is reached, where somebody wants to see it.
    pub goal_preview: Option<Box<Frame>>,
    /// Why what was done does not count.
    pub rejection_reason: Option<String>,
    /// Which conditions of the goal hold.
    pub conditions_met: Vec<bool>,
    /// How many faults hands have made.
    pub fault_count: usize,
    /// The run as the step found it; nothing while none is open.
    pub step_start: Option<Scenario>,
}

impl ActiveLesson {
    /// The lesson of a document, where it has one: at the step that it says, or at this one, if there is one.
    pub fn new(file: &Scenario, step: usize) -> Option<Self> {
        let lesson = lesson::of(file).filter(|lesson| !lesson.steps.is_empty())?;
        let last = lesson.steps.len() - 1;
        let step = match file.view.step {
            Some(step) => (step as usize).saturating_sub(1).min(last),
            None if step <= last => step,
            None => 0,
        };
        let mut active_lesson = Self {
            document: file.clone(),
            lesson,
            step_index: step,
            selected_answer: None,
            answer_submitted: false,
            explained_answer: None,
            hints_shown: 0,
            goal_reached_at: None,
            goal_preview: None,
            rejection_reason: None,
            conditions_met: Vec::new(),
            fault_count: 0,
            step_start: None,
        };
        active_lesson.document.view.step = None;
        Some(active_lesson)
    }

    /// The step.
    pub fn step(&self) -> &Step {
        &self.lesson.steps[self.step_index]
    }

    /// What is to happen in it.
    pub fn goal(&self) -> Option<&Goal> {
        self.step().goal.as_ref()
    }

    /// What the goal wants to have set up otherwise than the step finds it; nothing where hands do something else.
    pub fn required_settings(&self) -> Vec<Setting> {
        let system = self.goal().and_then(|goal| goal.solution.system.as_ref());
        let Some((from, to)) = self.step_start.as_ref().map(|begun| &begun.system).zip(system) else {
            return Vec::new();
        };
        let algorithm = (from.algorithm != to.algorithm).then_some(Setting::Algorithm);
        let nodes = (from.nodes != to.nodes).then_some(Setting::Nodes);
        let other = to.params.iter().filter(|(id, value)| from.params.get(*id) != Some(*value));
        let params = other.map(|(id, _)| Setting::Param(id.clone()));
        algorithm.into_iter().chain(nodes).chain(params).collect()
    }

    /// The run that the step opens, and nothing where it goes on with the one that is there.
    pub fn step_scenario(&self) -> Option<Scenario> {
        lesson::opens(&self.document, &self.lesson, self.step_index)
    }

    /// The run that the step opens, or goes on with, as it was opened.
    pub fn base_scenario(&self) -> Scenario {
        let begins = lesson::begins(&self.lesson, self.step_index);
        lesson::opens(&self.document, &self.lesson, begins).unwrap_or_else(|| self.document.clone())
    }

    /// The run of the step for somebody who comes from elsewhere.
    pub fn entry_scenario(&self) -> Scenario {
        lesson::arrives(&self.document, &self.lesson, self.step_index).unwrap_or_else(|| self.base_scenario())
    }

    /// Another step, or the same one once more.
    pub fn go_to_step(&mut self, step: usize) {
        let (file, lesson) = (std::mem::take(&mut self.document), std::mem::take(&mut self.lesson));
        let step = step.min(lesson.steps.len() - 1);
        let begun = self.step_start.take().filter(|_| step == self.step_index);
        *self = Self {
            document: file,
            lesson,
            step_index: step,
            selected_answer: None,
            answer_submitted: false,
            explained_answer: None,
            hints_shown: 0,
            goal_reached_at: None,
            goal_preview: None,
            rejection_reason: None,
            conditions_met: Vec::new(),
            fault_count: 0,
            step_start: begun,
        };
    }

    /// The conditions that the run is watched for.
    pub fn pending_conditions(&self) -> &[BreakpointSpec] {
        self.goal().filter(|_| self.goal_reached_at.is_none()).map_or(&[], |goal| &goal.when)
    }

    /// The answer that is kept.
    fn submitted_answer(&self) -> Option<&Answer> {
        let answers = &self.step().question.as_ref()?.answers;
        self.selected_answer.filter(|_| self.answer_submitted).and_then(|chosen| answers.get(chosen))
    }

    /// There was something to see, where there is to be something.
    pub fn goal_satisfied(&self) -> bool {
        self.goal().is_none() || self.goal_reached_at.is_some()
    }

    /// Its question waits for an answer.
    pub fn awaits_answer(&self) -> bool {
        self.step().question.is_some() && !self.answer_submitted
    }

    /// Time stands still until there is an answer.
    pub fn blocks_playback(&self) -> bool {
        self.awaits_answer() && !self.goal_satisfied()
    }

    /// Everything is done here.
    pub fn is_step_complete(&self) -> bool {
        self.goal_satisfied()
            && (self.step().question.is_none() || self.submitted_answer().is_some_and(|answer| answer.right))
    }

    /// It is the last step.
    pub fn is_last_step(&self) -> bool {
        self.step_index + 1 == self.lesson.steps.len()
    }

    /// Chooses an answer, as long as none is kept.
    pub fn select_answer(&mut self, answer: usize) {
        if !self.answer_submitted {
            self.selected_answer = Some(answer);
        }
    }

    /// Keeps the answer that is chosen. Gives it, and whether it is right.
    pub fn submit_answer(&mut self) -> Option<(usize, bool)> {
        let chosen = self.selected_answer.filter(|_| self.awaits_answer())?;
        self.answer_submitted = true;
        let right = self.submitted_answer().is_some_and(|answer| answer.right);
        self.grade_answer();
        Some((chosen, right))
    }

    /// Once there was something to see, the answer is judged: a wrong one is asked for again.
    fn grade_answer(&mut self) {
        if !self.goal_satisfied() {
            return;
        }
        if let (Some(right), chosen) =
            (self.submitted_answer().map(|answer| answer.right), self.selected_answer)
        {
            (self.explained_answer, self.answer_submitted) = (chosen, right);
        }
    }

    /// Looks at the run. True where the goal has just been reached.
    pub fn check_goal(&mut self, x: &Experiment) -> bool {
        let Some(begun) = &self.step_start else { return false };
        self.conditions_met = x.waits();
        if self.goal_reached_at.is_some() {
            return false;
        }
        let Some(goal) = self.step().goal.as_ref() else { return false };
        let done = deeds(begun, x.document());
        let faults = done.faults();
        let objection = done.objection(&lesson::tools(&self.lesson, self.step_index).0, goal);
        let came = x.came();
        self.fault_count = faults;
        self.rejection_reason = objection.filter(|_| came.is_some());
        if self.rejection_reason.is_none() && came.is_some() {
            self.goal_reached_at = came;
            self.grade_answer();
            return true;
        }
        false
    }

    /// The document that leads back here: the lesson, and its step.
    pub fn link_document(&self) -> Scenario {
        let mut file = self.document.clone();
        file.view.step = Some(self.step_index as u32 + 1);
        file
    }

    /// The run that reaches the goal as its solution says, from where the step began.
    pub fn solution_scenario(&self) -> Option<Scenario> {
        let mut solved = self.solve()?.document().clone();
        solved.view = self.step_start.as_ref()?.view.clone();
        Some(solved)
    }

    /// The same, where it reaches the goal.
    fn solve(&self) -> Option<Experiment> {
        let (begun, goal) = (self.step_start.as_ref()?, self.goal()?);
        let mut x = Experiment::open(begun).ok()?;
        x.begin();
        lesson::solve(x, goal, &goal.solution).ok().map(|(x, _)| x)
    }

    /// Shows what the run looks like once the goal is reached, or puts that away.
    pub fn toggle_preview(&mut self) {
        self.goal_preview = match self.goal_preview {
            Some(_) => None,
            None => self.solve().map(|x| Box::new(x.frame())),
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::navigation::request::{OpenRequest, from_gallery};

    fn active_lesson(id: &str) -> ActiveLesson {
        let OpenRequest::Scenario(file) = from_gallery(id) else { panic!("{id}") };
        ActiveLesson::new(&file, 0).expect("a lesson")
    }

    /// The step's run, where it begins.
    fn begin(active_lesson: &mut ActiveLesson) -> Experiment {
        let mut x = Experiment::open(&active_lesson.entry_scenario()).expect("it runs");
        x.begin();
        active_lesson.step_start = Some(x.scenario());
        x.wait_for(active_lesson.pending_conditions());
        x
    }

    #[test]
    fn a_wrong_guess_costs_nothing_and_is_asked_again() {
        let mut active_lesson = active_lesson("lesson-leader-crashes");
        let x = begin(&mut active_lesson);
        assert!(
            active_lesson.blocks_playback() && active_lesson.submit_answer().is_none(),
            "nothing is chosen yet"
        );
        let answers = &active_lesson.step().question.as_ref().expect("a question").answers;
        let wrong = answers.iter().position(|answer| !answer.right).expect("one is wrong");
        active_lesson.select_answer(wrong);
        assert_eq!(active_lesson.submit_answer(), Some((wrong, false)));
        assert!(
            !active_lesson.blocks_playback() && active_lesson.explained_answer.is_none(),
            "nobody says so before there was something to see"
        );
        let goal = active_lesson.goal().expect("a goal").clone();
        let (x, _) = lesson::solve(x, &goal, &goal.solution).expect("it can be done");
        assert!(
            active_lesson.check_goal(&x)
                && !active_lesson.is_step_complete()
                && active_lesson.awaits_answer()
        );
        assert_eq!(active_lesson.explained_answer, Some(wrong));
        let answers = &active_lesson.step().question.as_ref().expect("a question").answers;
        let right = answers.iter().position(|answer| answer.right).expect("one is right");
        active_lesson.select_answer(right);
        assert_eq!(active_lesson.submit_answer(), Some((right, true)));
        assert!(active_lesson.is_step_complete() && !active_lesson.is_last_step());
        active_lesson.go_to_step(1);
        assert!(
            active_lesson.goal_reached_at.is_none()
                && active_lesson.explained_answer.is_none()
                && !active_lesson.answer_submitted
        );
    }

    #[test]
    fn success_can_be_seen_before_it_is_there() {
        let mut active_lesson = active_lesson("challenge-two-leaders");
        begin(&mut active_lesson);
        active_lesson.toggle_preview();
        let leads = |active_lesson: &ActiveLesson| {
            let frame = active_lesson.goal_preview.as_deref().expect("a picture");
            frame.nodes.iter().filter(|node| node.state == "Leader").count()
        };
        assert_eq!(leads(&active_lesson), 2);
        assert!(!active_lesson.goal_satisfied());
        active_lesson.toggle_preview();
        assert_eq!(active_lesson.goal_preview, None);
    }

    #[test]
    fn a_step_shows_the_settings_that_its_goal_asks_for() {
        let asked = |id: &str, step: usize| {
            let mut active_lesson = active_lesson(id);
            active_lesson.go_to_step(step - 1);
            begin(&mut active_lesson);
            active_lesson.required_settings()
        };
        let param = |id: &str| [Setting::Param(id.to_owned())];
        assert_eq!(asked("lesson-write-vanishes", 5), param("replication"));
        assert_eq!(asked("lesson-last-writer", 5), param("conflicts"));
        assert_eq!(asked("lesson-load-balancing", 3), [Setting::Algorithm]);
        assert_eq!(asked("challenge-one-slow-server", 1), [Setting::Algorithm]);
        assert_eq!(asked("lesson-write-vanishes", 4), []);
    }

    #[test]
    fn too_many_faults_do_not_count() {
        let mut active_lesson = active_lesson("challenge-two-leaders");
        let x = begin(&mut active_lesson);
        let goal = active_lesson.goal().expect("a goal").clone();
        let mut solution = goal.solution.clone();
        let mut more = solution.faults[0].clone();
        (more.kind, more.target) =
            ("crash".to_owned(), netsplit_lab::scenario::Target::Node("n2".to_owned()));
        solution.faults.insert(0, more);
        let (x, _) = lesson::solve(x, &goal, &solution).expect("it can be done");
        assert!(!active_lesson.check_goal(&x) && !active_lesson.is_step_complete());
        assert!(
            active_lesson.rejection_reason.as_ref().is_some_and(|said| said.contains("2 faults")),
            "{:?}",
            active_lesson.rejection_reason
        );
        assert!(active_lesson.solution_scenario().is_some());
    }
}
