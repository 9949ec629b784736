//! The end of the home page: the part for teachers, and the footer.

use netsplit_lab::i18n::text::{language, raw_message};
use yew::prelude::*;

use crate::session::intent::Intent;
use crate::session::intent::ui::UiMsg;
use crate::site::pages::course_plan::PLAN_URL;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// Each feature for teachers, as the ids of its icon, its heading and its description.
const TEACHING_FEATURES: [(&str, &str, &str); 3] = [
    ("i-edit", "home-author", "home-author-about"),
    ("i-present", "home-present", "home-present-about"),
    ("i-check", "home-grade", "home-grade-about"),
];

pub fn for_teachers() -> El {
    let column = |heading: El, about_id| el("div").child(heading).child(el("p").child(raw_message(about_id)));
    let feature = |(icon_id, title_id, about_id)| {
        column(el("h3").child(icon(icon_id, "")).child(raw_message(title_id)), about_id)
    };
    let link = |href: &'static str, id| el("a").class("link").attr("href", href).child(raw_message(id));
    let links = el("p")
        .child(link(PLAN_URL, "plan-title"))
        .child(" · ")
        .child(link("manual/#tutorials", "plan-tutorials"));
    let intro = column(el("h2").child(raw_message("home-teachers")), "home-teachers-about").child(links);
    let columns = el("div").class("home-column").child(intro).children(TEACHING_FEATURES.map(feature));
    el("section").class("for-teachers").child(columns)
}

pub fn footer(dispatch: &Callback<Intent>) -> El {
    let language_button = |(code, name): &(String, String)| {
        el("button")
            .attr("lang", code)
            .attr("aria-current", *code == language())
            .emit_on_click(dispatch, UiMsg::SetLanguage(code.clone()))
            .child(name)
    };
    let row = el("div")
        .class("home-column")
        .child(el("p").child(raw_message("home-license")))
        .child(el("a").attr("href", "#glossary").child(raw_message("pages-glossary")))
        .children(crate::ui::language::available().iter().map(language_button));
    el("footer").class("home-footer").child(row)
}
