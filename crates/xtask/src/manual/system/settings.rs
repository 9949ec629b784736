//! The tables of a system's settings, its presets, and the names that the real product has for its settings.

use serde_json::Value;

use super::{literal, merged_rows, setting_name};
use crate::html::escape;
use crate::manual::catalog::{System, list, text};
use crate::manual::markup::{code, fold, heading, table};

pub fn section(system: &System) -> String {
    let [key, others] = [true, false].map(|is_key| {
        merged_rows(system, |algorithm| {
            let rank =
                |param: &&Value| list(&algorithm["key_settings"]).iter().position(|id| *id == param["id"]);
            let mut params: Vec<_> =
                list(&algorithm["params"]).iter().filter(|param| rank(param).is_some() == is_key).collect();
            params.sort_by_key(rank);
            params.into_iter().map(param_row).collect()
        })
    });
    let (key, others) = if key.is_empty() { (others, key) } else { (key, others) };
    if key.is_empty() {
        return String::new();
    }
    let presets =
        merged_rows(system, |algorithm| list(&algorithm["presets"]).iter().map(preset_row).collect());
    let aliases =
        merged_rows(system, |algorithm| list(&algorithm["aliases"]).iter().map(alias_row).collect());
    let settings = |rows| table("facts settings", ["Setting", "Default here", "What it does"], rows);
    [
        heading("Settings"),
        settings(&key),
        fold("All other settings", others.len(), &settings(&others)),
        fold("Presets", presets.len(), &table("facts", ["Preset", "Description"], &presets)),
        fold(
            "Product settings",
            aliases.len(),
            &table("facts", ["Product setting", "Parameter", "Notes"], &aliases),
        ),
    ]
    .concat()
}

fn param_row(param: &Value) -> [String; 3] {
    let name = setting_name(param);
    let allows_zero = ["0", "0.0", "0s"].contains(&literal(&param["kind"]["min"]).as_str());
    let zero_note = if allows_zero && param["real_name_rejects_zero"] == true {
        format!(
            ". The real product interprets 0 differently, so use the name {} to set it to 0.",
            code(text(&param["id"]))
        )
    } else {
        String::new()
    };
    let [label, help] =
        ["label", "help"].map(|field| escape(&text(&param[field]).replace(&format!(" ({name})"), "")));
    [
        format!("{label}<small>{}</small>", code(name)),
        default_value(param),
        format!("{help}<small>{}{zero_note}</small>", accepted_values(param)),
    ]
}

fn default_value(param: &Value) -> String {
    match &param["default"] {
        Value::Null => "None".to_owned(),
        Value::Object(distribution) => {
            let fields = distribution.iter().filter(|(name, _)| *name != "kind");
            let fields: Vec<String> =
                fields.map(|(name, value)| format!("{name} {}", literal(value))).collect();
            format!("{}<small>{}</small>", code(text(&distribution["kind"])), fields.join(", "))
        }
        value => code(&literal(value)),
    }
}

/// Describes the values that a parameter accepts, in HTML.
pub fn accepted_values(param: &Value) -> String {
    let kind = &param["kind"];
    let [min, max] = ["min", "max"].map(|bound| literal(&kind[bound]).trim_end_matches(".0").to_owned());
    match text(&kind["type"]) {
        "bool" => ["true", "false"].map(code).join(", "),
        "choice" => {
            let option = |option: &Value| {
                let (id, label) = (text(&option[0]), text(&option[1]));
                let letters = |name: &str| name.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
                if letters(id) == letters(label) {
                    code(id)
                } else {
                    format!("{} ({})", code(id), escape(label))
                }
            };
            list(&kind["options"]).iter().map(option).collect::<Vec<_>>().join(", ")
        }
        "distribution" => {
            format!(
                "A <a href=\"/manual/scenario/#durations-and-distributions\">duration or distribution</a>, up to {max}"
            )
        }
        "text" => format!("Text of up to {max} characters"),
        "node" => "A node's name".to_owned(),
        _ => escape(format!("{min} to {max} {}", text(&param["unit"])).trim_end()),
    }
}

fn preset_row(preset: &Value) -> [String; 2] {
    let name = format!("{}<small>{}</small>", escape(text(&preset["label"])), code(text(&preset["id"])));
    [name, escape(text(&preset["summary"]))]
}

fn alias_row(alias: &Value) -> [String; 3] {
    let mapping = |pair: &Value| format!("{} means {}.", code(&literal(&pair[0])), code(&literal(&pair[1])));
    let mut notes: Vec<String> = list(&alias["values"]).iter().map(mapping).collect();
    if !alias["unlisted"].is_null() {
        notes.insert(0, "It takes a list of words.".to_owned());
        notes.push(format!("Any other list means {}.", code(&literal(&alias["unlisted"]))));
    }
    let unit = text(&alias["unit"]);
    notes.extend((!unit.is_empty()).then(|| format!("The default unit is {}.", code(unit))));
    notes.extend((alias["nonzero"] == true).then(|| "It cannot be 0.".to_owned()));
    [code(text(&alias["name"])), code(text(&alias["param"])), notes.join(" ")]
}
