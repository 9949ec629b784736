//! The rows of the table, one per engine. Some need preparation: compiling the WebAssembly module, building
//! the anysystem program, or creating a Python virtual environment.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use netsplit_bench::{bare, netsplit};

use crate::contestant::{Contestant, InProcess, Subprocess};
use crate::peers;

/// One row of the table: an engine, or the reason why it cannot run on this machine.
pub struct Row {
    pub name: &'static str,
    pub contestant: Result<Box<dyn Contestant>, String>,
}

pub const NETSPLIT: &str = "netsplit";
pub const NETSPLIT_WASM: &str = "netsplit, wasm";
pub const BARE: &str = "bare loop";
pub const SIMCORE: &str = "simcore 0.1";

type Constructor = fn() -> Result<Box<dyn Contestant>, String>;

const ROWS: [(&str, Constructor); 8] = [
    (NETSPLIT, || in_process(InProcess::new(netsplit::start))),
    (NETSPLIT_WASM, || wasm(0)),
    (BARE, || in_process(InProcess::new(bare::start))),
    ("bare loop, wasm", || wasm(1)),
    (SIMCORE, || in_process(InProcess::new(peers::simcore::start))),
    ("nexosim 1.0", || in_process(InProcess::new(peers::nexosim::start))),
    ("anysystem 0.3", anysystem),
    ("SimPy 4.1", simpy),
];

/// Prepares the rows whose name contains one of the strings in `only`, or all rows if it is empty.
pub fn select(only: &[String]) -> Vec<Row> {
    ROWS.iter()
        .filter(|(name, _)| {
            only.is_empty() || only.iter().any(|part| name.to_lowercase().contains(&part.to_lowercase()))
        })
        .map(|(name, make)| Row { name, contestant: make() })
        .collect()
}

fn in_process(engine: InProcess) -> Result<Box<dyn Contestant>, String> {
    Ok(Box::new(engine))
}

/// Runs an engine as WebAssembly in Node.js. `engine` is 0 for netsplit or 1 for the bare loop.
fn wasm(engine: u32) -> Result<Box<dyn Contestant>, String> {
    if !succeeds(Command::new("node").arg("--version")) {
        return Err("there is no `node`".into());
    }
    let target = "wasm32-unknown-unknown";
    run_cargo(&["rustc", "--lib", "--crate-type", "cdylib", "--target", target])
        .map_err(|error| format!("{error}; is the target {target} installed?"))?;
    let module = target_dir().join(target).join("release/netsplit_bench.wasm");
    let mut command = Command::new("node");
    command.arg(package_dir().join("runners/wasm.mjs")).arg(module).arg(engine.to_string());
    Ok(Box::new(Subprocess::spawn(&mut command)?))
}

fn anysystem() -> Result<Box<dyn Contestant>, String> {
    let package = "netsplit-bench-anysystem";
    run_cargo(&["build", "--package", package])
        .map_err(|error| format!("{error}; it needs Python's library to link with"))?;
    let name = format!("{package}{}", std::env::consts::EXE_SUFFIX);
    Ok(Box::new(Subprocess::spawn(&mut Command::new(target_dir().join("release").join(name)))?))
}

fn simpy() -> Result<Box<dyn Contestant>, String> {
    if !succeeds(Command::new("python3").arg("--version")) {
        return Err("there is no `python3`".into());
    }
    let venv = package_dir().join(".venv");
    let python = venv.join(if cfg!(windows) { "Scripts/python.exe" } else { "bin/python" });
    let has_simpy = || succeeds(Command::new(&python).args(["-c", "import simpy"]));
    if !has_simpy() {
        eprintln!("bench: making {} with SimPy", venv.display());
        if !succeeds(Command::new("python3").args(["-m", "venv"]).arg(&venv)) {
            return Err("`python3 -m venv` fails".into());
        }
        let install = ["-m", "pip", "install", "--quiet", "--disable-pip-version-check", "simpy==4.1.1"];
        if !succeeds(Command::new(&python).args(install)) || !has_simpy() {
            return Err("`pip install simpy` fails (no network?)".into());
        }
    }
    Ok(Box::new(Subprocess::spawn(Command::new(&python).arg(package_dir().join("runners/simpy_rows.py")))?))
}

fn package_dir() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn target_dir() -> PathBuf {
    std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| package_dir().join("target"), PathBuf::from)
}

fn succeeds(command: &mut Command) -> bool {
    let quiet = command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    quiet.status().is_ok_and(|status| status.success())
}

/// Runs cargo on this workspace, in release mode.
fn run_cargo(args: &[&str]) -> Result<(), String> {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let manifest = package_dir().join("Cargo.toml");
    let mut command = Command::new(cargo);
    command.args(args).args(["--release", "--quiet", "--manifest-path"]).arg(manifest);
    command.arg("--target-dir").arg(target_dir());
    match command.status() {
        Ok(status) if status.success() => Ok(()),
        _ => Err(format!("`cargo {}` fails", args.join(" "))),
    }
}
