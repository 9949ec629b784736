//! The Continue strip, which leads a returning visitor back to their lesson and their last edit.

use netsplit_lab::i18n::text::{raw_message, translate};
use yew::prelude::*;

use super::WelcomeMsg;
use crate::session::intent::Intent;
use crate::session::work::bookmark::{Bookmark, Position};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// Renders the strip. Without bookmarks it is an empty element, with which the prerendered page reserves its height.
pub fn continue_strip(bookmarks: &[Bookmark], dispatch: &Callback<Intent>) -> El {
    let strip = el("div").class("resume");
    let Some(first) = bookmarks.first() else { return strip };
    let dismiss = el("button")
        .class("btn sq")
        .attr("aria-label", raw_message("home-dismiss"))
        .emit_on_click(dispatch, WelcomeMsg::DismissBookmarks)
        .child(icon("i-x", ""));
    strip.child(
        el("nav")
            .class("home-column")
            .attr("aria-label", raw_message("home-continue"))
            .child(
                el("a").class("resume-first").attr("href", &first.link).child(raw_message("home-continue")),
            )
            .children(bookmarks.iter().map(bookmark_link))
            .child(dismiss),
    )
}

fn bookmark_link(bookmark: &Bookmark) -> El {
    let mut title = bookmark.title.clone();
    let (icon_id, progress, detail) = match bookmark.position {
        Position::Lesson { number, step, step_count } => {
            if number > 0 {
                title = translate("home-lesson", &[("number", number.to_string()), ("title", title)]);
            }
            let segment = |index| el("i").optional_attr("class", (index < step).then_some("done"));
            let progress = el("span").class("resume-steps").children((1..=step_count).map(segment));
            let args = [("step", step.to_string()), ("of", step_count.to_string())];
            ("i-book", Some(progress), translate("lesson-place", &args))
        }
        Position::Course => {
            title = translate("home-next-lesson", &[]);
            ("i-book", None, String::new())
        }
        Position::Item => ("i-edit", None, translate("home-last-edit", &[])),
        Position::Run { time } => {
            ("i-sliders", None, translate("home-last-run", &[("time", format::duration(time))]))
        }
    };
    el("a")
        .attr("href", &bookmark.link)
        .child(icon(icon_id, "i16"))
        .child(el("span").class("link").child(title))
        .child(progress)
        .child(el("small").child(detail))
}
