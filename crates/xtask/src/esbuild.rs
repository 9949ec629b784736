//! Runs esbuild, which is installed with the code editor's npm packages.

use std::path::Path;

use crate::shell::{capture_output, command};
use crate::{Result, editor, setup};

/// Runs one of the build scripts in [`editor::FOLDER`] on a file, and returns what it prints.
pub fn run_script(name: &str, file: &Path) -> Result<String> {
    let project =
        setup::ensure_npm_project_copy(editor::FOLDER, "editor", "CodeMirror, Mediabunny and esbuild")?;
    capture_output(command("node").arg(project.join(name)).arg(file))
}

/// Minifies a script in place.
pub fn minify(script: &Path) -> Result {
    run_script("minify.js", script).map(drop)
}
