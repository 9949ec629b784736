//! What waits until a system is there.

use netsplit_lab::lesson::opens as opens_step;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::text::say;

use super::systems;
use crate::app::App;
use crate::app::msg::{BrowserMsg, Msg};
use crate::app::timers::Timer;
use crate::browser;
use crate::compare::difference::{self, Difference};
use crate::compare::model::CompareMsg;
use crate::embed::protocol::{self, HostCommand};
use crate::lesson::model::{ActiveLesson, LessonMsg};
use crate::lesson::update::resume_lesson;
use crate::navigation::request::{self, OpenRequest};
use crate::pages::route::Route;
use crate::run::session::Session;
use crate::setup::model::SetupMsg;
use crate::sheets::model::{Sheet, SheetMsg};
use crate::sheets::update::cap_systems;
use crate::shell::mode::Mode;
use crate::shell::model::{ShellMsg, Toast};
use crate::sweep::model::SweepMsg;
use crate::welcome::scenarios;

/// After so long a person is told what is being waited for (wall ms).
const LOADING_NOTICE_DELAY_MS: f64 = 400.0;

impl App {
    /// True where a message has to wait for a system: it comes again when that is there.
    pub fn defer_until_loaded(&mut self, msg: &Msg) -> bool {
        self.defer_until_systems_loaded(&self.required_systems(msg), msg)
    }

    /// The same for these systems.
    pub fn defer_until_systems_loaded(&mut self, needs: &[&str], msg: &Msg) -> bool {
        let missing: Vec<&str> = needs.iter().copied().filter(|system| !systems::is_loaded(system)).collect();
        if missing.is_empty() {
            return false;
        }
        self.ui.loading = true;
        self.start_timer(Timer::LoadingNotice, LOADING_NOTICE_DELAY_MS);
        let (dispatch, msg) = (self.dispatch.clone(), Box::new(msg.clone()));
        systems::load_all(&missing, move |good| {
            dispatch.emit(Msg::SystemsLoaded { success: good, deferred: Some(msg) })
        });
        true
    }

    /// The systems that a message needs.
    fn required_systems(&self, msg: &Msg) -> Vec<&'static str> {
        match msg {
            Msg::Setup(SetupMsg::ChooseAlgorithm { pattern, .. }) if self.ui.mode == Mode::Welcome => {
                systems_for_request(&request::from_gallery(scenarios::for_pattern(pattern)))
            }
            Msg::Setup(SetupMsg::ChooseAlgorithm { pattern, algorithm }) => {
                systems::for_algorithm(pattern, algorithm)
            }
            Msg::Sweep(SweepMsg::SweepGalleryScenario(id)) | Msg::OpenGalleryScenario(id) => {
                systems_for_request(&request::from_gallery(id))
            }
            Msg::Shell(ShellMsg::OpenPastedLink(text)) => systems_for_request(&request::from_link(text)),
            Msg::Browser(BrowserMsg::HostMessage(text)) => match protocol::parse_request(text).command {
                Ok(HostCommand::Open(opening)) => systems_for_request(&opening),
                _ => Vec::new(),
            },
            Msg::Browser(BrowserMsg::UrlChanged) if Route::parse(&browser::url_fragment()).is_none() => {
                systems_for_request(&request::from_url(&browser::requested_run()))
            }
            Msg::Lesson(LessonMsg::GoToStep(step)) => {
                let run = |active_lesson: &ActiveLesson| {
                    opens_step(&active_lesson.document, &active_lesson.lesson, *step)
                };
                self.ui
                    .lesson
                    .as_deref()
                    .and_then(run)
                    .map_or_else(Vec::new, |run| systems::for_scenario(&run))
            }
            Msg::Sheets(SheetMsg::Open(Some(Sheet::Cap(_)))) => {
                self.run.session.as_ref().map_or_else(Vec::new, cap_systems)
            }
            Msg::Compare(msg) => self.systems_for_comparison(msg),
            _ => Vec::new(),
        }
    }

    /// The system of the run that is compared.
    fn systems_for_comparison(&self, msg: &CompareMsg) -> Vec<&'static str> {
        let system = &self.run.scenario.system;
        let said =
            self.run.session.as_ref().and_then(Session::compare_spec).and_then(|said| said.algorithm.clone());
        let begun = || {
            difference::default_comparison(*self.run.catalog, &self.run.scenario, &Difference::Algorithm)?
                .algorithm
        };
        let algorithm = match msg {
            CompareMsg::SetValue(value) => value.as_str().map(str::to_owned),
            CompareMsg::Toggle
            | CompareMsg::GoToDivergence
            | CompareMsg::GoToFinding { .. }
            | CompareMsg::ClickStage { .. } => said.or_else(begun),
            CompareMsg::SetDifference(_) => begun(),
        };
        algorithm.map_or_else(Vec::new, |algorithm| systems::for_algorithm(&system.pattern, &algorithm))
    }

    /// A system has come, or not: what waited for it happens now.
    pub fn on_systems_loaded(&mut self, good: bool, waited: Option<Msg>) {
        self.ui.loading = false;
        match waited {
            _ if !good => {
                self.show_toast(Toast::notice(say("fetch-failed", &[]), 8000.0));
            }
            Some(msg) => self.dispatch.emit(msg),
            None => {}
        }
    }
}

fn systems_for_request(opening: &OpenRequest) -> Vec<&'static str> {
    let run = |scenario: &Scenario| match resume_lesson(scenario) {
        Some(active_lesson) => systems::for_scenario(&active_lesson.base_scenario()),
        None => systems::for_scenario(scenario),
    };
    if let OpenRequest::Scenario(scenario) = opening { run(scenario) } else { Vec::new() }
}
