//! A line chart above the rows of [`Tracks`](super::Tracks), on the same horizontal axis.

/// A line chart.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Graph {
    /// The labeled horizontal lines, in ascending order. The first and the last bound the vertical axis.
    pub levels: Vec<GraphLevel>,
    /// The lines. Later ones are drawn over earlier ones.
    pub curves: Vec<Curve>,
}

/// A labeled horizontal line of a [`Graph`].
#[derive(Clone, Debug, PartialEq)]
pub struct GraphLevel {
    pub value: f64,
    pub label: String,
}

/// One line of a [`Graph`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Curve {
    /// The id for spotlights.
    pub id: String,
    /// The text at the end of the line.
    pub label: String,
    /// The stretches of the line between its gaps.
    pub segments: Vec<Vec<CurvePoint>>,
    /// The line's meaning, which decides its color.
    pub kind: CurveKind,
    /// Whether it is drawn as a filled area instead of as connected dots.
    pub is_area: bool,
}

impl Curve {
    /// Creates a line of true values.
    pub fn new(id: impl Into<String>, label: String, segments: Vec<Vec<CurvePoint>>) -> Self {
        Self { id: id.into(), label, segments, ..Self::default() }
    }

    setters!([], [kind: CurveKind, is_area: bool]);
}

/// The meaning of a [`Curve`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CurveKind {
    #[default]
    Truth,
    Measurement,
    /// A stretch that deserves attention.
    Highlight,
}

/// One point of a [`Curve`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CurvePoint {
    /// The place on the horizontal axis.
    pub position: u64,
    pub value: f64,
}
