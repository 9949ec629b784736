//! Writes a [`Table`] as a file.

use serde_json::{Value, json};

use super::{Cell, Heading, Table, slide};
use crate::i18n::text::translate;
use crate::present::export::csv::{csv_field, escape_formulas};
use crate::present::export::document::{self, Block, Inline, Sentence, Tone, plain};

/// The format of an exported scorecard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// Plain text for a terminal, without links.
    Text,
    /// GitHub Flavored Markdown.
    Markdown,
    /// One page, which loads nothing and has no scripts.
    Html,
    /// One line for each cell.
    Csv,
    /// An SVG picture of 1280 by 720 pixels.
    Slide,
    Json,
}

/// The symbol that repeats a cell's color.
pub(super) fn mark(tone: Tone) -> &'static str {
    match tone {
        Tone::Neutral => "",
        Tone::Good => "✓ ",
        Tone::Warning => "▲ ",
        Tone::Bad => "✕ ",
    }
}

impl Table {
    /// Writes the table. Its links open in the web app at `app_url`.
    pub fn export(&self, format: Format, app_url: &str) -> String {
        let app_url = app_url.split('#').next().unwrap_or_default();
        let url = |fragment: &String| format!("{app_url}{fragment}");
        match format {
            Format::Text => self.text(),
            Format::Markdown => document::markdown(&self.blocks(true), &url),
            Format::Html => document::html(&self.title, &self.blocks(false), &url),
            Format::Csv => self.csv(&url),
            Format::Slide => slide::svg(self),
            Format::Json => self.json(&url),
        }
    }

    /// Each row with its cells.
    pub(super) fn lines(&self) -> impl Iterator<Item = (&Heading, &[Option<Cell>])> {
        self.rows.iter().zip(self.cells.chunks(self.columns.len()))
    }

    /// An HTML page draws the marks itself.
    fn blocks(&self, has_marks: bool) -> Vec<Block<'_, String>> {
        fn heading(heading: &Heading) -> Inline<'_, String> {
            Inline { text: Sentence::bold_if(true, &heading.name), detail: &heading.note, ..plain("") }
        }
        let mut table = vec![Vec::from_iter([plain("")].into_iter().chain(self.columns.iter().map(heading)))];
        for (row, cells) in self.lines() {
            let cells = cells.iter().map(|cell| match cell {
                Some(Cell { text, detail, tone, link, .. }) => {
                    let text = [if has_marks { mark(*tone) } else { "" }, text].concat();
                    Inline { detail, tone: *tone, run: link.as_ref(), ..plain(&text) }
                }
                None => plain("…"),
            });
            table.push([heading(row)].into_iter().chain(cells).collect());
        }
        let mut blocks = vec![Block::Heading(1, plain(&self.title))];
        blocks.extend((!self.notes.is_empty()).then(|| Block::Paragraph(plain(&self.notes))));
        blocks.push(Block::Table(table));
        let advice = self.rows.iter().filter(|row| !row.choose.is_empty());
        blocks.extend(advice.map(|row| {
            let args = [("name", row.name.clone()), ("advice", row.choose.clone())];
            Block::Paragraph(Inline::from(&Sentence::new("scorecard-advice", &args)))
        }));
        blocks.push(Block::Paragraph(plain(&self.method)));
        let open = Inline { run: Some(&self.link), ..plain(&translate("scorecard-open-table", &[])) };
        blocks.push(Block::Paragraph(open));
        blocks
    }

    /// A terminal has no room for all columns side by side, so each gets a list of the rows.
    fn text(&self) -> String {
        let mut blocks = self.blocks(true);
        blocks.pop();
        let position = blocks.iter().position(|block| matches!(block, Block::Table(_))).unwrap_or(0);
        let list = |(index, column): (usize, &Heading)| {
            let line = |(row, cells): (&Heading, &[Option<Cell>])| {
                let cell = cells[index].clone().unwrap_or_default();
                vec![plain(&row.name), plain(&[mark(cell.tone), &cell.text].concat()), plain(&cell.detail)]
            };
            let title =
                Vec::from_iter([&column.name, &column.note].into_iter().filter(|it| !it.is_empty()).cloned());
            [Block::Heading(2, plain(&title.join(", "))), Block::Table(self.lines().map(line).collect())]
        };
        blocks.splice(position..=position, self.columns.iter().enumerate().flat_map(list));
        document::text(&blocks)
    }

    fn records(&self, url: &dyn Fn(&String) -> String) -> Vec<Value> {
        let record = |cell: &Cell| {
            json!({
                "row": cell.row, "column": cell.column, "text": cell.text.replace('\u{a0}', " "),
                "detail": cell.detail.replace('\u{a0}', " "), "tone": cell.tone, "range": cell.range.replace('\u{a0}', " "),
                "failed": cell.failed, "seed": cell.seed, "link": cell.link.as_ref().map(url),
            })
        };
        self.cells.iter().flatten().map(record).collect()
    }

    fn json(&self, url: &dyn Fn(&String) -> String) -> String {
        let columns =
            Value::from_iter(self.columns.iter().map(|it| json!({"name": it.name, "note": it.note})));
        let table = json!({
            "title": self.title, "method": self.method, "link": url(&self.link),
            "rows": self.rows, "columns": columns, "cells": self.records(url),
        });
        netsplit_scenario::json::pretty(&table) + "\n"
    }

    /// Without a byte order mark, Excel would not read the text as UTF-8.
    fn csv(&self, url: &dyn Fn(&String) -> String) -> String {
        const FIELDS: [&str; 9] =
            ["row", "column", "text", "detail", "tone", "range", "failed", "seed", "link"];
        let field = |value: &Value| match value {
            Value::String(text) => csv_field(&escape_formulas(text)),
            Value::Null => String::new(),
            number => netsplit_scenario::json::compact(number),
        };
        let line = |record: Value| FIELDS.map(|name| field(&record[name])).join(",") + "\n";
        format!(
            "\u{feff}{}\n{}",
            FIELDS.join(","),
            self.records(url).into_iter().map(line).collect::<String>()
        )
    }
}
