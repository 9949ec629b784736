//! The styles that the map and all boards share.

use crate::view::Hue;

/// Whether something is good or bad news. It selects a color and an icon, and overrides any hue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    /// Neither good nor bad.
    #[default]
    Normal,
    /// Succeeded or healthy: a green check mark.
    Good,
    /// Waiting for something: an orange clock.
    Waiting,
    /// At risk, stale or suspected: an orange triangle.
    Warning,
    /// Failed, lost or wrong: a red cross.
    Bad,
}

/// How a cell, bar or chip is filled. Each fill means the same in every system.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Fill {
    /// Present or committed.
    #[default]
    Solid,
    /// Present, in a light tint with an outline. Suits long labels.
    Tinted,
    /// Present, but old or finished.
    Faded,
    /// Uncommitted or expected: a dashed outline.
    Pending,
    /// In progress: a dashed outline, filled to this percentage.
    Partial(u8),
    /// A deliberate wait, or work in service.
    Hatched,
    /// Absent: a hairline.
    Missing,
    /// Lost or unreachable: a red cross.
    Lost,
}

/// A short remark with a tone, such as "stale".
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Note {
    /// The text. If space is short, only the part before its first comma is shown.
    pub text: String,
    pub tone: Tone,
}

impl Note {
    pub fn new(text: String, tone: Tone) -> Self {
        Self { text, tone }
    }
}

impl From<String> for Note {
    fn from(text: String) -> Self {
        Self::new(text, Tone::Normal)
    }
}

/// A small labeled box: a value, a replica, a task, a belief or a legend entry.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chip {
    /// The id for spotlights.
    pub id: String,
    /// The main text. A chip with a tone and no label shows the tone's icon.
    pub label: String,
    /// A smaller text, such as a version vector or an author. It is dropped if space is short.
    pub detail: String,
    pub hue: Hue,
    pub fill: Fill,
    pub tone: Tone,
}

impl Chip {
    /// Creates a solid, neutral chip.
    pub fn new(label: impl Into<String>) -> Self {
        Self { label: label.into(), ..Self::default() }
    }

    setters!([id: String, detail: String], [hue: Hue, fill: Fill, tone: Tone]);
}
