//! A scenario from another site (`?src=https://…`): fetched before the page is made, without the visitor's cookies.

use std::cell::RefCell;

use js_sys::JsString;
use netsplit_lab::scenario::limits;
use netsplit_lab::text::say;
use wasm_bindgen::JsCast;
use web_sys::{Blob, RequestCredentials, RequestInit, Response};

use super::request::{self, BadLink, OpenRequest};
use crate::browser;
use crate::browser::on_settled;

thread_local! {
    /// What came from which address, or why nothing did.
    static FETCHED: RefCell<Option<(String, Result<String, String>)>> = const { RefCell::new(None) };
}

/// Fetches what lies at an address; [`fetched_request`] then knows it.
pub fn fetch(address: String, done: impl FnOnce() + 'static) {
    let url = raw_file_url(&address);
    let host = url.split('/').nth(2).unwrap_or_default().to_owned();
    let end = move |text: Result<String, String>| {
        FETCHED.set(Some((address, text)));
        done();
    };
    if !url.starts_with("https://") || host.is_empty() {
        return end(Err(say("source-https", &[])));
    }
    let of = move |id: &str, number: u64| say(id, &[("host", host.clone()), ("number", number.to_string())]);
    let options = RequestInit::new();
    options.set_credentials(RequestCredentials::Omit);
    let asked = browser::window().fetch_with_str_and_init(&url, &options);
    on_settled(asked.as_ref(), move |response| {
        let Some(response) = response.and_then(|response| response.dyn_into::<Response>().ok()) else {
            return end(Err(of("source-silent", 0)));
        };
        if !response.ok() {
            return end(Err(of("source-status", response.status().into())));
        }
        let Ok(body) = response.blob() else { return end(Err(of("source-nothing", 0))) };
        on_settled(body.as_ref(), move |blob| {
            let Some(blob) = blob.and_then(|blob| blob.dyn_into::<Blob>().ok()) else {
                return end(Err(of("source-broke-off", 0)));
            };
            if blob.size() > limits::DOCUMENT_BYTES as f64 {
                return end(Err(of("source-large", limits::DOCUMENT_BYTES as u64 / 1024)));
            }
            on_settled(blob.text().as_ref(), move |text| {
                let text = text.and_then(|text| text.dyn_into::<JsString>().ok());
                end(text.map(String::from).ok_or_else(|| of("source-no-text", 0)));
            });
        });
    });
}

/// What was brought from an address, opened; nothing where it was not asked for.
pub fn fetched_request(address: &str) -> OpenRequest {
    FETCHED.with_borrow(|fetched| match fetched {
        Some((known, Ok(text))) if known == address => request::from_json(text, address),
        Some((known, Err(why))) if known == address => OpenRequest::Invalid(BadLink {
            title: say("source-not-fetched", &[]),
            reason: why.clone(),
            problems: Vec::new(),
            requested_by_name: true,
        }),
        _ => OpenRequest::Empty,
    })
}

/// Where the file itself is, if the address is that of the page around it.
fn raw_file_url(address: &str) -> String {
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
    use super::*;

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
            assert_eq!(raw_file_url(address), file);
        }
    }
}
