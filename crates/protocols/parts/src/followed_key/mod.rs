//! Lets the scene of a sharded or leaderless system follow one key.
//!
//! The system says which nodes hold a key, and [`FollowedKey::choose`] takes the first of these that exists:
//!
//! 1. The key that a story's spotlight names, as in `key-x`.
//! 2. The key that the user has selected on the board, until the next manual operation.
//! 3. The key of the latest manual operation. A story that has had none yet uses its first.
//! 4. A key that the latest fault affects. It depends only on the faults that have begun, so it stays when they heal.
//! 5. The workload's first key.
//!
//! A coordinator that keeps a [`RequestLog`] also gets the lines and the quorum of the key's latest request.

mod choice;
mod requests;
mod ring_walk;

use netsplit_sim::scene::{Chip, Fill, Flow, FlowKind, Marker, Note, Scene, SceneContext, Tone};
use netsplit_sim::text;

use crate::client::Client;
use crate::names::format_key;
use choice::Choice;
pub use requests::{RequestId, RequestKind, RequestLog, RequestStatus, TrackedRequest};

/// The key that a scene follows.
pub struct FollowedKey<'a> {
    pub key: u64,
    /// The nodes that hold it.
    pub holders: Vec<u32>,
    /// Whether the picture should single it out. That is so except in a story that is about no particular key.
    pub is_featured: bool,
    choice: Choice,
    context: &'a SceneContext<'a>,
}

impl<'a> FollowedKey<'a> {
    /// Chooses the key. `holders_of` should include the nodes that are down.
    pub fn choose(
        context: &'a SceneContext<'a>,
        clients: &[(usize, &Client)],
        holders_of: &dyn Fn(u64) -> Vec<u32>,
    ) -> Self {
        let key_count = clients.first().map_or(1, |(_, client)| client.config().workload.keys);
        let choice = Choice::new(context, key_count, holders_of);
        let key = choice.requested.unwrap_or(choice.automatic);
        let is_featured = choice.requested.is_some() || !context.is_story;
        Self { key, holders: holders_of(key), is_featured, choice, context }
    }

    /// Returns whether the key is featured, and this node holds it.
    pub fn is_featured_on(&self, node: u32) -> bool {
        self.is_featured && self.holders.contains(&node)
    }

    /// Offers the user a few keys to follow, unless there is only one.
    pub fn offer_choices(&self, scene: &mut Scene) {
        let chip = |key: &u64| {
            let fill = if self.is_featured && *key == self.key { Fill::Solid } else { Fill::Tinted };
            Chip::new(format_key(*key)).id(self.choice.target_id(*key)).fill(fill)
        };
        if self.choice.offered.len() > 1 {
            scene.key_choices = self.choice.offered.iter().map(chip).collect();
        }
    }

    /// Takes the color from those of the `servers` that do not hold the key. Outside a story, they also lose their
    /// lines, except for bulk copies and flows with a tone.
    pub fn mute_others(&self, scene: &mut Scene, servers: &mut dyn Iterator<Item = u32>) {
        let others: Vec<u32> =
            servers.filter(|node| self.is_featured && !self.holders.contains(node)).collect();
        for label in scene.labels.iter_mut().filter(|label| others.contains(&label.node)) {
            label.hue = Some(0);
        }
        if !self.context.is_story {
            let is_notable = |flow: &Flow| flow.kind == FlowKind::Pipe || flow.tone != Tone::Normal;
            let is_muted = |node: u32| others.contains(&node);
            scene.flows.retain(|flow| is_notable(flow) || !(is_muted(flow.from) || is_muted(flow.to)));
            scene.quiet_nodes.extend(others);
        }
    }

    /// Leaves the `servers` only the lines of the key's latest request, and the flows that the system declares. A story
    /// also keeps the lines of its other messages.
    pub fn show_request(
        &self,
        scene: &mut Scene,
        servers: &mut dyn Iterator<Item = u32>,
        request: Option<&TrackedRequest>,
    ) {
        if self.is_featured
            && let Some(request) = request
        {
            scene.flows.extend(request.flows(&self.holders, self.context));
        }
        if !self.context.is_story {
            scene.quiet_nodes.extend(servers);
        }
    }

    /// Describes a node's part: whether it is a replica of the key or coordinates its request, and the number of hints
    /// that it stores for another node.
    pub fn role(&self, node: u32, request: Option<&TrackedRequest>, hints: Option<StoredHints>) -> Note {
        let coordinates = self.is_featured && request.is_some_and(|request| request.coordinator == node);
        let role = match (self.is_featured_on(node), coordinates) {
            (true, true) => "both",
            (true, false) => "replica",
            (false, true) => "coordinator",
            (false, false) => "none",
        };
        let key = format_key(self.key);
        let text = match (
            role,
            hints.map(|StoredHints { count, recipient: target }| (count, self.context.name(target))),
        ) {
            ("none", None) => String::new(),
            ("none", Some((count, target))) => text!("scene-key-hints-for", count = count, node = target),
            (_, None) => text!("scene-key-role", role = role, key = key),
            (_, Some((count, target))) => {
                text!("scene-key-role-with-hints", role = role, key = key, count = count, node = target)
            }
        };
        self.state(node, text)
    }

    /// Turns a text about a node into its state. That of a holder stays visible while the holder is down.
    pub fn state(&self, node: u32, text: String) -> Note {
        let is_down = self.is_featured_on(node) && !self.context.is_running(node);
        Note::new(text, if is_down { Tone::Warning } else { Tone::Normal })
    }

    /// Returns the remark for a box around these nodes, which is empty unless they hold the key.
    pub fn box_note(&self, nodes: &[u32]) -> Note {
        let holds = nodes.iter().any(|node| self.is_featured_on(*node));
        if holds { text!("scene-key-holds", key = format_key(self.key)).into() } else { Note::default() }
    }

    /// Marks the key at this position of a key space, if it is featured.
    pub fn marker(&self, position: u64) -> Option<Marker> {
        self.is_featured.then(|| {
            Marker::pointer(position, text!("scene-key-marker", key = format_key(self.key))).id("key")
        })
    }
}

/// The hints that a node stores for a replica that is unreachable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoredHints {
    pub count: usize,
    pub recipient: u32,
}
