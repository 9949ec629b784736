//! Paths and Cargo settings of the workspace that several commands share.

use std::fs;
use std::path::{Path, PathBuf};

use crate::Result;
use crate::shell::{cargo, run};

/// The Cargo profile for native code in `cargo xtask test`, except with `--quick`. It is defined in the root `Cargo.toml`.
pub const CHECK_PROFILE: &str = "whole";

/// The Cargo arguments that select every package except xtask.
pub const PRODUCT_PACKAGES: [&str; 3] = ["--workspace", "--exclude", "xtask"];

/// The Cargo arguments that select xtask, in the profile that it has already been compiled with.
pub const XTASK_PACKAGE: [&str; 4] = ["-p", "xtask", "--profile", "xtask"];

/// The environment variable, with its value, that tells tests to run the cases that the default check leaves out.
pub const ALL_CASES: (&str, &str) = ("NETSPLIT_ALL", "1");

/// The Cargo arguments that select the JavaScript interpreter with Wasmtime, which takes minutes to build.
pub const JIT_INTERPRETER: [&str; 4] = ["-p", "netsplit-interpreter", "--features", "jit"];

/// Returns the repository root, two levels above this crate.
pub fn root() -> PathBuf {
    let crate_dir = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    crate_dir.ancestors().nth(2).map_or(crate_dir.clone(), PathBuf::from)
}

/// Returns Cargo's build directory.
pub fn target_dir() -> PathBuf {
    match std::env::var_os("CARGO_TARGET_DIR") {
        Some(dir) => root().join(dir),
        None => root().join("target"),
    }
}

/// Reads a text file, given its path relative to `web/`.
pub fn read_web_file(path: &str) -> Result<String> {
    fs::read_to_string(root().join("web").join(path)).map_err(|error| format!("web/{path}: {error}"))
}

/// Builds the `netsplit` executable and returns its path.
///
/// The profile and the package selection match those of `cargo xtask test`. With any others, Cargo would
/// recompile almost everything.
pub fn build_cli() -> Result<PathBuf> {
    run(cargo().args(["build", "--profile", CHECK_PROFILE, "--bin", "netsplit"]).args(PRODUCT_PACKAGES))?;
    Ok(target_dir().join(CHECK_PROFILE).join(format!("netsplit{}", std::env::consts::EXE_SUFFIX)))
}

/// Lists the files below `folder`, sorted. The paths are relative, and use `/` on every platform.
pub fn files_in(folder: &Path) -> std::io::Result<Vec<String>> {
    let mut files = Vec::new();
    for entry in std::fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if entry.file_type()?.is_dir() {
            files.extend(files_in(&entry.path())?.iter().map(|file| format!("{name}/{file}")));
        } else {
            files.push(name);
        }
    }
    files.sort();
    Ok(files)
}
