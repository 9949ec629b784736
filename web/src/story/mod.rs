//! Stories and automatic playback speed.
//!
//! A story is a scenario with narrated moments. `lookahead` simulates a copy of the run ahead of the cursor
//! to find out when those moments occur and where playback should slow down. Story mode replaces the panels
//! with a `caption`, a `timeline` scaled to viewing time, and an `ending` card. Embeds and presentation mode
//! show the caption and the card too.

pub mod caption;
pub mod ending;
mod impact;
pub mod link;
pub mod lookahead;
pub mod timeline;
pub mod update;
pub mod view;
