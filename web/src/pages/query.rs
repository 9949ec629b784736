//! What is looked for in the gallery. It stands in the address, so that the way back leads to the same list.

use std::fmt::Write as _;

use netsplit_lab::scenario::address::parameter;

/// What is looked for. What is empty rules nothing out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GalleryQuery {
    /// Words, as they were typed.
    pub text: String,
    /// A pattern's id, or [`PLANTED_BUGS`].
    pub pattern: String,
    /// An algorithm's id.
    pub system: String,
    /// A topic.
    pub topic: String,
}

/// In the place of a pattern: the mistakes on purpose.
pub const PLANTED_BUGS: &str = "mistakes";

impl GalleryQuery {
    /// What a fragment says.
    pub fn parse(hash: &str) -> Self {
        let said = |name: &str| parameter(hash, name).unwrap_or_default();
        Self { text: said("find"), pattern: said("pattern"), system: said("system"), topic: said("topic") }
    }

    /// The fragment that says so.
    pub fn to_fragment(&self) -> String {
        let mut hash = "#gallery".to_owned();
        let parts = [
            ("find", &self.text),
            ("pattern", &self.pattern),
            ("system", &self.system),
            ("topic", &self.topic),
        ];
        for (name, value) in parts.into_iter().filter(|(_, value)| !value.is_empty()) {
            let _ = write!(hash, "&{name}={}", encoded(value));
        }
        hash
    }

    /// Whether anything is looked for.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

fn encoded(text: &str) -> String {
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
    fn what_is_looked_for_survives_the_address() {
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
