//! The export from which the build generates the manual's system pages (`crates/xtask/src/manual`) and the JSON Schema.
//!
//! The page never calls it, so a release build removes it before it optimizes the module.

use netsplit_lab::catalog::declarations::{algorithm_index, catalog};
use netsplit_lab::catalog::guarantees::guarantees;
use netsplit_lab::i18n::labeled::Labeled;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::catalogue::ParamDecl;
use netsplit_lab::scenario::schema::scenario_schema;
use netsplit_lab::teach::figure::Export;
use netsplit_lab::{capabilities_of, workbench_scenario};
use netsplit_on_demand::{on_demand, part};
use serde_json::{Value, json};
use wasm_bindgen::prelude::*;

use super::gallery_index::{Category, GalleryIndex, GalleryItem, introductory_story, pattern_label};
use crate::session::settings::key::{product_names, real_name};

/// Returns the declarations of all algorithms, the gallery's list of scenarios, and the schema, as JSON.
#[wasm_bindgen]
pub fn describe_catalog() -> String {
    on_demand!(part::REFERENCE, {
        let algorithms: Value = algorithm_index()
            .filter_map(|entry| describe_algorithm(entry.pattern, entry.id, entry.folder()))
            .collect();
        let scenarios: Value = GalleryIndex::new(catalog()).items.iter().map(describe_scenario).collect();
        json!({"algorithms": algorithms, "scenarios": scenarios, "schema": scenario_schema(catalog())})
            .to_string()
    })
}

fn describe_algorithm(pattern: &str, id: &str, folder: &str) -> Option<Value> {
    let decl = catalog().algorithm(pattern, id)?;
    let scenario = workbench_scenario(pattern, id);
    let names = product_names(catalog(), &scenario);
    let describe_param = |param: &ParamDecl| {
        let mut fields = json!(param);
        let name = real_name(&names, &param.id);
        fields["real_name"] = json!(name);
        fields["real_name_rejects_zero"] =
            json!(names.aliases.iter().any(|alias| alias.nonzero && Some(alias.name.as_str()) == name));
        fields
    };
    // The other patterns have nothing to run until the user has built or written it.
    let position = catalog().patterns.iter().position(|other| other.id == pattern);
    let mut fields = json!(decl);
    fields["folder"] = json!(folder);
    fields["pattern"] = json!({"id": pattern, "label": pattern_label(pattern), "position": position});
    fields["params"] = decl.params.iter().map(describe_param).collect();
    fields["key_settings"] = capabilities_of(&scenario).key_settings.split(' ').collect();
    fields["products"] = json!(names.products);
    fields["aliases"] = json!(names.aliases);
    fields["guarantees"] = json!(guarantees(pattern, id));
    fields["introduction"] = json!(introductory_story(pattern, id).map(|story| story.id));
    fields["figure"] = json!(position.and_then(|_| figure(id, &scenario)));
    Some(fields)
}

/// Returns the figure for a system's page, with its first key setting as a control.
fn figure(id: &str, scenario: &Scenario) -> Option<String> {
    let Labeled { value: control, .. } = Export::new(scenario).ok()?.controls().into_iter().next()?;
    Some(format!(
        "system: {id}\nfigure:\n  controls: [{}]\n  clickable: true\n  caption: true\n",
        control.set
    ))
}

fn describe_scenario(item: &GalleryItem) -> Value {
    let category = match item.category {
        Category::Story => "story",
        Category::Sandbox => "setup",
        Category::PlantedBug => "bug",
    };
    json!({"id": item.id, "algorithm": item.algorithm, "category": category})
}
