//! Runs a node that is written in JavaScript, sandboxed and deterministically.
//!
//! A [`Runtime`] is one process of a [`Program`]. It turns each [`Input`] into a list of [`Effect`]s, and has
//! no other way to reach the outside. Cloning it takes a snapshot.
//!
//! The scripts in `guest/` run inside the sandbox. They provide the `node` API, which `node.d.ts` declares,
//! and the parts of Node.js that programs for Maelstrom use.

mod diagnose;
mod effect;
mod image;
mod limits;
mod meter;
mod module;
mod program;
mod runtime;
mod scan;
pub mod vm;
mod wire;

pub use effect::{Crash, CrashKind, Effect, Level, Location};
pub use meter::work_done;
pub use program::Program;
pub use runtime::{Clocks, Input, Runtime, Start};
pub use wire::UNHANDLED_RPC_ADVICE;
