//! A scenario from another site (`?src=https://…`): fetched before the page is made, without the visitor's cookies.

use std::cell::RefCell;

use js_sys::JsString;
use netsplit_lab::scenario::limits;
use netsplit_lab::text::say;
use wasm_bindgen::JsCast;
use web_sys::{Blob, RequestCredentials, RequestInit, Response};

use crate::browser::{self, after};
use crate::model::opening::{self, BadLink, Opening};

thread_local! {
    /// What came from which address, or why nothing did.
    static BROUGHT: RefCell<Option<(String, Result<String, String>)>> = const { RefCell::new(None) };
}

/// Fetches what lies at an address; [`opened`] then knows it.
pub fn bring(address: String, done: impl FnOnce() + 'static) {
    let url = readable(&address);
    let host = url.split('/').nth(2).unwrap_or_default().to_owned();
    let end = move |text: Result<String, String>| {
        BROUGHT.set(Some((address, text)));
        done();
    };
    if !url.starts_with("https://") || host.is_empty() {
        return end(Err(say("source-https", &[])));
    }
    let of = move |id: &str, number: u64| say(id, &[("host", host.clone()), ("number", number.to_string())]);
    let options = RequestInit::new();
    options.set_credentials(RequestCredentials::Omit);
    let asked = browser::window().fetch_with_str_and_init(&url, &options);
    after(asked.as_ref(), move |response| {
        let Some(response) = response.and_then(|response| response.dyn_into::<Response>().ok()) else {
            return end(Err(of("source-silent", 0)));
        };
        if !response.ok() {
            return end(Err(of("source-status", response.status().into())));
        }
        let Ok(body) = response.blob() else { return end(Err(of("source-nothing", 0))) };
        after(body.as_ref(), move |blob| {
            let Some(blob) = blob.and_then(|blob| blob.dyn_into::<Blob>().ok()) else {
                return end(Err(of("source-broke-off", 0)));
            };
            if blob.size() > limits::DOCUMENT_BYTES as f64 {
                return end(Err(of("source-large", limits::DOCUMENT_BYTES as u64 / 1024)));
            }
            after(blob.text().as_ref(), move |text| {
                let text = text.and_then(|text| text.dyn_into::<JsString>().ok());
                end(text.map(String::from).ok_or_else(|| of("source-no-text", 0)));
            });
        });
    });
}

/// What was brought from an address, opened; nothing where it was not asked for.
pub fn opened(address: &str) -> Opening {
    BROUGHT.with_borrow(|brought| match brought {
        Some((known, Ok(text))) if known == address => opening::from_text(text, address),
        Some((known, Err(why))) if known == address => Opening::Bad(BadLink {
            title: say("source-not-fetched", &[]),
            reason: why.clone(),
            problems: Vec::new(),
            named: true,
        }),
        _ => Opening::Nothing,
    })
}

/// Where the file itself is, if the address is that of the page around it.
fn readable(address: &str) -> String {
    let parts: Vec<&str> = address.split(['?', '#']).next().unwrap_or_default().split('/').collect();
    match parts[..] {
        ["https:", "", "github.com", owner, name, "blob", ref path @ ..] => {
            format!("https://raw.githubusercontent.com/{owner}/{name}/{}", path.join("/"))
        }
        ["https:", "", "gist.github.com", owner, id] => {
            format!("https://gist.githubusercontent.com/{owner}/{id}/raw")
        }
        _ => address.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::readable;

    #[test]
    fn the_page_around_a_file_leads_to_the_file() {
        for (address, file) in [
            (
                "https://github.com/a/b/blob/main/c/d.json?plain=1",
                "https://raw.githubusercontent.com/a/b/main/c/d.json",
            ),
            ("https://gist.github.com/a/0f", "https://gist.githubusercontent.com/a/0f/raw"),
            ("https://example.org/a.json?raw=1", "https://example.org/a.json?raw=1"),
        ] {
            assert_eq!(readable(address), file);
        }
    }
}
