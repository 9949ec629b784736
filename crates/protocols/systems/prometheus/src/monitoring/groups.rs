//! Rule groups, and the times at which they are evaluated.
//!
//! Prometheus shifts each target's scrapes and each group's evaluations by a hash of its name (`Target.offset` in
//! `scrape/target.go`, `Group.EvalTimestamp` in `rules/group.go`), so they almost never coincide. That matters, because
//! a range of two scrape intervals holds two samples only between scrapes. Here, scrapes start at multiples of their
//! interval, and the groups are spread over the second half of the time between two scrapes.

use netsplit_promql::{Error, Template};
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::{Config, Rule};

/// The settings of rules that are evaluated together.
#[derive(Clone, Copy, Debug, Default)]
pub struct GroupOptions {
    /// The time between two evaluations, or 0 for [`Config::evaluation_interval`].
    pub interval: Nanos,
    /// The most alerts or series that one rule may produce, or 0 for no limit.
    pub limit: u64,
    /// How far in the past the queries are evaluated.
    pub query_offset: Nanos,
}

/// The optional settings of a [`Rule`].
#[derive(Clone, Debug, Default)]
pub struct RuleOptions {
    /// How long an alert keeps firing after its series has left the result.
    pub keep_firing_for: Nanos,
    /// The labels to add to each series of the result.
    pub labels: Vec<(String, Template)>,
    /// The texts that describe an alert.
    pub annotations: Vec<(String, Template)>,
}

/// A part of a rule that cannot be evaluated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleFailure {
    pub rule: String,
    /// The label or annotation whose template failed, or `None` if the whole rule did.
    pub template: Option<String>,
    pub error: Error,
}

impl RuleFailure {
    pub fn new(rule: &str, template: Option<&str>, error: Error) -> Self {
        Self { rule: rule.to_owned(), template: template.map(str::to_owned), error }
    }
}

pub(crate) struct Group {
    pub options: GroupOptions,
    /// The rules, each as its index in [`Config::rules`].
    pub members: Vec<(u32, RuleOptions)>,
}

/// The times at which a group is evaluated, on Prometheus's clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Schedule {
    pub first: Nanos,
    /// The time between two evaluations.
    pub interval: Nanos,
}

impl Schedule {
    /// Returns the first evaluation that is not before `time`.
    pub fn next(self, time: Nanos) -> Nanos {
        time.saturating_sub(self.first)
            .div_ceil(self.interval)
            .saturating_mul(self.interval)
            .saturating_add(self.first)
    }
}

fn greatest_common_divisor(a: u64, b: u64) -> u64 {
    if b == 0 { a } else { greatest_common_divisor(b, a % b) }
}

impl Config {
    /// Appends rules to [`Self::rules`], as a group.
    pub fn add_group(&mut self, options: GroupOptions, rules: Vec<(Rule, RuleOptions)>) {
        let mut members = Vec::new();
        for (rule, options) in rules {
            members.push((self.rules.len() as u32, options));
            self.rules.push(rule);
        }
        if !members.is_empty() {
            self.groups.push(Group { options, members });
        }
    }

    /// Puts the rules that belong to no group into one with the default settings.
    pub(super) fn group_remaining_rules(&mut self) {
        let mut is_grouped = vec![false; self.rules.len()];
        for group in &mut self.groups {
            group.members.retain(|(rule, _)| (*rule as usize) < is_grouped.len());
            for (rule, _) in &group.members {
                is_grouped[*rule as usize] = true;
            }
        }
        let remaining = (0..).zip(is_grouped).filter(|(_, is_grouped)| !is_grouped);
        let members: Vec<_> = remaining.map(|(rule, _)| (rule, RuleOptions::default())).collect();
        if !members.is_empty() {
            self.groups.push(Group { options: GroupOptions::default(), members });
        }
    }

    pub(super) fn schedule(&self, group: usize) -> Schedule {
        let interval = match self.groups[group].options.interval {
            0 => self.evaluation_interval,
            interval => interval,
        };
        // An offset below this keeps every evaluation clear of the scrapes, even if the two intervals differ.
        let half_gap = greatest_common_divisor(interval, self.scrape_interval) / 2;
        let stagger = half_gap / self.groups.len() as u64 * group as u64;
        Schedule { first: half_gap + stagger - stagger % MILLISECOND, interval }
    }

    /// Iterates over the rules, each with the schedule of its group.
    pub fn scheduled_rules(&self) -> impl Iterator<Item = (&Rule, Schedule)> {
        self.groups.iter().enumerate().flat_map(move |(index, group)| {
            let schedule = self.schedule(index);
            group.members.iter().map(move |(rule, _)| (&self.rules[*rule as usize], schedule))
        })
    }

    /// Identifies an alert's name by the first rule that has it.
    pub(super) fn first_rule_with_same_name(&self, rule: u32) -> u32 {
        let name = &self.rules[rule as usize].name;
        self.rules.iter().position(|other| other.name == *name).map_or(rule, |index| index as u32)
    }
}
