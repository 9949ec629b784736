//! The checks that only compile code: Clippy, rustdoc, and the packages outside the workspace.

use crate::Result;
use crate::shell::{cargo, run};
use crate::wasm::{self, API_PACKAGE, PAGE_PACKAGE};
use crate::workspace::{PRODUCT_PACKAGES, XTASK_PACKAGE, target_dir};

/// Lints every package and its tests on the host, and the interpreter's browser backend for WebAssembly. With the
/// tests' `profile`, macros and build scripts are compiled only once.
pub fn workspace(profile: &str) -> Result {
    // `--all-targets` would also check the libraries without unit tests twice.
    let host = [&["--profile", profile, "--tests", "--examples"], &PRODUCT_PACKAGES[..]].concat();
    let browser = vec!["--profile", profile, "--target", wasm::TARGET, "-p", "netsplit-interpreter"];
    let xtask = [&["--tests"], &XTASK_PACKAGE[..]].concat();
    [host, browser, xtask].map(|args| clippy(&args)).into_iter().collect()
}

/// Lints the frontends for their own targets and without their tests, which finds code that only tests use.
pub fn frontends(profile: &str) -> Result {
    clippy(&[&["--profile", profile, "--bin", "netsplit"], &PRODUCT_PACKAGES[..]].concat())?;
    clippy(&["--profile", profile, "--target", wasm::TARGET, "-p", PAGE_PACKAGE, "-p", API_PACKAGE])
}

/// Runs Clippy with these Cargo arguments. Warnings are errors.
pub fn clippy(args: &[&str]) -> Result {
    run(cargo().args(["clippy", "--keep-going"]).args(args).args(["--", "-D", "warnings"]))
}

/// Builds the documentation. Warnings, such as broken links, are errors.
pub fn rustdoc(profile: &str) -> Result {
    let mut doc = cargo();
    doc.args(["doc", "--keep-going", "--no-deps", "--profile", profile]).args(PRODUCT_PACKAGES);
    run(doc.env("RUSTDOCFLAGS", "-D warnings"))
}

/// Lints the fuzz targets.
pub fn fuzz_targets() -> Result {
    let manifest = "crates/scenario/fuzz/Cargo.toml";
    let target = target_dir().join("fuzz");
    clippy(&["--manifest-path", manifest, "--no-default-features", "--target-dir", &target.to_string_lossy()])
}

/// Builds the benchmarks without optimization. This also checks that their lock file is up to date.
pub fn benchmarks() -> Result {
    let mut build = cargo();
    build.args([
        "build",
        "--locked",
        "--workspace",
        "--all-targets",
        "--manifest-path",
        "crates/bench/Cargo.toml",
    ]);
    run(build
        .env("CARGO_PROFILE_DEV_DEBUG", "false")
        .arg("--target-dir")
        .arg(target_dir().join("benchmarks")))
}
