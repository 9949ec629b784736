//! The inputs from which a system builds its scene.

use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};

use super::{BoardKind, Counter};
use crate::NodeId;
use crate::core::Core;
use crate::history::{Key, StoredValue};
use crate::node::{Action, NodeStatus};
use crate::time::Nanos;

/// The engine's state, and what the viewer wants to see. Unlike a node, a scene may use true time and the
/// state of the network.
#[derive(Clone, Copy)]
pub struct SceneContext<'a> {
    /// The engine's state.
    pub core: &'a Core,
    /// The board that the story asks for. A system that lacks it shows its usual one.
    pub board: Option<BoardKind>,
    /// Whether the run is a story, whose picture must keep showing what its captions say.
    pub is_story: bool,
    /// The ids in the spotlight. A board that shows only some keys or partitions should include these.
    pub subjects: &'a [String],
    /// The id of the element that the user has selected on the board. It may no longer exist.
    pub selected: Option<&'a str>,
    /// The number of acknowledged writes that have been lost, if the system has the series `lost_writes`.
    pub lost_writes: u64,
    /// Those writes.
    pub lost_values: &'a [(Key, StoredValue)],
    /// In a story, or if a script drives the system, the actions that are still to come, in order.
    pub upcoming_actions: &'a [&'a Action],
}

impl<'a> SceneContext<'a> {
    /// Creates a context for the system's usual board, without a spotlight.
    pub fn new(core: &'a Core) -> Self {
        Self {
            core,
            board: None,
            is_story: false,
            subjects: &[],
            selected: None,
            lost_writes: 0,
            lost_values: &[],
            upcoming_actions: &[],
        }
    }

    /// Returns the true time.
    pub fn now(&self) -> Nanos {
        self.core.now
    }

    /// Converts a node's elapsed time to true time, ignoring drift.
    pub fn true_time(&self, node: u32, elapsed: Nanos) -> Nanos {
        (self.now() + elapsed).saturating_sub(self.status(node).elapsed)
    }

    /// Returns a node's name, such as "n1".
    pub fn name(&self, node: u32) -> &'a str {
        &self.core.meta[node as usize].name
    }

    /// Returns a node's clocks and load.
    pub fn status(&self, node: u32) -> NodeStatus {
        self.core.status(NodeId(node))
    }

    /// Returns whether a node is part of the cluster, running or not.
    pub fn is_present(&self, node: u32) -> bool {
        !self.core.nodes[node as usize].absent
    }

    /// Returns whether a node's process exists, although it may be paused.
    pub fn is_up(&self, node: u32) -> bool {
        self.core.nodes[node as usize].up
    }

    /// Returns whether a node is up and not paused.
    pub fn is_running(&self, node: u32) -> bool {
        self.is_up(node) && !self.core.nodes[node as usize].paused()
    }

    /// Returns whether both nodes are running and the link from one to the other is not cut.
    pub fn can_reach(&self, from: u32, to: u32) -> bool {
        self.is_running(from) && self.is_running(to) && !self.core.is_cut(NodeId(from), NodeId(to))
    }

    /// Returns how often any node has [counted](crate::node::Context::count_for_scene) this name during the run.
    pub fn total(&self, name: &'static str) -> u64 {
        self.core.scene_totals.get(&name).copied().unwrap_or(0)
    }

    /// Creates a counter such as "1 of 3, 2 down". A replica that is down cannot serve its data, so it does not count as current.
    pub fn replica_counter(&self, label: String, replicas: impl Iterator<Item = ReplicaState>) -> Counter {
        let (mut current, mut down, mut total) = (0, 0, 0);
        for ReplicaState { node, is_current } in replicas {
            current += u64::from(is_current && self.is_up(node));
            down += u64::from(!self.is_up(node));
            total += 1;
        }
        let counter = Counter::part(label, current, total);
        if down == 0 {
            counter
        } else {
            counter.unit(crate::text!("scene-of-with-down", total = total, down = down))
        }
    }

    /// Returns whether the story asks for this board.
    pub fn wants(&self, board: BoardKind) -> bool {
        self.board == Some(board)
    }

    /// Returns whether the spotlight is on this id.
    pub fn is_subject(&self, id: &str) -> bool {
        self.subjects.iter().any(|subject| subject == id)
    }
}

/// Whether one replica has the current data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicaState {
    pub node: u32,
    pub is_current: bool,
}

/// State that a node keeps only for its scene, such as the entries that it last truncated. It is left out of
/// hashes and comparisons, so the protocol must never read it. Keep it small, because snapshots copy it.
/// A crash erases it, unless [`Node::keep_display_state`](crate::Node::keep_display_state) copies it.
#[derive(Clone, Copy, Debug, Default)]
pub struct DisplayOnly<T>(T);

impl<T> DisplayOnly<T> {
    pub const fn new(state: T) -> Self {
        Self(state)
    }

    pub fn into_inner(self) -> T {
        self.0
    }
}

impl<T> Deref for DisplayOnly<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> DerefMut for DisplayOnly<T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.0
    }
}

impl<T> Hash for DisplayOnly<T> {
    fn hash<H: Hasher>(&self, _state: &mut H) {}
}

impl<T> PartialEq for DisplayOnly<T> {
    fn eq(&self, _other: &Self) -> bool {
        true
    }
}

impl<T> Eq for DisplayOnly<T> {}
