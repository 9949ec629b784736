//! The gallery: what can be opened, with a small picture of each, by pattern, by system and by what it teaches.

use std::collections::BTreeMap;

use netsplit_lab::declared::shared;
use netsplit_lab::text::{count, has, say};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::PageMsg;
use super::assets::{Asset, use_asset};
use super::card::Card;
use super::gallery_index::{Category, GalleryIndex, topic_label};
use super::keyboard::{SEARCH_FIELD_SELECTOR, on_list_key};
use super::query::{GalleryQuery, PLANTED_BUGS};
use super::search::{Concept, SearchResults};
use super::terms::{self, Term};
use crate::browser;
use crate::browser::Listener;
use crate::setup::view::pattern_icon;
use crate::widgets::icons::icon;

/// Cards of each pattern as long as nothing is looked for: a row where there is room.
const ROW: usize = 4;

/// What the gallery is made of.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// Hears what it asks of the run.
    pub dispatch: Callback<PageMsg>,
}

/// Scenarios under one heading.
struct Shelf {
    icon: &'static str,
    title: String,
    about: String,
    /// Their places in the list.
    scenes: Vec<usize>,
    /// The choice that shows all of them, and how many these are.
    all: Option<(String, usize)>,
}

/// What is looked for, as the address has it; the address follows.
#[hook]
fn use_query() -> (GalleryQuery, Callback<GalleryQuery>) {
    let query = use_state_eq(|| GalleryQuery::parse(&browser::url_fragment()));
    {
        let query = query.clone();
        use_effect_with((), move |()| {
            let turned = Listener::new(&browser::window(), "popstate", move |_| {
                query.set(GalleryQuery::parse(&browser::url_fragment()));
            });
            move || drop(turned)
        });
    }
    let set = {
        let query = query.clone();
        Callback::from(move |next: GalleryQuery| {
            browser::replace_fragment(&next.to_fragment());
            query.set(next);
        })
    };
    ((*query).clone(), set)
}

/// The gallery.
#[component]
pub fn Gallery(props: &Props) -> Html {
    let scenes = use_memo((), |()| GalleryIndex::new(shared()));
    let (cards, glossary) = (use_asset(Asset::Thumbnails), use_asset(Asset::Glossary));
    let thumbnails = use_memo(cards, |file| file.as_deref().map(parse_thumbnails).unwrap_or_default());
    let terms = use_memo(glossary, |file| file.as_deref().map(terms::parse).unwrap_or_default());
    let concepts =
        use_memo(terms.clone(), |terms| terms.iter().map(Term::to_concept).collect::<Vec<Concept>>());
    let (query, on_query) = use_query();
    use_effect_with((), |()| {
        // A finger would call up the keyboard, which hides what there is.
        let field = browser::media_matches("(hover:hover) and (pointer:fine)");
        browser::focus(if field { SEARCH_FIELD_SELECTOR } else { ".shelves h1" });
    });
    let found = scenes.search(&query, &concepts);
    let shelves = if query.is_empty() { overview(&scenes) } else { results(&scenes, &query, &found) };
    let show_notes = !query.is_empty();
    let card = |at: &usize| {
        let entry = scenes.items[*at].clone();
        let thumbnail = thumbnails.get(entry.id).cloned();
        html! { <li key={entry.id}><Card {entry} {thumbnail} {show_notes} dispatch={&props.dispatch} /></li> }
    };
    let shelf = |shelf: &Shelf| {
        let all = shelf.all.as_ref().map(|(pattern, number)| {
            let next = GalleryQuery { pattern: pattern.clone(), ..GalleryQuery::default() };
            let args = [("count", number.to_string()), ("what", shelf.title.clone())];
            html! {
                <button class="link" aria-label={say("gallery-more-of", &args)} onclick={on_query.reform(move |_| next.clone())}>
                    {say("gallery-more", &args)}
                </button>
            }
        });
        html! {
            <section class="shelf" key={shelf.title.clone()}>
                <div>
                    <h2>{icon(shelf.icon, "i22").build()}{&shelf.title}</h2>
                    <p>{&shelf.about}</p>
                    {for all}
                </div>
                <ul class="scenes">{for shelf.scenes.iter().map(card)}</ul>
            </section>
        }
    };
    let note = match (found.indices.is_empty(), found.all_terms_matched) {
        (true, _) => say("gallery-none", &[]),
        (false, false) => say("gallery-near", &[]),
        (false, true) => String::new(),
    };
    let args = [("count", found.indices.len().to_string())];
    html! {
        <main class="shelves" onkeydown={|event: KeyboardEvent| on_list_key(&event, ".scene")}>
            <div class="finder">
                <h1 tabindex="-1">{say("gallery-title", &[])}</h1>
                {field(&query, &on_query)}
                {choices(&scenes, &query, &on_query)}
                {chips(&scenes, &query, &on_query)}
            </div>
            <p class="sr" role="status">{if show_notes { say("gallery-found", &args) } else { String::new() }}</p>
            // Who asks for a term may want to know what it is.
            if let Some(term) = terms::find_by_name(&terms, &query.text) {
                <p class="meaning"><a href={format!("#glossary/{}", term.id)}>{&term.term}</a>{" "}{&term.text}</p>
            }
            if !note.is_empty() { <p class="nothing">{note}</p> }
            // In an element of their own: as many as there are, the field for words stays the same one.
            <div>{for shelves.iter().map(shelf)}</div>
        </main>
    }
}

/// Each pattern's first scenarios, and some of the mistakes.
fn overview(scenes: &GalleryIndex) -> Vec<Shelf> {
    let part = |pattern: &str| {
        let query = GalleryQuery { pattern: pattern.to_owned(), ..GalleryQuery::default() };
        let mut places = scenes.search(&query, &[]).indices;
        let number = places.len();
        places.truncate(ROW);
        (places, (number > ROW).then(|| (pattern.to_owned(), number)))
    };
    let pattern = |known: &netsplit_lab::scenario::catalogue::PatternDecl| {
        let (scenes, all) = part(&known.id);
        let asks = format!("gallery-asks-{}", known.id.replace('_', "-"));
        let about = if has(&asks) { say(&asks, &[]) } else { String::new() };
        Shelf { icon: pattern_icon(&known.id), title: known.label.clone(), about, scenes, all }
    };
    let (mistakes, all) = part(PLANTED_BUGS);
    let mistakes = Shelf { scenes: mistakes, all, ..heading(Category::PlantedBug) };
    let shelves = shared().patterns.iter().map(pattern).chain([mistakes]);
    shelves.filter(|shelf| !shelf.scenes.is_empty()).collect()
}

/// What was found. Where it was found by words the best comes first, but mistakes stand apart.
fn results(scenes: &GalleryIndex, query: &GalleryQuery, found: &SearchResults) -> Vec<Shelf> {
    let of = |kinds: &[Category]| -> Vec<usize> {
        found.indices.iter().copied().filter(|at| kinds.contains(&scenes.items[*at].category)).collect()
    };
    let mistakes = Shelf { scenes: of(&[Category::PlantedBug]), ..heading(Category::PlantedBug) };
    let shelves = if query.text.trim().is_empty() {
        let kind = |kind: Category| Shelf { scenes: of(&[kind]), ..heading(kind) };
        vec![kind(Category::Story), kind(Category::Sandbox), mistakes]
    } else {
        let title = say("gallery-results", &[]);
        let best =
            Shelf { title, scenes: of(&[Category::Story, Category::Sandbox]), ..heading(Category::Story) };
        vec![Shelf { icon: "i-search", about: String::new(), ..best }, mistakes]
    };
    shelves.into_iter().filter(|shelf| !shelf.scenes.is_empty()).collect()
}

/// An empty shelf for scenarios of this kind.
fn heading(kind: Category) -> Shelf {
    let (icon, title, about) = match kind {
        Category::Story => ("i-play", "gallery-stories", "gallery-stories-about"),
        Category::Sandbox => ("i-sliders", "gallery-set-ups", "gallery-set-ups-about"),
        Category::PlantedBug => ("i-flag", "gallery-mistakes", "gallery-mistakes-about"),
    };
    Shelf { icon, title: say(title, &[]), about: say(about, &[]), scenes: Vec::new(), all: None }
}

/// The field for words.
fn field(query: &GalleryQuery, on_query: &Callback<GalleryQuery>) -> Html {
    let typed = {
        let (query, on_query) = (query.clone(), on_query.clone());
        move |event: InputEvent| {
            let words =
                event.target_dyn_into::<HtmlInputElement>().map(|field| field.value()).unwrap_or_default();
            on_query.emit(GalleryQuery { text: words, ..query.clone() });
        }
    };
    // Escape empties it first, and only then leaves the page.
    let key = {
        let (query, on_query) = (query.clone(), on_query.clone());
        move |event: KeyboardEvent| {
            if event.key() == "Escape" && !query.text.is_empty() {
                event.prevent_default();
                on_query.emit(GalleryQuery { text: String::new(), ..query.clone() });
            }
        }
    };
    let words = say("gallery-find", &[]);
    html! {
        <label class="findbox">
            {icon("i-search", "").build()}
            <input class="pagefind" type="search" aria-label={words.clone()} placeholder={words} value={query.text.clone()}
                autocomplete="off" spellcheck="false" oninput={typed} onkeydown={key} />
            <kbd aria-hidden="true">{"/"}</kbd>
        </label>
    }
}

/// All, each pattern, and the mistakes.
fn chips(scenes: &GalleryIndex, query: &GalleryQuery, on_query: &Callback<GalleryQuery>) -> Html {
    let chip = |pattern: &str, label: String| {
        let next = GalleryQuery { pattern: pattern.to_owned(), ..query.clone() };
        let number = scenes
            .search(&GalleryQuery { pattern: pattern.to_owned(), ..GalleryQuery::default() }, &[])
            .indices
            .len();
        let pressed = query.pattern == pattern;
        html! {
            <button class="chip" aria-pressed={pressed.to_string()} onclick={on_query.reform(move |_| next.clone())}>
                {label}<small>{count(number as u64)}</small>
            </button>
        }
    };
    html! {
        <div class="finds" role="group" aria-label={say("gallery-pattern", &[])}>
            {chip("", say("gallery-all", &[]))}
            {for shared().patterns.iter().map(|pattern| chip(&pattern.id, pattern.label.clone()))}
            {chip(PLANTED_BUGS, say("gallery-mistakes", &[]))}
        </div>
    }
}

/// The lists of systems and of topics.
fn choices(scenes: &GalleryIndex, query: &GalleryQuery, on_query: &Callback<GalleryQuery>) -> Html {
    let list = |label: &str,
                any: &str,
                options: Vec<(&str, &str)>,
                chosen: &str,
                set: fn(&mut GalleryQuery, String)| {
        if options.is_empty() {
            return html! {};
        }
        let (now, on_query) = (query.clone(), on_query.clone());
        let onchange = move |event: Event| {
            let value =
                event.target_dyn_into::<HtmlSelectElement>().map(|list| list.value()).unwrap_or_default();
            let mut next = now.clone();
            set(&mut next, value);
            on_query.emit(next);
        };
        let option = |(id, name): (&str, &str)| {
            html! { <option value={id.to_owned()} selected={id == chosen}>{name}</option> }
        };
        html! {
            <span class="pick">
                <select class="select" aria-label={say(label, &[])} {onchange}>
                    {option(("", &say(any, &[])))}
                    {for options.into_iter().map(option)}
                </select>
                {icon("i-down", "").build()}
            </span>
        }
    };
    let mut topics: Vec<(&str, String)> =
        scenes.topics(shared()).into_iter().map(|topic| (topic, topic_label(topic))).collect();
    topics.sort_by_key(|(_, name)| name.to_lowercase());
    let topics = topics.iter().map(|(topic, name)| (*topic, name.as_str())).collect();
    html! {
        <div class="choices">
            {list("gallery-topic", "gallery-any-topic", topics, &query.topic, |query, topic| query.topic = topic)}
            {list("gallery-system", "gallery-any-system", scenes.systems(), &query.system, |query, system| query.system = system)}
        </div>
    }
}

/// The pictures by the scenarios' ids, each an element of its own.
pub fn parse_thumbnails(file: &str) -> BTreeMap<String, AttrValue> {
    let thumbnail = |part: &str| {
        let (id, rest) = part.split_once('"')?;
        let inside = rest.split_once('>')?.1.split("</symbol>").next()?;
        let svg = format!("<svg class=\"pic\" viewBox=\"0 0 280 124\" aria-hidden=\"true\">{inside}</svg>");
        Some((id.to_owned(), AttrValue::from(svg)))
    };
    file.split("<symbol id=\"").skip(1).filter_map(thumbnail).collect()
}
