//! The *large room*: presentation mode for a lecture hall, with the caption and only the map or only the board.
//!
//! The page draws a system as usual, at a fixed enlargement. A design gets the simpler drawing that slides have.

use netsplit_lab::capabilities_of;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::stage::drawing::Drawing;
use netsplit_lab::stage::{Color, Options, Picture, Snapshot, rect, svg};
use netsplit_on_demand::part;
use web_sys::Element;
use yew::NodeRef;

use super::design::{self, DesignPicture};
use super::entry::{LectureMsg, RoomView, View, class_buttons};
use super::picture::current_content;
use crate::play::story::caption::caption_heading;
use crate::session::context::Context;
use crate::session::loading::parts;
use crate::session::run::screen_layout::LargeRoom;
use crate::session::simulation::Session;
use crate::ui::browser;
use crate::ui::widgets::dom::{El, el};
use crate::workbench::stage::model::StageState;

/// On this screen, the enlargement turns the stage's smallest text of 11 px into more than 24 px. `lecture.css` has them too.
const PROJECTOR: (f64, f64) = (1366.0, 768.0);
const SCALE: f64 = 2.2;

/// The views in the order in which the key cycles through them, each with the message id of its button.
const VIEWS: [(RoomView, &str); 4] = [
    (RoomView::Subject, "lecture-follow"),
    (RoomView::Fixed(View::Map), "stage-map"),
    (RoomView::Fixed(View::Board), "stage-board"),
    (RoomView::Fixed(View::Both), "lecture-both"),
];

#[derive(Default)]
pub struct Room {
    pub choice: RoomView,
    /// The latest first subject of a moment, and the half of the stage that has it.
    subject: Option<(String, View)>,
    /// The picture of each run of a design.
    designs: Vec<Box<dyn DesignPicture>>,
    elements: [NodeRef; 2],
    /// The wall-clock time at which `designs` were captured.
    captured_ms: f64,
    /// The options with which each design was drawn since then.
    drawn_with: [Option<Options>; 2],
}

/// Returns whether the run has what a view shows.
fn is_available(view: RoomView, stage: &StageState, cx: &Context) -> bool {
    match view {
        RoomView::Fixed(View::Map) => !stage.board.fills_stage,
        RoomView::Fixed(View::Board) => {
            stage.renderer.snapshot().scene.board.is_some() || capabilities_of(&cx.run.scenario).shows_rates
        }
        RoomView::Fixed(View::Both) | RoomView::Subject => true,
    }
}

/// Returns the half of the stage on which a subject is drawn.
fn view_of(subject: &str, snapshot: &Snapshot) -> View {
    let mut options = Options::new(PROJECTOR.0, PROJECTOR.1);
    (options.hides_board, options.spotlight.subjects) = (true, vec![subject.to_owned()]);
    let is_on_map = Picture::new(snapshot, &options).anchors.iter().any(|(id, _)| id == subject);
    if is_on_map { View::Map } else { View::Board }
}

fn scale() -> f64 {
    let (width, height) = browser::viewport_size();
    (SCALE * (width / PROJECTOR.0).min(height / PROJECTOR.1)).max(1.0)
}

impl Room {
    pub fn next_view(&self, stage: &StageState, cx: &Context) -> RoomView {
        let mut following =
            VIEWS.iter().map(|(view, _)| *view).cycle().skip_while(|view| *view != self.choice).skip(1);
        following.find(|view| is_available(*view, stage, cx)).unwrap_or_default()
    }

    /// Returns the halves of the stage that are on display.
    fn view(&self) -> View {
        match self.choice {
            RoomView::Fixed(view) => view,
            RoomView::Subject => self.subject.as_ref().map_or(View::Map, |(_, view)| *view),
        }
    }

    /// Finds the current subject. A design's subjects are all on its map, and so is a fault that the presenter chooses.
    fn follow_subject(&mut self, stage: &StageState, cx: &Context) {
        let snapshot = stage.renderer.snapshot();
        let is_about_fault =
            cx.ui.menu.is_some() || cx.run.session.as_ref().is_some_and(Session::differs_from_story);
        let may_be_on_board = snapshot.scene.board.is_some()
            && !capabilities_of(&cx.run.scenario).shows_rates
            && !is_about_fault;
        let subject = stage.overlay.framing.spotlight.subjects.first().filter(|_| may_be_on_board);
        if subject != self.subject.as_ref().map(|(id, _)| id) {
            self.subject = subject.map(|id| (id.clone(), view_of(id, snapshot)));
        }
    }

    pub fn refresh(&mut self, stage: &StageState, cx: &mut Context) {
        let is_open = self.view() != View::Both && cx.ui.presenting && cx.ui.narrates(&cx.run);
        if is_open {
            let previous = self.view();
            self.follow_subject(stage, cx);
            cx.ui.needs_redraw |= self.view() != previous;
        }
        cx.run.screen_layout.large_room =
            is_open.then_some(LargeRoom { shows_board: self.view() == View::Board, scale });
        let has_design =
            is_open && capabilities_of(&cx.run.scenario).shows_rates && parts::request(part::LECTURE_DESIGN);
        let Some(session) = cx.run.session.as_ref().filter(|_| has_design) else {
            return self.designs.clear();
        };
        (self.captured_ms, self.drawn_with) = (browser::now_ms(), Default::default());
        self.designs.resize_with(session.experiments().count(), design::new_picture);
        for (design, experiment) in self.designs.iter_mut().zip(session.experiments()) {
            design.capture(experiment, &stage.overlay.framing.spotlight.subjects, self.captured_ms);
        }
    }

    /// Draws the designs if they have changed, and in every frame while their calls move.
    pub fn draw_designs(&mut self, stage: &StageState, cx: &Context) {
        let is_moving = cx
            .run
            .session
            .as_ref()
            .is_some_and(|it| it.playback.playing && !it.is_resting() && !it.playback.reduced_motion);
        let view = self.view();
        for (run, design) in self.designs.iter().enumerate() {
            let Some(element) = self.elements[run].cast::<Element>() else { continue };
            let ((width, height), scale) = (browser::client_size(&element), scale());
            let mut options = Options::new(width / scale, height / scale);
            options.spotlight = stage.overlay.framing.spotlight.clone();
            options.hides_callout = run > 0 || stage.overlay.framing.hides_callout;
            if width > 0.0 && (is_moving || self.drawn_with[run].as_ref() != Some(&options)) {
                let elapsed_ms = if is_moving { browser::now_ms() - self.captured_ms } else { 0.0 };
                let mut drawing = Drawing::default();
                drawing.scaled(rect(0.0, 0.0, width, height), scale, &mut |drawing, _| {
                    design.draw(drawing, &options, view, elapsed_ms)
                });
                element.set_inner_html(&format!(
                    "<svg>{}</svg>",
                    svg::group(drawing.shapes(), &Color::css_variable)
                ));
                self.drawn_with[run] = Some(options);
            }
        }
    }

    /// Renders the element that [`Self::draw_designs`] fills. No other map is a `figure`, so Yew never reuses it for one.
    pub fn design_element(&self, run: usize) -> Option<El> {
        self.designs.get(run)?;
        Some(el("figure").class("room-design").node_ref(&self.elements[run]))
    }

    /// Renders the current moment's number and its label or time, the choice of view, and the other buttons.
    pub fn footer(&self, stage: &StageState, cx: &Context) -> Option<El> {
        let session = cx.run.session.as_ref().filter(|_| cx.run.screen_layout.large_room.is_some())?;
        let content = current_content(cx);
        let moment = content.moment().and_then(|index| session.scenario.moments.get(index));
        // A large room has no space for the heading above the caption.
        let label = moment.map(|moment| {
            let is_current = session.moment_at_cursor().is_some() && !session.differs_from_story();
            if is_current { moment.label.clone() } else { caption_heading(session) }
        });
        let button = |(view, label_id): (RoomView, &'static str)| {
            let button = el("button").attr("aria-pressed", view == self.choice);
            let button =
                button.emit_on_click(&cx.dispatch, LectureMsg::Show(view)).child(raw_message(label_id));
            is_available(view, stage, cx).then_some(button)
        };
        let footer = el("section")
            .class("room-footer")
            .attr("aria-label", raw_message("present-large-room"))
            .child((!session.differs_from_story()).then(|| el("b").child(content.position(session))))
            .child(el("span").child(label.unwrap_or_default()))
            .child(el("div").class("seg").children(VIEWS.into_iter().filter_map(button)))
            .child(class_buttons(cx));
        Some(footer)
    }
}
