//! The queue board: the reads of the last second, the queries that wait for the database, and what it can answer.

use netsplit_parts::client::ClientConfig;
use netsplit_sim::scene::{
    Board, Chip, Fill, Header, Note, Phase, Queue, Scene, SceneContext, Tone, Tray, count, duration,
};
use netsplit_sim::text;
use netsplit_sim::time::SECOND;

use crate::SharedConfig;

const HIT_HUE: u32 = 3;
const QUERY_HUE: u32 = 2;

pub(super) fn add_board(
    scene: &mut Scene,
    shared: &SharedConfig,
    [hits, misses]: [u64; 2],
    clients: Option<&ClientConfig>,
    context: &SceneContext<'_>,
) {
    let queued = u64::from(context.status(shared.database.0).waiting);
    let time_per_query = (shared.config.query / u64::from(shared.config.connections)).max(1);
    let wait = queued * time_per_query;
    let timeout = clients.map_or(0, |clients| clients.workload.timeout);
    let in_time = if timeout > 0 { queued.min(timeout / time_per_query) } else { queued };

    let reads = Tray::new(Header::default().id("misses")).with(misses, QUERY_HUE, Fill::Solid);
    let reads = reads.with(hits, HIT_HUE, Fill::Faded);
    let reads = reads.note(text!("scene-cache-misses", count = count(misses)));
    let tone = if in_time < queued { Tone::Bad } else { Tone::Normal };
    let note = Note::new(text!("scene-cache-wait", count = count(queued), time = duration(wait)), tone);
    let queue = Tray::new(Header::default().id("database-queue")).with(in_time, QUERY_HUE, Fill::Solid);
    let queue = queue.with(queued - in_time, QUERY_HUE, Fill::Lost).note(note);
    let phases = vec![
        Phase::new(Header::new(text!("scene-cache-recent-reads")), vec![reads]).weight(2),
        Phase::new(Header::new(text!("scene-cache-database-queue")), vec![queue]).weight(3),
    ];
    let mut board = Queue::new(text!("scene-cache-queue-board"), "scene-cache-queue-scale", phases);
    if shared.config.query > 0 {
        board.subtitle = text!("scene-cache-capacity", rate = count(SECOND / time_per_query));
    }
    scene.board = Some(Board::Queue(board));
    scene.legend = vec![
        Chip::new(text!("scene-cache-legend-hit")).hue(HIT_HUE).fill(Fill::Faded),
        Chip::new(text!("scene-cache-legend-miss")).hue(QUERY_HUE),
        Chip::new(text!("scene-cache-legend-too-late", time = duration(timeout))).tone(Tone::Bad),
    ];
}
