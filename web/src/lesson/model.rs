//! The lesson that is played: which step it is at, what was answered, and what of the step is done. Plain Rust.
//!
//! A step is done once its goal is reached and its question answered rightly. The question comes first, and until it is answered
//! time stands still; whether the answer is right is said when there was something to see.

pub mod progress;

use netsplit_lab::lesson::{self, Answer, Goal, Lesson, Step, deeds::deeds};
use netsplit_lab::scenario::{BreakpointSpec, Scenario};
use netsplit_lab::{Experiment, Frame};

/// What a hand does in a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Deed {
    /// Chooses an answer.
    Choose(usize),
    /// Keeps it, and lets the run go on.
    Keep,
    /// Asks for a hint.
    Hint,
    /// Has it shown how the goal is reached.
    Show,
    /// Sees what the run looks like once the goal is reached, or puts that away.
    Picture,
    /// Goes to a step, by its place; to the same one for another try.
    Go(usize),
    /// Copies a link to the run that reached the goal.
    Hand,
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
pub struct Play {
    /// The document that it came with.
    pub file: Scenario,
    /// What it says.
    pub lesson: Lesson,
    /// The step, by its place.
    pub step: usize,
    /// The answer that is chosen.
    pub chosen: Option<usize>,
    /// It is kept.
    pub kept: bool,
    /// The answer of which it is said why it is right or not.
    pub told: Option<usize>,
    /// How many hints are shown.
    pub hints: usize,
    /// When the goal was reached (ns).
    pub reached: Option<u64>,
    /// What the run looks like once the goal is reached, where somebody wants to see it.
    pub picture: Option<Box<Frame>>,
    /// Why what was done does not count.
    pub objection: Option<String>,
    /// Which conditions of the goal hold.
    pub held: Vec<bool>,
    /// How many faults hands have made.
    pub faults: usize,
    /// The run as the step found it; nothing while none is open.
    pub begun: Option<Scenario>,
}

impl Play {
    /// The lesson of a document, where it has one: at the step that it says, or at this one, if there is one.
    pub fn of(file: &Scenario, step: usize) -> Option<Self> {
        let lesson = lesson::of(file).filter(|lesson| !lesson.steps.is_empty())?;
        let last = lesson.steps.len() - 1;
        let step = match file.view.step {
            Some(step) => (step as usize).saturating_sub(1).min(last),
            None if step <= last => step,
            None => 0,
        };
        let mut play = Self {
            file: file.clone(),
            lesson,
            step,
            chosen: None,
            kept: false,
            told: None,
            hints: 0,
            reached: None,
            picture: None,
            objection: None,
            held: Vec::new(),
            faults: 0,
            begun: None,
        };
        play.file.view.step = None;
        Some(play)
    }

    /// The step.
    pub fn here(&self) -> &Step {
        &self.lesson.steps[self.step]
    }

    /// What is to happen in it.
    pub fn goal(&self) -> Option<&Goal> {
        self.here().goal.as_ref()
    }

    /// What the goal wants to have set up otherwise than the step finds it; nothing where hands do something else.
    pub fn settings(&self) -> Vec<Setting> {
        let system = self.goal().and_then(|goal| goal.solution.system.as_ref());
        let Some((from, to)) = self.begun.as_ref().map(|begun| &begun.system).zip(system) else {
            return Vec::new();
        };
        let algorithm = (from.algorithm != to.algorithm).then_some(Setting::Algorithm);
        let nodes = (from.nodes != to.nodes).then_some(Setting::Nodes);
        let other = to.params.iter().filter(|(id, value)| from.params.get(*id) != Some(*value));
        let params = other.map(|(id, _)| Setting::Param(id.clone()));
        algorithm.into_iter().chain(nodes).chain(params).collect()
    }

    /// The run that the step opens, and nothing where it goes on with the one that is there.
    pub fn run(&self) -> Option<Scenario> {
        lesson::opens(&self.file, &self.lesson, self.step)
    }

    /// The run that the step opens, or goes on with, as it was opened.
    pub fn opened(&self) -> Scenario {
        let begins = lesson::begins(&self.lesson, self.step);
        lesson::opens(&self.file, &self.lesson, begins).unwrap_or_else(|| self.file.clone())
    }

    /// The run of the step for somebody who comes from elsewhere.
    pub fn arrives(&self) -> Scenario {
        lesson::arrives(&self.file, &self.lesson, self.step).unwrap_or_else(|| self.opened())
    }

    /// Another step, or the same one once more.
    pub fn go(&mut self, step: usize) {
        let (file, lesson) = (std::mem::take(&mut self.file), std::mem::take(&mut self.lesson));
        let step = step.min(lesson.steps.len() - 1);
        let begun = self.begun.take().filter(|_| step == self.step);
        *self = Self {
            file,
            lesson,
            step,
            chosen: None,
            kept: false,
            told: None,
            hints: 0,
            reached: None,
            picture: None,
            objection: None,
            held: Vec::new(),
            faults: 0,
            begun,
        };
    }

    /// The conditions that the run is watched for.
    pub fn waits(&self) -> &[BreakpointSpec] {
        self.goal().filter(|_| self.reached.is_none()).map_or(&[], |goal| &goal.when)
    }

    /// The answer that is kept.
    fn answer(&self) -> Option<&Answer> {
        let answers = &self.here().question.as_ref()?.answers;
        self.chosen.filter(|_| self.kept).and_then(|chosen| answers.get(chosen))
    }

    /// There was something to see, where there is to be something.
    pub fn happened(&self) -> bool {
        self.goal().is_none() || self.reached.is_some()
    }

    /// Its question waits for an answer.
    pub fn asks(&self) -> bool {
        self.here().question.is_some() && !self.kept
    }

    /// Time stands still until there is an answer.
    pub fn locked(&self) -> bool {
        self.asks() && !self.happened()
    }

    /// Everything is done here.
    pub fn done(&self) -> bool {
        self.happened()
            && (self.here().question.is_none() || self.answer().is_some_and(|answer| answer.right))
    }

    /// It is the last step.
    pub fn last(&self) -> bool {
        self.step + 1 == self.lesson.steps.len()
    }

    /// Chooses an answer, as long as none is kept.
    pub fn choose(&mut self, answer: usize) {
        if !self.kept {
            self.chosen = Some(answer);
        }
    }

    /// Keeps the answer that is chosen. Gives it, and whether it is right.
    pub fn keep(&mut self) -> Option<(usize, bool)> {
        let chosen = self.chosen.filter(|_| self.asks())?;
        self.kept = true;
        let right = self.answer().is_some_and(|answer| answer.right);
        self.judge();
        Some((chosen, right))
    }

    /// Once there was something to see, the answer is judged: a wrong one is asked for again.
    fn judge(&mut self) {
        if !self.happened() {
            return;
        }
        if let (Some(right), chosen) = (self.answer().map(|answer| answer.right), self.chosen) {
            (self.told, self.kept) = (chosen, right);
        }
    }

    /// Looks at the run. True where the goal has just been reached.
    pub fn look(&mut self, x: &Experiment) -> bool {
        let Some(begun) = &self.begun else { return false };
        self.held = x.waits();
        if self.reached.is_some() {
            return false;
        }
        let Some(goal) = self.here().goal.as_ref() else { return false };
        let done = deeds(begun, x.document());
        let faults = done.faults();
        let objection = done.objection(&lesson::tools(&self.lesson, self.step).0, goal);
        let came = x.came();
        self.faults = faults;
        self.objection = objection.filter(|_| came.is_some());
        if self.objection.is_none() && came.is_some() {
            self.reached = came;
            self.judge();
            return true;
        }
        false
    }

    /// The document that leads back here: the lesson, and its step.
    pub fn link(&self) -> Scenario {
        let mut file = self.file.clone();
        file.view.step = Some(self.step as u32 + 1);
        file
    }

    /// The run that reaches the goal as its solution says, from where the step began.
    pub fn solved(&self) -> Option<Scenario> {
        let mut solved = self.solve()?.document().clone();
        solved.view = self.begun.as_ref()?.view.clone();
        Some(solved)
    }

    /// The same, where it reaches the goal.
    fn solve(&self) -> Option<Experiment> {
        let (begun, goal) = (self.begun.as_ref()?, self.goal()?);
        let mut x = Experiment::open(begun).ok()?;
        x.begin();
        lesson::solve(x, goal, &goal.solution).ok().map(|(x, _)| x)
    }

    /// Shows what the run looks like once the goal is reached, or puts that away.
    pub fn turn_picture(&mut self) {
        self.picture = match self.picture {
            Some(_) => None,
            None => self.solve().map(|x| Box::new(x.frame())),
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::opening::{Opening, from_gallery};

    fn play(id: &str) -> Play {
        let Opening::Scenario(file) = from_gallery(id) else { panic!("{id}") };
        Play::of(&file, 0).expect("a lesson")
    }

    /// The step's run, where it begins.
    fn begin(play: &mut Play) -> Experiment {
        let mut x = Experiment::open(&play.arrives()).expect("it runs");
        x.begin();
        play.begun = Some(x.scenario());
        x.wait_for(play.waits());
        x
    }

    #[test]
    fn a_wrong_guess_costs_nothing_and_is_asked_again() {
        let mut play = play("lesson-leader-crashes");
        let x = begin(&mut play);
        assert!(play.locked() && play.keep().is_none(), "nothing is chosen yet");
        let answers = &play.here().question.as_ref().expect("a question").answers;
        let wrong = answers.iter().position(|answer| !answer.right).expect("one is wrong");
        play.choose(wrong);
        assert_eq!(play.keep(), Some((wrong, false)));
        assert!(!play.locked() && play.told.is_none(), "nobody says so before there was something to see");
        let goal = play.goal().expect("a goal").clone();
        let (x, _) = lesson::solve(x, &goal, &goal.solution).expect("it can be done");
        assert!(play.look(&x) && !play.done() && play.asks());
        assert_eq!(play.told, Some(wrong));
        let answers = &play.here().question.as_ref().expect("a question").answers;
        let right = answers.iter().position(|answer| answer.right).expect("one is right");
        play.choose(right);
        assert_eq!(play.keep(), Some((right, true)));
        assert!(play.done() && !play.last());
        play.go(1);
        assert!(play.reached.is_none() && play.told.is_none() && !play.kept);
    }

    #[test]
    fn success_can_be_seen_before_it_is_there() {
        let mut play = play("challenge-two-leaders");
        begin(&mut play);
        play.turn_picture();
        let leads = |play: &Play| {
            let frame = play.picture.as_deref().expect("a picture");
            frame.nodes.iter().filter(|node| node.state == "Leader").count()
        };
        assert_eq!(leads(&play), 2);
        assert!(!play.happened());
        play.turn_picture();
        assert_eq!(play.picture, None);
    }

    #[test]
    fn a_step_shows_the_settings_that_its_goal_asks_for() {
        let asked = |id: &str, step: usize| {
            let mut play = play(id);
            play.go(step - 1);
            begin(&mut play);
            play.settings()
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
        let mut play = play("challenge-two-leaders");
        let x = begin(&mut play);
        let goal = play.goal().expect("a goal").clone();
        let mut solution = goal.solution.clone();
        let mut more = solution.faults[0].clone();
        (more.kind, more.target) =
            ("crash".to_owned(), netsplit_lab::scenario::Target::Node("n2".to_owned()));
        solution.faults.insert(0, more);
        let (x, _) = lesson::solve(x, &goal, &solution).expect("it can be done");
        assert!(!play.look(&x) && !play.done());
        assert!(
            play.objection.as_ref().is_some_and(|said| said.contains("2 faults")),
            "{:?}",
            play.objection
        );
        assert!(play.solved().is_some());
    }
}
