//! Checks that every translation is complete, and contains nothing that English lacks.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use netsplit_words::messages::KIND_PREFIX;
use netsplit_words::{ENGLISH, languages, load};
use serde_json::Value;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

#[test]
fn nothing_is_missing_in_any_language() {
    let codes = languages(&root()).expect("static/locales is readable");
    assert!(codes.first().is_some_and(|first| first == ENGLISH) && codes.len() >= 3, "{codes:?}");
    let english = load(&root(), ENGLISH).expect("English loads");
    // Collect the errors of all languages before failing, so that a translator sees them in one list.
    let loaded: Vec<_> = codes.iter().map(|code| (code, load(&root(), code))).collect();
    let mut errors = Vec::new();
    for (code, language) in &loaded {
        match language {
            Ok(language) => {
                errors.extend(language.missing.iter().map(|id| format!("{code} lacks {id}")));
                errors.extend(language.wrong.iter().map(|error| format!("{code}: {error}")));
            }
            Err(error) => errors.push(error.clone()),
        }
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
    for (code, language) in loaded {
        let language = language.expect("the language loads");
        assert_eq!(language.message("language"), Some(code.as_str()));
        let is_translation_only = |line: &&str| line.contains(".en\0") || line.starts_with(KIND_PREFIX);
        let shared = language.messages.lines().filter(|line| !is_translation_only(line));
        assert_eq!(shared.count(), english.messages.lines().count(), "{code}");
        assert_eq!(language.gallery.lines().count(), english.gallery.lines().count(), "{code}");
    }
}

fn write(path: &Path, text: &str) {
    fs::create_dir_all(path.parent().expect("a folder")).expect("the directory is created");
    fs::write(path, text).expect("the file is written");
}

#[test]
fn conflicting_definitions_are_reported_with_both_files() {
    let folder = std::env::temp_dir().join(format!("netsplit-clashes-{}", std::process::id()));
    write(&folder.join("static/locales/en/shared.ftl"), "one = One\ntwo = Two\nsame = Same\n");
    write(&folder.join("crates/protocols/systems/a/en.ftl"), "one = First\ntwo = Second\nsame = Same\n");
    write(&folder.join("crates/lab/lessons/lesson-a.json"), "{}");
    let error = load(&folder, ENGLISH).expect_err("two ids clash");
    fs::remove_dir_all(&folder).expect("the temporary directory is removed");
    for part in ["one is \"First\"", "\"One\"", "two is \"Second\"", "en.ftl", "shared.ftl"] {
        assert!(error.contains(part), "{part}: {error}");
    }
    assert!(!error.contains("Same"), "{error}");
}

#[test]
fn missing_and_invalid_translations_are_reported() {
    let folder = std::env::temp_dir().join(format!("netsplit-words-{}", std::process::id()));
    let write_file = |path: &str, text: &str| write(&folder.join(path), text);
    write_file("static/locales/en/shared.ftl", "one = { $count } here\ntwo = Two\nthree = Three\n");
    write_file("static/locales/xx/shared.ftl", "one = { $number } da\ntwo = Zwei\nfour = Vier\n");
    write_file(
        "crates/lab/lessons/lesson-a.json",
        r#"{"title": "A lesson", "seed": 1, "notes": "Some notes"}"#,
    );
    write_file(
        "crates/protocols/systems/a/stories/b.json",
        r#"{"title": "A story", "moments": [{"at": "1 s"}]}"#,
    );
    write_file("crates/protocols/systems/a/xx.json", r#"{"b": {"title": "Eine Geschichte"}, "c": {}}"#);
    let language = load(&folder, "xx").expect("the language loads");
    fs::remove_dir_all(&folder).expect("the temporary directory is removed");
    assert_eq!(language.missing, ["three", "lesson-a/title", "lesson-a/notes"]);
    assert_eq!(language.wrong.len(), 3, "{:?}", language.wrong);
    assert!(language.messages.contains("two\0Zwei\n") && language.messages.contains("three\0Three\n"));
    assert!(language.gallery.contains(r#""title":"Eine Geschichte""#), "{}", language.gallery);
}

#[test]
fn node_labels_keep_their_english_text() {
    let spanish = load(&root(), "es").expect("the language loads");
    assert_eq!(spanish.message("role-leader.en"), Some("Leader"));
    assert!(spanish.message("role-leader").is_some_and(|text| text != "Leader"));
    // Messages that are not node labels do not need their English text.
    assert_eq!(
        (spanish.message("pages-gallery.en"), spanish.message("raft-param-heartbeat.en")),
        (None, None)
    );
}

#[test]
fn a_message_can_refer_to_its_own_attributes() {
    let english = load(&root(), ENGLISH).expect("English loads");
    let text = |id: &str| english.message(id).expect(id);
    let joined = format!("{}: {}", text("etcd-breach-back.headline"), text("etcd-breach-back.detail"));
    assert_eq!(text("etcd-breach-back"), joined);
}

#[test]
fn the_glossary_has_each_term_in_each_language() {
    let terms = |name: &str| -> BTreeSet<String> {
        let text = fs::read_to_string(root().join("static").join(name)).expect(name);
        let entries: Vec<Value> = serde_json::from_str(&text).expect(name);
        let is_complete = |term: &Value| {
            ["term", "text"].iter().all(|field| term[field].as_str().is_some_and(|text| !text.is_empty()))
        };
        assert!(entries.iter().all(is_complete), "{name}");
        entries.iter().map(|term| term["id"].as_str().expect("an id").to_owned()).collect()
    };
    let english = terms("glossary.json");
    for code in languages(&root()).expect("static/locales is readable").iter().filter(|code| *code != ENGLISH)
    {
        assert_eq!(terms(&format!("glossary.{code}.json")), english, "{code}");
    }
}

/// Messages whose count is never one, so that they need no singular form.
const ALWAYS_PLURAL: &[&str] = &[
    "breach-lb-failing",
    "breach-lb-failing-limit",
    "breach-lb-failing-panic",
    "breach-lb-failing-undetected",
    "breach-lease-holders",
    "breach-spark-files",
    "breach-spark-result-extra-file",
    "design-pools-exceed-limit",
    "dynamo-merges",
    "finding-proof",
    "gallery-more-of",
    "home-all-stories",
    "import-page-files",
    "interleavings-some",
    "isolation-result-many-rows",
    "lanes-held",
    "lanes-held-short",
    "lesson-check-long",
    "manifest-needs-workers",
    "review-page-range",
    "scorecard-range",
    "scorecard-range-same",
    "share-length",
    "share-long",
    "share-short",
    "share-too-long",
    "traces-long-list",
    "unreached",
    "unreached.detail",
    "why-design-repeats",
    "why-hot-key",
    "why-lb-backlog",
    "why-mongodb-slow-needed.rule",
];

/// Removes the select expressions (U+0003 to U+0006) from a compiled text. Those already distinguish singular
/// from plural.
fn outside_selections(text: &str) -> String {
    let mut depth = 0;
    let mut outside = |c: &char| {
        depth += i32::from(*c == '\u{3}') - i32::from(*c == '\u{6}');
        depth == 0
    };
    text.chars().filter(|c| outside(c)).collect()
}

#[test]
fn counted_nouns_have_a_singular_form() {
    let english = load(&root(), ENGLISH).expect("English loads");
    let is_plural = |after: &str| {
        let noun = after.trim_start().split(|c: char| !c.is_alphabetic()).next().unwrap_or("");
        after.starts_with(' ') && noun.ends_with('s') && !noun.ends_with("ss")
    };
    // The pattern is the compiled form of `{ $count }`.
    let lacks_singular =
        |text: &str| outside_selections(text).split("\u{1}count\u{2}").skip(1).any(is_plural);
    let messages = english.messages.lines().filter_map(|line| line.split_once('\0'));
    let found: Vec<&str> = messages.filter(|(_, text)| lacks_singular(text)).map(|(id, _)| id).collect();
    assert_eq!(found, ALWAYS_PLURAL);
}

#[test]
fn a_build_watches_texts_but_no_code_or_translations() {
    let watched = netsplit_words::english_sources(&root()).expect("the sources are readable");
    let is_watched = |path: &str| {
        let path = root().join("crates/protocols").join(path);
        assert!(path.exists(), "{}", path.display());
        watched.iter().any(|source| path.starts_with(source))
    };
    for path in ["former.ftl", "parts/src/raft/en.ftl", "systems/bully/stories"] {
        assert!(is_watched(path), "{path}");
    }
    for path in ["systems/bully/de.ftl", "systems/bully/src/lib.rs", "systems/raft/tests/scripts/README"] {
        assert!(!is_watched(path), "{path}");
    }
}
