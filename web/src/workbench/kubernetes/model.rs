//! The state and messages of the Kubernetes controls.

use std::cell::RefCell;

use netsplit_lab::catalog::manifest::{Manifest, Note};
use netsplit_lab::present::kubernetes::{self, Kubectl};
use netsplit_lab::scenario::System;
use netsplit_on_demand::part;

use crate::session::intent::FeatureMsg;
use crate::session::run::model::Run;

/// The panel that an item of the menu opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    Scale,
    RollOut,
    RollBack,
    Drain,
    DeletePod,
    Console,
}

/// An interaction with the menu, a panel or the console.
#[derive(Clone, Debug)]
pub enum KubectlMsg {
    Open(Panel),
    Close,
    SetCluster(String),
    /// Restarts the run with users calling this Service.
    SetService(String),
    /// Chooses the workload, node or pod.
    SetTarget(String),
    /// Sets the number of replicas, the image, or the kind of deletion.
    SetValue(String),
    SetLine(String),
    /// Moves this many commands back in the console's history.
    Recall(isize),
    Run,
}

impl FeatureMsg for KubectlMsg {
    fn sets_field_text(&self) -> bool {
        matches!(self, Self::SetLine(_))
    }
}

/// An interaction with the YAML sheet.
#[derive(Clone, Debug)]
pub enum ManifestMsg {
    Open,
    /// Opens the sheet with the text of a file. If the sheet is already open, adds the file as another document.
    OpenFile(String),
    /// Opens the sheet with the run's own manifest.
    Review,
    DismissNotice,
    Edit(String),
    /// Checks the text after a pause in typing.
    Check,
    /// Selects a line of the text, counted from 1.
    ShowLine(usize),
    /// Applies the manifest at the cursor.
    Apply,
    /// Restarts the run from the manifest.
    Restart,
}

impl FeatureMsg for ManifestMsg {
    fn parts(&self) -> Vec<&'static str> {
        vec![part::MANIFEST]
    }
}

/// A command in the console, with its output.
pub struct Exchange {
    pub line: String,
    pub output: String,
    /// Whether the output is refreshed until the next command.
    pub is_watching: bool,
}

/// A valid manifest, with everything that the user should know about it.
pub struct Report {
    pub manifest: Manifest,
    /// The warnings about the cluster as a whole, which have no line.
    pub cluster_warnings: Vec<String>,
    pub warnings: Vec<Note>,
    /// The reason why users call one Service and not another.
    pub entry: Option<String>,
    /// See [`Manifest::ignored_summary`].
    pub ignored: [Vec<Note>; 2],
}

/// The line above the map that leads to the report on the run's manifest.
pub struct Notice {
    /// The system and the manifest that `text` is about.
    pub system: System,
    pub manifest_text: String,
    /// The most important finding, unless there is none or the user has dismissed it.
    pub text: Option<String>,
    /// Whether the finding is a likely mistake.
    pub is_warning: bool,
}

/// The state of the controls. It outlives the run, so that pasted text survives a restart.
#[derive(Default)]
pub struct KubectlState {
    pub panel: Option<Panel>,
    /// The chosen cluster of a design that has several.
    pub cluster: String,
    /// See [`KubectlMsg::SetTarget`].
    pub target: String,
    /// See [`KubectlMsg::SetValue`].
    pub value: String,
    /// The command line that Run executes.
    pub line: String,
    /// The reason why the last command or manifest was refused.
    pub error: Option<String>,
    pub history: Vec<Exchange>,
    /// How many commands back the arrow keys have gone.
    pub recalled: usize,
    pub manifest_text: String,
    /// Whether the last cluster that was open has a manifest that only this tab keeps.
    pub has_unsaved_secret: bool,
    /// The result of checking `manifest_text`, unless that is blank.
    pub report: Option<Result<Report, Vec<Note>>>,
    /// Whether `manifest_text` has changed since `report` was made.
    pub is_report_outdated: bool,
    /// It is computed when it is first rendered for a manifest.
    pub notice: RefCell<Option<Notice>>,
}

impl KubectlState {
    /// Returns the chosen cluster, or else the first.
    pub(super) fn cluster<'a>(&self, run: &'a Run) -> Option<Kubectl<'a>> {
        let experiment = run.session.as_ref()?.experiment();
        let clusters = kubernetes::clusters(experiment);
        kubernetes::kubectl(
            experiment,
            clusters.iter().find(|name| **name == self.cluster).or(clusters.first())?,
        )
    }
}
