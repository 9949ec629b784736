//! Every message id that the systems use exists in the locale files.

use std::path::Path;

use netsplit_lab::i18n::text;

/// Appends the path and text of each file with this extension in `folder` and its subfolders.
fn collect_files(folder: &Path, extension: &str, files: &mut Vec<(String, String)>) {
    let mut entries: Vec<_> =
        std::fs::read_dir(folder).expect("a folder").filter_map(|e| Some(e.ok()?.path())).collect();
    entries.sort();
    for path in entries {
        if path.is_dir() {
            collect_files(&path, extension, files);
        } else if path.extension().is_some_and(|e| e == extension) {
            let text = std::fs::read_to_string(&path).expect("text");
            // Leave out the module's documentation, and the test code at the end of the file.
            let shipped = text.split("#[cfg(test)]").next().unwrap_or_default();
            let code = shipped.lines().filter(|line| !line.starts_with("//!"));
            files.push((path.display().to_string(), Vec::from_iter(code).join("\n")));
        }
    }
}

/// Returns the string literals that directly follow an occurrence of `marker`.
fn literals_after<'a>(source: &'a str, marker: &str) -> Vec<&'a str> {
    source
        .match_indices(marker)
        .filter_map(|(at, _)| source[at + marker.len()..].trim_start().strip_prefix('"')?.split('"').next())
        .collect()
}

/// Returns the literal labels of the view items that are written with named fields.
fn item_labels(source: &str) -> impl Iterator<Item = &str> {
    source.split("Item::").skip(1).filter_map(|item| {
        let fields = item.trim_start_matches(char::is_alphabetic).trim_start().strip_prefix('{')?;
        fields.trim_start().strip_prefix("label: \"")?.split('"').next()
    })
}

#[test]
fn no_message_is_missing() {
    let mut files = Vec::new();
    let protocols = Path::new(env!("CARGO_MANIFEST_DIR")).join("../protocols");
    collect_files(&protocols, "rs", &mut files);
    let mut missing = Vec::new();
    for (path, source) in &files {
        let mut ids = literals_after(source, "Text::new(");
        let labels = literals_after(source, "Item::fact(").into_iter().chain(item_labels(source));
        ids.extend(labels.filter(|label| label.contains('-')));
        for prefix in ["\"role-", "\"phrase-", "\"scene-"] {
            let texts =
                source.match_indices(prefix).filter_map(|(quote, _)| source[quote + 1..].split('"').next());
            // A vocabulary lists several ids, and some plain words, in one literal.
            ids.extend(texts.flat_map(str::split_whitespace).filter(|word| word.contains('-')));
        }
        missing.extend(
            ids.iter()
                .filter(|id| !id.is_empty() && !text::has_message(id))
                .map(|id| format!("{path}: {id}")),
        );
    }
    assert!(missing.is_empty(), "in no locale:\n{}", missing.join("\n"));
}

#[test]
fn the_labs_own_labels_have_messages() {
    for id in [
        "status-crashed",
        "status-kept",
        "entry-lost",
        "chart-throughput",
        "chart-intended",
        "cause-timeout",
        "operation-read",
        "ring-title",
    ] {
        assert!(text::has_message(id), "{id}");
    }
}

#[test]
fn every_system_that_cannot_add_a_server_explains_why() {
    for algorithm in
        netsplit_lab::catalog::declarations::catalog().patterns.iter().flat_map(|pattern| &pattern.algorithms)
    {
        let explanation = netsplit_lab::catalog::no_op_faults::check_membership_changes(algorithm).err();
        // If the message is missing, the explanation is just its id.
        assert!(
            !explanation.is_some_and(|explanation| explanation.starts_with("members-")),
            "{}",
            algorithm.id
        );
    }
}

#[test]
fn every_invariant_name_belongs_to_an_existing_invariant() {
    let mut files = Vec::new();
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    collect_files(&root.join("crates/protocols"), "rs", &mut files);
    let mut locales = Vec::new();
    collect_files(&root.join("crates/protocols"), "ftl", &mut locales);
    locales.retain(|(path, _)| path.ends_with("en.ftl"));
    let mut checked_names = 0;
    for (path, messages) in &locales {
        for line in messages.lines().filter_map(|line| line.strip_prefix("invariant-")) {
            let (id, name) = line.split_once(" = ").expect("a message");
            let invariant = id.replace('-', "_");
            let is_used = files.iter().any(|(_, source)| source.contains(&format!("\"{invariant}\"")));
            assert!(is_used, "{path}: no algorithm watches {invariant}");
            assert_eq!(text::invariant_name(&invariant), name);
            checked_names += 1;
        }
    }
    assert!(checked_names > 0);
    // An invariant without a message gets a name derived from its id.
    assert_eq!(text::invariant_name("total_order"), "total order");
}

/// Technical terms in the names of message kinds, which stay in English in every language.
const UNTRANSLATED_TERMS: [&str; 55] = [
    "abort",
    "accept",
    "accepted",
    "ack",
    "commit",
    "complete",
    "create",
    "delete",
    "delta",
    "digest",
    "echo",
    "fetch",
    "find",
    "get",
    "gossip",
    "handoff",
    "heartbeat",
    "hello",
    "hint",
    "hinted",
    "hit",
    "initial",
    "journal",
    "learn",
    "miss",
    "mutation",
    "nack",
    "oplog",
    "paxos",
    "ping",
    "pong",
    "prepare",
    "produce",
    "promise",
    "propose",
    "pull",
    "push",
    "put",
    "read",
    "rename",
    "repair",
    "rollback",
    "set",
    "stream",
    "sync",
    "tokens",
    "watch",
    "wound",
    "write",
    "config",
    "chunks",
    "config.chunks",
    "x",
    "s",
    "ms",
];

#[test]
fn message_kinds_with_plain_english_names_are_translated() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let slug = |name: &str| -> String {
        name.chars().map(|c| if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '-' }).collect()
    };
    // Only ordinary words are translated. Identifiers from a protocol, such as "AppendEntries", "osd_map" and
    // "FULLRESYNC", are not.
    let needs_translation = |word: &str| {
        let rest = word.trim_matches(|c: char| !c.is_alphabetic()).get(1..).unwrap_or_default();
        !rest.is_empty()
            && rest.chars().all(|c| c.is_ascii_lowercase() || matches!(c, '-' | '\''))
            && !UNTRANSLATED_TERMS
                .contains(&word.trim_matches(|c: char| !c.is_alphabetic()).to_ascii_lowercase().as_str())
    };
    let catalog = netsplit_lab::catalog::declarations::catalog();
    let algorithms = catalog.patterns.iter().flat_map(|pattern| &pattern.algorithms);
    let names: std::collections::BTreeSet<&String> =
        algorithms.flat_map(|algorithm| &algorithm.messages).collect();
    for code in netsplit_words::languages(&root).expect("the folder of the locales") {
        let locale = netsplit_words::load(&root, &code).expect("the locale files are readable");
        let missing: Vec<String> = names
            .iter()
            .filter(|name| code != netsplit_words::ENGLISH && name.split([' ', ',']).any(needs_translation))
            .map(|name| format!("{}{}", netsplit_words::messages::KIND_PREFIX, slug(name)))
            .filter(|id| locale.message(id).is_none())
            .collect();
        assert!(missing.is_empty(), "the system's {code}.ftl lacks {missing:?}");
    }
}
