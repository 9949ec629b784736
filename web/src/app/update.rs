//! What follows from what happens, room by room.

use netsplit_lab::text::say;

use super::delays::{Due, KEEP};
use super::{App, Msg, Told};
use crate::browser;
use crate::model::charts::ChartDeed;
use crate::model::face::Face;
use crate::model::opening::{self, Opening};
use crate::model::run::{Done, RunDeed, TimeDeed};
use crate::model::scene::StageDeed;
use crate::model::session::Session;
use crate::model::sheets::{Sheet, SheetDeed};
use crate::model::tool::Hit;
use crate::model::ui::{Dialog, Drawer, PageDeed, Selection, Tab, Toast};
use crate::stage::draw::Line;
use crate::stage::theme::Theme;

impl App {
    /// What a person did, or the page for one.
    pub(super) fn hear(&mut self, msg: Msg) -> bool {
        if self.waits(&msg) {
            return false;
        }
        if let Some(words) = self.refuses(&msg) {
            self.toast(Toast::new(words, false, 4000.0));
            return true;
        }
        let other = self.heard(msg);
        if other {
            self.run.tell_steps();
        }
        other
    }

    fn heard(&mut self, msg: Msg) -> bool {
        match msg {
            Msg::Told(Told::Key(event)) => self.key(&event),
            // Nothing of the run is to be made anew.
            Msg::Charts(deed @ ChartDeed::Read(_)) => self.charts.does(deed),
            Msg::Told(Told::Wheel(event)) => {
                self.wheel(&event);
                false
            }
            Msg::Stage(StageDeed::Pointer(pointer)) => {
                let more = self.pointer(pointer);
                if more {
                    self.acted(&msg);
                    self.refresh();
                }
                more
            }
            Msg::Diagram(deed) if deed.glides() => {
                self.diagram(&deed);
                false
            }
            Msg::Told(Told::DiagramWheel(event)) => {
                self.wheel_diagram(&event);
                false
            }
            Msg::Told(Told::Context(event)) => {
                self.context_menu(&event);
                self.scene.menu.is_some()
            }
            Msg::Told(Told::Screen) if browser::is_full_screen() => false,
            other => {
                self.focus.before = browser::document().active_element();
                self.acted(&other);
                self.handle(other);
                self.fresh = true;
                self.refresh();
                true
            }
        }
    }

    fn handle(&mut self, msg: Msg) {
        // Whatever else happens, the menu is done; the focus goes back.
        self.scene.menu = None;
        match msg {
            Msg::Picture(_) | Msg::Due(_) | Msg::Brought(..) => {}
            Msg::Told(told) => self.told(&told),
            Msg::Time(deed) => {
                if matches!(deed, TimeDeed::Speed(_) | TimeDeed::Nudge(_) | TimeDeed::Own(_)) {
                    self.after(Due::Keep, KEEP);
                }
                let said = self.run.time(deed);
                said.into_iter().for_each(|said| self.toast(said));
            }
            Msg::Run(deed) => self.does(deed, None),
            Msg::Setup(deed) => self.set_up(deed),
            Msg::Branch(deed) => self.branch(&deed),
            Msg::Compare(deed) => self.compare(&deed),
            Msg::Breaks(deed) => self.breaks(deed),
            Msg::Stage(deed) => self.stage(deed),
            Msg::Charts(deed) => drop(self.charts.does(deed)),
            Msg::Log(deed) => self.log(deed),
            Msg::Diagram(deed) => self.diagram(&deed),
            Msg::Sheets(deed) => self.sheet(deed),
            Msg::Sweep(deed) => self.sweep(deed),
            Msg::Lesson(deed) => self.lesson(&deed),
            Msg::Gallery(id) => {
                // From the gallery, leaving the page is the step in the browser's history.
                if self.ui.dialog.is_none() {
                    browser::go_to_run();
                }
                self.opened(opening::from_gallery(&id));
                if self.ui.dialog.is_none() {
                    browser::set_scenario(&id);
                }
            }
            Msg::Page(deed) => self.around(deed),
        }
    }

    fn told(&mut self, told: &Told) {
        match told {
            Told::HashChanged => self.turned(),
            Told::ThemeChanged => self.coloured(),
            Told::Screen => {
                self.full(false);
                if self.ui.presenting {
                    self.lecture(false);
                }
            }
            Told::Seen(seen) => self.unseen = !seen,
            Told::Host(text) => self.host(text),
            Told::Key(_) | Told::Wheel(_) | Told::DiagramWheel(_) | Told::Context(_) => {}
        }
    }

    /// Does something to what happens in the run; `line` is what a hand drew for it.
    pub(super) fn does(&mut self, deed: RunDeed, line: Option<Line>) {
        let mut done = self.run.does(deed);
        if let Some(made) = done.made.take() {
            if let Some(line) = line {
                self.scene.overlay.drawn.insert(made, line);
            }
            if matches!(self.ui.dialog, Some(Dialog::Faults)) {
                self.dialog(None);
            }
        }
        self.done(done);
    }

    /// What follows from a deed for the other rooms.
    pub(super) fn done(&mut self, done: Done) {
        if done.anew {
            self.shown_anew();
        }
        if done.begun {
            self.begun();
        }
        if let Some(selection) = done.selects {
            self.ui.selection = selection;
        }
        let left = done.changed && self.changed();
        if let Some(said) = done.said.filter(|_| !left) {
            self.toast(said);
        }
    }

    /// Something with the stage.
    fn stage(&mut self, deed: StageDeed) {
        match deed {
            StageDeed::Hit(hit) => self.hit(hit),
            StageDeed::Arm(_) => {
                self.aimed(deed);
                if self.scene.aim.is_some() {
                    self.ui.dialog = None;
                }
            }
            _ => self.aimed(deed),
        }
    }

    /// Something with the armed tool, and the fault that it comes to.
    fn aimed(&mut self, deed: StageDeed) {
        if let Some(fault) = self.scene.does(deed, &self.run) {
            self.does(RunDeed::Inject(fault), None);
        }
    }

    /// A click on something, or on nothing.
    pub(super) fn hit(&mut self, hit: Option<Hit>) {
        if self.scene.aim.is_some() {
            return self.aimed(StageDeed::Hit(hit));
        }
        let Some(Hit::Node(name)) = hit else { return };
        if let Some(node) = self.run.node(&name) {
            (self.ui.selection, self.ui.tab) = (Selection::Node(node), Tab::Inspector);
            if self.ui.face == Face::Full && browser::matches("(max-width: 599px)") {
                self.ui.drawer = Drawer::Analysis;
            }
        }
    }

    /// Something with the sheets.
    fn sheet(&mut self, deed: SheetDeed) {
        match deed {
            SheetDeed::Turn(sheet) => {
                // What is read there is not to be covered.
                self.ui.toast = self.ui.toast.take().filter(|toast| toast.undo);
                self.turn(sheet);
            }
            SheetDeed::Model(id) => self.sheets.model = id,
            SheetDeed::Violation(index, time) => {
                self.run.stop_at(time);
                (self.ui.selection, self.ui.tab) = (Selection::Violation(index), Tab::Inspector);
                if let Some(Sheet::Why(shown)) = self.ui.sheet.as_mut() {
                    *shown = index;
                }
            }
            SheetDeed::Breach(index, time) => {
                self.run.stop_at(time);
                self.ui.inspect(Selection::Breach(index));
                self.ui.sheet = None;
            }
        }
    }

    /// Something around the run.
    fn around(&mut self, deed: PageDeed) {
        match deed {
            PageDeed::Select(Selection::Fault(_)) if self.run.take_drag() => {}
            PageDeed::Select(selection) => {
                if matches!(selection, Selection::Violation(_)) && self.is_slim() {
                    self.ui.drawer = Drawer::Analysis;
                }
                if selection != Selection::None {
                    self.ui.tab = Tab::Inspector;
                }
                self.ui.selection = selection;
            }
            PageDeed::Tab(tab) => {
                self.ui.tab = tab;
                self.diagram.stale = true;
                if self.run.compared() && !self.is_slim() {
                    self.ui.drawer = Drawer::Analysis;
                }
                self.show_picked();
            }
            PageDeed::Dialog(dialog) => self.dialog(dialog),
            PageDeed::Drawer(drawer) => {
                self.ui.drawer = if self.ui.lies(drawer) { Drawer::Closed } else { drawer };
            }
            PageDeed::Full(full) => self.full(full),
            PageDeed::Present(presenting) => self.lecture(presenting),
            PageDeed::Theme => {
                let light =
                    self.ui.theme.unwrap_or_else(|| browser::matches("(prefers-color-scheme: light)"));
                self.ui.theme = Some(!light);
                browser::set_theme(self.ui.theme);
                browser::store("netsplit-theme", if light { "dark" } else { "light" });
                self.coloured();
            }
            PageDeed::Speak(code) => self.speak(code),
            PageDeed::Undo => self.go(true),
            PageDeed::Redo => self.go(false),
            PageDeed::Share => self.share(),
            PageDeed::Copy(text) => self.copy(&text),
            PageDeed::SavePage => self.save_page(),
            PageDeed::Paste(text) => match opening::link(&text) {
                Opening::Nothing => {
                    self.toast(Toast::new(say("link-none", &[]), false, 4000.0));
                }
                other => self.opened(other),
            },
            PageDeed::Say(text) => {
                // So long as it takes to read.
                let lasts = 2500.0 + 50.0 * text.len() as f64;
                self.toast(Toast::new(text, false, lasts));
            }
            PageDeed::NotesGone => self.ui.notes = false,
            PageDeed::ToastGone => self.ui.toast = None,
            PageDeed::Begin => self.begin(),
            // It ends the first screen, as any action does.
            PageDeed::Workbench => self.turn_story(false),
            PageDeed::Story => self.turn_story(true),
            PageDeed::Away => self.lead_away(),
            PageDeed::Skip => drop(browser::focus(".nodes button:not([tabindex='-1'])")),
        }
    }

    /// The page has other colours.
    fn coloured(&mut self) {
        self.scene.stage.set_theme(Theme::read(browser::colour));
        self.compared.stage.set_theme(self.scene.stage.theme().clone());
        self.diagram.stale = true;
    }

    /// The stage on the whole screen, or as it was.
    fn full(&mut self, full: bool) {
        self.ui.full = full;
        browser::full_screen(full);
    }

    /// For an audience: nothing but the stage, the verdict and play, on the whole screen; or all of the page again.
    fn lecture(&mut self, presenting: bool) {
        self.ui.presenting = presenting;
        if presenting {
            (self.ui.sheet, self.ui.drawer, self.scene.aim) = (None, Drawer::Closed, None);
            if self.ui.in_space_time() {
                self.ui.tab = Tab::Metrics;
            }
        }
        browser::full_screen(presenting);
        self.focus.goal = Some(if presenting { ".play" } else { ".present" });
    }

    /// What reproduces the run is kept for the case that the engine stops by itself, and to be undone. True where the run as
    /// it was stays as a branch, which is said.
    pub(super) fn changed(&mut self) -> bool {
        let left = self.run.session.as_mut().and_then(|session| session.take_left());
        self.sheets.forget();
        self.diagram.forget();
        self.log.forget();
        (self.run.changed, self.run.picked) = (None, None);
        self.run.session.iter_mut().for_each(Session::guide_anew);
        if let Some(session) = self.run.session.as_ref() {
            if self.run.history.note(session.timeless(), self.run.last_now) {
                // What a toast offered to undo is no longer the latest step.
                self.ui.toast = self.ui.toast.take().filter(|toast| !toast.undo);
            }
            let now = session.now();
            // Nobody has changed anything of what a first visit plays.
            let untouched = self.ui.face == Face::First && !self.run.history.can(true);
            let link = if untouched { browser::asked() } else { self.link(true) };
            self.keep(&link);
            browser::remember(Some(link), now);
        }
        let Some(name) = left else { return false };
        let words = say("branch-left", &[("name", name)]);
        self.toast(Toast::new(words, true, 8000.0));
        true
    }

    /// Opens a dialog, or none.
    pub(super) fn dialog(&mut self, dialog: Option<Dialog>) {
        let playing = |app: &mut Self, playing: bool| {
            let session = app.run.session.as_mut();
            session.is_some_and(|session| {
                let was = session.playback.playing;
                session.playback.set_playing(playing);
                was
            })
        };
        if dialog.is_some() && self.ui.dialog.is_none() {
            if self.focus.opener.is_none() {
                self.focus.opener = browser::focused();
            }
            // The run waits meanwhile.
            self.resumes = playing(self, false);
        } else if dialog.is_none() && std::mem::take(&mut self.resumes) && self.ui.dialog.is_some() {
            playing(self, true);
        }
        let bad = |dialog: &Option<Dialog>| matches!(dialog, Some(Dialog::BadLink(_)));
        let page = |dialog: &Option<Dialog>| matches!(dialog, Some(Dialog::Page(_)));
        if bad(&self.ui.dialog) && !bad(&dialog) {
            // The address asks for what could not be opened: it says nothing about the run that is shown.
            if page(&dialog) { browser::set_run_address("") } else { self.forget_address() }
        }
        if page(&self.ui.dialog) && dialog.is_none() {
            self.leave_page();
        }
        self.ui.dialog = dialog;
    }
}
