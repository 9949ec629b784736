//! The links to the code screen, and its connection to the rest of the app.

use netsplit_lab::Experiment;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::run::code::Workload;
use netsplit_lab::scenario::json;
use netsplit_lab::scenario::url_params::{UrlTarget, parameter, target};
use netsplit_on_demand::{on_demand, part};

use super::model::{CodeMsg, CodeScreen};
use super::page::Page;
use super::{check, console, editor, goals, header, refresh, task, update};
use crate::context::Context;
use crate::loading::exercises::{self, EXERCISES_PART};
use crate::loading::{parts, systems};
use crate::msg::Msg;
use crate::navigation::Destination;
use crate::navigation::request::OpenRequest;
use crate::navigation::route::has_fragment;
use crate::open_file::model::ChosenFile;
use crate::run::model::Run;
use crate::screens::{Input, Region, Screen, Stages};
use crate::settings::params;
use crate::shell::model::Ui;
use crate::widgets::dom::{El, el};
use crate::work::address::requested_key;
use crate::work::item::Kind;
use crate::work::view::save_status;
use crate::workers::job::Runner;

/// The workload parameters that apply to the clients of the user's code.
const CODE_WORKLOAD_PARAMS: [&str; 2] = ["clients", "rate"];

/// The URL fragment that opens the exercise that the user last worked on.
pub const CODE_FRAGMENT: &str = "#code";

/// Creates the screen. Its part must have loaded.
pub fn new_screen() -> Box<dyn Screen> {
    Box::<CodeScreen>::default()
}

impl Screen for CodeScreen {
    fn update(&mut self, msg: Msg, _stages: &Stages<'_>, cx: &mut Context) {
        if let Msg::Code(msg) = msg {
            update::update(self, cx, msg);
        }
    }

    fn refresh(&mut self, _stages: &Stages<'_>, cx: &mut Context) {
        refresh::refresh(self, cx);
        let Run { catalog, scenario, screen_layout: layout, .. } = &mut cx.run;
        if scenario.system.runs_code() {
            layout.workload_params = Some(&CODE_WORKLOAD_PARAMS);
            layout.destination = Destination::Code;
            layout.saves_work = true;
            layout.refuses_monitoring = true;
            layout.grades_requirements = true;
            layout.keeps_crashed_state = true;
            layout.hides_slow_button = true;
            // Services such as lin-kv do not run the user's code.
            layout.node_count =
                params::algorithm_of(catalog, scenario).map(|decl| decl.node_count(scenario).into());
        }
        if let Some(workspace) = &self.workspace {
            layout.classes = if workspace.draft.is_some() { "coding" } else { "coding recorded" };
            layout.rail_label = workspace.draft.as_ref().map(|_| "editor-name");
        }
    }

    fn view(&self, region: Region<'_>, _stages: &Stages<'_>, cx: &Context) -> Option<El> {
        let Context { run, ui, dispatch, .. } = cx;
        let page = &Page { workspace: self.workspace.as_ref()?, run, ui, dispatch };
        match region {
            Region::SaveStatus => save_status(&page.workspace.draft.as_ref()?.saved_key()?),
            Region::Actions if !header::uses_tool_row(page) => header::buttons(page),
            Region::Tools if header::uses_tool_row(page) => header::buttons(page),
            Region::Menu(header::EXERCISES_MENU) => Some(header::exercise_items(page)),
            Region::RunMenu => header::export_item(page),
            Region::SettingsNote if page.workspace.exercise.is_some() => {
                Some(el("p").class("notice code-note").child(raw_message("editor-settings-note")))
            }
            Region::Rail => Some(editor::editor_column(page)),
            Region::AboveStage => goals::goals_view(page),
            Region::AboveVerdict => Some(console::console_view(page)),
            _ => None,
        }
    }

    fn translate_input(&self, input: Input<'_>, ui: &Ui) -> Option<Msg> {
        let runs = matches!(input, Input::CtrlEnter) && self.workspace.is_some() && ui.dialog.is_none();
        runs.then(|| CodeMsg::Run.into())
    }

    fn poll(&mut self, _wall_ms: f64, budget_ms: f64, stages: &Stages<'_>, cx: &mut Context) -> bool {
        update::poll(self, stages, cx, budget_ms)
    }
}

/// Returns the parts that a run of the user's code or a recording needs. They are the same for all workloads.
pub fn workload_parts() -> Vec<&'static str> {
    systems::for_algorithm("code", Workload::Echo.algorithm_id())
}

/// Returns everything that must be loaded before an exercise can open.
pub fn exercise_parts() -> Vec<&'static str> {
    [workload_parts(), vec![EXERCISES_PART]].concat()
}

fn open_when_loaded(open: impl FnOnce(&str) -> OpenRequest, text: &str) -> OpenRequest {
    let is_loaded = exercises::text().is_some() && exercise_parts().into_iter().all(parts::is_loaded);
    if is_loaded { on_demand!(part::CODE, open(text)) } else { OpenRequest::Awaits(exercise_parts()) }
}

/// Returns whether a URL asks for an exercise, free play or saved code.
pub fn is_exercise_url(url: &str) -> bool {
    let names_task = || ["exercise", "workload"].iter().any(|name| parameter(url, name).is_some());
    let is_saved_code =
        requested_key(url).is_some_and(|key| matches!(Kind::split(&key), Some((Kind::Code, _))));
    is_saved_code || has_fragment(url, CODE_FRAGMENT) || (target(url) == UrlTarget::Nothing && names_task())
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
    on_demand!(part::CODE, check::new_runner())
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
    experiment
        .document()
        .system
        .runs_code()
        .then(|| on_demand!(part::CODE, console::crash_since(experiment, event)))
        .flatten()
}
