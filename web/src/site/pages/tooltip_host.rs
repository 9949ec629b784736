//! Opens the tooltip that defines a term on hover, focus or first tap.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent};
use yew::prelude::*;

use super::entry::{load_glossary, term_tooltip};
use crate::ui::browser::{self, Listener};

/// The hover time before the tooltip opens, so that a passing pointer does not trigger it.
const SHOW_DELAY_MS: u32 = 180;
/// The time that the pointer has to move from a term to its tooltip.
const HIDE_DELAY_MS: u32 = 300;
/// The DOM id of the definition in the tooltip. The tooltip's CSS class has the same name.
const TOOLTIP_ID: &str = "explained";

/// Returns the component that shows the tooltip for every term link on the page.
pub fn tooltip_host() -> Html {
    html! { <TermTooltip /> }
}

/// The term link whose tooltip is open, and the timer that will change it.
struct TooltipState {
    set_visible_link: UseStateSetter<Option<Element>>,
    link: RefCell<Option<Element>>,
    pending_change: RefCell<Option<Timeout>>,
}

impl TooltipState {
    /// Opens the tooltip for `link` after a delay, or closes it if `link` is `None`.
    fn show_after(self: &Rc<Self>, link: Option<Element>, delay_ms: u32) {
        if *self.link.borrow() == link {
            return self.cancel_pending_change();
        }
        let state = self.clone();
        let apply = move || {
            if let Some(previous) = state.link.replace(link.clone()) {
                let _ = previous.remove_attribute("aria-describedby");
            }
            if let Some(link) = &link {
                let _ = link.set_attribute("aria-describedby", TOOLTIP_ID);
                position_tooltip(link);
            }
            if link.is_none() {
                return state.set_visible_link.set(None);
            }
            // The pointer may move on during the download, so read the link again afterward.
            load_glossary(Box::new(move |is_loaded| {
                let link = state.link.borrow().clone();
                state.set_visible_link.set(link.filter(|_| is_loaded));
            }));
        };
        self.pending_change.replace(Some(Timeout::new(delay_ms, apply)));
    }

    fn cancel_pending_change(&self) {
        self.pending_change.take();
    }

    fn on_event(self: &Rc<Self>, event: &Event) {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let closest =
            |selector: &str| target.as_ref().and_then(|target| target.closest(selector).ok().flatten());
        let link = closest("[data-term]");
        let is_touch =
            event.dyn_ref::<PointerEvent>().is_some_and(|pointer| pointer.pointer_type() == "touch");
        let is_open = self.link.borrow().is_some();
        let on_unopened_link = link.is_some() && *self.link.borrow() != link;
        match event.type_().as_str() {
            "keydown" => {
                let escape = event.dyn_ref::<KeyboardEvent>().is_some_and(|key| key.key() == "Escape");
                if is_open && escape {
                    // Keep Escape from also closing a dialog or clearing the selection.
                    event.prevent_default();
                    self.show_after(None, 0);
                }
            }
            // The first tap opens the tooltip, and the second follows the link.
            "click" if is_touch && on_unopened_link => {
                event.prevent_default();
                self.show_after(link, 0);
            }
            "click" if link.is_some() => self.show_after(None, 0),
            // A finger does not hover. Its tap arrives as a click.
            "pointerover" if is_touch => {}
            // Keep the tooltip open while the pointer or the focus is inside it.
            _ if closest(".explained").is_some() => self.cancel_pending_change(),
            "pointerover" if link.is_some() => self.show_after(link, if is_open { 0 } else { SHOW_DELAY_MS }),
            // A tooltip that the keyboard opened stays open when the pointer moves.
            "pointerover"
                if browser::focused_element().is_some_and(|focused| focused.has_attribute("data-term")) => {}
            "pointerover" => self.show_after(None, HIDE_DELAY_MS),
            "focusin" => self.show_after(link, 0),
            "pointerdown" if link.is_none() => self.show_after(None, 0),
            _ => {}
        }
    }
}

/// Sets the CSS variables that place the tooltip below `link`, or above it near the bottom of the viewport.
fn position_tooltip(link: &Element) {
    let Some(root) = browser::document().document_element() else { return };
    let rect = link.get_bounding_client_rect();
    let (_, height) = browser::viewport_size();
    let below = rect.bottom() < height * 0.6;
    let (top, bottom) = if below {
        (format!("{:.0}px", rect.bottom() + 6.0), "auto".to_owned())
    } else {
        ("auto".to_owned(), format!("{:.0}px", height - rect.top() + 6.0))
    };
    for (name, value) in
        [("--word-x", format!("{:.0}px", rect.left())), ("--word-top", top), ("--word-low", bottom)]
    {
        browser::set_style(&root, name, &value);
    }
}

/// Listens for events on term links anywhere in the document, and renders the open tooltip.
#[component]
fn TermTooltip() -> Html {
    let visible_link = use_state_eq(|| None::<Element>);
    let setter = visible_link.setter();
    use_effect_with((), move |()| {
        let tooltip = Rc::new(TooltipState {
            set_visible_link: setter,
            link: RefCell::default(),
            pending_change: RefCell::default(),
        });
        let events = ["pointerover", "pointerdown", "focusin", "click", "keydown"];
        let listeners = events.map(|name| {
            let tooltip = tooltip.clone();
            Listener::capturing(&browser::document(), name, move |event| tooltip.on_event(&event))
        });
        move || drop(listeners)
    });
    match &*visible_link {
        Some(link) => term_tooltip(link),
        None => html! {},
    }
}
