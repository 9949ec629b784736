//! Receives the JavaScript interpreter from the package's entry points in `npm/`.

use wasm_bindgen::prelude::*;

/// Leaves room for other users of WebAssembly, because Chrome allows about 100 memories per process.
const MAX_INSTANCES: usize = 32;

#[wasm_bindgen(js_name = installInterpreter, skip_typescript)]
pub fn install_interpreter(module: js_sys::WebAssembly::Module) {
    netsplit_interpreter::vm::install(module, MAX_INSTANCES);
}
