//! A member's doubt in itself (Lifeguard, section 3.1): whoever misses what others surely sent is slow itself, and gives them
//! more time.

/// Greatest score and one more (memberlist: `AwarenessMaxMultiplier`).
const MOST: u32 = 8;

/// From 0, healthy, to 7.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Health(u32);

impl Health {
    /// Something points at its own slowness, so many times.
    pub fn worse(&mut self, by: u32) {
        self.0 = (self.0 + by).min(MOST - 1);
    }

    /// A probe went as it should.
    pub fn better(&mut self) {
        self.0 = self.0.saturating_sub(1);
    }

    /// By how much it stretches its own timeouts.
    pub fn factor(self) -> u64 {
        u64::from(self.0) + 1
    }
}
