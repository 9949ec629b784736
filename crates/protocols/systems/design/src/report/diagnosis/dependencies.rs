//! Works out how much a part depends on those that it calls: for its results, and for its workers' time.

use std::cell::OnceCell;

use super::symptoms::Evidence;
use crate::endpoint::Placement;
use crate::ledger::activity::Sum;

/// The results that are computed at most once for each part, because exponentially many paths can lead to it.
#[derive(Clone, Default)]
pub(super) struct Memo {
    placements: OnceCell<Vec<Placement>>,
    is_essential: OnceCell<bool>,
    is_awaited: OnceCell<bool>,
    pub has_slow_step: OnceCell<bool>,
}

impl Evidence<'_> {
    pub(super) fn placements(&self, part: usize) -> &[Placement] {
        self.memos[part].placements.get_or_init(|| self.spec(part).placements())
    }

    /// Returns true if a failed call to `target` can make one of a part's requests fail. A redundant branch counts
    /// only while requests do fail.
    pub(super) fn fails_with(&self, part: usize, target: usize) -> bool {
        let called = self.sums(self.run.design().entry_point(part));
        let has_failures = self.sums(part)[Sum::Errors] + called[Sum::TimedOut] > 0;
        self.spec(part).calls == Some(target)
            || self.spec(part).steps.iter().zip(self.placements(part)).any(|(step, at)| {
                !at.is_optional && (has_failures || !at.is_redundant) && step.has_target(target)
            })
    }

    /// Returns true if a part starts work, as users and consumers do, or if its failure can make such work fail.
    pub(super) fn is_essential(&self, part: usize) -> bool {
        *self.memos[part].is_essential.get_or_init(|| {
            let mut callers = self.callers_of(part).peekable();
            callers.peek().is_none()
                || self.spec(part).consumes().is_some()
                || callers.any(|caller| self.fails_with(caller, part) && self.is_essential(caller))
        })
    }

    /// Returns true if requests wait for a part, as they do for an optional step unless it runs in the background or in
    /// a redundant branch.
    pub(super) fn is_awaited(&self, part: usize) -> bool {
        let waits = |caller: usize| {
            let mut steps =
                self.spec(caller).steps.iter().zip(self.placements(caller)).zip(&self.sums(caller).waits);
            self.spec(caller).calls == Some(part)
                || steps.any(|((step, at), wait)| *wait > 0 && !at.is_redundant && step.has_target(part))
        };
        *self.memos[part].is_awaited.get_or_init(|| {
            self.is_essential(part)
                || (0..self.parts.len()).any(|caller| waits(caller) && self.is_awaited(caller))
        })
    }

    /// Iterates over the parts that call `part` directly.
    pub(super) fn callers_of(&self, part: usize) -> impl Iterator<Item = usize> + Clone {
        (0..self.memos.len()).filter(move |caller| self.spec(*caller).has_target(part))
    }

    /// Returns the cache whose misses go to a part.
    pub(super) fn cache_before(&self, part: usize) -> Option<usize> {
        let router = self.run.design().router_of(part);
        let mut steps =
            (0..self.parts.len()).flat_map(|it| self.spec(it).steps.iter().zip(self.placements(it)));
        steps.find_map(|(step, at)| at.missed_cache.filter(|_| step.to == part || Some(step.to) == router))
    }

    /// Iterates over a part's steps, each with the share of the workers' time that was spent waiting for its target.
    /// With parallel calls, the shares can add up to more than 1.
    pub(super) fn wait_shares(&self, part: usize) -> impl Iterator<Item = (usize, f64)> {
        let sums = self.sums(part);
        let held = if self.activity.has_parallel_calls(part) {
            (sums[Sum::DirectTime] + sums[Sum::DelegatedTime]).saturating_sub(sums[Sum::QueueTime]) as f64
        } else {
            sums[Sum::WorkTime] as f64 + sums.waits.iter().map(|wait| *wait as f64).sum::<f64>()
        };
        let steps = (0..sums.waits.len()).filter(|step| sums.waits[*step] > 0);
        // Of several steps with the same target, the one with the longest wait stands for all.
        steps.clone().filter_map(move |step| {
            let siblings = steps.clone().filter(|it| self.target_of(part, *it) == self.target_of(part, step));
            let wait: f64 = siblings.clone().map(|step| sums.waits[step] as f64).sum();
            (siblings.max_by_key(|step| sums.waits[*step]) == Some(step))
                .then_some((step, (wait / held).min(1.0)))
        })
    }

    /// Returns the part that a part's workers wait longest for, and the share of their time that this takes.
    pub(super) fn longest_wait(&self, part: usize) -> Option<(usize, f64)> {
        let (step, share) = self.wait_shares(part).max_by(|a, b| a.1.total_cmp(&b.1))?;
        Some((self.target_of(part, step)?, share))
    }
}
