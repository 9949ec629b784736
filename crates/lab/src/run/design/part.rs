//! Replays one member as an experiment of its own, in step with the design's cursor.
//!
//! The replay gets the inputs, faults and actions that the member has received up to the cursor. It never runs
//! past the cursor, so it needs nothing else.

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use netsplit_scenario::{Action, Duration, Fault, LinkName, MessageName, Scenario, Target};
use netsplit_sim::composite::{Feed, Member};
use netsplit_sim::fault::{self, FaultKind, Selector};
use netsplit_sim::time::Nanos;

use crate::run::design::{keeps_inputs_of, member_names};
use crate::run::experiment::memory::{memory_bytes, set_memory_budget};
use crate::run::experiment::{Experiment, Options};
use crate::run::runner::Assembly;
use crate::run::setup::BuiltSystem;
use crate::run::time_travel::snapshots::MEMORY_BUDGET;
use crate::run::timeline::entry::{Entry, EntryKind, Origin};
use crate::run::timeline::faults::chaos_faults;

/// The memory for the snapshots and the recording of each part (bytes).
const PART_MEMORY_BUDGET: usize = MEMORY_BUDGET / 4;

/// A member as a run of its own.
#[derive(Clone)]
pub(in crate::run) struct Standalone {
    /// The member's scenario, without faults or actions.
    scenario: Rc<Scenario>,
    /// Whether the design reports the member's own guarantees.
    pub is_graded: bool,
    /// The replay, once it has been asked for.
    replay: RefCell<Option<Box<PartRun>>>,
}

impl Standalone {
    pub(super) fn new(scenario: Scenario, is_graded: bool) -> Self {
        Self { scenario: Rc::new(scenario), is_graded, replay: RefCell::new(None) }
    }

    /// Tells the replay that the run may change from `time` on.
    pub(in crate::run) fn invalidate_from(&mut self, time: Nanos) {
        if let Some(replay) = self.replay.get_mut() {
            replay.changed_from = Some(replay.changed_from.map_or(time, |earlier| earlier.min(time)));
        }
    }

    pub(in crate::run) fn memory_bytes(&self) -> usize {
        self.replay.borrow().as_ref().map_or(0, |replay| memory_bytes(&replay.experiment))
    }
}

/// The replay of one member.
struct PartRun {
    experiment: Experiment,
    /// Forks of the design share this feed, so it is refilled before each use.
    feed: Feed,
    /// The earliest time from which the design's run has changed since the replay last moved.
    changed_from: Option<Nanos>,
}

impl Clone for PartRun {
    fn clone(&self) -> Self {
        Self { experiment: self.experiment.fork(), feed: self.feed.clone(), ..*self }
    }
}

impl PartRun {
    fn new(design: &Experiment, index: usize, scenario: &Scenario) -> Self {
        let (instance, feed) = (&design.instances()[index], Feed::default());
        let simulation = member_of(design, index).replay(feed.clone());
        let run = Assembly::single(
            instance.algorithm(),
            BuiltSystem { settings: instance.settings().clone(), node_settings: Vec::new(), simulation },
        );
        // The monitor for lost writes needs samples, even if the design takes none.
        let options = Options { take_snapshots: design.options.take_snapshots, ..Options::FORWARD_ONLY };
        let mut experiment = Experiment::start(scenario.clone(), run, options);
        experiment.is_part = true;
        set_memory_budget(&mut experiment, PART_MEMORY_BUDGET);
        Self { experiment, feed, changed_from: None }
    }

    fn follow(&mut self, design: &Experiment, member: &Member, budget: u64) {
        let part = &mut self.experiment;
        member.fill(&self.feed);
        let changed_from = self.changed_from.take();
        if let Some(time) = changed_from.filter(|time| *time <= part.frontier()) {
            part.truncate_before(time);
        }
        // After a rewind, the member has fewer entries than the replay, whose later ones are still valid.
        if changed_from.is_some() || member.simulation().core().entries.len() > part.timeline.entries.len() {
            copy_timeline(design, member, part);
        }

        let now = design.now();
        if design.events() == 0 {
            // The faults at time 0 have not been scheduled yet.
            if part.events() > 0 {
                part.restore_snapshot(|snapshot| snapshot.events == 0);
            }
            return;
        }
        part.restore_nearest_snapshot(now);
        if budget > 0 {
            part.advance(now, budget);
        }
    }
}

/// The member that runs the instance at `index`. Instance 0 is the design itself, and the members follow it.
fn member_of(design: &Experiment, index: usize) -> &Member {
    &design.simulation.members()[index - 1]
}

/// Creates the replay of the instance at `index` if necessary, and runs it toward the design's cursor.
pub(super) fn follow(design: &Experiment, index: usize, budget: u64) -> Option<Ref<'_, Experiment>> {
    let Standalone { scenario, replay, .. } = design.instances()[index].standalone.as_ref()?;
    // If the caller still holds this part, it cannot move.
    if let Ok(mut slot) = replay.try_borrow_mut() {
        let part = slot.get_or_insert_with(|| Box::new(PartRun::new(design, index, scenario)));
        let budget = if keeps_inputs_of(design, design.instances()[index].name()) { budget } else { 0 };
        part.follow(design, member_of(design, index), budget);
    }
    Ref::filter_map(replay.borrow(), |slot| Some(&slot.as_ref()?.experiment)).ok()
}

pub(super) fn has_caught_up(part: &Experiment, design: &Experiment) -> bool {
    part.now() >= design.now() || part.finished()
}

/// Advances each part and its checker by about `steps` steps. Returns whether all have caught up.
pub(in crate::run) fn run_checkers(design: &Experiment, steps: u64) -> bool {
    let steps = steps.div_ceil(member_names(design).count().max(1) as u64);
    let mut all_done = true;
    for (index, instance) in design.instances().iter().enumerate() {
        // Release the borrow that `follow` returns, because the checker needs the replay mutably.
        drop(follow(design, index, steps));
        if let Some(standalone) = &instance.standalone
            && keeps_inputs_of(design, instance.name())
            && let Some(part) = standalone.replay.borrow_mut().as_mut()
        {
            all_done &= part.experiment.run_checker(steps) && has_caught_up(&part.experiment, design);
        }
    }
    all_done
}

/// Gives the replay the member's faults and actions, both as timeline entries and in its document. Verdicts are
/// graded against the document, so a violation is never blamed on a fault that did not touch the member.
fn copy_timeline(design: &Experiment, member: &Member, part: &mut Experiment) {
    let generated = chaos_faults(design);
    let (mut faults, mut actions, mut entries) = (Vec::new(), Vec::new(), Vec::new());
    for entry in &member.simulation().core().entries {
        match entry {
            fault::Entry::Fault(fault) => {
                let kind = EntryKind::Fault(fault.clone());
                entries.push(Entry { at: fault.at, origin: Origin::Fault(faults.len()), kind });
                let original = original_fault(design, &generated, fault).cloned().unwrap_or_default();
                faults.push(Fault { target: local_target(part, fault), ..original });
            }
            fault::Entry::Action(at, action) => {
                let kind = EntryKind::Action(action.clone());
                entries.push(Entry { at: *at, origin: Origin::Action(actions.len()), kind });
                let node = action.node.map(|node| part.node_name(node.0));
                actions.push(Action {
                    at: Duration(*at),
                    kind: action.id.clone(),
                    node,
                    ..Action::default()
                });
            }
        }
    }
    let scenario = &mut part.scenario;
    (scenario.faults, scenario.actions, part.timeline.entries) = (faults, actions, entries);
}

/// A fault in the design's document that differs from `projected` only in its target. `generated` are the faults
/// that its chaos entries generate.
fn original_fault<'a>(
    design: &'a Experiment,
    generated: &'a [Fault],
    projected: &fault::Fault,
) -> Option<&'a Fault> {
    let is_partition = |fault: &fault::Fault| matches!(fault.kind, FaultKind::Partition(_));
    let index = design.simulation.core().entries.iter().position(|entry| {
        matches!(entry, fault::Entry::Fault(fault)
            if (fault.at, fault.duration) == (projected.at, projected.duration)
                && (fault.kind == projected.kind || is_partition(fault) && is_partition(projected)))
    })?;
    match design.timeline.origin(index as u32)? {
        Origin::Fault(position) => design.scenario.faults.get(position),
        Origin::Chaos(position) => generated.get(position),
        Origin::Action(_) | Origin::Operation(_) => None,
    }
}

/// The target of a member's fault, with the member's own names for its nodes.
fn local_target(part: &Experiment, fault: &fault::Fault) -> Target {
    let names = |selectors: &[Selector]| -> Vec<String> {
        part.simulation.core().selected(selectors).iter().map(|node| part.node_name(node.0)).collect()
    };
    if let Some(fault::MessageName { from, to, sent, count, copy }) = fault.message {
        let (from, to) = (part.node_name(from.0), part.node_name(to.0));
        return Target::Message(MessageName { from, to, at: sent, nth: count, copy: copy.into() });
    }
    if let FaultKind::Partition(groups) = &fault.kind {
        return Target::Groups(groups.iter().map(|group| names(group)).collect());
    }
    match (names(&fault.from).as_slice(), names(&fault.to).as_slice()) {
        ([node], []) => Target::Node(node.clone()),
        ([from], [to]) => {
            Target::Link(LinkName { from: from.clone(), to: to.clone(), both: !fault.directed })
        }
        (from, to) => Target::Nodes([from, to].concat()),
    }
}
