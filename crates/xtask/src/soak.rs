//! The test runs that take too long for `cargo xtask test`.

use std::process::Command;

use crate::shell::{self, cargo, log};
use crate::wasm::BuildMode;
use crate::workspace::{JIT_INTERPRETER, PRODUCT_PACKAGES};
use crate::{Result, browser, page, setup};

const DEFAULT_SECONDS: &str = "60";
/// The beginnings of the test names in `crates/lab/tests/all/search/benchmark.rs`.
const SEARCH_BENCHMARKS: [&str; 2] = ["planted_bugs", "correct_systems"];

/// Runs `cargo xtask soak [SECONDS] [ARGS]`. `ARGS` go to the test programs in the steps that run all native tests.
pub fn run(args: &[String]) -> Result {
    let (seconds, test_args) = match args.split_first() {
        Some((first, rest)) if first.parse::<u64>().is_ok() => (first.as_str(), rest),
        _ => (DEFAULT_SECONDS, args),
    };
    log(&format!("soak: running random fault schedules for {seconds} s per algorithm"));
    let mut chaos = release_tests(&["--test", "all"]);
    shell::run(
        chaos.args(["every_algorithm_survives_chaos", "--nocapture"]).env("NETSPLIT_SOAK_SECONDS", seconds),
    )?;
    let mut consensus = release_tests(&["--test", "all"]);
    shell::run(
        consensus.args(["stays_safe_in_a_soak", "--nocapture"]).env("NETSPLIT_SOAK_SECONDS", seconds),
    )?;
    if seconds == "0" {
        return Ok(());
    }

    log("soak: running the native tests with all seeds and the full fault matrices");
    let mut native = release_tests(&["--tests"]);
    shell::run(native.args(test_args).envs([("NETSPLIT_SOAK", "1"), ("NETSPLIT_CELLS", "all")]))?;

    log("soak: running the JavaScript interpreter's tests with Wasmtime");
    shell::run(release_tests_in(&JIT_INTERPRETER, &["--tests"]).args(test_args))?;

    log("soak: running each planted bug's scenario on 200 seeds with the bug and 1,000 without it");
    shell::run(release_tests(&["--test", "all"]).args(["planted_bugs::every", "--ignored", "--nocapture"]))?;

    log("soak: running the browser tests on every lesson and every algorithm");
    page::build(BuildMode::Release, None)?;
    page::build_api(BuildMode::Release)?;
    let mut env_vars = browser::page_environment(setup::ensure_headless_chrome()?)?;
    env_vars.push(("NETSPLIT_SOAK", "1".into()));
    browser::run_chromium_tests(&browser::select_test_files(&[])?, env_vars).map(drop)
}

/// Runs `cargo xtask theory`, which compares the load balancers with queueing theory.
pub fn theory() -> Result {
    log("theory: simulating ten million jobs per case");
    let mut tests = release_tests(&["--test", "all"]);
    shell::run(
        tests
            .args(["load_balancing::queueing::", "--include-ignored", "--nocapture"])
            .env("NETSPLIT_SOAK", "1"),
    )
}

/// Runs `cargo xtask search [FILTER]`, the two benchmarks of the search for failures.
pub fn search(args: &[String]) -> Result {
    let name = match args {
        [] => "",
        [name] if SEARCH_BENCHMARKS.contains(&name.as_str()) => name,
        _ => return Err(format!("search takes at most one argument: {}", SEARCH_BENCHMARKS.join(" or "))),
    };
    log("search: looking for the planted bugs, and for violations in the correct systems");
    // Each benchmark uses all cores and prints as it goes, so they run one after the other.
    let mut tests = release_tests_in(&["-p", "netsplit-lab"], &["--test", "all"]);
    let filter = format!("search::benchmark::{name}");
    shell::run(tests.args([&filter, "--ignored", "--nocapture", "--test-threads=1"]))
}

/// A `cargo test --release` command for these targets. Arguments added to it go to the test programs.
fn release_tests(targets: &[&str]) -> Command {
    release_tests_in(&PRODUCT_PACKAGES, targets)
}

/// Like [`release_tests`], but only for the packages that these Cargo arguments select.
fn release_tests_in(packages: &[&str], targets: &[&str]) -> Command {
    let mut command = cargo();
    command.args(["test", "--release", "--no-fail-fast"]).args(packages).args(targets).arg("--");
    command
}
