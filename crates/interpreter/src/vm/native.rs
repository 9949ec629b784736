//! Runs the interpreter's module with wasmi. `browser.rs` has the same interface.

use std::sync::LazyLock;

use wasmi::{CompilationMode, Config, Engine, Func, Memory, Module, Store, Val};

use super::Unavailable;
use super::exports::{Function, Global};

/// Empty if the build script could not download QuickJS.
static MODULE_BYTES: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/interpreter.wasm"));

fn module() -> Result<&'static Module, Unavailable> {
    static MODULE: LazyLock<Module> = LazyLock::new(|| {
        let mut config = Config::default();
        config.compilation_mode(CompilationMode::Lazy);
        // The module's own depth limit must always be reached first.
        config.set_max_recursion_depth(100_000).set_max_stack_height(64 << 20);
        Module::new(&Engine::new(&config), MODULE_BYTES).expect("the build script writes a valid module")
    });
    ensure_available().map(|()| &*MODULE)
}

/// Checks that there is an interpreter to run JavaScript with.
pub fn ensure_available() -> Result<(), Unavailable> {
    if MODULE_BYTES.is_empty() { Err(Unavailable::NotBuilt) } else { Ok(()) }
}

/// Returns the source of a file in the crate's `guest` folder.
pub fn guest_script(name: &str) -> Result<&'static str, Unavailable> {
    let section = module()?.custom_sections().find(|section| section.name() == name);
    section.and_then(|section| str::from_utf8(section.data()).ok()).ok_or(Unavailable::WrongVersion)
}

/// The number of instances that this thread may have.
pub fn max_instances() -> usize {
    128
}

/// An instance of the module.
pub struct Instance {
    store: Box<Store<()>>,
    memory: Memory,
    /// Each function with its numbers of parameters and results.
    functions: Vec<(Func, usize, usize)>,
    globals: Vec<wasmi::Global>,
}

impl Instance {
    pub fn new() -> Result<Self, Unavailable> {
        let module = module()?;
        let mut store = Store::new(module.engine(), ());
        let instance = wasmi::Instance::new(&mut store, module, &[]).map_err(|_| Unavailable::OutOfMemory)?;
        let function = |name: &&str| {
            let function = instance.get_func(&store, name).expect(name);
            let signature = function.ty(&store);
            (function, signature.params().len(), signature.results().len())
        };
        Ok(Self {
            memory: instance.get_memory(&store, "memory").expect("the module exports its memory"),
            functions: Function::NAMES.iter().map(function).collect(),
            globals: Global::NAMES
                .iter()
                .map(|name| instance.get_global(&store, name).expect(name))
                .collect(),
            store: Box::new(store),
        })
    }

    /// Calls a function, ignoring surplus arguments. Returns `None` if it traps.
    pub fn call(&mut self, function: Function, arguments: [u32; 4]) -> Option<u32> {
        let (function, parameter_count, result_count) = self.functions[function as usize];
        let arguments = arguments.map(|argument| Val::I32(argument.cast_signed()));
        let mut results = [Val::I32(0)];
        function.call(&mut *self.store, &arguments[..parameter_count], &mut results[..result_count]).ok()?;
        results[0].i32().map(i32::cast_unsigned)
    }

    pub fn get(&self, global: Global) -> i32 {
        self.globals[global as usize].get(&*self.store).i32().expect("all globals are integers")
    }

    pub fn set(&mut self, global: Global, value: i32) {
        self.globals[global as usize].set(&mut *self.store, value.into()).expect("all globals are mutable");
    }

    pub fn memory_bytes(&self) -> usize {
        self.memory.data_size(&*self.store)
    }

    pub fn grow(&mut self, pages: usize) -> Option<()> {
        self.memory.grow(&mut *self.store, pages as u64).ok().map(drop)
    }

    /// Copies from the memory. Returns `None` if the range is out of bounds.
    pub fn read(&self, address: usize, buffer: &mut [u8]) -> Option<()> {
        self.memory.read(&*self.store, address, buffer).ok()
    }

    /// Copies to the memory. Returns `None` if the range is out of bounds.
    pub fn write(&mut self, address: usize, bytes: &[u8]) -> Option<()> {
        self.memory.write(&mut *self.store, address, bytes).ok()
    }
}
