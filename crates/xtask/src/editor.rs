//! Bundles the code editor in `web/editor` with CodeMirror. The page downloads the bundle on demand.

use std::fs;
use std::path::Path;

use crate::shell::{capture_output, command};
use crate::{Result, setup};

/// The name of the bundle in the site.
pub const FILE_NAME: &str = "code-editor.js";
const FOLDER: &str = "web/editor";

/// Installs the packages that the editor imports.
pub fn ensure_packages() -> Result {
    setup::ensure_npm_packages(FOLDER, "CodeMirror and esbuild")
}

/// Writes the bundle into `out_dir`.
pub fn write(out_dir: &Path) -> Result {
    ensure_packages()?;
    let script = capture_output(command("node").arg(format!("{FOLDER}/bundle.js")))?;
    fs::write(out_dir.join(FILE_NAME), script).map_err(|error| format!("{FILE_NAME}: {error}"))
}
