//! Moves the keyboard focus after each render.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::App;
use crate::browser;

impl App {
    /// Scrolls to a screen, a drawer or an end card when it appears, which in a low window may be out of view.
    fn reveal_new_parts(&mut self) {
        let revealed = std::mem::take(&mut self.cx.focus.revealed_parts);
        for selector in [".app>.site", ".drawer", ".endcard"] {
            let Ok(Some(part)) = browser::document().query_selector(selector) else { continue };
            self.cx.focus.revealed_parts.push(selector);
            if !revealed.contains(&selector) && browser::is_low_window() {
                part.scroll_into_view();
            }
        }
    }

    /// Applies the pending focus changes.
    ///
    /// When a dialog or menu closes, the focus returns to its opener, which was inert until this render. If
    /// the focused element was removed, the focus moves to the play button.
    pub(super) fn restore_focus(&mut self) {
        self.reveal_new_parts();
        let focus = &mut self.cx.focus;
        focus.scroll_to_id.take().into_iter().for_each(browser::scroll_into_view);
        focus.scroll_to_all.take().into_iter().for_each(browser::scroll_all_into_view);
        if focus.pending_selector.is_some_and(browser::focus) {
            // The focus was placed on purpose, so the play button must not take it below.
            (focus.pending_selector, focus.previous) = (None, None);
        } else if self.cx.ui.awaited_parts.is_empty() {
            // Otherwise the element may still arrive with its part.
            focus.pending_selector = None;
        }
        let overlays_closed = self.cx.ui.dialog.is_none() && self.cx.ui.menu.is_none();
        if overlays_closed && let Some(opener) = focus.opener.take().filter(|opener| opener.is_connected()) {
            let _ = opener.unchecked_into::<HtmlElement>().focus();
        } else if focus.previous.take().is_some_and(|element| !element.is_connected())
            && browser::focused_element().is_none()
        {
            // A page covers the play button, and its menu is what opens dialogs.
            let _ = browser::focus(".play:not([inert] *)") || browser::focus(".pages .site > .btn");
        }
    }
}
