//! Opens and edits runs, and keeps the URL and the browser history in step with them.
//!
//! - `request` turns a URL, a link or a gallery id into an `OpenRequest`, which `remote` completes if the scenario is
//!   on another site. `file`, `code`, `design` and `result_link` recognize the other things that can be opened.
//! - `startup` picks the first run, `open` installs a run, and `suspend` sets one aside while a story plays.
//! - `edit` records each change to the run, `undo` reverts it, and `autosave` saves it as work.
//! - `history` preserves runs across reload, Back and Forward. `address` writes the URL, and `routing` reacts to it.
//! - `bookmarks` chooses the lesson and the run for the home page's Continue strip.
//! - `modes` and `dialog` change what covers or surrounds the run.

pub(crate) mod address;
pub(crate) mod autosave;
pub mod bookmarks;
pub(crate) mod code;
pub(crate) mod design;
pub mod dialog;
pub mod edit;
pub(crate) mod file;
pub mod history;
pub(crate) mod language;
pub(crate) mod lesson;
pub(crate) mod manifest;
pub mod manual;
pub mod modes;
pub mod open;
pub(crate) mod recording;
pub mod remote;
pub mod request;
pub(crate) mod result_link;
pub mod routing;
pub mod startup;
pub mod story_link;
pub mod suspend;
pub mod undo;
pub mod welcome_scenarios;
