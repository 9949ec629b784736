//! The share dialog's Figure tab, which writes the run as a fenced block.

use netsplit_lab::i18n::labeled::Labeled;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::figure::{Figure, PANES};
use netsplit_lab::scenario::{Scenario, limits};
use netsplit_lab::teach::figure::Export;
use yew::prelude::*;

use super::view::{copy_button, snippet, switch_row};
use crate::ui::browser;
use crate::ui::widgets::controls;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::figure::figure as live_figure;
use crate::workbench::form::FormProps;

/// The message id of each of the [`PANES`].
const PANE_LABELS: [&str; PANES.len()] =
    ["share-figure-map", "share-figure-board", "share-figure-chart", "label-space-time"];

/// Renders the choices next to a live preview and the resulting block.
pub(super) fn figure_tab(
    props: &FormProps,
    scenario: &Scenario,
    figure: &Figure,
    on_edit: &Callback<Figure>,
) -> El {
    let Ok(export) = Export::new(scenario) else { return fragment() };
    let source = export.block(figure);
    let block = format!("```netsplit\n{source}```\n");
    let script = format!("<script type=\"module\" src=\"{}\"></script>", browser::absolute_url("embed.js"));
    let result = el("div")
        .class("seen")
        .child(el("h3").child(raw_message("share-preview")))
        .child(live_figure(&source))
        .child(el("h3").child(raw_message("share-figure-block")))
        .child(snippet("share-figure-block", &block))
        .child(el("h3").child(raw_message("share-figure-script")))
        .child(snippet("share-figure-script", &script));
    let choices = FigureForm { figure, on_edit }.view(&export, scenario);
    let footer = el("footer")
        .child(el("span").class("grow").child(raw_message("share-figure-note")))
        .child(copy_button(props, &block, raw_message("share-figure-copy")));
    fragment().child(el("div").class("body embedding figuring").child(choices).child(result)).child(footer)
}

/// Builds the controls. Each emits an edited copy of the figure.
struct FigureForm<'a> {
    figure: &'a Figure,
    on_edit: &'a Callback<Figure>,
}

impl FigureForm<'_> {
    fn view(&self, export: &Export, scenario: &Scenario) -> El {
        let figure = self.figure;
        let panes = PANES
            .iter()
            .zip(PANE_LABELS)
            .map(|(id, label)| Labeled { value: (*id).to_owned(), label: raw_message(label).to_owned() });
        let picture = self.select(
            "share-figure-picture",
            "share-figure-automatic",
            panes.collect(),
            |it| &mut it.show,
            0,
        );
        let (settings, numbers, buttons) = (export.controls(), export.numbers(), export.fault_buttons());
        let control_rows = (0..limits::FIGURE_CONTROLS.min(figure.controls.len() + 1)).map(|index| {
            self.select(
                "share-figure-control",
                "share-figure-none",
                settings.clone(),
                |it| &mut it.controls,
                index,
            )
        });
        let (has_buttons, has_caption) = (figure.buttons == buttons, figure.has_caption(scenario));
        let button_row = (!buttons.is_empty()).then(|| {
            let buttons = if has_buttons { Vec::new() } else { buttons };
            // A story's captions go with its faults, so the live caption has to take over.
            let caption = figure.caption.clone().or(has_caption.then(|| true.into()));
            self.switch("share-figure-buttons", has_buttons, Figure { buttons, caption, ..figure.clone() })
        });
        let toggled_caption = Figure { caption: Some((!has_caption).into()), ..figure.clone() };
        let toggled_clicks = Figure { clickable: !figure.clickable, ..figure.clone() };
        el("div")
            .class("choices")
            .child(el("h3").child(raw_message("share-figure-shows")))
            .child(picture)
            .child(self.select("share-figure-number", "share-figure-none", numbers, |it| &mut it.numbers, 0))
            .child(self.switch("share-figure-caption", has_caption, toggled_caption))
            .child(el("h3").child(raw_message("share-figure-does")))
            .children(control_rows)
            .child(button_row)
            .child(self.switch("share-figure-clickable", figure.clickable, toggled_clicks))
    }

    fn switch(&self, label_id: &'static str, is_on: bool, toggled: Figure) -> El {
        switch_row(raw_message(label_id), "", is_on, |switch| switch.emit_on_click(self.on_edit, toggled))
    }

    /// Renders a drop-down list that sets, adds or removes the entry at `index` of one of the figure's lists.
    fn select<T: Clone + PartialEq + 'static>(
        &self,
        label_id: &'static str,
        empty_id: &'static str,
        mut offers: Vec<Labeled<T>>,
        list: fn(&mut Figure) -> &mut Vec<T>,
        index: usize,
    ) -> El {
        let mut figure = self.figure.clone();
        let entries = list(&mut figure);
        let (chosen, count) = (entries.get(index), entries.len());
        if let Some(own) =
            chosen.filter(|own| offers.iter().all(|Labeled { value: entry, .. }| entry != *own))
        {
            offers.push(Labeled { value: own.clone(), label: raw_message("share-figure-own").to_owned() });
        }
        let options = offers.iter().enumerate().map(|(position, Labeled { value: entry, label })| {
            let is_taken = Some(entry) != chosen && entries.contains(entry);
            el("option")
                .attr("value", position as u64)
                .bool_attr("disabled", is_taken)
                .selected(Some(entry) == chosen)
                .child(label)
        });
        let select = el("select")
            .class("select sm")
            .child(el("option").attr("value", "").selected(chosen.is_none()).child(raw_message(empty_id)))
            .children(options);
        let on_change = self.on_edit.reform(move |event: Event| {
            let offer =
                controls::input_value(&event).parse().ok().and_then(|position: usize| offers.get(position));
            let mut edited = figure.clone();
            let entries = list(&mut edited);
            entries.splice(index..entries.len().min(index + 1), offer.map(|labeled| labeled.value.clone()));
            edited
        });
        // A browser keeps the selection of an element that is reused for another list.
        let select = select.key(format!("{label_id} {index} {count}")).on_change(on_change);
        el("label").class("line").child(raw_message(label_id)).child(controls::dropdown("pick", select))
    }
}
