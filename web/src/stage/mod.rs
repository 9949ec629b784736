//! The stage: the drawing of the cluster and its messages.
//!
//! The stage is drawn on canvases from a [`netsplit_lab::Frame`], outside the virtual DOM. `layout`
//! positions the nodes, `camera` pans and zooms, `render` draws in the colors of the `theme`, and `hit`
//! finds what is under the pointer. `model` turns pointer input into gestures.
//!
//! Nodes also get transparent buttons for the keyboard and for screen readers (`view`, `keyboard`). Beyond
//! the first 256 nodes, only the focused node and its `neighbors` have one.
//!
//! # The cost of a frame
//!
//! Message positions are updated on every frame, and nodes less often if there are many. The lower canvas
//! holds nodes, links and partitions. With more than 60 nodes, it is redrawn only when
//! `Renderer::fingerprint` changes. The upper canvas holds messages: up to 200 as glyphs, and more as dots
//! in one image from `netsplit_raster`.
//!
//! The clock and the playhead are canvases too (`playback::indicators`), because changing an element on
//! every frame forces a page layout. Each canvas that changes costs about a third of a millisecond, so with
//! many nodes those two alternate. Element sizes are read only after a `ResizeObserver` reports a change.

mod camera;
mod crowd;
pub mod hit;
pub mod keyboard;
mod layout;
mod menu;
pub mod model;
mod neighbors;
pub mod render;
pub mod theme;
mod update;
pub mod view;
pub mod wheel;
