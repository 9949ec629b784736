//! Clippy as the compiler. `cargo clippy` would read all code and all libraries, and the build for the tests would read them again.

use std::collections::BTreeSet;
use std::process::{Command, Stdio};

use serde_json::Value;

use crate::{Outcome, command, output};

/// Clippy's compiler.
pub const DRIVER: &str = "clippy-driver";

/// A cargo that compiles the workspace's crates with Clippy, where that is installed. No lint stops it.
pub fn cargo() -> Command {
    let mut cargo = crate::cargo();
    if output(command(DRIVER).arg("--version")).is_ok() {
        // The program of this tool's tests is no wrapper.
        let tool = std::env::current_exe().ok().filter(|_| !cfg!(test));
        cargo
            .env("RUSTC_WORKSPACE_WRAPPER", tool.unwrap_or_else(|| DRIVER.into()))
            .env("CLIPPY_ARGS", "--cap-lints=warn");
    }
    cargo
}

/// `cargo build` with these arguments. It is an error if Clippy has anything to say, also of what was compiled earlier.
pub fn build(args: &[&str]) -> Outcome {
    output(command(DRIVER).arg("--version"))?;
    let built = cargo().args(["build", "--message-format=json"]).args(args).stderr(Stdio::inherit()).output();
    let built = built.map_err(|error| format!("`cargo build` could not be started: {error}"))?;
    let said = messages(&String::from_utf8_lossy(&built.stdout));
    said.iter().for_each(|message| eprint!("{message}"));
    match said.len() {
        _ if !built.status.success() => Err(format!("`cargo build` failed ({})", built.status)),
        0 => Ok(()),
        count => Err(format!("warnings of Clippy: {count}")),
    }
}

/// What the compiler has said, in cargo's lines of JSON. A library and its tests say much twice; here it stands once.
fn messages(lines: &str) -> BTreeSet<String> {
    let lines = lines.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    lines.filter_map(|line| line["message"]["rendered"].as_str().map(str::to_owned)).collect()
}

#[cfg(test)]
mod tests {
    use std::fs;

    #[test]
    fn a_lint_fails_the_build_each_time_and_the_program_is_made_all_the_same() {
        let folder = std::env::temp_dir().join(format!("netsplit-lints-{}", std::process::id()));
        fs::create_dir_all(folder.join("src")).unwrap();
        let (manifest, target) = (folder.join("Cargo.toml"), folder.join("target"));
        fs::write(&manifest, "package = { name = 'one', edition = '2024' }\n[workspace]\n").unwrap();
        let build = || {
            super::build(&[
                "--manifest-path",
                manifest.to_str().unwrap(),
                "--target-dir",
                target.to_str().unwrap(),
            ])
        };
        let write = |code| fs::write(folder.join("src/main.rs"), code).unwrap();
        write("#![deny(clippy::needless_return)]\nfn main() { return; }\n");
        let linted = [build(), build()];
        let made = target.join(format!("debug/one{}", std::env::consts::EXE_SUFFIX)).is_file();
        write("fn main() {}\n");
        let mended = build();
        fs::remove_dir_all(&folder).unwrap();
        assert!(made);
        assert_eq!(linted.map(Result::unwrap_err), ["warnings of Clippy: 1"; 2]);
        assert_eq!(mended, Ok(()));
    }
}
