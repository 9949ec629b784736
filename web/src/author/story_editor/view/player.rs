//! The timeline with a draggable marker for each moment, and the row of cards below it.

use std::cell::Cell;

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::limits;
use web_sys::Element;
use yew::prelude::*;

use super::{View, issue_icon};
use crate::author::story_editor::draft::DraftMoment;
use crate::author::story_editor::entry::{Edit, EditorMsg, Page};
use crate::author::story_editor::issues::IssueKind;
use crate::play::playback::view::player;
use crate::play::timeline::compact::compact_timeline;
use crate::session::context::Context;
use crate::session::intent::playback::PlaybackMsg;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// A shorter movement is part of a click (px).
const DRAG_THRESHOLD: i32 = 4;

thread_local! {
    /// The x coordinate at which a marker was pressed, until the pointer has moved far enough to drag it.
    static PRESSED_AT: Cell<Option<i32>> = const { Cell::new(None) };
}

impl View<'_> {
    pub(super) fn player(&self) -> El {
        let (Context { run, ui, dispatch, .. }, refs) = (self.cx, &self.stages.surfaces.refs);
        let moments = || self.editor.draft.moments.iter().enumerate();
        let markers = moments().filter_map(|(index, moment)| self.marker(index, moment));
        let timeline = compact_timeline(run, ui, &|_| None, refs, dispatch).children(markers);
        let add = self
            .edit_button("btn solid", Edit::AddMoment(self.now()))
            .bool_attr("disabled", self.editor.draft.moments.len() >= limits::MOMENTS)
            .child(icon("i-plus", ""))
            .child(raw_message("author-add"));
        let cards = moments().map(|(index, moment)| self.moment_card(index, moment));
        fragment()
            .child(
                el("div")
                    .class("author-player")
                    .child(player(run, ui, timeline, refs, dispatch))
                    .child(self.end_button())
                    .child(add),
            )
            .child(el("div").class("author-cards").child(el("div").children(cards)).child(self.ending_card()))
    }

    /// Renders the button that ends the story at the playhead, or that brings back the rest of the run.
    fn end_button(&self) -> El {
        let (draft, now) = (&self.editor.draft, self.now());
        if draft.end_at.is_some() {
            return self.edit_button("btn line", Edit::EndAt(None)).child(raw_message("author-whole-run"));
        }
        let has_begun = draft.moments.iter().filter_map(DraftMoment::time).any(|time| time <= now);
        self.edit_button("btn line", Edit::EndAt(Some(now)))
            .bool_attr("disabled", !has_begun || now >= self.editor.end())
            .child(icon("i-flag", ""))
            .child(raw_message("author-end-here"))
    }

    /// Renders a marker. It is only for pointers, because the moment's card and its time field do the same.
    fn marker(&self, index: usize, moment: &DraftMoment) -> Option<El> {
        let (end, page) = (self.cx.run.timeline_end, Page::Moment(index));
        let time = moment.time().filter(|time| *time <= end && !moment.is_missed)?;
        let dispatch = self.cx.dispatch.clone();
        let on_down = Callback::from(move |event: PointerEvent| {
            event.stop_propagation();
            let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
            PRESSED_AT.set(Some(event.client_x()));
            dispatch.emit(PlaybackMsg::SetScrubbing(true).into());
            dispatch.emit(EditorMsg::Select(page).into());
        });
        let on_move = self.handler(move |event: PointerEvent| {
            event.stop_propagation();
            let marker: Element = event.target_unchecked_into();
            let is_click = PRESSED_AT.get().is_some_and(|x| (x - event.client_x()).abs() < DRAG_THRESHOLD);
            let track = marker
                .parent_element()
                .filter(|_| !is_click && marker.has_pointer_capture(event.pointer_id()))?;
            PRESSED_AT.set(None);
            let bounds = track.get_bounding_client_rect();
            let share = ((f64::from(event.client_x()) - bounds.left()) / bounds.width()).clamp(0.0, 1.0);
            Some(EditorMsg::Edit(Edit::MoveMoment(end / 1000 * (share * 1000.0).round() as u64)).into())
        });
        let marker = el("span")
            .class(if self.editor.page == page { "author-number on" } else { "author-number" })
            .attr("aria-hidden", true)
            .attr("title", raw_message("author-drag"))
            .attr("data-css", format!("left:{:.2}%", 100.0 * time as f64 / end as f64))
            // The timeline ends the drag.
            .on_pointer(on_down, on_move, Callback::noop());
        Some(marker.child((index + 1).to_string()))
    }

    fn moment_card(&self, index: usize, draft: &DraftMoment) -> El {
        let number = (index + 1).to_string();
        let name = match draft.moment.label.as_str() {
            "" => translate("author-moment", &[("number", number.clone())]),
            label => label.to_owned(),
        };
        let title = el("b")
            .child(el("span").child(name))
            .child(draft.active_question().map(|_| icon("i-help", "i14")))
            .child(draft.time().map(|time| el("small").child(format::duration(time))));
        self.card(
            Page::Moment(index),
            el("span").class("author-number").child(number),
            title,
            &draft.moment.text,
        )
    }

    fn ending_card(&self) -> El {
        let (title_id, text) = match self.editor.composed.story.ending.as_deref() {
            Some(ending) => ("author-ending", ending.headline.clone()),
            None => ("author-write-ending", raw_message("author-write-ending-hint").to_owned()),
        };
        self.card(
            Page::Ending,
            icon("i-flag", ""),
            el("b")
                .child(el("span").child(raw_message(title_id)))
                .child(el("small").child(format::duration(self.editor.end()))),
            &text,
        )
    }

    fn card(&self, page: Page, symbol: El, title: El, text: &String) -> El {
        let is_selected = self.editor.page == page;
        let issue = self
            .editor
            .issues_of(page)
            .into_iter()
            .find(|it| it.kind != IssueKind::Unfinished || !is_selected);
        let summary = match issue {
            Some(issue) => el("span").class("author-issue").child(issue_icon(issue.kind)).child(issue.text),
            None => el("span").child(text),
        };
        self.button("author-card", EditorMsg::Select(page))
            .attr("aria-current", is_selected)
            .child(symbol)
            .child(title)
            .child(summary)
    }
}
