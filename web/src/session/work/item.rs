//! [`Item`]: one piece of the user's work, stored as a JSON object.
//!
//! | Field | Meaning |
//! | --- | --- |
//! | `title`, `default_title` | The user's title, and the one to show without it |
//! | `former_titles` | The titles that it had before it was renamed in the list, oldest first |
//! | `summary` | A few words that tell untitled items apart |
//! | `changed` | The time of the last edit, in milliseconds since 1970 |
//! | `based_on` | That time of the version which this one replaced |
//! | `origin` | `tab`, `import` or `replaced` (formerly `file`), if the item was kept beside another version |
//! | `history_id` | The history entry in which code was last edited, so that a reload finds the same version |
//! | `link` | The run, as a URL fragment |
//!
//! The other fields belong to the screen that edits the item.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::json;
use netsplit_lab::scenario::limits::TEXT_CHARS;
use netsplit_lab::teach::scorecard::FRAGMENT as SCORECARD_FRAGMENT;
use serde_json::Value;

use super::kinds::WorkKind;
use super::{device, migrate, storage};

/// The fields that describe an item, as opposed to those that contain the work.
const METADATA: [&str; 11] = [
    "title",
    "former_titles",
    "default_title",
    "summary",
    "changed",
    "based_on",
    "origin",
    "last_run",
    "algorithm",
    "history_id",
    "is_from_file",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Design,
    Story,
    Code,
    Script,
    Manifest,
    Scorecard,
}

impl Kind {
    pub(crate) const ALL: [Self; 6] =
        [Self::Design, Self::Scorecard, Self::Story, Self::Code, Self::Script, Self::Manifest];

    pub(super) fn key_prefix(self) -> &'static str {
        match self {
            Self::Design => "design-",
            Self::Story => "story-draft-",
            Self::Code => "code-",
            Self::Script => "script-",
            Self::Manifest => "manifest-",
            Self::Scorecard => "scorecard-",
        }
    }

    pub(crate) fn icon_id(self) -> &'static str {
        match self {
            Self::Design => "i-service",
            Self::Story => "i-play",
            Self::Code => "i-code",
            Self::Script => "i-store",
            Self::Manifest => "i-containers",
            Self::Scorecard => "i-table",
        }
    }

    /// Returns the storage key of the item with this id.
    pub(crate) fn key(self, id: &str) -> String {
        [self.key_prefix(), id].concat()
    }

    /// Splits an item's storage key into its kind and its id.
    pub(crate) fn split(key: &str) -> Option<(Self, &str)> {
        Self::ALL.into_iter().find_map(|kind| Some((kind, key.strip_prefix(kind.key_prefix())?)))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Item {
    pub(crate) kind: Kind,
    pub(crate) id: String,
    /// A JSON object.
    pub(crate) fields: Value,
}

impl Item {
    pub(crate) fn parse(key: &str, text: &str) -> Option<Self> {
        let (kind, id) = Kind::split(key)?;
        let mut item =
            Self { kind, id: id.to_owned(), fields: json::parse(text).ok().filter(Value::is_object)? };
        migrate::add_missing_fields(&mut item);
        Some(item)
    }

    pub(crate) fn load(key: &str) -> Option<Self> {
        Self::parse(key, &storage::get(key)?)
    }

    /// Stores the item in place of whatever has its key. An editor uses `store::save` instead.
    pub(crate) fn write(&self) {
        storage::set(WorkKind::Item(self.kind), &self.id, &json::compact(&self.fields));
    }

    pub(crate) fn key(&self) -> String {
        self.kind.key(&self.id)
    }

    /// Returns the URL fragment that opens the item in this browser.
    pub(crate) fn address(&self) -> String {
        match self.kind {
            Kind::Scorecard => format!("{SCORECARD_FRAGMENT}/work/{}", device::encode_for_url(&self.id)),
            _ => format!("#work={}", device::encode_for_url(&self.key())),
        }
    }

    /// Returns a field's text, or an empty string.
    pub(crate) fn text(&self, field: &str) -> &str {
        self.fields[field].as_str().unwrap_or_default()
    }

    pub(crate) fn title(&self) -> &str {
        let titles = [self.text("title"), self.text("default_title")];
        titles
            .into_iter()
            .find(|title| !title.trim().is_empty())
            .unwrap_or_else(|| raw_message("work-untitled"))
    }

    /// Returns every title that the user has given the item, oldest first.
    pub(super) fn titles(&self) -> Vec<&str> {
        let former = self.fields["former_titles"].as_array().into_iter().flatten().filter_map(Value::as_str);
        former.chain([self.text("title")]).filter(|title| !title.is_empty()).collect()
    }

    /// A title of its own tells a second version apart, so the item no longer needs its origin.
    pub(crate) fn rename(&mut self, title: &str) {
        self.fields["former_titles"] = self.titles().into();
        self.fields["title"] = title.trim().chars().take(TEXT_CHARS).collect::<String>().into();
        self.fields["origin"].take();
    }

    /// Takes the title of another version, together with its history.
    pub(super) fn copy_titles(&mut self, other: &Self) {
        for field in ["title", "former_titles"] {
            self.fields[field] = other.fields[field].clone();
        }
    }

    /// Returns the time of the last edit, which earlier versions did not record.
    pub(crate) fn changed(&self) -> Option<u64> {
        self.fields["changed"].as_u64()
    }

    pub(crate) fn mark_changed(&mut self) {
        self.fields["changed"] = device::now().into();
    }

    /// Returns whether two items contain the same work, whatever their titles and times.
    pub(crate) fn has_same_content(&self, other: &Self) -> bool {
        let names =
            [self, other].into_iter().filter_map(|item| item.fields.as_object()).flat_map(|it| it.keys());
        names
            .filter(|name| !METADATA.contains(&name.as_str()))
            .all(|name| self.fields[name] == other.fields[name])
    }

    /// Gives the item an unused id, which starts with the same letters.
    pub(crate) fn assign_new_id(&mut self) {
        let stem = self.id.trim_end_matches(|c: char| c.is_ascii_digit());
        let mut ids = (device::now()..).map(|number| format!("{stem}{number}"));
        self.id = ids.find(|id| storage::get(&self.kind.key(id)).is_none()).unwrap_or_default();
    }
}
