//! What a word means, said beside it.

use netsplit_lab::text::say;
use web_sys::Element;
use yew::prelude::*;

use super::assets::{Asset, use_asset};
use super::terms;

/// What it is made of.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The word on the page; `data-term` is the term's id.
    pub word: Element,
}

/// The explanation of one word. The style sheet puts it where `widgets::terms` says that the word is.
#[component]
pub fn Tooltip(props: &Props) -> Html {
    let glossary = use_asset(Asset::Glossary);
    let terms = use_memo(glossary, |file| file.as_deref().map(terms::parse).unwrap_or_default());
    let id = props.word.get_attribute("data-term").unwrap_or_default();
    let Some(term) = terms.iter().find(|term| term.id == id) else { return html! {} };
    html! {
        <div class="explained">
            <b>{&term.term}</b>
            <p id="explained">{&term.text}</p>
            <a href={format!("#glossary/{id}")} tabindex="-1">{say("glossary-open", &[])}</a>
        </div>
    }
}
