//! Combines the watermarks of several inputs into one that never falls.

use netsplit_sim::time::Nanos;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ValveInput {
    pub watermark: Nanos,
    pub is_idle: bool,
    /// Whether it has been idle, and has not caught up with the combined watermark since.
    is_behind: bool,
}

impl ValveInput {
    /// Returns whether the combined watermark has to wait for this input.
    pub(crate) fn is_binding(&self) -> bool {
        !self.is_idle && !self.is_behind
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Valve {
    pub inputs: Vec<ValveInput>,
    pub watermark: Nanos,
}

impl Valve {
    pub(super) fn new(inputs: usize) -> Self {
        Self { inputs: vec![ValveInput::default(); inputs], watermark: 0 }
    }

    pub(super) fn is_idle(&self) -> bool {
        self.inputs.iter().all(|input| input.is_idle)
    }

    pub(super) fn set_watermark(&mut self, index: usize, watermark: Nanos) {
        let input = &mut self.inputs[index];
        input.watermark = input.watermark.max(watermark);
        input.is_behind &= input.watermark < self.watermark;
    }

    pub(super) fn set_idle(&mut self, index: usize, is_idle: bool) {
        let input = &mut self.inputs[index];
        if input.is_idle {
            input.is_behind = input.watermark < self.watermark;
        }
        input.is_idle = is_idle;
    }

    /// Returns the combined watermark if it has advanced. If all inputs are idle, that is the highest of theirs, so
    /// that it does not depend on the order in which they went idle.
    pub(super) fn advance(&mut self, combine: fn(Nanos, Nanos) -> Nanos) -> Option<Nanos> {
        let watermark = if self.is_idle() {
            self.inputs.iter().map(|input| input.watermark).max()
        } else {
            self.inputs.iter().filter(|input| input.is_binding()).map(|input| input.watermark).reduce(combine)
        };
        self.watermark = watermark.filter(|watermark| *watermark > self.watermark)?;
        Some(self.watermark)
    }
}
