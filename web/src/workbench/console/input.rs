//! Saves the text that has been typed but not run with the script, and restores it when the script reopens.

use netsplit_lab::run::script::{ScriptFormat, Statement};
use netsplit_lab::scenario::Scenario;
use serde_json::{Value, json};

use super::editor::Editor;
use super::entry::Field;
use super::model::Prompt;
use super::screen::Console;
use crate::session::context::Context;
use crate::session::navigation::autosave;
use crate::session::work::item::Kind;

impl Console {
    pub(super) fn save_input(&mut self, cx: &mut Context) {
        let prompts: Vec<&str> = self.prompts.iter().map(|prompt| prompt.text.as_str()).collect();
        let editor = self.editor.as_ref().filter(|editor| editor.is_changed()).map(|editor| {
            let statements: Value = editor.statements.iter().map(|it| json!([it.node, it.text])).collect();
            json!({ "setup": editor.setup, "statements": statements })
        });
        let statements = ScriptFormat::of(&cx.run.scenario).map(|format| format.statements(&cx.run.scenario));
        let texts: Vec<String> =
            statements.into_iter().flatten().map(|(_, statement)| statement.text).collect();
        autosave::save_input(
            cx,
            Kind::Script,
            json!({ "prompts": prompts, "script_editor": editor, "script_paste": self.paste }),
            &texts.join("; "),
        );
        self.history_id.clone_from(&cx.ui.history_id);
    }

    /// Returns whether the open item has a script or a draft that another script must not replace.
    pub(super) fn has_saved_script(&self, cx: &Context) -> bool {
        let has_draft = self.editor.as_ref().is_some_and(Editor::is_changed);
        autosave::is_saved_work(cx) || (has_draft && autosave::open_item(cx).is_some())
    }

    /// Starts another item if `text` overwrites saved text in a dialog. Retyping a statement is an ordinary edit.
    pub(super) fn keep_overwritten_text(&mut self, field: Field, text: &str, cx: &mut Context) {
        let is_retyped = matches!(field, Field::Statement(_)) && text.chars().count() <= 1;
        if field == Field::Paste {
            autosave::keep_overwritten_text(cx, &self.paste, text);
        } else if !is_retyped
            && self.has_saved_script(cx)
            && let Some(saved) = self.editor.as_mut().and_then(|editor| editor.field(field))
        {
            autosave::keep_overwritten_text(cx, saved, text);
        }
    }

    /// Shows the saved input, if another run has opened.
    pub(super) fn restore_input(&mut self, format: ScriptFormat, document: &Scenario, cx: &Context) {
        if self.history_id == cx.ui.history_id {
            return;
        }
        self.history_id.clone_from(&cx.ui.history_id);
        let fields = autosave::open_item(cx).map(|item| item.fields).unwrap_or_default();
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        for (index, prompt) in self.prompts.iter_mut().enumerate() {
            *prompt = Prompt::default();
            prompt.text = text(&fields["prompts"][index]);
        }
        self.paste = text(&fields["script_paste"]);
        let editor = &fields["script_editor"];
        self.editor = editor["statements"].as_array().map(|statements| {
            let mut draft = Editor::new(format, document);
            draft.setup = text(&editor["setup"]);
            draft.statements =
                statements.iter().map(|it| Statement::new(text(&it[0]), text(&it[1]))).collect();
            draft
        });
    }
}
