//! Writes the page's translations, for every language that has a folder in `static/locales`.
//!
//! Each language has a bundle of messages and scenarios (`words-<code>.txt`) and a glossary
//! (`glossary.<code>.json`). A visitor downloads only one language. Two scripts run before the bundle
//! arrives, so their data is embedded in them: `first.js` selects the language, and `boot.js` translates the
//! loading screen.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use netsplit_words::{ENGLISH, Language};
use serde_json::{Map, Value, json};

use crate::workspace::{read_web_file, root};
use crate::{Result, gallery};

/// The script that selects the visitor's language before the first paint.
pub const SELECTOR_SCRIPT: &str = "first.js";
/// The ids of the messages that `boot.js` shows, without their `boot-` prefix.
const BOOT_MESSAGE_IDS: [&str; 4] = ["loading", "retry", "failed", "needs"];

/// A map from English text to its translation.
type Dictionary = BTreeMap<String, String>;

/// Every language with its code, English first.
pub struct Languages(Vec<(String, Language)>);

impl Languages {
    pub fn load() -> Result<Self> {
        let mut languages = Vec::new();
        for code in netsplit_words::languages(&root())? {
            let language = netsplit_words::load(&root(), &code)?;
            languages.push((code, language));
        }
        Ok(Self(languages))
    }

    pub fn iter(&self) -> impl Iterator<Item = &(String, Language)> {
        self.0.iter()
    }

    /// Returns each language's messages whose ids start with `prefix`, by its code and then by the rest of the id.
    pub fn messages_with_prefix(&self, prefix: &str) -> Value {
        let messages = |language: &Language| -> Value {
            language.messages.lines().filter_map(|line| line.strip_prefix(prefix)?.split_once('\0')).collect()
        };
        self.0.iter().map(|(code, language)| (code.as_str(), messages(language))).collect()
    }

    /// Returns the language codes as a JSON array.
    pub fn codes_json(&self) -> String {
        self.0.iter().map(|(code, _)| code.as_str()).collect::<Value>().to_string()
    }

    /// Writes the bundles and the glossaries into `out_dir`. Returns the
    /// concatenated content of those files, for hashing.
    pub fn write_files(&self, out_dir: &Path) -> Result<Vec<u8>> {
        let mut written_bytes = Vec::new();
        let mut write = |name: &str, content: String| {
            written_bytes.extend(content.as_bytes());
            fs::write(out_dir.join(name), content).map_err(|error| format!("{name}: {error}"))
        };

        let english_terms = read_glossary("glossary.json")?;
        for (code, language) in &self.0 {
            let glossary_name = format!("glossary.{code}.json");
            let terms = if code == ENGLISH {
                english_terms.clone()
            } else {
                merge_glossary(&english_terms, read_glossary(&glossary_name)?)
            };
            write(&format!("words-{code}.txt"), language.bundle())?;
            write(&glossary_name, Value::from(terms).to_string())?;
        }
        Ok(written_bytes)
    }

    /// Fills in the placeholders of [`SELECTOR_SCRIPT`], writes it into `out_dir`, and returns its content.
    pub fn write_selector_script(&self, out_dir: &Path) -> Result<String> {
        let mut names_by_code = Map::new();
        for (code, language) in &self.0 {
            names_by_code.insert(code.clone(), language.message("language-name").into());
        }
        let script =
            read_web_file(SELECTOR_SCRIPT)?.replace("__LANGUAGES__", &Value::from(names_by_code).to_string());
        fs::write(out_dir.join(SELECTOR_SCRIPT), &script)
            .map_err(|error| format!("{SELECTOR_SCRIPT}: {error}"))?;
        Ok(script)
    }

    /// Returns the messages of `boot.js` as a JSON object, keyed by language code and then by message id.
    ///
    /// While the page loads, a first visit shows `web/first.html`, a pre-rendered English snapshot of the
    /// default scenario. Every other language has an extra key, `picture`, with one entry for each text node
    /// of that snapshot (see [`translate_text_node`]).
    pub fn boot_messages_json(&self) -> Result<String> {
        let snapshot = read_web_file("first.html")?;
        let scenario_id = gallery::default_scenario_id()?;
        let (_, english) =
            self.0.iter().find(|(code, _)| code == ENGLISH).ok_or("the English locale is missing")?;

        let mut messages_by_code = Map::new();
        for (code, language) in &self.0 {
            let mut messages = Map::new();
            for id in BOOT_MESSAGE_IDS {
                let text = language.message(&format!("boot-{id}")).unwrap_or_default();
                messages.insert(id.to_owned(), text.into());
            }
            if code != ENGLISH {
                let dictionary = build_dictionary(english, language, &scenario_id);
                let entries = text_nodes(&snapshot).map(|text| translate_text_node(&text, &dictionary));
                messages.insert("picture".to_owned(), entries.collect());
            }
            messages_by_code.insert(code.clone(), Value::from(messages));
        }
        Ok(Value::from(messages_by_code).to_string())
    }
}

/// Pairs the English messages, and the texts of one scenario, with their translations in `language`.
fn build_dictionary(english: &Language, language: &Language, scenario_id: &str) -> Dictionary {
    let translations = messages_without_settings(language);
    let mut dictionary = Dictionary::new();
    for (id, english_text) in messages_without_settings(english) {
        if let Some(translation) = translations.get(id) {
            dictionary.insert(english_text.to_owned(), (*translation).to_owned());
        }
    }
    let english_document = scenario_document(english, scenario_id);
    add_string_pairs(&english_document, &scenario_document(language, scenario_id), &mut dictionary);
    dictionary
}

/// Returns a language's messages by id. Settings are left out, because the label of a setting can be the same
/// English word as another message but have a different meaning, such as "Share".
///
/// Each line of `language.messages` is an id, a NUL character and the text.
fn messages_without_settings(language: &Language) -> BTreeMap<&str, &str> {
    const SETTING_SEGMENTS: [&str; 5] = ["fault", "network", "workload", "param", "group"];
    let is_setting = |id: &str| id.split('-').any(|segment| SETTING_SEGMENTS.contains(&segment));
    let messages = language.messages.lines().filter_map(|line| line.split_once('\0'));
    messages.filter(|(id, _)| !is_setting(id)).collect()
}

/// Returns a scenario's document in `language`, or `null` if there is no such scenario.
fn scenario_document(language: &Language, scenario_id: &str) -> Value {
    let json = language.gallery.lines().find_map(|line| line.strip_prefix(scenario_id)?.strip_prefix('\t'));
    json.and_then(|json| serde_json::from_str(json).ok()).unwrap_or_default()
}

/// Adds each string in `english` to `dictionary`, paired with the string at the same path in `translated`.
fn add_string_pairs(english: &Value, translated: &Value, dictionary: &mut Dictionary) {
    match (english, translated) {
        (Value::String(english_text), Value::String(translation)) => {
            dictionary.insert(english_text.clone(), translation.clone());
        }
        (Value::Object(fields), _) => {
            for (name, value) in fields {
                add_string_pairs(value, &translated[name], dictionary);
            }
        }
        (Value::Array(items), Value::Array(translations)) => {
            items
                .iter()
                .zip(translations)
                .for_each(|(item, other)| add_string_pairs(item, other, dictionary));
        }
        _ => {}
    }
}

/// Returns the non-blank text nodes of an HTML fragment, unescaped and in document order.
fn text_nodes(html: &str) -> impl Iterator<Item = String> {
    let texts = html.split('<').filter_map(|chunk| chunk.split_once('>')).map(|(_tag, text)| text);
    let unescape = |text: &str| text.replace("&lt;", "<").replace("&quot;", "\"").replace("&amp;", "&");
    texts.filter(|text| !text.trim().is_empty()).map(unescape)
}

/// Returns the string that replaces a text node, or the number 0 if `boot.js` should leave the node
/// unchanged.
///
/// Text without a translation is cleared if it contains a word, so that no English shows. Other text, such as
/// a number or a node name, is the same in every language.
fn translate_text_node(text: &str, dictionary: &Dictionary) -> Value {
    const UNCHANGED: i32 = 0;
    let trimmed = text.trim();
    let is_word = |token: &str| token.len() > 2 && token.bytes().all(|byte| byte.is_ascii_alphabetic());
    // A message's `count` argument is a number in the snapshot.
    let with_count = || {
        const COUNT: &str = "\u{1}count\u{2}";
        let count = trimmed.split(' ').find(|token| token.parse::<u32>().is_ok())?;
        Some(dictionary.get(&trimmed.replace(count, COUNT))?.replace(COUNT, count))
    };
    // A box's title is a role and a node name, such as "Client c1".
    let with_node_name = || {
        let (role, name) = trimmed.rsplit_once(' ').filter(|(_, name)| name.ends_with(char::is_numeric))?;
        Some(format!("{} {name}", dictionary.get(role)?))
    };
    match dictionary.get(trimmed).cloned().or_else(with_count).or_else(with_node_name) {
        Some(translation) if translation == trimmed => UNCHANGED.into(),
        Some(translation) => text.replace(trimmed, &translation).into(),
        None if trimmed == "netsplit" => UNCHANGED.into(),
        None if trimmed.split(' ').any(is_word) => "".into(),
        None => UNCHANGED.into(),
    }
}

/// Reads the terms of a glossary file in `static/`.
fn read_glossary(name: &str) -> Result<Vec<Value>> {
    let json =
        fs::read_to_string(root().join("static").join(name)).map_err(|error| format!("{name}: {error}"))?;
    serde_json::from_str(&json).map_err(|error| format!("{name}: {error}"))
}

/// Completes a translated glossary with these fields, taken from the English terms:
///
/// - `also` (synonyms): the English name, unless the translated name already contains it.
/// - `find` (search keywords): the English synonyms and keywords.
/// - `scenes` (the ids of related scenarios) and `source`, which are the same in every language.
fn merge_glossary(english_terms: &[Value], mut terms: Vec<Value>) -> Vec<Value> {
    let lowercase_name = |term: &Value| term["term"].as_str().unwrap_or_default().to_lowercase();
    for term in &mut terms {
        let Some(english) = english_terms.iter().find(|english| english["id"] == term["id"]) else {
            continue;
        };
        if !lowercase_name(term).contains(&lowercase_name(english)) {
            term["also"] = json!([english["term"]]);
        }
        let keywords = ["also", "find"].iter().filter_map(|field| english[field].as_array()).flatten();
        term["find"] = keywords.cloned().collect();
        for field in ["scenes", "source"] {
            if let Some(value) = english.get(field) {
                term[field] = value.clone();
            }
        }
    }
    terms
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn translated_terms_inherit_english_names_and_scenes() {
        let english =
            json!({"id": "a", "term": "Clock skew", "text": "x", "find": ["wrong clock"], "scenes": ["s"]});
        let german = json!({"id": "a", "term": "Uhrenabweichung", "text": "y"});
        let expected = json!({
            "id": "a",
            "term": "Uhrenabweichung",
            "text": "y",
            "also": ["Clock skew"],
            "find": ["wrong clock"],
            "scenes": ["s"],
        });
        assert_eq!(merge_glossary(&[english], vec![german]), [expected]);
    }

    #[test]
    fn every_language_has_files_a_name_and_boot_messages() {
        let out_dir = std::env::temp_dir().join(format!("netsplit-languages-{}", std::process::id()));
        fs::create_dir_all(&out_dir).unwrap();
        let languages = Languages::load().unwrap();

        languages.write_files(&out_dir).unwrap();
        for (code, _) in &languages.0 {
            let bundle = fs::read_to_string(out_dir.join(format!("words-{code}.txt"))).unwrap();
            assert!(bundle.contains(&format!("\nlanguage\0{code}\n")), "{code}");
            assert!(out_dir.join(format!("glossary.{code}.json")).is_file(), "{code}");
        }

        let script = languages.write_selector_script(&out_dir).unwrap();
        assert!(script.contains(r#""de":"Deutsch""#) && script.contains(r#""en":"English""#), "{script}");
        assert!(!script.contains("__"), "{script}");
        fs::remove_dir_all(out_dir).unwrap();

        let boot_messages: Value = serde_json::from_str(&languages.boot_messages_json().unwrap()).unwrap();
        assert_eq!(boot_messages["en"]["loading"], "Loading the simulator");
        let entries = boot_messages["de"]["picture"].as_array().unwrap();
        assert!(entries.contains(&json!("Replikation")) && entries.contains(&json!(0)), "{entries:?}");
        assert!(boot_messages["es"]["picture"].as_array().unwrap().contains(&json!("Cliente c1")));
    }
}
