//! What a scenario says about itself: a paragraph, or steps that lead through it, a line each.

use netsplit_lab::gallery;
use netsplit_lab::text::plain;
use yew::prelude::*;

use super::view::section_title;
use crate::app::msg::Msg;
use crate::navigation::request::has_guided_steps;
use crate::run::model::Run;
use crate::widgets::dom::{El, el};

/// Where somebody starts who has never put anything in: the scenario for a pattern.
const STARTS: [(&str, &str); 2] = [("replication", "try-a-copy"), ("eventual_consistency", "try-a-rumour")];

/// The steps that lead through the scenario; none in most.
fn steps(run: &Run) -> impl Iterator<Item = &str> {
    let steps = run.scenario.lesson.as_ref().and_then(|lesson| lesson.get("steps")?.as_array());
    steps.into_iter().flatten().filter_map(|step| step.as_str())
}

/// The notes, and the steps.
pub fn view(run: &Run) -> Option<El> {
    let notes = run.scenario.notes.as_str();
    if notes.is_empty() && !has_guided_steps(&run.scenario) {
        return None;
    }
    let name = if run.scenario.title.is_empty() { plain("guide-name") } else { run.scenario.title.as_str() };
    let steps: Vec<El> = steps(run).map(|step| el("li").child(el("p").child(step.to_owned()))).collect();
    let list = (!steps.is_empty()).then(|| el("ol").children(steps));
    let notes = el("p").class("muted").child(notes.to_owned());
    Some(el("section").class("guide").child(section_title(name, String::new())).child(notes).child(list))
}

/// The way to the scenario that leads through it, where there is one for this pattern.
pub fn tutorial_link(run: &Run, dispatch: &Callback<Msg>) -> Option<El> {
    let (_, id) = STARTS.iter().find(|(pattern, _)| *pattern == run.scenario.system.pattern)?;
    if has_guided_steps(&run.scenario) || gallery::document(id).is_none() {
        return None;
    }
    let go = el("button").class("link").emit_on_click(dispatch, Msg::OpenGalleryScenario((*id).to_owned()));
    Some(el("p").class("muted").child(plain("guide-first")).child(" ").child(go.child(plain("guide-start"))))
}
