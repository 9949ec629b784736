//! Computes the built-in scorecards, by running the page's WebAssembly in Node.js.
//!
//! The app reads `scorecards/ID.json`, which has a scorecard's outcomes without any words. Other pages read the finished
//! table in `scorecards/LANGUAGE/ID.json`, and so need no simulator to show it.

use std::fs;
use std::path::{Path, PathBuf};

use netsplit_words::ENGLISH;

use crate::cards::{Cache, read_all};
use crate::languages::Languages;
use crate::page::content_hash;
use crate::shell::{in_parallel, log};
use crate::workspace::{files_in, root, target_dir};
use crate::{Result, program};

/// The folder in the site.
const FOLDER: &str = "scorecards";
const DOCUMENTS: &str = "crates/lab/scorecards";
/// The code that measures a cell. Outcomes are cached under a hash of it and of the documents.
const RULE_SOURCES: [&str; 3] = [DOCUMENTS, "crates/lab/src/teach/scorecard", "crates/lab/src/present/harm"];

/// Writes the files into `site`, which must already have the texts and the interpreter. The folder `program` has the
/// page's unprocessed WebAssembly and its bindings.
pub fn write(site: &Path, program: &Path, languages: &Languages, cache: Cache) -> Result {
    let names = files_in(&root().join(DOCUMENTS)).map_err(|error| format!("{DOCUMENTS}: {error}"))?;
    let sources = RULE_SOURCES.map(|path| read_all(&root().join(path))).concat();
    let cached = target_dir().join("page").join(FOLDER).join(content_hash(&[&sources]));
    let missing =
        Vec::from_iter(names.iter().filter(|name| cache == Cache::Refresh || !cached.join(name).exists()));
    if !missing.is_empty() {
        log(&format!("page: measuring {} scorecards", missing.len()));
    }
    let measure = |name: &String| {
        let outcomes =
            program::call(site, program, ENGLISH, "measure_scorecard", &[name.trim_end_matches(".json")])?;
        save(cached.join(name), &outcomes.concat())
    };
    in_parallel(missing, measure).into_iter().collect::<Result>()?;

    let arguments = Vec::from_iter(names.iter().map(|name| format!("@{}", cached.join(name).display())));
    let arguments = Vec::from_iter(arguments.iter().map(String::as_str));
    let word = |language: &str| {
        let tables = program::call(site, program, language, "word_scorecard", &arguments)?;
        names
            .iter()
            .zip(tables)
            .try_for_each(|(name, table)| save(site.join(FOLDER).join(language).join(name), &table))
    };
    in_parallel(languages.iter().map(|(code, _)| code.as_str()).collect(), word)
        .into_iter()
        .collect::<Result>()?;
    crate::page::copy_dir(&cached, &site.join(FOLDER)).map_err(|error| format!("{FOLDER}: {error}"))
}

fn save(path: PathBuf, text: &str) -> Result {
    let folder = path.parent().unwrap_or(&path);
    fs::create_dir_all(folder)
        .and_then(|()| fs::write(&path, text))
        .map_err(|error| format!("{}: {error}", path.display()))
}
