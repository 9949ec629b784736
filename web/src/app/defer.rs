//! Defers a message until the parts that it needs have loaded, and handles a failed download.

use std::cell::Cell;

use gloo_timers::callback::Timeout;
use netsplit_lab::i18n::text::translate;

use super::msg::{BrowserMsg, Msg};
use crate::session::context::ui::Choice;
use crate::session::context::{Context, Timer};
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Toast, ToastKind};
use crate::session::intent::selection::Selection;
use crate::session::intent::setup::SetupMsg;
use crate::session::intent::ui::UiMsg;
use crate::session::loading::parts;
use crate::session::navigation::history::share_link;
use crate::session::simulation::document::LinkTarget;
use crate::site::welcome::WelcomeMsg;
use crate::ui::browser;

/// The time that loading may take before a notice appears.
const LOADING_NOTICE_DELAY_MS: f64 = 400.0;
const FAILURE_NOTICE_MS: f64 = 12_000.0;
/// The time for reading the notice before the page reloads.
const RELOAD_DELAY_MS: u32 = 1500;

thread_local! {
    /// The number of messages of each [`Choice`] so far.
    static CHOICE_COUNTS: [Cell<u32>; 2] = const { [Cell::new(0), Cell::new(0)] };
}

impl Choice {
    pub(super) fn of(msg: &Msg) -> Option<Self> {
        match msg {
            Msg::OpenGalleryScenario(_)
            | Msg::EditGalleryScenario(_)
            | Msg::OpenSystem { .. }
            | Msg::Browser(BrowserMsg::UrlChanged)
            | Msg::Setup(SetupMsg::ChooseAlgorithm { .. })
            | Msg::Welcome(WelcomeMsg::OpenPattern(_) | WelcomeMsg::OpenRun(_))
            | Msg::Ui(UiMsg::GoHome | UiMsg::OpenWorkbench) => Some(Self::Destination),
            // Escape clears the selection.
            Msg::Ui(UiMsg::OpenMenu(_) | UiMsg::ToggleDrawer(_) | UiMsg::Select(Selection::None)) => {
                Some(Self::Overlay)
            }
            _ => None,
        }
    }

    fn count(self) -> u32 {
        CHOICE_COUNTS.with(|counts| counts[self as usize].get())
    }
}

/// Notes that the page waits for the missing parts among `required`.
pub(super) fn await_parts(cx: &mut Context, required: &[&'static str], choice: Option<Choice>) {
    for part in parts::missing(required) {
        if !cx.ui.awaited_parts.contains(&(part, choice)) {
            cx.ui.awaited_parts.push((part, choice));
        }
    }
}

/// Starts loading the missing parts among `required`. Returns whether there are any, in which case `msg` is
/// dispatched after loading.
pub fn defer_until_parts_loaded(cx: &mut Context, required: &[&'static str], msg: &Msg) -> bool {
    let choice = Choice::of(msg);
    if let Some(choice) = choice {
        CHOICE_COUNTS.with(|counts| counts[choice as usize].update(|count| count + 1));
        cx.ui.awaited_parts.retain(|(_, other)| *other != Some(choice));
    }
    let missing = parts::missing(required);
    if missing.is_empty() {
        end_navigation(choice);
        hide_notice_if_done(cx);
        return false;
    }
    await_parts(cx, &missing, choice);
    cx.start_timer(Timer::LoadingNotice, LOADING_NOTICE_DELAY_MS);
    let (dispatch, msg) = (cx.dispatch.clone(), Box::new(msg.clone()));
    let count_when_deferred = choice.map(Choice::count);
    parts::load_all(&missing, move |success| {
        // A later message of the same choice replaces this one.
        let is_latest = choice.map(Choice::count) == count_when_deferred;
        dispatch.emit(Msg::PartsLoaded { success, deferred: is_latest.then_some(msg) }.into())
    });
    true
}

/// Makes the current history entry the app's own again, once the latest destination opens or has failed to load.
fn end_navigation(choice: Option<Choice>) {
    if choice == Some(Choice::Destination) {
        browser::set_navigation_pending(false);
    }
}

fn hide_notice_if_done(cx: &mut Context) {
    cx.ui.toast.take_if(|toast| cx.ui.awaited_parts.is_empty() && toast.kind == ToastKind::Loading);
}

/// Dispatches the deferred message, or offers to try it again if loading failed.
pub fn on_parts_loaded(cx: &mut Context, success: bool, deferred: Option<Msg>) {
    // The failure of a replaced message does not concern the one that is waiting now.
    let keeps_waiting = success || deferred.is_none();
    cx.ui.awaited_parts.retain(|(part, _)| keeps_waiting && !parts::is_loaded(part));
    hide_notice_if_done(cx);
    let Some(msg) = deferred else { return };
    if success {
        return cx.dispatch.emit(msg.into());
    }
    end_navigation(Choice::of(&msg));
    cx.ui.lookup_typeahead = None;
    // A view's own request must not reload the page, which could then reload forever.
    if parts::is_outdated() && !matches!(msg, Msg::LoadParts(_)) {
        if let Msg::OpenGalleryScenario(id) = &msg
            && cx.ui.mode != Mode::Embed
        {
            browser::push_run_url();
            browser::set_scenario_url(id);
            return browser::reload();
        }
        reload_with_run(cx);
    } else if browser::is_one_file() {
        cx.show_toast(Toast::notice(translate("file-system-not-saved", &[]), 8000.0));
    } else if !matches!(msg, Msg::Browser(BrowserMsg::HostMessage(_))) {
        // The host has been told that its command failed, so only the user's own messages can be retried.
        cx.ui.failed_msg = Some(msg.into());
        cx.show_toast(Toast {
            kind: ToastKind::DownloadFailed,
            ..Toast::notice(translate("fetch-failed", &[]), FAILURE_NOTICE_MS)
        });
    }
}

/// Repeats the message whose download failed.
pub fn retry_download(cx: &mut Context) {
    cx.ui.toast = None;
    if parts::is_outdated() {
        reload_with_run(cx);
    } else if let Some(msg) = cx.ui.failed_msg.take() {
        cx.dispatch.emit(msg);
    }
}

/// Reloads the page to get the newest deployment, and keeps the run unless the URL has moved on.
fn reload_with_run(cx: &mut Context) {
    if cx.ui.mode == Mode::Embed {
        // A frame in a shadow tree loses its history state. The old fragment may have options.
        browser::replace_fragment(
            &(share_link(cx, LinkTarget::Cursor) + &browser::url_fragment().replace('#', "&")),
        );
    }
    cx.show_toast(Toast::notice(translate("fetch-updated", &[]), FAILURE_NOTICE_MS));
    cx.ui.is_reloading = true;
    Timeout::new(RELOAD_DELAY_MS, browser::reload).forget();
}
