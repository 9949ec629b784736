//! [`Program`]: a service's trees of steps as one table, and the choices that each request makes in them.
//!
//! A choice depends only on the request, so a retry or a compensation takes the same steps on any instance.

use std::sync::Arc;

use netsplit_parts::client::ClientConfig;
use netsplit_sim::declare::Settings;
use netsplit_sim::draw;

use crate::endpoint::{Endpoint, Flow};
use crate::message::Order;
use crate::params::{OnFailure, StepConfig, When};
use crate::spec::{Step, Verb};

/// A lookup that missed, and that the next successful step for misses fills.
#[derive(Clone, Copy, Debug)]
pub(super) struct Fill {
    pub step: usize,
    pub key: u64,
    pub lease: u64,
    pub use_fallback: bool,
}

/// The variables of one branch of a request.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Scope {
    pub key: u64,
    /// The source of its random choices.
    pub seed: u64,
    pub is_write: bool,
    pub has_missed: bool,
    pub is_marked: bool,
    /// Whether the last step that ran has failed.
    pub had_error: bool,
    pub fill: Option<Fill>,
    /// The key of the latest cache lookup.
    pub looked_up: u64,
    /// The version of that key that the current step for misses has read.
    pub fetched: Option<u64>,
}

/// A step, a group or an endpoint.
#[derive(Debug)]
pub(super) struct Item {
    pub verb: Verb,
    pub config: StepConfig,
    /// The index of the step, unless it is a group.
    pub step: Option<usize>,
    pub children: Vec<usize>,
    /// Whether its failure counts against its group.
    pub is_required: bool,
    /// Whether it has a step that a failed request must undo or abort.
    pub has_rollback: bool,
}

impl Item {
    /// Returns true if it fetches what a cache did not have.
    pub(super) fn fills_cache(&self) -> bool {
        matches!(self.config.when, When::Miss | When::Marked) && !self.verb.is_lookup()
    }
}

#[derive(Debug)]
pub(crate) struct Program {
    pub(super) steps: Vec<Step>,
    /// The item of each step has that step's index. The groups follow.
    pub(super) items: Vec<Item>,
    /// The item of each endpoint.
    pub(super) roots: Vec<usize>,
    /// The distribution of the keys of repetitions.
    keys: Option<Arc<ClientConfig>>,
    salt: u64,
}

impl Program {
    pub(crate) fn new(
        steps: &[Step],
        endpoints: &[Endpoint],
        keys: Option<Arc<ClientConfig>>,
        salt: u64,
    ) -> Self {
        let item = |(index, step): (usize, &Step)| Item {
            verb: step.verb,
            config: step.config.clone(),
            step: Some(index),
            children: Vec::new(),
            is_required: step.is_required(),
            has_rollback: step.is_compensated() || step.config.two_phase,
        };
        let items = steps.iter().enumerate().map(item).collect();
        let mut program = Self { steps: steps.to_vec(), items, roots: Vec::new(), keys, salt };
        for endpoint in endpoints {
            let root =
                program.add_group(Verb::Sequence, &StepConfig::of(&Settings::default()), &endpoint.flow);
            program.roots.push(root);
        }
        program
    }

    fn add_group(&mut self, verb: Verb, config: &StepConfig, flow: &[Flow]) -> usize {
        let add = |flow: &Flow| match flow {
            Flow::Step(index) => *index,
            Flow::Sequence(config, flow) => self.add_group(Verb::Sequence, config, flow),
            Flow::Parallel(config, flow) => self.add_group(Verb::Parallel, config, flow),
        };
        let children: Vec<usize> = flow.iter().map(add).collect();
        let has_rollback = children.iter().any(|child| self.items[*child].has_rollback);
        let is_required = config.on_failure == OnFailure::Fail;
        let config = config.clone();
        self.items.push(Item { verb, config, step: None, children, is_required, has_rollback });
        self.items.len() - 1
    }

    pub(super) fn scope_of(&self, order: Order) -> Scope {
        let seed = draw::keyed(draw::keyed(self.salt, order.id), order.key);
        Scope { key: order.key, seed, is_write: order.is_write, ..Scope::default() }
    }

    /// Returns how many times an item runs, which is 0 if it does not apply.
    pub(super) fn rounds(&self, item: usize, scope: &Scope) -> u32 {
        let Item { verb, config, .. } = &self.items[item];
        let is_wanted = match config.when {
            When::Always => true,
            When::Read => !scope.is_write,
            When::Write => scope.is_write,
            When::Miss => scope.has_missed && !scope.is_marked,
            When::Marked => scope.is_marked,
            When::Error => scope.had_error,
        };
        let bits = draw::keyed(scope.seed, item as u64);
        if !is_wanted
            || *verb == Verb::Consume
            || !config.owns_key(scope.key)
            || !draw::chance(bits, config.probability)
        {
            return 0;
        }
        config.repeat + draw::below(draw::mix(bits), config.repeat_up_to.saturating_sub(config.repeat) + 1)
    }

    /// Returns true if an item contains a step for misses that comes before any lookup of its own.
    pub(super) fn takes_fill(&self, item: usize) -> bool {
        let item = &self.items[item];
        let mut first = item.children.iter().take_while(|child| self.items[**child].verb != Verb::LookAside);
        item.fills_cache() || first.any(|child| self.takes_fill(*child))
    }

    /// Returns the key and the seed of a repetition, given those of the first one.
    pub(super) fn vary(&self, (key, seed): (u64, u64), item: usize, round: u32) -> (u64, u64) {
        if round == 0 {
            return (key, seed);
        }
        let seed = draw::keyed(seed, u64::from(round) << 32 | item as u64);
        (self.keys.as_ref().map_or(key, |keys| keys.sample_key(seed)), seed)
    }

    /// Lists the step and the key of each call with a compensation that a request makes regardless of its results.
    pub(super) fn add_compensated(&self, item: usize, scope: Scope, calls: &mut Vec<(usize, u64)>) {
        let Item { step, children, has_rollback, .. } = &self.items[item];
        if !has_rollback {
            return;
        }
        for round in 0..self.rounds(item, &scope) {
            let (key, seed) = self.vary((scope.key, scope.seed), item, round);
            calls.extend(step.filter(|step| self.steps[*step].is_compensated()).map(|step| (step, key)));
            for &child in children {
                self.add_compensated(child, Scope { key, seed, ..scope }, calls);
            }
        }
    }

    /// Returns the store from which a miss of the lookup `step` would read `key`.
    pub(super) fn store_behind(&self, root: usize, step: usize, key: u64) -> Option<usize> {
        self.find_read(root, false, &|read| read > step && self.steps[read].config.owns_key(key))
    }

    fn find_read(&self, item: usize, is_on_miss: bool, is_match: &dyn Fn(usize) -> bool) -> Option<usize> {
        let Item { verb, config, step, children, .. } = &self.items[item];
        let is_on_miss = is_on_miss || config.when == When::Miss;
        match *step {
            Some(step) => (is_on_miss && *verb == Verb::Read && is_match(step)).then(|| self.steps[step].to),
            None => children.iter().find_map(|child| self.find_read(*child, is_on_miss, is_match)),
        }
    }
}
