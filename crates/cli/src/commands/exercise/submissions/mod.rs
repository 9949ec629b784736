//! Splits a learning platform's download into submissions, and unpacks each one into a scratch folder.

mod canvas;
mod entries;
pub(super) mod names;
mod unpack;

use std::collections::BTreeMap;
use std::path::Path;

use crate::{Failure, input};
use entries::{Entry, list_folder, list_zip};
pub(super) use unpack::{Unpacked, scratch_folder};

/// The files that one student handed in.
pub(super) struct Submission {
    /// The name of the class's archive or folder and a slash, if the download has more than that.
    location: String,
    /// The name of the folder, or of the first file.
    name: String,
    /// For each file whose prefix was removed, its name in the download.
    prefixed_names: BTreeMap<String, String>,
    /// The files, with paths that are relative to the submission.
    entries: Vec<Entry>,
}

impl Submission {
    /// The name of the download's top-level file or folder that contains `path`.
    pub(super) fn name_of(&self, path: &str) -> String {
        let name = path.split('/').next().and_then(|first| self.prefixed_names.get(first));
        format!("{}{}", self.location, name.unwrap_or(&self.name))
    }

    /// Puts the platform's prefix back, so that the file can be found in the download.
    pub(super) fn with_prefix(&self, path: &str) -> String {
        let (first, rest) = path.split_at(path.find('/').unwrap_or(path.len()));
        format!("{}{rest}", self.prefixed_names.get(first).map_or(first, String::as_str))
    }

    /// Whether the name shows that this is one student's work.
    pub(super) fn has_prefix(&self) -> bool {
        names::has_prefix(&self.name)
    }

    pub(super) fn unpack(&self) -> Result<Unpacked, Failure> {
        Unpacked::new(&self.entries)
    }
}

/// Lists the submissions in a folder or a zip archive, in order of name.
/// `output` is the file that the grades are written to, which is not a submission.
pub(super) fn collect(
    path: &Path,
    exercise_id: &str,
    output: Option<&Path>,
) -> Result<Vec<Submission>, Failure> {
    let invalid = |reason: String| Failure::with_context(path.display(), reason);
    let mut entries = if path.is_dir() {
        list_folder(path, output).map_err(|error| invalid(error.to_string()))?
    } else {
        let file = input::open_file(path).map_err(|error| invalid(error.to_string()))?;
        list_zip(file).map_err(|reason| {
                invalid(format!("{reason}. Name a folder or a zip archive of submissions, or use `netsplit exercise check` for one file."))
            })?
    };
    entries.retain(|entry| !names::is_hidden(&entry.path[0]));
    if !path.is_dir() {
        leave_enclosing_folders(&mut entries);
    }
    if entries.is_empty() {
        return Err(invalid("there are no submissions in it".to_owned()));
    }
    Ok(split_classes(entries, exercise_id))
}

/// Groups the entries into submissions. A top-level archive or folder that is a class's download is grouped on its own.
fn split_classes(entries: Vec<Entry>, exercise_id: &str) -> Vec<Submission> {
    let mut top_level: BTreeMap<String, Vec<Entry>> = BTreeMap::new();
    for entry in entries {
        top_level.entry(entry.path[0].clone()).or_default().push(entry);
    }
    let is_alone = top_level.len() == 1;
    let (mut others, mut from_classes) = (Vec::new(), Vec::new());
    for (name, mut entries) in top_level {
        let Some(class) = open_class(&mut entries) else {
            others.append(&mut entries);
            continue;
        };
        let location = if is_alone { String::new() } else { format!("{name}/") };
        let located = |submission| Submission { location: location.clone(), ..submission };
        from_classes.extend(group(class, exercise_id).into_iter().map(located));
    }
    group(others, exercise_id).into_iter().chain(from_classes).collect()
}

/// Takes the contents of a top-level archive or folder if they have several students' prefixes.
fn open_class(entries: &mut Vec<Entry>) -> Option<Vec<Entry>> {
    let has_students = |entries: &[Entry], depth: usize| {
        names::has_several_students(entries.iter().filter_map(|entry| Some(entry.path.get(depth)?.as_str())))
    };
    match &entries[..] {
        [first, ..] if names::has_prefix(&first.path[0]) => None,
        [file] if file.is_top_level_file() && unpack::is_archive(&file.path) => {
            let mut contents = file.list_archive(scratch_folder().ok()?.path()).ok()?;
            contents.retain(|entry| !names::is_hidden(&entry.path[0]));
            leave_enclosing_folders(&mut contents);
            has_students(&contents, 0).then_some(contents)
        }
        _ => has_students(entries, 1).then(|| {
            remove_top_level(entries);
            std::mem::take(entries)
        }),
    }
}

fn leave_enclosing_folders(entries: &mut Vec<Entry>) {
    while has_enclosing_folder(entries) {
        remove_top_level(entries);
    }
}

/// Moves everything up by one folder, and drops what is then hidden at the top level.
fn remove_top_level(entries: &mut Vec<Entry>) {
    entries.retain_mut(|entry| {
        entry.path.remove(0);
        entry.path.first().is_some_and(|name| !names::is_hidden(name))
    });
}

/// Whether everything is inside one folder that is not a student's, as it is after compressing a folder.
fn has_enclosing_folder(entries: &[Entry]) -> bool {
    entries.first().map(|first| &first.path[0]).is_some_and(|name| {
        names::moodle(name).is_none()
            && entries.iter().all(|entry| entry.path[0] == *name && !entry.is_top_level_file())
    })
}

/// Each top-level file or folder is a submission, except that files with the same student's prefix form one.
fn group(mut entries: Vec<Entry>, exercise_id: &str) -> Vec<Submission> {
    entries.sort_by(|a, b| a.path.cmp(&b.path));
    let ambiguous_prefixes = canvas::ambiguous_prefixes(&entries, exercise_id);
    let mut submissions: Vec<Submission> = Vec::new();
    let mut indexes = BTreeMap::new();
    for mut entry in entries {
        let name = entry.path[0].clone();
        let parts = names::split_prefix(&name).filter(|_| entry.is_top_level_file());
        let student = parts.map(|(prefix, _)| prefix).filter(|prefix| !ambiguous_prefixes.contains(*prefix));
        let index = *indexes.entry(student.unwrap_or(&name).to_owned()).or_insert_with(|| {
            submissions.push(Submission {
                location: String::new(),
                name: name.clone(),
                prefixed_names: BTreeMap::new(),
                entries: Vec::new(),
            });
            submissions.len() - 1
        });
        if let Some((_, file)) = parts {
            entry.path[0] = file.to_owned();
            submissions[index].prefixed_names.insert(file.to_owned(), name.clone());
        } else if !entry.is_top_level_file() {
            entry.path.remove(0);
        }
        submissions[index].entries.push(entry);
    }
    submissions
}
