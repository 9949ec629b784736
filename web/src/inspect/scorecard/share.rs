//! The panel behind "Share": a scorecard's link, its block and its exports.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::teach::scorecard::{Format, SLIDE_SIZE, Scorecard, Table};
use yew::prelude::*;

use crate::ui::browser;
use crate::ui::util::format::file_stem;
use crate::ui::util::shared::Shared;
use crate::ui::widgets::controls::select_all_text;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::sharing::local_address_warning;

/// The id of each export's label, with its format, its extension and its media type.
const EXPORTS: [(&str, Format, &str, &str); 5] = [
    ("scorecard-page-markdown", Format::Markdown, "md", "text/markdown"),
    ("scorecard-page-csv", Format::Csv, "csv", "text/csv"),
    ("scorecard-page-html", Format::Html, "html", "text/html"),
    ("scorecard-page-png", Format::Slide, "png", PNG),
    ("scorecard-page-svg", Format::Slide, "svg", "image/svg+xml"),
];
const PNG: &str = "image/png";
/// A slide's bitmap has this many pixels for each of its units.
const PIXEL_RATIO: f64 = 2.0;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub contents: Shared<(Scorecard, Table)>,
}

#[component]
pub(super) fn Share(Props { contents }: &Props) -> Html {
    let (scorecard, table) = &**contents;
    let copied = use_state(|| "");
    use_effect_with((), |()| browser::scroll_all_into_view(".score-share"));
    let copyable = |label_id: &'static str, field: El, text: String| {
        let (copied_now, field) =
            (copied.clone(), field.class("box").bool_attr("readonly", true).value(text.clone()));
        let copy = Callback::from(move |_| {
            let copied = copied_now.clone();
            browser::copy_to_clipboard(&text, move |is_copied| {
                copied.set(if is_copied { label_id } else { "" })
            });
        });
        let label = raw_message(if *copied == label_id { "scorecard-page-copied" } else { "button-copy" });
        el("div")
            .child(
                el("label")
                    .class("score-field wide")
                    .child(raw_message(label_id))
                    .child(field.on_focus(select_all_text())),
            )
            .child(el("button").class("btn line").on_click(copy).child(label))
    };
    let download = |label_id, save: Box<dyn Fn(&Scorecard, &Table, &str) -> bool>| {
        let contents = contents.clone();
        let on_click = Callback::from(move |_| {
            let (scorecard, table) = &*contents;
            save(scorecard, table, &file_stem(&table.title));
        });
        el("button").class("btn line").on_click(on_click).child(raw_message(label_id))
    };
    let export = |(label_id, format, extension, media_type): (_, _, &'static str, &'static str)| {
        let save = move |_: &Scorecard, table: &Table, stem: &str| {
            let (text, name) = (table.export(format, &browser::base_url()), format!("{stem}.{extension}"));
            match media_type {
                PNG => browser::download_svg_as_png(&text, SLIDE_SIZE, PIXEL_RATIO, &name),
                _ => browser::download_text(&text, &name, media_type),
            }
        };
        download(label_id, Box::new(save)).bool_attr("disabled", table.cells.contains(&None))
    };
    let save_file = |scorecard: &Scorecard, _: &Table, stem: &str| {
        browser::download_text(&scorecard.to_yaml(), &format!("{stem}.yaml"), "application/yaml")
    };
    el("section")
        .class("score-share")
        .child(el("h2").child(raw_message("scorecard-page-share")))
        .child(local_address_warning())
        .child(copyable("scorecard-page-link", el("input"), browser::base_url() + &table.link))
        .child(copyable(
            "scorecard-page-block",
            el("textarea"),
            format!("```netsplit\n{}\n```", scorecard.to_yaml().trim_end()),
        ))
        .child(el("h3").child(raw_message("scorecard-page-download")))
        .child(
            el("p").children(EXPORTS.map(export)).child(download("scorecard-page-file", Box::new(save_file))),
        )
        .build()
}
