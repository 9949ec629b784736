//! The course page's list of material by topic, which the build takes from `docs/course-plan.md`.

use netsplit_lab::gallery;
use netsplit_lab::i18n::text::{language, raw_message, translate};
use netsplit_lab::scenario::json;
use serde_json::Value;
use yew::prelude::*;

use super::PageMsg;
use super::card::open_on_click;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// The address of the plan in the manual.
pub const PLAN_URL: &str = "manual/course-plan/";

/// Renders the topics in `file`, or nothing if it could not be loaded.
pub fn shelf(file: &str, dispatch: &Callback<PageMsg>) -> Option<Html> {
    let plan = json::parse(file).ok()?;
    let heading = el("h2").child(icon("i-list", "i22")).child(raw_message("plan-title"));
    let topics = plan.as_array()?.iter().map(|topic| topic_view(topic, dispatch));
    let shelf = el("section")
        .class("shelf")
        .child(el("div").child(heading).child(el("p").child(raw_message("plan-about"))))
        .child(el("ol").class("course-plan").children(topics));
    Some(shelf.build())
}

fn topic_view(topic: &Value, dispatch: &Callback<PageMsg>) -> El {
    let anchor = topic["anchor"].as_str().unwrap_or_default();
    let link = |href: String, icon_id: &str, kind_id: &'static str, title: &str| {
        let text =
            el("span").child(title.to_owned()).child(" ").child(el("small").child(raw_message(kind_id)));
        el("a").attr("href", href).child(icon(icon_id, "i16")).child(text)
    };
    let scenario = |id: &Value| {
        let entry = gallery::find(id.as_str()?)?;
        let (icon_id, kind_id) = match entry.id.split('-').next() {
            Some("lesson") => ("i-book", "lesson-name"),
            Some("challenge") => ("i-flag", "lookup-challenge"),
            _ => ("i-play", "plan-story"),
        };
        let link = link(format!("?scenario={}", entry.id), icon_id, kind_id, entry.title);
        Some(link.on_click(open_on_click(dispatch, entry.id)))
    };
    let exercise = |exercise: &Value| {
        let href = format!("?exercise={}", exercise["id"].as_str()?);
        Some(link(href, "i-code", "plan-exercise", exercise["title"][language()].as_str()?))
    };
    let list = |name: &str| topic[name].as_array().into_iter().flatten();
    el("li")
        .child(el("h3").child(translate(&format!("plan-topic-{anchor}"), &[])))
        .children(list("scenarios").filter_map(scenario))
        .children(list("exercises").filter_map(exercise))
        .child(link(format!("{PLAN_URL}#{anchor}"), "i-page", "site-manual", raw_message("plan-reading")))
}
