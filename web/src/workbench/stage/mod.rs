//! The stage: the map of the cluster with its messages, and the board with its data.
//!
//! The stage is drawn on canvases, outside the virtual DOM. `content` takes snapshots of the run, `render` turns
//! them into a [`netsplit_lab::stage::Picture`] and paints it, `layout` has the nodes' positions, `camera` pans
//! and zooms, and `hit` finds what is under the pointer. `model` turns pointer input into gestures, and `draw`
//! paints each frame.
//!
//! Nodes and `boxes` also get transparent buttons for the keyboard and for screen readers (`view`, `controls`,
//! `keyboard`). Beyond the first 256 nodes, only the focused node and its `neighbors` have one. The `legend`, the
//! `counters` and the controls of the `board` are ordinary elements.
//!
//! # The cost of a frame
//!
//! The lower canvas holds the picture. During playback it is laid out at most ten times a second, and painted
//! only if it has changed. The upper canvas holds messages, which move on every frame: up to 200 as glyphs, and
//! more as dots in one image from `netsplit_raster`.
//!
//! The clock and the playhead are canvases too (`playback::indicators`), because changing an element on
//! every frame forces a page layout. Each canvas that changes costs about a third of a millisecond, so with
//! many nodes those two alternate. Element sizes are read only after a `ResizeObserver` reports a change.

pub mod board;
mod boxes;
pub mod camera;
pub mod content;
pub mod controls;
pub mod counters;
mod crowd;
pub mod draw;
pub mod hit;
pub mod keyboard;
mod layout;
pub mod legend;
pub mod menu;
pub mod model;
mod neighbors;
pub(crate) mod partition;
pub mod render;
pub(crate) mod surfaces;
pub mod targets;
pub mod theme;
pub mod update;
pub mod view;
pub mod wheel;
