//! Draws the timeline lane that marks consistency violations and invariant violations.
//!
//! A violation's [`Grade`] says whether it breaks one of the system's promises. In a comparison, run A is the
//! main run and run B is the second one. In field names, plain `violations` are consistency violations, and
//! in message ids, a "breach" is an invariant violation.

use netsplit_lab::Grade;
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::run::marks::EventMark;
use yew::prelude::*;

use super::axis::{Axis, lane_label};
use super::{RunRole, click_without_bubbling};
use crate::inspect::sheets::model::SheetMsg;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::overlay::Sheet;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::intent::selection::Selection;
use crate::session::run::guarantees::grade_label_id;
use crate::session::run::model::Run;
use crate::session::simulation::panels::{Grades, ViolationKind};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{estimate_text_width, path, px, svg_text};
use crate::workbench::compare::model::CompareMsg;

/// Violations that are closer than this (px) share one marker.
const MIN_MARKER_DISTANCE: f64 = 9.0;

/// A violation that is drawn on the lane.
#[derive(Clone, Copy)]
struct Marker {
    kind: ViolationKind,
    /// The index among the violations of the same kind.
    index: usize,
    time: u64,
    grade: Grade,
    x: f64,
}

/// The violations of one run.
pub(super) struct RunFindings<'a> {
    pub role: RunRole,
    pub consistency_violations: &'a [EventMark],
    pub invariant_violations: &'a [EventMark],
    /// The grade of each violation in the two lists.
    pub grades: &'a Grades,
}

impl<'a> RunFindings<'a> {
    pub fn of_main_run(run: &'a Run, role: RunRole) -> Self {
        Self {
            role,
            consistency_violations: &run.panels.violations,
            invariant_violations: &run.panels.invariant_violations,
            grades: &run.panels.grades,
        }
    }

    /// Returns the markers from left to right. Nearby violations are represented by the first one that breaks
    /// a promise, or by the first one if none does.
    fn markers(&self, axis: &Axis) -> Vec<Marker> {
        let mut candidates = Vec::new();
        for (kind, violations, grades) in [
            (ViolationKind::Invariant, self.invariant_violations, &self.grades.invariant_violations),
            (ViolationKind::Consistency, self.consistency_violations, &self.grades.violations),
        ] {
            for (index, &EventMark { time, .. }) in violations.iter().enumerate() {
                let grade = grades.get(index).copied().unwrap_or(Grade::Broken);
                candidates.push(Marker { kind, index, time, grade, x: axis.x(time) });
            }
        }
        netsplit_lab::small::sort_by_key(&mut candidates, |marker| marker.time);

        let mut markers: Vec<Marker> = Vec::new();
        for marker in candidates {
            match markers.last_mut() {
                Some(previous) if marker.x - previous.x < MIN_MARKER_DISTANCE => {
                    if marker.grade == Grade::Broken && previous.grade != Grade::Broken {
                        *previous = Marker { x: previous.x, ..marker };
                    }
                }
                _ => markers.push(marker),
            }
        }
        markers
    }

    /// Counts the violations that clients saw and those inside the system, and says so if none of them breaks a promise.
    fn summary(&self) -> String {
        let (visible, internal) = (self.consistency_violations.len(), self.invariant_violations.len());
        let counts = match (visible, internal) {
            (0, 0) => return raw_message("violations-none").to_owned(),
            (_, 0) => translate_count("violations-count", visible as u64),
            (0, _) => translate_count("violations-breaches", internal as u64),
            _ => {
                translate("violations-both", &[("count", visible.to_string()), ("all", internal.to_string())])
            }
        };
        let all_are = |grade| {
            self.grades.violations.iter().chain(&self.grades.invariant_violations).all(|it| *it == grade)
        };
        let args = [("what", counts.clone())];
        if all_are(Grade::NeverPromised) {
            translate("violations-allowed", &args)
        } else if all_are(Grade::AssumptionBroken) {
            translate("violations-excused", &args)
        } else {
            counts
        }
    }
}

/// Returns a suffix that explains why a violation breaks no promise. It is empty if the violation breaks one.
fn grade_suffix(grade: Grade) -> String {
    match grade {
        Grade::NeverPromised | Grade::AssumptionBroken => format!(", {}", raw_message(grade_label_id(grade))),
        Grade::Broken | Grade::Kept | Grade::Undecided => String::new(),
    }
}

/// The SVG paths and CSS class of a marker.
struct MarkerShape {
    outline: String,
    /// The symbol inside the outline.
    symbol: String,
    class: &'static str,
}

impl MarkerShape {
    /// Returns the shape that the status line uses for `grade`: a diamond, a triangle or an octagon.
    fn for_grade(grade: Grade, x: f64, y: f64) -> Self {
        match grade {
            Grade::NeverPromised => Self {
                outline: format!("M{x:.1} {:.1}l6 6-6 6-6-6z", y - 6.0),
                symbol: format!("M{:.1} {y:.1}h5", x - 2.5),
                class: "vmark never",
            },
            Grade::AssumptionBroken => Self {
                outline: format!("M{x:.1} {:.1}l6.500 11h-13z", y - 6.0),
                symbol: format!("M{x:.1} {:.1}v4", y - 2.0),
                class: "vmark excused",
            },
            Grade::Broken | Grade::Kept | Grade::Undecided => {
                Self { outline: chamfered_square(x, y, 12.0, 3.5), symbol: cross(x, y), class: "vmark" }
            }
        }
    }

    /// Returns the hollow square that run B uses for every grade.
    fn for_run_b(grade: Grade, x: f64, y: f64) -> Self {
        let class = if grade == Grade::Broken { "vmark b" } else { "vmark b never" };
        Self { outline: chamfered_square(x, y, 10.0, 0.0), symbol: cross(x, y), class }
    }
}

/// Returns the path of a square centered on (`x`, `y`), with `corner` pixels cut off each corner.
fn chamfered_square(x: f64, y: f64, size: f64, corner: f64) -> String {
    let edge = size - 2.0 * corner;
    format!(
        "M{:.1} {:.1}h{edge}l{corner} {corner}v{edge}l-{corner} {corner}h-{edge}l-{corner} -{corner}v-{edge}z",
        x - edge / 2.0,
        y - size / 2.0
    )
}

fn cross(x: f64, y: f64) -> String {
    format!("M{:.1} {:.1}l4.4 4.4m0-4.4l-4.4 4.4", x - 2.2, y - 2.2)
}

/// Draws the markers for the compact timeline, which has only their outlines, centered on `y`.
pub(super) fn compact_markers(run: &Run, axis: &Axis, y: f64) -> El {
    let markers = RunFindings::of_main_run(run, RunRole::Only).markers(axis);
    fragment().children(markers.iter().map(|marker| {
        let shape = MarkerShape::for_grade(marker.grade, marker.x, y);
        path(shape.class, shape.outline)
    }))
}

/// Draws one run's markers and their summary in the lane with index `lane`.
pub(super) fn lane(axis: &Axis, findings: &RunFindings<'_>, lane: usize) -> El {
    let y = axis.lane_top(lane) + 10.5;
    let draw_marker = |&Marker { x, grade, .. }: &Marker| {
        let (shape, symbol_class) = match findings.role {
            RunRole::B => (MarkerShape::for_run_b(grade, x, y), "vcross b"),
            RunRole::Only | RunRole::A => (MarkerShape::for_grade(grade, x, y), "vcross"),
        };
        fragment().child(path(shape.class, shape.outline)).child(path(symbol_class, shape.symbol))
    };
    let markers = findings.markers(axis);
    let summary = findings.summary();
    let (summary_x, anchor) = place_summary(axis, &markers, &summary);
    fragment()
        .child(lane_label(axis, &findings.role.prefix_label(raw_message("violations-title")), lane))
        .children(markers.iter().map(draw_marker))
        .child(svg_text("ax", px(summary_x), px(y + 4.0)).attr("text-anchor", anchor).child(summary))
}

/// Returns the x coordinate and text anchor for a lane's summary.
///
/// The summary goes after the last marker. If it does not fit there, it goes into the last gap between markers
/// that is wide enough. As a last resort, it ends at the right edge.
fn place_summary(axis: &Axis, markers: &[Marker], summary: &str) -> (f64, &'static str) {
    let width = estimate_text_width(summary);
    let after_markers = markers.last().map_or(axis.x(0) + 4.0, |marker| marker.x + 12.0);
    let start_x = axis.avoid_playhead(after_markers, summary);
    if axis.space_right_of(start_x) >= width {
        return (start_x, "start");
    }
    let mut end_x = axis.total_width;
    let mut gap_start = axis.x(0);
    for marker in markers {
        let gap_end = marker.x - 12.0;
        if gap_end - gap_start > width {
            end_x = gap_end;
        }
        gap_start = marker.x + 12.0;
    }
    (end_x, "end")
}

/// Renders a button over each marker. While a *witness* is open, which is the small set of operations that
/// proves a violation, each of its operations gets a numbered button too.
///
/// The buttons are not in the tab order. Keyboard users step through violations in the inspector, or with the
/// comma and period keys.
pub(super) fn buttons(
    run: &Run,
    ui: &Ui,
    dispatch: &Callback<Intent>,
    axis: &Axis,
    findings: &RunFindings<'_>,
    lane: usize,
) -> Vec<El> {
    let top = axis.lane_top(lane) + 0.5;
    let markers = findings.markers(axis);
    let mut buttons: Vec<El> =
        markers.iter().map(|marker| marker_button(ui, dispatch, findings, marker, top)).collect();
    if findings.role != RunRole::B
        && let Some(Sheet::Witness(index)) = ui.sheet
        && let Some(finding) = run.session.as_ref().and_then(|session| session.finding(index))
    {
        let witness = finding.operations.iter().zip(1usize..);
        // `odd` flags the violating operation, which already has a marker.
        for (operation, number) in witness.filter(|(operation, _)| !operation.is_culprit) {
            // An operation that never completed is shown at its start.
            let time = operation.to.unwrap_or(operation.from);
            let button = el("button")
                .class("wbtn")
                .attr("tabindex", "-1")
                .attr("data-css", format!("left:{:.1}px;top:{top:.1}px", axis.x(time)))
                .attr("aria-label", format!("{number}: {}", operation.sentence))
                .emit_on_click(dispatch, PlaybackMsg::PauseAt(time));
            buttons.push(button.child(number.to_string()));
        }
    }
    buttons
}

fn marker_button(
    ui: &Ui,
    dispatch: &Callback<Intent>,
    findings: &RunFindings<'_>,
    marker: &Marker,
    top: f64,
) -> El {
    let Marker { kind, index, time, grade, x } = *marker;
    let is_run_b = findings.role == RunRole::B;
    let (label_id, violations, selection) = match kind {
        ViolationKind::Consistency => {
            ("violations-one", findings.consistency_violations, Selection::Violation(index))
        }
        ViolationKind::Invariant => {
            ("violations-breach", findings.invariant_violations, Selection::InvariantViolation(index))
        }
    };
    let msg = match kind {
        _ if is_run_b => Intent::from(CompareMsg::GoToFinding { index, kind, time }),
        ViolationKind::Consistency => Intent::from(SheetMsg::GoToViolation { index, time }),
        ViolationKind::Invariant => Intent::from(SheetMsg::GoToInvariantViolation { index, time }),
    };
    let args = [
        ("number", (index + 1).to_string()),
        ("all", violations.len().to_string()),
        ("run", findings.role.letter().unwrap_or("none").to_owned()),
        ("time", format::time(time)),
    ];
    el("button")
        .class("vbtn")
        .attr("tabindex", "-1")
        .attr("data-css", format!("left:{x:.1}px;top:{top:.1}px"))
        .attr("aria-label", translate(label_id, &args) + &grade_suffix(grade))
        .attr("aria-pressed", !is_run_b && ui.selection == selection)
        .on_click(click_without_bubbling(dispatch, msg))
}
