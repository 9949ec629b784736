//! Bounds everything that a process can make its host store or compute.
//!
//! The sandbox limits a single event. The budgets here limit a series of events. They refill with simulated
//! time, so they are deterministic, and they also end loops in which no time passes.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::{Crash, CrashKind, Effect, Input, Level, Location, Start};

const NANOS_PER_SECOND: u128 = 1_000_000_000;
const MIB: usize = 1 << 20;

/// The length of a console entry or an error message.
pub(crate) const MAX_TEXT_BYTES: usize = 2_000;
const MAX_MESSAGE_BYTES: usize = MIB;
/// Counts timers and syncs together.
const MAX_PENDING_TIMERS: usize = 50_000;
const MAX_DISK_BYTES: usize = 4 * MIB;
/// Added to the size of each key, so that tiny writes are bounded too.
const DISK_ENTRY_BYTES: usize = 32;
const MAX_SHOWN_VALUES: usize = 16;
const MAX_SHOWN_BYTES: usize = 200;

// The budgets of one node per simulated second.
const FUEL_PER_SECOND: u64 = 250_000_000;
const MESSAGES_PER_SECOND: u64 = 25_000;
const TIMERS_PER_SECOND: u64 = 50_000;
/// Applies to output and to disk writes separately.
const BYTES_PER_SECOND: u64 = 16 * MIB as u64;
const LOGS_PER_SECOND: u64 = 10_000;
/// A larger cluster shares the budgets of this many nodes.
const FULL_BUDGET_NODES: u64 = 10;

/// A token bucket that holds one second's worth of tokens.
#[derive(Clone)]
struct Budget {
    per_second: u64,
    /// The tokens that have not been refilled yet, in billionths.
    spent: u128,
    updated_at: u64,
}

impl Budget {
    fn try_spend(&mut self, now: u64, amount: u64) -> bool {
        let refill = u128::from(now.saturating_sub(self.updated_at)) * u128::from(self.per_second);
        let spent = self.spent.saturating_sub(refill) + u128::from(amount) * NANOS_PER_SECOND;
        let is_affordable = spent <= u128::from(self.per_second) * NANOS_PER_SECOND;
        if is_affordable {
            (self.spent, self.updated_at) = (spent, now);
        }
        is_affordable
    }
}

/// The resources that one process uses. Each method admits one of its actions, and returns the effect.
#[derive(Clone)]
pub(crate) struct Limits {
    now: u64,
    fuel: Budget,
    messages: Budget,
    output_bytes: Budget,
    timer_starts: Budget,
    written_bytes: Budget,
    logs: Budget,
    /// Console entries are dropped until this time.
    muted_until: u64,
    unfinished_line: String,
    pending_timers: BTreeSet<u32>,
    pending_syncs: usize,
    disk_sizes: Rc<BTreeMap<Rc<str>, usize>>,
    disk_bytes: usize,
    shown_values: Vec<(String, String)>,
    have_values_changed: bool,
}

impl Limits {
    pub(crate) fn new(start: &Start) -> Self {
        let now = start.clocks.monotonic;
        let sharing_nodes = FULL_BUDGET_NODES.max(start.node_ids.len() as u64);
        let budget = |full: u64| Budget {
            per_second: full * FULL_BUDGET_NODES / sharing_nodes,
            spent: 0,
            updated_at: now,
        };
        let disk_sizes: BTreeMap<_, _> =
            start.disk.iter().map(|(key, value)| (key.as_str().into(), entry_bytes(key, value))).collect();
        Self {
            now,
            fuel: budget(FUEL_PER_SECOND),
            messages: budget(MESSAGES_PER_SECOND),
            output_bytes: budget(BYTES_PER_SECOND),
            timer_starts: budget(TIMERS_PER_SECOND),
            written_bytes: budget(BYTES_PER_SECOND),
            logs: budget(LOGS_PER_SECOND),
            muted_until: 0,
            unfinished_line: String::new(),
            pending_timers: BTreeSet::new(),
            pending_syncs: 0,
            disk_bytes: disk_sizes.values().sum(),
            disk_sizes: Rc::new(disk_sizes),
            shown_values: Vec::new(),
            have_values_changed: false,
        }
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.unfinished_line.len() + 8 * self.pending_timers.len() + DISK_ENTRY_BYTES * self.disk_sizes.len()
    }

    pub(crate) fn note_input(&mut self, now: u64, input: Input<'_>) {
        self.now = now;
        match input {
            Input::Message(_) => {}
            Input::Timer(id) => _ = self.pending_timers.remove(&id),
            Input::Synced(_) => self.pending_syncs = self.pending_syncs.saturating_sub(1),
        }
    }

    pub(crate) fn spend_fuel(&mut self, fuel: u64) -> Result<(), Crash> {
        ensure(self.fuel.try_spend(self.now, fuel), CrashKind::Overload, || {
            "The node computed too much per simulated second. Look for slow code that runs on every event, or for messages or timers that trigger each other forever.".to_owned()
        })
    }

    /// Appends an effect for each line that `text` completes.
    pub(crate) fn write_stdout(&mut self, text: &str, effects: &mut Vec<Effect>) -> Result<(), Crash> {
        for piece in text.split_inclusive('\n') {
            let content = piece.trim_end_matches('\n');
            ensure(
                self.unfinished_line.len() + content.len() <= MAX_MESSAGE_BYTES,
                CrashKind::MessageFlood,
                || format!("The node sent a message larger than {}.", mebibytes(MAX_MESSAGE_BYTES as u64)),
            )?;
            self.unfinished_line.push_str(content);
            if piece.ends_with('\n') {
                let line = std::mem::take(&mut self.unfinished_line);
                ensure(self.messages.try_spend(self.now, 1), CrashKind::MessageFlood, || {
                    format!(
                        "The node sent more than {} messages per simulated second. Look for messages that are forwarded, answered or retried forever.",
                        self.messages.per_second
                    )
                })?;
                ensure(
                    self.output_bytes.try_spend(self.now, line.len() as u64),
                    CrashKind::MessageFlood,
                    || {
                        format!(
                            "The node sent more than {} per simulated second.",
                            mebibytes(self.output_bytes.per_second)
                        )
                    },
                )?;
                effects.push(Effect::Output(line));
            }
        }
        Ok(())
    }

    /// Too much logging only mutes the console, because logging should not change a run's outcome.
    pub(crate) fn log(
        &mut self,
        level: Level,
        text: &str,
        locate: impl FnOnce() -> Option<Location>,
    ) -> Option<Effect> {
        if self.now < self.muted_until {
            return None;
        }
        if self.logs.try_spend(self.now, 1) {
            return Some(Effect::Log { level, text: shorten(text, MAX_TEXT_BYTES), location: locate() });
        }
        self.muted_until = self.now.saturating_add(NANOS_PER_SECOND as u64);
        let text = format!(
            "The node logged more than {} lines per simulated second, so its console is muted for one second.",
            self.logs.per_second
        );
        Some(Effect::Log { level: Level::Warning, text, location: locate() })
    }

    pub(crate) fn set_timer(&mut self, id: u32, delay: u64) -> Result<Option<Effect>, Crash> {
        self.admit_timer()?;
        Ok(self.pending_timers.insert(id).then_some(Effect::SetTimer { id, delay }))
    }

    pub(crate) fn cancel_timer(&mut self, id: u32) -> Option<Effect> {
        self.pending_timers.remove(&id).then_some(Effect::CancelTimer(id))
    }

    pub(crate) fn sync(&mut self, ticket: u64) -> Result<Effect, Crash> {
        self.admit_timer()?;
        self.pending_syncs += 1;
        Ok(Effect::Sync(ticket))
    }

    fn admit_timer(&mut self) -> Result<(), Crash> {
        ensure(
            self.pending_timers.len() + self.pending_syncs < MAX_PENDING_TIMERS,
            CrashKind::TimerFlood,
            || format!("The node has more than {MAX_PENDING_TIMERS} timers, RPCs and disk syncs pending."),
        )?;
        ensure(self.timer_starts.try_spend(self.now, 1), CrashKind::TimerFlood, || {
            format!(
                "The node started more than {} timers, RPCs and disk syncs per simulated second. Look for a loop without a delay, or for intervals that are never cleared.",
                self.timer_starts.per_second
            )
        })
    }

    pub(crate) fn write_disk(&mut self, key: &str, value: Option<&str>) -> Result<Effect, Crash> {
        let bytes = entry_bytes(key, value.unwrap_or_default());
        ensure(self.written_bytes.try_spend(self.now, bytes as u64), CrashKind::DiskLimit, || {
            format!(
                "The node wrote more than {} to its disk per simulated second.",
                mebibytes(self.written_bytes.per_second)
            )
        })?;
        let sizes = Rc::make_mut(&mut self.disk_sizes);
        self.disk_bytes -= sizes.remove(key).unwrap_or(0);
        if value.is_some() {
            sizes.insert(key.into(), bytes);
            self.disk_bytes += bytes;
        }
        ensure(self.disk_bytes <= MAX_DISK_BYTES, CrashKind::DiskLimit, || {
            format!("The node stored more than {} on its disk.", mebibytes(MAX_DISK_BYTES as u64))
        })?;
        Ok(Effect::DiskWrite { key: key.to_owned(), value: value.map(str::to_owned) })
    }

    /// Sets or removes a shown value. Names beyond the limit are ignored.
    pub(crate) fn show(&mut self, name: &str, value: Option<&str>) {
        let name = shorten(name, MAX_SHOWN_BYTES);
        let values = &mut self.shown_values;
        let index = values.iter().position(|(existing, _)| *existing == name);
        match (index, value.map(|value| shorten(value, MAX_SHOWN_BYTES))) {
            (Some(index), Some(value)) if values[index].1 != value => values[index].1 = value,
            (Some(index), None) => _ = values.remove(index),
            (None, Some(value)) if values.len() < MAX_SHOWN_VALUES => values.push((name, value)),
            _ => return,
        }
        self.have_values_changed = true;
    }

    pub(crate) fn take_changed_values(&mut self) -> Option<Effect> {
        if !self.have_values_changed {
            return None;
        }
        self.have_values_changed = false;
        Some(Effect::Show(self.shown_values.clone()))
    }
}

fn ensure(is_within_limit: bool, kind: CrashKind, message: impl FnOnce() -> String) -> Result<(), Crash> {
    if is_within_limit { Ok(()) } else { Err(Crash::new(kind, message())) }
}

fn entry_bytes(key: &str, value: &str) -> usize {
    DISK_ENTRY_BYTES + key.len() + value.len()
}

fn mebibytes(bytes: u64) -> String {
    format!("{} MiB", (bytes as f64 * 10.0 / MIB as f64).round() / 10.0)
}

/// Cuts `text` to `max_bytes`, and marks the cut with an ellipsis.
pub(crate) fn shorten(text: &str, max_bytes: usize) -> String {
    if text.len() <= max_bytes {
        text.to_owned()
    } else {
        format!("{}…", &text[..text.floor_char_boundary(max_bytes)])
    }
}
