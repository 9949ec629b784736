//! Opens and edits runs, and keeps the URL and the browser history in step with them. All features build on this.
//!
//! - `request` turns a URL, a link or a gallery id into an `OpenRequest`, which `remote` completes if the scenario is
//!   on another site. `route`, `story_link` and `welcome_scenarios` interpret the rest of a URL.
//! - `startup` picks the first run, `open` installs a run, and `suspend` sets one aside while a story plays.
//! - `edit` records each change to the run, and `undo` reverts it.
//! - `history` preserves runs across reload, Back and Forward, and `routing` reacts to URL changes.
//! - `bookmarks` chooses the lesson and the run for the home page's Continue strip.
//! - `modes` and `dialog` change what covers or surrounds the run.

pub mod bookmarks;
mod design;
pub mod dialog;
pub mod edit;
pub mod history;
pub mod manual;
pub mod modes;
pub mod open;
pub mod remote;
pub mod request;
pub mod route;
pub mod routing;
pub mod startup;
pub mod story_link;
pub mod suspend;
pub mod undo;
pub mod welcome_scenarios;

/// One of the site's four ways in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Destination {
    Learn,
    #[default]
    Explore,
    Build,
    Code,
}
