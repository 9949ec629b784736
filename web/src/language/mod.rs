//! The language of the user interface.
//!
//! `web/first.js` picks the language before the app starts. Switching to another one saves the run and
//! reloads the page.

pub mod update;
pub mod view;

use std::sync::OnceLock;

use js_sys::{Array, Intl, Object, Reflect};
use netsplit_lab::numbers::Numbers;
use netsplit_lab::scenario::address::parameter;
use netsplit_lab::{numbers, text, words};
use wasm_bindgen::{JsCast, JsValue};

use crate::browser;

/// Under this name the browser keeps what somebody chose.
const STORAGE_KEY: &str = "netsplit-language";

static AVAILABLE: OnceLock<Vec<(String, String)>> = OnceLock::new();
static EXPLICIT_CHOICE: OnceLock<String> = OnceLock::new();

/// The languages that somebody can choose from: code, and name in itself. None where the page is a file of its own.
pub fn available() -> &'static [(String, String)] {
    AVAILABLE.get().map_or(&[], Vec::as_slice)
}

/// The language that is spoken, where the page's address or somebody by hand has chosen it; empty where the browser has.
pub fn explicit_choice() -> &'static str {
    EXPLICIT_CHOICE.get().map_or("", String::as_str)
}

/// Notes whether a language was chosen, before the address says something else.
pub fn record_explicit_choice() {
    let asked = parameter(&browser::url_suffix(), "lang").or_else(|| browser::storage_get(STORAGE_KEY));
    let code = text::language();
    if asked.is_some_and(|asked| asked.split('-').next() == Some(code.as_str())) {
        EXPLICIT_CHOICE.get_or_init(|| code);
    }
}

/// Speaks from now on as these words do, in a page or in a worker.
pub fn install_locale(said: String) {
    words::fill(Box::leak(said.into_boxed_str()));
    let code = text::language();
    if code != "en" {
        numbers::fill(number_format(&code));
    }
    AVAILABLE.get_or_init(read_available);
}

fn read_available() -> Vec<(String, String)> {
    let text = |value: JsValue| value.as_string().unwrap_or_default();
    let pair = |pair: JsValue| {
        let pair: Array = pair.unchecked_into();
        (text(pair.get(0)), text(pair.get(1)))
    };
    let known = Reflect::get(&js_sys::global(), &"netsplitLanguages".into());
    let known = known.ok().and_then(|known| known.dyn_into::<Object>().ok());
    known.map_or_else(Vec::new, |known| Object::entries(&known).iter().map(pair).collect())
}

/// How a language writes numbers.
fn number_format(code: &str) -> Numbers {
    // With the digits that documents have as well.
    let locale = format!("{code}-u-nu-latn");
    let said = |number: f64| String::from(js_sys::Number::from(number).to_locale_string(&locale));
    let example = said(12_345.5);
    let mut signs = example.chars().filter(|sign| !sign.is_ascii_digit());
    let (group, point) = (signs.next().unwrap_or(','), signs.next().unwrap_or('.'));
    let least = if said(1234.0).len() > 4 { 4 } else { 5 };
    Numbers { point, group, least, plural }
}

thread_local! {
    static RULES: Intl::PluralRules =
        Intl::PluralRules::new(&Array::of1(&text::language().into()), &Object::new());
}

fn plural(number: u64) -> String {
    RULES.with(|rules| rules.select(number as f64).into())
}

/// Fetches the words of another language; empty ones where they are not to be had.
pub fn fetch_locale(code: &str, done: impl FnOnce(String) + 'static) {
    let (own, other) = (format!("words-{}.", text::language()), format!("words-{code}."));
    let address = browser::asset_url("words", &format!("{own}txt")).replace(&own, &other);
    browser::fetch_text(&address, done);
}

/// Makes the page anew in another language. Where nothing can be kept, its address says which.
pub fn reload_in(code: &str) {
    browser::storage_set(STORAGE_KEY, code);
    let kept = browser::storage_get(STORAGE_KEY).as_deref() == Some(code);
    browser::replace_url_suffix(&with_language_param(&browser::url_suffix(), (!kept).then_some(code)));
    browser::reload();
}

/// An address, from its `?` or `#` on, that asks for this language, or for none.
fn with_language_param(address: &str, code: Option<&str>) -> String {
    let (search, hash) = address.split_at(address.find('#').unwrap_or(address.len()));
    let others = |part: &str| -> Vec<String> {
        let all = part.get(1..).unwrap_or_default().split('&');
        all.filter(|one| !one.is_empty() && !one.starts_with("lang=")).map(str::to_owned).collect()
    };
    let mut search = others(search);
    search.extend(code.map(|code| format!("lang={code}")));
    let parts = [("?", search), ("#", others(hash))].into_iter().filter(|(_, all)| !all.is_empty());
    parts.map(|(sign, all)| sign.to_owned() + &all.join("&")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_asks_for_one_language_or_none() {
        for (address, none, spanish) in [
            ("", "", "?lang=es"),
            ("?lang=de", "", "?lang=es"),
            ("?scenario=x&lang=de#s=1.a", "?scenario=x#s=1.a", "?scenario=x&lang=es#s=1.a"),
            ("#embed=1&lang=de", "#embed=1", "?lang=es#embed=1"),
        ] {
            assert_eq!(
                (with_language_param(address, None), with_language_param(address, Some("es"))),
                (none.into(), spanish.into())
            );
        }
    }
}
