//! [`Page`]: what the views of the code screen have access to.

use yew::Callback;

use super::model::Workspace;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::run::model::Run;
use crate::ui::widgets::dom::{El, el};

/// The models that the screen's views read.
pub(super) struct Page<'a> {
    pub workspace: &'a Workspace,
    pub run: &'a Run,
    pub ui: &'a Ui,
    pub dispatch: &'a Callback<Intent>,
}

impl Page<'_> {
    /// Starts a button that dispatches `msg`.
    pub fn button(&self, class: &'static str, msg: impl Into<Intent>) -> El {
        el("button").class(class).emit_on_click(self.dispatch, msg)
    }
}
