//! Runs the page's WebAssembly in Node.js, so that building the site needs no native build of the simulator.

use std::path::Path;

use crate::shell::{capture_output, command};
use crate::wasm::PAGE_PACKAGE;
use crate::{Result, interpreter};

/// Calls an exported function once for each argument. `@PATH` stands for a file's text. `site` must already have the texts and the interpreter.
/// The folder `program` has the page's unprocessed WebAssembly and its bindings.
pub fn call(
    site: &Path,
    program: &Path,
    language: &str,
    function: &str,
    arguments: &[&str],
) -> Result<Vec<String>> {
    let mut node = command("node");
    node.arg("crates/xtask/src/program.mjs");
    node.args(
        [format!("{PAGE_PACKAGE}.js"), format!("{PAGE_PACKAGE}_bg.wasm")].map(|file| program.join(file)),
    );
    node.args([&format!("words-{language}.txt"), interpreter::FILE_NAME].map(|file| site.join(file)));
    let output = capture_output(node.arg(function).args(arguments))?;
    serde_json::from_str(&output).map_err(|error| format!("{function}: {error}"))
}
