//! Describes how requests are faring: in the last second, or over the whole run once it has ended.

use netsplit_lab::i18n::numbers::format_count;
use netsplit_lab::i18n::text::translate;

use crate::session::run::guarantees::{Status, Tone};
use crate::session::simulation::panels::OperationCounts;
use crate::ui::util::format;

/// The text is about the overdue requests once they outnumber the failures by this factor. With a timeout
/// of 5 s, each failure in the last second has about five overdue requests behind it.
const STALL_FACTOR: u64 = 10;

/// Returns a sentence without request counts, which could seem to contradict the system's counters, and a detail with
/// them. The tone is [`Tone::Warn`] if requests are failing or overdue.
pub fn availability(counts: &OperationCounts) -> Status {
    let (ok, failed, overdue) = (counts.window_ok, counts.window_failed, counts.window_overdue);
    // Until a request succeeds, the waiting ones are waiting for the election too.
    let is_startup = counts.only_startup_failed && failed > 0 && (overdue == 0 || counts.ok == 0);
    let (tone, id) = match (ok, failed, overdue) {
        // Earlier requests did complete, so this is not merely the start of the run.
        (0, 0, 1..) if counts.ok + counts.failed > 0 => (Tone::Warn, "summary-unanswered"),
        (0, 0, 0) => (Tone::Plain, "summary-no-requests"),
        (_, 0, 0) => (Tone::Ok, "summary-all-succeeded"),
        _ if is_startup => (Tone::Plain, "summary-startup"),
        _ if overdue > STALL_FACTOR * failed => (Tone::Warn, "summary-overdue"),
        (0, ..) => (Tone::Warn, "summary-all-failed"),
        _ => (Tone::Warn, "summary-some-failed"),
    };
    let [_, share] = format::success_and_error_percent(failed as f64 / (ok + failed).max(1) as f64);
    let args = [
        ("span", if counts.covers_whole_run { "run" } else { "second" }.to_owned()),
        ("share", share),
        ("ok", format_count(ok)),
        ("failed", format_count(failed)),
        ("overdue", format_count(overdue)),
    ];
    let icon = if tone == Tone::Warn { "i-warn" } else { "i-chart" };
    Status { tone, icon, text: translate(id, &args), detail: translate("summary-request-counts", &args) }
}
