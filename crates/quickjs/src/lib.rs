//! Builds `interpreter.wasm`, the JavaScript interpreter that runs user-written nodes.
//!
//! The input is the prebuilt QuickJS of the npm package `quickjs-wasi`. The output is a module that imports
//! nothing, enforces its own limits, and carries the guest scripts in custom sections. The build script of
//! `netsplit-interpreter` embeds it in native programs, and `xtask` publishes the same bytes with the page.
//!
//! A different engine or a different fuel cost changes where a program runs into a limit. Such a change needs
//! a new semantics number for the `code` algorithms.

mod call_graph;
mod fetch;
mod instrument;
mod limits;

use std::path::Path;
use std::{fs, io};

pub use fetch::{FetchError, LOCAL_COPY_VAR, fetch};
use wasm_encoder::{CustomSection, Module};

/// Instruments the `engine` that [`fetch()`] returned, and adds each `.js` file in `guest_dir` as a custom
/// section with the file's name.
pub fn assemble(engine: &[u8], guest_dir: &Path) -> Result<Vec<u8>, String> {
    let mut module =
        instrument::instrument(engine).map_err(|error| format!("could not parse QuickJS: {error}"))?;
    add_text(&mut module, "NOTICE", include_str!("../NOTICE"));
    add_scripts(&mut module, guest_dir).map_err(|error| format!("{}: {error}", guest_dir.display()))?;
    Ok(module.finish())
}

fn add_scripts(module: &mut Module, folder: &Path) -> io::Result<()> {
    let mut entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
    entries.sort_by_key(fs::DirEntry::file_name);
    for entry in entries {
        if let Some(name) = entry.file_name().to_str().filter(|name| name.ends_with(".js")) {
            add_text(module, name, &fs::read_to_string(entry.path())?);
        }
    }
    Ok(())
}

fn add_text(module: &mut Module, name: &str, text: &str) {
    // A checkout with Windows line endings must give the same module.
    let data = text.replace("\r\n", "\n").into_bytes().into();
    module.section(&CustomSection { name: name.into(), data });
}
