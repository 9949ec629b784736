//! A node's console, which sends a client request to that node and lists the replies.

use netsplit_lab::LogEntry;
use netsplit_lab::i18n::text::{raw_message, translate};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::guide;
use super::view::section_title;
use crate::session::intent::Intent;
use crate::session::intent::edit::RunMsg;
use crate::session::run::model::Run;
use crate::session::simulation::command::{examples, supported_operations, usage};
use crate::session::simulation::narration::has_guided_steps;
use crate::ui::browser;
use crate::ui::util::format::short_time;
use crate::ui::widgets::dom::{El, el, fragment};

const INPUT_ID: &str = "console";

/// Renders the console for `node`. Returns `None` if the system stores no data and so has no consistency check.
pub fn view(run: &Run, dispatch: &Callback<Intent>, node: &str) -> Option<El> {
    run.panels.consistency.as_ref()?;
    let operations = supported_operations(&run.scenario);
    let usage = usage(operations);
    let submit = {
        let (dispatch, node) = (dispatch.clone(), node.to_owned());
        move || {
            let field = browser::document().get_element_by_id(INPUT_ID);
            let Some(field) = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) else {
                return;
            };
            let line = field.value();
            if !line.trim().is_empty() {
                dispatch.emit(RunMsg::SendCommand { command: line, node: node.clone() }.into());
                field.set_value("");
            }
        }
    };
    let on_key_down = {
        let submit = submit.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                event.prevent_default();
                submit();
            }
        })
    };
    let field = el("input")
        .class("box")
        .attr("id", INPUT_ID)
        .attr("type", "text")
        .attr("autocomplete", "off")
        .attr("autocapitalize", "off")
        .attr("spellcheck", "false")
        .attr("placeholder", examples(operations)[0])
        .attr(
            "aria-label",
            translate("console-field", &[("node", node.to_owned()), ("usage", usage.clone())]),
        )
        .on_key_down(on_key_down);
    let submit_button = el("button")
        .class("btn line sm")
        .on_click(Callback::from(move |_: MouseEvent| submit()))
        .child(raw_message("console-ask"));
    let replies = run.session.as_ref().map(|session| session.console_replies()).unwrap_or_default();
    let reply_item = |entry: &LogEntry| {
        let time = el("time").child(short_time(entry.time, 3));
        el("li").child(time).child(el("span").child(&entry.sentence))
    };
    let list =
        el("ol").attr("aria-label", raw_message("console-answers")).children(replies.iter().map(reply_item));
    let console = el("section")
        .class("console")
        .child(section_title(
            raw_message("console-title"),
            translate("console-at", &[("node", node.to_owned())]),
        ))
        .child(el("div").class("row").child(field).child(submit_button))
        .child(if replies.is_empty() {
            fragment().child(el("p").class("muted").child(translate("console-type", &[("usage", usage)])))
        } else {
            list
        })
        .child(guide::tutorial_link(run, dispatch));
    // A tutorial's steps appear below the console, so that they stay visible while a node is selected.
    Some(fragment().child(console).child(guide::view(run).filter(|_| has_guided_steps(&run.scenario))))
}
