//! The engine's speed beside other simulators': three workloads, one table, and the ratios aimed for. Below it whole systems of
//! the project, which have no peers.
//!
//! Everyone does the same work in the same run: rounds alternate between rows, processor time is measured,
//! warm-up and set-up are not, and an event is what [`netsplit_bench::workload`] says. Everyone is compiled
//! with cargo's plain release profile, as their users have them; with fat link-time optimisation
//! (`CARGO_PROFILE_RELEASE_LTO=fat`) simcore and nexosim gain most. The bare
//! loop is a limit, not a peer: heap, slab and the model's own work, without nodes, links, faults, trace or
//! hash. A row that this machine cannot run is skipped with the reason.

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
    let result = match options(std::env::args().skip(1)) {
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

fn options(mut args: impl Iterator<Item = String>) -> Result<Option<Options>, String> {
    let mut options =
        Options { effort: Effort { rounds: 101, turn: 0.02, runs: 5 }, only: Vec::new(), json: None };
    while let Some(arg) = args.next() {
        let mut value = || args.next().ok_or_else(|| format!("{arg} needs a value"));
        match arg.as_str() {
            "--quick" => options.effort = Effort { rounds: 9, turn: 0.02, runs: 3 },
            "--only" => options.only.push(value()?),
            "--json" => options.json = Some(value()?),
            "--help" | "-h" => return Ok(None),
            _ => return Err(format!("unknown argument `{arg}`")),
        }
    }
    Ok(Some(options))
}

fn run(options: &Options) -> Result<(), String> {
    let mut rows = rows::chosen(&options.only);
    let named = |name: &str| {
        let lower = |text: &str| text.to_lowercase();
        options.only.is_empty() || options.only.iter().any(|part| lower(name).contains(&lower(part)))
    };
    let systems: Vec<&System> = SYSTEMS.iter().filter(|system| named(system.name)).collect();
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
        systems.into_iter().map(|system| (system, system.speed(options.effort.runs))).collect();
    report::print_systems(&systems);
    if let Some(path) = &options.json {
        let text = format!("{:#}\n", report::json(&scores, &outcomes, &systems));
        std::fs::write(path, text).map_err(|error| format!("{path}: {error}"))?;
    }
    Ok(())
}
