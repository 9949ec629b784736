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
//!
//! The *stage* is the drawing of the cluster, and the *cursor* is the simulated time on display. New visitors
//! start on the *welcome screen*, a reduced layout that has to appear quickly.
//!
//! `out_of_line(|| …)` just runs its closure. It keeps code that the welcome screen does not need in a
//! separate WebAssembly function, which the browser then does not have to compile at startup.

mod focus;
mod keyboard;
pub mod listeners;
pub mod msg;
mod render_loop;
pub mod surfaces;
pub mod timers;
mod update;
mod view;

use std::cell::Cell;
use std::rc::Rc;

use web_sys::{Element, HtmlCanvasElement};
use yew::prelude::*;

use self::focus::FocusState;
use self::listeners::{cancelable_handler, global_listeners};
use self::msg::{BrowserMsg, Msg};
use self::surfaces::{Refs, Surfaces};
use self::timers::Timers;
use crate::browser::{AnimationLoop, Listener, iframe};
use crate::build::model::Editor;
use crate::charts::model::ChartSettings;
use crate::code::model::Workspace;
use crate::compare::model::Comparison;
use crate::embed::update::HostConnection;
use crate::event_log::model::EventLog;
use crate::event_log::update::LogScroller;
use crate::kubernetes::model::KubectlState;
use crate::navigation::request::OpenRequest;
use crate::navigation::startup::{initial_request, initial_scenario};
use crate::playback::model::PlayState;
use crate::run::model::Run;
use crate::search::model::SearchSheet;
use crate::sheets::model::SheetData;
use crate::shell::mode::{Mode, UrlOptions};
use crate::shell::model::{Dialog, Ui};
use crate::spacetime::model::Diagram;
use crate::spacetime::update::DiagramCanvas;
use crate::stage::model::{PointerPhase, StageMsg, StageState};
use crate::sweep::model::SweepSheet;
use crate::workers::pool::WorkerPool;
use crate::{browser, out_of_line};

/// Matches if `web/first.js` is showing the placeholder, a prerendered picture of the welcome screen.
const PLACEHOLDER_VISIBLE_SELECTOR: &str = ":root[data-first]";

/// The root component: every feature's model, plus the browser resources.
pub struct App {
    /// Sends a message to the app. It is created once, because a new callback would rerender the setup panel
    /// and discard any text being typed there.
    pub dispatch: Callback<Msg>,

    /// The open scenario and its simulation.
    pub run: Run,
    /// The interface around the run: mode, tab, dialog and selection.
    pub ui: Ui,
    pub stage: StageState,
    pub comparison: Comparison,
    pub charts: ChartSettings,
    /// The data for sheets, the analyses that replace the stage.
    pub sheets: SheetData,
    pub event_log: EventLog,
    /// The space-time diagram.
    pub diagram: Diagram,
    /// The seed sweep, created when its sheet first opens.
    pub sweep: Option<SweepSheet>,
    /// The search for a violation, created when its sheet first opens.
    pub search: Option<Box<SearchSheet>>,
    /// The Build page, which exists while a design is open.
    pub build: Option<Box<Editor>>,
    /// The "Write your own node" screen, which exists while the user's code is running.
    pub code: Option<Box<Workspace>>,
    pub kubectl: KubectlState,

    /// The DOM elements that are accessed outside the virtual DOM.
    pub refs: Refs,
    /// The canvases that the render loop draws on, and their sizes.
    pub surfaces: Surfaces,
    pub focus: FocusState,
    timers: Timers,
    pub log_scroller: LogScroller,
    pub diagram_canvas: DiagramCanvas,
    /// The web workers that run seed sweeps.
    pub sweep_workers: WorkerPool,
    /// The web workers that search and shrink.
    pub search_workers: WorkerPool,
    /// The connection to the host page, if the app runs in an iframe.
    pub host: Option<HostConnection>,
    /// The timestamp of the latest animation frame. This and the next three fields are wall-clock times.
    last_frame_ms: f64,
    /// When the panels were last refreshed.
    panels_updated_ms: f64,
    /// When the nodes of a large cluster were last updated.
    nodes_updated_ms: f64,
    /// When the work for the latest animation frame ended.
    work_finished_ms: f64,
    /// Forces a redraw on the next animation frame, even if playback is paused.
    pub needs_redraw: bool,
    /// Whether the page has rendered since [`Self::finish_render`] last ran.
    has_unfinished_render: Cell<bool>,
    /// Whether the app's iframe is scrolled out of view, which suspends playback.
    offscreen: bool,
    /// The id of the browser history entry that stores this run.
    pub history_id: String,
    /// Whether playback resumes when the open dialog closes.
    pub resume_after_dialog: bool,
    /// Never read, but dropping it would stop the animation frames.
    _animation_loop: AnimationLoop,
    /// The listeners registered outside of Yew. Dropping one removes it.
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
            search: None,
            kubectl: KubectlState::default(),
            build: None,
            code: None,
            refs: Refs::default(),
            surfaces: Surfaces::default(),
            focus: FocusState::default(),
            timers: Timers::default(),
            log_scroller: LogScroller::default(),
            diagram_canvas: DiagramCanvas::default(),
            sweep_workers: WorkerPool::default(),
            search_workers: WorkerPool::default(),
            host: None,
            last_frame_ms: browser::now_ms(),
            panels_updated_ms: 0.0,
            nodes_updated_ms: 0.0,
            work_finished_ms: browser::now_ms(),
            needs_redraw: true,
            has_unfinished_render: Cell::new(false),
            offscreen: false,
            history_id: browser::saved_run().map_or_else(browser::new_history_id, |saved| saved.history_id),
            resume_after_dialog: false,
            _animation_loop: animation_loop,
        };
        app.apply_url_options();
        app.open_initial_run();
        app.open_initial_route();
        if iframe::is_framed() {
            app.connect_to_host();
        }
        app.refresh_panels();
        app
    }

    /// Handles a message, and returns whether the page needs to render.
    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        // Yew handles messages before it calls `rendered`, so a series of slow frames would postpone that forever.
        self.finish_render(ctx);
        match msg {
            Msg::AnimationFrame(time) => self.on_animation_frame(time),
            Msg::TimerFired(timer) => out_of_line(|| self.on_timer(timer)),
            Msg::SystemsLoaded { success, deferred } => {
                // Lets `restore_focus` notice if the next render removes the focused element.
                self.focus.previous = browser::document().active_element();
                out_of_line(|| self.on_systems_loaded(success, deferred.map(|msg| *msg)));
                true
            }
            // A pointer move matters only during a drag.
            Msg::Stage(StageMsg::Pointer(pointer))
                if pointer.phase == PointerPhase::Move && !self.stage.is_pressed() =>
            {
                false
            }
            msg => out_of_line(|| self.update_guarded(msg)),
        }
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        self.has_unfinished_render.set(true);
        self.view_page()
    }

    fn rendered(&mut self, ctx: &Context<Self>, first_render: bool) {
        if first_render && let Some(stage) = self.stage_canvas().and_then(|canvas| canvas.parent_element()) {
            // Register these directly, because Yew's listeners are passive and cannot prevent scrolling or
            // the browser's own context menu.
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
        self.finish_render(ctx);
    }
}

impl App {
    /// Applies what the virtual DOM cannot express to the latest render's elements, unless that is already done.
    fn finish_render(&mut self, ctx: &Context<Self>) {
        if !self.has_unfinished_render.take() {
            return;
        }
        self.sync_surfaces();
        if let Some(root) = self.refs.root.cast::<Element>() {
            // Views put inline styles in `data-css`, because the content security policy forbids `style`.
            browser::apply_data_css(&root);
        }
        self.sync_event_log_scroll();
        self.attach_diagram_wheel(ctx.link());
        self.restore_focus();
    }

    /// Opens the run that the URL or the history entry asks for, at its saved cursor position.
    fn open_initial_run(&mut self) {
        let autoplay = self.ui.options.autoplay;
        let saved_cursor = browser::saved_run().and_then(|saved| saved.cursor);
        let (request, mode) = initial_request();
        self.ui.mode = mode;
        // A visible placeholder stays until the first animation frame. A hidden one is not needed at all.
        if !browser::element_exists(PLACEHOLDER_VISIBLE_SELECTOR) {
            self.remove_placeholder();
        }
        // This is the default scenario if the request contains none.
        let initial = initial_scenario(&request, mode);
        match request {
            OpenRequest::Scenario(scenario) => {
                let scenario = self.enter_lesson(*scenario);
                // Pause if the link points at a particular time, or if a lesson has to be read first.
                let links_to_cursor = scenario.view.cursor.is_some() && mode != Mode::Welcome;
                let start_paused = links_to_cursor || self.ui.lesson.is_some();
                let play_state = PlayState::playing_if(autoplay && !start_paused);
                let opened = self.open_scenario(scenario, play_state);
                if opened && !start_paused {
                    self.show_notes();
                }
            }
            OpenRequest::Empty
            | OpenRequest::Remote(_)
            | OpenRequest::AwaitsDesigns
            | OpenRequest::AwaitsExercises => {
                self.open_scenario(initial, PlayState::playing_if(autoplay));
            }
            OpenRequest::Invalid(bad_link) => {
                self.open_paused(initial);
                self.resume_after_dialog = autoplay;
                self.ui.dialog = Some(Dialog::BadLink(Rc::new(bad_link)));
            }
        }
        if let Some(session) = self.run.session.as_mut() {
            // A speed in the URL overrides the scenario's.
            session.playback.auto_speed |= self.ui.options.auto_speed;
            if let Some(speed) = self.ui.options.speed {
                session.playback.set_speed(speed);
            }
        }
        self.save_run_to_history();
        // A lesson resumes at its current step instead of the saved cursor.
        self.restore_cursor(saved_cursor.filter(|_| self.ui.lesson.is_none()));
    }

    /// Returns the lower of the stage's two stacked canvases, or `None` before the first render.
    pub fn stage_canvas(&self) -> Option<HtmlCanvasElement> {
        self.refs.stage_lower.cast()
    }
}
