//! The page around this one, where it is in a frame.

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::*;
use web_sys::{MessageChannel, MessageEvent, MessagePort};

use super::dom::viewport_size;
use super::style::media_matches;
use super::{document, window};

/// What the whole page needs (px): a smaller frame shows what an embed has.
const MIN_WORKBENCH_SIZE: (f64, f64) = (900.0, 560.0);

/// Whether this page is in another one.
pub fn is_framed() -> bool {
    // Whoever cannot be asked who is above has somebody above.
    !matches!(window().parent(), Ok(Some(parent)) if parent == window())
}

/// Whether it is in a frame that has no room for all of it.
pub fn is_small() -> bool {
    // Asking for the size makes the browser lay out the page.
    is_framed()
        .then(viewport_size)
        .is_some_and(|(width, height)| width < MIN_WORKBENCH_SIZE.0 || height < MIN_WORKBENCH_SIZE.1)
}

/// Whether the wheel belongs to the page around this one: nobody has clicked here yet.
pub fn host_owns_wheel() -> bool {
    is_framed() && !document().has_focus().unwrap_or(true)
}

/// Whether the page around this one is light, as far as it says; nothing where there is none. A page of another origin
/// cannot be asked, and one that declares nothing is light.
pub fn host_is_light() -> Option<bool> {
    is_framed().then(|| {
        let frame = window().frame_element().ok().flatten();
        let style = frame.and_then(|frame| {
            let host = frame.owner_document()?.default_view()?;
            host.get_computed_style(&frame).ok().flatten()
        });
        let scheme =
            style.and_then(|style| style.get_property_value("color-scheme").ok()).unwrap_or_default();
        match (scheme.contains("dark"), scheme.contains("light")) {
            (true, true) => !media_matches("(prefers-color-scheme: dark)"),
            (dark, _) => !dark,
        }
    })
}

/// A line to the page around this one, which it gets with the first message.
pub struct HostChannel {
    port: MessagePort,
    _on_message: Closure<dyn FnMut(MessageEvent)>,
}

impl HostChannel {
    /// Offers a line, with a first message as JSON; `hear` is given each message that comes, as JSON.
    pub fn connect(first: &str, mut on_message: impl FnMut(String) + 'static) -> Option<Self> {
        let parent = window().parent().ok().flatten()?;
        let channel = MessageChannel::new().ok()?;
        let port = channel.port1();
        let listener: Closure<dyn FnMut(MessageEvent)> = Closure::new(move |event: MessageEvent| {
            // What has no form in JSON says nothing here.
            let text = js_sys::JSON::stringify(&event.data()).ok().and_then(|text| text.as_string());
            on_message(text.unwrap_or_default());
        });
        port.set_onmessage(Some(listener.as_ref().unchecked_ref()));
        // It tells nothing but that netsplit is here, so anybody may hear it.
        let first = js_sys::JSON::parse(first).ok()?;
        let ports = js_sys::Array::of1(&channel.port2());
        parent.post_message_with_transfer(&first, "*", &ports).ok()?;
        Some(Self { port, _on_message: listener })
    }

    /// Sends a message, given as JSON.
    pub fn send(&self, text: &str) {
        if let Ok(message) = js_sys::JSON::parse(text) {
            let _ = self.port.post_message(&message);
        }
    }
}
