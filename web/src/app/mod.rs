//! The root Yew component, and the only folder that knows every feature.
//!
//! [`App`] owns the models, along with the browser resources: canvases, listeners and workers. A feature's `update`
//! and its views borrow only the models that they need.
//!
//! - `registry` lists the tabs, screens and jobs that plug into the page.
//! - A `msg` passes the `guards`, waits in `defer` for the parts that it `needs`, and is routed by `update`.
//! - `commands` carries out the features' requests, and `render_loop` runs once per animation frame.
//! - `view`, `side` and `menus` lay out the page, with the bars and dialogs of `shell`.
//! - `listeners`, `keyboard` and `timers` turn browser events into messages, and `focus` manages keyboard focus.

mod commands;
mod defer;
mod focus;
mod guards;
mod keyboard;
mod listeners;
mod menus;
mod msg;
mod needs;
mod prefetch;
pub(crate) mod registry;
mod render_loop;
mod screens;
mod shell;
mod side;
mod timers;
mod update;
mod view;

use std::cell::Cell;
use std::rc::Rc;

use netsplit_on_demand::{on_demand, part};
use web_sys::Element;
use yew::prelude::*;

use self::defer::await_parts;
use self::listeners::{cancelable_handler, global_listeners, stage_listeners};
use self::msg::{BrowserMsg, Msg};
use self::screens::Screens;
use self::shell::update::apply_url_options;
use self::timers::Timers;
use crate::author::embed::update::{HostConnection, connect_to_host};
use crate::author::share::model::ShareInfo;
use crate::author::share::trace_export::TraceExport;
use crate::inspect::charts::model::ChartSettings;
use crate::inspect::event_log::model::EventLog;
use crate::inspect::event_log::update::{LogScroller, sync_event_log_scroll};
use crate::inspect::search::entry::Search;
use crate::inspect::sheets::model::SheetData;
use crate::inspect::spacetime::model::Diagram;
use crate::inspect::spacetime::update::{DiagramCanvas, attach_diagram_wheel};
use crate::inspect::sweep::model::SweepSheet;
use crate::inspect::why::entry::Why;
use crate::play::playback::indicators::TimeIndicators;
use crate::session::context::ui::Ui;
use crate::session::context::{Context, FocusState};
use crate::session::intent::Intent;
use crate::session::intent::mode::{Mode, UrlOptions};
use crate::session::intent::overlay::Dialog;
use crate::session::loading::parts::{self, if_loaded};
use crate::session::navigation::bookmarks;
use crate::session::navigation::history::{begin_run, continue_run, restore_moment, save_run_to_history};
use crate::session::navigation::lesson::enter_lesson;
use crate::session::navigation::open::{open_paused, open_scenario, show_notes};
use crate::session::navigation::request::OpenRequest;
use crate::session::navigation::routing::open_initial_route;
use crate::session::navigation::startup::{initial_request, initial_scenario};
use crate::session::run::model::Run;
use crate::session::simulation::playback::PlayState;
use crate::session::workers::pool::WorkerPool;
use crate::site::welcome::live::remove_prerendered_page;
use crate::ui::browser::{self, AnimationLoop, Listener, iframe};
use crate::workbench::compare::model::Comparison;
use crate::workbench::compare::update::position_second_stage_controls;
use crate::workbench::stage::controls::position_stage_controls;
use crate::workbench::stage::model::{PointerPhase, StageMsg, StageState};
use crate::workbench::stage::surfaces::Surfaces;
use crate::workbench::stage::wheel::captures_wheel;

/// The root component: every feature's model, plus the browser resources.
pub(crate) struct App {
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
    /// The content of the share dialog, as of its opening.
    share_info: Option<Box<ShareInfo>>,
    trace_export: Option<Box<TraceExport>>,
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
    /// The timestamp of the latest animation frame. This and the next four fields are wall-clock times.
    last_frame_ms: f64,
    /// When the panels were last refreshed.
    panels_updated_ms: f64,
    /// How long that refresh took.
    panels_cost_ms: f64,
    /// When the nodes of a large cluster were last updated.
    nodes_updated_ms: f64,
    /// When the work for the latest animation frame ended.
    work_finished_ms: f64,
    /// Whether the page has rendered since [`Self::finish_render`] last ran.
    has_unfinished_render: Cell<bool>,
    /// Whether the app's iframe is scrolled out of view, which suspends playback.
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
        let dispatch = ctx.link().callback(|intent: Intent| intent);
        let animation_loop = AnimationLoop::start({
            let link = ctx.link().clone();
            move |time| link.send_message(Msg::AnimationFrame(time))
        });
        let ui = Ui::new(UrlOptions::parse(&browser::url_suffix(), iframe::is_small()));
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
            share_info: None,
            trace_export: None,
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
            panels_cost_ms: 0.0,
            nodes_updated_ms: 0.0,
            work_finished_ms: browser::now_ms(),

            has_unfinished_render: Cell::new(false),
            offscreen: false,
            frame_count: 0,

            _animation_loop: animation_loop,
        };
        apply_url_options(&mut app.cx);
        let (request, mode) = initial_request();
        app.cx.ui.mode = mode;
        if mode == Mode::Welcome {
            app.cx.ui.bookmarks = bookmarks::load();
        } else {
            on_demand!(part::VIEWER, app.open_initial_run(request));
        }
        open_initial_route(&mut app.cx);
        if iframe::is_framed() {
            let dispatch = app.cx.dispatch.clone();
            connect_to_host(&mut app.host, move |text| dispatch.emit(BrowserMsg::HostMessage(text).into()));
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
            // A pointer move matters only during a drag.
            Msg::Stage(StageMsg::Pointer(pointer))
                if pointer.phase == PointerPhase::Move && !self.stage.is_pressed() =>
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

    fn rendered(&mut self, ctx: &yew::Context<Self>, first_render: bool) {
        if first_render {
            remove_prerendered_page();
        }
        self.finish_render(ctx);
    }
}

impl App {
    /// Applies what the virtual DOM cannot express to the latest render's elements, unless that is already done.
    fn finish_render(&mut self, ctx: &yew::Context<Self>) {
        if !self.has_unfinished_render.get() {
            return;
        }
        self.has_unfinished_render.set(false);
        if_loaded!(part::VIEWER, self.connect_stages(ctx));
        if let Some(root) = self.surfaces.refs.root.cast::<Element>() {
            // Views put inline styles in `data-css`, because the content security policy forbids `style`.
            browser::apply_data_css(&root);
        }
        if_loaded!(part::WORKBENCH, self.connect_panels(ctx));
        let requested = parts::take_requests();
        if !requested.is_empty() {
            await_parts(&mut self.cx, &requested, None);
            self.cx.dispatch.emit(Msg::LoadParts(requested).into());
        }
        self.restore_focus();
        if_loaded!(part::VIEWER, browser::sync_announcements());
    }

    fn connect_stages(&mut self, ctx: &yew::Context<Self>) {
        self.follow_stage(ctx);
        // The board's targets come and go during a run.
        if self.surfaces.sync() || !self.stage.renderer.picture().targets.is_empty() {
            position_stage_controls(&self.stage, &self.surfaces);
            position_second_stage_controls(&self.comparison, &self.surfaces);
        }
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

    /// Moves the stage's listeners to its current element.
    fn follow_stage(&mut self, ctx: &yew::Context<Self>) {
        let Some(stage) = self.surfaces.stage_canvas().and_then(|canvas| canvas.parent_element()) else {
            // The home page has no stage, and prefetches other parts.
            if self.stage_listeners.take().is_some() {
                self.frame_count = 0;
            }
            return;
        };
        if self.stage_listeners.as_ref().is_some_and(|(element, _)| *element == stage) {
            return;
        }
        self.surfaces.watch(&stage);
        self.stage_listeners = Some((stage.clone(), stage_listeners(ctx.link(), &stage)));
        self.cx.ui.needs_redraw = true;
        self.frame_count = 0;
    }

    /// Opens the run that the URL or the history entry asks for, as the user left it.
    fn open_initial_run(&mut self, request: OpenRequest) {
        let autoplay = self.cx.ui.options.autoplay;
        // This is the default scenario if the request contains none.
        let initial = initial_scenario(&request);
        let saved = browser::saved_run().filter(|_| matches!(request, OpenRequest::Scenario(_)));
        if saved.is_none() {
            begin_run(&mut self.cx);
        }
        match request {
            OpenRequest::Scenario(scenario) => {
                let scenario = enter_lesson(&mut self.cx, *scenario);
                if let Some(saved) = &saved {
                    continue_run(&mut self.cx, saved, &scenario);
                }
                // Pause if the link points at a particular time, or if a lesson has to be read first.
                let start_paused = scenario.view.cursor.is_some() || self.cx.ui.lesson.is_some();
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
        if self.cx.run.session.is_none() {
            begin_run(&mut self.cx);
        }
        if let Some(session) = self.cx.run.session.as_mut() {
            // A speed in the URL overrides the scenario's.
            session.playback.auto_speed |= self.cx.ui.options.auto_speed;
            if let Some(speed) = self.cx.ui.options.speed {
                session.playback.set_speed(speed);
            }
        }
        if let Some(saved) = &saved {
            restore_moment(&mut self.cx, saved);
            if_loaded!(part::WORKBENCH, self.cx.run.refresh_undo_labels());
        }
        save_run_to_history(&self.cx);
    }
}
