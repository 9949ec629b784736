//! The state of the interface around the run.

use netsplit_lab::Nanos;

use super::announcer::Announcer;
use crate::session::course::model::ActiveLesson;
use crate::session::intent::Intent;
use crate::session::intent::mode::{Mode, UrlOptions};
use crate::session::intent::overlay::{Dialog, Drawer, Menu, OpenMenu, Sheet, Tab, Toast};
use crate::session::intent::selection::Selection;
use crate::session::run::model::Run;
use crate::session::work::bookmark::Bookmark;

/// The state of the interface around the run.
pub struct Ui {
    pub mode: Mode,
    pub options: UrlOptions,
    pub tab: Tab,
    pub selection: Selection,
    /// The names of the nodes that the chosen step of an explanation is about.
    pub explained_nodes: Vec<String>,
    /// The time up to which the latest explanation looks, unless the run has changed since.
    pub explained_until: Option<Nanos>,
    pub dialog: Option<Dialog>,
    pub menu: Option<OpenMenu>,
    pub drawer: Drawer,
    /// The analysis that replaces the stage, such as a seed sweep.
    pub sheet: Option<Sheet>,
    /// Whether the scenario's notes are visible. They stay until the user dismisses them.
    pub show_notes: bool,
    /// The lesson in progress.
    pub lesson: Option<Box<ActiveLesson>>,
    pub toast: Option<Toast>,
    /// Whether the stage fills the screen.
    pub fullscreen: bool,
    /// Whether presentation mode is on, which hides the panels and enlarges the text.
    pub presenting: bool,
    /// Whether the theme is light or dark. `None` follows the system.
    pub light_theme: Option<bool>,
    /// Whether the user has expanded the timeline. See [`Self::has_full_timeline`].
    pub timeline_expanded: bool,
    /// The width and height of the timeline (px).
    pub timeline_size: (f64, f64),
    /// The parts that views and deferred messages are waiting for, each with the kind of choice that needs it, if any.
    pub awaited_parts: Vec<(&'static str, Option<Choice>)>,
    /// The latest message whose parts failed to load.
    pub failed_msg: Option<Intent>,
    /// Whether the run has been saved for a reload that is about to happen.
    pub is_reloading: bool,
    /// The text that was typed while the lookup was downloading. `None` unless the lookup had to wait.
    pub lookup_typeahead: Option<String>,
    /// An urgent message, which screen readers announce immediately.
    pub alert: String,
    /// The narration of notable events for screen readers.
    pub announcer: Announcer,
    /// Forces a redraw on the next animation frame, even if playback is paused.
    pub needs_redraw: bool,
    /// The id of the browser history entry that stores this run.
    pub history_id: String,
    /// Whether playback resumes when the open dialog closes.
    pub resume_after_dialog: bool,
    /// The entries of the home page's Continue strip.
    pub bookmarks: Vec<Bookmark>,
    /// The id of the pattern that the visitor has chosen on the home page, or empty.
    pub home_pattern: &'static str,
}

impl Ui {
    pub fn is_lookup_open(&self) -> bool {
        self.menu.as_ref().is_some_and(|open| open.menu == Menu::Lookup)
    }

    /// Creates the initial state, with nothing open or selected.
    pub fn new(options: UrlOptions) -> Self {
        Self {
            mode: Mode::Workbench,
            tab: options.panel.unwrap_or_default(),
            drawer: if options.panel.is_some() && !options.embed { Drawer::Details } else { Drawer::Closed },
            options,
            selection: Selection::None,
            explained_nodes: Vec::new(),
            explained_until: None,
            dialog: None,
            menu: None,
            sheet: None,
            show_notes: false,
            lesson: None,
            toast: None,
            fullscreen: false,
            presenting: false,
            light_theme: None,
            timeline_expanded: false,
            timeline_size: (0.0, 0.0),
            awaited_parts: Vec::new(),
            failed_msg: None,
            is_reloading: false,
            lookup_typeahead: None,
            alert: String::new(),
            announcer: Announcer::default(),
            needs_redraw: true,
            history_id: String::new(),
            resume_after_dialog: false,
            bookmarks: Vec::new(),
            home_pattern: "",
        }
    }

    /// Returns whether to offer switching to story mode, which requires a scenario with narrated moments.
    pub fn offers_story_mode(&self, run: &Run) -> bool {
        self.mode == Mode::Workbench && self.offers_search() && !run.scenario.moments.is_empty()
    }

    /// Returns whether to offer "Try to break it" in the page's frame. A lesson has it among its tools instead.
    pub fn offers_search(&self) -> bool {
        self.options.editable && self.lesson.is_none()
    }

    /// Returns whether the user may use a kind of fault or action, or one of a lesson's other tools, right now.
    pub fn allows(&self, kind: &str) -> bool {
        let is_unlocked = |lesson: &ActiveLesson| lesson.has_tool(kind) && !lesson.blocks_playback();
        self.options.editable && self.lesson.as_deref().is_none_or(is_unlocked)
    }

    /// Returns whether to offer the key settings and their drawer. A step that is about some settings shows them itself.
    pub fn offers_settings(&self) -> bool {
        let has_own = self.lesson.as_ref().is_some_and(|lesson| !lesson.required_settings().is_empty());
        self.allows("settings") && !has_own && (self.mode != Mode::Embed || self.lesson.is_some())
    }

    /// Returns whether the details drawer can open. A lesson's step and an embed's URL have to ask for it.
    pub fn offers_details(&self) -> bool {
        match &self.lesson {
            _ if self.mode == Mode::Embed && self.options.panel.is_some() => true,
            Some(lesson) => lesson.has_tool("panels"),
            None => self.mode != Mode::Embed,
        }
    }

    /// Returns whether the timeline has its lanes, instead of one line.
    pub fn has_full_timeline(&self) -> bool {
        self.timeline_expanded && self.mode == Mode::Workbench
    }

    /// Returns whether there is a status line. A story has its caption instead, unless it is being presented.
    pub fn has_status_line(&self) -> bool {
        self.mode != Mode::Story || self.presenting
    }

    /// Returns whether the story's captions and end card are on screen.
    pub fn narrates(&self, run: &Run) -> bool {
        let has_room = self.lesson.is_none() && self.sheet.is_none() && !self.shows_diagram();
        let wants_captions = (self.mode == Mode::Embed || self.presenting) && self.options.show_captions;
        self.mode == Mode::Story || (wants_captions && has_room && !run.scenario.moments.is_empty())
    }

    /// Returns whether the system itself says what it is doing. Stories and lessons have their own words for that.
    pub fn explains_live(&self, run: &Run) -> bool {
        !self.narrates(run) && self.lesson.is_none() && !run.frame.nodes.is_empty()
    }

    /// Returns whether the live caption has a row above the map, or above each of two.
    pub fn has_live_caption(&self, run: &Run) -> bool {
        let is_wanted = self.mode != Mode::Embed || self.options.show_captions;
        is_wanted
            && self.explains_live(run)
            && self.sheet.is_none()
            && !self.shows_diagram()
            && !self.presenting
    }

    /// Returns whether the timeline is the story's, whose axis is viewing time.
    pub fn has_story_timeline(&self, run: &Run) -> bool {
        self.mode != Mode::Workbench && self.narrates(run) && !run.screen_layout.edits_story
    }

    pub fn is_drawer_open(&self, drawer: Drawer) -> bool {
        self.drawer == drawer
    }

    /// Returns whether the space-time diagram covers the stage.
    pub fn shows_diagram(&self) -> bool {
        self.tab == Tab::SpaceTime
    }

    /// Returns whether the details drawer is open at this tab.
    pub fn shows_tab(&self, tab: Tab) -> bool {
        self.drawer == Drawer::Details && self.tab == tab
    }

    pub fn open_tab(&mut self, tab: Tab) {
        (self.drawer, self.tab) = (Drawer::Details, tab);
    }

    /// Selects an object and shows it in the inspector, if that can open.
    pub fn inspect(&mut self, selection: Selection) {
        self.selection = selection;
        if self.offers_details() {
            self.open_tab(Tab::Inspector);
        }
    }
}

/// A kind of message that replaces any earlier one of its kind that is still waiting.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Choice {
    /// Opens a run or a page.
    Destination,
    /// Opens or dismisses a menu or a drawer.
    Overlay,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn announcer_speaks_at_most_once_every_five_seconds() {
        let mut announcer = Announcer::default();
        assert_eq!(announcer.enqueue(Some((3, "n4 is leader of term 4.")), 100.0), Some(0.0));
        assert!(announcer.flush(100.0) && !announcer.flush(100.0));
        assert_eq!(announcer.enqueue(Some((3, "n4 is leader of term 4.")), 900.0), None);
        assert_eq!(announcer.enqueue(Some((9, "n1 steps down.")), 1100.0), Some(4000.0));
        // A newer event replaces the pending one.
        assert_eq!(announcer.enqueue(Some((12, "n2 is leader of term 5.")), 2100.0), None);
        assert!(announcer.flush(5100.0));
        assert_eq!(announcer.text, "n2 is leader of term 5.");
    }

    #[test]
    fn inspect_opens_the_inspector_unless_an_embed_has_no_panels() {
        let drawer_after_inspecting = |url: &str, mode: Mode| {
            let mut ui = Ui { mode, ..Ui::new(UrlOptions::parse(url, false)) };
            assert_eq!(ui.drawer, Drawer::Closed);
            ui.inspect(Selection::Node(2));
            ui.shows_tab(Tab::Inspector)
        };
        assert!(drawer_after_inspecting("", Mode::Workbench));
        assert!(drawer_after_inspecting("?embed=1&panels=events", Mode::Embed));
        assert!(!drawer_after_inspecting("?embed=1", Mode::Embed));
    }
}
