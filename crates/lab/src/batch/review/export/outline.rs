//! Arranges a report as headings, paragraphs and tables, which all text formats share.

use crate::batch::review::text::{Sentence, message, millis, number, percent, share};
use crate::batch::review::{
    Assumption, EndpointPoint, FailureRow, LoadPoint, Report, RunId, Saturation, ServiceSize, Spread, Tone,
};
use crate::i18n::text::{translate, translate_count};

/// The headings of a part's cells in the table of failures.
const PART_FAILURES: [&str; 4] = ["review-killed", "review-power-cut", "review-slow", "review-all-down"];

/// A paragraph, or a cell of a table.
pub(super) struct Inline<'a> {
    pub text: Sentence,
    pub tone: Tone,
    /// The run that it links to.
    pub run: Option<&'a RunId>,
}

impl From<&Sentence> for Inline<'_> {
    fn from(text: &Sentence) -> Self {
        Self { text: text.clone(), tone: Tone::Neutral, run: None }
    }
}

pub(super) enum Block<'a> {
    /// A level and a text.
    Heading(usize, Inline<'a>),
    Headline(Inline<'a>),
    Paragraph(Inline<'a>),
    Charts,
    /// The first row is the header.
    Table(Vec<Vec<Inline<'a>>>),
}

fn plain<'a>(text: &str) -> Inline<'a> {
    Inline::from(&Sentence::plain(text))
}

struct Outline<'a>(Vec<Block<'a>>);

impl<'a> Outline<'a> {
    fn paragraph(&mut self, text: &str) {
        self.0.extend((!text.is_empty()).then(|| Block::Paragraph(plain(text))));
    }

    fn section(&mut self, id: &str, introduction: &str) {
        self.0.push(Block::Heading(2, plain(&message(id))));
        self.paragraph(introduction);
    }

    fn table(&mut self, header: &[&str], mut rows: Vec<Vec<Inline<'a>>>) {
        if !rows.is_empty() {
            rows.insert(0, header.iter().map(|id| plain(&message(id))).collect());
            self.0.push(Block::Table(rows));
        }
    }
}

pub(super) fn title(report: &Report) -> String {
    translate(
        if report.title.is_empty() { "review-title" } else { "review-title-of" },
        &[("title", report.title.clone())],
    )
}

pub(super) fn blocks(report: &Report) -> Vec<Block<'_>> {
    let Report { capacity, sizing, failures, assumptions, .. } = report;
    let mut out = Outline(vec![Block::Heading(1, plain(&title(report)))]);
    out.paragraph(&translate(
        "review-setup",
        &[("load", number(report.load)), ("objectives", report.objectives.join(", "))],
    ));
    out.0.extend(
        report.headlines.iter().map(|it| Block::Headline(Inline { tone: it.tone, ..Inline::from(&it.text) })),
    );
    out.paragraph(&translate_count(
        if report.is_complete { "review-basis" } else { "review-unfinished" },
        report.runs as u64,
    ));

    out.section("review-capacity", &capacity.summary);
    out.0.push(Block::Charts);
    let header = ["review-load", "review-p99", "review-goodput", "review-errors", "review-objectives"];
    out.table(&header, capacity.points.iter().map(load_row).collect());
    if report.seeds > 1 {
        out.paragraph(&message("review-spread"));
    }
    out.paragraph(&capacity.notes.join(" "));
    if !capacity.endpoints.is_empty() {
        out.section("review-endpoints", &message("review-endpoints-summary"));
        let row = |point: &EndpointPoint| point.cells().iter().map(|cell| plain(cell)).collect();
        out.table(EndpointPoint::COLUMNS, capacity.endpoints.iter().map(row).collect());
    }

    out.section("review-saturation", &message("review-saturation-summary"));
    let header = ["review-part", "review-load-today", "review-saturates-at"];
    out.table(&header, report.saturation.iter().map(saturation_row).collect());

    let args = [("load", number(sizing.target_load)), ("share", share(sizing.max_utilization))];
    out.section("review-sizing", &translate("review-sizing-goal", &args));
    out.table(
        &["review-part", "review-instances", "review-load"],
        sizing.services.iter().map(size_row).collect(),
    );
    out.0.push(Block::Paragraph(Inline { run: sizing.run.as_ref(), ..Inline::from(&sizing.summary) }));
    let flags: Vec<_> = sizing.overrides.iter().map(|(key, value)| format!("--set {key}={value}")).collect();
    if !flags.is_empty() {
        out.paragraph(&translate("review-sizing-flags", &[("flags", flags.join(" "))]));
    }

    out.section("review-failures", &failures.summary);
    let header =
        [&["review-part"][..], &PART_FAILURES, &["review-recovered", "review-why-featured"]].concat();
    out.table(&header, failures.parts.iter().map(failure_row).collect());
    let header =
        ["review-whole-system", "review-failure", "review-objectives", "review-recovered", "review-why"];
    out.table(&header, failures.system.iter().map(failure_row).collect());
    let rows = failures.parts.iter().chain(&failures.system).flat_map(guarantee_rows).collect();
    out.table(&["review-part", "review-failure", "review-violated-guarantee"], rows);
    out.paragraph(&failures.footnote);

    out.section("review-assumptions", "");
    for note in &assumptions.notes {
        out.paragraph(note);
    }
    for (id, rows) in [
        ("review-measured", &assumptions.measured),
        ("review-typed", &assumptions.typed),
        ("review-defaults", &assumptions.defaults),
    ] {
        out.table(&[id, "review-values"], rows.iter().map(assumption_row).collect());
    }
    out.0
}

fn rate<'a>(load: Option<f64>) -> Inline<'a> {
    plain(&load.map_or("–".to_owned(), |load| format!("{}/s", number(load))))
}

fn load_row(point: &LoadPoint) -> Vec<Inline<'_>> {
    let spread = |spread: Spread, format: fn(f64) -> String| {
        let (median, min, max) = (format(spread.median), number(spread.min), number(spread.max));
        plain(&if min == max { median } else { format!("{median} ({min}–{max})") })
    };
    vec![
        rate(Some(point.load)),
        point.p99_ms.map_or(plain("–"), |p99| spread(p99, millis)),
        spread(point.goodput, |value| format!("{}/s", number(value))),
        spread(point.error_percent, percent),
        Inline { tone: point.tone, run: Some(&point.run), ..plain(&point.verdict) },
    ]
}

fn saturation_row(row: &Saturation) -> Vec<Inline<'_>> {
    let limit = if row.is_saturated { plain(&message("review-saturated")) } else { rate(row.saturates_at) };
    vec![plain(&row.label), plain(&share(row.utilization)), limit]
}

fn size_row(size: &ServiceSize) -> Vec<Inline<'_>> {
    vec![plain(&size.label), Inline::from(&size.change), plain(&size.usage)]
}

fn failure_row(row: &FailureRow) -> Vec<Inline<'_>> {
    let mut cells = vec![plain(&row.label)];
    cells.extend((!row.description.is_empty()).then(|| plain(&row.description)));
    cells.extend(row.cells.iter().enumerate().map(|(index, cell)| Inline {
        text: Sentence::bold_if(index == row.featured && row.cells.len() > 1, &cell.text),
        tone: cell.tone(),
        run: cell.run.as_ref(),
    }));
    cells.extend([plain(&row.recovery), plain(&row.cells[row.featured].why)]);
    cells
}

fn guarantee_rows(row: &FailureRow) -> Vec<Vec<Inline<'_>>> {
    let mut rows = Vec::new();
    for (cell, heading) in row.cells.iter().zip(PART_FAILURES) {
        let (part, failure) = if row.description.is_empty() {
            (row.label.clone(), message(heading))
        } else {
            (message("review-whole-system"), row.description.clone())
        };
        for guarantee in &cell.violated_guarantees {
            let tone = if guarantee.is_allowed { Tone::Warning } else { Tone::Bad };
            let finding = Inline { tone, run: Some(&guarantee.run), ..plain(&guarantee.text) };
            rows.push(vec![plain(&part), plain(&failure), finding]);
        }
    }
    rows
}

fn assumption_row(row: &Assumption) -> Vec<Inline<'_>> {
    let mark = if row.is_guessed { format!(" ({})", message("review-guessed")) } else { String::new() };
    vec![plain(&format!("{}{mark}", row.label)), plain(&row.values.join("; "))]
}
