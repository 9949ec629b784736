//! Places the operators' boxes, their tasks and the other nodes.
//!
//! Boxes are worked out as if records flowed to the right. [`Layout::orient`] then swaps the axes of a map
//! that flows down.

use netsplit_sim::scene::{Operator, StreamGraph};

use crate::geometry::{Rect, rect};
use crate::picture::NodePlace;
use crate::snapshot::Snapshot;

const MIN_WIDTH_TO_FLOW_RIGHT: f64 = 560.0;
const MAX_TASK_HEIGHT: f64 = 76.0;
const MAX_EDGE_CARD_WIDTH: f64 = 380.0;
/// How much more space the channels get between two operators if they fan out.
const FAN_WEIGHT: f64 = 1.6;

pub(super) fn flows_down(area: Rect) -> bool {
    area.width < MIN_WIDTH_TO_FLOW_RIGHT
}

#[derive(Default)]
pub(super) struct Layout {
    pub flows_down: bool,
    pub nodes: Vec<NodePlace>,
    pub boxes: Vec<Rect>,
    /// The height of the boxes' titles, or 0 if they have none.
    pub header_height: f64,
    /// The space before each operator except the first.
    pub gaps: Vec<Gap>,
}

#[derive(Clone, Copy)]
pub(super) struct Gap {
    pub area: Rect,
    /// Whether a task sends to or receives from several others.
    pub fans_out: bool,
}

impl Layout {
    pub(crate) fn new(snapshot: &Snapshot, graph: &StreamGraph, area: Rect) -> Self {
        let mut layout = Self { flows_down: flows_down(area), ..Self::default() };
        let is_task = |id: u32| graph.operators.iter().any(|operator| runs_on(operator, id));
        let others = snapshot.actors.iter().map(|actor| actor.id);
        let others = others.filter(|id| !is_task(*id) && ![graph.input, graph.output].contains(&Some(*id)));
        let mut top: Vec<u32> = graph.input.into_iter().chain(others).collect();
        let height = (area.height * if layout.flows_down { 0.07 } else { 0.13 }).min(26.0);
        let step = height * 1.45;
        let mut body = area.trim_top(step);
        match graph.output {
            Some(output) if layout.flows_down => {
                layout.add_row(&[output], area.trim_top(area.height - height));
                body = body.trim_bottom(step);
            }
            output => top.extend(output),
        }
        layout.add_row(&top, Rect { height, ..area });
        layout.add_operators(graph, layout.orient(body));
        layout
    }

    /// Converts between the screen and a map that flows to the right, in either direction.
    fn orient(&self, area: Rect) -> Rect {
        if self.flows_down { rect(area.y, area.x, area.height, area.width) } else { area }
    }

    pub(crate) fn body(&self, node: u32) -> Option<Rect> {
        self.nodes.iter().find(|place| place.id == node).map(|place| place.body)
    }

    /// Spreads cards evenly over a strip.
    fn add_row(&mut self, nodes: &[u32], strip: Rect) {
        let count = nodes.len() as f64;
        let width = ((strip.width + 6.0) / count - 6.0).min(MAX_EDGE_CARD_WIDTH);
        for (index, id) in nodes.iter().enumerate() {
            let fraction = if count > 1.0 { index as f64 / (count - 1.0) } else { 0.5 };
            let body = rect(strip.x + (strip.width - width) * fraction, strip.y, width, strip.height);
            self.nodes.push(NodePlace::card(*id, body));
        }
    }

    fn add_operators(&mut self, graph: &StreamGraph, area: Rect) {
        let fans_out = |pair: &[Operator]| {
            let channels = graph.channels.iter().filter(|channel| runs_on(&pair[1], channel.to));
            channels.count() > pair[0].tasks.len().min(pair[1].tasks.len())
        };
        let weight = |pair: &[Operator]| if fans_out(pair) { FAN_WEIGHT } else { 1.0 };
        let (width, padding) = if self.flows_down {
            ((area.width * 0.19).min(38.0), 2.0)
        } else {
            self.header_height =
                if area.height >= 125.0 { (area.height * 0.11).clamp(19.0, 26.0) } else { 0.0 };
            ((area.width * 0.15).clamp(128.0, 210.0), (area.width * 0.008).min(10.0))
        };
        let free = area.width - width * graph.operators.len() as f64;
        let unit = free / graph.operators.windows(2).map(weight).sum::<f64>();
        let mut frame = Rect { width, ..area };
        for (index, operator) in graph.operators.iter().enumerate() {
            self.boxes.push(self.orient(frame));
            self.add_tasks(operator, frame.trim(padding, self.header_height, padding, 0.0));
            if let Some(pair) = graph.operators.get(index..index + 2) {
                let gap = rect(frame.right(), area.y, unit * weight(pair), area.height);
                self.gaps.push(Gap { area: self.orient(gap), fans_out: fans_out(pair) });
                frame.x = gap.right();
            }
        }
    }

    fn add_tasks(&mut self, operator: &Operator, area: Rect) {
        let pitch = area.height / operator.tasks.len() as f64;
        let max_height = if self.flows_down { f64::MAX } else { MAX_TASK_HEIGHT };
        let height = (pitch - (pitch * 0.1).min(4.0)).min(max_height);
        for (index, task) in operator.tasks.iter().enumerate() {
            let cell = rect(area.x, area.y + pitch * index as f64, area.width, pitch);
            let body = self.orient(Rect::around(cell.center(), cell.width, height));
            self.nodes.push(NodePlace::card(task.node, body));
        }
    }
}

pub(super) fn runs_on(operator: &Operator, node: u32) -> bool {
    operator.tasks.iter().any(|task| task.node == node)
}
