//! Builds the frame of a single node.

use netsplit_protocols::parts::words;
use netsplit_sim::NodeId;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::small::Map;
use netsplit_sim::view::{Arc, ClusterView, Detail, Item, Mark, Told};

use crate::catalog::ids::StringId;
use crate::i18n::numbers::{format_duration, format_time};
use crate::i18n::phrase::phrase;
use crate::i18n::{labels, text};
use crate::present::frame::build::active_faults;
use crate::present::frame::kinds::NodeStatus;
use crate::present::frame::{Incarnation, NodeFrame, UnsafeWritesFrame};
use crate::run::experiment::Experiment;

/// So many writes are on their way to other servers at any time: that is no news.
const PASSING: u64 = 3;

pub(crate) fn inspect_node(x: &Experiment, id: u32) -> NodeFrame {
    let core = x.simulation.core();
    if id as usize >= core.nodes.len() {
        return NodeFrame::default();
    }
    let mut badges = fault_badges(x);
    add_held_badges(&mut badges, &x.simulation.overview());
    let mut frame = node_frame(x, id, Detail::Full, badges.remove(&id).unwrap_or_default());
    let (of, inside) = (NodeId(id), frame.inside.get_or_insert_default());
    inside.writes = core.writes(of);
    inside.next_sync = core.next_sync(of);
    inside.clock = core.clock(of);
    inside.lives = lives(x, id);
    frame
}

/// A node's lives up to the cursor.
fn lives(x: &Experiment, id: u32) -> Vec<Incarnation> {
    let mut lives: Vec<Incarnation> = Vec::new();
    let known = x.recorder.lifecycle.iter().filter(|turn| turn.node == id && turn.event <= x.events());
    for turn in known {
        match (turn.crash_lost_writes, lives.last_mut()) {
            (None, _) => lives.push(Incarnation { from: turn.time, to: None, lost: 0 }),
            (Some(lost), Some(life)) => (life.to, life.lost) = (Some(turn.time), lost),
            (Some(_), None) => {}
        }
    }
    lives
}

pub(super) fn fault_badges(x: &Experiment) -> Map<u32, Vec<(String, String)>> {
    let core = x.simulation.core();
    let mut badges: Map<u32, Vec<(String, String)>> = Map::new();
    for (_, fault) in active_faults(core) {
        let (kind, amount) = match &fault.kind {
            FaultKind::Crash { .. } => ("crash", String::new()),
            FaultKind::Pause => ("pause", String::new()),
            FaultKind::Slow(factor) => ("slow", format!("×{factor}")),
            FaultKind::StallDisk => ("disk_stalled", String::new()),
            FaultKind::FillDisk => ("disk_full", String::new()),
            FaultKind::ClockOffset(by) => ("clock_offset", signed(*by)),
            FaultKind::ClockDrift(ppm) => ("clock_drift", format!("{ppm:+} ppm")),
            FaultKind::HotKey(key, share) => {
                // A fault of the traffic shows at whom it hits.
                if let Some(node) = x.simulation.keeper(*key) {
                    let amount = format!("{} {} %", words::key(*key), (share * 100.0) as u32);
                    badges.slot(node, Vec::new).push(("hot_key".to_owned(), amount));
                }
                continue;
            }
            _ => continue,
        };
        for node in core.selected(&fault.from) {
            badges.slot(node.0, Vec::new).push((kind.to_owned(), amount.clone()));
        }
    }
    badges
}

/// What others hold of a node stands beside its faults.
pub(super) fn add_held_badges(badges: &mut Map<u32, Vec<(String, String)>>, overview: &ClusterView) {
    for (node, what) in &overview.held {
        badges.slot(*node, Vec::new).push(((*what).to_owned(), String::new()));
    }
}

fn signed(span: i64) -> String {
    let sign = if span < 0 { "−" } else { "+" };
    format!("{sign}{}", format_duration(span.unsigned_abs()))
}

pub(super) fn node_frame(
    x: &Experiment,
    id: u32,
    detail: Detail,
    badges: Vec<(String, String)>,
) -> NodeFrame {
    let core = x.simulation.core();
    let (meta, state) = (&core.meta[id as usize], &core.nodes[id as usize]);
    let role = x.instance().algorithm().roles.get(usize::from(meta.role));
    let view = x.simulation.observe(NodeId(id), detail);
    let status = match (state.absent, state.up, state.paused()) {
        (true, ..) => NodeStatus::Absent,
        (_, false, _) => NodeStatus::Crashed,
        (_, _, true) => NodeStatus::Paused,
        _ => NodeStatus::Up,
    };
    let progress = match view.mark {
        Mark::None | Mark::Candidate => 0.0,
        Mark::Leader | Mark::LeaderInDoubt => 1.0,
        Mark::Joining(permille) => f32::from(permille) / 1000.0,
    };
    let mut frame = NodeFrame {
        id,
        name: meta.name.clone(),
        role: role.map_or("", |role| role.id).to_owned(),
        tier: role.map_or(0, |role| role.tier),
        client: role.is_some_and(|role| role.client),
        body: view.body.id().to_owned(),
        state: text::translate(view.role, &[]),
        mark: view.mark.id().to_owned(),
        progress,
        hue: view.hue,
        dot: view.dot.id().to_owned(),
        caption: phrase(&text::translate_label(&view.caption)),
        status: status.id().to_owned(),
        badges,
        ..NodeFrame::default()
    };
    if meta.workers > 0 {
        frame.queue = Some((state.busy, state.queued, meta.queue_limit));
    }
    for item in view.items {
        show(x, &mut frame, item, detail);
    }
    frame.name_in_words = in_words(&frame);
    frame
}

fn show(x: &Experiment, frame: &mut NodeFrame, item: Item, detail: Detail) {
    match item {
        Item::Fact(label, value) => frame.facts.push((text::translate_label(label), phrase(&value))),
        Item::Timer(label, left, of) => {
            frame.gauge = Some(left as f32 / of.max(1) as f32);
            if detail == Detail::Full {
                let timers = &mut frame.inside.get_or_insert_default().timers;
                timers.push((text::translate_label(label), left, of));
            }
        }
        Item::Queue(busy, waiting, limit) => frame.queue = Some((busy, waiting, limit)),
        Item::Lasting(_) => {}
        Item::Interval(label, from, to) | Item::Clock(label, from, to) => {
            let span = format!("{} – {}", format_time(from), format_time(to));
            frame.facts.push((text::translate_label(label), span));
        }
        Item::Cells(title, cells) => {
            if detail == Detail::Full && !title.ends_with("log") {
                frame.cells_are = text::translate_label(title);
            }
            frame.cells = cells.into_iter().map(|cell| (cell.label, cell.hue, cell.solid)).collect();
        }
        Item::Told(Told { alone, after, lost, gone }) => {
            let alone = if alone > PASSING { alone } else { 0 };
            let gone: Vec<_> = gone.into_iter().map(|cell| (cell.label, cell.hue)).collect();
            let news = alone > 0 || !gone.is_empty();
            frame.told = news.then(|| Box::new(UnsafeWritesFrame { alone, after, lost, gone }));
        }
        Item::Strip(title, ranges) => {
            let ranges = ranges.into_iter().map(|it| (phrase(&it.label), it.width, it.hue, it.solid));
            frame.strips.push((text::translate_label(title), ranges.collect()));
        }
        Item::Tree(title, rows) => {
            let rows = rows.into_iter().map(|it| (it.depth, phrase(&it.label), phrase(&it.value), it.hue));
            frame.trees.push((text::translate_label(title), rows.collect()));
        }
        Item::Ring(arcs) => {
            // The same, unrolled: who owns how much is seen at a glance.
            let part = |arc: &Arc| {
                (
                    x.node_name(arc.owner),
                    arc.to.wrapping_sub(arc.from),
                    arc.owner + 1,
                    arc.moving_from.is_none(),
                )
            };
            frame.strips.push((text::translate("ring-title", &[]), arcs.iter().map(part).collect()));
            let rows = arcs.iter().map(|arc| {
                let range = format!("{:08x}–{:08x}", arc.from, arc.to);
                (range, x.node_name(arc.owner), arc.owner)
            });
            frame.tables.push((text::translate("ring-title", &[]), rows.collect()));
        }
        Item::Table(title, rows) => {
            let rows = rows.into_iter().map(|(name, state, hue)| (name, phrase(&state), hue));
            frame.tables.push((text::translate_label(title), rows.collect()));
        }
        Item::Matrix(title, rows) => {
            let rows = rows.into_iter().map(|(node, state, hue)| (x.node_name(node), phrase(&state), hue));
            frame.tables.push((text::translate_label(title), rows.collect()));
        }
        Item::Line(line) => {
            frame.facts.push((String::new(), text::render_text(&line, |n| x.node_name(n))));
        }
    }
}

/// "n1, Leader, term 3, slow ×8".
fn in_words(frame: &NodeFrame) -> String {
    // Most of thousands have nothing else to say.
    if frame.status() == NodeStatus::Up
        && frame.caption.is_empty()
        && frame.badges.is_empty()
        && !frame.state.is_empty()
    {
        return [&*frame.name, &*frame.state].join(", ");
    }
    let mut words = vec![frame.name.clone()];
    if frame.status() == NodeStatus::Up {
        words.push(frame.state.clone());
        words.push(frame.caption.clone());
    } else {
        words.push(text::translate(&format!("status-{}", frame.status), &[]));
        if frame.status() == NodeStatus::Crashed && !frame.caption.is_empty() {
            words.push(text::translate("status-kept", &[("what", frame.caption.clone())]));
        }
    }
    let badges = frame.badges.iter().filter(|(kind, _)| *kind != frame.status && kind != "crash");
    for (kind, amount) in badges {
        words.push(format!("{} {amount}", labels::fault(kind)).trim_end().to_owned());
    }
    if let Some(told) = &frame.told {
        let (id, count) = if told.alone > 0 { ("told-alone", told.alone) } else { ("told-lost", told.lost) };
        words.push(text::translate_count(id, count));
    }
    words.retain(|word| !word.is_empty());
    words.join(", ")
}
