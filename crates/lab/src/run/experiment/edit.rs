//! Edits the scenario of a running experiment: injects, changes, ends and removes faults, actions and
//! operations.
//!
//! Every edit discards what was simulated beyond the cursor. An edit in the past also reruns the simulation
//! up to the cursor. An [`Editor`] from [`Experiment::edit_at`] uses its own time instead of the cursor, and
//! reruns nothing.
//!
//! The *cursor* is the run's current position, and the *frontier* is the furthest position simulated so far.
//! A *chaos entry* is an item in the scenario's fault list that generates random faults.

use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::parts::names;
use netsplit_scenario::{Action, Duration, Fault, Operation, Problem, Problems, Scenario};
use netsplit_sim::fault::FaultType;
use netsplit_sim::history::Function;
use netsplit_sim::time::Nanos;
use serde_json::Value;

use crate::catalog::declarations::ADD_NODE;
use crate::run::experiment::Experiment;
use crate::run::timeline::resolve::Resolver;
use crate::run::twins::{forget_missing_twins, has_twins, with_other_twins};
use crate::run::validation::validate;

/// Edits the scenario of a running experiment. Returned by [`Experiment::edit`] and [`Experiment::edit_at`].
pub struct Editor<'a> {
    pub(in crate::run) experiment: &'a mut Experiment,
    /// The time that stands for the cursor in every edit.
    time: Nanos,
    /// Whether an edit simulates its way back to `time`. Otherwise, that is left to the caller.
    replays: bool,
}

impl Experiment {
    /// Makes edits at the cursor. Each one brings the cursor back to its present time.
    pub fn edit(&mut self) -> Editor<'_> {
        Editor { time: self.now(), replays: true, experiment: self }
    }

    /// Makes edits as if the cursor were at `time`, and simulates nothing.
    ///
    /// An edit may leave the cursor at an earlier snapshot. The caller can then return to `time` in slices, with
    /// [`Self::seek_toward`].
    pub fn edit_at(&mut self, time: Nanos) -> Editor<'_> {
        Editor { time, replays: false, experiment: self }
    }

    /// Injects a fault 1 ns after the cursor, ignoring its `at` field, and discards the run beyond the
    /// cursor. Returns the fault's index in the scenario. [`Self::edit`] has the other edits.
    ///
    /// # Errors
    /// Fails if the run has ended or the fault is invalid. Problem paths are relative to the fault.
    pub fn inject(&mut self, fault: Fault) -> Result<usize, Problems> {
        self.edit().inject(fault)
    }

    /// Adds a valid fault at its own time, which is much faster than [`Self::inject`]. The cursor must be at the
    /// frontier. Returns the fault if it is too late to schedule it.
    pub(crate) fn inject_unchecked(&mut self, fault: Fault) -> Result<(), Box<Fault>> {
        let scheduled = &self.timeline.entries[..self.timeline.scheduled];
        if fault.at.0 <= scheduled.last().map_or(0, |entry| entry.at).max(self.now()) {
            return Err(Box::new(fault));
        }
        self.scenario.faults.push(fault);
        self.rebuild_timeline();
        Ok(())
    }

    /// Rebuilds the timeline from the scenario. Entries before the cursor must be unchanged.
    pub(crate) fn rebuild_timeline(&mut self) {
        if has_twins(self) || self.scenario.has_twins() {
            on_demand!(part::TWINS, {
                if let Some(reopened) = with_other_twins(self) {
                    *self = reopened;
                }
            });
        }
        self.timeline.rebuild(&Resolver {
            simulation: self.simulation.as_ref(),
            instances: &self.instances,
            groups: &self.groups,
            scenario: &self.scenario,
        });
    }

    /// Forks the experiment with a scenario that is equivalent before time `from`. The fork's cursor is
    /// before `from`.
    pub(crate) fn fork_with_scenario(&self, scenario: &Scenario, from: u64) -> Result<Self, Problems> {
        let scenario = validate(scenario)?;
        let mut fork = self.fork();
        fork.stop_conditions.rewind_goal(from.saturating_sub(1));
        if from <= fork.time_travel.frontier.now {
            fork.truncate_before(from);
        }
        fork.scenario = scenario;
        fork.rebuild_timeline();
        Ok(fork)
    }
}

impl Editor<'_> {
    /// Injects a fault 1 ns after the cursor, ignoring its `at` field, and discards the run beyond the
    /// cursor. Returns the fault's index in the scenario.
    ///
    /// # Errors
    /// Fails if the run has ended or the fault is invalid. Problem paths are relative to the fault.
    pub fn inject(&mut self, fault: Fault) -> Result<usize, Problems> {
        let at = self.injection_time()?;
        let index = self.experiment.scenario.faults.len();
        let mut changed = self.experiment.document().clone();
        changed.faults.push(Fault { at: Duration(at), ..fault });
        self.apply_injection(changed, &format!("faults[{index}]"))?;
        Ok(index)
    }

    /// Like [`Self::inject`], but for an action. An `add_node` action without a node gets the first unused
    /// spare.
    ///
    /// # Errors
    /// Fails if the run has ended or the action is invalid. Problem paths are relative to the action.
    pub fn inject_action(&mut self, action: Action) -> Result<usize, Problems> {
        let at = self.injection_time()?;
        let index = self.experiment.scenario.actions.len();
        let mut changed = self.experiment.document().clone();
        let mut action = Action { at: Duration(at), ..action };
        if action.kind == ADD_NODE && action.node.is_none() {
            let is_taken =
                |name: &String| changed.actions.iter().any(|other| other.node.as_ref() == Some(name));
            let core = self.experiment.simulation.core();
            let spare =
                core.meta.iter().zip(&core.nodes).find(|(meta, node)| node.absent && !is_taken(&meta.name));
            action.node = spare.map(|(meta, _)| meta.name.clone());
        }
        changed.actions.push(action);
        self.apply_injection(changed, &format!("actions[{index}]"))?;
        Ok(index)
    }

    /// Like [`Self::inject`], but for a client operation. The operation keeps its own time if that is after
    /// the cursor. Its keys may have the names that the picture shows, and are stored in their raw form.
    ///
    /// # Errors
    /// Fails if the run has ended or the operation is invalid. Problem paths are relative to the operation.
    pub fn inject_operation(&mut self, mut operation: Operation) -> Result<usize, Problems> {
        make_keys_raw(self.experiment, &mut operation);
        let at = self.injection_time()?.max(operation.at.0);
        let index = self.experiment.scenario.operations.len();
        let mut changed = self.experiment.document().clone();
        changed.operations.push(Operation { at: Duration(at), ..operation });
        self.apply_injection(changed, &format!("operations[{index}]"))?;
        Ok(index)
    }

    /// Removes a fault and reruns the simulation up to the cursor. Does nothing if `index` is out of range,
    /// or if the run is a recording.
    pub fn remove_fault(&mut self, index: usize) {
        if index < self.experiment.scenario.faults.len()
            && self.experiment.scenario.system.recording.is_none()
        {
            let mut changed = self.experiment.document().clone();
            let fault = changed.faults.remove(index);
            if fault.byzantine_server().is_some() {
                on_demand!(part::TWINS, forget_missing_twins(&mut changed));
            }
            // A chaos entry's random draws depend on its position among the chaos entries, so the others may
            // change too.
            let from = if fault.chaos().is_some() { 0 } else { fault.at.0 };
            self.rewrite_from(changed, from);
        }
    }

    /// Replaces a fault and reruns the simulation up to the cursor.
    ///
    /// # Errors
    /// Fails without changing anything if `index` is out of range or the fault is invalid. Validation
    /// problems have paths relative to the fault.
    pub fn edit_fault(&mut self, index: usize, fault: Fault) -> Result<(), Problems> {
        let path = format!("faults[{index}]");
        let mut changed = self.experiment.document().clone();
        let Some(old_fault) = changed.faults.get_mut(index) else {
            return Err(Problems::one(Problem::new(
                "range",
                &path,
                "problem-no-fault",
                "the index of an existing fault",
            )));
        };
        // Changing a chaos entry can shift the random draws of all the others, so rerun from the start.
        let involves_chaos = fault.chaos().is_some() || old_fault.chaos().is_some();
        let from = if involves_chaos { 0 } else { old_fault.at.0.min(fault.at.0) };
        *old_fault = fault;
        let changed = validate(&changed).map_err(|problems| relative_to(problems, &path))?;
        self.rewrite_from(changed, from);
        Ok(())
    }

    /// Heals a fault 1 ns after the cursor. A fault that has not begun yet is removed. Does nothing in a recording.
    pub fn end_fault(&mut self, index: usize) {
        if self.experiment.scenario.system.recording.is_some() {
            return;
        }
        let Some(fault) = self.experiment.scenario.faults.get(index) else { return };
        let start = fault.at.0;
        if start > self.time {
            return self.remove_fault(index);
        }
        let new_duration = self.time + 1 - start;
        let has_duration =
            FaultType::from_id(&fault.kind).is_some_and(FaultType::has_duration) || fault.chaos().is_some();
        if has_duration && fault.lasts.is_none_or(|duration| duration.0 > new_duration) {
            let mut changed = self.experiment.document().clone();
            changed.faults[index].lasts = Some(Duration(new_duration));
            // The fault is scheduled again from its start, but the past stays the same, and so does the
            // progress toward the goal.
            self.experiment.stop_conditions.rewind_goal(self.time);
            self.replay_from(changed, start);
        }
    }

    /// The earliest time at which something can be injected, or an error if the run has ended.
    fn injection_time(&self) -> Result<u64, Problems> {
        let experiment = &*self.experiment;
        let at = self.time + 1;
        // `limit` is set if a resource limit ended the run early.
        if at > experiment.duration() || experiment.time_travel.limit.is_some() {
            let end =
                if experiment.time_travel.limit.is_some() { experiment.now() } else { experiment.duration() };
            let accepted = format!("a time before {}", Duration(end));
            return Err(Problems::one(Problem::new("conflict", "at", "problem-over", accepted)));
        }
        Ok(at)
    }

    /// Validates and installs a scenario that differs only after the cursor. `path` locates the new entry.
    fn apply_injection(&mut self, changed: Scenario, path: &str) -> Result<(), Problems> {
        let changed = validate(&changed).map_err(|problems| relative_to(problems, path))?;
        self.discard_future();
        let experiment = &mut *self.experiment;
        experiment.scenario = changed;
        experiment.rebuild_timeline();
        // Nothing after the cursor may be scheduled yet, or the new entry could land among scheduled ones.
        assert!(
            experiment.timeline.entries[..experiment.timeline.scheduled]
                .iter()
                .all(|entry| entry.at <= self.time)
        );
        Ok(())
    }

    /// Installs a scenario that differs from time `from` on, which may be in the past, and returns to the edit's
    /// time if it replays.
    fn rewrite_from(&mut self, changed: Scenario, from: u64) {
        self.experiment.stop_conditions.rewind_goal(from.saturating_sub(1));
        self.replay_from(changed, from);
    }

    /// Like [`Self::rewrite_from`], but keeps the progress toward the goal.
    fn replay_from(&mut self, changed: Scenario, from: u64) {
        if from > self.time {
            self.discard_future();
        } else {
            self.experiment.truncate_before(from);
            // The snapshot may lie between two events with the same time. Run the rest of them, which the
            // edit cannot affect.
            if self.experiment.now() < from && self.replays {
                self.experiment.seek_forward(self.experiment.now());
            }
        }
        self.experiment.scenario = changed;
        self.experiment.rebuild_timeline();
        if self.replays {
            self.experiment.seek_forward(self.time);
        }
    }

    /// Discards everything simulated beyond the edit's time.
    pub(crate) fn discard_future(&mut self) {
        let experiment = &mut *self.experiment;
        let cursor = experiment.cursor();
        experiment.stop_conditions.rewind_goal(self.time);
        if !self.replays {
            if experiment.frontier() > self.time {
                experiment.truncate_before(self.time);
            }
            return;
        }
        if cursor == experiment.time_travel.frontier {
            return;
        }
        // The recording can only be cut at a snapshot, so go back to one and record up to the cursor's exact
        // event again.
        experiment.truncate_before(cursor.now);
        if cursor.now > 0 {
            experiment.seek_forward(cursor.now - 1);
        }
        while experiment.events() < cursor.events && experiment.step() {}
        if experiment.now() < cursor.now {
            experiment.seek_forward(cursor.now);
        }
    }
}

/// Replaces the readable names of keys, so that the operation means the same in any view.
fn make_keys_raw(experiment: &Experiment, operation: &mut Operation) {
    let _names = experiment.use_names();
    let make_raw = |key: &mut String| {
        if let Some(number) = names::key_named(key) {
            *key = names::raw_key(number);
        }
    };
    operation.key.iter_mut().for_each(make_raw);
    let items = operation.value.as_mut().and_then(Value::as_array_mut).into_iter().flatten();
    // A transfer has `[account, amount]`, and each step of a transaction is `[verb, key, element]`.
    for (index, item) in items.enumerate() {
        let is_account = index == 0 && operation.f == Function::Transfer.id();
        if let Some(Value::String(key)) = if is_account { Some(item) } else { item.get_mut(1) } {
            make_raw(key);
        }
    }
}

/// Makes the paths of the problems under `path` relative to it.
fn relative_to(mut problems: Problems, path: &str) -> Problems {
    for problem in &mut problems.list {
        if let Some(rest) = problem.path.strip_prefix(path) {
            problem.path = rest.trim_start_matches('.').to_owned();
        }
    }
    problems
}
