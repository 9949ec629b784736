//! A small page for each scenario of the gallery, `scenario/<id>/`, and a list of them: for chat previews, search engines and
//! readers without scripts. Each leads into its run.
//!
//! With `build --url` each page has a picture for previews, made in Chromium (`tests/browser/previews.mjs`) from the
//! command line's SVG at `Experiment::telling`. Without Chromium or without `--url`, the general picture stands there.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::preview::{Preview, escape};
use crate::{Outcome, browser, html, root, say};

/// The folder of these pages.
const FOLDER: &str = "scenario";
/// The picture of pages that have none of their own, and of the site.
pub const PICTURE: &str = "static/picture.png";

/// What these pages load, and previews of the entry page: paths in this repository, and in the site.
const LOADED: [&str; 3] = [PICTURE, "static/css/tokens.css", "static/css/scenario.css"];

/// Writes them for these documents, by id, into `out`. With the site's address they get pictures of their own, for which the
/// command line is built: previews need that address, and who only tries the page need not wait.
pub fn write(out: &Path, site: Option<&str>, scenarios: &[(String, String)]) -> Outcome {
    let folder = out.join(FOLDER);
    let trouble = |error: std::io::Error| format!("{}: {error}", folder.display());
    for (id, _) in scenarios {
        fs::create_dir_all(folder.join(id)).map_err(trouble)?;
    }
    fs::create_dir_all(out.join("static/css")).map_err(trouble)?;
    for file in LOADED {
        fs::copy(root().join(file), out.join(file)).map_err(|error| format!("{file}: {error}"))?;
    }
    if site.is_some() {
        say("page: a picture of each scenario");
        if let Err(why) = browser::script(&["previews.mjs".into(), folder.display().to_string()]) {
            say(&format!("page: scenarios without a picture have the general one: {why}"));
        }
    }
    let mut list = String::new();
    for (id, text) in scenarios {
        let document: Value = serde_json::from_str(text).map_err(|error| format!("{id}: {error}"))?;
        let said = |field: &str| document[field].as_str().unwrap_or_default();
        let (title, notes) = (said("title"), said("notes"));
        let picture = Some(format!("{FOLDER}/{id}/stage.png")).filter(|picture| out.join(picture).is_file());
        let path = format!("{FOLDER}/{id}/");
        let picture = picture.as_deref().unwrap_or(PICTURE);
        let preview = Preview { title, description: notes, path: &path, picture };
        let (heading, notes) = (escape(title), escape(notes));
        let body = format!(
            "<h1>{heading}</h1>\n      <p>{notes}</p>\n      \
             <a class=\"open\" href=\"../../?scenario={id}\"><img src=\"../../{picture}\" alt=\"\" />Open this run</a>\n      \
             <p><a href=\"../\">All scenarios</a></p>"
        );
        fs::write(folder.join(id).join("index.html"), page(&preview, "../../", site, &body)?)
            .map_err(trouble)?;
        list += &format!("\n        <li><a href=\"{id}/\">{heading}</a></li>");
    }
    let preview = Preview {
        title: "Scenarios",
        description: "Distributed systems that fail in instructive ways, each a run to open, break and rewind.",
        path: &format!("{FOLDER}/"),
        picture: PICTURE,
    };
    let body = format!(
        "<h1>Scenarios</h1>\n      <ul>{list}\n      </ul>\n      <p><a href=\"../\">netsplit</a></p>"
    );
    fs::write(folder.join("index.html"), page(&preview, "../", site, &body)?).map_err(trouble)
}

/// A whole page; `top` leads from it to the site's entry.
fn page(preview: &Preview<'_>, top: &str, site: Option<&str>, body: &str) -> Outcome<String> {
    let (title, description, tags) = (escape(preview.title), escape(preview.description), preview.tags(site));
    html::guarded(&format!(
        "<!doctype html>
<html lang=\"en\">
  <head>
    <meta charset=\"utf-8\" />
    <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\" />
    <meta name=\"description\" content=\"{description}\" />
    <title>{title} · netsplit</title>
    {tags}
    <link rel=\"icon\" href=\"{top}icon.svg\" />
    <link rel=\"stylesheet\" href=\"{top}static/css/tokens.css\" />
    <link rel=\"stylesheet\" href=\"{top}static/css/scenario.css\" />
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

/// The gallery's documents by id, each on one line.
pub fn gallery() -> Outcome<Vec<(String, String)>> {
    let words = netsplit_words::gather(&root(), netsplit_words::ENGLISH)?;
    let lines = words.gallery.lines().filter_map(|line| line.split_once('\t'));
    Ok(lines.map(|(name, document)| (name.to_owned(), document.to_owned())).collect())
}

/// The folder of the system that a first visit plays: the one with the first scenario of `web/starts.txt`.
pub fn played() -> Outcome<String> {
    let trouble = |error: std::io::Error| format!("web/starts.txt: {error}");
    let starts = fs::read_to_string(root().join("web/starts.txt")).map_err(trouble)?;
    let id = starts.lines().next().and_then(|line| line.split_once(' ')).map(|(_, id)| id.to_owned());
    let id = id.ok_or("web/starts.txt names no scenario")?;
    for file in stories(&root().join("crates/protocols/systems")).map_err(trouble)? {
        let system = file.ancestors().nth(2).and_then(Path::file_name);
        if let Some(system) = system.filter(|_| file.file_stem().is_some_and(|name| *name == *id)) {
            return Ok(system.to_string_lossy().into_owned());
        }
    }
    Err(format!("web/starts.txt: no system has a scenario named {id}"))
}

/// The files in the folders `stories` of all systems.
fn stories(systems: &Path) -> std::io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for system in fs::read_dir(systems)? {
        let folder = system?.path().join("stories");
        if folder.is_dir() {
            for story in fs::read_dir(folder)? {
                files.push(story?.path());
            }
        }
    }
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_scenario_has_a_page_that_leads_into_its_run() {
        let out = std::env::temp_dir().join(format!("netsplit-scenarios-{}", std::process::id()));
        let mut scenarios = gallery().unwrap();
        let known = scenarios.len();
        let odd = r#"{"title":"<b onclick=\"x()\">","notes":"</p><script>x()</script>"}"#;
        scenarios.push(("odd".to_owned(), odd.to_owned()));
        write(&out, None, &scenarios).unwrap();
        for (id, text) in &scenarios[..known] {
            let page = fs::read_to_string(out.join(FOLDER).join(id).join("index.html")).unwrap();
            let document: Value = serde_json::from_str(text).unwrap();
            let title = escape(document["title"].as_str().unwrap());
            assert!(page.contains(&format!("<title>{title} · netsplit</title>")), "{id}");
            assert!(page.contains(&format!("property=\"og:title\" content=\"{title}\"")), "{id}");
            assert!(page.contains(&format!("href=\"../../?scenario={id}\"")), "{id}");
            assert!(page.contains("Content-Security-Policy") && !page.contains("<script"), "{id}");
            let loaded = page.match_indices("../../static/").map(|(at, _)| &page[at + 6..]);
            for file in loaded.filter_map(|rest| rest.split('"').next()) {
                assert!(out.join(file).is_file(), "{id} loads {file}");
            }
        }
        let odd = fs::read_to_string(out.join(FOLDER).join("odd/index.html")).unwrap();
        assert!(!odd.contains("<b ") && !odd.contains("<script"), "{odd}");
        let list = fs::read_to_string(out.join(FOLDER).join("index.html")).unwrap();
        assert_eq!(list.matches("<li>").count(), known + 1);
        fs::remove_dir_all(out).unwrap();
    }
}
