//! Chooses the response to a request.

use std::path::{Component, Path};

use http_body_util::Full;
use hyper::body::{Bytes, Incoming};
use hyper::header::{self, HeaderName};
use hyper::http::response::Builder;
use hyper::{Method, StatusCode};
use percent_encoding::percent_decode_str;

use crate::files::{File, Files};

const PLAIN_TEXT: &str = "text/plain; charset=utf-8";

type Request = hyper::Request<Incoming>;
type Response = hyper::Response<Full<Bytes>>;

pub(crate) fn respond(files: &Files, request: &Request) -> Response {
    if !matches!(*request.method(), Method::GET | Method::HEAD) {
        return plain_text(StatusCode::METHOD_NOT_ALLOWED, "Only GET and HEAD requests are supported.\n");
    }
    let url_path = request.uri().path();
    let Some((path, file)) = resolve(files, url_path) else {
        return plain_text(StatusCode::NOT_FOUND, "File not found.\n");
    };
    // Relative URLs in a folder's index page only resolve correctly if the page's URL ends in a slash.
    if path.ends_with("index.html") && !url_path.ends_with('/') && !url_path.ends_with(".html") {
        let query = request.uri().query().map(|query| format!("?{query}")).unwrap_or_default();
        // With two leading slashes, the folder's name would be taken for a host.
        let location = format!("/{}/{query}", url_path.trim_start_matches('/'));
        return finish(start(StatusCode::MOVED_PERMANENTLY).header(header::LOCATION, location), Bytes::new());
    }
    send_file(request, &path, file)
}

/// Returns the path and the file that a URL's path names. A folder stands for its `index.html`.
fn resolve(files: &Files, url_path: &str) -> Option<(String, File)> {
    let path = percent_decode_str(url_path).decode_utf8().ok()?;
    let path = path.trim_matches('/');
    let stays_inside =
        Path::new(path).components().all(|part| matches!(part, Component::Normal(_) | Component::CurDir));
    if !stays_inside || path.contains(['\\', '\0']) {
        return None;
    }
    let index_page = if path.is_empty() { "index.html".to_owned() } else { format!("{path}/index.html") };
    [path.to_owned(), index_page].into_iter().find_map(|path| files.get(&path).map(|file| (path, file)))
}

fn send_file(request: &Request, path: &str, file: File) -> Response {
    // The tag is weak, because the compressed and the plain form share it.
    let response = start(StatusCode::OK).header(header::ETAG, format!("W/{}", file.etag));
    let is_current = |tag: &str| tag == "*" || tag.trim_start_matches("W/") == file.etag;
    if list_items(request, header::IF_NONE_MATCH).any(is_current) {
        return finish(response.status(StatusCode::NOT_MODIFIED), Bytes::new());
    }
    let response = response.header(header::CONTENT_TYPE, content_type(path));
    match file.gzipped.filter(|_| accepts_gzip(request)) {
        Some(gzipped) => finish(response.header(header::CONTENT_ENCODING, "gzip"), gzipped),
        None => finish(response, file.content),
    }
}

fn accepts_gzip(request: &Request) -> bool {
    list_items(request, header::ACCEPT_ENCODING).any(|coding| {
        let coding = coding.to_ascii_lowercase().replace([' ', '\t'], "");
        let (name, weight) = coding.split_once(";q=").unwrap_or((&coding, "1"));
        name == "gzip" && weight.parse().is_ok_and(|weight: f64| weight > 0.0)
    })
}

/// Returns the items of a header whose value is a comma-separated list.
fn list_items(request: &Request, name: HeaderName) -> impl Iterator<Item = &str> {
    let values = request.headers().get_all(name).into_iter().filter_map(|value| value.to_str().ok());
    values.flat_map(|value| value.split(',')).map(str::trim)
}

fn plain_text(status: StatusCode, text: &'static str) -> Response {
    finish(start(status).header(header::CONTENT_TYPE, PLAIN_TEXT), text.into())
}

/// Starts a response with the headers that all of them have.
fn start(status: StatusCode) -> Builder {
    Builder::new()
        .status(status)
        .header(header::CACHE_CONTROL, "no-cache")
        .header(header::VARY, "Accept-Encoding")
        // A page that is embedded in a sandboxed iframe has an opaque origin.
        .header(header::ACCESS_CONTROL_ALLOW_ORIGIN, "*")
        .header(header::X_CONTENT_TYPE_OPTIONS, "nosniff")
}

fn finish(response: Builder, body: Bytes) -> Response {
    response.body(Full::new(body)).expect("a valid URL or ETag is also a valid header value")
}

fn content_type(path: &str) -> &'static str {
    match path.rsplit_once('.').map_or("", |(_, extension)| extension) {
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "json" | "map" => "application/json; charset=utf-8",
        "webmanifest" => "application/manifest+json; charset=utf-8",
        "wasm" => "application/wasm",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "jpg" | "jpeg" => "image/jpeg",
        "webp" => "image/webp",
        "ico" => "image/x-icon",
        "woff2" => "font/woff2",
        "txt" | "md" | "ftl" | "ts" => PLAIN_TEXT,
        _ => "application/octet-stream",
    }
}
