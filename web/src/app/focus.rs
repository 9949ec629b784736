//! Who has the focus, and who gets it when the page was made anew.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::App;
use crate::browser;

/// Who has the focus, and who is to get it.
#[derive(Default)]
pub struct FocusState {
    /// What opened the dialog or the menu.
    pub opener: Option<Element>,
    /// Who had the focus before the latest message.
    pub(super) previous: Option<Element>,
    /// What is to get it once it is there.
    pub pending_selector: Option<&'static str>,
    /// What has just been said somewhere, by its id: it is scrolled to where it is seen.
    pub scroll_to_id: Option<&'static str>,
}

impl App {
    /// The focus goes where the latest message wants it. After a dialog or a menu it goes back to what opened it, which until
    /// now was inert; the focus of an element that is gone goes to "play".
    pub(super) fn restore_focus(&mut self) {
        let focus = &mut self.focus;
        focus.scroll_to_id.take().into_iter().for_each(browser::scroll_into_view);
        if focus.pending_selector.take().is_some_and(browser::focus) {
            focus.previous = None;
        }
        if self.ui.dialog.is_none()
            && self.stage.menu.is_none()
            && let Some(opener) = focus.opener.take().filter(|opener| opener.is_connected())
        {
            let _ = opener.unchecked_into::<HtmlElement>().focus();
        } else if focus.previous.take().is_some_and(|element| !element.is_connected())
            && browser::focused_element().is_none()
        {
            browser::focus(".play");
        }
    }
}
