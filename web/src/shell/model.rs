//! What is open, selected and armed on the page.

use std::rc::Rc;

use netsplit_lab::{Frame, MessageFrame};

use super::announcer::Announcer;
use super::mode::{Mode, UrlOptions};
use crate::lesson::model::ActiveLesson;
use crate::navigation::request::BadLink;
use crate::pages::route::Route;
use crate::run::model::Run;
use crate::share::model::ShareInfo;
use crate::sheets::model::Sheet;

/// A tab of the right panel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    /// Charts.
    #[default]
    Metrics,
    /// What is selected.
    Inspector,
    /// The event log.
    Events,
    /// The space-time diagram over the stage, and why something happened.
    SpaceTime,
}

impl Tab {
    /// All of them, each with the message that names it.
    pub const ALL: [(Self, &'static str); 4] = [
        (Self::Metrics, "label-metrics"),
        (Self::Inspector, "label-inspector"),
        (Self::Events, "label-events"),
        (Self::SpaceTime, "label-space-time"),
    ];
}

/// What is selected.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Selection {
    /// Nothing.
    #[default]
    None,
    /// A node.
    Node(u32),
    /// The link between two nodes.
    Link(u32, u32),
    /// A message as it was when it was selected.
    Message(Box<MessageFrame>),
    /// A fault, by its index.
    Fault(usize),
    /// An operation that nothing explains, by its index.
    Violation(usize),
    /// An invariant that was broken, by its index.
    Breach(usize),
    /// A course of events, by its number.
    Branch(u32),
}

impl Selection {
    /// What it is called in a link; nothing where it has no name.
    pub fn to_link_name(&self, frame: &Frame) -> Option<String> {
        let name = |id: &u32| frame.nodes.iter().find(|node| node.id == *id).map(|node| node.name.clone());
        match self {
            Self::Node(id) => name(id),
            Self::Link(a, b) => Some(format!("{}<>{}", name(a)?, name(b)?)),
            Self::Message(message) => Some(message.id.clone()),
            _ => None,
        }
    }

    /// What a link calls so, in the picture that it shows.
    pub fn from_link_name(name: &str, frame: &Frame) -> Self {
        let node = |name: &str| frame.nodes.iter().find(|node| node.name == name).map(|node| node.id);
        if let Some(message) = frame.messages.iter().find(|message| message.id == name) {
            return Self::Message(Box::new(message.clone()));
        }
        let link = || name.split_once("<>").and_then(|(a, b)| Some(Self::Link(node(a)?, node(b)?)));
        node(name).map(Self::Node).or_else(link).unwrap_or_default()
    }
}

/// A dialog.
#[derive(Clone, Debug, PartialEq)]
pub enum Dialog {
    /// The link.
    Share(Box<ShareInfo>),
    /// A page of its own, which the address asks for.
    Page(Route),
    /// Keys and what things mean.
    Help,
    /// The sources, assumptions and omissions of the system.
    AboutModel,
    /// Every fault with its target and amounts.
    Faults,
    /// A link that cannot be opened.
    BadLink(Rc<BadLink>),
}

/// A panel that lies over the stage on a narrow page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Drawer {
    /// None.
    #[default]
    Closed,
    /// The rail.
    Setup,
    /// The right panel.
    Analysis,
    /// The fault tools of an embed.
    Faults,
}

/// A line at the lower edge, with a way back where there is one.
#[derive(Clone, Debug, PartialEq)]
pub struct Toast {
    /// What happened.
    pub text: String,
    /// It offers to undo it.
    pub undoable: bool,
    /// How long it stays (wall ms).
    pub duration_ms: f64,
}

impl Toast {
    /// A toast with a close button.
    pub fn notice(text: impl Into<String>, duration_ms: f64) -> Self {
        Self { text: text.into(), undoable: false, duration_ms }
    }

    /// A toast with an Undo button.
    pub fn undoable(text: impl Into<String>, duration_ms: f64) -> Self {
        Self { text: text.into(), undoable: true, duration_ms }
    }
}

/// What a hand does to the page around the run.
#[derive(Clone, Debug)]
pub enum ShellMsg {
    /// Selects.
    Select(Selection),
    /// A tab of the right panel.
    SelectTab(Tab),
    /// Opens a dialog, or none.
    SetDialog(Option<Dialog>),
    /// Opens or closes a drawer.
    ToggleDrawer(Drawer),
    /// The stage on the whole screen.
    SetFullscreen(bool),
    /// For an audience, or no longer.
    SetPresenting(bool),
    /// The other theme.
    ToggleTheme,
    /// Another language, by its code.
    SetLanguage(String),
    /// One step of what was done to the run back.
    Undo,
    /// And forward again.
    Redo,
    /// Opens the share dialog.
    OpenShareDialog,
    /// Copies a text and says so.
    CopyText(String),
    /// Saves the run as a page in one file.
    ExportPage,
    /// A link that was pasted.
    OpenPastedLink(String),
    /// Says something.
    ShowToast(String),
    /// What the scenario is about has been read.
    DismissNotes,
    /// The toast goes.
    DismissToast,
    /// The one thing that a first screen offers to do.
    RunWelcomeAction,
    /// Everything else opens around the run.
    OpenWorkbench,
    /// Nothing but the story that the run tells.
    EnterStoryMode,
    /// "Open in netsplit" is about to be followed.
    RefreshExternalLink,
    /// Past everything else to the stage.
    SkipToStage,
}

/// What is open and selected around the run.
pub struct Ui {
    /// Which of its faces the page shows.
    pub mode: Mode,
    /// What the address asks for.
    pub options: UrlOptions,
    /// Tab of the right panel.
    pub tab: Tab,
    /// What is selected.
    pub selection: Selection,
    /// The open dialog.
    pub dialog: Option<Dialog>,
    /// The open drawer.
    pub drawer: Drawer,
    /// The open sheet.
    pub sheet: Option<Sheet>,
    /// What the scenario is about is shown, until somebody has read it.
    pub show_notes: bool,
    /// The lesson that has the page.
    pub lesson: Option<Box<ActiveLesson>>,
    /// A toast.
    pub toast: Option<Toast>,
    /// The stage has the whole page.
    pub fullscreen: bool,
    /// For an audience: stage, verdict and play, in a size that is read from the last row.
    pub presenting: bool,
    /// Light theme; nothing where the system decides.
    pub light_theme: Option<bool>,
    /// There is no room, or no need, for the whole time line.
    pub compact: bool,
    /// How large the time line is (px).
    pub timeline_size: (f64, f64),
    /// Something waits for a part of the program.
    pub loading: bool,
    /// Something is wrong, said at once.
    pub alert: String,
    /// What a screen reader says of the run.
    pub announcer: Announcer,
}

impl Ui {
    /// Nothing is open yet.
    pub fn new(options: UrlOptions) -> Self {
        Self {
            mode: Mode::Workbench,
            tab: options.panel.unwrap_or_default(),
            options,
            selection: Selection::None,
            dialog: None,
            drawer: Drawer::Closed,
            sheet: None,
            show_notes: false,
            lesson: None,
            toast: None,
            fullscreen: false,
            presenting: false,
            light_theme: None,
            compact: false,
            timeline_size: (0.0, 0.0),
            loading: false,
            alert: String::new(),
            announcer: Announcer::default(),
        }
    }

    /// Whether the run that is open tells a story that could have the page to itself.
    pub fn offers_story_mode(&self, run: &Run) -> bool {
        self.mode == Mode::Workbench && self.options.editable && !run.scenario.moments.is_empty()
    }

    /// Whether a panel lies over the stage.
    pub fn is_drawer_open(&self, which: Drawer) -> bool {
        self.drawer == which
    }

    /// The space-time diagram lies over the stage.
    pub fn shows_diagram(&self) -> bool {
        self.tab == Tab::SpaceTime
    }

    /// Selects something, and the inspector shows it.
    pub fn inspect(&mut self, selection: Selection) {
        (self.selection, self.tab) = (selection, Tab::Inspector);
        // Where the panel has no place of its own, it comes over the stage.
        if self.compact {
            self.drawer = Drawer::Analysis;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn at_most_one_line_in_five_seconds() {
        let mut speaker = Announcer::default();
        assert_eq!(speaker.enqueue(Some((3, "n4 is leader of term 4.")), 100.0), Some(0.0));
        assert!(speaker.flush(100.0) && !speaker.flush(100.0));
        assert_eq!(speaker.enqueue(Some((3, "n4 is leader of term 4.")), 900.0), None);
        assert_eq!(speaker.enqueue(Some((9, "n1 steps down.")), 1100.0), Some(4000.0));
        // Only the newest is said.
        assert_eq!(speaker.enqueue(Some((12, "n2 is leader of term 5.")), 2100.0), None);
        assert!(speaker.flush(5100.0));
        assert_eq!(speaker.text, "n2 is leader of term 5.");
    }

    #[test]
    fn what_is_inspected_is_in_sight() {
        let mut ui = Ui::new(UrlOptions::parse("", false));
        ui.inspect(Selection::Node(2));
        assert_eq!((ui.tab, ui.drawer), (Tab::Inspector, Drawer::Closed));
        ui.compact = true;
        ui.inspect(Selection::Node(3));
        assert!(ui.is_drawer_open(Drawer::Analysis) && !ui.shows_diagram());
    }
}
