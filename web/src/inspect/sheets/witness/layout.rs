//! Computes the positions of the lanes and operation bars in the witness chart. All lengths are in pixels.
//!
//! Each client has a lane. The *witness* is the set of operations that proves a consistency violation, and
//! the other bars provide context.

use netsplit_lab::{OperationBar, WitnessContext};

use super::folded_axis::FoldedAxis;

/// The top of the first lane. Faults and the time ruler are above it.
pub const LANES_TOP: f64 = 60.0;
/// The space below the lanes, for the strip that shows the key's value.
const FOOTER_HEIGHT: f64 = 92.0;
const MIN_LANE_HEIGHT: f64 = 56.0;
const MAX_LANE_HEIGHT: f64 = 128.0;
pub const WITNESS_BAR_HEIGHT: f64 = 30.0;
/// The height of a bar that is not part of the witness.
const CONTEXT_BAR_HEIGHT: f64 = 22.0;
/// If the axis extends beyond this x coordinate, the witness's writes get room for "key = value" labels.
const WIDE_CHART: f64 = 700.0;
/// The approximate width of a character in a bar's label.
const CHAR_WIDTH: f64 = 6.6;

/// The geometry of the chart.
pub struct ChartLayout<'a> {
    pub context: &'a WitnessContext,
    pub axis: FoldedAxis,
    /// The left end of the axis.
    pub left: f64,
    /// The right end of the axis.
    pub right: f64,
    lane_height: f64,
    /// The bars, in the same order as `context.bars`.
    pub bars: Vec<PlacedBar<'a>>,
}

/// An operation and the position of its bar.
pub struct PlacedBar<'a> {
    pub operation: &'a OperationBar,
    /// The left edge.
    pub x: f64,
    /// The vertical center.
    pub y: f64,
    pub width: f64,
}

impl PlacedBar<'_> {
    /// Whether the operation is part of the witness. Only those operations are numbered.
    pub fn is_in_witness(&self) -> bool {
        self.operation.number > 0
    }

    pub fn height(&self) -> f64 {
        if self.is_in_witness() { WITNESS_BAR_HEIGHT } else { CONTEXT_BAR_HEIGHT }
    }

    /// The x coordinate at `share` (0 to 1) of the bar's width.
    pub fn x_at(&self, share: f64) -> f64 {
        self.x + self.width * share
    }

    pub fn right(&self) -> f64 {
        self.x + self.width
    }
}

impl<'a> ChartLayout<'a> {
    /// Lays out `context` in an area of the given size.
    pub fn new(context: &'a WitnessContext, width: f64, height: f64) -> Self {
        let is_narrow = width < 560.0;
        let (left, right) = if is_narrow { (36.0, width - 24.0) } else { (52.0, width - 36.0) };
        let fold_width = if is_narrow { 36.0 } else { 46.0 };
        let lane_count = context.clients.len().max(1) as f64;
        let lane_height =
            ((height - LANES_TOP - FOOTER_HEIGHT) / lane_count).clamp(MIN_LANE_HEIGHT, MAX_LANE_HEIGHT);
        let with_right_end = |right: f64| {
            let axis = FoldedAxis::new(&context.spans, left, right, fold_width);
            let mut layout = Self { context, axis, left, right, lane_height, bars: Vec::new() };
            layout.place_bars();
            layout
        };

        // A bar that is widened to fit its label can stick out of the chart. Measure by how much, then
        // shorten the axis by that amount.
        let rightmost_edge = with_right_end(right).bars.iter().map(PlacedBar::right).fold(0.0, f64::max);
        let overflow = (rightmost_edge - width + 6.0).clamp(0.0, right / 2.0);
        with_right_end(right - overflow)
    }

    /// Makes each bar wide enough for its label, unless the same client's next operation is in the way.
    fn place_bars(&mut self) {
        let context = self.context;
        let mut last_bar_by_client: Vec<Option<usize>> = vec![None; context.clients.len()];
        for (index, operation) in context.bars.iter().enumerate() {
            let x = self.axis.x(operation.from);
            let end_x = operation.to.map_or(self.right, |to| self.axis.x(to));
            let is_in_witness = operation.number > 0;
            let shows_key = is_in_witness && operation.write && self.right > WIDE_CHART;
            let key_chars = if shows_key { context.key.chars().count() + " = ".len() } else { 0 };
            let padding = if is_in_witness { 20.0 } else { 10.0 };
            let min_width = (operation.label.chars().count() + key_chars) as f64 * CHAR_WIDTH + padding;
            let y = self.lane_y(operation.client);
            self.bars.push(PlacedBar { operation, x, y, width: (end_x - x).max(min_width) });

            // Shorten the client's previous bar to end 3 px before this one, but not to less than 5 px.
            if let Some(previous_index) = last_bar_by_client[operation.client].replace(index) {
                let previous = &mut self.bars[previous_index];
                let max_width = (x - 3.0 - previous.x).max(5.0);
                previous.width = previous.width.min(max_width);
            }
        }
    }

    /// The vertical center of a client's lane.
    pub fn lane_y(&self, client: usize) -> f64 {
        LANES_TOP + self.lane_height * (client as f64 + 0.5)
    }

    pub fn lanes_bottom(&self) -> f64 {
        LANES_TOP + self.lane_height * self.context.clients.len() as f64
    }

    /// The height that the whole chart needs.
    pub fn min_height(&self) -> f64 {
        self.lanes_bottom() + FOOTER_HEIGHT
    }

    /// Finds the bar of the witness operation with this zero-based index.
    pub fn witness_bar(&self, index: usize) -> Option<&PlacedBar<'a>> {
        self.bars.iter().find(|bar| bar.operation.number == index + 1)
    }

    /// Finds the bar of the operation that no valid order can explain.
    pub fn violating_bar(&self) -> Option<&PlacedBar<'a>> {
        self.bars.iter().find(|bar| bar.operation.is_culprit)
    }
}

/// Estimates the width of a label inside a bar.
pub fn label_width(label: &str) -> f64 {
    label.chars().count() as f64 * CHAR_WIDTH
}
