//! Opens the share dialog, and saves the run as a page.

use netsplit_lab::i18n::text::{translate, translate_count};

use super::model::{ShareInfo, ShareTab};
use super::standalone;
use crate::author::embed::Content;
use crate::inspect::sheets::model::cap_systems;
use crate::session::context::Context;
use crate::session::intent::overlay::Dialog;
use crate::session::intent::ui::UiMsg;
use crate::session::navigation::address;
use crate::session::navigation::dialog::set_dialog;
use crate::session::navigation::history::{keeps_history, save_run_to_history, share_link};
use crate::session::run::title::run_title;
use crate::session::settings::params;
use crate::session::simulation::document::LinkTarget;
use crate::ui::browser::{self, StandaloneContents};
use crate::ui::util::format;

/// Downloads the run as a self-contained HTML page and reports the result in a toast.
pub fn export_page(cx: &Context) {
    let dispatch = cx.dispatch.clone();
    let Some(session) = cx.run.session.as_ref() else { return };
    let document = cx.ui.lesson.as_ref().map_or_else(|| session.document(), |lesson| lesson.link_document());
    let mut systems = standalone::required_systems(&document);
    systems.extend(cap_systems(session));
    let contents = StandaloneContents {
        link: &share_link(cx, LinkTarget::Cursor),
        systems: &systems.join(" "),
        gallery_id: document.view.story.as_deref().unwrap_or_default(),
    };
    let stem = format::file_stem(if document.moments.is_empty() { "" } else { &document.title });
    let name = format!("{stem}.html");
    browser::download_page(&contents, name.clone(), move |succeeded| {
        let text_id = if succeeded { "save-page" } else { "save-no-page" };
        dispatch.emit(UiMsg::ShowToast(translate(text_id, &[("name", name.clone())])).into());
    });
}

/// Opens the share dialog and puts the same link in the address bar.
pub fn open_share_dialog(share_info: &mut Option<Box<ShareInfo>>, cx: &mut Context, tab: ShareTab) {
    let Some(session) = cx.run.session.as_mut() else { return };
    // Pause first, so that the link refers to the time on screen.
    session.playback.set_playing(false);
    let (cursor_link, start_link) = (share_link(cx, LinkTarget::Cursor), share_link(cx, LinkTarget::Start));
    let Some(session) = cx.run.session.as_ref() else { return };
    let scenario = session.current_branch_document();
    let algorithm =
        params::algorithm_of(&cx.run.catalog, &cx.run.scenario).map(|algorithm| algorithm.label.clone());
    let scenario_args =
        [("algorithm", algorithm.unwrap_or_default()), ("seed", cx.run.scenario.seed.to_string())];
    let cursor_args = [("time", format::time(session.now())), ("event", session.event_count().to_string())];
    let mut contents = vec![
        ("holds-scenario", translate("holds-seed", &scenario_args)),
        ("label-faults", scenario.faults.len().to_string()),
        ("holds-moment", translate("holds-event", &cursor_args)),
        ("holds-hash", session.trace_hash()),
    ];
    if session.narration.is_edited {
        // The story opens at its start.
        contents.truncate(2);
        contents.push(("story-name", translate_count("story-moments", cx.run.scenario.moments.len() as u64)));
    }
    if session.experiment().document().system.code.is_some() {
        contents.insert(1, ("holds-code", translate("holds-code-version", &[])));
    }
    let story = &cx.run.scenario;
    let info = ShareInfo {
        cursor_url: browser::base_url() + &cursor_link,
        start_url: browser::base_url() + &start_link,
        scenario,
        title: run_title(&cx.run).title,
        embed_content: Content::new(cx.ui.lesson.is_some(), !cx.run.scenario.moments.is_empty()),
        has_request_traces: netsplit_lab::capabilities_of(&cx.run.scenario).traces_requests,
        is_gradable: (cx.ui.lesson.is_some() || story.has_questions() || story.has_predictions())
            && !browser::is_one_file(),
        asks_predictions: story.has_predictions().then(|| story.asks_predictions()),
        opens_at_start: session.narration.is_edited,
        tab,
        contents,
    };
    // A draft keeps the address of its item.
    if keeps_history(cx) && !session.narration.is_edited {
        // The address follows the run from now on, because it matches the history entry.
        save_run_to_history(cx);
        address::show(&cursor_link);
    }
    *share_info = Some(Box::new(info));
    set_dialog(cx, Some(Dialog::Share));
}
