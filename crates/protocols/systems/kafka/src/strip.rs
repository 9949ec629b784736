//! Draws a replica's log or a consumer's position as a strip of offset ranges.

use netsplit_sim::small;
use netsplit_sim::view::KeyRange;

use super::Log;

/// The number of most recent offsets that a strip shows.
const WINDOW: u64 = 500;

/// The tail of a log, split at each leader epoch, at the high watermark, and at the group's committed offset
/// if that is known. Uncommitted records are dashed.
pub(crate) fn replica(log: &Log, committed: Option<u64>) -> Vec<KeyRange> {
    let (end, high) = (log.end(), log.high);
    let from = end.saturating_sub(WINDOW);
    let epochs = log.epochs().iter().map(|(_, start)| *start);
    let mut cuts: Vec<u64> =
        epochs.chain(committed).chain([from, high, end]).filter(|offset| *offset >= from).collect();
    small::sort(&mut cuts);
    let part = |pair: &[u64]| KeyRange {
        label: format!("{}–{}", pair[0], pair[1] - 1),
        width: (pair[1] - pair[0]) as u32,
        hue: log.epoch_at(pair[0]).unwrap_or(0),
        solid: pair[1] <= high,
    };
    cuts.windows(2).filter(|pair| pair[0] < pair[1] && pair[1] <= end).map(part).collect()
}

/// The latest records that a consumer has fetched, up to `until`. Those from `next` on have not been polled
/// yet, and are dashed.
pub(crate) fn consumer(next: u64, until: u64, hue: u32) -> Vec<KeyRange> {
    let from = until.saturating_sub(WINDOW).min(next);
    let part = |from: u64, to: u64, solid: bool| {
        (from < to).then(|| KeyRange {
            label: format!("{from}–{}", to - 1),
            width: (to - from) as u32,
            hue,
            solid,
        })
    };
    [part(from, next, true), part(next, until, false)].into_iter().flatten().collect()
}

#[cfg(test)]
mod tests {
    use super::super::Batch;
    use super::*;

    #[test]
    fn a_strip_splits_at_epochs_the_high_watermark_and_the_committed_offset() {
        let mut log = Log::default();
        for (base, epoch) in [(0, 0), (300, 0), (600, 2)] {
            log.push(Batch { base, count: 300, epoch, ..Batch::default() });
        }
        log.high = 700;
        let parts = |committed| {
            let ranges = replica(&log, committed).into_iter();
            ranges.map(|part| (part.label, part.width, part.hue, part.solid)).collect::<Vec<_>>()
        };
        let part = |label: &str, width, hue, solid| (label.to_owned(), width, hue, solid);
        let last = [part("600–699", 100, 2, true), part("700–899", 200, 2, false)];
        assert_eq!(parts(None), [&[part("400–599", 200, 0, true)][..], &last].concat());
        let cut = [part("400–549", 150, 0, true), part("550–599", 50, 0, true)];
        assert_eq!(parts(Some(550)), [&cut[..], &last].concat());
        assert_eq!(
            consumer(20, 50, 1).iter().map(|part| (part.width, part.solid)).collect::<Vec<_>>(),
            [(20, true), (30, false)]
        );
        assert!(replica(&Log::default(), None).is_empty() && consumer(0, 0, 1).is_empty());
    }
}
