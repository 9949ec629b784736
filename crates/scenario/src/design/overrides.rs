//! Overrides: dotted names, such as `checkout.workers`, that change one setting of a design.

use super::{Category, Design, DesignCatalog, Part, SYSTEMS, StepPath, provenance};
use crate::catalogue::{Control, ParamDecl, ParamKind};
use crate::document::Params;
use crate::record::{field_names, from_value, to_value};
use crate::validate::field_path;
use serde_json::{Map, Value};

impl Design {
    /// Applies an override, and returns whether it names an existing part or step and keeps the design well
    /// formed. Parameter names and values are left for validation to check. `null` restores the default.
    /// The setting loses its [mark](super::Marks).
    ///
    /// | Key | Sets |
    /// |---|---|
    /// | `checkout.workers` | A parameter of the part `checkout` |
    /// | `checkout.nodes` | A field of the part, other than `name` and `params` |
    /// | `checkout.3.retries` | A parameter or field of its third step |
    /// | `checkout.3.1.retries` | The same for the first step in that group |
    /// | `checkout.GET /cart.work`, `checkout.GET /cart.3.retries` | The same for an endpoint and its steps |
    pub fn set(&mut self, key: &str, value: &Value) -> bool {
        let mut parts = to_value(&self.parts);
        if apply(&mut parts, key, value).is_none() {
            return false;
        }
        let Ok(parts) = from_value(&parts) else { return false };
        self.parts = parts;
        true
    }

    /// Declares the node count and the parameters of every part, endpoint and step under their dotted names. Each
    /// declaration's default is the value in this design, and its group is the part's label.
    #[inline(never)]
    pub fn params(&self, catalog: &DesignCatalog) -> Vec<ParamDecl> {
        let mut all = Vec::new();
        for part in &self.parts {
            let mut add = |prefix: &str, label: &str, decl: ParamDecl, values: &Params| {
                all.push(ParamDecl {
                    id: format!("{prefix}.{}", decl.id),
                    label: format!("{label}: {}", decl.label),
                    group: part.label().to_owned(),
                    default: values.get(&decl.id).cloned().unwrap_or(decl.default),
                    ..decl
                });
            };
            // A cluster decides the number of instances of the service that it runs.
            let is_deployed = self.cluster_of(catalog, &part.name).is_some();
            let nodes = if is_deployed { None } else { node_count_param(part, catalog) };
            for decl in nodes.into_iter().chain(catalog.params(part)) {
                add(&part.name, part.label(), decl, &part.params);
            }
            for (index, endpoint) in part.endpoints.iter().enumerate() {
                let prefix = part.dotted_name(&StepPath::root(Some(index)));
                for decl in catalog.endpoint_params(part) {
                    add(&prefix, &format!("{}, {}", part.label(), endpoint.name), decl, &endpoint.params);
                }
            }
            for (path, step) in part.step_tree() {
                let prefix = part.dotted_name(&path);
                let endpoint = path
                    .endpoint
                    .map(|index| format!(", {}", part.endpoints[index].name))
                    .unwrap_or_default();
                let target =
                    self.part(&step.to).map(|target| format!(" → {}", target.label())).unwrap_or_default();
                let label = format!("{}{endpoint}{target} ({})", part.label(), path.number());
                for decl in catalog.step_params().iter().filter(|decl| step.kind.has_param(&decl.id)) {
                    add(&prefix, &label, decl.clone(), &step.params);
                }
            }
        }
        all
    }
}

fn node_count_param(part: &Part, catalog: &DesignCatalog) -> Option<ParamDecl> {
    let count = catalog.find(&part.system)?.node_count().filter(|count| count.min < count.max)?;
    Some(ParamDecl {
        id: "nodes".to_owned(),
        label: catalog.nodes_label.clone(),
        help: String::new(),
        unit: String::new(),
        group: String::new(),
        kind: ParamKind::Int { min: count.min.into(), max: count.max.into() },
        default: part.nodes.unwrap_or(count.default).into(),
        control: Control::Slider { log: false },
    })
}

/// Returns whether `PART.name` refers to a field of the part, as opposed to a parameter.
pub(crate) fn is_part_field(part: &Value, name: &str) -> bool {
    match name {
        "name" | "params" => false,
        // A database can have a parameter with this name.
        "regions" => part["system"] == Category::GlobalBalancer.id(),
        _ => field_names::<Part>().contains(&name),
    }
}

/// Splits `3.retries` into the step's index (2) and the rest.
pub(crate) fn split_step(setting: &str) -> Option<(usize, &str)> {
    let (number, rest) = setting.split_once('.')?;
    Some((number.parse::<usize>().ok()?.checked_sub(1)?, rest))
}

/// The outcome of one override.
pub(crate) struct Override<'k> {
    pub key: &'k str,
    /// The path of the value that it set, or `None` if it does not apply.
    pub path: Option<String>,
}

/// Applies overrides to a list of parts, skipping the key [`SYSTEMS`].
pub(crate) fn apply_all<'k>(
    parts: &mut Value,
    overrides: &mut dyn Iterator<Item = (&'k String, &'k Value)>,
) -> Vec<Override<'k>> {
    // A new list comes first, so that the overrides of its entries apply to it.
    let (endpoints, others): (Vec<_>, Vec<_>) =
        overrides.filter(|(key, _)| *key != SYSTEMS).partition(|(key, _)| key.ends_with(".endpoints"));
    let (steps, others): (Vec<_>, Vec<_>) = others.into_iter().partition(|(key, _)| key.ends_with(".steps"));
    [endpoints, steps, others]
        .concat()
        .into_iter()
        .map(|(key, value)| Override { key, path: apply(parts, key, value) })
        .collect()
}

/// Splits `GET /cart.work` into the endpoint's index and the rest. Names can contain dots, so the longest one wins.
pub(crate) fn split_endpoint<'s>(part: &Value, setting: &'s str) -> Option<(usize, &'s str)> {
    let endpoints = part["endpoints"].as_array()?.iter().enumerate();
    let rest_after = |endpoint: &Value| setting.strip_prefix(endpoint["name"].as_str()?)?.strip_prefix('.');
    endpoints
        .filter_map(|(index, endpoint)| Some((index, rest_after(endpoint)?)))
        .min_by_key(|(_, rest)| rest.len())
}

/// Applies one override, and returns the path of the value that it set. `None` means that its part or step is missing.
fn apply(parts: &mut Value, key: &str, value: &Value) -> Option<String> {
    let (name, setting) = key.split_once('.')?;
    let mut parts = parts.as_array_mut()?.iter_mut().take(crate::limits::PARTS).enumerate();
    let (index, part) = parts.find(|(_, part)| part.get("name").is_some_and(|other| other == name))?;
    let (mut object, mut path, mut field) = (part, format!("{SYSTEMS}[{index}]"), setting);
    if let Some((index, rest)) = split_endpoint(object, field) {
        (object, path, field) = (&mut object["endpoints"][index], format!("{path}.endpoints[{index}]"), rest);
    }
    while let Some((index, rest)) = split_step(field) {
        (object, path, field) =
            (object.get_mut("steps")?.get_mut(index)?, format!("{path}.steps[{index}]"), rest);
    }
    clear_mark(object.as_object_mut()?, field);
    // A part keeps its parameters in `params`. Those of an endpoint or a step are its own fields.
    let is_setting_of_part = field == setting;
    if is_setting_of_part && !is_part_field(object, field) {
        object = object.as_object_mut()?.entry("params").or_insert(Map::new().into());
        path += ".params";
    }
    let object = object.as_object_mut()?;
    if value.is_null() {
        object.shift_remove(field);
    } else {
        object.insert(field.to_owned(), value.clone());
    }
    Some(field_path(&path, field))
}

fn clear_mark(owner: &mut Map<String, Value>, setting: &str) {
    for list in provenance::LISTS {
        if let Some(Value::Array(names)) = owner.get_mut(list) {
            names.retain(|name| name != setting);
            if names.is_empty() {
                owner.shift_remove(list);
            }
        }
    }
}
