//! Lays out a system's [scene](netsplit_sim::scene) as a list of shapes.
//!
//! [`Picture::new`] takes a [`Snapshot`] of the run and the available space. The page paints the result on a
//! canvas, and [`svg`] writes it to a file. Layout uses built-in font metrics and no browser APIs, so the
//! geometry that [`Picture::problems`] checks in a native test is the geometry that users see.
//!
//! | Module | Job |
//! | --- | --- |
//! | `compose` | Divides the space between the map and the board |
//! | `map` | Places and draws the nodes, their boxes and the lines between them |
//! | `route` | Leads lines and messages around nodes and labels |
//! | `boards` | Draws each kind of board |
//! | `callout` | Finds a free place for the spotlight's callout |
//! | [`chart`] | Lays out line charts |
//! | [`drawing`] | Builds shapes for pictures that are laid out elsewhere |
//! | [`miniature`] | Crops a picture to a thumbnail |
//! | [`traffic`] | Chooses few enough messages to follow, and draws those of a figure |
//! | `painter` | Collects shapes, and remembers which areas are taken |
//!
//! A small screen gets a simpler drawing, not a scaled one: text is never smaller than 11 px. Text that does
//! not fit is shortened to its first clause or left out, and listed in [`Picture::omitted`]. Lengths are in CSS
//! pixels.

pub mod bidi;
mod boards;
mod callout;
pub mod chart;
mod comparison;
mod compose;
mod describe;
pub mod drawing;
mod geometry;
mod glyphs;
mod legend;
mod map;
mod metrics;
pub mod miniature;
mod painter;
mod picture;
pub mod poster;
mod route;
mod shape;
mod snapshot;
pub mod svg;
pub mod traffic;

pub use describe::describe_board;
pub use geometry::{Point, Rect, Size, point, rect};
pub use legend::{LegendItem, MAX_LEGEND_ITEMS, SWATCH_SIZE, legend};
pub use metrics::{Font, bold, regular};
pub use netsplit_sim::network::DirectedLink;
pub use picture::{
    Areas, BoxPlace, MovedNode, NodePlace, Options, PartitionLine, Picture, Spotlight, Target,
};
pub use shape::{Align, Color, Figure, Paint, Shape, Stroke};
pub use snapshot::{Actor, InFlight, Link, LinkState, Partition, Snapshot, Status};
