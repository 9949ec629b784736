//! The scene: one box per site, and a board with each replica's value.
//!
//! With a single key, the board shows the latest edits and merges over time. With several, it shows the current
//! value of each. The `logs` board compares the sizes of replication messages instead.
//!
//! Ids for spotlights: `site-n1` (a box), `now-n1` (a replica's current value), `offline` (the column of edits
//! made out of contact) and `message` (the size of a message).

mod pieces;
mod timeline;
mod traffic;

use netsplit_parts::client::Client;
use netsplit_parts::names::{format_key, format_value, is_name};
use netsplit_sim::history::{Function, Outcome};
use netsplit_sim::scene::{
    Board, BoardKind, Chip, Column, Counter, Fill, Group, Header, NodeLabel, Note, Row, Scene, SceneContext,
    Table, Tone,
};
use netsplit_sim::small::Set;
use netsplit_sim::text;

use crate::replica::Replica;
use crate::settings::{Data, Kind};
use crate::value::Value;

/// The maximum number of keys on the board.
const MAX_KEYS: usize = 3;
/// The maximum number of letters on an editor's card.
const MAX_CARD_LETTERS: usize = 8;
/// The maximum length of a text whose letters show their ids.
const MAX_LETTERS_WITH_IDS: usize = 8;

/// The replicas, indexed by site.
struct Sites<'a> {
    replicas: Vec<&'a Replica>,
    /// All keys, with those that the user has named first.
    keys: Vec<u64>,
    context: &'a SceneContext<'a>,
}

pub(crate) fn scene(
    servers: &[(usize, &Replica)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    let sites = Sites::new(servers, context);
    if sites.replicas.is_empty() {
        return scene;
    }
    scene.columns.push(sites.boxes(clients));
    scene.labels.extend(sites.replicas.iter().map(|replica| {
        let label = NodeLabel::new(replica.me, text!("scene-kind-replica"));
        label.hue(replica.me + 1).state(sites.state(replica))
    }));
    let homes = sites.replicas.iter().cycle();
    let client_label = |((node, client), home): (&(usize, &Client), &&Replica)| {
        sites.client_label(*node as u32, client, home)
    };
    scene.labels.extend(clients.iter().zip(homes).map(client_label));
    if context.wants(BoardKind::Logs) {
        traffic::add(&mut scene, &sites.replicas);
    } else {
        let mut table = if sites.keys.len() > 1 { sites.by_key() } else { timeline::table(&sites) };
        if sites.replicas[0].rules.kind == Kind::Rga {
            explain_or_remove_ids(&mut table);
        }
        scene.board = Some(Board::Versions(table));
        scene.counters = sites.counters();
        scene.legend = sites.legend();
    }
    scene
}

/// Keeps the letters' ids only in a single short text. Elsewhere they would keep the letters from reading as words.
fn explain_or_remove_ids(table: &mut Table) {
    let mut texts = table.rows.iter().flat_map(|row| &row.cells);
    if table.over_time && texts.all(|letters| letters.len() <= MAX_LETTERS_WITH_IDS) {
        table.subtitle = text!("scene-crdt-letter-ids");
    } else {
        table.rows.iter_mut().flat_map(|row| &mut row.cells).flatten().for_each(|chip| chip.detail.clear());
    }
}

impl<'a> Sites<'a> {
    fn new(servers: &[(usize, &'a Replica)], context: &'a SceneContext<'a>) -> Self {
        let replicas: Vec<&Replica> = servers.iter().map(|(_, replica)| *replica).collect();
        let mut all_keys = Set::new();
        for replica in &replicas {
            all_keys.extend(replica.durable.state.objects.keys().map(|key| (*key, ())));
        }
        let (mut keys, numbered): (Vec<u64>, Vec<u64>) = all_keys.keys().partition(|key| is_name(**key));
        keys.extend(numbered);
        Self { replicas, keys, context }
    }

    fn data(&self) -> Data {
        self.replicas[0].rules.kind.data()
    }

    /// Puts each replica in a box with the clients that start there, unless there are many clients.
    fn boxes(&self, clients: &[(usize, &Client)]) -> Group {
        let count = self.replicas.len();
        let clients = if clients.len() <= 2 * count { clients } else { &[] };
        let site = |replica: &&Replica| {
            let local = clients.iter().skip(replica.me as usize).step_by(count).map(|(node, _)| *node as u32);
            let id = format!("site-{}", self.context.name(replica.me));
            Group::boxed(id, text!("scene-crdt-site", number = replica.me + 1))
                .nodes(local.chain([replica.me]))
                .row()
        };
        let sites = Group::default().groups(self.replicas.iter().map(site));
        if count <= 3 { sites.column() } else { sites }
    }

    /// Returns the number of updates made at all sites.
    fn updates(&self) -> u64 {
        (0..self.replicas.len()).filter_map(|site| self.seen_from(site).max()).sum()
    }

    /// Returns the number of one site's updates that each replica has seen.
    fn seen_from(&self, site: usize) -> impl Iterator<Item = u64> {
        self.replicas.iter().map(move |replica| replica.durable.state.seen.vector()[site])
    }

    fn agree(&self, a: &Replica, b: &Replica) -> bool {
        let same = |key: &u64| {
            a.durable.state.objects.get(key) == b.durable.state.objects.get(key)
                || a.value(*key) == b.value(*key)
        };
        self.keys.iter().all(same)
    }

    fn state(&self, replica: &Replica) -> Note {
        let seen = replica.durable.state.seen.vector();
        let contradicts =
            |other: &&Replica| other.durable.state.seen.vector() == seen && !self.agree(replica, other);
        let missing = self.updates().saturating_sub(seen.iter().sum());
        if self.replicas.iter().any(contradicts) {
            Note::new(text!("scene-crdt-diverged"), Tone::Bad)
        } else if missing > 0 {
            Note::new(text!("scene-crdt-missing", count = missing), Tone::Warning)
        } else {
            text!("scene-crdt-up-to-date").into()
        }
    }

    /// Labels a client. An editor shows the text at its replica, if that is short.
    fn client_label(&self, node: u32, client: &Client, home: &Replica) -> NodeLabel {
        let is_editor = self.data() == Data::Text;
        let kind = if is_editor { text!("scene-crdt-editor") } else { text!("scene-kind-client") };
        let label = NodeLabel::new(node, kind);
        let activity = client.activity(self.context.status(node).elapsed);
        if matches!(activity.tone, Tone::Waiting | Tone::Bad) {
            return label;
        }
        let state = describe_result(client, self.data()).unwrap_or(activity);
        if !is_editor || self.keys.len() != 1 {
            return label.state(state);
        }
        let letters = pieces::of(home.durable.state.objects.values().next(), home);
        if letters.is_empty() || letters.len() > MAX_CARD_LETTERS {
            return label.state(state);
        }
        let chips = letters.iter().map(|letter| Chip::new(letter.label.clone()).hue(letter.hue()));
        label.state(state.text).chips(chips.collect())
    }

    /// Builds the board with the current value of the first few keys.
    fn by_key(&self) -> Table {
        let keys = &self.keys[..self.keys.len().min(MAX_KEYS)];
        // A group gives each key a backdrop, which separates neighboring texts.
        let columns = keys.iter().map(|key| Column::new(Header::default()).group(format_key(*key)));
        let subtitle = text!("scene-crdt-keys", shown = keys.len(), total = self.keys.len());
        let mut table = Table::new(self.title(), columns.collect()).subtitle(subtitle);
        for replica in &self.replicas {
            let id = format!("now-{}", self.context.name(replica.me));
            let cell = |key: &u64| {
                let pieces = pieces::of(replica.durable.state.objects.get(key), replica);
                pieces.iter().map(|piece| piece.chip().id(id.clone())).collect()
            };
            let row = Row::new(Header::node(replica.me), keys.iter().map(cell).collect());
            table.rows.push(row.note(self.state(replica)));
        }
        table
    }

    fn title(&self) -> String {
        match self.data() {
            Data::Counter => text!("scene-crdt-title-counter"),
            Data::Register => text!("scene-crdt-title-register"),
            Data::Set => text!("scene-crdt-title-set"),
            Data::Text => text!("scene-crdt-title-text"),
        }
    }

    /// Returns the value at the first replica, if the only object is a counter.
    fn total(&self) -> Option<Counter> {
        let (replica, &[key]) = (self.replicas[0], &self.keys[..]) else { return None };
        let Value::Number(sum) = replica.value(key) else { return None };
        let label = text!("scene-crdt-value-at", key = format_key(key), node = self.context.name(replica.me));
        let tone = if replica.checks_decrements && sum < 0 { Tone::Bad } else { Tone::Normal };
        Some(Counter::new(label, pieces::signed(sum, "")).tone(tone))
    }

    fn counters(&self) -> Vec<Counter> {
        let agreeing_with =
            |replica: &&Replica| self.replicas.iter().filter(|other| self.agree(replica, other)).count();
        let agreeing = self.replicas.iter().map(agreeing_with).max().unwrap_or(0);
        let fully_replicated: u64 =
            (0..self.replicas.len()).filter_map(|site| self.seen_from(site).min()).sum();
        let unmerged =
            Counter::problem(text!("scene-crdt-unmerged"), self.updates() - fully_replicated, Tone::Warning);
        vec![
            Counter::count(text!("scene-crdt-updates"), self.updates()),
            self.total().unwrap_or(unmerged),
            Counter::part(text!("scene-crdt-agreeing"), agreeing as u64, self.replicas.len() as u64),
        ]
    }

    fn legend(&self) -> Vec<Chip> {
        let edit = |replica: &&Replica| {
            Chip::new(text!("scene-crdt-legend-edit", node = self.context.name(replica.me)))
                .hue(replica.me + 1)
        };
        let mut legend: Vec<Chip> = self.replicas.iter().take(3).map(edit).collect();
        if self.keys.len() <= 1 {
            legend.push(Chip::new(text!("scene-crdt-legend-older")).hue(1).fill(Fill::Tinted));
        }
        legend
    }
}

/// Describes a client's latest result, if it comes from an operation that is specific to these data types.
fn describe_result(client: &Client, data: Data) -> Option<Note> {
    let (operation, Outcome::Ok(result)) = client.latest_result()? else { return None };
    let key = format_key(operation.key);
    let value = format_value(operation.value);
    let text = match operation.function {
        // A counter's refusal matters, but there is no harm in removing from an empty set or text.
        Function::Remove | Function::Erase if result == Some(0) => {
            let tone = if data == Data::Counter { Tone::Warning } else { Tone::Normal };
            return Some(Note::new(text!("scene-crdt-nothing-left"), tone));
        }
        Function::Add if data == Data::Counter => format!("{key} +{value}"),
        Function::Remove if data == Data::Counter => format!("{key} −{value}"),
        Function::Add => text!("scene-crdt-added", value = value),
        Function::Remove => text!("scene-crdt-removed", value = value),
        Function::Insert => text!("scene-crdt-typed", value = value),
        Function::Erase => text!("scene-crdt-erased"),
        Function::Poll => text!("scene-crdt-read", key = key),
        _ => return None,
    };
    Some(Note::new(text, Tone::Good))
}
