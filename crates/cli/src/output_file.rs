//! Writes files without overwriting the command's inputs or its other outputs.
//!
//! [`input::open_file`](crate::input::open_file) records every file that is read, and [`OutputFile::claim`] is the only
//! way to write one. A command claims its outputs after it has opened its inputs, and before any long work. A test
//! checks that commands do not open files themselves.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, BufWriter, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use tempfile::TempPath;

use crate::Failure;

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

/// Returns the canonical path of a file, which need not exist yet.
fn resolve(path: &Path) -> PathBuf {
    let follow = |link: &PathBuf| Some(folder_of(link).join(link.read_link().ok()?));
    let target =
        std::iter::successors(Some(path.to_owned()), follow).take(MAX_LINKS).last().unwrap_or_default();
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
    /// For an atomic write, the file that receives the contents first.
    temp_path: Option<TempPath>,
}

impl OutputFile {
    /// Reserves `path` for an option such as `--out`, without creating or changing the file. Fails if it is an input
    /// or another option's output, or if it cannot be written.
    pub(crate) fn claim(option: &'static str, path: &Path) -> Result<Self, Failure> {
        let output = Self { option, path: path.to_owned(), temp_path: None };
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
        } else if self.path.is_file() {
            File::options().append(true).open(&self.path).map(drop)
        } else if self.path.exists() {
            // Opening and closing a pipe would end its reader's input.
            Ok(())
        } else if folder_of(&path).is_dir() {
            tempfile::tempfile_in(folder_of(&path)).map(drop)
        } else {
            Err(io::Error::other("its folder does not exist"))
        }
    }

    /// Makes the file appear only once it is complete, by writing a temporary file next to it and renaming that.
    pub(crate) fn atomic(mut self) -> Result<Self, Failure> {
        if FileId::of(&self.path).is_none() {
            return Ok(self);
        }
        self.path = resolve(&self.path);
        let name = self.path.file_name().unwrap_or_default().to_string_lossy();
        // Other machines may be writing the same file to a shared folder, so look for an unused name.
        let mut attempt = 0_u64;
        loop {
            let path = self.path.with_file_name(format!(".{name}.{attempt}.unfinished"));
            match File::create_new(&path).and_then(|_| TempPath::try_from_path(path)) {
                Ok(temp_path) => return Ok(Self { temp_path: Some(temp_path), ..self }),
                Err(error) if error.kind() == ErrorKind::AlreadyExists => attempt += 1,
                Err(error) => return Err(Failure::from_io(self.path.display(), &error)),
            }
        }
    }

    pub(crate) fn write(self, contents: impl AsRef<[u8]>) -> Result<(), Failure> {
        self.write_with(|writer| writer.write_all(contents.as_ref()))
    }

    /// Replaces the file's contents with what `fill` writes.
    pub(crate) fn write_with(
        self,
        fill: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    ) -> Result<(), Failure> {
        // The command may have read more files since the claim.
        self.reserve()?;
        let Self { path, temp_path, .. } = self;
        let write = || -> io::Result<()> {
            let mut writer = BufWriter::new(File::create(temp_path.as_deref().unwrap_or(&path))?);
            fill(&mut writer)?;
            writer.flush()?;
            if let Some(temp_path) = temp_path {
                writer.get_ref().sync_all()?;
                temp_path.persist(&path)?;
            }
            Ok(())
        };
        write().map_err(|error| Failure::from_io(path.display(), &error))
    }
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
}
