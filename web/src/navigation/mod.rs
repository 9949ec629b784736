//! Opens scenarios and keeps the URL and the browser history in step with the run.
//!
//! `request` turns a URL, a link or a gallery id into an `OpenRequest`, which `remote` completes if the
//! scenario is on another site. `startup` picks the first run, and `open` installs a run in the app.
//! `history` preserves runs across reload, Back and Forward, and `routing` reacts to URL changes.

pub mod history;
mod open;
pub mod remote;
pub mod request;
mod routing;
pub mod startup;
