//! Validates parameter values against their declarations.

use super::format::{distinct, field_path};
use super::validator::Validator;
use crate::catalogue::{ParamDecl, ParamKind};
use crate::limits;
use crate::units::Unit;
use serde_json::Value;

impl Validator<'_> {
    /// Checks a value against the type and bounds of its declaration.
    pub(super) fn check_param(&mut self, path: &str, decl: &ParamDecl, value: &Value) {
        if let Some(number) = Unit::convert_param(decl, value) {
            let number = self.convert(path, value, Some(number), "a number");
            return self.check_param(path, decl, &number);
        }
        match &decl.kind {
            ParamKind::Bool => drop(self.check_bool(path, value)),
            ParamKind::Int { min, max } => drop(self.check_integer(path, value, *min, *max)),
            ParamKind::Real { min, max } => drop(self.check_number(path, value, *min, *max)),
            ParamKind::Duration { min, max } => drop(self.check_duration(path, value, *min, *max)),
            ParamKind::Choice { options } => {
                let ids: Vec<&str> = options.iter().map(|(id, _)| id.as_str()).collect();
                self.check_one_of(path, value, "problem-a-choice", &ids);
            }
            ParamKind::Distribution { max } => self.check_distribution(path, value, *max),
            ParamKind::Text { max } => {
                self.check_string(path, value, (*max as usize).min(limits::MANIFEST_CHARS));
            }
            ParamKind::Node => drop(self.check_node(path, value)),
        }
    }

    /// Checks an object whose fields are parameters.
    pub(super) fn check_params(&mut self, path: &str, decls: &[ParamDecl], value: &Value) {
        self.check_params_with_aliases(path, decls, &[], value);
    }

    /// Like [`Self::check_params`], but also suggests `aliases` (product names) for an unknown name.
    pub(super) fn check_params_with_aliases(
        &mut self,
        path: &str,
        decls: &[ParamDecl],
        aliases: &[&str],
        value: &Value,
    ) {
        let ids = decls.iter().map(|decl| decl.id.as_str());
        let Some(map) = self.check_map(path, value) else { return };
        for (name, value) in map {
            let path = field_path(path, name);
            match decls.iter().find(|decl| decl.id == *name) {
                Some(decl) => self.check_param(&path, decl, value),
                // A full list only counts further problems, so skip collecting the suggestions.
                None if self.problems.is_full() => self.problems.count_unlisted(),
                None => {
                    let known = distinct(ids.clone().chain(aliases.iter().copied()).collect());
                    self.report_unknown("unknown_field", &path, "problem-a-parameter", name, &known);
                }
            }
        }
    }
}

/// Returns the built-in declarations, each replaced by the catalog's version if it has one.
pub(super) fn effective_decls(built_in: Vec<ParamDecl>, from_catalogue: &[ParamDecl]) -> Vec<ParamDecl> {
    built_in
        .into_iter()
        .map(|decl| from_catalogue.iter().find(|other| other.id == decl.id).cloned().unwrap_or(decl))
        .collect()
}
