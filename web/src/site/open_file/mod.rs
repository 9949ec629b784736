//! Opens a scenario, a lesson, a recording, a Kubernetes manifest or a Prometheus rule file from disk.
//!
//! `web/openfile.js` handles the file picker and drag and drop, and decodes the file. `navigation::file` interprets the
//! text that it delivers, `import` converts it if it is not JSON, and `update` opens the run.

pub mod import;
pub mod update;
