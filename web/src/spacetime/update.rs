//! The space-time diagram: what hands do to it, and when it is drawn.

use netsplit_lab::declared::hues_are_shards;
use netsplit_lab::export;
use netsplit_lab::text::say;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlCanvasElement, WheelEvent};
use yew::html::Scope;

use super::{App, Told, ear};
use crate::browser::{self, Listener};
use crate::model::math;
use crate::model::spacetime::{Deed, Diagram, LEFT, RIGHT};
use crate::model::ui::{Selection, Tab, Toast};
use crate::stage::dense::Dense;
use crate::stage::spacetime;

/// While it glides, who reads it is told of what it shows this often (wall ms).
const GLIDE: f64 = 100.0;
/// So long is made of it at a time (wall ms), and so many events between two looks at the clock.
const SLICE: (f64, u64) = (3.0, 256);

/// What the diagram is drawn with.
#[derive(Default)]
pub(super) struct Drawn {
    dense: Dense,
    size: (f64, f64),
    /// When its reader was last told of what it shows (wall ms), and whether more has come since.
    at: f64,
    pub(super) came: bool,
    /// The diagram, once it was there, with the ear for the wheel over it.
    wheel: Option<(Element, Listener)>,
}

impl App {
    pub(super) fn diagram(&mut self, deed: &Deed) {
        let Some(session) = self.run.session.as_mut() else { return };
        match *deed {
            Deed::Go => {
                if let Some((event, time)) = self.diagram.step().map(|step| (step.event, step.time)) {
                    session.go_to_event(event, time);
                }
            }
            Deed::Save(kind) => self.save(kind),
            _ => {
                let Some(event) = self.diagram.does(deed, session.experiment(), self.drawn.size) else {
                    return;
                };
                session.playback.set_playing(false);
                self.diagram.pick(session.experiment(), event);
                // The stage and the event log show the same.
                self.run.picked = Some(event);
                let node = self.diagram.step().map(|step| step.node).filter(|node| *node != u32::MAX);
                if let Some(node) = node {
                    self.ui.selection = Selection::Node(node);
                }
            }
        }
    }

    /// After the page was made: listens to the wheel over it. Yew's own listeners cannot keep the page from scrolling.
    pub(super) fn hear_diagram(&mut self, link: &Scope<Self>) {
        let diagram = self.refs.diagram.cast::<Element>().and_then(|canvas| canvas.parent_element());
        if diagram.as_ref() != self.drawn.wheel.as_ref().map(|(known, _)| known) {
            self.drawn.wheel = diagram.map(|diagram| {
                let wheel = ear(link, Self::takes_wheel, Told::DiagramWheel);
                let listener = Listener::new(&diagram, "wheel", wheel);
                (diagram, listener)
            });
        }
    }

    /// A panel that comes into sight shows the event that was picked in another one.
    pub(super) fn show_picked(&mut self) {
        let (Some(session), Some(event)) = (self.run.session.as_ref(), self.run.picked) else { return };
        match self.ui.tab {
            Tab::SpaceTime if self.diagram.selected() != Some(event) => {
                self.diagram.bring(session.experiment());
                self.diagram.pick(session.experiment(), event);
            }
            Tab::Events => {
                self.log.bring(session.experiment());
                self.log.select(session.experiment(), event);
            }
            _ => {}
        }
    }

    fn save(&mut self, kind: &'static str) {
        let Some(session) = self.run.session.as_ref() else { return };
        let x = session.experiment();
        let title = &x.document().title;
        let title = if title.is_empty() { "netsplit" } else { title };
        if let "png" | "stage-png" = kind {
            return self.save_picture(kind == "png");
        }
        let mut text = String::new();
        let shown = &self.diagram.data.events;
        // The part that the diagram shows; all of it where there is none.
        let part = match (shown.first(), shown.last()) {
            (Some(first), Some(last)) if self.ui.in_space_time() => first.event..last.event + 1,
            _ => 1..u64::MAX,
        };
        let (name, media) = match kind {
            "svg" => {
                let past = self.diagram.past.as_ref().map_or(&[][..], |past| &past.events);
                text = export::svg::space_time(&self.diagram.data, &session.legend, title, past);
                ("space-time.svg", "image/svg+xml")
            }
            "stage-svg" => {
                text = export::svg::stage(&session.frame(), &session.legend, title);
                ("stage.svg", "image/svg+xml")
            }
            "jsonl" => {
                export::trace::json_lines(x, part.start, part.end - 1, &mut |line| text.push_str(line));
                ("trace.jsonl", "application/jsonl")
            }
            "shiviz" => {
                let end = (part.end - 1).min(part.start + export::trace::SHIVIZ_EVENTS);
                export::trace::shiviz(x, part.start, end, &mut |line| text.push_str(line));
                ("shiviz.log", "text/plain")
            }
            "scenario" => {
                text = session.document().to_json_pretty();
                ("scenario.json", "application/json")
            }
            "csv" => {
                text = export::metrics::csv(x);
                ("metrics.csv", "text/csv")
            }
            _ => {
                text = export::metrics::prometheus(x);
                ("metrics.prom", "text/plain")
            }
        };
        self.tell_saved(browser::download(&text, name, media), name);
    }

    /// Says whether a file of this name was saved, and what reads it.
    fn tell_saved(&mut self, saved: bool, name: &str) {
        let id = match name {
            _ if !saved => "save-refused",
            "shiviz.log" => "save-for-shiviz",
            _ => "save-done",
        };
        let facts = [("name", name.to_owned()), ("parser", export::trace::SHIVIZ_PARSER.to_owned())];
        self.toast(Toast::new(say(id, &facts), false, 6000.0));
    }

    /// The diagram or the stage as it is seen, in dots.
    fn save_picture(&mut self, diagram: bool) {
        let canvas = |of: &yew::NodeRef| of.cast::<HtmlCanvasElement>();
        let (layers, name) = match diagram {
            true => (vec![canvas(&self.refs.diagram)], "space-time.png"),
            false => (vec![canvas(&self.refs.canvas), canvas(&self.refs.above)], "stage.png"),
        };
        let layers: Vec<HtmlCanvasElement> = layers.into_iter().flatten().collect();
        let saved = browser::download_picture(&layers, &self.scene.stage.theme().stage, name);
        self.tell_saved(saved, name);
    }

    /// The wheel over it: up is closer, sideways moves; with a trackpad, two fingers do.
    pub(super) fn wheel_diagram(&mut self, event: &Event) {
        let (Some(wheel), Some(canvas)) =
            (event.dyn_ref::<WheelEvent>(), self.refs.diagram.cast::<Element>())
        else {
            return;
        };
        if !self.takes_wheel(event) {
            return;
        }
        let unit = [1.0, 16.0, 100.0][wheel.delta_mode().min(2) as usize];
        let (dx, dy) = (wheel.delta_x() * unit, wheel.delta_y() * unit);
        let rect = canvas.get_bounding_client_rect();
        let deed = if wheel.shift_key() || dx.abs() > dy.abs() {
            let by = if dx == 0.0 { dy } else { dx };
            Deed::Pan(by / rect.width().max(1.0))
        } else {
            let share = Diagram::share(f64::from(wheel.client_x()) - rect.left(), rect.width());
            Deed::Scale(math::pow(2.0, -dy.clamp(-240.0, 240.0) / 300.0), share)
        };
        self.diagram(&deed);
    }

    /// While time glides under a hand the picture moves with it, and what is missing at its edges comes bit by bit.
    /// True where what it shows has come, and who reads it was not told just now.
    pub(super) fn diagram_due(&mut self, wall: f64) -> bool {
        if self.ui.in_space_time() && (self.diagram.gliding || self.diagram.making()) {
            self.bring_diagram();
        }
        let told = self.drawn.came && wall - self.drawn.at > GLIDE;
        if told {
            (self.drawn.came, self.drawn.at) = (false, wall);
        }
        told
    }

    /// Makes some of what it shows; called as often as the panels are made.
    pub(super) fn bring_diagram(&mut self) {
        if self.ui.in_space_time()
            && let Some(session) = self.run.session.as_ref()
        {
            let (x, end) = (session.experiment(), browser::wall() + SLICE.0);
            self.diagram.gliding &= !self.diagram.begin(x);
            while self.diagram.making() && browser::wall() < end {
                self.drawn.came |= self.diagram.go_on(x, SLICE.1);
            }
        }
    }

    /// Draws it where anything changed, and puts the cursor's line where it belongs.
    pub(super) fn paint_diagram(&mut self) {
        if self.ui.in_space_time() {
            self.draw_diagram();
        }
    }

    fn draw_diagram(&mut self) {
        let Some(canvas) = self.refs.diagram.cast::<HtmlCanvasElement>() else { return };
        let Some(session) = self.run.session.as_ref() else { return };
        if let Some(around) =
            canvas.parent_element().filter(|_| self.diagram.stale || self.drawn.size.0 < 2.0)
        {
            self.drawn.size = browser::size(&around);
        }
        if std::mem::take(&mut self.diagram.stale)
            && let Some(on) = browser::fit(&canvas, self.drawn.size, browser::ratio())
        {
            let faults = &self.run.panels.faults;
            self.diagram.stale = !spacetime::draw(
                &on,
                (&self.diagram, &mut self.drawn.dense),
                &session.legend,
                faults,
                (self.scene.stage.theme(), hues_are_shards(&session.scenario)),
                (self.drawn.size, browser::ratio()),
            );
        }
        if let Some(line) = self.refs.now.cast::<Element>() {
            let x = self.diagram.places(self.drawn.size).x(session.now());
            let inside = x >= LEFT && x <= self.drawn.size.0 - RIGHT;
            browser::style(&line, "transform", &format!("translateX({x:.1}px)"));
            browser::style(&line, "visibility", if inside { "visible" } else { "hidden" });
        }
    }
}
