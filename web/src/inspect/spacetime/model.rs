//! The state of the space-time diagram: the visible time window and its data.
//!
//! The data for a window is built by replaying that part of the run, a few events at a time. Events are
//! identified by their number in the run, and times are nanoseconds of simulated time. Event number 0 means
//! "none". The *cursor* is the current playback time, and the *frontier* is the latest time that has been
//! simulated. This module does not use the DOM, so it can be tested natively.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use netsplit_lab::present::causality::{CausalPast, CausalStep};
use netsplit_lab::present::spacetime::{SpaceTime, SpaceTimeBuilder};
use netsplit_lab::{Experiment, capabilities_of};

use super::focus::Focus;
use crate::session::intent::FeatureMsg;

/// The maximum number of events in the diagram.
const MAX_EVENTS: usize = 20_000;
/// The initial window is sized to contain about this many events.
const INITIAL_EVENTS: u64 = 160;
pub(super) const MIN_WINDOW_NS: u64 = 20_000;
pub(super) const MAX_WINDOW_NS: u64 = 120_000_000_000;
/// When the cursor leaves the window, the window jumps to put it at this fraction of the width.
pub(super) const CURSOR_FRACTION: f64 = 0.72;
pub(super) const ZOOM_STEP_FACTOR: f64 = 1.5;

/// A user action in the diagram. An `anchor` is the fraction of the width that stays fixed while zooming.
#[derive(Clone, Debug, PartialEq)]
pub enum DiagramMsg {
    SelectEvent(u64),
    /// Selects the event at a point, in CSS pixels, or clears the selection if there is none.
    Click {
        x: f64,
        y: f64,
    },
    ClearSelection,
    /// Switches between all events and those that matter.
    ToggleAllEvents,
    /// Selects the next or the previous event in the same lane.
    StepAlongLane {
        forward: bool,
    },
    /// Selects the arrival of a message that the selected event sent or, going backward, the event's cause.
    FollowMessage {
        forward: bool,
    },
    /// Selects the selected event's first effect in this part of a design, unless the event is already in that part.
    SelectEffectIn(String),
    /// Zooms by one step.
    Zoom {
        zoom_in: bool,
        anchor: f64,
    },
    /// Zooms by a factor, where more than 1 zooms in.
    Scale {
        factor: f64,
        anchor: f64,
    },
    /// Moves the window by a fraction of its length.
    Pan(f64),
    /// Shows this period, wherever the playback cursor is.
    ShowWindow(TimeWindow),
    /// Moves the playback cursor to the selected event.
    GoToSelected,
    /// Shows the message that arrived in the selected event in the inspector, while it is still in flight.
    InspectMessage,
    /// Extends the causal chain further into the past.
    LoadOlderCauses,
}

impl FeatureMsg for DiagramMsg {}

impl DiagramMsg {
    /// Returns whether the message arrives many times a second, and should therefore only redraw the canvas.
    pub fn is_continuous(&self) -> bool {
        matches!(self, Self::Scale { .. } | Self::Pan(_))
    }
}

/// A range of simulated time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeWindow {
    pub start: u64,
    pub length: u64,
}

/// The part of the run that a build covers.
#[derive(Clone, Copy, PartialEq, Eq)]
struct BuildRange {
    start: u64,
    end: u64,
    /// Whether `end` was the frontier. If so, the data is rebuilt once the simulation advances.
    ends_at_frontier: bool,
}

/// Counters that tell the image cache what changed.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct DiagramVersion {
    /// Incremented when the run or its lanes change, so that an old image no longer lines up.
    pub layout: u64,
    /// Incremented whenever the data is rebuilt.
    pub data: u64,
}

/// A pointer that is pressed on the diagram.
#[derive(Clone, Copy)]
pub struct DiagramPress {
    /// Its last x coordinate, in CSS pixels.
    pub x: f64,
    /// Whether it has moved far enough to count as a drag.
    pub dragged: bool,
}

/// One of the pointers that may form a pinch.
pub struct Touch {
    pub pointer_id: i32,
    /// Its last x coordinate, in CSS pixels.
    pub x: f64,
}

/// The state of the diagram.
#[derive(Default)]
pub struct Diagram {
    /// The result of the latest build, which can lag behind the window.
    pub data: SpaceTime,
    pub window_start: u64,
    /// The length of the window, or 0 if the diagram has not been shown yet.
    pub window_length: u64,
    /// The selected event, with the events that happened before it in Lamport's sense.
    pub causal_past: Option<CausalPast>,
    /// The first events in the window whose causes lead back to the selected one.
    pub effects: Vec<CausalStep>,
    /// Why the diagram has opened on the selected event. May be empty.
    pub reason: String,
    /// Whether the user has asked for all events.
    pub shows_all: bool,
    /// The part of `data` that is drawn, unless all of it is.
    pub(super) focus: Option<Focus>,
    /// The range that `data` covers.
    built: Option<BuildRange>,
    /// The build that will replace `data`.
    pending_build: Option<(BuildRange, Box<SpaceTimeBuilder>)>,
    /// The time of the playback cursor when a build was last requested.
    pub(super) cursor: u64,
    pub version: DiagramVersion,
    pub needs_redraw: bool,
    /// Whether the user has moved the window since the last build started.
    pub panning: bool,
    /// The pointers that are down. This and `press` are shared with the event handlers.
    pub touches: Rc<RefCell<Vec<Touch>>>,
    /// The click or drag in progress.
    pub press: Rc<Cell<Option<DiagramPress>>>,
}

impl Diagram {
    /// Marks the data as out of date and clears the selection, because the run was edited.
    pub fn invalidate(&mut self) {
        self.built = None;
        self.pending_build = None;
        self.causal_past = None;
        self.needs_redraw = true;
        self.version.layout += 1;
    }

    /// Starts over for a different run.
    pub fn reset(&mut self) {
        *self = Self {
            needs_redraw: true,
            version: DiagramVersion { layout: self.version.layout + 1, data: 0 },
            touches: self.touches.clone(),
            press: self.press.clone(),
            ..Self::default()
        };
    }

    pub fn window(&self) -> TimeWindow {
        TimeWindow { start: self.window_start, length: self.window_length }
    }

    pub fn window_end(&self) -> u64 {
        self.window_start + self.window_length
    }

    /// Handles a message, given the canvas size. Returns the event that the caller should select, if any.
    pub fn update(&mut self, msg: &DiagramMsg, experiment: &Experiment, size: (f64, f64)) -> Option<u64> {
        self.panning |= msg.is_continuous();
        match *msg {
            DiagramMsg::SelectEvent(event) => return Some(event),
            DiagramMsg::StepAlongLane { forward } => return self.next_on_lane(forward),
            DiagramMsg::FollowMessage { forward } => return self.other_end_of_message(forward),
            DiagramMsg::SelectEffectIn(ref part) => {
                let mut steps = self.selected_step().into_iter().chain(&self.effects);
                return steps.find(|step| step.name.split('.').next() == Some(part)).map(|step| step.event);
            }
            DiagramMsg::Click { x, y } => match self.event_at(x, y, size) {
                Some(event) => return Some(event),
                None => self.clear_selection(experiment),
            },
            DiagramMsg::ClearSelection => self.clear_selection(experiment),
            DiagramMsg::ToggleAllEvents => {
                self.shows_all ^= true;
                self.refocus(experiment);
            }
            DiagramMsg::Zoom { zoom_in: true, anchor } => self.zoom(ZOOM_STEP_FACTOR, anchor),
            DiagramMsg::Zoom { zoom_in: false, anchor } => self.zoom(1.0 / ZOOM_STEP_FACTOR, anchor),
            DiagramMsg::Scale { factor, anchor } => self.zoom(factor, anchor),
            DiagramMsg::Pan(fraction) => self.pan(fraction),
            DiagramMsg::ShowWindow(window) => {
                (self.window_start, self.window_length) = (window.start, window.length);
                self.cursor = experiment.now();
                self.build_now(experiment);
            }
            DiagramMsg::LoadOlderCauses => self.load_older_causes(experiment),
            // `update_diagram` handles these, because they reach beyond the diagram.
            DiagramMsg::GoToSelected | DiagramMsg::InspectMessage => {}
        }
        None
    }

    /// Brings the data up to date with the window, however long that takes.
    pub fn build_now(&mut self, experiment: &Experiment) {
        const UNLIMITED_EVENTS: u64 = u64::MAX;
        // User-written code is too slow for that, so later frames complete the build.
        if capabilities_of(experiment.document()).has_slow_events {
            self.pending_build = None;
            self.start_build(experiment);
            return;
        }
        // Finish any earlier build that is in the way, and then the build for this window.
        while !self.start_build(experiment) {
            self.continue_build(experiment, UNLIMITED_EVENTS);
        }
        self.continue_build(experiment, UNLIMITED_EVENTS);
    }

    /// Starts a build for the window, unless the data is up to date or that build is already running.
    ///
    /// Returns `false` if a build for an overlapping range has to finish first. Restarting it instead would
    /// mean that nothing appears for as long as the user keeps dragging.
    pub fn start_build(&mut self, experiment: &Experiment) -> bool {
        self.follow_cursor(experiment);
        let frontier = experiment.frontier();
        let start = self.window_start;
        let end = self.window_end().min(frontier);
        let wanted = BuildRange { start, end, ends_at_frontier: end == frontier };
        if let Some((pending, _)) = &self.pending_build {
            if *pending == wanted {
                return true;
            }
            let overlaps_wanted = pending.start < end && start < pending.end;
            if overlaps_wanted {
                return false;
            }
        }
        // Any build that is still pending is for an unrelated range, so it is abandoned.
        let needs_build = self.built != Some(wanted);
        self.pending_build = needs_build
            .then(|| (wanted, Box::new(SpaceTimeBuilder::new(experiment, start, end, MAX_EVENTS))));
        true
    }

    /// Chooses the initial window, and moves the window if the playback cursor has moved out of it.
    pub(super) fn follow_cursor(&mut self, experiment: &Experiment) {
        let now = experiment.now();
        let is_first_view = self.window_length == 0;
        if is_first_view {
            let length = INITIAL_EVENTS * now / experiment.events().max(1);
            // A run with few events fits entirely, with the cursor clear of the right edge.
            let length = length.min(experiment.document().duration.0 / 20 * 21);
            self.window_length = length.clamp(MIN_WINDOW_NS, MAX_WINDOW_NS);
        }
        if is_first_view || self.cursor != now {
            self.cursor = now;
            let right_margin = self.window_length / 50;
            if now < self.window_start || now > self.window_end().saturating_sub(right_margin) {
                self.window_start = now.saturating_sub((self.window_length as f64 * CURSOR_FRACTION) as u64);
            }
        }
    }

    /// Replays up to `event_budget` events for the pending build. Returns whether that completed it.
    pub fn continue_build(&mut self, experiment: &Experiment, event_budget: u64) -> bool {
        let Some((range, mut builder)) = self.pending_build.take() else { return false };
        if !builder.advance(experiment, event_budget) {
            self.pending_build = Some((range, builder));
            return false;
        }
        let old_lane_count = self.data.lanes.len();
        self.data = builder.finish(experiment);
        self.built = Some(range);
        self.refocus(experiment);
        if self.data.lanes.len() != old_lane_count {
            self.version.layout += 1;
        }
        true
    }

    pub fn is_building(&self) -> bool {
        self.pending_build.is_some()
    }

    /// Divides the window's length by `factor`, keeping the time at the fraction `anchor` of the width fixed.
    pub(super) fn zoom(&mut self, factor: f64, anchor: f64) {
        let anchor_time = self.window_start as f64 + self.window_length as f64 * anchor;
        let length = self.window_length as f64 / factor.clamp(0.01, 100.0);
        self.window_length = (length as u64).clamp(MIN_WINDOW_NS, MAX_WINDOW_NS);
        self.window_start = (anchor_time - self.window_length as f64 * anchor).max(0.0) as u64;
        self.needs_redraw = true;
    }

    fn pan(&mut self, fraction: f64) {
        self.window_start = (self.window_start as f64 + self.window_length as f64 * fraction).max(0.0) as u64;
        self.needs_redraw = true;
    }
}
