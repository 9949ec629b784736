//! What the dialogs that hand out a link, a snippet or a package have in common.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::share::is_local_url;

use super::dom::{El, el};
use super::icons::icon;
use crate::ui::browser;

/// The attributes of a snippet's iframe. The HTTP cache and the reader's progress need `allow-same-origin`, which
/// `web/boot.js` removes if it would give the embed access to the host page.
/// "Open in netsplit" needs the popups, and "Copy result link" needs the clipboard.
pub(crate) const IFRAME_PERMISSIONS: &str = concat!(
    "sandbox=\"allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox\" ",
    "allow=\"clipboard-write\""
);

/// Renders a warning if the page's address, to which everything shared points, works only on this computer.
pub(crate) fn local_address_warning() -> Option<El> {
    let site = Some(browser::base_url()).filter(|site| is_local_url(site))?;
    let text = el("span").child(translate("share-local-address", &[("site", site)]));
    Some(el("p").class("local-address").child(icon("i-warn", "i16 c-warn")).child(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_this_computer_can_reach_a_loopback_address_or_a_file() {
        let local = [
            "localhost:8080",
            "LOCALHOST",
            "site.localhost",
            "127.0.0.1:80",
            "127.1.2.3",
            "[::1]:3000",
            "0.0.0.0",
        ];
        for host in local {
            assert!(is_local_url(&format!("http://{host}/netsplit/")), "{host}");
        }
        assert!(is_local_url("file:///course/index.html"));
        for host in
            ["example.org", "localhost.example.org", "127.example.org", "192.168.1.5:8080", "[2001:db8::1]"]
        {
            assert!(!is_local_url(&format!("https://{host}/localhost/")), "{host}");
        }
    }
}
