//! Gathers the facts that the generated pages show. `web/src/site/pages/reference.rs` supplies the systems' declarations.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::read_file;
use crate::gallery::Scenario;
use crate::workspace::root;
use crate::{Result, cards, program};

/// Everything that netsplit ships.
pub struct Catalog {
    pub systems: Vec<System>,
    /// The id, algorithm and category of each gallery scenario, in the gallery's order.
    pub scenarios: Vec<Value>,
    /// The document of each scenario, lesson and challenge, by id.
    pub documents: BTreeMap<String, Value>,
    pub exercises: Vec<Value>,
    pub glossary: Vec<Value>,
    /// An SVG file with one `<symbol>` for each document.
    pub thumbnails: String,
    pub schema: Value,
}

/// One folder of `crates/protocols/systems`.
pub struct System {
    pub folder: String,
    /// The content of its `fidelity.json`.
    pub fidelity: Value,
    /// The algorithms that it offers. There is at least one.
    pub algorithms: Vec<Value>,
    /// The algorithms that only old documents use.
    pub superseded: Vec<Value>,
}

impl System {
    pub fn url(&self) -> String {
        format!("/manual/systems/{}/", self.folder)
    }

    pub fn has_algorithm(&self, id: &Value) -> bool {
        self.algorithms.iter().chain(&self.superseded).any(|algorithm| algorithm["id"] == *id)
    }
}

impl Catalog {
    pub fn load(site: &Path, program: &Path, scenarios: &[Scenario]) -> Result<Self> {
        let parse =
            |json: &str| serde_json::from_str::<Value>(json).map_err(|error| format!("manual: {error}"));
        let mut declared = parse(
            &program::call(site, program, netsplit_words::ENGLISH, "describe_catalog", &[""])?.concat(),
        )?;
        let fidelity = netsplit_words::fidelity::load(&root())?;
        let system = |all: &[Value]| {
            let folder = text(&all[0]["folder"]).to_owned();
            let (algorithms, superseded) =
                all.iter().cloned().partition(|algorithm| algorithm["instead"].is_null());
            System { fidelity: fidelity[&folder].clone(), folder, algorithms, superseded }
        };
        let document = |scenario: &Scenario| Ok((scenario.id.clone(), parse(&scenario.json)?));
        Ok(Self {
            systems: list(&declared["algorithms"])
                .chunk_by(|a, b| a["folder"] == b["folder"])
                .map(system)
                .collect(),
            scenarios: list(&declared["scenarios"]).to_vec(),
            documents: scenarios.iter().map(document).collect::<Result<_>>()?,
            exercises: list(&parse(&netsplit_words::exercises::bundle(&root())?)?["exercises"]).to_vec(),
            glossary: list(&parse(&read_file("static/glossary.json")?)?).to_vec(),
            thumbnails: fs::read_to_string(site.join(cards::file_name(netsplit_words::ENGLISH)))
                .map_err(|error| error.to_string())?,
            schema: declared["schema"].take(),
        })
    }

    /// Returns the label of each pattern, with its algorithms and their systems.
    pub fn patterns(&self) -> Vec<(&str, Vec<(&System, &Value)>)> {
        let mut patterns = BTreeMap::new();
        for system in &self.systems {
            for algorithm in &system.algorithms {
                let pattern = &algorithm["pattern"];
                let (position, label) = match pattern["position"].as_u64() {
                    Some(position) => (position, text(&pattern["label"])),
                    None => (u64::MAX, "Your own systems"),
                };
                patterns.entry(position).or_insert((label, Vec::new())).1.push((system, algorithm));
            }
        }
        patterns.into_values().collect()
    }
}

/// Returns a string field, which is empty if it is missing.
pub fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Returns a list field, which is empty if it is missing.
pub fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}
