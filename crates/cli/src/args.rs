//! Command-line arguments that several subcommands share.

use std::ops::Range;

use clap::Args;
use netsplit_lab::Nanos;
use netsplit_lab::batch::sweep::with_settings;
use netsplit_lab::scenario::{Duration, Problems, Scenario, Seed};
use serde_json::{Map, Value};

use crate::input::{self, LoadedScenario};
use crate::{Failure, output};

/// The positional argument that names a scenario.
#[derive(Args)]
pub(crate) struct ScenarioArg {
    /// A file, a link, `gallery:ID`, or `-` for standard input. The file can be a scenario in JSON or YAML, a
    /// Kubernetes manifest or a Prometheus rule file.
    #[arg(value_name = "SCENARIO")]
    pub source: String,
}

impl ScenarioArg {
    pub(crate) fn load(&self) -> Result<LoadedScenario, Failure> {
        input::load_scenario(&self.source)
    }

    /// The failure for problems that are found later, when the loaded scenario is set up to run.
    pub(crate) fn invalid(&self, problems: &Problems) -> Failure {
        Failure::invalid_scenario(&self.source, problems)
    }
}

/// The options of the commands that examine a single run.
#[derive(Args)]
pub(crate) struct RunOptions {
    #[command(flatten)]
    pub overrides: Overrides,
    /// Stop at this time, such as "12.5s", instead of the end of the scenario.
    #[arg(long, value_name = "TIME")]
    pub until: Option<Duration>,
}

impl RunOptions {
    /// The time at which to stop, which may be after the end of the run.
    pub(crate) fn stop_time(&self) -> Nanos {
        self.until.map_or(u64::MAX, Duration::nanos)
    }
}

/// The options that change a scenario's seed and parameters.
#[derive(Args)]
pub(crate) struct Overrides {
    /// Use this seed instead of the scenario's. It can be a number or any text.
    #[arg(long)]
    seed: Option<String>,
    #[command(flatten)]
    params: ParamOverrides,
}

impl Overrides {
    /// Like [`ParamOverrides::load`], and also overrides the seed.
    pub(crate) fn load(&self, source: &str) -> Result<Scenario, Failure> {
        let mut scenario = self.params.load(source)?;
        if let Some(seed) = &self.seed {
            scenario.seed = Seed::from_text(seed);
        }
        Ok(scenario)
    }
}

/// The repeatable option `--set NAME=VALUE`.
#[derive(Args)]
pub(crate) struct ParamOverrides {
    /// Override a system parameter. You can use its name in netsplit or in the real product, as in
    /// `--set min.insync.replicas=2`. In a design, put the part's name first, as in `--set checkout.workers=64`. Can
    /// be repeated.
    #[arg(long = "set", value_name = "NAME=VALUE", value_parser = parse_assignment)]
    assignments: Vec<(String, Value)>,
    /// For a Kubernetes manifest, the Service that users call.
    #[arg(long, value_name = "NAME")]
    service: Option<String>,
}

impl ParamOverrides {
    /// Loads a scenario, prints the warnings about its text, and overrides its `system.params`.
    pub(crate) fn load(&self, source: &str) -> Result<Scenario, Failure> {
        let LoadedScenario { mut scenario, warnings } = input::load_scenario(source)?;
        output::print_warnings(&warnings);
        if let Some(name) = &self.service {
            if scenario.system.manifest.is_none() {
                return Err(Failure::BadInput(
                    "--service: the scenario has no Kubernetes manifest".to_owned(),
                ));
            }
            scenario.system.service = Some(name.clone());
        }
        let mut params = Map::new();
        for (name, value) in &self.assignments {
            if params.insert(name.clone(), value.clone()).is_some() {
                return Err(Failure::BadInput(format!("--set: \"{name}\" is set twice")));
            }
        }
        with_settings(&scenario, params).map_err(|problems| Failure::invalid_scenario("--set", &problems))
    }
}

/// Parses `NAME=VALUE`. A value that is not valid JSON is treated as a string.
pub(crate) fn parse_assignment(text: &str) -> Result<(String, Value), String> {
    let (name, value) = text.split_once('=').ok_or("expected NAME=VALUE, such as acks=1")?;
    Ok((name.trim().to_owned(), serde_json::from_str(value).unwrap_or_else(|_| value.trim().into())))
}

/// Parses `A..B`, a nonempty range of seeds.
pub(crate) fn parse_seed_range(text: &str) -> Result<Range<u64>, String> {
    const USAGE: &str = "expected a range of seeds, such as 0..100";
    let parse_seed = |text: &str| text.trim().parse::<u64>().map_err(|_| USAGE);
    let (start, end) = text.split_once("..").ok_or(USAGE)?;
    let seeds = parse_seed(start)?..parse_seed(end)?;
    if seeds.is_empty() {
        Err(format!(
            "the range {}..{} is empty; the end must be greater than the start",
            seeds.start, seeds.end
        ))
    } else {
        Ok(seeds)
    }
}

/// Parses the address of the web app.
pub(crate) fn parse_site_url(text: &str) -> Result<String, &'static str> {
    let is_absolute = ["https://", "http://"].iter().any(|scheme| text.to_lowercase().starts_with(scheme));
    is_absolute.then(|| text.to_owned()).ok_or("the address has to start with https:// or http://")
}
