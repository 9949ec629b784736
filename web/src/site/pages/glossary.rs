//! The glossary page, a searchable list of terms with short definitions.

use netsplit_lab::gallery;
use netsplit_lab::i18n::text::translate;
use yew::prelude::*;

use super::PageMsg;
use super::card::open_on_click;
use super::entry::SEARCH_FIELD_SELECTOR;
use super::gallery::search_box;
use super::keyboard::on_list_key;
use super::query::GalleryQuery;
use super::search::{Coverage, find};
use super::terms::{self, Term};
use crate::session::loading::assets::{Asset, use_asset};
use crate::ui::browser;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The id of the term to jump to, from the URL. Empty if there is none.
    pub term: String,
    pub dispatch: Callback<PageMsg>,
}

/// The maximum number of example scenarios linked from a term.
const MAX_EXAMPLES: usize = 2;

#[component]
pub fn Glossary(props: &Props) -> Html {
    let file = use_asset(Asset::Glossary);
    let load_failed = file.as_ref().is_some_and(|file| file.is_empty());
    let terms = use_memo(file, |file| file.as_deref().map(terms::parse).unwrap_or_default());
    let query = use_state_eq(String::new);
    {
        // Once the terms have loaded, focus the one in the URL, or else the search field.
        let query = query.clone();
        use_effect_with((props.term.clone(), terms.is_empty()), move |(term, is_loading)| {
            if *is_loading {
                return;
            }
            query.set(String::new());
            let focused_term = !term.is_empty() && browser::focus(&format!("[id='glossary/{term}']"));
            if !focused_term {
                // On a touch screen, focusing the search field would open the on-screen keyboard.
                browser::focus(if browser::media_matches("(hover:hover) and (pointer:fine)") {
                    SEARCH_FIELD_SELECTOR
                } else {
                    ".terms h1"
                });
            }
        });
    }
    let documents = use_memo(terms.clone(), |terms| terms.iter().map(Term::to_document).collect::<Vec<_>>());
    let concepts = use_memo(terms.clone(), |terms| terms.iter().map(Term::to_concept).collect::<Vec<_>>());
    let results = find(&documents, &concepts, &query);
    let set_query = query.setter();
    let search =
        search_box(translate("glossary-find", &[]), &query, Callback::from(move |text| set_query.set(text)));
    let is_loaded = !terms.is_empty();
    let note = if load_failed {
        translate("glossary-missing", &[])
    } else if is_loaded && results.coverage == Coverage::NotCovered {
        translate("lookup-not-covered", &[("query", query.trim().to_owned())])
    } else if is_loaded && results.hits.is_empty() {
        translate("glossary-none", &[])
    } else {
        String::new()
    };
    html! {
        <main class="shelves terms" onkeydown={|event: KeyboardEvent| on_list_key(&event, ".termcard")}>
            <div class="finder">
                <h1 tabindex="-1">{translate("glossary-title", &[])}</h1>
                {search}
                <p>{translate("glossary-about", &[])}</p>
            </div>
            <p class="nothing" role="status">{note}</p>
            <div class="termlist">
                {for results.hits.iter().map(|hit| term_card(&terms[hit.index], &props.term, &props.dispatch))}
            </div>
        </main>
    }
}

/// Renders a term with its definition, synonyms, source and example scenarios.
fn term_card(term: &Term, target_id: &str, dispatch: &Callback<PageMsg>) -> Html {
    // The DOM id equals the URL fragment that links to the term.
    let id = format!("glossary/{}", term.id);
    let Term { also: synonyms, scenes: scenario_ids, .. } = term;
    let examples = scenario_ids.iter().filter_map(|id| gallery::find(id)).take(MAX_EXAMPLES).map(|entry| {
        let href = format!("?scenario={}", entry.id);
        html! { <li><a {href} onclick={open_on_click(dispatch, entry.id)}>{entry.title}</a></li> }
    });
    let gallery_query = GalleryQuery { text: term.term.clone(), ..GalleryQuery::default() };
    html! {
        <article key={term.id.clone()} {id} class="termcard" tabindex="-1"
            aria-labelledby={format!("name-{}", term.id)} aria-current={(term.id == target_id).then_some("true")}>
            <h2 id={format!("name-{}", term.id)}>
                <a href={format!("#glossary/{}", term.id)}>{&term.term}</a>
            </h2>
            <p>{&term.text}</p>
            if !synonyms.is_empty() {
                <p class="muted">{translate("glossary-also", &[("names", synonyms.join(", "))])}</p>
            }
            if !term.source.is_empty() {
                <p class="muted">{translate("glossary-source", &[("source", term.source.clone())])}</p>
            }
            if !scenario_ids.is_empty() {
                <ul>
                    {for examples}
                    if scenario_ids.len() > MAX_EXAMPLES {
                        <li><a href={gallery_query.to_fragment()}>{translate("glossary-more", &[])}</a></li>
                    }
                </ul>
            }
        </article>
    }
}
