//! Arranges a report as headings, paragraphs and tables, which all text formats share.

use super::design;
use crate::batch::review::report::PART_FAILURES;
use crate::batch::review::text::{Sentence, message, millis, number, percent, share};
use crate::batch::review::{
    Assumption, EndpointPoint, FailureCell, FailureRow, Failures, LoadPoint, Report, Review, RunId,
    Saturation, ServiceSize, Sizing, Spread, Tone,
};
use crate::i18n::text::{translate, translate_count};
use crate::present::export::document::{self, plain};

type Inline<'a> = document::Inline<'a, RunId>;
type Block<'a> = document::Block<'a, RunId>;

fn plain_row<'a>(texts: &[String]) -> Vec<Inline<'a>> {
    texts.iter().map(|text| plain(text)).collect()
}

struct Outline<'a>(Vec<Block<'a>>);

impl<'a> Outline<'a> {
    fn paragraph(&mut self, text: &str) {
        if !text.is_empty() {
            self.0.push(Block::Paragraph(plain(text)));
        }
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

    fn design(&mut self, review: &Review, map: String) {
        let rows = |rows: Vec<[String; 4]>| rows.iter().map(|row| plain_row(row)).collect::<Vec<_>>();
        self.section("review-design", "");
        self.0.push(Block::Markup(map));
        self.table(design::PART_COLUMNS, rows(design::parts(&review.subject)));
        self.table(design::STEP_COLUMNS, rows(design::steps(&review.subject)));
    }

    fn sizing(&mut self, sizing: &'a Sizing) {
        let args = [("load", number(sizing.target_load)), ("share", share(sizing.max_utilization))];
        self.section("review-sizing", &translate("review-sizing-goal", &args));
        let header =
            ["review-part", "review-with-spare", "review-without-spare", "review-load-without-spare"];
        self.table(&header, sizing.services.iter().map(size_row).collect());
        self.0.push(Block::Paragraph(Inline { run: sizing.run.as_ref(), ..Inline::from(&sizing.summary) }));
        for (id, overrides) in [
            ("review-sizing-flags", &sizing.overrides_with_spare),
            ("review-sizing-flags-minimum", &sizing.overrides),
        ] {
            let flags: Vec<_> = overrides.iter().map(|(key, value)| format!("--set {key}={value}")).collect();
            if !flags.is_empty() {
                self.paragraph(&translate(id, &[("flags", flags.join(" "))]));
            }
        }
    }

    fn failures(&mut self, failures: &'a Failures) {
        self.section("review-failures", &failures.summary);
        let header =
            [&["review-part"][..], &PART_FAILURES, &["review-recovered", "review-why-featured"]].concat();
        self.table(&header, failures.parts.iter().map(failure_row).collect());
        let header =
            ["review-whole-system", "review-failure", "review-objectives", "review-recovered", "review-why"];
        self.table(&header, failures.system.iter().map(failure_row).collect());
        let rows =
            failures.labeled_cells().flat_map(|(labels, cell)| guarantee_rows(&labels, cell)).collect();
        self.table(&["review-part", "review-failure", "review-violated-guarantee"], rows);
        self.paragraph(&failures.footnote);
    }

    fn failures_by_endpoint(&mut self, failures: &'a Failures) {
        let cells = failures.cells_by_endpoint();
        let Some((_, first)) = cells.first() else { return };
        let mut header = plain_row(&["review-part", "review-failure"].map(message));
        header.extend(first.endpoints.iter().map(|endpoint| plain(&endpoint.name)));
        let mut rows = vec![header];
        for (labels, cell) in &cells {
            rows.push_mut(plain_row(labels))
                .extend(cell.endpoints.iter().map(|endpoint| plain(&endpoint.text)));
        }
        self.section("review-failure-endpoints", &message("review-failure-endpoints-summary"));
        self.0.push(Block::Table(rows));
    }

    /// Explains the highlighted results whose one line leaves something out.
    fn explanations(&mut self, failures: &'a Failures) {
        let mut rows = Vec::new();
        for ([part, failure], cell) in
            failures.labeled_cells().filter(|(_, cell)| cell.explanation != cell.reason)
        {
            let mut all = failures.parts.iter().chain(&failures.system);
            if all.any(|row| row.cells[row.featured] == *cell) {
                rows.push(plain_row(&[part, failure, cell.explanation.clone()]));
            }
        }
        if !rows.is_empty() {
            self.section("review-explanations", "");
            self.table(&["review-part", "review-failure", "review-why"], rows);
        }
    }
}

pub(super) fn title(review: &Review) -> String {
    translate(
        if review.name.is_empty() { "review-title" } else { "review-title-of" },
        &[("title", review.name.clone())],
    )
}

/// `map` and `charts` are already in the document's format.
pub(super) fn blocks<'a>(review: &Review, report: &'a Report, map: String, charts: String) -> Vec<Block<'a>> {
    let Report { capacity, sizing, failures, assumptions, .. } = report;
    let mut out = Outline(vec![Block::Heading(1, plain(&title(review)))]);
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

    out.design(review, map);

    out.section("review-capacity", &capacity.summary);
    out.0.push(Block::Markup(charts));
    let header = ["review-load", "review-p99", "review-goodput", "review-errors", "review-objectives"];
    out.table(&header, capacity.points.iter().map(load_row).collect());
    if report.seeds > 1 {
        out.paragraph(&message("review-spread"));
    }
    out.paragraph(&capacity.notes.join(" "));
    if !capacity.endpoints.is_empty() {
        out.section("review-endpoints", &message("review-endpoints-summary"));
        let row = |point: &EndpointPoint| plain_row(&point.cells());
        out.table(EndpointPoint::COLUMNS, capacity.endpoints.iter().map(row).collect());
    }

    out.section("review-saturation", &message("review-saturation-summary"));
    let header = ["review-part", "review-load-today", "review-saturates-at"];
    out.table(&header, report.saturation.iter().map(saturation_row).collect());

    out.sizing(sizing);
    out.failures(failures);
    out.failures_by_endpoint(failures);
    out.explanations(failures);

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
        let median = format(spread.median);
        let min = number(spread.min);
        let max = number(spread.max);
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
    let with_spare = Inline::from(&size.change_with_spare);
    let without = plain(&size.instances.to_string());
    vec![plain(&size.label), with_spare, without, plain(&size.usage)]
}

fn failure_row(row: &FailureRow) -> Vec<Inline<'_>> {
    let mut cells = vec![plain(&row.label)];
    if !row.description.is_empty() {
        cells.push(plain(&row.description));
    }
    cells.extend(row.cells.iter().enumerate().map(|(index, cell)| Inline {
        text: Sentence::bold_if(index == row.featured && row.cells.len() > 1, &cell.text),
        detail: &cell.failed_text,
        tone: cell.tone(),
        run: cell.run.as_ref(),
    }));
    cells.extend([plain(&row.recovery), plain(&row.cells[row.featured].reason)]);
    cells
}

fn guarantee_rows<'a>([part, failure]: &[String; 2], cell: &'a FailureCell) -> Vec<Vec<Inline<'a>>> {
    let rows = cell.violated_guarantees.iter().map(|guarantee| {
        let tone = if guarantee.is_allowed { Tone::Warning } else { Tone::Bad };
        vec![
            plain(part),
            plain(failure),
            Inline { tone, run: Some(&guarantee.run), ..plain(&guarantee.text) },
        ]
    });
    let warnings = cell.warnings.iter().map(|text| {
        vec![
            plain(part),
            plain(failure),
            Inline { tone: Tone::Warning, run: cell.run.as_ref(), ..plain(text) },
        ]
    });
    rows.chain(warnings).collect()
}

fn assumption_row(row: &Assumption) -> Vec<Inline<'_>> {
    let mark = if row.is_guessed { format!(" ({})", message("review-guessed")) } else { String::new() };
    vec![plain(&format!("{}{mark}", row.label)), plain(&row.values.join("; "))]
}
