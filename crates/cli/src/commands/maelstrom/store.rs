//! Saves each run in a new folder, `STORE/WORKLOAD/NUMBER`.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use netsplit_lab::run::code::recording::Recording;

use crate::Failure;
use crate::output_file::OutputFile;

/// Creates the folder for a run. Commands that run at the same time get different folders.
pub(super) fn create_run_folder(store: &Path, workload: &str) -> Result<PathBuf, Failure> {
    let parent = store.join(workload);
    create_next_folder(&parent).map_err(|error| {
        Failure::with_context(
            parent.display(),
            format!("{error}. Use --store to save runs in another folder."),
        )
    })
}

fn create_next_folder(parent: &Path) -> io::Result<PathBuf> {
    fs::create_dir_all(parent)?;
    let numbers =
        fs::read_dir(parent)?.filter_map(|entry| entry.ok()?.file_name().to_str()?.parse::<u32>().ok());
    let mut number = numbers.max().map_or(0, u64::from);
    loop {
        number += 1;
        let folder = parent.join(number.to_string());
        match fs::create_dir(&folder) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
            result => return result.map(|()| folder),
        }
    }
}

pub(crate) fn write_recording(path: &Path, recording: &Recording) -> Result<(), Failure> {
    OutputFile::claim("--store", path)?.write_with(|writer| recording.write(writer))
}
