//! The lane of the time line that shows the operations that nothing explains.

use netsplit_lab::Grade;
use netsplit_lab::text::{counted, plain, say};
use yew::prelude::*;

use super::axis::{Axis, lane_label};
use crate::app::msg::Msg;
use crate::compare::model::CompareMsg;
use crate::playback::model::PlaybackMsg;
use crate::run::model::Run;
use crate::run::session::panels::{EventMark, Grades};
use crate::sheets::model::{Sheet, SheetMsg};
use crate::shell::model::{Selection, Ui};
use crate::util::format;
use crate::verdict::model::grade_label_id;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::svg::{estimate_text_width, path, px, svg_text};

/// Marks stand apart so much at least (px).
const APART: f64 = 9.0;

/// A mark on the lane: a violation, or a breach of an invariant.
#[derive(Clone, Copy)]
struct Mark {
    index: usize,
    time: u64,
    breach: bool,
    grade: Grade,
    x: f64,
}

/// What broke in a run.
#[derive(Clone, Copy)]
pub struct RunFindings<'a> {
    /// Which of two it is, if there are two.
    pub(super) run_index: Option<usize>,
    /// Operations that nothing explains: event and instant (ns).
    pub(super) violations: &'a [EventMark],
    /// Invariants: event and instant (ns).
    pub(super) breaches: &'a [EventMark],
    /// What each of the ones and of the others comes to.
    pub(super) grades: &'a Grades,
}

impl RunFindings<'_> {
    /// The violations and breaches that have a mark of their own.
    fn marks(&self, axis: &Axis) -> Vec<Mark> {
        let mark = |breach: bool| {
            move |(index, EventMark { time, .. }): (usize, &EventMark)| Mark {
                index,
                time: *time,
                breach,
                grade: self.grade(breach, index),
                x: axis.x(*time),
            }
        };
        let mut all: Vec<Mark> = self.breaches.iter().enumerate().map(mark(true)).collect();
        all.extend(self.violations.iter().enumerate().map(mark(false)));
        netsplit_lab::small::sort_by_key(&mut all, |mark| mark.time);
        let mut marks: Vec<Mark> = Vec::new();
        for mark in all {
            match marks.last_mut() {
                Some(last) if mark.x - last.x < APART => {
                    // Of those in one place the worst is shown.
                    if mark.grade == Grade::Broken && last.grade != Grade::Broken {
                        *last = Mark { x: last.x, ..mark };
                    }
                }
                _ => marks.push(mark),
            }
        }
        marks
    }

    fn grade(&self, breach: bool, index: usize) -> Grade {
        let grades = if breach { &self.grades.breaches } else { &self.grades.violations };
        grades.get(index).copied().unwrap_or(Grade::Broken)
    }

    /// What all of them come to, where that is one and the same.
    fn word(&self) -> &'static str {
        let mut all = self.grades.violations.iter().chain(&self.grades.breaches);
        let first = all.next().copied().unwrap_or_default();
        if all.all(|grade| *grade == first) && first != Grade::Broken { grade_label_id(first) } else { "" }
    }
}

/// The mark of a grade, with the shape that it has under the stage: its outline, what is drawn into it, and its class.
fn shape(grade: Grade, x: f64, middle: f64) -> (String, String, &'static str) {
    match grade {
        Grade::NeverPromised => (
            format!("M{x:.1} {:.1}l6 6-6 6-6-6z", middle - 6.0),
            format!("M{:.1} {middle:.1}h5", x - 2.5),
            "vmark never",
        ),
        Grade::AssumptionBroken => (
            format!("M{x:.1} {:.1}l6.500 11h-13z", middle - 6.0),
            format!("M{x:.1} {:.1}v4", middle - 2.0),
            "vmark excused",
        ),
        _ => (
            octagon(x, middle, (2.5, 6.0)),
            format!("M{:.1} {:.1}l4.4 4.4m0-4.4l-4.4 4.4", x - 2.2, middle - 2.2),
            "vmark",
        ),
    }
}

/// An octagon: half of an edge, and half of its width.
fn octagon(x: f64, middle: f64, (edge, half): (f64, f64)) -> String {
    let (long, cut) = (edge * 2.0, half - edge);
    format!(
        "M{:.1} {:.1}h{long}l{cut} {cut}v{long}l-{cut} {cut}h-{long}l-{cut} -{cut}v-{long}z",
        x - edge,
        middle - half
    )
}

/// On the strip of a narrow page: a mark for each.
pub(super) fn compact_markers(run: &Run, axis: &Axis, middle: f64) -> El {
    let (violations, breaches) = (&run.panels.violations[..], &run.panels.breaches[..]);
    let marks = RunFindings { run_index: None, violations, breaches, grades: &run.panels.grades }.marks(axis);
    let mark = |mark: Mark| {
        let (outline, _, class) = shape(mark.grade, mark.x, middle);
        path(class, outline)
    };
    fragment().children(marks.into_iter().map(mark))
}

/// The lane: a mark for each, in the shape of its grade; a hollow square in the second of two runs; and how many there are.
pub(super) fn lane(axis: &Axis, broken: RunFindings<'_>, at: usize) -> El {
    let middle = axis.lane_top(at) + 12.0;
    let second = broken.run_index == Some(1);
    let mark = |Mark { x, grade, .. }: Mark| {
        let (mut outline, mut inside, mut class) = shape(grade, x, middle);
        if second {
            outline = octagon(x, middle, (5.0, 5.0));
            (_, inside, _) = shape(Grade::Broken, x, middle);
            class = if grade == Grade::Broken { "vmark b" } else { "vmark b never" };
        }
        fragment().child(path(class, outline)).child(path(if second { "vcross b" } else { "vcross" }, inside))
    };
    let all = broken.marks(axis);
    let words = match (broken.violations.len() as u64, broken.breaches.len() as u64) {
        (0, 0) => plain("violations-none").to_owned(),
        (count, 0) => counted("violations-count", count),
        (0, count) => counted("violations-breaches", count),
        (count, broken) => {
            format!("{}, {}", counted("violations-count", count), counted("violations-breaches", broken))
        }
    };
    let words = match broken.word() {
        "" => words,
        grade => format!("{words}, {}", plain(grade)),
    };
    let label = plain("violations-title");
    let label = match broken.run_index {
        None => label.to_owned(),
        Some(run) => format!("{}: {label}", ["A", "B"][run]),
    };
    let end = all.last().map_or(axis.x(0) + 4.0, |mark| mark.x + 12.0);
    let wide = estimate_text_width(&words);
    let (mut end, mut anchor) = (axis.avoid_playhead(end, &words), "start");
    if axis.space_right_of(end) < wide {
        // At the right end of a run they stand before the last mark that has room, or else end at the edge.
        let mut from = axis.x(0);
        (end, anchor) = (axis.total_width, "end");
        for mark in &all {
            let to = mark.x - 12.0;
            if to - from > wide {
                end = to;
            }
            from = mark.x + 12.0;
        }
    }
    let words = svg_text("ax", px(end), px(middle + 4.0)).attr("text-anchor", anchor).child(words);
    fragment().child(lane_label(axis, &label, at)).children(all.into_iter().map(mark)).child(words)
}

/// Buttons over the marks. The Tab key passes over them: keys go from one to the next in the inspector, and with the
/// comma and the full stop.
pub(super) fn buttons(
    run: &Run,
    ui: &Ui,
    dispatch: &Callback<Msg>,
    axis: &Axis,
    broken: RunFindings<'_>,
    at: usize,
) -> Vec<El> {
    let top = axis.lane_top(at) + 2.0;
    let second = broken.run_index == Some(1);
    let button = |Mark { index, time, breach, grade, x }: Mark| {
        let (name, all, selection, msg) = match breach {
            false => (
                "violations-one",
                broken.violations.len(),
                Selection::Violation(index),
                Msg::from(SheetMsg::GoToViolation { index, time }),
            ),
            true => (
                "violations-breach",
                broken.breaches.len(),
                Selection::Breach(index),
                Msg::from(SheetMsg::GoToBreach { index, time }),
            ),
        };
        let msg =
            if second { Msg::from(CompareMsg::GoToFinding { index, is_breach: breach, time }) } else { msg };
        let said = match grade_label_id(grade) {
            "" | "graded-broken" => String::new(),
            grade => format!(", {}", plain(grade)),
        };
        let args = [
            ("number", (index + 1).to_string()),
            ("all", all.to_string()),
            ("run", ["none", "A", "B"][broken.run_index.map_or(0, |run| run + 1)].to_owned()),
            ("time", format::time(time)),
        ];
        let go = {
            let dispatch = dispatch.clone();
            Callback::from(move |event: MouseEvent| {
                event.stop_propagation();
                dispatch.emit(msg.clone());
            })
        };
        el("button")
            .class("vbtn")
            .attr("tabindex", "-1")
            .attr("data-css", format!("left:{x:.1}px;top:{top:.1}px"))
            .attr("aria-label", say(name, &args) + &said)
            .attr("aria-pressed", !second && ui.selection == selection)
            .on_click(go)
    };
    if second {
        return broken.marks(axis).into_iter().map(button).collect();
    }
    // The operations of the violation that is explained, by their numbers; the last one is the violation itself.
    let explained = match ui.sheet {
        Some(Sheet::Witness(index)) => run.session.as_ref().and_then(|session| session.finding(index)),
        _ => None,
    };
    let shown = explained.map(|found| found.shown).unwrap_or_default();
    let numbered = shown.iter().enumerate().filter(|(_, op)| !op.odd).map(|(at, op)| {
        let goal = op.to.unwrap_or(op.from);
        el("button")
            .class("wbtn")
            .attr("tabindex", "-1")
            .attr("data-css", format!("left:{:.1}px;top:{top:.1}px", axis.x(goal)))
            .attr("aria-label", format!("{}: {}", at + 1, op.sentence))
            .emit_on_click(dispatch, PlaybackMsg::PauseAt(goal))
            .child((at + 1).to_string())
    });
    broken.marks(axis).into_iter().map(button).chain(numbered).collect()
}
