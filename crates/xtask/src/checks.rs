//! Implements `cargo xtask test`: decides which checks run, and in which order.
//!
//! The page is built in the background, during the lints and the native tests. This saves time, because each of
//! those has phases that use only one core.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::Child;
use std::thread;
use std::time::Instant;

use crate::browser::EnvVars;
use crate::shell::{command, run};
use crate::steps::{Status, Steps, passed, passed_or_flaky};
use crate::workspace::{ALL_CHECKS_VAR, CHECK_PROFILE, JIT_INTERPRETER, root, target_dir};
use crate::{Result, browser, javascript, lints, native_tests, renew, setup, wasm};

/// How much `cargo xtask test` checks. Each level includes the groups of the one before.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// `--quick`, which compiles incrementally and needs no browser.
    Quick,
    /// The default, which tests the page that `serve` builds, and samples the largest tests.
    Default,
    /// `--all`, which tests the page that is released.
    All,
}

/// Checks that share a build, and are independent of the other groups.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Group {
    Lints,
    Native,
    Browser,
    Wasmtime,
    Extras,
    Trunk,
}

/// Each group with its name for `--only`, and the lowest level that runs it. `.github/workflows/ci.yml` has a job
/// for each.
const GROUPS: [(Group, &str, Level); 6] = [
    (Group::Lints, "lints", Level::Quick),
    (Group::Native, "native", Level::Quick),
    (Group::Browser, "browser", Level::Default),
    (Group::Wasmtime, "wasmtime", Level::All),
    (Group::Extras, "extras", Level::All),
    (Group::Trunk, "trunk", Level::All),
];

/// Returns the groups of a level, or the one that `--only` names.
fn select_groups(level: Level, only: Option<&str>) -> Result<Vec<Group>> {
    let Some(only) = only else {
        return Ok(GROUPS.iter().filter(|(.., lowest)| *lowest <= level).map(|(group, ..)| *group).collect());
    };
    match GROUPS.iter().find(|(_, name, _)| *name == only) {
        Some((group, ..)) => Ok(vec![*group]),
        None => Err(format!(
            "unknown group `{only}`. The groups are: {}",
            GROUPS.map(|(_, name, _)| name).join(", ")
        )),
    }
}

/// Runs the checks of a level, or only one group of them.
pub fn run_checks(level: Level, only: Option<&str>) -> Result {
    let start = Instant::now();
    let groups = select_groups(level, only)?;
    let profile = if level == Level::Quick { "test" } else { CHECK_PROFILE };
    let test_env: &[_] = if level == Level::All { &[(ALL_CHECKS_VAR, "1")] } else { &[] };

    // Set up the required tools first, so that a missing one fails now and not after twenty minutes.
    setup::ensure_rustfmt_and_clippy()?;
    setup::ensure_python()?;
    setup::ensure_wasm_target()?;
    let browser_setup = groups.contains(&Group::Browser).then(|| BrowserSetup::start(level)).transpose()?;

    let mut steps = Steps::default();
    if groups.contains(&Group::Lints) {
        steps.run("format", "rustfmt --check", || {
            let result = renew::rustfmt(&["--check"]);
            result
                .map(passed)
                .map_err(|error| format!("run `cargo xtask fmt` to fix the formatting: {error}"))
        });
        steps.run("javascript", "ESLint and tsc --checkJs", || javascript::check(&root()).map(passed));
        steps.run("lints", "cargo clippy, warnings are errors", || lints::workspace(profile).map(passed));
    }
    if groups.contains(&Group::Native) {
        let mut programs = Vec::new();
        steps.run("native build", "cargo test --workspace --no-run", || {
            native_tests::build(profile).map(|built| programs = built).map(passed)
        });
        if steps.has_passed("native build") {
            steps.run("native tests", "the test programs, several at a time", || {
                native_tests::run_all(programs, profile, test_env).map(passed)
            });
        }
    }
    if groups.contains(&Group::Wasmtime) {
        steps.run("wasmtime", "the interpreter's lints and tests with the jit feature", || {
            let args = [&["--profile", profile], &JIT_INTERPRETER[..]].concat();
            lints::clippy(&args).and_then(|()| native_tests::cargo_test(&args)).map(passed)
        });
    }
    if groups.contains(&Group::Extras) {
        steps.run("rustdoc", "cargo doc, warnings are errors", || lints::rustdoc(profile).map(passed));
        steps.run("fuzz targets", "cargo clippy, warnings are errors", || lints::fuzz_targets().map(passed));
        steps.run("benchmarks", "cargo build", || lints::benchmarks().map(passed));
    }
    if let Some(browser_setup) = browser_setup {
        run_browser_checks(&mut steps, browser_setup, test_env)?;
    }
    if groups.contains(&Group::Trunk) {
        steps.run("trunk", "trunk build, from the same index.html", check_trunk_build);
    }
    steps.report(start)
}

/// The background work that the browser tests wait for.
struct BrowserSetup {
    page_build: BackgroundPageBuild,
    /// Installs Firefox and WebKit, for [`Level::All`].
    other_browsers: Option<thread::JoinHandle<(Result<EnvVars>, Result<EnvVars>)>>,
}

impl BrowserSetup {
    fn start(level: Level) -> Result<Self> {
        let is_release = level == Level::All;
        let page_build = BackgroundPageBuild::spawn(if is_release { &[] } else { &["--fast", "--split"] })?;
        setup::ensure_npm_packages(browser::TESTS_FOLDER, "the browser driver")?;
        setup::ensure_headless_chrome()?;
        let other_browsers =
            is_release.then(|| thread::spawn(|| (setup::ensure_firefox(), setup::ensure_webkit())));
        Ok(Self { page_build, other_browsers })
    }
}

fn run_browser_checks(steps: &mut Steps, setup: BrowserSetup, test_env: &[(&'static str, &str)]) -> Result {
    // Finish all background work, so that it does not compete with the browser tests.
    steps
        .run("page", "waiting for the build of the page and the API", || setup.page_build.wait().map(passed));
    let other_browsers = setup.other_browsers.map(thread::JoinHandle::join).transpose();
    let other_browsers = other_browsers.map_err(|_| "setting up Firefox and WebKit panicked")?;
    if !steps.has_passed("page") {
        return Ok(());
    }
    steps.run("browser tests", "Chromium, driven by Node's test runner", || {
        browser::run_chromium_tests(test_env).map(passed_or_flaky)
    });
    if let Some((firefox, webkit)) = other_browsers {
        // Each of these two sequences keeps only one core busy.
        steps.run_in_parallel(
            |steps| {
                steps.run("size", "download size limits", || {
                    browser::run_page_script("size.mjs", &[]).map(passed)
                })
            },
            |steps| {
                steps.run("firefox", "smoke test in Firefox", || smoke_test("firefox", firefox));
                steps.run("webkit", "smoke test in WebKit, Safari's engine", || smoke_test("webkit", webkit));
            },
        );
    }
    Ok(())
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
    run(wasm::set_rustflags(&mut command("trunk")).args(["build", "--dist"]).arg(&out_dir))?;
    for file in ["index.html", "netsplit-web.js", "netsplit-web_bg.wasm", "cards.svg", "static"] {
        if !out_dir.join(file).exists() {
            return Err(format!("trunk build did not produce {file}"));
        }
    }
    Ok(Status::Passed)
}

/// A child process that runs `xtask build --api`. It writes to a log file, so that its output does not
/// interleave with that of the other steps.
struct BackgroundPageBuild {
    child: Child,
    log_path: PathBuf,
}

impl BackgroundPageBuild {
    fn spawn(flags: &[&str]) -> Result<Self> {
        let io_error = |error: std::io::Error| format!("`xtask build --api`: {error}");
        let log_path = target_dir().join("page.log");
        let log_file = File::create(&log_path).map_err(io_error)?;
        let xtask = std::env::current_exe().map_err(io_error)?;
        let mut build = command(&xtask.to_string_lossy());
        build
            .args(["build", "--api"])
            .args(flags)
            .stdout(log_file.try_clone().map_err(io_error)?)
            .stderr(log_file);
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_workflow_has_a_job_for_every_group() {
        let workflow = fs::read_to_string(root().join(".github/workflows/ci.yml")).unwrap();
        for (_, name, _) in GROUPS {
            assert!(workflow.contains(&format!("--all --only {name}\n")), "{name}");
        }
    }

    #[test]
    fn a_level_selects_its_groups_and_only_selects_one() {
        let count = |level, only| select_groups(level, only).map(|groups| groups.len());
        assert_eq!(
            [Level::Quick, Level::Default, Level::All].map(|level| count(level, None)),
            [Ok(2), Ok(3), Ok(6)]
        );
        assert_eq!(count(Level::All, Some("native")), Ok(1));
        assert!(count(Level::All, Some("lint")).unwrap_err().contains("lints, native"));
    }
}
