//! The code screen's parts of the top bar, and the buttons that open and close the ordinary tools.

use netsplit_lab::i18n::text::raw_message;

use super::model::{CodeMsg, TaskChoice};
use super::page::Page;
use crate::shell::mode::Mode;
use crate::shell::model::{Drawer, Selection, ShellMsg, Ui};
use crate::widgets::controls::{dropdown, option};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// Renders the heading and the exercise picker. A recording keeps the ordinary title.
pub fn title(page: &Page<'_>) -> Option<El> {
    let workspace = page.workspace;
    workspace.draft.as_ref()?;
    let entry = |TaskChoice { task, label }: &TaskChoice| {
        option(task.key(), label.clone(), *task == workspace.task).key(task.key())
    };
    let picker = el("select")
        .class("select sm")
        .attr("aria-label", raw_message("editor-choose"))
        .emit_on_change(page.dispatch, CodeMsg::OpenTask)
        .children(workspace.choices.iter().map(entry));
    Some(fragment().child(el("h1").child(raw_message("editor-title"))).child(dropdown("pick", picker)))
}

/// Adds an icon, and a label that narrow layouts hide.
fn labeled(button: El, icon_id: &str, label_id: &'static str) -> El {
    let label = raw_message(label_id);
    let button = button.attr("title", label).attr("aria-label", label);
    button.child(icon(icon_id, "")).child(el("span").class("word").child(label))
}

pub fn actions(page: &Page<'_>) -> Option<El> {
    page.workspace.draft.as_ref()?;
    let editor = page
        .button("btn sm code-open", ShellMsg::ToggleDrawer(Drawer::Rail))
        .attr("aria-expanded", page.ui.is_drawer_open(Drawer::Rail));
    let instructions = page
        .button("btn code-action", CodeMsg::ToggleInstructions)
        .attr("aria-expanded", page.workspace.layout.shows_instructions);
    let export = page.button("btn code-action code-export", CodeMsg::ExportForMaelstrom);
    Some(
        fragment()
            .child(labeled(editor, "i-code", "editor-name"))
            .child(labeled(instructions, "i-book", "editor-instructions"))
            .child((page.ui.mode != Mode::Embed).then(|| labeled(export, "i-download", "editor-export"))),
    )
}

/// Returns whether the side panel covers the editor. `code.css` has the same conditions.
pub fn is_side_panel_open(ui: &Ui) -> bool {
    ui.is_drawer_open(Drawer::Details) || ui.selection != Selection::None || ui.shows_diagram()
}

/// Renders the buttons for the fault palette and the side panel, which this screen hides by default.
pub fn tool_toggles(page: &Page<'_>) -> El {
    let faults = page
        .button("btn sm", CodeMsg::ToggleFaultTools)
        .attr("aria-expanded", page.workspace.layout.shows_fault_tools);
    let panel =
        page.button("btn sm", CodeMsg::ToggleSidePanel).attr("aria-expanded", is_side_panel_open(page.ui));
    el("div")
        .class("code-toggles")
        .child(page.ui.options.editable.then(|| labeled(faults, "i-partition", "label-faults")))
        .child(labeled(panel, "i-chart", "label-analysis"))
}
