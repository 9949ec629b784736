//! A time axis that skips uninteresting periods.
//!
//! The axis consists of segments that share one scale. Each gap between two segments is drawn as a *fold* of
//! fixed width, however long it lasts.

use netsplit_lab::{Nanos, VisibleSpan};

/// Maps simulated times to x coordinates.
#[derive(Clone, Debug, PartialEq)]
pub struct FoldedAxis {
    segments: Vec<Segment>,
    px_per_ns: f64,
    /// The width of each fold (px).
    pub fold_width: f64,
}

/// A visible part of the axis: a time range and its edges (px).
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Segment {
    pub from: Nanos,
    pub to: Nanos,
    pub left: f64,
    pub right: f64,
}

impl Segment {
    pub fn width(&self) -> f64 {
        self.right - self.left
    }
}

impl FoldedAxis {
    /// Fits `spans` between the x coordinates `left` and `right`. Each span is a start time, an end time and
    /// a count that the axis ignores, as in [`netsplit_lab::WitnessContext::spans`].
    pub fn new(spans: &[VisibleSpan], left: f64, right: f64, fold_width: f64) -> Self {
        let visible_ns: u64 = spans.iter().map(|VisibleSpan { from, to, .. }| to - from).sum();
        let available_width = right - left - fold_width * spans.len().saturating_sub(1) as f64;
        let px_per_ns = available_width.max(1.0) / visible_ns.max(1) as f64;
        let mut x = left;
        let mut segments = Vec::new();
        for &VisibleSpan { from, to, .. } in spans {
            let width = (to - from) as f64 * px_per_ns;
            segments.push(Segment { from, to, left: x, right: x + width });
            x += width + fold_width;
        }
        Self { segments, px_per_ns, fold_width }
    }

    /// Returns the x coordinate of `time`. A time inside a fold maps to the center of that fold, and a time
    /// outside the axis maps to the nearer end.
    pub fn x(&self, time: u64) -> f64 {
        for (index, segment) in self.segments.iter().enumerate() {
            if time < segment.from {
                return if index > 0 { segment.left - self.fold_width / 2.0 } else { segment.left };
            }
            if time <= segment.to {
                return segment.left + (time - segment.from) as f64 * self.px_per_ns;
            }
        }
        self.segments.last().map_or(0.0, |segment| segment.right)
    }

    /// Whether `time` lies in one of the segments.
    pub fn is_visible(&self, time: u64) -> bool {
        self.segments.iter().any(|segment| (segment.from..=segment.to).contains(&time))
    }

    pub fn segments(&self) -> &[Segment] {
        &self.segments
    }

    /// Returns the parts of a time range that are not folded away.
    pub fn visible_parts(&self, from: u64, to: u64) -> impl Iterator<Item = Segment> + '_ {
        let overlapping =
            self.segments.iter().filter(move |segment| from <= segment.to && to >= segment.from);
        overlapping.map(move |segment| {
            let (from, to) = (from.max(segment.from), to.min(segment.to));
            Segment { from, to, left: self.x(from), right: self.x(to) }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn segments_share_a_scale_and_gaps_become_folds() {
        let axis = FoldedAxis::new(
            &[
                VisibleSpan { from: 100, to: 200, hidden_after: 3 },
                VisibleSpan { from: 1000, to: 1300, hidden_after: 0 },
            ],
            50.0,
            500.0,
            50.0,
        );
        let x = |time: u64| axis.x(time).round() as i64;
        assert_eq!([100, 200, 1000, 1300].map(x), [50, 150, 200, 500]);
        assert_eq!([0, 500, 9999].map(x), [50, 175, 500]);
        assert!(axis.is_visible(1000) && !axis.is_visible(201));
        let edges = |part: Segment| (part.left.round() as i64, part.right.round() as i64);
        let parts: Vec<_> = axis.visible_parts(150, 1100).map(edges).collect();
        assert_eq!(parts, [(100, 150), (200, 300)]);
        assert!(FoldedAxis::new(&[], 0.0, 10.0, 5.0).x(7).abs() < 1e-9);
    }
}
