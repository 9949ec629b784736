//! The entry point of the WebAssembly module.

/// Talc's authors measure it as faster than the standard library's allocator.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

fn main() {
    netsplit_web::run();
}
