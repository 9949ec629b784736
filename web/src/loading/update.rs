//! Works out which systems a message needs, and dispatches it again once they have loaded.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::teach::lesson::opening_scenario;

use super::defer::defer_until_systems_loaded;
use super::systems::{self, cap_systems};
use crate::build::entry::BUILD_PART;
use crate::code::entry::workload_parts;
use crate::compare::model::CompareMsg;
use crate::context::Context;
use crate::embed::protocol::{self, HostCommand};
use crate::kubernetes::entry::MANIFEST_PART;
use crate::lesson::entry::resume_lesson;
use crate::lesson::model::{ActiveLesson, LessonMsg};
use crate::msg::{BrowserMsg, Msg};
use crate::navigation::dialog::requested_route;
use crate::navigation::request::{self, OpenRequest};
use crate::navigation::route::Route;
use crate::navigation::welcome_scenarios;
use crate::pages::entry::PAGES_PART;
use crate::run::session::Session;
use crate::search::entry::SEARCH_PART;
use crate::settings::difference::{self, Difference};
use crate::setup::model::SetupMsg;
use crate::sheets::entry::SHEETS_PART;
use crate::sheets::model::{Sheet, SheetMsg};
use crate::shell::model::{Dialog, Menu, ShellMsg, Toast};
use crate::sweep::model::SweepMsg;
use crate::{browser, screens};

/// Starts loading any missing systems that `msg` needs. Returns whether it deferred the message, which is
/// then dispatched again after loading.
pub fn defer_until_loaded(cx: &mut Context, msg: &Msg) -> bool {
    let is_deferred = defer_until_systems_loaded(cx, &required_systems(cx, msg), msg);
    if is_deferred && opens_lookup(msg) {
        cx.ui.lookup_typeahead.get_or_insert_default();
    }
    is_deferred
}

pub fn opens_lookup(msg: &Msg) -> bool {
    matches!(msg, Msg::Shell(ShellMsg::OpenMenu(open)) if open.menu == Menu::Lookup)
}

/// Returns the systems that handling `msg` would run.
fn required_systems(cx: &Context, msg: &Msg) -> Vec<&'static str> {
    match msg {
        // The home page has one fixed scenario per pattern, a family such as leader election.
        Msg::Shell(ShellMsg::OpenWelcomePattern(pattern)) => {
            systems_for_request(&request::from_gallery(welcome_scenarios::for_pattern(pattern)))
        }
        Msg::Setup(SetupMsg::ChooseAlgorithm { pattern, algorithm }) => {
            systems::for_algorithm(pattern, algorithm)
        }
        Msg::Sweep(SweepMsg::SweepGalleryScenario(id)) => {
            [systems_for_request(&request::from_gallery(id)), vec![SHEETS_PART]].concat()
        }
        Msg::OpenGalleryScenario(id) | Msg::EditGalleryScenario(id) => {
            systems_for_request(&request::from_gallery(id))
        }
        Msg::OpenSystem { pattern, algorithm } => systems::for_algorithm(pattern, algorithm),
        Msg::Shell(ShellMsg::SetDialog(Some(Dialog::Page(_) | Dialog::AboutModel))) => vec![PAGES_PART],
        Msg::Browser(BrowserMsg::UrlChanged) if requested_route(cx).is_some() => vec![PAGES_PART],
        _ if opens_lookup(msg) => vec![PAGES_PART],
        Msg::Shell(ShellMsg::OpenPastedLink(text)) => systems_for_request(&request::from_link(text)),
        Msg::Browser(BrowserMsg::HostMessage(text)) => match protocol::parse_request(text).command {
            Ok(HostCommand::Open(request)) => systems_for_request(&request),
            _ => Vec::new(),
        },

        Msg::Browser(BrowserMsg::FileChosen(file)) if file.is_recording() => workload_parts(),
        Msg::Browser(BrowserMsg::FileChosen(file)) if file.needs_import() => vec![MANIFEST_PART],
        Msg::Browser(BrowserMsg::FileChosen(file)) if file.awaits_designs() => vec![BUILD_PART],
        Msg::Browser(BrowserMsg::FileChosen(file)) => file
            .scenario()
            .map_or_else(|_| Vec::new(), |scenario| systems_for_request(&OpenRequest::Scenario(scenario))),
        Msg::Browser(BrowserMsg::UrlChanged) if Route::parse(&browser::url_fragment()).is_none() => {
            systems_for_request(&request::from_url(&browser::requested_run()))
        }
        Msg::Lesson(LessonMsg::GoToStep(step)) => {
            let scenario =
                cx.ui.lesson.as_deref().and_then(|active: &ActiveLesson| {
                    opening_scenario(&active.document, &active.lesson, *step)
                });
            scenario.map_or_else(Vec::new, |scenario| systems::for_scenario(&scenario))
        }
        Msg::Sheets(SheetMsg::Open(Some(sheet))) => {
            let compared = cx.run.session.as_ref().filter(|_| matches!(sheet, Sheet::Cap(_)));
            [compared.map_or_else(Vec::new, cap_systems), vec![SHEETS_PART]].concat()
        }
        Msg::Story(msg) => {
            let scenario = cx.run.session.as_ref().and_then(|session| msg.scenario(session));
            scenario.map_or_else(Vec::new, |scenario| systems::for_scenario(&scenario))
        }

        Msg::Search(_) | Msg::Why(_) => vec![SEARCH_PART],
        Msg::Compare(msg) => systems_for_comparison(cx, msg),
        _ => screens::parts_for_msg(msg),
    }
}

/// Returns the system of the second run that `msg` would open.
fn systems_for_comparison(cx: &Context, msg: &CompareMsg) -> Vec<&'static str> {
    let system = &cx.run.scenario.system;
    let spec = cx.run.session.as_ref().and_then(Session::compare_spec);
    let current_algorithm = spec.and_then(|spec| spec.algorithm.clone());
    let algorithm = match msg {
        // The value may be an algorithm's id. Any other value matches no system.
        CompareMsg::SetValue(value) => value.as_str().map(str::to_owned),
        CompareMsg::Toggle
        | CompareMsg::GoToDivergence
        | CompareMsg::GoToFinding { .. }
        | CompareMsg::ClickStage { .. } => current_algorithm.or_else(|| {
            difference::suggested_comparisons(*cx.run.catalog, &cx.run.scenario)
                .into_iter()
                .find_map(|it| it.algorithm)
        }),
        // Any of them may be the first that can run the scenario.
        CompareMsg::SetDifference(id) if *id == Difference::Algorithm.id() => {
            let others = difference::algorithm_comparisons(*cx.run.catalog, &cx.run.scenario).into_iter();
            return others
                .filter_map(|it| it.algorithm)
                .flat_map(|id| systems::for_algorithm(&system.pattern, &id))
                .collect();
        }
        CompareMsg::SetDifference(_) => None,
    };
    algorithm.map_or_else(Vec::new, |algorithm| systems::for_algorithm(&system.pattern, &algorithm))
}

/// Dispatches the deferred message, or shows an error if loading failed.
pub fn on_systems_loaded(cx: &mut Context, success: bool, deferred: Option<Msg>) {
    cx.ui.loading = false;
    if !success {
        cx.ui.lookup_typeahead = None;
        let text =
            translate(if browser::is_one_file() { "file-system-not-saved" } else { "fetch-failed" }, &[]);
        cx.show_toast(Toast::notice(text, 8000.0));
    } else if let Some(msg) = deferred {
        cx.dispatch.emit(msg);
    }
}

fn systems_for_request(request: &OpenRequest) -> Vec<&'static str> {
    let OpenRequest::Scenario(scenario) = request else { return request.awaited_parts().unwrap_or_default() };
    match resume_lesson(scenario) {
        Some(active_lesson) => systems::for_scenario(&active_lesson.first_scenario()),
        None => systems::for_scenario(scenario),
    }
}
