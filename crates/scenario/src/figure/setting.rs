//! [`Setting`]: what a figure's control changes.

use serde_json::{Map, Value};

use crate::catalogue::ParamDecl;
use crate::validate::{apply_directives, find_system};
use crate::{Catalogue, Problems, Scenario, to_value, validate};

/// A field of a scenario, found by the name that an author gives it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Setting {
    Algorithm,
    Nodes,
    Seed,
    /// A field of `network` or `workload`, as the section and the id.
    Common(&'static str, String),
    /// A parameter, by its name in netsplit or in the product, or by a design's dotted name.
    Param(String),
}

impl Setting {
    /// Returns whether a name stands for [`Self::Algorithm`].
    pub fn is_algorithm(name: &str) -> bool {
        matches!(name, "algorithm" | "system" | "system.algorithm")
    }

    /// Interprets a name. It needs no section, unless the system has a parameter with the same name.
    pub fn find(name: &str, scenario: &Scenario, catalogue: &Catalogue) -> Self {
        if Self::is_algorithm(name) {
            return Self::Algorithm;
        }
        let name = name.strip_prefix("system.").unwrap_or(name);
        let param = Self::Param(name.strip_prefix("params.").unwrap_or(name).to_owned());
        if param.declaration(scenario, catalogue).is_some() {
            return param;
        }
        for (section, params) in [("network", &catalogue.network), ("workload", &catalogue.workload)] {
            let qualified = name.strip_prefix(section).and_then(|rest| rest.strip_prefix('.'));
            if let Some(id) = qualified.or(params.iter().any(|param| param.id == name).then_some(name)) {
                return Self::Common(section, id.to_owned());
            }
        }
        match name {
            "nodes" => Self::Nodes,
            "seed" => Self::Seed,
            _ => param,
        }
    }

    /// Returns the declaration of a parameter of the system, the network or the workload.
    pub fn declaration<'a>(&self, scenario: &Scenario, catalogue: &'a Catalogue) -> Option<&'a ParamDecl> {
        let (params, id) = match self {
            Self::Common("network", id) => (&catalogue.network, id),
            Self::Common(_, id) => (&catalogue.workload, id),
            Self::Param(name) => {
                let (_, algorithm) = find_system(catalogue, &scenario.system.algorithm)?;
                let alias = algorithm.names().aliases.iter().find(|alias| alias.name == *name);
                let is_id = algorithm.params.iter().any(|param| param.id == *name);
                (&algorithm.params, alias.filter(|_| !is_id).map_or(name, |alias| &alias.param))
            }
            Self::Algorithm | Self::Nodes | Self::Seed => return None,
        };
        params.iter().find(|param| param.id == *id)
    }

    /// Returns a scenario in which the setting has this value. It has no `figure` section.
    ///
    /// # Errors
    /// Fails if the name or the value is invalid, or conflicts with the rest of the scenario.
    pub fn apply(
        &self,
        scenario: &Scenario,
        value: &Value,
        catalogue: &Catalogue,
    ) -> Result<Scenario, Problems> {
        let mut changed = Scenario { figure: None, ..scenario.clone() };
        if let Self::Param(name) = self {
            let mut settings = Map::from_iter([(name.clone(), value.clone())]);
            apply_directives(&mut changed, &mut settings, catalogue)?;
            changed.system.params.extend(settings);
        } else if *self == Self::Algorithm
            && let Some((pattern, other)) = value.as_str().and_then(|name| find_system(catalogue, name))
        {
            changed.system.pattern.clone_from(&pattern.id);
            changed.system.retain_params(&|id| other.params.iter().any(|param| param.id == id));
            changed.expect.retain(|id| other.promises.contains(id));
            changed.semantics = None;
        }
        let mut document = to_value(&changed);
        match self {
            Self::Algorithm => document["system"]["algorithm"] = value.clone(),
            Self::Nodes => document["system"]["nodes"] = value.clone(),
            Self::Seed => document["seed"] = value.clone(),
            Self::Common(section, id) => document[section][id] = value.clone(),
            Self::Param(_) => {}
        }
        validate(document, catalogue)
    }
}
