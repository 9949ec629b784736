//! Computes the three cells of the verdict bar: correctness, availability and network health.
//!
//! A cell reports only what the run has shown so far. For a system without a consistency check, the first
//! cell counts operations instead.

use netsplit_lab::check::invariants::ViolationText;
use netsplit_lab::i18n::labels::promise_outcome;
use netsplit_lab::i18n::numbers::format_count;
use netsplit_lab::i18n::text::{invariant_name, translate, translate_count};
use netsplit_lab::present::frame::NodeStatus;
use netsplit_lab::{
    Band, Consistency, FaultBlock, Frame, Grade, Instance, InvariantViolation, LinkFrame, PartitionFrame,
};

use crate::util::format;

/// The availability cell leads with the overdue requests once they outnumber the failures by this factor. With a timeout
/// of 5 s, each failure in the last second has about five overdue requests behind it.
const STALL_FACTOR: u64 = 10;

/// Counts of client operations up to the playhead.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OperationCounts {
    /// Operations that succeeded.
    pub ok: u64,
    /// Operations that were refused, failed or timed out.
    pub failed: u64,
    /// Operations that are still in progress.
    pub open: u64,
    /// The open operations that have waited longer than usual.
    pub overdue: u64,
    /// Whether the availability window is the whole run after the warm-up, as it is once the run has ended.
    /// Otherwise, the window is the last second.
    pub covers_whole_run: bool,
    /// Operations that succeeded within the window.
    pub window_ok: u64,
    /// Operations that failed within the window. Open operations do not count.
    pub window_failed: u64,
    /// Like `overdue`, but it includes the warm-up whenever the window does.
    pub window_overdue: u64,
    /// Whether every failure so far is due to the first election.
    pub only_startup_failed: bool,
}

/// The severity of a result, which determines its color.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Neither good nor bad.
    Plain,
    /// Everything works as promised.
    Ok,
    /// Something is degraded, but no promise was violated.
    Warn,
    /// A promise was violated, or the network is partitioned.
    Bad,
}

impl Tone {
    /// The CSS class that colors an icon.
    pub fn css_class(self) -> &'static str {
        match self {
            Self::Plain => "c-ink",
            Self::Ok => "c-ok",
            Self::Warn => "c-warn",
            Self::Bad => "c-bad",
        }
    }
}

/// The content of one cell of the verdict bar.
#[derive(Clone, Debug, PartialEq)]
pub struct VerdictCell {
    pub tone: Tone,
    /// The id of the icon.
    pub icon: &'static str,
    /// The headline.
    pub title: String,
    /// The headline for narrow screens.
    pub short_title: String,
    /// The evidence for the headline.
    pub detail: String,
    /// The id of the message that qualifies the headline (see [`grade_label_id`]), or an empty string.
    pub grade_label_id: &'static str,
}

/// Returns the correctness, availability and network cells, in that order. `unanswered_grade` tells whether
/// failing requests would violate a promise, and `faults` are the active ones.
pub fn verdict_cells(
    consistency: Option<&Consistency>,
    operations: &OperationCounts,
    unanswered_grade: Option<Grade>,
    frame: &Frame,
    faults: &[FaultBlock],
) -> [VerdictCell; 3] {
    let correctness = consistency.map_or_else(|| operations_cell(operations), consistency_cell);
    [correctness, availability_cell(operations, unanswered_grade), network_cell(frame, faults)]
}

/// Returns the tone and icon id for a grade. Each grade has its own shape, so color is never the only cue.
pub fn grade_style(grade: Grade) -> (Tone, &'static str) {
    match grade {
        Grade::Kept => (Tone::Ok, "i-ok"),
        Grade::Broken => (Tone::Bad, "i-bad"),
        Grade::NeverPromised => (Tone::Warn, "i-never"),
        Grade::AssumptionBroken => (Tone::Warn, "i-warn"),
        Grade::Undecided => (Tone::Plain, "i-unsure"),
    }
}

/// Like [`grade_style`], but a consistency model that holds is only shown as good if the system promised it.
pub fn consistency_style(consistency: &Consistency) -> (Tone, &'static str) {
    match consistency.grade {
        Grade::Kept if !consistency.promised => (Tone::Plain, "i-ok"),
        grade => grade_style(grade),
    }
}

/// Returns the id of the message that says whether a violation breaks a promise. The id is empty for grades
/// without a violation.
pub fn grade_label_id(grade: Grade) -> &'static str {
    match grade {
        Grade::Broken => "graded-broken",
        Grade::NeverPromised => "grade-unpromised",
        Grade::AssumptionBroken => "graded-excused",
        Grade::Kept | Grade::Undecided => "",
    }
}

/// Builds the correctness cell for the latest of `count` invariant violations.
pub fn invariant_cell(violation: &InvariantViolation, text: ViolationText, count: u64) -> VerdictCell {
    let (tone, icon) = grade_style(violation.grade);
    let time = ("time", format::time(violation.time));
    // Only the grades that excuse the violation get a qualifier.
    let qualifier_id = if violation.grade == Grade::Broken { "" } else { grade_label_id(violation.grade) };
    let (title, detail) = if violation.is_lost_write() {
        // The headline says how many writes were lost, and the detail lists them.
        let (headline, lost_writes) = match text.headline {
            Some(headline) => (headline, text.detail),
            None => (text.detail, String::new()),
        };
        (headline, translate("lost-writes-which", &[time, ("which", lost_writes)]))
    } else {
        let name = format::sentence_case(&invariant_name(violation.invariant));
        // The invariant's name leaves no room for a qualifier beside it.
        let detail = match qualifier_id {
            "" => text.detail,
            id => format!("{}. {}", format::sentence_case(&translate(id, &[])), text.detail),
        };
        (translate("cell-broken", &[("what", name), time]), detail)
    };
    VerdictCell {
        tone,
        icon,
        title,
        short_title: if violation.is_lost_write() {
            translate("cell-data-lost", &[])
        } else {
            translate_count("cell-breaches", count)
        },
        detail,
        grade_label_id: if violation.is_lost_write() { qualifier_id } else { "" },
    }
}

/// Replaces a cell's headline with the number of acknowledged writes that the whole run has lost.
pub fn with_lost_writes(cell: VerdictCell, count: u64) -> VerdictCell {
    let args = [("count", count.to_string()), ("number", format_count(count))];
    VerdictCell {
        title: translate("cell-lost-writes", &args),
        short_title: translate("cell-data-lost", &[]),
        ..cell
    }
}

fn consistency_cell(consistency: &Consistency) -> VerdictCell {
    let (tone, icon) = consistency_style(consistency);
    let short_title = match consistency.violations as u64 {
        0 if consistency.grade == Grade::Undecided => translate("verdict-undecided", &[]),
        count => translate_count("cell-violations", count),
    };
    VerdictCell {
        tone,
        icon,
        title: consistency.title.clone(),
        short_title,
        detail: consistency.sentence.clone(),
        grade_label_id: grade_label_id(consistency.grade),
    }
}

/// Builds the correctness cell of a system without clients, while none of its invariants has been violated.
pub fn guarantees_cell(instance: &Instance) -> VerdictCell {
    let promised = instance.promises().into_iter().filter(|promise| promise.promised);
    let outcomes = promised.filter_map(|promise| promise_outcome(instance.algorithm(), promise.id, true));
    VerdictCell {
        tone: Tone::Ok,
        icon: "i-ok",
        title: translate("cell-holding", &[]),
        short_title: translate_count("cell-violations", 0),
        detail: outcomes.map(|outcome| format!("{outcome}.")).collect::<Vec<_>>().join(" "),
        grade_label_id: "",
    }
}

fn operations_cell(counts: &OperationCounts) -> VerdictCell {
    let (detail_id, pending) = match (counts.open, counts.overdue) {
        (0, _) => ("cell-failed", 0),
        (open, 0) => ("cell-failed-open", open),
        (_, overdue) => ("cell-failed-waiting", overdue),
    };
    VerdictCell {
        tone: Tone::Plain,
        icon: "i-list",
        title: translate_count("cell-answered", counts.ok),
        short_title: translate_count("cell-answered-short", counts.ok),
        detail: translate(detail_id, &[("count", counts.failed.to_string()), ("all", pending.to_string())]),
        grade_label_id: "",
    }
}

/// Reports the share of successes among the requests that ended within the window, or the number of overdue requests
/// if they are the main symptom.
fn availability_cell(counts: &OperationCounts, unanswered_grade: Option<Grade>) -> VerdictCell {
    let window_arg = ("span", if counts.covers_whole_run { "run" } else { "second" }.to_owned());
    if counts.window_ok + counts.window_failed == 0 {
        // No request has completed in the window, so there is no share to report.
        let (title_id, short_title_id) = if counts.open > 0 {
            ("cell-unanswered", "cell-unanswered-short")
        } else {
            ("cell-unasked", "cell-unasked-short")
        };
        // Requests are waiting, and earlier ones did complete, so this is not merely the start of the run.
        let has_stalled = counts.open > 0 && counts.ok + counts.failed > 0;
        return VerdictCell {
            tone: if has_stalled { Tone::Warn } else { Tone::Plain },
            icon: if has_stalled { "i-warn" } else { "i-list" },
            title: translate(title_id, &[window_arg]),
            short_title: translate(short_title_id, &[]),
            detail: translate_count("cell-waiting", counts.open),
            grade_label_id: "",
        };
    }

    let (ok, failed, overdue) = (counts.window_ok, counts.window_failed, counts.window_overdue);
    // Until a request succeeds, the waiting ones are waiting for the election too.
    let is_startup = counts.only_startup_failed && failed > 0 && (overdue == 0 || counts.ok == 0);
    let ((tone, icon), grade_label_id) = match unanswered_grade {
        _ if failed + overdue == 0 => ((Tone::Ok, "i-ok"), ""),
        _ if is_startup => ((Tone::Plain, "i-list"), ""),
        // Overdue requests may still succeed, so they do not violate a promise yet.
        _ if failed == 0 => ((Tone::Warn, "i-warn"), ""),
        None | Some(Grade::Kept | Grade::Undecided) => ((Tone::Warn, "i-warn"), ""),
        Some(grade) => (grade_style(grade), grade_label_id(grade)),
    };
    let [title_id, short_title_id, detail_id] = if is_startup {
        ["cell-served", "cell-served-short", "cell-requests-startup"]
    } else if overdue > STALL_FACTOR * failed {
        ["cell-overdue", "cell-overdue-short", "cell-overdue-others"]
    } else {
        ["cell-served", "cell-served-short", "cell-requests"]
    };
    let [share, _] = format::success_and_error_percent(failed as f64 / (ok + failed) as f64);
    let args = [
        window_arg,
        ("share", share),
        ("count", format_count(ok)),
        ("all", format_count(ok + failed)),
        ("failed", format_count(failed)),
        ("overdue", format_count(overdue)),
    ];
    let [title, short_title, detail] = [title_id, short_title_id, detail_id].map(|id| translate(id, &args));
    VerdictCell { tone, icon, title, short_title, detail, grade_label_id }
}

/// Adds the failures inside a node that a system reports on its timeline at `now`, such as a hung container.
pub fn with_process_faults(faults: &[FaultBlock], bands: &[Band], now: u64) -> Vec<FaultBlock> {
    let mut faults = faults.to_vec();
    for band in
        bands.iter().filter(|band| band.lane == "process_faults" && (band.from..=band.to).contains(&now))
    {
        faults.push(FaultBlock { label: band.label.clone(), to: u64::MAX, ..FaultBlock::default() });
    }
    faults
}

/// Reports the crashed nodes and `faults`, which are the active ones.
fn network_cell(frame: &Frame, faults: &[FaultBlock]) -> VerdictCell {
    if let Some(partition) = frame.partitions.first() {
        return partition_cell(frame, partition, faults);
    }
    let active_faults: Vec<&FaultBlock> = faults.iter().collect();
    let crashed_nodes = frame.nodes.iter().filter(|node| node.status() == NodeStatus::Crashed).count() as u64;
    let has_cut_link = frame.links.iter().any(LinkFrame::is_cut);
    if active_faults.is_empty() && crashed_nodes == 0 && !has_cut_link {
        let messages_in_flight = frame.messages.iter().filter(|message| !message.lost).count();
        let title = translate("cell-no-faults", &[]);
        // This is not good news by itself, because an earlier fault may have done lasting damage.
        return VerdictCell {
            tone: Tone::Plain,
            icon: "i-net",
            short_title: title.clone(),
            title,
            detail: translate_count("cell-messages", messages_in_flight as u64),
            grade_label_id: "",
        };
    }
    let title = if crashed_nodes > 0 {
        translate_count("cell-down", crashed_nodes)
    } else {
        // A cut link counts as one fault even if no listed fault is active.
        translate_count("cell-faults", active_faults.len().max(1) as u64)
    };
    VerdictCell {
        tone: Tone::Warn,
        icon: "i-net",
        short_title: title.clone(),
        title,
        detail: list_faults(&active_faults),
        grade_label_id: "",
    }
}

/// Reports how long `partition` has lasted, the servers on each side, and any other active faults.
fn partition_cell(frame: &Frame, partition: &PartitionFrame, faults: &[FaultBlock]) -> VerdictCell {
    let server_name = |id: &u32| match frame.nodes.iter().find(|node| node.id == *id) {
        Some(node) => (!node.client).then_some(node.name.as_str()),
        None => Some("?"),
    };
    let describe_side = |node_ids: &Vec<u32>| {
        let names: Vec<&str> = node_ids.iter().filter_map(server_name).collect();
        if names.len() > 8 { translate_count("count-nodes", names.len() as u64) } else { names.join(" ") }
    };
    let sides: Vec<String> =
        partition.sides.iter().map(describe_side).filter(|side| !side.is_empty()).collect();
    let sides = sides.join(" | ");
    let other_faults: Vec<&FaultBlock> =
        faults.iter().filter(|fault| fault.index != partition.fault).collect();
    let detail = if other_faults.is_empty() {
        sides
    } else {
        translate("cell-also", &[("sides", sides), ("faults", list_faults(&other_faults))])
    };
    let start =
        faults.iter().find(|fault| fault.index == partition.fault).map_or(frame.time, |fault| fault.from);
    let time = format::duration(round_down_elapsed(frame.time.saturating_sub(start)));
    VerdictCell {
        tone: Tone::Bad,
        icon: "i-net",
        title: translate("cell-parted", &[("time", time.clone())]),
        // The short title can wrap, but not between the number and its unit.
        short_title: translate("cell-parted-short", &[("time", time.replace(' ', "\u{a0}"))]),
        detail,
        grade_label_id: "",
    }
}

/// Names the first three faults and counts the rest.
fn list_faults(faults: &[&FaultBlock]) -> String {
    let names = faults.iter().map(|fault| fault.label.as_str()).take(3).collect::<Vec<_>>().join(", ");
    match faults.len().saturating_sub(3) {
        0 => names,
        remaining => translate("step-more", &[("what", names), ("count", remaining.to_string())]),
    }
}

/// Rounds down to a millisecond, or to a tenth of a second above one second.
fn round_down_elapsed(ns: u64) -> u64 {
    let step = if ns > 1_000_000_000 { 100_000_000 } else { 1_000_000 };
    ns / step * step
}

#[cfg(test)]
mod tests {
    use netsplit_lab::NodeFrame;

    use super::*;

    fn node(id: u32, status: &str) -> NodeFrame {
        NodeFrame { id, name: format!("n{id}"), status: status.to_owned(), ..NodeFrame::default() }
    }

    #[test]
    fn an_excused_invariant_violation_says_so_in_words() {
        let detail = |grade| {
            let violation = InvariantViolation {
                event: 1,
                time: 1,
                invariant: "election_safety",
                nodes: Vec::new(),
                sentence: String::new(),
                grade,
                assuming: Vec::new(),
            };
            invariant_cell(
                &violation,
                ViolationText { headline: None, detail: "n1 and n2 lead.".to_owned() },
                1,
            )
            .detail
        };
        assert_eq!(detail(Grade::Broken), "n1 and n2 lead.");
        assert_eq!(detail(Grade::AssumptionBroken), "Assumption not met. n1 and n2 lead.");
    }

    #[test]
    fn an_empty_run_has_a_neutral_verdict() {
        let cells = verdict_cells(None, &OperationCounts::default(), None, &Frame::default(), &[]);
        assert_eq!(cells[0].title, "No requests answered");
        assert_eq!(cells[1].tone, Tone::Plain);
        assert_eq!((cells[2].tone, cells[2].title.as_str()), (Tone::Plain, "No active faults"));
    }

    #[test]
    fn availability_states_overdue_requests_apart_from_the_share() {
        let counts = OperationCounts {
            ok: 10,
            failed: 4,
            open: 1,
            window_ok: 6,
            window_failed: 4,
            ..OperationCounts::default()
        };
        let cells_with_grade = |grade| verdict_cells(None, &counts, grade, &Frame::default(), &[]);
        let icons = [Grade::Broken, Grade::AssumptionBroken, Grade::NeverPromised]
            .map(|grade| cells_with_grade(Some(grade))[1].icon);
        assert_eq!(icons, ["i-bad", "i-warn", "i-never"]);
        let cells = cells_with_grade(None);
        assert_eq!(cells[1].title, "60% answered in the last second");
        assert_eq!(cells[1].tone, Tone::Warn);
        assert!(cells[0].detail.contains("4 failed"));
        // No request has failed yet, but 245 are overdue.
        let spike = OperationCounts {
            ok: 900,
            open: 250,
            overdue: 245,
            window_overdue: 245,
            window_ok: 735,
            ..OperationCounts::default()
        };
        let cells = verdict_cells(None, &spike, Some(Grade::Broken), &Frame::default(), &[]);
        assert_eq!((cells[1].tone, cells[1].title.as_str()), (Tone::Warn, "245 requests are overdue"));
        assert_eq!(cells[1].short_title, "245 overdue");
        assert_eq!(cells[1].detail, "Last second: 735 answered, none failed.");
        assert_eq!(cells[0].detail, "None failed, 245 overdue.");
        let with_failures =
            |window_failed| availability_cell(&OperationCounts { window_failed, ..spike }, None);
        assert_eq!(with_failures(1).title, "245 requests are overdue");
        assert_eq!(with_failures(1).detail, "Last second: 735 answered, 1 failed or timed out.");
        assert_eq!(with_failures(245).title, "75% answered in the last second");
        assert_eq!(with_failures(245).detail, "735 of 980 requests, plus 245 overdue.");
        // 99.9% must not be rounded up to 100%.
        let finished = OperationCounts {
            ok: 999,
            failed: 1,
            covers_whole_run: true,
            window_ok: 999,
            window_failed: 1,
            ..spike
        };
        let finished = OperationCounts { open: 0, overdue: 0, window_overdue: 0, ..finished };
        let cells = verdict_cells(None, &finished, None, &Frame::default(), &[]);
        assert_eq!(
            (cells[1].tone, cells[1].title.as_str()),
            (Tone::Warn, "99.9% answered over the whole run")
        );
        assert_eq!(cells[1].short_title, "99.9% answered overall");
    }

    #[test]
    fn network_cell_names_partition_sides_and_crashed_nodes() {
        let mut frame = Frame {
            time: 12_480_000_000,
            nodes: (1..=3).map(|id| node(id, if id == 3 { "crashed" } else { "up" })).collect(),
            partitions: vec![PartitionFrame { fault: 0, sides: vec![vec![1], vec![2, 3]] }],
            ..Frame::default()
        };
        let partition = FaultBlock {
            from: 9_280_000_000,
            to: u64::MAX,
            label: "partition".into(),
            ..FaultBlock::default()
        };
        let cell = network_cell(&frame, std::slice::from_ref(&partition));
        assert_eq!((cell.title.as_str(), cell.detail.as_str()), ("Partitioned for 3.2 s", "n1 | n2 n3"));
        // Other active faults are listed too, including a second partition.
        let other_fault =
            |index: usize, label: &str| FaultBlock { index, label: label.into(), ..partition.clone() };
        let faults = [partition.clone(), other_fault(1, "Crash n3"), other_fault(2, "Partition n1 n2")];
        assert_eq!(network_cell(&frame, &faults).detail, "n1 | n2 n3; also Crash n3, Partition n1 n2");
        frame.partitions.clear();
        assert_eq!(network_cell(&frame, &[]).title, "1 node down");
        frame.nodes.clear();
        assert_eq!(network_cell(&frame, &[]).title, "No active faults");
        let hung = Band {
            lane: "process_faults".into(),
            label: "web is hung".into(),
            to: frame.time,
            ..Band::default()
        };
        assert_eq!(
            network_cell(&frame, &with_process_faults(&[], &[hung], frame.time)).detail,
            "web is hung"
        );
    }
}
