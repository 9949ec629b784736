//! The messages of a story's questions, and the call into their part.

use netsplit_on_demand::{on_demand, part};

use crate::screens::Screen;

#[derive(Clone, Debug)]
pub enum QuizMsg {
    /// Chooses the answer with this index.
    Answer(usize),
    Continue,
    /// Sets the name for the result link.
    SetName(String),
    CopyResultLink,
    /// Downloads the open story or lesson as a SCORM package.
    SavePackage,
}

pub fn new_quiz_screen() -> Box<dyn Screen> {
    on_demand!(part::QUIZ, super::screen::new_screen())
}
