//! Draws the thumbnails on the gallery's cards, by running the page's WebAssembly in Node.js.
//!
//! Each thumbnail is cached in the target directory, under a hash of its scenario and of the code that crops it.
//! Its words come from running the scenario, so each language takes as long again. A fast build has only the English ones.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use netsplit_words::ENGLISH;
use serde_json::Value;

use crate::gallery::{self, Scenario};
use crate::languages::Languages;
use crate::page::content_hash;
use crate::shell::{core_count, in_parallel, log};
use crate::workspace::{files_in, root, target_dir};
use crate::{Result, program};

/// The fields of a scenario document that do not affect its thumbnail.
const IGNORED_FIELDS: [&str; 7] = ["title", "notes", "figure", "topics", "expect", "compare", "view"];
/// The files and folders with the rule that turns a scenario into a thumbnail.
const RULE_SOURCES: [&str; 5] = [
    "crates/stage/src/miniature.rs",
    "crates/stage/src/miniature",
    "crates/lab/src/present/export/card.rs",
    "crates/lab/src/present/thumbnail.rs",
    "crates/lab/src/teach/story/thumbnail.rs",
];

/// A hash of the [`RULE_SOURCES`].
static RULE_HASH: LazyLock<String> = LazyLock::new(|| {
    let sources: Vec<Vec<u8>> = RULE_SOURCES.iter().map(|path| read_all(&root().join(path))).collect();
    content_hash(&[&sources.concat()])
});

/// Whether to reuse a result whose document and rule are unchanged, although the system or its picture may have changed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Cache {
    Reuse,
    Refresh,
}

/// Returns the name of a language's SVG file in the site.
pub fn file_name(language: &str) -> String {
    format!("cards.{language}.svg")
}

/// Writes the thumbnails into `site`, which must already have the texts and the interpreter. The folder `program` has the
/// page's unprocessed WebAssembly and its bindings. Unless it `translates`, every language gets the English ones.
pub fn write(site: &Path, program: &Path, languages: &Languages, cache: Cache, translates: bool) -> Result {
    let scenarios = gallery::load()?;
    let english = sprite_sheet(site, program, &scenarios, ENGLISH, cache)?;
    languages.iter().try_for_each(|(code, _)| {
        let translated =
            (translates && code != ENGLISH).then(|| sprite_sheet(site, program, &scenarios, code, cache));
        let (name, svg) = (file_name(code), translated.transpose()?);
        fs::write(site.join(&name), svg.as_ref().unwrap_or(&english))
            .map_err(|error| format!("{name}: {error}"))
    })
}

fn sprite_sheet(
    site: &Path,
    program: &Path,
    scenarios: &[Scenario],
    language: &str,
    cache: Cache,
) -> Result<String> {
    let cache_path = |scenario: &Scenario| cache_path(scenario, language);
    fs::create_dir_all(cache_dir()).map_err(cache_error)?;
    let is_needed = |scenario: &&Scenario| cache == Cache::Refresh || !cache_path(scenario).exists();
    let needed: Vec<&Scenario> = scenarios.iter().filter(is_needed).collect();
    if !needed.is_empty() {
        log(&format!(
            "page: drawing {} of the gallery's {} thumbnails ({language})",
            needed.len(),
            scenarios.len()
        ));
    }
    // A system's scenarios are mostly adjacent, so assigning them round-robin balances the work.
    let batch_count = core_count().min(needed.len());
    let batch = |first: usize| needed.iter().copied().skip(first).step_by(batch_count).collect::<Vec<_>>();
    let results =
        in_parallel((0..batch_count).map(batch).collect(), |batch| draw(site, program, language, &batch));
    results.into_iter().collect::<Result>()?;

    // The thumbnails of one algorithm look alike, so the file compresses better if they are adjacent.
    let mut scenarios: Vec<&Scenario> = scenarios.iter().collect();
    scenarios.sort_by_cached_key(|scenario| parse(scenario)["system"]["algorithm"].to_string());
    let symbols: Result<String, _> = scenarios.into_iter().map(cache_path).map(fs::read_to_string).collect();
    Ok(format!("<svg xmlns=\"http://www.w3.org/2000/svg\">\n{}</svg>\n", symbols.map_err(cache_error)?))
}

/// Draws thumbnails into the cache.
fn draw(site: &Path, program: &Path, language: &str, scenarios: &[&Scenario]) -> Result {
    let ids: Vec<&str> = scenarios.iter().map(|scenario| scenario.id.as_str()).collect();
    let symbols = program::call(site, program, language, "draw_thumbnail", &ids)?;
    let mut files = scenarios.iter().map(|scenario| cache_path(scenario, language)).zip(symbols);
    files.try_for_each(|(path, symbol)| fs::write(path, symbol)).map_err(cache_error)
}

fn parse(scenario: &Scenario) -> Value {
    serde_json::from_str(&scenario.json).unwrap_or_default()
}

fn cache_dir() -> PathBuf {
    target_dir().join("page/cards")
}

fn cache_error(error: std::io::Error) -> String {
    format!("{}: {error}", cache_dir().display())
}

/// Returns the contents of a file, or of all files in a folder.
pub fn read_all(path: &Path) -> Vec<u8> {
    match files_in(path) {
        Ok(names) => names.iter().flat_map(|name| read_all(&path.join(name))).collect(),
        Err(_) => fs::read(path).unwrap_or_default(),
    }
}

/// Returns a path that depends on the rule, and on the scenario without its [`IGNORED_FIELDS`].
fn cache_path(scenario: &Scenario, language: &str) -> PathBuf {
    let mut document = parse(scenario);
    if let Some(fields) = document.as_object_mut() {
        for field in IGNORED_FIELDS {
            fields.remove(field);
        }
    }
    let hash = content_hash(&[RULE_HASH.as_bytes(), document.to_string().as_bytes()]);
    cache_dir().join(format!("{}-{hash}.{language}.svg", scenario.id))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cache_ignores_descriptive_fields() {
        let key = |json: &str| cache_path(&Scenario { id: "a".to_owned(), json: json.to_owned() }, ENGLISH);
        assert_eq!(key(r#"{"title":"A","seed":1}"#), key(r#"{"seed":1,"notes":"B"}"#));
        assert_ne!(key(r#"{"seed":1}"#), key(r#"{"seed":2}"#));
        assert_ne!(key(r#"{"lesson":{"steps":[1]}}"#), key(r#"{"lesson":{"steps":[2]}}"#));
    }

    #[test]
    fn every_source_of_the_rule_exists() {
        for path in RULE_SOURCES {
            assert!(!read_all(&root().join(path)).is_empty(), "{path}");
        }
    }
}
