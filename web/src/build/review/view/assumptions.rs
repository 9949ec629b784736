//! The settings that the results depend on, in a column for each origin.

use netsplit_lab::batch::review::Assumption;
use netsplit_lab::i18n::text::{raw_message, translate_count};

use super::{View, header, text};
use crate::build::review::entry::ReviewMsg;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::{icon, path_icon};

const RULER_ICON: &str = "M3 8h18v8H3zM7.5 8v3M12 8v4M16.5 8v3";
/// The settings of a column, and the lines of a setting, that show at first. CSS hides the rest, except in print.
const BRIEF_ROWS: usize = 5;
const BRIEF_LINES: usize = 3;

pub fn assumptions(view: &View<'_>) -> El {
    let assumptions = &view.job.report.assumptions;
    let heading = |icon: El, title_id| el("h3").child(icon).child(raw_message(title_id));
    let column = |heading: El, rows: &[Assumption]| {
        (!rows.is_empty()).then(|| el("div").child(heading).child(list(rows)))
    };
    let defaults =
        heading(icon("i-sliders", ""), "review-defaults").child(text("small", "review-page-check-first"));
    let columns = el("div")
        .child(column(heading(path_icon(RULER_ICON), "review-measured"), &assumptions.measured))
        .child(column(heading(icon("i-edit", ""), "review-typed"), &assumptions.typed))
        .child(column(defaults, &assumptions.defaults));
    let has_more = [&assumptions.measured, &assumptions.typed, &assumptions.defaults]
        .iter()
        .any(|rows| rows.len() > BRIEF_ROWS || rows.iter().any(|row| row.values.len() > BRIEF_LINES));
    let toggle = view
        .button("btn sm", ReviewMsg::ToggleSettings)
        .attr("aria-expanded", view.shows_all_settings.to_string())
        .child(raw_message(if view.shows_all_settings {
            "review-page-show-fewer"
        } else {
            "review-page-show-all"
        }))
        .child(icon("i-down", "i14"));
    el("section")
        .class("review-assumptions")
        .attr("tabindex", "-1")
        .bool_attr("data-brief", !view.shows_all_settings)
        .child(
            header("review-assumptions", raw_message("review-page-assumptions"))
                .child(has_more.then_some(toggle)),
        )
        .child(columns)
        .child(el("ul").children(assumptions.notes.iter().map(|note| el("li").child(note))))
}

fn list(rows: &[Assumption]) -> El {
    // Every guess shows, because guesses most need checking.
    let is_extra = |index, row: &Assumption| index >= BRIEF_ROWS && !row.is_guessed;
    el("dl").children(
        rows.iter().enumerate().map(|(index, it)| row(it).bool_attr("data-extra", is_extra(index, it))),
    )
}

fn row(Assumption { label, values, is_guessed, .. }: &Assumption) -> El {
    let mark = is_guessed.then(|| text("span", "review-guessed").class("tag"));
    let visible = if values.len() > BRIEF_LINES { BRIEF_LINES - 1 } else { values.len() };
    let line =
        |(index, value): (usize, &String)| el("dd").bool_attr("data-extra", index >= visible).child(value);
    let more = (visible < values.len()).then(|| {
        el("dd")
            .class("review-more")
            .child(translate_count("review-page-more", (values.len() - visible) as u64))
    });
    el("div")
        .child(el("dt").child(label).child(mark))
        .children(values.iter().enumerate().map(line))
        .child(more)
}
