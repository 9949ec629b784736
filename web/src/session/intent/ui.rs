//! The messages that change the interface around the run.

use super::overlay::{Anchor, Dialog, Drawer, Menu, OpenMenu, Tab};
use super::selection::Selection;

/// A user action on the interface around the run.
#[derive(Clone, Debug)]
pub enum UiMsg {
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
    /// Enters or leaves presentation mode.
    SetPresenting(bool),
    /// Switches between the light and dark themes.
    ToggleTheme,
    /// Switches to the language with this code.
    SetLanguage(String),
    Undo,
    Redo,
    /// Copies text to the clipboard.
    CopyText(String),
    /// Opens a link that the user pasted into the "broken link" dialog.
    OpenPastedLink(String),
    /// Shows a toast with this text.
    ShowToast(String),
    /// Shows or hides the scenario's notes.
    ShowNotes(bool),
    GoHome,
    /// Switches from the home page or story mode to the workbench.
    OpenWorkbench,
    /// Switches from the workbench to story mode.
    EnterStoryMode,
    /// Moves the keyboard focus to the stage.
    SkipToStage,
}

/// An action that a story or an embed handles without downloading the workbench.
#[derive(Clone, Copy, Debug)]
pub(crate) enum WindowMsg {
    /// Enters or leaves the full-screen stage.
    SetFullscreen(bool),
    DismissToast,
    /// Repeats the message whose download failed.
    RetryDownload,
    /// Updates an embed's "Open in netsplit" link just before it is followed.
    RefreshExternalLink,
}
