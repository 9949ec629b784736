//! Runs the browser tests and the other Node.js scripts in `tests/browser`.
//!
//! Tests run in parallel *lanes*. A lane is a Node.js process (`lane.mjs`) with one browser, which keeps
//! taking the next test file that no other lane has claimed. Afterwards, each failed test is retried alone.
//! If it passes then, it is reported as flaky and does not fail the run.
//!
//! The tests themselves use `node:test` and Playwright's library, and the lanes exist to save CPU time. For 10 files
//! of 6 tests that each click a button in a new profile, two at a time, the lanes' method takes 14 to 17 s of CPU
//! time in two runs, browser included. `node --test` alone takes 23 to 25 s, because it starts Node.js and a browser
//! for every file. `@playwright/test` 1.65 also keeps one browser for each process, but is no faster, at about 18 s.

use std::cmp::Reverse;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use crate::shell::{command, log, run};
use crate::workspace::{build_cli, root};
use crate::{Result, page, setup};

/// The folder of the browser tests, relative to the repository root.
pub const TESTS_FOLDER: &str = "tests/browser";
const TEST_SUFFIX: &str = ".test.mjs";
/// The number of lanes. With two, one can use the CPU while the other waits for its page.
const LANE_COUNT: usize = 2;
/// Gives a retry 25 minutes, in milliseconds.
const RETRY_TIMEOUT_FLAG: &str = "--test-timeout=1500000";

/// Environment variables, as pairs of name and value.
pub type EnvVars = Vec<(&'static str, OsString)>;

/// Returns the test files with these names, such as `story-editor`, or every file if there are no names.
pub(crate) fn select_test_files(names: &[String]) -> Result<Vec<String>> {
    let files = list_test_files(&root().join(TESTS_FOLDER))?;
    if names.is_empty() {
        return Ok(files);
    }
    let select = |name: &String| {
        let file = format!("{}{TEST_SUFFIX}", name.trim_end_matches(TEST_SUFFIX));
        let found = files.iter().find(|candidate| Path::new(&file).ends_with(candidate));
        found.cloned().ok_or_else(|| format!("unknown browser test `{name}`: {TESTS_FOLDER} has no {file}"))
    };
    names.iter().map(select).collect()
}

/// Runs test files in Chromium, given a [`page_environment`]. Returns the names of the flaky tests.
pub fn run_chromium_tests(files: &[String], env_vars: EnvVars) -> Result<Vec<String>> {
    run_with_retries(&root().join(TESTS_FOLDER), files, &with_cli(env_vars)?)
}

/// Runs the smoke test in another browser engine, which `env_vars` locates. Returns the names of the flaky
/// tests.
pub fn run_smoke_test(engine: &str, mut env_vars: EnvVars) -> Result<Vec<String>> {
    env_vars.extend([("ENGINE", engine.into()), ("NETSPLIT_DIST", page::dist().into())]);
    let folder = root().join(TESTS_FOLDER).join("engines");
    run_with_retries(&folder, &list_test_files(&folder)?, &with_cli(env_vars)?)
}

/// Runs a screenshot or benchmark script in [`TESTS_FOLDER`]. These use the full browser, not the headless
/// shell.
pub fn run_script(script: &str, args: &[String]) -> Result {
    let env_vars = with_cli(page_environment(setup::ensure_chrome()?)?)?;
    run(command("node").current_dir(root().join(TESTS_FOLDER)).arg(script).args(args).envs(env_vars))
}

/// Like [`run_script`], for a script that does not need the CLI.
pub fn run_page_script(script: &str, args: &[String]) -> Result {
    let env_vars = page_environment(setup::ensure_chrome()?)?;
    run(command("node").current_dir(root().join(TESTS_FOLDER)).arg(script).args(args).envs(env_vars))
}

/// Installs the browser driver. Returns the variables that tell the scripts where the browser and the page are.
pub(crate) fn page_environment(chrome: PathBuf) -> Result<EnvVars> {
    setup::ensure_npm_packages(TESTS_FOLDER, "the browser driver")?;
    Ok(vec![("CHROME", chrome.into()), ("NETSPLIT_DIST", page::dist().into())])
}

/// Builds the CLI, whose results the tests compare with the page's, and adds its path to `env_vars`.
fn with_cli(env_vars: EnvVars) -> Result<EnvVars> {
    Ok([env_vars, vec![("NETSPLIT_CLI", build_cli()?.into())]].concat())
}

/// Runs the test `files` in `folder`, then retries each failure alone. Stops at the first test that fails twice.
/// Returns the names of the flaky tests.
fn run_with_retries(folder: &Path, files: &[String], env_vars: &[(&str, OsString)]) -> Result<Vec<String>> {
    let node_command = || {
        let mut node = command("node");
        // If `NODE_TEST_CONTEXT` were inherited, Node.js would act as a child of another test runner.
        node.current_dir(folder).env_remove("NODE_TEST_CONTEXT").envs(env_vars.iter().cloned());
        node.args(["--test-reporter=spec", "--test-reporter-destination=stdout"]);
        // The unit tests below cause failures on purpose, which would look like real ones in the log.
        if cfg!(test) {
            node.stdout(Stdio::null());
        }
        node
    };
    let report = run_lanes(node_command, files, &folder.join("test-results"))?;
    let failures = parse_failures(files, &report);

    let mut flaky_tests = Vec::new();
    for (index, failure) in failures.iter().enumerate() {
        log(&format!("retrying alone: {failure}"));
        if run(node_command().args(["--test", RETRY_TIMEOUT_FLAG]).args(failure.retry_args())).is_err() {
            let note = match failures.len() - index - 1 {
                0 => String::new(),
                remaining => format!(" ({remaining} more failed and were not retried)"),
            };
            return Err(format!("failed twice: {failure}{note}"));
        }
        flaky_tests.push(failure.to_string());
    }
    Ok(flaky_tests)
}

/// Lists the test files in `folder`, largest first, so that the lanes finish at about the same time.
fn list_test_files(folder: &Path) -> Result<Vec<String>> {
    let mut files: Vec<String> = fs::read_dir(folder)
        .map_err(|error| format!("{}: {error}", folder.display()))?
        .flatten()
        .map(|entry| entry.file_name().to_string_lossy().into_owned())
        .filter(|name| name.ends_with(TEST_SUFFIX))
        .collect();
    files.sort_by_cached_key(|file| {
        let size = fs::metadata(folder.join(file)).map_or(0, |metadata| metadata.len());
        (Reverse(size), file.clone())
    });
    Ok(files)
}

/// Runs each file once, in one of the lanes. Returns the concatenated reports of all lanes.
fn run_lanes(node_command: impl Fn() -> Command, files: &[String], results_dir: &Path) -> Result<String> {
    let io_error = |error: std::io::Error| format!("{}: {error}", results_dir.display());
    // A lane claims a test file by creating a marker in this folder, so it must start out empty.
    if results_dir.exists() {
        fs::remove_dir_all(results_dir).map_err(io_error)?;
    }
    fs::create_dir_all(results_dir).map_err(io_error)?;

    let scripts_dir = root().join(TESTS_FOLDER);
    let mut lanes = Vec::new();
    for lane in 0..LANE_COUNT.min(files.len()) {
        let report_path = results_dir.join(format!("lane-{lane}.txt"));
        let mut node = node_command();
        node.arg(format!("--test-reporter={}", scripts_dir.join("outcomes.mjs").display()));
        node.arg(format!("--test-reporter-destination={}", report_path.display()));
        node.arg(scripts_dir.join("lane.mjs")).arg(results_dir).args(files);
        let child = node.spawn().map_err(|error| format!("`node` could not be started: {error}"))?;
        lanes.push((child, report_path));
    }

    let mut report = String::new();
    for (mut child, report_path) in lanes {
        // The exit status is not needed: if a lane crashes, its current file lacks an `ended` line and so
        // fails.
        child.wait().map_err(io_error)?;
        report += &fs::read_to_string(report_path).unwrap_or_default();
    }
    Ok(report)
}

/// Extracts the failures from a report written by `outcomes.mjs`. Each line has a file name, a tab and an
/// event:
///
/// - `failed`, a tab and a test name: that test failed.
/// - `broke`: the file failed to load, timed out or left an uncaught error.
/// - `ended`: all of the file's tests have run.
///
/// A file that broke or never ended counts as a single failure.
fn parse_failures(files: &[String], report: &str) -> Vec<Failure> {
    let mut failures = Vec::new();
    for file in files {
        let failure = |test_name: &str| Failure { file: file.clone(), test_name: test_name.into() };
        let events: Vec<&str> =
            report.lines().filter_map(|line| line.strip_prefix(file)?.strip_prefix('\t')).collect();
        let ran_to_completion = events.contains(&"ended") && !events.contains(&"broke");
        if ran_to_completion {
            failures.extend(events.iter().filter_map(|event| event.strip_prefix("failed\t")).map(failure));
        } else {
            // An empty test name stands for the whole file.
            failures.push(failure(""));
        }
    }
    failures
}

/// A failed test or test file.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Failure {
    file: String,
    /// Empty if the file failed as a whole.
    test_name: String,
}

impl Failure {
    /// Returns the arguments for `node --test` that select only this test or file.
    fn retry_args(&self) -> Vec<String> {
        let mut args = Vec::new();
        if !self.test_name.is_empty() {
            args.push(format!("--test-name-pattern=^{}$", escape_regex(&self.test_name)));
        }
        args.push(self.file.clone());
        args
    }
}

impl std::fmt::Display for Failure {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { file, test_name } = self;
        if test_name.is_empty() { f.write_str(file) } else { write!(f, "{file}: {test_name}") }
    }
}

/// Escapes the characters that are special in a JavaScript regular expression.
fn escape_regex(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        if r"\^$.*+?()[]{}|/".contains(character) {
            escaped.push('\\');
        }
        escaped.push(character);
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    const PASSING_FILE: &str = "import { test } from 'node:test';\ntest('passes', () => {});\n";
    /// The second test fails on its first run only. Its name needs escaping in a regular expression.
    const FLAKY_FILE: &str = "import { test } from 'node:test';
        import { existsSync, writeFileSync } from 'node:fs';
        test('also passes', () => {});
        test('flaky (a \"row\": 1 + 1)', () => {
          if (existsSync('marker')) return;
          writeFileSync('marker', '');
          throw new Error('first attempt');
        });\n";
    const FAILING_FILE: &str = "import { test } from 'node:test';
        test('fails', () => { throw new Error('always'); });\n";

    /// Creates a temporary folder from pairs of file name and content.
    fn create_folder(name: &str, files: &[(&str, &str)]) -> PathBuf {
        let folder = std::env::temp_dir().join(format!("netsplit-{name}-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        for (file, code) in files {
            fs::write(folder.join(file), code).unwrap();
        }
        folder
    }

    fn run_folder(folder: &Path) -> Result<Vec<String>> {
        run_with_retries(folder, &list_test_files(folder)?, &[])
    }

    #[test]
    fn a_name_or_a_path_selects_exactly_one_file() {
        let select = |name: &str| select_test_files(&[name.to_owned()]);
        for name in ["story", "story.test.mjs", "tests/browser/story.test.mjs"] {
            assert_eq!(select(name).unwrap(), ["story.test.mjs"]);
        }
        assert!(select("stor").unwrap_err().contains("has no stor.test.mjs"));
    }

    #[test]
    fn the_default_check_stays_within_its_budget_of_tests() {
        let read = |file: &String| fs::read_to_string(root().join(TESTS_FOLDER).join(file)).unwrap();
        let source: String = select_test_files(&[]).unwrap().iter().map(read).collect();
        let count = source.lines().filter(|line| line.trim_start().starts_with("test(")).count();
        assert!((1..=80).contains(&count), "{count} tests run by default. See tests/browser/slow.mjs");
    }

    #[test]
    fn test_that_passes_on_retry_is_reported_as_flaky() {
        let folder = create_folder("flaky", &[("a.test.mjs", PASSING_FILE), ("b.test.mjs", FLAKY_FILE)]);
        let flaky_tests = run_folder(&folder);
        fs::remove_dir_all(folder).unwrap();
        assert_eq!(flaky_tests.unwrap(), ["b.test.mjs: flaky (a \"row\": 1 + 1)"]);
    }

    #[test]
    fn test_that_fails_twice_fails_the_run() {
        let folder = create_folder("failing", &[("a.test.mjs", FLAKY_FILE), ("b.test.mjs", FAILING_FILE)]);
        let result = run_folder(&folder);
        fs::remove_dir_all(folder).unwrap();
        assert_eq!(result.unwrap_err(), "failed twice: b.test.mjs: fails");
    }

    #[test]
    fn file_that_does_not_finish_cleanly_fails_the_run() {
        for (case, code) in [
            ("load-error", "throw new Error('no');"),
            ("killed", "test('dies', () => { process.kill(process.pid, 'SIGKILL'); });"),
            (
                "uncaught-error",
                "test('throws later', () => { setImmediate(() => { throw new Error('late'); }); });
                test('waits', () => new Promise((done) => setTimeout(done, 50)));",
            ),
            ("hook-error", "test('passes', () => {}); after(() => { throw new Error('after'); });"),
        ] {
            let code = format!("import {{ after, test }} from 'node:test';\n{code}\n");
            let folder = create_folder(case, &[("a.test.mjs", &code), ("b.test.mjs", PASSING_FILE)]);
            let result = run_folder(&folder);
            fs::remove_dir_all(folder).unwrap();
            assert_eq!(result.unwrap_err(), "failed twice: a.test.mjs", "{case}");
        }
    }

    #[test]
    fn each_file_runs_once_and_hooks_do_not_leak_between_files() {
        // Each file's hook appends the file's letter to a shared log.
        let code = |letter: &str| {
            format!(
                "import {{ afterEach, test }} from 'node:test';
                import {{ appendFileSync }} from 'node:fs';
                afterEach(() => appendFileSync('log', '{letter}'));
                test('{letter}', () => {{}});\n"
            )
        };
        let files = ["a", "b", "c", "d", "e"].map(|letter| (format!("{letter}.test.mjs"), code(letter)));
        let files = files.each_ref().map(|(file, code)| (file.as_str(), code.as_str()));
        let folder = create_folder("once", &files);
        let flaky_tests = run_folder(&folder);
        let mut logged_letters = fs::read(folder.join("log")).unwrap();
        fs::remove_dir_all(folder).unwrap();
        logged_letters.sort_unstable();
        assert_eq!(flaky_tests, Ok(Vec::new()));
        assert_eq!(logged_letters, b"abcde");
    }
}
