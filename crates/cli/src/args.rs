//! The option `--set NAME=VALUE`.

use clap::Args;
use netsplit_lab::declared;
use netsplit_lab::scenario::{self, Scenario};
use serde_json::{Map, Value, json};

use crate::Failure;

#[derive(Args)]
pub(crate) struct Settings {
    /// Change a parameter of the system, by its own name or its product's: `--set min.insync.replicas=2`. Can be repeated.
    #[arg(long = "set", value_name = "NAME=VALUE", value_parser = assignment)]
    assignments: Vec<(String, Value)>,
}

/// Reads `NAME=VALUE`. A value that is not JSON is a string.
fn assignment(text: &str) -> Result<(String, Value), String> {
    let (name, value) = text.split_once('=').ok_or("write a name and a value, such as acks=1")?;
    Ok((name.trim().to_owned(), serde_json::from_str(value).unwrap_or_else(|_| value.trim().into())))
}

impl Settings {
    /// Overrides the scenario's `system.params`.
    pub(crate) fn apply(&self, scenario: &mut Scenario) -> Result<(), Failure> {
        let mut params = Map::new();
        for (name, value) in &self.assignments {
            if params.insert(name.clone(), value.clone()).is_some() {
                return Err(Failure::Input(format!("--set: \"{name}\" is set twice")));
            }
        }
        let document = json!({"system": {"algorithm": scenario.system.algorithm, "params": params}});
        let read = scenario::validate(document, declared::shared());
        let read = read.map_err(|problems| Failure::Input(format!("--set:\n{problems}")))?;
        scenario.system.params.extend(read.system.params);
        Ok(())
    }
}
