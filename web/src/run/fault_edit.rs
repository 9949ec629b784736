//! Faults' blocks on the time line, in a hand or by keys.

use netsplit_lab::scenario::Duration;

use super::actions::RunMsg;
use super::model::Run;
use super::session::panels::Panels;
use crate::timeline::fault_drag::{self, DragHandle, FaultDrag};

impl Run {
    /// Whether nothing ends the fault before the run's end. Nothing for what chaos makes: it is not in the document's list.
    fn is_open_ended(&self, index: usize) -> Option<bool> {
        let fault = self.session.as_ref()?.fault(index)?;
        Some(fault.lasts.is_none() && self.catalog.fault(&fault.kind).is_some_and(|decl| decl.has_duration))
    }

    fn fault_interval(&self, index: usize) -> Option<(u64, u64)> {
        self.panels.faults.iter().find(|fault| fault.index == index).map(|fault| (fault.from, fault.to))
    }

    /// A hand takes a block at a place (px), where a pixel is `scale` ns.
    pub(super) fn start_fault_drag(&mut self, index: usize, part: DragHandle, at: f64, scale: f64) {
        if let (Some(_), Some(was)) = (self.is_open_ended(index), self.fault_interval(index)) {
            self.just_dragged = false;
            self.fault_drag = Some(FaultDrag {
                fault_index: index,
                handle: part,
                start_x: at,
                ns_per_px: scale,
                original: was,
                current: was,
            });
            self.timeline_frozen = true;
        }
    }

    /// Ends the drag. Returns the edit that gives the fault its new times, if they changed.
    pub(super) fn end_fault_drag(&mut self) -> Option<RunMsg> {
        let grab = self.fault_drag.take()?;
        self.timeline_frozen = false;
        // The browser fires a click after a drag, which must not select the fault.
        self.just_dragged = grab.current != grab.original;
        self.just_dragged.then(|| self.retime_fault(grab.fault_index, grab.handle, grab.current)).flatten()
    }

    /// Moves the dragged block to an x coordinate (px).
    pub(super) fn drag_fault_to(&mut self, at: f64) {
        let Some(mut grab) = self.fault_drag.take() else { return };
        let open = self.is_open_ended(grab.fault_index).unwrap_or_default();
        let edge = if grab.handle == DragHandle::End { grab.original.1 } else { grab.original.0 };
        let by = fault_drag::snap_to_millisecond(edge, ((at - grab.start_x) * grab.ns_per_px) as i64);
        // A click trembles; what is not a number is a drag that was taken away.
        let moved = (at - grab.start_x).abs() >= 2.0;
        grab.current = if moved {
            fault_drag::dragged_interval(grab.original, grab.handle, by, open, self.panels.duration)
        } else {
            grab.original
        };
        self.fault_drag = Some(grab);
    }

    /// By keys: so much (ns).
    pub(super) fn nudge_fault(&self, index: usize, part: DragHandle, by: i64) -> Option<RunMsg> {
        let (open, was) = (self.is_open_ended(index)?, self.fault_interval(index)?);
        if part == DragHandle::End && was.0 == was.1 {
            return None;
        }
        let by = fault_drag::snap_to_millisecond(if part == DragHandle::End { was.1 } else { was.0 }, by);
        let now = fault_drag::dragged_interval(was, part, by, open, self.panels.duration);
        if now == was { None } else { self.retime_fault(index, part, now) }
    }

    /// The fault at this time.
    fn retime_fault(&self, index: usize, part: DragHandle, (from, to): (u64, u64)) -> Option<RunMsg> {
        let mut fault = self.session.as_ref()?.fault(index)?;
        // The part of it that is beyond the run's end stays as long as it is.
        let end = fault.lasts.map(|lasts| fault.at.0 + lasts.0);
        fault.at = Duration(from);
        match part {
            DragHandle::Whole => {}
            DragHandle::Start => fault.lasts = end.map(|end| Duration(end.saturating_sub(from))),
            DragHandle::End if to >= self.panels.duration => fault.lasts = None,
            DragHandle::End => fault.lasts = Some(Duration(to - from)),
        }
        Some(RunMsg::ReplaceFault { index, fault })
    }

    /// Whether the click on a block only ended its drag; asked once.
    pub fn take_drag_click(&mut self) -> bool {
        std::mem::take(&mut self.just_dragged)
    }

    /// What is in a hand is shown where the hand has it.
    pub fn preview_fault_drag(&self, panels: &mut Panels) {
        let Some(grab) = &self.fault_drag else { return };
        if let Some(fault) = panels.faults.iter_mut().find(|fault| fault.index == grab.fault_index) {
            (fault.from, fault.to) = grab.current;
        }
    }
}
