//! The stage: a canvas drawn from a [`netsplit_lab::Frame`], outside the virtual DOM.
//!
//! - [`layout`], [`tiers`], `sides`: where nodes stand, for a frame and a size (plain Rust);
//! - [`camera`]: pan, zoom and moved nodes (plain Rust);
//! - [`hit`]: what is under a point, and which nodes a line parts (plain Rust);
//! - [`roam`]: from node to node by arrow keys (plain Rust);
//! - [`theme`]: the colours of the style sheet;
//! - [`glyphs`]: the shapes of messages and badges;
//! - [`nodes`]: how a node is drawn; `cells`: the log below it;
//! - [`links`], [`groups`], [`partition`], [`messages`]: how those are;
//! - [`draw`]: the picture;
//! - [`spacetime`]: the space-time diagram; [`dense`]: its messages and events where there are thousands; [`lasting`]: what
//!   nodes have for a time, on their lines.
//!
//! # What a picture costs
//!
//! `Experiment::glance` gives what changed: places of messages sixty times a second, nodes less often where there are
//! many. The lower canvas has nodes, links and partitions; with more than 60 nodes it is painted only when `Stage::mark`,
//! a number over everything that it shows, differs. The upper canvas has messages: up to 200 as glyphs, more as dots in
//! one image that `netsplit_raster` makes.
//!
//! Clock and playhead are canvases too (`app::readouts`), because an element that changes with each picture makes the
//! browser lay out the page again. Each canvas that changes costs a third of a millisecond, so with many nodes clock and
//! playhead take turns. Sizes are read only after a `ResizeObserver` reported a change.
//!
//! Nodes have buttons over their pictures, for the keyboard and for screen readers: up to 256 nodes all of them, above
//! that those to which the arrow keys lead ([`roam`]).
//!
//! The space-time diagram is a canvas of its own: paths up to 2,000 events, one image above that. Data and image are made
//! in steps of a few milliseconds; until they are ready, the older image is moved and stretched (`App::diagram_due`).

pub mod camera;
mod cells;
pub mod dense;
pub mod draw;
pub mod glyphs;
mod groups;
pub mod hit;
pub mod lasting;
pub mod layout;
mod links;
pub mod messages;
pub mod nodes;
mod partition;
pub mod roam;
mod sides;
pub mod spacetime;
pub mod theme;
mod tiers;
