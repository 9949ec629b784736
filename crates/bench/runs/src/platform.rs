//! Measures one run. Each run gets its own process, so that earlier runs do not affect its peak memory.
//!
//! The process prints one line: the number of events or requests, the CPU time in seconds, and the peak memory in bytes.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use cpu_time::ProcessTime;
use whole_run::{System, systems};

/// The flag that makes this program call [`measure_in_this_process`].
pub const CHILD_FLAG: &str = "--measure";

const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// Where a run executes.
pub enum Platform {
    Native,
    /// In Node.js, with the module at this path.
    Wasm(PathBuf),
}

/// The cost of one run.
#[derive(Clone, Copy)]
pub struct Measurement {
    /// The number of events, or of requests for a design.
    pub count: f64,
    pub cpu_seconds: f64,
    /// `None` if the operating system does not report it.
    pub peak_bytes: Option<f64>,
}

impl Measurement {
    pub fn rate(self) -> f64 {
        self.count / self.cpu_seconds
    }

    fn parse(line: &str) -> Option<Self> {
        let mut numbers = line.split_whitespace().map_while(|word| word.parse().ok());
        Some(Self { count: numbers.next()?, cpu_seconds: numbers.next()?, peak_bytes: numbers.next() })
    }
}

impl Platform {
    /// Compiles this package's library to WebAssembly.
    pub fn build_wasm() -> Result<Self, String> {
        let target_dir = std::env::var_os("CARGO_TARGET_DIR")
            .map_or_else(|| package_dir().join("../target"), PathBuf::from);
        let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
        cargo.args(["rustc", "--release", "--lib", "--crate-type", "cdylib", "--target", WASM_TARGET]);
        cargo.arg("--manifest-path").arg(package_dir().join("Cargo.toml"));
        cargo.arg("--target-dir").arg(&target_dir);
        if !cargo.status().is_ok_and(|status| status.success()) {
            return Err(format!("could not build for {WASM_TARGET}. Install that target, or use --native"));
        }
        Ok(Self::Wasm(target_dir.join(WASM_TARGET).join("release/whole_run.wasm")))
    }

    pub fn name(&self) -> &'static str {
        match self {
            Self::Native => "Native",
            Self::Wasm(_) => "WebAssembly",
        }
    }

    /// Runs a system for `seconds` of simulated time.
    pub fn measure(&self, system: System, seconds: u32) -> Result<Measurement, String> {
        let mut command;
        match self {
            Self::Native => {
                command = Command::new(std::env::current_exe().map_err(|error| error.to_string())?);
                command.arg(CHILD_FLAG);
            }
            Self::Wasm(module) => {
                command = Command::new("node");
                command.arg(package_dir().join("../runners/runs.mjs")).arg(module);
            }
        }
        command.args([system.index.to_string(), seconds.to_string()]).stderr(Stdio::inherit());
        let output = command
            .output()
            .map_err(|error| format!("could not start {}: {error}", command.get_program().display()))?;
        Measurement::parse(&String::from_utf8_lossy(&output.stdout))
            .ok_or_else(|| format!("the {seconds} s run of {} failed ({})", system.name, output.status))
    }
}

/// Runs the system at `index` of [`systems`] for `seconds`, and prints the measurement.
pub fn measure_in_this_process(index: &str, seconds: &str) -> Result<(), String> {
    let system = index.parse().ok().and_then(|index: usize| systems().get(index).copied());
    let (Some(system), Ok(seconds)) = (system, seconds.parse()) else {
        return Err(format!("{CHILD_FLAG} requires the index of a system and a number of seconds"));
    };
    // A short run loads the code and builds the catalog, which would otherwise count as the run's cost.
    let _ = system.run(1);
    let bytes_before = resident_bytes("VmRSS:");
    let start = ProcessTime::now();
    let count = system.run(seconds);
    let cpu_seconds = start.elapsed().as_secs_f64();
    match resident_bytes("VmHWM:").zip(bytes_before) {
        Some((peak, before)) => println!("{count} {cpu_seconds} {}", peak.saturating_sub(before)),
        None => println!("{count} {cpu_seconds}"),
    }
    Ok(())
}

/// Reads the current (`VmRSS:`) or peak (`VmHWM:`) resident memory of this process. Works only on Linux.
fn resident_bytes(field: &str) -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let value = status.lines().find_map(|line| line.strip_prefix(field))?;
    Some(value.split_whitespace().next()?.parse::<u64>().ok()? * 1024)
}

fn package_dir() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}
