//! `cargo xtask …`: set-up, serve, build, test, bench.
//!
//! - [`setup`]: what the machine lacks is installed or named
//! - [`page`]: crate `netsplit-web` becomes `dist/`
//! - [`split`]: the page's WebAssembly in pieces: the page, and each system
//! - [`html`]: the entry page, from the same `web/index.html` that Trunk reads
//! - [`languages`]: what the page says, in every language
//! - [`scenario_pages`]: a small page for each scenario
//! - [`cards`]: the small pictures of the gallery
//! - [`preview`]: what chats and search engines show of a page
//! - [`checks`]: `test`, and its table of times
//! - [`renew`]: the format, and the records that are made from all systems
//! - [`javascript`]: lints and type checks for JavaScript
//! - [`soak`]: the long test runs
//! - [`browser`]: the tests in a real browser
//! - [`size`]: what the WebAssembly weighs, and which algorithm weighs how much

mod browser;
mod cards;
mod checks;
mod html;
mod javascript;
mod languages;
mod page;
mod preview;
mod renew;
mod scenario_pages;
mod setup;
mod size;
mod soak;
mod split;

use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::process::{Command, ExitCode};

/// What a step answers; the error is a sentence for the person at the terminal.
type Outcome<T = ()> = Result<T, String>;

const USAGE: &str = "\
cargo xtask COMMAND

  serve [--port N] [--release]   build the page and serve it on this machine
  build [--api] [--url ADDRESS]  build dist/, for any static host (--api: the JavaScript API into dist/api/ as well; --url:
                                 where it will be, for previews of links to it, with a picture of each scenario)
  gallery FOLDER                 the page's files of all languages and scenarios (Trunk asks for them)
  test [--quick]                 every check; --quick: format, lints and native tests only
  fmt                            format all code
  renew                          the same, then write what is made from all systems: trace hashes, names, generated docs
  bench [ARGS]                   the engine's speed beside other simulators'
  frames                         what a picture costs in the browser: 200 nodes with 5,000 messages, 1,000 with 10,000,
                                 100 Raft nodes with clients, 10,000 gossiping nodes, Kafka with 50,000 records a second
  start [DIST…]                  how soon a first visit sees something, sees it move, and is answered, on slow networks and a
                                 slow processor; of several built pages in turn, where they are named
  seek                           how long going anywhere in a million events takes, natively and in the browser
  shots [NAME…]                  pictures of the page in tests/browser/shots/, and the README's
  size [--no-fail]               what the page weighs, in all and per algorithm
  soak [SECONDS] [ARGS]          random fault schedules, for as long as told (60 s without a number); unless that is 0,
                                 also all other tests with all their seeds, matrix cells and lessons
  theory                         queueing theory's numbers with ten million jobs each, some minutes
";

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let outcome = match args.split_first() {
        Some((command, rest)) => dispatch(command, rest),
        None => Err(USAGE.into()),
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("{message}");
            ExitCode::FAILURE
        }
    }
}

fn dispatch(command: &str, args: &[String]) -> Outcome {
    let mut flags = Flags(args.to_vec());
    match command {
        "serve" => {
            let port = flags.value("--port")?.map(|port| port.parse::<u16>()).transpose();
            let port = port.map_err(|_| "--port wants a number below 65536")?;
            let build = if flags.take("--release") { page::Build::Release } else { page::Build::Fast };
            flags.done()?;
            page::build(build, None)?;
            let listener = netsplit_serve::listen(Ipv4Addr::LOCALHOST.into(), port)?;
            let address = listener.local_addr().map_err(|error| error.to_string())?;
            say(&format!("serve: open http://{address}/ (stop with Ctrl-C)"));
            std::thread::spawn(|| {
                let made = scenario_pages::gallery().and_then(|all| cards::make(&page::dist(), &all, false));
                made.unwrap_or_else(|why| say(&format!("page: the gallery has no new pictures: {why}")));
            });
            netsplit_serve::serve(&listener, netsplit_serve::Folder(page::dist()));
            Ok(())
        }
        "build" => {
            let api = flags.take("--api");
            let site = flags.value("--url")?.map(|given| preview::site(&given)).transpose()?;
            flags.done()?;
            page::build(page::Build::Release, site.as_deref())?;
            if api { page::build_api() } else { Ok(()) }
        }
        "test" => {
            let quick = flags.take("--quick");
            flags.done()?;
            checks::run(quick)
        }
        "fmt" => {
            flags.done()?;
            renew::format(&[])
        }
        "renew" => {
            flags.done()?;
            renew::all()
        }
        "gallery" => {
            let staging = std::env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
            let folder = args.first().map(PathBuf::from).or(staging);
            let folder = folder.ok_or("gallery: into which folder?")?;
            page::beside(&folder)
        }
        "shots" => {
            page::build(page::Build::Release, None)?;
            browser::script(&[&["shots.mjs".into()], args].concat())
        }
        "size" => {
            let strict = !flags.take("--no-fail");
            flags.done()?;
            page::build(page::Build::Release, None)?;
            size::report(strict)
        }
        "bench" => {
            say("bench: building and running crates/bench in release mode");
            let manifest = root().join("crates/bench/Cargo.toml");
            run(cargo().args(["run", "--release", "--manifest-path"]).arg(manifest).arg("--").args(args))
        }
        "frames" => {
            flags.done()?;
            page::build(page::Build::Release, None)?;
            browser::script(&["frames.mjs".into()])
        }
        "start" => {
            if args.is_empty() {
                page::build(page::Build::Release, None)?;
            }
            let here = std::env::current_dir().map_err(|error| error.to_string())?;
            let folders = args.iter().map(|folder| here.join(folder).display().to_string());
            browser::script(&["start.mjs".to_owned()].into_iter().chain(folders).collect::<Vec<_>>())
        }
        "seek" => {
            flags.done()?;
            run(cargo()
                .args(["test", "--release", "-p", "netsplit-lab", "--test", "all", "seek::", "--"])
                .args(["--ignored", "--nocapture"]))?;
            page::build(page::Build::Release, None)?;
            page::build_api()?;
            browser::script(&["seek.mjs".into()])
        }
        "soak" => soak::run(args),
        "theory" => soak::theory(),
        "help" | "--help" | "-h" => {
            print!("{USAGE}");
            Ok(())
        }
        other => Err(format!("there is no command `{other}`\n\n{USAGE}")),
    }
}

/// The arguments that no one has claimed yet.
struct Flags(Vec<String>);

impl Flags {
    fn take(&mut self, name: &str) -> bool {
        let before = self.0.len();
        self.0.retain(|arg| arg != name);
        self.0.len() != before
    }

    fn value(&mut self, name: &str) -> Outcome<Option<String>> {
        let Some(at) = self.0.iter().position(|arg| arg == name) else { return Ok(None) };
        if at + 1 == self.0.len() {
            return Err(format!("{name} wants a value"));
        }
        Ok(self.0.drain(at..at + 2).next_back())
    }

    fn done(self) -> Outcome {
        if self.0.is_empty() {
            Ok(())
        } else {
            Err(format!("not understood: {}\n\n{USAGE}", self.0.join(" ")))
        }
    }
}

/// The workspace's folder.
fn root() -> PathBuf {
    let here = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    here.ancestors().nth(2).map_or(here.clone(), PathBuf::from)
}

/// Where cargo puts what it builds.
fn target_dir() -> PathBuf {
    match std::env::var_os("CARGO_TARGET_DIR") {
        Some(dir) => root().join(dir),
        None => root().join("target"),
    }
}

/// The cargo that started this tool, in the workspace's folder.
fn cargo() -> Command {
    command(&std::env::var("CARGO").unwrap_or_else(|_| "cargo".into()))
}

/// The profile in which the whole check compiles native code (`Cargo.toml`).
const WHOLE: &str = "whole";
/// For cargo: all packages but this tool.
const PRODUCT: [&str; 3] = ["--workspace", "--exclude", "xtask"];

/// The `netsplit` command as the whole check has it. Compiler and packages are those of its tests: with others cargo
/// would compile nearly everything once more.
fn cli() -> Outcome<PathBuf> {
    run(cargo().args(["build", "--quiet", "--profile", WHOLE, "--bin", "netsplit"]).args(PRODUCT))?;
    Ok(target_dir().join(WHOLE).join(format!("netsplit{}", std::env::consts::EXE_SUFFIX)))
}

fn command(program: &str) -> Command {
    let mut command = Command::new(program);
    command.current_dir(root());
    command
}

/// One line about what happens now.
fn say(line: &str) {
    println!("» {line}");
}

/// Runs to the end with the terminal's own input and output.
fn run(command: &mut Command) -> Outcome {
    let shown = shown(command);
    match command.status() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("`{shown}` failed ({status})")),
        Err(error) => Err(format!("`{shown}` could not be started: {error}")),
    }
}

/// Runs quietly and gives what it printed.
fn output(command: &mut Command) -> Outcome<String> {
    let shown = shown(command);
    let output = command.output().map_err(|error| format!("`{shown}` could not be started: {error}"))?;
    if output.status.success() {
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    } else {
        Err(format!("`{shown}` failed: {}", String::from_utf8_lossy(&output.stderr).trim()))
    }
}

fn shown(command: &Command) -> String {
    let program = std::path::Path::new(command.get_program());
    let mut line = program.file_name().unwrap_or_default().to_string_lossy().into_owned();
    for arg in command.get_args() {
        line.push(' ');
        line.push_str(&arg.to_string_lossy());
    }
    if line.len() > 120 { line.chars().take(117).collect::<String>() + "…" } else { line }
}
