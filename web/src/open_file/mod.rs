//! Opens a scenario, a lesson or a recording from disk.
//!
//! `web/openfile.js` handles the file picker and drag and drop, and decodes the file. `model` interprets the
//! text that it delivers, `update` opens the run, and `view` has the button, the drop hint and the error dialog.

pub mod model;
pub mod recording;
pub mod update;
pub mod view;
