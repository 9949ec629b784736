//! The root Yew component.
//!
//! [`App`] owns the state of every feature, along with the browser resources: elements, canvases, listeners
//! and workers. Features add their message handlers to it in their own `update.rs`. Views never see it; they
//! borrow the models that they read.
//!
//! - `msg` defines the messages, `update` routes them, and `view` lays out the page.
//! - `render_loop` runs once per animation frame and draws on the canvases in `surfaces`.
//! - `listeners`, `keyboard` and `timers` turn browser events into messages, and `focus` manages keyboard
//!   focus.

mod focus;
mod keyboard;
pub mod listeners;
pub mod msg;
mod render_loop;
pub mod surfaces;
pub mod timers;
mod update;
mod view;

use std::rc::Rc;

use web_sys::{Element, HtmlCanvasElement};
use yew::prelude::*;

use self::focus::FocusState;
use self::listeners::{cancelable_handler, global_listeners};
use self::msg::{BrowserMsg, Msg};
use self::surfaces::{Refs, Surfaces};
use self::timers::Timers;
use crate::browser::{AnimationLoop, Listener, iframe};
use crate::charts::model::ChartSettings;
use crate::compare::model::Comparison;
use crate::embed::update::HostConnection;
use crate::event_log::model::EventLog;
use crate::event_log::update::LogScroller;
use crate::navigation::request::OpenRequest;
use crate::navigation::startup::{initial_request, initial_scenario};
use crate::run::model::Run;
use crate::sheets::model::SheetData;
use crate::shell::mode::{Mode, UrlOptions};
use crate::shell::model::{Dialog, Ui};
use crate::spacetime::model::Diagram;
use crate::spacetime::update::DiagramCanvas;
use crate::stage::model::{PointerPhase, StageMsg, StageState};
use crate::sweep::model::SweepSheet;
use crate::sweep::pool::WorkerPool;
use crate::{browser, out_of_line};

/// The page: its rooms, and what only the browser has.
pub struct App {
    /// Hears what happens. Made once: the rail is made anew whenever it is another one, and takes away what is being
    /// typed.
    pub dispatch: Callback<Msg>,
    pub run: Run,
    pub ui: Ui,
    pub stage: StageState,
    pub comparison: Comparison,
    pub charts: ChartSettings,
    pub sheets: SheetData,
    pub event_log: EventLog,
    pub diagram: Diagram,
    /// Once its sheet was open.
    pub sweep: Option<SweepSheet>,

    pub refs: Refs,
    pub surfaces: Surfaces,
    pub focus: FocusState,
    timers: Timers,
    pub log_scroller: LogScroller,
    pub diagram_canvas: DiagramCanvas,
    pub workers: WorkerPool,
    /// The page around this one, where it is in a frame.
    pub host: Option<HostConnection>,
    /// When the latest picture was, the panels were made, and the nodes of a crowd (wall ms).
    last_frame_ms: f64,
    panels_updated_ms: f64,
    nodes_updated_ms: f64,
    /// When the latest picture's work was done (wall ms).
    work_finished_ms: f64,
    /// The next picture is to be drawn even if time stands still.
    pub needs_redraw: bool,
    /// Nobody can see it: time stands still.
    offscreen: bool,
    /// The entry of the browser's history with which the run is kept.
    pub history_id: String,
    /// The open dialog has stopped a run that goes on when it is closed.
    pub resume_after_dialog: bool,
    _animation_loop: AnimationLoop,
    listeners: Vec<Listener>,
}

impl Component for App {
    type Message = Msg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let dispatch = ctx.link().callback(|msg| msg);
        let animation_loop = AnimationLoop::start({
            let dispatch = dispatch.clone();
            move |time| dispatch.emit(Msg::AnimationFrame(time))
        });
        let mut app = Self {
            listeners: global_listeners(ctx.link(), &dispatch),
            dispatch,
            run: Run::default(),
            ui: Ui::new(UrlOptions::parse(&browser::url_suffix(), iframe::is_small())),
            stage: StageState::default(),
            comparison: Comparison::default(),
            charts: ChartSettings::default(),
            sheets: SheetData::default(),
            event_log: EventLog::default(),
            diagram: Diagram::default(),
            sweep: None,
            refs: Refs::default(),
            surfaces: Surfaces::default(),
            focus: FocusState::default(),
            timers: Timers::default(),
            log_scroller: LogScroller::default(),
            diagram_canvas: DiagramCanvas::default(),
            workers: WorkerPool::default(),
            host: None,
            last_frame_ms: browser::now_ms(),
            panels_updated_ms: 0.0,
            nodes_updated_ms: 0.0,
            work_finished_ms: browser::now_ms(),
            needs_redraw: true,
            offscreen: false,
            history_id: browser::saved_run().map_or_else(browser::new_history_id, |kept| kept.history_id),
            resume_after_dialog: false,
            _animation_loop: animation_loop,
        };
        app.apply_url_options();
        let playing = app.ui.options.autoplay;
        let left = browser::saved_run().and_then(|kept| kept.cursor);
        let (opening, mode) = initial_request();
        app.ui.mode = mode;
        if !browser::element_exists(":root[data-first]") {
            app.remove_placeholder();
        }
        let scenario = initial_scenario(&opening, mode);
        match opening {
            OpenRequest::Scenario(scenario) => {
                let scenario = app.enter_lesson(*scenario);
                let chosen = scenario.view.cursor.is_some() && mode != Mode::Welcome;
                let at_moment = chosen || app.ui.lesson.is_some();
                if app.open_scenario(scenario, playing && !at_moment) && !at_moment {
                    app.show_notes();
                }
            }
            OpenRequest::Empty | OpenRequest::Remote(_) => drop(app.open_scenario(scenario, playing)),
            OpenRequest::Invalid(bad) => {
                app.open_paused(scenario);
                app.resume_after_dialog = playing;
                app.ui.dialog = Some(Dialog::BadLink(Rc::new(bad)));
            }
        }
        if let Some(session) = app.run.session.as_mut() {
            session.playback.auto_speed |= app.ui.options.auto_speed;
            app.ui.options.speed.into_iter().for_each(|speed| session.playback.set_speed(speed));
        }
        app.save_run_to_history();
        app.restore_cursor(left.filter(|_| app.ui.lesson.is_none()));
        app.open_initial_route();
        if iframe::is_framed() {
            app.connect_to_host();
        }
        app.refresh_panels();
        app
    }

    fn update(&mut self, _ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::AnimationFrame(time) => self.on_animation_frame(time),
            Msg::TimerFired(due) => out_of_line(|| self.on_timer(due)),
            Msg::SystemsLoaded { success: good, deferred: waited } => {
                self.focus.previous = browser::document().active_element();
                out_of_line(|| self.on_systems_loaded(good, waited.map(|msg| *msg)));
                true
            }
            // A finger that is not down has nothing to move.
            Msg::Stage(StageMsg::Pointer(pointer))
                if pointer.phase == PointerPhase::Move && !self.stage.is_pressed() =>
            {
                false
            }
            msg => out_of_line(|| self.update_guarded(msg)),
        }
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        self.view_page()
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        // Yew's own listeners for the wheel cannot keep the page from scrolling.
        if let Some(stage) = self.stage_canvas().filter(|_| first).and_then(|canvas| canvas.parent_element())
        {
            let listeners = [
                Listener::new(
                    &stage,
                    "wheel",
                    cancelable_handler(ctx.link(), Self::captures_wheel, BrowserMsg::StageWheel),
                ),
                Listener::new(
                    &stage,
                    "contextmenu",
                    cancelable_handler(ctx.link(), Self::captures_context_menu, BrowserMsg::ContextMenu),
                ),
            ];
            self.listeners.extend(listeners);
            self.surfaces.watch(&stage);
        }
        self.sync_surfaces();
        if let Some(root) = self.refs.root.cast::<Element>() {
            browser::apply_data_css(&root);
        }
        self.sync_event_log_scroll();
        self.attach_diagram_wheel(ctx.link());
        self.restore_focus();
    }
}

impl App {
    /// The stage's canvas, once it is there.
    pub fn stage_canvas(&self) -> Option<HtmlCanvasElement> {
        self.refs.stage_lower.cast()
    }
}
