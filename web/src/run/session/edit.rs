//! What a hand does to the run. Where it alters what somebody has seen, that course of events stays as a branch.

use netsplit_lab::scenario::{Action, Fault, Problems};
use netsplit_lab::text::say;
use netsplit_lab::{BranchFrame, Experiment};

use super::{EVENTS_PER_CHUNK, Session};
use crate::inspector::command;

impl Session {
    /// Breaks something now. Gives the fault's index.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn inject(&mut self, fault: Fault) -> Result<usize, Problems> {
        let index = self.apply_edit(|x| x.inject(fault))?;
        self.reveal_edit();
        Ok(index)
    }

    /// Lets the operator do something now.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn perform_action(&mut self, action: Action) -> Result<usize, Problems> {
        let index = self.apply_edit(|x| x.act(action))?;
        self.reveal_edit();
        Ok(index)
    }

    /// Has a client ask what a person typed, at a node: one that the node can be reached from, if there is any.
    ///
    /// # Errors
    /// What is wrong with it, for people.
    pub fn send_command(&mut self, line: &str, node: &str) -> Result<usize, String> {
        let frame = self.frame();
        let id = |name: &str| frame.nodes.iter().find(|known| known.name == name).map(|known| known.id);
        let Some(asked) = id(node) else { return Err(say("console-no-node", &[("node", node.to_owned())])) };
        let clients = || frame.nodes.iter().filter(|known| known.client);
        let apart = |client: u32| {
            let side = |sides: &Vec<Vec<u32>>, id: u32| sides.iter().position(|side| side.contains(&id));
            frame.partitions.iter().any(|cut| side(&cut.sides, client) != side(&cut.sides, asked))
        };
        let client = clients().find(|client| !apart(client.id)).or_else(|| clients().next());
        let Some(client) = client else { return Err(say("console-no-client", &[])) };
        let offered = command::supported_operations(self.branches.current().document());
        let operation = command::parse(line, node, &client.name, offered)?;
        let index = self.apply_edit(|x| x.operate(operation)).map_err(|problems| problems.to_string())?;
        self.reveal_edit();
        Ok(index)
    }

    /// Ends a fault now.
    ///
    /// # Errors
    /// Where there are as many branches as there may be.
    pub fn heal(&mut self, index: usize) -> Result<(), Problems> {
        self.apply_edit(|x| {
            x.end_fault(index);
            Ok(())
        })?;
        self.reveal_edit();
        Ok(())
    }

    /// Ends every fault that is in force. Gives how many there were.
    ///
    /// # Errors
    /// Where there are as many branches as there may be.
    pub fn heal_all(&mut self) -> Result<usize, Problems> {
        let active = self.active_faults();
        self.apply_edit(|x| {
            active.iter().for_each(|index| x.end_fault(*index));
            Ok(())
        })?;
        self.reveal_edit();
        Ok(active.len())
    }

    /// Puts another fault in a fault's place. While a hand shapes one fault, all its steps make one branch.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn edit_fault(&mut self, index: usize, fault: Fault) -> Result<(), Problems> {
        self.amend_fault(index, |x| x.edit_fault(index, fault))
    }

    /// Takes a fault out of the run.
    ///
    /// # Errors
    /// Where there are as many branches as there may be.
    pub fn remove_fault(&mut self, index: usize) -> Result<(), Problems> {
        self.amend_fault(index, |x| {
            x.remove_fault(index);
            Ok(())
        })
    }

    fn amend_fault(
        &mut self,
        index: usize,
        change: impl FnOnce(&mut Experiment) -> Result<(), Problems>,
    ) -> Result<(), Problems> {
        if self.fault_being_edited == Some((self.branches.shown(), index)) {
            self.cancel_seek();
            self.branches.amend(change)?;
            return self.rebuild_second_run();
        }
        self.apply_edit(change)?;
        self.fault_being_edited = self.new_branch_name.is_some().then(|| (self.branches.shown(), index));
        Ok(())
    }

    /// Another course of events that does not differ yet.
    ///
    /// # Errors
    /// Where there are as many as there may be.
    pub fn fork(&mut self) -> Result<u32, Problems> {
        self.cancel_seek();
        self.fault_being_edited = None;
        let id = self.branches.fork()?;
        self.viewed_until = self.now();
        self.rebuild_second_run()?;
        Ok(id)
    }

    /// Shows another course of events, at the same moment.
    ///
    /// # Errors
    /// What is wrong with a branch that a link brought along.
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

    /// Gives a branch another name; false where that is taken or none.
    pub fn rename_branch(&mut self, id: u32, name: &str) -> bool {
        self.branches.rename(id, name)
    }

    /// Takes a branch out.
    ///
    /// # Errors
    /// What is wrong with its parent, if a link brought that along.
    pub fn delete_branch(&mut self, id: u32) -> Result<(), Problems> {
        self.cancel_seek();
        let (now, shown) = (self.now(), self.branches.shown());
        self.branches.delete(id)?;
        if self.branches.shown() != shown {
            self.viewed_until = self.branches.current().frontier();
            self.seek(now);
        }
        self.rebuild_second_run()
    }

    /// A course of events.
    pub fn branch_info(&self, id: u32) -> Option<BranchFrame> {
        self.branches.list().into_iter().find(|branch| branch.id == id)
    }

    /// The name of the branch that the latest change has made, once.
    pub fn take_new_branch_name(&mut self) -> Option<String> {
        self.new_branch_name.take()
    }

    fn apply_edit<R>(
        &mut self,
        change: impl FnOnce(&mut Experiment) -> Result<R, Problems>,
    ) -> Result<R, Problems> {
        self.cancel_seek();
        self.fault_being_edited = None;
        if self.viewed_until <= self.now() {
            self.branches.forget_the_future();
        }
        let (answer, left) = self.branches.act(change)?;
        self.new_branch_name = left.and_then(|id| self.branch_info(id)).map(|branch| branch.name);
        self.viewed_until = self.now();
        self.rebuild_second_run()?;
        Ok(answer)
    }

    /// The run is about to become another one from here on.
    fn cancel_seek(&mut self) {
        (self.seek_target, self.landmark_search_from) = (None, None);
    }

    /// What a hand did takes effect a nanosecond after the cursor: while the run stands still, it is shown at once.
    fn reveal_edit(&mut self) {
        if !self.playback.playing {
            let next = self.branches.current().now() + 1;
            self.branches.current_mut().advance(next, EVENTS_PER_CHUNK);
            self.sync_second_run();
            self.viewed_until = self.viewed_until.max(next);
        }
    }
}
