//! Lifeguard's local health score (section 3.1). A member that misses expected messages may be slow itself,
//! so it extends its timeouts.

/// The largest timeout multiplier, which is one more than the highest score (`AwarenessMaxMultiplier` in
/// memberlist).
const MAX_MULTIPLIER: u32 = 8;

/// A score from 0 (healthy) to 7.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Health(u32);

impl Health {
    /// Raises the score after evidence that this member is slow.
    pub(crate) fn raise(&mut self, by: u32) {
        self.0 = (self.0 + by).min(MAX_MULTIPLIER - 1);
    }

    /// Lowers the score after a successful probe.
    pub(crate) fn lower(&mut self) {
        self.0 = self.0.saturating_sub(1);
    }

    /// Returns the multiplier for this member's timeouts.
    pub(crate) fn factor(self) -> u64 {
        u64::from(self.0) + 1
    }
}
