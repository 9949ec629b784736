//! The markup of instructions and hints: code, emphasis and links.
//!
//! The syntax is Markdown's, but stricter. A CommonMark parser would change texts that were not written as Markdown,
//! such as `2*n*m`, `__proto__` or `Set<T>`.

/// The starts of the URLs that can be links.
const SCHEMES: [&str; 3] = ["https://", "http://", "mailto:"];
/// The most characters between two delimiters, which keeps the time to parse a text linear.
const MAX_SPAN_CHARS: usize = 2000;

/// A part of a paragraph.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Span<'a> {
    /// How to display the span.
    pub kind: SpanKind<'a>,
    /// The span as it was written, including its delimiters.
    pub source: &'a str,
    /// The contents of emphasis or a link.
    pub children: Vec<Span<'a>>,
}

/// The meaning of a [`Span`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpanKind<'a> {
    /// Plain text, which is never HTML.
    Text,
    /// The code between two backticks.
    Code(&'a str),
    /// `*text*` or `_text_`.
    Emphasis,
    /// `**text**`.
    Strong,
    /// A link to this `https`, `http` or `mailto` URL.
    Link(&'a str),
}

impl<'a> Span<'a> {
    /// Splits a paragraph into spans. Anything that is not valid markup is text.
    pub fn parse(paragraph: &'a str) -> Vec<Self> {
        parse(paragraph, true)
    }

    fn text(source: &'a str) -> Self {
        Self { kind: SpanKind::Text, source, children: Vec::new() }
    }
}

fn parse(text: &str, allows_links: bool) -> Vec<Span<'_>> {
    let mut spans = Vec::new();
    let mut parsed = 0;
    for (index, c) in text.char_indices() {
        if index < parsed {
            continue;
        }
        let (before, rest) = text.split_at(index);
        let starts_word = before.chars().next_back().is_none_or(|c| is_separator(c) || "([¿¡".contains(c));
        let span = match c {
            '`' => Some(code(rest)),
            '*' | '_' if starts_word => emphasis(rest, allows_links),
            '[' if allows_links => link(rest),
            'h' if allows_links && (starts_word || before.ends_with('<')) => bare_url(rest),
            _ => None,
        };
        if let Some(span) = span {
            spans.push(Span::text(&text[parsed..index]));
            parsed = index + span.source.len();
            spans.push(span);
        }
    }
    spans.push(Span::text(&text[parsed..]));
    spans.retain(|span| !span.source.is_empty());
    spans
}

fn is_separator(c: char) -> bool {
    c.is_whitespace() || "\"'“”„‘’«»-–—".contains(c)
}

/// Without a second backtick, the rest of the paragraph is code.
fn code(text: &str) -> Span<'_> {
    let (code, after) = text[1..].split_once('`').unwrap_or((&text[1..], ""));
    Span { kind: SpanKind::Code(code), ..Span::text(&text[..text.len() - after.len()]) }
}

/// The characters that are not between backticks, with their positions.
fn outside_code(text: &str) -> impl Iterator<Item = (usize, char)> {
    let mut is_code = false;
    text.char_indices().take(MAX_SPAN_CHARS).filter(move |(_, c)| {
        is_code ^= *c == '`';
        !is_code
    })
}

/// Emphasis must enclose whole words, so that products, wildcards and identifiers remain text.
fn emphasis(text: &str, allows_links: bool) -> Option<Span<'_>> {
    let delimiter = ["***", "**", "*", "_"].into_iter().find(|delimiter| text.starts_with(delimiter))?;
    let rest = &text[delimiter.len()..];
    let first_word = rest.trim_start_matches(['"', '“', '„', '«', '¿', '¡', '(', '[']);
    if !first_word.starts_with(|c: char| c.is_alphanumeric() || c == '`') {
        return None;
    }
    let mark = &delimiter[..1];
    let (end, after) = outside_code(rest).find_map(|(index, _)| {
        let after = rest[index..].strip_prefix(delimiter)?;
        (!rest[..index].ends_with(mark) && !after.starts_with(mark)).then_some((index, after))
    })?;
    let ends_word = !rest[..end].ends_with(|c: char| c.is_whitespace() || "_*/(".contains(c))
        && after.chars().next().is_none_or(|c| is_separator(c) || ".,;:!?)]…".contains(c));
    let source = &text[..text.len() - after.len()];
    let (kind, width) = if delimiter.len() == 2 { (SpanKind::Strong, 2) } else { (SpanKind::Emphasis, 1) };
    ends_word.then(|| Span {
        kind,
        source,
        children: parse(&source[width..source.len() - width], allows_links),
    })
}

fn link(text: &str) -> Option<Span<'_>> {
    let (end, _) = outside_code(text).skip(1).find(|(_, c)| matches!(c, '[' | ']'))?;
    let label = &text[1..end];
    let target = text[end..].strip_prefix("](")?;
    let url = leading_url(target)?;
    let after = target[url.len()..].strip_prefix(')').filter(|_| !label.trim().is_empty())?;
    Some(Span {
        kind: SpanKind::Link(url),
        source: &text[..text.len() - after.len()],
        children: parse(label, false),
    })
}

fn bare_url(text: &str) -> Option<Span<'_>> {
    let url = leading_url(text)?.trim_end_matches(['.', ',', ';', ':', '!', '?', '\'', ']']);
    Some(Span { kind: SpanKind::Link(url), source: url, children: vec![Span::text(url)] })
}

/// The URL that starts `text`, if its scheme is allowed. It may contain balanced parentheses.
fn leading_url(text: &str) -> Option<&str> {
    let has_scheme =
        |scheme: &&str| text.get(..scheme.len()).is_some_and(|start| start.eq_ignore_ascii_case(scheme));
    let scheme = SCHEMES.into_iter().find(has_scheme)?;
    let mut depth = 0;
    let end = text.find(|c: char| {
        depth += i32::from(c == '(') - i32::from(c == ')');
        depth < 0 || c.is_whitespace() || c.is_control() || "<>\"`“”»".contains(c)
    });
    Some(&text[..end.unwrap_or(text.len())]).filter(|url| url.len() > scheme.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn outline(spans: &[Span<'_>]) -> String {
        let describe = |span: &Span<'_>| match span.kind {
            SpanKind::Text => span.source.to_owned(),
            SpanKind::Code(code) => format!("code{{{code}}}"),
            SpanKind::Emphasis => format!("em{{{}}}", outline(&span.children)),
            SpanKind::Strong => format!("strong{{{}}}", outline(&span.children)),
            SpanKind::Link(url) => format!("{url}{{{}}}", outline(&span.children)),
        };
        spans.iter().map(describe).collect()
    }

    #[test]
    fn markup_nests() {
        for (text, expected) in [
            ("*Zoë*, _b c_ (**Note:** ***d***)", "em{Zoë}, em{b c} (strong{Note:} em{strong{d}})"),
            ("*a **b** `c*` d*", "em{a strong{b} code{c*} d}"),
            ("[1] **[`a[0]`](https://x.org/A_(b))**.", "[1] strong{https://x.org/A_(b){code{a[0]}}}."),
            ("(See http://x.org/-_a_.)", "(See http://x.org/-_a_{http://x.org/-_a_}.)"),
            ("[http://a.org](mailto:b@c.org)", "mailto:b@c.org{http://a.org}"),
            ("`*a*` `b", "code{*a*} code{b}"),
        ] {
            assert_eq!(outline(&Span::parse(text)), expected);
        }
    }

    #[test]
    fn other_text_is_unchanged() {
        for text in [
            "2*n*m, 2 * n * m, 2**n + 2**m and (a+b)*c*(d)",
            "in_reply_to, _id, msg_id, __proto__ and ____",
            "*_ok, read_*, *.js, src/**/*, *args, **kwargs and /* this */",
            "Use \"*\" or \"*\" (*), not '_' or '_'",
            "<b>Set<T></b> &amp; C:\\*",
            "handlers[type](message) [a](javascript:alert(1)) [b](data:text/html,c) [d](//x.org) https://",
        ] {
            assert_eq!(Span::parse(text), [Span::text(text)]);
        }
    }
}
