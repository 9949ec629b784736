//! The picture on the stage: each machine in a box with its clock, and one of two clock boards.
//!
//! The usual board follows one ping ([`exchange`]), with the ids `log`, `ping`, `reply`, `midpoint` and `offset`. A
//! story selects the board of error bounds ([`bounds`]) by spotlighting `estimate`. The box of n1 is `clock-n1`.

mod bounds;
mod exchange;

use netsplit_sim::scene::{
    Counter, Group, NodeLabel, Note, Scene, SceneContext, Tone, decimal, duration, time,
};
use netsplit_sim::text;
use netsplit_sim::time::{MILLISECOND, Nanos};

use crate::estimate::Estimate;
use crate::protocol::Machine;

/// The name of the total of messages that seem to arrive before they were sent.
pub(crate) const IMPOSSIBLE_ORDERS: &str = "impossible";

/// A clock that is less wrong than this counts as being in sync.
const SYNC_TOLERANCE: Nanos = 5 * MILLISECOND;

/// The machines and the engine's state.
struct Cluster<'a> {
    machines: &'a [Machine],
    context: &'a SceneContext<'a>,
}

pub(crate) fn scene(machines: &[Machine], context: &SceneContext<'_>) -> Scene {
    let (cluster, mut scene) = (Cluster { machines, context }, Scene::default());
    if machines.len() < 2 {
        return scene;
    }
    // Two machines stand side by side. More form columns of two, so that few lines cross a box.
    let nodes: Vec<u32> = cluster.nodes().collect();
    let columns = nodes.rchunks(if nodes.len() > 2 { 2 } else { 1 }).rev();
    let column =
        |nodes: &[u32]| Group::default().groups(nodes.iter().map(|node| cluster.clock_box(*node))).column();
    scene.columns = columns.map(column).collect();
    let label = |node| {
        NodeLabel::new(node, text!("scene-ping-machine")).state(cluster.clock_state(node)).hue(node + 1)
    };
    scene.labels = cluster.nodes().map(label).collect();
    if context.is_subject(bounds::ID) {
        bounds::add_to(&mut scene, &cluster);
    } else {
        exchange::add_to(&mut scene, &cluster);
    }
    let impossible = context.total(IMPOSSIBLE_ORDERS);
    scene.counters.push(Counter::problem(text!("scene-ping-impossible"), impossible, Tone::Warning));
    scene
}

impl Cluster<'_> {
    fn nodes(&self) -> std::ops::Range<u32> {
        0..self.machines.len() as u32
    }

    /// How far a machine's clock is ahead of true time (ns).
    fn error(&self, node: u32) -> i64 {
        self.context.status(node).clock as i64 - self.context.now() as i64
    }

    /// How far the clock of `peer` is ahead of that of `node` (ns).
    fn true_offset(&self, node: u32, peer: u32) -> i64 {
        self.error(peer) - self.error(node)
    }

    fn clock_box(&self, node: u32) -> Group {
        let label = text!("scene-ping-clock", time = time(self.context.status(node).clock));
        let size = self.error(node).unsigned_abs();
        let deviation = match self.error(node) {
            _ if size < MILLISECOND / 10 => text!("scene-ping-correct"),
            0.. => text!("scene-ping-ahead", error = duration(size)),
            _ => text!("scene-ping-behind", error = duration(size)),
        };
        let note = Note::new(deviation, self.clock_state(node).tone);
        Group::boxed(format!("clock-{}", self.context.name(node)), label).note(note).nodes([node])
    }

    fn clock_state(&self, node: u32) -> Note {
        if self.error(node).unsigned_abs() < SYNC_TOLERANCE {
            text!("scene-ping-in-sync").into()
        } else {
            Note::new(text!("scene-ping-out-of-sync"), Tone::Warning)
        }
    }

    /// Compares the true offset between two clocks with an estimate of it.
    fn offset_counters(&self, node: u32, peer: u32, estimate: Option<Estimate>) -> Vec<Counter> {
        let (truth, label) = (self.true_offset(node, peer), text!("scene-ping-estimated-offset"));
        let estimated = match estimate {
            Some(estimate) => Counter::new(label, signed_milliseconds(estimate.offset))
                .unit(format!("± {}", duration(estimate.error)))
                .tone(if estimate.allows(truth) { Tone::Normal } else { Tone::Bad }),
            None => Counter::new(label, "–".to_owned()).unit(text!("scene-ping-needs-reply")),
        };
        vec![Counter::new(text!("scene-ping-true-offset"), signed_milliseconds(truth)).unit("ms"), estimated]
    }
}

/// Formats an offset as a number of milliseconds with its sign, such as "−20".
fn signed_milliseconds(offset: i64) -> String {
    let size = offset.unsigned_abs();
    if size < MILLISECOND / 20 {
        return "0".to_owned();
    }
    let decimals = if size < 5 * MILLISECOND { 1 } else { 0 };
    let number = decimal(size as f64 / MILLISECOND as f64, decimals);
    format!("{}{number}", if offset < 0 { '−' } else { '+' })
}
