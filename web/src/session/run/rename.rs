//! [`Rename`]: applies the title that an item got in Your work to the saved forms of its run.

use netsplit_lab::scenario::json;
use netsplit_lab::scenario::link::{encode_json, extract_json};
use serde_json::Value;

pub(crate) struct Rename<'a> {
    pub(crate) from: &'a str,
    pub(crate) to: &'a str,
}

impl Rename<'_> {
    /// Renames a scenario if it has the old title, and returns whether it did.
    pub(crate) fn apply_to_document(&self, document: &mut Value) -> bool {
        let has_old_title =
            document.is_object() && document["title"].as_str().unwrap_or_default() == self.from;
        if !has_old_title || self.from == self.to {
            return false;
        }
        document["title"] = self.to.into();
        // A gallery id would bring the gallery's title back.
        if let Some(Value::Object(view)) = document.get_mut("view") {
            view.remove("story");
        }
        true
    }

    /// Returns the link with its scenario renamed, and with the same options.
    pub(crate) fn apply_to_link(&self, link: &str) -> String {
        let text = extract_json(link).ok().flatten().unwrap_or_default();
        let mut document = json::parse(&text).unwrap_or_default();
        if !self.apply_to_document(&mut document) {
            return link.to_owned();
        }
        let options = link.find('&').map_or("", |start| &link[start..]);
        format!("#s={}{options}", encode_json(&json::compact(&document)))
    }
}
