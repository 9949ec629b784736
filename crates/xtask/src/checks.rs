//! Implements `cargo xtask test`: decides which checks run, and in which order.
//!
//! The page is built in the background, during the lints and the native tests. This saves time, because each of
//! those has phases that use only one core.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::Child;
use std::time::Instant;

use crate::browser::EnvVars;
use crate::shell::{command, run};
use crate::steps::{Status, Steps, passed, passed_or_flaky};
use crate::workspace::{ALL_CASES, CHECK_PROFILE, JIT_INTERPRETER, root, target_dir};
use crate::{Result, browser, javascript, lints, native_tests, renew, setup, wasm};

/// How much `cargo xtask test` checks. Each level includes the groups of the one before.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// `--quick`, which compiles incrementally and needs no browser.
    Quick,
    /// The default: a gate that catches most mistakes. It samples the tests, and uses the page that `serve` builds.
    Default,
    /// `--all`, which runs every test, and opens the released page in the full browser.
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

/// Runs the checks of a level, or only one group of them. `browser_tests` can name files, which then run in full.
pub fn run_checks(level: Level, only: Option<&str>, browser_tests: &[String]) -> Result {
    let start = Instant::now();
    let groups = select_groups(level, only)?;
    let profile = if level == Level::Quick { "test" } else { CHECK_PROFILE };
    let runs_all = level == Level::All;

    // Set up the required tools first, so that a missing one fails now and not after twenty minutes.
    setup::ensure_rustfmt_and_clippy()?;
    setup::ensure_wasm_target()?;
    if runs_all && groups.contains(&Group::Native) {
        setup::ensure_python()?;
    }
    let start_browser_checks = || BrowserChecks::start(runs_all, browser_tests);
    let browser_checks = groups.contains(&Group::Browser).then(start_browser_checks).transpose()?;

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
        steps.run("native build", "cargo test --no-run", || {
            native_tests::build(profile, runs_all).map(|built| programs = built).map(passed)
        });
        if steps.has_passed("native build") {
            steps.run("native tests", "the test programs, several at a time", || {
                native_tests::run_tests(programs, profile, runs_all).map(passed)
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
        steps.run("frontends", "cargo clippy, without the tests", || lints::frontends(profile).map(passed));
        steps.run("rustdoc", "cargo doc, warnings are errors", || lints::rustdoc(profile).map(passed));
        steps.run("fuzz targets", "cargo clippy, warnings are errors", || lints::fuzz_targets().map(passed));
        steps.run("benchmarks", "cargo build", || lints::benchmarks().map(passed));
    }
    if let Some(browser_checks) = browser_checks {
        browser_checks.run(&mut steps);
    }
    if runs_all && browser_tests.is_empty() && steps.has_passed("page") {
        steps.run("size", "download size limits", || browser::run_page_script("size.mjs", &[]).map(passed));
        steps.run("firefox", "smoke test in Firefox", || smoke_test("firefox", setup::ensure_firefox()));
        steps.run("webkit", "smoke test in Safari's engine", || smoke_test("webkit", setup::ensure_webkit()));
    }
    if groups.contains(&Group::Trunk) {
        steps.run("trunk", "trunk build, from the same index.html", check_trunk_build);
    }
    steps.report(start)
}

/// The browser tests that wait for the page's build.
struct BrowserChecks {
    page_build: BackgroundPageBuild,
    files: Vec<String>,
    env_vars: EnvVars,
}

impl BrowserChecks {
    fn start(runs_all: bool, names: &[String]) -> Result<Self> {
        let files = browser::select_test_files(names)?;
        let page_build = BackgroundPageBuild::spawn(if runs_all { &[] } else { &["--fast", "--split"] })?;
        let chrome = if runs_all { setup::ensure_chrome() } else { setup::ensure_headless_chrome() };
        let mut env_vars = browser::page_environment(chrome?)?;
        env_vars.extend((runs_all || !names.is_empty()).then(|| (ALL_CASES.0, ALL_CASES.1.into())));
        env_vars.extend((!runs_all).then(|| ("NETSPLIT_FAST_PAGE", "1".into())));
        Ok(Self { page_build, files, env_vars })
    }

    fn run(self, steps: &mut Steps) {
        steps.run("page", "waiting for the page and the API", || self.page_build.wait().map(passed));
        if steps.has_passed("page") {
            steps.run("browser tests", "Chromium, driven by Node's test runner", || {
                browser::run_chromium_tests(&self.files, self.env_vars).map(passed_or_flaky)
            });
        }
    }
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
    for file in ["index.html", "netsplit-web.js", "netsplit-web_bg.wasm", "cards.en.svg", "static"] {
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
