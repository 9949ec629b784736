//! The bar with the story's title and the ways to share it.

use netsplit_lab::i18n::text::raw_message;

use super::View;
use crate::author::lecture::entry::LectureMsg;
use crate::author::share::model::{ShareMsg, ShareTab};
use crate::author::story_editor::entry::{EditorMsg, Field};
use crate::play::playback::view::history_step;
use crate::session::intent::Intent;
use crate::session::run::undo::HistoryStep;
use crate::session::save_status::run_status;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::{icon, path_icon};

const LINK_ICON: &str =
    "M10 14a4 4 0 0 0 5.7 0l3-3A4 4 0 0 0 13 5.3l-1 1M14 10a4 4 0 0 0-5.7 0l-3 3A4 4 0 0 0 11 18.7l1-1";
const SLIDES_ICON: &str = "M3.5 8h14v11h-14zM7 5h13.5v10";
const VIDEO_ICON: &str = "M3.5 6.5h12v11h-12zM15.5 10.5l5-2.5v8l-5-2.5";

impl View<'_> {
    pub(super) fn bar(&self) -> El {
        let title = self.text(Field::Title, raw_message("run-title"), &self.editor.draft.title);
        let history = |step| {
            let (icon_id, label, _) = history_step(step);
            self.button("btn sq", EditorMsg::Step(step))
                .attr("aria-label", label)
                .attr("title", label)
                .bool_attr("disabled", !self.editor.can_step(step))
                .child(icon(icon_id, ""))
        };
        let output = |symbol: El, label_id, msg: Intent| {
            self.button("btn line", EditorMsg::Share(Box::new(msg)))
                .child(symbol)
                .child(raw_message(label_id))
        };
        let outputs = el("div")
            .class("author-outputs")
            .attr("role", "group")
            .attr("aria-label", raw_message("author-share"))
            .child(el("span").child(raw_message("author-share")))
            .child(output(path_icon(LINK_ICON), "share-link", ShareMsg::Open(ShareTab::Link).into()))
            .child(output(icon("i-embed", ""), "share-embed", ShareMsg::Open(ShareTab::Embed).into()))
            .child(output(path_icon(SLIDES_ICON), "author-slides", LectureMsg::OpenSlides.into()))
            .child(output(path_icon(VIDEO_ICON), "author-video", LectureMsg::OpenVideo.into()))
            .child(output(icon("i-download", ""), "share-file", ShareMsg::Open(ShareTab::File).into()));
        el("section")
            .class("run-bar author-bar")
            .attr("aria-label", raw_message("run-bar"))
            .child(el("h1").class("sr").child(raw_message("author-name")))
            .child(
                el("div")
                    .class("author-title")
                    .child(el("label").child(title).child(icon("i-edit", "i14")))
                    .child(run_status(&self.cx.ui)),
            )
            .children([HistoryStep::Undo, HistoryStep::Redo].map(history))
            .child(
                self.button("btn", EditorMsg::Close)
                    .child(icon("i-left", ""))
                    .child(raw_message("author-close")),
            )
            .child(
                self.button("btn line", EditorMsg::Preview)
                    .child(icon("i-play", ""))
                    .child(raw_message("share-preview")),
            )
            .child(outputs)
    }
}
