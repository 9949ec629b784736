//! Each language says everything that English says, and nothing else.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use netsplit_words::messages::KIND;
use netsplit_words::{ENGLISH, gather, languages};
use serde_json::Value;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

#[test]
fn nothing_is_missing_in_any_language() {
    let all = languages(&root()).expect("the folder of the locales");
    assert!(all.first().is_some_and(|first| first == ENGLISH) && all.len() >= 3, "{all:?}");
    let english = gather(&root(), ENGLISH).expect("English");
    // All languages at once: a translator reads one list.
    let said: Vec<_> = all.iter().map(|code| (code, gather(&root(), code))).collect();
    let mut wrong = Vec::new();
    for (code, words) in &said {
        match words {
            Ok(words) => {
                wrong.extend(words.missing.iter().map(|id| format!("{code} lacks {id}")));
                wrong.extend(words.wrong.iter().map(|why| format!("{code}: {why}")));
            }
            Err(why) => wrong.push(why.clone()),
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    for (code, words) in said {
        let words = words.expect("its files can be read");
        assert_eq!(words.say("language"), Some(code.as_str()));
        let only_here = |line: &&str| line.contains(".en\0") || line.starts_with(KIND);
        let own = words.messages.lines().filter(|line| !only_here(line));
        assert_eq!(own.count(), english.messages.lines().count(), "{code}");
        assert_eq!(words.gallery.lines().count(), english.gallery.lines().count(), "{code}");
    }
}

fn write(path: &Path, text: &str) {
    fs::create_dir_all(path.parent().expect("a folder")).expect("it can be made");
    fs::write(path, text).expect("it can be written");
}

#[test]
fn each_id_with_two_texts_is_named_with_both_files() {
    let folder = std::env::temp_dir().join(format!("netsplit-clashes-{}", std::process::id()));
    write(&folder.join("static/locales/en/shared.ftl"), "one = One\ntwo = Two\nsame = Same\n");
    write(&folder.join("crates/protocols/systems/a/en.ftl"), "one = First\ntwo = Second\nsame = Same\n");
    write(&folder.join("crates/lab/lessons/lesson-a.json"), "{}");
    let why = gather(&folder, ENGLISH).expect_err("two ids clash");
    fs::remove_dir_all(&folder).expect("it is there");
    for part in ["one is \"First\"", "\"One\"", "two is \"Second\"", "en.ftl", "shared.ftl"] {
        assert!(why.contains(part), "{part}: {why}");
    }
    assert!(!why.contains("Same"), "{why}");
}

#[test]
fn a_text_that_is_missing_or_has_other_arguments_is_named() {
    let folder = std::env::temp_dir().join(format!("netsplit-words-{}", std::process::id()));
    let put = |path: &str, text: &str| write(&folder.join(path), text);
    put("static/locales/en/shared.ftl", "one = { $count } here\ntwo = Two\nthree = Three\n");
    put("static/locales/xx/shared.ftl", "one = { $number } da\ntwo = Zwei\nfour = Vier\n");
    put("crates/lab/lessons/lesson-a.json", r#"{"title": "A lesson", "seed": 1, "notes": "Some notes"}"#);
    put("crates/protocols/systems/a/stories/b.json", r#"{"title": "A story", "moments": [{"at": "1 s"}]}"#);
    put("crates/protocols/systems/a/xx.json", r#"{"b": {"title": "Eine Geschichte"}, "c": {}}"#);
    let words = gather(&folder, "xx").expect("it can be read");
    fs::remove_dir_all(&folder).expect("it is there");
    assert_eq!(words.missing, ["three", "lesson-a/title", "lesson-a/notes"]);
    assert_eq!(words.wrong.len(), 3, "{:?}", words.wrong);
    assert!(words.messages.contains("two\0Zwei\n") && words.messages.contains("three\0Three\n"));
    assert!(words.gallery.contains(r#""title":"Eine Geschichte""#), "{}", words.gallery);
}

#[test]
fn what_nodes_show_is_known_by_its_english_name_too() {
    let spanish = gather(&root(), "es").expect("its files can be read");
    assert_eq!(spanish.say("role-leader.en"), Some("Leader"));
    assert!(spanish.say("role-leader").is_some_and(|own| own != "Leader"));
    // Nobody asks a node for what only the page says.
    assert_eq!((spanish.say("pages-gallery.en"), spanish.say("raft-param-heartbeat.en")), (None, None));
}

#[test]
fn the_glossary_has_each_term_in_each_language() {
    let terms = |name: &str| -> BTreeSet<String> {
        let text = fs::read_to_string(root().join("static").join(name)).expect(name);
        let all: Vec<Value> = serde_json::from_str(&text).expect(name);
        let whole = |term: &Value| {
            ["term", "text"].iter().all(|field| term[field].as_str().is_some_and(|text| !text.is_empty()))
        };
        assert!(all.iter().all(whole), "{name}");
        all.iter().map(|term| term["id"].as_str().expect("an id").to_owned()).collect()
    };
    let english = terms("glossary.json");
    for code in languages(&root()).expect("the folder of the locales").iter().filter(|code| *code != ENGLISH)
    {
        assert_eq!(terms(&format!("glossary.{code}.json")), english, "{code}");
    }
}

/// Messages that are said of several only.
const SEVERAL: [&str; 12] = [
    "breach-lease-holders",
    "dynamo-diverged",
    "dynamo-merges",
    "first-alike",
    "lanes-held",
    "lesson-check-long",
    "lesson-too-many",
    "share-length",
    "share-long",
    "share-short",
    "share-too-long",
    "unreached",
];

/// A compiled text without what hangs on a number: that has a singular.
fn outside_selections(text: &str) -> String {
    let mut depth = 0;
    let mut outside = |letter: &char| {
        depth += i32::from(*letter == '\u{3}') - i32::from(*letter == '\u{6}');
        depth == 0
    };
    text.chars().filter(|letter| outside(letter)).collect()
}

#[test]
fn what_is_counted_has_a_singular() {
    let english = gather(&root(), ENGLISH).expect("English");
    let is_plural = |after: &str| {
        let noun = after.trim_start().split(|letter: char| !letter.is_alphabetic()).next().unwrap_or("");
        after.starts_with(' ') && noun.ends_with('s') && !noun.ends_with("ss")
    };
    let lacks = |text: &str| outside_selections(text).split("\u{1}count\u{2}").skip(1).any(is_plural);
    let messages = english.messages.lines().filter_map(|line| line.split_once('\0'));
    let found: Vec<&str> = messages.filter(|(_, text)| lacks(text)).map(|(id, _)| id).collect();
    assert_eq!(found, SEVERAL);
}
