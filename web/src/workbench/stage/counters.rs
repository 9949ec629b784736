//! The system's headline numbers, each with an icon and a color for good or bad news.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scene::{Counter, Tone};
use netsplit_lab::stage::Snapshot;

use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

pub fn counters(snapshot: &Snapshot) -> El {
    el("div").class("counters").children(snapshot.scene.counters.iter().map(|item| counter(snapshot, item)))
}

fn counter(snapshot: &Snapshot, counter: &Counter) -> El {
    let (class, symbol) = match counter.tone {
        Tone::Good => ("counter good", Some(("i-check", "scene-tone-good"))),
        Tone::Waiting => ("counter warning", Some(("i-latency", "scene-tone-waiting"))),
        Tone::Warning => ("counter warning", Some(("i-warn", "scene-tone-warning"))),
        Tone::Bad => ("counter failing", Some(("i-bad", "scene-tone-bad"))),
        _ => ("counter", None),
    };
    let value = el("b")
        .child(symbol.map(|(icon_id, _)| icon(icon_id, "")))
        .child(snapshot.text(&counter.value))
        .child(
            (!counter.unit.is_empty())
                .then(|| el("small").child(format!(" {}", snapshot.text(&counter.unit)))),
        );
    let tone = symbol.map(|(_, message_id)| el("i").class("sr").child(raw_message(message_id)));
    el("div").class(class).child(el("span").child(snapshot.text(&counter.label))).child(value).child(tone)
}
