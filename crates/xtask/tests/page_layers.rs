//! Checks that the folders of `web/src` import in one direction, and so do the features inside each folder.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use proc_macro2::{Delimiter, TokenStream, TokenTree};

/// Returns the folders in the table of ARCHITECTURE.md, lowest first.
fn layers() -> Vec<&'static str> {
    let mut sections = include_str!("../../../ARCHITECTURE.md").split("\n## ");
    let section = sections.find(|section| section.starts_with("The page")).unwrap();
    section.lines().rev().filter_map(|line| line.strip_prefix("| `")?.split('`').next()).collect()
}

/// A path from the crate's root, such as `["ui", "widgets", "dom"]`.
type ModulePath = Vec<String>;

/// One module's mention of a path in the same crate.
#[derive(Debug)]
struct Import {
    from: ModulePath,
    to: ModulePath,
}

/// Lists the imports of the code below `folder` that is compiled into the page.
fn imports_below(folder: &[String]) -> Vec<Import> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../web/src");
    let mut imports = Vec::new();
    for entry in fs::read_dir(root.join(folder.join("/"))).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_stem().unwrap().to_str().unwrap();
        let mut module = folder.to_vec();
        module.extend((!["mod", "lib", "main"].contains(&name)).then(|| name.to_owned()));
        if path.is_dir() {
            imports.extend(imports_below(&module));
        } else if path.extension().is_some_and(|it| it == "rs") && !name.ends_with("tests") {
            let source = fs::read_to_string(&path).unwrap();
            imports.extend(imports_in(&module, source.split("mod tests {").next().unwrap()));
        }
    }
    imports
}

fn imports_in(module: &[String], source: &str) -> Vec<Import> {
    let paths = paths_in(source.parse().unwrap(), module, None);
    paths.into_iter().map(|to| Import { from: module.to_vec(), to }).collect()
}

/// Resolves each path that starts with `crate` or `super`. `prefix` is the path before a `use` list's braces.
fn paths_in(tokens: TokenStream, module: &[String], prefix: Option<&ModulePath>) -> Vec<ModulePath> {
    let (mut paths, mut path) = (Vec::new(), prefix.cloned());
    let mut follows_colon = false;
    for token in tokens {
        match &token {
            TokenTree::Ident(name) if name == "crate" => path = Some(Vec::new()),
            TokenTree::Ident(name) if name == "super" => drop(path.get_or_insert(module.to_vec()).pop()),
            TokenTree::Ident(name) => path.iter_mut().for_each(|path| path.push(name.to_string())),
            TokenTree::Punct(mark) if mark.as_char() == ':' => {}
            TokenTree::Group(list) if follows_colon && list.delimiter() == Delimiter::Brace => {
                paths.extend(paths_in(list.stream(), module, path.take().as_ref()));
            }
            TokenTree::Group(group) => {
                paths.extend(path.take());
                paths.extend(paths_in(group.stream(), module, None));
            }
            _ => paths.extend(std::mem::replace(&mut path, prefix.cloned())),
        }
        follows_colon = matches!(&token, TokenTree::Punct(mark) if mark.as_char() == ':');
    }
    paths.extend(path);
    paths
}

/// Lists the imports that are part of a cycle among features, the modules directly inside a folder.
fn imports_in_cycles(imports: &[Import]) -> Vec<String> {
    let mut edges = BTreeMap::new();
    for Import { from, to } in imports {
        if let Some(edge) = from.get(..2).zip(to.get(..2)).filter(|(from, to)| from != to) {
            edges.insert(edge, format!("{} imports {}", from.join("::"), to.join("::")));
        }
    }
    // An edge can be in a cycle only if one edge leads to it and another leads on.
    loop {
        let before: Vec<_> = edges.keys().copied().collect();
        edges.retain(|(from, to), _| {
            before.iter().any(|(_, end)| end == from) && before.iter().any(|(start, _)| start == to)
        });
        if edges.len() == before.len() {
            return edges.into_values().collect();
        }
    }
}

#[test]
fn imports_between_folders_point_down() {
    let layers = layers();
    let layer = |folder: &String| {
        layers
            .iter()
            .position(|name| name == folder)
            .unwrap_or_else(|| panic!("add `{folder}` to ARCHITECTURE.md"))
    };
    for Import { from, to } in imports_below(&[]) {
        if let Some((importer, imported)) = from.first().zip(to.first()) {
            assert!(layer(importer) >= layer(imported), "{} imports {}", from.join("::"), to.join("::"));
        }
    }
}

#[test]
fn features_form_no_cycle() {
    let cycles = imports_in_cycles(&imports_below(&[]));
    assert!(cycles.is_empty(), "these imports form a cycle: {cycles:#?}");
}

/// A re-export or a shared type in a folder's `mod.rs` could hide a cycle. `app` is one component, whose `mod.rs` has its state.
#[test]
fn a_folder_of_features_only_declares_them() {
    for folder in layers().into_iter().filter(|folder| *folder != "app") {
        let path = format!("{}/../../web/src/{folder}/mod.rs", env!("CARGO_MANIFEST_DIR"));
        for line in fs::read_to_string(path).unwrap().lines().filter(|line| !line.is_empty()) {
            assert!(
                line.starts_with("//") || (line.contains("mod ") && line.ends_with(';')),
                "{folder}: {line}"
            );
        }
    }
}

#[test]
fn only_the_app_calls_the_update_of_a_feature() {
    for Import { from, to } in imports_below(&[]) {
        let is_foreign_update =
            to.get(2).is_some_and(|name| name == "update") && from.get(..2) != to.get(..2);
        assert!(!is_foreign_update || from[0] == "app", "{} imports {}", from.join("::"), to.join("::"));
    }
}

#[test]
fn a_cycle_is_found_however_its_import_is_written() {
    let view_of = |feature: &str| ["play", feature, "view"].map(str::to_owned);
    for (source, count) in [
        ("use crate::play::story::model::Story;", 2),
        ("use crate::{ui::dom::{self, el}, play::{story::model}};", 2),
        ("use super::super::story;", 2),
        ("fn view() { html! { crate::play::story::caption() } }", 2),
        ("/// See crate::play::story.\npub(crate) use super::story;", 0),
    ] {
        let mut imports = imports_in(&view_of("story"), "use crate::play::timeline::axis;");
        imports.extend(imports_in(&view_of("timeline"), source));
        assert_eq!(imports_in_cycles(&imports).len(), count, "{source}");
    }
}
