//! Checks that the folders of `web/src` import in one direction, and that only `app` knows the root component.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// The layers, lowest first. A folder may import from its own layer and from those before it.
const LAYERS: &[&[&str]] = &[
    &["util", "browser", "widgets"],
    // What all features build on: the run, the shared state, and the ways to open, edit and load runs.
    &["settings", "run", "msg", "context", "surfaces", "navigation", "loading", "workers", "screens", "work"],
    &["sweep"],
    &["breakpoints"],
    &["timeline"],
    &["sheets"],
    &["open_file"],
    &["language"],
    &["setup"],
    &["faults"],
    &["stage"],
    &["verdict"],
    &["inspector"],
    &["story"],
    &["search"],
    &["why"],
    &["embed"],
    &["lesson"],
    &["quiz"],
    &["event_log"],
    &["charts"],
    &["compare"],
    &["share"],
    &["spacetime"],
    &["pages"],
    &["branches"],
    &["playback"],
    &["shell"],
    &["welcome"],
    &["console"],
    &["kubernetes"],
    &["monitoring"],
    &["code"],
    &["build"],
    &["lecture"],
    &["review"],
    &["trace_import"],
    &["story_editor"],
    &["app"],
];

/// The modules that form a feature's interface. Every layer but the lowest may import them.
const INTERFACES: [&str; 2] = ["model", "entry"];
/// Further modules with types that several features share, to which the same applies.
const SHARED_MODULES: [&str; 6] =
    ["faults::tool", "shell::island", "shell::menu", "shell::mode", "stage::theme", "timeline::axis"];

/// The imports that still point upward, as pairs of a file and a module. Do not add to this list.
const UPWARD_IMPORTS: &[(&str, &str)] = &[
    ("embed/view.rs", "lesson::store"),
    ("inspector/view.rs", "branches::view"),
    ("lesson/entry.rs", "pages::course"),
    ("loading/update.rs", "embed::protocol"),
    ("navigation/request.rs", "lesson::result"),
    ("navigation/startup.rs", "open_file::recording"),
    ("open_file/view.rs", "shell::dialogs"),
    ("surfaces.rs", "stage::render"),
    ("sweep/view.rs", "sheets::view"),
    ("timeline/view.rs", "branches::lane"),
    ("timeline/view.rs", "story::timeline"),
    ("widgets/terms.rs", "pages::entry"),
    ("workers/job.rs", "sweep::runner"),
    ("workers/thread.rs", "language"),
];

/// One file's use of a module in another folder.
struct Import {
    /// The file's path within `web/src`.
    file: String,
    /// The first two segments of the imported path, such as `stage::view`.
    module: String,
}

/// Returns the path and the production code of each Rust file below `folder`, except for the crate roots.
fn source_files(folder: &str) -> Vec<(String, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../web/src");
    let mut files = Vec::new();
    for entry in fs::read_dir(root.join(folder)).unwrap() {
        let path = format!("{folder}{}", entry.unwrap().file_name().to_str().unwrap());
        if root.join(&path).is_dir() {
            files.extend(source_files(&format!("{path}/")));
        } else if path.ends_with(".rs")
            && !path.ends_with("tests.rs")
            && path != "lib.rs"
            && path != "main.rs"
        {
            let source = fs::read_to_string(root.join(&path)).unwrap();
            let lines = source.lines().take_while(|line| *line != "mod tests {");
            files.push((path, lines.filter(|line| !line.trim_start().starts_with("//")).collect()));
        }
    }
    files
}

/// Returns the first segment of a file's or a module's path.
fn folder_of(path: &str) -> &str {
    path.split(['/', '.', ':']).next().unwrap()
}

fn layer_of(path: &str) -> usize {
    let layer = LAYERS.iter().position(|folders| folders.contains(&folder_of(path)));
    layer.unwrap_or_else(|| panic!("add `{}` to LAYERS", folder_of(path)))
}

/// Lists the modules that the text after `crate::` names. It may have a list in braces.
fn named_modules(text: &str) -> Vec<String> {
    let end = text.find(|c: char| !c.is_alphanumeric() && c != '_' && c != ':').unwrap_or(text.len());
    let (prefix, rest) = text.split_at(end);
    let list =
        rest.strip_prefix('{').map_or("", |list| list.split('}').next().unwrap().trim_end_matches(','));
    let shorten = |path: String| path.split("::").take(2).collect::<Vec<_>>().join("::");
    list.split(',').map(|name| shorten(format!("{prefix}{}", name.trim()))).collect()
}

fn imports() -> Vec<Import> {
    let mut imports = Vec::new();
    for (file, code) in source_files("") {
        for module in code.split("crate::").skip(1).flat_map(named_modules) {
            // `out_of_line` is a function in `lib.rs`.
            if module != "out_of_line" && folder_of(&module) != folder_of(&file) {
                imports.push(Import { file: file.clone(), module });
            }
        }
    }
    imports
}

#[test]
fn imports_point_down() {
    let imports = imports();
    let is_shared = |module: &str| {
        SHARED_MODULES.contains(&module)
            || module.split_once("::").is_some_and(|(_, name)| INTERFACES.contains(&name))
    };
    let upward: BTreeSet<(&str, &str)> = imports
        .iter()
        .map(|import| (import.file.as_str(), import.module.as_str()))
        .filter(|(file, module)| layer_of(file) < layer_of(module))
        .filter(|(file, module)| layer_of(file) == 0 || !is_shared(module))
        .collect();
    let listed = UPWARD_IMPORTS.iter().copied().collect();
    let unlisted: Vec<_> = upward.difference(&listed).collect();
    assert!(unlisted.is_empty(), "these imports point upward: {unlisted:?}");
    let obsolete: Vec<_> = listed.difference(&upward).collect();
    assert!(obsolete.is_empty(), "remove these from UPWARD_IMPORTS: {obsolete:?}");
}

#[test]
fn only_the_app_calls_the_update_of_a_feature() {
    for Import { file, module } in imports() {
        assert!(!module.ends_with("::update") || folder_of(&file) == "app", "{file} imports {module}");
    }
}

#[test]
fn features_know_nothing_about_the_app() {
    for Import { file, module } in imports() {
        assert_ne!(folder_of(&module), "app", "{file}");
    }
    for (file, code) in source_files("") {
        assert!(folder_of(&file) == "app" || !code.contains("impl App "), "{file} adds methods to App");
    }
}
