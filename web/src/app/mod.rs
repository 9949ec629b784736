//! The component that has the page's rooms, and its loop.
//!
//! - [`msg`](self::Msg): what happens, and in which room;
//! - `hear`: what follows from it; `open`: another run is opened, or the same one set up anew;
//! - `page`: the panels, each with the rooms that it reads;
//! - `picture`: one picture; `glass`, `readouts`: what it is drawn on;
//! - `places`: the pages of their own over the run;
//! - `lesson`: a lesson that has the page;
//! - `story`: the run's own pace, and a story that has the page to itself;
//! - `needs`: what waits for a system; `delays`: what happens after a while.
//!
//! The component owns the rooms of [`crate::model`] and what only a browser has: elements, canvases, listeners, workers.
//! A view never sees the component: it reads the rooms that `page` hands it, and sends deeds, `el("button").sends(on,
//! TimeDeed::Toggle)`. `hear` lets a room do its deed and then does what follows in the other rooms.

mod breaks;
mod course;
mod delays;
mod diagram;
mod eventlog;
mod focus;
mod gesture;
mod glass;
mod hear;
mod host;
mod kept;
mod keys;
mod language;
mod lesson;
mod menu;
mod msg;
mod needs;
mod open;
mod page;
mod picture;
mod places;
mod readouts;
mod roam;
mod share;
mod sheet;
mod story;
mod sweep;
mod visit;

use std::rc::Rc;

use netsplit_lab::scenario::Scenario;
use web_sys::{Element, Event, HtmlCanvasElement};
use yew::html::Scope;
use yew::prelude::*;

use crate::apart;
use crate::browser::{self, Listener, Pictures};
use crate::frame;
use crate::model::charts::Charts;
use crate::model::course::Comparison;
use crate::model::eventlog::EventLog;
use crate::model::face::{self, Face, Wishes};
use crate::model::opening::{self, Opening};
use crate::model::run::Run;
use crate::model::scene::{Phase, Scene, StageDeed};
use crate::model::sheets::Sheets;
use crate::model::spacetime::Diagram;
use crate::model::sweep::Sweeping;
use crate::model::ui::{Dialog, Ui};
use crate::source;
use delays::Delays;
use focus::Focus;
use glass::Glass;
pub use glass::Refs;
pub use msg::{Msg, Told};

/// What the address asks for, and the face that shows it.
pub fn opening() -> (Opening, Face) {
    let opening = match opening::opening(&browser::wanted()) {
        Opening::Elsewhere(source) => source::opened(&source),
        other => other,
    };
    let known = browser::stored("netsplit-known").is_some();
    let wishes = Wishes::read(&browser::asked(), frame::small());
    // A first screen stays one in another language.
    let first = browser::kept().is_some_and(|kept| kept.entry.starts_with(language::FIRST));
    let face = wishes.face(opening != Opening::Nothing && !first, known && !first);
    // A run that is kept has a moment, at which it was left.
    let story = match browser::kept() {
        Some(_) => story::opens(&opening::opening(&browser::asked())),
        None => story::opens(&opening),
    };
    let told = story && wishes.tells(face, story::workbench());
    (opening, if told { Face::Story } else { face })
}

/// The scenario that is opened.
pub fn opens(opening: &Opening, face: Face) -> Scenario {
    match opening {
        Opening::Scenario(scenario) => {
            lesson::played(scenario).map_or_else(|| Scenario::clone(scenario), |play| play.opened())
        }
        Opening::Nothing if face == Face::First => match opening::from_gallery(face::welcome().1) {
            Opening::Scenario(welcome) => *welcome,
            _ => opening::first(),
        },
        _ => opening::first(),
    }
}

/// The page: its rooms, and what only the browser has.
pub struct App {
    /// Hears what happens. Made once: the rail is made anew whenever it is another one, and takes away what is being
    /// typed.
    on: Callback<Msg>,
    run: Run,
    ui: Ui,
    scene: Scene,
    compared: Comparison,
    charts: Charts,
    sheets: Sheets,
    log: EventLog,
    diagram: Diagram,
    /// Once its sheet was open.
    sweeping: Option<Sweeping>,

    refs: Refs,
    glass: Glass,
    focus: Focus,
    delays: Delays,
    scroller: eventlog::Scroller,
    drawn: diagram::Drawn,
    workers: sweep::Workers,
    /// The page around this one, where it is in a frame.
    host: Option<host::Host>,
    /// When the latest picture was, the panels were made, and the nodes of a crowd (wall ms).
    wall: f64,
    panels_at: f64,
    nodes_at: f64,
    /// When the latest picture's work was done (wall ms).
    worked_at: f64,
    /// The next picture is to be drawn even if time stands still.
    fresh: bool,
    /// Nobody can see it: time stands still.
    unseen: bool,
    /// The entry of the browser's history with which the run is kept.
    entry: String,
    /// The open dialog has stopped a run that goes on when it is closed.
    resumes: bool,
    _pictures: Pictures,
    listeners: Vec<Listener>,
}

impl Component for App {
    type Message = Msg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let on = ctx.link().callback(|msg| msg);
        let pictures = Pictures::start({
            let on = on.clone();
            move |time| on.emit(Msg::Picture(time))
        });
        let mut app = Self {
            listeners: listeners(ctx.link(), &on),
            on,
            run: Run::default(),
            ui: Ui::new(Wishes::read(&browser::asked(), frame::small())),
            scene: Scene::default(),
            compared: Comparison::default(),
            charts: Charts::default(),
            sheets: Sheets::default(),
            log: EventLog::default(),
            diagram: Diagram::default(),
            sweeping: None,
            refs: Refs::default(),
            glass: Glass::default(),
            focus: Focus::default(),
            delays: Delays::default(),
            scroller: eventlog::Scroller::default(),
            drawn: diagram::Drawn::default(),
            workers: sweep::Workers::default(),
            host: None,
            wall: browser::wall(),
            panels_at: 0.0,
            nodes_at: 0.0,
            worked_at: browser::wall(),
            fresh: true,
            unseen: false,
            entry: browser::kept().map_or_else(browser::new_entry, |kept| kept.entry),
            resumes: false,
            _pictures: pictures,
        };
        app.present();
        let playing = app.ui.wishes.autoplay;
        let left = browser::kept().and_then(|kept| kept.left);
        let (opening, face) = opening();
        app.ui.face = face;
        if !browser::is_there(":root[data-first]") {
            app.unveil();
        }
        let scenario = opens(&opening, face);
        match opening {
            Opening::Scenario(scenario) => {
                let scenario = app.teach(*scenario);
                let chosen = scenario.view.cursor.is_some() && face != Face::First;
                let at_moment = chosen || app.ui.lesson.is_some();
                if app.open(scenario, playing && !at_moment) && !at_moment {
                    app.tell_notes();
                }
            }
            Opening::Nothing | Opening::Elsewhere(_) => drop(app.open(scenario, playing)),
            Opening::Bad(bad) => {
                app.open(scenario, false);
                app.resumes = playing;
                app.ui.dialog = Some(Dialog::BadLink(Rc::new(bad)));
            }
        }
        if let Some(session) = app.run.session.as_mut() {
            session.playback.own |= app.ui.wishes.own;
            app.ui.wishes.speed.into_iter().for_each(|speed| session.playback.set_speed(speed));
        }
        app.keep_run();
        app.go_where_left(left.filter(|_| app.ui.lesson.is_none()));
        app.begin_page();
        if frame::framed() {
            app.greet();
        }
        app.refresh();
        app
    }

    fn update(&mut self, _ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Picture(time) => self.picture(time),
            Msg::Due(due) => apart(|| self.due(due)),
            Msg::Brought(good, waited) => {
                self.focus.before = browser::document().active_element();
                apart(|| self.brought(good, waited.map(|msg| *msg)));
                true
            }
            // A finger that is not down has nothing to move.
            Msg::Stage(StageDeed::Pointer(pointer))
                if pointer.phase == Phase::Move && !self.scene.pressed() =>
            {
                false
            }
            msg => apart(|| self.hear(msg)),
        }
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        self.page()
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        // Yew's own listeners for the wheel cannot keep the page from scrolling.
        if let Some(stage) = self.canvas().filter(|_| first).and_then(|canvas| canvas.parent_element()) {
            let ears = [
                Listener::new(&stage, "wheel", ear(ctx.link(), Self::takes_wheel, Told::Wheel)),
                Listener::new(&stage, "contextmenu", ear(ctx.link(), Self::takes_menu, Told::Context)),
            ];
            self.listeners.extend(ears);
            self.glass.watch(&stage);
        }
        self.glaze();
        if let Some(root) = self.refs.root.cast::<Element>() {
            browser::apply_css(&root);
        }
        self.scroll_log();
        self.hear_diagram(ctx.link());
        self.put_focus();
    }
}

/// Hears an event that the browser has an answer of its own to, and keeps that back where the page `takes` the event. It
/// cannot wait for the event's turn: on a busy page Yew gives way first, and the browser answers.
fn ear(
    link: &Scope<App>,
    takes: fn(&App, &Event) -> bool,
    tell: fn(Event) -> Told,
) -> impl Fn(Event) + use<> {
    let link = link.clone();
    move |event| {
        if event.default_prevented() {
            return;
        }
        if link.get_component().is_some_and(|app| takes(&app, &event)) {
            event.prevent_default();
        }
        link.send_message(tell(event));
    }
}

/// What the page hears besides its own elements.
fn listeners(link: &Scope<App>, on: &Callback<Msg>) -> Vec<Listener> {
    let (window, document) = (browser::window(), browser::document());
    let tell = |told: fn() -> Told| {
        let on = on.clone();
        move |_: Event| on.emit(told().into())
    };
    let mut all = vec![
        Listener::new(&document, "keydown", ear(link, App::takes_key, Told::Key)),
        Listener::new(&document, "fullscreenchange", tell(|| Told::Screen)),
        Listener::new(&window, "popstate", tell(|| Told::HashChanged)),
        Listener::new(&window, "pagehide", |_| browser::leave()),
    ];
    for query in ["(prefers-color-scheme: light)", "(forced-colors: active)"] {
        if let Ok(Some(list)) = window.match_media(query) {
            all.push(Listener::new(&list, "change", tell(|| Told::ThemeChanged)));
        }
    }
    all
}

impl App {
    /// The stage's canvas, once it is there.
    fn canvas(&self) -> Option<HtmlCanvasElement> {
        self.refs.canvas.cast()
    }
}
