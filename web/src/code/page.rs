//! [`Page`]: what the views of the code screen have access to.

use yew::Callback;

use super::model::Workspace;
use crate::msg::Msg;
use crate::run::model::Run;
use crate::shell::model::Ui;
use crate::widgets::dom::{El, el};

/// The models that the screen's views read.
pub(super) struct Page<'a> {
    pub workspace: &'a Workspace,
    pub run: &'a Run,
    pub ui: &'a Ui,
    pub dispatch: &'a Callback<Msg>,
}

impl Page<'_> {
    /// Starts a button that dispatches `msg`.
    pub fn button(&self, class: &'static str, msg: impl Into<Msg>) -> El {
        el("button").class(class).emit_on_click(self.dispatch, msg)
    }
}
