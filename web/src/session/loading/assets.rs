//! Fetches and caches the data files that only some pages need. Each is downloaded on first use.

use std::cell::RefCell;

use netsplit_lab::i18n::text::language;
use yew::prelude::*;

use crate::ui::browser;

/// A data file that is served next to the app.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Asset {
    /// The terms of the glossary (JSON).
    Glossary,
    /// The thumbnails of the gallery's scenarios (SVG).
    Thumbnails,
    /// The words of each section of the manual (JSON).
    Manual,
    /// The material for each topic of a course (JSON).
    CoursePlan,
    /// The programming exercises (JSON).
    Exercises,
}

impl Asset {
    /// Returns the key under which the page's loader knows the file, and its default file name.
    fn key_and_file_name(self) -> (&'static str, String) {
        match self {
            Self::Glossary => ("glossary", format!("glossary.{}.json", language())),
            Self::Thumbnails => ("cards", format!("cards.{}.svg", language())),
            Self::Manual => ("manual", "manual-index.json".to_owned()),
            Self::CoursePlan => ("plan", "course-plan.json".to_owned()),
            Self::Exercises => ("exercises", "exercises.json".to_owned()),
        }
    }
}

thread_local! {
    /// The contents of the files fetched so far, indexed by `Asset as usize`.
    static CACHE: RefCell<[Option<AttrValue>; 5]> = const { RefCell::new([const { None }; 5]) };
}

fn cached(asset: Asset) -> Option<AttrValue> {
    CACHE.with_borrow(|cache| cache[asset as usize].clone())
}

/// Calls `on_loaded` with the file's contents, or with an empty string if the download fails.
pub fn fetch_cached(asset: Asset, on_loaded: impl FnOnce(AttrValue) + 'static) {
    if let Some(text) = cached(asset) {
        return on_loaded(text);
    }
    if browser::is_one_file() && matches!(asset, Asset::Manual | Asset::CoursePlan) {
        return on_loaded(AttrValue::default());
    }
    let (key, file_name) = asset.key_and_file_name();
    browser::fetch_asset(key, &file_name, move |text| {
        let text = AttrValue::from(text);
        // Failures are not cached, so the next call tries again.
        if !text.is_empty() {
            CACHE.with_borrow_mut(|cache| cache[asset as usize] = Some(text.clone()));
        }
        on_loaded(text);
    });
}

/// Returns the file's contents, or `None` while it is loading. The string is empty if the download failed.
#[hook]
pub fn use_asset(asset: Asset) -> Option<AttrValue> {
    let text = use_state_eq(|| cached(asset));
    {
        let text = text.clone();
        use_effect_with(asset, move |asset| fetch_cached(*asset, move |content| text.set(Some(content))));
    }
    (*text).clone()
}
