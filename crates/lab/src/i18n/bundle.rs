//! The language bundle: the compiled messages and the gallery of one language, as a single string.
//!
//! With the `gallery` feature, the English bundle is part of the program. Without it, load a bundle and pass it to [`install`].

use std::sync::OnceLock;

/// The English words, for [`install`]. Without the feature `gallery` they are part of a program only if it names them.
pub const ENGLISH: &str = include_str!(concat!(env!("OUT_DIR"), "/words.txt"));
const EMBEDDED: &str = if cfg!(feature = "gallery") { ENGLISH } else { "" };

/// The words that were handed in, and their [`sections`].
static FILLED: OnceLock<(&str, (&str, &str))> = OnceLock::new();

/// Takes the words of a language, unless some are there already: messages, an empty line, scenarios. Lines that say
/// anything else are left out.
pub fn install(text: &'static str) {
    FILLED.get_or_init(|| (text, split(text)));
}

/// All of them, as they were handed in; nothing before.
#[must_use]
pub fn contents() -> &'static str {
    FILLED.get().map_or(EMBEDDED, |(all, _)| all)
}

/// The messages, and the gallery.
pub(crate) fn sections() -> (&'static str, &'static str) {
    FILLED.get().map_or_else(|| split(EMBEDDED), |(_, parts)| *parts)
}

fn split(text: &str) -> (&str, &str) {
    // Each message ends its own line. One character is looked for many bytes at a time, two are not.
    let empty =
        text.match_indices('\n').map(|(at, _)| at).find(|at| text.as_bytes().get(at + 1) == Some(&b'\n'));
    empty.map_or((text, ""), |at| (&text[..=at], &text[at + 2..]))
}
