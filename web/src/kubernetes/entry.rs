//! Connects the Kubernetes controls to the rest of the app.

use netsplit_lab::catalog::action_params::KUBERNETES;
use netsplit_on_demand::{on_demand, part};

use super::model::{KubectlMsg, KubectlState, ManifestMsg, Panel};
use super::view::{self, Page};
use super::{manifest, menu, update};
use crate::browser;
use crate::context::Context;
use crate::loading::parts::if_loaded;
use crate::msg::Msg;
use crate::run::model::Run;
use crate::screens::{Input, Region, Screen, Stages};
use crate::settings::params;
use crate::shell::model::{Dialog, Ui};
use crate::widgets::dom::{El, fragment};

/// The sheet for pasting YAML.
pub(super) const MANIFEST_DIALOG: Dialog =
    Dialog::Screen { class: "dlg wide manifest", title_id: "manifest-sheet-title", places_focus: true };

/// Returns whether the run has a Kubernetes cluster.
pub fn has_cluster(run: &Run) -> bool {
    run.session.as_ref().is_some_and(|session| !session.experiment().kubernetes_clusters().is_empty())
}

/// Creates the screen. Its part must have loaded.
pub fn new_screen() -> Box<dyn Screen> {
    Box::<KubectlState>::default()
}

impl Screen for KubectlState {
    fn update(&mut self, msg: Msg, _stages: &Stages<'_>, cx: &mut Context) {
        match msg {
            Msg::Kubectl(msg) => update::update(self, cx, msg),
            Msg::Manifest(msg) => {
                on_demand!(part::MANIFEST, manifest::update(self, cx, msg))
            }
            _ => {}
        }
    }

    fn refresh(&mut self, _stages: &Stages<'_>, cx: &mut Context) {
        let run = &mut cx.run;
        run.screen_layout.shortens_stage = self.panel == Some(Panel::Console) && has_cluster(run);
        // In Kubernetes, "node" means a worker, and not a process of the control plane.
        let algorithm =
            params::algorithm_of(&run.catalog, &run.scenario).filter(|decl| decl.id == KUBERNETES);
        run.screen_layout.node_count = algorithm.map(|decl| decl.node_count(&run.scenario).into());
    }

    fn view(&self, region: Region<'_>, _stages: &Stages<'_>, cx: &Context) -> Option<El> {
        let Context { run, ui, dispatch, .. } = cx;
        let page = &Page { state: self, run, ui, dispatch };
        match region {
            Region::Tools if has_cluster(run) => menu::button(page),
            Region::Menu(menu::KUBECTL_MENU) => menu::items(page),
            Region::AboveStage if has_cluster(run) => Some(
                fragment()
                    .child(if_loaded!(part::WORKBENCH, manifest::unapplied_notice(cx)))
                    .child(view::section(page)),
            ),
            Region::Dialog if ui.dialog == Some(MANIFEST_DIALOG) => {
                Some(on_demand!(part::MANIFEST, manifest::sheet(page)))
            }
            _ => None,
        }
    }

    fn translate_input(&self, input: Input<'_>, _ui: &Ui) -> Option<Msg> {
        match input {
            Input::Escape if browser::element_exists(".kubectl-panel") => Some(KubectlMsg::Close.into()),
            Input::TypingPause => Some(ManifestMsg::Check.into()),
            _ => None,
        }
    }
}
