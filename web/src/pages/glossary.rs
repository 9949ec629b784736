//! The glossary: every term of the page in one or two sentences.

use netsplit_lab::gallery::find as scenario;
use netsplit_lab::text::say;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::PageMsg;
use super::assets::{Asset, use_asset};
use super::card::open_on_click;
use super::keyboard::{SEARCH_FIELD_SELECTOR, on_list_key};
use super::query::GalleryQuery;
use super::search::find;
use super::terms::{self, Term};
use crate::browser;
use crate::widgets::icons::icon;

/// What the glossary is made of.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The term that the address names, by its id; none where it is empty.
    pub term: String,
    /// Hears what it asks of the run.
    pub dispatch: Callback<PageMsg>,
}

/// Scenarios that a term names.
const SCENES: usize = 2;

/// The glossary.
#[component]
pub fn Glossary(props: &Props) -> Html {
    let file = use_asset(Asset::Glossary);
    let missing = file.as_ref().is_some_and(|file| file.is_empty());
    let terms = use_memo(file, |file| file.as_deref().map(terms::parse).unwrap_or_default());
    let words = use_state_eq(String::new);
    {
        // To the term, once it is there; otherwise to where one is looked for.
        let words = words.clone();
        use_effect_with((props.term.clone(), terms.is_empty()), move |(term, empty)| {
            if *empty {
                return;
            }
            words.set(String::new());
            let known = !term.is_empty() && browser::focus(&format!("[id='glossary/{term}']"));
            if !known {
                browser::focus(if browser::media_matches("(hover:hover) and (pointer:fine)") {
                    SEARCH_FIELD_SELECTOR
                } else {
                    ".terms h1"
                });
            }
        });
    }
    let docs = use_memo(terms.clone(), |terms| terms.iter().map(Term::to_document).collect::<Vec<_>>());
    let found = find(&docs, &[], &words);
    let typed = {
        let words = words.clone();
        move |event: InputEvent| {
            words.set(
                event.target_dyn_into::<HtmlInputElement>().map(|field| field.value()).unwrap_or_default(),
            );
        }
    };
    let key = {
        let words = words.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Escape" && !words.is_empty() {
                event.prevent_default();
                words.set(String::new());
            }
        }
    };
    let label = say("glossary-find", &[]);
    let note = match (missing, found.indices.is_empty() && !terms.is_empty()) {
        (true, _) => say("glossary-missing", &[]),
        (false, true) => say("glossary-none", &[]),
        (false, false) => String::new(),
    };
    html! {
        <main class="shelves terms" onkeydown={|event: KeyboardEvent| on_list_key(&event, ".termcard")}>
            <div class="finder">
                <h1 tabindex="-1">{say("glossary-title", &[])}</h1>
                <label class="findbox">
                    {icon("i-search", "").build()}
                    <input class="pagefind" type="search" aria-label={label.clone()} placeholder={label} value={(*words).clone()}
                        autocomplete="off" spellcheck="false" oninput={typed} onkeydown={key} />
                    <kbd aria-hidden="true">{"/"}</kbd>
                </label>
                <p>{say("glossary-about", &[])}</p>
            </div>
            <p class="nothing" role="status">{note}</p>
            <div class="termlist">
                {for found.indices.iter().map(|at| entry(&terms[*at], &props.term, &props.dispatch))}
            </div>
        </main>
    }
}

/// A term with all that is said of it.
fn entry(term: &Term, named: &str, dispatch: &Callback<PageMsg>) -> Html {
    // What its address names.
    let id = format!("glossary/{}", term.id);
    let shown = term.scenes.iter().filter_map(|id| scenario(id)).take(SCENES).map(|entry| {
        html! { <li><a href={format!("?scenario={}", entry.id)} onclick={open_on_click(dispatch, entry.id)}>{entry.title}</a></li> }
    });
    let more = GalleryQuery { text: term.term.clone(), ..GalleryQuery::default() };
    html! {
        <article key={term.id.clone()} {id} class="termcard" tabindex="-1"
            aria-labelledby={format!("name-{}", term.id)} aria-current={(term.id == named).then_some("true")}>
            <h2 id={format!("name-{}", term.id)}>
                <a href={format!("#glossary/{}", term.id)}>{&term.term}</a>
            </h2>
            <p>{&term.text}</p>
            if !term.also.is_empty() {
                <p class="muted">{say("glossary-also", &[("names", term.also.join(", "))])}</p>
            }
            if !term.source.is_empty() {
                <p class="muted">{say("glossary-source", &[("source", term.source.clone())])}</p>
            }
            if !term.scenes.is_empty() {
                <ul>
                    {for shown}
                    if term.scenes.len() > SCENES {
                        <li><a href={more.to_fragment()}>{say("glossary-more", &[])}</a></li>
                    }
                </ul>
            }
        </article>
    }
}
