//! Who handed something in, according to the names in a learning platform's download.

use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Platform {
    Moodle,
    Canvas,
    Blackboard,
}

/// A student, or a group that hands in together.
#[derive(Clone, Default)]
pub(crate) struct Student {
    /// The platform's identifier, or else the name of the submission.
    pub id: String,
    /// Empty if the download does not give one.
    pub name: String,
    pub platform: Option<Platform>,
    /// Each number in the name of a file from Canvas that could be the student's identifier.
    pub(super) possible_ids: Vec<String>,
    /// Equal for all the files of one student in one class.
    pub(super) key: String,
}

impl Student {
    /// The author of a submission that no platform has named.
    pub(super) fn unknown(id: &str) -> Self {
        Self { id: id.to_owned(), ..Self::default() }
    }

    pub(super) fn on(platform: Platform, key: &str, id: &str, name: &str) -> Self {
        Self { name: name.to_owned(), platform: Some(platform), key: key.to_owned(), ..Self::unknown(id) }
    }

    /// The platform's name for the student, or else the one that they entered.
    pub(crate) fn name_or(&self, entered: &str) -> String {
        if self.name.is_empty() { entered } else { &self.name }.to_owned()
    }

    /// Keeps this student apart from namesakes in other downloads.
    pub(super) fn in_class(&self, class: &str) -> Self {
        Self { key: format!("{class}/{}", self.key), ..self.clone() }
    }
}

/// Gathers each student's items, in order of first appearance. An item without a platform stays on its own.
pub(crate) fn group_by_student<T>(
    items: impl IntoIterator<Item = T>,
    student_of: impl Fn(&T) -> &Student,
) -> Vec<Vec<T>> {
    let mut groups: Vec<Vec<T>> = Vec::new();
    let mut indexes = BTreeMap::new();
    for item in items {
        let student = student_of(&item);
        let index = match student.platform {
            Some(_) => *indexes.entry(student.key.clone()).or_insert(groups.len()),
            None => groups.len(),
        };
        match groups.get_mut(index) {
            Some(group) => group.push(item),
            None => groups.push(vec![item]),
        }
    }
    groups
}
