//! A line chart above the rows of [`Tracks`](super::Tracks), on the same horizontal axis.

/// A line chart.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Graph {
    /// The labeled horizontal lines, in ascending order. The first and the last bound the vertical axis.
    pub levels: Vec<(f64, String)>,
    /// The lines. Later ones are drawn over earlier ones.
    pub curves: Vec<Curve>,
}

/// One line of a [`Graph`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Curve {
    /// The id for spotlights.
    pub id: String,
    /// The text at the end of the line.
    pub label: String,
    /// The stretches of the line between its gaps, each as `(position, value)` points.
    pub segments: Vec<Vec<(u64, f64)>>,
    /// The color: 0 for a true value, 1 for a measured one, and 2 for a highlighted stretch.
    pub hue: u32,
    /// Whether it is drawn as a filled area instead of as connected dots.
    pub is_area: bool,
}

impl Curve {
    /// Creates a line of true values.
    pub fn new(id: impl Into<String>, label: String, segments: Vec<Vec<(u64, f64)>>) -> Self {
        Self { id: id.into(), label, segments, ..Self::default() }
    }

    setters!([], [hue: u32, is_area: bool]);
}
