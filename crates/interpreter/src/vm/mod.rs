//! A sandboxed JavaScript virtual machine (VM) that is deterministic and cheap to copy.
//!
//! The engine is QuickJS, compiled to a WebAssembly module that has no imports. So even code that exploits a
//! bug in QuickJS reaches only that module's memory. `netsplit-quickjs` builds the limits on computation, call
//! depth and memory into the module, so a program stops at the same instruction natively and in a browser.

mod error;
mod exports;
#[cfg_attr(target_arch = "wasm32", path = "browser.rs")]
#[cfg_attr(not(target_arch = "wasm32"), path = "native.rs")]
mod host;
mod image;
mod pool;
mod quickjs;

use error::Unavailable;
pub use error::{Trap, VmError};
use exports::{Global, PAGE_BYTES, STACK_BYTES};
pub use host::ensure_available;
pub(crate) use host::guest_script;
#[cfg(target_arch = "wasm32")]
pub use host::install;
use pool::PooledMemory;
use quickjs::{Handle, QuickJs};

/// The fuel for handling one input. A unit is about one loop iteration or function call inside QuickJS.
pub const FUEL_PER_EVENT: u32 = 40_000_000;

/// The deepest nesting of calls, in estimated bytes of the host's stack. It allows about 250 nested JavaScript
/// calls. On a worker thread with a stack of 512 KiB, JavaScriptCore overflows above 350,000.
const MAX_DEPTH: i32 = 330_000;

const MAX_NODE_BYTES: usize = 64 << 20;
const MAX_CLUSTER_BYTES: usize = 200 << 20;

/// The extra resources for [`Vm::post_mortem`].
const POST_MORTEM_FUEL: i32 = 5_000_000;
const POST_MORTEM_DEPTH: i32 = 30_000;
const POST_MORTEM_PAGES: i32 = 16;

/// Returns the memory limit in bytes for each node of a cluster.
pub fn memory_limit(node_count: usize) -> usize {
    (MAX_CLUSTER_BYTES / node_count.max(1)).min(MAX_NODE_BYTES)
}

/// A JavaScript function. It is valid in the VM that created it, and in later clones of that VM.
#[derive(Clone, Copy, Debug)]
pub struct GuestFunction(Handle);

/// One JavaScript global environment. A clone is independent, and shares the memory that neither has changed.
#[derive(Clone)]
pub struct Vm {
    memory: PooledMemory,
    fuel: i32,
    max_pages: i32,
    trap: Option<Trap>,
}

impl Vm {
    /// Starts QuickJS, with the fuel for one event and the memory limit of a single node.
    pub fn new() -> Result<Self, VmError> {
        let mut vm = Self { memory: PooledMemory::new()?, fuel: i32::MAX, max_pages: 0, trap: None };
        vm.set_memory_limit(MAX_NODE_BYTES);
        vm.run(|engine| engine.initialize())?;
        vm.set_fuel(FUEL_PER_EVENT);
        Ok(vm)
    }

    /// Sets the fuel that the following operations may use together.
    pub fn set_fuel(&mut self, fuel: u32) {
        self.fuel = fuel.try_into().unwrap_or(i32::MAX);
    }

    /// The remaining fuel.
    pub fn fuel(&self) -> u32 {
        self.fuel.try_into().unwrap_or(0)
    }

    /// Sets the size that the heap may grow to. See [`memory_limit`].
    pub fn set_memory_limit(&mut self, bytes: usize) {
        self.max_pages = ((STACK_BYTES + bytes.min(MAX_NODE_BYTES)) / PAGE_BYTES) as i32;
    }

    /// The most memory that a clone keeps alive, apart from what it shares with the very first clone.
    ///
    /// This takes as long as cloning. The result depends on when clones were made, so it must not affect a run.
    pub fn heap_bytes(&self) -> usize {
        self.memory.unshared_bytes()
    }

    /// Runs a script in the global scope. Returns its value if that is a string, and otherwise an empty string.
    pub fn eval(&mut self, file_name: &str, source: &str) -> Result<String, VmError> {
        self.run(|engine| {
            let value = engine.eval(file_name, source)?;
            Ok(engine.take_string(value)?)
        })
    }

    /// Compiles an ES module without running it, and discards the result.
    pub(crate) fn check_module(&mut self, file_name: &str, source: &str) -> Result<(), VmError> {
        // QuickJS keeps every module, so this happens in a copy.
        let mut copy = self.clone();
        let result = copy.run(|engine| engine.compile_module(file_name, source).map(drop));
        self.fuel = copy.fuel;
        result
    }

    /// Evaluates an expression whose value is a function, and keeps that function.
    pub fn function(&mut self, expression: &str) -> Result<GuestFunction, VmError> {
        self.run(|engine| engine.eval("<host>", expression).map(GuestFunction))
    }

    /// Calls a function. Returns its result if that is a string, and otherwise an empty string.
    pub fn call(&mut self, function: GuestFunction, argument: &str) -> Result<String, VmError> {
        self.run(|engine| engine.call_with_text(function.0, argument))
    }

    /// Runs promise callbacks and other microtasks until none is left.
    pub fn run_jobs(&mut self) -> Result<(), VmError> {
        self.run(|engine| engine.run_jobs())
    }

    /// Finds the first promise that was rejected since the previous call and still has no handler. Returns the
    /// result of calling `describe` with its reason.
    pub fn take_rejection(&mut self, describe: GuestFunction) -> Result<Option<String>, VmError> {
        self.run(|engine| engine.take_rejection()?.map(|reason| engine.call(describe.0, reason)).transpose())
    }

    /// Calls a function on top of the stack of the call that trapped, so that it can take a stack trace.
    ///
    /// This works once, and must come before any other VM runs. It can fail, because the trap may have
    /// interrupted QuickJS in the middle of an update, but then it fails on every host.
    pub fn post_mortem(&mut self, function: GuestFunction) -> Option<String> {
        self.trap?;
        self.memory.finish_with(|instance| {
            instance.set(Global::Fuel, POST_MORTEM_FUEL);
            instance.set(Global::Depth, POST_MORTEM_DEPTH);
            instance.set(Global::MaxPages, self.max_pages + POST_MORTEM_PAGES);
            QuickJs(instance).call_with_text(function.0, "").ok()
        })
    }

    fn run<T>(&mut self, operation: impl FnOnce(&mut QuickJs) -> Result<T, VmError>) -> Result<T, VmError> {
        if let Some(trap) = self.trap {
            return Err(trap.into());
        }
        let result = self.memory.with_instance(|instance| {
            instance.set(Global::Fuel, self.fuel);
            instance.set(Global::MaxPages, self.max_pages);
            let result = operation(&mut QuickJs(instance));
            self.fuel = instance.get(Global::Fuel);
            result
        })?;
        if let Err(VmError::Trap(trap)) = result {
            self.trap = Some(trap);
            self.memory.discard_image();
        }
        result
    }
}
