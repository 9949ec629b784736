//! `netsplit validate`: reports a scenario's errors, or its warnings if it has no errors.

use clap::Args;
use netsplit_lab::{Experiment, Options};
use serde_json::json;

use crate::args::ScenarioArg;
use crate::input::LoadedScenario;
use crate::{Failure, output};

#[derive(Args)]
pub(crate) struct ValidateArgs {
    #[command(flatten)]
    scenario: ScenarioArg,
    /// Print the result as a JSON object.
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(args: &ValidateArgs) -> Result<(), Failure> {
    let result = open_with_warnings(&args.scenario);
    if args.json
        && let Err(Failure::BadInput(error)) = &result
    {
        output::print_json(&json!({ "valid": false, "error": error, "warnings": [] }))?;
    }
    let (experiment, warnings) = result?;
    let system = &experiment.document().system;
    if args.json {
        return output::print_json(&json!({
            "valid": true,
            "pattern": system.pattern,
            "algorithm": system.algorithm,
            "warnings": warnings,
        }));
    }
    for warning in &warnings {
        output::print_line(&format!("warning: {warning}"))?;
    }
    output::print_line(&format!("valid scenario: {} / {}", system.pattern, system.algorithm))
}

/// Sets up the scenario's simulation, which finds errors that parsing alone does not.
fn open_with_warnings(source: &ScenarioArg) -> Result<(Experiment, Vec<String>), Failure> {
    let LoadedScenario { scenario, mut warnings } = source.load()?;
    let experiment = Experiment::open_with(&scenario, Options::LIGHTWEIGHT)
        .map_err(|problems| source.invalid(&problems))?;
    warnings.extend(experiment.diagnostics().all_warnings());
    Ok((experiment, warnings))
}
