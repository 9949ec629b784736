//! The gallery's search text and filters. They are stored in the URL fragment, so the Back button restores them.

use std::fmt::Write as _;

use netsplit_lab::scenario::url_params::parameter;

/// A gallery search. An empty field matches every scenario.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GalleryQuery {
    /// The search text as typed.
    pub text: String,
    /// The id of a pattern (a family of algorithms, such as `replication`), or [`PLANTED_BUGS`].
    pub pattern: String,
    /// An algorithm's id.
    pub system: String,
    /// A topic, in English.
    pub topic: String,
}

/// The value of [`GalleryQuery::pattern`] that selects the scenarios with planted bugs.
pub const PLANTED_BUGS: &str = "mistakes";

impl GalleryQuery {
    /// Parses a URL fragment such as `#gallery&find=lag&pattern=replication`.
    pub fn parse(fragment: &str) -> Self {
        let field = |name: &str| parameter(fragment, name).unwrap_or_default();
        Self {
            text: field("find"),
            pattern: field("pattern"),
            system: field("system"),
            topic: field("topic"),
        }
    }

    /// Builds the URL fragment, omitting empty fields.
    pub fn to_fragment(&self) -> String {
        let mut fragment = "#gallery".to_owned();
        let fields = [
            ("find", &self.text),
            ("pattern", &self.pattern),
            ("system", &self.system),
            ("topic", &self.topic),
        ];
        for (name, value) in fields.into_iter().filter(|(_, value)| !value.is_empty()) {
            let _ = write!(fragment, "&{name}={}", url_encode(value));
        }
        fragment
    }

    /// Returns whether there is no search text and no filter.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// Percent-encodes a parameter value, with `+` for a space.
fn url_encode(text: &str) -> String {
    let mut out = String::new();
    for byte in text.bytes() {
        match byte {
            b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'_' => out.push(char::from(byte)),
            b' ' => out.push('+'),
            _ => drop(write!(out, "%{byte:02X}")),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn query_round_trips_through_the_fragment() {
        let query = GalleryQuery {
            text: "R + W > N, 50% & more: ü".to_owned(),
            topic: "split brain".to_owned(),
            ..GalleryQuery::default()
        };
        assert_eq!(GalleryQuery::parse(&query.to_fragment()), query);
        assert_eq!(GalleryQuery::default().to_fragment(), "#gallery");
        assert!(GalleryQuery::parse("#gallery").is_empty());
    }
}
