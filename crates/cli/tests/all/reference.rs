//! Generates the tables in `docs/scenario/` from the catalog, and checks that the pages are up to date.

use std::fmt::Write as _;

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::design::PartDecl;
use netsplit_lab::scenario::{Catalogue, ParamDecl, ParamKind, schema};

/// Separates the handwritten part of the page from the generated part.
const MARKER: &str = "<!-- Made from the declarations by `cargo xtask renew` -->\n";

/// Escapes text for a Markdown table cell.
fn escape_cell(text: &str) -> String {
    text.replace('|', "\\|").replace('<', "&lt;").replace('\n', " ")
}

/// Describes the values that a parameter accepts.
fn values(decl: &ParamDecl) -> String {
    let unit = if decl.unit.is_empty() { String::new() } else { format!(" {}", decl.unit) };
    match &decl.kind {
        ParamKind::Bool => "true, false".to_owned(),
        ParamKind::Int { min, max } => format!("{min} to {max}{unit}"),
        ParamKind::Real { min, max } => format!("{min} to {max}{unit}"),
        ParamKind::Duration { min, max } => format!("{min} to {max}"),
        ParamKind::Choice { options } => {
            options.iter().map(|(id, _)| format!("`{id}`")).collect::<Vec<_>>().join(", ")
        }
        ParamKind::Distribution { max } => format!("distribution up to {max}"),
        ParamKind::Text { max } => format!("text of up to {max} characters"),
        ParamKind::Node => "a node name".to_owned(),
    }
}

fn write_row(out: &mut String, decl: &ParamDecl) {
    let default = if decl.default.is_null() { String::new() } else { format!("`{}`", decl.default) };
    let (help, values) = (escape_cell(&decl.help), escape_cell(&values(decl)));
    let _ = writeln!(out, "| `{}` | {help} | {values} | {} |", decl.id, escape_cell(&default));
}

const PARAM_TABLE_HEADER: &str = "| Field | Description | Values | Default |\n| --- | --- | --- | --- |\n";

/// Describes all parameters of a fault in one table cell.
fn params_cell(params: &[ParamDecl]) -> String {
    let describe = |decl: &ParamDecl| {
        format!("`{}` ({}; default `{}`): {}", decl.id, values(decl), decl.default, decl.help)
    };
    escape_cell(&params.iter().map(describe).collect::<Vec<_>>().join(" "))
}

/// Generates the tables of the systems that can be parts of a design, and of the parameters that only designs have.
fn design_tables(catalog: &Catalogue) -> String {
    let designs = catalog.designs().expect("the catalog accepts designs");
    let list = |ids: Vec<&str>| ids.iter().map(|id| format!("`{id}`")).collect::<Vec<_>>().join(", ");
    // Systems of one category that lose the same parameters share a row.
    let mut rows: Vec<(&PartDecl, Vec<&str>)> = Vec::new();
    for decl in designs.parts().iter().filter(|decl| decl.algorithm.superseded_by.is_none()) {
        match rows
            .iter_mut()
            .find(|(first, _)| first.category == decl.category && first.controlled == decl.controlled)
        {
            Some((_, names)) => names.extend(decl.names()),
            None => rows.push((decl, decl.names().collect())),
        }
    }
    let mut out = "\n## Categories\n\n| Category | `system` | Parameters that a part cannot set |\n| --- | --- | --- |\n".to_owned();
    for (decl, names) in rows {
        let controlled = list(decl.controlled.iter().map(String::as_str).collect());
        let _ = writeln!(out, "| {} | {} | {controlled} |", decl.category.id(), list(names));
    }
    for kind in designs.parts().iter().filter(|decl| decl.pattern.is_none()).map(|decl| &decl.algorithm) {
        let nodes = match kind.nodes {
            nodes if nodes.min == nodes.max => nodes.min.to_string(),
            nodes => format!("{} to {} (default: {})", nodes.min, nodes.max, nodes.default),
        };
        let _ = write!(out, "\n## `{}`\n\nNodes: {nodes}.\n\n{PARAM_TABLE_HEADER}", kind.id);
        kind.params.iter().for_each(|decl| write_row(&mut out, decl));
    }
    let _ = write!(out, "\n## Endpoint parameters\n\n{PARAM_TABLE_HEADER}");
    designs.endpoint_params(&Default::default()).iter().for_each(|decl| write_row(&mut out, decl));
    let _ = write!(out, "\n## Step parameters\n\n{PARAM_TABLE_HEADER}");
    designs.step_params().iter().for_each(|decl| write_row(&mut out, decl));
    out
}

fn network_tables(catalog: &Catalogue) -> String {
    let mut out = String::new();
    for (name, decls) in [("network", &catalog.network), ("workload", &catalog.workload)] {
        let _ = write!(out, "\n## `{name}`\n\n{PARAM_TABLE_HEADER}");
        decls.iter().for_each(|decl| write_row(&mut out, decl));
    }
    out
}

fn fault_table(catalog: &Catalogue, schema: &serde_json::Value) -> String {
    let mut out =
        "\n| Kind | Effect | Target | Accepts `for` | Parameters |\n| --- | --- | --- | --- | --- |\n"
            .to_owned();
    for (index, fault) in catalog.faults.iter().enumerate() {
        let target: Vec<String> = fault.target.fields().iter().map(|name| format!("`{name}`")).collect();
        let target = target.join(", ").replace("`node`, `nodes`, `zone`, `role`, `all`", "nodes");
        let lasts = if fault.has_duration { "yes" } else { "no" };
        let effect = &schema["properties"]["faults"]["items"]["anyOf"][index]["description"];
        let effect = escape_cell(effect.as_str().expect("the schema describes every fault"));
        assert!(!effect.starts_with("Select "), "add `{}` to the schema's `fault_effect`", fault.kind);
        let params = params_cell(&fault.params);
        let _ = writeln!(out, "| `{}` | {effect} | {target} | {lasts} | {params} |", fault.kind);
    }
    out
}

#[test]
fn the_reference_is_that_of_this_version() {
    let path = |page: &str| format!("{}/../../{page}", env!("CARGO_MANIFEST_DIR"));
    let read =
        |page: &str| std::fs::read_to_string(path(page)).expect("the page exists").replace("\r\n", "\n");
    let catalog = catalog();
    let schema = schema::scenario_schema(catalog);
    let overview = read("docs/scenario.md");
    for name in schema["properties"].as_object().expect("an object").keys() {
        assert!(overview.contains(&format!("`{name}`")), "docs/scenario.md does not mention `{name}`");
    }
    for (page, expected) in [
        ("docs/scenario/faults.md", fault_table(catalog, &schema)),
        ("docs/scenario/network.md", network_tables(catalog)),
        ("docs/scenario/parts.md", design_tables(catalog)),
    ] {
        let text = read(page);
        let (handwritten, generated) = text.split_once(MARKER).expect("the page has the marker");
        if std::env::var_os("NETSPLIT_DOCS").is_some_and(|mode| mode == "write") {
            std::fs::write(path(page), [handwritten, MARKER, &expected].concat())
                .expect("the file is writable");
        } else {
            assert!(generated == expected, "{page} is out of date: `cargo xtask renew` writes it");
        }
    }
}
