//! The Review button, the review's messages, and its runner.

use netsplit_lab::batch::review::Format;
use netsplit_lab::i18n::text::raw_message;
use netsplit_on_demand::{on_demand, part};
use yew::Callback;

use crate::session::intent::{FeatureMsg, Intent};
use crate::session::workers::job::RunnerKind;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::path_icon;

const CLIPBOARD_ICON: &str = "M9 4.5H5.5v16h13v-16H15M9 3h6v3.5H9zM9 13.5l2.2 2.2 4-4.4";

#[derive(Clone, Copy, Debug)]
pub enum ReviewMsg {
    Open,
    Close,
    Stop,
    Continue,
    /// Starts over with the next seeds.
    Repeat,
    /// Sets the load to size for, in requests per second.
    SetTargetLoad(f64),
    /// Sets the highest utilization at that load, in percent.
    SetMaxUtilization(f64),
    ApplySizing,
    /// Sets the design aside, and plays the run behind a result.
    Watch(ResultId),
    /// Returns from that run.
    Return,
    /// Expands or collapses the lists of assumptions.
    ToggleSettings,
    Print,
    Export(Format),
}

impl FeatureMsg for ReviewMsg {
    fn parts(&self) -> Vec<&'static str> {
        vec![part::REVIEW_PAGE]
    }
}

/// Identifies a result, even while others are still arriving.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ResultId {
    /// The charts' point at this load.
    Load(f64),
    Sizing,
    /// The rows of the parts are counted before those of the whole system.
    Failure {
        row: usize,
        column: usize,
    },
}

pub fn review_button(dispatch: &Callback<Intent>) -> El {
    let button = el("button").class("btn solid review-open").emit_on_click(dispatch, ReviewMsg::Open);
    button.child(path_icon(CLIPBOARD_ICON)).child(raw_message("build-review"))
}

pub(crate) const REVIEW_RUNNER: RunnerKind = RunnerKind {
    name: "review",
    part: part::REVIEW,
    create: |_| Some(on_demand!(part::REVIEW, super::runner::new_runner())),
};
