//! Draws a monitored run's dashboard on a slide: the panel's query against what really happened.

use netsplit_lab::Experiment;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::stage::{Point, Rect};

use super::drawing::{Drawing, LABEL_SIZE, Paragraph, bold, inset, rect, regular};
use crate::inspect::monitoring::plot::{Plot, Sampling};
use crate::ui::util::format;

/// The room for the labels of the vertical axis, and for those of the horizontal one.
const AXIS_ROOM: (f64, f64) = (52.0, 16.0);

pub fn draw(drawing: &mut Drawing, area: Rect, experiment: &Experiment) {
    let Some(source) = experiment.monitoring() else { return };
    let (panel, now, mut plot) = (source.config().panel, experiment.now(), Plot::default());
    plot.follow(&source, &panel, now, experiment.duration());

    drawing.boxes(&[area], 8.0, "surface", ("line", 1.0));
    let (area, font) = (inset(area, 10.0, 8.0), regular(LABEL_SIZE));
    let reading =
        |label: &str, value: String, color| Paragraph::new(&format!("{label}: {value}"), bold(12.0), color);
    let mut heading = vec![reading(raw_message("dashboard-shows"), plot.query_value(), "sky")];
    heading.extend(plot.truth_value().map(|value| reading(raw_message("dashboard-really"), value, "bad")));
    heading.push(Paragraph::new(&panel.query, font, "ink-2"));
    let top = drawing.paragraphs(Rect { height: 58.0, ..area }, &heading) + 10.0;
    let axes =
        rect(area.x + AXIS_ROOM.0, area.y + top, area.width - AXIS_ROOM.0, area.height - top - AXIS_ROOM.1);

    let mut series: Vec<(&[(u64, f64)], Sampling, &str)> = vec![(&plot.truth, plot.truth_sampling, "bad")];
    series.extend(plot.lines.iter().map(|line| (line.points.as_slice(), plot.query_sampling, "sky")));
    let values =
        series.iter().flat_map(|(points, ..)| *points).map(|(_, value)| *value).filter(|it| it.is_finite());
    let (low, high) = values.fold((0.0_f64, 0.0_f64), |(low, high), value| (low.min(value), high.max(value)));
    let (high, from) = (if high > low { high } else { 1.0 }, plot.query_sampling.from);
    let place = |&(time, value): &(u64, f64)| Point {
        x: axes.x + axes.width * time.saturating_sub(from) as f64 / (now - from).max(1) as f64,
        y: axes.bottom() - axes.height * (value.clamp(low, high) - low) / (high - low),
    };
    for value in [low, high] {
        let ends = [place(&(from, value)), place(&(now, value))];
        drawing.line(&ends, ("line-2", 1.0), "none");
        drawing.text((area.x, ends[0].y - 7.0), font, "ink-2", &plot.unit.format(value));
    }
    let [start, end] = [from, now].map(format::time);
    drawing.text((axes.x, axes.bottom() + 3.0), font, "ink-2", &start);
    drawing.text((axes.right() - font.width(&end), axes.bottom() + 3.0), font, "ink-2", &end);
    for (points, sampling, color) in series {
        for segment in sampling.segments(points) {
            drawing.line(&segment.iter().map(place).collect::<Vec<_>>(), (color, 2.0), "none");
        }
    }
}
