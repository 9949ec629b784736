//! Tells the page that embeds a lesson or a story about the learner's work.

use serde_json::{Value, json};

use crate::session::context::{Command, Context};

/// Sends an event to the host page, if there is one.
pub fn send_lesson_event(cx: &mut Context, kind: &'static str, fields: Value) {
    cx.request(Command::NotifyHost { kind, fields });
}

/// Reports that the last step is complete.
pub fn report_completion(cx: &mut Context) {
    send_lesson_event(cx, "goal", json!({ "id": "lesson", "reached": true }));
}
