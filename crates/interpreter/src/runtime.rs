//! One process of a program.

use std::rc::Rc;

use crate::image::Image;
use crate::limits::Limits;
use crate::vm::{self, GuestFunction, Vm, VmError};
use crate::{Crash, Effect, Program, diagnose, meter, wire};

/// A node's clocks, in nanoseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Clocks {
    /// Drives `performance.now()` and the budgets per simulated second.
    pub monotonic: u64,
    /// Time since the start of the run by the node's wall clock. `Date` adds it to 2025-01-01T00:00:00Z.
    pub wall: u64,
}

/// The initial state of a process.
#[derive(Clone, Debug, Default)]
pub struct Start {
    /// Seeds `Math.random`. It should differ for each node and incarnation.
    pub seed: u64,
    /// How many times the node has started before. Keeps late replies from matching the new process's RPCs.
    pub incarnation: u32,
    /// The time of the start.
    pub clocks: Clocks,
    pub node_id: String,
    /// The names of all servers, including this one.
    pub node_ids: Vec<String>,
    /// The keys and values that survived from earlier [`Effect::DiskWrite`]s.
    pub disk: Vec<(String, String)>,
}

/// An event for a process to handle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Input<'a> {
    /// A message in Maelstrom's format, as one line of JSON. The first one should be `init`.
    Message(&'a str),
    /// The timer with this id is due.
    Timer(u32),
    /// The sync with this ticket has completed.
    Synced(u64),
}

/// A running program.
#[derive(Clone)]
pub struct Runtime {
    /// `None` after a crash.
    process: Option<Box<Process>>,
    is_disk_full: bool,
    fuel_used: u64,
}

#[derive(Clone)]
struct Process {
    vm: Vm,
    image: Rc<Image>,
    limits: Limits,
}

impl Runtime {
    /// Runs the top level of the program's main file. If that fails, the last effect is a crash.
    pub fn start(program: &Program, start: Start) -> (Self, Vec<Effect>) {
        let mut runtime = Self { process: None, is_disk_full: false, fuel_used: 0 };
        let effects = match Image::compile_cached(program) {
            Ok(image) => {
                let mut vm = image.vm.clone();
                vm.set_memory_limit(vm::memory_limit(start.node_ids.len()));
                let (entry_point, payload) = (image.entry_points.start, wire::encode_start(&image, &start));
                runtime.process = Some(Box::new(Process { vm, image, limits: Limits::new(&start) }));
                runtime.run_event(entry_point, start.clocks, &payload)
            }
            Err(crash) => vec![Effect::Crash(Box::new(crash))],
        };
        (runtime, effects)
    }

    /// Handles one input, including all the promise callbacks that it triggers. Does nothing after a crash.
    pub fn handle(&mut self, clocks: Clocks, input: Input<'_>) -> Vec<Effect> {
        let Some(process) = &mut self.process else { return Vec::new() };
        let entry_points = process.image.entry_points;
        process.limits.note_input(clocks.monotonic, input);
        match input {
            Input::Message(line) => self.run_event(entry_points.message, clocks, line),
            Input::Timer(id) => self.run_event(entry_points.timer, clocks, &id.to_string()),
            Input::Synced(ticket) => self.run_event(entry_points.synced, clocks, &ticket.to_string()),
        }
    }

    /// Sets whether the program's disk writes throw an error.
    pub fn set_disk_full(&mut self, is_full: bool) {
        self.is_disk_full = is_full;
    }

    /// Estimates the memory that a clone occupies.
    pub fn heap_bytes(&self) -> usize {
        self.process.as_ref().map_or(0, |process| process.vm.heap_bytes() + process.limits.heap_bytes())
    }

    fn run_event(&mut self, entry_point: GuestFunction, clocks: Clocks, payload: &str) -> Vec<Effect> {
        let mut effects = Vec::new();
        let Some(process) = &mut self.process else { return effects };
        process.vm.set_fuel(vm::FUEL_PER_EVENT);
        let outcome = process.call(entry_point, &wire::encode_input(clocks, self.is_disk_full, payload));
        let fuel = u64::from(vm::FUEL_PER_EVENT.saturating_sub(process.vm.fuel()));
        self.fuel_used += fuel;
        meter::add(fuel);
        if let Err(crash) =
            process.collect(outcome, &mut effects).and_then(|()| process.limits.spend_fuel(fuel))
        {
            effects.push(Effect::Crash(Box::new(crash)));
            self.process = None;
        }
        effects
    }
}

impl std::fmt::Debug for Runtime {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Runtime").field("fuel_used", &self.fuel_used).finish_non_exhaustive()
    }
}

impl Process {
    /// Runs one turn of the event loop, and returns the guest's records. Every pass uses fuel, so it ends.
    fn call(&mut self, entry_point: GuestFunction, input: &str) -> Result<String, VmError> {
        self.vm.call(entry_point, input)?;
        loop {
            self.vm.run_jobs()?;
            if self.vm.take_rejection(self.image.entry_points.rejection)?.is_none() {
                let records = self.vm.call(self.image.entry_points.flush, "")?;
                if records != wire::BUSY {
                    return Ok(records);
                }
            }
        }
    }

    /// Turns the outcome of [`Self::call`] into effects. What the program did before it failed still counts.
    fn collect(&mut self, outcome: Result<String, VmError>, effects: &mut Vec<Effect>) -> Result<(), Crash> {
        let Self { vm, image, limits } = self;
        let (records, error) = match outcome {
            Ok(records) => (Some(records), None),
            Err(error @ VmError::Trap(_)) => (vm.post_mortem(image.entry_points.post_mortem), Some(error)),
            Err(error) => (vm.call(image.entry_points.flush, "").ok(), Some(error)),
        };
        let stack = wire::decode(records.as_deref().unwrap_or_default(), image, limits, effects)?;
        let Some(error) = error else { return Ok(()) };
        let mut crash = diagnose::vm_error(&image.program, error, stack);
        // There is no stack trace if the trap interrupted another one, which is common in a loop that logs.
        if crash.location.is_none()
            && let Some(Effect::Log { location, .. }) = effects.last()
        {
            crash.location.clone_from(location);
        }
        Err(crash)
    }
}
