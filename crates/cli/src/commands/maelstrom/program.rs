//! Finds the program that `--bin` names: JavaScript for the embedded interpreter, or an executable.

use std::ffi::OsString;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::process::Command;

use netsplit_history::encoding;
use netsplit_lab::run::code::Program;
use netsplit_lab::scenario::{Code, limits};

use super::languages;
use crate::failure::is_out_of_resources;
use crate::{Failure, input};

/// Returns whether the embedded interpreter runs this file.
pub(crate) fn is_script(path: &Path) -> bool {
    has_extension(path, &["js", "cjs", "mjs"])
}

pub(crate) fn has_extension(path: &Path, extensions: &[&str]) -> bool {
    path.extension()
        .is_some_and(|actual| extensions.iter().any(|extension| actual.eq_ignore_ascii_case(extension)))
}

/// Reads a JavaScript file and the files that it requires or imports. With a `root`, files outside that folder are refused,
/// and names ignore case, as they may have on the author's computer.
pub(crate) fn load(path: &Path, root: Option<&Path>) -> Result<Code, String> {
    let resolve =
        |path: &Path| fs::canonicalize(path).map_err(|error| format!("{}: {error}", path.display()));
    let root = root.map(resolve).transpose()?;
    let program = Program::collect(&resolve(path)?, |file| read_source(file, root.as_deref()))?;
    let mut code = Code::named(&*program.main, "");
    code.files = program.files.iter().map(|(name, source)| (name.to_string(), source.to_string())).collect();
    Ok(code)
}

fn find_ignoring_case(path: &Path, root: &Path) -> Option<PathBuf> {
    path.strip_prefix(root).ok()?.iter().try_fold(root.to_owned(), |folder, name| {
        let children = fs::read_dir(folder).ok()?.flatten();
        children.filter(|child| child.file_name().eq_ignore_ascii_case(name)).map(|child| child.path()).min()
    })
}

pub(crate) fn read_source(path: &Path, root: Option<&Path>) -> io::Result<String> {
    let similar = match root {
        Some(root) if !path.exists() => find_ignoring_case(path, root),
        _ => None,
    };
    let path = similar.as_deref().unwrap_or(path);
    if !path.is_file() {
        return Err(io::Error::new(ErrorKind::NotFound, "this is not a file"));
    }
    if let Some(root) = root
        && !fs::canonicalize(path)?.starts_with(root)
    {
        return Err(io::Error::other("a submission cannot use files outside its own file or folder"));
    }
    let source = encoding::decode(input::open_file(path)?)?.read_up_to(limits::DOCUMENT_BYTES)?;
    if source.len() > limits::DOCUMENT_BYTES {
        return Err(io::Error::other(format!("the file is larger than {} bytes", limits::DOCUMENT_BYTES)));
    }
    Ok(source)
}

/// A program and its arguments.
pub(crate) struct Executable {
    program: PathBuf,
    args: Vec<OsString>,
    /// The working directory, if it is not netsplit's own.
    folder: Option<PathBuf>,
}

impl Executable {
    /// A bare name refers to a file in the current folder, or else to a command on the `PATH`.
    pub(super) fn new(bin: &Path, args: &[OsString]) -> Result<Self, Failure> {
        let local_path = Path::new(".").join(bin);
        if is_script(bin) {
            fs::metadata(bin).map_err(|error| Failure::with_context(bin.display(), error))?;
            return Ok(Self {
                program: "node".into(),
                args: [&[local_path.into()], args].concat(),
                folder: None,
            });
        }
        if let Some(advice) = languages::advice(bin) {
            return Err(Failure::with_context(bin.display(), advice));
        }
        let is_bare_file_name = bin.components().count() == 1 && bin.is_file();
        Ok(Self {
            program: if is_bare_file_name { local_path } else { bin.into() },
            args: args.to_vec(),
            folder: None,
        })
    }

    /// A command that runs in `folder`, which must be absolute. A bare name refers to a command on the `PATH`.
    pub(crate) fn in_folder(folder: &Path, program: &str, args: &[String]) -> Self {
        let program =
            if program.contains(std::path::is_separator) { folder.join(program) } else { program.into() };
        Self { program, args: args.iter().map(OsString::from).collect(), folder: Some(folder.to_owned()) }
    }

    pub(super) fn command(&self) -> Command {
        let mut command = Command::new(&self.program);
        command.args(&self.args);
        if let Some(folder) = &self.folder {
            command.current_dir(folder);
        }
        command
    }

    pub(super) fn start_failure(&self, error: &io::Error) -> Failure {
        const EXEC_FORMAT_ERROR: i32 = 8;
        let hint = match error.kind() {
            _ if self.program.is_dir() => " This is a folder.",
            ErrorKind::PermissionDenied => " Make the file executable with `chmod +x`.",
            ErrorKind::NotFound if self.program.exists() => {
                " Check that the interpreter in its #! line is installed, and that the file has Unix line endings."
            }
            ErrorKind::NotFound if self.program == Path::new("node") => " Install Node.js.",
            _ if cfg!(unix) && error.raw_os_error() == Some(EXEC_FORMAT_ERROR) => {
                " A script must start with a line such as #!/usr/bin/env python3. A binary must be built for this system."
            }
            _ => "",
        };
        let message = format!("could not start {}: {error}.{hint}", self.program.display());
        // A bare name, such as python3, is a command that this computer should have.
        let is_host_command = self.program.components().count() == 1;
        if is_host_command || is_out_of_resources(error) {
            Failure::Host(message)
        } else {
            Failure::BadInput(message)
        }
    }
}
