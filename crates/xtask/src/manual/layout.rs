//! Puts a page into the template `web/manual.html`, and makes its links relative.

use super::contents::{self, Entry};
use super::markup::{attributes, sections};
use super::moved::Moves;
use super::{Page, read_file};
use crate::Result;
use crate::html::{self, escape};
use crate::page::content_hash;
use crate::preview::Preview;

/// The files in `static/css` that make up the manual's style sheet.
const STYLE_SHEETS: [&str; 6] = ["tokens", "app", "site", "lookup", "manual", "guide"];

/// The template, the assets and the navigation that all pages share.
pub struct Layout<'a> {
    pub styles: String,
    pub script: String,
    template: String,
    sprite: String,
    site_url: Option<&'a str>,
    contents: &'a [Entry],
    moves: &'a Moves,
}

impl<'a> Layout<'a> {
    pub fn new(site_url: Option<&'a str>, contents: &'a [Entry], moves: &'a Moves) -> Result<Self> {
        let styles: String = STYLE_SHEETS
            .iter()
            .map(|name| read_file(&format!("static/css/{name}.css")))
            .collect::<Result<_>>()?;
        let script = read_file("web/manual.js")?;
        let version = content_hash(&[styles.as_bytes(), script.as_bytes()]);
        let template = read_file("web/manual.html")?.replace("__VERSION__", &version);
        Ok(Self {
            styles,
            script,
            template,
            sprite: read_file("static/icons/sprite.svg")?,
            site_url,
            contents,
            moves,
        })
    }

    /// Returns a page's HTML. `image` is the path of its preview image.
    pub fn render(&self, page: &Page, image: &str) -> Result<String> {
        let Page { url, title, description, body, .. } = page;
        // A guide may have the same heading as a system's page.
        let name =
            if page.is_guide() { format!("A guide to {}", title.to_lowercase()) } else { title.clone() };
        let preview = Preview { title: &name, description, path: &url[1..], image };
        let mut outline = String::new();
        for section in sections(body).iter().skip(1) {
            outline += &format!("<a href=\"#{}\">{}</a>", section.anchor, escape(&section.heading));
        }
        let mut body = body.clone();
        let (kind, destination) =
            if page.is_guide() { ("guide", "/#course") } else { ("manual", "/manual/") };
        if page.is_guide() {
            let links = std::mem::take(&mut outline);
            body = body.replacen(
                "</p>",
                &format!("</p><nav class=\"toc\" aria-label=\"On this page\">{links}</nav>"),
                1,
            );
        }
        let html = self
            .template
            .replace("__KIND__", kind)
            .replace(
                &format!("<a href=\"{destination}\""),
                &format!("<a href=\"{destination}\" aria-current=\"true\""),
            )
            .replace("__NAME__", &escape(&name))
            .replace("__TITLE__", &escape(title))
            .replace("__DESCRIPTION__", &escape(description))
            .replace("__PREVIEW__", &preview.head_tags(self.site_url))
            .replace("__MOVES__", &self.moves.script_for(page).unwrap_or_default())
            .replace("__SIDEBAR__", &contents::sidebar(self.contents, url))
            .replace("__BREADCRUMBS__", &contents::breadcrumbs(self.contents, url))
            .replace("__NEIGHBORS__", &contents::neighbors(self.contents, url))
            .replace("__OUTLINE__", &outline)
            .replace("__BODY__", &body);
        let to_root = "../".repeat(url.matches('/').count() - 1);
        let html = html
            .replace("__ICONS__", &self.icons_in(&html))
            .replace(" href=\"/", &format!(" href=\"{to_root}"))
            .replace(" src=\"/", &format!(" src=\"{to_root}"));
        html::finalize(&html).map_err(|error| format!("{url}: {error}"))
    }

    /// Returns the symbols of the icons that a page uses.
    fn icons_in(&self, html: &str) -> String {
        let fragments: Vec<&str> =
            attributes(html, "href").iter().filter_map(|link| link.strip_prefix('#')).collect();
        self.sprite
            .lines()
            .filter(|line| attributes(line, "id").iter().any(|id| fragments.contains(id)))
            .collect()
    }
}
