//! Applies disk faults to the files of a real process.
//!
//! No portable interface reveals another process's calls to `fsync`, so the program reports them. For each append-only
//! file `NAME`, it keeps a file `NAME.synced` that is as long as the durable part of `NAME`.

use std::fs::{self, File};
use std::io;
use std::path::PathBuf;
use std::process::Command;

use netsplit_lab::run::code::live::DataLoss;

const SYNCED_SUFFIX: &str = ".synced";

/// A node's data folder.
pub(super) struct Disk {
    folder: PathBuf,
    /// Exists while the program's syncs must wait.
    stall_file: PathBuf,
    is_stalled: bool,
}

impl Disk {
    pub(super) fn create(folder: PathBuf) -> io::Result<Self> {
        fs::create_dir_all(&folder)?;
        Ok(Self { stall_file: folder.with_extension("stalled"), folder, is_stalled: false })
    }

    /// Tells a process where its disk is.
    pub(super) fn attach(&self, command: &mut Command) {
        command.env("NETSPLIT_DATA_DIR", &self.folder).env("NETSPLIT_STALL_FILE", &self.stall_file);
    }

    pub(super) fn set_stalled(&mut self, is_stalled: bool) -> io::Result<()> {
        match (std::mem::replace(&mut self.is_stalled, is_stalled), is_stalled) {
            (false, true) => fs::write(&self.stall_file, ""),
            (true, false) => fs::remove_file(&self.stall_file),
            _ => Ok(()),
        }
    }

    /// Erases the lost data. Returns the name of a file that stayed whole because its syncs are unknown, if there is one.
    pub(super) fn lose(&self, loss: DataLoss) -> io::Result<Option<String>> {
        if loss == DataLoss::Everything {
            return fs::remove_dir_all(&self.folder)
                .and_then(|()| fs::create_dir(&self.folder))
                .map(|()| None);
        }
        let mut unknown = None;
        for entry in fs::read_dir(&self.folder)? {
            let entry = entry?;
            let (name, metadata) = (entry.file_name().to_string_lossy().into_owned(), entry.metadata()?);
            match fs::metadata(self.folder.join(format!("{name}{SYNCED_SUFFIX}"))) {
                Ok(synced) if metadata.is_file() => File::options()
                    .write(true)
                    .open(entry.path())?
                    .set_len(synced.len().min(metadata.len()))?,
                _ if name.ends_with(SYNCED_SUFFIX) => {}
                _ => unknown = Some(name),
            }
        }
        Ok(unknown)
    }
}
