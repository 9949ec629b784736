//! Edits the scenario of a running experiment: injects, changes, ends and removes faults, actions and
//! operations.
//!
//! Every edit discards what was simulated beyond the cursor. An edit in the past also reruns the simulation
//! up to the cursor. Inside [`Experiment::edit_without_replay`], every edit uses that call's time instead of
//! the cursor, and reruns nothing.
//!
//! The *cursor* is the run's current position, and the *frontier* is the furthest position simulated so far.
//! A *chaos entry* is an item in the scenario's fault list that generates random faults.

use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::parts::names;
use netsplit_scenario::{Action, Duration, Fault, Operation, Plan, Problem, Problems, Scenario};
use netsplit_sim::fault::FAULTS;
use netsplit_sim::history::Function;
use serde_json::Value;

use crate::catalog::action_params::uses_kubectl;
use crate::catalog::declarations::{ADD_NODE, capabilities_of, catalog};
use crate::run::experiment::Experiment;
use crate::run::kubernetes;
use crate::run::runner::Definition;
use crate::run::timeline::resolve::Resolver;
use crate::run::twins::forget_missing_twins;

/// When an edit takes place.
#[derive(Clone, Copy)]
struct EditPoint {
    /// The time that counts as the present (ns).
    time: u64,
    /// Whether the edit simulates its way back to `time`. Otherwise, that is left to the caller.
    replays: bool,
}

impl Experiment {
    /// Applies the edits in `change` as if the cursor were at `time` (ns), but simulates nothing.
    ///
    /// This may leave the cursor at an earlier snapshot. The caller can then return to `time` in slices, with
    /// [`Self::seek_toward`].
    pub fn edit_without_replay<R>(&mut self, time: u64, change: impl FnOnce(&mut Self) -> R) -> R {
        let outer = self.deferred_edit_time.replace(time);
        let result = change(self);
        self.deferred_edit_time = outer;
        result
    }

    /// The cursor, or the time given to an enclosing [`Self::edit_without_replay`].
    fn edit_point(&self) -> EditPoint {
        EditPoint {
            time: self.deferred_edit_time.unwrap_or(self.now()),
            replays: self.deferred_edit_time.is_none(),
        }
    }

    /// Injects a fault 1 ns after the cursor, ignoring its `at` field, and discards the run beyond the
    /// cursor. Returns the fault's index in the scenario.
    ///
    /// # Errors
    /// Fails if the run has ended or the fault is invalid. Problem paths are relative to the fault.
    pub fn inject(&mut self, fault: Fault) -> Result<usize, Problems> {
        let at = self.injection_time(self.edit_point())?;
        let index = self.scenario.faults.len();
        let mut changed = self.document().clone();
        changed.faults.push(Fault { at: Duration(at), ..fault });
        self.apply_injection(self.edit_point(), changed, &format!("faults[{index}]"))?;
        Ok(index)
    }

    /// Adds a valid fault at its own time, which is much faster than [`Self::inject`]. The cursor must be at the
    /// frontier. Returns the fault if it is too late to schedule it.
    pub(crate) fn inject_unchecked(&mut self, fault: Fault) -> Result<(), Box<Fault>> {
        let scheduled = &self.timeline.entries[..self.timeline.scheduled];
        if fault.at.0 <= scheduled.last().map_or(0, |entry| entry.at).max(self.now()) {
            return Err(Box::new(fault));
        }
        self.scenario.edit().faults.push(fault);
        self.rebuild_timeline();
        Ok(())
    }

    /// Like [`Self::inject`], but for an action. An `add_node` action without a node gets the first unused
    /// spare.
    ///
    /// # Errors
    /// Fails if the run has ended or the action is invalid. Problem paths are relative to the action.
    pub fn inject_action(&mut self, action: Action) -> Result<usize, Problems> {
        let at = self.injection_time(self.edit_point())?;
        let index = self.scenario.actions.len();
        let mut changed = self.document().clone();
        let mut action = Action { at: Duration(at), ..action };
        if action.kind == ADD_NODE && action.node.is_none() {
            let is_taken =
                |name: &String| changed.actions.iter().any(|other| other.node.as_ref() == Some(name));
            let core = self.simulation.core();
            let spare =
                core.meta.iter().zip(&core.nodes).find(|(meta, node)| node.absent && !is_taken(&meta.name));
            action.node = spare.map(|(meta, _)| meta.name.clone());
        }
        changed.actions.push(action);
        self.apply_injection(self.edit_point(), changed, &format!("actions[{index}]"))?;
        Ok(index)
    }

    /// Like [`Self::inject`], but for a client operation. The operation keeps its own time if that is after
    /// the cursor. Its keys may have the names that the picture shows, and are stored in their raw form.
    ///
    /// # Errors
    /// Fails if the run has ended or the operation is invalid. Problem paths are relative to the operation.
    pub fn inject_operation(&mut self, mut operation: Operation) -> Result<usize, Problems> {
        self.make_keys_raw(&mut operation);
        let at = self.injection_time(self.edit_point())?.max(operation.at.0);
        let index = self.scenario.operations.len();
        let mut changed = self.document().clone();
        changed.operations.push(Operation { at: Duration(at), ..operation });
        self.apply_injection(self.edit_point(), changed, &format!("operations[{index}]"))?;
        Ok(index)
    }

    /// Replaces the readable names of keys, so that the operation means the same in any view.
    fn make_keys_raw(&self, operation: &mut Operation) {
        let _names = self.use_names();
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

    /// Removes a fault and reruns the simulation up to the cursor. Does nothing if `index` is out of range,
    /// or if the run is a recording.
    pub fn remove_fault(&mut self, index: usize) {
        if index < self.scenario.faults.len() && self.scenario.system.recording().is_none() {
            let mut changed = self.document().clone();
            let fault = changed.faults.remove(index);
            if fault.byzantine_server().is_some() {
                on_demand!(part::TWINS, forget_missing_twins(&mut changed));
            }
            // A chaos entry's random draws depend on its position among the chaos entries, so the others may
            // change too.
            let from = if fault.chaos().is_some() { 0 } else { fault.at.0 };
            self.rewrite_from(self.edit_point(), Plan::new(changed), from);
        }
    }

    /// Replaces a fault and reruns the simulation up to the cursor.
    ///
    /// # Errors
    /// Fails without changing anything if `index` is out of range or the fault is invalid. Validation
    /// problems have paths relative to the fault.
    pub fn edit_fault(&mut self, index: usize, fault: Fault) -> Result<(), Problems> {
        let path = format!("faults[{index}]");
        let mut changed = self.document().clone();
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
        self.rewrite_from(self.edit_point(), changed, from);
        Ok(())
    }

    /// Heals a fault 1 ns after the cursor. A fault that has not begun yet is removed. Does nothing in a recording.
    pub fn end_fault(&mut self, index: usize) {
        if self.scenario.system.recording().is_some() {
            return;
        }
        let Some(fault) = self.scenario.faults.get(index) else { return };
        let (start, point) = (fault.at.0, self.edit_point());
        if start > point.time {
            return self.remove_fault(index);
        }
        let new_duration = point.time + 1 - start;
        let has_duration = FAULTS.iter().any(|declared| declared.id == fault.kind && declared.lasts)
            || fault.chaos().is_some();
        if has_duration && fault.lasts.is_none_or(|duration| duration.0 > new_duration) {
            let mut changed = self.document().clone();
            changed.faults[index].lasts = Some(Duration(new_duration));
            // The fault is scheduled again from its start, but the past stays the same, and so does the
            // progress toward the goal.
            self.stop_conditions.rewind_goal(point.time);
            self.replay_from(point, Plan::new(changed), start);
        }
    }

    /// The earliest time at which something can be injected, or an error if the run has ended.
    fn injection_time(&self, point: EditPoint) -> Result<u64, Problems> {
        let at = point.time + 1;
        // `limit` is set if a resource limit ended the run early.
        if at > self.duration() || self.time_travel.limit.is_some() {
            let end = if self.time_travel.limit.is_some() { self.now() } else { self.duration() };
            let accepted = format!("a time before {}", Duration(end));
            return Err(Problems::one(Problem::new("conflict", "at", "problem-over", accepted)));
        }
        Ok(at)
    }

    /// Validates and installs a scenario that differs only after the cursor. `path` locates the new entry.
    fn apply_injection(&mut self, point: EditPoint, changed: Scenario, path: &str) -> Result<(), Problems> {
        let changed = validate(&changed).map_err(|problems| relative_to(problems, path))?;
        self.discard_after(point);
        self.scenario = changed;
        self.rebuild_timeline();
        // Nothing after the cursor may be scheduled yet, or the new entry could land among scheduled ones.
        assert!(self.timeline.entries[..self.timeline.scheduled].iter().all(|entry| entry.at <= point.time));
        Ok(())
    }

    /// Installs a scenario that differs from time `from` on, which may be in the past, and returns to `point` if it
    /// replays.
    fn rewrite_from(&mut self, point: EditPoint, changed: Plan, from: u64) {
        self.stop_conditions.rewind_goal(from.saturating_sub(1));
        self.replay_from(point, changed, from);
    }

    /// Like [`Self::rewrite_from`], but keeps the progress toward the goal.
    fn replay_from(&mut self, point: EditPoint, changed: Plan, from: u64) {
        if from > point.time {
            self.discard_after(point);
        } else {
            self.truncate_before(from);
            // The snapshot may lie between two events with the same time. Run the rest of them, which the
            // edit cannot affect.
            if self.now() < from && point.replays {
                self.seek_forward(self.now());
            }
        }
        self.scenario = changed;
        self.rebuild_timeline();
        if point.replays {
            self.seek_forward(point.time);
        }
    }

    /// Discards everything simulated beyond the cursor, which becomes the frontier.
    pub(crate) fn discard_future(&mut self) {
        self.discard_after(self.edit_point());
    }

    fn discard_after(&mut self, point: EditPoint) {
        let cursor = self.cursor();
        self.stop_conditions.rewind_goal(point.time);
        if !point.replays {
            if self.frontier() > point.time {
                self.truncate_before(point.time);
            }
            return;
        }
        if cursor == self.time_travel.frontier {
            return;
        }
        // The recording can only be cut at a snapshot, so go back to one and record up to the cursor's exact
        // event again.
        self.truncate_before(cursor.now);
        if cursor.now > 0 {
            self.seek_forward(cursor.now - 1);
        }
        while self.events() < cursor.events && self.step() {}
        if self.now() < cursor.now {
            self.seek_forward(cursor.now);
        }
    }

    /// Rebuilds the timeline from the scenario. Entries before the cursor must be unchanged.
    pub(crate) fn rebuild_timeline(&mut self) {
        if self.has_twins() || self.scenario.has_twins() {
            on_demand!(part::TWINS, {
                if let Some(reopened) = self.with_other_twins() {
                    *self = Self { deferred_edit_time: self.deferred_edit_time, ..reopened };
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

/// Validates a scenario by converting it to JSON, so that the same rules apply as to a document.
pub(super) fn validate(scenario: &Scenario) -> Result<Plan, Problems> {
    let mut scenario = netsplit_scenario::validate(netsplit_scenario::to_value(scenario), catalog())?;
    Definition::of(&scenario).runner().complete(&mut scenario)?;
    if uses_kubectl(&scenario) {
        on_demand!(part::KUBERNETES, kubernetes::check(&mut scenario))?;
    }
    if capabilities_of(&scenario).script.is_some() {
        on_demand!(part::SCRIPT, crate::run::script::check(&scenario))?;
    }
    let plan = Plan::new(scenario);
    if plan.has_monitoring() {
        on_demand!(part::PROMETHEUS, crate::run::monitoring::check_rules(&plan))?;
    }
    Ok(plan)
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
