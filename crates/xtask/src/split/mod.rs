//! Splits the page's WebAssembly, so that a visitor downloads only the systems that they open.
//!
//! The input is the finished module, after wasm-bindgen and wasm-opt. The output is:
//!
//! - The **main module**, with the memory, the tables, the globals, all data and the page's own functions.
//! - One **part** per system, with the functions that only this system needs. A part is a module that
//!   contains only code, and imports everything else from the main module.
//! - One part per module that draws [`boards`]. It is loaded with the first system that needs it.
//! - One part for each of the [`features`], such as the search for violations, designs or monitoring. It is
//!   loaded before the feature is first used.
//! - The **shared part**, with the functions that several systems need but the page does not. It is loaded
//!   with the first system.
//!
//! # Calling a function in a part
//!
//! Every function that can be called from outside its part has a slot in the main module's function table.
//! The slot initially holds a **stub**. Instantiating the part overwrites the slot with the real function.
//!
//! A stub calls the JavaScript import `need` (in `web/parts.js`), which loads the part with a synchronous
//! request. The stub then forwards the call through the slot. That request is only a safety net, because the
//! page loads each system asynchronously before using it. It logs a console warning, which fails the browser
//! tests.
//!
//! # Code that stays in the main module
//!
//! - The default system, which plays on a first visit, and its board (see [`crate::gallery::default_system`]).
//! - Each algorithm's function that lists its promises, because the page shows the promises of every system,
//!   loaded or not. The array `netsplit_protocols::registry::PROMISE_FUNCTIONS` points to these functions,
//!   and the page's `asked` export returns its address.
//!
//! # Stages
//!
//! 1. [`module`] parses the input and builds its call graph, using [`memory`] to find vtables.
//! 2. [`plan`] assigns each function to the main module or to a part.
//! 3. [`mod@write`] encodes the output modules, using [`renumber`] to translate indices.
//!
//! Releases and the page of `cargo xtask test` are split. Trunk and a plain `cargo xtask serve` produce a single
//! module.

mod boards;
mod features;
mod memory;
mod module;
mod plan;
mod renumber;
mod write;

use std::cmp::Reverse;

pub use boards::{BOARD_PART_PREFIX, BoardNeeds, board_needs};
pub use features::{BASES, OPTIONAL_PARTS, PAGES_PART, SEARCH_PART, SHEETS_PART};
use module::Module;
pub use module::read_function_names;
use plan::Plan;
pub use plan::{SHARED_PART, leading_identifier};
use write::Writer;

use crate::Result;

/// The result of splitting a module.
pub struct Output {
    pub main_module: Vec<u8>,
    /// The parts, in the order of the indices that stubs pass to `need`.
    pub parts: Vec<Part>,
    /// A text table with the module, size and name of each function, largest first.
    pub listing: String,
}

/// A module that is loaded on demand.
pub struct Part {
    /// A system's folder name, the name of a board's or a feature's part, or [`SHARED_PART`].
    pub name: String,
    pub bytes: Vec<u8>,
}

/// Splits the module in `bytes`, keeping `default_system` and its boards in the main module.
///
/// The input must have a name section. The output modules have none.
pub fn split(bytes: &[u8], default_system: &str, needs: &BoardNeeds) -> Result<Output> {
    let module = Module::parse(bytes)?;
    if module.promise_functions.is_empty() {
        return Err("could not find `PROMISE_FUNCTIONS` through the module's `asked` export".into());
    }
    let mut built_in = vec![default_system];
    built_in.extend(needs.get(default_system).into_iter().flatten().map(String::as_str));
    let plan = Plan::new(&module, &built_in);
    let writer = Writer::new(&module, &plan)?;
    let mut parts = Vec::new();
    for (index, name) in plan.part_names.iter().enumerate() {
        parts.push(Part { name: name.clone(), bytes: writer.encode_part(index)? });
    }
    Ok(Output { main_module: writer.encode_main_module()?, parts, listing: listing(&module, &plan) })
}

fn listing(module: &Module, plan: &Plan) -> String {
    let mut rows: Vec<(u32, usize)> =
        module.defined_functions().zip(module.bodies.iter().map(|body| body.range().len())).collect();
    rows.sort_by_key(|&(function, size)| (Reverse(size), plan.module_name(function)));
    let format_row = |(function, size): (u32, usize)| {
        format!("{:<12} {size:>7} {}\n", plan.module_name(function), module.names[function as usize])
    };
    rows.into_iter().map(format_row).collect()
}
