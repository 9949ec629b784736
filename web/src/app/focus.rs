//! Moves the keyboard focus after each render.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::App;
use crate::ui::browser;

/// The caption of a story that resumes, the top of a new screen, the drawer and the end card. The last new one wins.
const REVEALED_PARTS: [&str; 4] =
    [".main:not(:has(.endcard,.quiz))>.narration", ".app:not(:has(~.pages))>.site", ".drawer", ".endcard"];

impl App {
    /// Scrolls to each of [`REVEALED_PARTS`] when it appears, which in a low window may be out of view.
    fn reveal_new_parts(&mut self) {
        let revealed = std::mem::take(&mut self.cx.focus.revealed_parts);
        for selector in REVEALED_PARTS {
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
            let scroll_y = browser::window().scroll_y().unwrap_or_default();
            // A page covers the play button, and its menu is what opens dialogs.
            let _ = browser::focus(".play:not([inert] *)") || browser::focus(".pages .site > .btn");
            // The user did not ask for this move, so the page stays where it was.
            browser::window().scroll_to_with_x_and_y(0.0, scroll_y);
        }
        self.reveal_new_parts();
    }
}
