//! Live figures: a scenario as one small picture in somebody's notes, with only the controls that its author chose.
//!
//! The text of a fenced [`Block`] becomes a [`Player`], which plays the run, takes the reader's input and draws SVG.
//!
//! | Module | Job |
//! | --- | --- |
//! | `block` | Reads the text, and locates its mistakes |
//! | `controls` | Lists the values that each control offers |
//! | `setup` | Combines the author's scenario with the reader's choices |
//! | `player`, `pace`, `caption` | Play the run |
//! | `canvas`, `parcels`, `plots`, `numbers` | Draw it |
//! | `still`, `claims` | Export a figure and check its `expect`, for `netsplit figures` |
//! | `export` | Writes a run as a block, for **Share** |

mod block;
mod canvas;
mod caption;
mod claims;
mod controls;
mod export;
mod numbers;
mod pace;
mod parcels;
mod player;
mod plots;
mod setup;
mod still;

pub use block::{Block, Mistake};
pub(super) use block::{describe as describe_problem, merge};
pub use canvas::{Canvas, Server};
pub use caption::Line;
pub use claims::unmet_claims;
pub use controls::{Control, ControlKind};
pub use export::Export;
pub use numbers::Reading;
pub use player::{Input, Player};
pub use still::still_svg;
