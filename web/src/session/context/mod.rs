//! The state that all features share, and the commands through which they reach one another.
//!
//! A feature's `update` gets its own model and a [`Context`]. It cannot change the model of another feature, so it
//! queues a [`Command`], which `app` carries out as soon as the update returns.

pub(crate) mod announcer;
pub(crate) mod export;
pub(crate) mod ui;

use netsplit_lab::i18n::text::translate;
use serde_json::Value;
use web_sys::Element;
use yew::Callback;

use self::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::overlay::{OpenMenu, Toast};
use crate::session::intent::ui::UiMsg;
use crate::session::loading::parts;
use crate::session::run::model::Run;
use crate::ui::browser;

/// The delay before a change to the view is saved.
pub const SAVE_DEBOUNCE_MS: f64 = 400.0;

/// The open run, the interface around it, and the commands that are waiting for `app`.
pub struct Context {
    pub run: Run,
    pub ui: Ui,
    pub focus: FocusState,
    /// Sends a message to the app. It is created once, because a new callback would rerender the setup panel
    /// and discard any text being typed there.
    pub dispatch: Callback<Intent>,
    pub commands: Vec<Command>,
}

/// A request from a feature to `app`.
pub enum Command {
    /// Routes a message to its feature at once, without the checks that a message from the user has to pass.
    Route(Box<Intent>),
    /// Loads these parts, and then dispatches the intent.
    Defer { parts: Vec<&'static str>, intent: Box<Intent> },
    /// Starts a timer with this delay (ms), canceling any earlier one of the same kind.
    StartTimer(Timer, f64),
    /// Sends a message to the page that embeds the app, if there is one.
    NotifyHost { kind: &'static str, fields: Value },
    /// Stops drawing a partition.
    CancelPartition,
    /// Unfolds the stage's board, and puts the map in front of it where the two take turns.
    ResetBoard,
    /// Only puts the map in front.
    BringMapToFront,
    /// Another run has replaced the open one. It may have a different system or number of nodes.
    RunOpened { has_new_cluster: bool },
    /// The run's scenario may have changed, so cached views of it are out of date.
    RunChanged,
    /// Another branch is now current.
    BranchSwitched,
    /// A comparison may have started or ended.
    ComparisonChanged,
    /// The user has chosen a tab of the side panel.
    TabSelected,
    /// The theme's colors may have changed.
    ThemeChanged,
}

/// The purpose of a timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    HideToast,
    /// Enables a menu's items shortly after the finger that opened it is lifted.
    UnlockMenu,
    /// Shows a notice if a system is still loading.
    LoadingNotice,
    /// Sends the next queued announcement to screen readers.
    Announce,
    /// Saves the run to its history entry. This is debounced, because browsers rate-limit history updates.
    SaveRun,
    /// Writes the next slice of a long trace.
    ResumeExport,
    /// Tells the screens that the user has stopped typing.
    TypingPause,
}

/// Focus changes that have to wait until Yew has updated the DOM.
#[derive(Default)]
pub struct FocusState {
    /// The element that opened the current dialog or menu.
    pub opener: Option<Element>,
    /// The element that had the focus before the latest message.
    pub previous: Option<Element>,
    /// A selector for the element to focus after the next render.
    pub pending_selector: Option<&'static str>,
    /// The id of an element to scroll into view after the next render.
    pub scroll_to_id: Option<&'static str>,
    /// A selector for several elements to scroll into view, as far as they fit.
    pub scroll_to_all: Option<&'static str>,
    /// Selectors for the parts of the screen that a low window has already scrolled to.
    pub revealed_parts: Vec<&'static str>,
}

impl Context {
    /// Queues a command.
    pub fn request(&mut self, command: Command) {
        self.commands.push(command);
    }

    /// Queues a [`Command::Route`].
    pub fn route(&mut self, msg: Intent) {
        self.request(Command::Route(Box::new(msg)));
    }

    /// Returns whether any of the `required` parts is missing. If so, `intent` is dispatched once they have loaded.
    pub(crate) fn defer_until_loaded(&mut self, required: &[&'static str], intent: &Intent) -> bool {
        let parts = parts::missing(required);
        let is_deferred = !parts.is_empty();
        if is_deferred {
            self.request(Command::Defer { parts, intent: Box::new(intent.clone()) });
        }
        is_deferred
    }

    /// Starts a timer, canceling any earlier one of the same kind.
    pub fn start_timer(&mut self, timer: Timer, delay_ms: f64) {
        self.request(Command::StartTimer(timer, delay_ms));
    }

    /// Opens and focuses a menu. When it closes, the focus returns to where it was.
    pub fn open_menu(&mut self, open: OpenMenu) {
        let focused = browser::focused_element().filter(|element| !browser::is_inside(element, ".menu"));
        if self.ui.dialog.is_none() {
            self.focus.opener = focused.or(self.focus.opener.take());
        }
        self.ui.menu = Some(open);
        self.focus.pending_selector =
            Some(if self.ui.is_lookup_open() { LOOKUP_FIELD_SELECTOR } else { ".menu" });
    }

    /// Shows a toast, replacing the current one.
    pub fn show_toast(&mut self, toast: Toast) {
        self.start_timer(Timer::HideToast, toast.duration_ms);
        self.ui.toast = Some(toast);
    }

    /// Copies text to the clipboard and reports the result in a toast.
    pub fn copy_text(&self, text: &str) {
        self.copy_text_or_say(text, "copy-refused");
    }

    /// Like [`Self::copy_text`], with the id of the message to show if the browser refuses.
    pub(crate) fn copy_text_or_say(&self, text: &str, refusal_id: &'static str) {
        let dispatch = self.dispatch.clone();
        browser::copy_to_clipboard(text, move |succeeded| {
            let text_id = if succeeded { "copy-done" } else { refusal_id };
            dispatch.emit(UiMsg::ShowToast(translate(text_id, &[])).into());
        });
    }
}

/// The CSS selector of the lookup's text field.
pub const LOOKUP_FIELD_SELECTOR: &str = ".lookup input";
