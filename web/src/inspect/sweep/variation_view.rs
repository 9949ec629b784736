//! The fields that choose a setting to vary, and the table with a row for each of its values.

use netsplit_lab::batch::sweep::{rate_of, spread_of};
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::Scenario;
use yew::prelude::*;

use super::model::{Sweep, SweepMsg, SweepSheet};
use super::variation::Variation;
use super::view::{format_range, format_rate};
use crate::session::intent::Intent;
use crate::ui::util::format;
use crate::ui::widgets::controls::{dropdown, input_value, option, text_field};
use crate::ui::widgets::dom::{El, el, fragment};

pub(super) fn variation_fields(
    scenario: &Scenario,
    variation: &Variation,
    dispatch: &Callback<Intent>,
) -> El {
    let chosen = variation.setting.as_ref().map_or("", |decl| decl.id.as_str());
    let settings = variation.settings(scenario).iter();
    let select = el("select")
        .class("select sm")
        .emit_on_change(dispatch, SweepMsg::SetVariedSetting)
        .child(option(String::new(), raw_message("sweep-vary-none").to_owned(), chosen.is_empty()))
        .children(settings.map(|decl| option(decl.id.clone(), decl.label.clone(), decl.id == chosen)));
    let values = variation.setting.as_ref().map(|_| {
        let on_change = dispatch.reform(|event: Event| SweepMsg::SetValues(input_value(&event)).into());
        let field = text_field("sweep values", variation.text.clone(), on_change).class("box sm");
        el("label")
            .child(raw_message("sweep-values"))
            .child(field.attr("aria-invalid", variation.error.is_some()))
    });
    el("div")
        .class("sweepvary")
        .child(el("label").child(raw_message("sweep-vary")).child(dropdown("pick", select)))
        .child(values)
        .child(variation.error.clone().map(|error| el("p").class("c-bad").attr("role", "alert").child(error)))
}

/// Renders `metric` for each value, followed by the heading of the selected value's results.
pub(super) fn value_table(sheet: &SweepSheet, metric: &str, dispatch: &Callback<Intent>) -> Option<El> {
    let (setting, values) = sheet.variation.labels.as_ref()?;
    let sweeps = sheet.sweeps.borrow();
    let is_rate = sweeps.iter().any(|sweep| rate_of(&sweep.results, metric).is_some());
    let row = |(index, Sweep { results, .. }): (usize, &Sweep)| {
        let button = el("button")
            .class("link")
            .attr("aria-pressed", index == sheet.selected)
            .emit_on_click(dispatch, SweepMsg::SelectValue(index))
            .child(values[index].clone());
        let spread = spread_of(results, metric);
        let violating = results.iter().filter(|result| result.has_violation()).count();
        let counts = [("count", violating.to_string()), ("all", results.len().to_string())];
        let cells = [
            rate_of(results, metric).map(format_rate).or(spread.map(|spread| format::number(spread.median))),
            spread.map(|spread| format_range(spread.min, spread.max)),
            Some(translate("sweep-violating-count", &counts)),
        ];
        el("tr")
            .child(el("th").attr("scope", "row").child(button))
            .children(cells.map(|cell| el("td").child(cell.unwrap_or_else(|| "–".to_owned()))))
    };
    let heading = |text: &str| el("th").attr("scope", "col").child(text.to_owned());
    let columns = [if is_rate { "sweep-rate" } else { "sweep-median" }, "sweep-range", "sweep-violating"];
    let header = el("tr").child(heading(setting)).children(columns.map(|id| heading(raw_message(id))));
    let table = el("table")
        .class("sweeprows sweepvalues")
        .child(el("thead").child(header))
        .child(el("tbody").children(sweeps.iter().enumerate().map(row)));
    let title = translate("sweep-value-results", &[("value", values[sheet.selected].clone())]);
    Some(fragment().child(table).child(el("h3").child(title)))
}
