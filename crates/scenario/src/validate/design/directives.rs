//! Replaces the [directives](crate::directives) in a design's parts and overrides.

use serde_json::{Map, Value};

use crate::LazyAlgorithm;
use crate::design::PartDecl;
use crate::design::overrides::is_part_field;
use crate::validate::directives::has_param;
use crate::validate::shorthand::PRESET;
use crate::validate::validator::Validator;

impl Validator<'_> {
    /// Replaces the directives in the parameters of a part, which are at `path`.
    pub(super) fn translate_part(&mut self, path: &str, part: &mut Value) {
        let Some(decl) = self.part_decl(part) else { return };
        let Some(Value::Object(params)) = part.get_mut("params") else { return };
        if let Some(chosen) = self.translate_directives(path, params, &Map::new(), &decl.algorithm) {
            for (field, value) in fields_for_algorithm(part, decl, chosen) {
                part[field] = value;
            }
        }
    }

    /// Replaces the directives among the `overrides` of one part, which already has those overrides.
    pub(super) fn translate_overrides(
        &mut self,
        path: &str,
        overrides: &mut Map<String, Value>,
        part: &Value,
    ) {
        let (Some(name), Some(decl)) = (part["name"].as_str(), self.part_decl(part)) else { return };
        if decl.algorithm.directives().is_none() {
            return;
        }
        let prefix = format!("{name}.");
        let mut settings = Map::new();
        overrides.retain(|key, value| {
            let setting = key.strip_prefix(&prefix).filter(|it| !value.is_null() && !is_part_field(part, it));
            settings.extend(setting.map(|setting| (setting.to_owned(), value.clone())));
            setting.is_none()
        });
        let inherited = part["params"].as_object().cloned().unwrap_or_default();

        let mut nested = self.nested();
        let chosen = nested.translate_directives("", &mut settings, &inherited, &decl.algorithm);
        self.merge(nested, &|setting| format!("{path}.{prefix}{setting}"));
        if let Some(chosen) = chosen {
            let is_stale = |id: &&String| has_param(&decl.algorithm, id) && !has_param(chosen, id);
            settings.extend(inherited.keys().filter(is_stale).map(|id| (id.clone(), Value::Null)));
            let fields = fields_for_algorithm(part, decl, chosen);
            settings.extend(fields.into_iter().map(|(field, value)| (field.to_owned(), value)));
        }
        overrides.extend(settings.into_iter().map(|(setting, value)| (format!("{prefix}{setting}"), value)));
    }
}

/// Returns the fields with which a part runs another algorithm. If it is named after a product, it keeps that preset.
fn fields_for_algorithm(part: &Value, decl: &PartDecl, chosen: &LazyAlgorithm) -> Vec<(&'static str, Value)> {
    let mut fields = vec![("system", chosen.id.as_str().into())];
    let product = part["system"].as_str().and_then(|name| decl.algorithm.names().product(name));
    if let Some(product) = product.filter(|product| !product.preset.is_empty() && part[PRESET].is_null()) {
        fields.push((PRESET, product.preset.as_str().into()));
    }
    fields
}
