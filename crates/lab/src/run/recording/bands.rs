//! Joins the bands that a system reports at each sample into periods. A *band* is a labeled interval on a lane of the
//! timeline, such as one node's time as leader.

use netsplit_sim::digest;
use netsplit_sim::small::Map;
use netsplit_sim::view::LaneBand;

/// The consecutive samples at which a system reported the same band. Times are in nanoseconds.
#[derive(Clone, Debug)]
pub(crate) struct Period {
    pub report: LaneBand,
    pub from: u64,
    /// The time of the first sample without the band, or `None` if it is still open.
    pub to: Option<u64>,
}

/// All periods so far, in the order in which they began.
#[derive(Clone, Debug, Default)]
pub(crate) struct BandLog {
    pub periods: Vec<Period>,
    /// The index of each open period, by the hash of its report.
    open: Map<u64, usize>,
}

/// A position that a [`BandLog`] can rewind to.
#[derive(Clone, Debug)]
pub(super) struct BandMark {
    len: usize,
    open: Map<u64, usize>,
}

impl BandLog {
    /// Continues or begins a period for each of `reports`, and ends all others at `time`.
    pub(super) fn sample(&mut self, time: u64, reports: Vec<LaneBand>) {
        let mut ended = std::mem::take(&mut self.open);
        for report in reports {
            let hash = digest::hashed(&report);
            self.open.get_or_insert_with(hash, || {
                ended.remove(&hash).unwrap_or_else(|| {
                    self.periods.push(Period { report, from: time, to: None });
                    self.periods.len() - 1
                })
            });
        }
        for index in ended.values() {
            self.periods[*index].to = Some(time);
        }
    }

    pub(super) fn mark(&self) -> BandMark {
        BandMark { len: self.periods.len(), open: self.open.clone() }
    }

    /// Discards everything that was sampled after `mark`.
    pub(super) fn rewind(&mut self, mark: &BandMark) {
        self.periods.truncate(mark.len);
        self.open = mark.open.clone();
        for index in self.open.values() {
            self.periods[*index].to = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rewind_reopens_the_bands_that_ended_later() {
        let leader = |name: &str| vec![LaneBand { lane: "leaders", label: name.to_owned(), hue: 1 }];
        let spans = |log: &BandLog| Vec::from_iter(log.periods.iter().map(|it| (it.from, it.to)));
        let mut log = BandLog::default();
        log.sample(1, leader("n1"));
        let mark = log.mark();
        for (time, name) in [(2, "n1"), (3, "n2"), (4, "n1")] {
            log.sample(time, leader(name));
        }
        assert_eq!(spans(&log), [(1, Some(3)), (3, Some(4)), (4, None)]);
        log.rewind(&mark);
        log.sample(2, leader("n1"));
        assert_eq!(spans(&log), [(1, None)]);
    }
}
