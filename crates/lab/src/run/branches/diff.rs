//! Compares the timelines of two scenarios: finds the first difference, describes the differences, and
//! encodes them as a [`Branch`].
//!
//! A scenario's *timeline* is its faults, actions and operations. In a [`Branch`], `of` names the parent,
//! `from` is the start time, and `keep` says whether the parent's entries from that time on are inherited
//! too. A *chaos entry* is an item in the scenario's fault list that generates random faults.

use netsplit_scenario::{Action, Branch, Duration, Fault, Operation, Scenario};
use netsplit_sim::small;
use netsplit_sim::time::Nanos;

use crate::catalog::declarations::capabilities_of;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::run::timeline::faults::fault_description;

/// A fault, action or operation in a scenario.
trait Entry: PartialEq + Clone {
    fn at(&self) -> u64;
    /// The earliest time at which replacing `self` with `other` can change the run.
    fn diverges_at(&self, other: &Self) -> u64 {
        self.at().min(other.at())
    }
    fn label(&self) -> String;
}

impl Entry for Fault {
    fn at(&self) -> u64 {
        self.at.0
    }
    fn diverges_at(&self, other: &Self) -> u64 {
        let end =
            |fault: &Self| fault.lasts.map_or(u64::MAX, |duration| fault.at.0.saturating_add(duration.0));
        let only_duration_differs = Self { lasts: other.lasts, ..self.clone() } == *other;
        // If only the duration changed, the runs agree until the earlier end. A chaos entry is left out, because its duration is
        // an input to the generator of its faults.
        if only_duration_differs && self.chaos().is_none() {
            end(self).min(end(other))
        } else {
            self.at.0.min(other.at.0)
        }
    }
    fn label(&self) -> String {
        let mut label = fault_description(self);
        // Lowercase the first letter, because the label appears inside a phrase. German capitalizes its nouns.
        if crate::i18n::text::language() != "de"
            && let Some(first_letter) = label.get_mut(..1)
        {
            first_letter.make_ascii_lowercase();
        }
        label
    }
}

impl Entry for Action {
    fn at(&self) -> u64 {
        self.at.0
    }
    fn label(&self) -> String {
        let action = self.kind.replace('_', " ");
        match &self.node {
            Some(node) => translate("branch-action", &[("action", action), ("node", node.clone())]),
            None => action,
        }
    }
}

impl Entry for Operation {
    fn at(&self) -> u64 {
        self.at.0
    }
    fn label(&self) -> String {
        translate("branch-request", &[("client", self.client.clone())])
    }
}

/// The multiset difference of two lists, in their original order.
struct Changes<'a, E> {
    removed: Vec<&'a E>,
    added: Vec<&'a E>,
}

fn changes<'a, E: Entry>(old: &'a [E], new: &'a [E]) -> Changes<'a, E> {
    let mut added: Vec<&E> = new.iter().collect();
    let mut removed = Vec::new();
    for entry in old {
        match added.iter().position(|other| *other == entry) {
            Some(index) => drop(added.remove(index)),
            None => removed.push(entry),
        }
    }
    Changes { removed, added }
}

fn first_list_difference<E: Entry>(old: &[E], new: &[E]) -> Option<u64> {
    let Changes { removed, added } = changes(old, new);
    // A removal and the addition in its place are probably an edit, whose effect may begin later than the entry does.
    let edited = removed.iter().zip(&added).map(|(old_entry, new_entry)| old_entry.diverges_at(new_entry));
    let unpaired = removed.iter().skip(added.len()).chain(added.iter().skip(removed.len()));
    edited.chain(unpaired.map(|entry| entry.at())).min()
}

/// The earliest time at which the two runs can differ, or `None` if their timelines are the same.
pub(crate) fn first_difference(a: &Scenario, b: &Scenario) -> Option<u64> {
    let faults = first_list_difference(&a.faults, &b.faults);
    // A chaos entry's random draws depend on its position among the chaos entries, so changing one can affect
    // them all.
    let chaos_entries = |scenario: &Scenario| -> Vec<Fault> {
        scenario.faults.iter().filter(|fault| fault.chaos().is_some()).cloned().collect()
    };
    let (chaos_a, chaos_b) = (chaos_entries(a), chaos_entries(b));
    let chaos = if chaos_a == chaos_b { None } else { chaos_a.iter().chain(&chaos_b).map(Entry::at).min() };
    let actions = first_list_difference(&a.actions, &b.actions);
    let operations = first_list_difference(&a.operations, &b.operations);
    [faults, chaos, actions, operations].into_iter().flatten().min()
}

/// The earliest time at which the runs of two scenarios can differ, or `None` if they are the same.
pub fn earliest_difference(a: &Scenario, b: &Scenario) -> Option<Nanos> {
    if !same_setup(a, &Scenario { duration: a.duration, ..b.clone() }) {
        return Some(0);
    }
    let earlier_end = (a.duration != b.duration).then_some(a.duration.min(b.duration).0);
    first_difference(a, b).into_iter().chain(earlier_end).min()
}

/// Whether two runs are the same apart from their faults, actions and operations.
pub(crate) fn same_setup(a: &Scenario, b: &Scenario) -> bool {
    a.has_same_system(b)
        && a.seed == b.seed
        && a.workload == b.workload
        && a.network == b.network
        && a.topology == b.topology
        && a.duration == b.duration
}

/// The ids of the messages that describe a removed, a changed and an added entry.
struct Wording {
    removed: &'static str,
    changed: &'static str,
    added: &'static str,
}

const BRANCH_WORDING: Wording =
    Wording { removed: "branch-without", changed: "branch-changed", added: "branch-with" };
const EDIT_WORDING: Wording = Wording { removed: "step-out", changed: "branch-changed", added: "step-in" };

/// Appends a phrase for each entry that was changed, removed or added.
fn describe_list_changes<E: Entry>(old: &[E], new: &[E], wording: &Wording, phrases: &mut Vec<String>) {
    let Changes { mut removed, mut added } = changes(old, new);
    let name = |entry: &E| format!("{} ({})", entry.label(), format_time(entry.at()));
    // A removal and an addition with the same label and time count as one change.
    removed.retain(|entry| {
        let replacement = added.iter().position(|other| name(other) == name(entry));
        if let Some(index) = replacement {
            phrases.push(translate(wording.changed, &[("what", name(added.remove(index)))]));
        }
        replacement.is_none()
    });
    phrases.extend(removed.into_iter().map(|entry| translate(wording.removed, &[("what", name(entry))])));
    phrases.extend(added.into_iter().map(|entry| translate(wording.added, &[("what", name(entry))])));
}

fn describe_timeline_changes(old: &Scenario, new: &Scenario, wording: &Wording, phrases: &mut Vec<String>) {
    describe_list_changes(&old.faults, &new.faults, wording, phrases);
    describe_list_changes(&old.actions, &new.actions, wording, phrases);
    describe_list_changes(&old.operations, &new.operations, wording, phrases);
}

/// Describes how a branch differs from its parent, such as "without crash n1 (5.000 s), with slow n2 (6.000
/// s)".
pub(crate) fn describe_difference(parent: &Scenario, child: &Scenario) -> String {
    let mut phrases = Vec::new();
    describe_timeline_changes(parent, child, &BRANCH_WORDING, &mut phrases);
    phrases.join(", ")
}

/// A short label for an edit in the undo history, such as "crash n2 (1.200 s)". Empty if no relevant
/// difference is found.
pub fn describe_edit(before: &Scenario, after: &Scenario) -> String {
    // Editing a script also moves its later statements and the end of the run.
    if before.has_same_system(after)
        && before.actions != after.actions
        && capabilities_of(after).script.is_some()
    {
        return translate("script-step", &[]);
    }
    let mut phrases = Vec::new();
    // `same_setup` compares seeds too, but a new seed has its own label, so leave the seed out.
    let before_with_new_seed = Scenario { seed: after.seed.clone(), ..before.clone() };
    if before.system.algorithm != after.system.algorithm {
        phrases.push(translate("step-algorithm", &[]));
    } else if !same_setup(&before_with_new_seed, after) {
        phrases.push(translate(if after.is_design() { "step-design" } else { "step-setup" }, &[]));
    } else if before.seed != after.seed {
        phrases.push(translate("step-seed", &[]));
    }
    describe_timeline_changes(before, after, &EDIT_WORDING, &mut phrases);
    if phrases.is_empty() && before.branches != after.branches {
        describe_branch_changes(before, after, &mut phrases);
    }
    if phrases.is_empty() && before.compare != after.compare {
        phrases.push(translate("step-compare", &[]));
    }
    // Keep the label short by naming only the first change and counting the rest.
    match &phrases[..] {
        [] => String::new(),
        [only] => only.clone(),
        [first, rest @ ..] => {
            translate("step-more", &[("what", first.clone()), ("count", rest.len().to_string())])
        }
    }
}

/// The full scenario of every branch in a document, each with its parent's index in the result. The main
/// branch comes first.
fn expand_branches(document: &Scenario) -> Vec<(usize, Scenario)> {
    let mut expanded = vec![(0, Scenario { branches: Vec::new(), ..document.clone() })];
    for branch in &document.branches {
        let parent = document.branches.iter().position(|other| Some(&other.name) == branch.of.as_ref());
        // Add 1 to skip the main branch. The `min` guards against a parent that is listed after its child.
        let parent = parent.map_or(0, |index| index + 1).min(expanded.len() - 1);
        let (_, parent_scenario) = &expanded[parent];
        let scenario = apply_branch(parent_scenario, branch);
        expanded.push((parent, scenario));
    }
    expanded
}

/// Appends phrases for the branches that were edited, added, removed or renamed.
fn describe_branch_changes(before: &Scenario, after: &Scenario, phrases: &mut Vec<String>) {
    let (old, new) = (expand_branches(before), expand_branches(after));
    // Editing a branch can change its generated name, so match branches by position unless their number has
    // changed.
    let same_count = old.len() == new.len();
    let counterpart = |branches: &[Branch], index: usize, name: &str| {
        if same_count { Some(index) } else { branches.iter().position(|other| other.name == name) }
    };
    for (index, branch) in after.branches.iter().enumerate() {
        let (parent, scenario) = &new[index + 1];
        if let Some(old_index) = counterpart(&before.branches, index, &branch.name) {
            let (_, old_scenario) = &old[old_index + 1];
            describe_timeline_changes(old_scenario, scenario, &EDIT_WORDING, phrases);
        } else {
            // Describe a new branch by how it differs from its parent, or else by its name.
            let len_before = phrases.len();
            let (_, parent_scenario) = &new[*parent];
            describe_timeline_changes(parent_scenario, scenario, &EDIT_WORDING, phrases);
            if phrases.len() == len_before {
                phrases.push(translate(EDIT_WORDING.added, &[("what", branch.name.clone())]));
            }
        }
    }
    for (index, branch) in before.branches.iter().enumerate() {
        if counterpart(&after.branches, index, &branch.name).is_none() {
            phrases.push(translate(EDIT_WORDING.removed, &[("what", branch.name.clone())]));
        }
    }
    if phrases.is_empty() {
        phrases.push(translate("step-branch", &[]));
    }
}

/// The full scenario of a branch: the entries that it inherits from `parent`, followed by its own.
pub(crate) fn apply_branch(parent: &Scenario, branch: &Branch) -> Scenario {
    fn merge<E: Entry>(parent_entries: &[E], branch: &Branch, branch_entries: &[E]) -> Vec<E> {
        let inherited = parent_entries.iter().filter(|entry| branch.keep || entry.at() < branch.from.0);
        inherited.chain(branch_entries).cloned().collect()
    }
    Scenario {
        faults: merge(&parent.faults, branch, &branch.faults),
        actions: merge(&parent.actions, branch, &branch.actions),
        operations: merge(&parent.operations, branch, &branch.operations),
        branches: Vec::new(),
        ..parent.clone()
    }
}

/// The inverse of [`apply_branch`]: an unnamed branch that turns `parent` into `child`.
///
/// The branch starts at `from` if possible. It starts earlier if an entry that began before `from` has
/// changed.
pub(crate) fn to_branch(parent: &Scenario, child: &Scenario, from: u64) -> Branch {
    fn uninherited<E: Entry>(parent: &[E], child: &[E], from: u64, keep: bool) -> Vec<E> {
        let inherited =
            if keep { parent.len() } else { parent.iter().filter(|entry| entry.at() < from).count() };
        child.iter().skip(inherited).filter(|entry| entry.at() >= from).cloned().collect()
    }
    let candidate = |from: u64, keep: bool| Branch {
        from: Duration(from),
        keep,
        faults: uninherited(&parent.faults, &child.faults, from, keep),
        actions: uninherited(&parent.actions, &child.actions, from, keep),
        operations: uninherited(&parent.operations, &child.operations, from, keep),
        ..Branch::default()
    };
    let reproduces_child = |branch: &Branch| {
        let result = apply_branch(parent, branch);
        result.faults == child.faults
            && result.actions == child.actions
            && result.operations == child.operations
    };
    let entry_times = |scenario: &Scenario| -> Vec<u64> {
        let faults = scenario.faults.iter().map(Entry::at);
        let actions = scenario.actions.iter().map(Entry::at);
        faults.chain(actions).chain(scenario.operations.iter().map(Entry::at)).collect()
    };
    let mut starts = [entry_times(parent), entry_times(child), vec![from]].concat();
    starts.retain(|start| *start <= from);
    small::sort(&mut starts);
    // Prefer the latest start, and then a branch that keeps the parent's later entries.
    let options = starts.into_iter().rev().flat_map(|start| [(start, true), (start, false)]);
    let best = options.map(|(start, keep)| candidate(start, keep)).find(reproduces_child);
    // A branch that starts at time 0 and inherits nothing always works.
    best.unwrap_or_else(|| candidate(0, false))
}

#[cfg(test)]
mod tests {
    use super::*;

    use netsplit_scenario::Target;

    fn fault(at: u64, kind: &str, node: &str, lasts: Option<u64>) -> Fault {
        let mut fault = Fault::new(Duration::from_secs(at), kind);
        fault.lasts = lasts.map(Duration::from_secs);
        fault.target = Target::Node(node.to_owned());
        fault
    }

    fn with_faults(faults: &[Fault]) -> Scenario {
        Scenario { faults: faults.to_vec(), ..Scenario::new("leader_election", "raft") }
    }

    #[test]
    fn to_branch_and_apply_branch_round_trip() {
        let (a, b) = (fault(2, "crash", "n1", Some(5)), fault(4, "pause", "n2", None));
        let (c, d) = (fault(6, "slow", "n3", Some(1)), fault(3, "cut", "n1", None));
        let lists = [
            vec![],
            vec![a.clone()],
            vec![a.clone(), b.clone()],
            vec![b.clone(), a.clone()],
            vec![a.clone(), b.clone(), c.clone()],
            vec![c.clone(), d.clone(), a.clone()],
            vec![fault(2, "crash", "n1", Some(3)), b.clone(), d],
            vec![a.clone(), a.clone()],
            vec![fault(5, "chaos", "n1", Some(3)), fault(1, "chaos", "n1", Some(3))],
        ];
        let second = 1_000_000_000;
        for (parent, child) in lists
            .iter()
            .flat_map(|parent| lists.iter().map(move |child| (with_faults(parent), with_faults(child))))
        {
            let from = first_difference(&parent, &child).unwrap_or(5 * second);
            assert!(parent != child || first_difference(&parent, &child).is_none());
            let branch = to_branch(&parent, &child, from);
            assert!(branch.faults.iter().all(|fault| fault.at >= branch.from) && branch.from.0 <= from);
            assert_eq!(apply_branch(&parent, &branch).faults, child.faults);
        }
        // Shortening a crash matters only from its new end. Adding a fault matters from its start.
        assert_eq!(
            first_difference(&with_faults(&lists[1]), &with_faults(&[fault(2, "crash", "n1", Some(3))])),
            Some(5 * second)
        );
        assert_eq!(first_difference(&with_faults(&lists[1]), &with_faults(&lists[2])), Some(4 * second));
        let kept = to_branch(&with_faults(&lists[1]), &with_faults(&lists[2]), 4 * second);
        assert!(kept.keep && kept.faults == [b]);
        assert_eq!(
            describe_difference(&with_faults(&lists[1]), &with_faults(&[c])),
            "without crash n1 (2.000 s), with slow node n3 (6.000 s)"
        );
    }

    #[test]
    fn edits_to_branches_are_described() {
        let (a, b) = (fault(2, "crash", "n1", Some(5)), fault(4, "pause", "n2", None));
        let main = with_faults(std::slice::from_ref(&a));
        // Builds a document from the `(name, parent's name, faults)` of each branch.
        let branched = |branches: &[(&str, Option<&str>, &[Fault])]| {
            let mut document = main.clone();
            for (name, parent, faults) in branches {
                let child = with_faults(faults);
                let expanded = expand_branches(&document);
                let parent_index =
                    document.branches.iter().position(|other| Some(other.name.as_str()) == *parent);
                let encoded = to_branch(&expanded[parent_index.map_or(0, |index| index + 1)].1, &child, 0);
                document.branches.push(Branch {
                    name: (*name).into(),
                    of: parent.map(Into::into),
                    ..encoded
                });
            }
            document
        };
        let both = [a.clone(), b.clone()];
        let fork = branched(&[("fork", None, std::slice::from_ref(&a))]);
        let paused = branched(&[("fork", None, &both)]);
        assert_eq!(describe_edit(&main, &fork), "fork");
        assert_eq!(describe_edit(&main, &paused), "pause n2 (4.000 s)");
        assert_eq!(describe_edit(&fork, &paused), "pause n2 (4.000 s)");
        assert_eq!(describe_edit(&paused, &main), "removal of fork");
        // Amending a branch can also change its generated name.
        let amended = branched(&[("shaped", None, &[a.clone(), fault(4, "pause", "n2", Some(1))])]);
        assert_eq!(describe_edit(&paused, &amended), "pause n2 (4.000 s) changed");
        assert_eq!(describe_edit(&paused, &branched(&[("mine", None, &both)])), "branch name change");
        // A nested branch is compared with its own parent.
        let two = branched(&[("fork", None, &both), ("second", Some("fork"), std::slice::from_ref(&b))]);
        assert_eq!(describe_edit(&paused, &two), "removal of crash n1 (2.000 s)");
        // Deleting a branch reparents its children without changing their scenarios.
        let reparented = branched(&[("second", None, std::slice::from_ref(&b))]);
        assert_eq!(describe_edit(&two, &reparented), "removal of fork");
    }

    #[test]
    fn edits_are_described() {
        let (a, b) = (fault(2, "crash", "n1", Some(5)), fault(4, "pause", "n2", None));
        let (none, one, two) =
            (with_faults(&[]), with_faults(std::slice::from_ref(&a)), with_faults(&[a, b]));
        assert_eq!(describe_edit(&none, &one), "crash n1 (2.000 s)");
        assert_eq!(describe_edit(&one, &none), "removal of crash n1 (2.000 s)");
        assert_eq!(
            describe_edit(&one, &with_faults(&[fault(2, "crash", "n1", None)])),
            "crash n1 (2.000 s) changed"
        );
        assert_eq!(describe_edit(&none, &two), "crash n1 (2.000 s), and 1 more");
        assert_eq!(describe_edit(&one, &one), "");
        let seed = Scenario { seed: netsplit_scenario::Seed::Number(9), ..one.clone() };
        assert_eq!(describe_edit(&one, &seed), "seed change");
        let mut setup = seed.clone();
        setup.system.nodes = Some(7);
        assert_eq!(describe_edit(&one, &setup), "settings change");
        setup.system.algorithm = "paxos".to_owned();
        assert_eq!(describe_edit(&one, &setup), "algorithm change");
        let compared = Scenario { compare: Some(netsplit_scenario::Compare::default()), ..one.clone() };
        assert_eq!(describe_edit(&one, &compared), "comparison change");
    }
}
