//! The user's choices for a search: the guarantee, the faults, the starting point and the number of runs.

use netsplit_lab::batch::search::{self, DEFAULT_RUNS, Goal, Interleavings, Query};
use netsplit_lab::i18n::labels;
use netsplit_lab::i18n::text::{lookup, translate};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::{Experiment, Nanos};

/// The choices for "Stop after".
pub const RUN_LIMITS: [u64; 4] = [100, 1000, DEFAULT_RUNS, 100_000];

/// The kinds of fault that share a checkbox, with the message id of its label.
const FAULT_GROUPS: [(&str, &[&str]); 11] = [
    ("find-crashes", &["crash", "restart", "unsynced_lost"]),
    ("find-partitions", &["partition", "one_way", "cut", "flap"]),
    ("find-losses", &["loss", "drop_message"]),
    ("find-duplicates", &["duplicate", "duplicate_message"]),
    ("find-delays", &["latency", "reorder", "bandwidth", "delay_message"]),
    ("find-clocks", &["clock_offset", "clock_drift", "clock_jump"]),
    ("find-pauses", &["pause", "slow"]),
    ("find-disks", &["disk_stalled", "disk_full"]),
    ("fault-disk-lost", &["disk_lost"]),
    ("find-traffic", &["traffic_spike", "hot_key"]),
    ("twins-search", &["byzantine", "too_many_byzantine"]),
];

/// A guarantee that a search can try to violate.
pub struct Target {
    pub goal: Goal,
    /// The guarantee in plain words, such as "No acknowledged write is lost".
    pub statement: String,
}

impl Target {
    /// Returns the guarantee's technical name, such as "Durability", or its statement if it has no such name.
    pub fn name(&self) -> &String {
        if self.goal.has_name { &self.goal.title } else { &self.statement }
    }
}

/// A checkbox for one or more kinds of fault.
#[derive(Clone)]
pub struct FaultChoice {
    pub label: String,
    pub kinds: Vec<&'static str>,
    /// Whether these faults can break an assumption of the selected guarantee.
    pub is_outside: bool,
    /// Whether a search for the selected guarantee uses these faults unless the user decides otherwise.
    is_default: bool,
    pub is_allowed: bool,
}

/// The choices for the next search.
pub struct SearchForm {
    pub targets: Vec<Target>,
    /// The index of the selected target. `None` selects everything that the system guarantees.
    pub selected: Option<usize>,
    pub faults: Vec<FaultChoice>,
    /// The cursor's time, unless the cursor is at the start or the end of the run.
    pub now: Option<Nanos>,
    /// Whether to keep the run up to `now`.
    pub starts_now: bool,
    pub run_limit: u64,
    /// Present if the search reorders a script's statements instead of adding faults.
    pub interleavings: Option<Interleavings>,
    /// The kinds of fault that can affect the scenario.
    kinds: Vec<&'static str>,
}

impl SearchForm {
    /// Creates the form for `scenario`, which `experiment` is running, and selects its first guarantee. For a script, it
    /// selects everything.
    pub fn new(scenario: &Scenario, experiment: &Experiment) -> Self {
        let target = |goal: Goal| {
            let statement = lookup(&format!("find-goal-{}", goal.id))
                .or_else(|| labels::promise_outcome(experiment.instance().algorithm(), &goal.id, true));
            Target { statement: statement.unwrap_or_else(|| goal.title.clone()), goal }
        };
        let interleavings = Interleavings::of(scenario);
        let mut form = Self {
            targets: search::goals(scenario).unwrap_or_default().into_iter().map(target).collect(),
            selected: None,
            faults: Vec::new(),
            now: None,
            starts_now: false,
            run_limit: DEFAULT_RUNS,
            interleavings,
            kinds: if interleavings.is_some() { Vec::new() } else { search::fault_kinds(scenario) },
        };
        form.select(form.targets.iter().position(|target| target.goal.declared && interleavings.is_none()));
        form
    }

    /// Returns the label of the choice that attacks everything.
    pub fn everything_label(&self) -> String {
        translate(
            if self.interleavings.is_some() { "interleavings-everything" } else { "find-everything" },
            &[],
        )
    }

    /// Returns the number of different runs that there are to try, or `u64::MAX` if there is no known limit.
    pub fn seed_limit(&self) -> u64 {
        self.interleavings.and_then(|interleavings| interleavings.count).unwrap_or(u64::MAX)
    }

    /// Returns the guarantees that the search attacks.
    fn selected_goals(&self) -> Vec<&Goal> {
        let goals = self.targets.iter().map(|target| &target.goal);
        match self.selected {
            Some(index) => goals.skip(index).take(1).collect(),
            None => goals.filter(|goal| goal.promised).collect(),
        }
    }

    /// Selects a target, and allows exactly the faults that are within its assumptions.
    pub fn select(&mut self, target: Option<usize>) {
        self.selected = target;
        let goals = self.selected_goals();
        let is_within = |kind: &str| goals.iter().any(|goal| goal.faults.iter().any(|within| within == kind));
        // A property that is not guaranteed has no assumptions.
        let is_promised = goals.iter().any(|goal| goal.promised);
        let mut faults = Vec::new();
        for (label_id, group) in FAULT_GROUPS {
            let kinds = group.iter().copied().filter(|kind| self.kinds.contains(kind));
            let (within, outside): (Vec<_>, Vec<_>) = kinds.partition(|kind| is_within(kind));
            // If an assumption excludes only part of a group, that part gets its own checkbox.
            let group_label = translate(label_id, &[]);
            let outside_label = if within.is_empty() { group_label.clone() } else { list_kinds(&outside) };
            for (label, kinds, is_default) in [(group_label, within, true), (outside_label, outside, false)] {
                if !kinds.is_empty() {
                    let is_outside = is_promised && !is_default;
                    faults.push(FaultChoice { label, kinds, is_outside, is_default, is_allowed: is_default });
                }
            }
        }
        self.faults = faults;
    }

    /// Returns whether the user has allowed a fault that can break an assumption.
    pub fn is_outside_assumptions(&self) -> bool {
        self.faults.iter().any(|choice| choice.is_allowed && choice.is_outside)
    }

    /// Returns the selected guarantee's assumptions. The list is empty if all guarantees are selected.
    pub fn assumptions(&self) -> &[String] {
        self.selected.map_or(&[], |index| &self.targets[index].goal.assuming)
    }

    /// Returns the target with this guarantee's id.
    pub fn target(&self, promise: &str) -> Option<&Target> {
        self.targets.iter().find(|target| target.goal.id == promise)
    }

    /// Converts the choices to a query.
    pub fn query(&self) -> Query {
        let allowed = self.faults.iter().filter(|choice| choice.is_allowed);
        let mut query = Query {
            promise: self.selected.map(|index| self.targets[index].goal.id.clone()),
            ..Query::default()
        };
        // Without a list, the search suits the faults to each guarantee, as `netsplit find` does.
        if self.faults.iter().any(|choice| choice.is_allowed != choice.is_default) {
            query.faults =
                Some(allowed.flat_map(|choice| &choice.kinds).map(|&kind| kind.to_owned()).collect());
        }
        query.outside_assumptions = self.is_outside_assumptions();
        query.from = Some(self.now.filter(|_| self.starts_now).unwrap_or(0));
        query
    }
}

fn list_kinds(kinds: &[&str]) -> String {
    kinds.iter().map(|kind| labels::fault(kind)).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use netsplit_lab::catalog::declarations::catalog;
    use netsplit_lab::default_scenario;

    use super::*;

    fn raft_form() -> SearchForm {
        let scenario = default_scenario("leader_election", "raft");
        SearchForm::new(&scenario, &Experiment::open(&scenario).expect("valid"))
    }

    #[test]
    fn every_type_of_fault_has_a_checkbox() {
        for fault in netsplit_lab::FaultType::ALL {
            assert!(FAULT_GROUPS.iter().any(|(_, kinds)| kinds.contains(&fault.id())), "{fault:?}");
        }
    }

    #[test]
    fn every_kind_of_fault_is_in_one_group() {
        for fault in &catalog().faults {
            let groups = FAULT_GROUPS.iter().filter(|(_, kinds)| kinds.contains(&fault.kind.as_str()));
            assert_eq!(groups.count(), 1, "{}", fault.kind);
        }
    }

    #[test]
    fn the_default_faults_are_within_the_assumptions() {
        let mut form = raft_form();
        let goal = &form.targets[form.selected.expect("Raft has guarantees")].goal;
        for choice in &form.faults {
            assert!(
                choice.kinds.iter().all(|kind| goal.faults.contains(&kind.to_string()) == choice.is_allowed)
            );
        }
        assert_eq!((form.query().faults, form.query().outside_assumptions), (None, false));

        let disk_loss =
            form.faults.iter_mut().find(|choice| choice.kinds == ["disk_lost"]).expect("a choice");
        assert!(disk_loss.is_outside && !disk_loss.is_allowed);
        disk_loss.is_allowed = true;
        let query = form.query();
        assert!(query.outside_assumptions && query.faults.expect("a list").contains(&"disk_lost".to_owned()));
        form.select(form.selected);
        assert!(!form.query().outside_assumptions);
    }

    #[test]
    fn a_search_starts_at_the_cursor_only_on_request() {
        let mut form = raft_form();
        form.now = Some(7);
        assert_eq!(form.query().from, Some(0));
        form.starts_now = true;
        assert_eq!(form.query().from, Some(7));
    }
}
