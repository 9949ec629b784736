//! The list of screens: when each one applies, what it downloads, and the links that lead to it.
//!
//! Everything here runs before a screen's part has loaded.

use netsplit_lab::capabilities_of;
use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::catalogue::ParamDecl;
use netsplit_on_demand::{on_demand, part};
use yew::Callback;

use super::Screen;
use crate::build::entry::{design_params, member_systems};
use crate::code::entry::exercise_parts;
use crate::code::model::CodeMsg;
use crate::console::entry::{ConsoleMsg, has_console, new_console_screen};
use crate::context::Context;
use crate::kubernetes::entry::has_cluster;
use crate::lecture::entry::new_lecture_screen;
use crate::loading::interpreter::INTERPRETER_PART;
use crate::loading::parts;
use crate::monitoring::entry::{DashboardMsg, MONITORING_PARTS};
use crate::msg::Msg;
use crate::quiz::entry::new_quiz_screen;
use crate::review::entry::new_review_screen;
use crate::story_editor::entry::{Edit, EditorMsg, has_draft, new_editor_screen};
use crate::trace_import::entry::new_import_screen;
use crate::widgets::dom::{El, el};
use crate::widgets::icons::icon;
use crate::work::item;

#[derive(Clone, Copy)]
pub(super) enum Kind {
    /// It comes first, because the large room replaces a design's map and status line.
    Lecture,
    /// It and the review come early, because they cover the others.
    Import,
    Review,
    StoryEditor,
    Quiz,
    Kubernetes,
    Build,
    Code,
    Console,
    /// It comes last, because it fits itself into the room that the others leave.
    Dashboard,
}

impl Kind {
    pub(super) const ALL: [Self; 10] = [
        Self::Lecture,
        Self::Import,
        Self::Review,
        Self::StoryEditor,
        Self::Quiz,
        Self::Kubernetes,
        Self::Build,
        Self::Code,
        Self::Console,
        Self::Dashboard,
    ];

    pub(super) fn applies_to(self, cx: &Context) -> bool {
        match self {
            Self::StoryEditor => has_draft(&cx.ui) && parts::request(part::STORY_EDITOR),
            Self::Kubernetes => has_cluster(&cx.run),
            Self::Console => has_console(cx) && parts::request(part::CONSOLE),
            _ => self.is_required_by(&cx.run.scenario),
        }
    }

    /// Returns whether a scenario needs the screen's [`Self::parts`].
    fn is_required_by(self, scenario: &Scenario) -> bool {
        match self {
            Self::Lecture | Self::Import | Self::Review | Self::Console | Self::StoryEditor => false,
            Self::Quiz => scenario.has_questions(),
            Self::Kubernetes => scenario.has_manifest(),
            Self::Build => scenario.is_design(),
            Self::Code => scenario.system.runs_code(),
            Self::Dashboard => scenario.has_monitoring(),
        }
    }

    fn parts(self, scenario: &Scenario) -> Vec<&'static str> {
        match self {
            Self::Lecture | Self::Import | Self::Review | Self::Console | Self::StoryEditor => Vec::new(),
            Self::Quiz => vec![part::QUIZ],
            // The menu and the console are in the part of the system itself.
            Self::Kubernetes => vec![part::MANIFEST],
            Self::Build => [vec![part::DESIGN, part::BUILD], member_systems(scenario)].concat(),
            Self::Code => vec![part::CODE, INTERPRETER_PART],
            Self::Dashboard => MONITORING_PARTS.to_vec(),
        }
    }

    pub(super) fn of_msg(msg: &Msg) -> Option<Self> {
        match msg {
            Msg::Kubectl(_) | Msg::Manifest(_) => Some(Self::Kubernetes),
            Msg::Build(_) => Some(Self::Build),
            Msg::Lecture(_) => Some(Self::Lecture),
            Msg::Import(_) => Some(Self::Import),
            Msg::Review(_) => Some(Self::Review),
            Msg::Editor(_) => Some(Self::StoryEditor),
            Msg::Quiz(_) => Some(Self::Quiz),
            Msg::Code(_) => Some(Self::Code),
            Msg::Console(_) => Some(Self::Console),
            Msg::Dashboard(_) => Some(Self::Dashboard),
            _ => None,
        }
    }

    pub(super) fn create(self) -> Box<dyn Screen> {
        match self {
            Self::Lecture => new_lecture_screen(),
            Self::Import => new_import_screen(),
            Self::Review => new_review_screen(),
            Self::StoryEditor => new_editor_screen(),
            Self::Quiz => new_quiz_screen(),
            Self::Kubernetes => on_demand!(part::KUBERNETES, crate::kubernetes::entry::new_screen()),
            Self::Build => on_demand!(part::BUILD, crate::build::entry::new_screen()),
            Self::Code => on_demand!(part::CODE, crate::code::entry::new_screen()),
            Self::Console => new_console_screen(),
            Self::Dashboard => on_demand!(part::DASHBOARD, crate::monitoring::entry::new_screen()),
        }
    }
}

/// Returns the parts that the screens need before a scenario can open.
pub fn parts_for_scenario(scenario: &Scenario) -> Vec<&'static str> {
    let mut parts = Vec::new();
    for kind in Kind::ALL {
        if kind.is_required_by(scenario) {
            parts.extend(kind.parts(scenario));
        }
    }
    parts
}

/// Returns the parts that a screen needs before it can handle `msg`.
pub fn parts_for_msg(msg: &Msg) -> Vec<&'static str> {
    match msg {
        Msg::Lecture(_) => vec![part::LECTURE],
        Msg::Import(_) => vec![part::IMPORT_PAGE],
        Msg::Review(_) => vec![part::REVIEW_PAGE],
        Msg::Editor(_) => vec![part::STORY_EDITOR],
        Msg::Quiz(_) => vec![part::QUIZ],
        Msg::Manifest(_) => vec![part::MANIFEST],
        Msg::Code(CodeMsg::OpenFile(_) | CodeMsg::OpenTask(_) | CodeMsg::Reset) => exercise_parts(),
        Msg::Dashboard(_) => MONITORING_PARTS.to_vec(),
        _ => Vec::new(),
    }
}

/// Returns whether `msg` only reports typing in a screen, so that the panels need no refresh.
pub fn is_typing(msg: &Msg) -> bool {
    matches!(
        msg,
        Msg::Code(CodeMsg::Edit { .. })
            | Msg::Console(ConsoleMsg::Type(..) | ConsoleMsg::Focus(_))
            | Msg::Editor(EditorMsg::Edit(Edit::Type(..)))
    )
}

/// Returns the settings that a screen declares for a scenario, in place of those in the catalog.
pub fn declared_params(scenario: &Scenario) -> Option<Vec<ParamDecl>> {
    Kind::Build.is_required_by(scenario).then(|| design_params(scenario))
}

/// Returns the kind of work that a scenario contains, if it is saved with the whole run.
pub(crate) fn work_in(scenario: &Scenario) -> Option<item::Kind> {
    let has_script = || capabilities_of(scenario).script.is_some() && !scenario.actions.is_empty();
    match () {
        () if Kind::Build.is_required_by(scenario) => Some(item::Kind::Design),
        () if Kind::Kubernetes.is_required_by(scenario) => Some(item::Kind::Manifest),
        () => has_script().then_some(item::Kind::Script),
    }
}

pub fn has_dashboard(scenario: &Scenario) -> bool {
    Kind::Dashboard.is_required_by(scenario)
}

/// Renders "What would your dashboard have shown?", unless the run is already monitored.
pub fn add_prometheus_button(scenario: &Scenario, dispatch: &Callback<Msg>) -> Option<El> {
    (!has_dashboard(scenario)).then(|| {
        el("button")
            .class("btn line dashboard-add")
            .emit_on_click(dispatch, DashboardMsg::AddPrometheus)
            .child(icon("i-chart", "i16"))
            .child(raw_message("side-add-prometheus"))
    })
}
