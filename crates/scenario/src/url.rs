//! Addresses as they arrive. Parameters stand before or after the `#`, in any order; mail, chat and markup have broken
//! lines, encoded signs and put brackets and full stops behind them.

/// How often an address may have been encoded as a whole.
const ENCODED: usize = 3;

/// What an address asks to be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Asked {
    /// Nothing.
    Nothing,
    /// The scenario that it holds: [`crate::decode`] reads it.
    Link,
    /// A scenario of the gallery, by its id.
    Gallery(String),
    /// A scenario at another address.
    Source(String),
}

/// What an address, or a part of one from its `?` or `#` on, asks for. A link wins over the gallery, which wins over
/// another address.
pub fn asked(address: &str) -> Asked {
    if payload(address).is_some() {
        return Asked::Link;
    }
    let named = |name| parameter(address, name).filter(|value| !value.is_empty());
    match (named("scenario"), named("src")) {
        // No id ends in a sign.
        (Some(id), _) => Asked::Gallery(id.trim_matches(|c: char| !c.is_ascii_alphanumeric()).to_owned()),
        (None, Some(source)) => Asked::Source(source),
        (None, None) => Asked::Nothing,
    }
}

/// What follows `s=`, or a bare link, without what mail and text programs did to it.
pub(crate) fn payload(address: &str) -> Option<String> {
    let text = tidy(address);
    let bare = |text: &&str| text.trim_start_matches(|c: char| c.is_ascii_digit()).starts_with('.');
    let found = parameter(address, "s").or_else(|| {
        let whole = (!text.is_empty() && !text.contains(['#', '?', '/'])).then_some(text.as_str());
        whole.or_else(|| pieces(&text).find(bare)).map(str::to_owned)
    })?;
    // Quoted-printable writes `=3D` for `=` and ends lines with `=`; text programs make one dash of two hyphens.
    let found = found.strip_prefix("3D").unwrap_or(&found);
    Some(found.replace('=', "").replace(['\u{2013}', '\u{2014}'], "--"))
}

/// The value of a parameter, decoded: the first of that name.
pub fn parameter(address: &str, name: &str) -> Option<String> {
    let mut text = tidy(address);
    for _ in 0..=ENCODED {
        let value = pairs(&text).find(|(key, _)| *key == name).map(|(_, value)| decoded(value));
        if value.is_some() {
            return value;
        }
        let next = tidy(&decoded(&text));
        if next == text {
            break;
        }
        text = next;
    }
    None
}

/// Without what only a line, a mail program or a page's source has put in.
fn tidy(address: &str) -> String {
    let unseen = |c: char| {
        c.is_whitespace()
            || c.is_control()
            || matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
    };
    let mut text: String = address.chars().filter(|c| !unseen(*c)).collect();
    for _ in 0..ENCODED {
        for ampersand in ["&amp;", "&#38;", "&#038;", "&#x26;"] {
            text = text.replace(ampersand, "&");
        }
    }
    text
}

/// The parts of an address that may be parameters.
fn pieces(address: &str) -> impl Iterator<Item = &str> {
    // What stands before them is a host and a path.
    let start = if address.starts_with("s=") { 0 } else { address.find(['?', '#']).unwrap_or(address.len()) };
    address[start..].split(['&', '#']).flat_map(|part| {
        // A second `?`, put behind what had one. An address as a value has one of its own.
        let whole = if part.contains("://") { part.trim_start_matches('?') } else { "" };
        let parts = if whole.is_empty() { part } else { "" };
        parts.split('?').chain([whole]).filter(|part| !part.is_empty())
    })
}

fn pairs(address: &str) -> impl Iterator<Item = (&str, &str)> {
    pieces(address).filter_map(|part| part.split_once('='))
}

/// Percent signs and pluses decoded; what is no text becomes the replacement sign.
fn decoded(text: &str) -> String {
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.as_bytes();
    while let [first, tail @ ..] = rest {
        let hexadecimal = |at: usize| tail.get(at).and_then(|byte| char::from(*byte).to_digit(16));
        rest = tail;
        match (first, hexadecimal(0), hexadecimal(1)) {
            (b'%', Some(high), Some(low)) => {
                bytes.push((high * 16 + low) as u8);
                rest = &tail[2..];
            }
            (b'+', ..) => bytes.push(b' '),
            (byte, ..) => bytes.push(*byte),
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parameters_stand_before_and_after_the_hash() {
        for address in [
            "https://example.org/netsplit/?embed=1&theme=light#s=1.abc.00000000",
            "#s=1.abc.00000000&theme=light&embed=1",
            "?theme=light#embed=1",
            "?theme=light?embed=1",
            "?theme=light&amp;embed=1",
            "?theme=light&amp;amp;embed=1",
            "%3Ftheme%3Dlight%26embed%3D1",
            "?theme=light%26embed%3D1",
            "?theme=li\n ght&emb\r\ned=1",
        ] {
            assert_eq!(parameter(address, "embed").as_deref(), Some("1"), "{address}");
            assert!(parameter(address, "theme").unwrap().starts_with("light"), "{address}");
            assert_eq!(parameter(address, "speed"), None, "{address}");
        }
        assert_eq!(parameter("?a=1&b=x%20y+z", "b").as_deref(), Some("x y z"));
        assert_eq!(parameter("https://example.org/embed=1", "embed"), None);
    }

    #[test]
    fn an_address_asks_for_one_thing() {
        let gallery = |id: &str| Asked::Gallery(id.to_owned());
        assert_eq!(asked("https://example.org/?scenario=leader-crash"), gallery("leader-crash"));
        assert_eq!(asked("?embed=1#scenario=leader-crash"), gallery("leader-crash"));
        assert_eq!(asked("<https://example.org/?scenario=leader-crash>."), gallery("leader-crash"));
        assert_eq!(asked("?scenario=leader-crash#s=1.abc"), Asked::Link);
        let source = Asked::Source("https://example.org/a.json?raw=1".to_owned());
        assert_eq!(asked("?src=https%3A%2F%2Fexample.org%2Fa.json%3Fraw%3D1"), source);
        assert_eq!(asked("?theme=dark&src=https://example.org/a.json?raw=1&embed=1"), source);
        for nothing in ["", "#", "#help", "?utm_source=x", "?scenario=", "https://example.org/"] {
            assert_eq!(asked(nothing), Asked::Nothing, "{nothing}");
        }
    }
}
