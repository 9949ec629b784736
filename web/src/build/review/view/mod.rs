//! Renders the review's bars, and what the sections of its report share.

mod answer;
mod assumptions;
mod capacity;
mod failures;
mod sizing;

use netsplit_lab::batch::review::{Format, Sentence, Tone};
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::present::export::document::TextSpan;
use yew::Callback;

use super::entry::{ResultId, ReviewMsg};
use super::model::ReviewJob;
use crate::play::playback::view::history_step;
use crate::session::context::Context;
use crate::session::intent::Intent;
use crate::session::intent::overlay::Menu;
use crate::session::menu::{item, menu_button, submenu_item};
use crate::session::run::title::run_title;
use crate::session::run::undo::HistoryStep;
use crate::session::workers::job::Job;
use crate::ui::widgets::dom::{Content, El, el, fragment};
use crate::ui::widgets::icons::{icon, path_icon};

/// The message id of the title of the menu beside the design's name.
pub const TITLE_MENU: &str = "review-title";
const PRINT_ICON: &str = "M7 8.5V4h10v4.5M7 16.5H4v-8h16v8h-3M7 13.5h10V20H7z";
/// Stands in for an element while a message is translated. It surrounds the argument's name.
const SLOT: char = '\u{fffc}';

/// The state that the sections read.
pub struct View<'a> {
    pub job: &'a ReviewJob,
    pub watched: Option<ResultId>,
    pub shows_all_settings: bool,
    pub dispatch: &'a Callback<Intent>,
}

impl View<'_> {
    fn button(&self, class: &'static str, msg: ReviewMsg) -> El {
        el("button").class(class).emit_on_click(self.dispatch, msg)
    }

    /// Starts a button that plays the run behind a result.
    fn replay_button(&self, class: &'static str, id: ResultId) -> El {
        self.button(class, ReviewMsg::Watch(id)).bool_attr("data-watched", self.watched == Some(id))
    }

    /// Renders "Watch". Screen readers also hear its `subject`.
    fn watch_button(&self, id: ResultId, subject: &str) -> El {
        let label = raw_message("review-page-watch");
        let button = self.replay_button("btn sm", id).attr("aria-label", format!("{label}: {subject}"));
        button.child(icon("i-play", "i14")).child(label)
    }
}

/// Renders everything below the top bar, for a review or for the reason that there is none.
pub fn page(content: Result<&View<'_>, &String>, chips: Option<El>, cx: &Context) -> El {
    let sections =
        [answer::answer, capacity::capacity, sizing::sizing, failures::failures, assumptions::assumptions];
    let report = match content {
        Ok(view) => fragment().children(sections.map(|section| section(view))),
        Err(reason) => {
            el("div").class("review-answer").child(answer::headline(Tone::Warning, fragment().child(reason)))
        }
    };
    el("main")
        .class("review")
        .attr("tabindex", "-1")
        .bool_attr("data-running", content.is_ok_and(|view| view.job.is_running()))
        .child(title_bar(content.ok(), cx))
        .child(el("div").class("review-setup").child(chips).child(content.ok().map(setup_tools)))
        .child(report)
}

fn title_bar(view: Option<&View<'_>>, Context { run, ui, dispatch, .. }: &Context) -> El {
    let menu = menu_button(Menu::Screen(TITLE_MENU), ui, dispatch)
        .class("sub")
        .child(text("span", TITLE_MENU))
        .child(icon("i-down", "i14"));
    let button = |class: &'static str, icon_id, label_id, msg: Intent| {
        el("button")
            .class(class)
            .emit_on_click(dispatch, msg)
            .child(icon(icon_id, ""))
            .child(raw_message(label_id))
    };
    el("div")
        .class("review-bar")
        .child(el("div").class("title").child(el("h1").child(run_title(run).title)).child(menu))
        .child(button("btn review-close", "i-left", "review-page-close", ReviewMsg::Close.into()))
        .child(view.map(export_buttons))
        .child(button("btn line", "i-share", "top-share", Intent::Share))
}

fn export_buttons(view: &View<'_>) -> El {
    let formats = [(Format::Html, "HTML"), (Format::Markdown, "Markdown"), (Format::Json, "JSON")];
    let exports = el("div")
        .class("review-exports")
        .attr("role", "group")
        .attr("aria-label", raw_message("review-page-export"))
        .child(text("span", "review-page-export"))
        .children(
            formats.map(|(format, name)| view.button("btn line", ReviewMsg::Export(format)).child(name)),
        );
    let print = view.button("btn", ReviewMsg::Print).child(path_icon(PRINT_ICON));
    fragment().child(print.child(raw_message("review-page-print"))).child(exports)
}

/// Renders what follows the chips: the default objectives that the review has added, and "Review again".
fn setup_tools(view: &View<'_>) -> El {
    let added = view.job.report.objectives.get(view.job.subject.all_objectives().len()..).unwrap_or_default();
    let defaults = (!added.is_empty()).then(|| {
        let objectives = added.join(", ");
        el("p").child(translate("review-page-default-objectives", &[("objectives", objectives)]))
    });
    let repeat = view
        .button("btn review-repeat", ReviewMsg::Repeat)
        .attr("title", raw_message("review-page-repeat-hint"))
        .child(icon("i-restart", ""))
        .child(raw_message("review-page-repeat"));
    fragment().child(defaults).child(repeat)
}

pub fn title_menu(Context { run, dispatch, .. }: &Context) -> El {
    let history_item = |step| {
        let (icon_id, verb, msg) = history_step(step);
        item(icon_id, verb).bool_attr("disabled", !run.history.can_step(step)).emit_on_click(dispatch, msg)
    };
    fragment()
        .child(submenu_item("i-edit", raw_message("run-rename"), Menu::Rename, dispatch))
        .children([HistoryStep::Undo, HistoryStep::Redo].map(history_item))
}

/// Renders an element that contains one message.
fn text(tag: &'static str, message_id: &'static str) -> El {
    el(tag).child(raw_message(message_id))
}

/// Starts a section's header.
fn header(title_id: &'static str, summary: impl Content) -> El {
    el("header").child(text("h2", title_id)).child(el("p").child(summary))
}

fn column_heading(message_id: &'static str) -> El {
    text("th", message_id).attr("scope", "col")
}

fn row_heading() -> El {
    el("th").attr("scope", "row")
}

fn sentence(sentence: &Sentence) -> El {
    let span = |span: TextSpan<'_>| {
        if span.is_emphasized { el("b") } else { fragment() }.child(span.text.to_owned())
    };
    fragment().children(sentence.spans().map(span))
}

/// Translates a message in which the arguments named by `slots` are elements.
fn with_elements(
    message_id: &str,
    args: &[(&'static str, String)],
    mut slots: Vec<(&'static str, El)>,
) -> El {
    let mut args = args.to_vec();
    args.extend(slots.iter().map(|(name, _)| (*name, format!("{SLOT}{name}{SLOT}"))));
    let piece = |piece: &str| match slots.iter().position(|(name, _)| *name == piece) {
        Some(index) => slots.swap_remove(index).1,
        None => fragment().child(piece.to_owned()),
    };
    fragment().children(translate(message_id, &args).split(SLOT).map(piece))
}

fn tone_icon(tone: Tone) -> El {
    match tone {
        Tone::Good => icon("i-ok", "c-ok"),
        Tone::Warning => icon("i-warn", "c-warn"),
        Tone::Bad => icon("i-bad", "c-bad"),
        _ => icon("i-unsure", "c-ink"),
    }
}

/// Renders a bar that is filled to this fraction.
fn meter(fraction: f64) -> El {
    let percent = (fraction.clamp(0.0, 1.0) * 100.0).round() as u32;
    el("span").class("review-meter").child(el("i").attr("data-css", format!("width:{percent}%")))
}
