//! Reports startup failures and panics to the user.

use std::cell::RefCell;

use netsplit_lab::Nanos;
use netsplit_lab::i18n::text::translate;
use wasm_bindgen::JsValue;
use web_sys::Element;

use super::address::base_url;
use super::events::Listener;
use super::{document, log_to_console, window};
use crate::ui::util::format;

/// Replaces the "Loading" text with a notice that `parts` failed to load.
pub fn show_startup_error(parts: &[&str]) {
    // `web/boot.js` adds a button to try again. A Trunk build does not have that script.
    let fail = js_sys::Reflect::get(&js_sys::global(), &"netsplitFail".into()).unwrap_or_default();
    if fail.is_function() {
        let detail = format!("Missing parts: {}", parts.join(", "));
        let _ = js_sys::Function::from(fail).call1(&js_sys::global(), &detail.into());
    } else if let Ok(Some(note)) = document().query_selector(".boot-note") {
        note.set_text_content(Some(&translate("boot-failed", &[])));
    }
}

/// The information that the crash dialog needs to reproduce a panic.
#[derive(Clone, Default)]
struct CrashContext {
    /// The suffix of the run's link.
    link: String,
    /// The cursor's time as of the latest frame.
    cursor: Nanos,
}

thread_local! {
    static CRASH_CONTEXT: RefCell<CrashContext> =
        const { RefCell::new(CrashContext { link: String::new(), cursor: 0 }) };
}

/// Records the cursor for the crash dialog, along with the run's link if one is given.
pub fn set_crash_context(link: Option<String>, cursor: u64) {
    CRASH_CONTEXT.with(|context| {
        if let Ok(mut context) = context.try_borrow_mut() {
            if let Some(link) = link {
                context.link = link;
            }
            context.cursor = cursor;
        }
    });
}

/// Makes a panic or a WebAssembly trap show a crash dialog instead of freezing the page.
pub fn install_panic_hook() {
    std::panic::set_hook(Box::new(|info| {
        let text = info.to_string();
        log_to_console("error", &text);
        show_crash_dialog(&text);
    }));
    // Traps, such as running out of memory or stack, bypass the panic hook.
    let trap_listener = Listener::new(&window(), "error", |event| {
        let get =
            |object: &JsValue, name: &str| js_sys::Reflect::get(object, &name.into()).unwrap_or_default();
        let thrown = get(event.as_ref(), "error");
        let name = get(&thrown, "name").as_string().unwrap_or_default();
        if name == "RuntimeError" || name == "RangeError" {
            show_crash_dialog(&get(&thrown, "message").as_string().unwrap_or(name));
        }
    });
    // Keep the listener for the lifetime of the page.
    std::mem::forget(trap_listener);
}

/// Builds the dialog with plain DOM calls, because Yew's state cannot be trusted after a panic.
fn show_crash_dialog(reason: &str) {
    let document = document();
    let Some(body) = document.body() else { return };
    let is_already_open = document.query_selector(".stopped").ok().flatten().is_some();
    if is_already_open {
        return;
    }
    let CrashContext { link, cursor } =
        CRASH_CONTEXT.with(|context| context.try_borrow().map(|context| context.clone()).unwrap_or_default());
    let create = |tag: &str, text: &str| -> Option<Element> {
        let element = document.create_element(tag).ok()?;
        element.set_text_content(Some(text));
        Some(element)
    };
    let build = || -> Option<()> {
        let overlay = create("div", "")?;
        overlay.set_class_name("stopped");
        overlay.set_attribute("role", "alertdialog").ok()?;
        let section = create("section", "")?;
        let time = format::time(cursor);
        section.append_child(&*create("h2", &translate("stopped-title", &[("time", time)]))?).ok()?;
        section.append_child(&*create("p", &translate("stopped-about", &[]))?).ok()?;
        let field = create("input", "")?;
        field.set_class_name("field");
        field.set_attribute("readonly", "").ok()?;
        field.set_attribute("aria-label", &translate("stopped-link", &[])).ok()?;
        field.set_attribute("value", &format!("{}{link}", base_url())).ok()?;
        section.append_child(&field).ok()?;
        section.append_child(&*create("p", reason)?).ok()?;
        let restart_link = create("a", &translate("stopped-again", &[]))?;
        restart_link.set_class_name("btn line");
        restart_link.set_attribute("href", &base_url()).ok()?;
        section.append_child(&restart_link).ok()?;
        overlay.append_child(&section).ok()?;
        body.append_child(&overlay).ok()?;
        Some(())
    };
    // If a DOM call fails, there is no other way left to report the crash.
    build();
}
