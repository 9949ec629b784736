//! The language of the user interface.
//!
//! `web/first.js` picks the language before the app starts. Switching to another one saves the run and
//! reloads the page.

use std::sync::OnceLock;

use js_sys::{Array, Intl, Object, Reflect};
use netsplit_lab::i18n::numbers::{self, NumberFormat};
use netsplit_lab::i18n::text;
use netsplit_lab::scenario::url_params::parameter;
use wasm_bindgen::{JsCast, JsValue};

use crate::ui::browser;

static AVAILABLE: OnceLock<Vec<(String, String)>> = OnceLock::new();
static EXPLICIT_CHOICE: OnceLock<String> = OnceLock::new();

/// Returns the code and the native name of each language.
pub fn available() -> &'static [(String, String)] {
    AVAILABLE.get().map_or(&[], Vec::as_slice)
}

/// Returns the current language's code if the URL or the user chose it, or an empty string if it is the
/// browser's default.
pub fn explicit_choice() -> &'static str {
    EXPLICIT_CHOICE.get().map_or("", String::as_str)
}

/// Records whether the language was chosen explicitly. Call this at startup, before the URL changes.
pub fn record_explicit_choice() {
    let requested = parameter(&browser::url_suffix(), "lang")
        .or_else(|| browser::storage_get(browser::Preference::Language.key()));
    let code = text::language();
    if requested.is_some_and(|requested| requested.split('-').next() == Some(code.as_str())) {
        EXPLICIT_CHOICE.get_or_init(|| code);
    }
}

/// Installs the number format of the loaded messages, in the page or in a worker.
pub fn apply_locale() {
    let code = text::language();
    if code != "en" {
        numbers::install(number_format(&code));
    }
    AVAILABLE.get_or_init(read_available);
}

/// Reads the loader's `netsplitLanguages` table.
fn read_available() -> Vec<(String, String)> {
    let text = |value: JsValue| value.as_string().unwrap_or_default();
    let pair = |pair: JsValue| {
        let pair: Array = pair.unchecked_into();
        (text(pair.get(0)), text(pair.get(1)))
    };
    let languages = Reflect::get(&js_sys::global(), &"netsplitLanguages".into());
    let languages = languages.ok().and_then(|languages| languages.dyn_into::<Object>().ok());
    languages.map_or_else(Vec::new, |languages| Object::entries(&languages).iter().map(pair).collect())
}

/// Derives a language's number format from examples that the browser formats.
fn number_format(code: &str) -> NumberFormat {
    // The suffix selects Latin digits, which scenarios always use.
    let locale = format!("{code}-u-nu-latn");
    let localize = |number: f64| String::from(js_sys::Number::from(number).to_locale_string(&locale));
    let example = localize(12_345.5);
    let mut separators = example.chars().filter(|character| !character.is_ascii_digit());
    let (group, point) = (separators.next().unwrap_or(','), separators.next().unwrap_or('.'));
    // Some languages group digits only in numbers with five or more.
    let min_grouped_digits = if localize(1234.0).len() > 4 { 4 } else { 5 };
    NumberFormat { point, group, min_grouped_digits, plural }
}

thread_local! {
    static PLURAL_RULES: Intl::PluralRules =
        Intl::PluralRules::new(&Array::of1(&text::language().into()), &Object::new());
}

/// Returns the CLDR plural category of `number`, such as "one" or "other".
fn plural(number: u64) -> String {
    PLURAL_RULES.with(|rules| rules.select(number as f64).into())
}

/// Fetches another language's message bundle. Passes an empty string on failure.
pub fn fetch_locale(code: &str, done: impl FnOnce(String) + 'static) {
    let current_name = format!("words-{}.", text::language());
    let new_name = format!("words-{code}.");
    let url = browser::asset_url("words", &format!("{current_name}txt")).replace(&current_name, &new_name);
    browser::fetch_text(&url, done);
}

/// Reloads the page in another language. If storage is unavailable, the choice goes into the URL.
pub fn reload_in(code: &str) {
    browser::save_preference(browser::Preference::Language, code);
    let stored = browser::storage_get(browser::Preference::Language.key()).as_deref() == Some(code);
    browser::replace_url_suffix(&with_language_param(&browser::url_suffix(), (!stored).then_some(code)));
    browser::reload();
}

/// Removes any `lang` parameter from a URL suffix, and adds one for `code` if it is given.
fn with_language_param(suffix: &str, code: Option<&str>) -> String {
    let (query, fragment) = suffix.split_at(suffix.find('#').unwrap_or(suffix.len()));
    let other_params = |part: &str| -> Vec<String> {
        let params = part.get(1..).unwrap_or_default().split('&');
        params.filter(|param| !param.is_empty() && !param.starts_with("lang=")).map(str::to_owned).collect()
    };
    let mut query = other_params(query);
    query.extend(code.map(|code| format!("lang={code}")));
    let parts =
        [("?", query), ("#", other_params(fragment))].into_iter().filter(|(_, params)| !params.is_empty());
    parts.map(|(prefix, params)| prefix.to_owned() + &params.join("&")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn language_param_is_replaced_or_removed() {
        for (suffix, removed, spanish) in [
            ("", "", "?lang=es"),
            ("?lang=de", "", "?lang=es"),
            ("?scenario=x&lang=de#s=1.a", "?scenario=x#s=1.a", "?scenario=x&lang=es#s=1.a"),
            ("#embed=1&lang=de", "#embed=1", "?lang=es#embed=1"),
        ] {
            assert_eq!(
                (with_language_param(suffix, None), with_language_param(suffix, Some("es"))),
                (removed.into(), spanish.into())
            );
        }
    }
}
