//! Writes what the page needs to work offline: the service worker, the download dialog, and the list of the site's files.

use std::fs;
use std::path::Path;

use serde_json::{Map, json};

use crate::Result;
use crate::languages::Languages;
use crate::page::content_hash;
use crate::split::parts::OPTIONAL_PARTS;
use crate::workspace::{files_in, read_web_file};

/// The script of the dialog "Download for offline use".
pub const DIALOG_SCRIPT: &str = "offline.js";

/// Writes [`DIALOG_SCRIPT`], with the messages of `offline.ftl` in every language.
pub fn write_dialog(site: &Path, languages: &Languages) -> Result {
    let texts = languages.messages_with_prefix("offline-").to_string();
    let dialog = read_web_file(DIALOG_SCRIPT)?.replace("{/* __TEXTS__ */}", &texts);
    write(site, DIALOG_SCRIPT, &with_copy_module(&dialog)?)
}

/// Writes `offline.json`, which lists the files of the finished `site`, and `sw.js`. Their version is a hash of those
/// files, so browsers install a new service worker when one of them changes.
pub fn write_worker(site: &Path, languages: &Languages) -> Result {
    let (mut sizes, mut version) = (Map::new(), String::new());
    let files = files_in(site).map_err(|error| format!("{}: {error}", site.display()))?;
    // A page that has a service worker uses the whole language bundle instead of its excerpts.
    for file in files.iter().filter(|file| !file.starts_with("words/")) {
        let content = fs::read(site.join(file)).map_err(|error| format!("{file}: {error}"))?;
        // The URLs in `index.html` already change with the WebAssembly, which is slow to hash.
        if Path::new(file).extension().is_none_or(|extension| extension != "wasm") {
            version = content_hash(&[version.as_bytes(), file.as_bytes(), &content]);
        }
        sizes.insert(file.clone(), content.len().into());
    }
    write(site, "offline.json", &json!({ "version": version, "sizes": sizes }).to_string())?;

    let worker = (read_web_file("files.js")? + &read_web_file("sw.js")?)
        .replace("__LANGUAGES__", &languages.codes_json())
        .replace("__OPTIONAL_PARTS__", &OPTIONAL_PARTS.join("|"))
        .replace("__VERSION__", &version);
    write(site, "sw.js", &with_copy_module(&worker)?)
}

/// Replaces a script's import of `offline-copy.js` with that module's code. Some browsers cannot import in a service worker.
fn with_copy_module(script: &str) -> Result<String> {
    let lines = script.split_inclusive('\n').filter(|line| !line.contains("from './offline-copy.js'"));
    Ok(read_web_file("offline-copy.js")?.replace("\nexport ", "\n") + &lines.collect::<String>())
}

fn write(site: &Path, name: &str, content: &str) -> Result {
    fs::write(site.join(name), content).map_err(|error| format!("{name}: {error}"))
}
