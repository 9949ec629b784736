//! Has screen readers read what appears on the page.
//!
//! They ignore a live region that arrives together with its text. So a view marks such an element with
//! [`ANNOUNCE_ATTRIBUTE`], and its text is copied into a region that is always there.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::document;

/// Marks an element that is read when it appears, and whenever its text changes.
pub const ANNOUNCE_ATTRIBUTE: &str = "data-announce";
/// Holds the text content from which a copy was made.
const SOURCE_ATTRIBUTE: &str = "data-source";

/// Copies each new marked element into the live region, and removes the copies of those that are gone.
pub fn sync_announcements() -> Option<()> {
    let region = document().get_element_by_id("announcements")?;
    let mut stale_copies: Vec<Element> =
        std::iter::successors(region.first_element_child(), Element::next_element_sibling).collect();
    let marked = document().query_selector_all(&format!("[{ANNOUNCE_ATTRIBUTE}]")).ok()?;
    for index in 0..marked.length() {
        let element: HtmlElement = marked.get(index)?.unchecked_into();
        let source = element.text_content();
        if let Some(position) =
            stale_copies.iter().position(|it| it.get_attribute(SOURCE_ATTRIBUTE) == source)
        {
            stale_copies.swap_remove(position);
            continue;
        }
        let copy = document().create_element("p").ok()?;
        copy.set_attribute(SOURCE_ATTRIBUTE, &source?).ok()?;
        copy.set_text_content(Some(&punctuate(&element.inner_text())));
        region.append_child(&copy).ok()?;
    }
    stale_copies.iter().for_each(Element::remove);
    Some(())
}

/// Joins lines into running text, so that a screen reader pauses after a heading.
fn punctuate(text: &str) -> String {
    let lines = text.split('\n').map(str::trim).filter(|line| !line.is_empty());
    lines.fold(String::new(), |all, line| {
        all + line + if line.ends_with(['.', '?', '!', ':']) { " " } else { ". " }
    })
}
