//! Lists and reads the files in a folder or an archive.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, BufReader, Read, Seek as _, SeekFrom, Write};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use netsplit_history::encoding;
use zip::ZipArchive;
use zip::result::ZipError;

use super::names::{has_prefix, is_metadata};
use super::{ReadOptions, tarball};
use crate::{input, output_file};

pub(super) const MAX_ARCHIVE_ENTRIES: usize = 200_000;
const MAX_ARCHIVE_BYTES: u128 = 16 << 30;
const MAX_PREVIEW_BYTES: u64 = 1 << 20;
/// The folder for an archive's `../` files, if they have the same names as others.
const PARENT_FOLDER: &str = "parent-folder";
pub(super) const SYMBOLIC_LINK: &str = "this is a symbolic link, which may point to another student's work";

/// A file or a folder.
pub(super) struct Entry {
    /// The components of the path. They come from a student, and may include `..`.
    pub path: Vec<String>,
    /// The size that the entry claims to have.
    pub size: u64,
    contents: Contents,
}

/// An entry as an archive names it.
pub(super) struct Listed {
    pub name: String,
    pub size: u64,
    pub contents: Contents,
}

pub(super) enum Contents {
    Folder,
    File(PathBuf),
    /// An archive, and the entry's index in it.
    Zipped(Arc<Mutex<ZipArchive<BufReader<File>>>>, usize),
    /// An uncompressed tar archive, and the offset of the contents in it.
    Tarred(Arc<Mutex<File>>, u64),
    Unreadable(String),
}

impl Entry {
    pub(super) fn is_folder(&self) -> bool {
        matches!(self.contents, Contents::Folder)
    }

    pub(super) fn is_top_level_file(&self) -> bool {
        self.path.len() == 1 && !self.is_folder()
    }

    /// Lists the contents of this archive, from an unnamed copy in the folder `scratch`.
    pub(super) fn list_archive(&self, scratch: &Path, max_tar_bytes: u64) -> io::Result<Vec<Self>> {
        let mut copy = tempfile::tempfile_in(scratch)?;
        self.copy_to(&mut copy)?;
        list_archive(copy, scratch, max_tar_bytes)
    }

    /// Returns the text of a small file. A file that cannot be read is reported later, when it is graded.
    pub(super) fn preview(&self) -> String {
        let mut bytes = Vec::new();
        if self.size <= MAX_PREVIEW_BYTES {
            let _ = self.copy_to(&mut bytes);
        }
        encoding::decode(&bytes[..])
            .and_then(|text| text.read_up_to(MAX_PREVIEW_BYTES as usize))
            .unwrap_or_default()
    }

    /// Copies the contents, up to the size that the entry claims to have.
    pub(super) fn copy_to(&self, target: &mut impl Write) -> io::Result<()> {
        // Reading past the end also makes the zip library verify the checksum.
        let mut copy = |source: &mut dyn Read| {
            if io::copy(&mut source.take(self.size.saturating_add(1)), target)? > self.size {
                return Err(io::Error::other("the file is larger than its stated size"));
            }
            Ok(())
        };
        match &self.contents {
            Contents::Folder => Err(io::ErrorKind::IsADirectory.into()),
            Contents::File(path) => copy(&mut input::open_file(path)?),
            Contents::Zipped(archive, index) => {
                copy(&mut archive.lock().unwrap_or_else(PoisonError::into_inner).by_index(*index)?)
            }
            Contents::Tarred(archive, offset) => {
                let mut archive = archive.lock().unwrap_or_else(PoisonError::into_inner);
                archive.seek(SeekFrom::Start(*offset))?;
                if io::copy(&mut (&*archive).take(self.size), target)? < self.size {
                    return Err(io::Error::other("the archive is cut off"));
                }
                Ok(())
            }
            Contents::Unreadable(reason) => Err(io::Error::other(reason.clone())),
        }
    }
}

/// Lists everything in a zip or tar archive, except for metadata.
pub(super) fn list_archive(file: File, scratch: &Path, max_tar_bytes: u64) -> io::Result<Vec<Entry>> {
    let listed = match tarball::open(&file, scratch, max_tar_bytes)? {
        Some(tar) => tarball::list(tar)?,
        None => list_zip(file).map_err(io::Error::other)?,
    };
    to_entries(listed).map_err(io::Error::other)
}

fn list_zip(file: File) -> Result<Vec<Listed>, String> {
    let invalid = |error| match error {
        ZipError::InvalidArchive(_) => "this is not a zip archive, or it is damaged".to_owned(),
        _ => format!("this is not a zip archive, or it is damaged ({error})"),
    };
    let archive = ZipArchive::new(BufReader::new(file)).map_err(invalid)?;
    let directory = archive.metadata();
    let archive = Arc::new(Mutex::new(archive));
    let mut listed = Vec::new();
    for index in 0..directory.len().min(MAX_ARCHIVE_ENTRIES + 1) {
        let entry = directory.entry(index).map_err(invalid)?;
        let name = entry.name().map_err(invalid)?.to_string();
        let contents = if name.ends_with(['/', '\\']) {
            Contents::Folder
        } else if entry.is_symlink() {
            Contents::Unreadable(SYMBOLIC_LINK.to_owned())
        } else if entry.encrypted() {
            Contents::Unreadable("the file is protected by a password".to_owned())
        } else {
            Contents::Zipped(archive.clone(), index)
        };
        listed.push(Listed { name, size: entry.size(), contents });
    }
    Ok(listed)
}

/// Splits the names into paths, and applies the limits for one archive.
fn to_entries(listed: Vec<Listed>) -> Result<Vec<Entry>, String> {
    if listed.len() > MAX_ARCHIVE_ENTRIES {
        return Err(format!("the archive has more than {MAX_ARCHIVE_ENTRIES} files"));
    }
    let (mut entries, mut from_parent) = (Vec::new(), Vec::new());
    for Listed { name, size, contents } in listed {
        // Some Windows programs separate folders with backslashes.
        let parts = name.split(['/', '\\']).filter(|part| !matches!(*part, "" | "."));
        // `zip hw.zip ../echo.js` stores the leading `..`, and `unzip` drops it too.
        let list = if parts.clone().next() == Some("..") { &mut from_parent } else { &mut entries };
        let path: Vec<String> = parts.skip_while(|part| *part == "..").map(String::from).collect();
        if !path.is_empty() && !path.iter().any(|part| is_metadata(part)) {
            list.push(Entry { path, size, contents });
        }
    }
    let paths: BTreeSet<_> =
        entries.iter().filter(|entry| !entry.is_folder()).map(|entry| &entry.path).collect();
    if from_parent.iter().any(|entry| paths.contains(&entry.path)) {
        from_parent.iter_mut().for_each(|entry| entry.path.insert(0, PARENT_FOLDER.to_owned()));
    }
    entries.append(&mut from_parent);
    if entries.iter().map(|entry| u128::from(entry.size)).sum::<u128>() > MAX_ARCHIVE_BYTES {
        return Err(format!("the archive unpacks to more than {} GiB", MAX_ARCHIVE_BYTES >> 30));
    }
    Ok(entries)
}

/// Lists everything in a folder and its subfolders, except for metadata and the excluded files.
pub(super) fn list_folder(folder: &Path, options: &ReadOptions<'_>) -> io::Result<Vec<Entry>> {
    let children =
        |folder: &Path| fs::read_dir(folder)?.map(|child| Ok(child?.path())).collect::<io::Result<Vec<_>>>();
    let root = folder.canonicalize()?;
    let excluded: Vec<PathBuf> = options.excluded.iter().flat_map(|file| file.canonicalize()).collect();
    let (mut entries, mut pending) = (Vec::new(), children(&root)?);
    while let Some(file) = pending.pop() {
        let path: Vec<String> =
            file.iter().skip(root.iter().count()).map(|part| part.to_string_lossy().into_owned()).collect();
        if path.iter().any(|part| is_metadata(part)) || excluded.contains(&file) {
            continue;
        }
        // The file is not opened until its submission is graded.
        output_file::protect(&file);
        let size = file.metadata().map_or(0, |metadata| metadata.len());
        // In a class's folder, the student's own is further down.
        let owner_depth = path.iter().position(|name| has_prefix(name)).unwrap_or(0);
        let own_folder = root.join(PathBuf::from_iter(&path[..=owner_depth]));
        let is_allowed =
            |target: PathBuf| target.is_file() && (options.follows_links || target.starts_with(own_folder));
        let contents = if file.is_symlink() && !file.canonicalize().is_ok_and(is_allowed) {
            Contents::Unreadable(SYMBOLIC_LINK.to_owned())
        } else if file.is_file() {
            Contents::File(file)
        } else {
            match children(&file) {
                Ok(files) => {
                    pending.extend(files);
                    Contents::Folder
                }
                Err(error) => Contents::Unreadable(error.to_string()),
            }
        };
        entries.push(Entry { path, size, contents });
    }
    Ok(entries)
}
