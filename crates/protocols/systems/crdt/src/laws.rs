//! Checks the algebraic laws of the data types without a network. Each random sequence of updates and merges
//! is replicated by state, by delta and by operation.

use netsplit_sim::draw;
use netsplit_testkit::seeds;

use super::clock::Dot;
use super::settings::{Data, Kind, PlantedBug, Rules};
use super::spec;
use super::state::State;
use super::update::{Edit, Update};

const SITES: usize = 3;
const KEYS: u32 = 2;
const STEPS: usize = 40;
const RUNS: u64 = 2_000;
const KINDS: [Kind; 6] = [
    Kind::PnCounter,
    Kind::GCounter,
    Kind::LwwRegister,
    Kind::MultiValueRegister,
    Kind::AddWinsSet,
    Kind::Rga,
];

struct Draws(u64);

impl Draws {
    fn below(&mut self, bound: u32) -> u32 {
        self.0 = draw::mix(self.0.wrapping_add(0x9e37_79b9_7f4a_7c15));
        draw::below(self.0, bound)
    }

    fn edit(&mut self, kind: Kind) -> Edit {
        match kind.data() {
            Data::Counter if kind != Kind::GCounter && self.below(3) == 0 => {
                Edit::Add(-i64::from(self.below(4)))
            }
            Data::Counter => Edit::Add(i64::from(self.below(4))),
            Data::Register => Edit::Put(1 + u64::from(self.below(5))),
            Data::Set if self.below(3) == 0 => Edit::Remove(1 + u64::from(self.below(3))),
            Data::Set => Edit::Put(1 + u64::from(self.below(3))),
            Data::Text if self.below(4) == 0 => Edit::Delete(self.below(6)),
            Data::Text => Edit::Insert(self.below(6), char::from(b'a' + self.below(26) as u8)),
        }
    }
}

/// Three sites, each with one state per replication mode.
struct World {
    rules: Rules,
    by_state: [State; SITES],
    by_delta: [State; SITES],
    by_operations: [State; SITES],
    deltas: [Vec<State>; SITES],
    acks: [[usize; SITES]; SITES],
    updates: Vec<Update>,
}

fn joined(mut one: State, other: &State, rules: Rules) -> State {
    one.join(other, rules, &mut Vec::new());
    one
}

impl World {
    fn new(kind: Kind, bug: PlantedBug) -> Self {
        Self {
            rules: Rules { kind, broken: bug },
            by_state: Default::default(),
            by_delta: Default::default(),
            by_operations: Default::default(),
            deltas: Default::default(),
            acks: Default::default(),
            updates: Vec::new(),
        }
    }

    fn update(&mut self, site: usize, key: u64, edit: Edit) {
        let kind = self.rules.kind;
        let Some(update) = self.by_state[site].prepare(site as u32, key, edit, kind) else { return };
        assert_eq!(self.by_operations[site].prepare(site as u32, key, edit, kind).as_ref(), Some(&update));
        self.by_state[site].apply(&update, self.rules);
        self.by_operations[site].apply(&update, self.rules);
        let delta = self.by_delta[site].delta(&update, kind);
        self.by_delta[site].join(&delta, self.rules, &mut Vec::new());
        self.deltas[site].push(delta);
        self.updates.push(update);
    }

    /// Syncs one site to another in all three modes.
    fn sync(&mut self, from: usize, to: usize, draws: &mut Draws) {
        let rules = self.rules;
        self.by_state[to] = joined(self.by_state[to].clone(), &self.by_state[from], rules);

        let new = &self.deltas[from][self.acks[from][to]..];
        let group = new.iter().skip(1).fold(new.first().cloned(), |all, delta| {
            Some(joined(all.expect("there is a first"), delta, rules))
        });
        if let Some(group) = group {
            // The delta may be delivered twice.
            for _ in 0..=draws.below(2) {
                if self.by_delta[to].join(&group, rules, &mut Vec::new()) {
                    self.deltas[to].push(group.clone());
                }
            }
            self.acks[from][to] = self.deltas[from].len();
        }

        loop {
            let seen = *self.by_operations[to].seen.vector();
            let sender_context = &self.by_operations[from].seen;
            let is_deliverable = |update: &&Update| {
                sender_context.has(&update.dot)
                    && !update.dot.is_in(&seen)
                    && update.is_deliverable_after(&seen)
            };
            let next: Vec<&Update> = self.updates.iter().filter(is_deliverable).collect();
            if next.is_empty() {
                break;
            }
            let next = next[draws.below(next.len() as u32) as usize];
            self.by_operations[to].apply(next, rules);
        }
    }

    /// Describes the first violated law, if any.
    fn violated_law(&self, site: usize) -> Option<String> {
        let rules = self.rules;
        let kind = self.rules.kind;
        let state = &self.by_state[site];
        let join = |one: &State, other: &State| joined(one.clone(), other, rules);
        let [a, b, c] = &self.by_state;
        let laws = [
            ("joined twice", join(state, state) == *state),
            ("in another order", join(a, b) == join(b, a)),
            ("in other groups", join(&join(a, b), c) == join(a, &join(b, c))),
            ("by delta", self.by_delta[site] == *state),
            ("by operations", self.by_operations[site] == *state),
        ];
        if let Some((law, _)) = laws.iter().find(|(_, holds)| !holds) {
            return Some(format!(
                "{law}: {:?}\n{:?}\n{:?}",
                state, self.by_delta[site], self.by_operations[site]
            ));
        }
        let seen = |key: u64| -> Vec<&Update> {
            let is_seen = |update: &&Update| update.key == key && state.seen.has(&update.dot);
            self.updates.iter().filter(is_seen).collect()
        };
        (0..u64::from(KEYS)).find_map(|key| {
            let expected = spec::value(kind, &seen(key)).expect("specified");
            let value = state.value(key, kind);
            (value != expected).then(|| format!("{value:?} is not {expected:?}"))
        })
    }
}

/// Runs a random sequence of steps. Returns any violated law, and the number of updates.
fn run_sequence(kind: Kind, bug: PlantedBug, seed: u64) -> (Option<String>, usize) {
    let mut world = World::new(kind, bug);
    let mut draws = Draws(draw::mix(seed));
    for _ in 0..STEPS {
        let site = draws.below(SITES as u32) as usize;
        if draws.below(3) > 0 {
            let key = u64::from(draws.below(KEYS));
            let edit = draws.edit(kind);
            world.update(site, key, edit);
        } else {
            let from = (site + 1 + draws.below(SITES as u32 - 1) as usize) % SITES;
            world.sync(from, site, &mut draws);
        }
        if let Some(violation) = world.violated_law(site) {
            return (Some(violation), world.updates.len());
        }
    }
    (None, world.updates.len())
}

#[test]
fn merges_are_commutative_associative_and_idempotent_in_all_modes() {
    let seeds = seeds(500, RUNS);
    let runs = seeds.count;
    for kind in KINDS {
        let mut updates = 0;
        for seed in seeds {
            let (violation, update_count) = run_sequence(kind, PlantedBug::Nothing, seed);
            assert_eq!(violation, None, "{kind:?}, seed {seed}");
            updates += update_count;
        }
        println!("{kind:?}: {runs} courses, {updates} updates");
        assert!(updates > 20 * runs as usize);
    }
}

#[test]
fn planted_bugs_violate_the_laws() {
    let planted_bugs = [
        (Kind::PnCounter, PlantedBug::MergeAddsCounts),
        (Kind::MultiValueRegister, PlantedBug::DropsConcurrentValues),
        (Kind::AddWinsSet, PlantedBug::IgnoresCausalContext),
        (Kind::Rga, PlantedBug::IgnoresConcurrentInserts),
    ];
    for (kind, bug) in planted_bugs {
        let found = (0..200).find(|seed| run_sequence(kind, bug, *seed).0.is_some());
        println!("{bug:?}: seed {found:?}");
        assert!(found.is_some(), "{bug:?}");
    }
}

#[test]
fn dot_order_is_consistent_with_causality() {
    let first = Dot::next(2, &[0; super::clock::SITES]);
    let mut seen = [0; super::clock::SITES];
    seen[2] = 1;
    let second = Dot::next(1, &seen);
    let other = Dot::next(1, &[0; super::clock::SITES]);
    assert!(
        first < second && other < first && first.place() < second.place() && other.place() < first.place()
    );
}
