//! Shows a scenario's notes and, if it is a tutorial, its steps.

use netsplit_lab::gallery;
use netsplit_lab::i18n::text::raw_message;
use yew::prelude::*;

use super::view::section_title;
use crate::session::intent::Intent;
use crate::session::loading::words::parts_of_document;
use crate::session::run::model::Run;
use crate::session::simulation::narration::has_guided_steps;
use crate::ui::widgets::dom::{El, el};

/// Pairs of a pattern (a family of systems) and the gallery id of the tutorial that introduces its console.
const TUTORIALS: [(&str, &str); 2] =
    [("replication", "try-a-copy"), ("eventual_consistency", "try-a-rumour")];

/// Returns the steps of a tutorial. Other scenarios have none.
fn steps(run: &Run) -> impl Iterator<Item = &str> {
    let steps = run.scenario.lesson.as_ref().and_then(|lesson| lesson.get("steps")?.as_array());
    steps.into_iter().flatten().filter_map(|step| step.as_str())
}

/// Renders the notes and steps, or returns `None` if the scenario has neither.
pub fn view(run: &Run) -> Option<El> {
    let notes = run.scenario.notes.as_str();
    if notes.is_empty() && !has_guided_steps(&run.scenario) {
        return None;
    }
    let title =
        if run.scenario.title.is_empty() { raw_message("guide-name") } else { run.scenario.title.as_str() };
    let steps: Vec<El> = steps(run).map(|step| el("li").child(el("p").child(step.to_owned()))).collect();
    let list = (!steps.is_empty()).then(|| el("ol").children(steps));
    let notes = el("p").class("muted").child(notes.to_owned());
    Some(el("section").class("guide").child(section_title(title, String::new())).child(notes).child(list))
}

/// Renders a link to the tutorial for the current pattern, unless there is none or a tutorial is already open.
pub fn tutorial_link(run: &Run, dispatch: &Callback<Intent>) -> Option<El> {
    let (_, id) = TUTORIALS.iter().find(|(pattern, _)| *pattern == run.scenario.system.pattern)?;
    if has_guided_steps(&run.scenario) || parts_of_document(id).is_empty() && gallery::document(id).is_none()
    {
        return None;
    }
    let link =
        el("button").class("link").emit_on_click(dispatch, Intent::OpenGalleryScenario((*id).to_owned()));
    Some(
        el("p")
            .class("muted")
            .child(raw_message("guide-first"))
            .child(" ")
            .child(link.child(raw_message("guide-start"))),
    )
}
