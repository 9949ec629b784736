//! What is open, selected and armed on the page.

use std::rc::Rc;

use netsplit_lab::{Frame, MessageFrame};

use super::face::{Face, Wishes};
use super::lesson::Play;
use super::opening::BadLink;
use super::run::Run;
use super::sheets::Sheet;
use super::snippet::Handout;
use crate::pages::place::Place;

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
    pub fn name(&self, frame: &Frame) -> Option<String> {
        let name = |id: &u32| frame.nodes.iter().find(|node| node.id == *id).map(|node| node.name.clone());
        match self {
            Self::Node(id) => name(id),
            Self::Link(a, b) => Some(format!("{}<>{}", name(a)?, name(b)?)),
            Self::Message(message) => Some(message.id.clone()),
            _ => None,
        }
    }

    /// What a link calls so, in the picture that it shows.
    pub fn named(name: &str, frame: &Frame) -> Self {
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
    Share(Box<Handout>),
    /// A page of its own, which the address asks for.
    Page(Place),
    /// Keys and what things mean.
    Help,
    /// The sources, assumptions and omissions of the system.
    Fidelity,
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
    pub undo: bool,
    /// How long it stays (wall ms).
    pub lasts: f64,
}

impl Toast {
    /// Says this for so long (wall ms), and offers to undo it or not.
    pub fn new(text: impl Into<String>, undo: bool, lasts: f64) -> Self {
        Self { text: text.into(), undo, lasts }
    }
}

/// What a hand does to the page around the run.
#[derive(Clone, Debug)]
pub enum PageDeed {
    /// Selects.
    Select(Selection),
    /// A tab of the right panel.
    Tab(Tab),
    /// Opens a dialog, or none.
    Dialog(Option<Dialog>),
    /// Opens or closes a drawer.
    Drawer(Drawer),
    /// The stage on the whole screen.
    Full(bool),
    /// For an audience, or no longer.
    Present(bool),
    /// The other theme.
    Theme,
    /// Another language, by its code.
    Speak(String),
    /// One step of what was done to the run back.
    Undo,
    /// And forward again.
    Redo,
    /// Opens the share dialog.
    Share,
    /// Copies a text and says so.
    Copy(String),
    /// Saves the run as a page in one file.
    SavePage,
    /// A link that was pasted.
    Paste(String),
    /// Says something.
    Say(String),
    /// What the scenario is about has been read.
    NotesGone,
    /// The toast goes.
    ToastGone,
    /// The one thing that a first screen offers to do.
    Begin,
    /// Everything else opens around the run.
    Workbench,
    /// Nothing but the story that the run tells.
    Story,
    /// "Open in netsplit" is about to be followed.
    Away,
    /// Past everything else to the stage.
    Skip,
}

/// What is open and selected around the run.
pub struct Ui {
    /// Which of its faces the page shows.
    pub face: Face,
    /// What the address asks for.
    pub wishes: Wishes,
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
    pub notes: bool,
    /// The lesson that has the page.
    pub lesson: Option<Box<Play>>,
    /// A toast.
    pub toast: Option<Toast>,
    /// The stage has the whole page.
    pub full: bool,
    /// For an audience: stage, verdict and play, in a size that is read from the last row.
    pub presenting: bool,
    /// Light theme; nothing where the system decides.
    pub theme: Option<bool>,
    /// There is no room, or no need, for the whole time line.
    pub slim: bool,
    /// How large the time line is (px).
    pub lanes: (f64, f64),
    /// Something waits for a part of the program.
    pub waiting: bool,
    /// Something is wrong, said at once.
    pub alarm: String,
    /// What a screen reader says of the run.
    pub speaker: Speaker,
}

impl Ui {
    /// Nothing is open yet.
    pub fn new(wishes: Wishes) -> Self {
        Self {
            face: Face::Full,
            tab: wishes.panel.unwrap_or_default(),
            wishes,
            selection: Selection::None,
            dialog: None,
            drawer: Drawer::Closed,
            sheet: None,
            notes: false,
            lesson: None,
            toast: None,
            full: false,
            presenting: false,
            theme: None,
            slim: false,
            lanes: (0.0, 0.0),
            waiting: false,
            alarm: String::new(),
            speaker: Speaker::default(),
        }
    }

    /// Whether the run that is open tells a story that could have the page to itself.
    pub fn tells(&self, run: &Run) -> bool {
        self.face == Face::Full && self.wishes.editable && !run.scenario.moments.is_empty()
    }

    /// Whether a panel lies over the stage.
    pub fn lies(&self, which: Drawer) -> bool {
        self.drawer == which
    }

    /// The space-time diagram lies over the stage.
    pub fn in_space_time(&self) -> bool {
        self.tab == Tab::SpaceTime
    }

    /// Selects something, and the inspector shows it.
    pub fn inspect(&mut self, selection: Selection) {
        (self.selection, self.tab) = (selection, Tab::Inspector);
        // Where the panel has no place of its own, it comes over the stage.
        if self.slim {
            self.drawer = Drawer::Analysis;
        }
    }
}

/// Says notable things at most every five seconds.
#[derive(Clone, Debug, Default)]
pub struct Speaker {
    /// The line that is said now.
    pub line: String,
    waiting: Option<String>,
    last: Option<f64>,
    event: u64,
}

/// A screen reader needs so long for a line (ms).
const PAUSE: f64 = 5000.0;

impl Speaker {
    /// Takes the newest notable entry beyond those known: (number of the event, sentence). Where no line was waiting, after
    /// how long (ms) this one can be said.
    pub fn hear(&mut self, newest: Option<(u64, &str)>, wall: f64) -> Option<f64> {
        let (event, sentence) = newest.filter(|(event, _)| *event > self.event)?;
        self.event = event;
        let first = self.waiting.replace(sentence.to_owned()).is_none();
        first.then(|| self.last.map_or(0.0, |last| (last + PAUSE - wall).max(0.0)))
    }

    /// Another run: earlier numbers are new again.
    pub fn forget(&mut self) {
        self.event = 0;
    }

    /// Says the line that waits. True where there is one.
    pub fn speak(&mut self, wall: f64) -> bool {
        let Some(line) = self.waiting.take() else { return false };
        (self.line, self.last) = (line, Some(wall));
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn at_most_one_line_in_five_seconds() {
        let mut speaker = Speaker::default();
        assert_eq!(speaker.hear(Some((3, "n4 is leader of term 4.")), 100.0), Some(0.0));
        assert!(speaker.speak(100.0) && !speaker.speak(100.0));
        assert_eq!(speaker.hear(Some((3, "n4 is leader of term 4.")), 900.0), None);
        assert_eq!(speaker.hear(Some((9, "n1 steps down.")), 1100.0), Some(4000.0));
        // Only the newest is said.
        assert_eq!(speaker.hear(Some((12, "n2 is leader of term 5.")), 2100.0), None);
        assert!(speaker.speak(5100.0));
        assert_eq!(speaker.line, "n2 is leader of term 5.");
    }

    #[test]
    fn what_is_inspected_is_in_sight() {
        let mut ui = Ui::new(Wishes::read("", false));
        ui.inspect(Selection::Node(2));
        assert_eq!((ui.tab, ui.drawer), (Tab::Inspector, Drawer::Closed));
        ui.slim = true;
        ui.inspect(Selection::Node(3));
        assert!(ui.lies(Drawer::Analysis) && !ui.in_space_time());
    }
}
