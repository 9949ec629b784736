//! `netsplit serve`: the page, out of this very program.

use std::net::{IpAddr, Ipv4Addr};

use crate::{Failure, output};

/// What `serve` understands.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// Open the page in the browser.
    #[arg(long)]
    open: bool,
    /// The port; without it the first free one from 8080 on.
    #[arg(long)]
    port: Option<u16>,
    /// The address to listen at. Others on the network see the page only if this says so (0.0.0.0).
    #[arg(long, default_value_t = IpAddr::V4(Ipv4Addr::LOCALHOST))]
    host: IpAddr,
}

/// The page's files, where the program was built with them.
#[cfg(feature = "page")]
const PAGE: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page.rs"));
#[cfg(not(feature = "page"))]
const PAGE: &[(&str, &[u8])] = &[];

/// Serves until interrupted.
pub(crate) fn run(arguments: &Arguments) -> Result<(), Failure> {
    if PAGE.is_empty() {
        let how = "this netsplit was built without its page. In the source tree `cargo xtask serve` makes and serves it; \
                   `cargo xtask build`, then `cargo build --release -p netsplit-cli --features page`, puts it in here.";
        return Err(Failure::Input(how.to_owned()));
    }
    let listener = netsplit_serve::listen(arguments.host, arguments.port).map_err(Failure::Input)?;
    let port = listener.local_addr().map_err(|error| Failure::Input(error.to_string()))?.port();
    let seen = if arguments.host.is_unspecified() { IpAddr::V4(Ipv4Addr::LOCALHOST) } else { arguments.host };
    let address = format!("http://{}/", std::net::SocketAddr::new(seen, port));
    output::line(&format!("netsplit is at {address} (stop with Ctrl-C)"))?;
    if arguments.open && open::that_detached(&address).is_err() {
        eprintln!("no browser could be opened: open that address yourself");
    }
    netsplit_serve::serve(&listener, netsplit_serve::Packed(PAGE));
    Ok(())
}
