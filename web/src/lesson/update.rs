//! A lesson has the page: its steps open runs, or go on with the one that is there, and the run is watched for what is to happen.

use netsplit_lab::lesson::{self, Solution};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::text::say;
use serde_json::{Value, json};

use super::{App, Msg};
use crate::browser;
use crate::model::host;
use crate::model::lesson::progress::{Progress, STORE};
use crate::model::lesson::{Deed, Play};
use crate::model::run::{RunDeed, TimeDeed};
use crate::model::scene::StageDeed;
use crate::stage::draw::{Layers, Overlay, Stage};
use crate::view::lesson as view;

/// The lesson that a document has, at the step where somebody has left it.
pub fn played(file: &Scenario) -> Option<Play> {
    let progress = Progress::read(&browser::stored(STORE).unwrap_or_default());
    Play::of(file, progress.of(&file.title).done)
}

impl App {
    /// What is opened may be a lesson: then its step's run is. Anything else ends the lesson that was there.
    pub(super) fn teach(&mut self, scenario: Scenario) -> Scenario {
        self.ui.lesson = played(&scenario).map(Box::new);
        self.ui.lesson.as_ref().map_or(scenario, |play| play.arrives())
    }

    /// A run is open: its step begins with it, if it has not begun.
    pub(super) fn begin_step(&mut self) {
        if let (Some(play), Some(session)) = (self.ui.lesson.as_deref_mut(), self.run.session.as_mut()) {
            play.begun.get_or_insert_with(|| session.experiment().scenario());
            session.wait_for(play.waits());
            if play.locked() {
                session.playback.set_playing(false);
            }
        }
    }

    /// Something in the lesson.
    pub(super) fn lesson(&mut self, deed: &Deed) {
        let Some(play) = self.ui.lesson.as_deref_mut() else { return };
        match *deed {
            Deed::Choose(answer) => play.choose(answer),
            Deed::Keep => {
                let Some((chosen, right)) = play.keep() else { return };
                // Where hands have something to do, time waits for them.
                let watches = play.goal().is_some_and(|goal| goal.solution == Solution::default());
                let (step, runs) = (play.step + 1, watches && !play.happened());
                self.tell_lesson("answer", json!({ "step": step, "chosen": chosen + 1, "right": right }));
                if let Some(session) = self.run.session.as_mut().filter(|_| runs) {
                    session.playback.set_playing(true);
                }
                self.focus.news = Some(view::TOLD);
                self.note_lesson();
            }
            Deed::Hint => {
                play.hints += 1;
                self.focus.news = Some(view::HINTS);
            }
            Deed::Show => {
                if let Some(solved) = play.solved() {
                    self.open(solved, true);
                    self.pace_anew();
                }
            }
            Deed::Picture => {
                play.turn_picture();
                self.fresh = true;
            }
            Deed::Go(step) => self.go_to_step(step),
            Deed::Hand => self.copy(&(browser::base() + &self.run_link(true))),
        }
    }

    fn go_to_step(&mut self, step: usize) {
        let Some(play) = self.ui.lesson.as_deref_mut() else { return };
        let (again, next) = (step == play.step, step == play.step + 1);
        play.go(step);
        let run = if again { play.begun.clone() } else { play.run() };
        // Whoever goes back finds the run as it is after the steps before.
        let run = if next { run } else { run.or_else(|| Some(play.arrives())) };
        match run {
            Some(run) => drop(self.open(run, false)),
            None => {
                // The tool of the step before is put away, as it is where a run is opened.
                self.scene.aim = None;
                self.begin_step();
                self.keep_run();
            }
        }
        self.pace_anew();
        self.focus.goal = Some(".taught .rail h2");
    }

    /// A step has its own pace, whatever a hand has chosen in the one before; a speed that the address says holds in each.
    fn pace_anew(&mut self) {
        if let Some(session) = self.run.session.as_mut() {
            session.playback.own = true;
            self.ui.wishes.speed.into_iter().for_each(|speed| session.playback.set_speed(speed));
        }
    }

    /// Draws what the run looks like once the goal is reached, where that is shown.
    pub(super) fn paint_aim(&mut self, wall: f64) {
        /// Size of the picture (px), and how much smaller than on the stage all of it is.
        const SIZE: (f64, f64) = (272.0, 150.0);
        const SMALLER: f64 = 0.5;
        let (Some(play), Some(session)) = (self.ui.lesson.as_ref(), self.run.session.as_ref()) else {
            return;
        };
        let Some(frame) = play.picture.as_deref() else { return };
        let (size, ratio) = ((SIZE.0 / SMALLER, SIZE.1 / SMALLER), self.glass.ratio * SMALLER);
        let canvases = (&self.refs.aim, &self.refs.aim_above);
        let Some((below, above)) = self.glass.canvases_aim.fit(canvases, size, ratio) else { return };
        let mut stage = Stage::default();
        stage.set_theme(self.scene.stage.theme().clone());
        stage.place(frame, size.0, size.1);
        let over = Overlay { still: true, shards: self.scene.overlay.shards, wall, ..Overlay::default() };
        let layers = Layers { below, above, width: size.0, height: size.1, ratio };
        stage.draw(&layers, frame, &session.legend, &over);
    }

    /// Looks whether what is to happen has happened.
    pub(super) fn watch_lesson(&mut self) {
        let (Some(play), Some(session)) = (self.ui.lesson.as_deref_mut(), self.run.session.as_ref()) else {
            return;
        };
        if play.look(session.experiment()) {
            let step = play.step + 1;
            self.focus.news = Some(view::TAKEAWAY);
            self.tell_lesson("goal", json!({ "id": step, "reached": true }));
            self.note_lesson();
        }
    }

    /// A step that is done is kept for the next visit.
    fn note_lesson(&mut self) {
        let Some(play) = self.ui.lesson.as_deref().filter(|play| play.done()) else { return };
        let began = play.begun.as_ref().and_then(|begun| begun.view.cursor).map_or(0, |cursor| cursor.time.0);
        let result = play.reached.map(|at| (play.faults, at.saturating_sub(began)));
        let mut progress = Progress::read(&browser::stored(STORE).unwrap_or_default());
        progress.note(&play.file.title, play.step + 1, result.filter(|_| play.lesson.after.is_some()));
        browser::store(STORE, &progress.write());
        if play.last() {
            self.tell_lesson("goal", json!({ "id": "lesson", "reached": true }));
        }
    }

    fn tell_lesson(&self, kind: &str, fields: Value) {
        if let Some(host) = &self.host {
            host.say(&host::tell(kind, fields));
        }
    }

    /// Why something is not done in this step; nothing where it may be.
    pub(super) fn refuses(&self, msg: &Msg) -> Option<String> {
        let play = self.ui.lesson.as_deref()?;
        let tools = lesson::tools(&play.lesson, play.step).0;
        let may = |kind: &str| tools.contains(&kind);
        let allowed = match msg {
            Msg::Time(TimeDeed::Speed(_) | TimeDeed::Nudge(_) | TimeDeed::Own(_) | TimeDeed::Hold(_)) => true,
            Msg::Time(_) if play.locked() => return Some(say("lesson-answer-first", &[])),
            Msg::Stage(StageDeed::Arm(Some(kind))) => may(kind),
            Msg::Run(RunDeed::Inject(fault)) => may(&fault.kind),
            Msg::Run(RunDeed::Act(action)) => may(&action.kind),
            Msg::Run(RunDeed::Heal(_) | RunDeed::HealAll) => may("heal"),
            Msg::Setup(_) => may("settings"),
            _ => true,
        };
        (!allowed).then(|| say("lesson-later", &[]))
    }
}
