//! Runs the interpreter's module with the WebAssembly engine of the browser or of Node.js. `native.rs` has the
//! same interface, and documents it.

use std::cell::{Cell, OnceCell, RefCell};

use js_sys::{Object, Reflect, Uint8Array, WebAssembly};
use wasm_bindgen::prelude::*;

use super::Unavailable;
use super::exports::{Function, Global};

// Unlike the bindings in js-sys, these pass numbers without boxing them, and catch the errors that matter here.
#[wasm_bindgen]
extern "C" {
    type ExportedFunction;
    #[wasm_bindgen(method, catch)]
    fn call(this: &ExportedFunction, receiver: u32, a: u32, b: u32, c: u32, d: u32) -> Result<u32, JsValue>;

    type ExportedGlobal;
    #[wasm_bindgen(method, getter)]
    fn value(this: &ExportedGlobal) -> i32;
    #[wasm_bindgen(method, setter)]
    fn set_value(this: &ExportedGlobal, value: i32);

    type ExportedMemory;
    #[wasm_bindgen(method, getter)]
    fn buffer(this: &ExportedMemory) -> JsValue;
    #[wasm_bindgen(method, catch)]
    fn grow(this: &ExportedMemory, pages: usize) -> Result<(), JsValue>;
}

thread_local! {
    static MODULE: OnceCell<WebAssembly::Module> = const { OnceCell::new() };
    static MAX_INSTANCES: Cell<usize> = const { Cell::new(1) };
    static SCRIPTS: RefCell<Vec<(String, &'static str)>> = const { RefCell::new(Vec::new()) };
}

/// Provides the compiled `interpreter.wasm`. If more than `max_instances` VMs are in use, they take turns,
/// which is slower but gives the same results.
pub fn install(module: WebAssembly::Module, max_instances: usize) {
    MODULE.with(|installed| _ = installed.set(module));
    MAX_INSTANCES.set(max_instances);
}

fn module() -> Result<WebAssembly::Module, Unavailable> {
    MODULE.with(|module| module.get().cloned()).ok_or(Unavailable::NotLoaded)
}

/// Checks that there is an interpreter to run JavaScript with.
pub fn ensure_available() -> Result<(), Unavailable> {
    module().map(drop)
}

/// Returns the source of a file in the crate's `guest` folder.
pub fn guest_script(name: &str) -> Result<&'static str, Unavailable> {
    SCRIPTS.with_borrow_mut(|scripts| {
        if let Some((_, source)) = scripts.iter().find(|(cached_name, _)| cached_name == name) {
            return Ok(*source);
        }
        let section = WebAssembly::Module::custom_sections(&module()?, name).iter().next();
        let source = section.and_then(|section| String::from_utf8(Uint8Array::new(&section).to_vec()).ok());
        let source = &*source.ok_or(Unavailable::WrongVersion)?.leak();
        scripts.push((name.to_owned(), source));
        Ok(source)
    })
}

pub fn max_instances() -> usize {
    MAX_INSTANCES.get()
}

pub struct Instance {
    memory: ExportedMemory,
    /// A view of the whole memory. It becomes empty when the memory grows.
    view: RefCell<Uint8Array>,
    functions: Vec<ExportedFunction>,
    globals: Vec<ExportedGlobal>,
}

impl Instance {
    pub fn new() -> Result<Self, Unavailable> {
        let instance = WebAssembly::Instance::new(&module()?, &Object::new());
        let exports = instance.map_err(|_| Unavailable::OutOfMemory)?.exports();
        let export = |name: &str| Reflect::get(&exports, &name.into()).unwrap_or_default();
        let memory: ExportedMemory = export("memory").unchecked_into();
        Ok(Self {
            view: RefCell::new(Uint8Array::new(&memory.buffer())),
            memory,
            functions: Function::NAMES.iter().map(|name| export(name).unchecked_into()).collect(),
            globals: Global::NAMES.iter().map(|name| export(name).unchecked_into()).collect(),
        })
    }

    pub fn call(&mut self, function: Function, [a, b, c, d]: [u32; 4]) -> Option<u32> {
        self.functions[function as usize].call(0, a, b, c, d).ok()
    }

    /// Takes `&mut self` to match the native implementation.
    pub fn get(&mut self, global: Global) -> i32 {
        self.globals[global as usize].value()
    }

    pub fn set(&mut self, global: Global, value: i32) {
        self.globals[global as usize].set_value(value);
    }

    /// Also renews the view, if the memory has grown.
    pub fn memory_bytes(&self) -> usize {
        let mut view = self.view.borrow_mut();
        if view.length() == 0 {
            *view = Uint8Array::new(&self.memory.buffer());
        }
        view.length() as usize
    }

    pub fn grow(&mut self, pages: usize) -> Option<()> {
        self.memory.grow(pages).ok()
    }

    pub fn read(&self, address: usize, buffer: &mut [u8]) -> Option<()> {
        self.slice(address, buffer.len()).map(|slice| slice.copy_to(buffer))
    }

    pub fn write(&mut self, address: usize, bytes: &[u8]) -> Option<()> {
        self.slice(address, bytes.len()).map(|slice| slice.copy_from(bytes))
    }

    fn slice(&self, address: usize, len: usize) -> Option<Uint8Array> {
        let end = address.checked_add(len).filter(|&end| end <= self.memory_bytes())?;
        Some(self.view.borrow().subarray(address as u32, end as u32))
    }
}
