//! A lane of the time line that shows how much there was of something.

use netsplit_lab::Amounts;
use netsplit_lab::text::say;

use super::axis::Axis;
use crate::util::format;
use crate::widgets::dom::{El, fragment};
use crate::widgets::svg::{estimate_text_width, path, px, svg_text};

/// Amounts as bars from the lane's foot, the run's most as high as the lane; that number stands behind the newest.
/// Beside another run's amounts those of both have one scale, and each its run's colour.
pub(super) fn amount_bars(
    axis: &Axis,
    amounts: &Amounts,
    (top, tall): (f64, f64),
    beside: Option<(&Amounts, &'static str)>,
) -> El {
    let most_of = |amounts: &Amounts| amounts.values.iter().copied().max().unwrap_or(0);
    let own = most_of(amounts);
    let most = own.max(beside.map_or(0, |(other, _)| most_of(other)));
    if own == 0 {
        return fragment();
    }
    let foot = top + tall;
    let mut drawn = String::new();
    // Neighbours of the same height are one bar; a small amount is seen as well.
    let mut from = 0;
    for (at, value) in amounts.values.iter().enumerate() {
        if amounts.values.get(at + 1) == Some(value) {
            continue;
        }
        if *value > 0 {
            let height = (tall * *value as f64 / most as f64).max(2.0);
            let (x, end) = (axis.x(from as u64 * amounts.bucket), axis.x((at as u64 + 1) * amounts.bucket));
            drawn += &format!("M{x:.1} {foot}v-{height:.1}H{:.1}V{foot}z", end.max(x + 1.0));
        }
        from = at + 1;
    }
    let words = match amounts.values.last().filter(|_| amounts.gauge) {
        Some(now) => format::count(*now),
        None => {
            say("timeline-most", &[("count", own.to_string()), ("time", format::duration(amounts.bucket))])
        }
    };
    let end = axis.avoid_playhead(axis.x(amounts.values.len() as u64 * amounts.bucket) + 6.0, &words);
    let fits = axis.space_right_of(end) > estimate_text_width(&words);
    let class = match beside {
        Some((_, class)) => class,
        None if amounts.lane == "failures" => "amount failures",
        None => "amount",
    };
    fragment()
        .child(path(class, drawn))
        .child(fits.then(|| svg_text("ax", px(end), px(top + 12.0)).child(words)))
}
