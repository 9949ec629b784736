//! The console of a node: a line asks something there, the answers stand below.

use netsplit_lab::text::{decimal, plain, say};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{guide, title};
use crate::app::Msg;
use crate::browser;
use crate::model::console::{offered, usage};
use crate::model::opening::leads;
use crate::model::run::{Run, RunDeed};
use crate::view::dom::{El, el, fragment};

/// Id of the field.
const FIELD: &str = "console";

/// The console of a node, where the algorithm keeps data.
pub fn console(run: &Run, on: &Callback<Msg>, node: &str) -> Option<El> {
    run.panels.consistency.as_ref()?;
    let usage = usage(offered(&run.scenario));
    let ask = {
        let (on, node) = (on.clone(), node.to_owned());
        move || {
            let field = browser::document().get_element_by_id(FIELD);
            let Some(field) = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) else {
                return;
            };
            let line = field.value();
            if !line.trim().is_empty() {
                on.emit(RunDeed::Ask(line, node.clone()).into());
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
        .set("id", FIELD)
        .set("type", "text")
        .set("autocomplete", "off")
        .set("autocapitalize", "off")
        .set("spellcheck", "false")
        .set("placeholder", usage.split([',', ';']).next().unwrap_or_default().to_owned())
        .set("aria-label", say("console-field", &[("node", node.to_owned()), ("usage", usage.clone())]))
        .on_key(key);
    let go = el("button")
        .class("btn line sm")
        .on_click(Callback::from(move |_: MouseEvent| ask()))
        .with(plain("console-ask"));
    let answers = run.session.as_ref().map(|session| session.answers()).unwrap_or_default();
    let answer = |entry: &netsplit_lab::LogEntry| {
        let time = el("time").with(decimal(entry.time as f64 / 1e9, 3));
        el("li").with(time).with(el("span").with(&entry.sentence))
    };
    let list = el("ol").set("aria-label", plain("console-answers")).each(answers.iter().map(answer));
    let console = el("section")
        .class("console")
        .with(title(plain("console-title"), say("console-at", &[("node", node.to_owned())])))
        .with(el("div").class("row").with(field).with(go))
        .with(if answers.is_empty() {
            fragment().with(el("p").class("muted").with(say("console-type", &[("usage", usage)])))
        } else {
            list
        })
        .with(guide::start(run, on));
    Some(fragment().with(console).with(guide::guide(run).filter(|_| leads(&run.scenario))))
}
