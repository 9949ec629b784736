//! The ways in which running JavaScript can fail.

use std::fmt;

/// The reason why an operation of a [`Vm`](super::Vm) failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VmError {
    /// The code threw a value. The VM remains usable.
    Exception {
        /// The value, converted to a string.
        message: String,
        /// Its `stack` property, or an empty string.
        stack: String,
    },
    /// The VM was stopped. All later operations fail with the same trap.
    Trap(Trap),
    /// There is no interpreter to run the code.
    Unavailable(Unavailable),
}

/// The reason why a VM was stopped. JavaScript code cannot catch a trap.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trap {
    /// The code used up its fuel.
    Fuel,
    /// Calls or data were nested too deeply.
    Stack,
    /// The code reached its memory limit.
    Memory,
    /// QuickJS itself failed.
    Internal,
    /// The code was within its memory limit, but the host had no more memory to give.
    HostMemory,
}

/// The reason why the interpreter cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unavailable {
    /// This native program was built without QuickJS.
    NotBuilt,
    /// The interpreter's WebAssembly module has not been downloaded.
    NotLoaded,
    /// The module lacks a guest script.
    WrongVersion,
    /// The host could not allocate an instance of the module.
    OutOfMemory,
}

impl fmt::Display for Unavailable {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::NotBuilt => {
                "this build of netsplit has no JavaScript interpreter, because npm was missing or offline. \
                 Install npm or set NETSPLIT_QUICKJS, run `cargo clean`, and build again"
            }
            Self::NotLoaded => {
                "the JavaScript interpreter has not been loaded; call `await loadInterpreter()` first"
            }
            Self::WrongVersion => "the JavaScript interpreter belongs to another version of netsplit",
            Self::OutOfMemory => "there is not enough memory to start the JavaScript interpreter",
        })
    }
}

impl std::error::Error for Unavailable {}

impl From<Trap> for VmError {
    fn from(trap: Trap) -> Self {
        Self::Trap(trap)
    }
}

impl From<Unavailable> for VmError {
    fn from(reason: Unavailable) -> Self {
        Self::Unavailable(reason)
    }
}
