//! Writes a static page for each gallery scenario at `scenario/<id>/`, and an index of those pages.
//!
//! The pages serve link previews, search engines and readers without JavaScript. Each one links to its
//! scenario in the simulator.
//!
//! With `cargo xtask build --url`, each page gets its own preview image: `tests/browser/previews.mjs` exports
//! the scenario's stage as SVG, and converts it to PNG in Chromium. Without `--url` or without Chromium, the
//! pages use [`DEFAULT_IMAGE`].

use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::gallery::Scenario;
use crate::html::{self, escape};
use crate::preview::{DEFAULT_IMAGE, Preview};
use crate::shell::log;
use crate::workspace::root;
use crate::{Result, browser};

/// The folder of the pages, relative to the site root.
const FOLDER: &str = "scenario";

/// The files that the pages load. Each has the same path in the repository and on the site.
const ASSETS: [&str; 3] = [DEFAULT_IMAGE, "static/css/tokens.css", "static/css/scenario.css"];

/// Writes the pages and their assets into `out_dir`, the site root.
pub fn write(out_dir: &Path, site_url: Option<&str>, scenarios: &[Scenario]) -> Result {
    let folder = out_dir.join(FOLDER);
    let io_error = |error: std::io::Error| format!("{}: {error}", folder.display());
    for scenario in scenarios {
        fs::create_dir_all(folder.join(&scenario.id)).map_err(io_error)?;
    }
    fs::create_dir_all(out_dir.join("static/css")).map_err(io_error)?;
    for file in ASSETS {
        fs::copy(root().join(file), out_dir.join(file)).map_err(|error| format!("{file}: {error}"))?;
    }

    // Rendering images is slow, and link previews cannot use them without an absolute URL.
    if site_url.is_some() {
        log("page: rendering a preview image for each scenario");
        if let Err(error) = browser::run_script("previews.mjs", &[folder.display().to_string()]) {
            log(&format!("page: using the default image for scenarios that were not rendered: {error}"));
        }
    }

    let mut list_items = String::new();
    for Scenario { id, json } in scenarios {
        let document: Value = serde_json::from_str(json).map_err(|error| format!("{id}: {error}"))?;
        let title = document["title"].as_str().unwrap_or_default();
        let notes = document["notes"].as_str().unwrap_or_default();
        let rendered_image = format!("{FOLDER}/{id}/stage.png");
        let image = if out_dir.join(&rendered_image).is_file() { &rendered_image } else { DEFAULT_IMAGE };
        let preview = Preview { title, description: notes, path: &format!("{FOLDER}/{id}/"), image };

        let title_html = escape(title);
        let notes_html = escape(notes);
        let body = format!(
            "<h1>{title_html}</h1>\n      <p>{notes_html}</p>\n      \
             <a class=\"open\" href=\"../../?scenario={id}\">\
             <img src=\"../../{image}\" alt=\"\" />Open in the simulator</a>\n      \
             <p><a href=\"../\">All scenarios</a></p>"
        );
        let page = render_page(&preview, "../../", site_url, &body)?;
        fs::write(folder.join(id).join("index.html"), page).map_err(io_error)?;
        list_items += &format!("\n        <li><a href=\"{id}/\">{title_html}</a></li>");
    }
    fs::write(folder.join("index.html"), render_index(&list_items, site_url)?).map_err(io_error)
}

fn render_index(list_items: &str, site_url: Option<&str>) -> Result<String> {
    let preview = Preview {
        title: "Scenarios",
        description: "Interactive simulations of how distributed systems fail. Inject faults and rewind time.",
        path: &format!("{FOLDER}/"),
        image: DEFAULT_IMAGE,
    };
    let body = format!(
        "<h1>Scenarios</h1>\n      <ul>{list_items}\n      </ul>\n      <p><a href=\"../\">netsplit</a></p>"
    );
    render_page(&preview, "../", site_url, &body)
}

/// Wraps `body` in an HTML document. `to_root` is the relative path from the page to the site root.
fn render_page(preview: &Preview<'_>, to_root: &str, site_url: Option<&str>, body: &str) -> Result<String> {
    let title = escape(preview.title);
    let description = escape(preview.description);
    let preview_tags = preview.head_tags(site_url);
    html::finalize(&format!(
        "<!doctype html>
<html lang=\"en\">
  <head>
    <meta charset=\"utf-8\" />
    <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\" />
    <meta name=\"description\" content=\"{description}\" />
    <title>{title} · netsplit</title>
    {preview_tags}
    <link rel=\"icon\" href=\"{to_root}icon.svg\" />
    <link rel=\"stylesheet\" href=\"{to_root}static/css/tokens.css\" />
    <link rel=\"stylesheet\" href=\"{to_root}static/css/scenario.css\" />
  </head>
  <body>
    <main>
      {body}
    </main>
  </body>
</html>
"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gallery;

    #[test]
    fn every_scenario_gets_an_escaped_page_that_links_to_the_simulator() {
        let out_dir = std::env::temp_dir().join(format!("netsplit-scenarios-{}", std::process::id()));
        let mut scenarios = gallery::load().unwrap();
        let builtin_count = scenarios.len();
        let json_with_markup = r#"{"title":"<b onclick=\"x()\">","notes":"</p><script>x()</script>"}"#;
        scenarios.push(Scenario { id: "markup".to_owned(), json: json_with_markup.to_owned() });
        write(&out_dir, None, &scenarios).unwrap();

        for Scenario { id, json } in &scenarios[..builtin_count] {
            let page = fs::read_to_string(out_dir.join(FOLDER).join(id).join("index.html")).unwrap();
            let document: Value = serde_json::from_str(json).unwrap();
            let title = escape(document["title"].as_str().unwrap());
            assert!(page.contains(&format!("<title>{title} · netsplit</title>")), "{id}");
            assert!(page.contains(&format!("property=\"og:title\" content=\"{title}\"")), "{id}");
            assert!(page.contains(&format!("href=\"../../?scenario={id}\"")), "{id}");
            assert!(page.contains("Content-Security-Policy") && !page.contains("<script"), "{id}");
            for (offset, _) in page.match_indices("../../static/") {
                let asset = page[offset + "../../".len()..].split('"').next().unwrap();
                assert!(out_dir.join(asset).is_file(), "{id} loads {asset}, which is missing");
            }
        }

        let markup_page = fs::read_to_string(out_dir.join(FOLDER).join("markup/index.html")).unwrap();
        assert!(!markup_page.contains("<b ") && !markup_page.contains("<script"), "{markup_page}");
        let index = fs::read_to_string(out_dir.join(FOLDER).join("index.html")).unwrap();
        assert_eq!(index.matches("<li>").count(), builtin_count + 1);
        fs::remove_dir_all(out_dir).unwrap();
    }
}
