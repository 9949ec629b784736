//! A board that lists who owns which items, or knows about them.

use super::{Chip, Header, Note};

/// One titled list on a [`Board::Inventory`](super::Board::Inventory).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Inventory {
    /// The id for spotlights.
    pub id: String,
    /// The title, such as "Desired and actual".
    pub title: String,
    /// A remark after the title.
    pub subtitle: String,
    /// The headings of the rows' totals. If space is short, the last ones are dropped.
    pub totals: Vec<String>,
    /// The rows. If they do not all fit, those in the spotlight or with an alarming note are preferred.
    pub rows: Vec<InventoryRow>,
}

impl Inventory {
    /// Creates a list without totals.
    pub fn new(id: impl Into<String>, title: String, rows: Vec<InventoryRow>) -> Self {
        Self { id: id.into(), title, rows, ..Self::default() }
    }

    setters!([subtitle: String, totals: Vec<String>], []);
}

/// A row of an [`Inventory`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct InventoryRow {
    /// The row's name.
    pub header: Header,
    /// The items. `None` leaves a gap, so that rows can be compared. A warning or a bad tone draws a ring around
    /// an item, which keeps its hue.
    pub items: Vec<Option<Chip>>,
    /// One number for each of the list's headings.
    pub totals: Vec<u64>,
    /// A remark at the end of the row, in a list without totals.
    pub note: Note,
}

impl InventoryRow {
    pub fn new(header: Header, items: Vec<Option<Chip>>) -> Self {
        Self { header, items, ..Self::default() }
    }

    setters!([totals: Vec<u64>, note: Note], []);
}
