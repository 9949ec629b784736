//! Switches between the home page, story mode and the workbench.

use netsplit_lab::scenario::Scenario;

use super::history::save_run_to_history;
use super::story_link::opens_as_story;
use crate::session::context::{Command, Context};
use crate::session::intent::mode::Mode;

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

/// Switches from the home page to the workbench.
pub fn leave_welcome(cx: &mut Context) {
    if cx.ui.mode == Mode::Welcome {
        cx.ui.mode = Mode::Workbench;
    }
}
