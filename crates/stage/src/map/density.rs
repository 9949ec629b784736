//! The map's levels of detail, and the sizes at each.

use crate::metrics::{Font, regular};
use crate::snapshot::Actor;

pub(super) const KIND_FONT: Font = regular(11.0);

/// The sizes of nodes and boxes at one level of detail. Pairs are `(width, height)`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Density {
    pub radius: f64,
    /// The space above a round node, for its crown.
    pub crown_height: f64,
    /// The space below a round node, for its state, or 0 if states are not shown.
    pub state_height: f64,
    /// The smallest width of a round node's cell.
    pub cell_width: f64,
    /// The smallest size of a card.
    pub card: (f64, f64),
    /// The space between neighbors, and between a box and its contents.
    pub gap: f64,
    /// The smallest space between the map's columns, in which lines and messages are visible.
    pub column_gap: f64,
    /// The height of a box's title, or 0 if titles are not shown.
    pub header: f64,
    pub stripe: f64,
}

#[rustfmt::skip]
pub(super) const LEVELS: [Density; 5] = [
    Density { radius: 31.0, crown_height: 14.0, state_height: 19.0, cell_width: 112.0, card: (160.0, 50.0), gap: 8.0, column_gap: 40.0, header: 24.0, stripe: 27.0 },
    Density { radius: 25.0, crown_height: 11.0, state_height: 17.0, cell_width: 88.0, card: (132.0, 40.0), gap: 6.0, column_gap: 22.0, header: 20.0, stripe: 22.0 },
    Density { radius: 17.0, crown_height: 9.0, state_height: 15.0, cell_width: 60.0, card: (96.0, 33.0), gap: 4.0, column_gap: 14.0, header: 17.0, stripe: 18.0 },
    Density { radius: 13.0, crown_height: 7.0, state_height: 0.0, cell_width: 32.0, card: (46.0, 22.0), gap: 3.0, column_gap: 10.0, header: 15.0, stripe: 16.0 },
    Density { radius: 11.0, crown_height: 0.0, state_height: 0.0, cell_width: 24.0, card: (28.0, 18.0), gap: 2.0, column_gap: 5.0, header: 0.0, stripe: 14.0 },
];

impl Density {
    /// Returns the sizes for nodes that are dots of this radius, without any text.
    pub(crate) fn dots(radius: f64) -> Self {
        let (size, gap) = (radius * 2.0, radius * 0.3);
        Self { radius, cell_width: size, card: (size, size), gap, ..LEVELS[LEVELS.len() - 1] }
    }

    /// Returns whether circles are large enough to name their kind.
    pub(crate) fn shows_kinds(&self) -> bool {
        self.radius >= LEVELS[1].radius
    }

    /// Returns whether a node is drawn as a circle. A kind that is too long for the largest one makes it a card.
    pub(crate) fn is_round(actor: &Actor) -> bool {
        !actor.is_card && KIND_FONT.width(&actor.kind) <= LEVELS[0].radius * 1.85
    }

    /// Returns the radius of the largest node whose size stands for a quantity. It takes the crown's space.
    pub(crate) fn full_radius(&self) -> f64 {
        (self.radius + self.crown_height / 2.0).min(self.cell_width / 2.0)
    }

    /// Returns the radius for a percentage of the largest area. Small nodes keep enough room for their names.
    pub(crate) fn sized_radius(&self, percent: u8) -> f64 {
        let smallest = LEVELS[LEVELS.len() - 1].radius;
        let radius =
            self.full_radius() * netsplit_sim::math::sqrt(f64::from(percent) / 100.0).clamp(0.58, 1.0);
        if self.radius < smallest { radius } else { radius.max(smallest) }
    }

    /// Returns the smallest size of a tile, which has a client's name and, if it is high enough, a short state.
    pub(crate) fn tile(&self) -> (f64, f64) {
        ((self.card.0 * 0.29).max(self.card.0.min(32.0)), self.card.1 * 0.92)
    }

    /// Returns the smallest cell for a node.
    pub(crate) fn cell(&self, actor: &Actor) -> (f64, f64) {
        if Self::is_round(actor) {
            (self.cell_width, self.crown_height + self.radius * 2.0 + self.state_height)
        } else if actor.is_client {
            self.card
        } else {
            // A server's state is shorter than a client's outcome.
            (self.card.0 * 0.86, self.card.1)
        }
    }
}
