//! The space-time diagram, with one lane per node and an arrow per message.
//!
//! `render` draws up to 2,000 events as canvas paths, and `dense` rasterizes more than that into an image.
//! Both the data and the image are built in slices of a few
//! milliseconds; until they are ready, the previous image is shifted and stretched. `causes` is the side
//! panel that explains the selected event.

pub mod causes;
mod dense;
mod focus;
pub mod model;
pub(crate) mod projection;
mod render;
pub(crate) mod selection;
#[cfg(test)]
mod tests;
pub mod update;
pub mod view;
