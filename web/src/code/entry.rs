//! The links to the code screen, and the calls into it.
//!
//! The calls go through function pointers, and happen only for runs of the user's code. That lets `xtask::split`
//! move the screen into a part that is downloaded on demand.

use std::hint::black_box;

use netsplit_lab::Experiment;
use netsplit_lab::run::code::Workload;
use netsplit_lab::scenario::json;
use netsplit_lab::scenario::url_params::{UrlTarget, parameter, target};

use super::model::CodeMsg;
use super::screen::Screen;
use super::{check, console, editor, goals, header, refresh, task, update};
use crate::app::App;
use crate::loading::exercises::{self, EXERCISES_PART};
use crate::loading::systems;
use crate::navigation::request::OpenRequest;
use crate::open_file::model::ChosenFile;
use crate::widgets::dom::El;
use crate::workers::job::Runner;

/// The URL fragment that opens the exercise that the user last worked on.
pub const CODE_FRAGMENT: &str = "#code";

/// A place in the page that the code screen fills.
#[derive(Clone, Copy)]
pub enum CodeRegion {
    Title,
    /// The screen's own buttons in the top bar.
    Actions,
    Editor,
    Goals,
    Console,
    /// The button that closes the side panel.
    SideClose,
}

impl App {
    /// Handles a message from the code screen.
    pub fn update_code(&mut self, msg: CodeMsg) {
        black_box::<fn(&mut Self, CodeMsg)>(update::update)(self, msg);
    }

    /// Brings the screen up to date with the run, which creates or removes it if necessary.
    pub fn refresh_code(&mut self) {
        if self.code.is_some() || self.run.scenario.system.runs_code() {
            black_box::<fn(&mut Self)>(refresh::refresh)(self);
        }
    }

    /// Advances the check of the goals. Returns whether the page needs to render.
    pub fn poll_code(&mut self, budget_ms: f64) -> bool {
        self.code.is_some() && black_box::<fn(&mut Self, f64) -> bool>(update::poll)(self, budget_ms)
    }

    /// Renders a region, or returns `None` if it has its usual content.
    pub fn view_code(&self, region: CodeRegion) -> Option<El> {
        let Self { run, ui, dispatch, .. } = self;
        let screen = Screen { workspace: self.code.as_deref()?, run, ui, dispatch };
        black_box::<fn(&Screen<'_>, CodeRegion) -> Option<El>>(view)(&screen, region)
    }
}

fn view(screen: &Screen<'_>, region: CodeRegion) -> Option<El> {
    match region {
        CodeRegion::Title => header::title(screen),
        CodeRegion::Actions => header::actions(screen),
        CodeRegion::Editor => Some(editor::editor_column(screen)),
        CodeRegion::Goals => goals::goals_view(screen),
        CodeRegion::Console => Some(console::console_view(screen)),
        CodeRegion::SideClose => Some(header::side_close_button(screen)),
    }
}

/// Returns everything that must be loaded before an exercise can open.
pub fn exercise_parts() -> Vec<&'static str> {
    [systems::for_algorithm("code", Workload::Echo.algorithm_id()), vec![EXERCISES_PART]].concat()
}

fn open_when_loaded(open: fn(&str) -> OpenRequest, text: &str) -> OpenRequest {
    let is_loaded = exercises::text().is_some() && exercise_parts().into_iter().all(systems::is_loaded);
    if is_loaded { black_box(open)(text) } else { OpenRequest::AwaitsExercises }
}

/// Returns whether a URL asks for an exercise or for free play.
pub fn is_exercise_url(url: &str) -> bool {
    let names_task = || ["exercise", "workload"].iter().any(|name| parameter(url, name).is_some());
    url.ends_with(CODE_FRAGMENT) || (target(url) == UrlTarget::Nothing && names_task())
}

/// Returns the request for such a URL, or `None` for any other.
pub fn request_from_url(url: &str) -> Option<OpenRequest> {
    is_exercise_url(url).then(|| open_when_loaded(task::request_from_url, url))
}

/// Returns the request for a lecturer's exercise file, or `None` for any other document.
pub fn request_from_json(text: &str) -> Option<OpenRequest> {
    is_exercise(text).then(|| open_when_loaded(task::request_from_file, text))
}

fn is_exercise(text: &str) -> bool {
    text.contains("\"exercise\"") && json::parse(text).is_ok_and(|file| file.get("exercise").is_some())
}

/// Returns whether a file is JavaScript, judging by its name.
pub fn is_script(file: &ChosenFile) -> bool {
    [".js", ".cjs", ".mjs"].iter().any(|suffix| file.name.to_ascii_lowercase().ends_with(suffix))
}

/// Returns whether a file is a program or an exercise.
pub fn opens_file(file: &ChosenFile) -> bool {
    file.text.as_ref().is_ok_and(|text| is_script(file) || is_exercise(text))
}

/// Creates a runner that evaluates an exercise's runs.
pub fn new_goal_runner() -> Box<dyn Runner> {
    black_box::<fn() -> Box<dyn Runner>>(check::new_runner)()
}

/// A crash of the user's code at which playback pauses.
pub struct CrashStop {
    pub time: u64,
    /// The id of the invariant that the crash violates.
    pub invariant: &'static str,
    pub description: String,
}

/// Returns the first crash after this event and up to the cursor, skipping repetitions of an earlier error.
pub fn crash_since(experiment: &Experiment, event: u64) -> Option<CrashStop> {
    let find = black_box::<fn(&Experiment, u64) -> Option<CrashStop>>(console::crash_since);
    experiment.document().system.runs_code().then(|| find(experiment, event)).flatten()
}
