//! Checks that every message id in the page's source code exists, and that every page message is used.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use netsplit_words::{ENGLISH, load};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Returns the concatenated source code of the page.
fn page_source() -> String {
    fn read(folder: &Path, source: &mut String) {
        for entry in fs::read_dir(folder).expect("a folder") {
            let path = entry.expect("an entry").path();
            if path.is_dir() {
                read(&path, source);
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                source.push_str(&fs::read_to_string(&path).expect("a text"));
            }
        }
    }
    let mut source = String::new();
    read(&root().join("web/src"), &mut source);
    source
}

/// Returns the message ids that `code` passes to `function`: the string literals before the first `[` or `)`
/// of each call.
fn message_ids<'a>(code: &'a str, function: &str) -> Vec<&'a str> {
    let call = format!("{function}(");
    // Skip matches that are the end of a longer name, or a method call.
    let is_other_function =
        |position: &usize| code[..*position].ends_with(|c: char| c.is_alphanumeric() || "_.".contains(c));
    let calls = code
        .match_indices(&call)
        .map(|(position, _)| position)
        .filter(|position| !is_other_function(position));
    let ids = calls.flat_map(|position| {
        let rest = &code[position + call.len()..];
        let end = rest.find(['[', ')']).unwrap_or(rest.len());
        rest[..end].split('"').skip(1).step_by(2)
    });
    // Message ids contain a hyphen, unlike commands for the worker. A lone hyphen is an argument of
    // `replace`, and a literal with `{` is a format string whose id is only known at run time.
    ids.filter(|id| id.contains('-') && *id != "-" && !id.contains('{')).collect()
}

#[test]
fn every_message_that_the_page_uses_exists() {
    let code = page_source();
    let english = load(&root(), ENGLISH).expect("English loads");
    let messages: BTreeMap<&str, &str> =
        english.messages.lines().filter_map(|line| line.split_once('\0')).collect();
    // The minimums make the test fail if a function is renamed, instead of silently checking nothing.
    // The page calls `lookup` only with computed ids.
    for (function, min_ids) in
        [("translate", 200), ("translate_count", 30), ("raw_message", 250), ("lookup", 0)]
    {
        let ids = message_ids(&code, function);
        assert!(ids.len() >= min_ids, "found only {} ids passed to `{function}`; was it renamed?", ids.len());
        for id in ids {
            let text = messages.get(id).unwrap_or_else(|| panic!("{function}(\"{id}\"): no such message"));
            // U+0001 starts an argument, and U+0003 starts a select expression.
            assert!(function != "raw_message" || !text.contains(['\u{1}', '\u{3}']), "{id} has arguments");
        }
    }
}

#[test]
fn every_message_of_the_page_is_used() {
    let code = page_source();
    let has_literal_starting_with = |text: &str| code.contains(&format!("\"{text}"));
    for file in ["compare.ftl", "page.ftl", "panels.ftl", "site.ftl", "view.ftl", "workbench.ftl"] {
        let path = root().join("static/locales").join(ENGLISH).join(file);
        let text = fs::read_to_string(path).expect("messages of the page");
        let ids = text.lines().filter(|line| line.starts_with(|c: char| c.is_ascii_lowercase()));
        for id in ids.filter_map(|line| Some(line.split_once(" = ")?.0)) {
            // An id may be built with a format string such as `"prefix-{name}"`.
            let is_built_from_prefix = || {
                id.match_indices('-')
                    .any(|(position, _)| has_literal_starting_with(&format!("{}{{", &id[..=position])))
            };
            assert!(
                has_literal_starting_with(&format!("{id}\"")) || is_built_from_prefix(),
                "{id} is used nowhere"
            );
        }
    }
}
