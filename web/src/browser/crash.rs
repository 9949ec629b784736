//! Reports startup failures and panics to the user.

use std::cell::RefCell;

use netsplit_lab::text::say;
use wasm_bindgen::JsValue;
use web_sys::Element;

use super::address::base_url;
use super::events::Listener;
use super::{document, log_to_console, window};
use crate::util::format;

/// Says in place of "Loading" why the program did not start.
pub fn show_startup_error(reason: &str) {
    if let Ok(Some(note)) = document().query_selector(".boot-note") {
        note.set_text_content(Some(&say("boot-failed", &[("reason", reason.to_owned())])));
    }
}

thread_local! {
    pub(super) static CRASH_CONTEXT: RefCell<(String, u64)> = const { RefCell::new((String::new(), 0)) };
}

/// What is shown if the engine panics: the link that reproduces it, and about when.
pub fn set_crash_context(link: Option<String>, now: u64) {
    CRASH_CONTEXT.with(|known| {
        if let Ok(mut known) = known.try_borrow_mut() {
            if let Some(link) = link {
                known.0 = link;
            }
            known.1 = now;
        }
    });
}

/// Shows panics instead of a frozen page.
pub fn install_panic_hook() {
    std::panic::set_hook(Box::new(|info| {
        let text = info.to_string();
        log_to_console("error", &text);
        show_crash_dialog(&text);
    }));
    // A trap (memory or stack used up) never reaches the hook.
    let trap = Listener::new(&window(), "error", |event| {
        let get = |of: &JsValue, name: &str| js_sys::Reflect::get(of, &name.into()).unwrap_or_default();
        let thrown = get(event.as_ref(), "error");
        let name = get(&thrown, "name").as_string().unwrap_or_default();
        if name == "RuntimeError" || name == "RangeError" {
            show_crash_dialog(&get(&thrown, "message").as_string().unwrap_or(name));
        }
    });
    // It listens as long as the page lives.
    std::mem::forget(trap);
}

/// Built by hand: after a panic nothing of the page's own can be trusted.
fn show_crash_dialog(reason: &str) {
    let document = document();
    let Some(body) = document.body() else { return };
    if document.query_selector(".stopped").ok().flatten().is_some() {
        return;
    }
    let (link, now) =
        CRASH_CONTEXT.with(|known| known.try_borrow().map(|known| known.clone()).unwrap_or_default());
    let make = |tag: &str, text: &str| -> Option<Element> {
        let element = document.create_element(tag).ok()?;
        element.set_text_content(Some(text));
        Some(element)
    };
    let build = || -> Option<()> {
        let cover = make("div", "")?;
        cover.set_class_name("stopped");
        cover.set_attribute("role", "alertdialog").ok()?;
        let section = make("section", "")?;
        let time = format::time(now);
        section.append_child(&*make("h2", &say("stopped-title", &[("time", time)]))?).ok()?;
        section.append_child(&*make("p", &say("stopped-about", &[]))?).ok()?;
        let field = make("input", "")?;
        field.set_class_name("field");
        field.set_attribute("readonly", "").ok()?;
        field.set_attribute("aria-label", &say("stopped-link", &[])).ok()?;
        field.set_attribute("value", &format!("{}{link}", base_url())).ok()?;
        section.append_child(&field).ok()?;
        section.append_child(&*make("p", reason)?).ok()?;
        let again = make("a", &say("stopped-again", &[]))?;
        again.set_class_name("btn line");
        again.set_attribute("href", &base_url()).ok()?;
        section.append_child(&again).ok()?;
        cover.append_child(&section).ok()?;
        body.append_child(&cover).ok()?;
        Some(())
    };
    build();
}
