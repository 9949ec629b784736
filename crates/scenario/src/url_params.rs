//! Lenient parsing of URL parameters.
//!
//! Links get mangled when they are shared: email clients wrap lines, chat programs percent-encode them again,
//! and HTML escapes their ampersands. This module undoes that damage. Parameters may appear in the query or
//! the fragment, in any order.

/// The number of extra layers of percent-encoding or HTML escaping that are removed.
const MAX_ENCODING_LAYERS: usize = 3;

/// The scenario that a URL opens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UrlTarget {
    /// The URL does not refer to a scenario.
    Nothing,
    /// The URL contains an encoded scenario, which [`crate::decode`] reads.
    Link,
    /// The gallery scenario with this id (`scenario=`).
    Gallery(String),
    /// The scenario file at this URL (`src=`).
    Source(String),
}

/// Returns the scenario that a URL opens. The URL may be complete, or start at its `?` or `#`.
///
/// An encoded scenario takes precedence over `scenario=`, which takes precedence over `src=`.
pub fn target(url: &str) -> UrlTarget {
    if payload(url).is_some() {
        return UrlTarget::Link;
    }
    let non_empty = |name| parameter(url, name).filter(|value| !value.is_empty());
    match (non_empty("scenario"), non_empty("src")) {
        // Ids start and end with a letter or digit, so punctuation belongs to the surrounding text.
        (Some(id), _) => UrlTarget::Gallery(id.trim_matches(|c: char| !c.is_ascii_alphanumeric()).to_owned()),
        (None, Some(source)) => UrlTarget::Source(source),
        (None, None) => UrlTarget::Nothing,
    }
}

/// Extracts the encoded scenario: the value of `s=`, or a bare `1.<payload>.<check>`.
pub(crate) fn payload(url: &str) -> Option<String> {
    let text = clean(url);
    let starts_with_version =
        |text: &&str| text.trim_start_matches(|c: char| c.is_ascii_digit()).starts_with('.');
    let payload = parameter(url, "s").or_else(|| {
        let is_bare = !text.is_empty() && !text.contains(['#', '?', '/']);
        if is_bare {
            Some(text.clone())
        } else {
            segments(&text).find(starts_with_version).map(str::to_owned)
        }
    })?;
    // Quoted-printable email writes `=` as `=3D`, and marks a wrapped line with `=`.
    let payload = payload.strip_prefix("3D").unwrap_or(&payload).replace('=', "");
    // Word processors turn two hyphens into a dash.
    Some(payload.replace(['\u{2013}', '\u{2014}'], "--"))
}

/// Returns the decoded value of the first parameter called `name`.
pub fn parameter(url: &str, name: &str) -> Option<String> {
    let mut text = clean(url);
    for _ in 0..=MAX_ENCODING_LAYERS {
        let value =
            key_value_pairs(&text).find(|(key, _)| *key == name).map(|(_, value)| percent_decode(value));
        if value.is_some() {
            return value;
        }
        // The whole URL may have been percent-encoded. Remove one layer and look again.
        let next = clean(&percent_decode(&text));
        if next == text {
            break;
        }
        text = next;
    }
    None
}

/// Removes whitespace and invisible characters, and unescapes HTML ampersands.
fn clean(url: &str) -> String {
    let is_invisible = |c: char| {
        c.is_whitespace()
            || c.is_control()
            // The soft hyphen, zero-width characters, direction marks and the byte order mark.
            || matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
    };
    let mut text: String = url.chars().filter(|c| !is_invisible(*c)).collect();
    for _ in 0..MAX_ENCODING_LAYERS {
        for ampersand in ["&amp;", "&#38;", "&#038;", "&#x26;"] {
            text = text.replace(ampersand, "&");
        }
    }
    text
}

/// Splits the query and the fragment into candidate parameters.
fn segments(url: &str) -> impl Iterator<Item = &str> {
    // Skip the host and the path.
    let start = if url.starts_with("s=") { 0 } else { url.find(['?', '#']).unwrap_or(url.len()) };
    url[start..].split(['&', '#']).flat_map(|part| {
        // A second `?` usually comes from a tool that appended its own query, so it separates parameters. But
        // if the value is itself a URL, the `?` belongs to that URL.
        let has_nested_url = part.contains("://");
        // One of the two is always empty, and the filter below drops it.
        let (splittable, intact) =
            if has_nested_url { ("", part.trim_start_matches('?')) } else { (part, "") };
        splittable.split('?').chain([intact]).filter(|part| !part.is_empty())
    })
}

fn key_value_pairs(url: &str) -> impl Iterator<Item = (&str, &str)> {
    segments(url).filter_map(|part| part.split_once('='))
}

/// Decodes `%XX` escapes and `+`. Invalid UTF-8 becomes U+FFFD.
fn percent_decode(text: &str) -> String {
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.as_bytes();
    while let [first, tail @ ..] = rest {
        let hex_digit = |index: usize| tail.get(index).and_then(|byte| char::from(*byte).to_digit(16));
        rest = tail;
        match (first, hex_digit(0), hex_digit(1)) {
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
    fn parameters_are_found_in_the_query_and_the_fragment() {
        for url in [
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
            assert_eq!(parameter(url, "embed").as_deref(), Some("1"), "{url}");
            assert!(parameter(url, "theme").unwrap().starts_with("light"), "{url}");
            assert_eq!(parameter(url, "speed"), None, "{url}");
        }
        assert_eq!(parameter("?a=1&b=x%20y+z", "b").as_deref(), Some("x y z"));
        assert_eq!(parameter("https://example.org/embed=1", "embed"), None);
    }

    #[test]
    fn a_url_has_one_target() {
        let gallery = |id: &str| UrlTarget::Gallery(id.to_owned());
        assert_eq!(target("https://example.org/?scenario=leader-crash"), gallery("leader-crash"));
        assert_eq!(target("?embed=1#scenario=leader-crash"), gallery("leader-crash"));
        assert_eq!(target("<https://example.org/?scenario=leader-crash>."), gallery("leader-crash"));
        assert_eq!(target("?scenario=leader-crash#s=1.abc"), UrlTarget::Link);
        let source = UrlTarget::Source("https://example.org/a.json?raw=1".to_owned());
        assert_eq!(target("?src=https%3A%2F%2Fexample.org%2Fa.json%3Fraw%3D1"), source);
        assert_eq!(target("?theme=dark&src=https://example.org/a.json?raw=1&embed=1"), source);
        for url in ["", "#", "#help", "?utm_source=x", "?scenario=", "https://example.org/"] {
            assert_eq!(target(url), UrlTarget::Nothing, "{url}");
        }
    }
}
