//! The story editor's messages.

use netsplit_lab::Nanos;
use netsplit_on_demand::part;
use serde_json::Value;

use crate::session::context::ui::Ui;
use crate::session::intent::{FeatureMsg, Intent};
use crate::session::navigation::autosave::has_draft;
use crate::session::run::model::Run;
use crate::session::run::undo::HistoryStep;
use crate::ui::browser;

#[derive(Clone, Debug)]
pub enum EditorMsg {
    /// Starts a draft from the open run, or returns to the run's draft.
    Open,
    /// Leaves for the workbench, where the run can be changed.
    Close,
    Preview,
    /// Sends this message, unless the story is incomplete.
    Share(Box<Intent>),
    Select(Page),
    Edit(Edit),
    Step(HistoryStep),
    /// Takes the place of a message that needs the workbench.
    Refuse,
    /// Fits the timeline to the moments, after the lookahead has found their times.
    Refresh,
}

impl FeatureMsg for EditorMsg {
    fn parts(&self) -> Vec<&'static str> {
        // A new draft starts with the moments of an explanation.
        match self {
            Self::Open => vec![part::STORY_EDITOR, part::FINDER],
            _ => vec![part::STORY_EDITOR],
        }
    }

    fn is_typing(&self) -> bool {
        matches!(self, Self::Edit(Edit::Type(..)))
    }
}

/// The part of a story that the form shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Page {
    #[default]
    Start,
    Moment(usize),
    Ending,
}

/// A change to the draft, or to its selected page.
#[derive(Clone, Debug)]
pub enum Edit {
    Type(Field, String),
    /// Adds a moment at this time.
    AddMoment(Nanos),
    MoveMoment(u64),
    /// Ends the story at this time, or else with its run.
    EndAt(Option<Nanos>),
    Delete,
    /// Records that the page still fits the changed run.
    Confirm,
    ToggleSubject(String),
    /// Makes the callout point at the subject with this index.
    PointAt(usize),
    SetBoard(String),
    ToggleQuestion,
    AddAnswer,
    RemoveAnswer(usize),
    MarkCorrect(usize),
    ToggleReplay,
    /// Sets or removes a parameter of the replay.
    SetReplayParam(String, Option<Value>),
    /// The same for one of its other settings, such as `nodes`.
    SetReplayField(String, Option<Value>),
}

/// A text of the draft. An index selects an answer, or a moment of the replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Title,
    Caption,
    Label,
    Callout,
    Question,
    Answer(usize),
    Why(usize),
    Headline,
    Cause,
    Fix,
    Setting,
    ReplayCaption(usize),
    ReplayHeadline,
    ReplayCause,
}

/// Returns the id of the label for [`EditorMsg::Open`], if the run can become a story.
pub fn open_label_id(run: &Run, ui: &Ui) -> Option<&'static str> {
    let is_preview =
        matches!(&run.screen_layout.way_back, Some((_, Intent::Feature(msg))) if msg.is::<EditorMsg>());
    // A page that is saved as one file does not contain the editor.
    if !ui.offers_search()
        || run.is_recording()
        || run.frame.nodes.is_empty()
        || is_preview
        || browser::is_one_file()
    {
        None
    } else if has_draft(ui) {
        Some("story-edit")
    } else if run.scenario.moments.is_empty() {
        Some("story-make")
    } else {
        Some("story-copy")
    }
}
