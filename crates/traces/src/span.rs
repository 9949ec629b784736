//! The compact form of a span, which is the same for all formats.

use crate::Skip;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// A time since the Unix epoch, or a duration, in microseconds.
pub(crate) type Micros = i64;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Span {
    pub trace: u64,
    pub id: u64,
    /// The parent's id, or 0.
    pub parent: u64,
    pub start: Micros,
    pub end: Micros,
    /// Whether both times were reported.
    pub is_timed: bool,
    pub kind: Kind,
    pub failed: bool,
    pub service: Name,
    pub operation: Name,
    /// A hash of the process's identity, or 0.
    pub instance: u32,
    /// A hash of Jaeger's `processID`, or 0. It is `None` once the process has been looked up.
    pub process: Option<u32>,
    pub peer: Peer,
    pub action: Action,
    /// Whether the command is unknown, so that the action is a guess.
    pub is_guess: bool,
    pub messaging: Option<Messaging>,
    /// Set if the span is a health check or a scrape.
    pub probe: Option<Skip>,
    /// A hash of a database statement without its literals, [`CLEANUP`], or 0.
    pub statement: u32,
}

impl Span {
    pub(crate) fn is_overhead(&self) -> bool {
        self.messaging == Some(Messaging::Overhead)
    }
}

/// Stands for any statement that ends the use of a connection: a commit, a rollback or a pool's reset.
pub(crate) const CLEANUP: u32 = 1;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    Client,
    Producer,
    Server,
    Consumer,
    Internal,
}

/// A span's role in passing on a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Messaging {
    Create,
    Send,
    Receive,
    Process,
    /// A span around those that process messages.
    Batch,
    /// An exchange with the broker that is no message of its own, such as an offset commit or an empty poll.
    Overhead,
}

/// The other side of a call.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Peer {
    /// The database, cache or broker, or `None` for a service.
    pub product: Option<&'static Product>,
    pub service: Name,
    /// A hash of the address or the topic, or 0.
    pub address: u32,
}

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Product {
    pub title: &'static str,
    /// The `system` of the part that models it.
    pub system: &'static str,
    pub role: Role,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Role {
    Service,
    Api,
    Store,
    Cache,
    Queue,
}

/// The operation that a call asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Action {
    Call,
    Read,
    Write,
    Lookup,
    Fill,
    Invalidate,
    Publish,
}

/// An interned text. The default is the empty one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Name(u32);

impl Name {
    pub(crate) const NONE: Self = Self(0);
}

#[derive(Debug, Default)]
pub(crate) struct Names {
    texts: Vec<Arc<str>>,
    ids: BTreeMap<Arc<str>, Name>,
    /// The operations that come from `http.route` or `rpc.method`, and so have no ids.
    pub declared: BTreeSet<Name>,
}

impl Names {
    /// The length of a name, which leaves room for a suffix within a design's limit.
    const MAX_CHARS: usize = 120;

    pub(crate) fn intern(&mut self, text: &str) -> Name {
        // Directional overrides would reorder the text around a name.
        let is_hidden =
            |c: char| c.is_control() || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
        let text: String = text.chars().filter(|c| !is_hidden(*c)).take(Self::MAX_CHARS).collect();
        if text.trim().is_empty() {
            return Name::NONE;
        }
        *self.ids.entry(text.trim().into()).or_insert_with_key(|text| {
            self.texts.push(text.clone());
            Name(self.texts.len() as u32)
        })
    }

    pub(crate) fn intern_declared(&mut self, text: &str) -> Name {
        let name = self.intern(text);
        self.declared.insert(name);
        name
    }

    pub(crate) fn text(&self, name: Name) -> &str {
        name.0.checked_sub(1).map_or("", |index| &self.texts[index as usize])
    }
}

/// Hashes with FNV-1a, ignoring case. The hash of no bytes is 0.
pub(crate) fn hash(bytes: impl Iterator<Item = u8>) -> u64 {
    const BASIS: u64 = 0xcbf2_9ce4_8422_2325;
    BASIS
        ^ bytes.fold(BASIS, |hash, byte| {
            (hash ^ u64::from(byte.to_ascii_lowercase())).wrapping_mul(0x100_0000_01b3)
        })
}
