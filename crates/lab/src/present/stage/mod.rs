//! Prepares the stage's map and board: combines a system's scene with what the engine knows.
//!
//! [`stage_snapshot`] is the input to `netsplit-stage`, which is re-exported as [`crate::stage`].

mod actors;
mod clients;
mod code;
mod figures;
mod groups;
mod links;
mod narration;
mod trend;
mod twins;
mod waits;

use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::parts::record::Hues;
use netsplit_scenario::Zone;
use netsplit_sim::declare::MessageKind;
use netsplit_sim::network::DirectedLink;
use netsplit_sim::node::Action;
use netsplit_sim::scene::{Board, BoardKind, DECIMAL_MARK, GROUP_MARK, Group, Scene, SceneContext, Table};
use netsplit_sim::trace::Ring;
use netsplit_stage::{InFlight, LinkState, Partition, Snapshot};

use crate::catalog::declarations::capabilities_of;
use crate::i18n::{labels, numbers, text};
use crate::present::frame::{Frame, GroupFrame, LegendEntry, PartitionFrame};
use crate::present::presenter::presenter;
use crate::run::experiment::Experiment;
use crate::run::monitors::lost_writes;
use crate::run::timeline::entry::EntryKind;
use crate::run::twins::has_twins;
pub use narration::{background_kinds, latency_counters, simplify_for_story};
pub use waits::show_waits;

/// A still picture shows at most this many messages.
const MAX_STILL_MESSAGES: usize = 40;

/// Returns the map and the board at the cursor. `frame` must be up to date. `board` names one of the
/// system's boards, as in a story, and `subjects` are the ids in the spotlight.
pub fn stage_snapshot(
    experiment: &Experiment,
    frame: &Frame,
    board: Option<&str>,
    subjects: &[String],
) -> Snapshot {
    stage_snapshot_with_selection(experiment, frame, board, subjects, None)
}

/// Like [`stage_snapshot`], after the user has selected the [target](crate::stage::Target) with this id.
pub fn stage_snapshot_with_selection(
    experiment: &Experiment,
    frame: &Frame,
    board: Option<&str>,
    subjects: &[String],
    selected: Option<&str>,
) -> Snapshot {
    let _names = experiment.use_names();
    let mut context = SceneContext::new(experiment.simulation.core());
    context.selected = selected;
    context.board = board.and_then(BoardKind::from_id);
    context.subjects = subjects;
    context.is_story = !experiment.scenario.moments.is_empty();
    let upcoming_actions = upcoming_actions(experiment);
    context.upcoming_actions = &upcoming_actions;
    let lost_values = lost_writes::values_for_picture(experiment);
    (context.lost_writes, context.lost_values) = (lost_values.len() as u64, &lost_values);
    let mut scene =
        presenter(experiment).scene(experiment).unwrap_or_else(|| experiment.simulation.scene(&context));
    figures::complete(experiment, &mut scene);
    if let Some(Board::Versions(Table { trend: Some(trend), .. })) = &mut scene.board {
        on_demand!(part::BOARD_TREND, trend::complete(experiment, trend));
    }
    if has_twins(experiment) {
        on_demand!(part::TWINS, twins::complete(context.core, &mut scene));
    }
    let joining = groups::joining_nodes(&experiment.scenario, &context.core.meta);
    let mut snapshot =
        snapshot(frame, scene, &experiment.scenario.topology.zones, &joining, Some(&context.core.trace));
    snapshot
        .actors
        .iter_mut()
        .for_each(|actor| actor.identity = context.core.identity(netsplit_sim::NodeId(actor.id)).0);
    twins::hide_partitioned_links(&mut snapshot);
    if let Some(sides) = clients::scripted_sides(&experiment.scenario) {
        clients::place_by_side(&mut snapshot, sides);
    }
    if snapshot.ring_overlay().is_some() {
        // Lines for recent traffic would look like pointers.
        snapshot.links.retain(|link| !matches!(link.state, LinkState::Busy | LinkState::Losing));
    } else if snapshot.scene.topology.is_some() {
        on_demand!(part::MAELSTROM, code::complete(experiment, frame, &mut snapshot));
    }
    snapshot.hues_are_shards = experiment.instance().algorithm().hues == Hues::Shards;
    snapshot
}

/// Returns the names of the clients that use only this server, although the system has others.
pub fn clients_pinned_to(experiment: &Experiment, server: &str) -> Vec<String> {
    let scene = experiment.simulation.scene(&SceneContext::new(experiment.simulation.core()));
    let pinned = scene.pinned_clients.iter().filter(|it| experiment.node_name(it.server) == server);
    pinned.map(|server| experiment.node_name(server.client)).collect()
}

/// Returns the actions that are still to come in a story, or in a script that drives the system.
fn upcoming_actions(experiment: &Experiment) -> Vec<&Action> {
    let mut actions = Vec::new();
    if !experiment.scenario.moments.is_empty() || capabilities_of(&experiment.scenario).script.is_some() {
        for entry in experiment.timeline.entries.iter().skip(experiment.timeline.scheduled) {
            if let EntryKind::Action(action) = &entry.kind {
                actions.push(action);
            }
        }
    }
    actions
}

/// Returns the messages of a frame that a still picture shows.
pub fn still_messages(experiment: &Experiment, frame: &Frame) -> Vec<InFlight> {
    messages_in_flight(frame, &plain_legend(experiment))
}

/// Returns the legend of the main instance's messages, with plain words as labels.
pub fn plain_legend(experiment: &Experiment) -> Vec<LegendEntry> {
    let (mut legend, algorithm) = (experiment.instance().legend(), experiment.instance().algorithm());
    for (entry, kind) in legend.iter_mut().zip(algorithm.messages) {
        entry.label = labels::plain_message(algorithm, kind);
    }
    legend
}

/// Returns a map without a board, from a frame alone.
pub(crate) fn plain_snapshot(frame: &Frame) -> Snapshot {
    let to_box =
        |group: &GroupFrame| Group::boxed("", group.label.clone()).hue(group.hue).nodes(group.nodes.clone());
    let mut scene = Scene::default();
    scene.columns.push(Group::default().groups(frame.groups.iter().map(to_box)));
    snapshot(frame, scene, &[], &[], None)
}

fn snapshot(frame: &Frame, scene: Scene, zones: &[Zone], joining: &[u32], trace: Option<&Ring>) -> Snapshot {
    let mut snapshot = Snapshot::default();
    snapshot.actors = actors::actors(frame, &scene);
    snapshot.scene = scene;
    groups::complete(&mut snapshot, zones, joining);
    snapshot.links = links::links(frame, &frame.links, trace, &[], &snapshot);
    let partition = |frame: &PartitionFrame| Partition { fault: frame.fault, sides: frame.sides.clone() };
    snapshot.partitions = frame.partitions.iter().map(partition).collect();
    snapshot.translate = translate;
    snapshot
}

pub(crate) fn messages_in_flight(frame: &Frame, legend: &[LegendEntry]) -> Vec<InFlight> {
    let moving = frame
        .messages
        .iter()
        .filter(|message| !message.lost && !message.is_blocked && message.due > frame.time);
    let in_flight = moving.filter_map(|message| {
        let entry = legend.get(usize::from(message.kind))?;
        let elapsed = frame.time.saturating_sub(message.departed) as f64;
        let progress =
            (elapsed / message.due.saturating_sub(message.departed).max(1) as f64).clamp(0.05, 0.95);
        let kind = MessageKind::new("", entry.role(), entry.shape());
        let ends = DirectedLink::new(message.from, message.to);
        let name = entry.label.clone();
        Some(InFlight {
            ends,
            sent: message.sent,
            progress,
            kind,
            name,
            value: String::new(),
            is_lost: false,
        })
    });
    in_flight.take(MAX_STILL_MESSAGES).collect()
}

/// Renders a text from a scene in the active language.
fn translate(scene_text: &str) -> String {
    let rendered = text::render_localized(scene_text.to_owned());
    if rendered.is_ascii() {
        return rendered;
    }
    let format = numbers::active_format();
    let localize = |character: char| match character {
        DECIMAL_MARK => format.point,
        GROUP_MARK => format.group,
        other => other,
    };
    rendered.chars().map(localize).collect()
}
