//! Writes a review as a document. All text is escaped, because any sentence can contain users' names.

mod design;
mod map;
mod outline;

use netsplit_stage::bidi::isolate;
use netsplit_stage::svg::escape;
use serde_json::{Value, json};

use super::{Chart, Review, RunId, Tone};
use crate::i18n::text::language;
use crate::present::share::link;
use map::Map;
use outline::{Block, Inline};

/// The width at which plain text wraps.
const COLUMNS: usize = 120;
/// A table's last column has sentences, which can wrap, if it is wider than this.
const MAX_FIGURE_WIDTH: usize = 30;

/// The format of an exported review.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// Plain text for a terminal, without links.
    Text,
    /// GitHub Flavored Markdown, with the map as a Mermaid flowchart.
    Markdown,
    /// One page with the map and charts, which loads nothing and has no scripts.
    Html,
    /// The [`Report`](super::Report), in which each `run` has a `seed` and a `link`.
    Json,
}

type Linker<'a> = &'a dyn Fn(&RunId) -> String;

pub(super) fn write(review: &Review, format: Format, app_url: &str) -> String {
    let report = review.report();
    let link_to = |run: &RunId| format!("{app_url}{}", link(review.scenario(run)));
    let blocks = outline::blocks(review, &report);
    let map = Map::new(&review.subject);
    match format {
        Format::Text => text(&blocks),
        Format::Markdown => markdown(&blocks, &map, &link_to),
        Format::Html => html(&outline::title(review), &blocks, &map, &review.charts(&report), &link_to),
        Format::Json => {
            let mut value = json!(report);
            insert_links(&mut value, &link_to);
            format!("{value:#}\n")
        }
    }
}

fn insert_links(value: &mut Value, link_to: Linker<'_>) {
    for name in ["run", "reason_run"] {
        if let Some(field) = value.get_mut(name)
            && let Ok(run) = serde_json::from_value::<RunId>(field.take())
        {
            *field = json!({"seed": run.key.seed, "link": link_to(&run)});
        }
    }
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| insert_links(item, link_to)),
        Value::Object(fields) => fields.values_mut().for_each(|field| insert_links(field, link_to)),
        _ => {}
    }
}

/// Escapes a text, and puts `marks` around its emphasized spans.
fn render(inline: &Inline<'_>, escape: fn(&str) -> String, marks: [&str; 2]) -> String {
    let span = |(text, is_bold): (&str, bool)| {
        let text = escape(&text.replace(char::is_control, " "));
        if is_bold { marks.join(&text) } else { text }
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

fn text(blocks: &[Block<'_>]) -> String {
    let plain = |inline| render(inline, str::to_owned, ["", ""]);
    let rendered = blocks.iter().filter_map(|block| match block {
        Block::Heading(_, title) => {
            Some(format!("{}\n{}\n", plain(title), "-".repeat(plain(title).chars().count())))
        }
        Block::Headline(inline) | Block::Paragraph(inline) => Some(wrap(&plain(inline), 0)),
        Block::Map | Block::Charts => None,
        Block::Table(rows) => Some(text_table(rows)),
    });
    rendered.collect::<Vec<_>>().join("\n")
}

/// Aligns a table. If there is little room for the last column, it goes below the others.
fn text_table(rows: &[Vec<Inline<'_>>]) -> String {
    let cell =
        |inline: &Inline<'_>| render(inline, str::to_owned, [if inline.run.is_some() { "*" } else { "" }; 2]);
    let cell_width =
        |inline: &Inline<'_>| cell(inline).chars().count().max(inline.detail.chars().count()) + 2;
    let width = |column: usize| rows.iter().map(|row| cell_width(&row[column])).max().unwrap_or(0);
    let last = rows[0].len() - 1;
    let widths: Vec<usize> = (0..last).map(width).collect();
    let indent: usize = widths.iter().sum();
    let has_sentences = width(last) > MAX_FIGURE_WIDTH;
    let is_below = has_sentences && indent + width(last).min(COLUMNS / 2) > COLUMNS;
    let lines = |row: &Vec<Inline<'_>>| {
        let align = |text: &dyn Fn(&Inline<'_>) -> String| -> String {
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

fn markdown(blocks: &[Block<'_>], map: &Map, link_to: Linker<'_>) -> String {
    // Links are long, so they go to the end as references.
    let mut references = Vec::new();
    let mut inline = |inline: &Inline<'_>| {
        let text = render(inline, escape_markdown, ["**", "**"]);
        let Some(run) = inline.run else { return text };
        references.push(format!("[{}]: <{}>\n", references.len() + 1, link_to(run)));
        let separator = if inline.detail.is_empty() { "" } else { "; " };
        format!("[{text}][{}]{separator}{}", references.len(), escape_markdown(inline.detail))
    };
    let mut out = String::new();
    for block in blocks {
        match block {
            Block::Heading(level, title) => out += &format!("{} {}\n", "#".repeat(*level), inline(title)),
            Block::Headline(text) | Block::Paragraph(text) => out += &(inline(text) + "\n"),
            Block::Map => out += &map.mermaid(),
            Block::Charts => continue,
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

fn html(title: &str, blocks: &[Block<'_>], map: &Map, charts: &[Chart], link_to: Linker<'_>) -> String {
    let element = |tag: &str, inline: &Inline<'_>| {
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
    let row = |(index, cells): (usize, &Vec<Inline<'_>>)| {
        let cells: String =
            cells.iter().map(|cell| element(if index == 0 { "th" } else { "td" }, cell)).collect();
        format!("<tr>{cells}</tr>\n")
    };
    let figure = |Chart { title, subtitle, svg }: &Chart| {
        format!(
            "<figure><figcaption><b>{}</b> {}</figcaption>{svg}</figure>",
            escape(&isolate(title)),
            escape(subtitle)
        )
    };
    let body = blocks.iter().map(|block| match block {
        Block::Heading(level, title) => element(&format!("h{level}"), title),
        Block::Headline(text) => format!(r#"<div class="headline">{}</div>"#, element("p", text)),
        Block::Paragraph(text) => element("p", text),
        Block::Map => format!(r#"<div class="map">{}</div>"#, map.svg()),
        Block::Charts => {
            format!(r#"<div class="charts">{}</div>"#, charts.iter().map(figure).collect::<String>())
        }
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
