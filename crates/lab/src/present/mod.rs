//! Turns a run into data that frontends display, and into files for other programs.
//!
//! [`frame`] is the cluster at one moment. [`charts`], [`event_log`] and [`spacetime`] show it over time,
//! [`causality`] and [`node_diff`] explain single events, and [`report`] and [`export`] produce output for
//! other programs.
//!
//! The *cursor* is the point of the run that the user is looking at. The *frontier* is the furthest point
//! that has been simulated, which is later than the cursor after a rewind.
//!
//! [`stage`] prepares the map and the board, and [`narration`] the caption above them. [`kubernetes`] answers `kubectl`, and
//! [`monitoring`] fills the dashboard. [`harm`] says what went wrong, for the status line and for explanations.

pub mod breakpoint_choices;
pub mod causality;
pub(crate) mod charts;
pub mod code;
pub mod design;
pub mod event_log;
pub mod export;
pub mod frame;
pub mod harm;
pub mod kubernetes;
pub mod monitoring;
pub mod narration;
pub mod node_diff;
mod presenter;
pub mod report;
pub mod share;
pub mod spacetime;
pub mod stage;
pub(crate) mod thumbnail;
pub mod titles;
pub(crate) mod trace_window;

use crate::check::promises::Scope;
use crate::run::experiment::Experiment;
use charts::TimeSeries;
use event_log::EventLog;
use frame::{Frame, FrameUpdate, update_frame};
use report::{Report, build_report};

impl Experiment {
    /// Returns the frame at the cursor.
    pub fn frame(&self) -> Frame {
        let mut frame = Frame::default();
        update_frame(self, &mut frame, FrameUpdate { messages_only: false, message_ids: true });
        frame
    }

    /// Summarizes the run up to the cursor.
    pub fn report(&self) -> Report {
        build_report(self, Scope::Declared).0
    }

    /// The log of what nodes, clients and faults did.
    pub fn event_log(&self) -> EventLog<'_> {
        EventLog { experiment: self }
    }

    /// The charts, plots and timeline lanes of the run.
    pub fn time_series(&self) -> TimeSeries<'_> {
        TimeSeries { experiment: self }
    }
}
