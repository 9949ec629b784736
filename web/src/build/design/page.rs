//! [`Page`]: what the views of the Build page have access to.

use yew::Callback;

use super::entry::Links;
use super::model::Editor;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::run::model::Run;
use crate::ui::widgets::dom::{El, el};
use crate::workbench::compare::model::Comparison;
use crate::workbench::stage::model::StageState;
use crate::workbench::stage::surfaces::Refs;

/// The models that the page's views read.
pub struct Page<'a> {
    pub editor: &'a Editor,
    pub run: &'a Run,
    pub comparison: &'a Comparison,
    pub ui: &'a Ui,
    pub stage: &'a StageState,
    pub refs: &'a Refs,
    pub dispatch: &'a Callback<Intent>,
    pub links: Links,
    /// The space for the cards and wires, in CSS pixels.
    pub map_size: (f64, f64),
}

impl Page<'_> {
    /// Starts a button that dispatches `msg`.
    pub(super) fn button(&self, class: &'static str, msg: impl Into<Intent>) -> El {
        el("button").class(class).emit_on_click(self.dispatch, msg)
    }
}
