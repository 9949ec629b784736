//! The root Yew component.
//!
//! [`App`] owns the model of every feature, along with the browser resources: canvases, listeners and workers. No
//! other folder knows it. A feature's `update` and its views borrow only the models that they need.
//!
//! - `update` routes messages to the features, `commands` carries out their requests, and `view` lays out the page.
//! - `render_loop` runs once per animation frame.
//! - `listeners`, `keyboard` and `timers` turn browser events into messages, and `focus` manages keyboard
//!   focus.
//!
//! The *stage* is the drawing of the cluster, and the *cursor* is the simulated time on display. The plain address
//! opens the home page ([`Mode::Welcome`]), which has to appear quickly.

mod commands;
mod focus;
mod keyboard;
mod listeners;
mod menus;
mod render_loop;
mod side;
mod timers;
mod update;
mod view;

use std::cell::Cell;
use std::rc::Rc;

use netsplit_on_demand::part;
use web_sys::Element;
use yew::prelude::*;

use self::listeners::{cancelable_handler, global_listeners, stage_listeners};
use self::timers::Timers;
use crate::browser::{self, AnimationLoop, Listener, iframe};
use crate::charts::model::ChartSettings;
use crate::compare::model::Comparison;
use crate::compare::update::position_second_stage_controls;
use crate::context::{Context, FocusState};
use crate::embed::update::{HostConnection, connect_to_host};
use crate::event_log::model::EventLog;
use crate::event_log::update::{LogScroller, sync_event_log_scroll};
use crate::lesson::entry::enter_lesson;
use crate::loading::parts::{self, if_loaded};
use crate::msg::{BrowserMsg, Msg};
use crate::navigation::bookmarks;
use crate::navigation::history::{restore_cursor, save_run_to_history};
use crate::navigation::open::{open_paused, open_scenario, show_notes};
use crate::navigation::request::OpenRequest;
use crate::navigation::routing::open_initial_route;
use crate::navigation::startup::{initial_request, initial_scenario};
use crate::playback::indicators::TimeIndicators;
use crate::playback::model::PlayState;
use crate::run::model::Run;
use crate::screens::Screens;
use crate::search::entry::Search;
use crate::sheets::model::SheetData;
use crate::shell::mode::{Mode, UrlOptions};
use crate::shell::model::{Dialog, Ui};
use crate::shell::update::apply_url_options;
use crate::spacetime::model::Diagram;
use crate::spacetime::update::{DiagramCanvas, attach_diagram_wheel};
use crate::stage::model::{PointerPhase, StageMsg, StageState};
use crate::stage::wheel::captures_wheel;
use crate::surfaces::Surfaces;
use crate::sweep::model::SweepSheet;
use crate::why::entry::Why;
use crate::workers::pool::WorkerPool;

/// Matches if `web/first.js` is showing the placeholder, a prerendered picture of the home page.
const PLACEHOLDER_VISIBLE_SELECTOR: &str = ":root[data-first]";

/// The root component: every feature's model, plus the browser resources.
pub struct App {
    /// The state that all features share.
    cx: Context,
    stage: StageState,
    comparison: Comparison,
    charts: ChartSettings,
    /// The data for sheets, the analyses that replace the stage.
    sheets: SheetData,
    event_log: EventLog,
    /// The space-time diagram.
    diagram: Diagram,
    /// The seed sweep, created when its sheet first opens.
    sweep: Option<SweepSheet>,
    search: Search,
    why: Why,
    screens: Screens,

    surfaces: Surfaces,
    indicators: TimeIndicators,
    timers: Timers,
    log_scroller: LogScroller,
    diagram_canvas: DiagramCanvas,
    /// The web workers that run seed sweeps.
    sweep_workers: WorkerPool,
    /// The connection to the host page, if the app runs in an iframe.
    host: Option<HostConnection>,
    /// The timestamp of the latest animation frame. This and the next three fields are wall-clock times.
    last_frame_ms: f64,
    /// When the panels were last refreshed.
    panels_updated_ms: f64,
    /// When the nodes of a large cluster were last updated.
    nodes_updated_ms: f64,
    /// When the work for the latest animation frame ended.
    work_finished_ms: f64,
    /// Whether the page has rendered since [`Self::finish_render`] last ran.
    has_unfinished_render: Cell<bool>,
    /// Whether the app's iframe or the home page's cluster is scrolled out of view, which suspends playback.
    offscreen: bool,
    /// The number of animation frames since the stage got its current element.
    frame_count: u64,
    /// Never read, but dropping it would stop the animation frames.
    _animation_loop: AnimationLoop,
    /// The listeners registered outside of Yew. Dropping one removes it.
    _listeners: Vec<Listener>,
    /// The stage's element, and the listeners on it.
    stage_listeners: Option<(Element, [Listener; 2])>,
}

impl Component for App {
    type Message = Msg;
    type Properties = ();

    fn create(ctx: &yew::Context<Self>) -> Self {
        let dispatch = ctx.link().callback(|msg| msg);
        let animation_loop = AnimationLoop::start({
            let dispatch = dispatch.clone();
            move |time| dispatch.emit(Msg::AnimationFrame(time))
        });
        let mut ui = Ui::new(UrlOptions::parse(&browser::url_suffix(), iframe::is_small()));
        ui.history_id = browser::saved_run().map_or_else(browser::new_history_id, |saved| saved.history_id);
        let mut app = Self {
            _listeners: global_listeners(ctx.link(), &dispatch),
            stage_listeners: None,
            cx: Context {
                run: Run::default(),
                ui,
                focus: FocusState::default(),
                dispatch,
                commands: Vec::new(),
            },
            stage: StageState::default(),
            comparison: Comparison::default(),
            charts: ChartSettings::default(),
            sheets: SheetData::default(),
            event_log: EventLog::default(),
            diagram: Diagram::default(),
            sweep: None,
            search: Search::default(),
            why: Why::default(),
            screens: Screens::default(),
            surfaces: Surfaces::default(),
            indicators: TimeIndicators::default(),
            timers: Timers::default(),
            log_scroller: LogScroller::default(),
            diagram_canvas: DiagramCanvas::default(),
            sweep_workers: WorkerPool::default(),

            host: None,
            last_frame_ms: browser::now_ms(),
            panels_updated_ms: 0.0,
            nodes_updated_ms: 0.0,
            work_finished_ms: browser::now_ms(),

            has_unfinished_render: Cell::new(false),
            offscreen: false,
            frame_count: 0,

            _animation_loop: animation_loop,
        };
        apply_url_options(&mut app.cx);
        app.open_initial_run();
        open_initial_route(&mut app.cx);
        if iframe::is_framed() {
            connect_to_host(&mut app.host, &app.cx);
        }
        app.refresh_panels();
        app
    }

    /// Handles a message, and returns whether the page needs to render.
    fn update(&mut self, ctx: &yew::Context<Self>, msg: Msg) -> bool {
        // Yew handles messages before it calls `rendered`, so a series of slow frames would postpone that forever.
        self.finish_render(ctx);
        let needs_render = match msg {
            Msg::AnimationFrame(time) => self.on_animation_frame(time),
            Msg::TimerFired(timer) => self.on_timer(timer),
            Msg::PartsLoaded { success, deferred } => {
                self.on_parts_loaded(success, deferred.map(|msg| *msg));
                true
            }
            // A pointer move matters only during a drag. On the home page, a finger scrolls instead.
            Msg::Stage(StageMsg::Pointer(pointer))
                if pointer.phase == PointerPhase::Move
                    && (!self.stage.is_pressed()
                        || (pointer.is_touch && self.cx.ui.mode == Mode::Welcome)) =>
            {
                false
            }
            msg => self.update_guarded(msg),
        };
        self.run_commands();
        needs_render
    }

    fn view(&self, _ctx: &yew::Context<Self>) -> Html {
        self.has_unfinished_render.set(true);
        self.view_page()
    }

    fn rendered(&mut self, ctx: &yew::Context<Self>, _first_render: bool) {
        self.finish_render(ctx);
    }
}

impl App {
    /// Applies what the virtual DOM cannot express to the latest render's elements, unless that is already done.
    fn finish_render(&mut self, ctx: &yew::Context<Self>) {
        if !self.has_unfinished_render.take() {
            return;
        }
        self.follow_stage(ctx);
        // The board's targets come and go during a run.
        if self.surfaces.sync() || !self.stage.renderer.picture().targets.is_empty() {
            self.position_controls();
            position_second_stage_controls(&self.comparison, &self.surfaces);
        }
        if let Some(root) = self.surfaces.refs.root.cast::<Element>() {
            // Views put inline styles in `data-css`, because the content security policy forbids `style`.
            browser::apply_data_css(&root);
        }
        if_loaded!(part::WORKBENCH, self.connect_panels(ctx));
        let requested = parts::take_requests();
        if !requested.is_empty() {
            let msg = Msg::LoadParts(requested.clone());
            self.cx.ui.awaited_parts.add(&requested, &msg);
            self.cx.dispatch.emit(msg);
        }
        self.restore_focus();
        if_loaded!(part::VIEWER, browser::sync_announcements());
    }

    fn connect_panels(&mut self, ctx: &yew::Context<Self>) {
        sync_event_log_scroll(&mut self.event_log, &mut self.log_scroller, &self.surfaces, &self.cx);
        attach_diagram_wheel(&mut self.diagram_canvas, &self.surfaces, |element| {
            let captures = |app: &Self, event: &Event| captures_wheel(&app.cx, event);
            Listener::new(
                element,
                "wheel",
                cancelable_handler(ctx.link(), captures, BrowserMsg::DiagramWheel),
            )
        });
    }

    /// Moves the stage's listeners to its current element. The home page and the workbench each have their own.
    fn follow_stage(&mut self, ctx: &yew::Context<Self>) {
        let Some(stage) = self.surfaces.stage_canvas().and_then(|canvas| canvas.parent_element()) else {
            return;
        };
        if self.stage_listeners.as_ref().is_some_and(|(element, _)| *element == stage) {
            return;
        }
        self.surfaces.watch(&stage);
        self.stage_listeners = Some((stage.clone(), stage_listeners(ctx.link(), &stage)));
        self.cx.ui.needs_redraw = true;
        self.frame_count = 0;
        // An embed keeps its stage, and only its host scrolls it.
        self.offscreen &= self.cx.ui.mode == Mode::Embed;
    }

    /// Opens the run that the URL or the history entry asks for, at its saved cursor position.
    fn open_initial_run(&mut self) {
        let autoplay = self.cx.ui.options.autoplay;
        let saved_cursor = browser::saved_run().and_then(|saved| saved.cursor);
        let (request, mode) = initial_request();
        self.cx.ui.mode = mode;
        if mode == Mode::Welcome {
            self.cx.ui.bookmarks = bookmarks::load();
        }
        // A visible placeholder stays until the first animation frame. A hidden one is not needed at all.
        if !browser::element_exists(PLACEHOLDER_VISIBLE_SELECTOR) {
            self.surfaces.remove_placeholder();
        }
        // This is the default scenario if the request contains none.
        let initial = initial_scenario(&request, mode);
        match request {
            OpenRequest::Scenario(scenario) => {
                let scenario = enter_lesson(&mut self.cx, *scenario);
                // Pause if the link points at a particular time, or if a lesson has to be read first.
                let links_to_cursor = scenario.view.cursor.is_some() && mode != Mode::Welcome;
                let start_paused = links_to_cursor || self.cx.ui.lesson.is_some();
                let play_state = PlayState::playing_if(autoplay && !start_paused);
                let opened = open_scenario(&mut self.cx, scenario, play_state);
                if opened && !start_paused {
                    show_notes(&mut self.cx);
                }
            }
            OpenRequest::Empty | OpenRequest::Remote(_) | OpenRequest::Awaits(_) => {
                open_scenario(&mut self.cx, initial, PlayState::playing_if(autoplay));
            }
            OpenRequest::Invalid(bad_link) => {
                self.cx.ui.dialog = Some(Dialog::BadLink(Rc::new(bad_link)));
                open_paused(&mut self.cx, initial);
                self.cx.ui.resume_after_dialog = autoplay;
            }
        }
        // A substitute must not be saved in place of the work that failed to open.
        if self.cx.ui.dialog.is_some() || self.cx.run.session.is_none() {
            self.cx.ui.history_id = browser::new_history_id();
        }
        if let Some(session) = self.cx.run.session.as_mut() {
            // A speed in the URL overrides the scenario's.
            session.playback.auto_speed |= self.cx.ui.options.auto_speed;
            if let Some(speed) = self.cx.ui.options.speed {
                session.playback.set_speed(speed);
            }
        }
        save_run_to_history(&self.cx);
        // A lesson resumes at its current step instead of the saved cursor.
        let cursor = saved_cursor.filter(|_| self.cx.ui.lesson.is_none());
        restore_cursor(&mut self.cx, cursor);
    }
}
