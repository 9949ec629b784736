//! Draws a timeline lane as a bar chart of a quantity over time, such as failed requests.
//!
//! There is one value per *bucket*, a fixed slice of time. A *gauge* is a level, such as the length of a
//! queue, and a *counter* is the number of events in the bucket.

use netsplit_lab::AmountLane;
use netsplit_lab::i18n::text::{translate, translate_count};

use super::axis::{Axis, LaneArea};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, fragment};
use crate::ui::widgets::svg::{estimate_text_width, path, px, svg_text};

/// The corresponding lane of the other run in a comparison.
pub(super) struct Counterpart<'a> {
    /// The other run's values. Both lanes use the same scale.
    pub amounts: &'a AmountLane,
    /// The CSS class that gives the bars being drawn the color of their own run.
    pub run_class: &'static str,
}

/// Draws the bars, scaled so that the largest value fills the lane. A label after the last bar gives that
/// value. The first `startup_failures` failures are no outage, so they are gray.
pub(super) fn amount_bars(
    axis: &Axis,
    amounts: &AmountLane,
    area: LaneArea,
    counterpart: Option<Counterpart>,
    startup_failures: u64,
) -> El {
    let peak_of = |amounts: &AmountLane| amounts.values.iter().copied().max().unwrap_or(0);
    let peak = peak_of(amounts);
    if peak == 0 {
        return fragment();
    }
    let scale_max = peak.max(counterpart.as_ref().map_or(0, |counterpart| peak_of(counterpart.amounts)));
    let bucket_x = |bucket: usize| axis.x(bucket as u64 * amounts.bucket);
    let bottom = area.top + area.height;

    // Consecutive buckets with the same value form one bar.
    let (mut startup_data, mut path_data) = (String::new(), String::new());
    let (mut first_bucket, mut total) = (0, 0);
    let startup_failures = if amounts.is_failures() { startup_failures } else { 0 };
    for (bucket, value) in amounts.values.iter().enumerate() {
        total += value;
        if amounts.values.get(bucket + 1) == Some(value) && total > startup_failures {
            continue;
        }
        if *value > 0 {
            // The minimum size keeps small amounts visible.
            let height = (area.height * *value as f64 / scale_max as f64).max(2.0);
            let left = bucket_x(first_bucket);
            let right = bucket_x(bucket + 1).max(left + 1.0);
            *if total > startup_failures { &mut path_data } else { &mut startup_data } +=
                &format!("M{left:.1} {bottom}v-{height:.1}H{right:.1}V{bottom}z");
        }
        first_bucket = bucket + 1;
    }

    let label = if amounts.gauge {
        translate_count("timeline-peak", peak)
    } else if total <= startup_failures {
        translate_count("timeline-startup", total)
    } else {
        translate("timeline-most", &[("count", peak.to_string()), ("time", format::duration(amounts.bucket))])
    };
    let label_x = axis.avoid_playhead(bucket_x(amounts.values.len()) + 6.0, &label);
    let label_fits = axis.space_right_of(label_x) > estimate_text_width(&label);
    let class = match counterpart {
        Some(counterpart) => counterpart.run_class,
        None if amounts.is_failures() => "amount failures",
        None => "amount",
    };
    fragment()
        .child(path(class, path_data))
        .child((startup_failures > 0).then(|| path("amount", startup_data)))
        .child(label_fits.then(|| svg_text("ax", px(label_x), px(area.top + 12.0)).child(label)))
}
