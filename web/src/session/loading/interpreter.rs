//! Downloads the JavaScript interpreter, and passes it on to workers.

use std::cell::OnceCell;

use js_sys::WebAssembly;
use netsplit_on_demand::part;
use wasm_bindgen::{JsCast, JsValue};

use crate::ui::browser;

/// The number of the interpreter's instances on the main thread, and in all workers together. Chrome allows
/// about 100 WebAssembly memories per process, and each thread needs one for netsplit itself.
const PAGE_INSTANCES: usize = 32;
const WORKER_INSTANCES: usize = 48;

thread_local! {
    static MODULE: OnceCell<WebAssembly::Module> = const { OnceCell::new() };
}

/// Returns the compiled interpreter, if it has been loaded.
pub fn module() -> Option<WebAssembly::Module> {
    MODULE.with(|module| module.get().cloned())
}

/// Downloads and compiles the interpreter unless it is loaded, and calls `done` with whether it is available.
pub fn load(done: Box<dyn FnOnce(bool)>) {
    if module().is_some() {
        return done(true);
    }
    let Some(window) = web_sys::window() else { return done(false) };
    let request = window.fetch_with_str(&browser::asset_url(part::INTERPRETER, "interpreter.wasm"));
    // Streaming compilation would fail on a host that does not know the MIME type of WebAssembly.
    browser::on_settled(&request, |response| {
        let response = response.map(JsCast::unchecked_into).filter(web_sys::Response::ok);
        let Some(body) = response.and_then(|response| response.array_buffer().ok()) else {
            return done(false);
        };
        browser::on_settled(&body, |bytes| {
            browser::on_settled(&WebAssembly::compile(&bytes.unwrap_or_default()), |compiled| {
                install(compiled.unwrap_or_default(), PAGE_INSTANCES);
                done(module().is_some());
            });
        });
    });
}

/// Installs the interpreter that the page sent to this worker, if it sent one.
pub fn install_in_worker() {
    let global = |name: &str| js_sys::Reflect::get(&js_sys::global(), &name.into()).unwrap_or_default();
    let worker_count = global("netsplitWorkerCount").as_f64().unwrap_or(1.0) as usize;
    install(global("netsplitInterpreter"), WORKER_INSTANCES.div_ceil(worker_count));
}

#[cfg_attr(not(target_arch = "wasm32"), expect(unused_variables, reason = "native builds embed the module"))]
fn install(compiled: JsValue, max_instances: usize) {
    if let Ok(compiled) = compiled.dyn_into::<WebAssembly::Module>() {
        #[cfg(target_arch = "wasm32")]
        netsplit_interpreter::vm::install(compiled.clone(), max_instances);
        MODULE.with(|module| _ = module.set(compiled));
    }
}
