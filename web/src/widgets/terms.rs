//! Words that explain themselves. Each is a link into the glossary; what it means is said where it stands: under a pointer, with
//! the focus, and at the first touch.

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::OnceLock;

use gloo_timers::callback::Timeout;
use netsplit_lab::text::plain;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event};
use yew::prelude::*;

use super::dom::{Content, El, el, fragment};
use crate::browser::Listener;
use crate::{browser, pages};

/// A word with its entry in the glossary (`static/glossary.json`), by its id.
pub fn term_link(id: &'static str, words: impl Content) -> El {
    el("a").class("term").attr("href", format!("#glossary/{id}")).attr("data-term", id).child(words)
}

/// Terms that are explained wherever they stand in a label or a sentence: the messages that say how they are written, each
/// named after its term.
const TERMS: [&str; 52] = [
    "explained-acknowledged",
    "explained-anti-entropy",
    "explained-append-entries",
    "explained-backoff",
    "explained-ballot",
    "explained-checkquorum",
    "explained-clock-drift",
    "explained-clock-skew",
    "explained-commit-wait",
    "explained-committed",
    "explained-disk-sync",
    "explained-election-timeout",
    "explained-epoch",
    "explained-fencing-token",
    "explained-generation-stamp",
    "explained-gossip",
    "explained-heartbeat",
    "explained-hot-key",
    "explained-incarnation",
    "explained-install-snapshot",
    "explained-invariant",
    "explained-latency",
    "explained-lease",
    "explained-linearizable",
    "explained-open-loop",
    "explained-oplog",
    "explained-p99",
    "explained-partition",
    "explained-prevote",
    "explained-queueing",
    "explained-quorum",
    "explained-read-concern",
    "explained-read-index",
    "explained-request-vote",
    "explained-retry",
    "explained-retry-budget",
    "explained-revision",
    "explained-safe-time",
    "explained-seed",
    "explained-session",
    "explained-snapshot",
    "explained-stale-read",
    "explained-term",
    "explained-throughput",
    "explained-timeout",
    "explained-two-choices",
    "explained-violation",
    "explained-virtual-nodes",
    "explained-watch",
    "explained-write-concern",
    "explained-znode",
    "explained-zxid",
];

/// Every form of every term as it is written, in small letters, with the term's id.
fn forms() -> &'static [(&'static str, &'static str)] {
    static FORMS: OnceLock<Vec<(&str, &str)>> = OnceLock::new();
    FORMS.get_or_init(|| {
        let of = |message: &&'static str| {
            let id = message.trim_start_matches("explained-");
            plain(message).split(", ").map(move |form| (form, id))
        };
        TERMS.iter().flat_map(of).collect()
    })
}

/// A text whose first word of the glossary explains itself.
pub fn link_first_term(text: &str) -> El {
    let Some((at, end, id)) = known(text) else { return fragment().child(text.to_owned()) };
    let part = |from: usize, to: usize| text[from..to].to_owned();
    fragment().child(part(0, at)).child(term_link(id, part(at, end))).child(part(end, text.len()))
}

/// What explains a heading that is part of a picture: a link that lies over it, as wide as its letters are.
pub fn heading_overlay(heading: &str) -> Option<El> {
    let (.., id) = known(heading)?;
    let wide = format!("width:{}px", heading.chars().count() * 61 / 10);
    let link = el("a").class("term over").attr("href", format!("#glossary/{id}")).attr("data-term", id);
    Some(link.attr("aria-label", heading.to_owned()).attr("data-css", wide))
}

/// The first word of a text that is explained, and the longest there: from where to where, and the term's id.
fn known(text: &str) -> Option<(usize, usize, &'static str)> {
    let low = text.to_ascii_lowercase();
    let whole = |at: usize, end: usize| {
        let letter = |c: Option<char>| c.is_some_and(|c| c.is_alphanumeric() || c == '-');
        !letter(low[..at].chars().next_back()) && !letter(low[end..].chars().next())
    };
    let place = |(word, id): &(&'static str, &'static str)| {
        let places = low.match_indices(word).map(|(at, _)| (at, at + word.len()));
        places.into_iter().find(|(at, end)| whole(*at, *end)).map(|(at, end)| (at, end, *id))
    };
    forms().iter().filter_map(place).min_by_key(|(at, end, _)| (*at, std::cmp::Reverse(*end)))
}

/// What explains the words of the page.
pub fn tooltip_host() -> Html {
    html! { <Explainer /> }
}

/// A pointer that only passes over a word does not ask for it (ms).
const SOON: u32 = 180;
/// So long it may take from the word to what is said of it (ms).
const LATE: u32 = 300;

/// Which word is being explained, and which will be soon.
struct TooltipState {
    shown: UseStateSetter<Option<Element>>,
    word: RefCell<Option<Element>>,
    soon: RefCell<Option<Timeout>>,
}

impl TooltipState {
    /// Explains a word, or none any more, after so long (ms).
    fn show_after(self: &Rc<Self>, word: Option<Element>, after: u32) {
        if *self.word.borrow() == word {
            return self.stay();
        }
        let own = self.clone();
        let apply = move || {
            if let Some(before) = own.word.replace(word.clone()) {
                let _ = before.remove_attribute("aria-describedby");
            }
            if let Some(word) = &word {
                let _ = word.set_attribute("aria-describedby", "explained");
                point(word);
            }
            own.shown.set(word.clone());
        };
        self.soon.replace(Some(Timeout::new(after, apply)));
    }

    /// What is shown stays.
    fn stay(&self) {
        self.soon.take();
    }

    fn on_event(self: &Rc<Self>, event: &Event) {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let within =
            |selector: &str| target.as_ref().and_then(|target| target.closest(selector).ok().flatten());
        let word = within("[data-term]");
        let finger = event.dyn_ref::<PointerEvent>().is_some_and(|pointer| pointer.pointer_type() == "touch");
        let open = self.word.borrow().is_some();
        match event.type_().as_str() {
            "keydown" => {
                let escape = event.dyn_ref::<KeyboardEvent>().is_some_and(|key| key.key() == "Escape");
                if open && escape {
                    // It takes nothing else with it.
                    event.prevent_default();
                    self.show_after(None, 0);
                }
            }
            // The first touch explains, the second one leads on.
            "click" if finger && word.is_some() && *self.word.borrow() != word => {
                event.prevent_default();
                self.show_after(word, 0);
            }
            "click" if word.is_some() => self.show_after(None, 0),
            "pointerover" if finger => {}
            _ if within(".explained").is_some() => self.stay(),
            "pointerover" if word.is_some() => self.show_after(word, if open { 0 } else { SOON }),
            "pointerover" if browser::focused_element().is_some_and(|has| has.has_attribute("data-term")) => {
            }
            "pointerover" => self.show_after(None, LATE),
            "focusin" => self.show_after(word, 0),
            "pointerdown" if word.is_none() => self.show_after(None, 0),
            _ => {}
        }
    }
}

/// Tells the style sheet where a word is: what is said of it stands below, or above where the page ends soon.
fn point(word: &Element) {
    let Some(root) = browser::document().document_element() else { return };
    let (area, (_, height)) = (word.get_bounding_client_rect(), browser::viewport_size());
    let below = area.bottom() < height * 0.6;
    let (top, bottom) =
        (format!("{:.0}px", area.bottom() + 6.0), format!("{:.0}px", height - area.top() + 6.0));
    let free = || "auto".to_owned();
    let (top, bottom) = if below { (top, free()) } else { (free(), bottom) };
    for (name, value) in
        [("--word-x", format!("{:.0}px", area.left())), ("--word-top", top), ("--word-low", bottom)]
    {
        browser::set_style(&root, name, &value);
    }
}

/// Explains the words of the page.
#[component]
fn Explainer() -> Html {
    let shown = use_state_eq(|| None::<Element>);
    let setter = shown.setter();
    use_effect_with((), move |()| {
        let tooltip =
            Rc::new(TooltipState { shown: setter, word: RefCell::default(), soon: RefCell::default() });
        let events = ["pointerover", "pointerdown", "focusin", "click", "keydown"];
        let listeners = events.map(|name| {
            let tooltip = tooltip.clone();
            Listener::capturing(&browser::document(), name, move |event| tooltip.on_event(&event))
        });
        move || drop(listeners)
    });
    match &*shown {
        Some(word) => pages::term_tooltip(word),
        None => html! {},
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pages::terms;

    #[test]
    fn the_first_word_is_explained_and_the_longest_there() {
        let word = |text: &'static str| known(text).map(|(at, end, id)| (&text[at..end], id));
        assert_eq!(word("Election timeout, least"), Some(("Election timeout", "election-timeout")));
        assert_eq!(word("Partitioned for 3.2 s"), Some(("Partitioned", "partition")));
        assert_eq!(word("term 3, no majority"), Some(("term", "term")));
        assert_eq!(word("Determined, and leased"), None);
    }

    #[test]
    fn every_word_has_its_term() {
        let terms = terms::parse(include_str!("../../../static/glossary.json"));
        assert!(forms().iter().all(|(_, id)| terms.iter().any(|term| term.id == *id)));
    }
}
