//! Generates the tables in `docs/scenario.md` from the catalog, and checks that the page is up to date.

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

fn write_row(out: &mut String, decl: &ParamDecl, help_suffix: &str) {
    let default = if decl.default.is_null() { String::new() } else { format!("`{}`", decl.default) };
    let (help, values) = (escape_cell(&decl.help), escape_cell(&values(decl)));
    let _ = writeln!(out, "| `{}` | {help}{help_suffix} | {values} | {} |", decl.id, escape_cell(&default));
}

const PARAM_TABLE_HEADER: &str = "| Field | Description | Values | Default |\n| --- | --- | --- | --- |\n";

/// Describes all parameters of a fault in one table cell.
fn params_cell(params: &[ParamDecl]) -> String {
    let describe = |decl: &ParamDecl| format!("`{}` ({}): {}", decl.id, values(decl), decl.help);
    escape_cell(&params.iter().map(describe).collect::<Vec<_>>().join(" "))
}

/// Describes a fault's effect. The help of most faults says what to select on the map, which does not apply to a file.
fn fault_effect<'a>(kind: &str, help: &'a str) -> &'a str {
    match kind {
        "restart" => "Brings back a crashed or paused node. A crashed node recovers from its disk.",
        "pause" => "The node freezes. It keeps its memory, and incoming messages queue up.",
        "slow" => "All of the node's work takes longer.",
        "disk_lost" => "The node's disk is wiped, and the node restarts with no data.",
        "disk_stalled" => "No fsync completes until the fault ends.",
        "disk_full" => "Disk writes fail until the fault ends.",
        "unsynced_lost" => "The machine loses power and its unsynced writes, then restarts immediately.",
        "clock_offset" => "The node's wall clock is ahead or behind by a fixed amount.",
        "clock_drift" => "The node's clocks run fast or slow.",
        "clock_jump" => "The node's wall clock jumps forward or backward once.",
        "partition" => "Splits the network into groups that cannot reach each other.",
        "one_way" => "Blocks messages in one direction only.",
        "cut" => "Blocks all messages on the link.",
        "flap" => "The link repeatedly goes down and comes back up.",
        "loss" => "Messages are dropped at random.",
        "duplicate" => "Some datagrams are delivered twice.",
        "reorder" => "Some datagrams are delivered out of order.",
        "latency" => "Adds a delay to every message.",
        "bandwidth" => "Limits the link's bandwidth. Messages queue up when the link is full.",
        "drop_message" => "Drops one message.",
        "delay_message" => "Delays one message.",
        "duplicate_message" => "Delivers one message twice.",
        _ => {
            assert!(!help.starts_with("Select "), "add a description of `{kind}` to `fault_effect`");
            help
        }
    }
}

/// Generates the tables of products, presets and product-specific setting names.
fn product_tables(catalog: &Catalogue) -> String {
    let mut products = "\n## Products\n\n| Product | Algorithm | Preset |\n| --- | --- | --- |\n".to_owned();
    let mut presets =
        "\n## Presets\n\n| System | Preset | Product | Description |\n| --- | --- | --- | --- |\n".to_owned();
    let mut settings = "\n## Product settings\n\n| System | Product setting | Parameter | Notes |\n| --- | --- | --- | --- |\n".to_owned();
    for pattern in &catalog.patterns {
        // All load balancers have the same presets and settings, so they are listed once.
        let aliases = &pattern.algorithms[0].names().aliases;
        let shared =
            !aliases.is_empty() && pattern.algorithms.iter().all(|other| other.names().aliases == *aliases);
        for (index, algorithm) in pattern.algorithms.iter().enumerate() {
            for product in &algorithm.names().products {
                let preset =
                    if product.preset.is_empty() { String::new() } else { format!("`{}`", product.preset) };
                let _ = writeln!(products, "| `{}` | `{}` | {preset} |", product.name, algorithm.id);
            }
            if shared && index > 0 {
                continue;
            }
            let system = if shared { &pattern.id } else { &algorithm.id };
            for preset in &algorithm.presets {
                let (label, summary) = (escape_cell(&preset.label), escape_cell(&preset.summary));
                let _ = writeln!(presets, "| `{system}` | `{}` | {label} | {summary} |", preset.id);
            }
            for alias in &algorithm.names().aliases {
                let mut notes: Vec<String> =
                    alias.values.iter().map(|(theirs, ours)| format!("`\"{theirs}\"` → `{ours}`")).collect();
                notes.extend((!alias.unit.is_empty()).then(|| format!("default unit: `{}`", alias.unit)));
                notes.extend(alias.nonzero.then(|| "cannot be 0".to_owned()));
                let _ = writeln!(
                    settings,
                    "| `{system}` | `{}` | `{}` | {} |",
                    alias.name,
                    alias.param,
                    notes.join(", ")
                );
            }
        }
    }
    products + &presets + &settings
}

/// Generates the tables of the systems that can be parts of a design, and of the parameters that only designs have.
fn design_tables(catalog: &Catalogue) -> String {
    let designs = catalog.designs().expect("the catalog accepts designs");
    let list = |ids: Vec<&str>| ids.iter().map(|id| format!("`{id}`")).collect::<Vec<_>>().join(", ");
    // Systems of one category that lose the same parameters share a row.
    let mut rows: Vec<(&PartDecl, Vec<&str>)> = Vec::new();
    for decl in designs.parts().iter().filter(|decl| decl.algorithm.instead.is_none()) {
        match rows
            .iter_mut()
            .find(|(first, _)| first.category == decl.category && first.controlled == decl.controlled)
        {
            Some((_, names)) => names.extend(decl.names()),
            None => rows.push((decl, decl.names().collect())),
        }
    }
    let mut out = "\n## Parts of a design\n\n| Category | `system` | Parameters that a part cannot set |\n| --- | --- | --- |\n".to_owned();
    for (decl, names) in rows {
        let controlled = list(decl.controlled.iter().map(String::as_str).collect());
        let _ = writeln!(out, "| {} | {} | {controlled} |", decl.category.id(), list(names));
    }
    for kind in designs.parts().iter().filter(|decl| decl.pattern.is_none()).map(|decl| &decl.algorithm) {
        let nodes = format!("{} to {} (default: {})", kind.nodes.min, kind.nodes.max, kind.nodes.default);
        let _ = write!(out, "\n### `{}`\n\nNodes: {nodes}.\n\n{PARAM_TABLE_HEADER}", kind.id);
        kind.params.iter().for_each(|decl| write_row(&mut out, decl, ""));
    }
    let _ = write!(out, "\n### Step parameters\n\n{PARAM_TABLE_HEADER}");
    designs.step_params().iter().for_each(|decl| write_row(&mut out, decl, ""));
    out
}

fn generate_reference(catalog: &Catalogue) -> String {
    let mut out = String::new();
    for (name, decls) in [("network", &catalog.network), ("workload", &catalog.workload)] {
        let _ = write!(out, "\n## `{name}`\n\n{PARAM_TABLE_HEADER}");
        decls.iter().for_each(|decl| write_row(&mut out, decl, ""));
    }
    out += "\n## `faults`\n\n| Kind | Effect | Target fields | Accepts `for` | Parameters |\n| --- | --- | --- | --- | --- |\n";
    for fault in &catalog.faults {
        let target: Vec<String> = fault.target.fields().iter().map(|name| format!("`{name}`")).collect();
        let (target, lasts) = (target.join(", "), if fault.has_duration { "yes" } else { "no" });
        let effect = escape_cell(fault_effect(&fault.kind, &fault.help));
        let params = params_cell(&fault.params);
        let _ = writeln!(out, "| `{}` | {effect} | {target} | {lasts} | {params} |", fault.kind);
    }
    for pattern in catalog.patterns.iter().chain(catalog.pattern("code")) {
        let _ = write!(out, "\n## `{}`\n\n", pattern.id);
        out += "| Algorithm | Description | Nodes | Guarantees | Actions | Message types |\n| --- | --- | --- | --- | --- | --- |\n";
        for algorithm in pattern.offered() {
            let list =
                |ids: Vec<&String>| ids.iter().map(|id| format!("`{id}`")).collect::<Vec<_>>().join(", ");
            let promises = list(algorithm.promises.iter().collect());
            let actions = list(algorithm.actions.iter().map(|action| &action.kind).collect());
            let messages = list(algorithm.messages.iter().collect());
            let (summary, nodes) = (escape_cell(&algorithm.summary), algorithm.nodes);
            let nodes = format!("{} to {} (default: {})", nodes.min, nodes.max, nodes.default);
            let _ = writeln!(
                out,
                "| `{}` | {summary} | {nodes} | {promises} | {actions} | {messages} |",
                algorithm.id
            );
        }
        for old in &pattern.algorithms {
            if let Some(instead) = &old.instead {
                let _ = write!(
                    out,
                    "\n`{}` still works, but new scenarios should use `{instead}` instead.\n",
                    old.id
                );
            }
        }
        // Algorithms that declare an identical parameter share one row.
        let mut params: Vec<(&ParamDecl, Vec<String>)> = Vec::new();
        for algorithm in pattern.offered() {
            for decl in &algorithm.params {
                let id = format!("`{}`", algorithm.id);
                match params.iter_mut().find(|(existing, _)| *existing == decl) {
                    Some((_, algorithm_ids)) => algorithm_ids.push(id),
                    None => params.push((decl, vec![id])),
                }
            }
        }
        let _ = write!(out, "\nParameters (set these in `system.params`):\n\n{PARAM_TABLE_HEADER}");
        for (decl, algorithm_ids) in params {
            let all = algorithm_ids.len() == pattern.offered().count();
            write_row(
                &mut out,
                decl,
                &if all { String::new() } else { format!(" Only for {}.", algorithm_ids.join(", ")) },
            );
        }
    }
    out + &design_tables(catalog) + &product_tables(catalog)
}

#[test]
fn the_reference_is_that_of_this_version() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/scenario.md");
    let page = std::fs::read_to_string(path).expect("the path exists").replace("\r\n", "\n");
    let (handwritten, generated) = page.split_once(MARKER).expect("the page has the marker");
    let catalog = catalog();
    let schema = schema::scenario_schema(catalog);
    for name in schema["properties"].as_object().expect("an object").keys() {
        assert!(handwritten.contains(&format!("`{name}`")), "docs/scenario.md does not mention `{name}`");
    }
    let expected = generate_reference(catalog);
    if std::env::var_os("NETSPLIT_DOCS").is_some_and(|mode| mode == "write") {
        std::fs::write(path, [handwritten, MARKER, &expected].concat()).expect("the file is writable");
    } else {
        assert!(generated == expected, "docs/scenario.md is out of date: `cargo xtask renew` writes it");
    }
}
