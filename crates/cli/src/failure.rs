//! The ways in which a command can fail, and their exit codes.

use std::fmt::Display;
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
    /// Exit code 3: `check-history` could not decide.
    Undecided,
}

impl Failure {
    pub(crate) fn bad_input(message: impl Into<String>) -> Self {
        Self::BadInput(message.into())
    }

    /// Bad input, with the message `CONTEXT: ERROR`. The context is usually a file name or an option.
    pub(crate) fn with_context(context: impl Display, error: impl Display) -> Self {
        Self::BadInput(format!("{context}: {error}"))
    }

    /// Bad input, with a message that lists the problems of the scenario that was read from `source`.
    pub(crate) fn invalid_scenario(source: &str, problems: &Problems) -> Self {
        Self::BadInput(format!("{source}:\n{problems}"))
    }

    pub(crate) fn into_message(self) -> Option<String> {
        match self {
            Self::CheckFailed(message) => message,
            Self::BadInput(message) => Some(message),
            Self::Undecided => None,
        }
    }

    /// Prints the message, if any, to standard error and returns the exit code.
    pub(crate) fn report(self) -> ExitCode {
        let code = match self {
            Self::CheckFailed(_) => 1,
            Self::BadInput(_) => 2,
            Self::Undecided => 3,
        };
        if let Some(message) = self.into_message() {
            eprintln!("{message}");
        }
        ExitCode::from(code)
    }
}
