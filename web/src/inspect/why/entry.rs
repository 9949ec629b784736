//! The calls into the "Show why" drawer, which is in the search's part.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_on_demand::{on_demand, part};

use super::job::{self, ExplainJob};
use super::model::WhyMsg;
use super::{update, view};
use crate::session::context::Context;
use crate::session::intent::inquiry::Inquiry;
use crate::session::workers::job::RunnerKind;
use crate::session::workers::pool::WorkerPool;
use crate::ui::widgets::dom::El;

/// The drawer's state.
#[derive(Default)]
pub struct Why {
    pub(super) open: Option<(Inquiry, Rc<RefCell<ExplainJob>>)>,
    /// The index of the step that the user has chosen.
    pub(super) step: Option<usize>,
    pub(super) workers: WorkerPool,
}

impl Why {
    pub fn update(&mut self, cx: &mut Context, msg: WhyMsg) {
        on_demand!(part::FINDER, update::update(self, cx, msg));
    }

    /// Advances the job, or stops it if the run has changed. Returns whether the page needs to render.
    pub fn poll(&mut self, cx: &Context, budget_ms: f64) -> bool {
        if cx.ui.explained_until.is_none() && self.open.take().is_some() {
            self.workers.stop();
        }
        self.workers.poll(budget_ms)
    }

    /// Renders the drawer's content.
    pub fn view(&self, cx: &Context) -> Option<El> {
        on_demand!(part::FINDER, view::drawer(self, cx))
    }
}

pub(crate) const EXPLAIN_RUNNER: RunnerKind = RunnerKind {
    name: "explain",
    part: part::FINDER,
    create: |_| Some(on_demand!(part::FINDER, job::new_runner())),
};
