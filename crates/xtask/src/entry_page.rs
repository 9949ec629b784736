//! Generates the site's `index.html` from `web/index.html`, and writes the scripts and styles that it loads.
//!
//! File names are the same in every build, but each URL ends in `?v=` and a content hash, called its version.
//! This prevents a cache from mixing files of different builds. The sources in `web/` have placeholders such
//! as `__VERSION__` for values that are only known at build time.

use std::fs;
use std::path::Path;

use serde_json::json;

use crate::excerpts::Excerpts;
use crate::html::{self, TrunkLink};
use crate::languages::{Languages, SELECTOR_SCRIPT};
use crate::page::content_hash;
use crate::preview::{DEFAULT_IMAGE, Preview};
use crate::wasm::PAGE_PACKAGE;
use crate::workspace::{read_web_file, root};
use crate::{Result, cards, embed_script, esbuild, gallery};

/// The file that combines the style sheets, so that the first paint waits for only one request.
const STYLE_SHEET: &str = "page.css";
/// The file that follows it when the part `styles` loads. It has every style sheet from the first of [`LATER_STYLES`]
/// on, so that the order of the rules stays the same.
const LATER_STYLE_SHEET: &str = "screens.css";
/// The style sheets that the home page's first screen and a story do not use. A split build has them only in [`LATER_STYLE_SHEET`].
const LATER_STYLES: &[&str] = &[
    "build",
    "code",
    "dashboard",
    "directory",
    "inspector",
    "kubernetes",
    "lesson",
    "lookup",
    "offline",
    "practice",
    "report",
    "result",
    "search",
    "trace",
    "work",
];
/// The script that opens files from disk. Trunk loads it with its own tag, but here it becomes part of `boot.js`.
const OPEN_FILE_SCRIPT: &str = "openfile.js";

/// Returns the content of `index.html`, and writes the files that it links to into `out_dir`.
///
/// `out_dir` must already contain the WebAssembly, its bindings and the thumbnails. `language_bytes` is the
/// content of the language files, which is part of the version.
pub fn build(
    out_dir: &Path,
    site_url: Option<&str>,
    languages: &Languages,
    language_bytes: &[u8],
    excerpts: Option<&Excerpts>,
) -> Result<String> {
    let source = read_web_file("index.html")?;
    let bindings = fs::read(out_dir.join(format!("{PAGE_PACKAGE}.js"))).map_err(|error| error.to_string())?;
    let wasm =
        fs::read(out_dir.join(format!("{PAGE_PACKAGE}_bg.wasm"))).map_err(|error| error.to_string())?;
    let thumbnails = fs::read(out_dir.join(cards::file_name(netsplit_words::ENGLISH))).unwrap_or_default();
    let read = |name: &str| fs::read(out_dir.join(name)).map_err(|error| format!("{name}: {error}"));
    let worker = read_web_file("worker.js")?;
    // `onefile.js` saves a run, together with the page, as a single file.
    let onefile = read_web_file("files.js")? + &read_web_file("onefile.js")?;
    fs::write(out_dir.join("onefile.js"), &onefile).map_err(|error| error.to_string())?;
    embed_script::write_for_app(out_dir, languages)?;
    // All files that `boot.js` refers to share this version.
    let version = content_hash(&[
        &bindings,
        &wasm,
        &read(crate::interpreter::FILE_NAME)?,
        &read(crate::editor::FILE_NAME)?,
        &read(crate::editor::VIDEO_FILE_NAME)?,
        &read(crate::page::EXERCISES_FILE)?,
        &read(crate::manual::SEARCH_INDEX_FILE)?,
        &read(crate::manual::COURSE_PLAN_FILE)?,
        &read(crate::offline::DIALOG_SCRIPT)?,
        &read(embed_script::APP_SCRIPT)?,
        &read(embed_script::SCORECARD_SCRIPT)?,
        &read(embed_script::PROGRESS_FRAME_SCRIPT)?,
        &read(embed_script::PROGRESS_HOST_SCRIPT)?,
        language_bytes,
        excerpts.map_or(&[], |excerpts| excerpts.hash.as_bytes()),
        &thumbnails,
        worker.as_bytes(),
        onefile.as_bytes(),
        read_web_file(embed_script::ENGINE_SOURCE)?.as_bytes(),
    ]);
    embed_script::write(
        out_dir,
        languages,
        Some(&version),
        excerpts.map(|excerpts| excerpts.index.as_str()),
    )?;

    let description = html::meta_description(&source).ok_or("web/index.html has no description")?;
    let preview = Preview { title: "netsplit", description: &description, path: "", image: DEFAULT_IMAGE };
    let source = source.replace("</title>", &format!("</title>\n    {}", preview.head_tags(site_url)));

    let selector_script = languages.write_selector_script(out_dir)?;
    let selector_url = format!("{SELECTOR_SCRIPT}?v={}", content_hash(&[selector_script.as_bytes()]));
    let source = source.replace(&format!("src=\"{SELECTOR_SCRIPT}\""), &format!("src=\"{selector_url}\""));

    let source = source.replace(&format!("<script type=\"module\" src=\"{OPEN_FILE_SCRIPT}\"></script>"), "");

    let (mut styles, mut later_styles) = (String::new(), String::new());
    let page = html::replace_trunk_links(&source, |link| match link {
        TrunkLink::Rust => {
            let boot_version = write_boot_script(out_dir, languages, excerpts, &version)?;
            Ok(format!(
                "<link rel=\"modulepreload\" href=\"{PAGE_PACKAGE}.js?v={version}\" />\n    \
                 <link rel=\"preload\" href=\"{PAGE_PACKAGE}_bg.wasm?v={version}\" as=\"fetch\" \
                 type=\"application/wasm\" crossorigin />\n    \
                 <script type=\"module\" src=\"boot.js?v={boot_version}\"></script>"
            ))
        }
        TrunkLink::Css(path) => {
            // The first tag becomes the link to the combined file, whose version is filled in below.
            let is_first = styles.is_empty();
            let rules = without_comments(&read_web_file(&path)?);
            let is_later = LATER_STYLES.iter().any(|name| path.ends_with(&format!("/{name}.css")));
            if excerpts.is_none() || !is_later {
                styles += &rules;
            }
            if is_later || !later_styles.is_empty() {
                later_styles += &rules;
            }
            let tag = format!(
                "<link rel=\"stylesheet\" href=\"{STYLE_SHEET}?v=__STYLES__\" data-later=\"{LATER_STYLE_SHEET}?v=__STYLES__\" />"
            );
            Ok(if is_first { tag } else { String::new() })
        }
        TrunkLink::Icon(path) => {
            copy_asset(&path, out_dir).map(|url| format!("<link rel=\"icon\" href=\"{url}\" />"))
        }
        // These scripts need processing, and are written elsewhere.
        TrunkLink::CopyFile(path) if path == SELECTOR_SCRIPT || path == OPEN_FILE_SCRIPT => Ok(String::new()),
        TrunkLink::CopyFile(path) => copy_asset(&path, out_dir).map(|_| String::new()),
        TrunkLink::Inline(path) => read_web_file(&path),
    })?;
    for (name, rules) in [(STYLE_SHEET, &styles), (LATER_STYLE_SHEET, &later_styles)] {
        fs::write(out_dir.join(name), rules).map_err(|error| format!("{name}: {error}"))?;
    }
    Ok(page.replace("__STYLES__", &content_hash(&[styles.as_bytes(), later_styles.as_bytes()])))
}

/// Removes a style sheet's indentation, and the comments that have lines of their own.
fn without_comments(css: &str) -> String {
    let mut result = String::new();
    let mut rest = css.trim_start();
    while !rest.is_empty() {
        let is_comment = rest.starts_with("/*");
        let (text, after) = rest.split_once(if is_comment { "*/" } else { "\n" }).unwrap_or((rest, ""));
        if !is_comment {
            result.extend([text, "\n"]);
        }
        rest = after.trim_start();
    }
    result
}

/// Writes `boot.js`, which starts the WebAssembly. Returns the hash of the script.
fn write_boot_script(
    out_dir: &Path,
    languages: &Languages,
    excerpts: Option<&Excerpts>,
    version: &str,
) -> Result<String> {
    let home = gallery::default_scenario_id()?;
    let excerpts = excerpts.map(|excerpts| json!({"index": excerpts.index, "home": home}));
    let script = read_web_file("boot.js")?
        .replace("__VERSION__", version)
        .replace("__EXCERPTS__", &json!(excerpts).to_string())
        .replace("__TEXTS__", &languages.boot_messages_json()?);
    // The braces keep the two scripts' variables apart.
    let script = format!("{{\n{}}}\n{script}", read_web_file(OPEN_FILE_SCRIPT)?);
    fs::write(out_dir.join("boot.js"), &script).map_err(|error| error.to_string())?;
    esbuild::minify(&out_dir.join("boot.js"))?;
    Ok(content_hash(&[script.as_bytes()]))
}

/// Copies a file, given relative to `web/`, to the top level of `out_dir`. Returns its versioned URL.
fn copy_asset(path: &str, out_dir: &Path) -> Result<String> {
    let source = root().join("web").join(path);
    let bytes = fs::read(&source).map_err(|error| format!("web/{path}: {error}"))?;
    let name = source.file_name().unwrap_or_default().to_string_lossy().into_owned();
    fs::write(out_dir.join(&name), &bytes).map_err(|error| error.to_string())?;
    Ok(format!("{name}?v={}", content_hash(&[&bytes])))
}

#[cfg(test)]
mod tests {
    #[test]
    fn comments_are_removed_but_strings_are_kept() {
        let css = "/* one\n   two */\na{\n  /* three */ content:\"/* four */\"}";
        assert_eq!(super::without_comments(css), "a{\ncontent:\"/* four */\"}\n");
    }
}
