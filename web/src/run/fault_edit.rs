//! Faults' blocks on the time line, in a hand or by keys.

use netsplit_lab::scenario::Duration;

use super::{Run, RunDeed};
use crate::model::block::{self, Grab, Grip};
use crate::model::session::Panels;

impl Run {
    /// Whether nothing ends the fault before the run's end. Nothing for what chaos makes: it is not in the document's list.
    fn open_ended(&self, index: usize) -> Option<bool> {
        let fault = self.session.as_ref()?.fault(index)?;
        Some(fault.lasts.is_none() && self.catalogue.fault(&fault.kind).is_some_and(|decl| decl.has_duration))
    }

    fn span(&self, index: usize) -> Option<(u64, u64)> {
        self.panels.faults.iter().find(|fault| fault.index == index).map(|fault| (fault.from, fault.to))
    }

    /// A hand takes a block at a place (px), where a pixel is `scale` ns.
    pub(super) fn grab(&mut self, index: usize, part: Grip, at: f64, scale: f64) {
        if let (Some(_), Some(was)) = (self.open_ended(index), self.span(index)) {
            self.dragged = false;
            self.grab = Some(Grab { index, part, at, scale, was, now: was });
            self.held = true;
        }
    }

    /// The hand moves on; without a place it lets go, and the run is to be made with the fault at its new time.
    pub(super) fn grab_to(&mut self, at: Option<f64>) -> Option<RunDeed> {
        let mut grab = self.grab.take()?;
        let Some(at) = at else {
            self.held = false;
            // The click that ends a drag is none.
            self.dragged = grab.now != grab.was;
            return self.dragged.then(|| self.reshaped(grab.index, grab.part, grab.now)).flatten();
        };
        let open = self.open_ended(grab.index).unwrap_or_default();
        let edge = if grab.part == Grip::End { grab.was.1 } else { grab.was.0 };
        let by = block::round(edge, ((at - grab.at) * grab.scale) as i64);
        // A click trembles; what is not a number is a drag that was taken away.
        let moved = (at - grab.at).abs() >= 2.0;
        grab.now = if moved {
            block::changed(grab.was, grab.part, by, open, self.panels.duration)
        } else {
            grab.was
        };
        self.grab = Some(grab);
        None
    }

    /// By keys: so much (ns).
    pub(super) fn nudge_block(&self, index: usize, part: Grip, by: i64) -> Option<RunDeed> {
        let (open, was) = (self.open_ended(index)?, self.span(index)?);
        if part == Grip::End && was.0 == was.1 {
            return None;
        }
        let by = block::round(if part == Grip::End { was.1 } else { was.0 }, by);
        let now = block::changed(was, part, by, open, self.panels.duration);
        if now == was { None } else { self.reshaped(index, part, now) }
    }

    /// The fault at this time.
    fn reshaped(&self, index: usize, part: Grip, (from, to): (u64, u64)) -> Option<RunDeed> {
        let mut fault = self.session.as_ref()?.fault(index)?;
        // The part of it that is beyond the run's end stays as long as it is.
        let end = fault.lasts.map(|lasts| fault.at.0 + lasts.0);
        fault.at = Duration(from);
        match part {
            Grip::Whole => {}
            Grip::Start => fault.lasts = end.map(|end| Duration(end.saturating_sub(from))),
            Grip::End if to >= self.panels.duration => fault.lasts = None,
            Grip::End => fault.lasts = Some(Duration(to - from)),
        }
        Some(RunDeed::Put(index, fault))
    }

    /// Whether the click on a block only ended its drag; asked once.
    pub fn take_drag(&mut self) -> bool {
        std::mem::take(&mut self.dragged)
    }

    /// What is in a hand is shown where the hand has it.
    pub fn show_grab(&self, panels: &mut Panels) {
        let Some(grab) = &self.grab else { return };
        if let Some(fault) = panels.faults.iter_mut().find(|fault| fault.index == grab.index) {
            (fault.from, fault.to) = grab.now;
        }
    }
}
