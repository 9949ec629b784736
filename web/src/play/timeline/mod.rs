//! The timeline under the stage.
//!
//! `view` stacks the lanes along an `axis`: `faults`, the system's own `bands` and `amounts`, and
//! `violations`. `compact` is the one line that the page starts with. `scrub` moves the playhead.

mod amounts;
pub mod axis;
mod bands;
pub(crate) mod branches;
pub mod compact;
mod faults;
pub(crate) mod markers;
pub mod scrub;
pub mod view;
mod violations;

use yew::{Callback, MouseEvent};

use crate::session::intent::Intent;

/// Identifies the run that a lane belongs to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RunRole {
    /// The only run, when there is no comparison.
    Only,
    /// The main run of a comparison.
    A,
    /// The second run of a comparison.
    B,
}

impl RunRole {
    fn letter(self) -> Option<&'static str> {
        match self {
            Self::Only => None,
            Self::A => Some("A"),
            Self::B => Some("B"),
        }
    }

    /// Puts the run's letter, if it has one, before a lane's label.
    fn prefix_label(self, label: &str) -> String {
        self.letter().map_or_else(|| label.to_owned(), |letter| format!("{letter}: {label}"))
    }
}

/// Builds a click handler for a button on the timeline. The click sends `msg` and does not bubble.
pub fn click_without_bubbling(dispatch: &Callback<Intent>, msg: Intent) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: MouseEvent| {
        event.stop_propagation();
        dispatch.emit(msg.clone());
    })
}
