//! Overrides: dotted names, such as `checkout.workers`, that change one setting of a design.

use super::{Design, DesignCatalog, Part, SYSTEMS};
use crate::catalogue::{Control, ParamDecl, ParamKind};
use crate::document::Params;
use crate::record::{field_names, from_value, to_value};
use crate::validate::field_path;
use serde_json::{Map, Value};

impl Design {
    /// Applies an override, and returns whether it names an existing part or step and keeps the design well
    /// formed. Parameter names and values are left for validation to check. `null` restores the default.
    ///
    /// | Key | Sets |
    /// |---|---|
    /// | `checkout.workers` | A parameter of the part `checkout` |
    /// | `checkout.nodes` | A field of the part, other than `name` and `params` |
    /// | `checkout.3.retries` | A parameter or field of its third step |
    pub fn set(&mut self, key: &str, value: &Value) -> bool {
        let mut parts = to_value(&self.parts);
        let changed = apply(&mut parts, key, value).and_then(|_| from_value(&parts).ok());
        changed.map(|parts| self.parts = parts).is_some()
    }

    /// Declares the node count and the parameters of every part and step under their dotted names. Each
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
            let nodes =
                node_count_param(part, catalog).filter(|_| self.cluster_of(catalog, &part.name).is_none());
            for decl in nodes.into_iter().chain(catalog.params(part)) {
                add(&part.name, part.label(), decl, &part.params);
            }
            for (number, step) in (1..).zip(&part.steps) {
                let prefix = format!("{}.{number}", part.name);
                let target = self.part(&step.to).map_or(step.to.as_str(), Part::label);
                let label = format!("{} → {target} ({number})", part.label());
                for decl in catalog.step_params() {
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
pub(crate) fn is_part_field(name: &str) -> bool {
    !["name", "params"].contains(&name) && field_names::<Part>().contains(&name)
}

/// Splits `3.retries` into the step's index (2) and the rest.
pub(crate) fn split_step(setting: &str) -> Option<(usize, &str)> {
    let (number, rest) = setting.split_once('.')?;
    Some((number.parse::<usize>().ok()?.checked_sub(1)?, rest))
}

/// Applies overrides to a list of parts, skipping the key [`SYSTEMS`]. Returns each key with the path of the
/// value that it set, or with `None` if it does not apply.
pub(crate) fn apply_all<'k>(
    parts: &mut Value,
    overrides: &mut dyn Iterator<Item = (&'k String, &'k Value)>,
) -> Vec<(&'k str, Option<String>)> {
    // A new list of steps comes first, so that the overrides of single steps apply to it.
    let (lists, others): (Vec<_>, Vec<_>) =
        overrides.filter(|(key, _)| *key != SYSTEMS).partition(|(key, _)| key.ends_with(".steps"));
    lists.into_iter().chain(others).map(|(key, value)| (key.as_str(), apply(parts, key, value))).collect()
}

fn apply(parts: &mut Value, key: &str, value: &Value) -> Option<String> {
    let (name, setting) = key.split_once('.')?;
    let mut parts = parts.as_array_mut()?.iter_mut().take(crate::limits::PARTS).enumerate();
    let (index, part) = parts.find(|(_, part)| part.get("name").is_some_and(|other| other == name))?;
    let path = format!("{SYSTEMS}[{index}]");
    let (object, path, field) = match split_step(setting) {
        Some((step, field)) => {
            (part.get_mut("steps")?.get_mut(step)?, format!("{path}.steps[{step}]"), field)
        }
        None if is_part_field(setting) => (part, path, setting),
        None => {
            let params = part.as_object_mut()?.entry("params").or_insert(Map::new().into());
            (params, format!("{path}.params"), setting)
        }
    };
    let object = object.as_object_mut()?;
    if value.is_null() {
        object.shift_remove(field);
    } else {
        object.insert(field.to_owned(), value.clone());
    }
    Some(field_path(&path, field))
}
