//! The live cluster. The page has only a picture, which `web/manual.js` replaces with a figure.

use serde_json::Value;

use crate::html::escape;
use crate::manual::catalog::{Catalog, System, text};

pub fn section(system: &System, catalog: &Catalog) -> String {
    let Some(links) = system.algorithms.iter().map(algorithm_link).collect::<Option<String>>() else {
        let links: String = system.algorithms.iter().map(editor_link).collect();
        return format!(
            "<p>The nodes run your own code. Choose a workload to open it in the editor.</p>\n\
             <div class=\"algorithms\" data-unindexed>{links}</div>\n"
        );
    };
    let picture =
        thumbnail(text(&system.algorithms[0]["introduction"]), &catalog.thumbnails).unwrap_or_default();
    format!(
        "<h2 id=\"live-cluster\" class=\"sr\">Live cluster</h2>\n<div class=\"algorithms\" data-unindexed>{links}</div>\n\
         <div class=\"live\">{picture}<p>The live cluster needs JavaScript.</p></div>\n\
         <details class=\"live-source\" data-unindexed><summary>Put this figure in your notes</summary>\
         <p>Paste this block into a page with <a href=\"/manual/figures/\">live figures</a>.</p>\
         <figure class=\"listing\"><pre tabindex=\"0\"><code></code></pre></figure></details>\n"
    )
}

/// Renders the link that selects an algorithm, if it has a figure. A system that the user has to build shows an example.
fn algorithm_link(algorithm: &Value) -> Option<String> {
    let [id, label, summary] = ["id", "label", "summary"].map(|field| escape(text(&algorithm[field])));
    let example = algorithm["introduction"].as_str().map(|story| format!("story: {story}\n"));
    let source = escape(algorithm["figure"].as_str().or(example.as_deref())?).replace('\n', "&#10;");
    Some(format!("<a id=\"{id}\" href=\"#{id}\" title=\"{summary}\" data-figure=\"{source}\">{label}</a>"))
}

fn editor_link(algorithm: &Value) -> String {
    let [id, label, summary] = ["id", "label", "summary"].map(|field| escape(text(&algorithm[field])));
    let workload = id.trim_start_matches("code_").replace('_', "-");
    format!("<a id=\"{id}\" href=\"/?workload={workload}\" title=\"{summary}\">{label}</a>")
}

fn thumbnail(id: &str, symbols: &str) -> Option<String> {
    let (rest, _) = symbols.split_once(&format!("<symbol id=\"{id}\""))?.1.split_once("</symbol>")?;
    Some(format!("<svg aria-hidden=\"true\"{rest}</svg>"))
}
