//! The console of a node: a line asks something there, the answers stand below.

use netsplit_lab::text::{decimal, plain, say};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::command::{supported_operations, usage};
use super::guide;
use super::view::section_title;
use crate::app::msg::Msg;
use crate::browser;
use crate::navigation::request::has_guided_steps;
use crate::run::actions::RunMsg;
use crate::run::model::Run;
use crate::widgets::dom::{El, el, fragment};

/// Id of the field.
const FIELD: &str = "console";

/// The console of a node, where the algorithm keeps data.
pub fn view(run: &Run, dispatch: &Callback<Msg>, node: &str) -> Option<El> {
    run.panels.consistency.as_ref()?;
    let usage = usage(supported_operations(&run.scenario));
    let ask = {
        let (dispatch, node) = (dispatch.clone(), node.to_owned());
        move || {
            let field = browser::document().get_element_by_id(FIELD);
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
    let key = {
        let ask = ask.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                event.prevent_default();
                ask();
            }
        })
    };
    let field = el("input")
        .class("box")
        .attr("id", FIELD)
        .attr("type", "text")
        .attr("autocomplete", "off")
        .attr("autocapitalize", "off")
        .attr("spellcheck", "false")
        .attr("placeholder", usage.split([',', ';']).next().unwrap_or_default().to_owned())
        .attr("aria-label", say("console-field", &[("node", node.to_owned()), ("usage", usage.clone())]))
        .on_key_down(key);
    let go = el("button")
        .class("btn line sm")
        .on_click(Callback::from(move |_: MouseEvent| ask()))
        .child(plain("console-ask"));
    let answers = run.session.as_ref().map(|session| session.console_replies()).unwrap_or_default();
    let answer = |entry: &netsplit_lab::LogEntry| {
        let time = el("time").child(decimal(entry.time as f64 / 1e9, 3));
        el("li").child(time).child(el("span").child(&entry.sentence))
    };
    let list = el("ol").attr("aria-label", plain("console-answers")).children(answers.iter().map(answer));
    let console = el("section")
        .class("console")
        .child(section_title(plain("console-title"), say("console-at", &[("node", node.to_owned())])))
        .child(el("div").class("row").child(field).child(go))
        .child(if answers.is_empty() {
            fragment().child(el("p").class("muted").child(say("console-type", &[("usage", usage)])))
        } else {
            list
        })
        .child(guide::tutorial_link(run, dispatch));
    Some(fragment().child(console).child(guide::view(run).filter(|_| has_guided_steps(&run.scenario))))
}
