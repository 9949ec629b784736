//! Splits the page's WebAssembly into a main module and *parts*, which are downloaded on demand.
//!
//! The source marks each *entry* into a part with `netsplit_on_demand::on_demand!`. A part gets the functions and
//! constants that its entries can reach, except for those in the main module or in the part's bases. Two unrelated
//! parts each get a copy of what they share, so a visitor never downloads anything for the other one.
//!
//! Addresses and table slots stay as the linker chose them. Instantiating a part fills in its share of both.
//!
//! Other modules call an entry through a *stub* in the main module. If the part is missing, the stub calls `need` in
//! `web/parts.js`, which loads it with a synchronous request. That is only a safety net, and logs a warning that fails
//! the browser tests.
//!
//! The splitter is our own, because `wasm_split_cli_support` 0.2.4 makes a module for every combination of parts that
//! share code. Given this page's entries, it made 957 modules, of which an embedded Raft story needed 279. They came
//! to 525 KB with Brotli (before wasm-opt), against 174 KB in three of our parts, which each have a copy of the code
//! that they share.
//!
//! # Stages
//!
//! 1. [`module`] reads the calls in the finished module, after wasm-bindgen and wasm-opt.
//! 2. [`relocations`] reads the pointers in the linker's output, because those two tools discard that information.
//! 3. [`graph`] joins the two by function name.
//! 4. [`plan`] chooses the contents of each of the [`parts`].
//! 5. [`mod@write`] encodes the modules, using [`renumber`] to translate indices.
//!
//! Releases and the page of `cargo xtask test` are split. Trunk and a plain `cargo xtask serve` produce a single
//! module.

mod boards;
mod graph;
mod module;
pub mod parts;
mod plan;
mod relocations;
mod renumber;
mod write;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use graph::Graph;
use module::Module;
use parts::{MAIN, Parts};
use relocations::Relocations;
pub use relocations::without_relocations;
use rustc_demangle::demangle;
use write::Writer;

use crate::Result;
use crate::page::content_hash;

/// The string constants of each module that have the form of a message id, by the module's name.
pub type MentionedIds = BTreeMap<String, BTreeSet<String>>;

/// The result of splitting a module.
pub struct Output {
    pub main_module: Vec<u8>,
    /// The parts that have code, by name. A stub passes its part's position to `need`.
    pub parts: BTreeMap<String, Vec<u8>>,
    /// Identifies this build. Parts import from a module with this name, so they cannot link with another build.
    pub version: String,
    /// The old and the new name of each import of the main module.
    pub renamed_imports: Vec<(String, String)>,
    pub mentioned_ids: MentionedIds,
    /// A text table with the module, size and name of each function.
    pub listing: String,
}

/// Splits the module `finished`, which was made from the linker's output `linked`. Both must have a name section.
pub fn split(finished: &[u8], linked: &[u8], parts: &Parts) -> Result<Output> {
    let module = Module::parse(finished)?;
    let relocations = Relocations::parse(linked)?;
    let graph = Graph::new(&module, &relocations);
    let plan = plan::plan(&graph, parts)?;
    let writer = Writer::new(&module, &relocations, &graph.entries, &plan);
    let main_module = writer.encode_main_module()?;
    let version = content_hash(&[finished, &main_module, format!("{:?}", parts.bases).as_bytes()]);
    let mut encoded = BTreeMap::new();
    let mut mentioned_ids = MentionedIds::new();
    let mut listing = String::new();
    for (name, contents) in &plan {
        if name != MAIN {
            encoded.insert(name.clone(), writer.encode_part(contents, &version)?);
        }
        let constants = contents.symbols.iter().map(|&symbol| relocations.constant(symbol));
        mentioned_ids.insert(name.clone(), constants.flat_map(possible_ids).collect());
        for &function in &contents.functions {
            let size = module.body(function).map_or(0, |body| body.as_bytes().len());
            let _ = writeln!(listing, "{name:<18} {size:>7} {:#}", demangle(module.name(function)));
        }
    }
    let old_names = module.imports.iter().map(|import| import.name.to_owned());
    let renamed_imports = old_names.zip(module.short_import_names()).collect();
    Ok(Output { main_module, parts: encoded, version, renamed_imports, mentioned_ids, listing })
}

fn possible_ids(constant: &[u8]) -> impl Iterator<Item = String> {
    let words = constant.split(|byte| !matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'_'));
    words.filter(|word| word.contains(&b'-')).map(|word| String::from_utf8_lossy(word).into_owned())
}
