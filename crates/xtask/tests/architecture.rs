//! Checks the rules that ARCHITECTURE.md states, and that the documentation lists what the code contains.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

/// The folders of `netsplit-lab`. Each may import only from those before it.
const LAB_LAYERS: [&str; 7] = ["i18n", "catalog", "run", "check", "present", "batch", "teach"];
const BROWSER_CRATES: [&str; 5] = ["wasm-bindgen", "js-sys", "web-sys", "yew", "gloo-timers"];

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).unwrap().to_owned()
}

fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn file_names(folder: &str) -> BTreeSet<String> {
    let entries = fs::read_dir(root().join(folder)).unwrap_or_else(|error| panic!("{folder}: {error}"));
    entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect()
}

/// The paths of the Rust files below a folder, relative to the repository root.
fn rust_files(folder: &str) -> Vec<String> {
    let mut files = Vec::new();
    for name in file_names(folder) {
        let path = format!("{folder}/{name}");
        if name.ends_with(".rs") {
            files.push(path);
        } else if root().join(&path).is_dir() && !["target", "node_modules"].contains(&name.as_str()) {
            files.extend(rust_files(&path));
        }
    }
    files
}

/// A file's code, without comment lines and without its trailing test module.
fn production_code(path: &str) -> String {
    let source = read(path);
    let lines = source.lines().take_while(|line| *line != "mod tests {");
    lines.filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n")
}

struct Package {
    /// The package's name without the `netsplit-` prefix.
    name: String,
    /// The full names of its run-time dependencies.
    dependencies: BTreeSet<String>,
}

fn packages() -> Vec<Package> {
    let mut cargo = Command::new(env!("CARGO"));
    let output = cargo.current_dir(root()).args(["metadata", "--no-deps", "--format-version=1"]).output();
    let metadata: Value = serde_json::from_slice(&output.unwrap().stdout).unwrap();
    let name_of = |entry: &Value| entry["name"].as_str().unwrap().to_owned();
    let to_package = |package: &Value| {
        let dependencies = package["dependencies"].as_array().unwrap().iter();
        Package {
            name: name_of(package).trim_start_matches("netsplit-").to_owned(),
            dependencies: dependencies.filter(|entry| entry["kind"].is_null()).map(name_of).collect(),
        }
    };
    metadata["packages"].as_array().unwrap().iter().map(to_package).collect()
}

/// The cells of each table row in one section of ARCHITECTURE.md, without the header.
fn table(heading: &str) -> Vec<Vec<String>> {
    let document = read("ARCHITECTURE.md");
    let section = document.split("\n## ").find(|section| section.starts_with(heading)).unwrap();
    let rows = section.lines().filter_map(|line| line.strip_prefix('|')).skip(2);
    rows.map(|row| row.split('|').map(|cell| cell.trim().to_owned()).collect()).collect()
}

/// The parts of a Markdown text that are in backticks.
fn code_spans(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

#[test]
fn crates_depend_on_each_other_as_the_table_says() {
    let rows = table("Crates");
    let table_name = |name: &str| if name.starts_with("system-") { "system-*" } else { name }.to_owned();
    for package in packages() {
        let name = table_name(&package.name);
        let row_of = |name: &str| rows.iter().find(|row| row[0] == format!("`{name}`"));
        let row = row_of(&package.name).or_else(|| row_of(&name));
        let row = row.unwrap_or_else(|| panic!("ARCHITECTURE.md does not list {name}"));
        let documented: BTreeSet<String> = code_spans(&row[3]).map(str::to_owned).collect();
        let internal = package.dependencies.iter().filter_map(|name| name.strip_prefix("netsplit-"));
        assert_eq!(internal.map(table_name).collect::<BTreeSet<_>>(), documented, "{}", package.name);
    }
}

#[test]
fn only_the_page_and_the_javascript_api_use_the_browser() {
    // The interpreter uses only the host's WebAssembly engine.
    let exempt = ["web", "wasm", "interpreter"];
    for package in packages().iter().filter(|package| !exempt.contains(&package.name.as_str())) {
        for browser_crate in BROWSER_CRATES {
            assert!(!package.dependencies.contains(browser_crate), "{}: {browser_crate}", package.name);
        }
    }
}

#[test]
fn the_engine_and_the_systems_know_no_documents() {
    for Package { name, dependencies } in packages() {
        // Maelstrom's messages are JSON.
        let is_checked_system = name.starts_with("system-") && name != "system-maelstrom";
        if ["sim", "chaos", "parts", "protocols"].contains(&name.as_str()) || is_checked_system {
            assert!(!dependencies.iter().any(|dependency| dependency.starts_with("serde")), "{name}");
        }
    }
}

#[test]
fn the_engine_names_no_product() {
    let products =
        ["cassandra", "ceph", "dynamo", "etcd", "hdfs", "kafka", "mongo", "rabbit", "redis", "zookeeper"];
    for file in rust_files("crates/sim/src") {
        let code = production_code(&file).to_lowercase();
        for product in products {
            assert!(!code.contains(product), "{file} mentions {product}");
        }
    }
}

#[test]
fn lab_layers_import_only_from_lower_layers() {
    for (index, layer) in LAB_LAYERS.iter().enumerate() {
        for file in rust_files(&format!("crates/lab/src/{layer}")) {
            let code = production_code(&file);
            // A grouped import or a root re-export would hide which layer an item comes from, so both fail too.
            for path in code.split("crate::").skip(1) {
                let module = path.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap();
                let allowed = LAB_LAYERS[..=index].contains(&module);
                assert!(allowed, "{file} imports crate::{}", path.lines().next().unwrap());
            }
        }
    }
    let mut expected: BTreeSet<String> = LAB_LAYERS.map(str::to_owned).into();
    expected.insert("lib.rs".to_owned());
    assert_eq!(file_names("crates/lab/src"), expected);
}

#[test]
fn the_models_of_the_page_use_no_browser_types() {
    let models: Vec<String> =
        rust_files("web/src").into_iter().filter(|file| file.ends_with("/model.rs")).collect();
    assert!(models.len() > 10);
    for file in models {
        let code = production_code(&file);
        for module in BROWSER_CRATES.map(|name| name.replace('-', "_")).iter().chain([&"browser".to_owned()])
        {
            assert!(!code.contains(&format!("{module}::")), "{file} uses {module}");
        }
    }
}

#[test]
fn clippy_forbids_the_sources_of_nondeterminism() {
    let config = read("clippy.toml");
    for path in
        ["HashMap", "HashSet", "Instant", "SystemTime", "f64::ln", "f64::exp", "f64::powf", "f64::sin"]
    {
        assert!(config.contains(&format!("{path}\"")), "clippy.toml allows {path}");
    }
}

#[test]
fn every_path_in_the_guides_exists() {
    let how_tos = file_names("docs/contributing").into_iter().map(|name| format!("docs/contributing/{name}"));
    for guide in how_tos.chain(["ARCHITECTURE.md", "CONTRIBUTING.md", "docs/editing.md"].map(str::to_owned)) {
        let text = read(&guide).replace("```", "");
        let is_path = |span: &&str| {
            ["crates/", "web/", "static/", "tests/browser/"].iter().any(|top| span.starts_with(top))
        };
        let has_placeholder = |span: &&str| span.contains(['*', '<']);
        for path in code_spans(&text).filter(is_path).filter(|span| !has_placeholder(span)) {
            assert!(root().join(path).exists(), "{guide} names {path}");
        }
    }
}

#[test]
fn every_system_is_registered() {
    let registry = read("crates/protocols/src/systems.rs");
    for folder in file_names("crates/protocols/systems") {
        assert!(
            registry.contains(&format!("{folder}: netsplit_system_{folder},")),
            "{folder} is not registered"
        );
    }
}

#[test]
fn every_systems_integration_tests_are_in_the_shared_program() {
    let program = read("crates/protocols/tests/all/main.rs");
    for folder in file_names("crates/protocols/systems") {
        let tests = format!("systems/{folder}/tests");
        if root().join("crates/protocols").join(&tests).is_dir() {
            let declaration = format!("#[path = \"../../{tests}/{folder}/mod.rs\"]\nmod {folder};");
            assert!(
                program.contains(&declaration),
                "crates/protocols/tests/all/main.rs lacks\n{declaration}"
            );
        }
    }
}

#[test]
fn the_workflows_pin_their_runners_and_the_workspace_rust_version() {
    let manifest = read("Cargo.toml");
    let version =
        manifest.lines().find_map(|line| line.strip_prefix("rust-version = ")).unwrap().trim_matches('"');
    for name in file_names(".github/workflows") {
        let workflow = read(&format!(".github/workflows/{name}"));
        assert!(workflow.contains(&format!("RUST_VERSION: {version}.")), "{name}");
        assert!(!workflow.contains(" stable"), "{name}");
        assert!(!workflow.contains("-latest"), "{name} must name a runner's version, as in `ubuntu-24.04`");
    }
}

#[test]
fn no_system_has_unit_tests_that_never_run() {
    for system in file_names("crates/protocols/systems") {
        let folder = format!("crates/protocols/systems/{system}");
        if read(&format!("{folder}/Cargo.toml")).lines().any(|line| line == "test = false") {
            for path in rust_files(&format!("{folder}/src")) {
                assert!(
                    !read(&path).contains("#[test]"),
                    "{path} has a test, but its Cargo.toml has `test = false`"
                );
            }
        }
    }
}
