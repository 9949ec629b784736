//! Moves and resizes faults on the timeline, by dragging or with the keyboard.
//!
//! The timeline draws each fault as a *block* from its start to its end. Times are in nanoseconds. In the
//! scenario, `Fault::at` is the start and `Fault::lasts` is the duration, if the fault has one.

use netsplit_lab::present::titles::fault_descriptions;
use netsplit_lab::scenario::Duration;

use super::fault_drag::{self, FaultDrag, FaultEnd};
use super::model::Run;
use crate::session::intent::edit::{DragHandle, RunMsg};
use crate::session::simulation::panels::Panels;

impl Run {
    /// Describes each fault in words. A block's own label is shorter, but relies on symbols.
    pub fn fault_descriptions(&self) -> Vec<String> {
        self.session.as_ref().map_or(Vec::new(), |session| fault_descriptions(session.experiment()))
    }

    /// Returns whether the fault has a fixed or an open end. Returns `None` for a fault that chaos mode
    /// generated, because it is not in the scenario and cannot be edited.
    fn fault_end(&self, index: usize) -> Option<FaultEnd> {
        let fault = self.session.as_ref()?.fault(index)?;
        let can_last = self.catalog.fault(&fault.kind).is_some_and(|decl| decl.has_duration)
            || fault.byzantine_server().is_some();
        Some(if can_last && fault.lasts.is_none() { FaultEnd::Open } else { FaultEnd::Fixed })
    }

    /// Returns the start and end time of the fault's block.
    fn fault_interval(&self, index: usize) -> Option<(u64, u64)> {
        self.panels.faults.iter().find(|fault| fault.index == index).map(|fault| (fault.from, fault.to))
    }

    /// Starts dragging a block, with the pointer at `x` (px).
    pub(super) fn start_fault_drag(&mut self, index: usize, handle: DragHandle, x: f64, ns_per_px: f64) {
        let is_editable = self.fault_end(index).is_some();
        if is_editable && let Some(original) = self.fault_interval(index) {
            self.just_dragged = false;
            self.fault_drag = Some(FaultDrag {
                fault_index: index,
                handle,
                start_x: x,
                ns_per_px,
                original,
                current: original,
            });
            self.timeline_frozen = true;
        }
    }

    /// Ends the drag. Returns the edit that gives the fault its new times, if they changed.
    pub(super) fn end_fault_drag(&mut self) -> Option<RunMsg> {
        let drag = self.fault_drag.take()?;
        self.timeline_frozen = false;
        // The browser fires a click after a drag, which must not select the fault.
        self.just_dragged = drag.current != drag.original;
        if self.just_dragged { self.retime_fault(drag.fault_index, drag.handle, drag.current) } else { None }
    }

    /// Moves the dragged block to an x coordinate (px).
    pub(super) fn drag_fault_to(&mut self, x: f64) {
        let Some(mut drag) = self.fault_drag.take() else { return };
        let end = self.fault_end(drag.fault_index).unwrap_or(FaultEnd::Fixed);
        let (from, to) = drag.original;
        let edge = if drag.handle == DragHandle::End { to } else { from };
        let delta_ns = fault_drag::snap_to_millisecond(edge, ((x - drag.start_x) * drag.ns_per_px) as i64);
        // Ignore the jitter of a click. A NaN, which cancels the drag, also fails this comparison.
        let moved = (x - drag.start_x).abs() >= 2.0;
        drag.current = if moved {
            fault_drag::dragged_interval(drag.original, drag.handle, delta_ns, end, self.panels.duration)
        } else {
            drag.original
        };
        self.fault_drag = Some(drag);
    }

    /// Returns the edit that shifts a block or one of its edges by `delta_ns`, if that changes anything.
    pub(super) fn nudge_fault(&self, index: usize, handle: DragHandle, delta_ns: i64) -> Option<RunMsg> {
        let end = self.fault_end(index)?;
        let (from, to) = self.fault_interval(index)?;
        // An instantaneous fault has no end to move.
        if handle == DragHandle::End && from == to {
            return None;
        }
        let edge = if handle == DragHandle::End { to } else { from };
        let delta_ns = fault_drag::snap_to_millisecond(edge, delta_ns);
        let nudged = fault_drag::dragged_interval((from, to), handle, delta_ns, end, self.panels.duration);
        if nudged == (from, to) { None } else { self.retime_fault(index, handle, nudged) }
    }

    /// Returns the edit that gives a fault a new interval.
    fn retime_fault(&self, index: usize, handle: DragHandle, (from, to): (u64, u64)) -> Option<RunMsg> {
        let mut fault = self.session.as_ref()?.fault(index)?;
        // Blocks are clipped to the run, so take the real end from the fault.
        let end = fault.lasts.map(|lasts| fault.at.nanos() + lasts.nanos());
        fault.at = Duration(from);
        match handle {
            DragHandle::End if fault.byzantine_server().is_some() => return None,
            DragHandle::Whole => {}
            DragHandle::Start => fault.lasts = end.map(|end| Duration(end.saturating_sub(from))),
            // A block that reaches the end of the run makes the fault permanent.
            DragHandle::End if to >= self.panels.duration => fault.lasts = None,
            DragHandle::End => fault.lasts = Some(Duration(to - from)),
        }
        Some(RunMsg::ReplaceFault { index, fault })
    }

    /// Returns whether the current click merely ended a drag, and clears that state.
    pub fn take_drag_click(&mut self) -> bool {
        std::mem::take(&mut self.just_dragged)
    }

    /// Moves the dragged block in `panels` to the pointer. The run itself changes only when the drag ends.
    pub fn preview_fault_drag(&self, panels: &mut Panels) {
        let Some(drag) = &self.fault_drag else { return };
        if let Some(fault) = panels.faults.iter_mut().find(|fault| fault.index == drag.fault_index) {
            (fault.from, fault.to) = drag.current;
        }
    }
}
