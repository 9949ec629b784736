//! Finds the fenced `netsplit` blocks in Markdown.

use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

/// The starts of the lines that open an indented section in MkDocs: an admonition, a collapsible one, or a tab.
const SECTION_MARKS: [&str; 3] = ["!!! ", "???", "=== \""];

/// The text of one figure.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Source {
    /// The number of lines in the file before the text.
    pub lines_before: usize,
    pub text: String,
}

pub(super) fn find(markdown: &str) -> Vec<Source> {
    // To CommonMark, such a section is part of a paragraph. Without its first line it is indented code, which is searched too.
    let is_mark = |line: &&str| SECTION_MARKS.iter().any(|mark| line.trim_start().starts_with(mark));
    let markdown: String =
        markdown.lines().flat_map(|line| [if is_mark(&line) { "" } else { line }, "\n"]).collect();
    let (mut sources, mut block) = (Vec::new(), None);
    let (mut counted_bytes, mut lines_before) = (0, 0);
    for (event, range) in Parser::new(&markdown).into_offset_iter() {
        match event {
            Event::Start(Tag::CodeBlock(kind)) => {
                lines_before += markdown[counted_bytes..range.start].matches('\n').count();
                counted_bytes = range.start;
                block = Some((kind, String::new()));
            }
            Event::Text(line) => block.iter_mut().for_each(|(_, text)| text.push_str(&line)),
            Event::End(TagEnd::CodeBlock) => match block.take() {
                Some((CodeBlockKind::Fenced(info), text)) if is_figure(&info) => {
                    sources.push(Source { lines_before: lines_before + 1, text });
                }
                Some((CodeBlockKind::Indented, text)) if text.contains("netsplit") => {
                    let shift = |it: Source| Source { lines_before: lines_before + it.lines_before, ..it };
                    sources.extend(find(&text).into_iter().map(shift));
                }
                _ => {}
            },
            _ => {}
        }
    }
    sources
}

/// Whether a fence's language is `netsplit`, or its attributes have that class, as in Pandoc's `{#id .netsplit}`.
fn is_figure(info: &str) -> bool {
    let outside_quotes = info.split('"').step_by(2);
    let words = outside_quotes.flat_map(|text| text.split([' ', '\t', ',', '{', '}']));
    let mut words = words.filter(|word| !word.is_empty()).peekable();
    words.peek() == Some(&"netsplit") || words.any(|word| word == ".netsplit")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn blocks_are_found_wherever_a_site_generator_finds_them() {
        let markdown = "# A\r\n\r\n```netsplit\r\na\r\n```\r\n\n- Item\n\n  ~~~{.netsplit}\n  b\n  ~~~\n\nText\n\n!!! note\n    ```netsplit\n    c\n    ```\n\n\
                        ````markdown\n```netsplit\nan example\n```\n````\n";
        let found: Vec<_> = find(markdown).into_iter().map(|it| (it.lines_before, it.text)).collect();
        assert_eq!(found, [(3, "a\n".to_owned()), (9, "b\n".to_owned()), (16, "c\n".to_owned())]);
    }

    #[test]
    fn the_class_may_stand_anywhere_among_the_attributes() {
        for info in [
            "{#fig-failover .netsplit}",
            "{.wide .netsplit}",
            "{title=\"A b\" .netsplit}",
            "yaml {.netsplit}",
        ] {
            assert!(is_figure(info), "{info}");
        }
        for info in ["{#netsplit .yaml}", "{#a.netsplit}", "{.yaml title=\"a .netsplit b\"}", "sh netsplit"] {
            assert!(!is_figure(info), "{info}");
        }
    }
}
