//! The story editor, which turns the open run into a story.
//!
//! A `draft` holds everything that the author has written, whether or not it is complete or still fits the run. After
//! each of its `edits`, `compose` puts the usable parts into the open run, so links, files and slides need no editor.
//! `issues` says what was left out, `outcome` suggests the end card's headline, and `names` labels the subjects.
//!
//! A draft belongs to one entry of the browser's history, whose id is also the id of its saved item (see `autosave`).

mod compose;
mod draft;
mod editor;
mod edits;
pub mod entry;
mod issues;
mod names;
mod outcome;
pub(crate) mod screen;
mod suggestions;
#[cfg(test)]
mod tests;
mod view;
