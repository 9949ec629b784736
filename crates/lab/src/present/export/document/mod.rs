//! Writes headings, paragraphs and tables as plain text, Markdown or HTML. All text is escaped, because any sentence can
//! contain users' names.

mod sentence;

use netsplit_stage::bidi::isolate;
use netsplit_stage::svg::escape;
use serde::{Deserialize, Serialize};

use crate::i18n::text::language;
pub use sentence::{Sentence, TextSpan};

/// The width at which plain text wraps.
const COLUMNS: usize = 120;
/// A table's last column has sentences, which can wrap, if it is wider than this.
const MAX_FIGURE_WIDTH: usize = 30;

/// How good a result is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Tone {
    /// There is no result, or none yet.
    #[default]
    Neutral,
    /// Nothing goes wrong.
    Good,
    /// The service suffers for a while, or the result has a caveat.
    Warning,
    /// A guarantee is violated, or the objectives stay violated.
    Bad,
}

/// A paragraph, or a cell of a table. `R` identifies a run.
pub(crate) struct Inline<'a, R> {
    pub text: Sentence,
    /// A second line in a cell.
    pub detail: &'a str,
    pub tone: Tone,
    /// The run that it links to.
    pub run: Option<&'a R>,
}

impl<R> From<&Sentence> for Inline<'_, R> {
    fn from(text: &Sentence) -> Self {
        Self { text: text.clone(), detail: "", tone: Tone::Neutral, run: None }
    }
}

pub(crate) fn plain<'a, R>(text: &str) -> Inline<'a, R> {
    Inline::from(&Sentence::plain(text))
}

pub(crate) enum Block<'a, R> {
    /// A level and a text.
    Heading(usize, Inline<'a, R>),
    Headline(Inline<'a, R>),
    Paragraph(Inline<'a, R>),
    /// A picture that is already in the document's format. Plain text has none.
    Markup(String),
    /// The first row is the header.
    Table(Vec<Vec<Inline<'a, R>>>),
}

/// Escapes a text, and puts `marks` around its emphasized spans.
fn render<R>(inline: &Inline<'_, R>, escape: fn(&str) -> String, marks: [&str; 2]) -> String {
    let span = |TextSpan { text, is_emphasized }: TextSpan<'_>| {
        let text = escape(&text.replace(char::is_control, " "));
        if is_emphasized { marks.join(&text) } else { text }
    };
    inline.text.spans().map(span).collect()
}

/// Wraps a text whose first line starts at the column `indent`.
fn wrap(text: &str, indent: usize) -> String {
    let (mut out, mut column) = (String::new(), indent);
    for word in text.split(' ') {
        let width = word.chars().count();
        if column > indent && column + width > COLUMNS {
            out = format!("{}\n{:indent$}", out.trim_end(), "");
            column = indent;
        }
        out.extend([word, " "]);
        column += width + 1;
    }
    out.trim_end().to_owned() + "\n"
}

pub(crate) fn text<R>(blocks: &[Block<'_, R>]) -> String {
    let plain = |inline| render(inline, str::to_owned, ["", ""]);
    let rendered = blocks.iter().filter_map(|block| match block {
        Block::Heading(_, title) => {
            Some(format!("{}\n{}\n", plain(title), "-".repeat(plain(title).chars().count())))
        }
        Block::Headline(inline) | Block::Paragraph(inline) => Some(wrap(&plain(inline), 0)),
        Block::Markup(_) => None,
        Block::Table(rows) => Some(text_table(rows)),
    });
    rendered.collect::<Vec<_>>().join("\n")
}

/// Aligns a table. If there is little room for the last column, it goes below the others.
fn text_table<R>(rows: &[Vec<Inline<'_, R>>]) -> String {
    let cell = |inline: &Inline<'_, R>| {
        render(inline, str::to_owned, [if inline.run.is_some() { "*" } else { "" }; 2])
    };
    let cell_width =
        |inline: &Inline<'_, R>| cell(inline).chars().count().max(inline.detail.chars().count()) + 2;
    let width = |column: usize| rows.iter().map(|row| cell_width(&row[column])).max().unwrap_or(0);
    let last = rows[0].len() - 1;
    let widths: Vec<usize> = (0..last).map(width).collect();
    let indent: usize = widths.iter().sum();
    let has_sentences = width(last) > MAX_FIGURE_WIDTH;
    let is_below = has_sentences && indent + width(last).min(COLUMNS / 2) > COLUMNS;
    let lines = |row: &Vec<Inline<'_, R>>| {
        let align = |text: &dyn Fn(&Inline<'_, R>) -> String| -> String {
            row.iter().zip(&widths).map(|(inline, width)| format!("{:width$}", text(inline))).collect()
        };
        let (start, details, end) =
            (align(&cell), align(&|inline| inline.detail.to_owned()), cell(&row[last]));
        let lines = if is_below {
            [start, details, " ".repeat(widths[0]) + &wrap(&end, widths[0])]
        } else {
            [start + &if has_sentences { wrap(&end, indent) } else { end }, details, String::new()]
        };
        let lines = lines.iter().map(|line| line.trim_end()).filter(|line| !line.is_empty());
        lines.map(|line| format!("{line}\n")).collect::<String>()
    };
    rows.iter().map(lines).collect()
}

fn escape_markdown(text: &str) -> String {
    let mut out = String::new();
    for character in text.chars() {
        match character {
            '<' => out += "&lt;",
            '&' => out += "&amp;",
            '\\' | '`' | '*' | '_' | '[' | ']' | '>' | '|' | '#' | '~' | '$' | '@' => {
                out.extend(['\\', character])
            }
            _ => out.push(character),
        }
    }
    // A bare address would become a link.
    out.replace("://", "\\://").replace("www.", "www\\.")
}

pub(crate) fn markdown<R>(blocks: &[Block<'_, R>], link_to: &dyn Fn(&R) -> String) -> String {
    // Links are long, so they go to the end as references.
    let mut references = Vec::new();
    let mut inline = |inline: &Inline<'_, R>| {
        let text = render(inline, escape_markdown, ["**", "**"]);
        let separator = if inline.detail.is_empty() { "" } else { "; " };
        let detail = escape_markdown(&inline.detail.replace(char::is_control, " "));
        let Some(run) = inline.run else { return format!("{text}{separator}{detail}") };
        references.push(format!("[{}]: <{}>\n", references.len() + 1, link_to(run)));
        format!("[{text}][{}]{separator}{detail}", references.len())
    };
    let mut out = String::new();
    for block in blocks {
        match block {
            Block::Heading(level, title) => out += &format!("{} {}\n", "#".repeat(*level), inline(title)),
            Block::Headline(text) | Block::Paragraph(text) => out += &(inline(text) + "\n"),
            Block::Markup(markup) if markup.is_empty() => continue,
            Block::Markup(markup) => out += markup,
            Block::Table(rows) => {
                for (index, row) in rows.iter().enumerate() {
                    out += &format!("| {} |\n", row.iter().map(&mut inline).collect::<Vec<_>>().join(" | "));
                    if index == 0 {
                        out += &format!("|{}\n", " --- |".repeat(row.len()));
                    }
                }
            }
        }
        out.push('\n');
    }
    out + &references.concat()
}

pub(crate) fn html<R>(title: &str, blocks: &[Block<'_, R>], link_to: &dyn Fn(&R) -> String) -> String {
    let element = |tag: &str, inline: &Inline<'_, R>| {
        let mut content = isolate(&render(inline, escape, ["<b>", "</b>"])).into_owned();
        if let Some(run) = inline.run {
            content = format!(r#"<a href="{}">{content}</a>"#, escape(&link_to(run)));
        }
        if !inline.detail.is_empty() {
            content += &format!("<small>{}</small>", escape(inline.detail));
        }
        let class = match inline.tone {
            Tone::Neutral => "",
            Tone::Good => r#" class="good""#,
            Tone::Warning => r#" class="warning""#,
            Tone::Bad => r#" class="bad""#,
        };
        format!("<{tag}{class}>{content}</{tag}>")
    };
    let row = |(index, cells): (usize, &Vec<Inline<'_, R>>)| {
        let cells: String =
            cells.iter().map(|cell| element(if index == 0 { "th" } else { "td" }, cell)).collect();
        format!("<tr>{cells}</tr>\n")
    };
    let body = blocks.iter().map(|block| match block {
        Block::Heading(level, title) => element(&format!("h{level}"), title),
        Block::Headline(text) => format!(r#"<div class="headline">{}</div>"#, element("p", text)),
        Block::Paragraph(text) => element("p", text),
        Block::Markup(markup) => markup.clone(),
        Block::Table(rows) => {
            format!("<table>{}</table>", rows.iter().enumerate().map(row).collect::<String>())
        }
    });
    format!(
        "<!doctype html>\n<html lang=\"{}\">\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width\">\n<title>{}</title>\n<style>\n{}</style>\n{}\n</html>\n",
        language(),
        escape(title),
        include_str!("style.css"),
        body.collect::<Vec<_>>().join("\n")
    )
}
