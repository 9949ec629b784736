//! Writes the JavaScript interpreter, which the page and the JavaScript API load on demand.

use std::fs;
use std::path::Path;

use crate::Result;
use crate::workspace::{root, target_dir};

pub const FILE_NAME: &str = "interpreter.wasm";

/// Writes the interpreter into `out_dir`. The first call downloads QuickJS with npm.
pub fn write(out_dir: &Path) -> Result {
    let engine = netsplit_quickjs::fetch(&target_dir().join("quickjs")).map_err(|error| error.to_string())?;
    let module = netsplit_quickjs::assemble(&engine, &root().join("crates/interpreter/guest"))?;
    fs::write(out_dir.join(FILE_NAME), module).map_err(|error| format!("{FILE_NAME}: {error}"))
}
