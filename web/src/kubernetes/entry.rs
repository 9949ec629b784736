//! The calls into the Kubernetes controls.
//!
//! They go through function pointers, which lets `xtask::split` move the controls out of the main module.

use std::hint::black_box;

use super::model::{KubectlMsg, ManifestMsg, Panel};
use super::{manifest, update, view};
use crate::app::App;
use crate::widgets::dom::El;

/// The name of the part with the YAML parser and its sheet.
pub const MANIFEST_PART: &str = "manifest";

impl App {
    /// Handles a message from the bar or the console.
    pub fn update_kubectl(&mut self, msg: KubectlMsg) {
        black_box::<fn(&mut Self, KubectlMsg)>(update::update)(self, msg);
    }

    /// Handles a message from the YAML sheet.
    pub fn update_manifest(&mut self, msg: ManifestMsg) {
        black_box::<fn(&mut Self, ManifestMsg)>(manifest::update)(self, msg);
    }

    /// Returns whether the run has a Kubernetes cluster.
    pub fn has_cluster(&self) -> bool {
        self.run
            .session
            .as_ref()
            .is_some_and(|session| !session.experiment().kubernetes_clusters().is_empty())
    }

    /// Returns whether the console is open below the stage.
    pub fn has_open_console(&self) -> bool {
        self.kubectl.panel == Some(Panel::Console) && self.has_cluster()
    }

    /// Renders the bar, if the run has a cluster.
    pub fn view_kubectl(&self) -> Option<El> {
        self.has_cluster().then(|| black_box::<fn(&Self) -> Option<El>>(view::bar)(self))?
    }

    /// Renders the contents of the YAML sheet.
    pub fn view_manifest(&self) -> El {
        black_box::<fn(&Self) -> El>(manifest::sheet)(self)
    }
}
