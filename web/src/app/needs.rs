//! Works out which parts a message needs.

use netsplit_lab::teach::lesson::{opening_scenario, opening_step};
use netsplit_on_demand::{on_demand, part};

use super::defer::defer_until_parts_loaded;
use super::msg::{BrowserMsg, Msg};
use crate::author::embed::protocol::{self, HostCommand};
use crate::inspect::sheets::model::{SheetMsg, cap_systems};
use crate::inspect::sweep::model::SweepMsg;
use crate::learn::lesson::model::LessonMsg;
use crate::session::context::Context;
use crate::session::context::ui::Choice;
use crate::session::course::model::ActiveLesson;
use crate::session::intent::FeatureMsg;
use crate::session::intent::overlay::{Dialog, Menu, Sheet};
use crate::session::intent::playback::PlaybackMsg;
use crate::session::intent::route::Route;
use crate::session::intent::setup::SetupMsg;
use crate::session::intent::ui::UiMsg;
use crate::session::loading::words::parts_of_document;
use crate::session::loading::{parts, systems};
use crate::session::navigation::code::workload_parts;
use crate::session::navigation::request::{self, OpenRequest, parts_for_request};
use crate::session::navigation::routing::is_home_entry;
use crate::session::navigation::story_link::gallery_url;
use crate::session::navigation::welcome_scenarios::start_of;
use crate::session::run::undo::HistoryStep;
use crate::session::settings::difference::{self, Difference};
use crate::session::simulation::Session;
use crate::site::welcome::WelcomeMsg;
use crate::ui::browser;
use crate::workbench::compare::model::CompareMsg;
use crate::workbench::stage::model::{PointerPhase, StageMsg};

/// The parts that any change to a run needs. Menus and settings offer other systems, which takes the catalog.
fn editing_parts(cx: &Context) -> Vec<&'static str> {
    let checks = systems::needs_screen(&cx.run.scenario, part::BUILD).then_some(part::DESIGN_CHECKS);
    [part::WORKBENCH, part::PANELS, part::CATALOG, part::TWINS].into_iter().chain(checks).collect()
}

/// Starts loading any missing parts that `msg` needs. Returns whether it deferred the message, which is
/// then dispatched again after loading.
pub fn defer_until_loaded(cx: &mut Context, msg: &Msg) -> bool {
    let is_deferred = defer_until_parts_loaded(cx, &required_parts(cx, msg), msg);
    if is_deferred && opens_lookup(msg) {
        cx.ui.lookup_typeahead.get_or_insert_default();
    } else if Choice::of(msg) == Some(Choice::Overlay) && !opens_lookup(msg) {
        cx.ui.lookup_typeahead = None;
    }
    is_deferred
}

pub fn opens_lookup(msg: &Msg) -> bool {
    matches!(msg, Msg::Ui(UiMsg::OpenMenu(open)) if open.menu == Menu::Lookup)
}

/// Returns the parts that handling `msg` needs. Once they have loaded, the answer may name more.
///
/// Watching a run takes only the messages that are listed here, and `app::update` handles those without the workbench.
fn required_parts(cx: &Context, msg: &Msg) -> Vec<&'static str> {
    match msg {
        Msg::LoadParts(parts) => parts.clone(),
        Msg::Playback(PlaybackMsg::JumpToMoment(_)) => vec![part::VIEWER],
        Msg::Playback(_)
        | Msg::Stage(StageMsg::Select(_))
        | Msg::Window(_)
        | Msg::Browser(
            BrowserMsg::KeyDown(_)
            | BrowserMsg::StageWheel(_)
            | BrowserMsg::ThemeChanged
            | BrowserMsg::SavingChanged
            | BrowserMsg::FullscreenChanged
            | BrowserMsg::VisibilityChanged(_),
        ) => Vec::new(),
        Msg::Stage(StageMsg::Pointer(pointer)) if pointer.phase != PointerPhase::Up => Vec::new(),
        Msg::Story(msg) => on_demand!(part::VIEWER, {
            let scenario = cx.run.session.as_ref().and_then(|session| msg.scenario(session));
            scenario.map_or_else(|| editing_parts(cx), |scenario| systems::for_scenario(&scenario))
        }),
        // The host's commands must not overtake each other.
        Msg::Browser(BrowserMsg::HostMessage(text)) => {
            cx.ui.awaited_parts.iter().map(|(part, _)| *part).chain(parts_for_host(cx, text)).collect()
        }
        Msg::Welcome(WelcomeMsg::OpenPattern(pattern)) => parts_of_document(start_of(pattern).story),
        Msg::ReportProgress(_) => vec![part::WORKBENCH],
        _ if msg.feature_msg().is_some_and(FeatureMsg::sets_field_text) => vec![part::WORKBENCH],
        _ if !editing_parts(cx).into_iter().all(parts::is_loaded) => editing_parts(cx),
        _ => on_demand!(part::WORKBENCH, {
            let mut feature_parts = msg.feature_msg().map(FeatureMsg::parts).unwrap_or_default();
            if feature_parts.contains(&part::FINDER) {
                feature_parts.extend(systems::narration_parts(&cx.run.scenario));
            }
            [parts_to_open(cx, msg), feature_parts].concat()
        }),
    }
}

fn parts_for_host(cx: &Context, text: &str) -> Vec<&'static str> {
    if !parts::is_loaded(part::VIEWER) {
        return vec![part::VIEWER];
    }
    on_demand!(
        part::VIEWER,
        match protocol::parse_request(text).command {
            Ok(HostCommand::Open(request)) => [parts_for_request(&request), editing_parts(cx)].concat(),
            Ok(HostCommand::SetPlaying(_) | HostCommand::Seek(_) | HostCommand::SetSpeed(_)) | Err(_) =>
                Vec::new(),
            Ok(_) => editing_parts(cx),
        }
    )
}

/// Returns the parts of the run, page or file that `msg` would open.
fn parts_to_open(cx: &Context, msg: &Msg) -> Vec<&'static str> {
    match msg {
        Msg::Setup(SetupMsg::ChooseAlgorithm { pattern, algorithm }) => {
            systems::for_algorithm(pattern, algorithm)
        }
        Msg::OpenGalleryScenario(id) => parts_for_request(&request::from_url(&gallery_url(id))),
        Msg::Sweep(SweepMsg::SweepGalleryScenario(id)) | Msg::EditGalleryScenario(id) => {
            parts_for_request(&request::from_gallery(id))
        }
        Msg::OpenSystem { pattern, algorithm } => systems::for_algorithm(pattern, algorithm),
        Msg::Ui(UiMsg::SetDialog(Some(Dialog::Page(route)))) => vec![route.part()],
        Msg::Ui(UiMsg::Undo) => cx.run.parts_for_step(HistoryStep::Undo),
        Msg::Ui(UiMsg::Redo) => cx.run.parts_for_step(HistoryStep::Redo),
        Msg::Ui(UiMsg::GoHome) => parts_of_document(start_of("").story),
        Msg::Browser(BrowserMsg::UrlChanged) if is_home_entry(&browser::url_suffix()) => {
            parts_of_document(start_of("").story)
        }
        Msg::Browser(BrowserMsg::UrlChanged) if let Some(route) = Route::requested(cx.ui.mode) => {
            vec![route.part()]
        }
        _ if opens_lookup(msg) => vec![part::PAGES],
        Msg::Ui(UiMsg::OpenPastedLink(text)) | Msg::Welcome(WelcomeMsg::OpenRun(text)) => {
            parts_for_request(&request::from_link(text))
        }

        Msg::Browser(BrowserMsg::FileChosen(file)) if file.is_backup() => vec![part::PAGES],
        Msg::Browser(BrowserMsg::FileChosen(file)) if file.scorecard_fragment().is_some() => Vec::new(),
        Msg::Browser(BrowserMsg::FileChosen(file)) if file.is_recording() => workload_parts(),
        Msg::Browser(BrowserMsg::FileChosen(file)) if file.needs_import() => vec![part::MANIFEST],
        Msg::Browser(BrowserMsg::FileChosen(file)) if !file.awaited_parts().is_empty() => {
            file.awaited_parts()
        }
        Msg::Browser(BrowserMsg::FileChosen(file)) => file
            .scenario()
            .map_or_else(|_| Vec::new(), |scenario| parts_for_request(&OpenRequest::Scenario(scenario))),
        Msg::Browser(BrowserMsg::UrlChanged) if Route::parse(&browser::url_fragment()).is_none() => {
            parts_for_request(&request::from_url(&browser::requested_run()))
        }
        Msg::Lesson(LessonMsg::GoToStep(step)) if let Some(active) = &cx.ui.lesson => {
            parts_for_step(active, *step)
        }
        Msg::Lesson(LessonMsg::StartOver) if let Some(active) = &cx.ui.lesson => {
            parts_for_step(active, active.first_step)
        }
        Msg::Sheets(SheetMsg::Open(Some(Sheet::Cap(_)))) => {
            cx.run.session.as_ref().map_or_else(Vec::new, cap_systems)
        }
        Msg::Compare(msg) => systems_for_comparison(cx, msg),
        _ => Vec::new(),
    }
}

/// Returns the parts of the run that a lesson's step opens or continues.
fn parts_for_step(active: &ActiveLesson, step: usize) -> Vec<&'static str> {
    let scenario = opening_scenario(&active.document, &active.lesson, opening_step(&active.lesson, step));
    scenario.map_or_else(Vec::new, |scenario| systems::for_scenario(&scenario))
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
    algorithm.map_or_else(Vec::new, |algorithm| {
        systems::for_algorithm(systems::pattern_of(&algorithm), &algorithm)
    })
}
