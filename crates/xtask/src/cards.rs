//! Renders the thumbnails on the gallery's cards.
//!
//! `netsplit cards` runs every scenario and prints one SVG file with all the thumbnails. That needs a native
//! build, so the file is cached in the target directory, next to a hash of the scenarios that it shows.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::Result;
use crate::gallery::Scenario;
use crate::page::content_hash;
use crate::shell::{capture_output, command, log};
use crate::workspace::{build_cli, target_dir};

/// The name of the SVG file, in the site root and in the cache.
pub const FILE_NAME: &str = "cards.svg";
/// The fields of a scenario document that do not affect its thumbnail.
const IGNORED_FIELDS: [&str; 8] =
    ["title", "notes", "ending", "topics", "lesson", "expect", "compare", "view"];

/// Renders the thumbnails into `out_dir`, and updates the cache.
pub fn render(out_dir: &Path, scenarios: &[Scenario]) -> Result {
    log("page: rendering a thumbnail for each scenario");
    let svg = capture_output(command(&build_cli()?.to_string_lossy()).arg("cards"))?;
    fs::create_dir_all(target_dir().join("page")).map_err(cache_error)?;
    fs::write(cache_path(), svg).map_err(cache_error)?;
    fs::write(stamp_path(), cache_key(scenarios)).map_err(cache_error)?;
    fs::copy(cache_path(), out_dir.join(FILE_NAME)).map(drop).map_err(cache_error)
}

/// Like [`render`], but uses the cached thumbnails if no scenario has changed.
pub fn render_if_stale(out_dir: &Path, scenarios: &[Scenario]) -> Result {
    let key_matches = fs::read_to_string(stamp_path()).is_ok_and(|key| key == cache_key(scenarios));
    if key_matches && cache_path().exists() {
        fs::copy(cache_path(), out_dir.join(FILE_NAME)).map(drop).map_err(cache_error)
    } else {
        render(out_dir, scenarios)
    }
}

/// Copies the cached thumbnails into `out_dir`, even if they are stale. If there are none, writes an empty
/// SVG, because the page expects the file to exist.
pub fn copy_cached(out_dir: &Path) -> Result {
    let empty_svg = b"<svg xmlns=\"http://www.w3.org/2000/svg\"/>".to_vec();
    let svg = fs::read(cache_path()).unwrap_or(empty_svg);
    fs::write(out_dir.join(FILE_NAME), svg).map_err(|error| format!("{FILE_NAME}: {error}"))
}

fn cache_path() -> PathBuf {
    target_dir().join("page").join(FILE_NAME)
}

/// Returns the path of the file that stores the [`cache_key`] of the cached thumbnails.
fn stamp_path() -> PathBuf {
    cache_path().with_extension("stamp")
}

fn cache_error(error: std::io::Error) -> String {
    format!("{}: {error}", cache_path().display())
}

/// Hashes the scenarios without their [`IGNORED_FIELDS`].
fn cache_key(scenarios: &[Scenario]) -> String {
    let mut relevant_content = String::new();
    for Scenario { id, json } in scenarios {
        let mut document: Value = serde_json::from_str(json).unwrap_or_default();
        if let Some(fields) = document.as_object_mut() {
            for field in IGNORED_FIELDS {
                fields.remove(field);
            }
        }
        relevant_content += &format!("{id} {document}\n");
    }
    content_hash(&[relevant_content.as_bytes()])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cache_key_ignores_descriptive_fields() {
        let key = |json: &str| cache_key(&[Scenario { id: "a".to_owned(), json: json.to_owned() }]);
        assert_eq!(key(r#"{"title":"A","seed":1}"#), key(r#"{"seed":1,"notes":"B"}"#));
        assert_ne!(key(r#"{"seed":1}"#), key(r#"{"seed":2}"#));
    }
}
