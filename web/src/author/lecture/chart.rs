//! Draws a monitored run's dashboard on a slide: the panel's query above its chart.

use netsplit_lab::Experiment;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::present::monitoring;
use netsplit_lab::stage::drawing::{Drawing, LABEL_SIZE, Paragraph};
use netsplit_lab::stage::{Color, Rect, bold, regular};

use crate::inspect::monitoring::drawing::ChartDrawing;
use crate::inspect::monitoring::examples::truth_name;
use crate::inspect::monitoring::plot::Plot;

const MAX_HEADING_HEIGHT: f64 = 58.0;

pub fn draw(drawing: &mut Drawing, area: Rect, experiment: &Experiment) {
    let Some(source) = monitoring::dashboard(experiment) else { return };
    let (panel, now, mut plot) = (source.config().panel, experiment.now(), Plot::default());
    plot.follow(&source, &panel, now, experiment.duration());

    drawing.boxes(&[area], 8.0, Some(Color::SURFACE.into()), Some(Color::HAIRLINE.stroke(1.0)));
    let (area, name) = (area.inset(10.0, 8.0), truth_name(&panel.query, experiment.document()));
    let mut heading = vec![Paragraph::new(&panel.query, regular(LABEL_SIZE), Color::MUTED)];
    // The chart of several series has no labels.
    if plot.lines.len() > 1 {
        let reading = |name, value, color| Paragraph::new(&format!("{name}: {value}"), bold(12.0), color);
        heading.insert(0, reading(raw_message("dashboard-shows"), plot.query_value(), Color::INK));
        heading.splice(..0, plot.truth_value().map(|value| reading(name, value, Color::BAD)));
    }
    let top = drawing.paragraphs(Rect { height: MAX_HEADING_HEIGHT, ..area }, &heading);
    let area = Rect { y: area.y + top, height: area.height - top, ..area };
    let chart = ChartDrawing::new(&plot, now, area, name);
    for layer in [&chart.background].into_iter().chain(&chart.series).chain([&chart.labels]) {
        drawing.extend(layer.shapes());
    }
}
