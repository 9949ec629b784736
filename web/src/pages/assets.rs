//! Files beside the program that only these pages need: each is fetched once, when the first of them asks for it.

use std::cell::RefCell;

use netsplit_lab::text::language;
use yew::prelude::*;

use crate::browser;

/// A file: what the loader calls it, and its own name.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Asset {
    /// The terms of the glossary (JSON).
    Glossary,
    /// The small pictures of the gallery's scenarios (SVG).
    Thumbnails,
    /// The sources, assumptions and omissions of all systems (JSON).
    Fidelity,
}

impl Asset {
    fn names(self) -> (&'static str, String) {
        match self {
            Self::Glossary => ("glossary", format!("glossary.{}.json", language())),
            Self::Thumbnails => ("cards", "cards.svg".to_owned()),
            Self::Fidelity => ("fidelity", "fidelity.json".to_owned()),
        }
    }
}

thread_local! {
    static KNOWN: RefCell<[Option<AttrValue>; 3]> = const { RefCell::new([None, None, None]) };
}

fn known(file: Asset) -> Option<AttrValue> {
    KNOWN.with_borrow(|known| known[file as usize].clone())
}

/// Hands over the content of a file, now or once it is there; an empty one where it is not to be had.
pub fn fetch_cached(file: Asset, done: impl FnOnce(AttrValue) + 'static) {
    if let Some(text) = known(file) {
        return done(text);
    }
    let (what, name) = file.names();
    browser::fetch_asset(what, &name, move |text| {
        let text = AttrValue::from(text);
        // What could not be fetched is asked for again the next time.
        if !text.is_empty() {
            KNOWN.with_borrow_mut(|known| known[file as usize] = Some(text.clone()));
        }
        done(text);
    });
}

/// The content of a file; nothing until it is there.
#[hook]
pub fn use_asset(file: Asset) -> Option<AttrValue> {
    let text = use_state_eq(|| known(file));
    {
        let text = text.clone();
        use_effect_with(file, move |file| fetch_cached(*file, move |content| text.set(Some(content))));
    }
    (*text).clone()
}
