//! The three cells under the stage: operations, availability, network. They say what is known and no more.

use netsplit_lab::text::{counted, say};
use netsplit_lab::{Breach, Consistency, FaultBlock, Frame, Grade, text};

use crate::util::format;

/// Clients' operations so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OperationCounts {
    /// Answered.
    pub ok: u64,
    /// Refused, failed or timed out.
    pub failed: u64,
    /// Still open.
    pub open: u64,
    /// Those of them that have waited for longer than usual.
    pub overdue: u64,
    /// What the headline counts: all after the warm-up at the end of the run, else the last second.
    pub covers_whole_run: bool,
    /// Answered in that time.
    pub window_ok: u64,
    /// Not answered in that time, without those that wait.
    pub window_failed: u64,
}

/// How a cell looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// A plain fact.
    Plain,
    /// Good.
    Ok,
    /// Not as it should be.
    Warn,
    /// Broken.
    Bad,
}

impl Tone {
    /// The class of its mark.
    pub fn css_class(self) -> &'static str {
        match self {
            Self::Plain => "c-ink",
            Self::Ok => "c-ok",
            Self::Warn => "c-warn",
            Self::Bad => "c-bad",
        }
    }
}

/// One cell.
#[derive(Clone, Debug, PartialEq)]
pub struct VerdictCell {
    /// How it looks.
    pub tone: Tone,
    /// Icon.
    pub icon: &'static str,
    /// What is so.
    pub title: String,
    /// The same for a narrow page.
    pub short_title: String,
    /// How it is known.
    pub detail: String,
    /// The message that says what this comes to ([`grade_label_id`]); nothing where that is plain.
    pub grade_label_id: &'static str,
}

/// The cells.
pub fn verdict_cells(
    consistency: Option<&Consistency>,
    operations: &OperationCounts,
    unanswered: Option<Grade>,
    frame: &Frame,
    faults: &[FaultBlock],
) -> [VerdictCell; 3] {
    let first = consistency.map_or_else(|| answered(operations), consistent);
    [first, availability(operations, unanswered), network(frame, faults)]
}

/// How a grade looks: each has a shape of its own.
pub fn grade_style(grade: Grade, promised: bool) -> (Tone, &'static str) {
    match grade {
        Grade::Kept if promised => (Tone::Ok, "i-ok"),
        Grade::Kept => (Tone::Plain, "i-ok"),
        Grade::Broken => (Tone::Bad, "i-bad"),
        Grade::NeverPromised => (Tone::Warn, "i-never"),
        Grade::AssumptionBroken => (Tone::Warn, "i-warn"),
        Grade::Undecided => (Tone::Plain, "i-unsure"),
    }
}

/// The message that says what a grade comes to, beside what happened; nothing where that is plain.
pub fn grade_label_id(grade: Grade) -> &'static str {
    match grade {
        Grade::Broken => "graded-broken",
        Grade::NeverPromised => "grade-unpromised",
        Grade::AssumptionBroken => "graded-excused",
        Grade::Kept | Grade::Undecided => "",
    }
}

/// An invariant of the protocol was broken.
pub fn breach_cell(breach: &Breach, count: u64) -> VerdictCell {
    let grade = breach.grade;
    let (tone, icon) = grade_style(grade, true);
    VerdictCell {
        tone,
        icon,
        title: say(
            "cell-broken",
            &[
                ("what", format::sentence_case(&text::invariant(breach.invariant))),
                ("time", format::time(breach.time)),
            ],
        ),
        short_title: counted("cell-breaches", count),
        // The title says which invariant it is.
        detail: breach
            .sentence
            .split_once(": ")
            .map_or(breach.sentence.as_str(), |(_, what)| what)
            .to_owned(),
        grade_label_id: if grade == Grade::Broken { "" } else { grade_label_id(grade) },
    }
}

fn consistent(c: &Consistency) -> VerdictCell {
    let (tone, icon) = grade_style(c.grade, c.promised);
    let short = match c.violations as u64 {
        0 if c.grade == Grade::Undecided => say("verdict-undecided", &[]),
        count => counted("cell-violations", count),
    };
    VerdictCell {
        tone,
        icon,
        title: c.title.clone(),
        short_title: short,
        detail: c.sentence.clone(),
        grade_label_id: grade_label_id(c.grade),
    }
}

fn answered(o: &OperationCounts) -> VerdictCell {
    let (id, open) = match (o.open, o.overdue) {
        (0, _) => ("cell-failed", 0),
        (open, 0) => ("cell-failed-open", open),
        (_, waiting) => ("cell-failed-waiting", waiting),
    };
    VerdictCell {
        tone: Tone::Plain,
        icon: "i-list",
        title: counted("cell-answered", o.ok),
        short_title: counted("cell-answered-short", o.ok),
        detail: say(id, &[("count", o.failed.to_string()), ("all", open.to_string())]),
        grade_label_id: "",
    }
}

/// Whether clients are answered. Who waits for longer than usual is not.
fn availability(o: &OperationCounts, unanswered: Option<Grade>) -> VerdictCell {
    let span = ("span", if o.covers_whole_run { "run" } else { "second" }.to_owned());
    let all = o.window_ok + o.window_failed + o.overdue;
    if o.window_ok + o.window_failed == 0 {
        let (title, short) = if o.open > 0 {
            ("cell-unanswered", "cell-unanswered-short")
        } else {
            ("cell-unasked", "cell-unasked-short")
        };
        let tone = if o.open > 0 && o.ok + o.failed > 0 { Tone::Warn } else { Tone::Plain };
        let icon = if tone == Tone::Warn { "i-warn" } else { "i-list" };
        let (title, short) = (say(title, &[span]), say(short, &[]));
        return VerdictCell {
            tone,
            icon,
            title,
            short_title: short,
            detail: counted("cell-waiting", o.open),
            grade_label_id: "",
        };
    }
    let (tone, icon, grade) = match unanswered {
        _ if o.window_ok == all => (Tone::Ok, "i-ok", ""),
        // Whoever waits may still be answered.
        _ if o.window_failed == 0 => (Tone::Warn, "i-warn", ""),
        None | Some(Grade::Kept | Grade::Undecided) => (Tone::Warn, "i-warn", ""),
        Some(grade) => {
            let (tone, icon) = grade_style(grade, true);
            (tone, icon, grade_label_id(grade))
        }
    };
    // Not all is less than 100%.
    let share = o.window_ok as f64 / all as f64;
    let share = format::percent(if o.window_ok < all { share.min(0.99) } else { share });
    let share = ("share", share);
    let requests =
        [("count", o.window_ok.to_string()), ("all", all.to_string()), ("asked", o.overdue.to_string())];
    VerdictCell {
        tone,
        icon,
        short_title: say("cell-served-short", std::slice::from_ref(&share)),
        title: say("cell-served", &[share, span]),
        detail: say("cell-requests", &requests),
        grade_label_id: grade,
    }
}

/// Whether a fault does something at this instant.
pub fn is_fault_active(fault: &FaultBlock, now: u64) -> bool {
    fault.from <= now && now < fault.to && !fault.no_effect
}

fn network(frame: &Frame, faults: &[FaultBlock]) -> VerdictCell {
    let active: Vec<&FaultBlock> = faults.iter().filter(|f| is_fault_active(f, frame.time)).collect();
    if let Some(partition) = frame.partitions.first() {
        let name = |id: &u32| frame.nodes.iter().find(|n| n.id == *id).map_or("?", |n| n.name.as_str());
        let servers = |ids: &[u32]| -> String {
            let client = |id: &&u32| frame.nodes.iter().any(|n| n.id == **id && n.client);
            let names: Vec<&str> = ids.iter().filter(|id| !client(id)).map(name).collect();
            if names.len() > 8 { counted("count-nodes", names.len() as u64) } else { names.join(" ") }
        };
        let since = faults.iter().find(|f| f.index == partition.fault).map_or(frame.time, |f| f.from);
        let sides: Vec<String> =
            partition.sides.iter().map(|s| servers(s)).filter(|s| !s.is_empty()).collect();
        let also: Vec<&FaultBlock> = active.into_iter().filter(|f| f.index != partition.fault).collect();
        let (sides, time) =
            (sides.join(" | "), [("time", format::duration(round(frame.time.saturating_sub(since))))]);
        return VerdictCell {
            tone: Tone::Bad,
            icon: "i-net",
            title: say("cell-parted", &time),
            short_title: say("cell-parted-short", &time),
            detail: match also.is_empty() {
                true => sides,
                false => say("cell-also", &[("sides", sides), ("faults", named(&also))]),
            },
            grade_label_id: "",
        };
    }
    let down = frame.nodes.iter().filter(|n| n.status == "crashed").count() as u64;
    let cut = frame.links.iter().filter(|l| l.state == "cut").count() as u64;
    if active.is_empty() && down == 0 && cut == 0 {
        let text = counted("cell-messages", frame.messages.iter().filter(|m| !m.lost).count() as u64);
        let (title, short) = (say("cell-works", &[]), say("cell-works-short", &[]));
        return VerdictCell {
            tone: Tone::Ok,
            icon: "i-ok",
            title,
            short_title: short,
            detail: text,
            grade_label_id: "",
        };
    }
    let title = match (down, active.len() as u64) {
        (0, n) => counted("cell-faults", n.max(1)),
        (d, _) => counted("cell-down", d),
    };
    let text = named(&active);
    VerdictCell {
        tone: Tone::Warn,
        icon: "i-net",
        short_title: title.clone(),
        title,
        detail: text,
        grade_label_id: "",
    }
}

/// Three of these faults by name, and how many more there are.
fn named(faults: &[&FaultBlock]) -> String {
    let words = faults.iter().map(|f| f.label.as_str()).take(3).collect::<Vec<_>>().join(", ");
    match faults.len().saturating_sub(3) {
        0 => words,
        more => say("step-more", &[("what", words), ("count", more.to_string())]),
    }
}

fn round(ns: u64) -> u64 {
    if ns > 1_000_000_000 { ns / 100_000_000 * 100_000_000 } else { ns / 1_000_000 * 1_000_000 }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::{NodeFrame, PartitionFrame};

    use super::*;

    fn node(id: u32, status: &str) -> NodeFrame {
        NodeFrame { id, name: format!("n{id}"), status: status.to_owned(), ..NodeFrame::default() }
    }

    #[test]
    fn nothing_is_claimed_before_anything_happened() {
        let cells = verdict_cells(None, &OperationCounts::default(), None, &Frame::default(), &[]);
        assert_eq!(cells[0].title, "0 operations answered");
        assert_eq!(cells[1].tone, Tone::Plain);
        assert_eq!(cells[2].title, "Every node and link works");
    }

    #[test]
    fn shares_are_of_those_that_ended_or_wait() {
        let o = OperationCounts {
            ok: 10,
            failed: 4,
            open: 1,
            window_ok: 6,
            window_failed: 4,
            ..OperationCounts::default()
        };
        let graded = |grade| verdict_cells(None, &o, grade, &Frame::default(), &[]);
        let looks = [Grade::Broken, Grade::AssumptionBroken, Grade::NeverPromised]
            .map(|grade| graded(Some(grade))[1].icon);
        assert_eq!(looks, ["i-bad", "i-warn", "i-never"]);
        let cells = graded(None);
        assert_eq!(cells[1].title, "60% answered in the last second");
        assert_eq!(cells[1].tone, Tone::Warn);
        assert!(cells[0].detail.contains("4 failed"));
        // Nothing has failed yet, and 245 wait.
        let spike = OperationCounts {
            ok: 900,
            open: 250,
            overdue: 245,
            window_ok: 735,
            ..OperationCounts::default()
        };
        let cells = verdict_cells(None, &spike, Some(Grade::Broken), &Frame::default(), &[]);
        assert_eq!((cells[1].tone, cells[1].title.as_str()), (Tone::Warn, "75% answered in the last second"));
        assert_eq!(cells[1].detail, "735 of 980 requests, 245 waiting.");
        assert_eq!(cells[0].detail, "None failed, 245 waiting.");
        // One of a thousand is not all.
        let end = OperationCounts {
            ok: 999,
            failed: 1,
            covers_whole_run: true,
            window_ok: 999,
            window_failed: 1,
            ..spike
        };
        let end = OperationCounts { open: 0, overdue: 0, ..end };
        let cells = verdict_cells(None, &end, None, &Frame::default(), &[]);
        assert_eq!((cells[1].tone, cells[1].title.as_str()), (Tone::Warn, "99% answered in the whole run"));
    }

    #[test]
    fn the_network_names_its_sides_and_what_is_down() {
        let mut frame = Frame {
            time: 12_480_000_000,
            nodes: (1..=3).map(|id| node(id, if id == 3 { "crashed" } else { "up" })).collect(),
            partitions: vec![PartitionFrame { fault: 0, sides: vec![vec![1], vec![2, 3]] }],
            ..Frame::default()
        };
        let block = FaultBlock {
            from: 9_280_000_000,
            to: u64::MAX,
            label: "partition".into(),
            ..FaultBlock::default()
        };
        let cell = network(&frame, std::slice::from_ref(&block));
        assert_eq!((cell.title.as_str(), cell.detail.as_str()), ("Partitioned for 3.2 s", "n1 | n2 n3"));
        // Whatever else is in force is named as well, another partition too; but not what does nothing.
        let other = |index: usize, label: &str| FaultBlock { index, label: label.into(), ..block.clone() };
        let idle = FaultBlock { no_effect: true, ..other(3, "Traffic spike") };
        let all = [block.clone(), other(1, "Crash n3"), other(2, "Partition n1 n2"), idle.clone()];
        assert_eq!(network(&frame, &all).detail, "n1 | n2 n3; also Crash n3, Partition n1 n2");
        frame.partitions.clear();
        assert_eq!(network(&frame, &[]).title, "1 node down");
        frame.nodes.clear();
        assert!(
            is_fault_active(&block, frame.time) && !is_fault_active(&idle, frame.time),
            "there is nothing to heal"
        );
        assert_eq!(network(&frame, &[idle]).title, "Every node and link works");
    }
}
