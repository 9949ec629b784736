//! Edits to the run and its branches.
//!
//! An edit that changes events the user has already seen creates a new branch, and the old events stay on the
//! previous one. Such an edit fails if the branch limit has been reached.
//!
//! User-written code is too slow to replay during an edit. There, an edit leaves the cursor at a snapshot, and a
//! seek brings it back over several frames.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::branches::Edited;
use netsplit_lab::run::experiment::Editor;
use netsplit_lab::scenario::{Action, Fault, Problems};
use netsplit_lab::{BranchFrame, Experiment, SeekTarget, capabilities_of};

use super::{EVENTS_PER_CHUNK, EVENTS_PER_EDIT, Session, command};

impl Session {
    /// Injects a fault at the cursor and returns its index.
    ///
    /// # Errors
    /// Fails if the fault is invalid.
    pub fn inject(&mut self, fault: Fault) -> Result<usize, Problems> {
        let index = self.apply_edit(|editor| editor.inject(fault))?;
        self.reveal_edit();
        Ok(index)
    }

    /// Injects a `byzantine` fault, and separates the copies so that they contradict each other. Returns the fault's index.
    ///
    /// # Errors
    /// Fails if the fault is invalid.
    pub fn make_byzantine(&mut self, fault: Fault) -> Result<usize, Problems> {
        let index = self.apply_edit(|editor| {
            let index = editor.inject(fault)?;
            editor.separate_twins().map(|_| index)
        })?;
        self.reveal_edit();
        Ok(index)
    }

    /// Injects a partition between the two copies of each Byzantine server, and returns its index.
    ///
    /// # Errors
    /// Fails if the run has ended.
    pub fn separate_twins(&mut self) -> Result<usize, Problems> {
        let index = self.apply_edit(|editor| editor.separate_twins())?;
        self.reveal_edit();
        Ok(index)
    }

    /// Performs an operator action at the cursor and returns its index.
    ///
    /// # Errors
    /// Fails if the action is invalid.
    pub fn perform_action(&mut self, action: Action) -> Result<usize, Problems> {
        let index = self.apply_edit(|editor| editor.inject_action(action))?;
        self.reveal_edit();
        Ok(index)
    }

    /// Parses a console command and has a client send it to `node`. Prefers a client that no partition
    /// separates from that node. A paused run plays until the reply arrives, unless the command is for later.
    ///
    /// # Errors
    /// Returns a translated message if the node, a client or a valid command is missing.
    pub fn send_command(&mut self, line: &str, node: &str) -> Result<usize, String> {
        let frame = self.frame();
        let node_id = |name: &str| {
            frame.nodes.iter().find(|candidate| candidate.name == name).map(|candidate| candidate.id)
        };
        let Some(target) = node_id(node) else {
            return Err(translate("console-no-node", &[("node", node.to_owned())]));
        };
        let clients = || frame.nodes.iter().filter(|candidate| candidate.client);
        let is_partitioned = |client: u32| {
            let side_of = |sides: &Vec<Vec<u32>>, id: u32| sides.iter().position(|side| side.contains(&id));
            frame
                .partitions
                .iter()
                .any(|partition| side_of(&partition.sides, client) != side_of(&partition.sides, target))
        };
        let client = clients().find(|client| !is_partitioned(client.id)).or_else(|| clients().next());
        let Some(client) = client else { return Err(translate("console-no-client", &[])) };
        let supported = command::supported_operations(self.branches.current().document());
        let operation = command::parse(line, node, &client.name, supported)?;
        let is_immediate = operation.at.nanos() <= self.now();
        let explain = |problems: Problems| match problems.list.first() {
            Some(problem) if problem.message.id == "problem-over" => translate("console-run-ended", &[]),
            _ => problems.to_string(),
        };
        let index = self.apply_edit(|editor| editor.inject_operation(operation)).map_err(explain)?;
        self.reveal_edit();
        if is_immediate && !self.playback.playing {
            self.play_until_reply();
        }
        Ok(index)
    }

    /// Ends a fault at the cursor.
    ///
    /// # Errors
    /// Fails at the branch limit.
    pub fn heal(&mut self, index: usize) -> Result<(), Problems> {
        self.apply_edit(|editor| {
            editor.end_fault(index);
            Ok(())
        })?;
        self.reveal_edit();
        Ok(())
    }

    /// Ends every active fault and returns how many there were.
    ///
    /// # Errors
    /// Fails at the branch limit.
    pub fn heal_all(&mut self) -> Result<usize, Problems> {
        let active = self.active_faults();
        self.apply_edit(|editor| {
            active.iter().for_each(|index| editor.end_fault(*index));
            Ok(())
        })?;
        self.reveal_edit();
        Ok(active.len())
    }

    /// Replaces a fault.
    ///
    /// # Errors
    /// Fails if the new fault is invalid.
    pub fn edit_fault(&mut self, index: usize, fault: Fault) -> Result<(), Problems> {
        self.amend_fault(index, |editor| editor.edit_fault(index, fault))
    }

    /// Deletes a fault.
    ///
    /// # Errors
    /// Fails at the branch limit.
    pub fn remove_fault(&mut self, index: usize) -> Result<(), Problems> {
        self.amend_fault(index, |editor| {
            editor.remove_fault(index);
            Ok(())
        })
    }

    /// The time at which edits apply: the cursor's, or that of the position to which it is replaying.
    pub(super) fn edit_time(&self) -> u64 {
        self.interrupted_seek.and(self.seek_target).unwrap_or(self.now())
    }

    /// Brings the cursor back to `time` after an edit, and updates the second run.
    fn finish_edit(&mut self, time: u64) -> Result<(), Problems> {
        self.cancel_seek();
        if capabilities_of(&self.scenario).has_slow_events {
            self.seek_toward(SeekTarget::Time(time), time, EVENTS_PER_EDIT);
        }
        self.rebuild_second_run()
    }

    /// Edits a fault. Consecutive edits to the same fault share one branch.
    fn amend_fault(
        &mut self,
        index: usize,
        change: impl FnOnce(&mut Editor<'_>) -> Result<(), Problems>,
    ) -> Result<(), Problems> {
        if self.fault_being_edited == Some((self.branches.current_id(), index)) {
            let time = self.edit_time();
            self.branches.amend(|experiment| change(&mut editor(experiment, time)))?;
            return self.finish_edit(time);
        }
        self.apply_edit(change)?;
        // Later edits may amend the branch only if this edit created it.
        self.fault_being_edited = self.new_branch_name.is_some().then(|| (self.branches.current_id(), index));
        Ok(())
    }

    /// Creates a branch that is identical to the current one, and returns its id.
    ///
    /// # Errors
    /// Fails at the branch limit.
    pub fn fork(&mut self) -> Result<u32, Problems> {
        let time = self.edit_time();
        self.fault_being_edited = None;
        let id = if capabilities_of(&self.scenario).has_slow_events {
            self.branches.fork_at(time)?
        } else {
            self.branches.fork()?
        };
        self.viewed_until = time;
        self.finish_edit(time)?;
        Ok(id)
    }

    /// Switches to another branch, keeping the cursor's time.
    ///
    /// # Errors
    /// Fails if the branch came from a link and is invalid.
    pub fn switch_branch(&mut self, id: u32) -> Result<(), Problems> {
        self.cancel_seek();
        self.fault_being_edited = None;
        let now = self.now();
        self.branches.switch(id)?;
        self.viewed_until = self.branches.current().frontier();
        self.rebuild_second_run()?;
        self.seek(now);
        Ok(())
    }

    /// Renames a branch. Returns `false` if the name is empty or taken.
    pub fn rename_branch(&mut self, id: u32, name: &str) -> bool {
        self.branches.rename(id, name)
    }

    /// Deletes a branch.
    ///
    /// # Errors
    /// Fails if the branch's parent came from a link and is invalid.
    pub fn delete_branch(&mut self, id: u32) -> Result<(), Problems> {
        self.cancel_seek();
        let now = self.now();
        let previous_id = self.branches.current_id();
        self.branches.delete(id)?;
        if self.branches.current_id() != previous_id {
            self.viewed_until = self.branches.current().frontier();
            self.seek(now);
        }
        self.rebuild_second_run()
    }

    /// Returns the name, parent and other details of a branch.
    pub fn branch_info(&self, id: u32) -> Option<BranchFrame> {
        self.branches.list().into_iter().find(|branch| branch.id == id)
    }

    /// Takes the name of the branch that the latest edit created, if it created one.
    pub fn take_new_branch_name(&mut self) -> Option<String> {
        self.new_branch_name.take()
    }

    /// Applies `change` to the current branch, or to a new one if it alters events that the user has seen.
    fn apply_edit<R>(
        &mut self,
        change: impl FnOnce(&mut Editor<'_>) -> Result<R, Problems>,
    ) -> Result<R, Problems> {
        let time = self.edit_time();
        self.fault_being_edited = None;
        // Events that were simulated ahead but never displayed are not worth a branch.
        if self.viewed_until <= time && time == self.now() {
            self.branches.discard_future();
        }
        let Edited { result: value, new_branch } =
            self.branches.edit(|experiment| change(&mut editor(experiment, time)))?;
        self.new_branch_name = new_branch.and_then(|id| self.branch_info(id)).map(|branch| branch.name);
        self.viewed_until = time;
        self.finish_edit(time)?;
        Ok(value)
    }

    /// Makes an edit visible while paused. Edits take effect 1 ns after the cursor, so this advances that
    /// far.
    fn reveal_edit(&mut self) {
        if !self.playback.playing {
            let has_slow_events = capabilities_of(&self.scenario).has_slow_events;
            // A JavaScript node takes another nanosecond to restart, and a fault to reach a nested instance.
            let takes_longer = has_slow_events || self.experiment().instances().len() > 1;
            let next = self.edit_time() + 1 + u64::from(takes_longer);
            let has_arrived = self.seek_target.is_none()
                && self.branches.current_mut().advance(next, EVENTS_PER_CHUNK).done;
            if !has_arrived && has_slow_events {
                self.seek_toward(SeekTarget::Time(next), next, 0);
            }
            self.sync_second_run();
            self.viewed_until = self.viewed_until.max(next);
        }
    }
}

/// An editor for `time`. Unless events are slow, the cursor is already there.
fn editor(experiment: &mut Experiment, time: u64) -> Editor<'_> {
    if capabilities_of(experiment.document()).has_slow_events {
        experiment.edit_at(time)
    } else {
        experiment.edit()
    }
}
