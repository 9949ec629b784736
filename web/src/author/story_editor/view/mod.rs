//! Renders the editor around the stage.

mod bar;
mod ending;
mod moment;
mod picks;
mod player;

use netsplit_lab::Nanos;
use netsplit_lab::i18n::numbers::normalize_input;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::{Duration, limits};
use yew::prelude::*;

use super::editor::Editor;
use super::entry::{Edit, EditorMsg, Field, Page};
use super::issues::{Issue, IssueKind};
use super::screen::EditorScreen;
use crate::session::context::Context;
use crate::session::intent::Intent;
use crate::session::intent::ui::UiMsg;
use crate::session::simulation::Session;
use crate::ui::util::format;
use crate::ui::widgets::controls::{input_value, switch, text_field};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::screen::{Region, Stages};

pub const CAPTION_SELECTOR: &str = ".author-caption textarea";

pub struct View<'a> {
    pub screen: &'a EditorScreen,
    pub editor: &'a Editor,
    pub session: &'a Session,
    pub stages: &'a Stages<'a>,
    pub cx: &'a Context,
}

impl View<'_> {
    pub fn region(&self, region: Region<'_>) -> Option<El> {
        Some(match region {
            Region::RunBar => self.bar(),
            Region::Caption => self.caption(),
            Region::OverStage => self.picks(),
            Region::StoryCard => {
                fragment().child((self.editor.page == Page::Ending).then(|| self.end_card()))
            }
            Region::SidePanel => el("div").class("author-form").child(match self.editor.page {
                Page::Start => self.introduction(),
                Page::Moment(index) => self.moment_form(index),
                Page::Ending => self.ending_form(),
            }),
            Region::Player => self.player(),
            _ => return None,
        })
    }

    /// The playhead's time, or the time that it is moving to.
    fn now(&self) -> Nanos {
        self.session.seek_target.unwrap_or(self.session.now())
    }

    /// Returns a handler that sends the message for an event, if there is one.
    fn handler<E>(&self, to_msg: impl Fn(E) -> Option<Intent> + 'static) -> Callback<E> {
        let dispatch = self.cx.dispatch.clone();
        Callback::from(move |event| to_msg(event).into_iter().for_each(|msg| dispatch.emit(msg)))
    }

    fn button(&self, class: &'static str, msg: EditorMsg) -> El {
        el("button").class(class).emit_on_click(&self.cx.dispatch, msg)
    }

    fn edit_button(&self, class: &'static str, edit: Edit) -> El {
        self.button(class, EditorMsg::Edit(edit))
    }

    fn remove_button(&self, label: String, msg: EditorMsg) -> El {
        self.button("btn sm sq", msg)
            .removes_entry()
            .attr("aria-label", &label)
            .attr("title", label)
            .child(icon("i-x", "i14"))
    }

    fn toggle(&self, label_id: &'static str, is_on: bool, edit: Edit) -> El {
        switch(&raw_message(label_id).to_owned(), is_on)
            .emit_on_click(&self.cx.dispatch, EditorMsg::Edit(edit))
    }

    /// Renders a field that changes the draft with every key.
    fn text(&self, field: Field, label: &str, value: &String) -> El {
        let (tag, max_chars) = match field {
            Field::Title => ("input", limits::LINE_CHARS),
            Field::Label => ("input", limits::LABEL_CHARS),
            Field::Callout => ("input", limits::CALLOUT_CHARS),
            Field::Setting => ("input", limits::NAME_CHARS),
            Field::Question | Field::Answer(_) | Field::Headline | Field::ReplayHeadline => {
                ("textarea", limits::LINE_CHARS)
            }
            _ => ("textarea", limits::TEXT_CHARS),
        };
        // A story shows each text as one paragraph.
        let to_msg = move |event: InputEvent| {
            EditorMsg::Edit(Edit::Type(field, input_value(&event).replace('\n', " "))).into()
        };
        el(tag)
            .class("author-field")
            .attr("aria-label", label.to_owned())
            .attr("maxlength", max_chars as u64)
            .value(value)
            .on_input(self.cx.dispatch.reform(to_msg))
    }

    /// Renders a field for a time up to `latest`.
    fn time_field(&self, key: &str, time: Option<Nanos>, latest: Nanos, to_edit: fn(u64) -> Edit) -> El {
        let to_msg = move |event: Event| -> Intent {
            let text = normalize_input(&input_value(&event));
            match text.parse::<Duration>().or_else(|_| format!("{text}s").parse()) {
                Ok(time) if time.0 <= latest => EditorMsg::Edit(to_edit(time.0)).into(),
                _ => UiMsg::ShowToast(translate("author-bad-time", &[("end", format::time(latest))])).into(),
            }
        };
        text_field(key, time.map(format::time).unwrap_or_default(), self.cx.dispatch.reform(to_msg))
            .class("author-field author-time")
    }

    /// Says why the selected page does not fit the run. What is merely unfinished is left to the moments' cards.
    fn warnings(&self) -> El {
        let warning = |issue: Issue| {
            let confirm =
                || self.edit_button("btn sm line", Edit::Confirm).child(raw_message("author-confirm"));
            let text = el("div")
                .child(el("p").child(issue.text))
                .child((issue.kind == IssueKind::Unchecked).then(confirm));
            el("div").class("author-note").child(issue_icon(issue.kind)).child(text)
        };
        let first =
            self.editor.issues_of(self.editor.page).into_iter().find(|it| it.kind != IssueKind::Unfinished);
        el("div").attr("role", "status").child(first.map(warning))
    }

    fn introduction(&self) -> El {
        let steps = ["author-step-add", "author-step-write", "author-step-share"];
        fragment()
            .child(el("header").child(el("h2").child(raw_message("story-make"))))
            .child(self.warnings())
            .child(el("ol").children(steps.map(|id| el("li").child(raw_message(id)))))
    }
}

fn heading(title_id: &'static str, hint_id: Option<&'static str>) -> El {
    el("h3").child(raw_message(title_id)).child(hint_id.map(|id| el("small").child(raw_message(id))))
}

fn labeled(label_id: &'static str, field: El) -> El {
    el("label").class("author-row").child(raw_message(label_id)).child(field)
}

fn issue_icon(kind: IssueKind) -> El {
    match kind {
        IssueKind::Impossible => icon("i-bad", "i16 c-bad"),
        IssueKind::Unchecked => icon("i-warn", "i16 c-warn"),
        IssueKind::Unfinished => icon("i-edit", "i16"),
    }
}
