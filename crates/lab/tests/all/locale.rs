//! Every message id that the systems use exists in the locale files.

use std::path::Path;

use netsplit_lab::i18n::text;

/// The files of this kind in a folder and in those within it, with their texts.
fn sources(folder: &Path, kind: &str, into: &mut Vec<(String, String)>) {
    let mut entries: Vec<_> =
        std::fs::read_dir(folder).expect("a folder").filter_map(|e| Some(e.ok()?.path())).collect();
    entries.sort();
    for path in entries {
        if path.is_dir() {
            sources(&path, kind, into);
        } else if path.extension().is_some_and(|e| e == kind) {
            let text = std::fs::read_to_string(&path).expect("text");
            // What follows is for tests only.
            let shipped = text.split("#[cfg(test)]").next().unwrap_or_default().to_owned();
            into.push((path.display().to_string(), shipped));
        }
    }
}

/// The literals right after each occurrence of `before`.
fn literals<'a>(source: &'a str, before: &str) -> Vec<&'a str> {
    source
        .match_indices(before)
        .filter_map(|(at, _)| source[at + before.len()..].trim_start().strip_prefix('"')?.split('"').next())
        .collect()
}

#[test]
fn no_message_is_missing() {
    let mut files = Vec::new();
    let protocols = Path::new(env!("CARGO_MANIFEST_DIR")).join("../protocols");
    sources(&protocols, "rs", &mut files);
    let mut missing = Vec::new();
    for (path, source) in &files {
        let mut ids = literals(source, "Text::new(");
        let labels = [
            "Item::Fact(",
            "Item::Timer(",
            "Item::Interval(",
            "Item::Clock(",
            "Item::Cells(",
            "Item::Table(",
            "Item::Matrix(",
        ];
        let labels = labels.iter().flat_map(|before| literals(source, before));
        ids.extend(labels.filter(|label| label.contains('-')));
        for prefix in ["\"role-", "\"phrase-", "\"scene-"] {
            let texts =
                source.match_indices(prefix).filter_map(|(quote, _)| source[quote + 1..].split('"').next());
            // A vocabulary lists several ids, and some plain words, in one literal.
            ids.extend(texts.flat_map(str::split_whitespace).filter(|word| word.contains('-')));
        }
        missing.extend(ids.iter().filter(|id| !text::has_message(id)).map(|id| format!("{path}: {id}")));
    }
    assert!(missing.is_empty(), "in no locale:\n{}", missing.join("\n"));
}

#[test]
fn the_labels_of_this_crate_are_there() {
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
fn every_system_says_why_no_server_comes_by_hand() {
    for algorithm in
        netsplit_lab::catalog::declarations::catalog().patterns.iter().flat_map(|pattern| &pattern.algorithms)
    {
        let said = netsplit_lab::catalog::no_op_faults::check_membership_changes(algorithm).err();
        assert!(!said.is_some_and(|said| said.starts_with("members-")), "{}", algorithm.id);
    }
}

#[test]
fn names_of_invariants_are_those_of_invariants() {
    let mut files = Vec::new();
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    sources(&root.join("crates/protocols"), "rs", &mut files);
    let mut locales = Vec::new();
    sources(&root.join("crates/protocols"), "ftl", &mut locales);
    locales.retain(|(path, _)| path.ends_with("en.ftl"));
    let mut names = 0;
    for (path, messages) in &locales {
        for line in messages.lines().filter_map(|line| line.strip_prefix("invariant-")) {
            let (id, name) = line.split_once(" = ").expect("a message");
            let invariant = id.replace('-', "_");
            let known = files.iter().any(|(_, source)| source.contains(&format!("\"{invariant}\"")));
            assert!(known, "{path}: no algorithm watches {invariant}");
            assert_eq!(text::invariant_name(&invariant), name);
            names += 1;
        }
    }
    assert!(names > 0);
    // One that has no name is called by its id.
    assert_eq!(text::invariant_name("total_order"), "total order");
}

/// Words in the names of messages that the field uses in every language.
const FIELD: [&str; 55] = [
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
fn kinds_of_message_with_plain_names_have_one_in_each_language() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let slug = |name: &str| -> String {
        name.chars().map(|c| if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '-' }).collect()
    };
    // "AppendEntries", "osd_map" and "FULLRESYNC" are the protocol's own.
    let plain = |word: &str| {
        let rest = word.trim_matches(|c: char| !c.is_alphabetic()).get(1..).unwrap_or_default();
        !rest.is_empty()
            && rest.chars().all(|c| c.is_ascii_lowercase() || matches!(c, '-' | '\''))
            && !FIELD.contains(&word.trim_matches(|c: char| !c.is_alphabetic()).to_ascii_lowercase().as_str())
    };
    let known = netsplit_lab::catalog::declarations::catalog();
    let all = known.patterns.iter().flat_map(|pattern| &pattern.algorithms);
    let names: std::collections::BTreeSet<&String> = all.flat_map(|algorithm| &algorithm.messages).collect();
    for code in netsplit_words::languages(&root).expect("the folder of the locales") {
        let words = netsplit_words::load(&root, &code).expect("its files can be read");
        let missing: Vec<String> = names
            .iter()
            .filter(|name| code != netsplit_words::ENGLISH && name.split([' ', ',']).any(plain))
            .map(|name| format!("{}{}", netsplit_words::messages::KIND_PREFIX, slug(name)))
            .filter(|id| words.message(id).is_none())
            .collect();
        assert!(missing.is_empty(), "the system's {code}.ftl lacks {missing:?}");
    }
}
