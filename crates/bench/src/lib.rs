//! Implements the three workloads on the netsplit engine and on a bare event loop. This library compiles to
//! both native code and WebAssembly. The other simulators and the timing code are in the binary.

pub mod bare;
pub mod netsplit;
pub mod workload;

#[cfg(target_family = "wasm")]
mod exports;

pub use workload::{Run, Workload};
