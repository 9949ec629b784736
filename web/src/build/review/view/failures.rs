//! The table of single failures. On a narrow screen, each row becomes a card whose cells show their `data-label`.

use netsplit_lab::batch::review::{FailureCell, FailureKind, FailureRow, Failures, Outcome, Tone};
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::design::Design;

use super::{View, column_heading, header, row_heading, text, tone_icon};
use crate::build::design::kinds::icon_of;
use crate::build::review::entry::ResultId;
use crate::build::review::model::FAILURE_COLUMNS;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::{icon, path_icon};

const SPIKE_ICON: &str = "M3 17h5l3.5-11L15 17h6";
const ZONE_ICON: &str = "M4 7V4h3m3.5 0h3M17 4h3v3m0 3.5v3m0 3.5v3h-3m-3.5 0h-3M7 20H4v-3m0-3.5v-3";

pub fn failures(view: &View<'_>) -> El {
    let failures = &view.job.report.failures;
    let section = el("section").child(header("review-failures", &failures.summary));
    if failures.parts.is_empty() {
        return section;
    }
    let design = &view.job.subject.design().unwrap_or_default();
    let group = |headings: El, why_id, rows: &[FailureRow], first_index: usize| {
        let headings = headings.children(["review-recovered", why_id].map(column_heading)).child(el("td"));
        let rows = rows.iter().zip(first_index..).map(|(row, index)| table_row(view, design, row, index));
        el("tbody").child(headings).children(rows)
    };
    let part_headings =
        el("tr").child(column_heading("review-part")).children(FAILURE_COLUMNS.map(column_heading));
    let system_headings = el("tr")
        .child(column_heading("review-whole-system"))
        .child(column_heading("review-failure").attr("colspan", "3"))
        .child(column_heading("review-objectives"));
    let table = el("table")
        .class("review-failures")
        .child(group(part_headings, "review-why-featured", &failures.parts, 0))
        .child(group(system_headings, "review-why", &failures.system, failures.parts.len()));
    let hint = text("span", "review-page-watch-hint");
    let note = el("p").class("review-note").child(&failures.footnote).child(" ").child(hint);
    section.child(table).child(note).child(endpoint_table(failures))
}

fn endpoint_table(failures: &Failures) -> Option<El> {
    let cells = failures.cells_by_endpoint();
    let endpoints = cells.first()?.1.endpoints.iter().map(|it| el("th").attr("scope", "col").child(&it.name));
    let headings =
        el("tr").children(["review-part", "review-failure"].map(column_heading)).children(endpoints);
    let rows = cells.iter().map(|(labels, cell)| {
        el("tr")
            .children(labels.iter().map(|label| row_heading().child(label)))
            .children(cell.endpoints.iter().map(|it| el("td").child(&it.text)))
    });
    let table = el("table").child(el("thead").child(headings)).child(el("tbody").children(rows));
    let details = el("details")
        .class("review-loads")
        .child(text("summary", "review-failure-endpoints"))
        .child(el("div").attr("tabindex", "0").child(table))
        .child(text("p", "review-failure-endpoints-summary").class("review-note"));
    Some(details)
}

/// Renders the reason in one line, which expands to the whole explanation.
fn reason(cell: &FailureCell) -> El {
    if cell.explanation == cell.reason {
        el("p").child(&cell.reason)
    } else {
        el("details").child(el("summary").child(&cell.reason)).child(el("p").child(&cell.explanation))
    }
}

fn table_row(view: &View<'_>, design: &Design, row: &FailureRow, index: usize) -> El {
    let featured = &row.cells[row.featured];
    let row_icon = match (featured.kind, design.part(&row.subject)) {
        (FailureKind::ZoneLost, _) => path_icon(ZONE_ICON),
        (_, Some(part)) => icon(icon_of(part), ""),
        (_, None) => path_icon(SPIKE_ICON),
    };
    let is_part = row.description.is_empty();
    let labeled = |label_id| el("td").attr("data-label", raw_message(label_id));
    let labels: &[_] = if is_part { &FAILURE_COLUMNS } else { &["review-objectives"] };
    let cells = labels.iter().zip(&row.cells).enumerate().map(|(column, (id, cell))| {
        let guarantees = cell.violated_guarantees.iter().filter(|it| !it.is_allowed);
        let guarantees = guarantees.map(|it| el("p").class("review-guarantee").child(&it.text));
        let failed = (!cell.failed_text.is_empty())
            .then(|| el("small").class("review-failed").child(&cell.failed_text));
        labeled(*id).child(result(view, row, index, column)).child(failed).children(guarantees)
    });
    // Warnings are too long for a result's narrow cell.
    let warnings = labels.iter().zip(&row.cells).flat_map(|(id, cell)| {
        cell.all_warnings().map(move |warning| {
            el("p").class("review-warning").child(is_part.then(|| text("b", id).child(": "))).child(warning)
        })
    });
    let worst = row.cells.iter().map(|cell| cell.outcome).max().unwrap_or(Outcome::Pending);
    let worst = if featured.needs_operator { Outcome::NotRecovered } else { worst };
    let id = ResultId::Failure { row: index, column: row.featured };
    el("tr")
        .child(row_heading().child(el("span").child(row_icon).child(&row.label)))
        .child((!is_part).then(|| el("td").class("review-why").attr("colspan", "3").child(&row.description)))
        .children(cells)
        .child(
            labeled("review-recovered").attr("data-outcome", outcome_id(worst.tone())).child(&row.recovery),
        )
        .child(el("td").class("review-why").child(reason(featured)).children(warnings))
        .child(el("td").child(featured.run.as_ref().map(|_| view.watch_button(id, &row.label))))
}

fn result(view: &View<'_>, row: &FailureRow, index: usize, column: usize) -> Option<El> {
    let cell = row.cells.get(column)?;
    let element = match (&cell.run, cell.outcome) {
        (_, Outcome::Pending) => {
            return Some(el("span").class("review-pending").child(el("span").class("sr").child(&cell.text)));
        }
        (None, _) => el("span").class("review-result").child(&cell.text),
        (Some(_), _) => view
            .replay_button("review-result", ResultId::Failure { row: index, column })
            .child(tone_icon(cell.tone()))
            .child(el(if column == row.featured { "b" } else { "span" }).child(&cell.text)),
    };
    Some(element.attr("data-outcome", outcome_id(cell.tone())).attr("title", &cell.explanation))
}

fn outcome_id(tone: Tone) -> &'static str {
    match tone {
        Tone::Bad => "lasting",
        Tone::Warning => "recovered",
        _ => "none",
    }
}
