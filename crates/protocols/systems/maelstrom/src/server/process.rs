//! Where a server's behavior comes from.

use std::rc::Rc;

use netsplit_interpreter::{Clocks, Effect, Input, Program, Runtime, Start};

use crate::external::{Player, Tape};
use crate::kinds::quoted_words;

/// The program that the servers of a run execute.
#[derive(Clone)]
pub enum Source {
    /// JavaScript, in the embedded interpreter.
    Script(Program),
    /// Real processes, either live or recorded.
    External(Rc<Tape>),
}

impl Source {
    /// Returns the types that the servers' messages may have, likeliest first.
    pub(crate) fn message_types(&self) -> Vec<String> {
        match self {
            Self::Script(program) => quoted_words(program),
            Self::External(tape) => tape.message_types(),
        }
    }

    /// Whether messages from servers and services wait until the program has finished its handshake.
    pub(super) fn holds_messages_from_nodes(&self) -> bool {
        !matches!(self, Self::External(tape) if tape.semantics() == 1)
    }

    pub(super) fn start(&self, start: Start) -> (Process, Vec<Effect>) {
        match self {
            Self::Script(program) => {
                let (runtime, effects) = Runtime::start(program, start);
                (Process::Script(runtime), effects)
            }
            Self::External(tape) => {
                let (player, effects) = Player::start(tape, &start);
                (Process::External(player), effects)
            }
        }
    }
}

/// One incarnation of a [`Source`].
#[derive(Clone)]
pub(crate) enum Process {
    Script(Runtime),
    External(Player),
}

impl Process {
    pub(super) fn handle(&mut self, clocks: Clocks, disk_is_full: bool, input: Input<'_>) -> Vec<Effect> {
        match self {
            Self::Script(runtime) => {
                runtime.set_disk_full(disk_is_full);
                runtime.handle(clocks, input)
            }
            Self::External(player) => player.handle(clocks.wall, input),
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        match self {
            Self::Script(runtime) => runtime.heap_bytes(),
            Self::External(_) => 0,
        }
    }
}
