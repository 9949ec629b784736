//! Formats an exercise's texts for the terminal.

use std::fmt::Write as _;

use console::Style;
use netsplit_lab::teach::exercise::{Span, SpanKind};

use crate::output;

/// The width at which paragraphs are wrapped.
const LINE_WIDTH: usize = 80;

/// Formats `text` as a paragraph that starts with `prefix` and has a hanging indent. Control characters are replaced.
pub(super) fn wrap(prefix: &str, text: &str) -> String {
    wrap_styled(prefix, &printable(text))
}

/// Like [`wrap`], for a text that may have links and emphasis.
pub(super) fn wrap_markup(prefix: &str, text: &str) -> String {
    wrap_styled(prefix, &render(&Span::parse(&printable(text)), &Style::new()))
}

fn printable(text: &str) -> String {
    output::printable(&text.replace(char::is_whitespace, " "))
}

fn render(spans: &[Span<'_>], style: &Style) -> String {
    let render_span = |span: &Span<'_>| match span.kind {
        SpanKind::Emphasis | SpanKind::Strong if !console::colors_enabled() => {
            format!("*{}*", render(&span.children, style))
        }
        SpanKind::Emphasis => render(&span.children, &style.clone().italic()),
        SpanKind::Strong => render(&span.children, &style.clone().bold()),
        SpanKind::Link(url) if url != span.source => format!("{} ({url})", render(&span.children, style)),
        _ => style.apply_to(span.source).to_string(),
    };
    spans.iter().map(render_span).collect()
}

fn wrap_styled(prefix: &str, text: &str) -> String {
    let mut out = prefix.to_owned();
    let mut column = prefix.len();
    for (index, word) in text.split_whitespace().enumerate() {
        let length = console::measure_text_width(word);
        if index > 0 && column + 1 + length > LINE_WIDTH {
            column = prefix.len();
            let _ = write!(out, "\n{:column$}", "");
        } else if index > 0 {
            column += 1;
            out.push(' ');
        }
        column += length;
        out += word;
    }
    out + "\n"
}
