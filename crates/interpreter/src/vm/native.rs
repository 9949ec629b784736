//! Runs the interpreter's module natively. `browser.rs` has the same interface.
//!
//! The engine is wasmi, or Wasmtime with the `jit` feature. Their APIs match, except for the configuration.

use std::sync::LazyLock;

use engine::{Config, Engine, Func, Memory, Module, Store, Val};
#[cfg(not(feature = "jit"))]
use wasmi as engine;
use wasmparser::{Parser, Payload};
#[cfg(feature = "jit")]
use wasmtime as engine;

use super::Unavailable;
use super::exports::{Function, Global};

/// Empty if the build script could not download QuickJS.
static MODULE_BYTES: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/interpreter.wasm"));

fn module() -> Result<&'static Module, Unavailable> {
    static MODULE: LazyLock<Module> = LazyLock::new(|| compile().expect("the interpreter's module compiles"));
    ensure_available().map(|()| &*MODULE)
}

#[cfg(not(feature = "jit"))]
fn compile() -> Result<Module, engine::Error> {
    let mut config = Config::default();
    config.compilation_mode(engine::CompilationMode::Lazy);
    // The module's own depth limit must always be reached first.
    config.set_max_recursion_depth(100_000).set_max_stack_height(64 << 20);
    Module::new(&Engine::new(&config), MODULE_BYTES)
}

#[cfg(feature = "jit")]
fn compile() -> Result<Module, engine::Error> {
    // Wasmtime compiles in parallel with Rayon. The caller may be a Rayon job whose pool is busy waiting for this
    // module, so compiling on that thread or in that pool could deadlock.
    let pool = rayon::ThreadPoolBuilder::new().build()?;
    let (sender, receiver) = std::sync::mpsc::channel();
    let engine = Engine::new(&jit_config())?;
    pool.spawn(move || _ = sender.send(Module::new(&engine, MODULE_BYTES)));
    receiver.recv()?
}

/// By default, Wasmtime reserves over 4 GiB of address space per instance, which saves it the bounds checks. If address
/// space is scarce, as under `ulimit -v`, this configuration reserves little more than an instance uses.
#[cfg(feature = "jit")]
fn jit_config() -> Config {
    /// The default reservations of about a thousand instances.
    const AMPLE_BYTES: u64 = 4 << 40;
    let has_ample_space = Engine::new(Config::new().memory_reservation(AMPLE_BYTES)).is_ok_and(|probe| {
        engine::MemoryType::new(1, None)
            .and_then(|kind| Memory::new(&mut Store::new(&probe, ()), kind))
            .is_ok()
    });
    let mut config = Config::new();
    if !has_ample_space {
        config.memory_reservation(0).memory_reservation_for_growth(2 << 20).memory_guard_size(64 << 10);
    }
    config
}

/// Checks that there is an interpreter to run JavaScript with.
pub fn ensure_available() -> Result<(), Unavailable> {
    if MODULE_BYTES.is_empty() { Err(Unavailable::NotBuilt) } else { Ok(()) }
}

/// Returns the source of a file in the crate's `guest` folder.
pub(crate) fn guest_script(name: &str) -> Result<&'static str, Unavailable> {
    ensure_available()?;
    let section = Parser::new(0).parse_all(MODULE_BYTES).find_map(|payload| match payload {
        Ok(Payload::CustomSection(section)) if section.name() == name => Some(section),
        _ => None,
    });
    section.and_then(|section| str::from_utf8(section.data()).ok()).ok_or(Unavailable::WrongVersion)
}

/// The number of instances that this thread may have.
pub fn max_instances() -> usize {
    128
}

pub(crate) struct Instance {
    store: Box<Store<()>>,
    memory: Memory,
    /// Each function with its numbers of parameters and results.
    functions: Vec<(Func, usize, usize)>,
    globals: Vec<engine::Global>,
}

impl Instance {
    pub(crate) fn new() -> Result<Self, Unavailable> {
        let module = module()?;
        let mut store = Store::new(module.engine(), ());
        let instance =
            engine::Instance::new(&mut store, module, &[]).map_err(|_| Unavailable::OutOfMemory)?;
        let memory = instance.get_memory(&mut store, "memory").expect("the module exports its memory");
        let function = |name: &&str| {
            let function = instance.get_func(&mut store, name).expect(name);
            let signature = function.ty(&store);
            (function, signature.params().len(), signature.results().len())
        };
        Ok(Self {
            memory,
            functions: Function::NAMES.iter().map(function).collect(),
            globals: Global::NAMES
                .iter()
                .map(|name| instance.get_global(&mut store, name).expect(name))
                .collect(),
            store: Box::new(store),
        })
    }

    /// Calls a function, ignoring surplus arguments. Returns `None` if it traps.
    pub(crate) fn call(&mut self, function: Function, arguments: [u32; 4]) -> Option<u32> {
        let (function, parameter_count, result_count) = self.functions[function as usize];
        let arguments = arguments.map(|argument| Val::I32(argument.cast_signed()));
        let mut results = [Val::I32(0)];
        function.call(&mut *self.store, &arguments[..parameter_count], &mut results[..result_count]).ok()?;
        results[0].i32().map(i32::cast_unsigned)
    }

    pub(crate) fn get(&mut self, global: Global) -> i32 {
        self.globals[global as usize].get(&mut *self.store).i32().expect("all globals are integers")
    }

    pub(crate) fn set(&mut self, global: Global, value: i32) {
        self.globals[global as usize].set(&mut *self.store, value.into()).expect("all globals are mutable");
    }

    pub(crate) fn memory_bytes(&self) -> usize {
        self.memory.data_size(&*self.store)
    }

    pub(crate) fn grow(&mut self, pages: usize) -> Option<()> {
        self.memory.grow(&mut *self.store, pages as u64).ok().map(drop)
    }

    /// Copies from the memory. Returns `None` if the range is out of bounds.
    pub(crate) fn read(&self, address: usize, buffer: &mut [u8]) -> Option<()> {
        self.memory.read(&*self.store, address, buffer).ok()
    }

    /// Copies to the memory. Returns `None` if the range is out of bounds.
    pub(crate) fn write(&mut self, address: usize, bytes: &[u8]) -> Option<()> {
        self.memory.write(&mut *self.store, address, bytes).ok()
    }
}
