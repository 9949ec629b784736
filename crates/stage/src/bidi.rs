//! Gives text its base direction, so that Hebrew or Arabic reads correctly in a left-to-right page or picture.
//!
//! The renderer does the reordering. These functions only add Unicode's invisible *isolates*, and leave text without
//! right-to-left letters unchanged.

use std::borrow::Cow;

const LEFT_TO_RIGHT_ISOLATE: char = '\u{2066}';
const RIGHT_TO_LEFT_ISOLATE: char = '\u{2067}';
const END_OF_ISOLATE: char = '\u{2069}';

/// Returns whether a character starts or ends an isolate.
pub(crate) fn is_isolate_mark(character: char) -> bool {
    (LEFT_TO_RIGHT_ISOLATE..=END_OF_ISOLATE).contains(&character)
}

/// Returns whether a character is the right-to-left mark, or in a block that Unicode reserves for such scripts.
/// That excludes the noncharacters from U+FDD0 on, which netsplit's texts use as markers.
fn is_rtl_character(character: char) -> bool {
    matches!(
        u32::from(character),
        0x590..=0x8ff | 0x200f | 0xfb1d..=0xfdcf | 0xfdf0..=0xfdff | 0xfe70..=0xfefc | 0x10800..=0x10fff | 0x1e800..=0x1efff
    )
}

/// Updates the stack of open isolates for the next character.
fn track_isolates(open: &mut String, character: char) {
    if character == END_OF_ISOLATE {
        open.pop();
    } else if is_isolate_mark(character) {
        open.push(character);
    }
}

/// Returns whether the first word, or at least half of the words, are right-to-left. Isolated names do not count.
///
/// The first letter alone, which `dir="auto"` goes by, would misjudge a caption that starts with `n1` or `Kafka`.
pub fn is_right_to_left(text: &str) -> bool {
    if !text.contains(is_rtl_character) {
        return false;
    }
    let (mut own_text, mut open) = (text.to_owned(), String::new());
    own_text.retain(|character| {
        track_isolates(&mut open, character);
        open.is_empty()
    });
    let is_rtl = |word: &&str| word.contains(is_rtl_character);
    // Labels such as `n1` and `B)` belong to no language.
    let is_prose = |word: &str| word.matches(char::is_alphabetic).count() > 1;
    let words = || own_text.split(' ').filter(|word| is_rtl(word) || is_prose(word));
    words()
        .next()
        .is_some_and(|first| is_rtl(&first) || 2 * words().filter(is_rtl).count() >= words().count())
}

/// Returns the mark that starts an isolate in the text's direction, if the text needs one.
fn opening_mark(text: &str) -> Option<char> {
    let mark = || if is_right_to_left(text) { RIGHT_TO_LEFT_ISOLATE } else { LEFT_TO_RIGHT_ISOLATE };
    text.contains(is_rtl_character).then(mark)
}

/// Makes text keep its own direction, without affecting the words and numbers around it.
pub fn isolate(text: &str) -> Cow<'_, str> {
    opening_mark(text).map_or(text.into(), |mark| format!("{mark}{text}{END_OF_ISOLATE}").into())
}

/// Reopens the isolates that a line break has interrupted, because each line of a picture is drawn separately.
pub(crate) fn continue_isolates<'a>(lines: impl IntoIterator<Item = &'a mut String>) {
    let mut open = String::new();
    for line in lines {
        line.insert_str(0, &std::mem::take(&mut open));
        line.chars().for_each(|character| track_isolates(&mut open, character));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::metrics::regular;

    #[test]
    fn direction_follows_the_sentence_and_not_a_name_in_it() {
        for text in [
            "השרת n1 קרס!",
            "n1, n2 קרסו!",
            "B) מהו Raft leader?",
            "Kafka فقد الرسالة.",
            "מהו Raft leader election?",
        ] {
            assert!(is_right_to_left(text), "{text}");
        }
        for text in ["", "12", "Größe", "The word שלום is Hebrew.", &format!("{} failed.", isolate("חנות"))]
        {
            assert!(!is_right_to_left(text), "{text}");
        }
    }

    #[test]
    fn the_marks_in_a_formatted_number_have_no_direction() {
        assert_eq!(opening_mark("1\u{fdd3}000\u{fdd2}5 ms"), None);
    }

    #[test]
    fn every_wrapped_line_has_the_direction_of_its_paragraph() {
        let font = regular(12.0);
        assert_eq!(font.wrap("השרת n1!", 30.0), ["\u{2067}השרת", "\u{2067}n1!\u{2069}"]);
        assert_eq!(font.wrap("Node n1!", 30.0), ["Node", "n1!"]);
        assert!(font.width(&isolate("השרת")) <= font.width("השרת"));
    }
}
