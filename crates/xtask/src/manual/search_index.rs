//! Builds the file with which the site's search finds the manual's sections (`web/src/site/pages/lookup/manual.rs`).

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::Page;
use super::markup::{plain_text, sections};

/// Lists each section with its URL, its page's title, its heading, its keywords and all of its words.
pub fn build(pages: &[Page]) -> Value {
    // An earlier section wins a tie, and a system's page defines the names that other pages use as examples.
    let mut pages: Vec<&Page> = pages.iter().collect();
    pages.sort_by_key(|page| !page.url.starts_with("/manual/systems/"));
    let mut index = Vec::new();
    // The search finds what the tables of contents and the lists of stories and lessons name, so it leaves those out.
    for page in pages.into_iter().filter(|page| page.url != "/manual/") {
        for section in
            sections(&page.body).into_iter().filter(|section| !section.html.contains(" data-unindexed"))
        {
            let url = format!("{}#{}", &page.url[1..], section.anchor);
            let keywords = if section.anchor.is_empty() {
                format!("{} {}", page.url.replace("/manual/", ""), page.description)
            } else {
                defined_terms(section.html)
            };
            index.push(json!([
                url.trim_end_matches('#'),
                page.title,
                section.heading,
                distinct_words(&keywords),
                distinct_words(section.html)
            ]));
        }
    }
    index.into()
}

/// Returns the subheadings and the first cell of each table row, which name what a section defines.
fn defined_terms(html: &str) -> String {
    let between = |start: &'static str, end: &'static str| {
        html.match_indices(start).filter_map(move |(offset, _)| html[offset..].split(end).next())
    };
    between("<tr><td", "</td>").chain(between("<h3", "</h3>")).collect()
}

fn distinct_words(html: &str) -> String {
    let text = plain_text(&html.replace('<', " <").replace("&#10;", " ")).to_lowercase();
    let mut seen = BTreeSet::new();
    let words = text.split(' ').map(|word| word.trim_matches(|character: char| !character.is_alphanumeric()));
    words
        .filter(|word| word.contains(char::is_alphabetic) && seen.insert(*word))
        .collect::<Vec<_>>()
        .join(" ")
}
