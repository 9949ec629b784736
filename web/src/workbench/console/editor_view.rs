//! Renders the dialogs that edit a script and that replace it with a pasted one.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::run::script::SessionState;
use yew::prelude::*;

use super::editor::Editor;
use super::entry::{ConsoleMsg, Control, Field};
use super::screen::Console;
use super::view::{button, text_area};
use crate::session::intent::Intent;
use crate::ui::widgets::controls::{dropdown, input_value, option};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

pub fn dialog(editor: &Editor, sessions: &[SessionState], dispatch: &Callback<Intent>) -> El {
    let rows = (0..editor.statements.len()).map(|index| row(editor, index, sessions, dispatch));
    let add = button("btn line script-add", Control::Add, dispatch).child(icon("i-plus", "i16"));
    let body = el("div")
        .class("body")
        .child(el("h3").child(raw_message("script-setup")))
        .child(el("p").class("script-hint").child(raw_message("script-setup-hint")))
        .child(
            input(editor, Field::Setup, &editor.setup, dispatch)
                .attr("aria-label", raw_message("script-setup")),
        )
        .child(error(editor, Some(Field::Setup)))
        .child(el("h3").child(raw_message("script-statements")))
        .child(el("ol").children(rows))
        .child(add.child(raw_message("script-add")));
    let footer = el("footer")
        .child(el("div").class("grow").child(error(editor, None)))
        .child(button("btn line", Control::Cancel, dispatch).child(raw_message("button-cancel")))
        .child(button("btn solid", Control::Apply, dispatch).child(raw_message("script-apply")));
    fragment().child(body).child(footer)
}

pub fn paste_dialog(console: &Console, dispatch: &Callback<Intent>) -> El {
    let input = text_area(Field::Paste, &console.paste, dispatch)
        .attr("aria-label", raw_message("script-paste-field"))
        .attr("aria-invalid", console.paste_error.is_some());
    let error = console.paste_error.as_ref().map(|it| el("p").class("c-bad").attr("role", "alert").child(it));
    let hint = el("p").class("script-hint").child(raw_message("script-paste-hint"));
    let footer = el("footer")
        .child(el("div").class("grow"))
        .child(button("btn line", Control::Cancel, dispatch).child(raw_message("button-cancel")))
        .child(button("btn solid", Control::RunPaste, dispatch).child(raw_message("script-apply")));
    fragment().child(el("div").class("body").child(hint).child(input).child(error)).child(footer)
}

fn row(editor: &Editor, index: usize, sessions: &[SessionState], dispatch: &Callback<Intent>) -> El {
    let (statement, field) = (&editor.statements[index], Field::Statement(index));
    let label = |id| translate(id, &[("number", (index + 1).to_string())]);
    let on_change = move |event: Event| ConsoleMsg::Type(Field::Session(index), input_value(&event)).into();
    let session = el("select")
        .class("select")
        .attr("aria-label", label("script-session-of"))
        .on_change(dispatch.reform(on_change))
        .children(
            sessions.iter().map(|it| option(it.node.clone(), it.label.clone(), it.node == statement.node)),
        );
    let tool = |id, control, icon_id| {
        let button =
            el("button").class(format!("btn sq {id}")).emit_on_click(dispatch, ConsoleMsg::Press(control));
        button.attr("aria-label", label(id)).attr("title", label(id)).child(icon(icon_id, "i16"))
    };
    // A disabled button would lose the focus when its statement reaches an end of the list.
    let up = tool("script-up", Control::MoveUp(index), "i-up").attr("aria-disabled", index == 0);
    let down = tool("script-down", Control::MoveDown(index), "i-down")
        .attr("aria-disabled", index + 1 == editor.statements.len());
    el("li")
        .class(if index == editor.current { "current" } else { "" })
        .optional_attr(
            "data-session",
            sessions.iter().position(|it| it.node == statement.node).map(|it| it as u64),
        )
        .child(el("small").child((index + 1).to_string()))
        .child(dropdown("pick", session))
        .child(input(editor, field, &statement.text, dispatch).attr("aria-label", label("script-statement")))
        .child(up)
        .child(down)
        .child(tool("script-remove", Control::Remove(index), "i-x").removes_entry())
        .child(error(editor, Some(field)))
}

fn input(editor: &Editor, field: Field, text: &String, dispatch: &Callback<Intent>) -> El {
    text_area(field, text, dispatch).attr("aria-invalid", error(editor, Some(field)).is_some())
}

fn error(editor: &Editor, field: Option<Field>) -> Option<El> {
    let (_, reason) = editor.error.as_ref().filter(|(invalid, _)| *invalid == field)?;
    Some(el("p").class("c-bad").attr("role", "alert").child(reason))
}
