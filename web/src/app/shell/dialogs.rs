//! The modal dialogs, such as share, help and "broken link".

use netsplit_lab::i18n::text::{raw_message, translate_label};
use netsplit_on_demand::part;
use yew::prelude::*;

use super::island::{IslandKind, island};
use crate::app::registry::TABS;
use crate::author::share::model::ShareInfo;
use crate::inspect::search::entry::search_body;
use crate::inspect::search::model::SearchSheet;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::files::{BadLink, FileError, LinkProblem};
use crate::session::intent::overlay::Dialog;
use crate::session::intent::ui::UiMsg;
use crate::session::loading::parts;
use crate::session::run::model::Run;
use crate::session::run::title::{RunTitle, run_title};
use crate::ui::widgets::controls::open_file_button;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::faults::dialog::FaultTargets;

/// Renders the open dialog, if any.
pub fn dialog_view(
    run: &Run,
    ui: &Ui,
    search: Option<&SearchSheet>,
    share: Option<&ShareInfo>,
    screen_body: Option<El>,
    dispatch: &Callback<Intent>,
) -> El {
    let Some(dialog) = &ui.dialog else { return fragment() };
    let close_on_backdrop_click = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: MouseEvent| {
            let target: Option<web_sys::Element> = event.target_dyn_into();
            // The scrim is the backdrop. Clicks inside the dialog bubble up to it, so check the target.
            if target.is_some_and(|target| target.class_list().contains("scrim")) {
                dispatch.emit(UiMsg::SetDialog(None).into());
            }
        })
    };
    let autofocus = |button: El| island(IslandKind::AutoFocus(button.build()), run, dispatch);
    // An empty title means that the body has its own heading.
    let (class, role, title, body) = match dialog {
        Dialog::Share => {
            let Some(info) = share else { return fragment() };
            let has_figure = !crate::ui::browser::is_one_file() && parts::request(part::FIGURE_EXPORT);
            let tabs = island(IslandKind::ShareDialog(Box::new(info.clone()), has_figure), run, dispatch);
            let title_id = if info.opens_at_start { "author-share-title" } else { "dialog-share" };
            ("dlg wide sharing", "dialog", raw_message(title_id), fragment().child(tabs))
        }
        Dialog::Help => ("dlg mid", "dialog", raw_message("dialog-help"), help_body()),
        Dialog::Faults(target) => {
            let list =
                island(IslandKind::FaultDialog(FaultTargets::new(run, ui, target.as_ref())), run, dispatch);
            ("dlg mid", "dialog", raw_message("dialog-faults"), fragment().child(list))
        }
        Dialog::Search => {
            let Some(sheet) = search else { return fragment() };
            let title = raw_message(if sheet.is_simplifying { "find-simplify" } else { "find-title" });
            ("dlg find", "dialog", title, search_body(sheet, dispatch))
        }
        Dialog::Screen { class, title_id, .. } => {
            (*class, "dialog", raw_message(title_id), fragment().child(screen_body))
        }
        Dialog::BadLink(link) => {
            ("dlg msg mid", "alertdialog", "", bad_link_body(run, dispatch, link, autofocus))
        }
        Dialog::BadFile(error) => {
            ("dlg msg mid", "alertdialog", "", file_error_dialog(error, dispatch, autofocus))
        }
        // `page_frame` renders it.
        Dialog::Page(_) => return fragment(),
    };
    let header = || {
        let close = el("button")
            .class("btn sq")
            .attr("aria-label", raw_message("button-close"))
            .emit_on_click(dispatch, UiMsg::SetDialog(None))
            .child(icon("i-x", ""));
        let subtitle = matches!(dialog, Dialog::Search).then(|| el("p").child(run_title(run).subtitle));
        el("header").child(el("h2").attr("id", "dialog-title").child(title)).child(subtitle).child(
            if matches!(dialog, Dialog::Screen { places_focus: true, .. }) {
                close.build()
            } else {
                autofocus(close)
            },
        )
    };
    let section = el("section")
        .class(class)
        .attr("role", role)
        .attr("aria-modal", true)
        .attr("aria-labelledby", "dialog-title")
        .child((!title.is_empty()).then(header))
        .child(body);
    el("div").class("scrim").on_click(close_on_backdrop_click).child(section)
}

/// The keyboard shortcuts, each as its keys (literal text or a message id) and the message id of its effect.
const SHORTCUTS: [(&str, &str); 40] = [
    ("key-space", "help-play"),
    ("key-undo", "button-undo"),
    ("key-redo", "button-redo"),
    ("+ − 0", "help-zoom"),
    ("key-move", "help-move"),
    ("key-menu", "help-menu"),
    ("← →", "help-step"),
    ("key-shift", "help-shift"),
    (", .", "help-jump"),
    ("W", "help-why"),
    ("G", "cap-title"),
    ("F", "help-fork"),
    ("M", "help-compare"),
    ("N", "sweep-title"),
    ("Y", "find-title"),
    ("I", "find-simplify"),
    ("B", "breaks-title"),
    ("[ ]", "help-speed"),
    ("PgUp PgDn", "help-moments"),
    ("C", "tool-crash"),
    ("O", "tool-power-cut"),
    ("R", "help-restart"),
    ("Z", "help-pause"),
    ("S", "help-slow"),
    ("X", "help-cut"),
    ("P", "help-partition"),
    ("key-ctrl-enter", "help-apply-partition"),
    ("L", "help-loss"),
    ("T", "help-latency"),
    ("K", "help-clock"),
    ("D", "help-disk"),
    ("H", "help-heal"),
    ("1 2 3 4 5 6 7 8 9".split_at(2 * TABS.len() - 1).0, "help-tabs"),
    ("A", "help-present"),
    ("V", "help-large-room"),
    ("F Q", "help-presenter"),
    ("file-open-keys", "file-open-help"),
    ("site-search-key", "help-search"),
    ("/", "help-search"),
    ("?", "help-page"),
];

fn help_body() -> El {
    let row = |(keys, effect_id): (&'static str, &'static str)| {
        el("div")
            .child(el("span").child(raw_message(effect_id)))
            .child(el("kbd").child(translate_label(keys)))
    };
    // The list may scroll, so it must be reachable by keyboard.
    el("div")
        .class("body")
        .attr("tabindex", "0")
        .child(el("p").class("lead").child(raw_message("help-lead")))
        .child(el("div").class("keys").children(SHORTCUTS.into_iter().map(row)))
}

/// Renders an error's heading and explanation, followed by a list of validation problems.
fn error_body(title: &str, reason: &str, problems: &[LinkProblem]) -> El {
    let problem_row = |LinkProblem { path, message }: &LinkProblem| {
        let location = || fragment().child(el("b").class("mono").child(path)).child("  ");
        el("li")
            .child(el("span").class("c-bad").child(icon("i-bad", "")))
            .child(el("span").child((!path.is_empty()).then(location)).child(message))
            .child(el("em"))
    };
    let problem_list = || el("ul").class("facts").children(problems.iter().map(problem_row));
    el("div")
        .class("body")
        .child(el("h2").attr("id", "dialog-title").child(title.to_owned()))
        .child(el("p").class("lead").child(reason.to_owned()))
        .child((!problems.is_empty()).then(problem_list))
}

/// Explains why a link could not be opened, and offers ways to continue.
fn bad_link_body(
    run: &Run,
    dispatch: &Callback<Intent>,
    link: &BadLink,
    autofocus: impl Fn(El) -> Html,
) -> El {
    let body = error_body(&link.title, &link.reason, &link.problems)
        .child((!link.requested_by_name).then(|| paste_link_form(dispatch)));
    // Another run is open behind the dialog. Name it, so that it is not mistaken for the linked one.
    let fallback_note = el("span").class("grow").child(run.session.is_some().then(|| {
        let RunTitle { title, subtitle, .. } = run_title(run);
        fragment()
            .child(raw_message("link-instead"))
            .child(" ")
            .child(el("b").child(title))
            .child(format!(" ({subtitle})."))
    }));
    let gallery = el("a")
        .class("btn line")
        .attr("href", "#gallery")
        .child(icon("i-gallery", ""))
        .child(raw_message("link-gallery"));
    let stay = el("button")
        .class("btn solid")
        .emit_on_click(dispatch, UiMsg::SetDialog(None))
        .child(raw_message("link-stay"));
    fragment().child(body).child(el("footer").child(fallback_note).child(gallery).child(autofocus(stay)))
}

/// Renders a field for pasting the complete link, in case the opened one was truncated.
fn paste_link_form(dispatch: &Callback<Intent>) -> El {
    let field = NodeRef::default();
    let on_open = {
        let (dispatch, field) = (dispatch.clone(), field.clone());
        Callback::from(move |_: MouseEvent| {
            let text =
                field.cast::<web_sys::HtmlInputElement>().map(|input| input.value()).unwrap_or_default();
            dispatch.emit(UiMsg::OpenPastedLink(text).into());
        })
    };
    let field = el("input")
        .class("field")
        .node_ref(&field)
        .attr("id", "paste-link")
        .attr("placeholder", raw_message("link-paste"))
        .attr("aria-label", raw_message("link-whole"));
    let button = el("button").class("btn line").on_click(on_open).child(raw_message("link-open"));
    fragment()
        .child(el("h3").child(raw_message("link-have")))
        .child(el("div").class("row").child(field).child(button))
}

/// Explains why a file could not be opened, and offers to pick another one.
fn file_error_dialog(error: &FileError, dispatch: &Callback<Intent>, autofocus: impl Fn(El) -> Html) -> El {
    let close = el("button")
        .class("btn solid")
        .emit_on_click(dispatch, UiMsg::SetDialog(None))
        .child(raw_message("button-close"));
    let footer = el("footer")
        .child(el("span").class("grow").child(raw_message("file-run-unchanged")))
        .child(open_file_button("btn line"))
        .child(autofocus(close));
    fragment().child(error_body(&error.title, &error.reason, &error.problems)).child(footer)
}
