//! The messages that take a story into a lecture, and the button that leads to the large room.

use netsplit_lab::i18n::text::raw_message;
use netsplit_on_demand::part;
use yew::Callback;

use crate::session::intent::{FeatureMsg, Intent};
use crate::ui::widgets::dom::{El, el};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LectureMsg {
    OpenSlides,
    OpenVideo,
    /// Saves the run at the cursor.
    SavePicture(ImageFormat),
    /// Saves the slide with this index.
    SaveSlide(usize, ImageFormat),
    Print,
    /// Starts rendering a video with this file extension.
    StartVideo(&'static str),
    CancelVideo,
    /// Chooses what presentation mode shows.
    Show(View),
    ShowNext,
}

impl FeatureMsg for LectureMsg {
    fn parts(&self) -> Vec<&'static str> {
        vec![part::LECTURE]
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImageFormat {
    Png,
    Svg,
}

/// The halves of the stage that are on display.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    #[default]
    Both,
    Map,
    Board,
}

pub fn large_room_button(dispatch: &Callback<Intent>) -> El {
    let button = el("button").class("btn line present-room").attr("aria-keyshortcuts", "V");
    button.emit_on_click(dispatch, LectureMsg::ShowNext).child(raw_message("present-large-room"))
}
