//! The code screen's buttons in the run's bar or the tool row, and its menu items.

use netsplit_lab::i18n::text::{raw_message, translate};

use super::editor::is_drawer;
use super::model::{CodeMsg, TaskChoice};
use super::page::Page;
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Drawer, Menu};
use crate::session::intent::ui::UiMsg;
use crate::session::menu::{item, menu_button, radio_item};
use crate::session::navigation::code::task::Task;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// The message id of the title of the menu that lists the exercises.
pub const EXERCISES_MENU: &str = "editor-choose";

/// Returns whether the [`buttons`] go into the tool row, because the run's bar has no room for them.
pub fn uses_tool_row(page: &Page<'_>) -> bool {
    page.ui.mode != Mode::Embed && is_drawer(page.ui)
}

/// Renders the buttons for the editor, the instructions and the exercises. A recording has none of them.
pub fn buttons(page: &Page<'_>) -> Option<El> {
    let Page { workspace, ui, .. } = page;
    workspace.draft.as_ref()?;
    // A narrow embed hides the labels.
    let labeled = |button: El, icon_id, label_id, is_open: bool| {
        let label = raw_message(label_id);
        let button = button.attr("aria-label", label).attr("aria-expanded", is_open);
        button.child(icon(icon_id, "")).child(el("span").class("word").child(label))
    };
    let is_editor_open = !is_drawer(ui) || ui.is_drawer_open(Drawer::Rail);
    let editor = page.button("btn rail-open", UiMsg::ToggleDrawer(Drawer::Rail));
    let instructions = page.button("btn code-action", CodeMsg::ToggleInstructions);
    let shows_instructions = is_editor_open && workspace.layout.shows_instructions;
    Some(
        fragment()
            .child(is_drawer(ui).then(|| labeled(editor, "i-code", "editor-open", is_editor_open)))
            .child(labeled(instructions, "i-book", "editor-instructions", shows_instructions))
            .child((ui.mode != Mode::Embed).then(|| exercises_button(page))),
    )
}

fn exercises_button(page: &Page<'_>) -> El {
    let tasks = page.workspace.choices.iter().map(|choice| &choice.task);
    let mut exercises = tasks.filter(|task| matches!(task, Task::Exercise(_)));
    let count = exercises.clone().count();
    let label = match exercises.position(|task| *task == page.workspace.task) {
        Some(index) => {
            translate("editor-position", &[("number", (index + 1).to_string()), ("of", count.to_string())])
        }
        None => translate(EXERCISES_MENU, &[]),
    };
    let button = menu_button(Menu::Screen(EXERCISES_MENU), page.ui, page.dispatch).class("btn code-action");
    button.child(label).child(icon("i-down", "i14"))
}

pub fn exercise_items(page: &Page<'_>) -> El {
    fragment().children(page.workspace.choices.iter().map(|TaskChoice { task, label }| {
        let is_open = *task == page.workspace.task;
        let msg: Intent =
            if is_open { UiMsg::CloseMenu.into() } else { CodeMsg::OpenTask(task.key()).into() };
        radio_item(is_open, label).emit_on_click(page.dispatch, msg)
    }))
}

pub fn export_item(page: &Page<'_>) -> Option<El> {
    page.workspace.draft.as_ref()?;
    let item = item("i-download", raw_message("editor-export"));
    Some(item.emit_on_click(page.dispatch, CodeMsg::ExportForMaelstrom))
}
