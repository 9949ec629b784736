//! Opens a scenario, a lesson, a recording, a Kubernetes manifest or a Prometheus rule file from disk.
//!
//! `web/openfile.js` handles the file picker and drag and drop, and decodes the file. `model` interprets the
//! text that it delivers, `import` converts it if it is not JSON, and `update` opens the run. `view` has the button,
//! the drop hint and the error dialog.

pub mod import;
pub mod model;
pub mod recording;
pub mod update;
pub mod view;
