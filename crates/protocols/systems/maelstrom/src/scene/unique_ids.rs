//! The picture of `unique-ids`: which servers have returned the same ID.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_sim::scene::{Annotation, Counter, Scene, Tone, Topology, time};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use super::Run;
use crate::text::excerpt;
use crate::workload::{Exchange, Json, Reply};

/// Snapshots share the IDs in chunks of this size.
const CHUNK_LEN: usize = 1_024;
/// Each ID is looked up in every chunk, so a very long run keeps only the oldest and the newest ones. The checker
/// still compares all IDs.
const MAX_CHUNKS: usize = 64;
const BYTES_PER_ID: usize = 96;
const MAX_ID_CHARS: usize = 40;

/// The server that returned an ID, and when.
type Origin = (u32, Nanos);

#[derive(Clone, Default)]
pub(super) struct SeenIds {
    chunks: Vec<Arc<BTreeMap<Json, Origin>>>,
    duplicate_count: u64,
    first_duplicate: Option<(Json, [Origin; 2])>,
}

impl SeenIds {
    /// Records the ID in a reply, and returns whether it is a duplicate.
    pub(crate) fn record(&mut self, server: u32, exchange: &Exchange) -> bool {
        let Some(Reply::Json(id)) = exchange.reply() else { return false };
        let origin = (server, exchange.ended_at);
        if let Some(earlier) = self.chunks.iter().find_map(|chunk| chunk.get(id)) {
            self.duplicate_count += 1;
            self.first_duplicate.get_or_insert_with(|| (id.clone(), [*earlier, origin]));
            return true;
        }
        match self.chunks.last_mut().filter(|chunk| chunk.len() < CHUNK_LEN) {
            Some(chunk) => _ = Arc::make_mut(chunk).insert(id.clone(), origin),
            None => self.chunks.push(Arc::new([(id.clone(), origin)].into())),
        }
        if self.chunks.len() > MAX_CHUNKS {
            self.chunks.remove(MAX_CHUNKS / 2);
        }
        false
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.chunks.last().map_or(0, |chunk| chunk.len() * BYTES_PER_ID)
    }
}

pub(super) fn draw(run: &Run<'_>, scene: &mut Scene, topology: &mut Topology) {
    let ids = &run.observer.ids;
    scene.counters.push(Counter::problem(text!("scene-code-duplicates"), ids.duplicate_count, Tone::Bad));
    let Some((id, [(first, first_at), (second, second_at)])) = &ids.first_duplicate else { return };
    let (id, name) = (excerpt(id.excerpt(), MAX_ID_CHARS), run.context.name(*first));
    let (nodes, title) = if first == second {
        (vec![*first], text!("scene-code-id-repeated", node = name, id = id))
    } else {
        (
            vec![*first, *second],
            text!("scene-code-id-shared", node = name, other = run.context.name(*second), id = id),
        )
    };
    let detail = text!("scene-code-id-times", first = time(*first_at), second = time(*second_at));
    topology.annotation = Some(Annotation::new(nodes, title).detail(detail).tone(Tone::Bad));
}
