//! A program's responses to an input.

use std::fmt;
use std::sync::Arc;

/// One action of a program. All text comes from the program: its length is bounded, but it is not escaped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// A line on standard output, without its line break. It should be a message, but may be anything.
    Output(String),
    /// Asks for one [`Input::Timer`](crate::Input::Timer).
    SetTimer {
        /// Differs from the id of every other pending timer.
        id: u32,
        /// Nanoseconds on the monotonic clock.
        delay: u64,
    },
    CancelTimer(u32),
    /// A console entry, or a line on standard error.
    Log {
        /// The console method that was called.
        level: Level,
        /// May have several lines.
        text: String,
        /// Where the program printed it.
        location: Option<Location>,
    },
    /// All the names and values that the node now shows, replacing the earlier ones.
    Show(Vec<(String, String)>),
    /// A write that is durable after the next [`Effect::Sync`] completes.
    DiskWrite {
        key: String,
        /// JSON text, or `None` to delete the key.
        value: Option<String>,
    },
    /// Asks for [`Input::Synced`](crate::Input::Synced) with this ticket once all writes so far are durable.
    Sync(u64),
    /// The process has ended. This is always its last effect.
    Crash(Box<Crash>),
}

/// The severity of a console entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Level {
    /// `console.log`, and everything that a Node.js program writes to standard error.
    Info,
    /// `console.warn`.
    Warning,
    /// `console.error`.
    Error,
}

/// A position in one of the program's files.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Location {
    /// A key of [`Program::files`](crate::Program::files).
    pub file: Arc<str>,
    /// Starts at 1.
    pub line: u32,
    /// Starts at 1.
    pub column: u32,
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}:{}", self.file, self.line, self.column)
    }
}

/// Why and where a process ended.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Crash {
    pub kind: CrashKind,
    /// A complete description in English, such as `TypeError: not a function`.
    pub message: String,
    /// The innermost position in the program's own files, if it is known.
    pub location: Option<Location>,
    /// The program's calls, innermost first, one per line, such as `at gossip (main.js:29:3)`.
    pub stack: String,
}

impl Crash {
    /// Creates a crash without a position.
    pub fn new(kind: CrashKind, message: impl Into<String>) -> Self {
        Self { kind, message: message.into(), location: None, stack: String::new() }
    }
}

/// The cause of a [`Crash`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum CrashKind {
    /// An uncaught exception or an unhandled promise rejection.
    Exception,
    /// A file does not parse.
    Syntax,
    /// The program called `process.exit` with this code.
    Exit(i32),
    /// The program needs this part of Node.js, which the interpreter lacks.
    NeedsNode(String),
    /// A single event took too much computation.
    EndlessLoop,
    /// Calls were nested too deeply.
    Stack,
    Memory,
    /// The program computed too much per simulated second.
    Overload,
    /// The program sent too many messages or bytes.
    MessageFlood,
    /// The program had too many timers or syncs pending, or started them too fast.
    TimerFlood,
    /// The program stored too much on its disk.
    DiskLimit,
    /// QuickJS failed, or the program damaged the runtime inside its sandbox.
    Internal,
    /// The host has no interpreter, or too little memory for it. This says nothing about the program.
    Host,
}
