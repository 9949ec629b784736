//! Shows a problem's picture, or the same facts as tables.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::stage::svg::coordinate;
use netsplit_practice::{Attempt, Problem, Table, Target, View};
use yew::Callback;

use super::model::Action;
use super::screen::{Msg, Ui};
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::shapes::shape_group;

pub(super) fn picture(problem: &Problem, attempt: &Attempt, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let content = el("div").node_ref(&ui.picture);
    let frame = el("div").class("practice-picture").attr("tabindex", "0");
    if ui.shows_tables {
        return frame.child(content.class("practice-tables").children(problem.tables().iter().map(table)));
    }
    let picture = problem.draw(&View::new(ui.picture_width, attempt.answer(), attempt.phase()));
    // These are a shortcut for the pointer. The form has the same choices as buttons.
    let target = |Target { field, choice, area, .. }: &Target| {
        let bounds = [("x", area.x), ("y", area.y), ("width", area.width), ("height", area.height)];
        let element = bounds
            .into_iter()
            .fold(el("rect"), |element, (name, value)| element.attr(name, coordinate(value)));
        element
            .attr("rx", "6")
            .attr("data-choice", choice)
            .emit_on_click(dispatch, Action::Choose(field.clone(), choice.clone()))
    };
    let [width, height] = [picture.bounds.width, picture.bounds.height].map(coordinate);
    let drawing = el("svg")
        .attr("viewBox", format!("0 0 {width} {height}"))
        .attr("width", width)
        .attr("role", "img")
        .attr("aria-label", raw_message("practice-picture"))
        .child(shape_group(&picture.shapes))
        .child(
            (!attempt.is_checked())
                .then(|| el("g").class("practice-targets").children(picture.targets.iter().map(target))),
        );
    frame.child(content.child(drawing))
}

fn table(table: &Table) -> El {
    let row = |cells: &Vec<String>| {
        let cell = |(index, text): (usize, &String)| {
            if index == 0 { el("th").attr("scope", "row") } else { el("td") }.child(text)
        };
        el("tr").children(cells.iter().enumerate().map(cell))
    };
    let headings = table.columns.iter().map(|text| el("th").attr("scope", "col").child(text));
    el("table")
        .child(el("caption").child(&table.caption))
        .child(el("thead").child(el("tr").children(headings)))
        .child(el("tbody").children(table.rows.iter().map(row)))
}
