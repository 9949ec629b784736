//! The lookup's modal dialog: a combobox whose list shows the results.
//!
//! The focus stays in the text field, and `aria-activedescendant` names the selected option. `app::keyboard` handles
//! Escape and Tab, as it does for every menu. In the manual, `web/manual.js` closes the dialog.

use std::cell::{LazyCell, RefCell};
use std::rc::Rc;

use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::entries::{Entry, Target};
use super::index::{Answer, LookupIndex};
use super::manual::ManualIndex;
use crate::session::intent::Intent;
use crate::session::intent::ui::UiMsg;
use crate::session::loading::assets::{Asset, use_asset};
use crate::session::navigation::manual::is_lookup_frame;
use crate::site::pages::search::Coverage;
use crate::site::pages::words::tokenize;
use crate::ui::browser;
use crate::ui::widgets::controls::input_value;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

const LIST_ID: &str = "lookup-results";

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub initial_text: String,
    pub dispatch: Callback<Intent>,
}

#[component]
pub fn Lookup(props: &Props) -> Html {
    let dispatch = &props.dispatch;
    let is_standalone = browser::element_exists("[data-onefile]");
    let glossary = use_asset(Asset::Glossary);
    // A standalone page has no exercises to fetch.
    let exercises = use_asset(if is_standalone { Asset::Glossary } else { Asset::Exercises });
    let manual_file = use_asset(Asset::Manual);
    // Indexing the manual takes a moment, which should not delay the dialog.
    let manual = use_memo(manual_file.clone(), |file| {
        let file = file.clone().unwrap_or_default();
        LazyCell::new(move || ManualIndex::new(&file))
    });
    // The search need not wait for the manual's index, except within the manual, where its results come first.
    let files = glossary.zip(exercises).filter(|_| manual_file.is_some() || !is_lookup_frame());
    let is_loading = files.is_none() || manual_file.is_none();
    // The query, and the position of the selected option.
    let state = use_state_eq(|| (props.initial_text.clone(), 0_usize));
    let query = state.0.clone();
    let answer = use_memo((query.clone(), files, manual_file), |(query, files, _)| {
        let Some((glossary, exercises)) = files else { return Answer::default() };
        let mut answer = cached_index(glossary, exercises, is_standalone).answer(query);
        if !query.is_empty() {
            super::work::extend(&mut answer, query);
            manual.extend(&mut answer, query, is_lookup_frame());
        }
        answer
    });
    let entries = answer.groups.iter().flat_map(|group| &group.entries).chain(&answer.gallery_link);
    let targets: Vec<Target> = entries.map(|entry| entry.target.clone()).collect();
    let selected = state.1.min(targets.len().saturating_sub(1));
    use_effect_with((selected, query.clone()), |(selected, _)| {
        browser::scroll_into_view(&option_id(*selected))
    });
    use_focus_return();

    let on_input = {
        let state = state.clone();
        Callback::from(move |event: InputEvent| state.set((input_value(&event), 0)))
    };
    let on_key_down = {
        let (state, dispatch, targets) = (state.clone(), dispatch.clone(), targets.clone());
        let gallery_link = answer.gallery_link.clone();
        Callback::from(move |event: KeyboardEvent| {
            let count = targets.len();
            if event.is_composing() || count == 0 {
                return;
            }
            match (event.key().as_str(), &gallery_link) {
                ("ArrowDown", _) => state.set((state.0.clone(), (selected + 1) % count)),
                ("ArrowUp", _) => state.set((state.0.clone(), (selected + count - 1) % count)),
                ("Enter", Some(link)) if event.ctrl_key() || event.meta_key() => {
                    open(&link.target, &dispatch)
                }
                ("Enter", _) => open(&targets[selected], &dispatch),
                _ => return,
            }
            event.prevent_default();
        })
    };
    let field = el("input")
        .attr("type", "text")
        .attr("role", "combobox")
        .attr("aria-label", raw_message("site-search"))
        .attr("aria-autocomplete", "list")
        .attr("aria-expanded", !targets.is_empty())
        .attr("aria-controls", LIST_ID)
        .optional_attr("aria-activedescendant", (!targets.is_empty()).then(|| option_id(selected)))
        .attr("placeholder", raw_message("site-search-prompt"))
        .attr("autocomplete", "off")
        .attr("autocapitalize", "off")
        .attr("spellcheck", "false")
        .attr("enterkeyhint", "go")
        .attr("maxlength", "100")
        .value(&query)
        .on_input(on_input)
        .on_key_down(on_key_down);
    let close = el("button")
        .class("btn")
        .emit_on_click(dispatch, UiMsg::CloseMenu)
        .child(el("span").child(raw_message("button-close")))
        .child(el("kbd").attr("aria-hidden", true).child("Esc"));
    let dialog = el("section")
        .class("menu lookup")
        .attr("role", "dialog")
        .attr("aria-modal", true)
        .attr("aria-label", raw_message("site-search"))
        .attr("tabindex", "-1")
        .child(el("div").class("lookup-field").child(icon("i-search", "")).child(field).child(close))
        .child(status(&answer, &query, is_loading))
        .child(result_list(&answer, &query, selected, dispatch).bool_attr("hidden", targets.is_empty()));
    el("div").class("lookup-scrim").child(dialog).build()
}

/// Returns the index for these files. It is built again only if a file arrives after a failed download.
fn cached_index(glossary: &str, exercises: &str, is_standalone: bool) -> Rc<LookupIndex> {
    thread_local! {
        static CACHE: RefCell<Option<([usize; 2], Rc<LookupIndex>)>> = const { RefCell::new(None) };
    }
    let sizes = [glossary.len(), exercises.len()];
    CACHE.with_borrow_mut(|cache| {
        cache.take_if(|(cached_sizes, _)| *cached_sizes != sizes);
        let build = || (sizes, Rc::new(LookupIndex::new(glossary, exercises, is_standalone)));
        cache.get_or_insert_with(build).1.clone()
    })
}

/// Returns the focus to where it was when the lookup closes above a page or a dialog, where the app does not.
#[hook]
fn use_focus_return() {
    let opener = use_memo((), |()| browser::focused_element());
    use_effect_with((), move |()| {
        move || {
            let has_lost_focus =
                browser::focused_element().is_none_or(|it| browser::is_inside(&it, ".lookup"));
            if let Some(opener) = opener.as_ref().as_ref().filter(|_| has_lost_focus) {
                let _ = opener.unchecked_ref::<HtmlElement>().focus();
            }
        }
    });
}

fn open(target: &Target, dispatch: &Callback<Intent>) {
    dispatch.emit(match *target {
        _ if is_lookup_frame() => {
            return browser::iframe::navigate_host(&(browser::base_url() + &target.url()));
        }
        Target::Page(ref url) => {
            browser::navigate(url);
            UiMsg::CloseMenu.into()
        }
        Target::Scenario(id) => Intent::OpenGalleryScenario(id.to_owned()),
        Target::Workbench { pattern, algorithm } => Intent::OpenSystem { pattern, algorithm },
        Target::Url(ref url) if url.starts_with('#') => {
            browser::navigate_to_fragment(url);
            // The browser sends no event if the fragment stays the same.
            UiMsg::CloseMenu.into()
        }
        Target::Url(ref url) => {
            browser::push_url_suffix(url);
            Intent::OpenUrl
        }
    });
}

fn option_id(position: usize) -> String {
    format!("lookup-option-{position}")
}

/// Says why there are no exact results. If there are some, only screen readers get their number.
fn status(answer: &Answer, query: &str, is_loading: bool) -> El {
    let args = [("query", query.trim().to_owned())];
    let count: usize = answer.groups.iter().map(|group| group.entries.len()).sum();
    let (class, text) = match answer.coverage {
        Coverage::Full => ("sr", translate_count("lookup-found", count as u64)),
        Coverage::NotCovered => ("lookup-note", translate("lookup-not-covered", &args)),
        _ if is_loading => ("lookup-note", translate("fetch-waits", &[])),
        Coverage::Near => ("lookup-note", translate("lookup-near", &[])),
        Coverage::NoMatch => ("lookup-note", translate("lookup-none", &args)),
    };
    el("p").class(class).attr("role", "status").child(text)
}

fn result_list(answer: &Answer, query: &str, selected: usize, dispatch: &Callback<Intent>) -> El {
    let mut positions = 0..;
    let mut option = |entry: &Entry, query: &str| {
        let position = positions.next().unwrap_or_default();
        let (target, dispatch) = (entry.target.clone(), dispatch.clone());
        el("div")
            .class("mi")
            .attr("role", "option")
            .attr("id", option_id(position))
            .attr("aria-selected", position == selected)
            .on_click(Callback::from(move |_| open(&target, &dispatch)))
            .child(icon(entry.icon, ""))
            .child(el("span").child(highlight(&entry.title, query)))
            .child(el("em").child(&entry.detail))
            .child((!entry.definition.is_empty()).then(|| el("small").child(&entry.definition)))
    };
    let mut list = el("div")
        .attr("id", LIST_ID)
        .attr("role", "listbox")
        .attr("aria-label", raw_message("lookup-results"));
    for group in &answer.groups {
        let heading = el("p").class("menu-group").attr("aria-hidden", true).child(group.kind.heading());
        let options = group.entries.iter().map(|entry| option(entry, query));
        list = list.child(
            el("div")
                .attr("role", "group")
                .attr("aria-label", group.kind.heading())
                .child(heading)
                .children(options),
        );
    }
    list.child(
        answer.gallery_link.as_ref().map(|link| el("div").class("lookup-more").child(option(link, ""))),
    )
}

/// Renders a title with the words of the query in bold.
fn highlight(title: &str, query: &str) -> El {
    let terms = tokenize(query);
    let piece = |piece: &str| {
        let text = piece.trim_end_matches(|c: char| !c.is_alphanumeric());
        let is_match = tokenize(text).first().is_some_and(|word| {
            terms.iter().any(|term| term == word || word.text.starts_with(term.text.as_str()))
        });
        let word = if is_match { el("b") } else { fragment() };
        fragment().child(word.child(text.to_owned())).child(piece[text.len()..].to_owned())
    };
    fragment().children(title.split_inclusive(|c: char| !c.is_alphanumeric()).map(piece))
}
