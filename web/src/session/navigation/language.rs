//! Switches the language by saving the run and reloading the page.

use netsplit_lab::i18n::text::translate;

use super::history::saved_link;
use crate::session::context::Context;
use crate::session::intent::route::Route;
use crate::session::intent::ui::UiMsg;
use crate::ui::{browser, language};

/// Fetches a language's message bundle, and reloads the page in that language if the fetch succeeds.
pub fn switch_language(cx: &Context, code: String) {
    let dispatch = cx.dispatch.clone();
    // The history id identifies the saved run, which the page restores after the reload.
    let history_id = cx.ui.history_id.clone();
    let link = saved_link(cx);
    language::fetch_locale(&code.clone(), move |bundle| {
        if bundle.is_empty() {
            return dispatch.emit(UiMsg::ShowToast(translate("language-missing", &[])).into());
        }
        // A page such as the gallery has its own history entry, which must not store the run. The home page has none.
        if !link.is_empty() && Route::parse(&browser::url_fragment()).is_none() {
            browser::set_history_state(&history_id, &link);
        }
        language::reload_in(&code);
    });
}
