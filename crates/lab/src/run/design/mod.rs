//! Runs a *design*: a scenario with several *parts* that call each other.
//!
//! A design is one [`Experiment`] with one clock, timeline and trace hash. Its nodes are the processes of all
//! parts, with names such as `db.n1`. [`Experiment::design`] has its statistics and request traces.
//!
//! A part that is an existing system, such as PostgreSQL or Kafka, is a *member*. [`Experiment::part`] replays a
//! member as an experiment of its own, with that system's verdicts, map and board.
//!
//! The page downloads this code only when it opens a design. The rest of the lab therefore enters it only if
//! the scenario is a design, and only through function pointers.

mod build;
mod part;
mod targets;

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use netsplit_protocols::registry::Algorithm;
use netsplit_protocols::systems::design::Category;
use netsplit_scenario::Scenario;
use netsplit_scenario::design::DesignNodes;
use netsplit_sim::declare::{Promise, Settings};

use crate::run::experiment::Experiment;
use crate::run::setup::part_name;
use part::PartRun;

pub(super) use build::build;
pub use netsplit_protocols::systems::design::params::Effect;
pub use netsplit_protocols::systems::design::report::{
    Bottleneck, Diagnosis, Incident, PartStats, Resource, Segment, SegmentKind, Trace, Version, Workers,
};
pub use netsplit_protocols::systems::design::{
    ACKNOWLEDGED_KEPT, Action, CHARGED_ONCE, EXACTLY_ONCE, Ending, FRESH_CACHE, Finding, PAID_SHIPPED, Run,
    Span, SpanKind,
};

/// Calls a function through a pointer that the compiler cannot resolve, which lets `xtask::split` move the function
/// out of the page's main module.
macro_rules! on_demand {
    ($($segment:ident)::+($($argument:expr),*)) => {{
        let function: fn($(on_demand!(@inferred $argument)),*) -> _ = $($segment)::+;
        std::hint::black_box(function)($($argument),*)
    }};
    (@inferred $argument:expr) => { _ };
}
pub(crate) use on_demand;

/// The facts about a design that do not change during a run.
pub(crate) struct Blueprint {
    pub promises: Vec<Promise>,
    nodes: DesignNodes,
    /// In the order of the simulation's members.
    pub members: Vec<MemberSetup>,
}

/// A part that is an existing system.
pub(crate) struct MemberSetup {
    pub name: String,
    pub algorithm: &'static Algorithm,
    settings: Settings,
    /// The part as a stand-alone scenario, without faults or actions.
    scenario: Scenario,
}

/// The state that an experiment has in addition if it runs a design.
#[derive(Clone)]
pub(crate) struct DesignState {
    pub blueprint: Rc<Blueprint>,
    /// The replay of each member, once it has been asked for.
    parts: Vec<RefCell<Option<Box<PartRun>>>>,
}

impl DesignState {
    /// Tells the replays that the run may change from `time` (ns) on.
    pub(super) fn invalidate_from(&mut self, time: u64) {
        for part in self.parts.iter_mut().filter_map(|part| part.get_mut().as_mut()) {
            part.invalidate_from(time);
        }
    }

    /// The memory that the replays use.
    pub(super) fn memory_bytes(&self) -> usize {
        let bytes =
            |part: &RefCell<Option<Box<PartRun>>>| Some(part.borrow().as_ref()?.experiment.memory_bytes());
        self.parts.iter().filter_map(bytes).sum()
    }
}

impl Blueprint {
    /// The index of the member with this name.
    pub(super) fn member_index(&self, name: &str) -> Option<usize> {
        self.members.iter().position(|member| member.name == name)
    }
}

/// A request that succeeded for its user, although a part has since lost its write or its message.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LostRequest {
    /// The request's number, for [`Run::trace`].
    pub request: u32,
    /// The name of the part that lost it.
    pub part: String,
    /// The time at which the loss was detected (ns).
    pub time: u64,
}

/// Designs.
impl Experiment {
    /// The statistics, request traces and findings of a design at the cursor. `None` for a single system.
    #[must_use]
    pub fn design(&self) -> Option<Run<'_>> {
        self.design.as_ref().and_then(|_| Run::of(self.simulation.as_ref()))
    }

    /// The names of the parts that are existing systems, which [`Self::part`] can replay.
    pub fn member_names(&self) -> impl Iterator<Item = &str> {
        let members = self.blueprint().into_iter().flat_map(|blueprint| &blueprint.members);
        members.map(|member| member.name.as_str())
    }

    /// A part that is an existing system, as an experiment of its own. It is as far as [`Self::advance_part`] or
    /// [`Self::run_checker`] has brought it, and never past the cursor.
    ///
    /// Its nodes have their usual names, such as `n1`, and its timeline has only the faults that touch it.
    #[must_use]
    pub fn part(&self, name: &str) -> Option<Ref<'_, Self>> {
        self.part_after(name, 0)
    }

    /// Brings a part toward the cursor, running about `budget_events` of its events at most. Returns whether it
    /// has caught up, which is also the case if [`Self::part`] has no such part.
    pub fn advance_part(&self, name: &str, budget_events: u64) -> bool {
        self.part_after(name, budget_events).is_none_or(|part| part::has_caught_up(&part, self))
    }

    /// The node that a fault on `NAME.leader` would hit if it began now, such as `db.n2`.
    #[must_use]
    pub fn part_leader(&self, name: &str) -> Option<String> {
        let leader =
            on_demand!(Blueprint::leader(self.blueprint()?, self.simulation.as_ref(), name, self.now() + 1))?;
        Some(self.node_name(leader.0))
    }

    pub(crate) fn blueprint(&self) -> Option<&Blueprint> {
        self.design.as_ref().map(|design| &*design.blueprint)
    }

    /// The members whose own guarantees the design reports. A load balancer's guarantees depend on whether its
    /// backends answer, which in a design depends on every part behind it.
    pub(crate) fn graded_members(&self) -> impl Iterator<Item = &str> {
        let members = self.blueprint().into_iter().flat_map(|blueprint| &blueprint.members);
        let graded = members.filter(|member| Category::of(member.algorithm) != Some(Category::Balancer));
        graded.map(|member| member.name.as_str())
    }

    /// Like [`Self::part`], but first runs up to `budget` of its events.
    pub(crate) fn part_after(&self, name: &str, budget: u64) -> Option<Ref<'_, Self>> {
        let design = self.design.as_ref()?;
        let index = design.blueprint.member_index(name)?;
        let cell = &design.parts[index];
        // If the caller still holds this part, it cannot move.
        if let Ok(mut slot) = cell.try_borrow_mut() {
            on_demand!(part::follow(&mut slot, self, index, budget));
        }
        Ref::filter_map(cell.borrow(), |slot| Some(&slot.as_ref()?.experiment)).ok()
    }

    /// Splits an id such as `db.durable` into the part, advanced by up to `budget` events, and its own id.
    pub(crate) fn part_of_check<'a>(&self, id: &'a str, budget: u64) -> Option<(Ref<'_, Self>, &'a str)> {
        let (name, own_id) = id.split_once('.')?;
        Some((self.part_after(name, budget)?, own_id))
    }

    /// The algorithm that runs on a node or a part. That is the instance's, unless the node belongs to a member.
    pub(crate) fn algorithm_at(&self, node: &str) -> &'static Algorithm {
        let member = self.blueprint().and_then(|blueprint| {
            blueprint.member_index(part_name(node)).map(|index| &blueprint.members[index])
        });
        member.map_or(self.instance().algorithm(), |member| member.algorithm)
    }

    /// Advances each part and its checker by about `steps` steps. Returns whether all have caught up.
    pub(super) fn run_part_checkers(&self, steps: u64) -> bool {
        self.design.is_none() || on_demand!(part::run_checkers(self, steps))
    }
}
