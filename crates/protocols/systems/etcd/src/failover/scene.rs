//! The scene: the database next to its etcd cluster, and a board of each server's role over time.
//!
//! Stories can spotlight nodes, the boxes `database` and `cluster`, and on the board `primary`, `rebuild` and `timer`.

use netsplit_parts::raft::scene::RaftScene;
use netsplit_sim::scene::{
    Board, Chip, Counter, Fill, Group, Header, Marker, NodeLabel, Note, ReplicaState, Scene, SceneContext,
    Span, Tone, Track, Tracks,
};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::database::{Database, Tenure};
use super::node::Node;
use super::{QUEUE_LIMIT, REJECTED_QUERIES};

/// The board shows four such periods, and moves by one at a time.
const AXIS_STEP: Nanos = 5 * SECOND;
const HUE: u32 = 2;

pub(super) fn build(nodes: &[(usize, &Node)], context: &SceneContext<'_>) -> Scene {
    let etcd = RaftScene::new(nodes.iter().filter_map(|(_, it)| Some(&it.member()?.replica)), context);
    let databases =
        Vec::from_iter(nodes.iter().filter_map(|(node, it)| Some((*node as u32, it.database()?))));
    let mut scene = etcd.map(&text!("scene-etcd-member"));
    scene.columns[0].label = "etcd".to_owned();
    let group = Group::boxed("database", text!("scene-etcd-failover-database")).abreast();
    scene.columns.insert(0, group.nodes(databases.iter().map(|(node, _)| *node)));

    let from = (context.now() / AXIS_STEP).saturating_sub(2) * AXIS_STEP;
    let mut board = Tracks::new(text!("scene-etcd-failover-board"), from, from + 4 * AXIS_STEP);
    for &(node, database) in &databases {
        let label = NodeLabel::new(node, text!("role-server")).card(true);
        scene.labels.push(label.state(state(node, database, context)));
        board.rows.push(role_row(node, database, context));
    }
    let standbys = databases.iter().filter(|(node, it)| it.is_standby() && context.is_running(*node));
    let mut timer_row = Track::new(Header::new(text!("scene-etcd-failover-timer")));
    timer_row.spans.extend(standbys.map(|(node, it)| timer(*node, it, context)).min_by_key(|span| span.from));
    board.rows.push(timer_row);
    board.markers.push(Marker::line(context.now(), text!("scene-etcd-now")));
    scene.board = Some(Board::Clocks(board));
    scene.legend = vec![
        Chip::new(text!("role-primary")).hue(HUE),
        Chip::new(text!("role-replica")).hue(HUE).fill(Fill::Tinted),
        Chip::new(text!("scene-etcd-failover-legend-rebuild")).fill(Fill::Hatched).tone(Tone::Warning),
    ];
    let serving = databases.iter().map(|(node, it)| ReplicaState {
        node: *node,
        is_current: !it.is_rebuilding && context.is_running(*node),
    });
    scene.counters = vec![
        context.replica_counter(text!("scene-etcd-failover-serving"), serving),
        Counter::problem(text!("scene-etcd-failover-rejected"), context.total(REJECTED_QUERIES), Tone::Bad),
        etcd.term_counter(),
    ];
    scene
}

fn state(node: u32, database: &Database, context: &SceneContext<'_>) -> Note {
    let is_overloaded = context.core.nodes[node as usize].queued >= QUEUE_LIMIT / 2;
    let (id, tone) = match database.is_primary() {
        true if is_overloaded => ("scene-etcd-failover-overloaded", Tone::Bad),
        true => ("scene-etcd-failover-primary", Tone::Normal),
        false if database.is_rebuilding => ("scene-etcd-failover-rebuilding", Tone::Warning),
        false if database.has_claimed => ("scene-etcd-failover-claiming", Tone::Waiting),
        false => ("scene-etcd-failover-replica", Tone::Normal),
    };
    Note::new(text!(id), tone)
}

/// Shows a server's roles before and after the last failover.
fn role_row(node: u32, database: &Database, context: &SceneContext<'_>) -> Track {
    let mut row = Track::new(Header::node(node));
    if !context.is_up(node) {
        return row;
    }
    let (tenure, start) = (database.tenure(), |it: Tenure| context.true_time(node, it.since));
    if let Some(previous) = database.previous_tenure {
        add_bars(&mut row, previous, start(previous), start(tenure));
    }
    add_bars(&mut row, tenure, start(tenure), context.now());
    row
}

fn add_bars(row: &mut Track, tenure: Tenure, from: Nanos, to: Nanos) {
    let role_from = |start| Span::bar(start, to).hue(HUE);
    if tenure.is_primary {
        return row.push(role_from(from).id("primary").label(text!("scene-etcd-failover-primary")));
    }
    let ready_at = from + tenure.rebuild;
    let rebuild = Span::bar(from, ready_at).id("rebuild").fill(Fill::Hatched).tone(Tone::Warning);
    row.push(rebuild.label(text!("scene-etcd-failover-rebuilding")));
    row.push(role_from(ready_at).fill(Fill::Tinted).label(text!("scene-etcd-failover-replica")));
}

/// Returns the period from a replica's last report to its failover timeout.
fn timer(node: u32, database: &Database, context: &SceneContext<'_>) -> Span {
    let start = context.true_time(node, database.report_seen_at);
    let span = Span::bar(start, start + database.config.failover_timeout).id("timer").fill(Fill::Pending);
    let tone = if database.has_claimed { Tone::Bad } else { Tone::Normal };
    span.label(text!("scene-etcd-failover-timeout")).tone(tone)
}
