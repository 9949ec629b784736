//! The gallery page: scenario cards that can be searched and filtered by pattern, system and topic.
//!
//! A *pattern* is a family of algorithms, such as leader election. Some CSS classes and message ids use other
//! words: a "scene" is a scenario's card, "set-ups" are sandboxes, and "mistakes" are planted bugs.

use std::collections::BTreeMap;

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::numbers::format_count;
use netsplit_lab::i18n::text::{has_message, translate};
use yew::prelude::*;

use super::card::Card;
use super::entry::SEARCH_FIELD_SELECTOR;
use super::gallery_index::{Category, GalleryIndex, pattern_ids, pattern_label, topic_label};
use super::keyboard::on_list_key;
use super::query::{GalleryQuery, PLANTED_BUGS};
use super::search::{Concept, Coverage, SearchResults};
use super::terms::{self, Term};
use super::{PageMsg, exercises};
use crate::play::story::ending::INCIDENT_TOPIC;
use crate::session::loading::assets::{Asset, use_asset};
use crate::ui::browser::{self, Listener};
use crate::ui::widgets::controls::{input_value, open_file_button};
use crate::ui::widgets::icons::icon;
use crate::workbench::setup::view::pattern_icon;

/// The number of cards per pattern in the overview. They fill one row in a wide window.
const OVERVIEW_CARDS: usize = 4;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub dispatch: Callback<PageMsg>,
}

/// A group of cards under one heading.
struct Shelf {
    icon: &'static str,
    title: String,
    description: String,
    /// Indices into [`GalleryIndex::items`].
    item_indices: Vec<usize>,
    /// Set if the shelf shows only some of its scenarios.
    show_all: Option<ShowAllLink>,
}

/// A link from a shelf in the overview to the full list of its scenarios.
struct ShowAllLink {
    /// The value for [`GalleryQuery::pattern`].
    pattern: String,
    total: usize,
}

/// Returns the query and its setter, and keeps the query in sync with the URL fragment.
#[hook]
fn use_query() -> (GalleryQuery, Callback<GalleryQuery>) {
    let query = use_state_eq(|| GalleryQuery::parse(&browser::url_fragment()));
    {
        let query = query.clone();
        use_effect_with((), move |()| {
            let listener = Listener::new(&browser::window(), "popstate", move |_| {
                query.set(GalleryQuery::parse(&browser::url_fragment()));
            });
            move || drop(listener)
        });
    }
    let set_query = {
        let query = query.clone();
        Callback::from(move |next: GalleryQuery| {
            browser::replace_fragment(&next.to_fragment());
            query.set(next);
        })
    };
    ((*query).clone(), set_query)
}

#[component]
pub fn Gallery(props: &Props) -> Html {
    let index = use_memo((), |()| GalleryIndex::new(catalog()));
    let sprite_sheet = use_asset(Asset::Thumbnails);
    let glossary = use_asset(Asset::Glossary);
    let thumbnails = use_memo(sprite_sheet, |file| file.as_deref().map(parse_thumbnails).unwrap_or_default());
    let terms = use_memo(glossary, |file| file.as_deref().map(terms::parse).unwrap_or_default());
    let concepts =
        use_memo(terms.clone(), |terms| terms.iter().map(Term::to_concept).collect::<Vec<Concept>>());
    let (query, on_query) = use_query();
    use_effect_with((), |()| {
        // On a touch screen, focusing the search field would open a keyboard that covers the cards.
        let has_mouse = browser::media_matches("(hover:hover) and (pointer:fine)");
        browser::focus(if has_mouse { SEARCH_FIELD_SELECTOR } else { ".shelves h1" });
    });
    let found = index.search(&query, &concepts);
    let shelves =
        if query.is_empty() { overview_shelves(&index) } else { result_shelves(&index, &query, &found) };
    let show_notes = !query.is_empty();
    let card = |item_index: &usize| {
        let entry = index.items[*item_index].clone();
        let thumbnail = thumbnails.get(entry.id).cloned();
        html! { <li key={entry.id}><Card {entry} {thumbnail} {show_notes} dispatch={&props.dispatch} /></li> }
    };
    let shelf_view = |shelf: &Shelf| {
        let show_all = shelf.show_all.as_ref().map(|ShowAllLink { pattern, total }| {
            let next = GalleryQuery { pattern: pattern.clone(), ..GalleryQuery::default() };
            let args = [("count", total.to_string()), ("what", shelf.title.clone())];
            html! {
                <button class="link" aria-label={translate("gallery-more-of", &args)}
                    onclick={on_query.reform(move |_| next.clone())}>
                    {translate("gallery-more", &args)}
                </button>
            }
        });
        html! {
            <section class="shelf" key={shelf.title.clone()}>
                <div>
                    <h2>{icon(shelf.icon, "i22").build()}{&shelf.title}</h2>
                    <p>{&shelf.description}</p>
                    {for show_all}
                </div>
                <ul class="scenes">{for shelf.item_indices.iter().map(card)}</ul>
            </section>
        }
    };
    let has_exercises = exercises::matches(&query);
    // The exercises come first if they match the query better than any scenario does.
    let exercises_lead = has_exercises && found.coverage != Coverage::Full;
    let note = match found.coverage {
        Coverage::Full => String::new(),
        Coverage::Near => translate("gallery-near", &[]),
        Coverage::NoMatch if has_exercises => String::new(),
        Coverage::NoMatch => translate("gallery-none", &[]),
        Coverage::NotCovered => translate("lookup-not-covered", &[("query", query.text.trim().to_owned())]),
    };
    let args = [("count", found.hits.len().to_string())];
    let announcement = if query.is_empty() { String::new() } else { translate("gallery-found", &args) };
    html! {
        <main class="shelves" onkeydown={|event: KeyboardEvent| on_list_key(&event, ".scene")}>
            <div class="finder">
                <h1 tabindex="-1">{translate("site-explore", &[])}</h1>
                {search_field(&query, &on_query)}
                {filter_dropdowns(&index, &query, &on_query)}
                {open_file_button("btn line").build()}
                {pattern_chips(&index, &query, &on_query)}
            </div>
            <p class="sr" role="status">{announcement}</p>
            // If the query is a glossary term, define it above the results.
            if let Some(term) = terms::find_by_name(&terms, &query.text) {
                <p class="meaning"><a href={format!("#glossary/{}", term.id)}>{&term.term}</a>{" "}{&term.text}</p>
            }
            {if exercises_lead { exercises::shelf() } else { Html::default() }}
            if !note.is_empty() { <p class="nothing">{note}</p> }
            // The wrapper stops Yew from recreating the search field when the number of shelves changes.
            <div>{for shelves.iter().map(shelf_view)}</div>
            {if has_exercises && !exercises_lead { exercises::shelf() } else { Html::default() }}
        </main>
    }
}

/// Builds the shelves for an empty query: the first few scenarios of each pattern, then the real outages, and
/// some planted bugs.
fn overview_shelves(index: &GalleryIndex) -> Vec<Shelf> {
    let first_row = |pattern: &str| {
        let query = GalleryQuery { pattern: pattern.to_owned(), ..GalleryQuery::default() };
        let mut item_indices = index.search(&query, &[]).indices();
        let total = item_indices.len();
        item_indices.truncate(OVERVIEW_CARDS);
        let show_all = (total > OVERVIEW_CARDS).then(|| ShowAllLink { pattern: pattern.to_owned(), total });
        (item_indices, show_all)
    };
    let pattern_shelf = |pattern: &str| {
        let (item_indices, show_all) = first_row(pattern);
        let description_id = format!("gallery-asks-{}", pattern.replace('_', "-"));
        let description =
            if has_message(&description_id) { translate(&description_id, &[]) } else { String::new() };
        Shelf {
            icon: pattern_icon(pattern),
            title: pattern_label(pattern),
            description,
            item_indices,
            show_all,
        }
    };
    let (item_indices, show_all) = first_row(PLANTED_BUGS);
    let planted_bugs = Shelf { show_all, ..category_shelf(Category::PlantedBug, item_indices) };
    let shelves = pattern_ids(catalog()).map(pattern_shelf).chain([incident_shelf(index), planted_bugs]);
    shelves.filter(|shelf| !shelf.item_indices.is_empty()).collect()
}

/// Builds the shelf of all stories that model a real outage.
fn incident_shelf(index: &GalleryIndex) -> Shelf {
    let query = GalleryQuery { topic: INCIDENT_TOPIC.to_owned(), ..GalleryQuery::default() };
    Shelf {
        icon: "i-bolt",
        title: translate("gallery-incidents", &[]),
        description: translate("gallery-incidents-about", &[]),
        item_indices: index.search(&query, &[]).indices(),
        show_all: None,
    }
}

/// Groups search results by category. A text search ranks stories and sandboxes together instead, but planted
/// bugs always get their own shelf.
fn result_shelves(index: &GalleryIndex, query: &GalleryQuery, results: &SearchResults) -> Vec<Shelf> {
    let results_in = |categories: &[Category]| -> Vec<usize> {
        results
            .indices()
            .into_iter()
            .filter(|item| categories.contains(&index.items[*item].category))
            .collect()
    };
    let shelf_for = |category: Category| category_shelf(category, results_in(&[category]));
    let planted_bugs = shelf_for(Category::PlantedBug);
    let shelves = if query.text.trim().is_empty() {
        vec![shelf_for(Category::Story), shelf_for(Category::Sandbox), planted_bugs]
    } else {
        let ranked = Shelf {
            icon: "i-search",
            title: translate("gallery-results", &[]),
            description: String::new(),
            item_indices: results_in(&[Category::Story, Category::Sandbox]),
            show_all: None,
        };
        vec![ranked, planted_bugs]
    };
    shelves.into_iter().filter(|shelf| !shelf.item_indices.is_empty()).collect()
}

fn category_shelf(category: Category, item_indices: Vec<usize>) -> Shelf {
    let (icon, title_id, description_id) = match category {
        Category::Story => ("i-play", "gallery-stories", "gallery-stories-about"),
        Category::Sandbox => ("i-sliders", "gallery-set-ups", "gallery-set-ups-about"),
        Category::PlantedBug => ("i-flag", "gallery-mistakes", "gallery-mistakes-about"),
    };
    Shelf {
        icon,
        title: translate(title_id, &[]),
        description: translate(description_id, &[]),
        item_indices,
        show_all: None,
    }
}

fn search_field(query: &GalleryQuery, on_query: &Callback<GalleryQuery>) -> Html {
    let current = query.clone();
    let on_text = on_query.reform(move |text| GalleryQuery { text, ..current.clone() });
    search_box(translate("gallery-find", &[]), &query.text, on_text)
}

/// Renders a page's search field, which passes its new text to `on_text`.
pub(super) fn search_box(label: String, text: &str, on_text: Callback<String>) -> Html {
    let on_input = on_text.reform(|event: InputEvent| input_value(&event));
    let has_text = !text.is_empty();
    // The first Escape clears the field. Only a second one closes the page.
    let on_key_down = move |event: KeyboardEvent| {
        if event.key() == "Escape" && has_text {
            event.prevent_default();
            on_text.emit(String::new());
        }
    };
    html! {
        <label class="findbox">
            {icon("i-search", "").build()}
            <input class="pagefind" type="search" aria-label={label.clone()}
                placeholder={label} value={text.to_owned()}
                autocomplete="off" spellcheck="false" oninput={on_input} onkeydown={on_key_down} />
            <kbd aria-hidden="true">{"/"}</kbd>
        </label>
    }
}

/// Renders the filter buttons: "all", one per pattern, and planted bugs.
fn pattern_chips(index: &GalleryIndex, query: &GalleryQuery, on_query: &Callback<GalleryQuery>) -> Html {
    let chip = |pattern: &str, label: String| {
        let next = GalleryQuery { pattern: pattern.to_owned(), ..query.clone() };
        let total = index
            .search(&GalleryQuery { pattern: pattern.to_owned(), ..GalleryQuery::default() }, &[])
            .hits
            .len();
        let pressed = query.pattern == pattern;
        html! {
            <button class="chip" aria-pressed={pressed.to_string()}
                onclick={on_query.reform(move |_| next.clone())}>
                {label}<small>{format_count(total as u64)}</small>
            </button>
        }
    };
    html! {
        <div class="finds" role="group" aria-label={translate("gallery-pattern", &[])}>
            {chip("", translate("gallery-all", &[]))}
            {for pattern_ids(catalog()).map(|pattern| chip(pattern, pattern_label(pattern)))}
            {chip(PLANTED_BUGS, translate("gallery-mistakes", &[]))}
        </div>
    }
}

/// Renders the dropdowns that filter by topic and by system.
fn filter_dropdowns(index: &GalleryIndex, query: &GalleryQuery, on_query: &Callback<GalleryQuery>) -> Html {
    let dropdown = |label_id: &str,
                    any_label_id: &str,
                    options: Vec<(&str, &str)>,
                    selected_id: &str,
                    set_filter: fn(&mut GalleryQuery, String)| {
        if options.is_empty() {
            return html! {};
        }
        let (current, on_query) = (query.clone(), on_query.clone());
        let onchange = move |event: Event| {
            let mut next = current.clone();
            set_filter(&mut next, input_value(&event));
            on_query.emit(next);
        };
        let option = |(id, name): (&str, &str)| {
            html! { <option value={id.to_owned()} selected={id == selected_id}>{name}</option> }
        };
        html! {
            <span class="pick">
                <select class="select" aria-label={translate(label_id, &[])} {onchange}>
                    {option(("", &translate(any_label_id, &[])))}
                    {for options.into_iter().map(option)}
                </select>
                {icon("i-down", "").build()}
            </span>
        }
    };
    let mut topics: Vec<(&str, String)> =
        index.topics(catalog()).into_iter().map(|topic| (topic, topic_label(topic))).collect();
    topics.sort_by_key(|(_, name)| name.to_lowercase());
    let topics = topics.iter().map(|(topic, name)| (*topic, name.as_str())).collect();
    let topic_filter =
        dropdown("gallery-topic", "gallery-any-topic", topics, &query.topic, |query, topic| {
            query.topic = topic
        });
    let system_filter =
        dropdown("gallery-system", "gallery-any-system", index.systems(), &query.system, |query, system| {
            query.system = system
        });
    html! { <div class="choices">{topic_filter}{system_filter}</div> }
}

/// Splits the sprite sheet, which has one `<symbol>` per scenario, into each scenario's outcome and picture as markup.
pub fn parse_thumbnails(file: &str) -> BTreeMap<String, AttrValue> {
    let thumbnail = |symbol: &str| {
        let (id, rest) = symbol.split_once('"')?;
        let (attributes, rest) = rest.split_once("><title>")?;
        let (outcome, rest) = rest.split_once("</title>")?;
        let shapes = rest.split("</symbol>").next()?;
        let markup = format!(
            "<span class=\"outcome\">{outcome}</span><svg class=\"pic\" aria-hidden=\"true\"{attributes}>{shapes}</svg>"
        );
        Some((id.to_owned(), AttrValue::from(markup)))
    };
    file.split("<symbol id=\"").skip(1).filter_map(thumbnail).collect()
}
