//! Another run is opened, the same one is set up anew, or a step of what was done is undone.

use std::rc::Rc;

use netsplit_lab::metrics::bucket_width;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::text::say;
use netsplit_lab::{default_scenario, differs};

use super::App;
use super::kept::RETURN;
use crate::browser;
use crate::model::face::Face;
use crate::model::opening::{self, Opening};
use crate::model::run::refusal;
use crate::model::session::Session;
use crate::model::setting::SetupDeed;
use crate::model::setup;
use crate::model::ui::{Dialog, Drawer, Selection, Tab, Toast};

impl App {
    /// Opens a scenario; what was there stays where it cannot run.
    pub(super) fn open(&mut self, scenario: Scenario, playing: bool) -> bool {
        match Session::open(scenario) {
            Ok(session) => {
                self.install(session, playing);
                true
            }
            Err(problems) => {
                self.run.trouble = Some(problems);
                false
            }
        }
    }

    fn install(&mut self, mut session: Session, playing: bool) {
        session.playback.reduced = browser::matches("(prefers-reduced-motion: reduce)");
        session.playback.set_playing(playing);
        if session.differs {
            self.toast(Toast::new(say("link-differs", &[]), false, 10_000.0));
        }
        let system = |scenario: &Scenario| (scenario.system.algorithm.clone(), scenario.system.nodes);
        if system(&session.scenario) != system(&self.run.scenario) {
            self.scene.stage.tidy();
            self.run.breaks.forget();
        }
        if self.run.session.as_ref().is_none_or(|before| before.duration() != session.duration()) {
            self.charts.suit(bucket_width(session.duration()));
        }
        if let Some(window) = session.window {
            self.charts.window = window;
        }
        self.resumes = false;
        let leads = opening::leads(&session.scenario) && session.scenario.lesson != self.run.scenario.lesson;
        self.run.scenario = session.scenario.clone().into();
        browser::set_title(&self.run.scenario.title);
        self.run.breaks.hit = None;
        // A link brings its own.
        if session.breaks.is_empty() {
            session.breaks.clone_from(&self.run.breaks.list);
        } else {
            self.run.breaks.forget();
            self.run.breaks.list.clone_from(&session.breaks);
        }
        self.story(&mut session);
        let selected = session.selected.take();
        let selected = selected.map(|name| Selection::named(&name, &session.frame())).unwrap_or_default();
        self.run.session = Some(session);
        // Steps that lead are to be seen.
        if leads && self.ui.face == Face::Full {
            (self.ui.tab, self.ui.drawer) =
                (Tab::Inspector, if self.is_slim() { Drawer::Analysis } else { Drawer::Closed });
        }
        self.run.trouble = None;
        self.begun();
        self.shown_anew();
        self.ui.selection = selected;
        self.begin_step();
        self.changed();
    }

    /// Another course of events is shown: what was looked at in the one before may not be there.
    pub(super) fn shown_anew(&mut self) {
        self.scene.stage.clear();
        self.diagram.restart();
        self.scene.overlay.drawn.clear();
        self.scene.aim = None;
        self.ui.sheet = None;
        self.ui.selection = Selection::None;
        self.ui.speaker.forget();
    }

    /// One step of what was done back, or forward again; the cursor stays where it is if the run has been so far.
    pub(super) fn go(&mut self, back: bool) {
        let Some(session) = self.run.session.as_ref() else { return };
        // The step before may still be on its way to where it belongs.
        let now = session.goal.unwrap_or(session.now());
        let playback = session.playback.clone();
        let was = session.document();
        let Some((document, left)) = self.run.history.step(back, now) else { return };
        // A run that differs in its faults only goes on being looked at where it is.
        let alike = document.system == was.system
            && document.workload == was.workload
            && document.network == was.network
            && document.seed == was.seed;
        let kept = (self.ui.selection.clone(), self.scene.aim.clone());
        if self.open(Scenario::clone(&document), playback.playing) {
            if let Some(session) = self.run.session.as_mut() {
                session.playback.keep(&playback);
                session.return_to(if alike { now } else { left }, RETURN, browser::wall);
            }
            if alike && !matches!(kept.0, Selection::Fault(_)) {
                (self.ui.selection, self.scene.aim) = kept;
            }
        }
        let (before, after) = if back { (&*document, &was) } else { (&was, &*document) };
        let what = differs::step(before, after);
        let id = match (back, what.is_empty()) {
            (true, true) => "undone",
            (true, false) => "undone-what",
            (false, true) => "redone",
            (false, false) => "redone-what",
        };
        self.toast(Toast::new(say(id, &[("what", what)]), false, 4000.0));
    }

    /// What an address, a link or the gallery opens.
    pub(super) fn opened(&mut self, what: Opening) {
        match what {
            Opening::Nothing => {}
            // It is fetched before the page is made.
            Opening::Elsewhere(_) => browser::reload(),
            Opening::Scenario(scenario) => {
                browser::leave();
                self.leave_first();
                let scenario = self.teach(*scenario);
                let at_moment = scenario.view.cursor.is_some() || self.ui.lesson.is_some();
                self.tell(!at_moment && !scenario.moments.is_empty());
                if self.open(scenario, !at_moment) {
                    self.dialog(None);
                    self.tell_notes();
                    self.forget_address();
                    self.keep_apart();
                } else {
                    self.ui.lesson = None;
                    self.tell_trouble();
                }
            }
            Opening::Bad(bad) => self.dialog(Some(Dialog::BadLink(Rc::new(bad)))),
        }
    }

    /// Why something does not run.
    fn tell_trouble(&mut self) {
        let said = self.run.trouble.as_ref().map(refusal);
        said.into_iter().for_each(|toast| self.toast(toast));
    }

    /// What a scenario is about, where nothing leads through it.
    pub(super) fn tell_notes(&mut self) {
        let leads = opening::leads(&self.run.scenario) || self.ui.lesson.is_some();
        self.ui.notes = !leads && self.ui.face == Face::Full;
    }

    pub(super) fn forget_address(&mut self) {
        browser::set_scenario("");
    }

    /// Another set-up.
    pub(super) fn set_up(&mut self, deed: SetupDeed) {
        match deed {
            SetupDeed::Choose(pattern, _) if self.ui.face == Face::First => self.start(&pattern),
            SetupDeed::Choose(pattern, algorithm) if self.ui.lesson.is_none() => {
                self.choose(&pattern, &algorithm);
            }
            SetupDeed::Dice => {
                self.edit(&SetupDeed::drawn((js_sys::Math::random() * 4_294_967_296.0) as u32))
            }
            SetupDeed::Longer => self.prolong(),
            _ => self.edit(&deed),
        }
    }

    /// A run that is over goes on from its end: it is made again with more time, which changes nothing of what was.
    fn prolong(&mut self) {
        let Some(session) = self.run.session.as_ref() else { return };
        let now = session.now();
        let longer = |scenario: &mut Scenario| SetupDeed::Longer.change(&self.run.catalogue, scenario);
        match session.reopened(&mut { longer }) {
            Ok(next) => {
                self.install(next, true);
                if let Some(session) = self.run.session.as_mut() {
                    session.return_to(now, RETURN, browser::wall);
                }
            }
            Err(problems) => self.toast(refusal(&problems)),
        }
    }

    /// The same run with another set-up, from its start.
    fn edit(&mut self, deed: &SetupDeed) {
        let Some(session) = self.run.session.as_ref() else { return };
        let now = session.now();
        let was_playing = session.playback.playing || session.finished();
        let was = self.run.scenario.seed.clone();
        match session.reopened(&mut |scenario| deed.change(&self.run.catalogue, scenario)) {
            Ok(next) => {
                self.install(next, was_playing);
                if now > 0 {
                    let id = if was == self.run.scenario.seed { "anew-same-seed" } else { "anew-other-seed" };
                    self.toast(Toast::new(say(id, &[]), true, 8000.0));
                }
            }
            Err(problems) => {
                // Another one, so that the rail shows again what holds.
                self.run.scenario = Scenario::clone(&self.run.scenario).into();
                self.toast(refusal(&problems));
            }
        }
    }

    /// Another algorithm; what was kept of the run before is left out where it does not fit.
    fn choose(&mut self, pattern: &str, algorithm: &str) {
        let fresh = default_scenario(pattern, algorithm);
        let now =
            self.run.session.as_ref().map_or_else(|| Scenario::clone(&self.run.scenario), Session::alone);
        let mut next = setup::choose(&now, pattern, algorithm, fresh.clone());
        // The second run stays, where it is another algorithm.
        let kept = now.compare.clone().filter(|c| c.algorithm.is_some() && now.system.pattern == pattern);
        next.view.compare = now.view.compare && kept.is_some();
        next.compare = kept;
        let bare = setup::choose(&now, "", "", fresh);
        let faults = self.run.session.is_some() && !now.faults.is_empty();
        if self.open(next, true) || self.open(bare, true) {
            self.forget_address();
            if faults {
                self.toast(Toast::new(say("anew-algorithm", &[]), true, 8000.0));
            }
        } else {
            self.tell_trouble();
        }
    }
}
