//! The checks that only compile code: Clippy, rustdoc, and the packages outside the workspace.

use crate::Result;
use crate::shell::{cargo, run};
use crate::wasm::{self, API_PACKAGE, PAGE_PACKAGE};
use crate::workspace::{PRODUCT_PACKAGES, XTASK_PACKAGE, target_dir};

/// Lints each package for the targets that it ships on, which leaves out the few lines that only the page's native
/// tests use. With the tests' `profile`, macros and build scripts are compiled only once.
pub fn workspace(profile: &str) -> Result {
    let common = ["--profile", profile, "--all-targets"];
    let native =
        [&common[..], &PRODUCT_PACKAGES, &["--exclude", PAGE_PACKAGE, "--exclude", API_PACKAGE]].concat();
    // Clippy also lints the workspace's packages that these two depend on.
    let browser = [&common[..], &["--target", wasm::TARGET, "-p", PAGE_PACKAGE, "-p", API_PACKAGE]].concat();
    let xtask = [&["--all-targets"], &XTASK_PACKAGE[..]].concat();
    [native, browser, xtask].map(|args| clippy(&args)).into_iter().collect()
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
