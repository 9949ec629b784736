//! "About this model": the sources, assumptions and omissions of a system, from its `fidelity.json`.

use netsplit_lab::scenario::json;
use netsplit_lab::text::{language, say};
use serde_json::Value;
use yew::prelude::*;

use super::assets::{Asset, use_asset};
use crate::widgets::dom::{el, fragment};

/// The lists of a declaration, in the order in which they are shown.
const SECTIONS: [&str; 3] = ["assumptions", "omissions", "sources"];

/// Which system to describe.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The name of the system's folder.
    pub folder: &'static str,
}

/// The body of the dialog. The declarations are fetched when it first opens.
#[component]
pub fn Fidelity(props: &Props) -> Html {
    let file = use_asset(Asset::Fidelity);
    let all = file.as_deref().and_then(|text| json::parse(text).ok());
    let body = el("div").class("body fidelity").attr("tabindex", "0");
    let Some(model) = all.as_ref().and_then(|all| all.get(props.folder)) else {
        let id = if file.is_some() { "fidelity-unavailable" } else { "fidelity-loading" };
        return body.child(el("p").class("muted").attr("role", "status").child(say(id, &[]))).build();
    };
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let section = |name: &str| {
        let entries = model[name].as_array().into_iter().flatten();
        fragment()
            .child(el("h3").child(say(&format!("fidelity-{name}"), &[])))
            .child(el("ul").attr("lang", "en").children(entries.map(|entry| el("li").child(text(entry)))))
    };
    let lead =
        say("fidelity-follows", &[("name", text(&model["name"])), ("follows", text(&model["follows"]))]);
    body.child(el("p").class("lead").child(lead))
        .child((language() != "en").then(|| el("p").class("muted").child(say("fidelity-english", &[]))))
        .children(SECTIONS.map(section))
        .build()
}
