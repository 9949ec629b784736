//! [`Page`]: what the views of the Build page have access to.

use yew::Callback;

use super::model::Editor;
use crate::compare::model::Comparison;
use crate::msg::Msg;
use crate::run::model::Run;
use crate::shell::model::Ui;
use crate::stage::model::StageState;
use crate::surfaces::Refs;
use crate::widgets::dom::{El, el};

/// The models that the page's views read.
pub struct Page<'a> {
    pub editor: &'a Editor,
    pub run: &'a Run,
    pub comparison: &'a Comparison,
    pub ui: &'a Ui,
    pub stage: &'a StageState,
    pub refs: &'a Refs,
    pub dispatch: &'a Callback<Msg>,
    /// The space for the cards and wires, in CSS pixels.
    pub map_size: (f64, f64),
}

impl Page<'_> {
    /// Starts a button that dispatches `msg`.
    pub(super) fn button(&self, class: &'static str, msg: impl Into<Msg>) -> El {
        el("button").class(class).emit_on_click(self.dispatch, msg)
    }
}
