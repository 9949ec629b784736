//! The language bundle: the compiled messages and the gallery of one language, as a single string.
//!
//! With the `gallery` feature, the English bundle is part of the program. Without it, load a bundle and pass
//! it to [`install`].

use std::sync::OnceLock;

/// The English bundle, to pass to [`install`]. Without the `gallery` feature, it is linked only into programs
/// that refer to it.
pub const ENGLISH: &str = include_str!(concat!(env!("OUT_DIR"), "/words.txt"));
const EMBEDDED: &str = if cfg!(feature = "gallery") { ENGLISH } else { "" };

static INSTALLED: OnceLock<Bundle> = OnceLock::new();

struct Bundle {
    contents: &'static str,
    /// The cached result of [`split`].
    sections: (&'static str, &'static str),
}

/// Makes `bundle` the active language. Only the first call has an effect.
///
/// A bundle consists of the compiled messages, a blank line, and the gallery's scenarios. Malformed lines are
/// ignored.
pub fn install(bundle: &'static str) {
    INSTALLED.get_or_init(|| Bundle { contents: bundle, sections: split(bundle) });
}

/// Returns the active bundle. It is empty if none is installed or embedded.
#[must_use]
pub fn contents() -> &'static str {
    INSTALLED.get().map_or(EMBEDDED, |bundle| bundle.contents)
}

/// Returns the active bundle as `(messages, gallery)`.
pub(crate) fn sections() -> (&'static str, &'static str) {
    INSTALLED.get().map_or_else(|| split(EMBEDDED), |bundle| bundle.sections)
}

/// Splits a bundle at its first blank line. The messages keep their final newline.
fn split(bundle: &str) -> (&str, &str) {
    // Searching for one character uses `memchr`, which is much faster than searching for "\n\n".
    let mut newlines = bundle.match_indices('\n').map(|(index, _)| index);
    let messages_end = newlines.find(|index| bundle.as_bytes().get(index + 1) == Some(&b'\n'));
    messages_end.map_or((bundle, ""), |index| (&bundle[..=index], &bundle[index + 2..]))
}
