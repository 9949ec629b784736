//! Implements `cargo xtask test`. Runs the checks as a series of steps, continues after a failure, and ends
//! with a table of results and durations.
//!
//! The full check builds the page and installs browsers in the background, during the native build and tests.
//! This saves time because the linker, wasm-opt and the package installer each use only one core.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::Child;
use std::thread;
use std::time::Instant;

use crate::browser::EnvVars;
use crate::shell::{cargo, command, log, run};
use crate::workspace::{FULL_CHECK_PROFILE, JIT_INTERPRETER, PRODUCT_PACKAGES, root, target_dir};
use crate::{Result, browser, javascript, renew, setup, size};

/// The Cargo arguments that select xtask, in the profile that it has already been compiled with.
const XTASK_PACKAGE: [&str; 4] = ["-p", "xtask", "--profile", "xtask"];

/// Runs `cargo xtask test --quick`, which needs neither the page nor a browser.
pub fn run_quick() -> Result {
    let start = Instant::now();
    setup::ensure_rustfmt_and_clippy()?;
    setup::ensure_python()?;
    let mut steps = Steps::default();
    run_native_checks(&mut steps, "test");
    steps.report(start)
}

/// Runs every check.
pub fn run_full() -> Result {
    let start = Instant::now();
    // Set up the required tools first, so that a missing one fails now and not after twenty minutes.
    setup::ensure_rustfmt_and_clippy()?;
    setup::ensure_python()?;
    setup::ensure_wasm_target()?;
    setup::ensure_wasm_opt()?;
    let page_build = BackgroundPageBuild::spawn()?;
    setup::ensure_npm_packages(browser::TESTS_FOLDER, "the browser driver")?;
    setup::ensure_headless_chrome()?;
    let optional_browsers = thread::spawn(|| (setup::ensure_firefox(), setup::ensure_webkit()));

    let mut steps = Steps::default();
    run_native_checks(&mut steps, FULL_CHECK_PROFILE);
    steps.run("fuzz targets", "cargo clippy, warnings are errors", || lint_fuzz_targets().map(passed));
    steps.run("jit feature", "cargo clippy, warnings are errors", || {
        clippy(&[&["--profile", FULL_CHECK_PROFILE], &JIT_INTERPRETER[..]].concat()).map(passed)
    });

    // Finish all background work, so that it does not compete with the browser tests.
    steps.run("page", "waiting for cargo xtask build --api", || page_build.wait().map(passed));
    let (firefox, webkit) = optional_browsers.join().map_err(|_| "setting up Firefox and WebKit panicked")?;

    if steps.has_passed("page") {
        steps.run("browser tests", "Chromium, driven by Node's test runner", || {
            browser::run_chromium_tests(&[]).map(passed_or_flaky)
        });
        // Each of these two sequences keeps only one core busy.
        steps.run_in_parallel(
            |steps| steps.run("size", "download size limits", || size::check().map(passed)),
            |steps| {
                steps.run("firefox", "smoke test in Firefox", || smoke_test("firefox", firefox));
                steps.run("webkit", "smoke test in WebKit, Safari's engine", || smoke_test("webkit", webkit));
            },
        );
        steps.run("trunk", "trunk build, from the same index.html", check_trunk_build);
    }
    steps.report(start)
}

/// Checks formatting, lints and native tests, compiling with the given Cargo profile.
fn run_native_checks(steps: &mut Steps, profile: &str) {
    steps.run("format", "rustfmt --check", || {
        let result = renew::rustfmt(&["--check"]);
        result.map(passed).map_err(|error| format!("run `cargo xtask fmt` to fix the formatting: {error}"))
    });
    steps.run("javascript", "ESLint and tsc --checkJs", || javascript::check(&root()).map(passed));
    steps.run("lints", "cargo clippy, warnings are errors", || {
        // Using the same profiles as the tests means that macros and build scripts are compiled only once.
        let product_result =
            clippy(&[&["--profile", profile, "--all-targets"], &PRODUCT_PACKAGES[..]].concat());
        let xtask_result = clippy(&[&["--all-targets"], &XTASK_PACKAGE[..]].concat());
        product_result.and(xtask_result).map(passed)
    });
    steps.run("native build", "cargo test --workspace --no-run", || {
        run(cargo().args(["test", "--profile", profile, "--no-run"]).args(PRODUCT_PACKAGES)).map(passed)
    });
    steps.run("native tests", "cargo test --workspace", || {
        let product_result =
            run(cargo().args(["test", "--profile", profile, "--no-fail-fast"]).args(PRODUCT_PACKAGES));
        let xtask_result = run(cargo().arg("test").args(XTASK_PACKAGE));
        product_result.and(xtask_result).map(passed)
    });
}

fn clippy(args: &[&str]) -> Result {
    run(cargo().args(["clippy", "--keep-going"]).args(args).args(["--", "-D", "warnings"]))
}

/// Lints the fuzz targets, which are outside the workspace.
fn lint_fuzz_targets() -> Result {
    let manifest = "crates/scenario/fuzz/Cargo.toml";
    let target = target_dir().join("fuzz");
    clippy(&["--manifest-path", manifest, "--no-default-features", "--target-dir", &target.to_string_lossy()])
}

/// Runs the smoke test in an optional browser, or skips it if `browser_setup` failed.
fn smoke_test(engine: &str, browser_setup: Result<EnvVars>) -> Result<Status> {
    match browser_setup {
        Ok(env_vars) => browser::run_smoke_test(engine, env_vars).map(passed_or_flaky),
        Err(reason) => Ok(Status::Skipped(reason)),
    }
}

/// Checks that Trunk can also build the page, if Trunk is installed.
fn check_trunk_build() -> Result<Status> {
    if setup::find_on_path("trunk").is_none() {
        return Ok(Status::Skipped("trunk is not installed (`cargo install trunk`)".into()));
    }
    let out_dir = target_dir().join("trunk-dist");
    run(command("trunk").args(["build", "--dist"]).arg(&out_dir))?;
    for file in ["index.html", "netsplit-web.js", "netsplit-web_bg.wasm", "static"] {
        if !out_dir.join(file).exists() {
            return Err(format!("trunk build did not produce {file}"));
        }
    }
    Ok(Status::Passed)
}

/// The result of one step.
enum Status {
    Passed,
    /// Passed, but the listed tests needed a retry.
    Flaky(Vec<String>),
    Failed(String),
    Skipped(String),
}

fn passed((): ()) -> Status {
    Status::Passed
}

fn passed_or_flaky(flaky_tests: Vec<String>) -> Status {
    if flaky_tests.is_empty() { Status::Passed } else { Status::Flaky(flaky_tests) }
}

struct FinishedStep {
    name: &'static str,
    seconds: f64,
    status: Status,
}

/// Runs steps and collects their results for the final table.
#[derive(Default)]
struct Steps {
    finished: Vec<FinishedStep>,
}

impl Steps {
    /// Runs one step. An error is printed and recorded as a failure.
    fn run(&mut self, name: &'static str, description: &str, body: impl FnOnce() -> Result<Status>) {
        log(&format!("{name}: {description}"));
        let start = Instant::now();
        let status = body().unwrap_or_else(|error| {
            eprintln!("{error}");
            Status::Failed(error)
        });
        self.finished.push(FinishedStep { name, seconds: start.elapsed().as_secs_f64(), status });
    }

    /// Runs two sequences of steps at the same time, and waits for both.
    fn run_in_parallel(
        &mut self,
        background: impl FnOnce(&mut Self) + Send,
        foreground: impl FnOnce(&mut Self),
    ) {
        let mut background_steps = Self::default();
        thread::scope(|scope| {
            scope.spawn(|| background(&mut background_steps));
            foreground(self);
        });
        self.finished.append(&mut background_steps.finished);
    }

    fn has_passed(&self, name: &str) -> bool {
        self.finished.iter().any(|step| step.name == name && matches!(step.status, Status::Passed))
    }

    /// Prints the table of results. Fails if any step failed.
    fn report(&self, start: Instant) -> Result {
        println!("\nstep             seconds  result");
        for FinishedStep { name, seconds, status } in &self.finished {
            let summary = match status {
                Status::Passed => "passed".to_owned(),
                Status::Flaky(tests) => format!("passed, but {} of the tests needed a retry", tests.len()),
                Status::Failed(error) => format!("FAILED: {}", error.lines().next().unwrap_or_default()),
                Status::Skipped(reason) => format!("skipped: {reason}"),
            };
            println!("{name:<15} {seconds:>8.1}  {summary}");
        }
        println!("{:<15} {:>8.1}", "total", start.elapsed().as_secs_f64());
        for step in &self.finished {
            if let Status::Flaky(tests) = &step.status {
                println!("\nflaky tests to fix (failed in the full run, passed when run alone):");
                tests.iter().for_each(|test| println!("  {test}"));
            }
        }
        match self.finished.iter().filter(|step| matches!(step.status, Status::Failed(_))).count() {
            0 => Ok(()),
            failed => Err(format!("{failed} of {} steps failed", self.finished.len())),
        }
    }
}

/// A child process that runs `xtask build --api`. It writes to a log file, so that its output does not
/// interleave with that of the other steps.
struct BackgroundPageBuild {
    child: Child,
    log_path: PathBuf,
}

impl BackgroundPageBuild {
    fn spawn() -> Result<Self> {
        let io_error = |error: std::io::Error| format!("`xtask build --api`: {error}");
        let log_path = target_dir().join("page.log");
        let log_file = File::create(&log_path).map_err(io_error)?;
        let xtask = std::env::current_exe().map_err(io_error)?;
        let mut build = command(&xtask.to_string_lossy());
        build.args(["build", "--api"]).stdout(log_file.try_clone().map_err(io_error)?).stderr(log_file);
        Ok(Self { child: build.spawn().map_err(io_error)?, log_path })
    }

    /// Waits for the build to finish, and prints its output.
    fn wait(mut self) -> Result {
        let status = self.child.wait().map_err(|error| error.to_string())?;
        print!("{}", fs::read_to_string(&self.log_path).unwrap_or_default());
        if status.success() { Ok(()) } else { Err(format!("building the page failed ({status})")) }
    }
}

/// Kills the child process if the check returns early.
impl Drop for BackgroundPageBuild {
    fn drop(&mut self) {
        let _ = self.child.kill();
    }
}
