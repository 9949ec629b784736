//! The top bar, which is the same on every screen, and its menu.

use netsplit_lab::i18n::text::{language, raw_message};
use yew::prelude::*;

use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::overlay::{Dialog, Menu};
use crate::session::intent::route::Destination;
use crate::session::intent::ui::UiMsg;
use crate::session::menu::{
    MenuBody, group_heading, item, link_item, menu_button, radio_item, separator, with_key,
};
use crate::session::navigation::address::{LAST_DESIGN_FRAGMENT, WORK_FRAGMENT};
use crate::session::navigation::code::CODE_FRAGMENT;
use crate::session::navigation::manual::contents_url;
use crate::ui::browser;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// Each destination with its URL, and the ids of its icon and its label.
pub const DESTINATIONS: [(Destination, &str, &str, &str); 4] = [
    (Destination::Learn, "#course", "i-book", "site-learn"),
    (Destination::Explore, "#gallery", "i-gallery", "site-explore"),
    (Destination::Build, LAST_DESIGN_FRAGMENT, "i-service", "build-name"),
    (Destination::Code, CODE_FRAGMENT, "i-code", "editor-name"),
];

/// Renders the top bar, and marks the destination that the visitor is in.
pub fn top_bar(ui: &Ui, current: Option<Destination>, dispatch: &Callback<Intent>) -> El {
    // A page that was saved as one file has no home page, so its logo reopens the saved run.
    let home_link = if browser::is_one_file() {
        el("a").attr("href", "?")
    } else {
        el("a").attr("href", "./").emit_instead_of_following(dispatch, UiMsg::GoHome.into())
    };
    let brand = home_link
        .class("brand")
        .attr("aria-label", raw_message("top-brand"))
        .child(icon("i-brand", "i22"))
        .child(el("span").child("netsplit"));
    let link = |(destination, href, _, label_id): (Destination, &'static str, &str, &'static str)| {
        el("a")
            .attr("href", href)
            .optional_attr("aria-current", (current == Some(destination)).then_some("page"))
            .child(raw_message(label_id))
    };
    let manual = contents_url().map(|url| el("a").attr("href", url).child(raw_message("site-manual")));
    let search = menu_button(Menu::Lookup, ui, dispatch)
        .class("site-search")
        .attr("aria-keyshortcuts", "Control+K Meta+K")
        .child(icon("i-search", "i16"))
        .child(el("span").class("full").child(raw_message("site-search-prompt")))
        .child(el("span").class("short").child(raw_message("site-search")))
        .child(el("kbd").attr("aria-hidden", true).child(raw_message("site-search-key")));
    let menu = menu_button(Menu::Site, ui, dispatch).class("btn");
    el("header")
        .class("site")
        .child(brand)
        .child(
            el("nav")
                .attr("aria-label", raw_message("top-nav"))
                .children(DESTINATIONS.map(link))
                .child(manual),
        )
        .child(search)
        .child(menu.child(icon("i-menu", "")).child(raw_message("site-menu")))
}

/// Renders "Download for offline use". A page that was saved as one file, or that Trunk built, has nothing to download.
fn offline_item(dispatch: &Callback<Intent>) -> Option<El> {
    let dispatch = dispatch.clone();
    let open = Callback::from(move |_| {
        dispatch.emit(UiMsg::CloseMenu.into());
        let dispatch = dispatch.clone();
        browser::on_settled(&browser::open_offline_dialog(), move |opened| {
            if opened.is_none() {
                dispatch.emit(UiMsg::ShowToast(raw_message("fetch-failed").to_owned()).into());
            }
        });
    });
    let is_available = !browser::is_one_file() && !browser::asset_url("offline", "").is_empty();
    is_available.then(|| item("i-download", raw_message("offline-title")).on_click(open))
}

/// Renders the top bar's menu. On a phone, it starts with the destinations.
pub fn site_menu(dispatch: &Callback<Intent>) -> MenuBody {
    let destinations =
        DESTINATIONS.map(|(_, href, icon_id, label_id)| link_item(href, icon_id, raw_message(label_id)));
    let manual = contents_url().map(|url| link_item(url, "i-page", raw_message("site-manual")));
    // `web/openfile.js` opens the file picker.
    let open_file = item("i-open", raw_message("file-open"))
        .attr("data-open-file", "")
        .attr("aria-keyshortcuts", "Control+O Meta+O")
        .emit_on_click(dispatch, UiMsg::CloseMenu)
        .child(el("kbd").attr("aria-hidden", true).child(raw_message("file-open-keys")));
    let help = item("i-help", raw_message("top-help"));
    let current_language = language();
    let language_item = |(code, name): &(String, String)| {
        radio_item(*code == current_language, name)
            .attr("lang", code)
            .emit_on_click(dispatch, UiMsg::SetLanguage(code.clone()))
    };
    let items = fragment()
        .child(
            el("div")
                .class("phone-only")
                .attr("role", "group")
                .children(destinations)
                .child(manual)
                .child(separator()),
        )
        .child(link_item(WORK_FRAGMENT, "i-edit", raw_message("work-title")))
        .child(open_file)
        .child(offline_item(dispatch))
        .child(link_item("#glossary", "i-list", raw_message("pages-glossary")))
        .child(item("i-theme", raw_message("pages-theme")).emit_on_click(dispatch, UiMsg::ToggleTheme))
        .child(with_key(help.emit_on_click(dispatch, UiMsg::SetDialog(Some(Dialog::Help))), "?"))
        .child(separator())
        .child(group_heading(raw_message("language-choice")))
        .children(crate::ui::language::available().iter().map(language_item));
    MenuBody::list(raw_message("site-menu"), items)
}
