//! Splits a learning platform's download into submissions, and unpacks each one into a scratch folder.
//!
//! A *prefix* is the start of a file's name, which the platform adds to identify the student; see [`names`].

mod canvas;
mod entries;
pub(crate) mod names;
mod tarball;
mod unpack;

use std::collections::BTreeMap;
use std::path::Path;

use super::{Platform, Student};
use crate::{Failure, input};
use entries::{Entry, list_archive, list_folder};
pub(crate) use unpack::{Unpacked, scratch_folder};

/// The largest tar archive of a whole class, which has to be decompressed into the temporary folder.
const MAX_CLASS_TAR_BYTES: u64 = 4 << 30;

#[derive(Default)]
pub(crate) struct ReadOptions<'a> {
    /// The files in a folder that are not submissions, such as the grades.
    pub excluded: Vec<&'a Path>,
    /// Whether the download is known to come from Canvas.
    pub is_canvas: bool,
    /// The id of the exercise, after which students often name their solution.
    pub exercise_id: &'a str,
    /// Whether a symbolic link in a folder may lead out of the student's own folder.
    pub follows_links: bool,
}

/// The files that a student handed in together. On Moodle, files and online text are two submissions, and on Blackboard
/// each attempt is one.
pub(crate) struct Submission {
    pub student: Student,
    /// The name of the class's archive or folder and a slash, if the download has one.
    class: String,
    /// Whether the download has more than that class.
    is_one_of_several: bool,
    /// The name of the folder, or of the first file.
    name: String,
    is_folder: bool,
    /// For each file whose prefix was removed, its name in the download.
    prefixed_names: BTreeMap<String, String>,
    /// The files, with paths that are relative to the submission.
    entries: Vec<Entry>,
}

impl Submission {
    /// The name of the download's top-level file or folder that contains `path`.
    pub(crate) fn name_of(&self, path: &str) -> String {
        let name = path.split('/').next().and_then(|first| self.prefixed_names.get(first));
        format!("{}{}", if self.is_one_of_several { &*self.class } else { "" }, name.unwrap_or(&self.name))
    }

    /// Puts the platform's prefix back, so that the file can be found in the download.
    pub(crate) fn with_prefix(&self, path: &str) -> String {
        let (first, rest) = path.split_at(path.find('/').unwrap_or(path.len()));
        format!("{}{rest}", self.prefixed_names.get(first).map_or(first, String::as_str))
    }

    /// The full path in the download of one of the submission's files, or of the submission if `path` is empty.
    pub(crate) fn path_in_download(&self, path: &str) -> String {
        match path {
            "" => format!("{}{}", self.class, self.name),
            _ if self.is_folder => format!("{}{}/{path}", self.class, self.name),
            _ => format!("{}{}", self.class, self.with_prefix(path)),
        }
    }

    /// Whether the name shows that this is one student's work.
    pub(crate) fn has_prefix(&self) -> bool {
        names::has_prefix(&self.name)
    }

    pub(crate) fn unpack(&self) -> Result<Unpacked, Failure> {
        Unpacked::new(&self.entries)
    }

    /// Takes the student's name from Blackboard's receipt, whose first line is like `Name: Ada Lovelace (ada)`.
    fn read_receipt(&mut self) -> Option<()> {
        let receipt = self.entries.iter().find(|entry| entry.path.last() == Some(&self.name))?.preview();
        let (name, id) = receipt.lines().next()?.split_once(": ")?.1.strip_suffix(')')?.rsplit_once(" (")?;
        if self.name.contains(&format!("_{id}_attempt_")) {
            (self.student.name, self.student.id) = (name.to_owned(), id.to_owned());
        }
        Some(())
    }
}

/// Lists the submissions in a folder or an archive, in order of name.
pub(crate) fn collect(path: &Path, options: &ReadOptions<'_>) -> Result<Vec<Submission>, Failure> {
    let mut entries = if path.is_dir() {
        list_folder(path, options)
    } else {
        let scratch = scratch_folder()?;
        input::open_file(path).and_then(|file| list_archive(file, scratch.path(), MAX_CLASS_TAR_BYTES))
    }
    .map_err(|error| Failure::from_io(path.display(), &error))?;
    entries.retain(|entry| !names::is_hidden(&entry.path[0]));
    if !path.is_dir() {
        leave_enclosing_folders(&mut entries);
    }
    Ok(split_classes(entries, options))
}

/// Groups the entries into submissions. A top-level archive or folder that is a class's download is grouped on its own.
fn split_classes(entries: Vec<Entry>, options: &ReadOptions<'_>) -> Vec<Submission> {
    let mut top_level: BTreeMap<String, Vec<Entry>> = BTreeMap::new();
    for entry in entries {
        top_level.entry(entry.path[0].clone()).or_default().push(entry);
    }
    let is_one_of_several = top_level.len() > 1;
    let (mut others, mut from_classes) = (Vec::new(), Vec::new());
    for (name, mut entries) in top_level {
        let Some(class) = open_class(&mut entries) else {
            others.append(&mut entries);
            continue;
        };
        let located = |submission: Submission| Submission {
            student: submission.student.in_class(&name),
            class: format!("{name}/"),
            is_one_of_several,
            ..submission
        };
        from_classes.extend(group(class, options).into_iter().map(located));
    }
    group(others, options).into_iter().chain(from_classes).collect()
}

/// Takes the contents of a top-level archive or folder if they have several students' prefixes.
fn open_class(entries: &mut Vec<Entry>) -> Option<Vec<Entry>> {
    let has_students = |entries: &[Entry], depth: usize| {
        names::has_several_students(entries.iter().filter_map(|entry| Some(entry.path.get(depth)?.as_str())))
    };
    match &entries[..] {
        [first, ..] if names::has_prefix(&first.path[0]) => None,
        [file] if file.is_top_level_file() && unpack::is_archive(&file.path) => {
            let mut contents = file.list_archive(scratch_folder().ok()?.path(), MAX_CLASS_TAR_BYTES).ok()?;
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
fn group(mut entries: Vec<Entry>, options: &ReadOptions<'_>) -> Vec<Submission> {
    entries.sort_by(|a, b| a.path.cmp(&b.path));
    let ambiguous_prefixes = canvas::ambiguous_prefixes(&entries, options);
    let mut submissions: Vec<Submission> = Vec::new();
    let mut indexes = BTreeMap::new();
    for mut entry in entries {
        let name = entry.path[0].clone();
        let parts = if entry.is_top_level_file() { names::split_prefix(&name) } else { None };
        let prefix = parts.map(|(prefix, _)| prefix).filter(|prefix| !ambiguous_prefixes.contains(*prefix));
        let index = *indexes.entry(prefix.unwrap_or(&name).to_owned()).or_insert_with(|| {
            // Canvas makes no folders.
            let student = names::student(&name)
                .filter(|student| prefix.is_some() || student.platform != Some(Platform::Canvas));
            submissions.push(Submission {
                student: student.unwrap_or_else(|| Student::unknown(&name)),
                class: String::new(),
                is_one_of_several: false,
                name: name.clone(),
                is_folder: !entry.is_top_level_file(),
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
    for submission in submissions.iter_mut().filter(|it| it.student.platform == Some(Platform::Blackboard)) {
        submission.read_receipt();
    }
    submissions
}
