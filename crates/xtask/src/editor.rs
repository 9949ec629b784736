//! Bundles the scripts in `web/editor`: the code editor with CodeMirror, and the video encoder with Mediabunny. The page
//! downloads each on demand.

use std::fs;
use std::path::Path;

use crate::javascript::NODE_API_TYPES;
use crate::{Result, esbuild};

/// The names of the bundles in the site.
pub const FILE_NAME: &str = "code-editor.js";
pub const VIDEO_FILE_NAME: &str = "video-encoder.js";
/// The folder with their source and npm lock file.
pub const FOLDER: &str = "web/editor";

/// Writes the bundles into `out_dir`.
pub fn write(out_dir: &Path) -> Result {
    for (name, bundler, input) in
        [(FILE_NAME, "bundle.js", NODE_API_TYPES), (VIDEO_FILE_NAME, "bundle-video.js", "video.js")]
    {
        let script = esbuild::run_script(bundler, Path::new(input))?;
        fs::write(out_dir.join(name), script).map_err(|error| format!("{name}: {error}"))?;
    }
    Ok(())
}
