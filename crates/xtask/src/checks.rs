//! `cargo xtask test`: every check in turn, all of them even if one fails, and a table of times at the end.
//!
//! The page is built and the browsers are installed beside the native build and tests: linker, wasm-opt and installer
//! use one core each.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::Child;
use std::thread;
use std::time::Instant;

use crate::{
    Outcome, PRODUCT, WHOLE, browser, cargo, command, javascript, page, renew, root, say, setup, size,
    target_dir,
};

/// For cargo: this tool, in the profile that it is already compiled in.
const TOOL: [&str; 4] = ["-p", "xtask", "--profile", "xtask"];

/// How one step ended.
enum End {
    Passed,
    /// Passed, but these tests only at their second try.
    Raced(Vec<String>),
    Failed(String),
    Skipped(String),
}

struct Steps(Vec<(&'static str, f64, End)>);

impl Steps {
    fn step(&mut self, name: &'static str, what: &str, body: impl FnOnce() -> Outcome<End>) {
        say(&format!("{name}: {what}"));
        let start = Instant::now();
        let end = body().unwrap_or_else(|error| {
            eprintln!("{error}");
            End::Failed(error)
        });
        self.0.push((name, start.elapsed().as_secs_f64(), end));
    }

    /// Two rows of steps at the same time, each of which keeps only one core busy.
    fn side_by_side(&mut self, one: impl FnOnce(&mut Self) + Send, other: impl FnOnce(&mut Self)) {
        let mut beside = Self(Vec::new());
        thread::scope(|scope| {
            scope.spawn(|| one(&mut beside));
            other(self);
        });
        self.0.append(&mut beside.0);
    }

    fn passed(&self, name: &str) -> bool {
        self.0.iter().any(|(step, _, end)| *step == name && matches!(end, End::Passed))
    }

    fn report(&self, start: Instant) -> Outcome {
        println!("\nstep             seconds  result");
        for (name, seconds, end) in &self.0 {
            let result = match end {
                End::Passed => "passed".to_owned(),
                End::Raced(tests) => format!("passed, {} of the tests only when run again", tests.len()),
                End::Failed(error) => format!("FAILED: {}", error.lines().next().unwrap_or_default()),
                End::Skipped(reason) => format!("skipped: {reason}"),
            };
            println!("{name:<15} {seconds:>8.1}  {result}");
        }
        println!("{:<15} {:>8.1}", "in all", start.elapsed().as_secs_f64());
        for (_, _, end) in &self.0 {
            if let End::Raced(tests) = end {
                println!("\nraces to mend (failed among others, passed alone):");
                tests.iter().for_each(|test| println!("  {test}"));
            }
        }
        match self.0.iter().filter(|(_, _, end)| matches!(end, End::Failed(_))).count() {
            0 => Ok(()),
            failed => Err(format!("{failed} of {} steps failed", self.0.len())),
        }
    }
}

/// Every check; `quick` leaves out the page.
pub fn run(quick: bool) -> Outcome {
    let start = Instant::now();
    setup::components()?;
    let mut steps = Steps(Vec::new());
    if quick {
        native_checks(&mut steps, "test");
        return steps.report(start);
    }
    // What is missing is found out now, not after twenty minutes.
    setup::wasm_target()?;
    setup::npm(page::TOOLS, "wasm-opt")?;
    let page = Beside::begin(&["build", "--api"], "page.log")?;
    setup::npm(browser::FOLDER, "the browser driver")?;
    setup::headless()?;
    let others = thread::spawn(|| (setup::firefox(), setup::webkit()));
    native_checks(&mut steps, WHOLE);
    steps.step("fuzz targets", "they compile without warnings", fuzz_targets);
    // The browsers then have the machine to themselves.
    steps.step("page", "the rest of cargo xtask build --api", || page.end().map(done));
    let (firefox, webkit) = others.join().map_err(|_| "setting up Firefox and WebKit panicked")?;
    if steps.passed("page") {
        steps.step("browser tests", "Chromium, driven by Node's test runner", || {
            browser::test(&[]).map(raced)
        });
        steps.side_by_side(
            |steps| steps.step("size", "what the page weighs", || size::report(true).map(done)),
            |steps| {
                steps.step("firefox", "a short visit in Firefox", || engine("firefox", firefox));
                steps.step("webkit", "a short visit in WebKit, Safari's engine", || engine("webkit", webkit));
            },
        );
        steps.step("trunk", "trunk build, from the same index.html", trunk);
    }
    steps.report(start)
}

/// The checks that need no browser: formatting, lints and native tests, compiled in this Cargo profile.
fn native_checks(steps: &mut Steps, profile: &str) {
    steps.step("format", "rustfmt --check", || {
        renew::format(&["--check"]).map(done).map_err(|error| format!("`cargo xtask fmt` formats: {error}"))
    });
    steps.step("javascript", "ESLint and tsc --checkJs", || javascript::check(&root()).map(done));
    steps.step("lints", "cargo clippy, warnings are errors", || {
        // In the tests' profiles, so that macros and build scripts are compiled once for both.
        clippy(&[&["--profile", profile, "--all-targets"], &PRODUCT[..]].concat())?;
        clippy(&[&["--all-targets"], &TOOL[..]].concat()).map(done)
    });
    steps.step("native build", "cargo test --workspace --no-run", || {
        crate::run(cargo().args(["test", "--profile", profile, "--no-run"]).args(PRODUCT)).map(done)
    });
    steps.step("native tests", "cargo test --workspace", || {
        let product =
            crate::run(cargo().args(["test", "--profile", profile, "--no-fail-fast"]).args(PRODUCT));
        let tool = crate::run(cargo().arg("test").args(TOOL));
        product.and(tool).map(done)
    });
}

fn clippy(args: &[&str]) -> Outcome {
    crate::run(cargo().args(["clippy", "--keep-going"]).args(args).args(["--", "-D", "warnings"]))
}

/// Lints the fuzz targets, which are outside the workspace.
fn fuzz_targets() -> Outcome<End> {
    let manifest = "crates/scenario/fuzz/Cargo.toml";
    let target = target_dir().join("fuzz");
    clippy(&["--manifest-path", manifest, "--no-default-features", "--target-dir", &target.to_string_lossy()])
        .map(done)
}

/// This tool once more, at the same time; what it says is told when it has ended.
struct Beside {
    child: Child,
    log: PathBuf,
}

impl Beside {
    fn begin(args: &[&str], log: &str) -> Outcome<Self> {
        let trouble = |error: std::io::Error| format!("`xtask {}`: {error}", args.join(" "));
        let log = target_dir().join(log);
        let file = File::create(&log).map_err(trouble)?;
        let tool = std::env::current_exe().map_err(trouble)?;
        let mut command = command(&tool.to_string_lossy());
        command.args(args).stdout(file.try_clone().map_err(trouble)?).stderr(file);
        Ok(Self { child: command.spawn().map_err(trouble)?, log })
    }

    fn end(mut self) -> Outcome {
        let status = self.child.wait().map_err(|error| error.to_string())?;
        print!("{}", fs::read_to_string(&self.log).unwrap_or_default());
        if status.success() { Ok(()) } else { Err(format!("building the page failed ({status})")) }
    }
}

/// It does not outlive a check that has ended early.
impl Drop for Beside {
    fn drop(&mut self) {
        let _ = self.child.kill();
    }
}

fn done((): ()) -> End {
    End::Passed
}

fn raced(tests: Vec<String>) -> End {
    if tests.is_empty() { End::Passed } else { End::Raced(tests) }
}

/// The test of another engine, where there is one.
fn engine(name: &str, found: Outcome<Vec<(&'static str, PathBuf)>>) -> Outcome<End> {
    match found {
        Ok(environment) => browser::engine(name, environment).map(raced),
        Err(reason) => Ok(End::Skipped(reason)),
    }
}

fn trunk() -> Outcome<End> {
    if setup::on_path("trunk").is_none() {
        return Ok(End::Skipped("trunk is not installed here (`cargo install trunk`)".into()));
    }
    let out = target_dir().join("trunk-dist");
    crate::run(command("trunk").args(["build", "--dist"]).arg(&out))?;
    for file in ["index.html", "netsplit-web.js", "netsplit-web_bg.wasm", "static"] {
        if !out.join(file).exists() {
            return Err(format!("trunk build left no {file}"));
        }
    }
    Ok(End::Passed)
}
