//! Declares every kind of stored work: its key, where the Your work page lists it, and how two versions are merged.
//!
//! `storage` writes nothing without a [`WorkKind`], and a backup has every key of every kind.

use super::item::Kind;
use super::merge;

/// A section of the Your work page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Section {
    Items(Kind),
    Course,
    Exercises,
    Practice,
    Sets,
}

/// Each column becomes a function of its own, so that code which only needs a key does not download the merges.
macro_rules! work_kinds {
    ($($(#[$doc:meta])* $name:ident: $key:literal, $section:expr, $merge:path;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum WorkKind {
            Item(Kind),
            $($(#[$doc])* $name,)*
        }

        impl WorkKind {
            pub(crate) fn all() -> impl Iterator<Item = Self> {
                Kind::ALL.into_iter().map(Self::Item).chain([$(Self::$name),*])
            }

            /// Returns the key, or the start of the keys if it ends with a hyphen.
            fn key_prefix(self) -> &'static str {
                match self { Self::Item(kind) => kind.key_prefix(), $(Self::$name => $key,)* }
            }

            /// Returns `None` for a place to return to, which the Continue strip or the Code link offers instead.
            pub(crate) fn section(self) -> Option<Section> {
                match self { Self::Item(kind) => Some(Section::Items(kind)), $(Self::$name => $section,)* }
            }

            /// Combines two versions, or returns `None` to keep the stored one. Items can need a second key, so
            /// `store::add` merges those.
            pub(super) fn merge(self, stored: &str, other: &str) -> Option<String> {
                match self { Self::Item(_) => None, $(Self::$name => $merge(stored, other),)* }
            }
        }
    };
}

work_kinds! {
    /// The progress through the course.
    Lessons: "lessons", Some(Section::Course), merge::lessons;
    /// The answers and the solutions in a lesson, by its key.
    Attempt: "attempt-", Some(Section::Course), merge::attempts;
    /// The changed settings of a challenge, by its key.
    ChallengeSettings: "challenge-settings-", Some(Section::Course), merge::keep_stored;
    /// The mark of a solved exercise, by its task's key.
    Solved: "solved-", Some(Section::Exercises), merge::keep_stored;
    /// The exercise files that the user has opened, as a JSON object of texts by id.
    ExerciseFiles: "exercise-files", Some(Section::Exercises), merge::exercise_files;
    /// The results in each kind of practice problem, including those in reviews and sets.
    Practice: "practice", Some(Section::Practice), merge::practice;
    /// The answers to a set, by its code.
    Set: "practice-set-", Some(Section::Sets), merge::sets;
    /// The bookmark in the course. `web/first.js` has both bookmarks' keys too.
    LastLesson: "last-lesson", None, merge::keep_stored;
    /// The bookmark of the last edit.
    LastEdit: "last-run", None, merge::keep_stored;
    /// The key of the programming task that was opened last.
    LastTask: "last-task", None, merge::keep_stored;
}

impl WorkKind {
    /// Returns a storage key. The id is empty for a kind that has only one.
    pub(crate) fn key(self, id: &str) -> String {
        [self.key_prefix(), id].concat()
    }

    /// Splits a storage key into its kind and its id.
    pub(crate) fn split(key: &str) -> Option<(Self, &str)> {
        Self::all().find_map(|kind| {
            let id = key.strip_prefix(kind.key_prefix())?;
            (id.is_empty() || kind.key_prefix().ends_with('-')).then_some((kind, id))
        })
    }
}
