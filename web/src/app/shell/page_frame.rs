//! The frame around the course, the gallery and the glossary: the top bar, and the way back to the run.

use netsplit_lab::i18n::text::raw_message;
use yew::prelude::*;

use crate::inspect::scorecard;
use crate::learn::practice;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::Dialog;
use crate::session::intent::route::{Destination, Route};
use crate::session::intent::ui::UiMsg;
use crate::session::navigation::dialog::visible_route;
use crate::session::run::model::Run;
use crate::session::run::title::run_title;
use crate::site::pages::entry::page_view;
use crate::site::top_bar::top_bar;
use crate::ui::browser;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// Renders the open page, if any. It stays in place beneath a dialog such as Help.
pub fn page_frame(run: &Run, ui: &Ui, dispatch: &Callback<Intent>) -> El {
    let Some(route) = visible_route(ui) else { return fragment() };
    let destination = match route {
        Route::Course | Route::Practice(_) | Route::Scorecard(_) => Some(Destination::Learn),
        Route::Gallery => Some(Destination::Explore),
        Route::Glossary(_) | Route::Work => None,
    };
    // The home page has no run, and the logo leads there.
    // Under a problem or a scorecard, there may be only the run that the page has started with.
    let has_run = ui.mode != Mode::Welcome
        && match route {
            Route::Practice(_) => false,
            Route::Scorecard(_) => !browser::run_url_suffix().is_empty() || !run.history.is_empty(),
            _ => true,
        };
    let back = has_run.then(|| {
        let button = el("button")
            .class("btn")
            .emit_on_click(dispatch, UiMsg::SetDialog(None))
            .child(icon("i-left", "i16"))
            .child(raw_message("pages-back"));
        el("nav")
            .class("page-back")
            .attr("aria-label", raw_message("pages-back"))
            .child(button)
            .child(el("span").child(run_title(run).title))
    });
    let is_embedded = ui.mode == Mode::Embed;
    let page = match &route {
        Route::Practice(path) => practice::page_view(path, ui, dispatch),
        Route::Scorecard(path) => scorecard::page_view(path, run, dispatch),
        _ => page_view(&route, dispatch),
    };
    el("div")
        .class("pages")
        .attr("tabindex", "-1")
        .bool_attr("inert", !matches!(ui.dialog, Some(Dialog::Page(_))))
        .child((!is_embedded).then(|| top_bar(ui, destination, dispatch)))
        .child(back)
        .child(page)
}
