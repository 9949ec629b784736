//! Keeps the manual's old addresses working. `docs/moved.txt` says where each removed page and heading has gone.
//!
//! A static host cannot redirect, and never sees a fragment. So a removed page is replaced by a small one that loads
//! `web/moved.js`, and a page that has lost a heading loads that script too.

use std::collections::BTreeMap;
use std::path::Path;

use serde_json::json;

use super::markup::attributes;
use super::{Page, read_file, write_file};
use crate::Result;
use crate::html::{self, escape};

const FILE: &str = "docs/moved.txt";
/// The path of `web/moved.js` in the site.
pub const SCRIPT: &str = "manual/moved.js";

/// A page, or a heading on it.
#[derive(PartialEq)]
struct Address {
    /// The page's path in the site, such as `manual/links/`.
    page: String,
    anchor: Option<String>,
}

impl Address {
    /// Parses an address such as `links.md#options`.
    fn parse(text: &str) -> Result<Self> {
        let (file, anchor) = match text.split_once('#') {
            Some((file, anchor)) => (file, Some(anchor.to_owned())),
            None => (text, None),
        };
        let name = file.strip_suffix(".md").ok_or_else(|| format!("{text} is not a Markdown file"))?;
        Ok(Self { page: format!("manual/{name}/"), anchor })
    }

    /// Returns the URL, relative to the site's root.
    fn url(&self) -> String {
        match &self.anchor {
            Some(anchor) => format!("{}#{anchor}", self.page),
            None => self.page.clone(),
        }
    }

    fn find_page<'a>(&self, pages: &'a [Page]) -> Option<&'a Page> {
        pages.iter().find(|page| page.path() == self.page)
    }

    fn exists(&self, pages: &[Page]) -> bool {
        self.find_page(pages).is_some_and(|page| {
            self.anchor.as_deref().is_none_or(|anchor| attributes(&page.body, "id").contains(&anchor))
        })
    }
}

/// One line of `docs/moved.txt`.
struct Move {
    old: Address,
    new: Address,
}

impl Move {
    fn parse(line: &str) -> Result<Self> {
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            [old, new] => Ok(Self { old: Address::parse(old)?, new: Address::parse(new)? }),
            _ => Err(format!("\"{line}\" must have an old address and a new one")),
        }
    }
}

/// All moves, each of which leads from an address that is gone to one that exists.
pub struct Moves(Vec<Move>);

impl Moves {
    pub fn load(pages: &[Page]) -> Result<Self> {
        Self::parse(&read_file(FILE)?, pages).map_err(|error| format!("{FILE}: {error}"))
    }

    fn parse(table: &str, pages: &[Page]) -> Result<Self> {
        let lines = table.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
        let moves = Self(lines.map(Move::parse).collect::<Result<_>>()?);
        let problems: Vec<String> = moves.0.iter().filter_map(|entry| moves.problem(entry, pages)).collect();
        if problems.is_empty() { Ok(moves) } else { Err(problems.join("\n  ")) }
    }

    fn problem(&self, Move { old, new }: &Move, pages: &[Page]) -> Option<String> {
        if !new.exists(pages) {
            Some(format!("{} leads to {}, which does not exist", old.url(), new.url()))
        } else if old.exists(pages) {
            Some(format!("{} still exists", old.url()))
        } else if self.0.iter().filter(|other| other.old == *old).count() > 1 {
            Some(format!("{} is listed more than once", old.url()))
        } else if old.find_page(pages).is_none() && !self.removals().any(|other| other.old.page == old.page) {
            Some(format!("{} was removed, so it needs a line without an anchor", old.page))
        } else {
            None
        }
    }

    /// Returns the moves of whole pages.
    fn removals(&self) -> impl Iterator<Item = &Move> {
        self.0.iter().filter(|entry| entry.old.anchor.is_none())
    }

    /// Returns the new URL of each heading that has left the page at `path`, by its old anchor.
    fn headings_of(&self, path: &str) -> BTreeMap<String, String> {
        let moves = self.0.iter().filter(|entry| entry.old.page == path);
        moves.filter_map(|entry| Some((entry.old.anchor.clone()?, entry.new.url()))).collect()
    }

    /// Returns the tag that forwards the headings that have left an existing page, if any have.
    pub fn script_for(&self, page: &Page) -> Option<String> {
        let headings = self.headings_of(page.path());
        (!headings.is_empty()).then(|| script_tag("/", &headings, None))
    }

    /// Renders a page for the address of each removed one.
    pub fn redirects(&self, pages: &[Page]) -> Result<Vec<Redirect>> {
        self.removals().map(|removal| self.redirect(removal, pages)).collect()
    }

    fn redirect(&self, Move { old, new }: &Move, pages: &[Page]) -> Result<Redirect> {
        let target = new.find_page(pages).ok_or_else(|| format!("{} does not exist", new.page))?;
        let to_root = "../".repeat(old.page.matches('/').count());
        let moved_headings = self.headings_of(&old.page);
        let mut headings = own_headings(target);
        headings.extend(moved_headings.clone());

        let link = escape(&format!("{to_root}{}", new.url()));
        // Without JavaScript, a refresh would lose the fragment. If that matters, the reader gets a list of links instead.
        let without_script = if moved_headings.is_empty() {
            format!("<meta http-equiv=\"refresh\" content=\"0; url={link}\" />")
        } else {
            String::new()
        };
        let html = read_file("web/moved.html")?
            .replace("__SCRIPT__", &script_tag(&to_root, &headings, Some(new)))
            .replace("__REFRESH__", &without_script)
            .replace("__LINK__", &link)
            .replace("__TITLE__", &escape(&target.title))
            .replace("__HEADINGS__", &heading_links(&to_root, &moved_headings));
        Ok(Redirect { file: format!("{}index.html", old.page), html: html::finalize(&html)? })
    }
}

/// Returns the URL of each heading on a page, by its anchor.
fn own_headings(page: &Page) -> BTreeMap<String, String> {
    let anchors = attributes(&page.body, "id").into_iter();
    anchors.map(|anchor| (anchor.to_owned(), format!("{}#{anchor}", page.path()))).collect()
}

/// Renders the tag that loads `web/moved.js`. `fallback` is where the script leads if the fragment is not in `headings`.
fn script_tag(to_root: &str, headings: &BTreeMap<String, String>, fallback: Option<&Address>) -> String {
    let moves = json!({ "headings": headings, "fallback": fallback.map(Address::url) });
    format!("<script src=\"{to_root}{SCRIPT}\" data-moves=\"{}\"></script>", escape(&moves.to_string()))
}

/// Renders a link for each heading. It has the heading's old anchor, so an old address focuses it.
fn heading_links(to_root: &str, headings: &BTreeMap<String, String>) -> String {
    let item = |(anchor, url): (&String, &String)| {
        let label = escape(&anchor.replace('-', " "));
        format!("<li><a id=\"{}\" href=\"{to_root}{}\">{label}</a></li>", escape(anchor), escape(url))
    };
    headings.iter().map(item).collect()
}

/// The page at the address of a removed one.
pub struct Redirect {
    /// Its path in the site.
    file: String,
    html: String,
}

impl Redirect {
    pub fn write(&self, site: &Path) -> Result {
        write_file(site, &self.file, &self.html)
    }
}

#[cfg(test)]
mod tests {
    use super::super::written_pages;
    use super::*;

    fn pages() -> [Page; 1] {
        let body = "<h2 id=\"kept\">Kept</h2><h2 id=\"renamed\">Renamed</h2>".to_owned();
        [Page { url: "/manual/new/".to_owned(), title: "New".to_owned(), body, ..Page::default() }]
    }

    fn redirect(table: &str) -> Redirect {
        Moves::parse(table, &pages()).unwrap().redirects(&pages()).unwrap().remove(0)
    }

    #[test]
    fn every_old_address_of_the_manual_leads_to_a_page_or_a_heading() {
        let pages = written_pages().unwrap();
        let moves = Moves::load(&pages).unwrap_or_else(|error| panic!("{error}"));
        assert!(!moves.redirects(&pages).unwrap().is_empty());
    }

    #[test]
    fn a_mistake_in_the_table_is_reported() {
        for (table, problem) in [
            ("old.md missing.md", "manual/missing/, which does not exist"),
            ("old.md new.md#missing", "manual/new/#missing, which does not exist"),
            ("new.md#kept new.md#renamed", "manual/new/#kept still exists"),
            ("old.md new.md\nold.md new.md#kept", "more than once"),
            ("old.md#heading new.md", "needs a line without an anchor"),
            ("old.md", "an old address and a new one"),
            ("old new.md", "not a Markdown file"),
        ] {
            let error = Moves::parse(table, &pages()).err().expect(table);
            assert!(error.contains(problem), "{error}");
        }
    }

    #[test]
    fn a_removed_page_forwards_its_headings() {
        let Redirect { file, html } = redirect("# A comment\na/old.md new.md\na/old.md#first new.md#renamed");
        assert_eq!(file, "manual/a/old/index.html");
        assert_eq!(attributes(&html, "src"), ["../../../manual/moved.js"]);
        let moves = attributes(&html, "data-moves")[0].replace("&quot;", "\"");
        let headings = json!({
            "first": "manual/new/#renamed",
            "kept": "manual/new/#kept",
            "renamed": "manual/new/#renamed",
        });
        assert_eq!(
            serde_json::from_str::<serde_json::Value>(&moves).unwrap(),
            json!({ "headings": headings, "fallback": "manual/new/" })
        );
        assert!(html.contains("<a id=\"first\" href=\"../../../manual/new/#renamed\">"), "{html}");
        assert!(!html.contains("refresh"), "{html}");
    }

    #[test]
    fn a_page_that_moved_as_a_whole_needs_no_script() {
        let Redirect { html, .. } = redirect("old.md new.md#kept");
        assert!(html.contains("content=\"0; url=../../manual/new/#kept\""), "{html}");
    }

    #[test]
    fn an_existing_page_loads_the_script_only_if_it_has_lost_a_heading() {
        let script = |table| Moves::parse(table, &pages()).unwrap().script_for(&pages()[0]);
        assert!(script("new.md#first new.md#renamed").unwrap().contains("manual/new/#renamed"));
        assert_eq!(script("old.md new.md"), None);
    }
}
