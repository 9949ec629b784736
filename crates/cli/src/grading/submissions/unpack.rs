//! Copies one submission into a scratch folder, and extracts the archives in it.
//!
//! Only regular files and folders are created, so no path can lead out of that folder through a link.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf, is_separator};

use tempfile::TempDir;

use super::entries::Entry;
use super::names::{self, is_auxiliary, original_name};
use crate::commands::maelstrom::languages;
use crate::failure::is_out_of_resources;
use crate::{Failure, interrupt};

const SCRATCH_PREFIX: &str = "netsplit-";
/// The limits for one submission, including everything in its archives.
const MAX_BYTES: u64 = 256 << 20;
const MAX_FILES: usize = 10_000;
const MAX_ARCHIVE_DEPTH: usize = 3;
const MAX_PATH_DEPTH: usize = 32;

/// Creates a temporary folder that only this user can read. It is deleted when the result is dropped, or on Ctrl-C.
pub(crate) fn scratch_folder() -> Result<TempDir, Failure> {
    let mut builder = tempfile::Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    interrupt::postpone_during(|| {
        let folder = builder.prefix(SCRATCH_PREFIX).tempdir().map_err(scratch_failure)?;
        interrupt::delete_on_signal(folder.path());
        Ok(folder)
    })
}

fn scratch_failure(error: io::Error) -> Failure {
    Failure::Host(format!("cannot write to the temporary folder: {error}"))
}

/// A temporary copy of a submission, in which each archive has become a folder of the same name.
pub(crate) struct Unpacked {
    /// The canonical path of the copy.
    pub root: PathBuf,
    /// The student's own files, relative to the root, with `/` as the separator.
    pub files: Vec<String>,
    /// The reasons why files were left out.
    pub problems: Vec<String>,
    byte_count: u64,
    file_count: usize,
    scratch: TempDir,
}

impl Unpacked {
    pub(super) fn new(entries: &[Entry]) -> Result<Self, Failure> {
        let scratch = scratch_folder()?;
        let root = scratch.path().canonicalize().map_err(scratch_failure)?;
        let mut unpacked =
            Self { root, files: Vec::new(), problems: Vec::new(), byte_count: 0, file_count: 0, scratch };
        interrupt::postpone_during(|| {
            unpacked.add_all(entries, &[], 0).map_err(scratch_failure)?;
            unpacked.files.sort();
            unpacked.restore_names();
            Ok(unpacked)
        })
    }

    /// Removes the scratch folders, including those in which programs are built and run, from the paths in a message.
    pub(crate) fn with_relative_paths(&self, message: &str) -> String {
        let mut message = message.to_owned();
        for folder in [&self.root, self.scratch.path()] {
            let start = folder.with_file_name(SCRATCH_PREFIX).to_string_lossy().into_owned();
            let mut parts = message.split(&start);
            let first = parts.next().unwrap_or_default();
            // The rest of the folder's name is random.
            let rests = parts.map(|part| {
                part.trim_start_matches(|c: char| c.is_ascii_alphanumeric()).trim_start_matches(is_separator)
            });
            message = [first].into_iter().chain(rests).collect();
        }
        message
    }

    /// Replaces a document with a folder of the same name, which has the files that were extracted from it.
    pub(crate) fn replace_document(
        &mut self,
        document: &str,
        files: &[(String, String)],
    ) -> Result<(), Failure> {
        let folder = self.root.join(document);
        let write = || {
            fs::remove_file(&folder)?;
            files.iter().try_for_each(|(name, contents)| {
                let path = folder.join(name);
                fs::create_dir_all(path.parent().unwrap_or(&folder))?;
                fs::write(path, contents)
            })
        };
        interrupt::postpone_during(|| write().map_err(scratch_failure))?;
        self.files.retain(|file| file != document);
        self.files.extend(files.iter().map(|(name, _)| format!("{document}/{name}")));
        Ok(())
    }

    /// Fails only if this computer runs out of a resource, which must not lower a student's grade.
    fn add_all(&mut self, entries: &[Entry], parent: &[String], archive_depth: usize) -> io::Result<()> {
        let mut files: Vec<&Entry> = entries.iter().filter(|entry| !entry.is_folder()).collect();
        // Source code comes first, so that dependencies, logs and videos cannot crowd it out.
        files.sort_by_cached_key(|file| {
            (
                !is_student_file(&file.path),
                !is_source(&file.path),
                is_archive(&file.path),
                file.size,
                &file.path,
            )
        });
        for file in files {
            if interrupt::is_pending() {
                break;
            }
            self.file_count += 1;
            if self.file_count > MAX_FILES {
                self.problems.push(format!("the submission has more than {MAX_FILES} files"));
                break;
            }
            let path = [parent, &file.path].concat();
            match self.add(file, &path, archive_depth) {
                Err(error) if is_out_of_resources(&error) => return Err(error),
                Err(error) if is_student_file(&path) => {
                    self.problems.push(format!("{}: {error}", path.join("/")))
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn add(&mut self, entry: &Entry, path: &[String], archive_depth: usize) -> io::Result<()> {
        let refuse = |reason: String| Err(io::Error::other(reason));
        if !path.iter().all(|name| is_plain_name(name)) {
            return refuse("this path may lead outside the submission".to_owned());
        } else if path.len() > MAX_PATH_DEPTH {
            return refuse(format!("folders are nested more than {MAX_PATH_DEPTH} deep"));
        } else if entry.size > MAX_BYTES - self.byte_count {
            return refuse(format!("the submission unpacks to more than {} MiB", MAX_BYTES >> 20));
        }
        self.byte_count += entry.size;
        if is_archive(path) {
            if archive_depth == MAX_ARCHIVE_DEPTH {
                return refuse(format!("archives are nested more than {MAX_ARCHIVE_DEPTH} deep"));
            }
            return self.add_all(
                &entry.list_archive(self.scratch.path(), MAX_BYTES)?,
                path,
                archive_depth + 1,
            );
        }
        let target = self.root.join(PathBuf::from_iter(path));
        if target.exists() {
            return refuse("this file was left out, because another one has the same name".to_owned());
        }
        fs::create_dir_all(target.parent().unwrap_or(&self.root))?;
        let mut options = File::options();
        // Uploading a program removes its permission to execute.
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o700);
        let copied = entry.copy_to(&mut options.write(true).create_new(true).open(&target)?);
        if copied.is_err() {
            fs::remove_file(target)?;
        } else if is_student_file(path) {
            self.files.push(path.join("/"));
        }
        copied
    }

    /// Gives each renamed file its original name as well, because that is the name by which other files import it.
    fn restore_names(&self) {
        // A link never replaces a file, so `lib.js` takes precedence over `lib-2.js`, and that over `lib-1.js`.
        for path in self.files.iter().rev().map(|file| self.root.join(file)) {
            let original = original_name(&path.file_name().unwrap_or_default().to_string_lossy());
            if is_plain_name(&original) {
                let _ = fs::hard_link(&path, path.with_file_name(original));
            }
        }
    }
}

/// Whether a name refers to something inside its folder. Windows ignores trailing dots and spaces, and has drives.
fn is_plain_name(name: &str) -> bool {
    !(name.trim_end_matches(['.', ' ']).is_empty() || cfg!(windows) && name.contains(':'))
}

fn is_student_file(path: &[String]) -> bool {
    !path.iter().any(|name| is_auxiliary(name))
}

fn is_source(path: &[String]) -> bool {
    path.last().is_some_and(|name| languages::is_source(Path::new(&original_name(name))))
}

pub(super) fn is_archive(path: &[String]) -> bool {
    is_student_file(path) && path.last().is_some_and(|name| names::is_archive(name))
}
