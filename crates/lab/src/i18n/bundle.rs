//! The language bundle: the compiled messages and the gallery of one language, as a single string.
//!
//! With the `gallery` feature, the English bundle is part of the program. Without it, load a bundle and pass
//! it to [`install`]. Until then, the page makes do with *excerpts*, which have some of the bundle's lines.

use std::sync::OnceLock;

/// The English bundle, to pass to [`install`]. Without the `gallery` feature, it is linked only into programs
/// that refer to it.
pub const ENGLISH: &str = include_str!(concat!(env!("OUT_DIR"), "/words.txt"));
const EMBEDDED: &str = if cfg!(feature = "gallery") { ENGLISH } else { "" };

static INSTALLED: OnceLock<Bundle> = OnceLock::new();
/// The head of a list that only grows, so that readers need no lock.
static FIRST_EXCERPT: OnceLock<Box<Bundle>> = OnceLock::new();
static ON_MISSING: OnceLock<fn(&str)> = OnceLock::new();

/// A complete bundle or an excerpt.
pub(crate) struct Bundle {
    contents: &'static str,
    /// The compiled messages, sorted by id.
    pub messages: Vec<&'static str>,
    pub gallery: &'static str,
    /// A cache for `text::from_english`.
    pub label_translations: OnceLock<Vec<(&'static str, String)>>,
    next_excerpt: OnceLock<Box<Bundle>>,
}

impl Bundle {
    fn new(contents: &'static str) -> Self {
        let (messages, gallery) = split(contents);
        let messages = messages.split_terminator('\n').collect();
        Self {
            contents,
            messages,
            gallery,
            label_translations: OnceLock::new(),
            next_excerpt: OnceLock::new(),
        }
    }

    fn message(&self, id: &str) -> Option<&'static str> {
        // The first line that does not sort before `id` is a match if it begins with `id` and a NUL.
        let line = self.messages.get(self.messages.partition_point(|line| *line < id))?;
        line.strip_prefix(id)?.strip_prefix('\0')
    }
}

/// Makes `bundle` the active language. Only the first call has an effect.
///
/// A bundle consists of the compiled messages, a blank line, and the gallery's scenarios. Malformed lines are
/// ignored.
pub fn install(bundle: &'static str) {
    INSTALLED.get_or_init(|| Bundle::new(bundle));
}

/// Adds an excerpt, in the format of a bundle. Excerpts are ignored once there is a complete bundle.
pub fn add_excerpt(excerpt: &'static str) {
    // Walk along the list until a link is empty, which takes the excerpt.
    let mut link = &FIRST_EXCERPT;
    let mut excerpt = Some(excerpt);
    while excerpt.is_some() {
        link = &link.get_or_init(|| Box::new(Bundle::new(excerpt.take().unwrap_or_default()))).next_excerpt;
    }
}

/// Passes `report` each id that is not found while there are only excerpts. Many ids are optional, so only one
/// that the complete bundle has is a mistake.
pub fn on_missing_message(report: fn(&str)) {
    ON_MISSING.get_or_init(|| report);
}

/// Returns the excerpts, in the order in which they were added.
pub fn excerpts() -> impl Iterator<Item = &'static str> {
    list_from(FIRST_EXCERPT.get().map(Box::as_ref)).map(|excerpt| excerpt.contents)
}

/// Returns the active bundle. It is empty if none is installed or embedded.
pub fn contents() -> &'static str {
    INSTALLED.get().map_or(EMBEDDED, |bundle| bundle.contents)
}

/// Returns the installed or embedded bundle.
pub(crate) fn complete() -> Option<&'static Bundle> {
    static BUILT_IN: OnceLock<Bundle> = OnceLock::new();
    INSTALLED
        .get()
        .or_else(|| cfg!(feature = "gallery").then(|| BUILT_IN.get_or_init(|| Bundle::new(EMBEDDED))))
}

/// Returns the complete bundle, or else the excerpts.
pub(crate) fn available() -> impl Iterator<Item = &'static Bundle> {
    list_from(complete().or_else(|| FIRST_EXCERPT.get().map(Box::as_ref)))
}

fn list_from(first: Option<&'static Bundle>) -> impl Iterator<Item = &'static Bundle> {
    std::iter::successors(first, |bundle| bundle.next_excerpt.get().map(Box::as_ref))
}

/// Returns the compiled text of a message.
pub(super) fn find(id: &str) -> Option<&'static str> {
    let text = available().find_map(|bundle| bundle.message(id));
    if text.is_none()
        && complete().is_none()
        && let Some(report) = ON_MISSING.get()
    {
        report(id);
    }
    text
}

/// Splits a bundle at its first blank line. The messages keep their final newline.
fn split(bundle: &str) -> (&str, &str) {
    // Searching for one character uses `memchr`, which is much faster than searching for "\n\n".
    let mut newlines = bundle.match_indices('\n').map(|(index, _)| index);
    let messages_end = newlines.find(|index| bundle.as_bytes().get(index + 1) == Some(&b'\n'));
    messages_end.map_or((bundle, ""), |index| (&bundle[..=index], &bundle[index + 2..]))
}
