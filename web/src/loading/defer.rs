//! Defers a message until the parts that it needs have loaded, and handles a failed download.

use netsplit_lab::i18n::text::translate;

use super::parts;
use crate::browser;
use crate::context::{Context, Timer};
use crate::msg::Msg;
use crate::navigation::history::share_link;
use crate::navigation::route::Route;
use crate::run::session::document::LinkTarget;
use crate::shell::mode::Mode;
use crate::shell::model::Toast;

/// The time that loading may take before a notice appears.
const LOADING_NOTICE_DELAY_MS: f64 = 400.0;
const FAILURE_NOTICE_MS: f64 = 30_000.0;

/// Starts loading the missing parts among `required`. Returns whether there are any, in which case `msg` is
/// dispatched after loading.
pub fn defer_until_parts_loaded(cx: &mut Context, required: &[&'static str], msg: &Msg) -> bool {
    let missing = parts::missing(required);
    if missing.is_empty() {
        return false;
    }
    cx.ui.awaited_parts.retain(|part| !missing.contains(part));
    cx.ui.awaited_parts.extend(&missing);
    cx.start_timer(Timer::LoadingNotice, LOADING_NOTICE_DELAY_MS);
    let (dispatch, msg) = (cx.dispatch.clone(), Box::new(msg.clone()));
    parts::load_all(&missing, move |success| {
        dispatch.emit(Msg::PartsLoaded { success, deferred: Some(msg) })
    });
    true
}

/// Dispatches the deferred message, or offers to try it again if loading failed.
pub fn on_parts_loaded(cx: &mut Context, success: bool, deferred: Option<Msg>) {
    cx.ui.awaited_parts.retain(|part| success && !parts::is_loaded(part));
    if success {
        cx.ui
            .toast
            .take_if(|toast| cx.ui.awaited_parts.is_empty() && toast.text == translate("fetch-waits", &[]));
        return deferred.into_iter().for_each(|msg| cx.dispatch.emit(msg));
    }
    cx.ui.lookup_typeahead = None;
    // A view's own request must not reload the page, which could then reload forever.
    if parts::is_outdated() && !matches!(deferred, None | Some(Msg::LoadParts(_))) {
        reload_with_run(cx);
    } else if browser::is_one_file() {
        cx.show_toast(Toast::notice(translate("file-system-not-saved", &[]), 8000.0));
    } else {
        cx.ui.failed_msg = deferred;
        cx.show_toast(Toast {
            can_retry: true,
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
fn reload_with_run(cx: &Context) {
    let is_at_run = Route::parse(&browser::url_fragment()).is_none()
        && browser::saved_run()
            .map_or(cx.ui.mode == Mode::Embed, |saved| saved.history_id == cx.ui.history_id);
    if is_at_run && cx.ui.mode != Mode::Welcome {
        browser::save_run(&cx.ui.history_id, &share_link(cx, LinkTarget::Cursor));
    }
    browser::reload();
}
