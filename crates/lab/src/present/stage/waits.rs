//! Shows the live caption's wait on the nodes that are waiting.

use netsplit_sim::scene::{Note, Tone};
use netsplit_stage::{Snapshot, Status};

use crate::i18n::text::raw_message;
use crate::present::narration::{self, CaptionKind};
use crate::run::experiment::Experiment;

/// A badge follows a node's own state only if both together have at most this many characters.
const MAX_STATE_CHARS: usize = 30;

/// Gives each waiting node an arc with the time left, or its badge. Other nodes then show no timer.
pub fn show_waits(experiment: &Experiment, snapshot: &mut Snapshot) {
    let caption = narration::caption(experiment);
    let waits = if caption.kind == CaptionKind::Wait { &caption.statement.waiting[..] } else { &[] };
    let has_deadline = waits.iter().any(|wait| wait.remaining.is_some());
    for actor in &mut snapshot.actors {
        let wait = waits.iter().find(|wait| wait.node == actor.id && actor.status == Status::Up);
        if has_deadline {
            // Rounding keeps a slow timer from changing the snapshot on every frame.
            actor.timer =
                wait.and_then(|wait| wait.remaining).map(|fraction| (fraction * 100.0).round() / 100.0);
        }
        let Some(wait) = wait else { continue };
        if actor.is_impaired {
            continue;
        }
        if has_deadline || actor.state.text.is_empty() {
            actor.state = Note::new(wait.label.clone(), Tone::Warning);
        } else if actor.state.tone == Tone::Good && actor.is_client {
            // Its latest success is not what the badge is about.
            actor.state =
                Note::new(format!("{}, {}", raw_message("scene-client-waiting"), wait.label), Tone::Waiting);
        } else if actor.state.text.len() + wait.label.len() <= MAX_STATE_CHARS {
            actor.state.text = format!("{}, {}", actor.state.text, wait.label);
        }
    }
}
