//! Fetches a scenario from another site (`?src=https://…`). This happens before the app mounts, and sends no
//! cookies.

use std::cell::RefCell;

use netsplit_lab::catalog::{files, import};
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::limits;
use netsplit_on_demand::{on_demand, part};
use wasm_bindgen::JsCast;
use web_sys::{RequestCredentials, RequestInit, Response};

use super::request::{self, OpenRequest};
use crate::session::intent::files::BadLink;
use crate::session::loading::parts;
use crate::ui::browser::{self, on_settled};

/// The outcome of fetching a remote scenario.
struct Fetched {
    source: String,
    /// The response body, or a translated error message.
    result: Result<String, String>,
}

thread_local! {
    static FETCHED: RefCell<Option<Fetched>> = const { RefCell::new(None) };
}

/// Fetches the URL `source`, stores the result for [`fetched_request`], and calls `done`.
pub fn fetch(source: String, done: impl FnOnce() + 'static) {
    let url = raw_file_url(&source);
    let host = url.split('/').nth(2).unwrap_or_default().to_owned();
    let finish = move |result: Result<String, String>| {
        FETCHED.set(Some(Fetched { source, result }));
        done();
    };
    if !url.starts_with("https://") || host.is_empty() {
        return finish(Err(translate("source-https", &[])));
    }
    // Builds an error message. `number` is the HTTP status, the size limit in KiB, or 0 if it is unused.
    let error =
        move |id: &str, number: u64| translate(id, &[("host", host.clone()), ("number", number.to_string())]);
    let options = RequestInit::new();
    options.set_credentials(RequestCredentials::Omit);
    let promise = browser::window().fetch_with_str_and_init(&url, &options);
    on_settled(promise.as_ref(), move |response| {
        let Some(response) = response.and_then(|response| response.dyn_into::<Response>().ok()) else {
            return finish(Err(error("source-silent", 0)));
        };
        if !response.ok() {
            return finish(Err(error("source-status", response.status().into())));
        }
        on_settled(&browser::read_body(&response, limits::DOCUMENT_BYTES), move |body| {
            let Some(body) = body.map(JsCast::unchecked_into::<browser::Body>) else {
                return finish(Err(error("source-broke-off", 0)));
            };
            match body.text() {
                Some(text) => convert_to_json(text, url, finish),
                None if body.is_too_large() => {
                    finish(Err(error("source-large", limits::DOCUMENT_BYTES as u64 / 1024)))
                }
                None => finish(Err(error("source-no-text", 0))),
            }
        });
    });
}

/// Converts YAML, a manifest or a rule file. The converter is downloaded only if the text needs it.
fn convert_to_json(text: String, url: String, done: impl FnOnce(Result<String, String>) + 'static) {
    if !files::needs_import(&text) {
        // A handwritten file may name its system in any way.
        return parts::load_all(&[part::CATALOG], |is_loaded| {
            done(if is_loaded { Ok(text) } else { Err(translate("fetch-failed", &[])) });
        });
    }
    parts::load_all(&[part::MANIFEST], move |is_loaded| {
        if !is_loaded {
            return done(Err(translate("fetch-failed", &[])));
        }
        let name = url.split(['?', '#']).next().and_then(|path| path.rsplit('/').next()).unwrap_or_default();
        done(on_demand!(part::MANIFEST, import::to_json(&text, name).map_err(|error| error.to_string())));
    });
}

/// Returns the URL that was fetched when the page loaded, if any.
pub(crate) fn fetched_source() -> Option<String> {
    FETCHED.with_borrow(|fetched| Some(fetched.as_ref()?.source.clone()))
}

/// Returns the request for the fetched scenario, or `Empty` if `source` was never fetched.
pub fn fetched_request(source: &str) -> OpenRequest {
    FETCHED.with_borrow(|fetched| match fetched.as_ref().filter(|fetched| fetched.source == source) {
        Some(Fetched { result: Ok(text), .. }) => request::from_json(text, source),
        Some(Fetched { result: Err(reason), .. }) => OpenRequest::Invalid(BadLink {
            title: translate("source-not-fetched", &[]),
            reason: reason.clone(),
            problems: Vec::new(),
            requested_by_name: true,
        }),
        None => OpenRequest::Empty,
    })
}

/// Rewrites the URL of a GitHub file page or a gist to its raw content. Other URLs are unchanged.
fn raw_file_url(source: &str) -> String {
    let parts: Vec<&str> = source.split(['?', '#']).next().unwrap_or_default().split('/').collect();
    match parts[..] {
        ["https:", "", "github.com", owner, repository, "blob", ref path @ ..] => {
            format!("https://raw.githubusercontent.com/{owner}/{repository}/{}", path.join("/"))
        }
        ["https:", "", "gist.github.com", owner, id] => {
            format!("https://gist.githubusercontent.com/{owner}/{id}/raw")
        }
        _ => source.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn github_pages_are_rewritten_to_raw_urls() {
        for (source, raw_url) in [
            (
                "https://github.com/a/b/blob/main/c/d.json?plain=1",
                "https://raw.githubusercontent.com/a/b/main/c/d.json",
            ),
            ("https://gist.github.com/a/0f", "https://gist.githubusercontent.com/a/0f/raw"),
            ("https://example.org/a.json?raw=1", "https://example.org/a.json?raw=1"),
        ] {
            assert_eq!(raw_file_url(source), raw_url);
        }
    }
}
