//! Builds the manual: static pages at `manual/`, from the Markdown in `docs/` and from what each system declares.
//!
//! Until `layout` writes a page, its links start at the site's root, as in `/manual/links/`. A broken link fails the build.
//!
//! The declarations come from running the page's WebAssembly in Node.js, so the site needs no native build.
//! `web/manual.js` adds the figures, and the search, which is the app in a frame.

mod catalog;
mod contents;
mod course_plan;
mod figures;
mod layout;
mod links;
mod markdown;
mod markup;
mod moved;
mod search_index;
mod system;

use std::fs;
use std::path::Path;

use netsplit_words::ENGLISH;
use serde_json::Value;

use crate::Result;
use crate::gallery::Scenario;
use crate::page::copy_dir;
use crate::preview::DEFAULT_IMAGE;
use crate::workspace::{files_in, root};
use catalog::{Catalog, text};
use moved::{Moves, Redirect};

/// The files through which the app searches the manual and lists the course plan.
pub const SEARCH_INDEX_FILE: &str = "manual-index.json";
pub const COURSE_PLAN_FILE: &str = "course-plan.json";

const GUIDES_URL: &str = "/manual/guides/";

/// One page, without its layout.
#[derive(Default)]
struct Page {
    /// Its address, such as `/manual/systems/kafka/`.
    url: String,
    /// The title and the description, in plain text.
    title: String,
    description: String,
    /// The HTML below the title.
    body: String,
    /// The source of each figure in the body.
    figures: Vec<String>,
    /// The path of a preview image in the site, which not every build draws.
    image: Option<String>,
}

impl Page {
    /// Returns its address relative to the site's root, such as `manual/links/`.
    fn path(&self) -> &str {
        self.url.trim_start_matches('/')
    }

    /// Returns whether this is a pattern's guide, which is laid out as an article.
    fn is_guide(&self) -> bool {
        self.url.starts_with(GUIDES_URL)
    }

    /// Returns whether this is the guide to an algorithm's pattern. A guide's file is named after its pattern.
    fn is_guide_to(&self, algorithm: &Value) -> bool {
        self.url == format!("{GUIDES_URL}{}/", text(&algorithm["pattern"]["id"]).replace('_', "-"))
    }
}

/// Writes the manual, the app's two files and the JSON Schema into `site`, which must already have the English texts, the
/// interpreter, the scenarios' pages and their thumbnails. The folder `program` has the page's unprocessed WebAssembly.
///
/// Returns the pages for old addresses, which the caller writes once it has listed the site's files.
pub fn write(
    site: &Path,
    site_url: Option<&str>,
    program: &Path,
    scenarios: &[Scenario],
) -> Result<Vec<Redirect>> {
    let catalog = Catalog::load(site, program, scenarios)?;
    let mut pages = written_pages()?;
    let topics = course_plan::topics(&pages);
    for guide in pages.iter_mut().filter(|page| page.is_guide()) {
        let mut algorithms = catalog.systems.iter().flat_map(|system| &system.algorithms);
        guide.image =
            algorithms.find(|algorithm| guide.is_guide_to(algorithm)).and_then(system::preview_image);
    }
    pages.push(system::overview(&catalog));
    for system in &catalog.systems {
        let guide = pages.iter().find(|page| page.is_guide_to(&system.algorithms[0]));
        pages.push(system::page(system, &catalog, &topics, guide)?);
    }
    let contents = contents::load(&catalog, &pages)?;
    links::check(&pages, &catalog.glossary)?;
    let moves = Moves::load(&pages)?;

    write_file(site, SEARCH_INDEX_FILE, &search_index::build(&pages).to_string())?;
    write_file(site, COURSE_PLAN_FILE, &course_plan::to_json(&topics, &catalog).to_string())?;

    let layout = layout::Layout::new(site_url, &contents, &moves)?;
    let engine = |requests: &[Value]| ask_engine(site, program, requests);
    for page in &mut pages {
        page.body = figures::insert(&page.body, &page.figures, &engine)
            .map_err(|error| format!("{}: {error}", page.url))?;
        let image = page.image.as_deref().filter(|image| site.join(image).is_file()).unwrap_or(DEFAULT_IMAGE);
        write_file(site, &format!("{}index.html", page.path()), &layout.render(page, image)?)?;
    }
    write_file(site, "manual/manual.css", &layout.styles)?;
    write_file(site, "manual/manual.js", &layout.script)?;
    write_file(site, moved::SCRIPT, &read_file("web/moved.js")?)?;
    copy_dir(&root().join("docs/images"), &site.join("manual/images"))
        .map_err(|error| format!("docs/images: {error}"))?;
    write_file(site, "scenario.schema.json", &catalog.schema.to_string())?;
    moves.redirects(&pages)
}

/// Loads the Markdown files in `docs/`.
fn written_pages() -> Result<Vec<Page>> {
    let files = files_in(&root().join("docs")).map_err(|error| format!("docs: {error}"))?;
    let markdown_files = files.iter().filter(|file| file.ends_with(".md"));
    markdown_files.map(|file| markdown::load(&format!("docs/{file}"))).collect()
}

fn ask_engine(site: &Path, program: &Path, requests: &[Value]) -> Result<Vec<Value>> {
    let requests = Vec::from_iter(requests.iter().map(Value::to_string));
    let arguments = Vec::from_iter(requests.iter().map(String::as_str));
    let replies = crate::program::call(site, program, ENGLISH, "figure_request", &arguments)?;
    replies.iter().map(|reply| serde_json::from_str(reply).map_err(|error| error.to_string())).collect()
}

/// Reads a file of the repository.
fn read_file(path: &str) -> Result<String> {
    fs::read_to_string(root().join(path)).map_err(|error| format!("{path}: {error}"))
}

fn write_file(site: &Path, name: &str, content: &str) -> Result {
    let path = site.join(name);
    fs::create_dir_all(path.parent().unwrap_or(site))
        .and_then(|()| fs::write(&path, content))
        .map_err(|error| format!("{name}: {error}"))
}
