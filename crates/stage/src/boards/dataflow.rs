//! Draws a dataflow board: tasks in phases, and the edges between them.

use netsplit_sim::scene::{Board, Dataflow, Fill, TaskIndex, Tone};

use super::queue::{HEADING_HEIGHT, phase_areas};
use super::{Needs, Remarks, headers, select};
use crate::geometry::{Rect, point};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter};
use crate::shape::Color;

const MIN_TASK_HEIGHT: f64 = 16.0;
const MAX_TASK_SIZE: (f64, f64) = (260.0, 34.0);

pub(super) fn needs(dataflow: &Dataflow) -> Needs {
    let tasks = dataflow.phases.iter().map(|phase| phase.items.len()).max().unwrap_or(0) as f64;
    Needs {
        roomy_height: HEADING_HEIGHT + tasks.max(3.0) * 32.0,
        min_height: HEADING_HEIGHT + tasks.min(12.0) * MIN_TASK_HEIGHT,
        width: 170.0 * dataflow.phases.len() as f64,
    }
}

pub(super) fn draw(painter: &mut Painter<'_>, board: &Board, area: Rect) -> Remarks {
    let Board::Dataflow(dataflow) = board else { return Remarks::default() };
    let columns = phase_areas(&dataflow.phases, area, (area.width * 0.07).clamp(16.0, 110.0));
    let mut tasks: Vec<(TaskIndex, Rect)> = Vec::new();
    let mut hidden = 0;
    for (phase_index, (phase, column)) in dataflow.phases.iter().zip(columns).enumerate() {
        painter.dimmed = false;
        headers::draw_phase(painter, &phase.header, Rect { height: HEADING_HEIGHT - 3.0, ..column });
        let label = painter.translate(&phase.input);
        let heading = Rect { y: column.y, height: HEADING_HEIGHT - 3.0, ..area };
        let before_column = (point(column.x - 12.0, heading.center().y), Align::Right);
        painter.text_at_first_fit(heading, &[before_column], regular(11.0), Color::FAINT, &label);
        let body = Rect { width: column.width.min(MAX_TASK_SIZE.0), ..column.trim_top(HEADING_HEIGHT) };
        let is_important = |index: usize| {
            painter.is_subject(&phase.items[index].id) || phase.items[index].tone != Tone::Normal
        };
        let visible =
            select(phase.items.len(), (body.height / MIN_TASK_HEIGHT + 0.01) as usize, &is_important);
        hidden += phase.items.len() - visible.len();
        let pitch = body.height / visible.len().max(1) as f64;
        for (order, index) in visible.into_iter().enumerate() {
            let center = point(body.center().x, body.y + pitch * (order as f64 + 0.5));
            let bounds = Rect::around(center, body.width, (pitch * 0.85).min(MAX_TASK_SIZE.1));
            tasks.push((TaskIndex { phase: phase_index, index }, bounds));
        }
        painter.anchor(&phase.header.id, body);
    }
    let area_of = |task: TaskIndex| tasks.iter().find(|(other, _)| *other == task).map(|(_, area)| *area);
    for edge in &dataflow.edges {
        let (Some(from), Some(to)) = (area_of(edge.from), area_of(edge.to)) else { continue };
        let stroke = Color::STRONG_LINE.stroke(1.1);
        let ends = vec![point(from.right(), from.center().y), point(to.x, to.center().y)];
        painter.line(ends, if edge.delivered { stroke } else { stroke.dotted() });
    }
    for (TaskIndex { phase, index }, area) in tasks {
        let (phase, task) = (&dataflow.phases[phase], &dataflow.phases[phase].items[index]);
        painter.focus(
            painter.is_subject(&task.id) || painter.is_subject(&phase.header.id) || task.fill == Fill::Lost,
        );
        painter.chip(area, bold(12.0), task);
    }
    Remarks { scale: None, hidden }
}
