//! What can open beside or over the run: drawers and their tabs, dialogs, menus, sheets and toasts.

use std::rc::Rc;

use super::files::{BadLink, FileError};
use super::route::Route;
use super::selection::Hit;
use crate::session::settings::difference::Difference;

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
    /// A tab that a screen fills, by the message id of its label.
    Screen(&'static str),
}

impl Tab {
    pub(crate) fn label_id(self) -> &'static str {
        match self {
            Self::Inspector => "label-inspector",
            Self::Metrics => "label-metrics",
            Self::Events => "label-events",
            Self::SpaceTime => "details-diagram",
            Self::Screen(label_id) => label_id,
        }
    }
}

/// A modal dialog or a page that covers the run.
#[derive(Clone, Debug, PartialEq)]
pub enum Dialog {
    /// The links, snippets and files of the run.
    Share,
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
    pub kind: ToastKind,
    /// How long the toast stays visible (wall-clock ms).
    pub duration_ms: f64,
}

/// The purpose of a [`Toast`], which determines its buttons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ToastKind {
    Notice,
    /// It has an Undo button instead of the close button.
    Undoable,
    /// It says that the page is waiting for a download, and disappears when that ends.
    Loading,
    /// It also has a button that repeats the download.
    DownloadFailed,
}

impl Toast {
    /// A toast with a close button.
    pub fn notice(text: impl Into<String>, duration_ms: f64) -> Self {
        Self { text: text.into(), kind: ToastKind::Notice, duration_ms }
    }

    /// A toast with an Undo button.
    pub fn undoable(text: impl Into<String>, duration_ms: f64) -> Self {
        Self { kind: ToastKind::Undoable, ..Self::notice(text, duration_ms) }
    }
}

/// A page of the menu that a [`Hit`] opens.
#[derive(Clone, Debug, PartialEq)]
pub enum FaultPage {
    First,
    More,
    /// The other ends for this kind of link fault.
    Peers(String),
    /// The field for this kind of action's number.
    Prompt(String),
}

/// Identifies a sheet and its subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sheet {
    /// Explains the consistency violation with this index.
    Witness(usize),
    /// Shows the cost of the partition with this index, counting only partitions.
    Cap(usize),
    /// Runs the scenario with many seeds.
    Sweep,
}
