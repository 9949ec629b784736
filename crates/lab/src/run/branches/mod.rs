//! Alternative versions of a run that share a common past.
//!
//! An edit to the part of a run that has already been simulated creates a new branch and keeps the old one.
//! In memory, each branch has a full scenario. In a document, it is stored as its difference from its parent
//! (see [`diff`]).
//!
//! Branches share their snapshots and event log up to the point where they diverge. An inactive branch keeps
//! its experiment while the memory budget allows. After that it is evicted, and rebuilt from the most similar
//! branch when it is needed.
//!
//! The *cursor* is the run's current position, and the *frontier* is the furthest position simulated so far.

mod comparison;
pub mod diff;

pub use comparison::compared_scenario;

use netsplit_on_demand::{on_demand, part};
use netsplit_scenario::document::View;
use netsplit_scenario::{Branch, Compare, Problem, Problems, Scenario, limits};
use netsplit_sim::time::Nanos;

use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::experiment::memory::{set_memory_budget, unshared_memory_bytes};
use crate::run::time_travel::snapshots::MEMORY_BUDGET;

/// The memory that all inactive branches may use together (bytes).
const INACTIVE_BUDGET: usize = MEMORY_BUDGET / 2;
/// The length to which generated branch names are cut.
const MAX_GENERATED_NAME_CHARS: usize = 60;

/// A summary of one branch, for display.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BranchFrame {
    /// An id that stays the same for the lifetime of the branch.
    pub id: u32,
    /// The name, which is empty for the main branch.
    pub name: String,
    /// The id of the parent, or `None` for the main branch.
    pub parent: Option<u32>,
    /// The earliest time at which the branch can differ from its parent.
    pub from: Nanos,
    /// The furthest time that has been simulated.
    pub reached: Nanos,
    pub current: bool,
    /// A description of how the branch differs from its parent.
    pub differs: String,
}

/// One branch in memory.
struct BranchState {
    id: u32,
    name: String,
    parent: Option<u32>,
    /// The earliest time at which the branch can differ from its parent.
    from: Nanos,
    /// The full scenario. It is up to date only while `experiment` is `None`, so use [`Self::document`].
    scenario: Scenario,
    /// `None` if the branch has been evicted or has never been opened.
    experiment: Option<Experiment>,
    /// The cursor's time when the branch was last deactivated.
    saved_cursor: Nanos,
    /// The frontier's time at that point.
    saved_frontier: Nanos,
    /// The value of [`Branches::use_counter`] at that point, for evicting the least recently used branch.
    last_used: u64,
}

impl BranchState {
    fn document(&self) -> &Scenario {
        self.experiment.as_ref().map_or(&self.scenario, Experiment::document)
    }

    /// Drops the experiment and keeps only its scenario.
    fn evict(&mut self) {
        if let Some(experiment) = self.experiment.take() {
            self.scenario = experiment.document().clone();
        }
    }
}

/// A tree of branches, one of which is current.
pub struct Branches {
    /// The main branch comes first, and every parent comes before its children.
    branches: Vec<BranchState>,
    /// The index of the current branch, which always has an experiment.
    current: usize,
    next_id: u32,
    /// A logical clock that orders the uses of branches.
    use_counter: u64,
    compare: Option<Compare>,
}

impl Branches {
    /// Opens a scenario with all its branches. The branch named in its view becomes current, with the cursor
    /// at time 0.
    ///
    /// # Errors
    /// Returns every problem in the scenario.
    pub fn open(scenario: &Scenario) -> Result<Self, Problems> {
        let current_name = scenario.view.branch.clone();
        let mut main = scenario.clone();
        let branches = std::mem::take(&mut main.branches);
        let compare = main.compare.take();
        // The saved view belongs to the current branch, so every other branch gets an empty one.
        if current_name.is_some() {
            main.view = scenario.view.cleared();
        }
        let mut tree = Self::from_experiment(Experiment::open(&main)?);
        tree.compare = compare;
        for branch in &branches {
            let parent_name = branch.of.as_ref();
            let parent_index = parent_name.and_then(|name| tree.index_by_name(name));
            let parent = &tree.branches[parent_index.unwrap_or(0)];
            let mut child = diff::apply_branch(parent.document(), branch);
            child.view = scenario.view.cleared();
            if current_name.as_ref() == Some(&branch.name) {
                child.view = View { branch: None, ..scenario.view.clone() };
            }
            let parent_id = Some(parent.id);
            tree.add(branch.name.clone(), parent_id, branch.from.0, child, None);
        }
        if let Some(index) = current_name.and_then(|name| tree.index_by_name(&name)) {
            on_demand!(part::VIEWER, tree.activate(index))?;
        }
        Ok(tree)
    }

    /// Wraps an experiment as the main branch.
    pub fn from_experiment(experiment: Experiment) -> Self {
        let mut tree = Self { branches: Vec::new(), current: 0, next_id: 0, use_counter: 0, compare: None };
        tree.add(String::new(), None, 0, experiment.document().clone(), Some(experiment));
        tree
    }

    fn add(
        &mut self,
        name: String,
        parent: Option<u32>,
        from: u64,
        scenario: Scenario,
        experiment: Option<Experiment>,
    ) {
        let id = self.next_id;
        self.next_id += 1;
        self.use_counter += 1;
        self.branches.push(BranchState {
            id,
            name,
            parent,
            from,
            scenario,
            experiment,
            saved_cursor: 0,
            saved_frontier: 0,
            last_used: self.use_counter,
        });
    }

    fn index_by_id(&self, id: u32) -> Option<usize> {
        self.branches.iter().position(|branch| branch.id == id)
    }

    fn index_by_name(&self, name: &str) -> Option<usize> {
        self.branches.iter().position(|branch| branch.name == name)
    }

    /// The experiment of the current branch.
    pub fn current(&self) -> &Experiment {
        self.branches[self.current].experiment.as_ref().unwrap_or_else(|| unreachable!())
    }

    /// The experiment of the current branch, for moving its cursor. Use [`Self::edit`] to change its
    /// scenario.
    pub fn current_mut(&mut self) -> &mut Experiment {
        self.branches[self.current].experiment.as_mut().unwrap_or_else(|| unreachable!())
    }

    pub fn current_id(&self) -> u32 {
        self.branches[self.current].id
    }

    /// A summary of each branch, starting with the main one.
    pub fn list(&self) -> Vec<BranchFrame> {
        let frame = |(index, branch): (usize, &BranchState)| BranchFrame {
            id: branch.id,
            name: branch.name.clone(),
            parent: branch.parent,
            from: branch.from,
            reached: branch.experiment.as_ref().map_or(branch.saved_frontier, Experiment::frontier),
            current: index == self.current,
            differs: self.parent(branch).map_or_else(String::new, |parent| {
                let description = diff::describe_difference(parent.document(), branch.document());
                if description.is_empty() { translate("branch-same", &[]) } else { description }
            }),
        };
        self.branches.iter().enumerate().map(frame).collect()
    }

    fn parent(&self, branch: &BranchState) -> Option<&BranchState> {
        self.branches.iter().find(|other| Some(other.id) == branch.parent)
    }

    /// Applies `change` to the current experiment, and returns its result with the id of the new branch, if
    /// one was created.
    ///
    /// If the change affects what has already been simulated, the old run is kept and the changed one becomes
    /// a new, current branch.
    ///
    /// # Errors
    /// Fails without changing anything if `change` fails, or if there are too many branches.
    pub fn edit<R>(
        &mut self,
        change: impl FnOnce(&mut Experiment) -> Result<R, Problems>,
    ) -> Result<Edited<R>, Problems> {
        let old = self.current();
        let mut changed = old.fork();
        let result = change(&mut changed)?;
        let from = diff::first_difference(old.document(), changed.document());
        let Some(from) = from.filter(|from| *from <= old.frontier()) else {
            // Nothing that has been simulated is affected, so no new branch is needed.
            *self.current_mut() = changed;
            return Ok(Edited { result, new_branch: None });
        };
        let description = diff::describe_difference(old.document(), changed.document());
        Ok(Edited { result, new_branch: Some(self.branch_off(&description, from, changed)?) })
    }

    /// Like [`Self::edit`], but changes the current branch in place, so that a gesture such as dragging a
    /// fault does not create a branch at each step. Falls back to [`Self::edit`] for the main branch and for
    /// a branch with children.
    ///
    /// # Errors
    /// Fails without changing anything under the same conditions as [`Self::edit`].
    pub fn amend<R>(
        &mut self,
        change: impl FnOnce(&mut Experiment) -> Result<R, Problems>,
    ) -> Result<R, Problems> {
        let branch = &self.branches[self.current];
        let has_children = self.branches.iter().any(|other| other.parent == Some(branch.id));
        let (Some(parent), false) = (self.parent(branch), has_children) else {
            let Edited { result, new_branch: _new_branch } = self.edit(change)?;
            return Ok(result);
        };
        let mut changed = self.current().fork();
        let result = change(&mut changed)?;
        let old_generated_name =
            truncate_name(&diff::describe_difference(parent.document(), self.current().document()));
        let description = diff::describe_difference(parent.document(), changed.document());
        let from = diff::first_difference(parent.document(), changed.document()).unwrap_or(branch.from);
        // Update a generated name, but keep one that the user chose.
        let name = (branch.name == old_generated_name).then(|| self.unique_name(&description));
        let branch = &mut self.branches[self.current];
        branch.from = from;
        branch.experiment = Some(changed);
        if let Some(name) = name.filter(|name| !name.is_empty()) {
            self.set_name(self.current, name);
        }
        Ok(result)
    }

    /// Discards what was simulated beyond the cursor, so that the next edit does not preserve it as a branch.
    pub fn discard_future(&mut self) {
        self.current_mut().edit().discard_future();
    }

    /// Creates an unchanged branch at the cursor, makes it current, and returns its id.
    ///
    /// # Errors
    /// Fails if there are already [`limits::BRANCHES`] branches.
    pub fn fork(&mut self) -> Result<u32, Problems> {
        let now = self.current().now();
        let mut fork = self.current().fork();
        fork.edit().discard_future();
        self.add_fork(now, fork)
    }

    /// Like [`Self::fork`], but at `time`. See [`Experiment::edit_at`].
    ///
    /// # Errors
    /// Fails if there are already [`limits::BRANCHES`] branches.
    pub fn fork_at(&mut self, time: Nanos) -> Result<u32, Problems> {
        let mut fork = self.current().fork();
        fork.edit_at(time).discard_future();
        self.add_fork(time, fork)
    }

    fn add_fork(&mut self, now: u64, fork: Experiment) -> Result<u32, Problems> {
        // The branches share everything up to and including `now`.
        self.branch_off(&translate("branch-fork", &[("at", format_time(now))]), now + 1, fork)
    }

    /// Adds a child of the current branch, makes it current, and returns its id.
    fn branch_off(&mut self, name: &str, from: u64, experiment: Experiment) -> Result<u32, Problems> {
        experiment.document().system.refuse_recording()?;
        // The list includes the main branch, which does not count toward the limit.
        if self.branches.len() > limits::BRANCHES {
            let accepted = format!("at most {} branches", limits::BRANCHES);
            let problem = Problem::new("out_of_range", "branches", "problem-branches", accepted);
            return Err(Problems::one(problem));
        }
        self.deactivate_current();
        let name = self.unique_name(name);
        self.add(name, Some(self.current_id()), from, experiment.document().clone(), Some(experiment));
        self.current = self.branches.len() - 1;
        self.enforce_memory_budget();
        Ok(self.current_id())
    }

    /// Remembers the current branch's position before another branch takes over.
    fn deactivate_current(&mut self) {
        self.use_counter += 1;
        let branch = &mut self.branches[self.current];
        if let Some(experiment) = &branch.experiment {
            branch.saved_cursor = experiment.now();
            branch.saved_frontier = experiment.frontier();
            branch.last_used = self.use_counter;
        }
    }

    /// Makes another branch current. Returns the time at which its cursor belongs, or `None` if the id
    /// is unknown.
    ///
    /// The cursor of an evicted branch may be earlier than that time, and the caller should then advance it.
    ///
    /// # Errors
    /// Fails if the branch came from a document and its scenario is invalid.
    pub fn switch(&mut self, id: u32) -> Result<Option<Nanos>, Problems> {
        let Some(index) = self.index_by_id(id) else { return Ok(None) };
        if index != self.current {
            self.deactivate_current();
            self.activate(index)?;
        }
        Ok(Some(self.branches[index].saved_cursor.max(self.current().now())))
    }

    /// Makes a branch current. If it has no experiment, forks the one that shares the most simulated time
    /// with it.
    fn activate(&mut self, index: usize) -> Result<(), Problems> {
        if self.branches[index].experiment.is_none() {
            let scenario = &self.branches[index].scenario;
            let diverges_at =
                |other: &Experiment| diff::first_difference(other.document(), scenario).unwrap_or(u64::MAX);
            let loaded = self.branches.iter().filter_map(|branch| branch.experiment.as_ref());
            let closest = loaded
                .max_by_key(|other| diverges_at(other).min(other.frontier()))
                .unwrap_or_else(|| unreachable!());
            let experiment = closest.fork_with_scenario(scenario, diverges_at(closest))?;
            self.branches[index].experiment = Some(experiment);
        }
        self.current = index;
        self.enforce_memory_budget();
        Ok(())
    }

    /// Renames a branch. Returns false for the main branch, for an unknown id, or if the name is empty, too
    /// long or taken.
    pub fn rename(&mut self, id: u32, name: &str) -> bool {
        let name = name.trim();
        let is_taken = self.branches.iter().any(|branch| branch.id != id && branch.name == name);
        let is_valid = !name.is_empty() && name.chars().count() <= limits::NAME_CHARS;
        match self.index_by_id(id) {
            Some(index) if index > 0 && is_valid && !is_taken => {
                self.set_name(index, name.to_owned());
                true
            }
            _ => false,
        }
    }

    /// Sets a branch's name, and updates the comparison if it refers to that branch.
    fn set_name(&mut self, index: usize, name: String) {
        let old_name = std::mem::replace(&mut self.branches[index].name, name.clone());
        if let Some(compared) = self.compare.as_mut().and_then(|compare| compare.branch.as_mut())
            && *compared == old_name
        {
            *compared = name;
        }
    }

    /// Deletes a branch and any comparison with it. Its parent adopts its children, and becomes current if
    /// the branch was. Returns false for the main branch or an unknown id.
    ///
    /// # Errors
    /// Fails if the parent came from a document and its scenario is invalid.
    pub fn delete(&mut self, id: u32) -> Result<bool, Problems> {
        let Some(index) = self.index_by_id(id).filter(|index| *index > 0) else {
            return Ok(false);
        };
        let parent = self.branches[index].parent;
        if index == self.current {
            self.activate(parent.and_then(|id| self.index_by_id(id)).unwrap_or(0))?;
        }
        let branch = self.branches.remove(index);
        // The removal shifted all later branches down by one.
        if self.current > index {
            self.current -= 1;
        }
        self.compare.take_if(|compare| compare.branch.as_ref() == Some(&branch.name));
        for child in self.branches.iter_mut().filter(|child| child.parent == Some(id)) {
            child.parent = parent;
            child.from = child.from.min(branch.from);
        }
        Ok(true)
    }

    /// The document with all branches and the current cursor, like [`Experiment::scenario`].
    pub fn scenario(&self) -> Scenario {
        self.document_with_view(&self.current().scenario())
    }

    /// The document with all branches but without the current cursor, like [`Experiment::document`].
    pub fn document(&self) -> Scenario {
        self.document_with_view(self.current().document())
    }

    /// The document with all branches, using the view and the semantics versions of `current`.
    fn document_with_view(&self, current: &Scenario) -> Scenario {
        let mut scenario = self.branches[0].document().clone();
        scenario.compare.clone_from(&self.compare);
        scenario.semantics = current.semantics;
        scenario.view.clone_from(&current.view);
        let name = |branch: &BranchState| (branch.parent.is_some()).then(|| branch.name.clone());
        scenario.view.branch = name(&self.branches[self.current]);
        // A document must list each parent before its children, which is the order of `self.branches`.
        scenario.branches = self
            .branches
            .iter()
            .skip(1)
            .filter_map(|branch| {
                let parent = self.parent(branch)?;
                let mut encoded = diff::to_branch(parent.document(), branch.document(), branch.from);
                encoded.name.clone_from(&branch.name);
                encoded.of = name(parent);
                Some(encoded)
            })
            .collect();
        scenario
    }

    /// The approximate memory use of all branches, counting shared data once.
    #[cfg(test)]
    fn memory_bytes(&self) -> usize {
        (0..self.branches.len()).map(|index| self.unshared_bytes(index)).sum()
    }

    /// The memory that a branch does not share with the branches before it.
    fn unshared_bytes(&self, index: usize) -> usize {
        let others = self.branches[..index].iter().filter_map(|branch| branch.experiment.as_ref());
        self.branches[index]
            .experiment
            .as_ref()
            .map_or(0, |experiment| unshared_memory_bytes(experiment, others))
    }

    /// Shrinks the inactive branches to fit [`INACTIVE_BUDGET`], and gives the rest of the memory to the
    /// current branch.
    ///
    /// It first drops snapshots of inactive branches. If that is not enough, it evicts them, least recently
    /// used first.
    fn enforce_memory_budget(&mut self) {
        let current = self.current;
        let mut has_dropped_snapshots = false;
        loop {
            let inactive_indices = (0..self.branches.len()).filter(|index| *index != current);
            let inactive_bytes: usize = inactive_indices.map(|index| self.unshared_bytes(index)).sum();
            if inactive_bytes <= INACTIVE_BUDGET {
                return set_memory_budget(self.current_mut(), MEMORY_BUDGET.saturating_sub(inactive_bytes));
            }
            let inactive: Vec<&mut BranchState> = self
                .branches
                .iter_mut()
                .enumerate()
                .filter(|(index, branch)| *index != current && branch.experiment.is_some())
                .map(|(_, branch)| branch)
                .collect();
            if has_dropped_snapshots {
                let Some(oldest) = inactive.into_iter().min_by_key(|branch| branch.last_used) else { return };
                oldest.evict();
            } else {
                let budget_each = INACTIVE_BUDGET / inactive.len().max(1);
                for experiment in inactive.into_iter().filter_map(|branch| branch.experiment.as_mut()) {
                    set_memory_budget(experiment, budget_each);
                }
                has_dropped_snapshots = true;
            }
        }
    }

    /// The truncated name, with a number appended if it is taken.
    fn unique_name(&self, preferred: &str) -> String {
        let base = truncate_name(preferred);
        let numbered = (2..).map(|number| format!("{base} {number}"));
        let mut candidates = std::iter::once(base.clone()).chain(numbered);
        candidates.find(|name| self.index_by_name(name).is_none()).unwrap_or_default()
    }
}

/// The result of [`Branches::edit`].
#[derive(Debug)]
pub struct Edited<R> {
    pub result: R,
    /// The id of the branch that the edit has created, if it had to.
    pub new_branch: Option<u32>,
}

fn truncate_name(name: &str) -> String {
    let start: String = name.chars().take(MAX_GENERATED_NAME_CHARS).collect();
    match start.rsplit_once(' ') {
        Some((words, _)) if start.len() < name.len() => format!("{words}…"),
        _ => start,
    }
}

/// A document's branch as a standalone scenario. Returns `None` if the branch or one of its ancestors does
/// not exist.
pub fn branch_scenario(scenario: &Scenario, name: &str) -> Option<Scenario> {
    let find_branch = |name: &str| scenario.branches.iter().find(|branch| branch.name == name);
    // Walk up to the main branch. The length check stops at a cycle.
    let mut ancestry: Vec<&Branch> = vec![find_branch(name)?];
    while let Some(parent) = ancestry.last().and_then(|branch| branch.of.as_deref()) {
        if ancestry.len() > scenario.branches.len() {
            return None;
        }
        ancestry.push(find_branch(parent)?);
    }
    let mut main = scenario.clone();
    main.branches.clear();
    Some(ancestry.iter().rev().fold(main, |parent, branch| diff::apply_branch(&parent, branch)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::defaults::default_scenario;
    use crate::run::experiment::memory::memory_bytes;
    use netsplit_scenario::{Duration, Fault, Target};

    #[test]
    fn a_long_generated_name_ends_with_a_whole_word() {
        let name = truncate_name("without partition (n2, n3 and n4 are cut off from the other nodes) (3 s)");
        assert_eq!(name, "without partition (n2, n3 and n4 are cut off from the other…");
    }

    #[test]
    fn an_evicted_branch_is_rebuilt_identically() {
        let mut scenario = default_scenario("leader_election", "raft");
        scenario.duration = Duration::from_secs(10);
        let mut tree = Branches::from_experiment(Experiment::open(&scenario).expect("valid"));
        tree.current_mut().seek(8_000_000_000);
        let main_hash = tree.current().trace_hash();
        tree.current_mut().seek(4_000_000_000);
        let mut crash = Fault::new(Duration::default(), "crash");
        crash.target = Target::Role("server".to_owned());
        let Edited { new_branch: id, .. } = tree.edit(|experiment| experiment.inject(crash)).expect("valid");
        assert!(id.is_some());
        tree.current_mut().seek(8_000_000_000);
        let branch_hash = tree.current().trace_hash();
        assert_ne!(main_hash, branch_hash);
        for (id, hash) in [(0, &main_hash), (1, &branch_hash), (0, &main_hash)] {
            let current_id = tree.current_id();
            tree.branches.iter_mut().filter(|branch| branch.id != current_id).for_each(BranchState::evict);
            let cursor = tree.switch(id).expect("valid").expect("the branch exists");
            assert!(tree.current().frontier() < 4_000_000_001 && cursor <= 8_000_000_000);
            tree.current_mut().seek(8_000_000_000);
            assert_eq!(tree.current().trace_hash(), *hash);
        }
        assert_eq!(tree.switch(7), Ok(None));
    }

    #[test]
    fn branches_share_their_past_and_stay_within_the_budget() {
        let mut scenario = default_scenario("load_balancing", "two_choices");
        scenario.duration = Duration::from_secs(600);
        (scenario.workload.mode, scenario.workload.rate) = (netsplit_scenario::Mode::Open, 300.0);
        let mut tree = Branches::from_experiment(Experiment::open(&scenario).expect("valid"));
        tree.current_mut().run_to_event(400_000);
        let bytes_before_fork = tree.memory_bytes();
        let end = tree.current().now();
        tree.current_mut().seek(end / 2);
        tree.fork().expect("below the branch limit");
        // The fork shares most of its snapshots with its parent.
        let (parent, fork) = (tree.unshared_bytes(0), tree.unshared_bytes(1));
        assert!(fork < memory_bytes(tree.current()) / 3 * 2, "{fork} of {}", memory_bytes(tree.current()));
        assert!(
            parent <= INACTIVE_BUDGET && parent <= bytes_before_fork,
            "{parent} and {fork}, was {bytes_before_fork}"
        );
        for _ in 0..12 {
            tree.current_mut().run_to_event(400_000);
            tree.current_mut().seek(end / 2);
            tree.fork().expect("below the branch limit");
        }
        assert_eq!(tree.branches.len(), 14);
        assert!(tree.memory_bytes() <= MEMORY_BUDGET, "{}", tree.memory_bytes());
    }
}
