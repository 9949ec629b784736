//! The selected moment's caption and form.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::lesson::{Answer, Question};
use netsplit_lab::scenario::limits;

use super::{View, heading, labeled};
use crate::author::story_editor::draft::DraftMoment;
use crate::author::story_editor::edits::MIN_ANSWERS;
use crate::author::story_editor::entry::{Edit, EditorMsg, Field, Page};
use crate::ui::util::format;
use crate::ui::widgets::controls::{dropdown, option};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::stage::board::view::board_id;

impl View<'_> {
    /// Renders the caption's field, or says what to do while the playhead is between moments.
    pub(super) fn caption(&self) -> El {
        let is_elsewhere = self.editor.selected_time().is_some_and(|time| time != self.now());
        let gap = || el("div").class("author-caption between");
        match self.editor.moment() {
            Some(draft) if !is_elsewhere => {
                let label = raw_message("author-caption");
                let field = self
                    .text(Field::Caption, label, &draft.moment.text)
                    .attr("placeholder", raw_message("author-caption-hint"));
                el("label").class("author-caption").child(el("span").child(label)).child(field)
            }
            _ if self.editor.page != Page::Ending => gap().child(raw_message("author-step-add")),
            _ if self.editor.draft.ending.is_some() => gap().child(raw_message("author-ending-preview")),
            _ => gap().child(raw_message("author-write-ending-hint")),
        }
    }

    pub(super) fn moment_form(&self, index: usize) -> El {
        let draft = &self.editor.draft.moments[index];
        let time =
            self.time_field(&format!("moment-{index}"), draft.time(), self.editor.end(), Edit::MoveMoment);
        let header = el("header")
            .child(el("h2").child(translate("author-moment", &[("number", (index + 1).to_string())])))
            .child(time.attr("aria-label", raw_message("author-time")))
            .child(self.edit_button("btn sm", Edit::Delete).child(raw_message("author-delete")));
        let can_move = !self.session.playback.playing && self.editor.draft.moment_at(self.now()).is_none();
        let move_here = can_move.then(|| {
            let label = translate("author-move", &[("time", format::time(self.now()))]);
            self.edit_button("btn sm line author-move", Edit::MoveMoment(self.now())).child(label)
        });
        let question = draft.active_question();
        let ask = self.toggle("author-ask", question.is_some(), Edit::ToggleQuestion);
        fragment()
            .child(header)
            .child(self.warnings())
            .child(move_here)
            .child(labeled(
                "author-label",
                self.text(Field::Label, raw_message("author-label"), &draft.moment.label)
                    .attr("placeholder", raw_message("author-label-hint")),
            ))
            .child(self.spotlight_section(draft))
            .child(
                el("section")
                    .class("author-question")
                    .child(heading("author-prediction", Some("author-optional")).child(ask))
                    .child(question.map(|question| self.question_fields(question))),
            )
    }

    fn spotlight_section(&self, draft: &DraftMoment) -> El {
        let (dispatch, subjects) = (&self.cx.dispatch, &draft.moment.spotlight.subjects);
        let chip = |(index, id): (usize, &String)| {
            let args = [("name", self.subject_name(id))];
            let name =
                self.edit_button("", Edit::PointAt(index)).attr("title", translate("author-point-at", &args));
            let remove = self.remove_button(
                translate("author-remove", &args),
                EditorMsg::Edit(Edit::ToggleSubject(id.clone())),
            );
            el("span").class("author-chip").child(name.child(&args[0].1)).child(remove)
        };
        // A small or crowded stage has no room to click every node.
        let present = self.cx.run.frame.nodes.iter().filter(|node| node.is_present());
        let others = present.map(|node| &node.name).filter(|name| !subjects.contains(name));
        let add = el("select")
            .class("select sm")
            .attr("aria-label", raw_message("author-add-node"))
            .emit_on_change(dispatch, |name| EditorMsg::Edit(Edit::ToggleSubject(name)))
            .child(option(String::new(), raw_message("author-add-node").to_owned(), true))
            .children(others.map(|name| option(name.clone(), name.clone(), false)));
        let absent = subjects.iter().find(|id| self.is_absent(id)).map(|id| {
            let text = translate("author-absent", &[("name", self.subject_name(id))]);
            el("p").class("author-note").child(icon("i-warn", "i16 c-warn")).child(text)
        });
        let boards = (self.screen.boards.len() > 1).then(|| {
            let current =
                draft.moment.spotlight.board.as_deref().or(board_id(self.stages.stage.renderer.snapshot()));
            let choice =
                |(id, title): &(&str, String)| option((*id).to_owned(), title.clone(), current == Some(id));
            let select = el("select")
                .class("select sm")
                .emit_on_change(dispatch, |id| EditorMsg::Edit(Edit::SetBoard(id)));
            labeled(
                "stage-board",
                dropdown("pick wide", select.children(self.screen.boards.iter().map(choice))),
            )
        });
        let callout =
            self.text(Field::Callout, raw_message("author-callout"), &draft.moment.spotlight.callout);
        let add = dropdown("pick", add.key(subjects.len().to_string()));
        el("section")
            .child(heading("author-spotlight", Some("author-spotlight-hint")))
            .child(el("div").class("author-chips").children(subjects.iter().enumerate().map(chip)).child(add))
            .child(absent)
            .child(labeled("author-callout", callout.attr("placeholder", raw_message("author-callout-hint"))))
            .child(boards)
    }

    fn question_fields(&self, question: &Question) -> El {
        let answer = |(index, answer): (usize, &Answer)| {
            let label = |id| translate(id, &[("number", (index + 1).to_string())]);
            let radio = el("input")
                .attr("type", "radio")
                .attr("name", "correct-answer")
                .attr("aria-label", label("author-correct"))
                .checked(answer.right)
                .on_change(
                    self.cx.dispatch.reform(move |_| EditorMsg::Edit(Edit::MarkCorrect(index)).into()),
                );
            let name = label("author-answer");
            let why = (answer.right || !answer.why.is_empty()).then(|| {
                self.text(Field::Why(index), raw_message("author-why"), &answer.why)
                    .attr("placeholder", raw_message("author-why"))
            });
            let remove = || {
                self.remove_button(label("author-remove-answer"), EditorMsg::Edit(Edit::RemoveAnswer(index)))
            };
            el("div")
                .class("author-answer")
                .child(radio)
                .child(
                    el("div")
                        .child(self.text(Field::Answer(index), &name, &answer.text).attr("placeholder", name))
                        .child(why),
                )
                .child((question.answers.len() > MIN_ANSWERS).then(remove))
        };
        let add = self
            .edit_button("btn sm", Edit::AddAnswer)
            .bool_attr("disabled", question.answers.len() >= limits::ANSWERS)
            .child(icon("i-plus", ""))
            .child(raw_message("author-add-answer"));
        let hint = question
            .answers
            .iter()
            .all(|it| !it.right)
            .then(|| el("small").child(raw_message("author-correct-hint")));
        let text = self.text(Field::Question, raw_message("author-question"), &question.text);
        fragment()
            .child(text.attr("placeholder", raw_message("author-question-hint")))
            .children(question.answers.iter().enumerate().map(answer))
            .child(el("footer").child(add).child(hint))
    }
}
