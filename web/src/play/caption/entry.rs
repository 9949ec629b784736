//! The calls into the live caption's part.

use netsplit_on_demand::{on_demand, part};
use yew::Callback;

use super::harms::HarmRunner;
use super::{screen, view};
use crate::session::context::ui::Ui;
use crate::session::intent::{FeatureMsg, Intent};
use crate::session::run::model::Run;
use crate::session::workers::job::{Runner, RunnerKind};
use crate::ui::widgets::dom::El;
use crate::workbench::screen::Screen;

/// A click on the caption's setting, which has this id.
#[derive(Clone, Debug)]
pub struct OpenSetting(pub(super) String);

impl FeatureMsg for OpenSetting {}

pub fn new_screen() -> Box<dyn Screen> {
    on_demand!(part::CAPTION, screen::new_screen())
}

/// Renders the first part of the status line, once the system's narration has loaded.
pub fn service_state(run: &Run, ui: &Ui, dispatch: &Callback<Intent>) -> Option<El> {
    let service = run.screen_layout.service.as_ref()?;
    Some(on_demand!(part::CAPTION, view::service_state(service, run, ui, dispatch)))
}

pub(crate) const HARM_RUNNER: RunnerKind = RunnerKind {
    name: "harm",
    part: part::SCORECARD,
    create: |_| Some(on_demand!(part::SCORECARD, Box::<HarmRunner>::default() as Box<dyn Runner>)),
};
