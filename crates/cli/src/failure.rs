//! The ways in which a command can fail, and their exit codes.

use std::fmt::Display;
use std::io::{self, ErrorKind};
use std::process::ExitCode;

use netsplit_lab::scenario::Problems;

/// The reason for a nonzero exit code.
pub(crate) enum Failure {
    /// Exit code 1: the input is valid but fails a check, for example because a run violates an expected promise.
    /// There is no message if the report on standard output already explains the failure.
    CheckFailed(Option<String>),
    /// Exit code 2: the input is invalid, or a file cannot be read or written. clap uses the same code for usage
    /// errors.
    BadInput(String),
    /// Exit code 2: this computer lacks something that the user's code needs, such as memory or an interpreter.
    Host(String),
    /// Exit code 3: a check neither passed nor failed. As above, the message is optional.
    Undecided(Option<String>),
}

impl Failure {
    pub(crate) fn bad_input(message: impl Into<String>) -> Self {
        Self::BadInput(message.into())
    }

    /// Bad input, with the message `CONTEXT: ERROR`. The context is usually a file name or an option.
    pub(crate) fn with_context(context: impl Display, error: impl Display) -> Self {
        Self::BadInput(format!("{context}: {error}"))
    }

    /// Like [`Self::with_context`], but blames this computer if it has run out of a resource.
    pub(crate) fn from_io(context: impl Display, error: &io::Error) -> Self {
        let message = format!("{context}: {error}");
        if is_out_of_resources(error) { Self::Host(message) } else { Self::BadInput(message) }
    }

    /// Bad input, with a message that lists the problems of the scenario that was read from `source`.
    pub(crate) fn invalid_scenario(source: &str, problems: &Problems) -> Self {
        Self::BadInput(format!("{source}:\n{problems}"))
    }

    pub(crate) fn into_message(self) -> Option<String> {
        match self {
            Self::CheckFailed(message) | Self::Undecided(message) => message,
            Self::BadInput(message) | Self::Host(message) => Some(message),
        }
    }

    /// Prints the message, if any, to standard error and returns the exit code.
    pub(crate) fn report(self) -> ExitCode {
        let code = match self {
            Self::CheckFailed(_) => 1,
            Self::BadInput(_) | Self::Host(_) => 2,
            Self::Undecided(_) => 3,
        };
        if let Some(message) = self.into_message() {
            eprintln!("{message}");
        }
        ExitCode::from(code)
    }
}

/// Whether this computer has run out of disk space, memory, processes or file descriptors.
pub(crate) fn is_out_of_resources(error: &io::Error) -> bool {
    use ErrorKind::{FileTooLarge, OutOfMemory, QuotaExceeded, StorageFull, WouldBlock};
    /// `ENFILE` and `EMFILE`, which have no `ErrorKind`.
    const TOO_MANY_OPEN_FILES: [Option<i32>; 2] = [Some(23), Some(24)];
    matches!(error.kind(), FileTooLarge | OutOfMemory | QuotaExceeded | StorageFull | WouldBlock)
        || cfg!(unix) && TOO_MANY_OPEN_FILES.contains(&error.raw_os_error())
}
