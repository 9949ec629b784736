//! Makes a program's text safe to display.

/// Returns the first `max_chars` characters of `text`, with an ellipsis if there are more.
///
/// Line breaks and tabs are kept. Other control characters, which a terminal would obey, are replaced. So are the
/// noncharacters that mark a [localized](netsplit_sim::view::localized) string or that XML forbids.
pub fn displayable(text: &str, max_chars: usize) -> String {
    let is_unsafe = |c: char| {
        (c.is_control() && !matches!(c, '\n' | '\t'))
            || matches!(c, '\u{fdd0}'..='\u{fdef}' | '\u{fffe}' | '\u{ffff}')
    };
    let mut chars = text.chars().map(|c| if is_unsafe(c) { char::REPLACEMENT_CHARACTER } else { c });
    let mut safe: String = chars.by_ref().take(max_chars).collect();
    if chars.next().is_some() {
        safe.push('…');
    }
    safe
}

/// Like [`displayable`], on a single line.
pub(crate) fn excerpt(text: &str, max_chars: usize) -> String {
    displayable(text, max_chars).replace(['\n', '\t'], " ")
}
