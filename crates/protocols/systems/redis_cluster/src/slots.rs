//! The map from hash slots to servers. It is run-length encoded, because servers own long ranges.

use netsplit_parts::keyhash::REDIS_SLOTS;

pub(crate) const SLOTS: u16 = REDIS_SLOTS;

/// An inclusive range of slots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Span {
    pub(crate) from: u16,
    pub(crate) to: u16,
}

impl Span {
    pub(crate) const ALL: Self = Self { from: 0, to: SLOTS - 1 };

    pub(crate) fn width(&self) -> u32 {
        u32::from(self.to - self.from) + 1
    }

    pub(crate) fn contains(&self, slot: u16) -> bool {
        (self.from..=self.to).contains(&slot)
    }
}

/// A map from each slot to an optional server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Slots {
    /// The first slot and the owner of each run. Adjacent runs have different owners.
    runs: Vec<(u16, Option<u32>)>,
}

impl Slots {
    /// Creates a map with every slot unassigned.
    pub(crate) fn none() -> Self {
        Self { runs: vec![(0, None)] }
    }

    pub(crate) fn owner(&self, slot: u16) -> Option<u32> {
        let after = self.runs.partition_point(|(from, _)| *from <= slot);
        self.runs[after - 1].1
    }

    /// Assigns a range of slots to `owner`.
    pub(crate) fn set(&mut self, span: Span, owner: Option<u32>) {
        let next = span.to + 1;
        let rest = (next < SLOTS).then(|| (next, self.owner(next)));
        let old = std::mem::take(&mut self.runs);
        self.runs.extend(old.iter().filter(|(from, _)| *from < span.from));
        self.runs.push((span.from, owner));
        self.runs.extend(rest);
        self.runs.extend(old.iter().filter(|(from, _)| *from > next));
        self.runs.dedup_by(|later, earlier| later.1 == earlier.1);
    }

    /// The runs within these slots.
    pub(crate) fn runs_in(&self, span: Span) -> Vec<(Span, Option<u32>)> {
        let ends = self.runs.iter().skip(1).map(|(next, _)| next - 1).chain([SLOTS - 1]);
        let runs = self.runs.iter().zip(ends).map(|((from, owner), to)| (Span { from: *from, to }, *owner));
        let within = runs.filter(|(run, _)| run.from <= span.to && run.to >= span.from);
        within
            .map(|(run, owner)| (Span { from: run.from.max(span.from), to: run.to.min(span.to) }, owner))
            .collect()
    }

    /// The ranges that a server owns.
    pub(crate) fn of(&self, server: u32) -> Vec<Span> {
        let runs = self.runs_in(Span::ALL).into_iter();
        runs.filter(|(_, owner)| *owner == Some(server)).map(|(span, _)| span).collect()
    }

    /// The number of slots that a server owns.
    pub(crate) fn count(&self, server: u32) -> u32 {
        self.of(server).iter().map(Span::width).sum()
    }

    /// Whether every slot is unassigned.
    pub(crate) fn is_empty(&self) -> bool {
        self.runs.len() == 1 && self.runs[0].1.is_none()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn run_length_encoding_matches_a_plain_array() {
        let mut slots = Slots::none();
        let mut plain = vec![None; usize::from(SLOTS)];
        for round in 0..300u64 {
            let random = netsplit_sim::draw::keyed(7, round);
            let a = (random % 16_384) as u16;
            let b = (random >> 20) % 3000;
            let span = Span { from: a, to: (u64::from(a) + b).min(16_383) as u16 };
            let owner = (random >> 40 & 3 != 0).then_some((random >> 42) as u32 % 4);
            slots.set(span, owner);
            plain[usize::from(span.from)..=usize::from(span.to)].fill(owner);
            assert!(slots.runs.windows(2).all(|two| two[0].0 < two[1].0 && two[0].1 != two[1].1));
            for slot in (0..SLOTS).step_by(97).chain([span.from, span.to, SLOTS - 1]) {
                assert_eq!(slots.owner(slot), plain[usize::from(slot)], "{round} {slot}");
            }
            for server in 0..4 {
                let count = plain.iter().filter(|owner| **owner == Some(server)).count();
                assert_eq!(slots.count(server), count as u32);
            }
        }
    }
}
