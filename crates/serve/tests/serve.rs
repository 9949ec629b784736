//! Tests the server over TCP.

use std::fs;
use std::io::{Read as _, Write as _};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpStream};

use netsplit_serve::{Files, listen, serve};

const MODULE: &[u8] = &[7; 5000];
const SITE: &[(&str, &[u8])] = &[("index.html", b"top"), ("a/index.html", b"a"), ("a/b.wasm", MODULE)];

struct Response {
    head: String,
    /// Everything after the first head.
    body: Vec<u8>,
}

impl Response {
    fn status(&self) -> &str {
        self.head.split(' ').nth(1).unwrap()
    }

    fn header(&self, name: &str) -> Option<&str> {
        let mut headers = self.head.lines().filter_map(|line| line.split_once(": "));
        headers.find(|(other, _)| other.eq_ignore_ascii_case(name)).map(|(_, value)| value)
    }
}

fn start(files: Files) -> SocketAddr {
    let listener = listen(Ipv4Addr::LOCALHOST.into(), Some(0)).unwrap();
    let address = listener.local_addr().unwrap();
    std::thread::spawn(move || serve(listener, files));
    address
}

fn send(server: SocketAddr, requests: &str) -> Response {
    let mut stream = TcpStream::connect(server).unwrap();
    stream.write_all(requests.as_bytes()).unwrap();
    stream.shutdown(Shutdown::Write).unwrap();
    let mut bytes = Vec::new();
    stream.read_to_end(&mut bytes).unwrap();
    let body = bytes.split_off(bytes.windows(4).position(|window| window == b"\r\n\r\n").unwrap() + 4);
    Response { head: String::from_utf8(bytes).unwrap(), body }
}

fn get(server: SocketAddr, target: &str) -> Response {
    send(server, &format!("GET {target} HTTP/1.1\r\n\r\n"))
}

fn get_with(server: SocketAddr, target: &str, header: &str) -> Response {
    send(server, &format!("GET {target} HTTP/1.1\r\n{header}\r\n\r\n"))
}

#[test]
fn an_unchanged_file_is_not_sent_again() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("index.html"), "top").unwrap();
    let servers = [start(Files::embedded(SITE)), start(Files::folder(folder.path().into()))];
    let etags = servers.map(|server| get(server, "/").header("ETag").unwrap().to_owned());
    for (server, etag) in servers.into_iter().zip(&etags) {
        for tags in [etag.as_str(), &format!("\"other\", {etag}"), "*"] {
            let response = get_with(server, "/", &format!("If-None-Match: {tags}"));
            assert_eq!((response.status(), response.header("ETag")), ("304", Some(etag.as_str())));
            assert_eq!(response.header("Access-Control-Allow-Origin"), Some("*"));
            assert!(response.body.is_empty());
        }
    }

    fs::write(folder.path().join("index.html"), "changed").unwrap();
    let next_release = start(Files::embedded(&[("index.html", b"changed")]));
    for (server, etag) in [next_release, servers[1]].into_iter().zip(&etags) {
        assert_eq!(get_with(server, "/", &format!("If-None-Match: {etag}")).body, b"changed");
    }
}

#[test]
fn only_files_inside_the_folder_are_served() {
    let parent = tempfile::tempdir().unwrap();
    let (site, outside) = (parent.path().join("site"), parent.path().join("outside.txt"));
    fs::create_dir(&site).unwrap();
    fs::write(site.join("a.txt"), "a").unwrap();
    fs::write(&outside, "outside").unwrap();
    #[cfg(unix)]
    std::os::unix::fs::symlink(&outside, site.join("link.txt")).unwrap();
    let server = start(Files::folder(site));
    assert_eq!(get(server, "/%61.txt?v=1").body, b"a");
    for target in
        ["/../outside.txt", "/%2e%2e/outside.txt", "/..%2foutside.txt", "/link.txt", "/%", "/a%00", "/"]
    {
        assert_eq!(get(server, target).status(), "404", "{target}");
    }
}

#[test]
fn a_folder_redirects_to_its_index_page() {
    let server = start(Files::embedded(SITE));
    for target in ["/a?embed=1", "//a?embed=1"] {
        let redirect = get(server, target);
        assert_eq!((redirect.status(), redirect.header("Location")), ("301", Some("/a/?embed=1")));
    }
    let page = get(server, "/a/?embed=1");
    assert_eq!(page.header("Content-Type"), Some("text/html; charset=utf-8"));
    assert_eq!(page.header("Cache-Control"), Some("no-cache"));
    assert_eq!(page.body, b"a");
}

#[test]
fn embedded_files_are_compressed_for_clients_that_accept_gzip() {
    let server = start(Files::embedded(SITE));
    for (accepted, is_compressed) in
        [("br, GZIP", true), ("gzip; q=0.5", true), ("gzip;q=0", false), ("br", false)]
    {
        let response = get_with(server, "/a/b.wasm", &format!("Accept-Encoding: {accepted}"));
        assert_eq!(response.header("Content-Encoding"), is_compressed.then_some("gzip"), "{accepted}");
        let mut content = response.body;
        if is_compressed {
            flate2::read::GzDecoder::new(&std::mem::take(&mut content)[..])
                .read_to_end(&mut content)
                .unwrap();
        }
        assert_eq!(content, MODULE);
    }
}

#[test]
fn head_gets_only_the_headers_and_other_methods_are_refused() {
    let response =
        send(start(Files::embedded(SITE)), "HEAD /a/b.wasm HTTP/1.1\r\n\r\nPUT / HTTP/1.1\r\n\r\n");
    assert_eq!(response.header("Content-Type"), Some("application/wasm"));
    assert_eq!(response.header("Content-Length"), Some("5000"));
    assert!(response.body.starts_with(b"HTTP/1.1 405 "));
}

#[test]
fn a_stalled_client_does_not_hold_up_the_others() {
    let folder = tempfile::tempdir().unwrap();
    // The file is larger than a socket's buffers.
    fs::write(folder.path().join("large"), vec![0; 32 << 20]).unwrap();
    fs::write(folder.path().join("small"), "small").unwrap();
    let server = start(Files::folder(folder.path().into()));
    let _stalled = ["", "GET /sm", "GET /large HTTP/1.1\r\n\r\n"].map(|sent| {
        let mut stream = TcpStream::connect(server).unwrap();
        stream.write_all(sent.as_bytes()).unwrap();
        stream
    });
    assert_eq!(get(server, "/small").body, b"small");
}
