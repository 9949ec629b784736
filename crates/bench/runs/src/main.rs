//! Measures whole runs of every system and of some designs, including their verdicts, natively and in WebAssembly.
//!
//! `docs/performance.md` describes the method.

mod designs;
mod platform;
mod report;
mod rounds;

use std::num::NonZeroU32;
use std::process::ExitCode;

use whole_run::{System, systems};

use platform::{CHILD_FLAG, Platform};

const USAGE: &str = "\
Usage: cargo xtask bench runs [SYSTEM...] [--native] [--rounds N] [--json FILE]

  SYSTEM       Measure only these systems or designs, such as `raft web-shop`
  --native     Skip WebAssembly
  --rounds N   Measure each system N times, and report the median (default: 3)
  --json FILE  Also write the results to this file
";

struct Options {
    systems: Vec<System>,
    native_only: bool,
    rounds: u32,
    json_path: Option<String>,
}

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let result = if args.iter().any(|arg| arg == "--help" || arg == "-h") {
        print!("{USAGE}");
        Ok(())
    } else if let [flag, index, seconds] = &args[..]
        && flag == CHILD_FLAG
    {
        platform::measure_in_this_process(index, seconds)
    } else {
        parse_options(args).map_err(|error| format!("{error}\n\n{USAGE}")).and_then(|options| run(&options))
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("bench: {message}");
            ExitCode::from(2)
        }
    }
}

fn parse_options(args: Vec<String>) -> Result<Options, String> {
    let mut options = Options { systems: Vec::new(), native_only: false, rounds: 3, json_path: None };
    let mut args = args.into_iter();
    while let Some(arg) = args.next() {
        let mut value = || args.next().ok_or_else(|| format!("{arg} requires a value"));
        match arg.as_str() {
            "--native" => options.native_only = true,
            "--rounds" => {
                let rounds = value()?.parse().map_err(|_| "--rounds must be a positive whole number")?;
                options.rounds = NonZeroU32::get(rounds);
            }
            "--json" => options.json_path = Some(value()?),
            flag if flag.starts_with('-') => return Err(format!("unknown option `{flag}`")),
            name => options.systems.push(find_system(name)?),
        }
    }
    if options.systems.is_empty() {
        options.systems = systems();
    }
    Ok(options)
}

fn find_system(name: &str) -> Result<System, String> {
    systems().into_iter().find(|system| system.name == name).ok_or_else(|| {
        let names: Vec<&str> = systems().iter().map(|system| system.name).collect();
        format!("unknown system `{name}`. The systems are: {}", names.join(", "))
    })
}

fn run(options: &Options) -> Result<(), String> {
    let baseline = find_system(whole_run::BASELINE)?;
    let mut platforms = vec![Platform::Native];
    if !options.native_only {
        platforms.push(Platform::build_wasm()?);
    }
    let (designs, systems): (Vec<System>, Vec<System>) =
        options.systems.iter().partition(|system| system.is_design());
    let mut json = serde_json::Map::new();
    for platform in &platforms {
        let scores = rounds::measure(platform, &systems, baseline, options.rounds)?;
        report::print(platform.name(), &scores);
        let mut results = report::to_json(&scores);
        results["designs"] = designs::measure(platform, &designs, options.rounds)?;
        json.insert(platform.name().to_lowercase(), results);
    }
    let Some(path) = &options.json_path else { return Ok(()) };
    let text = format!("{:#}\n", serde_json::Value::Object(json));
    std::fs::write(path, text).map_err(|error| format!("{path}: {error}"))
}
