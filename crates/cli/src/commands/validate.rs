//! `netsplit validate`.

use clap::Args;
use netsplit_lab::Experiment;
use serde_json::json;

use crate::{Failure, input, output};

#[derive(Args)]
pub(crate) struct Arguments {
    /// A file, a link, `gallery:ID`, or `-` for standard input.
    scenario: String,
    /// Print one JSON object.
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(arguments: &Arguments) -> Result<(), Failure> {
    let name = &arguments.scenario;
    let opened = input::read_with_warnings(name).and_then(|(scenario, warnings)| {
        let problems = |problems| Failure::Input(format!("{name}:\n{problems}"));
        Ok((Experiment::open_lean(&scenario).map_err(problems)?, warnings))
    });
    if let (Err(Failure::Input(error)), true) = (&opened, arguments.json) {
        output::json(&json!({ "valid": false, "error": error, "warnings": [] }))?;
    }
    let (experiment, mut warnings) = opened?;
    warnings.extend(experiment.all_warnings());
    let system = &experiment.document().system;
    if arguments.json {
        let (pattern, algorithm) = (&system.pattern, &system.algorithm);
        return output::json(
            &json!({ "valid": true, "pattern": pattern, "algorithm": algorithm, "warnings": warnings }),
        );
    }
    for warning in &warnings {
        output::line(&format!("warning: {warning}"))?;
    }
    output::line(&format!("fine: {} / {}", system.pattern, system.algorithm))
}
