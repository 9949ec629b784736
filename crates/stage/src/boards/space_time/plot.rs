//! Converts lanes and positions to coordinates, and decides which of them are in the spotlight.

use netsplit_sim::scene::SpaceTime;
use netsplit_sim::scene::space_time::{LanePoint, LaneSpan};

use super::LINE_HEIGHT;
use crate::boards::headers;
use crate::geometry::{Point, Rect, point};
use crate::metrics::{Font, bold};
use crate::painter::Painter;

/// The distance from the ends of a lane to the first and the last position.
const PADDING: f64 = 10.0;
const MAX_HEADING_ROWS: f64 = 3.0;

pub(super) struct Plot<'a> {
    pub diagram: &'a SpaceTime,
    /// The bounds, including the headings at the top.
    pub area: Rect,
    /// The number of lines of headings. The names of narrow phases are staggered.
    pub heading_rows: usize,
    pub font_size: f64,
    /// The positions that are spaced evenly, in ascending order. There are at least two.
    ticks: Vec<u64>,
}

fn ticks(diagram: &SpaceTime) -> Vec<u64> {
    let (from, to) = (diagram.from.min(u64::MAX - 1), diagram.to.max(diagram.from.saturating_add(1)));
    let mut ticks = vec![from, to];
    if diagram.is_ordinal {
        diagram.events.iter().for_each(|event| ticks.push(event.at));
        diagram.arrows.iter().for_each(|arrow| ticks.extend([arrow.from.position, arrow.to.position]));
        diagram.waits.iter().for_each(|wait| ticks.extend([wait.from, wait.to]));
        diagram.phases.iter().for_each(|phase| ticks.extend([phase.from, phase.to]));
        ticks.retain(|at| (from..=to).contains(at));
        netsplit_sim::small::sort(&mut ticks);
        ticks.dedup();
    }
    ticks
}

impl<'a> Plot<'a> {
    pub(crate) fn new(painter: &Painter<'_>, diagram: &'a SpaceTime, area: Rect) -> Self {
        let font_size = (9.0 + (area.width / 220.0).floor()).clamp(11.0, 14.0);
        let mut plot = Self { diagram, area, heading_rows: 1, font_size, ticks: ticks(diagram) };
        for phase in &diagram.phases {
            let needed = plot.heading_font().width(&painter.translate(&phase.label)) + 4.0;
            let rows = (needed / (plot.x(phase.to) - plot.x(phase.from)).max(1.0)).ceil();
            plot.heading_rows = plot.heading_rows.max(rows.min(MAX_HEADING_ROWS) as usize);
        }
        plot
    }

    pub(crate) fn heading_font(&self) -> Font {
        bold(self.font_size)
    }

    /// Returns the y coordinate of the first line of headings.
    pub(crate) fn heading_y(&self) -> f64 {
        self.area.y + 4.0 + LINE_HEIGHT / 2.0
    }

    /// Returns the distance between two lanes.
    pub(crate) fn pitch(&self) -> f64 {
        let height = self.area.height - 4.0 - self.heading_rows as f64 * LINE_HEIGHT;
        (height / self.diagram.lanes.len().max(1) as f64).max(1.0)
    }

    pub(crate) fn y(&self, lane: usize) -> f64 {
        self.area.bottom() - (self.diagram.lanes.len() as f64 - lane as f64 - 0.5) * self.pitch()
    }

    /// Returns the x coordinate of a position, which may be outside the plot.
    fn unclipped_x(&self, at: u64) -> f64 {
        let last = self.ticks.len() - 1;
        let next = self.ticks.partition_point(|tick| *tick <= at).clamp(1, last);
        let (from, to) = (self.ticks[next - 1], self.ticks[next]);
        let rank = (next - 1) as f64 + (at as f64 - from as f64) / (to - from) as f64;
        // An ordinal axis has no scale. Extrapolating would flatten an arrow from the past onto its receiver's lane.
        let rank = if self.diagram.is_ordinal { rank.max(-1.0) } else { rank };
        self.area.x + PADDING + rank / last as f64 * (self.area.width - PADDING * 2.0)
    }

    /// Returns the x coordinate for the edge of an area. The ends of the axis reach the edges of the plot.
    pub(crate) fn x(&self, at: u64) -> f64 {
        if at <= self.diagram.from { self.area.x } else { self.unclipped_x(at).min(self.area.right()) }
    }

    pub(crate) fn point(&self, LanePoint { lane, position: at }: LanePoint) -> Point {
        point(self.unclipped_x(at), self.y(lane))
    }

    pub(crate) fn radius(&self) -> f64 {
        (self.font_size / 2.0).min(self.pitch() / 4.0)
    }

    fn is_lane_subject(&self, painter: &Painter<'_>, lane: usize) -> bool {
        let SpaceTime { lanes, outlines, .. } = self.diagram;
        lanes.get(lane).is_some_and(|lane| headers::is_subject(painter, &lane.header))
            || outlines.iter().any(|it| (it.first..=it.last).contains(&lane) && painter.is_subject(&it.id))
    }

    /// Returns whether the spotlight is on the board, or on a lane, phase or region with this point.
    pub(crate) fn is_in_spotlight(
        &self,
        painter: &Painter<'_>,
        LanePoint { lane, position: at }: LanePoint,
    ) -> bool {
        let SpaceTime { phases, regions, .. } = self.diagram;
        let contains = |span: &LaneSpan| (span.first..=span.last).contains(&at);
        painter.is_subject("board")
            || self.is_lane_subject(painter, lane)
            || phases.iter().any(|it| (it.from..=it.to).contains(&at) && painter.is_subject(&it.id))
            || regions.iter().any(|it| it.spans.get(lane).is_some_and(contains) && painter.is_subject(&it.id))
    }
}
