//! Connects the code screen to the rest of the app.

use netsplit_lab::i18n::text::raw_message;
use netsplit_on_demand::{on_demand, part};

use super::model::{CodeMsg, CodeScreen};
use super::page::Page;
use super::{check, console, editor, goals, header, refresh, update};
use crate::session::context::Context;
use crate::session::context::ui::Ui;
use crate::session::intent::route::Destination;
use crate::session::intent::{FeatureMsg, Intent};
use crate::session::run::model::Run;
use crate::session::save_status::save_status;
use crate::session::settings::params;
use crate::session::workers::job::RunnerKind;
use crate::ui::widgets::dom::{El, el};
use crate::workbench::screen::{Input, Region, Screen, Stages};

/// The workload parameters that apply to the clients of the user's code.
const CODE_WORKLOAD_PARAMS: [&str; 2] = ["clients", "rate"];

pub fn new_screen() -> Box<dyn Screen> {
    Box::<CodeScreen>::default()
}

impl Screen for CodeScreen {
    fn update(&mut self, msg: &dyn FeatureMsg, _stages: &Stages<'_>, cx: &mut Context) {
        if let Some(msg) = msg.get::<CodeMsg>().cloned() {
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

    fn translate_input(&self, input: Input<'_>, ui: &Ui) -> Option<Intent> {
        let runs = matches!(input, Input::CtrlEnter) && self.workspace.is_some() && ui.dialog.is_none();
        runs.then(|| CodeMsg::Run.into())
    }

    fn poll(&mut self, _wall_ms: f64, budget_ms: f64, stages: &Stages<'_>, cx: &mut Context) -> bool {
        update::poll(self, stages, cx, budget_ms)
    }
}

pub(crate) const GOAL_RUNNER: RunnerKind = RunnerKind {
    name: "goals",
    part: part::CODE,
    create: |_| Some(on_demand!(part::CODE, check::new_runner())),
};
