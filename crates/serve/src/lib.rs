//! Serves the page's static files with `hyper`.
//!
//! `cargo xtask serve` serves a [folder](Files::folder), and `netsplit serve` serves the files
//! [embedded](Files::embedded) in its binary. Every file has an ETag, so a browser downloads it again only after
//! it has changed.
//!
//! # Choice of library
//!
//! `cargo xtask` depends on this crate, and is compiled before anything else can start. The table has each
//! candidate's crates and the CPU time of a clean, unoptimized build, with the fewest features that would do.
//!
//! | Library | Crates | CPU time | Drawback |
//! | --- | --- | --- | --- |
//! | `hyper` 1.13 on `tokio` | 17 | 8 s | Leaves ETags and compression to its caller |
//! | `tower-http` 0.7 on `axum` | 52 | 25 s | Derives ETags from modification times, which embedded files lack |
//! | `tiny_http` 0.12 | 5 | 1 s | Has no ETags or compression either, and never closes an idle connection |

mod files;
mod response;

use std::io;
use std::net::{IpAddr, TcpListener};
use std::sync::Arc;
use std::time::Duration;

use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::net::TcpStream;

pub use files::Files;

/// The first port to try if none is specified.
const FIRST_PORT: u16 = 8080;
/// How long a connection stays open without a request.
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);
/// The pause after failing to accept a connection, as when the process has too many open files.
const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(50);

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

/// Serves `files` until the process exits.
///
/// # Errors
/// Returns a message for the user if the server cannot start.
pub fn serve(listener: TcpListener, files: Files) -> Result<(), String> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime
        .and_then(|runtime| runtime.block_on(accept_connections(listener, Arc::new(files))))
        .map_err(|error| format!("could not start the server: {error}"))
}

async fn accept_connections(listener: TcpListener, files: Arc<Files>) -> io::Result<()> {
    listener.set_nonblocking(true)?;
    let listener = tokio::net::TcpListener::from_std(listener)?;
    loop {
        match listener.accept().await {
            Ok((stream, _)) => {
                tokio::spawn(serve_connection(stream, files.clone()));
            }
            Err(_) => tokio::time::sleep(ACCEPT_RETRY_DELAY).await,
        }
    }
}

async fn serve_connection(stream: TcpStream, files: Arc<Files>) {
    let service = service_fn(|request| {
        let files = files.clone();
        // Reading or compressing a file must not hold up the other connections.
        tokio::task::spawn_blocking(move || response::respond(&files, &request))
    });
    // Browsers often disconnect in the middle of a response, so errors are not worth reporting.
    let _ = stream.set_nodelay(true);
    let _ = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(IDLE_TIMEOUT)
        .half_close(true)
        .title_case_headers(true)
        .serve_connection(TokioIo::new(stream), service)
        .await;
}
