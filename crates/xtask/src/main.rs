//! The repository's task runner, invoked as `cargo xtask COMMAND`. See [`USAGE`] for the commands.
//!
//! Building the web page into `dist/`:
//!
//! - [`page`] runs the build, and assembles the results of the modules below.
//! - [`wasm`] compiles a crate to WebAssembly, generates its bindings and optimizes it.
//! - [`split`] splits the WebAssembly into a main module and the parts that load on demand.
//! - [`entry_page`] generates `index.html`, using [`html`] for Trunk's tags and the content security policy.
//! - [`languages`] writes the translations and glossaries.
//! - [`gallery`] loads the built-in scenarios. [`cards`] draws their thumbnails, and [`scenario_pages`]
//!   writes a static page for each.
//! - [`preview`] generates the metadata for link previews.
//! - [`embed_script`] bundles the scripts for figures and embeds.
//! - [`manual`] renders `docs/`, [`editor`] bundles the code editor, and [`offline`] prepares the page for offline use.
//!
//! Testing and maintenance:
//!
//! - [`checks`] implements `cargo xtask test`, as [`steps`] that use [`lints`], [`javascript`],
//!   [`native_tests`] and [`browser`].
//! - [`soak`] implements the long test runs.
//! - [`renew`] formats the code and updates the generated files.
//!
//! Support: [`setup`] installs missing tools, [`shell`] runs programs, and [`workspace`] has the Cargo paths.

mod browser;
mod cards;
mod checks;
mod editor;
mod embed_script;
mod entry_page;
mod esbuild;
mod excerpts;
mod gallery;
mod html;
mod interpreter;
mod javascript;
mod languages;
mod lints;
mod manual;
mod native_tests;
mod offline;
mod page;
mod preview;
mod program;
mod renew;
mod scenario_pages;
mod scorecards;
mod setup;
mod shell;
mod sitemap;
mod soak;
mod split;
mod steps;
mod wasm;
mod workspace;

use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::process::ExitCode;

use crate::checks::Level;
use crate::shell::{cargo, log, run};
use crate::wasm::BuildMode;

/// A result whose error is a message to print in the terminal.
type Result<T = (), E = String> = std::result::Result<T, E>;

const USAGE: &str = "\
Usage: cargo xtask COMMAND

Build:
  serve [--port N] [--release]  Build the page and serve it on localhost
  build [OPTIONS]               Build the page into dist/, ready for any static host
                                --api: also build the JavaScript API into dist/api/
                                --url URL: the site's public URL, for the sitemap and the preview images
                                --fast: build incrementally, as `serve` does
                                --fast --split: also load the systems on demand, as a release does
  bundle                        Build the page into target/bundle/, instead of dist/
                                (the netsplit command's `page` feature runs this)
  gallery FOLDER                Write the translations, thumbnails and static pages (Trunk runs this)
  shots [NAME…]                 Take screenshots for tests/browser/shots/ and the README

Test:
  test [OPTIONS]                Check formatting and lints, then run a sample of the native and browser tests
                                --quick: skip the browser, and compile incrementally
                                --all: run every check, with the optimized page in the full browser (needs Python 3)
                                --only GROUP: run one of lints, native, browser, wasmtime, extras and trunk
                                --only browser NAME…: run every test in tests/browser/NAME.test.mjs
  test SYSTEM                   Run all native tests of one system, such as kafka
  soak [SECONDS] [ARGS]         Run random fault schedules for SECONDS per algorithm (default: 60). Then, unless
                                SECONDS is 0, run the other tests with all seeds, fault matrix cells and lessons
  theory                        Compare results with queueing theory, ten million jobs each (takes minutes)
  promql DIR [--verbose]        Run the PromQL test files in DIR, such as Prometheus's own. Fails if a case does
                                --verbose: also list the unsupported cases
  isolation FILE...             Replay recordings from PostgreSQL and MySQL (see docs/sql.md). Fails if a case does
  fmt                           Format all Rust code
  renew                         Format, then update the trace hashes, accepted names, snapshots and generated docs

Measure:
  bench [ARGS]                  Compare the engine's speed with other simulators
  bench features [PATTERN]      Time each feature at a usual size and at ten times that, through each interface
  bench checkers                Compare the linearizability checker's speed with other checkers
  search [FILTER]               Measure how many planted bugs the search for failures finds, and check that it
                                finds nothing in the correct systems (takes half an hour or more)
                                FILTER: run only one of the two, `planted_bugs` or `correct_systems`
  frames                        Measure frame times in the browser for large runs, such as 1,000 nodes with
                                10,000 messages, 100 Raft nodes, or Kafka at 50,000 records per second.
                                Then measure the speed and memory of the web shop design
  start [DIST…]                 Measure a first visit's time to first paint, animation and response, on slow
                                networks and a slow CPU. With DIST folders, compare those builds in alternation
  seek                          Measure seeking in a run of a million events, natively and in the browser
  size [--no-fail]              Report the download size of first visits, and of each part
                                --no-fail: succeed even if a size limit is exceeded
";

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let result = match args.split_first() {
        Some((command, rest)) => dispatch(command, rest),
        None => Err(USAGE.into()),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("{message}");
            ExitCode::FAILURE
        }
    }
}

fn dispatch(command: &str, args: &[String]) -> Result {
    let mut flags = Flags(args.to_vec());
    match command {
        "serve" => serve(flags),
        "build" => {
            let with_api = flags.take("--api");
            let site_url = flags.take_value("--url")?.map(|url| preview::parse_site_url(&url)).transpose()?;
            let mode = match (flags.take("--fast"), flags.take("--split")) {
                (true, false) => BuildMode::Fast,
                (true, true) => BuildMode::FastSplit,
                (false, _) => BuildMode::Release,
            };
            flags.finish()?;
            page::build(mode, site_url.as_deref())?;
            if with_api { page::build_api(mode) } else { Ok(()) }
        }
        "bundle" => {
            flags.finish()?;
            page::build_into(&workspace::target_dir().join("bundle"), BuildMode::Release, None)
        }
        "test" => test(flags),
        "fmt" => {
            flags.finish()?;
            renew::rustfmt(&[])
        }
        "renew" => {
            flags.finish()?;
            renew::update_generated_files()
        }
        "gallery" => {
            let trunk_staging = std::env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
            let folder = args.first().map(PathBuf::from).or(trunk_staging);
            let folder = folder.ok_or("gallery: missing the FOLDER argument")?;
            // Node.js runs in the workspace root, so it needs an absolute path.
            let folder = std::path::absolute(folder).map_err(|error| error.to_string())?;
            page::write_assets_for_trunk(&folder)
        }
        "shots" => {
            page::build(BuildMode::Release, None)?;
            browser::run_script("shots.mjs", args)
        }
        "size" => {
            let enforce_limits = !flags.take("--no-fail");
            flags.finish()?;
            page::build(BuildMode::Release, None)?;
            browser::run_page_script(
                "size.mjs",
                &Vec::from_iter((!enforce_limits).then(|| "--no-fail".to_owned())),
            )
        }
        "bench" => bench(args),
        "frames" => {
            flags.finish()?;
            page::build(BuildMode::Release, None)?;
            browser::run_script("frames.mjs", &[])?;
            browser::run_script("shop.mjs", &[])
        }
        "start" => measure_startup(args),
        "seek" => {
            flags.finish()?;
            measure_seeking()
        }
        "soak" => soak::run(args),
        "search" => soak::search(args),
        "promql" => check_promql(flags),
        "isolation" => check_isolation(args),
        "theory" => soak::theory(),
        "help" | "--help" | "-h" => {
            print!("{USAGE}");
            Ok(())
        }
        other => Err(format!("unknown command `{other}`\n\n{USAGE}")),
    }
}

fn serve(mut flags: Flags) -> Result {
    let port = flags.take_value("--port")?.map(|port| port.parse::<u16>()).transpose();
    let port = port.map_err(|_| "--port must be a number below 65536")?;
    let mode = if flags.take("--release") { BuildMode::Release } else { BuildMode::Fast };
    flags.finish()?;

    page::build(mode, None)?;
    let listener = netsplit_serve::listen(Ipv4Addr::LOCALHOST.into(), port)?;
    let address = listener.local_addr().map_err(|error| error.to_string())?;
    log(&format!("serve: open http://{address}/ (stop with Ctrl-C)"));
    netsplit_serve::serve(listener, netsplit_serve::Files::folder(page::dist()))
}

fn test(mut flags: Flags) -> Result {
    if flags.0.first().is_some_and(|first| !first.starts_with('-')) {
        let system = flags.0.remove(0);
        flags.finish()?;
        return native_tests::run_system(&system);
    }
    let level = match (flags.take("--quick"), flags.take("--all")) {
        (true, true) => return Err("--quick and --all cannot be used together".into()),
        (true, false) => Level::Quick,
        (false, false) => Level::Default,
        (false, true) => Level::All,
    };
    let only = flags.take_value("--only")?;
    let is_file_name = |arg: &mut String| only.as_deref() == Some("browser") && !arg.starts_with('-');
    let browser_tests: Vec<String> = flags.0.extract_if(.., is_file_name).collect();
    flags.finish()?;
    checks::run_checks(level, only.as_deref(), &browser_tests)
}

/// Runs a folder of PromQL test files.
fn check_promql(mut flags: Flags) -> Result {
    let verbose = flags.take("--verbose").then_some("--verbose");
    let [folder] = &flags.0[..] else { return Err(format!("promql requires one folder\n\n{USAGE}")) };
    // Cargo runs in the workspace root, so it needs an absolute path.
    let folder = std::path::absolute(folder).map_err(|error| error.to_string())?;
    let mut command = cargo();
    command.args(["run", "--quiet", "--package", "netsplit-promql", "--example", "conformance", "--"]);
    run(command.arg(folder).args(verbose))
}

/// Replays recordings of SQL sessions.
fn check_isolation(files: &[String]) -> Result {
    if files.is_empty() || files.iter().any(|file| file.starts_with('-')) {
        return Err(format!("isolation requires one or more files, and has no options\n\n{USAGE}"));
    }
    let mut command = cargo();
    command.args(["run", "--quiet", "--package", "netsplit-sql", "--example", "isolation", "--"]);
    for file in files {
        command.arg(std::path::absolute(file).map_err(|error| error.to_string())?);
    }
    run(&mut command)
}

/// Runs the benchmark of features, or one in `crates/bench`, which has its own workspace.
fn bench(args: &[String]) -> Result {
    let run_package = |package: &str, args: &[String]| {
        log(&format!("bench: building and running {package} in release mode"));
        let mut command = cargo();
        command.args(["run", "--release", "--package", package]);
        command.arg("--manifest-path").arg(workspace::root().join("crates/bench/Cargo.toml"));
        run(command.arg("--").args(args))
    };
    match args {
        [first, rest @ ..] if first == "checkers" => run_package("netsplit-bench-checkers", rest),
        [first, rest @ ..] if first == "features" => {
            page::build(BuildMode::Release, None)?;
            page::build_api(BuildMode::Release)?;
            run(cargo().args(["build", "--release", "--package", "netsplit-cli"]))?;
            browser::run_page_script("speed/main.mjs", rest)
        }
        _ => run_package("netsplit-bench", args),
    }
}

/// Measures the startup of the builds in `dist_folders`, or of a fresh build if there are none.
fn measure_startup(dist_folders: &[String]) -> Result {
    if dist_folders.is_empty() {
        page::build(BuildMode::Release, None)?;
    }
    // The script runs in another directory, so it needs absolute paths.
    let current_dir = std::env::current_dir().map_err(|error| error.to_string())?;
    let absolute_paths: Vec<String> =
        dist_folders.iter().map(|folder| current_dir.join(folder).display().to_string()).collect();
    browser::run_page_script("start.mjs", &absolute_paths)
}

fn measure_seeking() -> Result {
    run(cargo()
        .args(["test", "--release", "-p", "netsplit-lab", "--test", "all", "seek::", "--"])
        .args(["--ignored", "--nocapture"]))?;
    page::build(BuildMode::Release, None)?;
    page::build_api(BuildMode::Release)?;
    browser::run_script("seek.mjs", &[])
}

/// The command-line arguments that have not been parsed yet.
struct Flags(Vec<String>);

impl Flags {
    /// Removes the flag `name`, and returns whether it was present.
    fn take(&mut self, name: &str) -> bool {
        let old_len = self.0.len();
        self.0.retain(|arg| arg != name);
        self.0.len() != old_len
    }

    /// Removes the option `name` and the value after it, and returns the value.
    fn take_value(&mut self, name: &str) -> Result<Option<String>> {
        let Some(index) = self.0.iter().position(|arg| arg == name) else { return Ok(None) };
        if index + 1 == self.0.len() {
            return Err(format!("{name} requires a value"));
        }
        Ok(self.0.drain(index..index + 2).next_back())
    }

    /// Fails if any arguments are left.
    fn finish(self) -> Result {
        if self.0.is_empty() {
            Ok(())
        } else {
            Err(format!("unexpected arguments: {}\n\n{USAGE}", self.0.join(" ")))
        }
    }
}
