//! `netsplit serve`: serves the copy of the web app that is embedded in the binary.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};

use clap::Args;

use crate::{Failure, output};

#[derive(Args)]
pub(crate) struct ServeArgs {
    /// Open the web app in a browser.
    #[arg(long)]
    open: bool,
    /// The port to listen on. The default is the first free port starting at 8080.
    #[arg(long)]
    port: Option<u16>,
    /// The address to listen on. Use 0.0.0.0 to let other machines on the network connect.
    #[arg(long, default_value_t = IpAddr::V4(Ipv4Addr::LOCALHOST))]
    host: IpAddr,
}

/// The path and contents of each file of the web app. `build.rs` generates this table if the `page` feature is on.
#[cfg(feature = "page")]
const WEB_APP_FILES: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page.rs"));
#[cfg(not(feature = "page"))]
const WEB_APP_FILES: &[(&str, &[u8])] = &[];

const NO_WEB_APP: &str = "\
this build of netsplit does not include the web app. To get it, do one of the following:
  - Reinstall with the `page` feature, which needs Node.js. URL is the address of netsplit's Git repository:
      cargo install --locked --git URL netsplit-cli --features page,jit
  - Download a release binary, which includes the web app.
  - In a clone of the repository, run `cargo xtask serve`.";

/// Serves until interrupted.
pub(crate) fn run(args: &ServeArgs) -> Result<(), Failure> {
    if WEB_APP_FILES.is_empty() {
        return Err(Failure::bad_input(NO_WEB_APP));
    }
    let listener = netsplit_serve::listen(args.host, args.port).map_err(Failure::BadInput)?;
    let port = listener.local_addr().map_err(|error| Failure::BadInput(error.to_string()))?.port();
    let browser_host = if args.host.is_unspecified() { IpAddr::V4(Ipv4Addr::LOCALHOST) } else { args.host };
    let url = format!("http://{}/", SocketAddr::new(browser_host, port));
    output::print_line(&format!("netsplit is at {url} (stop with Ctrl-C)"))?;
    if args.open && open::that_detached(&url).is_err() {
        eprintln!("could not start a browser; open the address above manually");
    }
    netsplit_serve::serve(listener, netsplit_serve::Files::embedded(WEB_APP_FILES)).map_err(Failure::Host)
}
