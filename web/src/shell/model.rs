//! The state of the interface around the run, and the messages that change it.

use std::rc::Rc;

use netsplit_lab::{Frame, MessageFrame};

use super::announcer::Announcer;
use super::mode::{Mode, UrlOptions};
use crate::faults::tool::{FaultPage, Hit};
use crate::lesson::model::ActiveLesson;
use crate::loading::defer::AwaitedParts;
use crate::msg::Msg;
use crate::navigation::request::BadLink;
use crate::navigation::route::Route;
use crate::open_file::model::FileError;
use crate::run::model::Run;
use crate::settings::difference::Difference;
use crate::share::model::ShareInfo;
use crate::share::view::ShareTab;
use crate::sheets::model::Sheet;
use crate::work::bookmark::Bookmark;

/// A tab of the details drawer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    /// Charts.
    #[default]
    Metrics,
    /// Details of the selection.
    Inspector,
    /// The event log.
    Events,
    /// The causes of an event. This tab also covers the stage with the space-time diagram.
    SpaceTime,
    /// A PromQL query on the run, or the button that adds Prometheus to it.
    Dashboard,
}

impl Tab {
    /// All tabs in display order, each with the message id of its label.
    pub const ALL: [(Self, &'static str); 5] = [
        (Self::Inspector, "label-inspector"),
        (Self::Metrics, "label-metrics"),
        (Self::Events, "label-events"),
        (Self::SpaceTime, "details-diagram"),
        (Self::Dashboard, "details-dashboard"),
    ];
}

/// The object that the inspector shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Selection {
    #[default]
    None,
    /// A node, by its id.
    Node(u32),
    /// The link between the nodes with these ids.
    Link(u32, u32),
    /// A snapshot of a message, taken when it was selected.
    Message(Box<MessageFrame>),
    /// A fault, by its index.
    Fault(usize),
    /// A consistency violation, by its index.
    Violation(usize),
    /// An invariant violation, by its index.
    InvariantViolation(usize),
    /// A branch, by its id.
    Branch(u32),
}

impl Selection {
    /// Returns the selection that shows an object on the stage in the inspector. A box has none.
    pub fn of_hit(hit: &Hit, run: &Run) -> Option<Self> {
        match hit {
            Hit::Node(name) => run.node_id(name).map(Self::Node),
            Hit::Link { from, to } => Some(Self::Link(run.node_id(from)?, run.node_id(to)?)),
            Hit::Message(id) => {
                let mut messages = run.frame.messages.iter();
                messages
                    .find(|message| message.id == *id)
                    .map(|message| Self::Message(Box::new(message.clone())))
            }
            Hit::Box(_) => None,
        }
    }

    /// Returns the name under which a shared URL stores the selection, such as `n1` or `n1<>n2`. Only nodes,
    /// links and messages have one.
    pub fn to_link_name(&self, frame: &Frame) -> Option<String> {
        let name = |id: &u32| frame.nodes.iter().find(|node| node.id == *id).map(|node| node.name.clone());
        match self {
            Self::Node(id) => name(id),
            Self::Link(a, b) => Some(format!("{}<>{}", name(a)?, name(b)?)),
            Self::Message(message) => Some(message.id.clone()),
            _ => None,
        }
    }

    /// Resolves a name from [`Self::to_link_name`] in `frame`. An unknown name selects nothing.
    pub fn from_link_name(name: &str, frame: &Frame) -> Self {
        let node = |name: &str| frame.nodes.iter().find(|node| node.name == name).map(|node| node.id);
        if let Some(message) = frame.messages.iter().find(|message| message.id == name) {
            return Self::Message(Box::new(message.clone()));
        }
        let as_link = || name.split_once("<>").and_then(|(a, b)| Some(Self::Link(node(a)?, node(b)?)));
        node(name).map(Self::Node).or_else(as_link).unwrap_or_default()
    }
}

/// A modal dialog or a page that covers the run.
#[derive(Clone, Debug, PartialEq)]
pub enum Dialog {
    /// The share dialog.
    Share(Box<ShareInfo>),
    /// The course, the gallery or the glossary.
    Page(Route),
    /// The list of keyboard shortcuts.
    Help,
    /// The form for injecting any kind of fault, which starts with this target.
    Faults(Option<Hit>),
    /// "Try to break it" or "Simplify this run".
    Search,
    /// A dialog whose body a screen renders.
    Screen {
        class: &'static str,
        title_id: &'static str,
        /// Whether the screen places the focus. Otherwise the close button gets it.
        places_focus: bool,
    },
    /// The error for a link that cannot be opened.
    BadLink(Rc<BadLink>),
    /// The error for a file that cannot be opened.
    BadFile(Rc<FileError>),
}

/// A menu, or another popover that belongs to a button.
#[derive(Clone, Debug, PartialEq)]
pub enum Menu {
    /// The top bar's menu.
    Site,
    /// The menu of the run's title.
    Run,
    Rename,
    /// The list of systems to switch to.
    Systems,
    /// The menu of a key setting's chip.
    Setting(Difference),
    /// The menu of a node, a link, a box or a message.
    Faults(Hit, FaultPage),
    Speed,
    /// A screen's own menu, by the message id of its title.
    Screen(&'static str),
    /// Like [`Self::Screen`], but it holds a form instead of items.
    ScreenForm(&'static str),
    /// The form of a design's objective, by its index.
    Objective(usize),
    /// The status line's list of guarantees.
    Guarantees,
    /// The patterns that have no room among the home page's tabs.
    MorePatterns,

    /// The search over systems, stories, lessons, exercises and the glossary.
    Lookup,
}

/// The point in the window at which a menu opens (px), and the direction in which it extends.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Anchor {
    pub x: f64,
    pub y: f64,
    pub opens_left: bool,
    pub opens_up: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct OpenMenu {
    pub menu: Menu,
    pub anchor: Anchor,
    /// The menu that this one is a flyout of. It stays visible.
    pub parent: Option<(Menu, Anchor)>,
}

impl OpenMenu {
    pub fn new(menu: Menu, anchor: Anchor) -> Self {
        Self { menu, anchor, parent: None }
    }
}

/// Matches windows in which the drawer never covers the map.
pub const DRAWER_BESIDE_MAP_QUERY: &str = "(min-width:1180px)";

/// The panel that the user has opened. There is at most one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Drawer {
    #[default]
    Closed,
    Settings,
    /// The inspector, the metrics and the other [`Tab`]s.
    Details,
    /// The explanation of a violation or of a failed request.
    Why,
    /// A screen's left column, in a window that is too narrow to show it all the time.
    Rail,
    /// The tool row of an embed.
    Faults,
}

/// A temporary notification at the bottom of the page.
#[derive(Clone, Debug, PartialEq)]
pub struct Toast {
    pub text: String,
    /// Whether the toast has an Undo button.
    pub undoable: bool,
    /// Whether the toast has a button that repeats a failed download.
    pub can_retry: bool,
    /// How long the toast stays visible (wall-clock ms).
    pub duration_ms: f64,
}

impl Toast {
    /// A toast with a close button.
    pub fn notice(text: impl Into<String>, duration_ms: f64) -> Self {
        Self { text: text.into(), undoable: false, can_retry: false, duration_ms }
    }

    /// A toast with an Undo button.
    pub fn undoable(text: impl Into<String>, duration_ms: f64) -> Self {
        Self { undoable: true, ..Self::notice(text, duration_ms) }
    }
}

/// A user action on the interface around the run.
#[derive(Clone, Debug)]
pub enum ShellMsg {
    /// Selects an object and shows it in the inspector.
    Select(Selection),
    /// Opens the details drawer at a tab.
    SelectTab(Tab),
    /// Leaves the space-time diagram.
    ShowMap,
    /// Expands or collapses the timeline.
    ToggleTimeline,
    /// Opens a dialog, or closes the current one.
    SetDialog(Option<Dialog>),
    /// Opens a menu, in place of any other.
    OpenMenu(OpenMenu),
    /// Replaces the content of the open menu.
    SwitchMenu(Menu),
    /// Opens a menu beside the open one.
    OpenFlyout(Menu, Anchor),
    CloseMenu,
    /// Opens or closes a drawer.
    ToggleDrawer(Drawer),
    /// Enters or leaves the full-screen stage.
    SetFullscreen(bool),
    /// Enters or leaves presentation mode.
    SetPresenting(bool),
    /// Switches between the light and dark themes.
    ToggleTheme,
    /// Switches to the language with this code.
    SetLanguage(String),
    /// Undoes the last edit to the run.
    Undo,
    /// Redoes the last undone edit.
    Redo,
    /// Opens the share dialog.
    OpenShareDialog,
    /// Opens it at this tab.
    OpenShareTab(ShareTab),
    /// Copies text to the clipboard.
    CopyText(String),
    /// Downloads the run as a self-contained HTML page.
    ExportPage,
    /// Opens a link that the user pasted into the "broken link" dialog.
    OpenPastedLink(String),
    /// Shows a toast with this text.
    ShowToast(String),
    /// Shows or hides the scenario's notes.
    ShowNotes(bool),
    /// Hides the toast.
    DismissToast,
    /// Repeats [`Ui::failed_msg`].
    RetryDownload,
    /// Runs the home page's suggested action.
    RunWelcomeAction,
    /// Applies the fix that the home page offers after its action.
    ApplyWelcomeFix,
    /// Plays the home page's scenario for the pattern with this id, from the start.
    OpenWelcomePattern(String),
    /// Opens the home page.
    GoHome,
    /// Hides the home page's Continue strip, and forgets its entries.
    DismissBookmarks,
    /// Switches from the home page or story mode to the workbench.
    OpenWorkbench,
    /// Switches from the workbench to story mode.
    EnterStoryMode,
    /// Updates an embed's "Open in netsplit" link just before it is followed.
    RefreshExternalLink,
    /// Moves the keyboard focus to the stage.
    SkipToStage,
}

/// The state of the interface around the run.
pub struct Ui {
    pub mode: Mode,
    pub options: UrlOptions,
    pub tab: Tab,
    pub selection: Selection,
    /// The names of the nodes that the chosen step of an explanation is about.
    pub explained_nodes: Vec<String>,
    /// The time up to which the latest explanation looks (ns), unless the run has changed since.
    pub explained_until: Option<u64>,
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
    pub awaited_parts: AwaitedParts,
    /// The latest message whose parts failed to load.
    pub failed_msg: Option<Msg>,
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
            awaited_parts: AwaitedParts::default(),
            failed_msg: None,
            is_reloading: false,
            lookup_typeahead: None,
            alert: String::new(),
            announcer: Announcer::default(),
            needs_redraw: true,
            history_id: String::new(),
            resume_after_dialog: false,
            bookmarks: Vec::new(),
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
