//! The tests in real browsers, and whatever else runs in their folder. A test that fails is run once more, alone, after
//! all others: one that passes then has raced, and says nothing against the page.

use std::cmp::Reverse;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use crate::{Outcome, cli, command, page, root, run, say, setup};

/// Where the tests are.
pub const FOLDER: &str = "tests/browser";
/// Files that run at a time: one waits for its page while the other works.
const LANES: usize = 2;

/// A test that failed: its file, and its name (empty: the file as a whole).
#[derive(Clone, Debug, PartialEq, Eq)]
struct Failure {
    file: String,
    name: String,
}

impl Failure {
    /// What makes Node run this one and no other.
    fn args(&self) -> Vec<String> {
        let mut args = Vec::new();
        if !self.name.is_empty() {
            args.push(format!("--test-name-pattern=^{}$", escape(&self.name)));
        }
        args.push(self.file.clone());
        args
    }
}

impl std::fmt::Display for Failure {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { file, name } = self;
        if name.is_empty() { f.write_str(file) } else { write!(f, "{file}: {name}") }
    }
}

/// A text as a regular expression of JavaScript that matches it.
fn escape(text: &str) -> String {
    let mut out = String::new();
    for letter in text.chars() {
        if r"\^$.*+?()[]{}|/".contains(letter) {
            out.push('\\');
        }
        out.push(letter);
    }
    out
}

/// Every test; the names of those that failed once and passed alone.
pub fn test(variables: &[(&'static str, &str)]) -> Outcome<Vec<String>> {
    let mut environment = environment(setup::headless()?)?.to_vec();
    environment.extend(variables.iter().map(|(name, value)| (*name, PathBuf::from(value))));
    judge("chromium", &root().join(FOLDER), &environment)
}

/// The short test in another engine than Chromium's; `environment` says where that is.
pub fn engine(name: &str, mut environment: Vec<(&'static str, PathBuf)>) -> Outcome<Vec<String>> {
    environment.push(("ENGINE", name.into()));
    environment.extend(self::environment(setup::headless()?)?);
    judge(name, &root().join(FOLDER).join("engines"), &environment)
}

/// The files of a folder's tests. The longest come first, so that no lane is left alone with one at the end.
fn tests(folder: &Path) -> Outcome<Vec<String>> {
    let mut files: Vec<String> = fs::read_dir(folder)
        .map_err(|error| format!("{}: {error}", folder.display()))?
        .flatten()
        .map(|entry| entry.file_name().to_string_lossy().into_owned())
        .filter(|name| name.ends_with(".test.mjs"))
        .collect();
    files.sort_by_cached_key(|file| {
        (Reverse(fs::metadata(folder.join(file)).map_or(0, |file| file.len())), file.clone())
    });
    Ok(files)
}

/// Runs tests of a folder, and those that fail once more. `name` keeps its notes apart from those of a run beside it.
fn judge(name: &str, folder: &Path, environment: &[(&str, PathBuf)]) -> Outcome<Vec<String>> {
    let node = || {
        let mut node = command("node");
        // A test of this very tool is no part of a test run of Node's.
        node.current_dir(folder).env_remove("NODE_TEST_CONTEXT").envs(environment.iter().cloned());
        node.args(["--test-reporter=spec", "--test-reporter-destination=stdout"]);
        // What such a test has fail on purpose would read like a failure of the check.
        if cfg!(test) {
            node.stdout(Stdio::null());
        }
        node
    };
    let files = tests(folder)?;
    let outcomes = in_lanes(node, &files, &folder.join("test-results").join(name))?;
    let failures = failures(&files, &outcomes);
    let mut raced = Vec::new();
    for (done, failure) in failures.iter().enumerate() {
        say(&format!("once more, alone: {failure}"));
        if run(node().args(["--test", "--test-timeout=1500000"]).args(failure.args())).is_err() {
            let rest = match failures.len() - done - 1 {
                0 => String::new(),
                more => format!(" ({more} more that failed were not tried again)"),
            };
            return Err(format!("failed twice: {failure}{rest}"));
        }
        raced.push(failure.to_string());
    }
    Ok(raced)
}

/// Runs each file once (`lane.mjs`), and gives what `outcomes.mjs` has written.
fn in_lanes(node: impl Fn() -> Command, files: &[String], results: &Path) -> Outcome<String> {
    let trouble = |error: std::io::Error| format!("{}: {error}", results.display());
    if results.exists() {
        fs::remove_dir_all(results).map_err(trouble)?;
    }
    fs::create_dir_all(results).map_err(trouble)?;
    let scripts = root().join(FOLDER);
    let mut lanes = Vec::new();
    for lane in 0..LANES.min(files.len()) {
        let told = results.join(format!("lane-{lane}.txt"));
        let mut node = node();
        node.arg(format!("--test-reporter={}", scripts.join("outcomes.mjs").display()));
        node.arg(format!("--test-reporter-destination={}", told.display()));
        node.arg(scripts.join("lane.mjs")).arg(results).args(files);
        lanes.push((node.spawn().map_err(|error| format!("`node` could not be started: {error}"))?, told));
    }
    let mut outcomes = String::new();
    for (mut lane, told) in lanes {
        // How it has ended does not count: a file of which it has told no end has failed.
        lane.wait().map_err(trouble)?;
        outcomes += &fs::read_to_string(told).unwrap_or_default();
    }
    Ok(outcomes)
}

/// What has failed, by the lines of `outcomes.mjs`: a file that has not come to a good end, else each of its tests that failed.
fn failures(files: &[String], outcomes: &str) -> Vec<Failure> {
    let mut failures = Vec::new();
    for file in files {
        let failure = |name: &str| Failure { file: file.clone(), name: name.into() };
        let told: Vec<&str> =
            outcomes.lines().filter_map(|line| line.strip_prefix(file)?.strip_prefix('\t')).collect();
        if told.contains(&"ended") && !told.contains(&"broke") {
            failures.extend(told.iter().filter_map(|line| line.strip_prefix("failed\t")).map(failure));
        } else {
            failures.push(failure(""));
        }
    }
    failures
}

/// What the scripts need: a browser, the page, the command line beside it (tests compare the two).
fn environment(chrome: PathBuf) -> Outcome<[(&'static str, PathBuf); 3]> {
    setup::npm(FOLDER, "the browser driver")?;
    Ok([("CHROME", chrome), ("NETSPLIT_DIST", page::dist()), ("NETSPLIT_CLI", cli()?)])
}

/// Runs a script of the tests' folder with what it needs. Pictures and benchmarks are made in the whole browser.
pub fn script(args: &[String]) -> Outcome {
    let environment = environment(setup::chrome()?)?;
    run(command("node").current_dir(root().join(FOLDER)).args(args).envs(environment))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn folder(name: &str, files: &[(&str, &str)]) -> PathBuf {
        let folder = std::env::temp_dir().join(format!("netsplit-{name}-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        for (file, text) in files {
            fs::write(folder.join(file), text).unwrap();
        }
        folder
    }

    const FINE: &str = "import { test } from 'node:test';\ntest('fine', () => {});\n";
    /// Fails until its mark is there.
    const RACES: &str = "import { test } from 'node:test';
        import { existsSync, writeFileSync } from 'node:fs';
        test('fine too', () => {});
        test('races (a \"row\": 1 + 1)', () => {
          if (existsSync('mark')) return;
          writeFileSync('mark', '');
          throw new Error('too soon');
        });\n";
    const BROKEN: &str = "import { test } from 'node:test';
        test('broken', () => { throw new Error('always'); });\n";

    #[test]
    fn what_fails_once_has_raced_and_is_named() {
        let folder = folder("raced", &[("a.test.mjs", FINE), ("b.test.mjs", RACES)]);
        let raced = judge("test", &folder, &[]);
        fs::remove_dir_all(folder).unwrap();
        assert_eq!(raced.unwrap(), ["b.test.mjs: races (a \"row\": 1 + 1)"]);
    }

    #[test]
    fn what_fails_twice_is_not_forgiven() {
        let folder = folder("broken", &[("a.test.mjs", RACES), ("b.test.mjs", BROKEN)]);
        let outcome = judge("test", &folder, &[]);
        fs::remove_dir_all(folder).unwrap();
        assert_eq!(outcome.unwrap_err(), "failed twice: b.test.mjs: broken");
    }

    #[test]
    fn a_file_that_comes_to_no_good_end_is_not_forgiven() {
        for (name, text) in [
            ("unloaded", "throw new Error('no');"),
            ("killed", "test('dies', () => { process.kill(process.pid, 'SIGKILL'); });"),
            (
                "uncaught",
                "test('leaves', () => { setImmediate(() => { throw new Error('late'); }); });
                test('waits', () => new Promise((done) => setTimeout(done, 50)));",
            ),
            ("untidy", "test('fine', () => {}); after(() => { throw new Error('after'); });"),
        ] {
            let text = format!("import {{ after, test }} from 'node:test';\n{text}\n");
            let folder = folder(name, &[("a.test.mjs", &text), ("b.test.mjs", FINE)]);
            let outcome = judge("test", &folder, &[]);
            fs::remove_dir_all(folder).unwrap();
            assert_eq!(outcome.unwrap_err(), "failed twice: a.test.mjs", "{name}");
        }
    }

    #[test]
    fn each_file_runs_once_and_its_hooks_are_its_own() {
        let text = |name: &str| {
            format!(
                "import {{ afterEach, test }} from 'node:test';
                import {{ appendFileSync }} from 'node:fs';
                afterEach(() => appendFileSync('ran', '{name}'));
                test('{name}', () => {{}});\n"
            )
        };
        let files = ["a", "b", "c", "d", "e"].map(|name| (format!("{name}.test.mjs"), text(name)));
        let folder = folder("once", &files.each_ref().map(|(file, text)| (file.as_str(), text.as_str())));
        let raced = judge("test", &folder, &[]);
        let mut ran = fs::read(folder.join("ran")).unwrap();
        fs::remove_dir_all(folder).unwrap();
        ran.sort_unstable();
        assert_eq!((raced.unwrap(), &ran[..]), (Vec::new(), &b"abcde"[..]));
    }
}
