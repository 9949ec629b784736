//! What netsplit says, in one language: its messages ([`crate::text`]) and its gallery ([`crate::gallery`]). With the
//! feature `gallery` the English words are part of the program; otherwise they are a file that is handed to [`fill`].

use std::sync::OnceLock;

/// The English words, for [`fill`]. Without the feature `gallery` they are part of a program only if it names them.
pub const ENGLISH: &str = include_str!(concat!(env!("OUT_DIR"), "/words.txt"));
const EMBEDDED: &str = if cfg!(feature = "gallery") { ENGLISH } else { "" };

/// The words that were handed in, and their [`parts`].
static FILLED: OnceLock<(&str, (&str, &str))> = OnceLock::new();

/// Takes the words of a language, unless some are there already: messages, an empty line, scenarios. Lines that say
/// anything else are left out.
pub fn fill(text: &'static str) {
    FILLED.get_or_init(|| (text, split(text)));
}

/// All of them, as they were handed in; nothing before.
#[must_use]
pub fn all() -> &'static str {
    FILLED.get().map_or(EMBEDDED, |(all, _)| all)
}

/// The messages, and the gallery.
pub(crate) fn parts() -> (&'static str, &'static str) {
    FILLED.get().map_or_else(|| split(EMBEDDED), |(_, parts)| *parts)
}

fn split(text: &str) -> (&str, &str) {
    // Each message ends its own line. One character is looked for many bytes at a time, two are not.
    let empty =
        text.match_indices('\n').map(|(at, _)| at).find(|at| text.as_bytes().get(at + 1) == Some(&b'\n'));
    empty.map_or((text, ""), |at| (&text[..=at], &text[at + 2..]))
}
