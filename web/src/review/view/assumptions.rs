//! The settings that the results depend on, in a column for each origin.

use netsplit_lab::batch::review::Assumption;
use netsplit_lab::i18n::text::raw_message;

use super::{View, header, text};
use crate::widgets::dom::{El, el};
use crate::widgets::icons::{icon, path_icon};

const RULER_ICON: &str = "M3 8h18v8H3zM7.5 8v3M12 8v4M16.5 8v3";

pub fn assumptions(view: &View<'_>) -> El {
    let assumptions = &view.job.report.assumptions;
    let heading = |icon: El, title_id| el("h3").child(icon).child(raw_message(title_id));
    let column = |heading: El, rows: &[Assumption]| {
        (!rows.is_empty()).then(|| el("div").child(heading).child(el("dl").children(rows.iter().map(row))))
    };
    let defaults =
        heading(icon("i-sliders", ""), "review-defaults").child(text("small", "review-page-check-first"));
    let columns = el("div")
        .child(column(heading(path_icon(RULER_ICON), "review-measured"), &assumptions.measured))
        .child(column(heading(icon("i-edit", ""), "review-typed"), &assumptions.typed))
        .child(column(defaults, &assumptions.defaults));
    el("section")
        .class("review-assumptions")
        .attr("tabindex", "-1")
        .child(header("review-assumptions", assumptions.notes.join(" ")))
        .child(columns)
}

fn row(assumption: &Assumption) -> El {
    let mark = assumption.is_guessed.then(|| text("span", "review-guessed").class("tag"));
    el("div")
        .child(el("dt").child(&assumption.label).child(mark))
        .child(el("dd").child(assumption.values.join("; ")))
}
