//! The tests in real browsers, and whatever else runs in their folder. A test that fails is run once more, alone, after
//! all others: one that passes then has raced, and says nothing against the page.

use std::fs;
use std::path::{Path, PathBuf};

use crate::{Outcome, cli, command, page, root, run, say, setup};

/// Where the tests are.
pub const FOLDER: &str = "tests/browser";

/// A test that failed: its file, and its name (empty: the file as a whole).
#[derive(Clone, Debug, PartialEq, Eq)]
struct Failure {
    file: String,
    name: String,
}

impl Failure {
    fn read(line: &str) -> Option<Self> {
        let (file, name) = line.split_once('\t')?;
        Some(Self { file: file.into(), name: name.into() })
    }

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
pub fn test() -> Outcome<Vec<String>> {
    let environment = environment(setup::headless()?)?;
    let folder = root().join(FOLDER);
    judge(&folder, &tests(&folder)?, &environment)
}

/// The short test in another engine than Chromium's; `environment` says where that is.
pub fn engine(name: &str, mut environment: Vec<(&'static str, PathBuf)>) -> Outcome<Vec<String>> {
    environment.push(("ENGINE", name.into()));
    environment.extend(self::environment(setup::headless()?)?);
    let folder = root().join(FOLDER).join("engines");
    judge(&folder, &tests(&folder)?, &environment)
}

/// The files of a folder's tests.
fn tests(folder: &Path) -> Outcome<Vec<String>> {
    let mut files: Vec<String> = fs::read_dir(folder)
        .map_err(|error| format!("{}: {error}", folder.display()))?
        .flatten()
        .map(|entry| entry.file_name().to_string_lossy().into_owned())
        .filter(|name| name.ends_with(".test.mjs"))
        .collect();
    files.sort();
    Ok(files)
}

/// Runs tests of a folder, and those that fail once more.
fn judge(folder: &Path, files: &[String], environment: &[(&str, PathBuf)]) -> Outcome<Vec<String>> {
    let results = folder.join("test-results");
    fs::create_dir_all(&results).map_err(|error| format!("{}: {error}", results.display()))?;
    let told = results.join("failures.txt");
    let outcome = node_test(folder, environment, files, &told);
    let lines = fs::read_to_string(&told).unwrap_or_default();
    let Err(trouble) = outcome else { return Ok(Vec::new()) };
    let failures: Vec<Failure> = lines.lines().filter_map(Failure::read).collect();
    if failures.is_empty() {
        // Node itself failed: that is no race.
        return Err(trouble);
    }
    let mut raced = Vec::new();
    for (done, failure) in failures.iter().enumerate() {
        say(&format!("once more, alone: {failure}"));
        if node_test(folder, environment, &failure.args(), &told).is_err() {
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

fn node_test(folder: &Path, environment: &[(&str, PathBuf)], args: &[String], told: &Path) -> Outcome {
    let reporter = root().join(FOLDER).join("failures.mjs");
    run(command("node")
        .current_dir(folder)
        // Two files at a time: one waits for its page while the other works. The timeout is for a whole file.
        .args(["--test", "--test-timeout=1500000", "--test-concurrency=2"])
        .args(["--test-reporter=spec", "--test-reporter-destination=stdout"])
        .arg(format!("--test-reporter={}", reporter.display()))
        .arg(format!("--test-reporter-destination={}", told.display()))
        .args(args)
        // A test of this very tool is no part of a test run of Node's.
        .env_remove("NODE_TEST_CONTEXT")
        .envs(environment.iter().map(|(name, value)| (name, value))))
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
        let raced = judge(&folder, &tests(&folder).unwrap(), &[]);
        fs::remove_dir_all(folder).unwrap();
        assert_eq!(raced.unwrap(), ["b.test.mjs: races (a \"row\": 1 + 1)"]);
    }

    #[test]
    fn what_fails_twice_is_not_forgiven() {
        let folder = folder("broken", &[("a.test.mjs", RACES), ("b.test.mjs", BROKEN)]);
        let outcome = judge(&folder, &tests(&folder).unwrap(), &[]);
        fs::remove_dir_all(folder).unwrap();
        assert_eq!(outcome.unwrap_err(), "failed twice: b.test.mjs: broken");
    }

    #[test]
    fn a_file_that_does_not_load_is_not_forgiven() {
        let folder = folder("unloaded", &[("a.test.mjs", "throw new Error('no');\n"), ("b.test.mjs", FINE)]);
        let outcome = judge(&folder, &tests(&folder).unwrap(), &[]);
        fs::remove_dir_all(folder).unwrap();
        assert_eq!(outcome.unwrap_err(), "failed twice: a.test.mjs");
    }
}
