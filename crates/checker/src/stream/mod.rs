//! Checks linearizability of one key in a history of any length, discarding operations that no longer matter.
//!
//! Operations are discarded at a *quiescent point*: a read has just completed, no write overlapped it, and no
//! other operation is in flight. Every linearization then leaves the key with the value that the read
//! returned, so the rest of the history can be checked on its own, starting from that value.
//!
//! Pending operations (those with an unknown outcome) are kept, because they may still take effect. The
//! exception is a pending operation that every linearization so far requires. If nothing at all overlapped
//! the read, that operation took effect before it and can be discarded. If it is unclear which of several
//! pending operations took effect, everything is kept until the next quiescent point.
//!
//! A register that has no quiescent point for a long time switches to the zone-based `online` checker,
//! provided that all written values are distinct. Any other key eventually becomes undecided.

mod hints;
mod online;

use crate::linear::{BUDGET, End, Op, Ops, Verdict, check};
use crate::model::{Action, Interner, Model};
use crate::witness::{Witness, witness};
use online::{OnlineChecker, OpenOp};

use hints::Hints;

/// The maximum number of pending operations that are tested one by one for whether they are required.
const MAX_PENDING_TESTED: usize = 64;
/// The handle of an operation that is ignored, because the key already has a verdict.
const IGNORED_HANDLE: u32 = u32::MAX;

/// The kind of object stored under a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A register with read, write and compare-and-set, initially null.
    Register,
    /// A string with get, put and append, initially empty.
    Kv,
}

/// The request of an operation. Values are strings, and `None` is null.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request<'a> {
    Read,
    Write(Option<&'a str>),
    /// Compare-and-set: `Cas(expected, new)`.
    Cas(Option<&'a str>, Option<&'a str>),
    /// Appends to the current string.
    Append(&'a str),
}

/// The response to a [`Request`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Response<'a> {
    /// A read returned this value.
    Read(Option<&'a str>),
    /// A write, append or compare-and-set succeeded.
    Done,
    /// A compare-and-set found a different value than expected.
    CasMismatch,
    /// The operation definitely had no effect.
    Failed,
    Unknown,
}

/// The location of an operation in the input, as line numbers or any other increasing numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Location {
    /// The line of the invocation.
    pub begin: u64,
    /// The line of the completion, or 0 if the operation is pending.
    pub end: u64,
    /// Whether this is the synthetic write that replaces the discarded operations. The lines are then those
    /// of the read that returned its value.
    pub start: bool,
    /// Whether the operation completed with an unknown outcome, as opposed to being still in flight.
    ended_unknown: bool,
}

/// The reason why a key could not be decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UndecidedReason {
    /// A search exhausted its budget.
    Budget,
    /// Too many operations passed without a quiescent point.
    NeverQuiescent,
}

/// The verdict for one key.
#[derive(Clone, Debug, PartialEq)]
pub enum Finding {
    Linearizable,
    Violated(Box<Violation>),
    /// The checker gave up.
    Undecided(UndecidedReason),
}

/// The details of a linearizability violation.
#[derive(Clone, Debug, PartialEq)]
pub struct Violation {
    /// The operation whose completion made the history non-linearizable.
    pub last: Op,
    /// The location of `last`.
    pub location: Location,
    /// The witness, if one was requested and could be found within the budget. The online checker finds none.
    pub witness: Option<Witness>,
    /// The location of each operation in the witness.
    pub sources: Vec<Location>,
    /// Resolves the value IDs in `last`, `witness` and `hints`.
    pub interner: Interner,
    /// Possible mistakes in the recorded history. Only computed if a witness was requested.
    pub hints: Hints,
}

/// Time and memory limits for one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The budget of each search.
    pub steps: u64,
    /// The number of operations to collect before discarding any. Shorter histories are checked as a whole.
    pub window: usize,
    /// The number of retained operations at which a register tries to switch to the online checker.
    pub online_threshold: usize,
    /// The number of retained operations at which the checker gives up.
    pub max_retained: usize,
}

impl Default for Limits {
    fn default() -> Self {
        Self { steps: BUDGET, window: 512, online_threshold: 65_536, max_retained: 2_000_000 }
    }
}

/// A streaming linearizability checker for one key.
#[derive(Clone, Debug)]
pub struct Stream {
    kind: Kind,
    limits: Limits,
    /// Assigns the value IDs in `ops`.
    names: Interner,
    ops: Ops,
    /// The location of each operation in `ops`.
    locations: Vec<Location>,
    /// The position of the latest invocation or completion.
    position: u32,
    /// The number of operations in flight.
    open_count: u32,
    /// The number of operations in flight that may modify the key.
    open_writers: u32,
    /// The position of the latest invocation or completion of an operation that may modify the key.
    last_write_position: u32,
    /// The position of the latest invocation at which no other operation was in flight.
    last_idle_invocation: u32,
    /// The number of retained operations from which a quiescent point triggers [`Stream::compact`].
    next_compaction: usize,
    discarded: u64,
    gave_up: Option<UndecidedReason>,
    /// The violating operation, if a compaction found one.
    violated: Option<usize>,
    online: Option<Box<OnlineChecker>>,
    online_violation: Option<Box<Violation>>,
    /// The number of retained operations that triggers [`Stream::try_online_mode`].
    next_online_attempt: usize,
}

impl Stream {
    pub fn new(kind: Kind, limits: Limits) -> Self {
        Self {
            kind,
            limits,
            names: Interner::new(),
            ops: Ops::new(),
            locations: Vec::new(),
            position: 0,
            open_count: 0,
            open_writers: 0,
            last_write_position: 0,
            last_idle_invocation: 0,
            next_compaction: limits.window,
            discarded: 0,
            gave_up: None,
            violated: None,
            online: None,
            online_violation: None,
            next_online_attempt: limits.online_threshold,
        }
    }

    fn intern(&mut self, text: Option<&str>) -> u32 {
        match (self.kind, text) {
            (_, None) => 0,
            (Kind::Register, Some(text)) => self.names.value(text),
            (Kind::Kv, Some(text)) => self.names.string(text),
        }
    }

    fn has_verdict(&self) -> bool {
        self.gave_up.is_some() || self.violated.is_some() || self.online_violation.is_some()
    }

    /// Records an invocation and returns a handle to pass to [`Stream::complete`].
    pub fn invoke(&mut self, process: u64, request: Request, line: u64) -> u32 {
        if self.has_verdict() {
            return IGNORED_HANDLE;
        }
        if let Some(online) = &mut self.online {
            let handle = match request {
                Request::Read => online.begin(process, None, line),
                Request::Write(Some(text)) => online.begin(process, Some(text), line),
                // The online checker supports none of these.
                Request::Write(None) | Request::Cas(..) | Request::Append(_) => None,
            };
            return handle.unwrap_or_else(|| {
                self.give_up(UndecidedReason::NeverQuiescent);
                IGNORED_HANDLE
            });
        }
        let action = match request {
            Request::Read => Action::Read(0),
            Request::Write(value) => Action::Write(self.intern(value)),
            Request::Cas(old, new) => Action::Cas(self.intern(old), self.intern(new)),
            Request::Append(text) => Action::Append(self.intern(Some(text))),
        };
        self.position += 1;
        let op = self.begin(process, action, Location { begin: line, ..Location::default() });
        if let Action::Cas(old, _) = action {
            // A CAS is recorded as two operations, as in `linear::registers`.
            self.begin(process, Action::CasMismatch(old), Location { begin: line, ..Location::default() });
        }
        if self.open_count == 0 {
            self.last_idle_invocation = self.position;
        }
        self.open_count += 1;
        if !action.is_read_only() {
            self.open_writers += 1;
            self.last_write_position = self.position;
        }
        op as u32
    }

    fn begin(&mut self, process: u64, action: Action, location: Location) -> usize {
        self.locations.push(location);
        self.ops.begin(process, self.position, action)
    }

    /// Records one operation's completion; [`Self::finish`] ends the whole history. Occasionally this call is slow,
    /// because it checks and discards the operations so far.
    pub fn complete(&mut self, op: u32, response: Response, line: u64) {
        if self.has_verdict() || op == IGNORED_HANDLE {
            return;
        }
        if let Some(online) = &mut self.online {
            let (violating_op, read_result) = match response {
                Response::Read(read_result) => (online.done(op, read_result), Some(read_result)),
                Response::Done => (online.done(op, None), None),
                Response::Failed => (online.fail(op), None),
                Response::CasMismatch | Response::Unknown => {
                    online.abandon(op);
                    (None, None)
                }
            };
            if let Some(violating_op) = violating_op {
                self.report_online_violation(violating_op, read_result, line);
            }
            return;
        }
        self.position += 1;
        let mut op = op as usize;
        let Op { begin, action, .. } = self.ops.list()[op];
        self.open_count -= 1;
        if !action.is_read_only() {
            self.open_writers -= 1;
            self.last_write_position = self.position;
        }
        match response {
            Response::Read(value) => {
                let seen = self.intern(value);
                self.ops.done(op, self.position, Action::Read(seen));
            }
            Response::Done => self.ops.done(op, self.position, action),
            Response::CasMismatch => {
                self.ops.failed(op, self.position);
                if let Action::Cas(old, _) = action {
                    // The paired `Differs` operation has the next index.
                    op += 1;
                    self.ops.done(op, self.position, Action::CasMismatch(old));
                }
            }
            Response::Failed => self.ops.failed(op, self.position),
            Response::Unknown => {}
        }
        self.locations[op].end = if response == Response::Unknown { 0 } else { line };
        self.locations[op].ended_unknown = response == Response::Unknown;
        let quiescent =
            matches!(response, Response::Read(_)) && self.open_count == 0 && self.last_write_position < begin;
        if quiescent && self.ops.list().len() >= self.next_compaction {
            self.compact(op);
        }
        if self.ops.list().len() >= self.next_online_attempt && !self.has_verdict() {
            self.next_online_attempt *= 2;
            self.try_online_mode();
        }
        if self.ops.list().len() >= self.limits.max_retained && !self.has_verdict() {
            self.give_up(UndecidedReason::NeverQuiescent);
        }
    }

    /// Hands the history over to the online checker if it qualifies.
    fn try_online_mode(&mut self) {
        if self.kind == Kind::Register {
            let locations = &self.locations;
            let invocation_line = |op: usize| locations[op].begin;
            let open = |op: usize| self.ops.list()[op].end == End::Unknown && !locations[op].ended_unknown;
            if let Some(online) =
                OnlineChecker::from_ops(&self.ops, &self.names, invocation_line, open, self.limits.window)
            {
                self.discarded += self.ops.list().len() as u64;
                self.clear_ops();
                self.online = Some(Box::new(online));
            }
        }
    }

    /// Records a violation that the online checker found. `read_result` is `None` for a write.
    fn report_online_violation(&mut self, open: OpenOp, read_result: Option<Option<&str>>, line: u64) {
        let mut interner = Interner::new();
        let value = read_result.flatten().map_or(0, |text| interner.value(text));
        let action = if read_result.is_some() { Action::Read(value) } else { Action::Write(value) };
        let last = Op { process: open.process, begin: open.begin, end: End::Done(open.begin + 1), action };
        let location = Location { begin: open.line, end: line, ..Location::default() };
        self.online = None;
        self.online_violation = Some(Box::new(Violation {
            last,
            location,
            witness: None,
            sources: Vec::new(),
            interner,
            hints: Hints::default(),
        }));
    }

    fn give_up(&mut self, reason: UndecidedReason) {
        self.online = None;
        self.clear_ops();
        self.gave_up = Some(reason);
    }

    fn clear_ops(&mut self) {
        self.ops = Ops::new();
        self.locations = Vec::new();
        self.names = Interner::new();
    }

    fn model(&self) -> Model<'_> {
        match self.kind {
            Kind::Register => Model::Register,
            Kind::Kv => Model::Kv(&self.names),
        }
    }

    /// Checks the retained operations at the quiescent point that ends `read`, and discards them if that is
    /// safe.
    fn compact(&mut self, read: usize) {
        match check(&self.ops, self.model(), self.limits.steps) {
            Verdict::Linearizable => {}
            Verdict::Violated { op } => return self.violated = Some(op),
            Verdict::Undecided => return self.give_up(UndecidedReason::Budget),
        }
        // If this attempt returns early, wait until the history has doubled before trying again.
        self.next_compaction = self.ops.list().len() * 2;
        let Some(required) = self.required_pending_ops() else { return };
        let list = self.ops.list();
        // Required pending operations can be discarded only if nothing at all overlapped the read.
        let read_began_alone = self.last_idle_invocation == list[read].begin;
        let read_was_invoked_last = read + 1 == list.len();
        let read_ran_alone = read_began_alone && read_was_invoked_last;
        if !required.is_empty() && !read_ran_alone {
            return;
        }
        let is_still_pending =
            |op: &usize| list[*op].end == End::Unknown && list[*op].is_relevant() && !required.contains(op);
        let still_pending: Vec<usize> = (0..list.len()).filter(is_still_pending).collect();
        let Op { process, action: Action::Read(seen), .. } = list[read] else { return };
        let mut next = Self {
            discarded: self.discarded + (list.len() - still_pending.len()) as u64,
            ..Self::new(self.kind, self.limits)
        };
        for op in still_pending {
            let Op { process, action, .. } = list[op];
            let mut new_id = |value| reintern(self.kind, &self.names, &mut next.names, value);
            let action = match action {
                Action::Write(value) => Action::Write(new_id(value)),
                Action::Cas(old, new) => Action::Cas(new_id(old), new_id(new)),
                Action::Append(suffix) => Action::Append(new_id(suffix)),
                Action::Read(_) | Action::CasMismatch(_) => continue,
            };
            next.position += 1;
            next.begin(process, action, self.locations[op]);
        }
        let seen = reintern(self.kind, &self.names, &mut next.names, seen);
        next.position += 1;
        // A synthetic write restores the value that was read, unless it is the initial value.
        if seen != 0 {
            let start =
                next.begin(process, Action::Write(seen), Location { start: true, ..self.locations[read] });
            next.position += 1;
            next.ops.done(start, next.position, Action::Write(seen));
        }
        next.next_compaction = self.limits.window + 2 * next.ops.list().len();
        *self = next;
    }

    /// Returns the pending operations that every linearization contains, provided that they suffice without
    /// the other pending operations. Returns `None` otherwise.
    fn required_pending_ops(&self) -> Option<Vec<usize>> {
        let list = self.ops.list();
        let unknown = |op: usize| list[op].end == End::Unknown;
        // An undecided search aborts the attempt, because dropping an operation that is not required is
        // unsound.
        let linearizable_without = |left_out: &dyn Fn(usize) -> bool| {
            let ops = self.ops.filter_map(|op, original| (!left_out(op)).then_some(*original));
            match check(&ops, self.model(), self.limits.steps.min(BUDGET)) {
                Verdict::Linearizable => Some(true),
                Verdict::Violated { .. } => Some(false),
                Verdict::Undecided => None,
            }
        };
        if linearizable_without(&unknown)? {
            return Some(Vec::new());
        }
        // Only an operation whose effect may have been observed can be required.
        let is_observed = |value: u32| {
            list.iter().any(|op| {
                op.is_relevant() && matches!(op.action, Action::Read(id) | Action::Cas(id, _) if id == value)
            })
        };
        // Any write may be what made a comparison fail, even if its value was never read.
        let has_failed_cas =
            list.iter().any(|op| op.is_relevant() && matches!(op.action, Action::CasMismatch(_)));
        let useful = |op: &usize| match list[*op].action {
            Action::Write(value) | Action::Cas(_, value) => {
                has_failed_cas || self.kind == Kind::Kv || is_observed(value)
            }
            Action::Append(_) => true,
            Action::Read(_) | Action::CasMismatch(_) => false,
        };
        let candidates: Vec<usize> = (0..list.len()).filter(|op| unknown(*op)).filter(useful).collect();
        if candidates.len() > MAX_PENDING_TESTED {
            return None;
        }
        let mut required = Vec::new();
        for op in candidates {
            if !linearizable_without(&|other| other == op)? {
                required.push(op);
            }
        }
        linearizable_without(&|op| unknown(op) && !required.contains(&op))?.then_some(required)
    }

    /// The number of operations that have been checked and discarded.
    pub fn discarded(&self) -> u64 {
        self.discarded
    }

    /// The number of operations still in memory or, in online mode, the number of values.
    pub fn retained(&self) -> usize {
        self.online.as_ref().map_or(self.ops.list().len(), |online| online.value_count())
    }

    /// Returns the verdict at the end of the history. If `explain` is set, a violation includes a witness and
    /// hints.
    pub fn finish(self, explain: bool) -> Finding {
        if let Some(reason) = self.gave_up {
            return Finding::Undecided(reason);
        }
        if let Some(online_violation) = self.online_violation {
            return Finding::Violated(online_violation);
        }
        if self.online.is_some() {
            return Finding::Linearizable;
        }
        let verdict = match self.violated {
            Some(op) => Verdict::Violated { op },
            None => check(&self.ops, self.model(), self.limits.steps),
        };
        let op = match verdict {
            Verdict::Linearizable => return Finding::Linearizable,
            Verdict::Undecided => return Finding::Undecided(UndecidedReason::Budget),
            Verdict::Violated { op } => op,
        };
        let witness =
            if explain { witness(&self.ops, self.model(), op, self.limits.steps.min(BUDGET)) } else { None };
        let sources =
            witness.iter().flat_map(|witness| &witness.sources).map(|op| self.locations[*op]).collect();
        let hints = if explain { self.hints(op) } else { Hints::default() };
        Finding::Violated(Box::new(Violation {
            last: self.ops.list()[op],
            location: self.locations[op],
            witness,
            sources,
            interner: self.names,
            hints,
        }))
    }
}

/// Translates a value ID from one interner to another.
fn reintern(kind: Kind, from: &Interner, to: &mut Interner, value: u32) -> u32 {
    match kind {
        _ if value == 0 => 0,
        Kind::Register => to.value(from.text(value)),
        Kind::Kv => to.string(from.text(value)),
    }
}
