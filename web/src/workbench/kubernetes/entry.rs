//! Connects the Kubernetes controls to the rest of the app.

use netsplit_lab::present::kubernetes;
use netsplit_lab::present::kubernetes::KUBERNETES;
use netsplit_on_demand::{on_demand, part};

use super::model::{KubectlMsg, KubectlState, ManifestMsg, Panel};
use super::view::{self, Page};
use super::{manifest, menu, update};
use crate::session::context::Context;
use crate::session::context::ui::Ui;
use crate::session::intent::overlay::Dialog;
use crate::session::intent::{FeatureMsg, Intent};
use crate::session::loading::parts::if_loaded;
use crate::session::run::model::Run;
use crate::session::save_status::not_saved;
use crate::session::settings::params;
use crate::ui::browser;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::workbench::screen::{Input, Region, Screen, Stages};

/// The sheet for pasting YAML.
pub(super) const MANIFEST_DIALOG: Dialog =
    Dialog::Screen { class: "dlg wide manifest", title_id: "manifest-sheet-title", places_focus: true };

/// Returns whether the run has a Kubernetes cluster.
pub fn has_cluster(run: &Run) -> bool {
    run.session.as_ref().is_some_and(|session| !kubernetes::clusters(session.experiment()).is_empty())
}

pub fn new_screen() -> Box<dyn Screen> {
    Box::<KubectlState>::default()
}

impl Screen for KubectlState {
    fn update(&mut self, msg: &dyn FeatureMsg, _stages: &Stages<'_>, cx: &mut Context) {
        if let Some(msg) = msg.get::<KubectlMsg>() {
            update::update(self, cx, msg.clone());
        } else if let Some(msg) = msg.get::<ManifestMsg>() {
            on_demand!(part::MANIFEST, manifest::update(self, cx, msg.clone()));
        }
    }

    fn refresh(&mut self, _stages: &Stages<'_>, cx: &mut Context) {
        if has_cluster(&cx.run) {
            self.has_unsaved_secret = if_loaded!(part::WORKBENCH, manifest::has_unsaved_secret(cx));
        }
        let run = &mut cx.run;
        run.screen_layout.has_unsaved_input |= self.has_unsaved_secret;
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
            Region::SaveStatus if self.has_unsaved_secret && has_cluster(run) => {
                Some(on_demand!(part::WORKBENCH, {
                    not_saved(el("button"), "manifest-not-saved").emit_on_click(dispatch, ManifestMsg::Open)
                }))
            }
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

    fn translate_input(&self, input: Input<'_>, _ui: &Ui) -> Option<Intent> {
        match input {
            Input::Escape if browser::element_exists(".kubectl-panel") => Some(KubectlMsg::Close.into()),
            Input::TypingPause => Some(ManifestMsg::Check.into()),
            _ => None,
        }
    }
}
