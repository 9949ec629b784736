//! "About this model": the sources, assumptions and omissions of a system, from its `fidelity.json`.

use netsplit_lab::i18n::text::{language, translate};
use netsplit_lab::scenario::json;
use serde_json::Value;
use yew::prelude::*;

use super::assets::{Asset, use_asset};
use crate::widgets::dom::{el, fragment};

/// The lists in a system's `fidelity.json`, in display order.
const SECTIONS: [&str; 3] = ["assumptions", "omissions", "sources"];

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The name of the folder of the system to describe.
    pub folder: &'static str,
}

/// The body of the dialog. Its data is fetched when it first opens.
#[component]
pub fn Fidelity(props: &Props) -> Html {
    let file = use_asset(Asset::Fidelity);
    let systems = file.as_deref().and_then(|text| json::parse(text).ok());
    let body = el("div").class("body fidelity").attr("tabindex", "0");
    let Some(model) = systems.as_ref().and_then(|systems| systems.get(props.folder)) else {
        let status_id = if file.is_some() { "fidelity-unavailable" } else { "fidelity-loading" };
        return body
            .child(el("p").class("muted").attr("role", "status").child(translate(status_id, &[])))
            .build();
    };
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let section = |name: &str| {
        let entries = model[name].as_array().into_iter().flatten();
        fragment()
            .child(el("h3").child(translate(&format!("fidelity-{name}"), &[])))
            .child(el("ul").attr("lang", "en").children(entries.map(|entry| el("li").child(text(entry)))))
    };
    let lead = translate(
        "fidelity-follows",
        &[("name", text(&model["name"])), ("follows", text(&model["follows"]))],
    );
    body.child(el("p").class("lead").child(lead))
        .child((language() != "en").then(|| el("p").class("muted").child(translate("fidelity-english", &[]))))
        .children(SECTIONS.map(section))
        .build()
}
