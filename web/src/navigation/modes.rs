//! Switches between the welcome screen, story mode and the workbench.

use netsplit_lab::scenario::Scenario;

use super::history::{save_as_new_history_entry, save_run_to_history};
use super::story_link::{opens_as_story, remember_mode};
use crate::browser;
use crate::context::{Command, Context};
use crate::shell::mode::Mode;

/// Picks the mode for a scenario that is about to be opened from `link`. A lesson needs the workbench.
pub fn choose_story_mode(cx: &mut Context, link: &str, scenario: &Scenario) {
    if matches!(cx.ui.mode, Mode::Workbench | Mode::Story) {
        let story_mode = cx.ui.lesson.is_none() && opens_as_story(link, scenario, &cx.ui.options);
        cx.ui.mode = if story_mode { Mode::Story } else { Mode::Workbench };
    }
}

/// Switches between story mode and the workbench.
pub fn set_story_mode(cx: &mut Context, story_mode: bool) {
    let (from, to) = if story_mode { (Mode::Workbench, Mode::Story) } else { (Mode::Story, Mode::Workbench) };
    if cx.ui.mode != from {
        return;
    }
    cx.ui.mode = to;
    if story_mode {
        cx.request(Command::CancelPartition);
    }
    save_run_to_history(cx);
    // Move the focus to the play button, which exists in both modes.
    cx.focus.pending_selector = Some(".play");
}

/// Switches to story mode or the workbench at the user's request, and remembers the choice.
pub fn choose_mode(cx: &mut Context, mode: Mode) {
    if cx.ui.mode != mode {
        remember_mode(mode == Mode::Story);
        set_story_mode(cx, mode == Mode::Story);
    }
}

/// Switches from the welcome screen to the workbench. Choosing another pattern later does not switch back,
/// because that would hide the panels that the user has arranged.
pub fn leave_welcome(cx: &mut Context) {
    if cx.ui.mode == Mode::Welcome {
        // The focused button is about to be removed, so move the focus first.
        if browser::focused_element().is_some_and(|element| browser::is_inside(&element, ".todo,.time")) {
            browser::focus(".play");
        }
        cx.ui.mode = Mode::Workbench;
        save_as_new_history_entry(cx);
    }
}
