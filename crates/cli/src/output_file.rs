//! Writes files without overwriting the command's inputs or its other outputs, and never leaves half a file.
//!
//! [`input::open_file`](crate::input::open_file) records every file that is read, and [`OutputFile::claim`] is the only
//! way to write one. A command claims its outputs after it has opened its inputs, and before any long work. A test
//! checks that commands do not open files themselves.
//!
//! The contents go into a temporary file in the same folder, which is renamed once it is complete. A failed write or a
//! signal deletes it instead. Only a stream, such as a pipe or `/dev/stdout`, is written directly.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use tempfile::{NamedTempFile, TempPath};

use crate::{Failure, interrupt, output};

/// The longest chain of symbolic links that is followed.
const MAX_LINKS: usize = 40;

static FILES_IN_USE: Mutex<BTreeMap<FileId, Role>> = Mutex::new(BTreeMap::new());

enum Role {
    Input,
    /// The output of this option.
    Output(&'static str),
}

/// Identifies a file, however its path is spelled.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum FileId {
    /// The device and inode numbers, which hard links share.
    #[cfg(unix)]
    Inode {
        device: u64,
        inode: u64,
    },
    Path(PathBuf),
}

impl FileId {
    /// Returns `None` for a device or a pipe, such as `/dev/null`, which has no contents to lose.
    fn of(path: &Path) -> Option<Self> {
        match path.metadata() {
            Ok(metadata) if !metadata.is_file() => None,
            #[cfg(unix)]
            Ok(metadata) => {
                use std::os::unix::fs::MetadataExt as _;
                Some(Self::Inode { device: metadata.dev(), inode: metadata.ino() })
            }
            _ => Some(Self::Path(resolve(path))),
        }
    }
}

/// Returns `path`, followed by the target of each symbolic link on the way to its file.
fn follow_links(path: &Path) -> impl Iterator<Item = PathBuf> {
    let follow = |link: &PathBuf| Some(folder_of(link).join(link.read_link().ok()?));
    std::iter::successors(Some(path.to_owned()), follow).take(MAX_LINKS)
}

/// Returns the number of the open file descriptor that a path such as `/dev/stdout` or `/dev/fd/3` stands for.
fn descriptor(path: &Path) -> Option<u32> {
    let descriptors = Path::new("/dev/fd").canonicalize().ok()?;
    let is_descriptor = |link: &PathBuf| folder_of(link).canonicalize().is_ok_and(|it| it == descriptors);
    follow_links(path).find(is_descriptor)?.file_name()?.to_str()?.parse().ok()
}

/// Whether this is a device, a pipe, or a file that the shell has opened. None of them may be replaced.
fn is_stream(path: &Path) -> bool {
    // On Windows, a device such as `NUL` may have no metadata.
    let is_device = std::path::absolute(path).is_ok_and(|path| path.to_string_lossy().starts_with(r"\\.\"));
    is_device || FileId::of(path).is_none() || descriptor(path).is_some()
}

/// Returns the canonical path of a file, which need not exist yet.
fn resolve(path: &Path) -> PathBuf {
    let target = follow_links(path).last().unwrap_or_default();
    let new_file = || Some(folder_of(&target).canonicalize().ok()?.join(target.file_name()?));
    target.canonicalize().ok().or_else(new_file).unwrap_or(target)
}

fn folder_of(path: &Path) -> &Path {
    path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Marks a file as an input, which no output may replace.
pub(crate) fn protect(path: &Path) {
    if let Some(id) = FileId::of(path) {
        FILES_IN_USE.lock().unwrap_or_else(PoisonError::into_inner).insert(id, Role::Input);
    }
}

/// A file that the command may write.
pub(crate) struct OutputFile {
    option: &'static str,
    path: PathBuf,
}

impl OutputFile {
    /// Reserves `path` for an option such as `--out`, without creating or changing the file. Fails if it is an input
    /// or another option's output, or if it cannot be written.
    pub(crate) fn claim(option: &'static str, path: &Path) -> Result<Self, Failure> {
        let output = Self { option, path: path.to_owned() };
        output.reserve()?;
        output.check_writable().map_err(|error| Failure::from_io(path.display(), &error))?;
        Ok(output)
    }

    /// Like [`Self::claim`], for an option that may be absent.
    pub(crate) fn claim_optional(option: &'static str, path: Option<&Path>) -> Result<Option<Self>, Failure> {
        path.map(|path| Self::claim(option, path)).transpose()
    }

    fn reserve(&self) -> Result<(), Failure> {
        let Some(id) = FileId::of(&self.path) else { return Ok(()) };
        let mut files = FILES_IN_USE.lock().unwrap_or_else(PoisonError::into_inner);
        let path = self.path.display();
        let conflict = match files.entry(id).or_insert(Role::Output(self.option)) {
            Role::Output(option) if *option == self.option => return Ok(()),
            Role::Output(option) => format!("this would overwrite {path}, which {option} also writes"),
            Role::Input => format!("this would overwrite the input file {path}"),
        };
        Err(Failure::with_context(self.option, format!("{conflict}. Choose another name.")))
    }

    fn check_writable(&self) -> io::Result<()> {
        let path = resolve(&self.path);
        if path.is_dir() || self.path.to_string_lossy().ends_with(std::path::is_separator) {
            Err(io::Error::other(format!("this is a folder, but {} needs the name of a file", self.option)))
        } else if is_stream(&self.path) {
            // Opening and closing a pipe would end its reader's input.
            Ok(())
        } else if folder_of(&path).is_dir() {
            if path.symlink_metadata().is_ok() {
                // Renaming would replace even a read-only file.
                File::options().append(true).open(&path)?;
            }
            tempfile::tempfile_in(folder_of(&path)).map(drop).map_err(|error| {
                io::Error::new(error.kind(), format!("cannot create a file in its folder: {}", error.kind()))
            })
        } else {
            Err(io::Error::other("its folder does not exist"))
        }
    }

    pub(crate) fn write(self, contents: impl AsRef<[u8]>) -> Result<(), Failure> {
        self.write_with(|writer| writer.write_all(contents.as_ref()))
    }

    /// Replaces the file with what `fill` writes. Must not be called within [`interrupt::postpone_during`].
    pub(crate) fn write_with(
        self,
        fill: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    ) -> Result<(), Failure> {
        replace(self.draft(fill)?)
    }

    /// Writes the new contents next to the file. A stream gets them directly, and has no draft.
    fn draft(self, fill: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> Result<Option<Draft>, Failure> {
        // The command may have read more files since the claim.
        self.reserve()?;
        let failure = |error| Failure::from_io(self.path.display(), &error);
        let fill = |writer: &mut dyn Write| {
            let mut writer = BufWriter::new(writer);
            fill(&mut writer).and_then(|()| writer.flush())
        };
        if is_stream(&self.path) {
            match descriptor(&self.path) {
                // Opening these again would give them a second position in the file, and the rest of the command's
                // output would overwrite the contents.
                Some(1) => output::print_with(fill)?,
                Some(2) => fill(&mut io::stderr()).map_err(failure)?,
                _ => File::options()
                    .append(true)
                    .open(&self.path)
                    .and_then(|mut it| fill(&mut it))
                    .map_err(failure)?,
            }
            return Ok(None);
        }
        let target = resolve(&self.path);
        let (mut file, temp_path) = interrupt::postpone_during(|| {
            let temp_file = create_temp_file(&target).map_err(failure)?;
            interrupt::delete_on_signal(temp_file.path());
            Ok(temp_file.into_parts())
        })?;
        fill(&mut file).and_then(|()| file.sync_all()).map_err(failure)?;
        Ok(Some(Draft { temp_path, target }))
    }
}

/// The complete new contents of `target`. Dropping a draft deletes it.
struct Draft {
    temp_path: TempPath,
    target: PathBuf,
}

/// Creates a file next to `target`, with its owner and permissions if it exists, and otherwise with the usual ones.
fn create_temp_file(target: &Path) -> io::Result<NamedTempFile> {
    let mut builder = tempfile::Builder::new();
    builder.prefix(".netsplit-").suffix(".unfinished");
    let Ok(old) = target.metadata() else {
        return builder.make_in(folder_of(target), |path| File::create_new(path));
    };
    let file = builder.tempfile_in(folder_of(target))?;
    // Only root can give a file away, and some file systems have neither owners nor permissions.
    #[cfg(unix)]
    {
        use std::os::unix::fs::{MetadataExt as _, fchown};
        let _ =
            fchown(&file, Some(old.uid()), Some(old.gid())).or_else(|_| fchown(&file, None, Some(old.gid())));
    }
    let _ = file.as_file().set_permissions(old.permissions());
    Ok(file)
}

/// Puts the drafts in place of the old files. A signal ends the command before the first, or after the last.
fn replace(drafts: impl IntoIterator<Item = Draft>) -> Result<(), Failure> {
    interrupt::exit_if_pending();
    interrupt::postpone_during(|| {
        drafts.into_iter().try_for_each(|Draft { temp_path, target }| {
            temp_path.persist(&target).map_err(|failed| Failure::from_io(target.display(), &failed.error))
        })
    })
}

/// A folder in which the command may write files. It is created along with the first of them.
pub(crate) struct OutputFolder<'a> {
    option: &'static str,
    pub path: &'a Path,
}

impl<'a> OutputFolder<'a> {
    /// Claims all the files that the command may write in the folder.
    pub(crate) fn claim(
        option: &'static str,
        path: &'a Path,
        names: impl IntoIterator<Item = String>,
    ) -> Result<Self, Failure> {
        if let Some(file) = path.ancestors().find(|ancestor| ancestor.is_file()) {
            return Err(Failure::with_context(
                file.display(),
                format!("this is a file, but {option} needs a folder"),
            ));
        }
        if path.is_dir() {
            for name in names {
                OutputFile::claim(option, &path.join(name))?;
            }
        }
        Ok(Self { option, path })
    }

    pub(crate) fn file(&self, name: &str) -> Result<OutputFile, Failure> {
        fs::create_dir_all(self.path).map_err(|error| Failure::from_io(self.path.display(), &error))?;
        OutputFile::claim(self.option, &self.path.join(name))
    }

    /// Writes files that must match each other. No old file is replaced until all the new ones are complete.
    pub(crate) fn write_together(&self, files: &[(&str, String)]) -> Result<(), Failure> {
        let mut drafts = Vec::new();
        for (name, text) in files {
            drafts.extend(self.file(name)?.draft(|writer| writer.write_all(text.as_bytes()))?);
        }
        replace(drafts)
    }
}
