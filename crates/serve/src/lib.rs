//! A minimal HTTP server for the page's static files.
//!
//! `cargo xtask serve` serves a [`Folder`], and `netsplit serve` serves the files [`Packed`] into its binary.
//! Only GET and HEAD are supported. Responses allow any origin (CORS), because a page embedded in a sandboxed
//! iframe has an opaque origin.

mod compression;

use std::borrow::Cow;
use std::fs;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{IpAddr, TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use compression::GzipCache;

/// The first port to try if none is specified.
const FIRST_PORT: u16 = 8080;
/// The maximum length of a request line or a header.
const MAX_LINE_BYTES: u64 = 16 * 1024;
const PLAIN_TEXT: &str = "text/plain; charset=utf-8";

/// A source of files to serve.
pub trait Files: Send + Sync + 'static {
    /// Returns the content of a file, if it exists. `path` is relative, like `static/css/tokens.css`, and
    /// contains no `..`.
    fn content(&self, path: &str) -> Option<Cow<'_, [u8]>>;

    /// Returns whether the files never change. The server then compresses each one once, and keeps the result.
    fn is_immutable(&self) -> bool {
        false
    }
}

/// The files in a directory. Symbolic links that point outside it are not followed.
pub struct Folder(pub PathBuf);

impl Files for Folder {
    fn content(&self, path: &str) -> Option<Cow<'_, [u8]>> {
        let file = self.0.join(path).canonicalize().ok()?;
        let folder = self.0.canonicalize().ok()?;
        if !file.starts_with(folder) || !file.is_file() {
            return None;
        }
        fs::read(file).ok().map(Cow::Owned)
    }
}

/// Files embedded in the executable, as `(path, content)`.
pub struct Packed(pub &'static [(&'static str, &'static [u8])]);

impl Files for Packed {
    fn content(&self, path: &str) -> Option<Cow<'_, [u8]>> {
        self.0.iter().find(|(name, _)| *name == path).map(|(_, content)| Cow::Borrowed(*content))
    }

    fn is_immutable(&self) -> bool {
        true
    }
}

/// Binds to `port`, or to the first free port from 8080 to 8179 if none is given.
///
/// # Errors
/// Returns a message for the user if the port is unavailable or no port is free.
pub fn listen(address: IpAddr, port: Option<u16>) -> Result<TcpListener, String> {
    let bind = |port| TcpListener::bind((address, port));
    match port {
        Some(port) => bind(port).map_err(|error| format!("could not listen on port {port}: {error}")),
        None => (FIRST_PORT..FIRST_PORT + 100).find_map(|port| bind(port).ok()).ok_or_else(|| {
            format!("could not find a free port starting at {FIRST_PORT}; choose one with --port")
        }),
    }
}

/// Serves `files` until the process exits, with one thread per connection.
pub fn serve(listener: &TcpListener, files: impl Files) {
    let (files, cache) = (Arc::new(files), Arc::new(GzipCache::default()));
    for stream in listener.incoming().flatten() {
        let (files, cache) = (files.clone(), cache.clone());
        std::thread::spawn(move || {
            // Browsers often disconnect in the middle of a response, so I/O errors are not worth reporting.
            let _ = handle_connection(stream, &*files, &cache);
        });
    }
}

/// Responds to requests until the client closes the connection or is idle for 30 seconds.
fn handle_connection(stream: TcpStream, files: &impl Files, cache: &GzipCache) -> io::Result<()> {
    stream.set_read_timeout(Some(Duration::from_secs(30)))?;
    stream.set_nodelay(true)?;
    let mut reader = BufReader::new(stream.try_clone()?);
    let mut writer = stream;
    while let Some(request_line) = read_line(&mut reader)? {
        let mut accepts_gzip = false;
        while let Some(header) = read_line(&mut reader)?.filter(|header| !header.is_empty()) {
            accepts_gzip |= compression::accepts_gzip(&header);
        }
        let mut parts = request_line.split(' ');
        let method = parts.next().unwrap_or_default();
        let target = parts.next().unwrap_or_default();
        let Response { status, path, redirect, body } = respond(files, method, target);
        let content_type = path.as_deref().map_or(PLAIN_TEXT, content_type);
        let compressed =
            path.filter(|_| accepts_gzip && files.is_immutable()).and_then(|path| cache.get(&path, &body));
        let encoding = if compressed.is_some() { "Content-Encoding: gzip\r\n" } else { "" };
        let body = compressed.as_deref().unwrap_or(&body);
        let location = redirect.map(|url| format!("Location: {url}\r\n")).unwrap_or_default();
        write!(
            writer,
            "HTTP/1.1 {status}\r\nContent-Type: {content_type}\r\nContent-Length: {}\r\n\
             Cache-Control: no-cache\r\nVary: Accept-Encoding\r\n{encoding}{location}\
             Access-Control-Allow-Origin: *\r\nX-Content-Type-Options: nosniff\r\n\r\n",
            body.len()
        )?;
        if method != "HEAD" {
            writer.write_all(body)?;
        }
        writer.flush()?;
    }
    Ok(())
}

struct Response<'f> {
    status: &'static str,
    /// The file in the body, or `None` for a message from the server.
    path: Option<String>,
    redirect: Option<String>,
    body: Cow<'f, [u8]>,
}

impl Response<'_> {
    fn plain_text(status: &'static str, text: &'static str) -> Self {
        Self { status, path: None, redirect: None, body: Cow::Borrowed(text.as_bytes()) }
    }
}

fn respond<'f>(files: &'f impl Files, method: &str, target: &str) -> Response<'f> {
    if !matches!(method, "GET" | "HEAD") {
        return Response::plain_text("405 Method Not Allowed", "Only GET and HEAD requests are supported.\n");
    }
    let Some((path, body)) = resolve(files, target) else {
        return Response::plain_text("404 Not Found", "File not found.\n");
    };
    // Relative URLs in a directory's index page only resolve correctly if the page's URL ends in a slash.
    if lacks_trailing_slash(&path, target) {
        let (directory, query) = target.split_at(target.find(['?', '#']).unwrap_or(target.len()));
        let redirect = Some(format!("{directory}/{query}"));
        return Response { redirect, ..Response::plain_text("301 Moved Permanently", "") };
    }
    Response { status: "200 OK", path: Some(path), redirect: None, body }
}

fn read_line(reader: &mut impl BufRead) -> io::Result<Option<String>> {
    let mut line = String::new();
    let bytes_read = reader.take(MAX_LINE_BYTES).read_line(&mut line)?;
    Ok((bytes_read > 0).then(|| line.trim_end().to_owned()))
}

/// Resolves a request target to the path and content of a file, or of a directory's `index.html`. Paths that
/// contain `..` are rejected.
fn resolve<'f>(files: &'f impl Files, target: &str) -> Option<(String, Cow<'f, [u8]>)> {
    let path = percent_decode(target.split(['?', '#']).next()?)?;
    let relative = Path::new(path.trim_start_matches('/'));
    if relative.components().any(|part| !matches!(part, Component::Normal(_) | Component::CurDir)) {
        return None;
    }
    let path = relative.to_str()?.trim_end_matches('/').to_owned();
    let index_page = if path.is_empty() { "index.html".to_owned() } else { format!("{path}/index.html") };
    [path, index_page].into_iter().find_map(|path| files.content(&path).map(|content| (path, content)))
}

/// Returns whether `target`, which resolved to `path`, names a directory without a trailing slash.
fn lacks_trailing_slash(path: &str, target: &str) -> bool {
    let url_path = target.split(['?', '#']).next().unwrap_or_default();
    path.ends_with("index.html") && !url_path.ends_with('/') && !url_path.ends_with(".html")
}

/// Decodes `%XX` escapes. Rejects malformed escapes, invalid UTF-8, backslashes and NUL.
fn percent_decode(path: &str) -> Option<String> {
    let mut bytes = Vec::with_capacity(path.len());
    let mut rest = path.as_bytes();
    while let Some((&first, tail)) = rest.split_first() {
        if first == b'%' {
            let digits = std::str::from_utf8(tail.get(..2)?).ok()?;
            bytes.push(u8::from_str_radix(digits, 16).ok()?);
            rest = &tail[2..];
        } else {
            bytes.push(first);
            rest = tail;
        }
    }
    String::from_utf8(bytes).ok().filter(|path| !path.contains(['\\', '\0']))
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
        "txt" | "md" | "ftl" | "ts" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_outside_the_folder_are_rejected() {
        let folder = Folder(Path::new(env!("CARGO_MANIFEST_DIR")).join("src"));
        assert!(resolve(&folder, "/lib.rs?v=1").is_some());
        assert!(resolve(&folder, "/%6cib.rs").is_some());
        for target in
            ["/../Cargo.toml", "/%2e%2e/Cargo.toml", "//etc/passwd", "/..%2fCargo.toml", "/%", "/a%00", "/"]
        {
            assert!(resolve(&folder, target).is_none(), "{target}");
        }
    }

    #[test]
    fn a_directory_resolves_to_its_index_page() {
        let files = Packed(&[("index.html", b"top"), ("a/index.html", b"a"), ("a/b.wasm", b"b")]);
        let found = |target| {
            resolve(&files, target).map(|(path, content)| (content_type(&path), content.into_owned()))
        };
        assert_eq!(found("/"), Some(("text/html; charset=utf-8", b"top".to_vec())));
        assert_eq!(found("/a/?embed=1"), Some(("text/html; charset=utf-8", b"a".to_vec())));
        assert_eq!(found("/a/b.wasm"), Some(("application/wasm", b"b".to_vec())));
        assert_eq!(found("/a/c"), None);
    }

    #[test]
    fn packed_files_are_compressed_for_clients_that_accept_gzip() {
        const MODULE: &[u8] = &[7; 5000];
        let listener = listen(IpAddr::from([127, 0, 0, 1]), Some(0)).unwrap();
        let address = listener.local_addr().unwrap();
        std::thread::spawn(move || serve(&listener, Packed(&[("a.wasm", MODULE)])));
        for (accepted, is_compressed) in
            [("br, GZIP", true), ("gzip; q=0.5", true), ("gzip;q=0", false), ("br", false)]
        {
            let mut stream = TcpStream::connect(address).unwrap();
            write!(stream, "GET /a.wasm HTTP/1.1\r\nAccept-Encoding: {accepted}\r\n\r\n").unwrap();
            stream.shutdown(std::net::Shutdown::Write).unwrap();
            let mut reader = BufReader::new(stream);
            let headers: Vec<String> =
                std::iter::from_fn(|| read_line(&mut reader).unwrap().filter(|line| !line.is_empty()))
                    .collect();
            let mut body = Vec::new();
            reader.read_to_end(&mut body).unwrap();
            assert!(headers.contains(&format!("Content-Length: {}", body.len())), "{headers:?}");
            assert_eq!(headers.contains(&"Content-Encoding: gzip".to_owned()), is_compressed, "{accepted}");
            if is_compressed {
                flate2::read::GzDecoder::new(&std::mem::take(&mut body)[..]).read_to_end(&mut body).unwrap();
            }
            assert_eq!(body, MODULE);
        }
    }

    #[test]
    fn pipelined_requests_get_their_responses() {
        let listener = listen(IpAddr::from([127, 0, 0, 1]), Some(0)).unwrap();
        let address = listener.local_addr().unwrap();
        std::thread::spawn(move || {
            serve(&listener, Packed(&[("index.html", b"hello"), ("a/index.html", b"a")]))
        });
        let mut stream = TcpStream::connect(address).unwrap();
        stream.write_all(b"GET / HTTP/1.1\r\nHost: x\r\n\r\nPUT / HTTP/1.1\r\n\r\n").unwrap();
        stream.write_all(b"GET /a?embed=1 HTTP/1.1\r\n\r\n").unwrap();
        stream.shutdown(std::net::Shutdown::Write).unwrap();
        let mut responses = String::new();
        stream.read_to_string(&mut responses).unwrap();
        assert!(responses.starts_with("HTTP/1.1 200 OK\r\nContent-Type: text/html"), "{responses}");
        assert!(responses.contains("Access-Control-Allow-Origin: *\r\n"), "{responses}");
        assert!(responses.contains("\r\n\r\nhelloHTTP/1.1 405 "), "{responses}");
        assert!(
            responses.contains("HTTP/1.1 301 ") && responses.contains("\r\nLocation: /a/?embed=1\r\n"),
            "{responses}"
        );
    }
}
