//! The state of one tumbling window.

use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use crate::record::Record;

const MAX_SAMPLES: usize = 48;
const MAX_DROPPED_SAMPLES: usize = 6;

/// A window's totals and a sample of its clicks, for the picture.
#[derive(Clone, Debug, Default)]
pub(crate) struct Summary {
    pub clicks: u64,
    /// The event times of every `2^thinning`-th click.
    pub samples: Vec<Nanos>,
    thinning: u32,
    /// The number of clicks that were counted after the window had fired.
    pub late: u64,
    pub dropped: u64,
    /// When the latest dropped click arrived.
    pub dropped_at: Nanos,
    /// The event times of the first dropped clicks.
    pub dropped_samples: Vec<Nanos>,
}

impl Summary {
    fn add(&mut self, time: Nanos) {
        if self.clicks.trailing_zeros() >= self.thinning {
            self.samples.push(time);
        }
        if self.samples.len() == MAX_SAMPLES {
            self.samples = self.samples.iter().copied().step_by(2).collect();
            self.thinning += 1;
        }
        self.clicks += 1;
    }

    pub(super) fn add_dropped(&mut self, time: Nanos, now: Nanos) {
        self.dropped += 1;
        self.dropped_at = now;
        if self.dropped_samples.len() < MAX_DROPPED_SAMPLES {
            self.dropped_samples.push(time);
        }
    }
}

/// One key's part of a window.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct Pane {
    pub count: u64,
    /// The token of its first click.
    pub token: u64,
    /// Whether the count has changed since its last result.
    is_due: bool,
}

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Window {
    panes: Map<u64, Pane>,
    /// Whether any pane is due.
    pub(super) is_due: bool,
    pub summary: DisplayOnly<Summary>,
}

impl Window {
    /// Counts a click, and returns its key's pane. If the window has fired, the caller emits its count at once.
    pub(super) fn add(&mut self, click: &Record, has_fired: bool) -> Pane {
        let pane =
            self.panes.get_or_insert_with(click.key, || Pane { token: click.token, ..Pane::default() });
        pane.count += 1;
        pane.is_due = !has_fired;
        self.is_due |= !has_fired;
        self.summary.add(click.time);
        self.summary.late += u64::from(has_fired);
        *pane
    }

    /// Returns each pane that is due, with its key.
    pub(super) fn fire(&mut self) -> impl Iterator<Item = (u64, Pane)> {
        self.is_due = false;
        self.panes
            .iter_mut()
            .filter_map(|(key, pane)| std::mem::take(&mut pane.is_due).then_some((*key, *pane)))
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.panes.len() * size_of::<(u64, Pane)>() + self.summary.samples.len() * size_of::<Nanos>()
    }
}
