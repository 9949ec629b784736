//! Splits a learning platform's download into submissions, and unpacks each one into a scratch folder.

mod entries;
pub(super) mod names;
mod unpack;

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::path::Path;

use crate::Failure;
use entries::{Entry, list_folder, list_zip};
pub(super) use unpack::{Unpacked, scratch_folder};

/// The files that one student handed in.
pub(super) struct Submission {
    /// The name of the file or folder, or the prefix that the platform gave to several files.
    pub name: String,
    /// The files, with paths that are relative to the submission.
    entries: Vec<Entry>,
}

impl Submission {
    pub(super) fn unpack(&self) -> Result<Unpacked, Failure> {
        Unpacked::new(&self.entries)
    }
}

/// Lists the submissions in a folder or a zip archive, in order of name.
/// `output` is the file that the grades are written to, which is not a submission.
pub(super) fn collect(path: &Path, output: Option<&Path>) -> Result<Vec<Submission>, Failure> {
    let invalid = |reason: String| Failure::with_context(path.display(), reason);
    let mut entries = if path.is_dir() {
        list_folder(path, output).map_err(|error| invalid(error.to_string()))?
    } else {
        let file = File::open(path).map_err(|error| invalid(error.to_string()))?;
        list_zip(file).map_err(|reason| {
                invalid(format!("{reason}. Name a folder or a zip archive of submissions, or use `netsplit exercise check` for one file."))
            })?
    };
    entries.retain(|entry| !names::is_hidden(&entry.path[0]));
    while !path.is_dir() && has_enclosing_folder(&entries) {
        entries.retain_mut(|entry| {
            entry.path.remove(0);
            entry.path.first().is_some_and(|name| !names::is_hidden(name))
        });
    }
    if entries.is_empty() {
        return Err(invalid("there are no submissions in it".to_owned()));
    }
    Ok(group(entries))
}

/// Whether everything is inside one folder that is not a student's, as it is after compressing a folder.
fn has_enclosing_folder(entries: &[Entry]) -> bool {
    entries.first().map(|first| &first.path[0]).is_some_and(|name| {
        names::moodle(name).is_none()
            && entries.iter().all(|entry| entry.path[0] == *name && !entry.is_top_level_file())
    })
}

/// Each top-level file or folder is a submission, except that files with the same student's prefix form one.
fn group(entries: Vec<Entry>) -> Vec<Submission> {
    let top_level: BTreeSet<&str> = entries.iter().map(|entry| &*entry.path[0]).collect();
    let may_be_canvas = names::may_be_canvas(&top_level);
    let mut submissions: BTreeMap<String, Submission> = BTreeMap::new();
    for mut entry in entries {
        let name = entry.path[0].clone();
        let mut key = &*name;
        if !entry.is_top_level_file() {
            entry.path.remove(0);
        } else if let Some((prefix, file)) = names::split_prefix(&name, may_be_canvas) {
            key = prefix;
            entry.path[0] = file.to_owned();
        }
        let submission =
            submissions.entry(key.to_owned()).and_modify(|submission| key.clone_into(&mut submission.name));
        submission.or_insert(Submission { name, entries: Vec::new() }).entries.push(entry);
    }
    submissions.into_values().collect()
}
