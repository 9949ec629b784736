//! Compares the engine's speed with that of other simulators on three workloads, and checks the ratios
//! against targets. It also measures some of netsplit's whole systems, which have no counterpart in the other
//! simulators.
//!
//! Each engine is one row of the table, and all do the same work. The rows take turns within each round. The
//! benchmark measures CPU time, without setup and warm-up. [`netsplit_bench::workload`] defines what counts
//! as an event. If this machine cannot run a row, the row is skipped and the reason is printed.
//!
//! All engines are compiled with Cargo's default release profile, as their users would compile them. simcore
//! and nexosim gain the most from fat link-time optimization (`CARGO_PROFILE_RELEASE_LTO=fat`).
//!
//! The bare loop is an upper bound rather than a competitor. See [`netsplit_bench::bare`].

mod contestant;
mod peers;
mod report;
mod rounds;
mod rows;
mod systems;

use std::process::ExitCode;

use rounds::Effort;
use systems::{SYSTEMS, System};

const USAGE: &str = "usage: netsplit-bench [--quick] [--only NAME]... [--json FILE]

  --quick       few rounds: rougher numbers in a few seconds
  --only NAME   only rows whose name contains NAME
  --json FILE   write the numbers there as well
";

struct Options {
    effort: Effort,
    only: Vec<String>,
    json: Option<String>,
}

fn main() -> ExitCode {
    let result = match parse_options(std::env::args().skip(1)) {
        Ok(Some(options)) => run(&options),
        Ok(None) => {
            print!("{USAGE}");
            Ok(())
        }
        Err(message) => Err(format!("{message}\n\n{USAGE}")),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("bench: {message}");
            ExitCode::from(2)
        }
    }
}

fn parse_options(mut args: impl Iterator<Item = String>) -> Result<Option<Options>, String> {
    let mut options = Options {
        effort: Effort { rounds: 101, turn_seconds: 0.02, system_runs: 5 },
        only: Vec::new(),
        json: None,
    };
    while let Some(arg) = args.next() {
        let mut value = || args.next().ok_or_else(|| format!("{arg} needs a value"));
        match arg.as_str() {
            "--quick" => options.effort = Effort { rounds: 9, turn_seconds: 0.02, system_runs: 3 },
            "--only" => options.only.push(value()?),
            "--json" => options.json = Some(value()?),
            "--help" | "-h" => return Ok(None),
            _ => return Err(format!("unknown argument `{arg}`")),
        }
    }
    Ok(Some(options))
}

fn run(options: &Options) -> Result<(), String> {
    let mut rows = rows::select(&options.only);
    let is_selected = |name: &str| {
        let lower = |text: &str| text.to_lowercase();
        options.only.is_empty() || options.only.iter().any(|part| lower(name).contains(&lower(part)))
    };
    let systems: Vec<&System> = SYSTEMS.iter().filter(|system| is_selected(system.name)).collect();
    if rows.is_empty() && systems.is_empty() {
        return Err("no row has such a name".into());
    }
    let scores = rounds::measure(&mut rows, options.effort);
    let outcomes = report::outcomes(&scores);
    if !scores.is_empty() {
        report::print_table(&scores);
    }
    if !outcomes.is_empty() {
        report::print_outcomes(&outcomes);
    }
    let systems: Vec<(&System, f64)> =
        systems.into_iter().map(|system| (system, system.speed(options.effort.system_runs))).collect();
    report::print_systems(&systems);
    if let Some(path) = &options.json {
        let text = format!("{:#}\n", report::json(&scores, &outcomes, &systems));
        std::fs::write(path, text).map_err(|error| format!("{path}: {error}"))?;
    }
    Ok(())
}
