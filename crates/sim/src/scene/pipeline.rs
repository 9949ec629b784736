//! Boards on which work moves from left to right: queues and dataflows.

use super::{Chip, Fill, Header, Note};
use crate::view::Hue;

/// One step of a [`Queue`] or a [`Dataflow`], drawn as a column.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Phase<T> {
    /// The name, such as "Ready", and a remark, such as a count.
    pub header: Header,
    /// The width, relative to the other phases.
    pub weight: u32,
    /// The trays or tasks, from top to bottom.
    pub items: Vec<T>,
    /// In a [`Dataflow`], a label above the edges that lead to this phase. It is dropped if space is short.
    pub input: String,
}

impl<T> Phase<T> {
    /// Creates a phase with a weight of 1.
    pub fn new(header: Header, items: Vec<T>) -> Self {
        Self { header, weight: 1, items, input: String::new() }
    }

    setters!([input: String], [weight: u32]);
}

/// Trays that hold one square per message or request.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Queue {
    /// The title, such as "Where the messages are".
    pub title: String,
    /// A remark after the title.
    pub subtitle: String,
    /// The id of a message that states the scale, such as "one square is { $count } messages".
    pub scale: &'static str,
    pub phases: Vec<Phase<Tray>>,
}

impl Queue {
    /// Creates a board.
    pub fn new(title: String, scale: &'static str, phases: Vec<Phase<Tray>>) -> Self {
        Self { title, subtitle: String::new(), scale, phases }
    }

    setters!([subtitle: String], []);
}

/// A place where messages or requests wait.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Tray {
    /// The tray's name, which may be empty if it is alone in its phase.
    pub header: Header,
    /// The contents.
    pub contents: Vec<TrayContents>,
    /// A remark inside the tray, such as "40 waiting" or "empty". Its tone colors the tray's border.
    pub note: Note,
}

impl Tray {
    pub fn new(header: Header) -> Self {
        Self { header, ..Self::default() }
    }

    /// Adds `count` squares.
    #[must_use]
    pub fn with(mut self, count: u64, hue: u32, fill: Fill) -> Self {
        self.contents.push(TrayContents { count, hue, fill });
        self
    }

    setters!([note: Note], []);
}

/// The items of a [`Tray`] that look alike.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TrayContents {
    pub count: u64,
    pub hue: Hue,
    pub fill: Fill,
}

/// Tasks and their dependencies.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Dataflow {
    /// The title, such as "Query 17".
    pub title: String,
    /// A remark after the title.
    pub(crate) subtitle: String,
    pub phases: Vec<Phase<Chip>>,
    /// The dependencies.
    pub edges: Vec<Edge>,
}

impl Dataflow {
    /// Creates a board.
    pub fn new(title: String, phases: Vec<Phase<Chip>>, edges: Vec<Edge>) -> Self {
        Self { title, subtitle: String::new(), phases, edges }
    }

    setters!([subtitle: String], []);
}

/// A dependency between two tasks of a [`Dataflow`].
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Edge {
    /// The task that produces the data.
    pub from: TaskIndex,
    /// The task that needs it.
    pub to: TaskIndex,
    /// Whether the data has arrived. Otherwise the line is dotted.
    pub delivered: bool,
}

impl Edge {
    pub fn new(from: TaskIndex, to: TaskIndex, delivered: bool) -> Self {
        Self { from, to, delivered }
    }
}

/// The place of a task in a [`Dataflow`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct TaskIndex {
    pub phase: usize,
    /// The index among the phase's tasks.
    pub index: usize,
}
