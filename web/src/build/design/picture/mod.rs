//! Draws a design as shapes, wherever it needs no controls: in an image, on a slide, in a large room, and after an import.
//!
//! `layout` places the cards and wires, as it does for the Build page. `wire` and `card` draw them, `map` puts those
//! together for a run, and `board` draws the inside of its parts.

pub mod board;
pub mod card;
pub mod map;
pub mod wire;
