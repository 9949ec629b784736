//! The input to the layout: a system's scene, and what the engine knows about its nodes and links.

use netsplit_sim::declare::MessageKind;
use netsplit_sim::network::DirectedLink;
use netsplit_sim::scene::overlay::RingOverlay;
use netsplit_sim::scene::{Chip, Machine, Note, Scene, Tone};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Mark;

use crate::shape::{Color, Stroke};

/// The state of a run at one instant, ready to be laid out.
#[derive(Clone, Debug)]
pub struct Snapshot {
    /// The system's scene. Its groups must list every node in `actors` once. Any other node in them has not joined yet,
    /// and its place stays empty.
    pub scene: Scene,
    /// The nodes that are part of the cluster, ordered by id.
    pub actors: Vec<Actor>,
    /// The links that are in use or affected by a fault.
    pub links: Vec<Link>,
    pub partitions: Vec<Partition>,
    /// Whether hues identify shards instead of terms.
    pub hues_are_shards: bool,
    /// Renders a text from the scene in the user's language.
    pub translate: fn(&str) -> String,
    /// Whether it has been [simplified for a figure](Self::simplify_for_figure).
    pub(crate) is_figure: bool,
    /// The cards that stand for several nodes.
    pub(crate) shared_cards: Vec<Actor>,
    /// The nodes that share a card, each with the id of that card.
    pub(crate) stand_ins: Vec<(u32, u32)>,
    /// For each phase of a queue board, the length of the longest queue in the run that this one is compared with.
    pub(crate) compared_queues: Vec<u64>,
}

/// Returns the id of the card or circle that stands for a node.
pub(crate) fn stand_in(stand_ins: &[(u32, u32)], node: u32) -> u32 {
    stand_ins.iter().find(|(member, _)| *member == node).map_or(node, |(_, card)| *card)
}

impl Default for Snapshot {
    fn default() -> Self {
        Self {
            scene: Scene::default(),
            actors: Vec::new(),
            links: Vec::new(),
            partitions: Vec::new(),
            hues_are_shards: false,
            translate: str::to_owned,
            is_figure: false,
            shared_cards: Vec::new(),
            stand_ins: Vec::new(),
            compared_queues: Vec::new(),
        }
    }
}

/// Two snapshots are equal if they give the same picture in one language.
impl PartialEq for Snapshot {
    fn eq(&self, other: &Self) -> bool {
        (&self.actors, &self.scene, &self.links, &self.partitions, self.hues_are_shards)
            == (&other.actors, &other.scene, &other.links, &other.partitions, other.hues_are_shards)
            && self.compared_queues == other.compared_queues
    }
}

impl Snapshot {
    /// Returns the node with this id, unless it is absent.
    pub fn actor(&self, id: u32) -> Option<&Actor> {
        self.actors.binary_search_by_key(&id, |actor| actor.id).ok().map(|index| &self.actors[index])
    }

    /// Renders a text from the scene in the user's language.
    pub fn text(&self, text: &str) -> String {
        (self.translate)(text)
    }

    /// Draws `card` in place of all `members`, and leads their lines and messages to it. The card has the id of one of
    /// them, and the scene's groups must list none of the others.
    pub fn stack(&mut self, card: Actor, members: &[u32]) {
        self.stand_ins.extend(members.iter().map(|member| (*member, card.id)));
        for mut link in std::mem::take(&mut self.links) {
            link.ends = DirectedLink {
                from: stand_in(&self.stand_ins, link.ends.from),
                to: stand_in(&self.stand_ins, link.ends.to),
            };
            if link.ends.from != link.ends.to && !self.links.contains(&link) {
                self.links.push(link);
            }
        }
        for mut flow in std::mem::take(&mut self.scene.flows) {
            [flow.from, flow.to] = [flow.from, flow.to].map(|node| stand_in(&self.stand_ins, node));
            if !self.scene.flows.contains(&flow) {
                self.scene.flows.push(flow);
            }
        }
        self.shared_cards.push(card);
    }

    /// Prepares a picture that is wide and low. If all servers are in one box, that box says nothing and is left out.
    pub fn simplify_for_figure(&mut self) {
        self.is_figure = true;
        let mut boxes =
            self.scene.columns.iter_mut().filter(|group| !group.label.is_empty() || !group.groups.is_empty());
        if let (Some(only), None) = (boxes.next(), boxes.next())
            && only.groups.is_empty()
            && only.stripes.is_empty()
        {
            only.label.clear();
        }
    }

    /// Returns whether another node's card stands for this one.
    pub fn is_stacked(&self, node: u32) -> bool {
        stand_in(&self.stand_ins, node) != node
    }

    /// Returns the ring of identifiers, if the map is one.
    pub fn ring_overlay(&self) -> Option<&RingOverlay> {
        self.scene.topology.as_ref()?.ring.as_deref()
    }

    pub(crate) fn is_crashed(&self, node: u32) -> bool {
        self.actor(node).is_some_and(|actor| actor.status == Status::Crashed)
    }

    pub(crate) fn is_client(&self, node: u32) -> bool {
        self.actor(node).is_some_and(|actor| actor.is_client)
    }

    pub(crate) fn machine(&self, node: u32) -> Option<&Machine> {
        self.scene.machines.iter().find(|machine| machine.node == node)
    }

    /// Returns whether a cut link or a partition keeps messages from getting from `a` to `b`.
    pub(crate) fn is_cut(&self, a: u32, b: u32) -> bool {
        self.partitions.iter().any(|partition| partition.separates(a, b))
            || self.links.iter().any(|link| match link.state {
                LinkState::Cut => link.joins(a, b),
                LinkState::OneWayCut => link.ends == DirectedLink::new(a, b),
                _ => false,
            })
    }

    /// Returns whether a partition has left a node on a smaller side.
    pub(crate) fn is_cut_off(&self, node: u32) -> bool {
        self.partitions.iter().any(|partition| {
            let own = partition.side_of(node).map(|side| partition.sides[side].len());
            own.is_some_and(|own| partition.sides.iter().any(|side| side.len() > own))
        })
    }

    /// Returns whether there are servers among these nodes, and all of them have crashed.
    pub(crate) fn are_all_crashed(&self, nodes: &[u32]) -> bool {
        let mut servers =
            nodes.iter().filter_map(|id| self.actor(*id)).filter(|actor| !actor.is_client).peekable();
        servers.peek().is_some() && servers.all(|actor| actor.status == Status::Crashed)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Status {
    #[default]
    Up,
    /// Frozen, with its memory intact.
    Paused,
    Crashed,
}

/// A node as it is displayed. Its own texts are already translated.
#[derive(Clone, Debug, PartialEq)]
pub struct Actor {
    pub id: u32,
    /// The same as `id`, except that a twin has the number of its original.
    pub identity: u32,
    /// The name, such as "b1".
    pub name: String,
    /// The kind, such as "Broker".
    pub kind: String,
    pub state: Note,
    pub status: Status,
    /// Whether a fault other than a crash or a pause affects the node. The state names it.
    pub is_impaired: bool,
    /// The marker, such as a leader's crown.
    pub mark: Mark,
    pub hue: u32,
    /// The remaining fraction of a timer.
    pub timer: Option<f32>,
    pub is_client: bool,
    /// Whether the node is drawn as a card instead of a circle.
    pub is_card: bool,
    /// The things that it holds.
    pub chips: Vec<Chip>,
    /// The area of its circle as a percentage of the largest possible one, if that stands for a quantity. For
    /// a card, it says how full its buffer is.
    pub size: Option<u8>,
    /// That quantity, such as "30%".
    pub quantity: String,
    /// The number of requests in its queue.
    pub queued: u64,
}

impl Actor {
    /// Whether its timer is a deadline that something is waiting for, as opposed to a routine timeout.
    pub fn is_counting_down(&self) -> bool {
        self.timer.is_some() && self.state.tone == Tone::Warning
    }

    pub(crate) fn timer_stroke(&self) -> Stroke {
        if self.is_counting_down() { Color::WARNING.stroke(3.0) } else { Color::STRONG_LINE.stroke(2.0) }
    }

    /// Creates a running server without a kind or a state.
    pub fn new(id: u32, name: String) -> Self {
        Self {
            id,
            identity: id,
            name,
            kind: String::new(),
            state: Note::default(),
            status: Status::Up,
            is_impaired: false,
            mark: Mark::None,
            hue: 0,
            timer: None,
            is_client: false,
            is_card: false,
            chips: Vec::new(),
            size: None,
            quantity: String::new(),
            queued: 0,
        }
    }

    /// Returns the kind and the name, such as "Broker b1".
    pub fn title(&self) -> String {
        format!("{} {}", self.kind, self.name).trim_start().to_owned()
    }

    /// Returns the title and the state, for a screen reader.
    pub fn description(&self) -> String {
        format!("{}: {}", self.title(), self.state.text).trim_end_matches([':', ' ']).to_owned()
    }

    pub(crate) fn has_fault(&self) -> bool {
        self.status != Status::Up || self.is_impaired
    }

    pub(crate) fn has_crown(&self) -> bool {
        self.status != Status::Crashed && matches!(self.mark, Mark::Leader | Mark::LeaderInDoubt)
    }
}

/// Why a link is drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkState {
    /// It has recently carried a message.
    Busy,
    /// It has recently lost a message, because its receiver is down or cut off.
    Losing,
    Cut,
    /// A fault with this translated name slows it down or damages its traffic.
    Degraded(String),
    /// A fault blocks the messages from its first end to its second, but not those in the other direction.
    OneWayCut,
}

impl LinkState {
    pub(crate) fn is_fault(&self) -> bool {
        matches!(self, Self::Cut | Self::OneWayCut | Self::Degraded(_))
    }
}

/// A link between two nodes. Its direction matters only if it is cut one way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub ends: DirectedLink,
    pub state: LinkState,
}

impl Link {
    /// Returns whether the link connects these two nodes.
    pub fn joins(&self, a: u32, b: u32) -> bool {
        self.ends.joins(a, b)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Partition {
    /// The fault's index in the scenario.
    pub fault: usize,
    pub sides: Vec<Vec<u32>>,
}

impl Partition {
    /// Returns whether two nodes are on different sides. A node that is on no side reaches all of them.
    pub fn separates(&self, a: u32, b: u32) -> bool {
        self.side_of(a).zip(self.side_of(b)).is_some_and(|(a, b)| a != b)
    }

    pub(crate) fn side_of(&self, node: u32) -> Option<usize> {
        self.sides.iter().position(|side| side.contains(&node))
    }
}

/// A message in a figure or a still picture.
#[derive(Clone, Debug)]
pub struct InFlight {
    pub ends: DirectedLink,
    /// The time at which it was first sent.
    pub sent: Nanos,
    /// How far it has traveled, from 0 to 1.
    pub progress: f64,
    pub kind: MessageKind,
    /// The translated name of its kind.
    pub name: String,
    /// The value that it carries, such as "x = 4", or empty.
    pub value: String,
    /// Whether it has stopped without arriving.
    pub is_lost: bool,
}
