//! Bundles the scripts for figures and embeds: `embed.js` and its engine for other people's pages, and the app's own.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::languages::Languages;
use crate::workspace::{read_web_file, root, target_dir};
use crate::{Result, esbuild};

/// The source of the engine's script, which is part of the site's version.
pub const ENGINE_SOURCE: &str = "figure/engine.js";

/// The script that defines `<netsplit-figure>` in the app.
pub const APP_SCRIPT: &str = "figure-app.js";
/// The script that defines `<netsplit-scorecard>`, in the app and in other pages.
pub const SCORECARD_SCRIPT: &str = "scorecard.js";
/// The script that keeps the reader's progress in an embed.
pub const PROGRESS_FRAME_SCRIPT: &str = "progress-frame.js";
/// Its counterpart in a host page on the same origin.
pub const PROGRESS_HOST_SCRIPT: &str = "progress-host.js";

/// Writes the scripts that the app loads into `out_dir`. Their elements inherit the design tokens.
pub fn write_for_app(out_dir: &Path, languages: &Languages) -> Result {
    let progress_scripts = [
        (PROGRESS_FRAME_SCRIPT.trim_end_matches(".js"), "progress/frame.js"),
        (PROGRESS_HOST_SCRIPT.trim_end_matches(".js"), "progress/host-script.js"),
    ];
    bundle(out_dir, &progress_scripts, &json!({"styles": ""}))?;
    let (styles, texts) =
        (read_web_file("figure/figure.css")?, languages.messages_with_prefix("figure-page-"));
    let site = json!({"query": "", "styles": styles, "texts": texts});
    bundle(out_dir, &[(APP_SCRIPT.trim_end_matches(".js"), "figure/app.js")], &site)?;
    let (styles, texts) =
        (read_web_file("scorecard/scorecard.css")?, languages.messages_with_prefix("scorecard-view-"));
    let site = json!({"styles": styles, "texts": texts});
    bundle(out_dir, &[(SCORECARD_SCRIPT.trim_end_matches(".js"), "scorecard/index.js")], &site)
}

/// Writes the scripts for other pages into `out_dir`. Trunk's build has no `version`, and only a split one has an index of `excerpts`.
pub fn write(out_dir: &Path, languages: &Languages, version: Option<&str>, excerpts: Option<&str>) -> Result {
    // A shadow tree has no root element.
    let tokens = read_web_file("../static/css/tokens.css")?.replace(":root", "figure");
    let site = json!({
        "query": version.map(|version| format!("?v={version}")).unwrap_or_default(),
        "styles": tokens + &read_web_file("figure/figure.css")?,
        "texts": languages.messages_with_prefix("figure-page-"),
        "excerpts": excerpts,
    });
    bundle(out_dir, &[("embed", "figure/index.js"), ("figure-engine", ENGINE_SOURCE)], &site)
}

/// Writes the `embed.js` of the npm package. It has only `<netsplit-lab>`, because figures need the site's files.
pub fn write_for_package(out_dir: &Path) -> Result {
    bundle(out_dir, &[("embed", "embed.js")], &json!({"styles": ""}))
}

fn bundle(out_dir: &Path, scripts: &[(&str, &str)], site: &Value) -> Result {
    let entry = |(name, source): &(&str, &str)| json!({"out": name, "in": root().join("web").join(source)});
    let job =
        json!({"entryPoints": Value::from_iter(scripts.iter().map(entry)), "outdir": out_dir, "site": site});
    let path = target_dir().join("embed-script.json");
    fs::write(&path, job.to_string()).map_err(|error| format!("{}: {error}", path.display()))?;
    esbuild::run_script("bundle-embed.js", &path).map(drop)
}
