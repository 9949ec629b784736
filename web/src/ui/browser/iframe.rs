//! Detects whether the app runs in an iframe, and communicates with the host page around it.

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::*;
use web_sys::{MessageChannel, MessageEvent, MessagePort};

use super::dom::viewport_size;
use super::style::media_matches;
use super::{document, window};

/// The width and height (px) that the workbench needs. A smaller iframe gets embed mode.
const MIN_WORKBENCH_WIDTH: f64 = 900.0;
const MIN_WORKBENCH_HEIGHT: f64 = 560.0;

pub fn is_framed() -> bool {
    // A top-level window is its own parent. If the parent is inaccessible, assume an iframe.
    let is_top_level = matches!(window().parent(), Ok(Some(parent)) if parent == window());
    !is_top_level
}

/// Returns whether the app runs in an iframe that is too small for the workbench.
pub fn is_small() -> bool {
    // Measure only in an iframe, because measuring forces a layout.
    is_framed()
        .then(viewport_size)
        .is_some_and(|(width, height)| width < MIN_WORKBENCH_WIDTH || height < MIN_WORKBENCH_HEIGHT)
}

/// Returns whether the wheel should scroll the host page, which it does until the user focuses the iframe.
pub fn host_owns_wheel() -> bool {
    is_framed() && !document().has_focus().unwrap_or(true)
}

/// Returns whether the host page has a light color scheme, or `None` outside an iframe. A host counts as
/// light if it is cross-origin or declares no scheme.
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
            // A host that supports both schemes follows the operating system.
            (true, true) => !media_matches("(prefers-color-scheme: dark)"),
            (true, false) => false,
            (false, _) => true,
        }
    })
}

/// Opens `url` in place of the host page. The host gets a message too, because `url` may be one of its own sections.
pub fn navigate_host(url: &str) {
    if let Ok(Some(host)) = window().parent() {
        let _ = host.post_message(&"netsplit-navigating".into(), "/");
        let _ = host.location().set_href(url);
    }
}

pub struct HostChannel {
    port: MessagePort,
    _on_message: Closure<dyn FnMut(MessageEvent)>,
}

impl HostChannel {
    /// Posts the JSON `greeting` to the host, along with the port for further messages. `on_message` receives
    /// each incoming message as JSON.
    pub fn connect(greeting: &str, mut on_message: impl FnMut(String) + 'static) -> Option<Self> {
        let parent = window().parent().ok().flatten()?;
        let channel = MessageChannel::new().ok()?;
        let port = channel.port1();
        let listener: Closure<dyn FnMut(MessageEvent)> = Closure::new(move |event: MessageEvent| {
            // A value that JSON cannot represent becomes an empty string.
            let text = js_sys::JSON::stringify(&event.data()).ok().and_then(|text| text.as_string());
            on_message(text.unwrap_or_default());
        });
        port.set_onmessage(Some(listener.as_ref().unchecked_ref()));
        // The greeting reveals nothing about the run, so any origin may receive it.
        let greeting = js_sys::JSON::parse(greeting).ok()?;
        let ports = js_sys::Array::of1(&channel.port2());
        parent.post_message_with_transfer(&greeting, "*", &ports).ok()?;
        Some(Self { port, _on_message: listener })
    }

    pub fn send(&self, text: &str) {
        if let Ok(message) = js_sys::JSON::parse(text) {
            let _ = self.port.post_message(&message);
        }
    }
}
