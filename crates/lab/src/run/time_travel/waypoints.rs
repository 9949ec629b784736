//! Temporary copies of the simulation from shortly before the cursor, in runs of user-written code.
//!
//! The snapshots of such a run are large and therefore few, so replaying from one can take seconds. A seek
//! spreads that over many frames, and leaves *waypoints* as it goes. Stepping back and inspecting the latest
//! events then start from a waypoint. Unlike a snapshot, it lacks the recorder's state.

use std::rc::Rc;

use netsplit_sim::Simulation;

use super::replay::Replay;

/// With two, the cursor can move back a little even if it has just passed one.
const MAX_WAYPOINTS: usize = 2;

/// The most recently taken waypoints, oldest first.
#[derive(Clone, Default)]
pub(crate) struct Waypoints {
    list: Vec<Rc<Replay>>,
    /// The interpreter's work since the cursor was at a waypoint or a snapshot.
    pub work: u64,
}

impl Waypoints {
    pub(crate) fn capture(&mut self, simulation: &dyn Simulation, scheduled: usize) {
        if self.list.len() == MAX_WAYPOINTS {
            self.list.remove(0);
        }
        self.list.push(Rc::new(Replay { simulation: simulation.fork(), scheduled }));
        self.work = 0;
    }

    /// The furthest waypoint that satisfies `condition`.
    pub(super) fn latest(&self, condition: impl Fn(&dyn Simulation) -> bool) -> Option<&Replay> {
        let matching = self.list.iter().filter(|waypoint| condition(&*waypoint.simulation));
        matching.max_by_key(|waypoint| waypoint.simulation.events()).map(Rc::as_ref)
    }
}
